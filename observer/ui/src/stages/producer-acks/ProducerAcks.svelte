<!-- The explore view: the producer and its replicas, above the list of all topics. -->
<script lang="ts">
    import Pictured from '../kafka/Pictured.svelte';
    import type { StageProps } from '../stage';
    import type { Acks } from './acks';
    import Picture from './picture/Picture.svelte';

    let stage: StageProps<Acks> = $props();
</script>

<Pictured picture={Picture} parts={['replicas', 'isr', 'acks', 'buffer']} {stage} />
