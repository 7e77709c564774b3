<!-- The walkthrough's picture for a lab without a stage: a sequence diagram of the step, drawn up to the playhead. -->
<script lang="ts">
    import { untrack } from 'svelte';
    import { attemptArrows, chooseLanes, collectTraffic, incidentBands, maxArrows } from '../../diagram/contents';
    import Diagram from '../../diagram/Diagram.svelte';
    import { laneCapacity, layoutLaneFrame } from '../../diagram/frame';
    import { layoutSequenceDiagram } from '../../diagram/layout';
    import { idleCompressingScale, linearScale } from '../../diagram/scale';
    import { bandEndTime, type Lane } from '../../diagram/sequence';
    import { instant } from '../../model/format';
    import { roleOf } from '../../model/roles';
    import type { Session } from '../../model/session.svelte';
    import { animate } from '../../shell/frames.svelte';
    import { clientsLane } from '../../timeline/clients';
    import { Paper, spansIn, type Piece } from '../../timeline/paper';
    import type { Bead } from '../../walk/picture';
    import { IncidentBand_Style as Style } from '../../wire/gen/incident_pb';
    import { processLabel, type ClusterState } from '../shared/cluster';

    interface Props {
        session: Session;
        revision: string | undefined; // See Staged.
        span: { from: number; to: number };
        at: number;
        isReplay: boolean;
        cluster: ClusterState;
        beads: readonly Bead[];
        width: number;
        height: number;
        onbead: (n: number) => void;
    }
    let { session, revision, span, at, isReplay, cluster, beads, width, height, onbead }: Props = $props();

    const paper = new Paper(
        (asked) => session.look(asked),
        () => session.lanes,
    );
    paper.forget(untrack(() => session.recorded));
    let pieces = $state.raw<Piece[]>([]);

    const view = $derived({ from: span.from, to: Math.max(span.to, span.from + 1e6) });
    const crowded = $derived(pieces.some(({ tile }) => !tile.exact || tile.count > maxArrows));
    const latencyNs = $derived(Number(session.run?.baseLatencyNs ?? 0n));
    const arrows = $derived(crowded ? [] : attemptArrows(collectTraffic(pieces, view, latencyNs), view.from));
    const bands = $derived(incidentBands(undefined, session.incidents?.incidents ?? [], spansIn(pieces)));
    const size = $derived({ width, height, upright: width < 600 });
    const nodes = $derived.by(() => {
        const clients = arrows.some(({ from }) => from === clientsLane) ? [clientsLane] : [];
        return chooseLanes([...clients, ...session.lanes.slice(1)], undefined, laneCapacity(size));
    });
    const frame = $derived(layoutLaneFrame(size, nodes));
    const whole = $derived({ fromNs: view.from, toNs: view.to, lanes: [], arrows, bands, steps: [] });
    const scale = $derived((isReplay ? idleCompressingScale : linearScale)(whole, frame.length));
    const lanes = $derived(nodes.map(describeLane));
    const drawing = $derived.by(() => {
        const steps = beads.map(({ ns, node }) => ({ atNs: ns, nodes: [node], mark: '', offset: '' }));
        const playhead = { ns: at, label: `${instant(at)} s`, step: beads.find(({ now }) => now)?.n ?? 0 };
        return layoutSequenceDiagram({ ...whole, toNs: at, lanes, steps }, frame, scale, playhead);
    });

    function describeLane(node: number): Lane {
        const fault = processLabel(cluster.processes[node]);
        const leads = bands.some(
            (band) => band.node === node && band.style === Style.LEADING && band.fromNs <= at && at < bandEndTime(band),
        );
        const name = node === clientsLane ? 'clients' : roleOf(session.lab, node) || session.nameOf(node);
        return { node, name, role: fault || (leads ? 'leader' : ''), faulty: fault !== '' };
    }

    paper.onturn = animate({
        tick(ms) {
            paper.want(view, true, frame.length, ms, session.recorded ? Infinity : session.clock.now(ms), revision);
            const found = paper.pieces(view, true);
            if (found.length !== pieces.length || found.some(({ tile }, i) => tile !== pieces[i]?.tile)) pieces = found;
        },
        isMoving: () => revision === undefined,
        inputs: () => [view.from, view.to, revision],
    });
</script>

<Diagram {drawing} {frame} {lanes} title="Sequence diagram of this step" onlabel={({ step }) => step && onbead(step)} />
{#if crowded || nodes.length < session.lanes.length - 1}
    <p class="qq">Some messages do not fit in this diagram. Open Details to see them all.</p>
{/if}

<style>
    p {
        position: absolute;
        inset: auto 16px 0;
    }
</style>
