<!-- The instrument of a lab on Kafka: the picture of its walk, in which its controls are seen to work, above all topics. -->
<script lang="ts" generics="S extends Topics">
    import type { Component } from 'svelte';
    import type { PictureProps } from '../../walk/picture';
    import type { StageProps } from '../stage';
    import Kafka from './Kafka.svelte';
    import type { Topics } from './topics';

    let { picture: Picture, parts, stage }: { picture: Component<PictureProps<S>>; parts: readonly string[]; stage: StageProps<S> } = $props();
    const show = $derived(new Set(parts));
    let width = $state(800);
    let picture = $state<HTMLElement>();
</script>

<div class="kafkapicture" bind:this={picture} bind:clientWidth={null, w => { width = w || width; }}>
    <Picture state={stage.state} at={stage.at} {width} height={370} {show} beads={[]} ruler={undefined} asking={false} term="" nameOf={stage.nameOf} roleOf={stage.nameOf} onbead={() => undefined} />
    <button class="b" type="button" onclick={() => picture?.nextElementSibling?.scrollIntoView({ block: 'nearest' })}>Show all partitions</button>
</div>
<Kafka {...stage} />

<style>
    .kafkapicture { position: relative; }
    button { position: absolute; right: 12px; bottom: 0; }
    @media (max-width: 899px) { button { display: none; } }
</style>
