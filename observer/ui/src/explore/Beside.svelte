<!-- The run that a fork has its past from: the same stage, and its timeline, where the needle of the fork is. -->
<script lang="ts">
    import { onMount, untrack } from 'svelte';
    import LivePicture from '../live/actions/LivePicture.svelte';
    import { instant } from '../model/format';
    import type { Session } from '../model/session.svelte';
    import type { Inspection } from './inspection.svelte';
    import { animate } from '../shell/frames.svelte';
    import { Paper } from '../timeline/paper';
    import Timeline from '../timeline/Timeline.svelte';
    import type { Looking } from '../timeline/view.svelte';
    import { Staged } from '../stages/staged.svelte';

    let { session, looking, upright, stage, parts, target, inspection, onpick }: {
        session: Session; looking: Looking; upright: boolean; stage: string; parts: { at: number; event: number };
        target: number; inspection: Inspection; onpick: (node: number) => void;
    } = $props();
    const staged = new Staged(untrack(() => session));
    const paper = new Paper(wish => session.look(wish), () => lanes);
    const pane = { session: untrack(() => session), paper, staged };
    const onselect = (ordinal: number): void => void inspection.select(ordinal, pane);
    const lanes = $derived(session.lanes);
    /* The fork may get ahead of the original, whose picture must not go on as if its nodes had fallen silent. */
    const stopped = $derived(session.recorded || session.ended ? 'ended' : session.status?.pace === 0 || session.status?.still ? 'frozen' : '');
    const at = $derived(Math.min(looking.at, stopped ? Number(session.status?.nowNs ?? Infinity) : session.clock.now(performance.now())));
    const state = $derived(staged.at(at, false));
    const nothing = new Set<string>();

    onMount(() => {
        paper.forget(session.recorded);
        void staged.begin(stage).then(from => {
            if (!session.recorded) staged.follow(from);
            if (staged.showsSuspicions) session.followIncidents();
        });
    });
    animate({ tick: ms => staged.tick(ms), isMoving: () => staged.isBehind });
</script>

<section class="stage panel other" aria-label={`Stage of the original run, ${session.run?.name ?? ''}`}>
    <h2 class="which">Original <span class="qq">{session.run?.name}</span>{#if stopped && session.status && looking.at >= Number(session.status.nowNs)}<span class="brass">{' '}{stopped} at {instant(at)} s</span>{/if}</h2>
    {#if staged.view && state !== undefined}
        {@const View = staged.view}
        {#if staged.liveView?.aboveDetails}
            <div class="above-details"><LivePicture {session} {staged} {at} live={false} controls={[]} readOnly {target} {onpick} onjump={onselect} /></div>
        {/if}
        <View {state} {at} live={false} {target} suspicions={session.incidents?.suspicions} nameOf={n => session.nameOf(n)} labelOf={n => session.nameOf(n)} onjump={onselect} {onpick} />
    {/if}
</section>
<div class="timebox other">
    <Timeline {session} {looking} {paper} {lanes} held={nothing} {upright} {parts} title={`Original: ${session.run?.name ?? ''}`}
        curveName={staged.curves?.name ?? ''} curveTurn={staged.turn} curvesAt={times => staged.curvesAt(times)} {onselect} />
</div>
