// The pictures as the live view draws them, throughout recorded runs.
import { render } from 'svelte/server';
import { describe, expect, it } from 'vitest';
import { nodeName } from '../src/model/format';
import { isOf } from '../src/model/happening';
import { findStage } from '../src/stages/all';
import type { Eventual } from '../src/stages/eventual-consistency/eventual';
import type { Quorum } from '../src/stages/quorum/quorum';
import { clusterReducer } from '../src/stages/shared/cluster';
import { distance } from '../src/stages/shared/geometry';
import { crowdLimit, crowdMinHeight, crowdRadius, layoutCrowd, layoutOval } from '../src/stages/shared/oval';
import { happenings } from './recorded';

const samples = 20;

/** Draws a recording before its first event and at evenly spaced events. `edit` may change the state first. */
async function drawings<S>(
    protocol: string,
    fixture: string,
    width: number,
    edit = (state: S) => state,
): Promise<string[]> {
    const stage = findStage('', protocol);
    const [reducer, { default: Picture, liveView }] = await Promise.all([stage.reducer(), stage.picture!()]);
    let [state, cluster] = [reducer.initial, clusterReducer.initial];
    const fixed = {
        width,
        height: 320,
        beads: [],
        ruler: undefined,
        asking: false,
        term: '',
        nameOf: nodeName,
        roleOf: nodeName,
        onbead: () => undefined,
    };
    function draw(at: number): string[] {
        const parts = liveView!.parts(state, width);
        return parts
            ? [
                  render(Picture, { props: { ...fixed, state: edit(state as S), cluster, at, show: new Set(parts) } })
                      .body,
              ]
            : [];
    }
    const drawn = draw(0);
    const events = happenings(`${fixture}.tells.gz`);
    for (const [i, h] of events.entries()) {
        if (isOf(reducer.kinds, h)) state = reducer.apply(state, h);
        if (isOf(clusterReducer.kinds, h)) cluster = clusterReducer.apply(cluster, h);
        if ((events.length - 1 - i) % Math.ceil(events.length / samples) === 0) drawn.push(...draw(h.ns));
    }
    return drawn;
}

describe('a live picture', () => {
    const protocols = [
        'heartbeat',
        'raft',
        'twopc',
        'gossip',
        'quorum',
        'cap',
        'breaker',
        'eventual',
        'hashing',
        'lamport',
        'wal',
        'limiter',
    ];

    it.each(protocols)('of %s marks its nodes and lacks no value', async (protocol) => {
        const fixture = protocol === 'limiter' ? 'ratelimit' : protocol;
        const all = [...(await drawings(protocol, fixture, 390)), ...(await drawings(protocol, fixture, 1040))];
        for (const svg of all)
            expect(/(NaN|undefined|Infinity|(width|height| r)="-).{0,80}/.exec(svg)?.[0]).toBeUndefined();
        expect(all.at(-1)).toMatch(/data-anchor="\d+"/);
    });

    it('leaves a killed replica out when it says whether the replicas have converged', async () => {
        const killedWhileBehind = (s: Eventual): Eventual => ({
            ...s,
            focusedKey: '',
            states: { 2: s.states[2] ?? {}, 3: s.states[2] ?? {} },
            processes: { ...s.processes, 1: { ...s.processes[1]!, life: 'killed' } },
        });
        expect((await drawings('eventual', 'eventual', 1040, killedWhileBehind)).join()).toContain(
            'The running replicas have converged',
        );
    });

    it('says that a write or a read failed, even before it had a version', async () => {
        const failing = (s: Quorum): Quorum => ({
            ...s,
            requests: s.requests.map((request) => ({ ...request, writes: 0, failed: true })),
        });
        expect((await drawings('quorum', 'quorum', 1040, failing)).at(-1)).toMatch(/>write failed<.*>read failed</s);
    });
});

describe('an oval', () => {
    it.each([390, 780, 1400])('keeps the nodes of a large cluster apart at %i px', (width) => {
        const nodes = Array.from({ length: crowdLimit(width) }, (_, i) => i + 1);
        const places = [...layoutCrowd(nodes, width, crowdMinHeight).values()];
        for (const [i, a] of places.entries())
            for (const b of places.slice(i + 1)) expect(distance(a, b)).toBeGreaterThan(2 * crowdRadius - 1);
    });

    it('keeps any number of nodes apart and inside its box', () => {
        for (let count = 1; count <= 16; count++) {
            const nodes = Array.from({ length: count }, (_, i) => i + 1);
            const places = [...layoutOval(nodes, { x: 0, y: 0 }, 200, 140).values()];
            for (const [i, a] of places.entries()) {
                expect(Math.max(Math.abs(a.x) - 200, Math.abs(a.y) - 140)).toBeLessThan(0.001);
                for (const b of places.slice(i + 1)) expect(distance(a, b), `${count} nodes`).toBeGreaterThan(39);
            }
        }
    });
});
