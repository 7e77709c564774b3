<!-- The explore view's details panel. It shows every node's membership list, the recent updates, and the network
     traffic. -->
<script lang="ts">
    import './gossip.css';
    import { bytes, duration, grouped } from '../../model/format';
    import { isAlive, isDead, stateLabel } from '../../model/processes';
    import EventLink from '../../shell/EventLink.svelte';
    import Detection from '../shared/Detection.svelte';
    import type { StageProps } from '../stage';
    import { membershipCells } from './membership-table';
    import { memberList, type Gossip, type Rumor } from './gossip';
    import { layoutTable } from './layout';
    import MembershipTable from './MembershipTable.svelte';

    let { state: s, at, live, target, suspicions, nameOf, onjump, onpick }: StageProps<Gossip> = $props();
    const tableNodesMax = 40; // With more nodes, the membership table would be unreadable, so it is hidden.
    const members = $derived(memberList(s));
    const nodes = $derived(members.map((m) => m.node));
    const isTable = $derived(nodes.length <= tableNodesMax && members.some((m) => Object.keys(m.records).length > 0));
    let measured = $state(560);
    // Enforce a minimum, because the measured width can be too small while the page is being laid out.
    const width = $derived(Math.max(300, measured));
    const height = $derived(Math.min(900, Math.max(300, 62 + nodes.length * 16)));
    const layout = $derived(layoutTable(nodes, width, height, 12));
    const cells = $derived(isTable ? membershipCells(members, at) : []);
    const newest = $derived(s.rumors[s.rumors.length - 1]);
    const runningCount = $derived(members.filter(isAlive).length);

    const countInformed = (p: Rumor): number => members.filter((m) => isAlive(m) && p.deliveries[m.node]).length;
    const latestDelivery = (p: Rumor): { at: number; event: number } =>
        Object.values(p.deliveries).reduce((a, b) => (b.at > a.at ? b : a));
    const trafficRows = $derived([
        { of: 'gossip', ...s.traffic.news },
        { of: 'membership', ...s.traffic.membership },
    ]);
</script>

{#if members.some((m) => m.membership)}<Detection {suspicions} {at} {live} {nameOf} {onjump} />{/if}
<div class="gossipstage">
    <section aria-label="What each node believes about the others" bind:clientWidth={measured}>
        {#if isTable}<svg
                class="fig"
                {width}
                {height}
                role="group"
                aria-label={`Cluster: ${members.map((m) => `${nameOf(m.node)} ${stateLabel(m)}`).join(', ')}`}
            >
                <MembershipTable {members} {cells} plan={layout} column={target} {nameOf} {onjump} />
                {#each members as m (m.node)}
                    {@const p = layout.places.get(m.node)}
                    {#if p}
                        <g
                            class={`who ${m.life}`}
                            class:dead={isDead(m.life)}
                            class:knows={newest?.deliveries[m.node]}
                            class:picked={m.node === target}
                            data-node={nameOf(m.node)}
                            role="button"
                            tabindex="0"
                            aria-label={`${nameOf(m.node)}: ${stateLabel(m)}${newest ? (newest.deliveries[m.node] ? ', has the update' : ', does not have the update') : ''}`}
                            onclick={() => onpick(m.node)}
                            onkeydown={(e) =>
                                (e.key === 'Enter' || e.key === ' ') &&
                                (e.preventDefault(), e.stopPropagation(), onpick(m.node))}
                        >
                            <rect x={p.x - layout.r - 4} y={p.y - 10} width={layout.r + 44} height="20" />
                            <circle cx={p.x} cy={p.y} r={layout.r} />
                            {#if isDead(m.life)}<path
                                    d={`M${p.x - 5} ${p.y - 5}l10 10m0-10l-10 10`}
                                />{:else if m.life === 'paused'}<path
                                    d={`M${p.x - 2.5} ${p.y - 4}v8M${p.x + 2.5} ${p.y - 4}v8`}
                                />{/if}
                            <text x={p.x + layout.r + 6} y={p.y + 4.5}>{nameOf(m.node)}</text>
                        </g>
                    {/if}
                {/each}
            </svg>{:else}<p class="gnote">
                Membership lists appear here for clusters of up to {tableNodesMax} nodes that track their members.
            </p>{/if}
    </section>
    <section class="newsside" aria-label="Updates">
        <h2 class="gh">Updates <span class="qq">Filled circles have the latest update.</span></h2>
        {#if s.rumors.length === 0}<p class="gnote">No update has been published yet.</p>{/if}
        <ul>
            {#each s.rumors.slice(-4).reverse() as p (p.key)}
                {@const end = latestDelivery(p)}
                <li>
                    <b>{p.text || 'update'}</b> from {nameOf(p.origin)}
                    <EventLink id={p.event} {onjump} />
                    <span
                        >{countInformed(p)} of {runningCount} informed{countInformed(p) > 1
                            ? ` after ${duration(end.at - p.at)}`
                            : ''}
                        {#if end.event !== p.event}<EventLink id={end.event} {onjump} />{/if}</span
                    >
                    <span class="qq"
                        >{grouped(p.messages)} messages ({bytes(p.bytes)}), {grouped(p.duplicates)} duplicates{p.lost
                            .length > 0
                            ? `, ${p.lost.length} lost`
                            : ''}</span
                    >
                </li>
            {/each}
        </ul>
        <h2 class="gh">Network traffic</h2>
        <table class="price">
            <thead><tr><th scope="col">purpose</th><th scope="col">messages</th><th scope="col">size</th></tr></thead>
            <tbody
                >{#each trafficRows as p (p.of)}<tr
                        ><th scope="row">{p.of}</th><td>{grouped(p.messages)}</td><td>{bytes(p.bytes)}</td></tr
                    >{/each}</tbody
            >
        </table>
    </section>
</div>
<div class="legendrow">
    <ul class="legend" aria-label="Legend">
        <li>
            <svg class="fig" width="12" height="12" aria-hidden="true"
                ><circle class="g-alive" cx="6" cy="6" r="2.4" /></svg
            >alive (or its incarnation number)
        </li>
        <li>
            <svg class="fig" width="14" height="12" aria-hidden="true"
                ><rect class="g-doubt" x="1" y="1" width="12" height="10" /></svg
            >suspected
        </li>
        <li>
            <svg class="fig" width="14" height="12" aria-hidden="true"
                ><rect class="g-dead" x="1" y="1" width="12" height="10" /></svg
            >dead
        </li>
    </ul>
</div>
