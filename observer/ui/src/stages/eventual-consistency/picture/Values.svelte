<!-- Draws the live view, with each replica's value for the most recently used key and the updates that are in
     flight. -->
<script lang="ts">
    import Disc from '../../../walk/Disc.svelte';
    import { processLabel, travelTime, type ClusterState } from '../../shared/cluster';
    import { clamp, lineBetweenDiscs, isNarrow } from '../../shared/geometry';

    import Mesh from '../../shared/Mesh.svelte';
    import Message from '../../shared/Message.svelte';
    import { layoutOval, rowCount } from '../../shared/oval';
    import SideLabel from '../../shared/SideLabel.svelte';
    import { updatesInFlight, dataType, flightProgress } from '../state-grid';
    import type { Eventual } from '../eventual';
    import { responseNote } from '../response-notes';
    import { convergenceNote, currentKey, stateLabel, valueLabel } from './labels';

    interface Props {
        state: Eventual;
        at: number;
        width: number;
        height: number;
        cluster: ClusterState;
        nameOf: (node: number) => string;
    }

    let { state: s, at, width, height, cluster, nameOf }: Props = $props();
    const top = 30;
    const narrow = $derived(isNarrow(width));
    const key = $derived(currentKey(s));
    const status = $derived(convergenceNote(s, key));
    const r = $derived(clamp(16, (height - top) / rowCount(s.members.length) / 3, narrow ? 22 : 38));
    const center = $derived({ x: width / 2, y: (height + top) / 2 });
    const places = $derived(layoutOval(s.members, center, Math.min(200, width * 0.17), (height - top) / 2 - r - 12));
</script>

<text class={status.tone} x={center.x} y="18" font-size={narrow ? 13 : 16} text-anchor="middle">
    {key ? status.text : 'Nothing has been written yet.'}
</text>
<Mesh {places} radius={r} {cluster} />
{#each updatesInFlight(s, key, at) as flight, i (i)}
    {@const line = lineBetweenDiscs(places.get(flight.from) ?? center, r + 3, places.get(flight.to) ?? center, r + 3)}
    {@const usual = travelTime(cluster, flight.from, flight.to) || s.latency}
    <Message
        {...line}
        progress={flightProgress({ ...s, latency: usual }, flight, at)}
        label={narrow ? '' : flight.fullState ? 'anti-entropy' : 'update'}
        color="var(--k-data)"
    />
{/each}
{#each places as [node, place] (node)}
    {@const fault = processLabel(s.processes[node])}
    {@const detail = responseNote(s, key, dataType(s, key), node, at, nameOf)?.text ?? stateLabel(s, key, node, nameOf)}
    <Disc x={place.x} y={place.y} {r} {node} name={nameOf(node)} life={s.processes[node]?.life} />
    <SideLabel
        {place}
        gap={r + (narrow ? 6 : 16)}
        {width}
        font={narrow ? 14 : 19}
        lines={fault ? [[fault]] : [[valueLabel(s, key, node)], [detail, '']]}
        tone={fault ? 'fault' : 'strong'}
    />
{/each}
