<!-- The walkthrough view, with its captions, picture and time strip. All three follow the Walker's playhead. -->
<script lang="ts">
    import type { Action } from 'svelte/action';
    import { innerWidth } from 'svelte/reactivity/window';
    import type { Turn } from '../wire/gen/session_pb';
    import type { Session } from '../model/session.svelte';
    import { choiceForKey, letters } from '../model/answer';
    import { parentLabName } from '../model/chapters';
    import { routeText } from '../model/route';
    import { instant } from '../model/format';
    import { pressedKey } from '../model/keys';
    import { labelOf, roleOf, withRoles } from '../model/roles';
    import Icon from '../shell/Icon.svelte';
    import { isForOthers, keys } from '../shell/keys.svelte';
    import type { Staged } from '../stages/staged.svelte';
    import { numbersIn } from '../walk/picture-reading';
    import Completed from '../path/Completed.svelte';
    import Continue from '../path/Continue.svelte';
    import { currentItem } from '../path/following';
    import { State } from '../path/path';
    import Ending from './Ending.svelte';
    import Control from './hands-on/Control.svelte';
    import Goal from './hands-on/Goal.svelte';
    import NodeTargets from './hands-on/NodeTargets.svelte';
    import Onward from './Onward.svelte';
    import type { Bead, End, PictureProps } from '../walk/picture';
    import PictureText from '../walk/PictureText.svelte';
    import Question from './Question.svelte';
    import { findBeat, hasTimeStrip, introduction, isSetupOnly, recap, visibleParts } from '../walk/scenes';
    import { recoverFocus } from './focus';
    import Progress from './Progress.svelte';
    import { scrollToCaption, scrollToScene } from './scrolling';
    import SkippedQuestions from './SkippedQuestions.svelte';
    import Strip from './Strip.svelte';
    import Subject from '../walk/Subject.svelte';
    import { fadedUntilNs } from '../walk/subjects';
    import Captions from './Captions.svelte';
    import Why from './Why.svelte';
    import OwnClient from './OwnClient.svelte';
    import type { Walker } from './walker.svelte';

    interface Drawing {
        show: ReadonlySet<string>;
        asking: boolean;
        attempt: PictureProps<unknown>['attempt'];
        goal: string | undefined;
        live: boolean;
        read: number;
        endNs: number | undefined;
    }

    let {
        session,
        walker,
        staged,
        onopen,
        onagain,
        ontry,
        onguide,
    }: {
        session: Session;
        walker: Walker;
        staged: Staged;
        onopen: () => void;
        onagain: (step?: number) => void;
        ontry: (lines: string[]) => void;
        onguide: (() => void) | undefined; // Opens the lab's guide. It is undefined if there is none.
    } = $props();
    const lab = $derived(session.lab);
    const labState = $derived(session.recorded ? session.story[session.story.length - 1]?.state : session.labState);
    const isChapter = $derived(lab !== undefined && parentLabName(lab.name) !== lab.name);
    const scene = $derived(walker.scene);
    const beat = $derived(lab && findBeat(lab, scene?.beat ?? 1));
    const exercise = $derived(lab?.exercises[scene?.exercise ?? -1]);
    const answer = $derived(labState?.exercises[scene?.exercise ?? -1]);
    const phase = $derived(walker.phase);
    const userTurn = $derived(
        labState?.yours && phase === 'live' && !session.recorded ? (exercise ?? beat)?.yours : undefined,
    );
    /* The address of a running node that external clients can connect to. */
    const brokerAddress = $derived.by(() => {
        const node = session.status?.nodes.find((n) => n.clientPort > 0 && n.state === 'running');
        return (
            /\S+:\d+/.exec(node?.clientLine ?? '')?.[0] ?? `${node?.address || '127.0.0.1'}:${node?.clientPort ?? 0}`
        );
    });
    const shown = $derived(walker.shot?.shown);
    const captions = $derived(shown?.told ?? []);
    const playing = $derived(phase === 'again' || phase === 'held');
    // The last replay remains available while the summary is shown.
    const hasReplay = $derived(playing || phase === 'end');
    const asking = $derived(phase === 'asking');
    const all = $derived(phase === 'held' || phase === 'end');
    const measured = $derived(playing && walker.showsResult);
    const handsOn = $derived(phase === 'end' || phase === 'lost' ? undefined : scene?.handsOn);
    const attempt = $derived.by(() => {
        if (!handsOn) return undefined;
        if (walker.preview) return { value: '', fromNs: handsOn.openedNs, preview: walker.preview };
        return { value: shown ? handsOn.value : '', fromNs: shown?.beganNs ?? handsOn.openedNs };
    });
    const whyControlIsClosed = $derived.by(() => {
        if (session.recorded) return 'This is a recording. Run the lab to try other values.';
        if (session.looksOnly) return 'Only the presenter can use this control.';
        return handsOn?.open ? '' : 'This step is over. Start over to try other values.';
    });
    function choose(value: string, isFinal: boolean): void {
        if (isFinal) walker.attempt(value);
        else walker.previewAttempt(value);
    }
    /* The chapter that runs the reader's wrong answer. An exported page cannot start a chapter. */
    const offer = $derived(
        measured && walker.wrongAnswerReason && !session.carried && !session.looksOnly
            ? exercise?.offers.find(({ choice }) => choice === letters[walker.prediction?.choice ?? -1]?.toUpperCase())
            : undefined,
    );
    let term = $state('');
    const definition = $derived(lab?.terms.find((t) => t.name === term));
    const intro = $derived(lab && scene ? introduction(lab, scene.beat) : '');

    /* A picture needs this height for its layout. In a lower box, it is drawn at that height and scaled down. */
    const minHeight = 320;
    let boxWidth = $state(900);
    let boxHeight = $state(600);
    const scale = $derived(Math.min(1, boxHeight / minHeight));
    const width = $derived(Math.round(boxWidth / scale));
    const height = $derived(Math.max(minHeight, boxHeight));
    const reportNumbers: Action<HTMLElement> = (node) => {
        walker.pictureNumbers = () => numbersIn(node);
    };
    /* On a phone, the top bar scrolls away after the opening step, and the walkthrough takes its room. */
    const fillsScreen = $derived(phase !== 'end' && (scene?.key !== '1' || handsOn !== undefined));
    const sceneKey = $derived(scene?.key);
    let root: HTMLElement | undefined = $state();
    $effect(() => {
        void [sceneKey, asking, innerWidth.current];
        return root && fillsScreen ? scrollToScene(root) : undefined;
    });
    let captionBox: HTMLElement | undefined = $state();
    const textCount = $derived(walker.textCount);
    $effect(() => {
        if (captionBox) scrollToCaption(captionBox, playing && !showingCauses ? textCount : 0, measured);
    });
    $effect(() => {
        if (definition) captionBox?.querySelector('.gloss')?.scrollIntoView({ block: 'nearest' });
    });
    /* Buttons come and go with the phases. A keyboard user whose button is gone continues from the heading. */
    let hasUsedControls = false;
    $effect(() => {
        const heading = phase && captionBox?.querySelector('h1');
        if (heading && hasUsedControls) recoverFocus(heading);
    });
    /* One live region lasts through all scenes, because a region that appears with its text is not announced. */
    const spoken = $derived.by(() => {
        if (!playing) return phase === 'live' && !exercise ? `${beat?.title ?? ''}. ${intro}` : '';
        const fresh = captions.slice(handsOn && walker.autoplay ? 0 : textCount - 1, textCount);
        return fresh.map(({ parts }) => parts.map(({ text }) => text).join('')).join(' ');
    });
    const summaryNs = $derived(phase === 'end' ? (labState?.summaryNs ?? 0) : 0);
    const at = $derived(summaryNs || walker.at);
    const offersEvents = $derived(!staged.pictureOnly || session.recorded);
    const stageState = $derived(staged.at(at, walker.showsPresent));

    /* Whether the "Why?" panel is open. It lists the causes of `eventToExplain`, and closes when the scene changes. */
    let showingCauses = $state(false);
    let turns = $state.raw<Turn[] | undefined>();
    const eventToExplain = $derived(
        offersEvents ? Number(shown?.explain || (captions.findLast((t) => t.event > 0n)?.event ?? 0n)) : 0,
    );
    const whyLabel = $derived(
        (exercise ? '' : labState?.beats[(scene?.beat ?? 1) - 1]?.why.map((p) => p.text).join('')) ||
            'Why did this happen?',
    );
    const chain = $derived(showingCauses ? (turns ?? []) : []);
    $effect(() => {
        if (scene?.key) [showingCauses, turns, term] = [false, undefined, ''];
    });
    async function toggleCauses(): Promise<void> {
        if (showingCauses || !eventToExplain) return closeCauses();
        [showingCauses, turns, term] = [true, undefined, ''];
        walker.pause();
        const requested = eventToExplain;
        const found = await session.why(requested);
        if (showingCauses && requested === eventToExplain) turns = found;
    }
    function closeCauses(): void {
        showingCauses = false;
        walker.endPreview();
    }
    const beads = $derived<Bead[]>(
        showingCauses
            ? chain.flatMap((t, i) =>
                  t.event && t.atNs <= walker.at
                      ? [
                            {
                                n: i + 1,
                                event: Number(t.event),
                                ns: t.atNs,
                                node: t.node,
                                at: '',
                                now: t.atNs === walker.at,
                            },
                        ]
                      : [],
              )
            : playing
              ? captions.slice(0, walker.captionCount).map((t, i) => ({
                    n: i + 1,
                    event: Number(t.event),
                    ns: t.atNs,
                    node: t.node,
                    at: t.at,
                    now: i === walker.captionCount - 1,
                }))
              : [],
    );
    const isBetweenCaptions = $derived(!showingCauses && textCount > walker.captionCount);
    const fadedNs = $derived.by(() => {
        const previous = walker.sceneBefore?.shown;
        if (playing && shown) return showingCauses ? 0 : fadedUntilNs(shown, textCount, previous);
        if (asking) return walker.at; // A question is about what happens next.
        return previous && phase !== 'end' ? fadedUntilNs(previous, previous.told.length, undefined) : 0;
    });
    const ruler = $derived.by(() => {
        const r = shown?.ruler;
        return r && playing && !showingCauses && walker.at >= r.fromNs
            ? { fromNs: r.fromNs, toNs: r.toNs, fromNode: r.fromNode, toNode: r.toNode, say: r.say }
            : undefined;
    });
    const added = $derived(
        playing || (hasReplay && !lab?.ending?.show.length)
            ? captions.slice(0, walker.captionCount).flatMap((t) => t.show)
            : [],
    );
    const show = $derived(
        new Set(lab && scene ? [...visibleParts(lab, scene, asking, phase === 'end'), ...added] : []),
    );
    /* While a scene runs unseen, the picture keeps the props that it last had. */
    let lastDrawing: Drawing | undefined;
    const drawing = $derived.by((): Drawing => {
        if (walker.isRunningUnseen && lastDrawing && scene?.key !== '1') return lastDrawing;
        const shot = hasReplay ? walker.shot : undefined;
        const read = shot?.captionProgressAt(walker.ms) ?? 0;
        const endNs = summaryNs || shot?.to;
        const goal = beat?.handsOn?.reached;
        return (lastDrawing = { show, asking, attempt, goal, live: phase === 'live', read, endNs });
    });
    // These change less often than `drawing`, so the picture does not lay itself out again in every frame.
    const { show: drawnParts, asking: drawnAsking, live: drawnLive, attempt: drawnAttempt, endNs } = $derived(drawing);
    const picture = $derived(staged.pictureFor?.(drawnParts));
    const stateAtReplayEnd = (): End<unknown> | undefined =>
        endNs === undefined ? undefined : { state: staged.at(endNs, false), at: endNs };
    const isOutdated = $derived(walker.isRunningUnseen && !exercise && scene?.key !== '1');
    const timed = $derived(lab !== undefined && scene !== undefined && hasTimeStrip(lab, scene));
    const formatCause = (text: string): string =>
        withRoles(lab, text).replace(/^./, (first) =>
            /^n\d/.test(text) && withRoles(lab, text) !== text ? first.toUpperCase() : first,
        );

    /* During a live scene, the time strip spans at least this many nanoseconds. */
    const liveSpan = 4e9;
    let liveStartNs = $state(0);
    $effect(() => {
        if (phase === 'live' && scene?.key)
            liveStartNs = session.clock.known ? session.clock.now(performance.now()) : 0;
    });
    function padSpan(from: number, to: number): { from: number; to: number } {
        return { from: from - (to - from) * 0.06, to: to + Math.max(1e6, (to - from) * 0.04) };
    }
    const span = $derived.by(() => {
        const shot = walker.shot;
        const [first, last] = [chain[0], chain[chain.length - 1]];
        if (first && last) return padSpan(first.atNs, last.atNs);
        if (shot?.shown.still && hasReplay)
            return padSpan(Math.min(shot.to, ...captions.filter((t) => t.event > 0n).map((t) => t.atNs)), shot.to);
        if (shot && hasReplay) return { from: shot.from, to: Math.max(shot.to, shot.from + 1e6) };
        if (asking || !walker.isWatchedLive) return { from: walker.at - liveSpan / 2, to: walker.at + liveSpan / 2 };
        return { from: liveStartNs, to: Math.max(liveStartNs + liveSpan, walker.at) };
    });
    const badge = $derived.by((): { icon: 'live' | 'pause' | 'tape'; text: string } => {
        if (asking) return { icon: 'pause', text: exercise?.until.length ? 'before it happens' : 'your turn' };
        if (phase === 'end') return { icon: 'pause', text: 'summary' };
        if (phase === 'lost') return { icon: 'pause', text: 'stopped' };
        if (handsOn?.busy) return { icon: 'live', text: 'running' };
        if (phase === 'choosing' || (handsOn && phase === 'held' && !whyControlIsClosed))
            return { icon: 'pause', text: session.recorded ? 'recorded' : 'your turn' };
        if (walker.isRewound && !showingCauses)
            return { icon: 'tape', text: walker.isPaused ? 'rewound, paused' : 'rewound' };
        if (walker.isPaused) return { icon: 'pause', text: 'paused' };
        if (phase === 'held') return { icon: 'tape', text: 'continuing shortly' };
        if (phase === 'live' && session.recorded) return { icon: 'tape', text: 'recorded' };
        if (phase === 'live' && session.run?.simulated && !session.module)
            return { icon: 'live', text: `simulated, seed ${session.run.seed}` };
        if (phase === 'live') return { icon: 'live', text: walker.isWatchedLive ? 'live' : 'running' };
        const { pace } = walker;
        const slower = Number((1 / pace).toPrecision(1));
        return {
            icon: 'tape',
            text: pace <= 0 || slower > 500 ? 'step by step' : slower > 1 ? `slow motion, 1/${slower} speed` : 'replay',
        };
    });

    const canSkipAttempt = $derived(
        phase === 'choosing' && (!!handsOn?.failed || (!!walker.preview && !!handsOn?.attempts)),
    );
    const offersContinue = $derived(walker.canContinue || canSkipAttempt);

    function selectTerm(name: string): void {
        term = name;
        if (name) walker.pause();
    }
    function runPrimaryAction(): void {
        term = '';
        if (showingCauses) closeCauses();
        else if (userTurn?.instead) session.labDo({ case: 'instead', value: true });
        else if (canSkipAttempt) walker.nextScene();
        else walker.togglePlayback();
    }
    /* A presentation remote has only two buttons, so neither of them ever just pauses. */
    function stepForward(): void {
        if (phase === 'lost') walker.skipFailedScene();
        else if (phase === 'choosing') walker.showMe();
        else if (showingCauses || userTurn) runPrimaryAction();
        else if (phase === 'held') walker.nextScene();
        else if (phase === 'again') walker.nextCaption();
        else if (walker.canContinue) runPrimaryAction();
    }
    function stepBack(): void {
        if (playing && textCount > 1) walker.stepCaption(false);
        else walker.previousScene();
    }
    function toggleAutoplay(event: MouseEvent & { currentTarget: HTMLElement }): void {
        walker.toggleAutoplay();
        // After a mouse click, Space should continue the walkthrough instead of pressing this button again.
        if (event.detail > 0) event.currentTarget.blur();
    }
    function handleKey(event: KeyboardEvent): void {
        if (isForOthers(event)) return;
        const shortcut = keys.deedOf(event);
        const key = pressedKey(event);
        const choice = event.ctrlKey ? undefined : choiceForKey(exercise, event.key);
        if (asking && choice !== undefined) walker.answer(choice);
        else if (key === ' ' || shortcut === 'play') runPrimaryAction();
        else if (shortcut === 'later') walker.stepCaption(true);
        else if (shortcut === 'earlier') walker.stepCaption(false);
        else if (shortcut === 'on') walker.skipBeat();
        else if (shortcut === 'back') walker.previousScene();
        else if (event.key === 'Escape' && term) term = '';
        else if (event.key === 'Escape' && showingCauses) closeCauses();
        else if (key === 'w' && (phase === 'held' || showingCauses)) void toggleCauses();
        else if (key === 'i') onopen();
        else if (key === 'pagedown') stepForward();
        else if (key === 'pageup') stepBack();
        else return;
        event.preventDefault();
    }
