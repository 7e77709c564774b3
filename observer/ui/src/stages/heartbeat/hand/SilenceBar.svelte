<!-- One silence on a time axis. It is amber while the monitor waits, and red while the monitor suspects the server. -->
<script lang="ts">
    import type { Silence } from './silences';

    interface Props {
        silence: Silence;
        now: number;
        percentAt: (ns: number) => number;
    }
    let { silence, now, percentAt }: Props = $props();
</script>

{#each [silence, ...silence.suspicions] as { from, to }, i (i)}
    <i class:suspicion={i > 0} style:left="{percentAt(from)}%" style:right="{100 - percentAt(to ?? silence.to ?? now)}%"
    ></i>
{/each}

<style>
    i {
        position: absolute;
        inset-block: 0;
        background: color-mix(in srgb, var(--brass-g) 40%, transparent);
    }
    .suspicion {
        background: var(--fault);
    }
</style>
