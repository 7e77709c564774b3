<!-- Draws each follower's Fetch request beside the brokers, and the response that carries the newest record. -->
<script lang="ts">
    import { travelProgress, type Rect } from '../../kafka/diagram/shapes';
    import Wire from '../../kafka/diagram/Wire.svelte';
    import { fetchesAround, type Call } from '../calls';
    import type { Write } from '../writes';
    import { fetchRequestPath, fetchResponsePath, type Layout } from './layout';

    interface Props {
        responses: Write['fetches'];
        calls: readonly Call[];
        cargo: string;
        at: number;
        layout: Layout;
        leader: Rect;
        brokerBox: (node: number) => Rect | undefined;
    }

    let { responses, calls, cargo, at, layout, leader, brokerBox }: Props = $props();
    const { small } = $derived(layout);
    const edge = $derived(leader.x + leader.width);
    const exchanges = $derived(
        responses.map((response) => {
            const { answered, next } = fetchesAround(calls, response.node, response.sent);
            // The request that pulled the record stays in view until the next one is well on its way.
            const request =
                next && next.sent < at && travelProgress(next.sent, next.received, at) > 0.2 ? next : answered;
            return { ...response, request, isNext: request === next, box: brokerBox(response.node) ?? leader };
        }),
    );
</script>

<g data-subject="fetch">
    {#each exchanges as { node, sent, appended, request, isNext, box } (node)}
        {@const middle = box.y + box.height / 2}
        {@const side = Math.sign(box.y - leader.y)}
        {#if request && request.sent <= at}
            <Wire
                points={fetchRequestPath(layout, leader, box)}
                progress={travelProgress(request.sent, request.received, at)}
                arrivedNs={request.received}
                label={small ? '' : isNext ? 'next Fetch' : 'Fetch request'}
                labelAt={{ x: edge + 62, y: middle + side * 31 }}
            />
        {/if}
        {#if sent <= at}
            <Wire
                points={fetchResponsePath(layout, leader, box)}
                progress={travelProgress(sent, appended, at)}
                arrivedNs={appended}
                color="var(--k-data)"
                cargo={small || travelProgress(sent, appended, at) < 0.1 ? '' : cargo}
                label={small || (appended ?? Infinity) > at ? '' : `response: ${cargo}`}
                labelAt={{ x: edge + 62, y: middle - side * 14 }}
            />
        {/if}
    {/each}
    {#if small && exchanges.length > 0}
        {@const tops = [leader.y, ...exchanges.map(({ box }) => box.y)]}
        {@const [x, y] = [edge + 26, (Math.min(...tops) + Math.max(...tops) + leader.height) / 2]}
        <text {x} {y} text-anchor="middle" transform="rotate(90 {x} {y})"
            ><tspan fill="var(--k-request)">Fetch requests</tspan> and
            <tspan fill="var(--k-data)">responses</tspan></text
        >
    {/if}
</g>
