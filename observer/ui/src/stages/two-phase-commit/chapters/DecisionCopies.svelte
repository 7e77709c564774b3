<!-- Compares a decision on the coordinator's disk with one that Raft replicates. Each column ends in its log. -->
<script module lang="ts">
    export const parts = ['single-copy', 'replication', 'crashes', 'proposals', 'commits', 'inquiries', 'outcomes'];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { Record_Kind } from '../../../wire/gen/twopc_pb';
    import { isNarrow } from '../../shared/geometry';
    import { pictureScale } from '../../shared/scale';
    import type { Column, Row } from '../../shared/sequence';
    import SequenceDiagram from '../../shared/SequenceDiagram.svelte';
    import type { Database } from '../database';
    import { isDown, listClusters, participantStatus } from '../scene';
    import { isCoordinator, type TwoPhaseState } from '../two-phase-commit';

    let { state: s, at, width, height, show, asking }: PictureProps<TwoPhaseState> = $props();
    const { font } = $derived(pictureScale(width, height));
    const narrow = $derived(isNarrow(width));
    const margin = $derived(narrow ? 3 : 20);
    const verdicts = ['wins', 'is ignored']; // By position in the log.
    const smallFont = $derived(Math.max(12, font * 0.85));
    const entryHeight = $derived(font * 1.6);
    const logTop = $derived(height - 10 - verdicts.length * entryHeight);
    const { proposals, flights: copies, elections } = $derived(s.decisionLog);

    // The word COMMIT and its color would answer the chapter's question.
    const reveal = (text: string): string => (asking ? text.replace('COMMIT', 'decision') : text);
    const revealRow = (row: Row): Row =>
        asking && row.tone === 'good' ? { ...row, label: reveal(row.label), tone: 'request' } : row;

    /** Returns the record of the decision to commit, if this node has one. */
    function commitRecord(d: Database): { event: number } | undefined {
        if (d.replicated) return proposals.find(({ node, outcome }) => node === d.node && outcome === 'COMMIT');
        return d.log.find(({ record, durable }) => record === Record_Kind.COMMIT && durable > 0);
    }

    function loggedOutcomes(d: Database): string[] {
        if (!d.replicated) return commitRecord(d) ? ['COMMIT'] : [];
        return proposals.filter(({ node }) => node === d.node).map(({ outcome }) => outcome);
    }

    function column(d: Database): Column {
        const status = participantStatus(s, d, d.transactions.at(-1));
        const copy = commitRecord(d) ? 'has a copy' : 'no copy';
        return {
            node: d.node,
            name: isCoordinator(d) ? (narrow ? 'Coord.' : 'Coordinator') : `${Object.keys(d.accounts)[0] ?? ''}’s DB`,
            life: s.processes[d.node]?.life,
            status: [status || 'running', copy],
            tone: status === 'crashed' ? 'bad' : status === 'committed' ? 'good' : status ? 'warning' : 'plain',
        };
    }

    function messageRows({ node }: Database): Row[] {
        const own = s.flights.filter(({ from }) => from === node);
        const votes = own.filter(({ kind }) => kind === 'vote');
        const inquiries = own.filter(({ kind, to }) => kind === 'inquiry' && isDown(s, to)).slice(0, 1);
        // Only the first proposal to abort is drawn, because the others fare the same.
        const abort = proposals.find(({ outcome }) => outcome === 'ABORT');
        const replication = copies.filter(
            ({ from, to, outcome, index }) =>
                from === node && (outcome === 'COMMIT' || (index === abort?.index && !isDown(s, to))),
        );
        return [
            ...votes.map((trip): Row => ({ trip, label: trip.label, tone: 'plain' })),
            ...inquiries.map((trip): Row => ({
                trip: { ...trip, lost: true },
                label: trip.label,
                tone: 'warning',
                subject: 'inquiries',
            })),
            ...replication.map((trip): Row => ({
                trip,
                label:
                    trip.step === 'ack'
                        ? 'stored'
                        : `${trip.step === 'copy' && trip.outcome === 'COMMIT' ? 'copy' : 'propose'} ${trip.outcome}`,
                tone: trip.outcome === 'COMMIT' ? 'good' : 'warning',
                subject: trip.outcome === 'COMMIT' ? 'replication' : 'proposals',
                state: trip.step === 'copy' && trip.outcome === 'COMMIT' && !isDown(s, trip.to) ? 'copied' : '',
            })),
        ];
    }

    function actionRows(d: Database): Row[] {
        const { node, replicated } = d;
        const [record, part] = [commitRecord(d), d.transactions.at(-1)];
        const rows: Row[] = elections
            .filter((won) => won.node === node && won.event > (record?.event ?? Infinity))
            .map((won) => ({ ...won, label: 'new Raft leader', tone: 'plain' }));
        if (record && (!replicated || record === proposals[0])) {
            const subject = replicated ? 'replication' : 'single-copy';
            rows.push({ node, event: record.event, label: 'logs COMMIT', tone: 'good', recolors: true, subject });
        }
        if (isDown(s, node))
            rows.push({
                node,
                event: s.processes[node]?.event ?? 0,
                label: 'crashes',
                tone: 'bad',
                recolors: true,
                subject: 'crashes',
            });
        if (part?.outcome === 'committed')
            rows.push({ node, event: part.event, label: 'reads COMMIT', tone: 'good', subject: 'commits' });
        return rows;
    }