</script>

<svelte:window onkeydown={handleKey} />

{#snippet captionList()}
    {#if playing}
        <Captions
            told={captions}
            count={textCount}
            reached={walker.captionCount}
            {all}
            {term}
            onterm={selectTerm}
            ongo={(n) => walker.goToSentence(n)}
        />
    {/if}
{/snippet}

{#if lab && beat && scene}
    <div class="walking" class:timed class:fills-screen={fillsScreen} bind:this={root}>
        <section class="words" aria-label="Walkthrough" onfocusin={() => (hasUsedControls = true)}>
            <Progress {lab} {scene} {walker} />
            <div
                class="say"
                data-phase={phase}
                data-scene={scene.key}
                data-ms={Math.round(walker.sceneMs)}
                data-attempts={handsOn?.attempts}
                data-cluster-ms={handsOn && shown && (handsOn.endedNs - shown.beganNs) / 1e6}
                bind:this={captionBox}
            >
                {#if phase === 'end'}
                    <Ending {lab} {term} onterm={selectTerm}>
                        {#if labState && currentItem(session)?.state === State.SHOWN}
                            <SkippedQuestions {lab} {labState} onstep={onagain} />
                        {:else if currentItem(session)?.core}<Completed {session} lab={lab.name} offers={false} />
                        {/if}
                    </Ending>
                {:else}
                    <p class="k" class:titled={isChapter}>
                        {#if isChapter}<b>{lab.title}</b> ·{/if}
                        {scene.beat > lab.beats.length ? 'Extra step' : `${scene.beat} of ${lab.beats.length}`}
                    </p>
                    {#if showingCauses}<Why
                            title={whyLabel}
                            {turns}
                            at={walker.at}
                            inWords={formatCause}
                            ongo={(t) => walker.previewTime(t.atNs)}
                        />
                    {:else if phase === 'lost'}
                        <h1 tabindex="-1">{beat.title}</h1>
                        <p class="watch" role="alert">
                            {(exercise && answer?.text.map((p) => p.text).join('')) ||
                                labState?.failed ||
                                'This did not happen in time. Try again, or continue.'}
                        </p>
                    {:else if exercise}
                        {#key scene.key}
                            <Question
                                {exercise}
                                state={answer}
                                mine={walker.prediction}
                                {asking}
                                {playing}
                                {measured}
                                feedback={walker.wrongAnswerReason}
                                recap={recap(lab, scene, walker.sceneBefore)}
                                onanswer={(c, n) => walker.answer(c, n)}>{@render captionList()}</Question
                            >
                        {/key}
                        {#if offer}
                            {@const simulated = session.run?.simulated ?? false}
                            <a
                                class="b offer"
                                target="_blank"
                                href={routeText({
                                    page: 'lab',
                                    name: `${parentLabName(lab.name)}/${offer.chapter}`,
                                    simulated,
                                    nodes: 0,
                                })}
                                onclick={() => walker.pause()}
                                ><Icon name="resume" /> {offer.say} <small>(new tab)</small></a
                            >
                        {/if}
                    {:else}
                        <h1 tabindex="-1">{beat.title}</h1>
                        {#if intro}<p class="lead-in">{intro}</p>{/if}
                        {#if handsOn}
                            {@const canShow = session.recorded ? phase === 'choosing' : !whyControlIsClosed}
                            {#key scene.key}
                                <Goal
                                    progress={handsOn}
                                    showsResult={playing && walker.captionCount >= captions.length}
                                    {term}
                                    onterm={selectTerm}
                                    onshow={canShow ? () => walker.showMe() : undefined}
                                />
                            {/key}
                        {/if}
                        {@render captionList()}
                    {/if}
                    {#if playing && eventToExplain && !showingCauses}<p class="more" class:yet={phase !== 'held'}>
                            <button class="b" type="button" onclick={() => void toggleCauses()}
                                >{whyLabel}
                                {#if keys.singleKeys}<kbd>W</kbd>{/if}</button
                            >
                        </p>{/if}
                    {#if userTurn}<OwnClient yours={userTurn} broker={brokerAddress} />
                    {:else if phase === 'live'}
                        {#if !intro && isSetupOnly(lab, scene.beat) && !exercise}<p class="watch">
                                Preparing the cluster…
                            </p>{/if}
                        {#if walker.isRunningUnseen && !walker.stopped && (exercise || !isSetupOnly(lab, scene.beat))}<p
                                class="running"
                            >
                                This step is running now. Its replay starts in a moment.
                            </p>{/if}
                    {/if}
                    {#if definition}<p class="gloss" role="note">
                            <b>{definition.name.charAt(0).toUpperCase() + definition.name.slice(1)}</b>: {definition.say}
                        </p>{/if}
                {/if}
            </div>
            <p class="sr" aria-live="polite">{spoken}</p>
            <div class="dock" role="region" aria-label="Playback controls">
                <button class="b" type="button" aria-label="Previous step" onclick={() => walker.previousScene()}
                    ><Icon name="prev" /></button
                >
                {#if phase === 'end' && currentItem(session)}
                    <Continue {session} />
                    <button class="b" type="button" aria-label="Start over" title="Start over" onclick={() => onagain()}
                        ><Icon name="again" /></button
                    >
                {:else if phase === 'end'}<button class="b main" type="button" onclick={() => onagain()}
                        ><Icon name="again" /> Start over</button
                    >
                {:else if phase === 'lost'}<button class="b main" type="button" onclick={() => walker.tryAgain()}
                        ><Icon name="again" /> Try again</button
                    ><button class="b main" type="button" onclick={() => walker.skipFailedScene()}>Continue</button>
                {:else if showingCauses}<button class="b main" type="button" onclick={closeCauses}
                        ><Icon name="prev" /> Back <kbd>Esc</kbd></button
                    >
                {:else if userTurn?.instead}<button class="b main pri" type="button" onclick={runPrimaryAction}
                        ><Icon name="resume" fill /> {userTurn.instead} <kbd>Space</kbd></button
                    >
                {:else if asking || userTurn || (phase === 'choosing' && !canSkipAttempt)}<button
                        class="b main"
                        type="button"
                        disabled>Your turn</button
                    >
                {:else}
                    <!-- Continue and Pause are one button, which therefore keeps the focus. -->
                    <button
                        class="b main"
                        class:pri={offersContinue && (!handsOn || handsOn.reached)}
                        type="button"
                        onclick={runPrimaryAction}
                    >
                        <Icon name={offersContinue ? 'resume' : 'pause'} fill={offersContinue} />
                        {offersContinue ? 'Continue' : 'Pause'} <kbd>Space</kbd>
                        {#if walker.isCountingDown}<u style:width={`${100 * walker.holdProgress}%`}></u>{/if}
                    </button>
                {/if}
                {#if phase !== 'end' && phase !== 'lost' && !userTurn && !walker.prefersReducedMotion()}<button
                        class="b autoplay"
                        type="button"
                        aria-pressed={walker.autoplay}
                        title="Turn autoplay off to advance one sentence at a time"
                        onclick={toggleAutoplay}
                        >Autoplay <small aria-hidden="true">{walker.autoplay ? 'on' : 'off'}</small></button
                    >{/if}
                {#if offersEvents}<button
                        class="b only-phone"
                        type="button"
                        aria-label={whyLabel}
                        disabled={phase !== 'held' || !eventToExplain || showingCauses}
                        onclick={() => void toggleCauses()}>Why?</button
                    >{/if}
                {#if phase !== 'end'}<button
                        class="b"
                        type="button"
                        aria-label="Replay this step"
                        disabled={!scene.shown || asking}
                        onclick={() => walker.replay()}><Icon name="again" /></button
                    >{/if}
            </div>
        </section>
        <main class="pic" id="main" aria-label="Picture">
            <p class="badge" class:live={badge.icon === 'live'}>
                <Icon name={badge.icon} />{badge.text}
                {#if timed && phase !== 'end'}<span class="mono" aria-hidden="true">{instant(at)} s</span>{/if}
            </p>
            <div class="open">
                {#if onguide}<button class="b" type="button" onclick={onguide}><Icon name="book" /> Guide</button>{/if}
                {#if offersEvents}<button class="b" type="button" onclick={onopen}
                        >Details {#if keys.singleKeys}<kbd>I</kbd>{/if}</button
                    >{/if}
            </div>
            <div
                class="drawn"
                class:narrating={!showingCauses}
                class:between={isBetweenCaptions}
                class:outdated={isOutdated}
                style:--fit={scale}
                inert={isOutdated}
                use:reportNumbers
                aria-busy={!staged.travel || walker.loading || staged.fetching > 0}
                bind:clientWidth={
                    null,
                    (w) => {
                        boxWidth = w || boxWidth;
                    }
                }
                bind:clientHeight={
                    null,
                    (h) => {
                        boxHeight = h || boxHeight;
                    }
                }
            >
                {#if stageState !== undefined && picture}
                    {@const View = picture}
                    <Subject
                        bead={isBetweenCaptions ? undefined : beads.find(({ now }) => now)}
                        fadedUntilNs={fadedNs}
                        onbead={(n) => walker.goToSentence(n)}
                    />
                    <View
                        state={stageState}
                        end={stateAtReplayEnd}
                        {at}
                        {width}
                        {height}
                        show={drawnParts}
                        starts={shown && { figureNs: 0, sceneNs: shown.beganNs }}
                        {beads}
                        {ruler}
                        read={drawing.read}
                        asking={drawnAsking}
                        live={drawnLive}
                        attempt={drawnAttempt}
                        onchoose={beat.handsOn && handsOn && !whyControlIsClosed ? choose : undefined}
                        goal={drawing.goal}
                        {term}
                        nameOf={(n) => labelOf(lab, n) || session.nameOf(n)}
                        roleOf={(n) => roleOf(lab, n) || session.nameOf(n)}
                        onbead={(n) => walker.goToSentence(n)}
                    />
                {:else if stageState !== undefined && staged.isPlain}
                    {#await import('../stages/plain/Sequence.svelte') then { default: Sequence }}
                        <Sequence
                            {session}
                            revision={staged.revision}
                            {span}
                            {at}
                            isReplay={hasReplay}
                            cluster={staged.clusterAt(at, walker.showsPresent)}
                            {beads}
                            {width}
                            {height}
                            onbead={(n) => walker.goToSentence(n)}
                        />
                    {/await}
                {:else if stageState !== undefined && staged.view}
                    {@const View = staged.view}
                    <div class="stage plainly">
                        <View
                            state={stageState}
                            {at}
                            live={phase === 'live'}
                            target={1}
                            nameOf={(n) => session.nameOf(n)}
                            labelOf={(n) => session.nameOf(n)}
                            onjump={() => undefined}
                            onpick={() => undefined}
                        />
                    </div>
                {/if}
                {#if beat.handsOn?.choices.some(({ node }) => node) && handsOn && !whyControlIsClosed}
                    <NodeTargets
                        nodes={beat.handsOn.choices.map(({ node }) => node)}
                        onpick={(node) => walker.attempt(String(node))}
                    />
                {/if}
            </div>
            <PictureText />
            {#if beat.handsOn && handsOn}
                <Control
                    control={beat.handsOn}
                    tried={attempt?.value ?? ''}
                    preview={walker.preview}
                    busy={handsOn.busy}
                    closed={whyControlIsClosed}
                    roleOf={(n) => roleOf(lab, n) || session.nameOf(n)}
                    onpreview={(value) => walker.previewAttempt(value)}
                    onattempt={(value) => {
                        [showingCauses, term] = [false, ''];
                        walker.attempt(value);
                    }}
                />
            {/if}
        </main>
        {#if phase === 'end'}<section class="onward" aria-label="What to do next">
                <Onward
                    {lab}
                    {session}
                    {ontry}
                    onplay={() => walker.goToBeat(lab.beats.length + 1)}
                    onopen={offersEvents ? onopen : undefined}
                    {onguide}
                />
            </section>
        {:else if timed}<section class="when" aria-label="Time">
                <Strip
                    from={span.from}
                    to={span.to}
                    at={walker.at}
                    told={showingCauses ? chain : playing ? captions : []}
                    count={showingCauses ? chain.length : walker.captionCount}
                    hidden={asking}
                    all={all || showingCauses}
                    ongo={showingCauses
                        ? (ns) => walker.previewTime(ns)
                        : playing
                          ? (ns) => walker.goTo(ns)
                          : undefined}
                    onbead={(n) =>
                        showingCauses ? walker.previewTime(chain[n - 1]?.atNs ?? walker.at) : walker.goToSentence(n)}
                />
            </section>{/if}
    </div>
{:else}
    <main class="alone" id="main"><p class="qq" role="status">Starting the nodes…</p></main>
{/if}
