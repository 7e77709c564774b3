<!-- The number that ties a caption to the picture. It is a speech bubble, because nodes are discs and records are
     boxes. The current caption's bubble is filled. -->
<script lang="ts">
    import type { Bead } from './picture';

    interface Props {
        x: number;
        y: number;
        bead: Bead;
        r?: number;
        toward?: { x: number; y: number }; // The direction of the bubble's tail.
        onbead: (n: number) => void;
    }
    let { x, y, bead, r = 12, toward, onbead }: Props = $props();

    const pointing = 'M-5-10H5q5 0 5 5V5q0 5-5 5L0 17L-5 10q-5 0-5-5V-5q0-5 5-5Z';
    const compact = 'M-7-10H7q5 0 5 5V3q0 5-5 5H-3L-12 12V-5q0-5 5-5Z'; // It fits within the radius that pictures reserve.
    const degrees = $derived(toward ? (Math.atan2(-toward.x, toward.y) * 180) / Math.PI : 0);
</script>

<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -- keyboard users can select the caption instead -->
<g class="bead" class:now={bead.now} data-bead={bead.n} onclick={() => onbead(bead.n)}>
    <path d={toward ? pointing : compact} transform="translate({x} {y}) rotate({degrees}) scale({r / 12})" />
    <text {x} y={y + r * 0.36} font-size={Math.max(12, r * 1.1)} text-anchor="middle">{bead.n}</text>
</g>
