<!-- The coordinator between two databases, above the sequence diagram of their messages. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import { laneHue, lostRow } from '../../../hand/lanes';
    import Lanes from '../../../hand/Lanes.svelte';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import { nameOf } from '../../../hand/state';
    import { Reason } from '../../../wire/gen/twopc_pb';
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

    let { s }: BoardProps<Payments> = $props();

    const { stage } = $derived(s);
    const decided = $derived(decision(stage));
    const sum = $derived(balance(stage, amy) + balance(stage, joe));
    const missing = $derived((stage.databases[amy]?.initialTotal ?? sum) - sum);
    const unfinished = $derived(databases.some((node) => partAt(stage, node)?.outcome === 'open'));
    const lost = $derived(s.lost.map((message) => lostRow(message, `${message.kind.toUpperCase()} is lost`)));
    const dollars = (value: number): string => `${value < 0 ? '−' : ''}$${Math.abs(value)}`;
    const voteOf = (node: number): string =>
        decided?.yes.includes(node) ? 'yes' : decided?.no.includes(node) ? 'no' : '?';

    function status(part: ParticipantTxn | undefined): string {
        if (!part) return 'idle';
        if (part.outcome === 'open') return isInDoubt(part) ? 'locked, in doubt' : 'locked, not voted';
        return part.outcome === 'committed' ? 'committed' : 'aborted';
    }
</script>

{#snippet database(node: number)}
    {@const part = partAt(stage, node)}
    {@const by = part?.outcome === 'open' ? (part.changes[0]?.by ?? 0) : 0}
    {@const why = !isInDoubt(part) && 'This database is not in doubt.'}
    <NodeBox {node} hue={laneHue(node)}>
        <p class="balance">
            <b>{dollars(balance(stage, node))}</b>
            {#if by}<small>{by > 0 ? '+' : ''}{dollars(by)} pending</small>{/if}
        </p>
        <p class="status" class:committed={part?.outcome === 'committed'} class:doubt={isInDoubt(part)}>
            {status(part)}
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
    </NodeBox>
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
        {@render database(amy)}
        <NodeBox node={coordinator} hue={laneHue(coordinator)}>
            <p class="votes">
                <small>Votes</small>
                <span>Amy <b>{voteOf(amy)}</b></span>
                <span>Joe <b>{voteOf(joe)}</b></span>
            </p>
            <p class="status" class:committed={decided?.outcome === 'committed'}>
                {#if decided?.outcome === 'committed'}COMMIT is on disk
                {:else if decided?.why === Reason.NO_RECORD}presumes abort
                {:else if decided?.outcome === 'aborted'}decided to abort
                {:else}{stage.open.length > 0
                        ? 'waiting for votes'
                        : stage.latest
                          ? 'no decision on disk'
                          : 'idle'}{/if}
            </p>
            <div class="moves">
                <MoveButton move={pay} why={whyNoPayment(stage)} class="pri">Pay Joe ${amount}</MoveButton>
                <MoveButton
                    move={timeout(coordinator)}
                    why={stage.open.length === 0 && 'The coordinator is not waiting for anything.'}
                    >{stage.open.length > 0 && decided?.outcome === 'committed' ? 'Resend' : 'Time out'}</MoveButton
                >
            </div>
        </NodeBox>
        {@render database(joe)}
    </div>
    <Lanes nodes={[amy, coordinator, joe]} rows={[...lost, ...stage.rows].sort((a, b) => a.event - b.event)} />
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
        gap: 8px;
    }
    .balance,
    .votes,
    .moves {
        display: flex;
        flex-wrap: wrap;
        gap: 0 10px;
        align-items: center;
        min-height: 32px;
    }
    .balance b {
        font: 400 30px/1 var(--sans);
    }
    .status {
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
        margin-top: auto;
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
            height: 720px;
        }
        .total {
            min-height: 2lh; /* The buttons must not move when the sentence grows. */
        }
        .balance,
        .votes {
            align-content: start;
            min-height: 48px;
        }
        .status {
            padding: 2px 4px;
            font: 400 13px/1.4 var(--cond);
        }
        .moves > :global(.b) {
            flex-basis: 100%;
            font-family: var(--cond);
        }
    }
</style>
