<!-- Compares the acks settings. It shows either a timeline of each setting's first write, or each setting's latency and
     lost records. -->
<script lang="ts">
    import type { Bead } from '../../../walk/picture';
    import Canvas from '../../kafka/diagram/Canvas.svelte';
    import { formatRoughDuration } from '../../kafka/diagram/shapes';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import type { Frame } from '../../kafka/partition/frame';
    import { describeDelays, type Acks } from '../acks';
    import { earlierAttempts, lostRecords, reconstructWriteTiming } from '../writes';

    interface Props {
        state: Acks;
        frame: Frame;
        latency: boolean;
        beads: readonly Bead[];
        onbead: (n: number) => void;
    }

    let { state: s, frame, latency, beads, onbead }: Props = $props();
    const { small, width, height } = $derived(frame);
    const font = $derived(small ? 13 : 16);
    const settings = [
        { acks: 0, name: 'acks=0', fault: 'in the network' },
        { acks: 1, name: 'acks=1', fault: 'in a crash' },
        { acks: -1, name: 'acks=all', fault: 'in a crash' },
    ];
    const rows = $derived(
        settings.flatMap((setting) => {
            const record = s.produced.find((c) => c.acks === setting.acks && c.sentAt > 0);
            if (!record) return [];
            const { sent, appended = sent, acknowledged = sent, fetches } = reconstructWriteTiming(s, record);
            // The time from sending the record until the followers have stored it. It excludes the wait for a
            // follower's next Fetch request, which does not depend on the acks setting.
            const copied = appended - sent + Math.max(0, ...fetches.map((fetch) => (fetch.appended ?? 0) - fetch.sent));
            const lost = lostRecords(s)
                .filter((c) => c.acks === setting.acks && !earlierAttempts(s).includes(c.value))
                .map((c) => c.value);
            // The hands-on scene sends one record with acks=1 and crashes the leader.
            const fault = setting.acks === 1 && lost.length === 0 ? 'thanks to lucky timing' : setting.fault;
            return [
                {
                    ...setting,
                    fault,
                    value: record.value,
                    lost,
                    stored: appended - sent,
                    copied,
                    waited: acknowledged - sent,
                },
            ];
        }),
    );
    const span = $derived(1.15 * Math.max(1, ...rows.flatMap((row) => [row.waited, row.copied])));
    const head = $derived(font * 2);
    const pitch = $derived((height - head - font * 1.8) / settings.length);
    const left = $derived(font * 5.4);
    const x = (ns: number): number => left + (ns / span) * (width - left - 6);
    const spots = $derived({
        risk: { x: x(rows[1]?.copied ?? 0) + 14, y: head + pitch * 1.15 },
        latency: { x: width - 16, y: head + pitch * 2.2 },
    });
</script>

<Canvas {frame} {spots} {beads} {onbead}>
    <g font-size={font}>
        <text class="title" x="6" y={font * 1.3}
            >{latency ? 'How long did the producer wait?' : 'Where is the record stored?'}</text
        >
        {#each rows as { name, value, fault, lost, stored, copied, waited }, i (name)}
            {@const top = head + i * pitch}
            {@const lane = pitch * 0.22}
            {@const first = top + pitch * 0.29}
            <path class="rule" d="M0 {top}H{width}" />
            {#if latency}
                {@const y = top + pitch * 0.3}
                {@const long = x(waited) > width / 2}
                <text class="title" x="6" y={y + lane * 0.75}>{name}</text>
                <rect
                    class="producer"
                    data-subject={i === rows.length - 1 ? 'latency' : undefined}
                    x={left}
                    {y}
                    width={Math.max(2, x(waited) - left)}
                    height={lane}
                />
                <text
                    class="accent-text"
                    x={long ? x(waited) : x(waited) + 8}
                    y={long ? y - 6 : y + lane * 0.7}
                    text-anchor={long ? 'end' : 'start'}>{waited > 0 ? formatRoughDuration(waited) : 'no wait'}</text
                >
                <text class={lost.length > 0 ? 'fault-text' : 'ok-text'} x={left} y={y + lane + font * 1.5}
                    >lost {lost.length > 2 ? `${lost.length} records` : lost.join(' and ') || 'nothing'} {fault}</text
                >
            {:else}
                {@const bars = [
                    { who: 'producer', from: 0, to: waited },
                    { who: 'leader', from: stored, to: span },
                    { who: 'followers', from: copied, to: span },
                ]}
                <text class="title" x="6" y={top + pitch * 0.21}>{name}</text>
                <text x={width - 6} y={top + pitch * 0.21} text-anchor="end">record {value}</text>
                {#if copied > waited}
                    <rect
                        class="risk"
                        data-subject="risk"
                        x={x(waited)}
                        y={first - 2}
                        width={x(copied) - x(waited)}
                        height={lane * 3}
                    />
                    <text class="fault-text" x={(x(waited) + x(copied)) / 2} y={top + pitch * 0.21} text-anchor="middle"
                        >at risk</text
                    >
                {:else}
                    <text class="ok-text" x={x(copied)} y={top + pitch * 0.21} text-anchor="middle"
                        >replicated first</text
                    >
                {/if}
                {#each bars as { who, from, to }, k (who)}
                    {@const y = first + k * lane}
                    <text x={left - 8} y={y + lane * 0.35 + font * 0.35} text-anchor="end">{who}</text>
                    <rect class={who} x={x(from)} {y} width={Math.max(3, x(to) - x(from))} height={lane * 0.7} />
                {/each}
            {/if}
        {/each}
        {#if latency}
            <text x="6" y={height - 8 - font} font-size={font - 1}>{describeDelays(s)}</text>
            <text x="6" y={height - 6} font-size={font - 1}>In a data center, both waits are much shorter.</text>
        {:else}
            <text x={left - 8} y={height - 6} text-anchor="end">time</text>
            <text x={left} y={height - 17} font-size={font - 1}>We assume that followers fetch immediately.</text>
            <Wire
                points={[
                    { x: left, y: height - 10 },
                    { x: width - 6, y: height - 10 },
                ]}
                color="var(--ink-3)"
            />
        {/if}
    </g>
</Canvas>

<style>
    .producer {
        fill: var(--brass-g);
    }
    .leader {
        fill: var(--edge);
    }
    .followers {
        fill: var(--k-data);
    }
    .risk {
        fill: var(--fault-bg);
        stroke: var(--fault);
    }
</style>
