<!-- An interactive space-time diagram. Drag between lanes to send a message, drag along a lane to shift it in time, or
     select two events to compare them. -->
<script lang="ts">
    import { isNarrow } from '../shared/geometry';
    import type { Action } from 'svelte/action';
    import './lamport.css';
    import type { StageProps } from '../stage';
    import EventComparison from './EventComparison.svelte';
    import { laneAt, shiftAfterDrag, type LaneDrag } from './gestures';
    import type { LamportClock } from './lamport-clock';
    import Lanes from './Lanes.svelte';
    import { clampShifts, findCausalChain, counterAt, isLockReply, type ClockEvent } from './causality';
    import Actions from './Actions.svelte';
    import Queues from './Queues.svelte';
    import { layoutLanes, eventPosition, type Spot } from './layout';
    import { clocks, formatTimestamp, type Clock } from './timestamps';

    let { state: s, at, target, labelOf: nameOf, onjump, onpick, act, probe }: StageProps<LamportClock> = $props();
    let measured = $state(640);
    let clock = $state<Clock>('lamport');
    // How far the user has dragged each node's lane along the time axis, in nanoseconds.
    let requestedShifts = $state<Record<number, number>>({});
    let preservesCausality = $state(true); // If true, dragging stops before a message would point backward in time.
    let picked = $state<number[]>([]);
    let grip = $state.raw<LaneDrag | undefined>();
    let tip = $state.raw<Spot | undefined>(); // The end of the message arrow that is being dragged.

    const width = $derived(Math.max(300, measured));
    const height = $derived(
        Math.max(s.nodes.length > 3 ? (isNarrow(width) ? 360 : 480) : isNarrow(width) ? 288 : 360, 44 * s.nodes.length),
    );
    /* Offer the hybrid clock only if the events have hybrid timestamps. Runs of other protocols have none. */
    const offered = $derived(clocks.filter((one) => one !== 'hybrid' || s.events.some((m) => m.hybrid[0] !== 0)));
    const eventsMax = $derived(Math.round(width / (clock === 'lamport' ? 42 : 62)));
    const recent = $derived(
        s.events
            .filter((m) => m.ns <= at)
            .slice(-60)
            .map((m, i) => (s.evenlySpaced ? { ...m, ns: i * 60e6 } : m)),
    );
    const marks = $derived(recent.slice(-eventsMax));
    const shifts = $derived(preservesCausality ? clampShifts(recent, requestedShifts) : requestedShifts);
    const waits = $derived(Object.values(s.queues).some((q) => q.requests.length > 0));
    const sheet = $derived(
        grip?.sheet ?? layoutLanes(s.nodes, marks, width, height, { rows: 0, queues: waits }, [shifts]),
    );
    const highlighted = $derived(
        picked.length === 2
            ? ((
                  findCausalChain(s.events, picked[0] ?? 0, picked[1] ?? 0) ??
                  findCausalChain(s.events, picked[1] ?? 0, picked[0] ?? 0)
              )?.map((m) => m.id) ?? picked)
            : picked,
    );
    const describeEvent = (m: ClockEvent): string => `${nameOf(m.node)} ${m.word || m.kind}, timestamp ${m.timestamp}`;

    const toggleSelection = (id: number): void =>
        void (picked = picked.includes(id) ? picked.filter((o) => o !== id) : [...picked.slice(-1), id]);
    const shiftLane = (node: number, ns: number): void =>
        void (requestedShifts = { ...shifts, [node]: Math.abs(ns) < 1e6 ? 0 : ns });
    const pointerPosition = (event: PointerEvent & { currentTarget: Element }): Spot => {
        const box = event.currentTarget.getBoundingClientRect();
        return { x: event.clientX - box.left, y: event.clientY - box.top };
    };
    /* Stops the page from scrolling when a touch starts on a lane's name, so that the user can drag a message from
     * there. The CSS property touch-action cannot do this for elements inside an SVG. */
    const preventTouchScroll: Action<SVGElement> = (svg) => {
        const onTouchStart = (event: TouchEvent): void =>
            void ((event.target as Element).closest('.grip') && event.preventDefault());
        svg.addEventListener('touchstart', onTouchStart, { passive: false });
        return { destroy: () => svg.removeEventListener('touchstart', onTouchStart) };
    };
    function startDrag(event: PointerEvent & { currentTarget: Element }): void {
        const p = pointerPosition(event);
        const node = laneAt(sheet, p.y);
        if (!node || event.button !== 0 || (event.target as Element).closest('[data-pick]')) return;
        grip = { node, x: p.x, shift: shifts[node] ?? 0, sheet };
        event.currentTarget.setPointerCapture(event.pointerId);
        onpick(node);
    }
    function continueDrag(event: PointerEvent & { currentTarget: Element }): void {
        if (!grip) return;
        const p = pointerPosition(event);
        const over = laneAt(sheet, p.y);
        tip = over !== grip.node && probe ? p : undefined;
        if (over === grip.node && Math.abs(p.x - grip.x) > 4) shiftLane(grip.node, shiftAfterDrag(grip, p.x));
    }
    function endDrag(event: PointerEvent & { currentTarget: Element }): void {
        const to = laneAt(sheet, pointerPosition(event).y);
        if (grip && tip && to && to !== grip.node) probe?.(`do n${grip.node} send n${to}`);
        grip = tip = undefined;
    }
