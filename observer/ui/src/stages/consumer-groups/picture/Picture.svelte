<!-- A consumer group with its partitions, or two groups on a common time axis. -->
<script module lang="ts">
    export const parts = [
        ...['partitions', 'group', 'coordinator', 'heartbeats', 'commits', 'repeats', 'both-groups', 'timeline'],
        // While a question is open, this part draws the partitions as their previous consumers left them.
        'takeover',
        // These parts only place a sentence's marker.
        ...['lag', 'assignment', 'commit', 'crashed', 'first', 'second', 'orphan'],
    ];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import { canvasOf } from '../../kafka/diagram/shapes';
    import { groupNames, type Ownership } from '../ownership';
    import Members from './Members.svelte';
    import { windowOf } from './pauses';
    import Timeline from './Timeline.svelte';

    let { state, end, at, width, height, show, asking, beads, nameOf, onbead }: PictureProps<Ownership> = $props();
    const last = $derived(end?.() ?? { state, at });
    const names = $derived(groupNames(last.state));
    const common = $derived({ state, at, frame: canvasOf(width, height), nameOf, beads, onbead });
</script>

{#if show.has('timeline')}
    {@const compared = names.slice(-2)}
    <Timeline {...common} names={compared} {...windowOf(last.state, compared, last.at)} />
{:else}
    <Members
        {...common}
        last={last.state}
        {show}
        rewound={asking && show.has('takeover')}
        names={names.slice(0, show.has('both-groups') ? 2 : 1)}
    />
{/if}
