<!-- A puzzle and the account of each click on the left, and the lab's board beside them. -->
<script lang="ts">
    import { untrack, type Component, type Snippet } from 'svelte';
    import { prefersReducedMotion } from 'svelte/motion';
    import Chart from '../live/Chart.svelte';
    import { Viewer } from '../live/viewer.svelte';
    import { animate } from '../shell/frames.svelte';
    import { parentLabName } from '../model/chapters';
    import type { Deed } from '../model/keys';
    import type { Session } from '../model/session.svelte';
    import { findItem } from '../path/items';
    import { keepFocus } from '../path/keep-focus';
    import Icon from '../shell/Icon.svelte';
    import type { Paper } from '../timeline/paper';
    import type { Looking } from '../timeline/view.svelte';
    import type { Incident } from '../wire/gen/incident_pb';
    import type { Control } from '../wire/gen/lab_pb';
    import Glossed from '../hand/Glossed.svelte';
    import { linesOf, type BoardProps } from '../hand/hand';
    import Journal from './Journal.svelte';
    import { Motion } from '../hand/motion.svelte';
    import MoveButton from '../hand/MoveButton.svelte';
    import PinnedGoal from './PinnedGoal.svelte';
    import { providePlay, type Play } from '../hand/play.svelte';
    import PuzzleCard from './PuzzleCard.svelte';
    import Trails from './Trails.svelte';

    interface Props {
        session: Session;
        looking: Looking;
        paper: Paper;
        play: Play<unknown>;
        Board: Component<BoardProps<unknown>>;
        controls: Control[];
        phone: boolean;
        typing: boolean;
        onjump: (event: number) => void;
        onpick: (node: number) => void;
        ondetails: () => void;
        overlay: Snippet;
    }
    let {
        session,
        looking,
        paper,
        play,
        Board,
        controls,
        phone,
        typing = $bindable(),
        onjump,
        onpick,
        ondetails,
        overlay,
    }: Props = $props();

    const viewer = untrack(() => new Viewer(session, looking, () => phone));
    let showsTimeline = $state(untrack(() => session.lab?.strip !== 'hide'));
    const s = $derived(looking.live ? play.present : play.at(looking.at));
    const terms = $derived(session.lab?.terms ?? []);
    // A term that is part of a name, such as "Replica B", would be underlined in every sentence.
    const names = $derived(s.names.join(' ').toLowerCase());
    const journalTerms = $derived(terms.filter(({ name }) => !names.split(' ').includes(name.toLowerCase())));
    const steps = $derived(play.hand.step !== undefined || s.holding.holds.length > 0);
    const cannotUndo = $derived.by(() => {
        if (play.movesMade(s) === 0) return 'There is no move to undo.';
        const repeated = play.clicksMade(s).at(-1)?.before.commands ?? [];
        if (!session.run?.simulated && repeated.some((command) => play.hand.races?.(command)))
            return 'The processes have raced each other, so a replay would differ.';
        const states = [...s.commands.map(({ before }) => before), s];
        return states.some((one) => play.hand.timersRun?.(one)) ? 'Timers have run, so a replay would differ.' : '';
    });
    const motion = new Motion(() => ({
        s,
        clicks: play.clicksMade(s).map(({ event }) => event),
        still: !!play.target || play.restoring || !looking.live || session.recorded || prefersReducedMotion.current,
        timersRun: play.hand.timersRun?.(s) ?? false,
    }));
    motion.start();
    // While timers run, what follows a click need not be its effect.
    const paragraphStarts = $derived(
        motion.scene.timersRun ? s.journal.map(({ event }) => event) : motion.scene.clicks,
    );
    untrack(() => providePlay({ play, shown: () => s, motion, terms: () => journalTerms }));

    $effect.pre(() => {
        play.moving = motion.moving;
        return () => (play.moving = false);
    });
    $effect(() => {
        if (session.recorded) play.locked = 'This is a recording.';
        else if (!session.canAct) play.locked = session.ended || 'You are watching someone else’s cluster.';
        else play.locked = looking.live ? '' : 'You are looking at the past. Choose Back to live.';
    });
    $effect(() => {
        void session.run;
        if (showsTimeline) untrack(() => session.followIncidents());
    });
    $effect(() => {
        void session.run;
        session.menuItems = [
            { label: 'Details', choose: ondetails },
            ...(session.canAct ? [{ label: 'Command', choose: () => void (typing = true) }] : []),
        ];
        return () => (session.menuItems = []);
    });
    const opensDiagram = $derived(!play.hand.timersRun?.(s)); // A diagram would hide what running timers do next.
    animate({
        tick() {
            if (showsTimeline) viewer.tick({ opensDiagram });
        },
        inputs: () => (showsTimeline ? [opensDiagram, ...viewer.inputs] : []),
    });

    function undo(): void {
        if (play.locked || cannotUndo) play.notice = play.locked || cannotUndo;
        else play.undo();
    }

    /** Shows a recording as it was just before a command, which is when the previous command has had its effects. */
    function browse(commands: number): void {
        const next = play.live.commands[Math.max(0, s.commands.length + commands)];
        if (next) looking.goTo(next.ns - 1);
        else looking.goLive();
    }

    export function handle(shortcut: Deed | undefined): boolean {
        if (shortcut === 'live') goLive();
        else if (shortcut === 'play' && showsTimeline) viewer.toggle();
        else if (shortcut === 'next' && steps && !play.locked) play.make(play.stepMove);
        else if (session.recorded && (shortcut === 'later' || shortcut === 'earlier'))
            browse(shortcut === 'later' ? 1 : -1);
        else return shortcut === 'play' || shortcut === 'later' || shortcut === 'earlier';
        return true;
    }

    export function goLive(): void {
        viewer.close();
        looking.goLive();
    }

    export const show = (incident: Incident): void => viewer.open(incident);
    export const showEvidence = (): boolean => false;
