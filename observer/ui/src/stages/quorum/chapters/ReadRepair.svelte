<!-- Draws an unfinished write and the reads that overlap it. Each read shows the replies in its quorum, and any write-back. -->
<script module lang="ts">
    export const parts = [
        'later-reads', // Leaves out the write and the first two reads.
        ...['replies', 'results', 'write-back', 'up-to-date'],
    ];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { isCut } from '../../shared/links';
    import { pictureScale } from '../../shared/scale';
    import type { Column, Row, Tone } from '../../shared/sequence';
    import SequenceDiagram from '../../shared/SequenceDiagram.svelte';
    import { replicaNodes, type Quorum, type Request } from '../quorum';
    import { countReplies, latestWrite, tripsOf, versionLabel } from '../scene';

    let { state: s, end, at, width, height, show, nameOf }: PictureProps<Quorum> = $props();
    const { font, page } = $derived(pictureScale(width, height));
    const isLater = $derived(show.has('later-reads'));
    const write = $derived(latestWrite(s));
    const readsOf = (state: Quorum): Request[] =>
        state.requests.filter((request) => !request.write && request.key === s.focus.key);
    const reads = $derived(readsOf(s));
    const toneOf = (version: number): Tone => (version > 1 ? 'good' : 'plain');

    function writeRows(request: Request): Row[] {
        return request.exchanges.flatMap((leg): Row[] => {
            const { request: trip, reply } = tripsOf(request, leg);
            if (!trip) return [];
            const isBlocked = !leg.arrived && isCut(s.cuts, trip.from, trip.to);
            const sent: Row = {
                trip: { ...trip, lost: isBlocked },
                label: `write ${versionLabel(request.writes)}${isBlocked ? ' (blocked)' : ''}`,
                tone: 'good',
                recolors: leg.done > 0,
                state: leg.done > 0 ? `has ${versionLabel(request.writes)}` : '',
            };
            return reply ? [sent, { trip: reply, label: 'ack', tone: 'good' }] : [sent];
        });
    }

    function readRows(read: Request, index: number): Row[] {
        const { counted, writes } = readsOf(end?.()?.state ?? s)[index] ?? read;
        const subject = read === reads.findLast(({ finishedAt }) => finishedAt) ? 'replies' : '';
        const replies = read.exchanges.flatMap((leg): Row[] => {
            const trip = counted.includes(leg.node) && tripsOf(read, leg).reply;
            return trip
                ? [{ trip, label: `reply ${versionLabel(leg.writes)}`, tone: toneOf(leg.writes), subject }]
                : [];
        });
        const repairs = s.writeBacks
            .filter(({ call, from, to }) => call === read.call && (counted.includes(from) || counted.includes(to)))
            .map((trip): Row => ({
                trip,
                label: trip.isAck ? 'ack' : `write back ${versionLabel(writes)}`,
                tone: 'good',
                recolors: !trip.isAck,
                state: trip.isAck ? '' : `has ${versionLabel(writes)}`,
                subject: 'write-back',
            }));
        const result: Row = {
            node: read.coordinator,
            event: read.event,
            label: `read ${index + 1} returns ${versionLabel(read.writes)}`,
            tone: reads.slice(0, index).some((earlier) => earlier.writes > read.writes) ? 'bad' : 'request',
            subject: 'results',
        };
        const event = read.exchanges[0]?.requestEvent;
        const label = `read ${index + 1} asks ${read.exchanges.length} replicas`;
        const asked: Row[] = event ? [{ node: read.coordinator, event, label, tone: 'plain' }] : [];
        return [...asked, ...replies, ...repairs, ...(read.finishedAt ? [result] : [])];
    }

    function replicaColumn(node: number): Column {
        const version = s.versions[node]?.[s.focus.key] ?? 0;
        const hadWrite = isLater && write?.exchanges.some((leg) => leg.node === node && leg.done > 0);
        return {
            node,
            name: `replica ${nameOf(node)}`,
            life: s.processes[node]?.life,
            status: [`has ${versionLabel(version)}`, s.slow.includes(node) ? 'disk stalled' : ''],
            tone: toneOf(version),
            initialTone: hadWrite ? 'good' : 'plain',
            subject: version > 1 ? 'up-to-date' : '',
        };
    }

    const columns = $derived.by((): Column[] => {
        const [writer = -1, reader = 0] = s.members.slice(-2);
        const client = { life: 'running', tone: 'request' } as const;
        const acks = write ? `${countReplies(s, write)} of ${write.needed} acks` : '';
        return [
            {
                ...client,
                node: writer,
                name: 'writer',
                status: [write?.failed ? 'timed out' : write?.finishedAt ? 'done' : 'waiting', acks],
            },
            ...replicaNodes(s).map(replicaColumn),
            { ...client, node: reader, name: 'reader', status: ['reads use', `${s.settings.r} replies`] },
        ];
    });
    const rows = $derived([
        ...(write && write.writes > 1 && !isLater ? writeRows(write) : []),
        ...reads
            .map(readRows)
            .slice(isLater ? 2 : 0)
            .flat(),
    ]);
</script>

<svg class="picture" {width} {height}>
    <SequenceDiagram
        title="{isLater ? 'With' : 'Without'} read repair"
        {columns}
        {rows}
        expectedRows={12}
        {at}
        box={page}
        {font}
    />
</svg>
