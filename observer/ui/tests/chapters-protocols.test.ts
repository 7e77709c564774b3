// The chapters' drawings select a few events from a run. These tests check that they select the right ones.
import { describe, expect, it } from 'vitest';
import { lagTrials } from '../src/stages/quorum/chapters/lag';
import { isTrialKey, quorum } from '../src/stages/quorum/quorum';
import { meanReplyTimes } from '../src/stages/quorum/scene';
import { drawFrames, playLab } from './played-lab';

const seed = process.env.ORRERY_SEED ?? 7;

describe(`with seed ${seed}`, () => {
    it('ends a write at the acknowledgment that completes its quorum', async () => {
        const { events } = await playLab('quorum', seed);
        const state = events.reduce((s, event) => quorum.apply(s, event), quorum.initial);
        expect(state.batches).toHaveLength(3);
        for (const batch of state.batches) {
            const writes = state.requests.filter(
                (r) => r.write && isTrialKey(r.key) && r.writes === 2 && r.needed === batch.w,
            );
            const mean = writes.reduce((sum, r) => sum + r.finishedAt - r.startedAt, 0) / writes.length;
            expect(meanReplyTimes(state, batch, true)[batch.w - 1]! / mean).toBeCloseTo(1, 2);
        }
    });

    it('draws a lag that outlasts the read for every stale read', async () => {
        const { events } = await playLab('quorum/staleness', seed);
        const state = events.reduce((s, event) => quorum.apply(s, event), quorum.initial);
        const trials = [0, 1, 2].flatMap((batch) => lagTrials(state, batch, events.at(-1)!.ns));
        expect(trials).toHaveLength(90);
        for (const { stale, freshest } of trials) {
            expect(freshest.hadWrite).toBe(!stale);
            if (stale) expect(freshest.lag).toBeGreaterThanOrEqual(freshest.readAfter!);
        }
    });

    it.each([
        ['gossip/swim', 'indirect probe', ['1. Ping', '2. PingRequest', '3. Ping', '4. Ack', '5. Ack']],
        ['quorum/read-repair', 'This is read repair', ['reply v1', 'reply v2', 'write back v2', 'ack']],
        ['raft/no-restriction', 'different terms', ['AppendEntries: no-op']],
        ['two-phase-commit/replicated-decision', 'at least a majority', ['copy COMMIT', 'stored']],
    ])('%s draws the messages behind "%s"', async (name, caption, labels) => {
        const frames = await drawFrames(await playLab(name, seed));
        const { html } = frames.find(({ text }) => text.includes(caption))!;
        const drawn = [...html.matchAll(/data-message="(.*?)"/g)].map(([, label]) => label);
        expect(drawn).toEqual(expect.arrayContaining(labels));
    });
});
