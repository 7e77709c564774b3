<!-- Shows servers sending heartbeats to a monitor. Their real state is on the left, and the monitor's view is on the
     right. -->
<script lang="ts">
    import { isDead } from '../../../model/processes';
    import { placeCaptionMarkers, nearbySpots, type Spot } from '../../../walk/beads';
    import Disc from '../../../walk/Disc.svelte';
    import Numeral from '../../../walk/Numeral.svelte';
    import type { Bead, PictureProps } from '../../../walk/picture';
    import { monitor, rulesOf, type Heartbeats } from '../heartbeat';
    import { linkState, processLabel } from '../../shared/cluster';
    import { sendMark } from '../../shared/flights';
    import { clamp } from '../../shared/geometry';
    import { fitText, roundDuration } from '../../shared/labels';
    import Link from '../../shared/Link.svelte';
    import {
        earlierCrashPeriod,
        lostHeartbeatTimes,
        findLossGap,
        hypotheticalPrimary,
        visibleDetectors,
        formatDuration,
        laneOfEvent,
        layoutLanes,
        visiblePeers,
        visiblePeriod,
        suspicionReportTime,
        sandboxPeriod,
        sandboxSuspicions,
        pinnedPeriod,
        silentPeriods,
        suspicionPeriods,
        faultLabel,
        type Panel,
        type Period,
        type Row,
    } from './lanes';
    import { isDeclaredDead, suspectedPeers } from './suspicions';

    let {
        state: s,
        at,
        end,
        width,
        height,
        show,
        beads,
        ruler,
        asking,
        attempt,
        sandbox,
        cluster,
        nameOf,
        roleOf,
        onbead,
    }: PictureProps<Heartbeats> = $props();
    const last = $derived(end?.() ?? { state: s, at });
    // Reserve room for a footnote in scenes that label one server as the primary. The footnote explains that this role
    // is only an illustration, because the nodes just send heartbeats.
    const footnoteHeight = $derived(show.has('primary') || show.has('failover') ? 14 : 0);
    const layout = $derived(
        layoutLanes(width, height - footnoteHeight, visibleDetectors(s, show), visiblePeers(s, show), !!sandbox),
    );
    const { small, roomy, font, disc, box, left, right, half } = $derived(layout);
    const isRule = $derived(show.has('rule'));
    // When counting false positives, start zoomed in on the first heartbeats and zoom out as time passes.
    const zooms = $derived(show.has('false-positives') && !asking);
    const sharedPeriod = $derived(
        sandbox
            ? sandboxPeriod(at, attempt?.value === 'crash' ? attempt.fromNs : undefined)
            : zooms
              ? visiblePeriod(s, show, at)
              : visiblePeriod(
                    last.state,
                    asking && (show.has('false-positives') || show.has('losses')) ? new Set() : show,
                    last.at,
                ),
    );
    // A monitor that is killed or paused observes nothing, so its lanes end where it stopped.
    const monitorFault = $derived(sandbox ? processLabel(cluster?.processes[monitor]) : '');
    const observedUntil = $derived(monitorFault ? Math.min(at, cluster?.processes[monitor]?.since ?? at) : at);
    const chosenTimeout = $derived(attempt?.preview ? Number(attempt.preview) * 1e6 : undefined);
    const textWidth = (text: string): number => text.length * font * 0.5;
    const capitalize = (text: string): string =>
        /^n\d/.test(text) ? text : text.charAt(0).toUpperCase() + text.slice(1);

    function panelTitle({ watcher, kind }: Panel): string {
        const { timeout, phi } = rulesOf(s, watcher);
        if (monitorFault) return `Monitor, ${monitorFault}`;
        if (show.has('both-detectors'))
            return kind === 0 ? `Fixed timeout of ${formatDuration(timeout)}` : `Phi accrual with threshold ${phi}`;
        if (attempt?.value === '' && !sandbox && !attempt.preview) return 'Second monitor';
        if (show.has('own-monitor')) return `Second monitor, ${formatDuration(chosenTimeout ?? timeout)} timeout`;
        if (show.has('choice'))
            return timeout < rulesOf(s, monitor).timeout
                ? 'Short timeout: faster recovery'
                : 'Long timeout: fewer false positives';
        if (sandbox || show.has('second-monitor') || show.has('failover') || show.has('timers'))
            return `Monitor, ${formatDuration(timeout)} timeout`;
        return roleOf(watcher) === 'the monitor' ? 'Monitor' : `Monitor (${roleOf(watcher)})`;
    }

    /** Returns the legend for the crash marker. It includes the time from the last heartbeat to the crash, which
     * explains why the detection time differs from the timeout. */
    function crashNote(killedAt: number | undefined, heardAt: number): string {
        if (killedAt === undefined) return '';
        const late = killedAt - heardAt;
        return late >= 1e6 ? `▼ = crash, ${formatDuration(late)} after the last heartbeat` : '▼ = crash';
    }

    function buildLane(row: Row) {
        const belief = s.beliefs[row.watcher]?.[row.peer];
        const truth = s.truth[row.peer];
        const { interval, timeout: testedTimeout } = rulesOf(s, row.watcher);
        const timeout = chosenTimeout ?? testedTimeout;
        const dead = isDead(truth?.life);
        const earlier = asking ? undefined : earlierCrashPeriod(isRule ? s : last.state, show, row, sharedPeriod);
        const pinned = sandbox && !monitorFault ? pinnedPeriod(belief, timeout, sharedPeriod) : undefined;
        const period = earlier ?? pinned ?? sharedPeriod;
        const x = (ns: number): number =>
            left + (right - left) * clamp(0, (ns - period.from) / (period.to - period.from), 1);
        const inView = (p: Period): boolean => p.to > period.from && p.from < period.to;
        // The time up to which this server's lane is drawn. If the lane replays an earlier crash, use the corresponding
        // time in that earlier period.
        const upTo = earlier && !isRule ? at + earlier.from - sharedPeriod.from : observedUntil;
        // An earlier suspicion may have been about a real crash, so it is drawn but is not called a false positive.
        const countsFrom = Math.max(attempt?.fromNs ?? 0, attempt?.value ? 0 : (truth?.since ?? 0));
        const all = sandbox ? sandboxSuspicions(s, row, upTo, countsFrom) : suspicionPeriods(s, row, upTo);
        const suspicions = all.filter(
            (one) =>
                inView(one) &&
                (!sandbox || !one.over || one.from > countsFrom) &&
                (!earlier || upTo >= one.lastBeat + timeout) &&
                (dead || !zooms || one.from > s.degradedAt),
        );
        const open = (earlier ? suspicions : all).find((one) => !one.over);
        const detectedAt = open ? suspicionReportTime(belief, row.kind, open) : at;
        const gap = show.has('losses') && !dead && !asking ? findLossGap(s, row, at) : undefined;
        const counts = (zooms || !!gap?.length) && !dead;
        const isAttempt = show.has('own-monitor') || !!attempt?.value;
        const wasMistaken = isAttempt && !(sandbox && open) && suspicions.some((one) => one.over);
        const overdue = !!belief?.heardAt && (dead || at - belief.heardAt > 1.8 * interval);
        const timed = show.has('silence') && (gap ? !isRule : !counts) && !asking && row.kind === 0 && !monitorFault;
        const silences = show.has('silence') ? silentPeriods(belief, upTo, interval).filter(inView) : [];
        // Keep a finished pause and its timeout on screen, so that the reader can compare their lengths.
        const pausesFrom = Math.max(period.from, sandbox ? (attempt?.fromNs ?? 0) - 2 * interval : 0);
        const pause =
            (sandbox ? !open : isAttempt || show.has('tolerated')) && !dead
                ? silences.slice(0, -1).findLast((one) => one.from >= pausesFrom)
                : undefined;
        const timerFrom =
            gap?.from ??
            suspicions.at(-1)?.lastBeat ??
            pause?.from ??
            (show.has('timers') || overdue || chosenTimeout ? belief?.heardAt : undefined);
        const since = truth?.since ?? 0;
        const showsCrash = show.has('detection') && dead && (!sandbox || inView({ from: since, to: since }));
        // The account of the learner's own fault has its own measurement, which starts at the command.
        const measuresCrash = !sandbox || (!!attempt?.value && since >= attempt.fromNs && detectedAt >= since);
        const killedAt = showsCrash && measuresCrash && !isRule ? since : undefined;
        const mistakes = suspicions.length;

        let status = open ? 'suspected' : belief?.heardAt && !earlier ? 'presumed alive' : '';
        if (monitorFault) status = 'not monitored';
        else if (counts || wasMistaken) status = `${mistakes} false positive${mistakes === 1 ? '' : 's'}`;
        else if (sandbox && isDeclaredDead(belief)) status = 'now declared dead';
        else if (sandbox && !open && !belief?.heardAt) status = 'no heartbeat yet';
        else if (isRule) status = open && truth ? `detected after ${formatDuration(detectedAt - truth.since)}` : '';
        let measure: (Period & { text: string }) | undefined;
        if (killedAt !== undefined) {
            const delay = formatDuration(detectedAt - killedAt);
            measure = {
                from: killedAt,
                to: detectedAt,
                text: open ? `detected after ${delay}` : `${delay} since the crash`,
            };
        } else if (gap?.length && !isRule) measure = { ...gap, text: `${formatDuration(gap.length)} gap` };
        else if (pause) measure = { ...pause, text: `silent for ${formatDuration(pause.to - pause.from)}` };
        else if (ruler?.fromNode === row.peer || (ruler?.fromNode === 0 && s.silenced?.node === row.peer))
            measure = { from: ruler.fromNs, to: Math.min(at, ruler.toNs), text: at >= ruler.toNs ? ruler.say : '' };

        return {
            ...row,
            x,
            suspicions,
            bars: sandbox ? all.filter(inView) : suspicions,
            status,
            counts,
            measure,
            crashedAt: showsCrash ? truth?.since : undefined,
            note: isRule ? '' : gap ? '× = lost heartbeat' : crashNote(killedAt, belief?.heardAt ?? 0),
            name:
                capitalize(roleOf(row.peer)) +
                (isRule
                    ? dead
                        ? ' crashes'
                        : ' is healthy'
                    : earlier
                      ? "'s crash, replayed"
                      : pinned
                        ? `, ${small ? '' : 'when its heartbeats stopped '}${roundDuration(at - (belief?.heardAt ?? 0))} ago`
                        : ''),
            barLabel: sandbox && !pinned && isDeclaredDead(belief) ? 'no heartbeats' : 'suspected',
            alarmed: !!monitorFault || (counts || wasMistaken ? mistakes > 0 : !!open && !isRule),
            beats: (belief?.heard ?? []).filter(
                (beat) => beat.at > period.from && beat.at < period.to && (!earlier || beat.at <= upTo),
            ),
            lost: gap ? lostHeartbeatTimes(s, row).filter((ns) => ns > gap.from && ns <= at) : [],
            silences,
            pause,
            timer:
                timed && timerFrom && timerFrom >= period.from && timerFrom + timeout <= period.to
                    ? { from: x(timerFrom), to: x(timerFrom + timeout), text: `timeout ${formatDuration(timeout)}` }
                    : undefined,
        };
    }
    type Lane = ReturnType<typeof buildLane>;
    const lanes = $derived(layout.panels.flatMap((panel) => panel.rows.map(buildLane)));
    const yAboveLane = (lane: Lane): number => lane.y - half - font * 0.55;
    const yBelowLane = (lane: Lane): number => lane.y + half + font * 1.25;
    const serverY = (peer: number): number => layout.servers.find((server) => server.peer === peer)?.y ?? height / 2;

    function pointOnLink(row: Row, share: number): Spot {
        const from = { x: disc.x + disc.r + 3, y: serverY(row.peer) };
        return { x: from.x + (box.left - from.x) * share, y: from.y + (row.y - from.y) * share };
    }
    function heartbeatsInFlight(row: Row): { spot: Spot; lost: boolean; mark: string }[] {
        return s.flights.flatMap((flight) => {
            if (flight.from !== row.peer || flight.to !== row.watcher || isRule) return [];
            const delay = cluster ? linkState(cluster, row.peer, row.watcher).delayNs || s.delay : flight.delay;
            const share = (at - flight.sent) / delay;
            if (!(share >= 0 && share < 1)) return [];
            const lost = flight.lost && share >= 0.5;
            const { x, y } = pointOnLink(row, lost ? 0.5 : share);
            // On a congested link, the heartbeats travel in three rows, so that they do not cover each other.
            const { interval } = rulesOf(s, row.peer);
            const offset = delay > 4 * interval ? (Math.round(flight.sent / interval) % 3) - 1 : 0;
            return { spot: { x, y: y + offset * font * 0.7 }, lost, mark: sendMark(flight) };
        });
    }

    const peers = $derived(layout.servers.map((server) => server.peer));
    const primary = $derived(
        (show.has('failover') ? hypotheticalPrimary(s, peers, at) : show.has('primary') ? peers[0] : 0) ?? 0,
    );
    const former = $derived(!asking && s.silenced?.node === primary - 1 ? primary - 1 : 0);
    const primaryBadgeY = (peer: number): number => serverY(peer) - disc.r - font * 0.95;
    /**
     * The periods in which the old and the new primary are active. They can overlap, because the old primary is never
     * told to stop.
     */
    const primaryPeriods = $derived.by(() => {
        const [old, next] = lanes;
        const mistake = old?.suspicions.at(-1);
        if (!show.has('split-brain') || !old || !next || !mistake) return undefined;
        const [resumed, now] = [old.x(mistake.to), old.x(at)];
        const [upper, lower] = [old.y + half + font * 0.6, next.y - half - font * 2.1];
        return {
            bars: [
                { from: left, to: old.x(mistake.lastBeat), y: upper },
                { from: resumed, to: now, y: upper },
                { from: next.x(mistake.from), to: now, y: lower },
            ],
            overlap: { from: resumed, to: now, top: upper - 4, bottom: lower + font * 1.5 + 4 },
            labelY: (upper + lower) / 2 + font * 1.1,
            legendY: yBelowLane(next) + font * 0.4,
        };
    });
    const durationLabelX = (lane: Lane, text: string, from: number, to: number): number =>
        clamp(left + textWidth(text) / 2, (lane.x(from) + lane.x(to)) / 2, right - textWidth(text) / 2);

    const silenceParts = ['silence', 'belief', 'detection', 'suspicion'];
    /** Returns the lane that a caption's marker belongs on. Captions about a silence use the server that went silent
     * last, and other captions use the lane of their event. */
    function laneForMarker(bead: Bead): Lane | undefined {
        const own = laneOfEvent(s, lanes, bead);
        if (bead.at === 'crash') return (sandbox && own) ?? lanes.find((lane) => lane.crashedAt !== undefined);
        const silent = lanes.findLast((lane) => lane.peer === last.state.silenced?.node);
        const named = silenceParts.includes(bead.at);
        return (named ? (silent ?? lanes.at(-1)) : own) ?? lanes.find((lane) => lane.peer === bead.node) ?? lanes[0];
    }
    const subjectLane = $derived.by(() => {
        const bead = beads.find(({ now, at: part }) => now && [...silenceParts, 'crash'].includes(part));
        return bead && laneForMarker(bead);
    });
    function markerPosition(bead: Bead): Spot {
        const lane = laneForMarker(bead);
        const gap = small ? 15 : 22;
        const server = layout.servers.find(({ peer }) => (bead.at ? bead.at === `n${peer}` : bead.node === peer));
        if (server) return { x: disc.x + disc.r + gap * 0.7, y: server.y - gap * (layout.panels.length > 1 ? 2 : 1) };
        const panel = layout.panels[['monitor', 'second-monitor'].indexOf(bead.at)];
        if (panel) return { x: sandbox ? box.left - gap : right - gap / 2, y: panel.top + (small ? 14 : 28) };
        if (!lane) return { x: width / 2, y: height / 2 };
        if (bead.at === 'overlap' && primaryPeriods)
            return {
                x: primaryPeriods.overlap.from - textWidth('split brain') - gap * 1.5,
                y: primaryPeriods.labelY - font * 0.35,
            };
        if (bead.at === 'wire') return { x: pointOnLink(lane, 0.55).x, y: lane.y + gap * 1.3 };
        if (bead.at === 'failover')
            return { x: disc.x + textWidth('primary') / 2 + gap * 1.5, y: primaryBadgeY(primary) };
        if (bead.at === 'belief' && show.has('second-monitor'))
            return { x: right - gap, y: yAboveLane(lane) - font - gap * 0.7 };
        if (bead.at === 'belief') return { x: right - textWidth(lane.status) - gap, y: yAboveLane(lane) - font * 0.45 };
        if (['detection', 'crash'].includes(bead.at) && lane.measure) {
            const { text, from, to } = lane.measure;
            return {
                x: durationLabelX(lane, text, from, to) - textWidth(text) / 2 - gap,
                y: yBelowLane(lane) + font * 0.3,
            };
        }
        const [first] = lane.suspicions;
        if (bead.at === 'suspicion' && first)
            return { x: lane.x((first.from + first.to) / 2), y: lane.y + half + gap * 1.1 };
        const x = bead.at === 'silence' && lane.timer ? (lane.timer.from + lane.timer.to) / 2 : lane.x(bead.ns);
        return { x, y: lane.y + half + gap * (lane.measure ? 2.6 : 0.85) };
    }
    const frame = $derived({ small, width, height });
    const markers = $derived(
        placeCaptionMarkers(frame, beads, (bead) =>
            nearbySpots(frame, markerPosition(bead), [
                [sandbox ? 1 : -1, 0],
                [1, 0],
                [-2, 0],
            ]),
        ),
    );
