// The overview of the whole run is requested on a timer, which must not outpace a slow page.
import { create } from '@bufbuild/protobuf';
import { describe, expect, it, vi } from 'vitest';
import { Session } from '../src/model/session.svelte';
import { WindowSchema, type Window } from '../src/wire/gen/session_pb';

function slowSession() {
    const session = new Session(() => expect.fail('This session never connects.'), '');
    const unanswered: ((reply: Window | undefined) => void)[] = [];
    vi.spyOn(session, 'look').mockImplementation(() => new Promise((reply) => unanswered.push(reply)));
    return { session, unanswered };
}

describe('the overview', () => {
    it.each([
        ['answered', create(WindowSchema, { toNs: 1e9 })],
        ['refused', undefined],
    ])('is not requested again until the last request was %s', async (_, reply) => {
        const { session, unanswered } = slowSession();
        const first = session.askWhole(1e9, 100);
        void session.askWhole(2e9, 100);
        expect(unanswered).toHaveLength(1);
        unanswered[0]?.(reply);
        await first;
        expect(session.whole).toEqual(reply);
        void session.askWhole(3e9, 100);
        expect(unanswered).toHaveLength(2);
    });

    it('is requested for a new run while the request for the old run is unanswered', async () => {
        const { session, unanswered } = slowSession();
        void session.askWhole(1e9, 100);
        await session.open({ sandbox: 'heartbeat' });
        void session.askWhole(1e9, 100);
        expect(unanswered).toHaveLength(2);
    });
});