</script>

<svg class="picture" {width} {height}>
    <path d="M{width / 2} 6V{height - 6}" stroke="var(--line-2)" />
    {#each listClusters(s) as { coordinator, participants }, i (i)}
        {@const databases = coordinator ? [coordinator, ...participants] : participants}
        {@const box = { x: (i * width) / 2 + margin, y: 6, w: width / 2 - 2 * margin, h: logTop - 23 - font }}
        {@const slot = box.w / databases.length}
        <SequenceDiagram
            title={coordinator?.replicated ? 'Decision in three Raft logs' : 'Decision on one disk'}
            columns={databases.map(column)}
            rows={databases.flatMap((d) => [...messageRows(d), ...actionRows(d)]).map(revealRow)}
            expectedRows={13}
            {box}
            {at}
            {font}
        />
        <text x={box.x + box.w / 2} y={logTop - 16} font-size={smallFont} text-anchor="middle"
            >Decisions in each log</text
        >
        {#each databases as d, k (d.node)}
            {@const isFinal = show.has('outcomes') && d.transactions.at(-1)?.outcome === 'committed'}
            {#each verdicts as verdict, position (position)}
                {@const outcome = loggedOutcomes(d)[position]}
                <g
                    class="entry"
                    class:commit={outcome === 'COMMIT' && !asking}
                    class:final={isFinal && position === 0}
                    class:ignored={isFinal && position > 0}
                    transform="translate({box.x + slot * (k + 0.5)} {logTop + position * entryHeight})"
                    data-subject={outcome && !isDown(s, d.node) ? 'outcomes' : undefined}
                >
                    <rect x={2 - slot / 2} width={slot - 4} height={entryHeight - 3} rx="3" />
                    {#if outcome}
                        <text y={font * 1.05} font-size={smallFont} text-anchor="middle"
                            ><tspan>{reveal(outcome)}</tspan>{isFinal && !narrow ? ` ${verdict}` : ''}</text
                        >
                    {/if}
                </g>
            {/each}
        {/each}
    {/each}
</svg>

<style>
    .entry rect {
        fill: none;
        stroke: var(--line-2);
        stroke-dasharray: 4 3;
    }
    .picture .entry text {
        fill: var(--ink);
    }
    .commit rect {
        stroke: var(--k-data);
        stroke-width: 2;
    }
    .final rect {
        fill: color-mix(in srgb, var(--k-data) 30%, var(--bg-1));
        stroke-dasharray: none;
    }
    .ignored tspan {
        text-decoration: line-through;
    }
</style>
