<!-- Each consumer group with its state, its assignment, and its progress in each partition. -->
<script lang="ts">
    import { duration } from '../../model/format';
    import EventLink from '../../shell/EventLink.svelte';
    import { Group_State as State } from '../../wire/gen/kafka_pb';
    import { isIn, type Group, type Lane } from './groups';
    import { endOf, type Topics } from './topics';

    interface Props {
        state: Topics;
        nameOf: (node: number) => string;
        onjump: (event: number) => void;
        act?: ((line: string) => void) | undefined;
    }

    let { state: s, nameOf, onjump, act }: Props = $props();
    const states: Record<State, string> = {
        [State.EMPTY]: 'has no members',
        [State.PREPARING]: 'is waiting for its members to rejoin',
        [State.COMPLETING]: 'is waiting for its new assignment',
        [State.STABLE]: 'is stable',
        [State.DEAD]: 'has been deleted',
    };
    const assignmentOf = (g: Group): string =>
        g.readers
            .filter(isIn)
            .map((r) => `${r.client}: ${r.has.map((p) => `P${p.partition}`).join(', ') || 'no partitions'}`)
            .join(' · ');
    function lagOf({ topic, partition, next }: Lane): number {
        const p = s.partitions.find((one) => one.index === partition && one.topic === topic);
        return p && next >= 0 ? endOf(p) - next : 0;
    }
    const consumers = $derived(Object.entries(s.members).filter(([, m]) => m.role === 'consumer' && m.group !== ''));
    const isMember = (name: string, group: string): boolean =>
        s.groups.all.some((g) => g.name === group && g.readers.some((r) => r.client === name && isIn(r)));
</script>

{#each s.groups.all as g (g.name)}
    <h2>Group {g.name}</h2>
    <p>
        The group {states[g.state]}. It is in generation {g.generation}, and its coordinator is {nameOf(g.coordinator)}.
    </p>
    <p>{assignmentOf(g)}</p>
    <table>
        <thead>
            <tr>
                {#each ['partition', 'consumer', 'committed offset', 'not yet fetched', 'longest pause'] as title (title)}
                    <th scope="col">{title}</th>
                {/each}
            </tr>
        </thead>
        <tbody>
            {#each g.lanes as lane (`${lane.topic} ${lane.partition}`)}
                {@const longest = lane.stints.toSorted((a, b) => b.waited - a.waited)[0]}
                <tr>
                    <th scope="row">{lane.topic} {lane.partition}</th>
                    <td>{lane.stints.at(-1)?.client ?? 'none'}</td>
                    <td>
                        {lane.bookmark < 0 ? 'none' : lane.bookmark}
                        {#if lane.event}<EventLink id={lane.event} {onjump} />{/if}
                    </td>
                    <td>{lagOf(lane)}</td>
                    <td>
                        {#if longest?.waited}{duration(longest.waited)}
                            <EventLink id={longest.event} {onjump} />{:else}none{/if}
                    </td>
                </tr>
            {/each}
        </tbody>
    </table>
{/each}
{#if act && consumers.length > 0}
    <p class="row">
        {#each consumers as [node, m] (node)}
            {@const member = isMember(m.name, m.group)}
            <button
                class="b"
                type="button"
                disabled={m.life !== 'running'}
                onclick={() => act(`do n${node} ${member ? 'leave' : 'join'}`)}
                >Make {nameOf(Number(node))} {member ? 'leave' : 'join'}</button
            >
        {/each}
    </p>
{/if}