</script>

<main
    class="handview"
    id="main"
    data-commands={s.commands.length}
    data-effects={s.effects}
    aria-busy={play.busy}
    use:keepFocus
>
    <h1 class="sr">
        {session.titleOf(parentLabName(session.lab?.name ?? ''))}: {findItem(session, play.progress.id)?.title ??
            'Exercises'}
    </h1>
    <div class="side">
        {#if session.canAct && play.hasPuzzles}
            <PuzzleCard {play} {terms} />
            {#if phone}<PinnedGoal goal={play.progress.puzzle?.goal ?? ''} />{/if}
        {:else if session.canAct}
            <p class="intro">
                The exercises use a different cluster.
                <a href={findItem(session, play.progress.id)?.href}>Open the exercises</a>
            </p>
        {/if}
        <p class="intro"><Glossed text={session.sandbox?.intro ?? ''} {terms} /></p>
        <Journal journal={motion.seen.journal} starts={paragraphStarts} terms={journalTerms} />
    </div>
    <div class="bench">
        <div class="overlay">{@render overlay()}</div>
        <div class="board" data-moving={motion.moving}>
            <Board {s} seen={motion.seen} now={looking.at} puzzle={play.progress.puzzle?.name ?? ''} />
            <Trails />
        </div>
        {#if showsTimeline}
            <Chart
                {session}
                {looking}
                {viewer}
                {paper}
                {controls}
                cluster={s.cluster}
                upright={phone}
                numbered={false}
                subject={play.hand.timeline?.(s)}
                {onpick}
                {onjump}
            />
        {/if}
        <div class="movebar">
            {#if session.recorded}
                <button class="b" type="button" onclick={() => browse(-1)}><Icon name="prev" /> Previous move</button>
                <button class="b" type="button" onclick={() => browse(1)}><Icon name="next" /> Next move</button>
            {:else if !looking.live}
                <button class="b pri" type="button" onclick={goLive}>Back to live</button>
            {:else}
                <button
                    class="b"
                    type="button"
                    aria-disabled={!!(play.locked || cannotUndo)}
                    title={cannotUndo}
                    onclick={undo}><Icon name="prev" /> Undo</button
                >
                {#if play.demo}
                    {@const { demo } = play}
                    <button
                        class="b"
                        type="button"
                        onclick={() => Object.assign(demo, { paused: true, steps: demo.steps + 1 })}
                        ><Icon name="next" /> Step</button
                    >
                {:else if steps}
                    {@const impossible = play.hand.step?.impossible ?? 'No message is waiting.'}
                    <MoveButton move={play.stepMove} why={!linesOf(play.stepMove, s) && impossible}
                        ><Icon name="next" /> Step</MoveButton
                    >
                {/if}
            {/if}
            {#if motion.steps.length > 0 && !motion.scene.timersRun && !phone}
                <button class="b" type="button" onclick={() => motion.replay()}>Replay slowly</button>
            {/if}
            <p role="status">{play.notice}</p>
            <button
                class="b"
                type="button"
                aria-pressed={showsTimeline}
                onclick={() => (showsTimeline = !showsTimeline)}>Timeline</button
            >
            {#if !session.recorded && !session.looksOnly}
                <button class="b" type="button" onclick={() => play.startOver()}
                    ><Icon name="again" /> Start over</button
                >
            {/if}
        </div>
    </div>
</main>

<style>
    .handview {
        --bar: 52px;
        font-size: 15px;
        text-rendering: geometricPrecision;
    }
    .side,
    .bench {
        display: flex;
        flex-direction: column;
        min-width: 0;
    }
    .intro {
        color: var(--ink-2);
        line-height: 1.38;
    }
    .overlay {
        position: absolute;
        inset: 0 0 auto;
        z-index: 4;
    }
    .overlay :global(.typing) {
        position: static;
    }
    .board {
        position: relative;
        container: board / inline-size;
    }
    .bench > :global(.chart) {
        display: flex;
        flex: none;
        flex-direction: column;
        height: clamp(256px, 32%, 300px);
        border-top: 1px solid var(--line);
    }
    .bench > :global(.chart > .plot) {
        position: relative;
        flex: 1;
        contain: strict;
    }
    .movebar {
        display: flex;
        flex: none;
        gap: 8px;
        align-items: center;
        height: var(--bar);
        padding: 0 24px;
        border-top: 1px solid var(--line);
        background: var(--bg-1);
    }
    .movebar p {
        flex: 1;
        color: var(--fault);
        font-size: 14px;
        line-height: 1.15;
    }
    :global(body:has(.handview) .toast) {
        top: 5px;
        bottom: auto;
        width: max-content;
        pointer-events: none;
    }

    /* What all boards share. */
    .handview :global {
        .b {
            justify-content: center;
            height: 30px;
            font-size: 14px;
        }
        .b:not(.pri, .quiet, [aria-pressed='true'], :hover) {
            background: var(--bg-2);
        }
        .b.quiet {
            border-color: transparent;
            color: var(--ink-3);
        }
        .b.b[aria-disabled='true'] {
            border-color: var(--line);
            background: none;
            color: var(--ink-3);
            font-weight: 400;
            cursor: not-allowed;
        }
        .b.b[aria-disabled='true'][aria-pressed='true'] {
            border-color: var(--ink-3);
            color: var(--ink);
        }
        .erased.erased {
            border: 1.5px dashed var(--fault);
            background: var(--fault-bg);
            color: var(--fault);
            text-decoration: line-through;
        }
        .awaited.awaited {
            border: 1.5px dashed var(--line-2);
            background: none;
            color: var(--ink-3);
        }
        .pointed {
            z-index: 1;
            outline: 4px solid var(--brass-g);
            outline-offset: 2px;
        }
        .term {
            color: var(--brass);
            text-decoration-line: underline;
            text-decoration-style: dotted;
            text-decoration-thickness: 1px;
            text-underline-offset: 4px;
            cursor: help;
        }
    }
    :global(:where(.handview) b) {
        font-weight: 500;
    }
    :global(:where(.handview) h2) {
        font: 500 16px/1.3 var(--sans);
    }
    :global(:where(.handview) small) {
        color: var(--ink-3);
        font-size: 14px;
        font-weight: 400;
    }

    @media (min-width: 900px) {
        .handview {
            display: grid;
            grid-template: 100% / var(--story) minmax(0, 1fr);
            height: max(520px, 100dvh - var(--topbar));
        }
        .side {
            gap: 12px;
            padding: 20px 24px 0;
            overflow-y: auto;
            border-right: 1px solid var(--line);
        }
        .bench {
            position: relative;
        }
        .board {
            container-type: size; /* A board can then share out its height in cqh. */
            flex: 1 1 0;
            padding: 16px 24px;
            overflow-y: auto;
            scrollbar-width: thin;
        }
    }
    @media (max-width: 899px) {
        /* A focused control scrolls clear of the pinned goal, the journal and the bars. */
        :global(html:has(.handview)) {
            scroll-padding-block: calc(var(--topbar) + 72px) 180px;
        }
        .handview {
            position: relative;
            display: flex;
            flex-direction: column;
            min-height: calc(100dvh - var(--topbar));
        }
        .side,
        .bench {
            display: contents;
        }
        .intro {
            order: 1; /* The goal and the board come first. */
            padding: 8px 16px;
            font-size: 14px;
        }
        .board {
            flex: 1;
            padding: 12px 10px;
        }
        .bench > :global(.chart) {
            height: 420px;
        }
        .movebar {
            position: sticky;
            bottom: 0;
            z-index: 2;
            order: 2;
            justify-content: space-between;
            padding: 0 10px;
        }
        .movebar p {
            position: absolute;
            inset: auto 0 100%;
            padding: 8px 16px;
            background: var(--fault-bg);
        }
        .movebar p:empty {
            padding: 0;
        }
        .handview :global(.b) {
            height: 40px;
        }
    }
    /* In a short window, only the bars stay in place. */
    @media (max-width: 899px) and (max-height: 559px) {
        :global(html:has(.handview)) {
            scroll-padding-block: calc(var(--topbar) + 24px) 76px;
        }
    }
</style>
