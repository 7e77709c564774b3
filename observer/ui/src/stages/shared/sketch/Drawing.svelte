<!-- Renders a sketch with its caption numbers. Labels that contain the selected glossary term are underlined. -->
<script lang="ts">
    import { placeCaptionMarkers, nearbySpots } from '../../../walk/beads';
    import Numeral from '../../../walk/Numeral.svelte';
    import type { Bead } from '../../../walk/picture';
    import type { Sketch, Tone } from './sketch';

    interface Props {
        sketch: Sketch;
        beads: readonly Bead[];
        term: string;
        onbead: (n: number) => void;
    }

    let { sketch, beads, term, onbead }: Props = $props();

    const colors: Record<Tone, string> = {
        ink: 'var(--ink)',
        soft: 'var(--ink-2)',
        faint: 'var(--edge)',
        accent: 'var(--brass)',
        blue: 'var(--k-request)',
        green: 'var(--k-data)',
        orange: 'var(--k-vote)',
        violet: 'var(--k-control)',
        fault: 'var(--fault)',
    };
    const sideways = [1, 2, 3, 4, 5].map((step) => [-step, 0] as const);
    const markers = $derived(
        placeCaptionMarkers(sketch, beads, (bead) =>
            nearbySpots(sketch, sketch.markers.get(bead.at) ?? { x: sketch.width, y: 0 }, sideways),
        ),
    );
</script>

<svg class="picture" width={sketch.width} height={sketch.height}>
    {#each sketch.descriptions as description, i (i)}<g data-description={description} />{/each}
    {#each sketch.layers as [name, shapes] (name)}
        <g class="layer">
            {#each shapes as shape, i (i)}
                {@const color = colors[shape.tone ?? 'soft']}
                {#if 'text' in shape}
                    <text
                        x={shape.x}
                        y={shape.y + 0.35 * shape.px}
                        text-anchor={shape.align ?? 'middle'}
                        transform={shape.upright ? `rotate(-90 ${shape.x} ${shape.y})` : undefined}
                        data-subject={sketch.subjects.has(shape.part ?? '') ? undefined : shape.part}
                        class:code={shape.mono}
                        class:bold={shape.bold}
                        class:halo={shape.halo}
                        class:named={term !== '' && shape.text.toLowerCase().includes(term.toLowerCase())}
                        style:font-size="{shape.px}px"
                        style:fill={color}>{shape.text}</text
                    >
                {:else}
                    {#if shape.opaque}<path d={shape.d} fill="var(--bg-1)" />{/if}
                    <path
                        d={shape.d}
                        fill={shape.fill ? color : 'none'}
                        fill-opacity={shape.fill}
                        stroke={color}
                        stroke-width={shape.stroke ?? 1.5}
                        stroke-dasharray={shape.dashed ? '5 4' : undefined}
                        stroke-linejoin="round"
                        opacity={shape.opacity}
                    />
                {/if}
            {/each}
        </g>
    {/each}
    {#each sketch.subjects as [part, boxes] (part)}
        {#each boxes as { x, y, width, height }, i (i)}
            <path d="M{x} {y}h{width}v{height}" fill="none" data-subject={part} />
        {/each}
    {/each}
    {#each markers as { x, y, bead } (bead.n)}
        <Numeral {x} {y} {bead} r={sketch.small ? 10.5 : 12} {onbead} />
    {/each}
</svg>

<style>
    text {
        word-spacing: 0.1em;
    }
    .code {
        font-family: var(--mono);
    }
    .bold {
        font-weight: 500;
    }
    .named {
        text-decoration: underline;
        font-weight: 500;
    }
    @media (prefers-reduced-motion: no-preference) {
        .layer:not(:first-child) {
            animation: appear var(--m-panel) var(--e-ui);
        }
    }
    @keyframes appear {
        from {
            opacity: 0;
        }
    }
</style>
