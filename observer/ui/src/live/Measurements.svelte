<!-- The measurements that go with a task's picture. -->
<script lang="ts">
    import { roleOf } from '../model/roles';
    import type { Suspicions } from '../wire/gen/incident_pb';
    import type { Lab } from '../wire/gen/lab_pb';
    import { loadReadouts } from '../stages/readouts';

    let { lab, state, at, suspicions }: { lab: Lab; state: unknown; at: number; suspicions: Suspicions | undefined } =
        $props();
    const loading = $derived(loadReadouts(lab.stage));
</script>

{#await loading then readouts}
    {#if readouts}
        <dl class="measurements">
            {#each readouts(state, at, (node) => roleOf(lab, node) || `n${node}`, suspicions) as { label, value, alarming }, i (i)}
                <div>
                    <dt>{label}</dt>
                    <dd class:badtext={alarming}>{value}</dd>
                </div>
            {/each}
        </dl>
    {/if}
{/await}

<style>
    dl {
        display: flex;
        flex: none;
        flex-wrap: wrap;
        gap: 4px 36px;
        justify-content: center;
        min-height: 62px;
        margin: 0;
        padding: 4px 12px 8px;
        text-align: center;
    }
    dt {
        color: var(--ink-2);
        font-size: 14px;
    }
    dd {
        margin: 0;
        font-size: 22px;
        font-variant-numeric: tabular-nums;
    }
</style>
