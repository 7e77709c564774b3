<!-- What the reader of a link sees first. It keeps its size while they edit, so the diagram never moves. -->
<script lang="ts">
    import type { Figure, Picture } from '../../wire/gen/edit_pb';
    import { formatDial } from '../editable/words';
    import { addressOf, type Link } from './link';

    interface Props {
        link: Link;
        figure: Figure;
        picture: Picture; // Of the link's plan.
        example: Link | undefined; // The example that has the link's title and note.
        isEdited: boolean;
        onrestore: () => void;
    }
    let { link, figure, picture, example, isEdited, onrestore }: Props = $props();

    const rules = $derived(
        figure.rules.flatMap(({ say, choices }, i) => {
            const index = picture.plan?.choices[i] ?? 0;
            return index > 0 || choices[index]?.wrong ? say.replace('___', () => choices[index]?.say ?? '') : [];
        }),
    );
    const dial = $derived(picture.plan?.dial ?? 0);
    const source = $derived.by(() => {
        if (!example) return 'The author of this link wrote:';
        const isUnchanged = addressOf(example) === addressOf({ ...link, planText: picture.planText });
        return isUnchanged ? 'Example question' : 'Edited from the example question';
    });
</script>

<section aria-label="About this link">
    {#if link.title || link.note}
        <!-- svelte-ignore a11y_no_noninteractive_tabindex (a long note scrolls) -->
        <div tabindex="0" class:stale={isEdited}>
            <small>{source}</small>
            {#if link.title}<h2>{link.title}</h2>{/if}
            {#if link.note}<p>{link.note}</p>{/if}
        </div>
    {/if}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a long list scrolls) -->
    <div tabindex="0" class:stale={isEdited}>
        <small>
            {#if isEdited}You have changed this run. <button type="button" onclick={onrestore}>Restore it</button>
            {:else}In this run:{/if}
        </small>
        {#each rules as rule, i (i)}<p><b>Changed rule:</b> {rule}</p>{/each}
        {#if figure.dial && dial !== figure.dial.start}
            <p><b>Changed setting:</b> The {figure.dial.label} is {formatDial(figure, dial)}.</p>
        {/if}
        <p>{picture.faults.join(' ') || 'There are no faults.'} {picture.outcome?.cause}</p>
    </div>
</section>

<style>
    section {
        display: flex;
        gap: 6px 32px;
        padding: 8px 16px;
        border-bottom: 1px solid var(--line);
        background: var(--bg-2);
        font-size: 15px;
        line-height: 1.3;
    }
    div {
        flex: 1;
        min-width: 0;
        max-height: 24dvh;
        overflow-y: auto;
        overflow-wrap: anywhere;
    }
    small {
        display: block;
        color: var(--ink-2);
        font-size: 13px;
    }
    h2 {
        font: 400 21px/1.15 var(--serif);
    }
    b,
    button {
        color: var(--brass);
        font-weight: 500;
    }
    button {
        padding: 0;
        border: 0;
        background: none;
        font: inherit;
        text-decoration: underline;
        cursor: pointer;
    }
    .stale > :not(small) {
        color: var(--ink-3);
    }
    @media (max-width: 700px) {
        section {
            flex-direction: column;
            padding-inline: 12px;
            font-size: 14px;
        }
        div {
            flex: none;
        }
        h2 {
            font-size: 18px;
        }
    }
</style>
