<script lang="ts">
    import './raft.css';
    import type { StageProps } from '../stage';
    import Ballots from './Ballots.svelte';
    import LogMatrix from './LogMatrix.svelte';
    import type { Raft } from './raft';

    let { state: s, at, target, labelOf: nameOf, onjump, onpick }: StageProps<Raft> = $props();
</script>

<div class="raftstage">
    <section class="logs" aria-label="Logs and votes">
        <h2 class="ph3">Logs <span class="qq">aligned by index</span></h2>
        <div class="logs-and-votes">
            <LogMatrix state={s} {at} {target} {nameOf} {onjump} {onpick} />
            <div><Ballots state={s} {nameOf} {onjump} /></div>
        </div>
    </section>
</div>
