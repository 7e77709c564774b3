<!-- The steps in which WordPiece spelled the followed word. Each row shows the letters that were still left. -->
<script lang="ts">
    import type { Embedding } from '../../../wire/gen/distilbert_pb';
    import { wordAt } from '../../shared/real-model/model';
    import { followed } from './comparison';

    let { text }: { text: Embedding } = $props();

    const tokens = $derived(wordAt(text.tokens, text.followed));
    const letters = (from: number, to?: number): string =>
        tokens
            .slice(from, to)
            .map((token) => token.text.replace(/^##/, ''))
            .join('');
</script>

<table style:--letters={letters(0).length + 14} style:--rows={tokens.length}>
    <thead><tr><th>Letters left</th><th>Longest match</th><th>ID</th></tr></thead>
    <tbody>
        {#each tokens as token, i (i)}
            <tr class:followed={token === followed(text)}>
                <td><span>{letters(0, i)}</span><mark>{letters(i, i + 1)}</mark>{letters(i + 1)}</td>
                <td>{token.text}</td><td>{token.id}</td>
            </tr>
        {/each}
    </tbody>
</table>

<style>
    table {
        border-spacing: 0;
        font: 400 clamp(12px, min(130cqw / var(--letters), 115px / var(--rows)), 30px) / 1.3 var(--mono);
        text-align: left;
    }
    td {
        padding: 0 4cqw 0 0;
    }
    th {
        padding: 0 4cqw 2px 0;
        color: var(--ink-3);
        font: 400 14px var(--sans);
    }
    td:first-child {
        overflow-wrap: anywhere;
    }
    span {
        visibility: hidden;
    }
    mark {
        outline: 1px solid var(--hue);
        background: var(--brass-bg);
        color: inherit;
    }
    .followed td + td {
        color: var(--hue);
    }
</style>
