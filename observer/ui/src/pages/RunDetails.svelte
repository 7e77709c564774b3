<!-- The Details view of a run: its stage, its controls, the full timeline and the inspector. -->
<script lang="ts">
    import { untrack, type Snippet } from 'svelte';
    import { MediaQuery } from 'svelte/reactivity';
    import type { Session } from '../model/session.svelte';
    import type { Control } from '../wire/gen/lab_pb';
    import type { RunInfo } from '../wire/gen/recording_pb';
    import type { Fold } from '../model/fold';
    import { heldKey, type Holding } from '../model/held';
    import { cutLines, type Pair } from '../model/cutting';
    import { labelOf } from '../model/roles';
    import { fillControl } from '../live/requests';
    import { leftOff } from '../model/library';
    import { ledTo } from '../timeline/scene';
    import type { Looking } from '../timeline/view.svelte';
    import { keys } from '../shell/keys.svelte';
    import Icon from '../shell/Icon.svelte';
    import { isIsolated } from '../stages/shared/cluster';
    import type { Staged } from '../stages/staged.svelte';
    import Beside from '../explore/Beside.svelte';
    import { headingOf } from '../path/items';
    import Controls from '../shell/Controls.svelte';
    import ForkNotice from '../shell/ForkNotice.svelte';
    import Inspector from '../explore/Inspector.svelte';
    import LivePicture from '../live/actions/LivePicture.svelte';
    import PhoneDock from '../explore/PhoneDock.svelte';
    import Stepping from '../explore/Stepping.svelte';
    import Timeline from '../timeline/Timeline.svelte';
    import type { Inspection } from '../explore/inspection.svelte';
    import { typed } from '../platform/typed.svelte';

    interface Props {
        session: Session;
        run: RunInfo;
        other: Session | undefined; // The run that this one was forked from.
        looking: Looking;
        inspection: Inspection;
        staged: Staged;
        stageName: string;
        steps: Fold<Holding>;
        controls: Control[];
        settings: Record<string, string>;
        target: number;
        typing: boolean;
        phone: boolean;
        hasPanel: boolean;
        rail: Snippet<[RunInfo]>;
        overlay: Snippet;
        future: ((acts: readonly string[], from: number, to: number) => Promise<unknown>) | undefined;
        onfork: (() => void) | undefined;
        onjump: (event: number) => void;
        onpick: (node: number) => void;
        oncopy: (line: string) => void;
    }
    let {
        session,
        run,
        other,
        looking,
        inspection,
        staged,
        stageName,
        steps,
        controls,
        settings,
        target = $bindable(),
        typing = $bindable(),
        phone,
        hasPanel,
        rail,
        overlay,
        future,
        onfork,
        onjump,
        onpick,
        oncopy,
    }: Props = $props();

    const nodes = $derived(session.status?.nodes ?? []);
    const singleColumn = new MediaQuery('max-width: 899px');
    const cuttable = $derived(session.testsProgram ? nodes.slice(0, -2) : nodes); // Partitions spare a program's clients and services.
    const lanes = $derived(session.lanes);
    const foldedAt = $derived(staged.instantShown(looking.at, looking.live && !looking.recorded));
    const folded = $derived(staged.at(looking.at, looking.live && !looking.recorded));
    const holdingHere = $derived.by(() => {
        void staged.turn;
        return looking.live ? steps.live : steps.at(looking.at);
    });
    const holdingNow = $derived((void staged.turn, steps.live));
    const heldMessages = $derived(holdingHere.messages);
    const heldHere = $derived(new Set(heldMessages.map((m) => heldKey(m.send, m.to))));
    const { pane } = $derived(inspection);
    const leads = $derived(
        pane.session.selected ? ledTo(inspection.scene(pane), pane.session.selected.happening.ordinal) : [],
    );
    const probe = $derived(
        session.recorded || session.lab?.task?.kind === 'tune'
            ? undefined
            : (line: string): void => void session.act(line),
    );
    const isolated = $derived(
        nodes
            .map((n) => n.node)
            .filter((node) => isIsolated(staged.clusterAt(looking.at, looking.live && !looking.recorded), node)),
    );
    const parted = $derived(Number((session.resumedFork ?? session.status)?.parted ?? 0n));
    const forked = $derived((session.resumedFork?.run ?? session.run)?.forked);
    const parts = $derived(forked && { at: Number(forked.atNs), event: parted });

    $effect(() => {
        if (session.run && staged.showsSuspicions && !session.incidents) untrack(() => session.followIncidents());
    });

    function cut(pairs: Pair[]): void {
        for (const line of cutLines(
            pairs.filter(([, higher]) => !session.testsProgram || higher <= cuttable.length),
            (n) => session.nameOf(n),
        ))
            void session.act(line);
    }
    function pressed(event: MouseEvent): void {
        const what = (event.target as HTMLElement).closest<HTMLElement>('[data-do]')?.dataset.do;
        if (what === 'previous') inspection.step(false, 1);
        else if (what === 'next') inspection.step(true, 1);
        else if (what === 'play') inspection.play();
    }
</script>

<svelte:window onclick={pressed} />

