<!-- The informed nodes and the messages of each round, and the results of the updates that have finished spreading. -->
<script lang="ts">
    import { many } from '../../../model/format';
    import {
        countExchanges,
        countPushes,
        nodesOf,
        reachOf,
        roundsNeeded,
        type Epidemic,
        type Round,
        type Run,
    } from './epidemic';
    import { hues } from './hues';

    let { stage }: { stage: Epidemic } = $props();

    const outcomes = ['new', 'duplicate', 'lost'] as const;
    const earlierHues = ['var(--k-vote)', 'var(--k-control)', 'var(--ink-2)'];
    const { run } = $derived(stage);
    const size = $derived(Math.max(1, nodesOf(stage).length));
    const results = $derived(stage.finished.slice(-earlierHues.length));
    const curves = $derived(run.update ? [...results.filter(({ update }) => update !== run.update), run] : []);
    const lastRound = $derived(Math.max(10, ...curves.map(({ rounds }) => rounds.length)));
    const mostPushes = $derived(Math.max(size, ...run.rounds.map(({ pushes }) => pushes.length)));
    const hueOf = ({ update }: Run): string | undefined =>
        update === run.update ? hues.new : earlierHues[update % earlierHues.length];
    const x = (round: number): number => 30 + (round / lastRound) * 326;
    const y = (count: number): number => 124 - (count / size) * 98;
    const heightOf = (round: Round, stacked: number): number =>
        (outcomes.slice(0, stacked).reduce((sum, one) => sum + countPushes([round], one), 0) / mostPushes) * 50;

    function settingsLabel(result: Run): string {
        const values = (read: (settings: Round['settings']) => number): string =>
            [...new Set(result.rounds.map(({ settings }) => read(settings)))].join('/');
        const loss = values((settings) => Math.round(settings.loss * 100));
        return [
            `Fanout ${values(({ fanout }) => fanout)}, limit ${values(({ limit }) => limit)}`,
            loss !== '0' && `${loss}% loss`,
            result.hadCrash && 'crash',
            result.rounds.some(({ kind }) => kind === 'chosen peer') && 'chosen peers',
            countExchanges(result) > 0 && 'anti-entropy',
        ]
            .filter(Boolean)
            .join(', ');
    }
</script>

<svg
    viewBox="0 0 370 226"
    role="img"
    aria-label="Informed nodes by round: {run.rounds.map((one) => one.informed).join(', ')}"
>
    <text y="13">Informed nodes</text>
    {#if countExchanges(run) > 0}<text x="366" y="13" text-anchor="end"
            ><tspan fill={hues.repaired}>■</tspan> anti-entropy</text
        >{/if}
    {#each [0, size / 2, size] as count (count)}
        <path d="M30 {y(count)}H366" stroke="var(--line)" />
        <text x="22" y={y(count) + 4} text-anchor="end">{count}</text>
    {/each}
    {#each curves as curve, i (i)}
        {@const counts = [1, ...curve.rounds.map((round) => round.informed)]}
        <polyline
            points={counts.map((count, round) => `${x(round)},${y(count)}`).join(' ')}
            fill="none"
            stroke={hueOf(curve)}
            stroke-width={curve === run ? 3 : 1.5}
        />
    {/each}
    <text y="149">
        {many(countPushes(run.rounds), 'message')}:
        {#each outcomes as outcome (outcome)}
            <tspan dx="2" fill={hues[outcome]}>■</tspan>
            {countPushes(run.rounds, outcome)}
            {outcome}
        {/each}
    </text>
    <path d="M30 207H366" stroke="var(--line)" />
    {#each run.rounds as round, i (i)}
        <circle
            cx={x(i + 1)}
            cy={y(round.informed)}
            r="4"
            fill={round.kind === 'anti-entropy' ? hues.repaired : hues.new}
        />
        {#if round.kind === 'anti-entropy'}
            <path
                d="M{x(i + 1)} 207v{(-50 * round.senders.length) / mostPushes}"
                stroke={hues.repaired}
                stroke-width={220 / lastRound}
            />
        {/if}
        {#each outcomes as outcome, below (outcome)}
            <path
                d="M{x(i + 1)} {207 - heightOf(round, below)}V{207 - heightOf(round, below + 1)}"
                stroke={hues[outcome]}
                stroke-width={220 / lastRound}
            />
        {/each}
    {/each}
    <text y="222">Round</text>
    {#each { length: lastRound }, i (i)}
        {#if (i + 1) % Math.ceil(lastRound / 10) === 0}<text x={x(i + 1)} y="222" text-anchor="middle">{i + 1}</text
            >{/if}
    {/each}
</svg>
{#if results.length > 0}
    <table>
        <thead><tr><th>Finished updates</th><th>Reached</th><th>By round</th><th>Messages</th></tr></thead>
        <tbody>
            {#each results as result, i (i)}
                <tr>
                    <td style:color={hueOf(result)}>{settingsLabel(result)}</td>
                    <td>{reachOf(result)}</td>
                    <td>{roundsNeeded(result)}</td>
                    <td>
                        {countPushes(result.rounds)}
                        {#if countExchanges(result) > 0}<div style:color={hues.repaired}>
                                + {many(countExchanges(result), 'exchange')}
                            </div>{/if}
                    </td>
                </tr>
            {/each}
        </tbody>
    </table>
{/if}

<style>
    text {
        fill: var(--ink-2);
        font-size: 14px;
    }
    table {
        border-collapse: collapse;
        font-size: 14px;
        line-height: 16px;
    }
    th,
    td div {
        color: var(--ink-3);
        font-weight: 400;
        white-space: nowrap;
    }
    tr > * {
        padding: 3px 0 3px 8px;
        border-bottom: 1px solid var(--line);
        text-align: right;
    }
    tr > :first-child {
        padding-left: 0;
        text-align: left;
    }
</style>
