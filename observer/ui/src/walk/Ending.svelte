<!-- The summary of a core or a chapter, and what the reader can do next. -->
<script lang="ts">
    import type { Lab } from '../wire/gen/lab_pb';
    import { chaptersOf, coreOf } from '../model/chapters';
    import { routeText } from '../model/route';
    import type { Session } from '../model/session.svelte';
    import { typed } from '../model/typed.svelte';
    import Icon from '../shell/Icon.svelte';

    interface Props {
        lab: Lab;
        session: Session;
        term: string; // the term whose definition is open
        onterm: (name: string) => void;
        ontry: (lines: string[]) => void;
        onplay: () => void; // plays the extra step that the ending offers
        onopen: () => void;
        onguide: (() => void) | undefined;
    }
    let { lab, session, term, onterm, ontry, onplay, onopen, onguide }: Props = $props();

    const ending = $derived(lab.ending);
    const live = $derived(!session.recorded && !session.ended);
    const core = $derived(session.labs.find((other) => other.name === coreOf(lab.name)));
    const chapters = $derived(chaptersOf(coreOf(lab.name), session.chapters).filter((c) => c.name !== lab.name));
    const terms = $derived(lab.terms.filter((one) => !one.inherited));
    const definition = $derived(terms.find((one) => one.name === term));
    const suggested = $derived([...(ending?.next ?? []), ...(core?.ending?.next ?? [])]);
    const next = $derived(suggested.find((one) => session.labs.some((other) => other.name === one.lab)));
    const simulated = $derived(live && !session.simulatesOnly && !session.module && (session.run?.simulated ?? false));
    const hrefOf = (name: string): string => routeText({ page: 'lab', name, simulated, nodes: 0 });
</script>

<div class="summary">
    <h1>{lab.title}</h1>
    <p>{ending?.what || lab.promise}</p>
</div>
<div class="takeaways">
    {#if ending?.alternatives.length}
        <table>
            <thead><tr><th scope="col">Approach</th><th scope="col">Choose it when</th></tr></thead>
            <tbody>
                {#each ending.alternatives as row, i (i)}
                    <tr><th scope="row">{row.name}</th><td>{row.when}</td></tr>
                {/each}
            </tbody>
        </table>
    {/if}
    {#if ending?.otherwise}
        <h2>When to use something else</h2>
        <p>{ending.otherwise}</p>
    {/if}
    {#if ending?.realSystems}
        <h2>In real systems</h2>
        <p>{ending.realSystems}</p>
    {/if}
    {#if terms.length > 0}
        <h2>Terms you learned</h2>
        <ul class="terms">
            {#each terms as { name } (name)}
                <li>
                    <button
                        class="term"
                        type="button"
                        aria-expanded={name === term}
                        onclick={() => onterm(name === term ? '' : name)}>{name}</button
                    >
                </li>
            {/each}
        </ul>
        {#if definition}<p class="gloss" role="note">{definition.say}</p>{/if}
    {/if}
    {#if chapters.length > 0}
        <h2>Go deeper</h2>
        <nav class="acts chapters" aria-label="Chapters">
            {#each chapters as chapter (chapter.name)}
                <a href={hrefOf(chapter.name)}>
                    <Icon name="resume" /><span>{chapter.title}<small>{chapter.promise}</small></span>
                    <small>{chapter.seconds} s</small>
                </a>
            {/each}
        </nav>
    {/if}
    <div class="acts">
        {#if ending?.try}
            {@const action = ending.try}
            {#if live}
                <button class="first" type="button" onclick={() => (action.beat ? onplay() : ontry(action.do))}>
                    <Icon name="resume" /><span>{action.say}<small>{action.hint}</small></span>
                </button>
            {:else}
                <p>
                    <Icon name="resume" />
                    <span>
                        {action.say}
                        <small>
                            {action.hint} This requires a live run:
                            {#if typed.inShell}<code>orrery run {lab.name}</code>
                            {:else}<a class="lnk" href={hrefOf(lab.name)}>start one</a>{/if}
                        </small>
                    </span>
                </p>
            {/if}
        {/if}
        {#if next}
            <a href={hrefOf(next.lab)}><Icon name="to" /><span>{next.say}<small>{next.hint}</small></span></a>
        {/if}
        {#if onguide}
            <button type="button" onclick={onguide}>
                <Icon name="book" /><span>Read the guide<small>Experiments and further reading</small></span>
            </button>
        {/if}
        <button type="button" onclick={onopen}>
            <Icon name="set" /><span>Explore<small>Inspect this run on its timeline</small></span><kbd>I</kbd>
        </button>
    </div>
</div>
