<!-- Draws the call results in a breaker's sliding window, or the results of its trial calls. -->
<script lang="ts">
    import type { Box } from '../../shared/scale';
    import type { Circuit, CallResult } from '../breaker';
    import Results from './Results.svelte';

    interface Props {
        circuit: Circuit;
        box: Box;
        font: number;
        showsThreshold?: boolean;
    }
    let { circuit, box, font, showsThreshold = false }: Props = $props();

    const size = $derived(circuit.trials ? circuit.permitted : circuit.window);
    const failed = $derived(circuit.results.filter((r) => !r.good).length);
    const slow = $derived(circuit.results.filter((r) => r.slow).length);
    const label = $derived.by(() => {
        if (circuit.trials) return `latest trial ${size === 1 ? 'call' : 'calls'}`;
        return showsThreshold
            ? `last ${size} calls (opens at ${circuit.failureThreshold}%)`
            : `last ${size} database calls`;
    });
    const cellKind = (r: CallResult | undefined): 'empty' | 'failed' | 'slow' | 'ok' =>
        !r ? 'empty' : !r.good ? 'failed' : r.slow ? 'slow' : 'ok';
</script>

<Results
    {box}
    {font}
    {label}
    alarming={failed + slow > 0}
    verdict={circuit.results.length === 0
        ? 'no results yet'
        : slow > failed
          ? `${slow} of ${circuit.results.length} slow`
          : `${failed} of ${circuit.results.length} failed`}
    cells={Array.from({ length: size }, (_, i) => cellKind(circuit.results[i]))}
/>
