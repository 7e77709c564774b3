<!-- The first write with each acks setting, on a common time axis, and the records that the setting lost. -->
<script lang="ts">
    import type { Bead } from '../../../walk/picture';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import { roughly } from '../../kafka/diagram/shapes';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import type { Frame } from '../../kafka/partition/frame';
    import type { Acks } from '../acks';
    import { lostOf, writeOf } from '../writes';

    interface Props {
        state: Acks;
        frame: Frame;
        beads: readonly Bead[];
        onbead: (n: number) => void;
    }

    let { state: s, frame, beads, onbead }: Props = $props();
    const { small, width, height } = $derived(frame);
    const fontSize = $derived(small ? 12 : 15);
    const settings = [
        { acks: 0, name: 'acks=0', fault: 'in the network' },
        { acks: 1, name: 'acks=1', fault: 'in a crash' },
        { acks: -1, name: 'acks=all', fault: 'in a crash' },
    ];
    const rows = $derived(
        settings.flatMap((setting) => {
            const record = s.choices.find((c) => c.acks === setting.acks && c.left > 0);
            if (!record) return [];
            const write = writeOf(s, record);
            const slowest = write.copies.toSorted((a, b) => (a.appended ?? 0) - (b.appended ?? 0)).at(-1);
            const lost = lostOf(s)
                .filter((c) => c.acks === setting.acks)
                .map((c) => c.value);
            return [{ ...setting, write, slowest, lost, waited: (write.acknowledged ?? write.sent) - write.sent }];
        }),
    );
    const span = $derived(Math.max(1, ...rows.flatMap((r) => [r.waited, (r.slowest?.appended ?? 0) - r.write.sent])));
    const pitch = $derived((height - 4) / settings.length);
    const left = $derived(small ? 66 : 110);
    const riskEnd = $derived((rows[1]?.slowest?.appended ?? 0) - (rows[1]?.write.sent ?? 0));
    const spots = $derived({
        risk: { x: left + (riskEnd / span) * (width - left - 34) + 16, y: pitch * 1.64 + 8 },
        losses: { x: width - (small ? 200 : 244), y: pitch + (small ? 14 : 20) },
        latency: { x: width - 14, y: 2 * pitch + pitch * 0.42 - 8 },
    });
</script>

<Canvas {frame} {spots} {beads} {onbead}>
    {#each rows as { name, fault, write, slowest, lost, waited }, i (name)}
        {@const top = i * pitch}
        {@const [producer = 0, leader = 0, followers = 0] = [0.42, 0.64, 0.86].map((share) => top + share * pitch)}
        {@const point = (ns: number, y: number) => ({ x: left + ((ns - write.sent) / span) * (width - left - 34), y })}
        {@const done = point(write.sent + waited, producer).x}
        {@const long = done > width - 150}
        {#if i > 0}<path class="rule" d="M0 {top}H{width}" />{/if}
        <text class="title" x="6" y={top + (small ? 19 : 27)} font-size={small ? 15 : 20}>{name}</text>
        <text
            class={lost.length > 0 ? 'fault-text' : 'ok-text'}
            x={width - 8}
            y={top + (small ? 19 : 26)}
            text-anchor="end"
            >earlier: {lost.length > 2 ? `${lost.length} records` : lost.join(' and ') || 'nothing'} lost {fault}</text
        >
        {#each [['producer', producer], ['leader', leader], ['followers', followers]] as const as [lane, y] (lane)}
            <text x={left - 10} y={y + 4} text-anchor="end">{lane}</text>
            <path class="rule" d="M{left} {y}H{width - 30}" stroke-dasharray="2 4" />
        {/each}
        <rect class="wait" x={left - 1} y={producer - 8} width={done - left + 3} height="8" />
        <text
            class="accent-text"
            x={long ? (left + done) / 2 : done + 10}
            y={long ? producer + fontSize + 2 : producer - 2}
            text-anchor={long ? 'middle' : 'start'}>{waited > 0 ? `waits ${roughly(waited)}` : 'does not wait'}</text
        >
        {#if write.appended}<Wire
                points={[point(write.sent, producer), point(write.appended, leader)]}
                {fontSize}
            />{/if}
        {#if slowest?.appended}
            {@const copied = point(slowest.appended, followers)}
            {@const sent = point(slowest.sent, leader)}
            {@const stored = point(write.appended ?? slowest.sent, leader)}
            {#if write.record.acks < 0}
                <path class="held" d="M{stored.x} {leader}H{sent.x}" />
                {#if sent.x - stored.x > 100}<text x={stored.x + 8} y={leader + fontSize + 2}>no Fetch pending</text
                    >{/if}
            {:else}
                <!-- The risk begins when the producer discards its copy. -->
                <rect class="risk" x={done} y={leader - 3} width={Math.max(0, copied.x - done)} height="6" />
                <text
                    class="fault-text"
                    x={Math.max(copied.x, done + (small ? 76 : 90))}
                    y={leader - 8}
                    text-anchor="end">at risk</text
                >
            {/if}
            <Wire
                points={[sent, copied]}
                color="var(--k-data)"
                label={small ? 'Fetch' : 'Fetch response'}
                labelAt={{ x: Math.max(left + 18, (sent.x + copied.x) / 2 - 14), y: followers - 2 }}
                {fontSize}
            />
            {#if write.replied && write.replied > slowest.appended}
                {@const reported = point(write.replied, leader)}
                <Wire
                    points={[copied, reported]}
                    color="var(--k-data)"
                    label={small ? 'confirmation' : 'next Fetch confirms it'}
                    labelAt={{ x: reported.x - (small ? 14 : 50), y: followers - 2 }}
                    {fontSize}
                />
            {/if}
        {/if}
        {#if write.replied && write.acknowledged}
            <Wire
                points={[point(write.replied, leader), point(write.acknowledged, producer)]}
                color="var(--ok)"
                label="ack"
                labelAt={{ x: done + (small ? 9 : 6), y: (producer + leader) / 2 }}
                {fontSize}
            />
        {/if}
    {/each}
</Canvas>

<style>
    .held {
        stroke: var(--k-data);
        stroke-width: 2;
    }
    .risk {
        fill: var(--fault);
    }
    .wait {
        fill: var(--brass-g);
    }
</style>
