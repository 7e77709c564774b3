<!-- Shows the happens-before order of any protocol's run. The observer computes the timestamps from the run's
     messages. -->
<script lang="ts">
    import { onMount } from 'svelte';
    import { exported } from '../../model/library';
    import type { Session } from '../../model/session.svelte';
    import type { LamportClock as State } from './lamport-clock';
    import LamportClock from './LamportClock.svelte';
    import { parseTimestamps } from './exported-timestamps';

    let {
        session,
        at,
        target,
        onjump,
        onpick,
        onclose,
    }: {
        session: Session;
        at: number;
        target: number;
        onjump: (ordinal: number) => void;
        onpick: (node: number) => void;
        onclose: () => void;
    } = $props();
    let known = $state.raw<State | undefined>();
    let errorMessage = $state('');

    async function loadTimestamps(): Promise<void> {
        errorMessage = '';
        try {
            const { file } = await exported(
                (question, isLast) => session.askAll(question, isLast),
                '',
                'clocks',
                () => undefined,
            );
            known = parseTimestamps(
                await file.text(),
                session.lanes.filter((node) => node > 0).map((node) => ({ node, name: session.nameOf(node) })),
            );
        } catch (error) {
            errorMessage = error instanceof Error ? error.message : String(error);
        }
    }
    onMount(() => void loadTimestamps());
</script>

<p class="whose">
    This view shows the happens-before order of the messages up to the playhead. {#if !session.recorded}<button
            class="b"
            type="button"
            onclick={() => void loadTimestamps()}>Refresh</button
        >{/if} <button class="b end" type="button" onclick={onclose}>Close <kbd>Esc</kbd></button>
</p>
{#if errorMessage}<p class="badtext" role="alert">{errorMessage}</p>
{:else if known}<LamportClock
        state={known}
        {at}
        live={false}
        {target}
        nameOf={(n) => session.nameOf(n)}
        labelOf={(n) => session.nameOf(n)}
        {onjump}
        {onpick}
    />
{:else}<p class="qq" role="status">Computing Lamport timestamps…</p>{/if}
