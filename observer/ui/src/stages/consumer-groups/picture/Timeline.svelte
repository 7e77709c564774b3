<!-- Draws a timeline for each group and partition. It shows which consumer owned the partition, and when it had no
     owner. -->
<script lang="ts">
    import type { Bead } from '../../../walk/picture';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import Limit from '../../kafka/diagram/Limit.svelte';
    import { formatRoughDuration } from '../../kafka/diagram/shapes';
    import type { Frame } from '../../kafka/partition/frame';
    import { clamp, textWidth } from '../../shared/geometry';
    import { consumerDelay, ownershipHistory, type Ownership } from '../ownership';
    import { failoverTimes, findPauses, rebalanceRounds, type Period } from './pauses';

    interface Props {
        state: Ownership;
        at: number;
        from: number;
        to: number;
        names: readonly string[];
        concealed?: string; // The name of a group whose timeline is drawn only up to its consumer's crash.
        showRounds?: boolean;
        period?: Period; // The stretch of history to draw. `from` and `to` then set only the time scale.
        limit?: { ns: number; label: string } | undefined;
        frame: Frame;
        nameOf: (node: number) => string;
        beads: readonly Bead[];
        onbead: (n: number) => void;
    }

    let {
        state: s,
        at,
        from,
        to,
        names,
        concealed,
        showRounds = false,
        period,
        limit,
        frame,
        nameOf,
        beads,
        onbead,
    }: Props = $props();
    const { small, width, height } = $derived(frame);
    const delay = $derived(consumerDelay(s, names));
    const fontSize = $derived(small ? 12 : period ? 14 : 15);
    const [left, right] = $derived([small ? 28 : 96, width - 8]);
    const panel = $derived(Math.min(small && !period ? 260 : 300, (height - 20) / Math.max(1, names.length)));
    const margin = $derived((height - 20 - panel * names.length) / 2);
    const head = $derived(period ? (period.title ? 42 : 24) : small ? 32 : 48);
    const pitch = $derived((panel - head - 16) / Math.max(1, s.partitions.length));
    const bar = $derived(Math.min(58, pitch - (period ? 3 : 7)));
    const timeToX = (ns: number): number => left + clamp(0, (ns - from) / (to - from), 1) * (right - left);
    const firstThatFits = (texts: string[], room: number): string =>
        texts.find((text) => textWidth(text, fontSize) * 0.92 <= room) ?? '';
    const groupTitle = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1).replaceAll('-', ' ');

    const groups = $derived(
        names.map((name, g) => {
            const top = margin + g * panel;
            const start = period?.from ?? from;
            const hidden = name === concealed;
            const failover = failoverTimes(s, name, start);
            const until = period?.until ?? (hidden ? (failover.crash ?? at) : at);
            const [crash, rebalance] = [failover.crash, failover.rebalance].map((ns) =>
                ns && ns <= until ? ns : undefined,
            );
            const lanes = s.partitions.map(({ index }, i) => {
                const tenures = ownershipHistory(s, name, index).filter((t) => t.from <= until);
                const pauses = findPauses(s, tenures, until).filter((pause) => pause.to > start);
                const shown = tenures
                    .map((t) => ({ ...t, to: Math.min(t.to || until, until) }))
                    .filter((t) => t.to > start);
                return { index, y: top + head + i * pitch, tenures: shown, pauses };
            });
            const past = {
                ...s,
                tenures: s.tenures.filter((t) => t.from <= until),
                rounds: s.rounds.filter((round) => round.ns <= until),
            };
            const rounds =
                showRounds ||
                (period?.isAttempt &&
                    !crash &&
                    lanes.some((lane) => lane.pauses.length > 0) &&
                    !s.tenures.some((t) => t.stalled && t.to > start && t.to <= until))
                    ? rebalanceRounds(past, name, start, until)
                    : [];
            const title = period?.title ?? `${groupTitle(name)} group`;
            const toX = (ns: number): number => timeToX(ns - start + from);
            return { title, toX, top, hidden, crash, rebalance: hidden ? undefined : rebalance, lanes, rounds };
        }),
    );
    const spots = $derived.by(() => {
        const besideTitle = (g: number) => ({
            x: textWidth(`${groupTitle(names[g] ?? '')} group`, fontSize * 1.15) + 22,
            y: margin + g * panel + head - (small ? 17 : 22),
        });
        const lane = groups[0]?.lanes.find((one) => one.pauses.some((pause) => pause.orphaned));
        const orphan = lane && { x: timeToX(lane.pauses[0]?.from ?? from), y: lane.y };
        const newest = groups.at(-1);
        const moments = beads.map(
            ({ at: part, ns }) => [part, { x: newest?.toX(ns) ?? 0, y: (newest?.top ?? 0) + head - 9 }] as const,
        );
        if (period) return Object.fromEntries(moments);
        return { first: besideTitle(0), second: besideTitle(1), orphan };
    });
</script>

