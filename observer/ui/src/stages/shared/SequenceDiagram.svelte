<!-- Draws a column for each node, with time running downward. Each message or action has its own row, so labels never
     collide. If the rows do not fit, the oldest ones scroll away. Each column ends in its node's current state. -->
<script lang="ts">
    import { isDead } from '../../model/processes';
    import Disc from '../../walk/Disc.svelte';
    import { hasArrived, progress } from './flights';
    import { clamp, textWidth } from './geometry';
    import Message from './Message.svelte';
    import type { Box } from './scale';
    import { groupBySubject, inEventOrder, tones, type Column, type Row, type Tone } from './sequence';

    interface Props {
        title: string;
        columns: readonly Column[];
        rows: readonly Row[];
        expectedRows: number; // Sets the spacing, so that the rows stay in place as more are added.
        at: number;
        box: Box;
        font: number;
    }

    let { title, columns, rows, expectedRows, at, box, font }: Props = $props();
    const slot = $derived(box.w / Math.max(1, columns.length));
    const smallFont = $derived(Math.max(12, font * 0.92));
    const hasDiscs = $derived(columns.every(({ name }) => name.length === 1));
    const top = $derived(box.y + font * 3);
    const footHeight = $derived(font * (hasDiscs ? 5.7 : 4.3));
    const bottom = $derived(box.y + box.h - footHeight);
    const pitch = $derived(
        clamp(smallFont * 1.8, (bottom - top - 6) / Math.max(expectedRows, rows.length), font * 3.6),
    );
    const ordered = $derived(inEventOrder(rows));
    const scrolled = $derived(Math.max(0, rows.length - Math.floor((bottom - top - 5) / pitch)));
    const trips = $derived(rows.flatMap((row) => ('trip' in row ? row.trip : [])));

    const x = (node: number): number => box.x + slot * (columns.findIndex((column) => column.node === node) + 0.5);
    const y = (index: number): number => Math.max(top, top + pitch * (index - scrolled + 0.5) + smallFont * 0.6);
    const keepInside = (center: number, width: number): number =>
        clamp(box.x + width / 2, center, box.x + box.w - width / 2);

    function lifeline({ node, initialTone = 'plain' }: Column): { from: number; tone: Tone }[] {
        const affects = (row: Row): boolean =>
            'trip' in row ? row.trip.to === node && hasArrived(row.trip) : row.node === node;
        const changes = ordered.flatMap((row, i) =>
            row.recolors && affects(row) ? { from: y(i), tone: row.tone } : [],
        );
        return [{ from: top, tone: initialTone }, ...changes];
    }
</script>

<!-- A state goes just beyond the arrowhead. It is left out if it does not fit, because the lifeline's color shows it too. -->
{#snippet newState(text: string, from: number, to: number, line: number)}
    {@const width = textWidth(text, smallFont)}
    {@const center = to + Math.sign(to - from) * (width / 2 + font * 0.5)}
    {#if keepInside(center, width) === center}
        <text class="tinted halo" x={center} y={line + smallFont * 0.35}>{text}</text>
    {/if}
{/snippet}

<g class="sequence-diagram" font-size={smallFont} text-anchor="middle">
    <text class="strong" x={box.x + box.w / 2} y={box.y + font * 1.1} font-size={font * 1.05}>{title}</text>
    {#each columns as column (column.node)}
        {@const { node, name, life, status, tone, timer, subject } = column}
        {@const segments = lifeline(column)}
        {#each segments as segment, i (i)}
            <path
                d="M{x(node)} {segment.from}V{segments[i + 1]?.from ?? bottom}"
                stroke={tones[segment.tone]}
                stroke-width={segment.tone === 'plain' ? 1.5 : font * 0.4}
                opacity="0.4"
            />
        {/each}
        <text x={x(node)} y={top - font * 0.4}>{name}</text>
        <g style:color={tones[tone]} data-subject="node-{node} {subject ?? ''}">
            {#if hasDiscs}
                {@const center = bottom + font * 1.6}
                <Disc x={x(node)} y={center} r={font * 1.15} {name} {life} />
                {#if timer !== undefined}
                    <circle
                        class="countdown"
                        r={font * 1.45}
                        pathLength="1"
                        stroke-width={font * 0.28}
                        stroke-dasharray="{timer} 2"
                        transform="translate({x(node)} {center}) rotate(-90)"
                    />
                {/if}
            {:else}
                {@const width = Math.min(slot - 2, font * 8)}
                <rect
                    class="column-foot"
                    class:dead={isDead(life)}
                    x={x(node) - width / 2}
                    y={bottom}
                    {width}
                    height={footHeight}
                    rx="6"
                />
                <text class="strong" x={x(node)} y={bottom + font * 1.2}>{name}</text>
            {/if}
            <text class="tinted" x={x(node)} y={bottom + footHeight - font * 1.7}>{status[0]}</text>
            <text x={x(node)} y={bottom + footHeight - font * 0.55}>{status[1]}</text>
        </g>
    {/each}
    {#each groupBySubject(ordered.slice(scrolled)) as group, k (k)}<g data-subject={group[0]?.subject}>
            {#each group as row, i (i)}
                {@const line = y(ordered.indexOf(row))}
                {@const width = textWidth(row.label, smallFont) + smallFont * 0.7}
                <g style:color={tones[row.tone]}>
                    {#if 'trip' in row}
                        {@const { trip } = row}
                        {@const [from, to] = [x(trip.from), x(trip.to)]}
                        {@const center = keepInside((from + to) / 2, width)}
                        <rect
                            class="backdrop"
                            x={center - width / 2}
                            y={line - smallFont * 1.35}
                            {width}
                            height={smallFont * 1.2}
                        />
                        <circle cx={from} cy={line} r="3.5" fill="currentColor" />
                        <Message
                            from={{ x: from, y: line }}
                            to={{ x: to, y: line }}
                            progress={trip.lost
                                ? 1 - font / Math.abs(to - from)
                                : Math.max(0.2, progress(trip, at, trips))}
                            lost={trip.lost}
                            color={tones[row.tone]}
                            sent={{ ...trip, label: row.label }}
                            arrivedNs={0}
                        />
                        <text class="tinted" x={center} y={line - smallFont * 0.48}>{row.label}</text>
                        {#if row.state && hasArrived(trip)}{@render newState(row.state, from, to, line)}{/if}
                    {:else}
                        {@const center = keepInside(x(row.node), width)}
                        <rect
                            class="action"
                            x={center - width / 2}
                            y={line - smallFont * 1.2}
                            {width}
                            height={smallFont * 1.5}
                            rx="4"
                        />
                        <text class="strong" x={center} y={line - smallFont * 0.1}>{row.label}</text>
                    {/if}
                </g>
            {/each}</g
        >{/each}
</g>

<style>
    .sequence-diagram .strong {
        fill: var(--ink);
        font-weight: 500;
    }
    .sequence-diagram .tinted {
        fill: currentColor;
        font-weight: 500;
    }
    .countdown {
        fill: none;
        stroke: currentColor;
    }
    .column-foot,
    .action {
        fill: color-mix(in srgb, currentColor 10%, var(--bg-1));
        stroke: currentColor;
        stroke-width: 1.5;
    }
    .column-foot.dead {
        fill: var(--fault-bg);
        stroke: var(--fault);
        stroke-dasharray: 5 4;
    }
    .backdrop {
        fill: var(--bg-1);
    }
</style>
