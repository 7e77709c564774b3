// On a slow device, the simulation slows down and the timeline lags, but the timeline must never be blank.
import { create } from '@bufbuild/protobuf';
import { afterEach, describe, expect, it, vi } from 'vitest';
import type { Session } from '../src/model/session.svelte';
import type { SiteAssets } from '../src/tab/assets';
import * as module from '../src/tab/module';
import { startSimulation, type FromPage, type Simulation } from '../src/tab/simulation';
import { TurnStats } from '../src/tab/turns';
import { Paper } from '../src/timeline/paper';
import { eachMessage } from '../src/timeline/scene';
import { Looking } from '../src/timeline/view.svelte';
import { WindowSchema } from '../src/wire/gen/session_pb';

/* The fake observer's clock. The observer sends one message in each turn in which this clock advances. */
const run = { ms: 0, timerMs: 8, isSilent: false };
function createFakeObserver(
    ...[, host, callbacks]: Parameters<typeof module.instantiateObserver>
): Promise<module.Observer> {
    const began = host.monotonicMs();
    const noop = (): void => undefined;
    const turn = (): number => {
        const now = host.monotonicMs() - began;
        if (now > run.ms && !run.isSilent) callbacks.onMessage(0, new Uint8Array(1));
        run.ms = now;
        return run.timerMs;
    };
    return Promise.resolve({ boot: noop, taken: noop, gone: noop, turn } as unknown as module.Observer);
}

function startOnFakeClock(stats = new TurnStats()): Promise<Simulation> {
    vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'performance'] });
    vi.spyOn(module, 'instantiateObserver').mockImplementation(createFakeObserver); // vi.mock would leak into the other test files.
    Object.assign(run, { ms: 0, timerMs: 8, isSilent: false });
    const assets = { labs: {}, data: {}, base: 'http://nowhere' } as SiteAssets;
    return startSimulation(
        assets,
        () => ({}) as Worker,
        { onError: () => undefined, onCrash: (error) => expect.fail(String(error)) },
        stats,
    );
}

describe('a run in a tab', () => {
    afterEach(() => {
        vi.useRealTimers();
        vi.restoreAllMocks();
    });

    it('stops while its tab is hidden, and continues from there', async () => {
        const simulation = await startOnFakeClock();
        await vi.advanceTimersByTimeAsync(1000);
        simulation.hidden();
        await vi.advanceTimersByTimeAsync(60_000);
        const pausedAt = run.ms;
        expect(pausedAt).toBeGreaterThanOrEqual(1000);
        expect(pausedAt).toBeLessThan(1300);
        simulation.seen();
        await vi.advanceTimersByTimeAsync(2000);
        expect(run.ms).toBe(pausedAt + 2000);
    });

    it('rests shortly after it is allowed to, and continues from there', async () => {
        const simulation = await startOnFakeClock();
        simulation.rest(true);
        await vi.advanceTimersByTimeAsync(60_000);
        const restedAt = run.ms;
        expect(restedAt).toBeGreaterThanOrEqual(1500);
        expect(restedAt).toBeLessThan(1600);
        expect(vi.getTimerCount()).toBe(0);
        simulation.rest(false);
        await vi.advanceTimersByTimeAsync(2000);
        expect(run.ms).toBe(restedAt + 2000);
    });

    it('takes few turns while no messages are sent, unless it is computing', async () => {
        const stats = new TurnStats();
        const simulation = await startOnFakeClock(stats);
        run.isSilent = true;
        const turnsInASecond = async (): Promise<number> => {
            const before = stats.turns;
            await vi.advanceTimersByTimeAsync(1000);
            return stats.turns - before;
        };
        await vi.advanceTimersByTimeAsync(2000);
        expect(await turnsInASecond()).toBe(5);
        simulation.call(() => undefined);
        expect(await turnsInASecond()).toBe(125);
        run.timerMs = 1;
        await vi.advanceTimersByTimeAsync(2000);
        expect(await turnsInASecond()).toBe(1000);
    });

    it('pauses while the page does not acknowledge messages, and then continues', async () => {
        const simulation = await startOnFakeClock();
        const unacked: Uint8Array[] = [];
        const port = {
            postMessage: (bytes: Uint8Array) => unacked.push(bytes),
            close: () => undefined,
        } as unknown as MessagePort;
        const sendFromPage = (data: FromPage): unknown => port.onmessage?.({ data } as MessageEvent);
        simulation.connect(port);

        await vi.advanceTimersByTimeAsync(10_000);
        const pausedAt = run.ms;
        expect(pausedAt).toBeLessThan(500);
        for (let frame = 0; frame < 10; frame++) {
            for (const bytes of unacked.splice(0)) sendFromPage(bytes.length);
            await vi.advanceTimersByTimeAsync(200);
        }
        expect(run.ms).toBe(pausedAt + 2000); // A page that keeps up does not slow the run.

        await vi.advanceTimersByTimeAsync(10_000);
        const left = run.ms;
        sendFromPage(null);
        await vi.advanceTimersByTimeAsync(2000);
        expect(run.ms).toBe(left + 2000); // A disconnected page does not slow the run.
    });
});

