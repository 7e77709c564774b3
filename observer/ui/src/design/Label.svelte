<!-- A text that is centered on `x`, as far as the edges of its panel allow. -->
<script lang="ts">
    import { clamp, textWidth } from '../stages/shared/geometry';

    let {
        text,
        x,
        y,
        width,
        tone = '',
    }: { text: string; x: number; y: number; width: number; tone?: string } = $props();
    const half = $derived(textWidth(text, 13) / 2 + 2);
</script>

<text class={tone} x={clamp(half, x, width - half)} {y} text-anchor="middle">{text}</text>
