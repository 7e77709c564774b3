<!-- Three replicas in a triangle whose links can be cut, beside the history of their requests and messages. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import { laneHue, type Row } from '../../../hand/lanes';
    import Lanes from '../../../hand/Lanes.svelte';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import { nameOf, whyUnavailable } from '../../../hand/state';
    import { isCut } from '../../shared/links';
    import {
        agree,
        cut,
        discardedWrites,
        heal,
        isConsistent,
        isStale,
        links,
        nextValue,
        read,
        replicas,
        resend,
        restartAs,
        timeout,
        valueAt,
        waitingAt,
        write,
        writesOf,
        type Operation,
        type Operations,
    } from './operations';

    let { s }: BoardProps<Operations> = $props();

    // The centers of the replicas, in percent of the triangle's box.
    const corners: Record<number, [number, number]> = { 1: [17, 80], 2: [50, 18], 3: [83, 80] };
    const { stage } = $derived(s);
    const discarded = $derived(discardedWrites(stage));
    // A CP read could miss a write that AP has left on only one replica.
    const whyFixedMode = $derived(
        replicas.map((node) => whyUnavailable(s, node)).find(Boolean) ??
            (!agree(stage) && 'The replicas must agree first. Heal the links and press Resend, or start over.'),
    );

    const requests = $derived(stage.operations.slice(1)); // The lab made the first write.
    const inThisMode = $derived(
        requests.slice(requests.findLastIndex((one) => one.consistent !== isConsistent(stage)) + 1),
    );
    const staleRead = $derived(inThisMode.findLast((one) => !one.write && isStale(stage, one)));
    const refusal = $derived(inThisMode.findLast((one) => one.refused));

    function responseTo(one: Operation): { text: string; tone?: 'good' | 'bad' } {
        if (!one.ended) return { text: 'waiting' };
        if (one.failed) return { text: one.refused ? 'error' : 'no response', tone: 'bad' };
        if (discarded.includes(one)) return { text: 'OK, then lost', tone: 'bad' };
        if (one.write) return { text: 'OK', tone: 'good' };
        return isStale(stage, one)
            ? { text: `“${one.value}”, stale`, tone: 'bad' }
            : { text: `“${one.value}”`, tone: 'good' };
    }

    function rowsOf(one: Operation): Row[] {
        const { began, ended, node, value, write, failed, refused, consistent } = one;
        const title = write ? `write “${value}”` : 'read';
        const { text: response, tone } = responseTo(one);
        if (discarded.includes(one)) return [{ event: began, node, title, detail: response, tone: 'discarded' }];
        if (!consistent || !ended || (failed && !refused))
            return [{ event: began, node, title, detail: response, tone }];
        return [
            { event: began, node, title },
            { event: ended, node, title: response, tone },
        ];
    }

    const rows = $derived(
        [...stage.operations.flatMap(rowsOf), ...stage.messages]
            .filter(({ event }) => event > (s.commands[0]?.event ?? Infinity))
            .sort((a, b) => a.event - b.event),
    );
</script>

