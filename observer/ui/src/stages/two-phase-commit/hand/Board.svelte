<!-- The coordinator above two databases, each with its log, beside the sequence diagram of their messages. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import { faultRows, inOrder, lostRow } from '../../../hand/lanes';
    import Lanes from '../../../hand/Lanes.svelte';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import { nameOf } from '../../../hand/state';
    import { Record_Kind } from '../../../wire/gen/twopc_pb';
    import '../../shared/tight-nodes.css';
    import Padlock from '../Padlock.svelte';
    import { formatSigned, participantStatus } from '../scene';
    import {
        amount,
        amy,
        balance,
        coordinator,
        databases,
        decision,
        detailsOf,
        guess,
        isInDoubt,
        joe,
        partAt,
        pay,
        timeout,
        whyNoPayment,
        type Payments,
    } from './payment';
    import Replies from './Replies.svelte';
    import Wire from './Wire.svelte';

    let { s, seen }: BoardProps<Payments> = $props();

    const nodes = [amy, coordinator, joe];
    const { stage } = $derived(seen);
    const resends = $derived(
        s.stage.open.length > 0 && s.stage.open.every((number) => decision(s.stage, number)?.outcome === 'committed'),
    );
    const sum = $derived(balance(stage, amy) + balance(stage, joe));
    const missing = $derived((stage.databases[amy]?.initialTotal ?? sum) - sum);
    const unfinished = $derived(databases.some((node) => partAt(stage, node)?.outcome === 'open'));
    const lost = $derived(
        s.lost.map((message) => lostRow(message, `${detailsOf(message.sent)?.label ?? message.kind} is lost`)),
    );
    const dollars = (value: number): string => `${value < 0 ? '−' : ''}$${Math.abs(value)}`;
    const fates: Record<string, string> = { open: 'pending', committed: 'applied' };
</script>

