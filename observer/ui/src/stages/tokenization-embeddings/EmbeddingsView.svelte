<!-- Shows the tokens that are most similar to a word during training, and solves analogies with vector arithmetic. -->
<script lang="ts">
    import { grouped } from '../../model/format';
    import { shellQuote } from '../shared/user-text';
    import SimilarityMap from './SimilarityMap.svelte';
    import type { Tokenization } from './tokenization';

    let {
        state: s,
        width,
        node,
        act,
    }: { state: Tokenization; width: number; node: string; act: ((line: string) => void) | undefined } = $props();
    const watched = $derived(s.near?.word.trim() ?? 'mother');
    let word = $derived(watched);
    let sum = $state(['sons', 'son', 'daughter']);
    const trained = $derived((s.near?.read ?? 0) > 0);
    const formatSimilarities = (words: readonly (readonly [string, number])[]): string =>
        words.map(([w, a]) => `${w} ${a.toFixed(2)}`).join(', ');

    function findSimilar(event: SubmitEvent): void {
        event.preventDefault();
        if (word.trim()) act?.(`set ${node} ${shellQuote(`watch=${word.trim()}`)} read=${!trained}`);
    }
    function solveAnalogy(event: SubmitEvent): void {
        event.preventDefault();
        act?.(`do ${node} like -- ${sum.map((w) => shellQuote(w.trim())).join(' ')}`);
    }
</script>

{#if act}<div class="fields">
        <form class="fields" onsubmit={findSimilar}>
            <input type="text" aria-label="A word" bind:value={word} maxlength="24" required />
            <button type="submit" class="b">{trained ? 'Find similar tokens' : 'Train and find similar tokens'}</button>
            {#if trained}<button type="button" class="b" onclick={() => act(`set ${node} read=true`)}
                    >Keep training</button
                >{/if}
        </form>
        {#if trained}<form class="fields" onsubmit={solveAnalogy}>
                {#each ['', '−', '+'] as sign, i (i)}{sign}<input
                        type="text"
                        aria-label={['Starting word', 'Word to subtract', 'Word to add'][i]}
                        bind:value={sum[i]}
                        maxlength="24"
                        required
                    />{/each}
                <button type="submit" class="b" aria-label="Find the closest tokens">=</button>
            </form>{/if}
    </div>{/if}
{#if s.unknown}<p role="status">{s.unknown}</p>{/if}
{#if s.analogy}<p><b>{s.analogy.sum}</b> is closest to {formatSimilarities(s.analogy.words.slice(0, 5))}</p>{/if}
{#if s.near}
    <div class="both">
        <svg class="picture" width={width < 1000 ? width : width - 400} height="400" aria-hidden="true"
            ><SimilarityMap near={s.near} width={width < 1000 ? width : width - 400} height={400} /></svg
        >
        <table>
            <thead><tr><th>Training tokens</th><th>Most similar to “{s.near.word.trim()}”</th></tr></thead>
            <tbody
                >{#each s.near.snapshots as snapshot (snapshot.read)}<tr
                        ><td class="mono">{grouped(snapshot.read)}</td><td
                            >{snapshot.words.map(([w]) => `“${w.trim()}”`).join(' ')}</td
                        ></tr
                    >{/each}</tbody
            >
        </table>
    </div>
{:else}<p class="aside">
        Each token has an embedding of 48 numbers. Embeddings start out random, and training makes them similar for
        tokens that appear in similar contexts.
    </p>{/if}

<style>
    input {
        width: 76px;
    }
    form:first-child {
        margin-right: 16px;
    }
    form:first-child input {
        width: 120px;
    }
    b {
        font-weight: 500;
    }
    .both {
        display: flex;
        flex-wrap: wrap;
        gap: 8px 16px;
        align-items: start;
    }
    svg {
        flex: none;
    }
    table {
        flex: 1 1 340px;
        border-collapse: collapse;
    }
    th,
    td {
        padding: 5px 8px;
        text-align: left;
        border-bottom: 1px solid var(--line);
    }
    th {
        font-weight: 500;
        color: var(--ink-2);
        white-space: nowrap;
    }
    tr :first-child {
        text-align: right;
        white-space: nowrap;
    }
</style>
