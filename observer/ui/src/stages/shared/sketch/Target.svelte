<!-- An area of a sketch that responds to a click. -->
<script lang="ts">
    import type { Box } from './sketch';

    let { box, onclick }: { box: Box; onclick: () => void } = $props();
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -- the dials and Details offer the same by keyboard -->
<rect class="sketch-target" x={box.x} y={box.y} width={box.width} height={box.height} {onclick} />

<style>
    rect {
        fill: var(--brass);
        opacity: 0;
        cursor: pointer;
    }
    rect:hover {
        opacity: 0.25;
    }
</style>
