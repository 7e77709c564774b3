<!-- Introduces a sandbox and lists its experiments. The first unfinished experiment offers Show me. -->
<script lang="ts">
    import Icon from '../../shell/Icon.svelte';
    import type { Attempts } from './attempts.svelte';

    interface Props {
        attempts: Attempts;
        canAct: boolean;
        folded: boolean; // Shows only the current experiment, to make room for an account.
    }
    let { attempts, canAct, folded }: Props = $props();

    const { intro, experiments } = $derived(attempts.file);
    const met = $derived(attempts.results.met);
    const current = $derived(experiments.findIndex((_, i) => !met[i]));
</script>

<section class="experiments" class:folded={folded || current < 0} aria-label="Experiments">
    <p class="intro">{intro}</p>
    <ol>
        {#each experiments as { goal }, i (i)}
            {#if i === current}
                <li class="current" aria-current="step">
                    <b>Experiment {i + 1} of {experiments.length}</b>
                    {#if canAct}
                        <button
                            type="button"
                            aria-disabled={attempts.busy}
                            onclick={() => void attempts.start({ case: 'experiment', value: i })}>Show me</button
                        >
                    {/if}
                    <p>{goal}</p>
                </li>
            {:else}
                <li class="other" class:met={met[i]}>
                    <span
                        >{#if met[i]}<Icon name="check" /><span class="sr">Done:</span>{:else}{i + 1}.{/if}</span
                    >
                    {goal}
                </li>
            {/if}
        {/each}
    </ol>
    {#if current < 0}<p class="complete" role="status">Every experiment is done. Now try your own.</p>{/if}
</section>

<style>
    .experiments {
        flex: none;
        padding: 12px 24px 0;
        overflow-wrap: anywhere;
    }
    .intro {
        margin-bottom: 10px;
        color: var(--ink-2);
        font-size: 15px;
        line-height: 1.38;
    }
    .other {
        display: grid;
        grid-template-columns: 22px 1fr;
        padding: 3px 0 3px 12px;
        color: var(--ink-3);
        font-size: 14px;
        line-height: 1.35;
    }
    .met span,
    .complete {
        color: var(--ok);
    }
    .complete {
        padding-top: 4px;
        font-size: 14px;
    }
    .current {
        display: grid;
        grid-template-columns: 1fr auto;
        gap: 2px;
        margin: 4px 0;
        padding: 7px 10px 8px;
        border-left: 2px solid var(--brass-g);
        background: color-mix(in srgb, var(--brass-g) 14%, var(--bg-1));
    }
    b,
    button {
        color: var(--brass);
        font-size: 13px;
        font-weight: 500;
    }
    button {
        margin: -12px -10px;
        min-height: 42px;
        padding: 12px 10px;
        border: 0;
        background: none;
        text-decoration: underline;
        text-underline-offset: 3px;
        cursor: pointer;
    }
    [aria-disabled='true'] {
        opacity: 0.5;
        cursor: default;
    }
    .current p {
        grid-column: 1 / -1;
        font-size: 15px;
        line-height: 1.35;
    }
    .folded {
        padding-top: 4px;
    }
    .folded :is(.intro, .other) {
        display: none;
    }
    @media (max-width: 899px) {
        .experiments {
            padding: 8px 16px 0;
        }
        .intro {
            margin-bottom: 6px;
            font-size: 14px;
        }
        .other {
            display: none;
        }
    }
</style>
