<!-- The lower half of the live view. It shows either the timeline or the sequence diagram of the selected incident. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import { download } from '../model/copy';
    import { duration, many } from '../model/format';
    import { roleLabel } from '../model/choices';
    import { labelOf } from '../model/roles';
    import type { Session } from '../model/session.svelte';
    import { animate } from '../shell/frames.svelte';
    import { stagedOf } from '../stages/staged.svelte';
    import { isIsolated, processLabel, travelTime, type ClusterState } from '../stages/shared/cluster';
    import { clientsLane } from '../timeline/clients';
    import { holesIn, spansIn, type Paper, type Piece } from '../timeline/paper';
    import type { TimelineSubject } from '../timeline/subject';
    import { tileOf } from '../timeline/tile';
    import type { Looking } from '../timeline/view.svelte';
    import { Incident_Kind as Kind, Incident_State as State } from '../wire/gen/incident_pb';
    import type { Control } from '../wire/gen/lab_pb';
    import NodeMenu from './actions/NodeMenu.svelte';
    import {
        attemptArrows,
        incidentBands,
        isLivenessCheck,
        chooseLanes,
        markBlockedMessages,
        markStalledMessages,
        maxArrows,
        separateIncidentMessages,
        collectTraffic,
    } from '../diagram/contents';
    import Diagram from '../diagram/Diagram.svelte';
    import { layoutLaneFrame, laneCapacity } from '../diagram/frame';
    import type { Label } from '../diagram/labels';
    import { layoutSequenceDiagram, type Drawing } from '../diagram/layout';
    import { exportDiagramSvg } from '../diagram/save';
    import { idleCompressingScale, linearScale } from '../diagram/scale';
    import { medianMessageDelay, type Arrow, type Lane } from '../diagram/sequence';
    import Playback from './Playback.svelte';
    import { replayEndNs, type Viewer } from './viewer.svelte';

    interface Props {
        session: Session;
        looking: Looking;
        viewer: Viewer;
        paper: Paper;
        controls: Control[];
        cluster: ClusterState;
        upright: boolean;
        numbered?: boolean; // Whether to mark the incident's steps, which need their sentences nearby.
        subject?: TimelineSubject | undefined; // Replaces the latest incident, unless the user has opened its diagram.
        onpick: (node: number) => void;
        onjump: (event: number) => void;
    }
    let {
        session,
        looking,
        viewer,
        paper,
        controls,
        cluster,
        upright,
        numbered = true,
        subject,
        onpick,
        onjump,
    }: Props = $props();

    const replayMs = 9000;
    const maxBrightArrows = 80;
    let box: HTMLElement;
    let width = $state(800);
    let height = $state(300);
    let recent = $state.raw<Piece[]>([]); // The timeline data for the visible time range.
    let surrounding = $state.raw<Piece[]>([]); // The timeline data for the selected incident's time range.
    let wholeRun = $state.raw<Piece[]>(); // The timeline data of a failed test, unless there is too much to draw.
    let choseAll = $state<boolean>();
    let menu = $state.raw<{ node: number; anchor: HTMLElement }>();
    let hasServices = false;
    let hasClients = false; // Stays true once a client has appeared, so that the lanes do not jump.

    const incident = $derived(subject && !viewer.diagram ? undefined : viewer.incident);
    const opened = $derived(viewer.diagram ? incident : undefined);
    const latency = $derived(Number(session.run?.baseLatencyNs ?? 0n));
    const failedCheck = $derived(session.testsProgram && session.recorded ? opened?.evidence?.check : undefined);
    const showsAll = $derived(choseAll ?? isLivenessCheck(failedCheck));
    const showsWholeRun = $derived(showsAll && failedCheck !== undefined && wholeRun !== undefined);
    const pieces = $derived(opened ? (showsWholeRun && wholeRun) || surrounding : recent);
    const isCrowded = ({ tile }: Piece): boolean => !tile.exact || tile.count > maxArrows;
    const crowded = $derived(pieces.some(isCrowded));
    // In a program's sandbox, the user's requests have incidents, and all other client traffic is polling.
    const poller = $derived(
        session.testsProgram && session.run?.line.startsWith('orrery sandbox') && session.lanes.at(-2),
    );
    const isNoPoll = ({ from, to }: Arrow): boolean => from !== poller && to !== poller;
    // Where the user sends requests too, those of the built-in clients must not look like the user's own.
    const hasBackground = $derived(
        !session.lab &&
            !!session.status?.traffic &&
            session.actions.some(({ commands }) => commands[0]?.startsWith('ask ')),
    );
    let showsBackground = $state(false);
    const fadesBackground = $derived(hasBackground && !showsBackground && !opened);
    const messages = $derived.by(() => {
        const sparse = pieces.every(({ tile }) => tile.count < 2 * maxBrightArrows);
        const affected = sparse && incident?.kind === Kind.FAULT && incident.nodes.length === 1 ? incident.nodes : [];
        return separateIncidentMessages(
            incident,
            crowded ? [] : collectTraffic(pieces, { from: 0, to: Infinity }, latency, affected).filter(isNoPoll),
            latency,
        );
    });
    const brightCount = $derived(messages.others.filter((arrow) => arrow.tone !== 'faint').length);
    const busy = $derived(brightCount > 2 * maxBrightArrows);
    const recounting = $derived(
        incident?.kind === Kind.FAULT && messages.own.some((arrow) => arrow.endNs > looking.at - viewer.spanNs),
    );
    const distracting = $derived(recounting && brightCount > maxBrightArrows / 2);
    const arrows = $derived.by((): Arrow[] => {
        const { own, others } = messages;
        if (viewer.showsAttempt) return attemptArrows(others, opened?.fromNs ?? 0);
        if (opened && !showsAll) return own;
        if (subject && !opened)
            return others.filter(subject.includes).map((arrow) => ({ ...arrow, tone: 'normal', label: '' }));
        const rest =
            opened || busy || distracting || fadesBackground
                ? others.map((arrow): Arrow => ({ ...arrow, tone: 'faint' }))
                : others;
        return [...(opened ? own : own.map((arrow) => ({ ...arrow, repeats: 0 }))), ...rest].sort(
            (a, b) => a.sentNs - b.sentNs,
        );
    });
    const bands = $derived([
        ...incidentBands(incident, session.incidents?.incidents ?? [], spansIn(pieces)),
        ...((!opened && subject?.bands) || []),
    ]);

    const padding = $derived(
        opened ? medianMessageDelay(messages.own) / 4 || (opened.toNs - opened.fromNs) / 40 || 1e6 : 0,
    );
    const fromNs = $derived(showsWholeRun ? 0 : opened ? opened.fromNs - padding : looking.at - viewer.spanNs);
    const ongoing = $derived(
        !session.recorded && (opened?.state === State.UNFOLDING || opened?.state === State.BLOCKED),
    );
    const toNs = $derived.by(() => {
        if (!opened) return looking.at;
        if (showsWholeRun) return looking.now;
        const last = Math.max(opened.toNs, ...messages.own.map((arrow) => arrow.endNs));
        return ongoing ? Math.max(opened.toNs, looking.now) : last + 2 * padding;
    });

    const operationLanes = $derived(opened?.lanes.filter(({ node }) => node > clientsLane) ?? []);
    const wanted = $derived.by(() => {
        hasClients ||= arrows.some((arrow) => arrow.from === clientsLane);
        const own = session.lanes.slice(1);
        // A program's clients come first, and its services appear once it has used them.
        hasServices ||= arrows.some((arrow) => arrow.to === own.at(-1));
        const services = hasServices ? own.slice(-1) : [];
        const ordered = session.testsProgram ? [...own.slice(-2, -1), ...own.slice(0, -2), ...services] : own;
        const all = [clientsLane, ...operationLanes.map(({ node }) => node), ...ordered];
        if (opened?.lanes.length && !showsAll)
            return all.filter((node) => opened.lanes.some((lane) => lane.node === node));
        const showsClients = opened
            ? arrows.some(({ from, to }) => from === clientsLane || to === clientsLane)
            : hasClients;
        return showsClients ? all : all.slice(1);
    });
    const nodes = $derived(chooseLanes(wanted, incident, laneCapacity({ width, height, upright })));
    const frame = $derived(layoutLaneFrame({ width, height, upright }, nodes));
    const rolesDiffer = $derived(new Set(session.status?.nodes.flatMap(({ roles }) => roles.slice(0, 1))).size > 1);
    const lanes = $derived(nodes.map(buildLane));
    const cuts = $derived(cluster.cuts);
    const drawn = $derived(
        markBlockedMessages(session.run?.simulated ? arrows : markStalledMessages(arrows, bands), cuts).map(
            withLinkDelay,
        ),
    );
    const sequence = $derived({
        fromNs,
        toNs,
        lanes,
        arrows: drawn,
        bands,
        steps: (numbered && incident?.steps) || [],
    });
    const scale = $derived((opened ? idleCompressingScale : linearScale)(sequence, frame.length));
    const playheadNs = $derived(looking.at > toNs ? Infinity : looking.at);
    let previous: Drawing | undefined;
    const drawing = $derived.by(() => {
        const playhead = { ns: playheadNs, label: playheadLabel(), step: viewer.step };
        return (previous = layoutSequenceDiagram(sequence, frame, scale, playhead, opened ? undefined : previous));
    });

    const note = $derived.by(() => {
        const { own, others } = messages;
        const limits = [
            nodes.length < wanted.length ? `Only ${nodes.length} of ${wanted.length} lanes fit here.` : '',
            holesIn(pieces).length > 0 ? 'Some events were not recorded.' : '',
        ].join(' ');
        if (viewer.showsAttempt && opened)
            return `${limits} ${crowded ? 'This attempt has too many messages to draw.' : `These messages were sent during the attempt.${arrows.some(({ tone }) => tone === 'faint') ? ' Routine and repeated messages are faint.' : ''}`}`;
        if (showsWholeRun) return `${limits} This is the whole run.`;
        if (opened && showsAll) return `${limits} Faint lines are other messages.`;
        const hidden = crowded || others.length > 0 ? 'Other messages are hidden.' : '';
        if (opened?.evidence?.caption)
            return `${limits} ${opened.evidence.caption} ${opened.evidence.lostValue ? '' : hidden}`;
        const repeats = own.some((arrow) => arrow.repeats > 0) ? ', not counting repeats' : '';
        if (opened)
            return `${limits} This incident only: ${others.length === 0 ? '' : `${own.length} of `}${many(own.length + others.length, 'message')}${repeats}.`;
        if (crowded) return `${limits} There are too many messages to draw here. Open Details to see them.`;
        if (subject) return `${limits} ${subject.note}`;
        if (fadesBackground) return `${limits} Faint lines are other messages, such as Orrery’s background requests.`;
        const routine = [
            ...new Set(others.filter((arrow) => arrow.tone === 'faint').map((arrow) => arrow.label)),
        ].sort();
        const faint =
            busy || distracting
                ? 'Traffic is heavy, so only the incident’s messages are bright.'
                : routine.length > 0
                  ? `Faint lines are routine messages (${routine.slice(0, 2).join(', ')}${routine.length > 2 ? ', …' : ''}).`
                  : '';
        return `${limits} ${latency ? `A message normally takes ${latency / 1e6} ms.` : ''} ${faint}`;
    });

    const toggleLabel = $derived.by(() => {
        if (failedCheck && wholeRun) return showsAll ? 'Show only the failure' : 'Show the whole run';
        return showsAll ? 'Hide them' : 'Show all';
    });

    /** A message that has not arrived gets the slope of its own link, which may differ from the others. */
    function withLinkDelay(arrow: Arrow): Arrow {
        const { fate, from, to, sentNs, endNs } = arrow;
        if (fate === 'delivered' || Math.max(from, to) >= clientsLane) return arrow;
        const dueNs = sentNs + travelTime(cluster, from, to);
        return { ...arrow, endNs: fate === 'pending' || dueNs === sentNs ? Math.max(endNs, dueNs) : dueNs };
    }

    /** A shortened role would lose the letter that tells "replica A" from "replica B". */
    function laneName(node: number): string {
        const name = session.labelOf(node);
        return (name.length > (upright ? 7 : 12) && labelOf(session.namingLab, node)) || name;
    }

    function buildLane(node: number): Lane {
        const operation = operationLanes.find((lane) => lane.node === node);
        if (operation) return { ...operation, faulty: false };
        const fault =
            processLabel(cluster.processes[node]) ||
            (node !== clientsLane && isIsolated(cluster, node) ? 'isolated' : '');
        const current = looking.live && rolesDiffer ? session.status?.nodes.find((n) => n.node === node)?.roles[0] : '';
        // A role that every node shares would mislead: each quorum node is a replica, but not of every key.
        const listed = opened?.lanes.filter((lane) => lane.node !== clientsLane) ?? [];
        const informative = rolesDiffer || new Set(listed.map((lane) => lane.role)).size > 1;
        const fixed = informative ? listed.find((lane) => lane.node === node)?.role : '';
        const role =
            session.testsProgram || (session.namingLab && session.labelOf(node).length > 2) ? '' : current || fixed;
        return {
            node,
            name: node === clientsLane ? 'clients' : laneName(node),
            role: fault || roleLabel(role ?? ''),
            faulty: fault !== '',
        };
    }

    function playheadLabel(): string {
        if (looking.live) return session.recorded ? 'end' : 'now';
        if (!opened) return `${(playheadNs / 1e9).toFixed(2)} s`;
        if (opened.evidence) return `${(playheadNs / 1e9).toFixed(3)} s`;
        const offset = playheadNs - opened.atNs;
        if (offset === 0) return '0 ms';
        return (
            opened.steps.find((step) => step.atNs === playheadNs)?.offset ||
            `${offset > 0 ? '+' : ''}${duration(offset)}`
        );
    }

    const openedFrom = $derived(opened?.fromNs);
    // The diagram of an ongoing incident extends to the present, so reload it regularly to see the nodes' states change.
    const reloadNs = $derived(0.5e9 * viewer.pace);
    const openedTo = $derived(opened && Math.max(opened.toNs, ongoing ? Math.floor(toNs / reloadNs) * reloadNs : 0));
    $effect(() => {
        const [from, to] = [openedFrom, openedTo];
        if (from === undefined || to === undefined) return;
        let current = true;
        void loadPieces(from, to).then((loaded) => current && (surrounding = loaded));
        return () => (current = false);
    });
    const runEndNs = $derived(failedCheck ? looking.now : 0);
    $effect(() => {
        if (!runEndNs) return;
        let current = true;
        void loadPieces(0, runEndNs).then((loaded) => {
            if (current) wholeRun = loaded.length > 0 && !loaded.some(isCrowded) ? loaded : undefined;
        });
        return () => (current = false);
    });

    async function loadPieces(from: number, to: number): Promise<Piece[]> {
        const window = await session.look({ from, to: to + 1, columns: 400, messages: maxArrows, counts: false });
        return window ? [{ tile: tileOf(window, session.lanes), from: -Infinity, to: Infinity }] : [];
    }

    const revision = $derived(stagedOf.get(session)?.revision);
    function fetchTiles(ms: number): void {
        const view = { from: fromNs, to: toNs };
        paper.want(view, true, frame.length, ms, looking.now, revision);
        const found = paper.pieces(view, true);
        if (
            found.length !== recent.length ||
            found.some((piece, i) => piece.tile !== recent[i]?.tile || piece.to !== recent[i].to)
        )
            recent = found;
    }

    /** Advances the replay by one frame. The playhead moves at a constant number of pixels per second, so it crosses
     * compressed idle periods quickly. */
    function advanceReplay(elapsedMs: number): void {
        const ns = scale.timeAt(scale.place(looking.at) + (frame.length * Math.min(elapsedMs, 250)) / replayMs);
        if (opened && ns < replayEndNs(opened)) looking.goTo(ns);
        else viewer.open(opened);
    }

    untrack(() => paper).onturn = animate({
        tick(ms, elapsedMs) {
            if (!opened) fetchTiles(ms);
            else if (viewer.replaying) advanceReplay(elapsedMs);
        },
        isMoving: () => (opened ? viewer.replaying : revision === undefined),
        inputs: () => (opened ? [] : [fromNs, toNs, looking.now, revision]),
    });

    function onLabelClick(label: Label): void {
        if (label.step) viewer.open(incident, label.step);
        else if (label.event) onjump(label.event);
    }

    function openMenu(node: number, anchor: HTMLElement): void {
        onpick(node);
        menu = { node, anchor };
    }

    function downloadDiagram(): void {
        const svg = box.querySelector('svg');
        if (svg && opened)
            download(exportDiagramSvg(svg, opened), `${session.run?.name ?? 'orrery'}-e${opened.event}.svg`);
    }
