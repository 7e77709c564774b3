<!-- The walkthrough's picture: the spread of an update, or the membership records of a SWIM cluster. -->
<script module lang="ts">
    export const parts = [
        ...['update1', 'update2', 'update3'], // the ring shows the last of these, and the chart shows them all
        ...['chart', 'counts', 'alone', 'cost', 'scale', 'stale'],
        'direct', // arrows from the source to every node, until the first round starts
        ...['round', 'legend', 'source', 'duplicate', 'message'], // named only to place a marker
        ...['members', 'incarnation', 'own', 'seat'], // see Members.svelte
        ...['n1', 'n2', 'n3', 'n4', 'n5', 'n6'], // the member whose records are shown
    ];
</script>

<script lang="ts">
    import type { PictureProps } from '../../../walk/picture';
    import type { Gossip } from '../gossip';
    import Cost from './Cost.svelte';
    import Members from './Members.svelte';
    import Spread from './Spread.svelte';

    const props: PictureProps<Gossip> = $props();
    const View = $derived(props.show.has('members') ? Members : props.show.has('cost') ? Cost : Spread);
</script>

<svg class="picture gossip" width={props.width} height={props.height} aria-hidden="true"><View {...props} /></svg>
