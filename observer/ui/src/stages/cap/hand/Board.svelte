<!-- Three replicas in a triangle whose links can be cut, beside the history of their requests and messages. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import { faultRows, inOrder, laneHue, type Row } from '../../../hand/lanes';
    import Lanes from '../../../hand/Lanes.svelte';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import Reason from '../../../hand/Reason.svelte';
    import { nameOf } from '../../../hand/state';
    import { isCut } from '../../shared/links';
    import Comparison from './Comparison.svelte';
    import {
        cut,
        discardedWrites,
        heal,
        isConsistent,
        links,
        nextValue,
        read,
        replicas,
        resend,
        responseTo,
        restartAs,
        setsMode,
        timeout,
        valueAt,
        waitingAt,
        write,
        writesOf,
        type Operation,
        type Operations,
    } from './operations';

    let { s, seen }: BoardProps<Operations> = $props();

    // The centers of the replicas, in percent of the triangle's box.
    const corners: Record<number, [number, number]> = { 1: [17, 80], 2: [50, 18], 3: [83, 80] };
    const { stage } = $derived(seen);
    const discarded = $derived(discardedWrites(stage));

    function rowsOf(one: Operation): Row[] {
        const { began, ended, node, value, write, failed, refused, consistent } = one;
        const title = write ? `write “${value}”` : 'read';
        const { text: response, tone } = responseTo(stage, one);
        if (discarded.includes(one)) return [{ event: began, node, title, detail: response, tone: 'discarded' }];
        if (!consistent || !ended || (failed && !refused))
            return [{ event: began, node, title, detail: response, tone }];
        return [
            { event: began, node, title },
            { event: ended, node, title: response, tone },
        ];
    }

    /** A change of mode gets one row instead of three restarts. */
    const commandRows = $derived(
        seen.commands.flatMap((command, i, all): Row[] => {
            if (setsMode(command)) return [{ event: command.event, node: 0, title: 'The mode changes' }];
            return all.slice(i - 1, i).some(setsMode) ? [] : faultRows(command);
        }),
    );
    const rows = $derived(
        inOrder([...stage.operations.flatMap(rowsOf), ...stage.messages, ...commandRows]).filter(
            ({ event }) => event >= (s.commands[0]?.event ?? Infinity),
        ),
    );
</script>

<div class="cap">
    <div class="network">
        <div class="mode" role="group" aria-label="Mode">
            <small>Heal and restart as</small>
            <span class="seg">
                <MoveButton move={restartAs('always')} pressed={!isConsistent(stage)}>AP: always answer</MoveButton>
                <MoveButton move={restartAs('sure')} pressed={isConsistent(stage)}>CP: need a quorum</MoveButton>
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
                {@const waits = waitingAt(s.stage, node) !== undefined}
                {@const why = waits && 'This replica is still waiting for a quorum.'}
                {@const lost = discarded.findLast(({ storedAt }) => storedAt.includes(node))}
                {@const previous = writesOf(stage)
                    .filter(({ storedAt }) => storedAt.includes(node))
                    .at(-2)}
                {@const order = writesOf(stage).findLastIndex(({ value }) => value === valueAt(stage, node))}
                <div class="replica at{node}">
                    <NodeBox {node} hue={laneHue(node)}>
                        <p class="value">
                            “{valueAt(stage, node)}” {#if lost && lost === previous}<small class="erased"
                                    >{lost.value}</small
                                >{:else if order > 0}<small>write {order}</small>{/if}
                        </p>
                        <div class="moves">
                            <MoveButton
                                move={write(node)}
                                {why}
                                class="pri"
                                label="Write {nextValue(s)} at {nameOf(s, node)}">Write</MoveButton
                            >
                            <MoveButton move={read(node)} {why} label="Read at {nameOf(s, node)}">Read</MoveButton>
                            <MoveButton move={resend(node)} label="Resend at {nameOf(s, node)}">Resend</MoveButton>
                            <MoveButton
                                move={timeout(node)}
                                why={!waits && 'No request is waiting at this replica.'}
                                class="danger"
                                label="Time out at {nameOf(s, node)}">Time out</MoveButton
                            >
                        </div>
                        <Reason at="n{node}" lines={3} />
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
    </div>
    <div class="history">
        <Comparison {s} {seen} />
        <header>
            {#each replicas as node (node)}<h2 style:color={laneHue(node)}>Replica {node}</h2>{/each}
        </header>
        <Lanes nodes={replicas} {rows} />
    </div>
</div>

<style>
    .cap {
        display: grid;
        grid-template: 100% / minmax(0, 8fr) minmax(0, 5fr);
        gap: 20px;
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
        height: 570px;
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
        top: 61%;
        width: 39%;
    }
    /* The links already show the partition, and its label would make the box cover their buttons. */
    .replica :global(section:not(.stopped) header small) {
        display: none;
    }
    .replica :global(header) {
        justify-content: space-between;
    }
    .at2 {
        inset: 0 auto auto 30.5%;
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
    .erased {
        padding: 0 4px;
        border-radius: 3px;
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
            height: 520px;
        }
        .value {
            font-size: 18px;
        }
        .history {
            height: 480px;
            margin-top: 16px;
        }
    }
</style>
