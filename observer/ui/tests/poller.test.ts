import { create, toBinary, type MessageInitShape } from '@bufbuild/protobuf';
import { afterEach, expect, it, vi } from 'vitest';
import { Poller } from '../src/model/poller';
import { Session } from '../src/model/session.svelte';
import { TellSchema } from '../src/wire/gen/session_pb';
import type { Socket } from '../src/wire/socket';

afterEach(() => {
    vi.useRealTimers();
});

it('has no timer while there is nothing to ask', () => {
    vi.useFakeTimers();
    let isNeeded = true;
    const poller = new Poller(vi.fn(), () => isNeeded);
    const timersAfter = (change: () => unknown): number => {
        change();
        vi.advanceTimersByTime(2000);
        return vi.getTimerCount();
    };
    expect(timersAfter(() => poller.start())).toBe(1);
    expect(timersAfter(() => (isNeeded = false))).toBe(0);
    isNeeded = true;
    expect(timersAfter(() => poller.wake())).toBe(1);
    poller.stop();
    expect(timersAfter(() => poller.wake())).toBe(0);
});

it.each([
    ['rests while a run in the tab stands still', true, 0],
    ['keeps asking an installed observer, where a terminal may resume the run', false, 1],
])('%s', (_, simulatesOnly, timersAtRest) => {
    vi.useFakeTimers();
    const socket = { send: vi.fn(), close: vi.fn() } as unknown as Socket;
    const session = new Session(() => socket, '');
    const timersAfter = (kind: MessageInitShape<typeof TellSchema>['kind']): number => {
        socket.onmessage?.({ data: toBinary(TellSchema, create(TellSchema, { kind })) } as MessageEvent);
        vi.advanceTimersByTime(2000);
        return vi.getTimerCount();
    };
    session.start();
    expect(timersAfter({ case: 'hailed', value: { simulatesOnly } })).toBe(0);
    expect(timersAfter({ case: 'opened', value: { run: { name: 'calm-otter' } } })).toBe(1);
    expect(timersAfter({ case: 'status', value: { pace: 1 } })).toBe(1);
    expect(timersAfter({ case: 'status', value: { pace: 0 } })).toBe(timersAtRest);
    expect(timersAfter({ case: 'lab', value: {} })).toBe(1);
    session.stop();
});
