<!-- The page's command line. It accepts the same cluster commands as `orrery` in a shell, and shows their results. -->
<script module lang="ts">
    import { CommandHistory } from '../model/command-line';

    const commandHistory = new CommandHistory(); // The history is in module scope, so it survives navigation.
</script>

<script lang="ts">
    import { rolesOf } from '../model/roles';
    import type { Session } from '../model/session.svelte';
    import { runCommandLine, type CommandResult } from '../model/run-command';
    import {
        listCompletions,
        complete,
        normalizeCommand,
        queryVerbs,
        applyCompletion,
        type CompletionContext,
    } from '../model/command-line';
    import EventLink from './EventLink.svelte';
    import Icon from './Icon.svelte';

    let {
        session,
        node,
        onjump,
        onclose,
    }: { session: Session; node: string; onjump: (ordinal: number) => void; onclose: () => void } = $props();
    const [maxResults, maxChoices] = [20, 12];
    let text = $state('');
    let results = $state.raw<CommandResult[]>([]); // The newest result comes first.
    let field: HTMLInputElement;
    let log: HTMLElement | null; // This becomes null if the panel closes before a reply arrives.
    const context = $derived.by((): CompletionContext => {
        const nodes = session.status?.nodes ?? [];
        const running = new Set((session.run?.protocol ?? '').split('+'));
        return {
            verbs: [...session.verbs, ...queryVerbs],
            nodes: nodes.map((n) => session.nameOf(n.node)),
            groups: [...new Set(nodes.map((n) => n.group).filter((group) => group !== ''))],
            protocols: session.protocols.filter((p) => running.has(p.name)),
        };
    });
    // A sandbox's picture shows roles, but commands take IDs.
    const legend = $derived(
        new Intl.ListFormat('en').format(
            (session.namingLab ? rolesOf(session.namingLab) : []).map(
                ({ node, role }) => `${session.nameOf(node)} is ${role}`,
            ),
        ),
    );
    const choices = $derived(text === '' ? [] : listCompletions(text, context));
    const completedText = $derived(text === '' ? '' : complete(text, context).text);

    function focusOnMount(input: HTMLInputElement): void {
        input.focus();
    }
    async function submitLine(event: SubmitEvent): Promise<void> {
        event.preventDefault();
        const line = normalizeCommand(text);
        if (line === '') return;
        text = '';
        commandHistory.add(line);
        const result = await runCommandLine(session, line, context, {
            node,
            event: session.selected?.happening.ordinal ?? 0,
        });
        results = [result, ...results].slice(0, maxResults);
        log?.scrollTo(0, 0);
    }
    function handleKey(event: KeyboardEvent): void {
        if (event.key === 'Escape') onclose();
        else if (event.key === 'ArrowUp' || event.key === 'ArrowDown')
            text = commandHistory.navigate(event.key === 'ArrowUp', text);
        else if (event.key === 'Tab' && !event.shiftKey && completedText !== text)
            text = completedText; // With nothing to complete, Tab moves the focus as usual.
        else return;
        event.preventDefault();
    }
    function chooseCompletion(choice: string): void {
        text = applyCompletion(text, choice);
        field.focus();
    }
</script>

<section class="typing" aria-label="Command line">
    <form onsubmit={(event) => void submitLine(event)}>
        <label for="typed"><Icon name="type" /><span class="sr">Command</span></label>
        <input
            id="typed"
            class="mono"
            bind:this={field}
            bind:value={text}
            use:focusOnMount
            onkeydown={handleKey}
            placeholder="kill n1, or help"
            maxlength="400"
            autocomplete="off"
            autocapitalize="off"
            spellcheck="false"
            enterkeyhint="go"
        />
        <button class="b ghost" type="button" aria-label="Close the command line" onclick={onclose}
            ><Icon name="kill" /></button
        >
    </form>
    {#if choices.length > 0}
        <p class="choices" aria-label="Completions">
            {#each choices.slice(0, maxChoices) as choice (choice)}<button
                    class="ev"
                    type="button"
                    onclick={() => chooseCompletion(choice)}>{choice}</button
                >{/each}{#if choices.length > maxChoices}<span class="qq">and {choices.length - maxChoices} more</span
                >{/if}
        </p>
    {:else if legend}<p class="choices qq">In commands, {legend}.</p>
    {/if}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -- it scrolls, so the keyboard must reach it -->
    <div
        class="said"
        role="log"
        bind:this={log}
        tabindex={results.length > 0 ? 0 : undefined}
        aria-label="Command output"
    >
        {#each results as result (result)}
            <div class="one">
                <span class="q mono">{result.line}</span>{#if result.event}<EventLink id={result.event} {onjump} />{/if}
                {#if result.rows.length > 0}{#if result.text}<p>{result.text}</p>{/if}
                    <dl class="kv">
                        {#each result.rows as [term, what, event], i (i)}<dt class="mono" class:whole={what === ''}>
                                {#if event}<EventLink id={event} {onjump} />{:else}{term}{/if}
                            </dt>
                            {#if what}<dd>{what}</dd>{/if}{/each}
                    </dl>
                {:else if result.text !== '' && result.text !== result.line}<p class="mono" class:badtext={result.bad}>
                        {result.text}
                    </p>{/if}
            </div>
        {/each}
    </div>
</section>
