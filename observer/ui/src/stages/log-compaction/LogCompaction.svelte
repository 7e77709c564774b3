<!-- The explore view of compaction: the walkthrough's picture above the table of all topics. -->
<script lang="ts">
    import type { History } from '../kafka/history';
    import Pictured from '../kafka/Pictured.svelte';
    import type { StageProps } from '../stage';
    import Picture from './picture/Picture.svelte';

    let stage: StageProps<History> = $props();
</script>

<Pictured picture={Picture} parts={['lanes', 'segments', 'table', 'mistakes']} {stage} />
