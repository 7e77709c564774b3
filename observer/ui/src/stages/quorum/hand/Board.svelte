<!-- The writer and the reader on either side of three replicas, above the history of their requests. -->
<script lang="ts">
    import Envelope from '../../../hand/Envelope.svelte';
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import { nameOf } from '../../../hand/state';
    import type { Request } from '../quorum';
    import {
        hasSucceeded,
        isWaiting,
        latestAt,
        missedWrite,
        newerEarlierRead,
        newestOf,
        nextValue,
        rank,
        read,
        reader,
        readsOf,
        replicas,
        requestsOf,
        setR,
        setRepair,
        setW,
        timeout,
        write,
        writer,
        writesOf,
        type Register,
    } from './register';

    let { s }: BoardProps<Register> = $props();

    const { stage } = $derived(s);
    const overlap = $derived(stage.r + stage.w > replicas.length);
    const acknowledged = $derived(writesOf(stage).findLast(hasSucceeded));
    const history = $derived(requestsOf(stage).slice(1)); // The lab made the first write.
    const shownAt = (node: number): Request | undefined => history.find((one) => one === latestAt(stage, node));

    /** The replicas whose replies have counted toward the request's quorum. */
    const quorumOf = (request: Request | undefined): readonly number[] =>
        !request || request.finishedAt
            ? (request?.counted ?? [])
            : request.exchanges.filter((one) => one.replyReceivedAt > 0).map(({ node }) => node);

    function membership(node: number): string {
        const [inWrite, inRead] = [writer, reader].map((client) => {
            const request = shownAt(client);
            return request && hasSucceeded(request) && request.counted.includes(node);
        });
        if (inWrite && inRead) return 'both quorums';
        return inWrite ? 'write quorum' : inRead ? 'read quorum' : '';
    }

    function reply(request: Request, node: number): string {
        const values = request.exchanges.find((one) => one.node === node)?.values ?? [];
        return `${nameOf(s, node).slice(-1)}: ${request.write ? 'ack' : newestOf(stage, values)}`;
    }

    function outcome(request: Request): { text: string; tone: string } {
        if (!request.finishedAt)
            return {
                text:
                    !request.write && quorumOf(request).length >= request.needed ? 'waiting for its repair' : 'waiting',
                tone: '',
            };
        if (request.failed) return { text: 'failed', tone: 'bad' };
        if (request.write) return { text: 'acknowledged', tone: 'good' };
        const flaw = missedWrite(stage, request)
            ? ', stale'
            : newerEarlierRead(stage, request)
              ? ', went backward'
              : '';
        return { text: `returned ${request.values.join(' and ')}${flaw}`, tone: flaw ? 'bad' : 'good' };
    }

    const titleOf = (request: Request): string =>
        request.write ? `Write ${request.values.join()}` : `Read ${readsOf(stage).indexOf(request) + 1}`;
</script>