</script>

<div class="lamportstage">
    <section aria-label="Events" bind:clientWidth={measured}>
        <p class="row">
            {#each offered as one (one)}<button
                    class="b"
                    type="button"
                    aria-pressed={one === clock}
                    onclick={() => (clock = one)}>{one.charAt(0).toUpperCase() + one.slice(1)}</button
                >{/each}
        </p>
        <!-- svelte-ignore a11y_no_noninteractive_element_interactions -- keyboard users can use the controls beside the diagram -->
        <svg
            use:preventTouchScroll
            class="fig lpic"
            class:held={grip}
            {width}
            {height}
            role="group"
            aria-label={`${marks.length} events on ${s.nodes.length} machines`}
            onpointerdown={startDrag}
            onpointermove={continueDrag}
            onpointerup={endDrag}
            onpointercancel={() => (grip = tip = undefined)}
        >
            <rect class="ground" {width} {height} />
            <Lanes
                {sheet}
                {marks}
                at={s.evenlySpaced ? Infinity : at}
                {shifts}
                timed={!s.evenlySpaced}
                stamp={(m) => formatTimestamp(m, clock)}
                below={clock === 'lamport' && !s.evenlySpaced && !isNarrow(width) ? 'clock' : 'none'}
                {highlighted}
                counted={clock === 'lamport' ? (node) => counterAt(s.events, node, at) : undefined}
                {nameOf}
            />
            {#each [...sheet.lanes] as [node, y] (node)}<rect
                    class="grip"
                    x="0"
                    y={y - sheet.pitch / 2}
                    width={sheet.left}
                    height={sheet.pitch}
                />{/each}
            {#if waits}<Queues {sheet} queues={s.queues} {nameOf} />{/if}
            {#each marks.filter((m) => !isLockReply(m)) as m (m.id)}
                {@const p = eventPosition(sheet, m, shifts)}
                <circle
                    class="pick"
                    data-pick={m.id}
                    cx={p.x}
                    cy={p.y}
                    r={sheet.r + 4}
                    role="button"
                    tabindex="0"
                    aria-label={describeEvent(m)}
                    aria-pressed={picked.includes(m.id)}
                    onclick={() => toggleSelection(m.id)}
                    onkeydown={(e) =>
                        (e.key === 'Enter' || e.key === ' ') &&
                        (e.preventDefault(), e.stopPropagation(), toggleSelection(m.id))}
                />
            {/each}
            {#if grip && tip}<path
                    class="drawn"
                    d={`M${grip.x} ${sheet.lanes.get(grip.node) ?? 0}L${tip.x} ${tip.y}`}
                />{/if}
        </svg>
        <EventComparison marks={s.events} {picked} {nameOf} {onjump} />
    </section>
    <section aria-label="Actions">
        <Actions
            state={s}
            {target}
            picked={s.events.find((m) => m.id === picked[picked.length - 1])}
            {nameOf}
            act={probe}
            basic={!act}
        />
        <h2>Shift a lane in time</h2>
        {#each s.nodes as node (node)}
            <label class="pull"
                ><span>{nameOf(node)}</span><input
                    type="range"
                    min="-300"
                    max="300"
                    step="5"
                    value={(shifts[node] ?? 0) / 1e6}
                    aria-label={`Shift the lane of ${nameOf(node)}`}
                    oninput={(e) => shiftLane(node, e.currentTarget.valueAsNumber * 1e6)}
                /><output>{s.evenlySpaced ? '' : `${Math.round((shifts[node] ?? 0) / 1e6)} ms`}</output></label
            >
        {/each}
        <label class="stops"
            ><input type="checkbox" bind:checked={preservesCausality} /> Messages cannot go back in time</label
        >
        <p class="row">
            {#if marks.some((m) => m.skew !== 0)}<button
                    class="b"
                    type="button"
                    onclick={() => {
                        preservesCausality = false;
                        requestedShifts = Object.fromEntries(marks.map((m) => [m.node, m.skew]));
                    }}>Use wall-clock times</button
                >{/if}<button class="b" type="button" onclick={() => (requestedShifts = {})}>Reset</button>
        </p>
    </section>
</div>

<style>
    svg {
        touch-action: pan-y;
        cursor: grab;
        -webkit-user-select: none;
        user-select: none;
    }
    .grip {
        fill: transparent;
    }
    svg.held {
        cursor: grabbing;
    }
    .ground {
        fill: transparent;
    }
    .pick {
        fill: transparent;
        stroke: none;
        cursor: pointer;
    }
    .pick:focus-visible {
        stroke: var(--brass-g);
        stroke-width: 2;
        outline: none;
    }
    .drawn {
        stroke: var(--k-request);
        stroke-width: 3;
        stroke-dasharray: 6 4;
        fill: none;
        pointer-events: none;
    }
</style>
