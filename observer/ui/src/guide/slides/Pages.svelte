<!-- A slide's text. What does not fit continues on further pages, which are columns to the right. -->
<script lang="ts">
    import { flushSync } from 'svelte';
    import Prose from '../article/Prose.svelte';
    import { offerSteps } from './remote';
    import type { Note } from './slides';

    let { notes, answer = '' }: { notes: Note[]; answer?: string } = $props();

    let box = $state<HTMLElement>();
    let page = $state(0);
    let isAnswered = $state(false);
    let pages = $state(1);

    const countPages = (): number => (pages = box ? Math.round(box.scrollWidth / box.clientWidth) : 1);
    const hasNextPage = (): boolean => countPages() > page + 1;
    $effect(() => {
        void isAnswered;
        countPages();
    });

    function next(): boolean {
        if (hasNextPage()) page++;
        else if (answer && !isAnswered) {
            isAnswered = true;
            flushSync();
            if (hasNextPage()) page++;
        } else return false;
        return true;
    }

    function back(): boolean {
        if (page > 0) page--;
        else if (isAnswered) isAnswered = false;
        else return false;
        return true;
    }

    offerSteps({ next, back });
</script>

<div class="slide-window">
    <div class="slide-text" data-page={page + 1} style:translate="{-100 * page}% 0" bind:this={box}>
        {#each notes as note, i (i)}
            {#if typeof note === 'string'}<div><Prose text={note} /></div>
            {:else}<div><p><dfn>{note.name}</dfn> {note.say}</p></div>{/if}
        {/each}
        {#if isAnswered}<div class="slide-answer" role="status"><Prose text={answer} /></div>{/if}
    </div>
</div>
<p class="page-number">{pages > 1 ? `Page ${page + 1} of ${pages}` : ''}</p>

<style>
    .page-number {
        height: 20px;
        padding-inline: 48px;
        color: var(--ink-2);
        font-size: 15px;
        text-align: right;
    }
    dfn {
        display: block;
        padding-top: 12px;
        color: var(--brass);
        font-style: normal;
        font-weight: 500;
    }
    .slide-window {
        flex: 1 1 0;
        min-height: 0;
        overflow: clip;
    }
    .slide-text {
        height: 100%;
        column-width: 1000px;
        column-gap: 0;
        column-fill: auto;
        font: 400 23px/1.4 var(--sans);
    }
    .slide-text > div {
        padding-inline: 48px;
    }
    .slide-answer {
        break-inside: avoid;
        color: var(--brass);
    }
    div.slide-window .slide-text :global {
        :is(ol, ul, li, tr, p) {
            break-inside: avoid;
        }
        p:has(+ :is(ol, ul)) {
            break-after: avoid;
        }
        :is(ol, ul) {
            padding-left: 1.5em;
        }
        li + li {
            margin-top: 0.4em;
        }
        blockquote {
            padding: 0;
            border: 0;
            color: var(--ink);
        }
        :is(code, pre, table) {
            font-size: 0.86em;
        }
        table {
            display: table;
        }
    }
    @media (max-width: 700px) {
        .slide-text {
            font-size: 18px;
        }
        .page-number,
        .slide-text > div {
            padding-inline: 16px;
        }
    }
</style>
