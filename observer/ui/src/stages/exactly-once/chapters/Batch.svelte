<!-- Follows the newest input records through a crash: what each run of the worker sent, and how often each result arrived. -->
<script module lang="ts">
    export const parts = ['batch', 'external']; // An abort has no effect on external results.
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { transactionOutcome } from '../../kafka/client-traffic';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import Limit from '../../kafka/diagram/Limit.svelte';
    import { canvasFrame } from '../../kafka/diagram/shapes';
    import type { RowRecord } from '../../kafka/partition/layout';
    import RecordBox from '../../kafka/partition/RecordBox.svelte';
    import { logRecords, topicPartitions, type LogRecord } from '../../kafka/topics';
    import { committedOffset, findNodes, type Pipeline } from '../pipeline';

    let { state: s, end, width, height, show, evidence, beads, onbead }: PictureProps<Pipeline> = $props();
    type Cell = Omit<RowRecord, 'offset'>;
    const [LEFT, INPUTS] = [68, 12];
    const STEPS = { read: 'read', write: 'send', save: 'commit offset', commit: 'commit', crash: 'crash', resume: '' };
    const frame = $derived(canvasFrame(width, height));
    const fromNs = $derived(evidence?.fromNs ?? 0);
    const [worker = 0] = $derived(findNodes(s, 'worker'));
    const { topic, results } = $derived(s.members[worker] ?? { topic: '', results: '' });
    const sent = $derived(
        topicPartitions(s, results)
            .flatMap(logRecords)
            .filter(({ at }) => at >= fromNs),
    );
    const inputs = $derived(
        topicPartitions(end?.()?.state ?? s, topic)
            .flatMap(logRecords)
            .slice(-INPUTS),
    );
    const steps = $derived(s.steps.filter(({ ns }) => ns >= fromNs));
    const crashNs = $derived(steps.find(({ step }) => step === 'crash')?.ns ?? Infinity);
    const firstRun = $derived([...new Set(steps.filter(({ ns }) => ns <= crashNs).map(({ step }) => STEPS[step]))]);
    // The restarted worker reads nothing if it had already committed all of its input.
    const resumedAt = $derived(
        crashNs === Infinity
            ? -1
            : (steps.find(({ step, ns }) => step === 'read' && ns > crashNs)?.order ?? committedOffset(s, worker)),
    );

    function sentCell({ value }: LogRecord, afterCrash: boolean): Cell {
        const result = sent.find((one) => one.value === value && one.at > crashNs === afterCrash);
        if (!result) return { state: 'removed' };
        const isAborted =
            !show.has('external') && transactionOutcome(s.traffic, results, 0, result.offset) === 'aborted';
        return { value, state: isAborted ? 'aborted' : undefined };
    }

    function receivedCell({ value, offset }: LogRecord): Cell {
        const count = s.consumed.filter((read) => read.value === value && read.to >= fromNs).length;
        if (count > 1) return { key: value, value: `×${count}`, state: 'lost' };
        if (count === 1) return { value, color: 'var(--ok)' };
        return offset < resumedAt ? { value: 'lost', state: 'lost' } : { state: 'removed' };
    }

    const rows = $derived.by(() => {
        const first = inputs.map((one) => sentCell(one, false));
        const abort = s.traffic.markers.some(({ committed, ns }) => !committed && ns >= fromNs) ? ' → abort' : '';
        const next = inputs.find(({ offset }) => offset === resumedAt)?.value ?? 'the end';
        return [
            { name: 'Input', note: '', cells: inputs.map(({ value }): Cell => ({ value })) },
            { name: 'Run 1 sent', note: firstRun.join(' → ') + abort, cells: first },
            {
                name: 'Run 2 sent',
                note: resumedAt < 0 ? '' : `The worker restarts and resumes at ${next}.`,
                cells: inputs.map((one) => sentCell(one, true)),
            },
            { name: 'Received', note: '', cells: inputs.map(receivedCell) },
        ];
    });
    const pitch = $derived((frame.width - LEFT - 8) / Math.max(1, inputs.length));
    const line = $derived(frame.height / rows.length);
    const cell = $derived(Math.min(46, line - 34));
    const middleOf = (row: number): number => (row + 0.5) * line;
</script>

<Canvas {frame} spots={{}} {beads} {onbead}>
    {#each rows as { name, note, cells }, row (name)}
        {@const y = middleOf(row)}
        <text x="4" y={y + 4} font-size="12">{name}</text>
        <text x={LEFT + 2} y={y - cell / 2 - 7} font-size="14">{note}</text>
        {#each cells as record, i (i)}
            <RecordBox {record} x={LEFT + (i + 0.5) * pitch} {y} width={pitch - 5} height={cell} />
        {/each}
    {/each}
    {#if evidence?.limitLabel && inputs.length > 0}
        {@const top = middleOf(rows.length - 1) - cell / 2}
        <Limit label={evidence.limitLabel} x={LEFT + evidence.limit * pitch} {top} bottom={top + cell + 4} {frame} />
    {/if}
</Canvas>
