<script lang="ts">
    import EventLink from '../../shell/EventLink.svelte';
    import type { StageProps } from '../stage';
    import type { Election } from './election';

    let { state: s, nameOf, onjump }: StageProps<Election> = $props();
</script>

<ul>
    {#each Object.values(s.votes) as vote (vote.node)}
        <li>
            {nameOf(vote.node)} voted for {nameOf(vote.candidate)} in term {vote.term}
            <EventLink id={vote.event} {onjump} />
        </li>
    {/each}
</ul>