<Canvas {frame} {spots} {beads} {onbead}>
    {#each groups as { title, toX, top, hidden, lanes, crash, rebalance, rounds }, g (title)}
        {@const bottom = (lanes.at(-1)?.y ?? top) + bar}
        {@const paused = lanes.filter((lane) => lane.pauses.length > 0).length}
        <text class="title" x="4" y={top + head - (period ? 23 : small ? 12 : 16)}>{title}</text>
        {#if paused > 0 && !period}
            {@const elapsed = (rounds.at(-1)?.to ?? 0) - (rounds[0]?.from ?? 0)}
            <text class="accent-text" x={right} y={top + head - (small ? 12 : 16)} text-anchor="end"
                >{paused} of {lanes.length}
                {elapsed > 0 ? `paused; rebalance: ${(elapsed / 1e9).toFixed(1)} s` : 'partitions paused'}</text
            >
        {/if}
        {#each lanes as { index, y, tenures, pauses } (index)}
            {@const baseline = y + bar / 2 + fontSize * 0.35}
            <text x="4" y={baseline}>{small ? 'P' : 'Partition '}{index}</text>
            <rect
                class="track"
                data-subject={g === 0 ? 'first' : 'second'}
                x={left}
                {y}
                width={right - left}
                height={bar}
                rx="3"
            />
            {#each tenures as tenure, i (i)}
                {@const [x, room] = [toX(tenure.from), toX(tenure.to) - toX(tenure.from)]}
                {@const owner = tenure.node ? nameOf(tenure.node) : tenure.client}
                {@const rival = tenures.slice(0, i).find((other) => other.to > tenure.from)}
                <rect class="owned" {x} {y} width={Math.max(0, room - 1)} height={bar} rx="3" />
                <text class="inside" x={x + 6} y={baseline}
                    >{firstThatFits(
                        [rival ? `${owner} overlaps with ${nameOf(rival.node)}` : `${owner} reads`, owner],
                        room - 8,
                    )}</text
                >
            {/each}
            {#if hidden && crash}<text x={(toX(crash) + right) / 2} y={baseline}>?</text>{/if}
            {#each pauses as pause, i (i)}
                {@const [x, room] = [toX(pause.from), toX(pause.to) - toX(pause.from)]}
                {@const time = formatRoughDuration(pause.to - pause.from)}
                {@const open = period && pause.unfinished}
                {@const seconds = `${open ? '≥ ' : ''}${((pause.to - pause.from) / 1e9).toFixed(1)} s`}
                <!-- A pause's label stays clear of a limit that crosses it. -->
                {@const clear = limit && toX(limit.ns) > x ? Math.min(room, toX(limit.ns) - x) : room}
                {@const label =
                    firstThatFits([`paused for ${showRounds ? seconds : time}${open ? ' so far' : ''}`], clear - 10) ||
                    firstThatFits([seconds], clear)}
                {@const stacked = label === seconds && bar > 2.6 * fontSize && firstThatFits(['paused'], clear) !== ''}
                {@const lines = stacked ? ['paused', label] : [label]}
                <rect class="pause" class:orphaned={pause.orphaned} {x} {y} width={room} height={bar} rx="3" />
                {#each lines as line, k (k)}
                    <text
                        class={pause.orphaned ? 'fault-text' : 'accent-text'}
                        x={x + clear / 2}
                        y={baseline + (k - (lines.length - 1) / 2) * (fontSize + 2)}
                        text-anchor="middle">{line}</text
                    >
                {/each}
            {/each}
        {/each}
        {#each rounds as round, i (i)}
            {@const [x1, x2] = [toX(round.from), toX(round.to) - 2]}
            <path class="round" d="M{x1} {bottom + 1}v4H{x2}v-4" />
            <text x={Math.max(x1 + 2 * fontSize, (x1 + x2) / 2)} y={bottom + fontSize + 6} text-anchor="middle"
                >round {i + 1}</text
            >
            {#if i === 0 && x1 > 7.5 * fontSize}<text
                    class="ok-text"
                    x={x1 - 4}
                    y={bottom + fontSize + 6}
                    text-anchor="end">consumer joins</text
                >{/if}
        {/each}
        {#if limit}<Limit label={limit.label} x={toX(limit.ns)} top={top + head} {bottom} {frame} />{/if}
        {#if crash}
            {@const x = toX(crash)}
            <path class="milestone" d="M{x} {bottom}v{fontSize + 5}" />
            <text class="fault-text" x={x - 5} y={bottom + fontSize + 2} text-anchor="end">crash</text>
        {/if}
        {#if rebalance}
            {@const x = toX(rebalance)}
            {@const hasSurvivor = lanes.some(({ tenures }) => tenures.some((t) => t.to >= rebalance))}
            <path class="milestone" d="M{x} {bottom}v{fontSize + 5}" />
            <text x={(toX(crash ?? from) + x) / 2} y={bottom + fontSize + 2} text-anchor="middle"
                >{firstThatFits(['session timeout', 'timeout'], x - toX(crash ?? from))}</text
            >
            <text x={x + 5} y={bottom + fontSize + 2}>{hasSurvivor ? 'rebalance' : 'removed'}</text>
        {/if}
    {/each}
    {#if delay && !period}<text x="4" y={height - 6} font-size="12"
            >We delay each message by {formatRoughDuration(delay)} to lengthen the pauses.</text
        >{/if}
    <text x={right} y={height - 6} text-anchor="end">time →</text>
</Canvas>

<style>
    .milestone {
        stroke: var(--ink);
        stroke-width: 2;
    }
    .round {
        fill: none;
        stroke: var(--ink);
        stroke-width: 1.5;
    }
    .track {
        fill: var(--bg-0);
        stroke: var(--line);
    }
    .owned {
        fill: color-mix(in srgb, var(--k-request) 30%, var(--bg-1));
        stroke: var(--k-request);
    }
    text.inside {
        fill: var(--ink);
    }
    .pause {
        fill: var(--brass-bg);
        stroke: var(--brass-g);
        stroke-dasharray: 4 3;
    }
    .orphaned {
        fill: var(--fault-bg);
        stroke: var(--fault);
    }
</style>