<div class="cap">
    <div class="network">
        <div class="mode" role="group" aria-label="Mode">
            <small>Restart as</small>
            <span class="seg">
                <MoveButton
                    move={restartAs('always')}
                    pressed={!isConsistent(stage)}
                    why={isConsistent(stage) && whyFixedMode}>AP: always answer</MoveButton
                >
                <MoveButton
                    move={restartAs('sure')}
                    pressed={isConsistent(stage)}
                    why={!isConsistent(stage) && whyFixedMode}>CP: need a quorum</MoveButton
                >
            </span>
        </div>
        <div class="triangle">
            <svg aria-hidden="true">
                {#each links as [a, b] (`${a} ${b}`)}
                    {@const [[x1, y1], [x2, y2]] = [corners[a] ?? [], corners[b] ?? []]}
                    <line x1="{x1}%" y1="{y1}%" x2="{x2}%" y2="{y2}%" class:cut={isCut(stage.cuts, a, b)} />
                {/each}
            </svg>
            {#each replicas as node (node)}
                {@const waits = waitingAt(stage, node) !== undefined}
                {@const why = waits && 'This replica is still waiting for a quorum.'}
                {@const request = inThisMode.findLast((one) => one.node === node)}
                {@const response = request && responseTo(request)}
                {@const order = writesOf(stage).findLastIndex(({ value }) => value === valueAt(stage, node))}
                <div class="replica at{node}">
                    <NodeBox {node} hue={laneHue(node)}>
                        <p class="value">
                            “{valueAt(stage, node)}” {#if order > 0}<small>write {order}</small>{/if}
                        </p>
                        <p class={['response', response?.tone]}>
                            {#if request}{request.write ? 'Write' : 'Read'}: <b>{response?.text}</b>{:else}No request
                                yet{/if}
                        </p>
                        <div class="moves">
                            <MoveButton
                                move={write(node)}
                                {why}
                                class="pri"
                                label="Write {nextValue(s)} at {nameOf(s, node)}">Write</MoveButton
                            >
                            <MoveButton move={read(node)} {why} label="Read at {nameOf(s, node)}">Read</MoveButton>
                            <MoveButton
                                move={waits ? timeout(node) : resend(node)}
                                class={waits ? 'danger' : ''}
                                label="{waits ? 'Time out' : 'Resend'} at {nameOf(s, node)}"
                                >{waits ? 'Time out' : 'Resend'}</MoveButton
                            >
                        </div>
                    </NodeBox>
                </div>
            {/each}
            {#each links as [a, b] (`${a} ${b}`)}
                {@const isDown = isCut(stage.cuts, a, b)}
                {@const [[x1 = 0, y1 = 0], [x2 = 0, y2 = 0]] = [corners[a] ?? [], corners[b] ?? []]}
                <span class="switch" style:left="{(x1 + x2) / 2}%" style:top="{(y1 + y2) / 2}%">
                    <MoveButton
                        move={isDown ? heal(a, b) : cut(a, b)}
                        class={isDown ? 'danger' : ''}
                        label="{isDown ? 'Heal' : 'Cut'} the link between replicas {a} and {b}"
                        >{isDown ? 'Heal' : 'Cut'}</MoveButton
                    >
                </span>
            {/each}
        </div>
        <div class="verdicts">
            <p class:bad={staleRead}>
                <b>Consistency{staleRead ? ' is violated' : ''}</b>
                {staleRead
                    ? `Replica ${staleRead.node} returned a stale value.`
                    : 'No read has been stale in this mode.'}
            </p>
            <p class:bad={refusal}>
                <b>Availability{refusal ? ' is violated' : ''}</b>
                {refusal ? `Replica ${refusal.node} returned an error.` : 'No request has been refused in this mode.'}
            </p>
        </div>
    </div>
    <div class="history">
        <header>
            {#each replicas as node (node)}<h2 style:color={laneHue(node)}>Replica {node}</h2>{/each}
        </header>
        <Lanes nodes={replicas} {rows} />
    </div>
</div>

<style>
    .cap {
        display: grid;
        grid-template: 100% / minmax(0, 4fr) minmax(0, 3fr);
        gap: 28px;
        height: 100%;
    }
    .mode {
        display: flex;
        flex-wrap: wrap;
        gap: 4px 10px;
        align-items: center;
    }
    .triangle {
        position: relative;
        height: 470px;
        margin-top: 16px;
    }
    svg,
    .replica,
    .switch {
        position: absolute;
    }
    svg {
        width: 100%;
        height: 100%;
    }
    line {
        stroke: var(--edge);
        stroke-width: 3;
    }
    .cut {
        stroke: var(--fault);
        stroke-dasharray: 3 9;
    }
    .replica {
        bottom: 0;
        width: 40%;
    }
    /* The links already show the partition, and its label would make the box cover their buttons. */
    .replica :global(section:not(.stopped) header small) {
        display: none;
    }
    .replica :global(header) {
        justify-content: space-between;
    }
    .at2 {
        inset: 0 auto auto 30%;
    }
    .at3 {
        right: 0;
    }
    .switch {
        border-radius: 3px;
        background: var(--bg-1);
        translate: -50% -50%;
    }
    .value {
        overflow: hidden;
        font-size: 26px;
        line-height: 1.2;
        text-overflow: ellipsis;
        white-space: nowrap;
    }
    .response,
    .verdicts p {
        padding: 2px 8px;
        border-radius: 3px;
        background: var(--bg-3);
    }
    .verdicts {
        display: grid;
        grid-template-columns: 1fr 1fr;
        gap: 8px;
        margin-top: 16px;
    }
    .verdicts b {
        display: block;
        font-size: 18px;
    }
    .good b {
        color: var(--ok);
    }
    p.bad {
        background: var(--fault-bg);
        color: var(--fault);
    }
    .moves {
        display: flex;
        flex-wrap: wrap;
        gap: 4px;
    }
    .moves > :global(.b) {
        flex: 1 1 40%;
        padding: 0 4px;
    }
    .history {
        display: flex;
        flex-direction: column;
    }
    header {
        display: grid;
        grid-template-columns: repeat(3, 1fr);
        gap: 8px;
    }
    @container board (max-width: 780px) {
        .cap {
            display: block;
            height: auto;
        }
        .triangle {
            height: 540px;
        }
        .value {
            font-size: 18px;
        }
        .response {
            padding: 2px 4px;
            font: 400 13px/1.4 var(--cond);
        }
        .history {
            height: 320px;
            margin-top: 16px;
        }
    }
</style>
