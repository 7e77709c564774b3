<!-- Draws one SWIM probe of the last node as a triangle of the prober, its helper and the target. -->
<script module lang="ts">
    export const parts = ['verdict'];
</script>

<script lang="ts">
    import { isAlive } from '../../../model/processes';
    import Disc from '../../../walk/Disc.svelte';
    import type { PictureProps } from '../../../walk/picture';
    import { Rank } from '../../../wire/gen/gossip_pb';
    import { progress } from '../../shared/flights';
    import { lineBetweenDiscs, type Point } from '../../shared/geometry';
    import { isCut } from '../../shared/links';
    import Message from '../../shared/Message.svelte';
    import { pictureScale } from '../../shared/scale';
    import { tones } from '../../shared/sequence';
    import { memberList, type Gossip } from '../gossip';
    import { claimLabel, latestProbe, toneOf, tripOf } from './swim';

    let { state: s, end, at, width, height, nameOf }: PictureProps<Gossip> = $props();
    const { font, page, unit } = $derived(pictureScale(width, height));
    const r = $derived(22 * unit);
    const members = $derived(memberList(s));
    const target = $derived(members.at(-1)?.node ?? 0);
    const probe = $derived(latestProbe(end?.()?.state ?? s, target));
    const sent = $derived(probe.filter((packet) => packet.sent + s.latency / 10 < at));
    const prober = $derived(probe[0]?.from ?? 1);
    const helper = $derived(probe.find(({ name }) => name === 'PingRequest')?.to);
    const others = $derived(members.map(({ node }) => node).filter((node) => ![prober, target, helper].includes(node)));
    const rank = $derived(s.nodes[prober]?.records[target]?.rank ?? Rank.ALIVE);
    const [top, base] = $derived([page.y + font * 2.4 + r, page.y + page.h - font * 4 - r]);

    function place(node: number): Point {
        if (node === prober) return { x: page.x + r * 1.7, y: base };
        if (node === target) return { x: page.x + page.w - r * 1.7, y: base };
        const shares = helper ? [0.06, 0.22, 0.78] : [0.2, 0.4, 0.6, 0.8];
        return { x: page.x + page.w * (shares[others.indexOf(node)] ?? 0.5), y: top };
    }
</script>

<svg class="picture" {width} {height}>
    <g font-size={font} text-anchor="middle">
        {#if isCut(s.cuts, prober, target)}
            <text style:fill={tones.bad} x={width / 2} y={base + font * 1.7}>broken link</text>
        {/if}
        <!-- The requests are drawn last, so that no Ack crosses their longer labels. -->
        {#each sent.toReversed() as packet (packet.send)}
            {@const isAck = packet.name === 'Ack'}
            {@const reachesNobody = packet.to === target && !isAlive(s.nodes[target])}
            {@const share = progress({ ...tripOf(packet), lost: packet.lost && !reachesNobody }, at, probe.map(tripOf))}
            <Message
                {...lineBetweenDiscs(place(packet.from), r + 4, place(packet.to), r + 4, -font * 1.1)}
                progress={share}
                label="{sent.indexOf(packet) + 1}. {packet.name}"
                labelAt={helper ? 0.28 : 0.5}
                lost={reachesNobody ? share > 0.9 : packet.lost}
                color={isAck ? tones.good : tones.request}
                fontSize={font}
                subject="probe"
                sent={packet}
            />
        {/each}
        {#each members as { node, life } (node)}
            <Disc {...place(node)} r={others.includes(node) ? r * 0.65 : r} name={nameOf(node)} {node} {life} />
        {/each}
        {#if sent.some(({ to }) => to === helper)}<text x={width / 2} y={top - r - font * 0.6}>helper</text>{/if}
        <text x={place(target).x} y={base + r + font * 1.4}>{isAlive(s.nodes[target]) ? 'running' : 'killed'}</text>
        <g data-subject="verdict">
            <text x={place(prober).x} y={base + r + font * 1.4}>believes</text>
            <text style:fill={tones[toneOf(rank)]} font-weight="500" x={place(prober).x} y={base + r + font * 2.7}
                >“{claimLabel(nameOf, false)({ about: target, rank, incarnation: 0 })}”</text
            >
        </g>
    </g>
</svg>