describe('a live timeline', () => {
    const messageIntervalNs = 50e6;

    /** Simulates a minute of frames as Timeline.svelte draws them. Returns each frame's message count and lag, starting
     * at the first reply. */
    async function simulateFrames(
        frameMs: number,
        answerMs: number,
        speed: number,
    ): Promise<{ messages: number; late: number }[]> {
        let ms = 0;
        const clusterNsAt = (at: number): number => Math.max(0, at) * 1e6 * speed;
        const status = { nowNs: 0n, pace: 1 };
        let statusMs = 0;
        const looking = new Looking({
            status,
            clock: { now: () => Number(status.nowNs) + (ms - statusMs) * 1e6 },
        } as unknown as Session);
        const answers: { ms: number; give: () => void }[] = [];
        const paper = new Paper(
            ({ from, to }) =>
                new Promise((done) => {
                    const sentNs = [];
                    for (
                        let ns = Math.ceil(from / messageIntervalNs) * messageIntervalNs;
                        ns <= Math.min(to, clusterNsAt(ms));
                        ns += messageIntervalNs
                    )
                        sentNs.push(ns);
                    const reply = create(WindowSchema, {
                        fromNs: from,
                        toNs: to,
                        newestNs: clusterNsAt(ms),
                        sentNs,
                        receivedNs: sentNs.map((ns) => ns + 1e6),
                        fate: sentNs.map(() => 1),
                    });
                    answers.push({ ms: ms + answerMs, give: () => done(reply) });
                }),
            () => [0, 1],
        );
        const seen = [];
        for (ms = 1000; ms < 60_000; ms += frameMs) {
            while ((answers[0]?.ms ?? Infinity) <= ms) answers.shift()?.give();
            await Promise.resolve();
            if (ms - statusMs >= 500) [status.nowNs, statusMs] = [BigInt(Math.round(clusterNsAt(ms - answerMs))), ms];
            ms += frameMs / 2; // Time passes while the page is busy.
            looking.tick(ms, frameMs);
            looking.reached = paper.reached;
            const { view, wanted } = looking;
            paper.want(wanted.view, true, 1000, ms, wanted.now);
            let messages = 0;
            eachMessage(paper.pieces(view, true), view, () => messages++);
            if (paper.turn > 0) seen.push({ messages, late: looking.at - looking.needle });
            ms -= frameMs / 2;
        }
        return seen;
    }

    it.each([
        ['answers take six seconds', 100, 6000, 1],
        ['frames take five seconds', 5000, 10, 1],
        ['its run is much slower than it says, and frames take ten', 10_000, 10, 0.05],
    ])('shows messages in every frame, even if %s', async (_, frameMs, answerMs, speed) => {
        const seen = await simulateFrames(frameMs, answerMs, speed);
        expect(seen.length).toBeGreaterThan(3);
        expect(seen.filter((frame) => frame.messages === 0).length).toBe(0);
        expect(Math.max(...seen.map((frame) => frame.late))).toBeLessThan(15e9); // The lag stays bounded.
    });

    it('does not lag when replies arrive promptly', async () => {
        expect((await simulateFrames(50, 100, 1)).filter((frame) => frame.late > 0)).toEqual([]);
    });

    it.each([false, true])('jumps to an event that is newer than the last frame (recorded: %s)', (recorded) => {
        const status = { nowNs: 1000n };
        const looking = new Looking({ status, clock: { now: () => Number(status.nowNs) } } as unknown as Session);
        looking.reset(recorded);
        looking.tick(0, 0);
        status.nowNs = 3000n;
        looking.goTo(2000);
        expect(looking.at).toBe(2000);
        looking.goTo(4000);
        expect(looking.at).toBe(3000);
    });
});
