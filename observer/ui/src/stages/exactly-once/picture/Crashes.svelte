<!-- Compares two workers that crash on the same order: their steps before and after the crash, and their bills. -->
<script lang="ts">
    import type { Bead } from '../../../walk/picture';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import type { Frame } from '../../kafka/partition/frame';
    import { layoutRow, type RowRecord } from '../../kafka/partition/layout';
    import PartitionRow from '../../kafka/partition/PartitionRow.svelte';
    import { logRecords, topicPartitions } from '../../kafka/topics';
    import { committedOffset, type Pipeline } from '../pipeline';
    import { withTransactionNote } from './labels';
    import { billsDuring, plannedSteps, stepsDuring, type WorkPeriod } from './work-periods';

    interface Props {
        state: Pipeline;
        frame: Frame;
        periods: readonly WorkPeriod[]; // At most two.
        beads: readonly Bead[];
        onbead: (n: number) => void;
    }

    let { state: s, frame, periods, beads, onbead }: Props = $props();
    const LABELS = { read: 'read order', write: 'write bill', save: 'save offset', commit: 'commit' };
    const { small, width, height } = $derived(frame);
    const left = $derived(small ? 58 : 110);
    const pitch = $derived((width - left - (small ? 8 : 50)) / 4);
    const line = $derived(((periods.length > 1 ? height / 2 : Math.min(height, 300)) - 18) / 4);
    const cell = $derived(line - (small ? 14 : 21));

    function newBills({ node, fromNs, toNs, attempt }: WorkPeriod): (RowRecord & { order: number })[] {
        const topic = s.members[node]?.results ?? '';
        const entries = topicPartitions(s, topic).flatMap(logRecords);
        return billsDuring(s, topic, { fromNs, toNs }).map((record) => {
            // A bill's key is the partition and offset of its order.
            const order = Number(entries.find((entry) => entry.offset === record.offset)?.key.split('/')[1]);
            const value = attempt ? `bill ${small ? '' : 'for order '}${order}` : `${record.value ?? ''} bill`;
            return { ...withTransactionNote(record.kind ? record : { ...record, value }), order };
        });
    }

    const workers = $derived(
        periods.map((worker, i) => {
            const { node, attempt } = worker;
            const steps = stepsDuring(s, worker);
            const crash = steps.indexOf('crash');
            const runs = crash < 0 ? [steps, []] : [steps.slice(0, crash + 1), steps.slice(crash + 1)];
            const bills = newBills(worker);
            const own = bills.filter(({ order }) => !attempt || order === attempt.order);
            // An earlier order's bill can arrive late, so only a duplicate counts as a second bill.
            const duplicates = own.filter(({ state }) => state === 'duplicate').length;
            const billed = duplicates > 0 ? duplicates + 1 : Number(own.some(({ kind, state }) => !kind && !state));
            // The worker can bill the order again until its offset is committed.
            const final = !attempt || committedOffset(s, node) > attempt.order;
            const top = (i * height) / 2;
            const end = (bills[0]?.offset ?? 0) + 4;
            const row = layoutRow(bills, {
                x: left,
                y: top + 3 * line,
                width: 4 * pitch,
                height: cell,
                end,
                maxPitch: pitch,
                offsets: false,
            });
            return {
                ...worker,
                plan: plannedSteps(worker.guarantee),
                top,
                runs,
                billed,
                final,
                row,
                aborted: own[0]?.state === 'aborted',
            };
        }),
    );
    const spots = $derived({
        'first-run': { x: left - 16, y: line + cell / 2 },
        'second-run': { x: left - 16, y: 2 * line + cell / 2 },
        log: { x: left - 16, y: 3 * line + (small ? cell + 6 : cell / 2) },
        stable: { x: left + 4 * pitch + (small ? -6 : 16), y: 3 * line + (small ? cell + 6 : cell / 2) },
        worker: { x: small ? 164 : 204, y: line / 2 },
        transaction: { x: small ? 144 : 180, y: (height + line) / 2 },
    });
</script>

<Canvas {frame} {spots} {beads} {onbead}>
    {#if periods.length > 1}<path class="rule" d="M0 {height / 2}H{width}" />{/if}
    {#each workers as { title, plan, top, runs, billed, final, row, aborted }, index (title)}
        <text class="title" x="4" y={top + line / 2 + 5}>{title}</text>
        {#if billed > 0}
            <text
                class={billed > 1 ? 'fault-text' : final ? 'ok-text' : 'accent-text'}
                x={row.right}
                y={top + line / 2 + 5}
                text-anchor="end"
                >billed {['once', 'twice'][billed - 1] ?? `${billed} times`}{final ? '' : ' so far'}</text
            >
        {:else if runs[0]?.includes('save') && runs[1]?.includes('resume') && plan.at(-1) === 'write'}
            <text class="fault-text" x={row.right} y={top + line / 2 + 5} text-anchor="end">never billed</text>
        {/if}
        {#each runs as run, i (i)}
            {@const y = top + (i + 1) * line}
            {@const done = plan.filter((step) => run.includes(step))}
            <text x="4" y={y + cell / 2 + 4} opacity={i > 0 && run.length === 0 ? 0.65 : 1}>run {i + 1}</text>
            {#each i === 0 ? plan : done as step, k (step)}
                {@const undone = aborted && i === 0 && step !== 'read' && done.includes(step)}
                <g class="step" class:undone class:done={done.includes(step)} data-done={done.includes(step)}>
                    <rect x={left + k * pitch + 3} {y} width={pitch - 6} height={cell} rx={cell / 2} />
                    <text x={left + (k + 0.5) * pitch} y={y + cell / 2 + 4} text-anchor="middle">{LABELS[step]}</text>
                </g>
            {/each}
            {#if run.includes('crash')}
                {@const x = left + done.length * pitch}
                <path class="crash" d="M{x} {y - 2}v{cell + 4}" />
                <text
                    class="fault-text halo"
                    x={Math.min(x, width - 18)}
                    y={y + cell + (small ? 11 : 14)}
                    text-anchor="middle">crash</text
                >
            {:else if run.includes('resume') && done.length === 0}
                <text x={left + 6} y={y + cell / 2 + 4}>waits for an order</text>
            {/if}
        {/each}
        <text x="4" y={row.y + cell / 2 + 4}>bills log</text>
        <PartitionRow {row} subject={index === 0 ? 'worker' : 'transaction'} />
    {/each}
</Canvas>

<style>
    .step rect {
        fill: none;
        stroke: var(--edge);
        stroke-dasharray: 3 3;
    }
    .done rect {
        fill: color-mix(in srgb, var(--k-data) 20%, var(--bg-1));
        stroke: var(--k-data);
        stroke-dasharray: none;
    }
    .step.done text {
        fill: var(--ink);
    }
    .undone rect {
        fill: none;
        stroke: var(--fault);
    }
    .undone text {
        text-decoration: line-through;
    }
    .crash {
        stroke: var(--fault);
        stroke-width: 3;
    }
</style>