{#snippet client(node: number, letter: string, size: number, set: (size: number) => string)}
    {@const request = shownAt(node)}
    {@const waiting = isWaiting(stage, node)}
    <div class="client" class:reader={node === reader}>
        <NodeBox {node} hue={node === writer ? 'var(--k-data)' : 'var(--k-request)'}>
            <small>{node === writer ? 'Write' : 'Read'} quorum size</small>
            <div class="size" role="group" aria-label="{node === writer ? 'Write' : 'Read'} quorum">
                <b>{letter}</b>
                <span class="seg">
                    {#each replicas as n (n)}
                        <MoveButton move={set(n)} pressed={size === n} label="{letter} = {n}">{n}</MoveButton>
                    {/each}
                </span>
            </div>
            <MoveButton
                move={node === writer ? write : read}
                why={waiting && 'The last request is still waiting. Deliver its messages, or let it time out.'}
                class="pri">{node === writer ? `Write ${nextValue(s)}` : 'Read'}</MoveButton
            >
            <div class="slots" aria-label="Replies" role="group">
                {#each { length: request?.needed ?? size }, i (i)}
                    {@const from = quorumOf(request)[i]}
                    <span class:filled={from}>{request && from ? reply(request, from) : ''}</span>
                {/each}
            </div>
            <MoveButton
                move={timeout(node)}
                why={!waiting && 'No request is waiting.'}
                label="Time out at {nameOf(s, node)}">Time out</MoveButton
            >
            {#if node === reader}
                <MoveButton move={setRepair(!stage.repairs)}>Turn {stage.repairs ? 'off' : 'on'} read repair</MoveButton
                >
            {/if}
        </NodeBox>
    </div>
{/snippet}

{#snippet link(from: number, to: number)}
    <div
        class="link"
        class:reader={from === reader}
        class:counted={quorumOf(shownAt(from)).includes(to)}
        style:--row={to}
    >
        {#each s.held.filter((one) => one.from === from && one.to === to) as message (message.event)}<Envelope
                {message}
            />{/each}
    </div>
{/snippet}

<p class="rule">
    There are N = {replicas.length} replicas. <b>R + W {overlap ? '>' : '≤'} N,</b>
    {#if !overlap}so a read quorum can miss a write quorum.
    {:else if acknowledged && acknowledged.needed + stage.r <= replicas.length}
        but {acknowledged.values.join()} was written with W = {acknowledged.needed}, so a read can miss that quorum.
    {:else}so every read quorum overlaps every write quorum.{/if}
</p>
<div class="quorums">
    {@render client(writer, 'W', stage.w, setW)}
    {@render client(reader, 'R', stage.r, setR)}
    {#each replicas as node (node)}
        {@const value = stage.stored[node] ?? ''}
        {@render link(writer, node)}
        <div class="replica" style:--row={node}>
            <NodeBox {node}>
                <p class="value" class:old={rank(stage, [value]) < rank(stage, Object.values(stage.stored))}>{value}</p>
                <small class="member" class:both={membership(node) === 'both quorums'}>{membership(node)}</small>
            </NodeBox>
        </div>
        {@render link(reader, node)}
    {/each}
</div>
<ol aria-label="History">
    {#each history.toReversed() as request (request)}
        {@const { text, tone } = outcome(request)}
        <li class:reader={!request.write}>
            <b>{titleOf(request)}</b>
            <span class={tone}>{text}</span>
            <small
                >{quorumOf(request)
                    .map((node) => reply(request, node))
                    .join(', ')}</small
            >
        </li>
    {/each}
</ol>

<style>
    .rule {
        margin-bottom: 12px;
    }
    .quorums {
        display: grid;
        grid-template-columns: 190px minmax(0, 1fr) 160px minmax(0, 1fr) 190px;
        row-gap: 10px;
    }
    .link,
    li {
        --hue: var(--k-data);
    }
    .reader {
        --hue: var(--k-request);
    }
    .client {
        display: grid;
        grid-area: 1 / 1 / span 3;
    }
    .client.reader {
        grid-column: 5;
    }
    .replica {
        grid-area: var(--row) / 3;
        align-self: center;
    }
    .link {
        display: flex;
        flex-direction: column;
        grid-area: var(--row) / 2;
        gap: 3px;
        align-items: center;
        justify-content: center;
        background: linear-gradient(var(--line-2) 0 0) center / 100% 1px no-repeat;
        white-space: nowrap;
    }
    .link.reader {
        grid-column: 4;
    }
    .counted {
        background: linear-gradient(var(--hue) 0 0) center / 100% 5px no-repeat;
    }
    .value {
        overflow: hidden;
        font-size: 30px;
        line-height: 1.15;
        text-overflow: ellipsis;
    }
    .member {
        min-height: 1lh;
        font-family: var(--cond);
        white-space: nowrap;
    }
    .both {
        color: var(--brass);
        font-weight: 500;
    }
    .old {
        color: var(--ink-3);
    }
    .size,
    .slots {
        display: flex;
        gap: 4px;
        align-items: center;
    }
    .size b {
        width: 20px;
    }
    .seg,
    .seg > :global(.b),
    .slots span {
        flex: 1;
        min-width: 0;
    }
    .slots span {
        height: 34px;
        overflow: hidden;
        border: 1px dashed var(--edge);
        border-radius: 3px;
        font: 400 14px/32px var(--cond);
        text-align: center;
    }
    .slots .filled {
        border: 1px solid var(--hue);
        background: color-mix(in srgb, var(--hue) 14%, transparent);
    }
    ol {
        margin: 16px 0 0;
        padding: 0;
        list-style: none;
    }
    li {
        display: grid;
        grid-template-columns: 80px minmax(0, 1fr) minmax(0, 1fr);
        margin-bottom: 3px;
        padding: 4px 10px;
        border-left: 3px solid var(--hue);
        background: var(--bg-2);
    }
    .good {
        color: var(--ok);
    }
    .bad {
        color: var(--fault);
    }
    @container board (max-width: 800px) {
        .quorums {
            grid-template-columns: minmax(0, 1fr) 48px 48px minmax(0, 1fr);
        }
        .client {
            grid-area: 1 / 1 / auto / span 2;
            margin-right: 4px;
        }
        .client.reader {
            grid-column: 3 / span 2;
            margin: 0 0 0 4px;
        }
        .replica {
            grid-area: calc(var(--row) + 1) / 2 / auto / span 2;
        }
        .link {
            grid-area: calc(var(--row) + 1) / 1;
        }
    }
</style>
