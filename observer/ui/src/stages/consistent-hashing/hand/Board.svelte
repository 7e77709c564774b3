<!-- The keys and their owners, beside the servers that can join or leave. -->
<script lang="ts">
    import type { BoardProps } from '../../../hand/hand';
    import MoveButton from '../../../hand/MoveButton.svelte';
    import NodeBox from '../../../hand/NodeBox.svelte';
    import { isRunning } from '../../../hand/state';
    import { many } from '../../../model/format';
    import { ringMembers, type Hashing } from '../hashing';
    import { listKeys } from '../keys';
    import {
        hueOf,
        join,
        leave,
        letterOf,
        ownerOf,
        pointsOf,
        read,
        resizeOf,
        useModulo,
        useRing,
        wantedKey,
    } from './migration';
    import Placement from './Placement.svelte';

    let { s }: BoardProps<Hashing> = $props();

    const c = $derived(s.stage.clusters[0]);
    const keys = $derived(c ? listKeys(c.keys) : []);
    const names = $derived(keys.map(({ name }) => name).sort(new Intl.Collator('en', { numeric: true }).compare));
    let chosen = $state('user:1');
    const change = $derived(resizeOf(s));
    const down = $derived(c?.members.find((node) => !isRunning(s, node)));
    const blocked = $derived(
        down !== undefined &&
            `This cluster needs every server to move keys, so bring server ${letterOf(down)} back first.`,
    );
    // The state after each of the latest joins and departures.
    const outcomes = $derived(
        s.commands
            .flatMap(({ line }, i) => (/ (join|leave)$/.test(line) ? [s.commands[i + 1]?.before ?? s] : []))
            .slice(-5),
    );
    const loads = $derived(c?.members.map((node) => keys.filter((key) => ownerOf(key) === node).length) ?? []);
    const percent = (count: number): string => `${(count / Math.max(1, keys.length / 2, ...loads)) * 100}%`;
    const placements = [
        { points: 0, label: 'Hash mod N', move: useModulo },
        { points: 1, label: 'Hash ring', move: useRing(1) },
        { points: 4, label: '4 virtual nodes', move: useRing(4) },
        { points: 100, label: '100 virtual nodes', move: useRing(100) },
    ];
</script>

{#if c}
    <div class="sharding">
        <div class="where">
            <span class="seg" role="group" aria-label="Placement">
                {#each placements as { points, label, move } (points)}
                    {@const pressed = points === pointsOf(s)}
                    <MoveButton {move} why={!pressed && blocked} {pressed}>{label}</MoveButton>
                {/each}
            </span>
            <Placement {s} {c} />
            <p>
                <MoveButton move={read(wantedKey)}>Read {wantedKey}</MoveButton>
                <select class="b" aria-label="Another key" bind:value={chosen}>
                    {#each names as name (name)}<option>{name}</option>{/each}
                </select>
                <MoveButton move={read(chosen)} label="Read the selected key">Read</MoveButton>
                <small class:blocked
                    >{blocked ||
                        (change
                            ? `The solid keys have just moved.${pointsOf(s) ? '' : ' Their color shows where they came from.'}`
                            : 'Click a dot to read its key. The mark on each bar shows an even share.')}</small
                >
            </p>
        </div>
        <div class="hosts">
            {#each c.members as node, i (node)}
                {@const isMember = ringMembers(c).includes(node)}
                {@const held = loads[i] ?? 0}
                {@const gained = change?.moves.filter(({ to }) => to === node).length ?? 0}
                {@const isLast = isMember && ringMembers(c).length === 1}
                <NodeBox
                    {node}
                    hue={isMember ? hueOf(node) : undefined}
                    note={isMember ? `${many(held, 'key')}${gained ? `, ${gained} new` : ''}` : 'not a member'}
                >
                    <div class="share">
                        <span
                            ><i style:width={percent(held - gained)} style:opacity={change ? 0.4 : 1}></i><i
                                style:width={percent(gained)}
                            ></i>{#if isMember}<b style:left={percent(keys.length / ringMembers(c).length)}
                                ></b>{/if}</span
                        >
                        <MoveButton
                            move={isMember ? leave(node) : join(node)}
                            label="{isMember ? 'Remove' : 'Add'} server {letterOf(node)}"
                            why={blocked || (isLast && 'The last server cannot leave.')}
                            >{isMember ? 'Remove' : 'Add'}</MoveButton
                        >
                    </div>
                </NodeBox>
            {/each}
            {#if outcomes.length > 0}
                <table>
                    <thead><tr><th>Change</th><th>Placement</th><th>Keys moved</th></tr></thead>
                    <tbody>
                        {#each outcomes as after, i (i)}
                            {@const m = resizeOf(after)}
                            {#if m}<tr
                                    ><td>{m.joined ? 'Add' : 'Remove'} {letterOf(m.joined ?? m.left ?? 0)}</td>
                                    <td>{placements.find(({ points }) => points === pointsOf(after))?.label}</td><td
                                        >{m.moves.length}</td
                                    ></tr
                                >{/if}
                        {/each}
                    </tbody>
                </table>
            {/if}
        </div>
    </div>
{/if}

<style>
    .sharding {
        display: grid;
        grid-template-columns: minmax(0, 1fr) 310px;
        gap: 24px;
    }
    .where p,
    .seg {
        display: flex;
    }
    .where p {
        flex-wrap: wrap;
        gap: 10px;
        align-items: center;
    }
    .where small {
        flex: 1 240px;
    }
    .blocked {
        color: var(--fault);
    }
    th,
    td {
        padding: 2px 0;
        font-size: 14px;
        text-align: left;
    }
    .hosts {
        display: grid;
        gap: 8px;
        align-content: start;
    }
    .seg > :global(.b) {
        flex: auto;
        white-space: normal;
    }
    .share {
        display: grid;
        grid-template-columns: 1fr 80px;
        gap: 10px;
        align-items: center;
    }
    .share b {
        position: absolute;
        inset-block: -3px;
        border-left: 2px solid var(--ink);
    }
    .share span {
        position: relative;
        display: flex;
        background: var(--term-a);
    }
    .share i {
        height: 12px;
        background: var(--hue);
    }
    @container board (max-width: 720px) {
        .sharding {
            grid-template-columns: minmax(0, 1fr);
            gap: 12px;
        }
    }
</style>
