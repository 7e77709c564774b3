<!-- The coordinator between two databases, each with its log, above the sequence diagram of their messages. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import { faultRows, inOrder, laneHue, lostRow } from '../../../hand/lanes';
    import Lanes from '../../../hand/Lanes.svelte';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import { nameOf } from '../../../hand/state';
    import { Record_Kind } from '../../../wire/gen/twopc_pb';
    import type { ParticipantTxn } from '../database';
    import {
        amount,
        amy,
        balance,
        coordinator,
        databases,
        decision,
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

    let { s, seen }: BoardProps<Payments> = $props();

    const nodes = [amy, coordinator, joe];
    const { stage } = $derived(seen);
    const resends = $derived(
        s.stage.open.length > 0 && s.stage.open.every((number) => decision(s.stage, number)?.outcome === 'committed'),
    );
    const sum = $derived(balance(stage, amy) + balance(stage, joe));
    const missing = $derived((stage.databases[amy]?.initialTotal ?? sum) - sum);
    const unfinished = $derived(databases.some((node) => partAt(stage, node)?.outcome === 'open'));
    const lost = $derived(s.lost.map((message) => lostRow(message, `${message.kind.toUpperCase()} is lost`)));
    const dollars = (value: number): string => `${value < 0 ? '−' : ''}$${Math.abs(value)}`;

    function status(part: ParticipantTxn | undefined): string {
        if (!part) return 'idle';
        if (part.outcome === 'open') return isInDoubt(part) ? 'locked, in doubt' : 'locked, not voted';
        return part.outcome === 'committed' ? 'committed' : 'aborted';
    }
</script>

{#snippet database(node: number)}
    {@const part = partAt(stage, node)}
    {@const by = part?.outcome === 'open' ? (part.changes[0]?.by ?? 0) : 0}
    {@const why = !isInDoubt(partAt(s.stage, node)) && 'This database is not in doubt.'}
    <NodeBox {node} hue={laneHue(node)}>
        <p class="balance">
            <b>{dollars(balance(stage, node))}</b>
            {#if by}<small>{by > 0 ? '+' : ''}{dollars(by)}</small>{/if}
            <span class="status" class:committed={part?.outcome === 'committed'} class:doubt={isInDoubt(part)}
                >{status(part)}</span
            >
        </p>
        <div class="moves">
            <MoveButton move={timeout(node)} {why} class="ask" label="Ask coordinator at {nameOf(s, node)}"
                >Ask coordinator</MoveButton
            >
            <MoveButton move={guess(node, 'commit')} {why} label="Guess commit at {nameOf(s, node)}"
                >Guess commit</MoveButton
            >
            <MoveButton move={guess(node, 'abort')} {why} label="Guess abort at {nameOf(s, node)}"
                >Guess abort</MoveButton
            >
        </div>
        <Reason at="n{node}" lines={3} />
    </NodeBox>
{/snippet}

{#snippet log(node: number)}
    {@const records = stage.databases[node]?.log.filter(({ transaction }) => transaction === stage.latest) ?? []}
    <p class="disk" data-place="log {node}" style:--hue={laneHue(node)}>
        <small>Log{stage.latest ? ` for T${stage.latest}` : ''}<span class="sr"> at {nameOf(s, node)}</span></small>
        {#each records as { event, record, forced, durable } (event)}
            <b class:awaited={forced && !durable}>{Record_Kind[record]}</b>
        {/each}
    </p>
{/snippet}

<div class="bank">
    <p class="total" class:wrong={missing !== 0 && !unfinished}>
        {#if missing !== 0 && unfinished}An account is still locked, so the total is not final.
        {:else}
            The balances add up to <b>{dollars(sum)}</b>.
            {#if missing > 0}{dollars(missing)} has vanished.
            {:else if missing < 0}{dollars(-missing)} has appeared from nowhere.{/if}{/if}
    </p>
    <div class="cards">
        {#each nodes as node (node)}{@render log(node)}{/each}
        {@render database(amy)}
        <NodeBox node={coordinator} hue={laneHue(coordinator)}>
            <Replies {stage} />
            <div class="moves">
                <MoveButton move={pay} why={whyNoPayment(s.stage)} class="pri">Pay Joe ${amount}</MoveButton>
                <MoveButton
                    move={timeout(coordinator)}
                    why={s.stage.open.length === 0 && 'The coordinator is not waiting for anything.'}
                    >{resends ? 'Resend' : 'Time out'}</MoveButton
                >
            </div>
            <Reason at="n{coordinator}" lines={3} />
        </NodeBox>
        {@render database(joe)}
    </div>
    <Lanes {nodes} rows={inOrder([...seen.commands.flatMap(faultRows), ...lost, ...stage.rows])} />
</div>

<style>
    .bank {
        display: flex;
        flex-direction: column;
        height: 100%;
    }
    .total {
        margin-bottom: 10px;
    }
    .wrong {
        color: var(--fault);
    }
    .cards {
        display: grid;
        grid-template-columns: repeat(3, minmax(0, 1fr));
        gap: 40px 90px;
    }
    .disk {
        display: flex;
        flex-wrap: wrap;
        gap: 2px 5px;
        align-items: center;
        min-height: 32px;
        padding: 2px 8px;
        border: 1px solid var(--edge);
        border-radius: 6px;
        background: var(--bg-3);
    }
    .disk b {
        padding: 0 4px;
        border: 1.5px solid var(--hue);
        border-radius: 3px;
        background: var(--bg-2);
        font: 500 13px/18px var(--cond);
    }
    .balance,
    .moves {
        display: flex;
        flex-wrap: wrap;
        gap: 0 6px;
        align-items: center;
        min-height: 32px;
    }
    .balance b {
        font: 400 28px/1 var(--sans);
    }
    .status {
        margin-left: auto;
        font-size: 14px;
        padding: 2px 8px;
        border-radius: 3px;
        background: var(--bg-3);
    }
    .committed {
        color: var(--ok);
    }
    .doubt {
        background: var(--brass-bg);
        color: var(--brass);
    }
    .moves {
        gap: 4px;
    }
    .moves > :global(.b) {
        flex: 1 1 auto;
        padding: 0 6px;
    }
    .moves > :global(.b.ask) {
        flex-basis: 100%;
    }
    @container board (max-width: 600px) {
        .bank {
            height: 620px;
        }
        .cards {
            gap: 24px 10px;
        }
        .cards :global(header) {
            flex-wrap: nowrap;
        }
        .cards :global(h2) {
            font: 500 14px/1.1 var(--cond);
        }
        .cards :global(header small) {
            width: 0;
            overflow: hidden;
        }
        .disk {
            align-content: start;
            height: 70px;
        }
        .total {
            font: 400 14px var(--cond);
        }
        .balance {
            align-content: start;
            min-height: 48px;
        }
        .status {
            width: 100%;
            padding: 2px 4px;
            font: 400 13px/1.4 var(--cond);
        }
        .moves > :global(.b) {
            flex-basis: 100%;
            font-family: var(--cond);
        }
    }
</style>
