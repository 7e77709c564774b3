<!-- Says what a sandbox is waiting for, or why an attempt has no explanation of its own. -->
<script lang="ts">
    import { SandboxState_Phase as Phase } from '../../wire/gen/lab_pb';
    import type { Attempts } from './attempts.svelte';

    let { attempts, nowNs }: { attempts: Attempts; nowNs: number } = $props();

    const { state: sandbox, held, running, busy } = $derived(attempts);
    const seconds = $derived((Math.max(0, nowNs - (sandbox?.sinceNs ?? nowNs)) / 1e9).toFixed(1));
</script>

<div class="attempt-progress" role="status">
    {#if busy || sandbox?.phase === Phase.PREPARING}
        <p class="waiting">
            {running ? `Attempt ${running.number} is running…` : 'Getting ready…'}
            {#if sandbox?.phase !== Phase.READY}<span aria-hidden="true">{seconds} s</span>{/if}
        </p>
    {:else if held?.failed}
        <p><b>Attempt {held.number} has no result.</b> {held.failed}</p>
    {:else if held?.disturbed}
        <p><b>Attempt {held.number} ran with your own changes,</b> so it does not count toward an experiment.</p>
    {:else if sandbox?.trouble}
        <p>{sandbox.trouble}</p>
    {/if}
    {#if held && sandbox?.faulty && !busy}<p>Repair your faults, or press Reset to start again.</p>{/if}
</div>

<style>
    p {
        padding: 10px 24px 0;
        color: var(--ink-2);
        font-size: 15px;
        line-height: 1.35;
        overflow-wrap: anywhere;
    }
    p + p {
        padding-top: 0;
    }
    b {
        color: var(--ink);
        font-weight: 500;
    }
    .waiting {
        font: italic 400 20px/1.3 var(--serif);
    }
    span {
        color: var(--ink-3);
        font: 400 14px var(--sans);
    }
    @media (max-width: 899px) {
        .attempt-progress {
            order: 1;
        }
        p {
            padding-inline: 16px;
        }
    }
</style>
