<!-- The gossip lab's picture. It shows either how an update spreads or the membership records of a SWIM cluster. -->
<script module lang="ts">
    import type { LiveView } from '../../../walk/picture';

    import { clamp } from '../../shared/geometry';
    import { crowdLimit, crowdMinHeight, rowCount } from '../../shared/oval';
    import { memberList, type Gossip } from '../gossip';
    import { membershipLabels } from './news';

    export const parts = [
        // These parts select updates. The chart plots all selected updates, and the ring of nodes shows only the last
        // one.
        ...['update1', 'update2', 'update3'],
        'newest', // Selects the most recent update, however many the reader has published.
        'trials', // Compares this run's rounds with those of many simulated runs.
        'reach', // Counts messages instead of rounds, and makes 'trials' compare the number of informed nodes.
        ...['chart', 'counts', 'alone', 'cost', 'scale', 'stale'],
        'latest', // Shows the most recent update or membership change.
        'direct', // Draws an arrow from the source to every node until just after the update is published.
        ...['round', 'legend', 'source', 'duplicate', 'lost', 'message'], // Places that a caption can point at.
        ...['members', 'incarnation', 'own', 'seat'], // Members.svelte draws these parts.
        ...['n1', 'n2', 'n3', 'n4', 'n5', 'n6'], // These parts select the member whose status is shown.
    ];

    export const liveView: LiveView<Gossip> = {
        parts: (s, width) => (memberList(s).length <= crowdLimit(width) ? ['latest'] : undefined),
        describe(s, node) {
            const member = s.nodes[node];
            if (!member) return '';
            const informed = (s.rumors.at(-1)?.deliveries[node]?.at ?? -1) >= member.startedAt;
            return [membershipLabels(member)[0], informed && 'has the update'].filter(Boolean).join(', ');
        },
        minHeight: (s) => clamp(180, 40 + 32 * rowCount(memberList(s).length), crowdMinHeight),
        labelsProcesses: true,
    };
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import Cost from './Cost.svelte';
    import Latest from './Latest.svelte';
    import Members from './Members.svelte';
    import Spread from './Spread.svelte';

    const props: PictureProps<Gossip> = $props();
    // After the learner's own fault or repair, the news is about membership instead of an update. The sandbox
    // detects failures only on a network without losses.
    const followsFault = $derived(
        props.sandbox?.dials.loss === '0' && !props.attempt?.value && !!props.action?.nodes.length,
    );
    const View = $derived(
        followsFault
            ? Latest
            : (Object.entries({ latest: Latest, members: Members, cost: Cost }).find(([part]) =>
                  props.show.has(part),
              )?.[1] ?? Spread),
    );
</script>

<svg class="picture gossip" width={props.width} height={props.height} aria-hidden="true"><View {...props} /></svg>
