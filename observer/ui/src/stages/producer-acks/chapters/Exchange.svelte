<!-- Draws a follower's request and the leader's response in the gap between the two brokers. -->
<script lang="ts">
    import { travelProgress, type Rect } from '../../kafka/diagram/shapes';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import type { Arrow, Exchange } from './exchanges';

    interface Props {
        exchange: Exchange | undefined;
        follower: Rect;
        leader: Rect;
        at: number;
        small: boolean;
    }

    let { exchange, follower, leader, at, small }: Props = $props();
    const [followerY, leaderY] = $derived(
        follower.y < leader.y ? [follower.y + follower.height, leader.y] : [follower.y, leader.y + leader.height],
    );
    const inset = $derived(small ? 8 : 22);
</script>

{#snippet arrow({ name, meaning, sent = Infinity, arrived }: Arrow, isRequest: boolean)}
    {@const x = leader.x + (isRequest ? inset : leader.width - inset)}
    {@const points = [
        { x, y: followerY },
        { x, y: leaderY },
    ]}
    {@const color = isRequest ? 'var(--k-request)' : 'var(--k-data)'}
    {@const label = { x: x + (isRequest ? 9 : -9), y: (followerY + leaderY) / 2 - (small ? 3 : 7) }}
    {@const progress = travelProgress(sent, arrived, at)}
    {#if sent < at && progress > 0.1}
        <g
            data-subject={isRequest ? 'request' : 'response'}
            data-arrived={arrived}
            text-anchor={isRequest ? 'start' : 'end'}
        >
            <Wire points={isRequest ? points : points.toReversed()} {progress} {color} />
            <text {...label} style:fill={color} font-weight="500">{name}</text>
            <text {...label} dy="1.15em">{meaning}</text>
        </g>
    {/if}
{/snippet}

{#if exchange?.request}{@render arrow(exchange.request, true)}{/if}
{#if exchange?.response}{@render arrow(exchange.response, false)}{/if}
