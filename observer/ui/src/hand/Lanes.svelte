<!-- A sequence diagram with one lane for each node. Time runs downward, and held messages wait at the bottom. -->
<script lang="ts">
    import Envelope from './Envelope.svelte';
    import { deliverShown } from './hand';
    import { laneHue, type Row } from './lanes';
    import MoveButton from './MoveButton.svelte';
    import { usePlay } from './play.svelte';
    import { nameOf } from './state';

    interface Props {
        nodes: readonly number[];
        rows: readonly Row[];
        duplicates?: boolean; // Whether a held message can be delivered twice.
    }
    let { nodes, rows, duplicates = false }: Props = $props();

    const id = $props.id();
    const { shown, motion } = usePlay();
    let scroller = $state<HTMLElement>();
    let width = $state(600);
    // A delivered message keeps its place until it has a row, and its reply appears only after that.
    const held = $derived(
        ((motion.moving && shown().commands.at(-1)?.before) || shown()).held.filter(
            ({ send, to }) => !rows.some(({ node, message }) => node === to && message?.send === send),
        ),
    );
    const latestMove = $derived(motion.scene.clicks.at(-1) ?? 0);
    const messages = $derived([
        ...rows.flatMap(({ message, node }) => (message ? [{ ...message, to: node }] : [])),
        ...held,
    ]);
    const laneWidth = $derived((width + 8) / nodes.length);
    const narrow = $derived(laneWidth < 240);
    const rowHeight = $derived(narrow ? 44 : 38);
    const x = (node: number): number => nodes.indexOf(node) * laneWidth + (narrow ? 10 : laneWidth / 2 - 4);
    const y = (row: number): number => 28 + row * rowHeight;
    const height = $derived(y(rows.length + held.length) - 10);

    /** An arrow leaves from the sender's latest row, or from just below any other node's. */
    function arrow({ from, send, lost }: NonNullable<Row['message']>, to: number, row: number): string {
        const own = rows.findLastIndex((one) => one.event < send && !one.message?.lost && one.node === from);
        const latest = rows.findLastIndex((one) => one.event < send);
        const startY = y(own >= 0 && own === latest ? own : latest + 0.45);
        const side = Math.sign(x(to) - x(from));
        const endX = lost ? x(to) - side * 26 : x(to) - side * 8;
        return `M${x(from)} ${startY}L${endX} ${y(row)}${lost ? 'm-5 -5l10 10m0 -10l-10 10' : ''}`;
    }

    /** Moves a label out of its arrow's way: to the left of the lane if there is room, and otherwise downward. */
    function placeOf({ node, message, event }: Row, next = Infinity): string {
        const fromRight = message !== undefined && x(message.from) > x(node);
        if (narrow) return fromRight ? 'below' : '';
        const sent = messages.filter(({ from, send }) => from === node && send > event && send < next);
        const sendsRight = sent.length > 0 && sent.every(({ to }) => x(to) > x(node));
        return (message ? fromRight : sendsRight) || node === nodes[0] ? 'left' : '';
    }

    $effect(() => scroller?.scrollTo({ top: height }));
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section
    class="lanes"
    class:narrow
    aria-label="History"
    data-place="history"
    tabindex="0"
    bind:this={scroller}
    bind:clientWidth={width}
>
    <svg {width} {height} aria-hidden="true">
        <marker {id} viewBox="0 0 10 10" refX="8" refY="5" markerWidth="6" markerHeight="6" orient="auto">
            <path d="M0 0L10 5L0 10z" fill="var(--ink-2)" />
        </marker>
        {#each nodes as node (node)}<line x1={x(node)} x2={x(node)} y2="100%" stroke={laneHue(node)} />{/each}
        {#each rows as { node, message, event }, i (i)}
            {#if event >= latestMove}<rect y={y(i - 0.6)} width="100%" height={rowHeight} />{/if}
            {#if message}
                <path
                    class="arrow"
                    stroke={message.lost ? 'var(--fault)' : 'var(--ink-2)'}
                    marker-end={message.lost ? undefined : `url(#${id})`}
                    d={arrow(message, node, i)}
                />
            {/if}
            {#if node && !message?.lost}<circle cx={x(node)} cy={y(i)} r={message ? 4 : 7} fill={laneHue(node)} />{/if}
        {/each}
        {#each held as message, i (message.event)}
            <path
                class="arrow waiting"
                stroke={laneHue(message.from)}
                d={arrow(message, message.to, rows.length + i)}
            />
        {/each}
    </svg>
    {#each rows as row, i (i)}
        {@const { node, title, detail, tone } = row}
        {#if !node}<p class={['divider', tone]} style:top="{y(i)}px"><b>{title}</b></p>{:else}
            <p
                class={[tone, placeOf(row, rows[i + 1]?.event)]}
                style:left="{x(node) + 10}px"
                style:top="{y(i)}px"
                style:max-width="{narrow ? laneWidth - 28 : laneWidth / 2 - 14}px"
            >
                <span class="sr">{nameOf(shown(), node)}:</span>
                <b>{title}</b>
                {#if detail}<span class="detail">{detail}</span>{/if}
            </p>{/if}
    {/each}
    {#each held as message, i (message.event)}
        <div
            class="held"
            style:left="min({x(message.to) - 10}px, 100% - {duplicates && !narrow ? 240 : 165}px)"
            style:top="{y(rows.length + i)}px"
            style:--hue={laneHue(message.from)}
        >
            <Envelope {message} {duplicates} />
            {#if duplicates && !narrow}<MoveButton move={deliverShown(message, '--duplicate')}>Deliver twice</MoveButton
                >{/if}
        </div>
    {/each}
</section>

<style>
    .lanes {
        position: relative;
        flex: 1 1 0;
        min-height: 150px;
        overflow: hidden auto;
        scrollbar-width: thin;
    }
    svg {
        display: block;
        min-height: 100%;
    }
    line {
        stroke-width: 2;
        opacity: 0.5;
    }
    rect {
        fill: var(--brass);
        opacity: 0.07;
    }
    .arrow {
        fill: none;
        stroke-width: 1.5;
    }
    .waiting {
        stroke-dasharray: 5 5;
    }
    p {
        position: absolute;
        width: max-content;
        padding: 0 3px;
        border-radius: 3px;
        background: color-mix(in srgb, var(--bg-1) 85%, transparent);
        font-size: 14px;
        line-height: 1.15;
        translate: 0 -65%;
    }
    .divider {
        display: flex;
        gap: 8px;
        align-items: center;
        width: 100%;
    }
    .divider::before,
    .divider::after {
        content: '';
        flex: 1;
        border-top: 1px dashed var(--edge);
    }
    .left {
        text-align: right;
        translate: calc(-100% - 20px) -65%;
    }
    .below {
        translate: 0 -10%;
    }
    .narrow p {
        font: 400 13px/1.1 var(--cond);
    }
    .detail {
        display: block;
        color: var(--ink-2);
    }
    .good b {
        color: var(--ok);
    }
    .bad b,
    .discarded > * {
        color: var(--fault);
    }
    .discarded b {
        text-decoration: line-through;
    }
    p.faint b {
        color: var(--ink-2);
        font-weight: 400;
    }
    .held {
        position: absolute;
        margin-top: -16px;
        white-space: nowrap;
    }
</style>