{#snippet nodeActions()}
    {#await import('../live/NodeBar.svelte') then { default: NodeBar }}<NodeBar
            {session}
            {controls}
            {target}
            {onpick}
        />{/await}
{/snippet}

<div
    class="app"
    class:nolab={(!session.lab || session.sandbox) && !session.recorded && !hasPanel}
    class:phone
    class:forked={other}
>
    {#if forked && parts}<ForkNotice
            {session}
            parent={forked.run}
            {parts}
            hasParent={other !== undefined}
            {onjump}
        />{/if}
    {#if other}<Beside
            session={other}
            {looking}
            upright={phone}
            stage={stageName}
            parts={parts ?? { at: 0, event: 0 }}
            {target}
            {inspection}
            {onpick}
        />{/if}
    {@render rail(run)}
    <main class="stage panel" id="main" aria-label="Stage" data-drawn={staged.drawn}>
        {#if !session.lab || session.sandbox}<h1 class="sr">
                {session.lab ? headingOf(session) : `${run.name}: ${run.protocol}`}
            </h1>{/if}
        {#if other}<h2 class="which">Fork <span class="qq">{run.name}</span></h2>{/if}
        {@render overlay()}
        {#if looking.reckoning}
            {#await import('../stages/lamport-clock/HappensBefore.svelte') then { default: Reckoned }}<Reckoned
                    {session}
                    at={looking.at}
                    {target}
                    {onjump}
                    {onpick}
                    onclose={() => (looking.reckoning = false)}
                />{/await}
        {:else if staged.view && folded !== undefined}
            {@const View = staged.view}
            {#if staged.liveView?.aboveDetails && (other || (session.lab && !session.lab.task))}
                <div class="above-details">
                    <LivePicture
                        {session}
                        {staged}
                        at={looking.at}
                        live={looking.live}
                        {controls}
                        {target}
                        onpick={(node) => (target = node)}
                        {onjump}
                    />
                </div>
            {/if}
            <View
                state={folded}
                at={foldedAt}
                suspicions={session.incidents?.suspicions}
                live={looking.live}
                {target}
                nameOf={(n) => labelOf(session.lab?.task && session.lab, n) || session.nameOf(n)}
                labelOf={(n) => labelOf(session.namingLab, n) || session.nameOf(n)}
                {onjump}
                {onpick}
                act={session.lab?.task ? undefined : probe}
                {probe}
                {future}
            />
        {/if}
    </main>
    <div class="timebox">
        <Timeline
            {session}
            {looking}
            paper={inspection.paper}
            {lanes}
            held={heldHere}
            upright={phone}
            {parts}
            curveName={staged.curves?.name ?? ''}
            curveTurn={staged.turn}
            jumping={staged.fetching > 0}
            curvesAt={(times) => staged.curvesAt(times)}
            onselect={onjump}
            {onpick}
            {isolated}
            oncut={cut}
            {onfork}
        />
    </div>
    {#if session.recorded}
        <section class="ctl" aria-label="Cluster controls">
            <p class="qq">
                This is a recording of {run.name}. You can inspect it, but you cannot change it.{#if session.carried && session.lab}{' '}To
                    start a live run, use <code>{typed.name} run {session.lab.name}</code>.{/if}{session.status?.trouble
                    ? ` ${leftOff(session.status) ?? session.status.trouble}.`
                    : ''}
            </p>
        </section>
    {:else if !session.ended}
        <Controls
            {nodes}
            {controls}
            {target}
            labels={session.labels}
            retitle={(text) => session.withLabels(text)}
            pace={session.status?.pace ?? 1}
            {settings}
            onact={(line) => session.act(session.sandbox ? fillControl(line, nodes) : line)}
            drawer={inspection.isOpen}
            narrow={singleColumn.current}
            wraps={session.lab?.task !== undefined}
            ontarget={session.lab?.task && onpick}
            ondrawer={() => (inspection.isOpen = !inspection.isOpen)}
        >
            {#snippet stepping(onhover)}
                <button
                    class="b"
                    type="button"
                    title={`Type a command: ${keys.label('type')}`}
                    aria-label="Type a command"
                    aria-expanded={typing}
                    onclick={() => (typing = !typing)}><Icon name="type" /><span>Command</span></button
                >
                {#if holdingNow.offered}<Stepping
                        holding={holdingHere}
                        current={holdingNow}
                        kinds={session.messageKinds(holdingNow.types)}
                        simulated={run.simulated}
                        now={looking.at}
                        live={looking.live}
                        untold={looking.live
                            ? Math.max(0, (session.status?.held ?? 0) - holdingHere.messages.length)
                            : 0}
                        nameOf={(n) => session.nameOf(n)}
                        peek={(e) => session.peek(e)}
                        onact={(line) => void session.act(line)}
                        {onhover}
                        {onjump}
                    />{/if}
            {/snippet}
        </Controls>
    {/if}
    <Inspector
        session={pane.session}
        scene={() => inspection.scene(pane)}
        node={nodes.find((n) => n.node === target)}
        tab={inspection.tab}
        {leads}
        open={inspection.isOpen}
        onclose={() => (inspection.isOpen = false)}
        ontab={(t) => (inspection.tab = t)}
        onjump={(event) => (pane.session === session ? onjump(event) : void inspection.select(event, pane))}
        {oncopy}
        {nodeActions}
    />
    <PhoneDock {session} {looking} />
</div>