{#snippet database(node: number)}
    {@const [own, part] = [stage.databases[node], partAt(stage, node)]}
    {@const status = stage.guessers.includes(node) ? 'guessed' : own && participantStatus(stage, own, part)}
    {@const why = !isInDoubt(partAt(s.stage, node)) && 'This database is not in doubt.'}
    <NodeBox {node} hue={status === 'in doubt' ? 'var(--k-vote)' : 'var(--ink-2)'}>
        <p class="balance">
            {#if part?.outcome === 'open'}<svg viewBox="-10 -11 20 22" role="img" aria-label="Locked"><Padlock /></svg
                >{/if}
            <b>{dollars(balance(stage, node))}</b>
        </p>
        <p class="state">
            {#if part?.changes[0]}
                <span class:pending={part.outcome === 'open'}
                    >{formatSigned(part.changes[0].by, '$')} {fates[part.outcome] ?? 'discarded'}</span
                >
            {/if}
            {#if status && status !== 'crashed'}<b data-status={status}>{status}</b>{/if}
        </p>
        {@render log(node)}
        <div class="moves guesses">
            <MoveButton move={timeout(node)} {why} label="Ask coordinator at {nameOf(s, node)}"
                >Ask coordinator</MoveButton
            >
            {#each ['commit', 'abort'] as const as outcome (outcome)}
                <MoveButton move={guess(node, outcome)} {why} label="Guess {outcome} at {nameOf(s, node)}"
                    >Guess {outcome}</MoveButton
                >
            {/each}
        </div>
        <Reason at="n{node}" lines={3} />
    </NodeBox>
{/snippet}

{#snippet log(node: number)}
    {@const records = stage.databases[node]?.log.filter(({ transaction }) => transaction === stage.latest) ?? []}
    <p class="disk">
        <small>Write-ahead log{stage.latest ? ` for T${stage.latest}` : ''}</small>
        {#each records as { event, record, forced, durable } (event)}
            <b
                class:awaited={forced && !durable}
                class:decision={record === Record_Kind.COMMIT}
                class:fresh={event > (s.commands.at(-1)?.event ?? 0)}>{Record_Kind[record]}</b
            >
        {:else}no record{/each}
    </p>
{/snippet}

<div class="bank tight-nodes">
    <div class="nodes">
        <div class="coordinator">
            <NodeBox node={coordinator} hue="var(--ink-2)">
                <Replies {stage} />
                <div class="controls">
                    {@render log(coordinator)}
                    <MoveButton move={pay} why={whyNoPayment(s.stage)} class="pri">Pay Joe ${amount}</MoveButton>
                    <MoveButton
                        move={timeout(coordinator)}
                        why={s.stage.open.length === 0 && 'The coordinator is not waiting for anything.'}
                        >{resends ? 'Resend' : 'Time out'}</MoveButton
                    >
                </div>
                <Reason at="n{coordinator}" />
            </NodeBox>
        </div>
        {#each databases as node (node)}<Wire {node} />{/each}
        {#each databases as node (node)}{@render database(node)}{/each}
        <p class="total" class:wrong={missing !== 0 && !unfinished}>
            {#if missing !== 0 && unfinished}An account is still locked, so the total is not final.
            {:else}
                The total of all balances is <b>{dollars(sum)}</b>.
                {#if missing !== 0}${Math.abs(missing)} {missing > 0 ? 'is missing' : 'was created'}.{/if}
            {/if}
        </p>
    </div>
    <div class="history">
        <Lanes {nodes} rows={inOrder([...seen.commands.flatMap(faultRows), ...lost, ...stage.rows])} />
    </div>
</div>

<style>
    .bank {
        display: grid;
        grid-template: 100% / minmax(0, 3fr) minmax(0, 2fr);
        gap: 20px;
        height: 100%;
    }
    .nodes {
        display: grid;
        grid-template-columns: repeat(2, minmax(0, 1fr));
        gap: 0 3%;
        align-content: start;
    }
    .coordinator,
    .total {
        grid-column: 1 / -1;
    }
    .controls {
        display: grid;
        grid-template-columns: 1fr auto 80px;
        gap: 6px;
        align-items: center;
    }
    .history {
        display: flex;
        flex-direction: column;
    }
    .total {
        margin-top: 4px;
        text-align: center;
    }
    .wrong {
        color: var(--fault);
    }
    .disk,
    .balance,
    .state {
        display: flex;
        gap: 0 5px;
        align-items: center;
        justify-content: center;
    }
    .disk {
        flex-wrap: wrap;
        min-height: 44px;
        border-radius: 4px;
        background: var(--cell);
        color: var(--ink-2);
        font: 400 14px/18px var(--cond);
    }
    .disk small {
        width: 100%;
        color: inherit;
        text-align: center;
    }
    .disk b {
        padding: 0 3px;
        border-radius: 3px;
        background: var(--bg-2);
        color: var(--ink);
    }
    .disk .decision {
        color: var(--ok);
    }
    .fresh {
        outline: 2px solid var(--brass-g);
    }
    .balance {
        font: 400 30px/1 var(--sans);
    }
    svg {
        height: 24px;
    }
    .state {
        height: 22px;
        font: 400 14px/22px var(--cond);
    }
    .pending {
        color: var(--k-request);
    }
    [data-status] {
        padding: 0 8px;
        border-radius: 11px;
        background: var(--ink-2);
        color: var(--bg-1);
    }
    [data-status='in doubt'] {
        background: var(--k-vote);
    }
    [data-status='guessed'] {
        background: var(--fault);
    }
    [data-status='committed'] {
        background: var(--ok);
    }
    .nodes .guesses > :global(.b) {
        flex-basis: min-content;
        height: 40px;
        line-height: 1.05;
        white-space: normal;
    }
    @container board (max-width: 780px) {
        .bank {
            grid-template: auto 360px / 100%;
            height: auto;
        }
    }
</style>
