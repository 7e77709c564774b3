<!-- A client in one of the picture's upper corners, with the last reply that it got. -->
<script lang="ts">
    import type { Point } from '../../shared/geometry';
    import Message from '../../shared/Message.svelte';
    import type { Note } from './labels';
    import type { Layout } from './layout';

    interface Props {
        layout: Layout;
        side: 'left' | 'right';
        name: string;
        card: 0 | 1; // The index in `layout.cards` of the replica that the client uses.
        reply: (Note & { at: number }) | undefined;
    }

    let { layout, side, name, card, reply }: Props = $props();

    const colors: Record<Note['tone'], string> = { good: 'var(--ok)', bad: 'var(--fault)', '': 'var(--ink-2)' };
    const { font, cards } = $derived(layout);
    const [top, left, right] = $derived(cards);
    const size = $derived({ width: font * (font < 14 ? 4.8 : 5.6), height: font * 2.2 });
    const center = $derived({
        x: side === 'left' ? left.x + size.width / 2 : right.x + right.width - size.width / 2,
        y: top.y + top.height * 0.3,
    });
    const link = $derived.by((): { from: Point; to: Point } => {
        if (card === 1) return { from: { x: center.x, y: left.y }, to: { x: center.x, y: center.y + size.height / 2 } };
        const inward = side === 'left' ? 1 : -1;
        return {
            from: { x: side === 'left' ? top.x : top.x + top.width, y: center.y },
            to: { x: center.x + (inward * size.width) / 2, y: center.y },
        };
    });
</script>

<path class="wire" d={`M${link.from.x} ${link.from.y}L${link.to.x} ${link.to.y}`} />
<rect class="client" x={center.x - size.width / 2} y={center.y - size.height / 2} {...size} rx={font * 1.1} />
<text class="strong" x={center.x} y={center.y + font * 0.35} text-anchor="middle">{name}</text>
{#if reply}
    <Message
        {...link}
        progress={1}
        label={reply.text}
        color={colors[reply.tone]}
        fontSize={font}
        arrivedNs={reply.at}
    />
{/if}
