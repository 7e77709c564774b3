<!-- Groups the servers into regions by their network delay from the first server, and counts the copies of the newest
     write against a majority. -->
<script module lang="ts">
    export const parts = [];
</script>

<script lang="ts">
    import { many } from '../../../model/format';
    import { isAlive } from '../../../model/processes';
    import Disc from '../../../walk/Disc.svelte';
    import type { PictureProps } from '../../../walk/picture';
    import { tones } from '../../shared/sequence';
    import { needOf } from '../campaign';
    import { countVotes, roleName, serversStoring } from '../picture/scene';
    import { follower, leader, memberList, type Member, type Raft } from '../raft';

    let { state: s, width, height, nameOf }: PictureProps<Raft> = $props();
    const localNs = 1e6;
    const margin = 10;
    const members = $derived(memberList(s));
    const majority = $derived(needOf(members.map(({ node }) => node)));
    const running = $derived(members.filter(isAlive).length);
    const delayTo = ({ node }: Member): number => Math.max(localNs, node === 1 ? 0 : (s.delays[`1>${node}`] ?? 0));
    const delays = $derived([...new Set(members.map(delayTo))]);
    const pitch = $derived((height - 72) / delays.length);
    const r = $derived(Math.min(width / 17, 34, (pitch - 44) / 2));

    // A write from before the latest crash says nothing about the servers that are left.
    const crashedAt = $derived(Math.max(0, ...members.filter((m) => !isAlive(m)).map(({ since }) => since)));
    const write = $derived(s.asks.findLast(({ invokedAt }) => invokedAt >= crashedAt));
    const copies = $derived(write ? serversStoring(s, write.label) : []);
    const outcome = $derived.by(() => {
        const share = (count: number): string => `${count} of ${members.length}`;
        if (write?.result === 'OK') return { text: `Committed on ${share(copies.length)}`, color: tones.good };
        if (running < majority) return { text: `No commit with ${share(running)} running`, color: tones.bad };
        return { text: `${share(running)} running`, color: 'var(--ink)' };
    });
    const slot = $derived((width - 2 * margin) / members.length);

    function statusOf(m: Member): string {
        if (!isAlive(m) || m.role === leader) return roleName(m);
        if (copies.includes(m.node)) return 'stored';
        const campaign = s.campaigns.findLast(({ candidate, term }) => candidate === m.node && term === m.term);
        if (campaign && m.role !== follower) return many(countVotes(campaign), 'vote');
        return m.votedFor && !s.won.some(({ term }) => term === m.term) ? `voted ${nameOf(m.votedFor)}` : roleName(m);
    }
</script>

<svg class="picture" {width} {height}>
    <g font-size="15" text-anchor="middle">
        {#each delays as delay, row (delay)}
            {@const servers = members.filter((m) => delayTo(m) === delay)}
            {@const step = Math.min(width / 4, (width - 76) / servers.length)}
            <g transform="translate({margin} {6 + row * pitch})">
                <rect class:down={!servers.some(isAlive)} width={width - 2 * margin} height={pitch - 5} rx="8" />
                <text x="30" y={pitch / 2 - 6}>{delay === localNs ? 'Main' : `${(2 * delay) / 1e6} ms`}</text>
                <text x="30" y={pitch / 2 + 11}>{delay === localNs ? 'region' : 'away'}</text>
                {#each servers as m, i (m.node)}
                    {@const [x, y] = [56 + step * (i + 0.5), pitch / 2 - 11]}
                    {@const hasCopy = copies.includes(m.node)}
                    <Disc
                        {x}
                        {y}
                        {r}
                        name={nameOf(m.node)}
                        life={m.life}
                        role={m.role === leader ? 'leads' : m.role === follower ? '' : 'asks'}
                    />
                    <text {x} y={y + r + 21} font-size={step < 60 ? 13 : 15} style:fill={hasCopy ? tones.good : null}
                        >{statusOf(m)}</text
                    >
                {/each}
            </g>
        {/each}
        <g transform="translate({margin} {height - 44})">
            {#each members, i (i)}
                <rect
                    class:stored={i < copies.length}
                    class:down={i >= running}
                    x={i * slot + 2}
                    width={slot - 4}
                    height="14"
                    rx="3"
                />
            {/each}
            <path d="M{majority * slot} -16V19" stroke="var(--brass)" stroke-width="2" />
            <text x={majority * slot - 6} y="-6" text-anchor="end" style:fill="var(--brass)">Majority: {majority}</text>
        </g>
        <text x={width / 2} y={height - 9} font-size="17" style:fill={outcome.color}>{outcome.text}</text>
    </g>
</svg>

<style>
    rect {
        fill: var(--bg-1);
        stroke: var(--line-2);
    }
    .stored {
        fill: var(--k-data);
    }
    .down {
        fill: var(--fault-bg);
        stroke: var(--fault);
        stroke-dasharray: 4 3;
    }
</style>