</script>

<section class="chart" aria-label={opened ? 'Sequence diagram' : 'Timeline'} data-simplified={crowded || busy}>
    <Playback {session} {looking} {viewer} onsave={downloadDiagram}>
        {note}
        {#if opened && !viewer.showsAttempt && (messages.others.length > 0 || (failedCheck && wholeRun))}
            <button class="inline" type="button" onclick={() => (choseAll = !showsAll)}>{toggleLabel}</button>
        {:else if hasBackground && !opened && !crowded}
            <button class="inline" type="button" onclick={() => (showsBackground = !showsBackground)}
                >{showsBackground ? 'Fade background requests' : 'Label them'}</button
            >
        {/if}
    </Playback>
    <div class="plot" bind:this={box} bind:clientWidth={width} bind:clientHeight={height}>
        <Diagram
            {drawing}
            {frame}
            {lanes}
            title={opened?.headline ?? 'Recent messages between the nodes'}
            onlabel={onLabelClick}
        />
        {#each session.canAct ? nodes.filter((node) => node < clientsLane) : [] as node (node)}
            {@const { x, y } = frame.point(upright ? -30 : -68, frame.across(node))}
            <button
                class="lanename"
                type="button"
                aria-label="Lane {session.labelOf(node)}"
                aria-haspopup="true"
                style:left="{x}px"
                style:top="{y}px"
                onclick={(event) => openMenu(node, event.currentTarget)}
            ></button>
        {/each}
    </div>
    {#if menu}{#key menu}<NodeMenu
                {session}
                {controls}
                node={menu.node}
                anchor={menu.anchor}
                onclose={() => (menu = undefined)}
            />{/key}{/if}
</section>
