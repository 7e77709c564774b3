// Controls the simulated run that a page shows. A test pauses the run before it acts on it, so that nothing depends on
// how fast the test is. A paused run also leaves the page nothing to draw.
import { connect } from 'node:net';
import { join } from 'node:path';
import { expect } from 'vitest';
import type { Page } from 'playwright-core';
import { Connection } from '../../tests/connection';
import type { Observer } from './observer';
import { runOf, silent } from './page';

export interface Simulation {
    name: string;
    orrery: (...words: string[]) => string;
    /** Stops simulated time, and returns it in seconds. */
    pause: () => number;
    /** Lets simulated time pass until the page shows what `wait` waits for, and pauses again. */
    runUntil: <T>(wait: () => Promise<T>) => Promise<T>;
    /** Lets simulated time pass until at least this instant, and waits for the page's clock to get there. */
    runTo: (seconds: number) => Promise<void>;
    /** Lets at least this much simulated time pass, whether or not the page keeps up, and pauses again. */
    runFor: (seconds: number) => Promise<void>;
    /** Simulates exactly this much time at once. The page shows the result only later, so the test must wait for it. */
    skip: (seconds: number) => Promise<void>;
}

const polling = { timeout: 120_000, interval: 100 };

/* No command skips time, so this asks the run as the page's Undo does. */
async function skipAhead(socketPath: string, seconds: number): Promise<void> {
    const longestSkipMs = 10_000;
    const socket = connect(socketPath);
    const run = new Connection(socket);
    // At pace 0, a simulation cannot skip ahead.
    for (let ms = Math.ceil(seconds * 1000); ms > 0; ms -= longestSkipMs)
        run.send({ case: 'act', value: { line: 'pace 0.001', skipMs: Math.min(ms, longestSkipMs) } });
    const answer = await run.ask({ case: 'act', value: { line: 'pace 0' } });
    socket.destroy();
    expect(answer.case).toBe('done');
}

/** Pauses the run that the page shows. */
export async function paused(observer: Observer, page: Page): Promise<Simulation> {
    const name = await runOf(page);
    const orrery = (...words: string[]): string => observer.orrery(...words, '--run', name);
    const now = (): number => Number(/"now_ns":"?(\d+)/.exec(orrery('status', '--json'))?.[1] ?? 0) / 1e9;
    const stop = (): void => expect(orrery('pace', '0')).toContain('pace 0');
    const pause = (): number => {
        stop();
        return now();
    };
    async function runUntil<T>(wait: () => Promise<T>, pace = '1'): Promise<T> {
        orrery('pace', pace);
        const result = await wait();
        stop();
        return result;
    }
    const reaches = (seconds: number): Promise<void> => expect.poll(now, polling).toBeGreaterThan(seconds);
    const runFor = (seconds: number): Promise<void> => runUntil(() => reaches(now() + seconds), '2');
    const skip = (seconds: number): Promise<void> =>
        skipAhead(join(observer.folder, 'orrery', `${name}.sock`), seconds);
    async function runTo(seconds: number): Promise<void> {
        await skip(seconds + 0.5 - now());
        await page.waitForFunction(
            (s) => parseFloat(document.querySelector('.time .clock')?.textContent ?? '') > s,
            seconds,
        );
    }
    stop();
    return { name, orrery, pause, runUntil, runTo, runFor, skip };
}

/** Pauses a heartbeat run once the node is trusted. */
export async function pausedHeartbeats(observer: Observer, page: Page, node = 'n3'): Promise<Simulation> {
    await page.getByRole('article', { name: new RegExp(`${node}: phi .*trusted`) }).waitFor();
    return paused(observer, page);
}

/** Kills a node of a paused heartbeat run from the keyboard, and runs until the others have noticed. */
export async function killByKeys(run: Simulation, page: Page, node: string, watcher = page): Promise<void> {
    await page.keyboard.press(node.slice(1));
    await page.keyboard.press('k');
    await expect
        .poll(() => run.orrery('timeline', '--from', '1', '--pattern', 'operator'), polling)
        .toContain(`kill ${node}`);
    await run.runUntil(() => watcher.getByRole('article', silent(node)).waitFor());
}