</script>

<g font-size={font} class:small>
    {#each layout.panels as panel, i (i)}
        <rect
            class="panel"
            data-subject={i === 0 ? 'monitor' : 'second-monitor'}
            class:stopped={monitorFault}
            x={box.left}
            y={panel.top}
            width={box.right - box.left}
            height={panel.height}
            rx="8"
        />
        {#if sandbox}<rect
                data-anchor={monitor}
                x={box.left}
                y={panel.top}
                width={Math.min(230, right - left)}
                height="34"
                fill="none"
            />{/if}
        <text class="title" x={left} y={panel.top + (small ? 19 : sandbox ? 24 : 35)} font-size={font * 1.15}
            >{panelTitle(panel)}</text
        >
        {#if sandbox && right - left > 600}<text
                class="note"
                x={right}
                y={panel.top + 23}
                font-size="13"
                text-anchor="end">green: heartbeat · amber: silence · red: suspected · dashed: timeout · ▼ crash</text
            >{/if}
    {/each}

    {#each lanes as lane, i (i)}
        {@const [start, stop, flights] = [pointOnLink(lane, 0), pointOnLink(lane, 1), heartbeatsInFlight(lane)]}
        {@const top = lane.y - half}
        <Link
            a={lane.watcher}
            b={lane.peer}
            from={start}
            to={stop}
            {cluster}
            labelAt={{ x: (start.x + stop.x) / 2, y: lane.y + 16, room: stop.x - start.x }}
        />
        {#each flights as flight (flight.mark)}
            {#if flight.lost}
                <path class="lost" d={`M${flight.spot.x - 6} ${flight.spot.y - 6}l12 12m0 -12l-12 12`} />
            {:else}
                <path
                    class="heart"
                    data-message="heartbeat"
                    data-send={flight.mark}
                    transform={`translate(${flight.spot.x} ${flight.spot.y}) scale(${(small ? 0.8 : 1.3) / (flights.length > 4 ? 2 : 1)})`}
                    d="M0 9C-16 -2 -6 -14 0 -5C6 -14 16 -2 0 9Z"
                />
            {/if}
        {/each}
        {#if flights.length > 4 && !cluster}
            <text class="trouble" x={box.left - 14} y={lane.y - disc.r - 4} text-anchor="end"
                >{flights.length} on the way</text
            >
        {/if}
        {#if i === 0 && !show.has('belief')}
            <text
                data-subject="wire"
                class="note"
                x={pointOnLink(lane, small ? 0.1 : 0.5).x}
                y={lane.y - 26}
                text-anchor="middle">heartbeat</text
            >
        {/if}

        <g data-row={lane.peer} data-subject={lane === subjectLane ? 'caption' : undefined}>
            <text x={left} y={yAboveLane(lane)}>{lane.name}</text>
            {#if show.has('belief') && !primaryPeriods}<text
                    class="status"
                    class:alarmed={lane.alarmed}
                    class:measured={isRule && !lane.counts}
                    x={right}
                    y={yAboveLane(lane)}
                    text-anchor="end">{lane.status}</text
                >{/if}
            <rect class="lane" x={left} y={top} width={right - left} height={2 * half} />
            {#each lane.silences as silence (silence.from)}
                <rect
                    class="silence"
                    x={lane.x(silence.from)}
                    y={top}
                    width={Math.max(0, lane.x(silence.to) - lane.x(silence.from))}
                    height={2 * half}
                />
            {/each}
            {#each lane.bars as suspicion (suspicion.from)}
                {@const [from, to] = [lane.x(suspicion.from), lane.x(suspicion.to)]}
                {@const text =
                    suspicion.over &&
                    lane.suspicions.includes(suspicion) &&
                    to - from > textWidth('false positive') + (small ? 0 : 8)
                        ? 'false positive'
                        : lane.barLabel}
                {@const more = zooms ? 6 : 0}
                <rect
                    class="suspicion"
                    x={from}
                    y={top}
                    width={Math.max(small ? 4 : 7, to - from)}
                    height={2 * half + more}
                />
                {#if to - from > textWidth(text) + (small ? 0 : 8) && !lane.counts}<text
                        class="inverse"
                        x={(from + to) / 2}
                        y={lane.y + font * 0.35}
                        text-anchor="middle">{text}</text
                    >{/if}
            {/each}
            {#if lane.timer}
                {@const { from, to, text } = lane.timer}
                {@const isCrowded = lane.lost.length > 0 || to - from <= textWidth(text) + 4}
                {@const isOutside = (!!lane.pause && !sandbox) || (isCrowded && show.has('second-monitor') && !isRule)}
                {@const label = [text, 'timeout'].find((one) => to - from > textWidth(one) + 4)}
                {@const free = lane.lost.length > 0 ? lane.x(lane.lost.at(-1) ?? 0) + font : from}
                {@const restart = isOutside && lane.measure && !lane.crashedAt ? lane.x(lane.measure.to) : to}
                <!-- A heartbeat restarts the timeout, so the box ends there if a bracket shows the full length. -->
                <rect class="timer" x={from} y={top} width={Math.min(to, restart) - from} height={2 * half} />
                {#if isOutside}
                    <text class="measured" x={from} y={yAboveLane(lane) - font * 1.85}>{text}</text>
                    <path class="measure" d={`M${from} ${yAboveLane(lane) - font * 1.25}v-4H${to}v4`} />
                {:else if label && !lane.pause}
                    <text class="timer-label" x={(free + to) / 2} y={lane.y + font * 0.35} text-anchor="middle"
                        >{label}</text
                    >
                {/if}
            {/if}
            <path
                class="beats"
                class:dense={zooms}
                d={lane.beats.map((beat) => `M${lane.x(beat.at).toFixed(1)} ${top + 3}v${2 * half - 6}`).join('')}
            />
            {#if lane.lost.length > 0}
                {@const r = small ? 4 : 8}
                <path
                    class="lost thin"
                    d={lane.lost
                        .map(
                            (ns) => `M${lane.x(ns) - r} ${lane.y - r}l${2 * r} ${2 * r}m0 ${-2 * r}l${-2 * r} ${2 * r}`,
                        )
                        .join('')}
                />
            {/if}
            {#if lane.crashedAt !== undefined}
                <path class="crash" d={`M${lane.x(lane.crashedAt)} ${top + 6}l-6 -10h12Z`} />
            {/if}
            {#if lane.note && !sandbox && roomy && (i === 0 || show.has('own-monitor'))}
                <text class="note" x={right} y={yBelowLane(lane) + font * 2.1} text-anchor="end">{lane.note}</text>
            {/if}
            {#if lane.measure && roomy}
                {@const { from, to, text } = lane.measure}
                <path class="measure" d={`M${lane.x(from)} ${lane.y + half + 3}v6H${lane.x(to)}v-6`} />
                <text
                    class="measured"
                    x={durationLabelX(lane, text, from, to)}
                    y={yBelowLane(lane) + font * 0.6}
                    text-anchor="middle">{text}</text
                >
            {:else if roomy && !isRule && !primaryPeriods && i === lanes.length - 1}
                {#if !show.has('belief')}<text class="note" x={left} y={yBelowLane(lane)}
                        >Each line is one heartbeat.</text
                    >{/if}
                <text class="note" x={right} y={yBelowLane(lane)} text-anchor="end">time →</text>
            {/if}
        </g>
    {/each}

    {#if primaryPeriods}
        {@const { from, to, top, bottom } = primaryPeriods.overlap}
        {#each primaryPeriods.bars as bar, i (i)}
            <rect
                class="badge-shape"
                x={bar.from}
                y={bar.y}
                width={Math.max(0, bar.to - bar.from)}
                height={font * 1.5}
                rx="3"
            />
            {#if i > 0}<text class="inverse" x={(from + to) / 2} y={bar.y + font * 1.1} text-anchor="middle"
                    >writes</text
                >{/if}
        {/each}
        <rect
            class="overlap"
            data-subject="overlap"
            x={from - 3}
            y={top}
            width={to - from + 6}
            height={bottom - top}
            rx="4"
        />
        <text class="trouble" x={from - 16} y={primaryPeriods.labelY} text-anchor="end">split brain</text>
        <text class="note" x={left} y={primaryPeriods.legendY}>Blue: the server would accept writes.</text>
    {/if}

    {#each layout.servers as { peer, y } (peer)}
        {@const isRival = show.has('two-primaries') && peer === former && !isDead(s.truth[peer]?.life)}
        {@const trouble = cluster ? processLabel(cluster.processes[peer]) : faultLabel(s, peer)}
        {@const opinion =
            monitorFault && suspectedPeers(s, peer).includes(monitor)
                ? fitText(2 * disc.x, font, 'suspects the monitor', 'suspects it')
                : ''}
        <!-- A partition's label goes below the server, and a step's number goes at its top left. -->
        {@const isAbove = !!cluster?.cuts.size}
        <Disc x={disc.x} {y} r={disc.r} node={peer} subject="n{peer}" name={nameOf(peer)} life={s.truth[peer]?.life} />
        {#if roomy}
            <text
                class="trouble"
                x={isAbove ? disc.x - disc.r + 14 : disc.x}
                y={isAbove ? y - disc.r - 6 : y + disc.r + font * 1.15}
                text-anchor={isAbove ? 'start' : 'middle'}>{trouble || opinion}</text
            >
            {#if peer === primary || isRival}
                {@const reach = textWidth('primary') / 2 + font * 0.45}
                <rect
                    class="badge-shape"
                    data-subject="failover"
                    x={disc.x - reach}
                    y={primaryBadgeY(peer) - font * 0.7}
                    width={2 * reach}
                    height={font * 1.45}
                    rx={font * 0.7}
                />
                <text class="inverse" x={disc.x} y={primaryBadgeY(peer) + font * 0.3} text-anchor="middle">primary</text
                >
            {:else if peer === former}
                <text class="note former" x={disc.x} y={primaryBadgeY(peer) + font * 0.4} text-anchor="middle"
                    >primary</text
                >
            {/if}
        {/if}
    {/each}
    {#if footnoteHeight > 0}<text class="note" x={width / 2} y={height - (small ? 5 : 12)} text-anchor="middle"
            >The heartbeats are real. The primary is just an example.</text
        >{/if}
    {#each markers as marker (marker.bead.n)}<Numeral {...marker} r={small ? 10.5 : 13} {onbead} />{/each}
</g>

<style>
    .panel {
        fill: var(--bg-2);
        stroke: var(--edge);
        stroke-width: 1.5;
    }
    .panel.stopped {
        stroke: var(--fault);
        stroke-dasharray: 6 4;
    }
    g .title {
        fill: var(--ink);
        font-weight: 500;
    }
    g .note {
        fill: var(--ink-3);
    }
    .former {
        text-decoration: line-through;
    }
    .heart {
        fill: var(--k-data);
    }
    .lane {
        fill: var(--bg-1);
        stroke: var(--line);
    }
    .beats {
        stroke: var(--k-data);
        stroke-width: 4;
    }
    .small .beats,
    .beats.dense {
        stroke-width: 2.5;
    }
    .small .beats.dense {
        stroke-width: 1.5;
    }
    .silence {
        fill: var(--brass-g);
        opacity: 0.3;
    }
    .suspicion {
        fill: var(--fault);
    }
    .timer {
        fill: none;
        stroke: var(--brass-g);
        stroke-width: 2;
        stroke-dasharray: 6 4;
    }
    g .timer-label {
        fill: var(--ink);
    }
    g .inverse {
        fill: var(--bg-1);
        font-weight: 500;
    }
    g .status {
        fill: var(--k-data);
        font-weight: 500;
    }
    g .alarmed,
    g .trouble {
        fill: var(--fault);
        font-weight: 500;
    }
    .lost {
        stroke: var(--fault);
        stroke-width: 2.5;
    }
    .lost.thin {
        stroke: var(--ink);
        stroke-width: 2;
    }
    .overlap {
        fill: var(--fault);
        fill-opacity: 0.1;
        stroke: var(--fault);
        stroke-width: 2;
    }
    .crash {
        fill: var(--ink);
    }
    .measure {
        fill: none;
        stroke: var(--brass-g);
        stroke-width: 2;
    }
    g .measured {
        fill: var(--brass);
        font-weight: 500;
    }
    .badge-shape {
        fill: var(--k-request);
    }
</style>
