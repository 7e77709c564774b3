<!-- Shows the line of the user's program at which a failure appeared, and how to stop a debugger there. -->
<script lang="ts">
    import { getContext } from 'svelte';
    import { copyLine } from '../model/copy';
    import { hasAdapter } from '../model/program';
    import type { Session } from '../model/session.svelte';
    import Listing from '../source/Listing.svelte';
    import type { SourceFrame } from '../wire/gen/source_pb';
    import {
        debugCommand,
        decidingFrame,
        recordedSite,
        safeProgram,
        sourceProviderKey,
        type SourceProvider,
    } from './source';

    let { session, event }: { session: Session; event: number } = $props();

    const workbench = getContext<SourceProvider | undefined>(sourceProviderKey);
    let frames = $state.raw<SourceFrame[]>();
    let chosen = $state.raw<SourceFrame>();
    let sentence = $state('');
    let program = $state('');
    let isFault = $state(false);
    let box = $state<HTMLElement>();
    const frame = $derived(chosen ?? decidingFrame(frames ?? []));
    const adapted = $derived(hasAdapter(session.status?.nodes ?? []));
    // In the browser version, the recording has no path on the user's disk.
    const file = $derived(
        session.status?.recording
            .split('/')
            .slice(session.simulatesOnly ? -1 : 0)
            .join('/') ?? '',
    );
    const command = $derived(debugCommand(file, event) + program);

    async function load(): Promise<void> {
        const site = workbench ? undefined : await recordedSite(session, event).catch(() => undefined);
        program = safeProgram(site?.pattern ?? '');
        frames = workbench ? await workbench.locate(event).catch(() => []) : (site?.frames ?? []);
        const happening = await session.peek(event);
        sentence = (happening?.sentence ?? '').replace(/ (to|from) clients\b/, ' $1 a client'); // All share one lane.
        isFault = happening?.node === 0 && frames.length === 0;
        if (happening?.type === 'external.Mistake') chosen = frames.at(-1); // Even a helper can be at fault in a crash.
    }
    void load();

    $effect(() => {
        const line = frame && box?.querySelector<HTMLElement>('[aria-current="true"]');
        if (box && line) box.scrollTop = line.offsetTop - box.clientHeight * 0.65;
    });

    async function copy(): Promise<void> {
        const missing = adapted ? 'the folder that holds your raft.go' : 'the command that starts your program';
        const copied = program ? 'Copied.' : `Copied. Add ${missing}.`;
        session.say((await copyLine(command)) ? copied : command);
    }
</script>

<header>
    <h2>Source</h2>
    {#each frames ?? [] as one (one)}
        <button class="ev" type="button" aria-pressed={one === frame} onclick={() => (chosen = one)}
            >{one.function?.path}:{one.line}</button
        >
    {/each}
    <p>{sentence}</p>
</header>
<div class="code-box" bind:this={box}>
    {#if frame?.function}<Listing code={frame.function} markedLine={frame.line} />
    {:else if frames}<p class="qq">
            No source line is known for this event. Orrery finds the lines behind messages, reports and crashes in
            simulated Python and JavaScript programs.
        </p>{/if}
</div>
{#if workbench}
    {#if frame}<p>
            <button class="b" type="button" onclick={() => workbench.edit(frame.line)}>Edit line {frame.line}</button>
        </p>{/if}
{:else if session.run?.simulated && !session.carried && !isFault}
    <p class="qq">
        {#if adapted}This command replays the server up to e{event}, and shows its log and the RPC that it was handling.
        {:else}This command stops your program in a debugger at e{event}. To list the lines that ran, add
            <code>--trace</code> after the event.{/if}
    </p>
    <p class="command">
        <code
            >{command}{#if !program}<i>{adapted ? 'FOLDER' : 'COMMAND'}</i>{/if}</code
        ><button class="b" type="button" onclick={copy}>Copy</button>
    </p>
{/if}

<style>
    .code-box {
        position: relative;
        flex: 1;
        min-height: 60px;
        overflow-y: auto;
        scrollbar-width: thin;
    }
    .code-box :global(.listing) {
        font-size: 12px;
    }
    [aria-pressed='false'] {
        color: var(--ink-3);
    }
    .command {
        display: flex;
        gap: 8px;
        align-items: center;
        justify-content: space-between;
    }
    code {
        font: 400 12px/1.3 var(--mono);
        overflow-wrap: anywhere;
    }
    .b {
        flex: none;
    }
</style>
