<!-- Draws the call results in a breaker's sliding window, or the results of its trial calls. -->
<script lang="ts">
    import type { Box } from '../../shared/scale';
    import type { Circuit, CallResult } from '../breaker';
    import Results from './Results.svelte';

    let { circuit, box, font }: { circuit: Circuit; box: Box; font: number } = $props();

    const size = $derived(circuit.trials ? circuit.permitted : circuit.window);
    const failed = $derived(circuit.results.filter((r) => !r.good).length);
    const slow = $derived(circuit.results.filter((r) => r.slow).length);
    const cellKind = (r: CallResult | undefined): 'empty' | 'failed' | 'slow' | 'ok' =>
        !r ? 'empty' : !r.good ? 'failed' : r.slow ? 'slow' : 'ok';
</script>

<Results
    {box}
    {font}
    label={circuit.trials ? `latest trial ${size === 1 ? 'call' : 'calls'}` : `last ${size} database calls`}
    alarming={failed + slow > 0}
    verdict={circuit.results.length === 0
        ? 'no results yet'
        : slow > failed
          ? `${slow} of ${circuit.results.length} slow`
          : `${failed} of ${circuit.results.length} failed`}
    cells={Array.from({ length: size }, (_, i) => cellKind(circuit.results[i]))}
/>
