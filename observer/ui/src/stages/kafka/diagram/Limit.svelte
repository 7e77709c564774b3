<!-- Draws the limit of a design's requirement as a vertical line, with its label above. -->
<script lang="ts">
    import { clamp, textWidth } from '../../shared/geometry';
    import type { Frame } from '../partition/frame';

    interface Props {
        label: string;
        x: number;
        top: number;
        bottom: number;
        frame: Frame;
    }

    let { label, x, top, bottom, frame }: Props = $props();
    const half = $derived(textWidth(label, 13) / 2);
</script>

<path class="outline" d="M{x} {top - 4}V{bottom}" />
<text class="accent-text" x={clamp(half, x, frame.width - half)} y={top - 8} font-size="13" text-anchor="middle"
    >{label}</text
>
