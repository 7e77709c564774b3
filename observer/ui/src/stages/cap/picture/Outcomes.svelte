<!-- Shows which guarantees each design kept during the last partition, based on the responses that its clients
     received. -->
<script lang="ts">
    import { Way } from '../../../wire/gen/cap_pb';
    import type { Cap } from '../cap';

    let { state: s, width, height, chosen }: { state: Cap; width: number; height: number; chosen: Way } = $props();

    const k = $derived(Math.max(0.93, Math.min(width / 390, height / 400, 1.8)));
    const designs = [
        { name: 'AP system', way: Way.ALWAYS, x: -95, use: 'news feeds' },
        { name: 'CP system', way: Way.SURE, x: 95, use: 'bookings' },
    ];

    function observedProblems(way: Way): { name: string; happened: boolean }[] {
        const members = s.stores.find((store) => store.mode === way)?.members ?? [];
        const since = s.periods.findLast((episode) => episode.partitioned)?.at ?? 0;
        const done = s.requests.filter((t) => t.startedAt >= since && t.finishedAt > 0 && members.includes(t.replica));
        const writes = done.filter((t) => t.isWrite);
        const hasTwoClients = (requests: typeof done): boolean => new Set(requests.map((t) => t.client)).size > 1;
        return [
            { name: 'errors', happened: done.some((t) => t.refused) },
            { name: 'stale reads', happened: done.some((t) => t.stale) },
            // The run says nothing about conflicts unless both clients tried to write.
            ...(hasTwoClients(writes)
                ? [{ name: 'write conflicts', happened: hasTwoClients(writes.filter((t) => !t.refused)) }]
                : []),
        ];
    }
</script>

<g class="outcomes" transform={`translate(${width / 2} ${height / 2}) scale(${k})`} text-anchor="middle" font-size="15">
    {#each designs as { name, way, x, use } (way)}
        {@const problems = observedProblems(way)}
        <g transform={`translate(${x} 0)`}>
            <rect
                data-subject={way === Way.SURE ? 'title-2' : 'title'}
                x="-89"
                y="-180"
                width="178"
                height="360"
                rx="10"
            />
            <text class="strong" y="-146" font-size="20">{name}</text>
            <text y="-124" font-size="14">during the partition</text>
            {#each problems as row, i (row.name)}
                <g
                    class={row.happened ? 'bad' : 'good'}
                    transform={`translate(0 ${11 - 33 * problems.length + 66 * i})`}
                >
                    <path d={row.happened ? 'M-7 -7l14 14m0 -14l-14 14' : 'M-9 0l6 7l12 -14'} />
                    <text y="28">{row.happened ? 'some' : 'no'} {row.name}</text>
                </g>
            {/each}
            {#if way === chosen || way === Way.ALWAYS}
                <text y="126" font-size="14">Good for</text>
                <text class="strong" y="152" font-size="20">{use}</text>
            {/if}
        </g>
    {/each}
</g>

<style>
    rect {
        fill: var(--bg-2);
        stroke: var(--line-2);
    }
    .good {
        --hue: var(--ok);
    }
    .bad {
        --hue: var(--fault);
    }
    path {
        fill: none;
        stroke: var(--hue);
        stroke-width: 3;
    }
    .outcomes :is(.good, .bad) text {
        fill: var(--hue);
        font-weight: 500;
    }
    .outcomes .strong {
        fill: var(--ink);
        font-weight: 500;
    }
</style>
