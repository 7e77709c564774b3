<!-- The number of informed nodes after each round, for the latest update and the two before it. -->
<script lang="ts">
    import { many } from '../../../model/format';
    import { exchangesRun, informed, movesMade, nodesOf, pushes, wasSteered, type State } from './spread';

    let { s }: { s: State } = $props();

    const hues = ['var(--k-data)', 'var(--k-request)', 'var(--k-vote)'];
    const hueOf = (age: number): string | undefined => hues[(s.stage.rumors.length - 1 - age) % hues.length];
    const size = $derived(Math.max(1, nodesOf(s).length));
    const states = $derived([...s.commands.map(({ before }) => before), s]);
    const curves = $derived(
        s.stage.rumors
            .slice(-hues.length)
            .reverse()
            .map(({ key }) => curveOf(key)),
    );
    const lastRound = $derived(Math.max(6, ...curves.flatMap(({ points }) => points.map(([round]) => round))));
    const x = (round: number): number => 26 + (round / lastRound) * 314;
    const y = (count: number): number => 170 - (count / size) * 144;

    function curveOf(key: string): { points: [number, number][]; label: string } {
        const own = states.filter(({ stage }) => stage.rumors.at(-1)?.key === key);
        const last = own.at(-1) ?? s;
        // A setting that changed after the last message had no effect on this update.
        const { fanout, limit } = (own.findLast((state) => pushes(state) < pushes(last)) ?? last).stage.nodes[1] ?? {};
        const isMixed = own.some(
            (state, i) => pushes(state) > pushes(own[i - 1] ?? state) && state.stage.nodes[1]?.fanout !== fanout,
        );
        const exchanges = exchangesRun(last) > 0 ? `, ${many(exchangesRun(last), 'exchange')}` : '';
        return {
            points: own.map((state) => [movesMade(state), informed(state)]),
            label: `${wasSteered(last) ? 'By hand' : isMixed ? 'Mixed fanout' : `Fanout ${fanout}`}, limit ${limit}: ${many(informed(last), 'node')}, ${many(pushes(last), 'message')}${exchanges}`,
        };
    }
</script>

<div>
    <svg viewBox="0 0 350 196" aria-hidden="true">
        <text y="13">Informed nodes after each move</text>
        {#each [0, size / 2, size] as count (count)}
            <path d="M26 {y(count)}H340" stroke="var(--line)" />
            <text x="18" y={y(count) + 4} text-anchor="end">{count}</text>
        {/each}
        {#each { length: lastRound + 1 }, round (round)}
            {#if round % Math.ceil(lastRound / 10) === 0}<text x={x(round)} y="186" text-anchor="middle">{round}</text
                >{/if}
        {/each}
        {#each [...curves.entries()].reverse() as [age, { points }] (age)}
            <polyline
                points={points.map(([round, count]) => `${x(round)},${y(count)}`).join(' ')}
                fill="none"
                stroke={hueOf(age)}
                stroke-width={age ? 1.5 : 3}
            />
            {#each points as [round, count], i (i)}<circle
                    cx={x(round)}
                    cy={y(count)}
                    r="3.5"
                    fill={hueOf(age)}
                />{/each}
        {/each}
    </svg>
    {#each hues as hue, age (hue)}<small style:color={hueOf(age)}>{curves[age]?.label}</small>{/each}
</div>

<style>
    svg,
    small {
        display: block;
        min-height: 20px;
    }
    text {
        fill: var(--ink-2);
        font-size: 13px;
    }
</style>
