<!-- How one head computes the weight of the selected token, and what it gathers with that weight. -->
<script lang="ts">
    import MoveButton from '../../../hand/MoveButton.svelte';
    import { fixed, indexes, percent, sum, type Reading } from '../../shared/real-model/model';
    import Strip from '../../shared/real-model/Strip.svelte';
    import { chooseHead, HEAD_WIDTH, label, mention, swappedWith } from './reading';
    import { strongestHead, weight, wordsByWeight } from './reading';

    let { reading, selected, partner }: { reading: Reading; selected: number; partner: number | undefined } = $props();

    const ROWS = 3;
    const { prediction, head } = $derived(reading);
    const words = $derived(wordsByWeight(reading).filter((i) => i !== selected));

    const vector = (matrix: readonly number[], i: number): number[] =>
        matrix.slice(i * HEAD_WIDTH, (i + 1) * HEAD_WIDTH);
    const query = $derived(vector(head.queries, head.query));
    const products = (i: number): number[] => vector(head.keys, i).map((x, k) => x * (query[k] ?? 0));
    const score = (i: number): number => sum(products(i)) / Math.sqrt(HEAD_WIDTH);
    const isBlocked = (i: number): boolean => head.blocked[head.query * head.tokens + i] ?? false;
    const listed = $derived(
        [...new Set([selected, partner ?? selected, ...words])].filter((i) => !isBlocked(i)).slice(0, ROWS),
    );
    const rest = $derived(indexes(head.tokens).filter((i) => !isBlocked(i) && !listed.includes(i)));
    const gathered = $derived(vector(head.gathered, head.query));
    const full = $derived(0.7 * Math.max(...gathered.map(Math.abs)));
    const contribution = (tokens: number[]): number[] =>
        indexes(HEAD_WIDTH).map((k) =>
            sum(tokens.map((i) => weight(reading, i) * (head.values[i * HEAD_WIDTH + k] ?? 0))),
        );
    const exponentials = (tokens: number[]): string => {
        const total = sum(tokens.map((i) => Math.exp(score(i))));
        return total >= 1e4 || total < 0.01 ? total.toExponential(1) : fixed(total);
    };
    const strongest = $derived(strongestHead(reading, selected));
</script>

{#if head.head === 0}
    <p>An average has no arithmetic of its own, because each head has its own queries, keys and values.</p>
    <p>
        <MoveButton move={chooseHead(strongest.layer, strongest.head)}
            >Open the head that attends most to {mention(prediction, selected)}</MoveButton
        >
    </p>
{:else}
    <div class="arithmetic">
        <div>
            <p>
                <b>1.</b> Three learned matrices turn each token’s vector into a <b>query</b> (what it seeks), a
                <b>key</b> (what it offers) and a <b>value</b> (what it passes on). Each has 64 numbers. Blue is positive,
                and orange is negative.
            </p>
            <div class="vectors">
                <span>query of {mention(prediction, head.query)}</span><Strip numbers={query} full={2.5} />
                <span>× key of {mention(prediction, swappedWith(prediction, 'keys', selected))}</span>
                <Strip numbers={vector(head.keys, selected)} full={2.5} />
                <span>= products</span><Strip numbers={products(selected)} full={2.5} />
            </div>
            <p>
                <b>2.</b> The products add up to {fixed(sum(products(selected)))}. Dividing by √64 gives a score of
                <b>{fixed(score(selected))}</b>.
                {#if isBlocked(selected)}The mask discards this score.{/if}
            </p>
        </div>
        <div>
            <p><b>3.</b> Softmax divides each exp(score) by their sum. The weights then mix the values.</p>
            <table>
                <thead>
                    <tr><th>token</th><th>score</th><th>exp</th><th>weight</th><th>weight × value</th></tr>
                </thead>
                <tbody>
                    {#each listed as i (i)}
                        <tr class:selected={i === selected}>
                            <th scope="row">{label(prediction, i)}</th>
                            <td>{fixed(score(i))}</td><td>{exponentials([i])}</td><td>{percent(weight(reading, i))}</td>
                            <td>
                                <Strip numbers={contribution([i])} {full} />
                                {#if swappedWith(prediction, 'values', i) !== i}<i
                                        >value of {mention(prediction, swappedWith(prediction, 'values', i))}</i
                                    >{/if}
                            </td>
                        </tr>
                    {/each}
                    {#if rest.length > 0}
                        <tr>
                            <th scope="row">{rest.length} more</th><td></td><td>{exponentials(rest)}</td>
                            <td>{percent(sum(rest.map((i) => weight(reading, i))))}</td>
                            <td><Strip numbers={contribution(rest)} {full} /></td>
                        </tr>
                    {/if}
                    <tr class="total">
                        <th scope="row">sum</th><td></td><td>{exponentials([...listed, ...rest])}</td><td>100%</td>
                        <td><Strip numbers={gathered} {full} /></td>
                    </tr>
                </tbody>
            </table>
            <p><b>4.</b> This sum updates the vector of {mention(prediction, head.query)}.</p>
        </div>
    </div>
{/if}

<style>
    .arithmetic {
        display: grid;
        grid-template-columns: 1fr 1.15fr;
        gap: 0 20px;
    }
    p {
        margin-bottom: 6px;
        font-size: 14px;
        line-height: 1.28;
    }
    .vectors {
        display: grid;
        grid-template-columns: auto minmax(90px, 1fr);
        gap: 3px 8px;
        align-items: center;
        margin-bottom: 6px;
        font: 400 14px var(--cond);
    }
    table {
        width: 100%;
        margin-bottom: 6px;
        border-collapse: collapse;
        font: 400 14px/1.3 var(--cond);
        text-align: right;
    }
    th,
    td {
        padding: 1px 4px;
        font-weight: 400;
    }
    thead {
        color: var(--ink-3);
    }
    tr > :is(:first-child, :last-child) {
        text-align: left;
    }
    td:last-child {
        width: 42%;
    }
    i {
        display: block;
        font: 400 12px/14px var(--cond);
    }
    .selected {
        background: var(--brass-bg);
    }
    .total {
        border-top: 1px solid var(--edge);
    }
    @container board (max-width: 600px) {
        .arithmetic {
            grid-template-columns: minmax(0, 1fr);
        }
    }
</style>
