<!-- The calls that a breaker has recorded: its sliding window, or its trial calls. -->
<script lang="ts">
    import type { Box } from '../../shared/scale';
    import type { Guard, Result } from '../breaker';
    import Results from './Results.svelte';

    let { guard, box, font }: { guard: Guard; box: Box; font: number } = $props();

    const size = $derived(guard.trials ? guard.permitted : guard.window);
    const failed = $derived(guard.last.filter((r) => !r.good).length);
    const slow = $derived(guard.last.filter((r) => r.slow).length);
    const cellOf = (r: Result | undefined): 'empty' | 'failed' | 'slow' | 'ok' =>
        !r ? 'empty' : !r.good ? 'failed' : r.slow ? 'slow' : 'ok';
</script>

<Results
    {box}
    {font}
    label={guard.trials ? 'latest trial calls' : `last ${size} database calls`}
    alarming={failed + slow > 0}
    verdict={guard.last.length === 0
        ? 'no results yet'
        : slow > failed
          ? `${slow} of ${size} slow`
          : `${failed} of ${size} failed`}
    cells={Array.from({ length: size }, (_, i) => cellOf(guard.last[i]))}
/>
