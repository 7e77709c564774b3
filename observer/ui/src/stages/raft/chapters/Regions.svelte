<!-- Draws the servers in a ring, grouped into regions by their network delay from the first server. It shows the election
     that followed the latest crash, or else the newest write, and counts its supporters against a majority. -->
<script module lang="ts">
    export const parts = [];
</script>

<script lang="ts">
    import { duration, many } from '../../../model/format';
    import { isAlive } from '../../../model/processes';
    import Disc from '../../../walk/Disc.svelte';
    import type { PictureProps } from '../../../walk/picture';
    import { distance, lineBetweenDiscs, type Point } from '../../shared/geometry';
    import Message from '../../shared/Message.svelte';
    import { tones } from '../../shared/sequence';
    import { needOf } from '../campaign';
    import {
        countVotes,
        electionTimerProgress,
        roleName,
        serversStoring,
        voteArrows,
        writeArrows,
    } from '../picture/scene';
    import { follower, leader, memberList, type Member, type Raft } from '../raft';

    let { state: s, at, width, height, nameOf }: PictureProps<Raft> = $props();
    const localNs = 1e6;
    const margin = 12;
    const regionColors = ['var(--k-request)', 'var(--k-control)', 'var(--ink-3)'];
    const members = $derived(memberList(s));
    const majority = $derived(needOf(members.map(({ node }) => node)));
    const running = $derived(members.filter(isAlive).length);
    const delayTo = ({ node }: Member): number => Math.max(localNs, node === 1 ? 0 : (s.delays[`1>${node}`] ?? 0));
    const delays = $derived([...new Set(members.map(delayTo))]);

    const r = $derived(Math.min(24, height / (members.length > 6 ? 21 : 16)));
    const center = $derived({ x: width / 2, y: (height - 24) / 2 });
    const slot = $derived((width - 2 * margin) / members.length);
    function placeOf(node: number): Point {
        const angle = (2 * Math.PI * (node - 1.5)) / members.length;
        return {
            x: center.x + Math.sin(angle) * Math.min(200, width / 2 - 56),
            y: center.y - Math.cos(angle) * (center.y - r - 52),
        };
    }

    // What happened before the latest crash says nothing about the servers that are left.
    const crash = $derived(Math.max(0, ...members.filter((m) => !isAlive(m)).map(({ event }) => event)));
    const write = $derived(s.asks.findLast(({ event }) => event > crash));
    const copies = $derived(write ? serversStoring(s, write.label) : []);
    const term = $derived(Math.max(...members.map((m) => m.term)));
    const election = $derived(s.campaigns.filter((c) => crash > 0 && c.event > crash && c.term === term));
    const favorite = $derived(election.toSorted((a, b) => countVotes(b) - countVotes(a))[0]);
    const support = $derived(favorite ? countVotes(favorite) : copies.length);
    // Rivals matter only while they keep a running majority from electing a leader.
    const isSplit = $derived(election.length > 1 && running >= majority && favorite?.outcome !== 'won');
    const arrows = $derived(
        favorite ? voteArrows(s, isSplit ? election : [favorite], at) : write ? writeArrows(s, at) : [],
    );
    const isCommitted = $derived(write?.result === 'OK');

    const summary = $derived.by(() => {
        if (favorite) {
            const start = `Term ${term}: ${nameOf(favorite.candidate)}`;
            if (favorite.outcome === 'won') return `${start} wins${isCommitted ? ` and commits ${write?.label}` : ''}`;
            if (isSplit) return `Term ${term}: ${election.length} candidates split the vote`;
            return `${start} has ${many(support, 'vote')}, but needs ${majority}`;
        }
        if (!write || support === 0) return `${running} of ${members.length} servers are running`;
        if (isCommitted) return `${write.label} commits after ${duration(write.completedAt - write.invokedAt)}`;
        return `${write.label} is in ${many(support, 'log')}, and is not committed`;
    });
</script>

<svg class="picture" {width} {height}>
    <g font-size="14" text-anchor="middle">
        {#each delays as delay, i (delay)}
            {@const places = members.filter((m) => delayTo(m) === delay).map(({ node }) => placeOf(node))}
            {@const x = center.x + (i - (delays.length - 1) / 2) * 112}
            <g class="region" stroke={regionColors[i]}>
                <path d="M{places.map((place) => `${place.x} ${place.y}`).join('L')}h0" stroke-width={2 * r + 22} />
                <path d="M{x - 42} 15h84" stroke-width="22" />
            </g>
            <text {x} y="20">{delay === localNs ? 'Main region' : `${(2 * delay) / 1e6} ms away`}</text>
        {/each}
        {#each arrows as { from, to, share, kind, label, token }, i (i)}
            {@const line = lineBetweenDiscs(placeOf(from), r + 6, placeOf(to), r + 8)}
            <Message
                {...line}
                progress={share}
                color={kind === 'granted' || kind === 'ack'
                    ? tones.good
                    : kind === 'entry'
                      ? tones.request
                      : tones.warning}
                label={isSplit || distance(line.from, line.to) < 64 ? '' : token || label}
                fontSize={13}
            />
        {/each}
        {#each members as m (m.node)}
            {@const { x, y } = placeOf(m.node)}
            <Disc
                {x}
                {y}
                {r}
                name={nameOf(m.node)}
                life={m.life}
                role={m.role === leader ? 'leads' : m.role === follower ? '' : 'asks'}
            />
            <circle
                class="timer"
                r={r + 5}
                pathLength="1"
                stroke-dasharray="{electionTimerProgress(m, at, false)} 2"
                transform="translate({x} {y}) rotate(-90)"
            />
            <text {x} y={y < center.y - 1 ? y - r - 12 : y + r + 21}>{roleName(m)}</text>
        {/each}
        <g transform="translate({margin} {height - 48})">
            {#each members, i (i)}
                <rect
                    class:counted={i < support}
                    class:down={i >= running}
                    x={i * slot + 2}
                    width={slot - 4}
                    height="19"
                    rx="3"
                />
            {/each}
            <path d="M{majority * slot} -4V23" stroke="var(--brass)" stroke-width="3" />
            <text x={majority * slot - 7} y="14" text-anchor="end" style:fill="var(--ink)">majority</text>
        </g>
        <text
            x={center.x}
            y={height - 8}
            font-size="16"
            style:fill={isCommitted ? tones.good : running < majority ? tones.bad : 'var(--ink)'}>{summary}</text
        >
    </g>
</svg>

<style>
    .region {
        fill: none;
        stroke-linecap: round;
        stroke-linejoin: round;
        opacity: 0.2;
    }
    .timer {
        fill: none;
        stroke: var(--k-vote);
        stroke-width: 3;
    }
    rect {
        fill: var(--bg-1);
        stroke: var(--line-2);
    }
    .counted {
        fill: color-mix(in srgb, var(--k-data) 45%, var(--bg-1));
    }
    .down {
        fill: var(--fault-bg);
        stroke: var(--fault);
        stroke-dasharray: 4 3;
    }
</style>
