<!-- The live view of a run: an explanation on the left, the cluster's picture at the top, and the timeline below
     it. -->
<script lang="ts">
    import { onMount, tick as rendered, untrack, type Snippet } from 'svelte';
    import { MediaQuery } from 'svelte/reactivity';
    import Explanation from '../failure/Explanation.svelte';
    import Failure from '../failure/Failure.svelte';
    import type { Deed } from '../model/keys';
    import { isToolbarControl, labAbout } from '../model/sandbox';
    import type { Session } from '../model/session.svelte';
    import { typed } from '../model/typed.svelte';
    import Icon from '../shell/Icon.svelte';
    import SourceButton from '../source/SourceButton.svelte';
    import type { Staged } from '../stages/staged.svelte';
    import type { Paper } from '../timeline/paper';
    import type { Looking } from '../timeline/view.svelte';
    import { Incident_Kind as Kind, Incident_State as State, type Incident } from '../wire/gen/incident_pb';
    import type { Control } from '../wire/gen/lab_pb';
    import { SandboxAction_Place as Place, type SandboxAction } from '../wire/gen/session_pb';
    import Account from './Account.svelte';
    import LivePicture from './actions/LivePicture.svelte';
    import Chart from './Chart.svelte';
    import Earlier from './Earlier.svelte';
    import { performAction } from './requests';
    import { Attempts } from './sandbox/attempts.svelte';
    import Dials from './sandbox/Dials.svelte';
    import Experiments from './sandbox/Experiments.svelte';
    import Faults from './sandbox/Faults.svelte';
    import Progress from './sandbox/Progress.svelte';
    import Results from './sandbox/Results.svelte';
    import { replayEndNs, Viewer } from './viewer.svelte';

    interface Props {
        session: Session;
        looking: Looking;
        staged: Staged;
        paper: Paper;
        controls: Control[];
        target: number;
        typing: boolean;
        phone: boolean;
        showsSettings: boolean;
        onjump: (event: number) => void;
        onreset: () => void;
        pinned: Snippet; // Content to show above the explanation, such as a task's goal.
        checks: Snippet;
        settings: Snippet;
        overlay: Snippet; // Content to show above the picture, such as the command line.
    }
    let {
        session,
        looking,
        staged,
        paper,
        controls,
        target = $bindable(),
        typing = $bindable(),
        phone,
        showsSettings,
        onjump,
        onreset,
        pinned,
        checks,
        settings,
        overlay,
    }: Props = $props();
    let pictureHeight = $state(0);

    const viewer = untrack(() => new Viewer(session, looking, () => phone));
    const pick = (node: number): void => void (target = node);
    const incident = $derived(viewer.incident);
    const failure = $derived(viewer.diagram && session.testsProgram && incident?.evidence ? incident : undefined);
    const attempts = untrack(() => session.sandbox && new Attempts(session.sandbox, session, looking, viewer));
    const optionalChart = $derived(attempts !== undefined && !session.module && session.lab?.strip === 'hide');
    let wantsChart = $state(false);
    const hasChart = $derived(optionalChart ? wantsChart : !session.module);
    // The outcome of an attempt stays in the picture, but the learner has not asked to see the past.
    const holdsOutcome = $derived(
        attempts?.shown !== undefined && incident !== undefined && looking.at >= replayEndNs(incident),
    );
    // Under a fault, the cluster may have changed since the attempt ended.
    const holdsDisturbed = $derived(holdsOutcome && attempts?.shown?.disturbed === true && !session.recorded);
    const rewound = $derived(!looking.live && !holdsOutcome);
    const toolbarControls = $derived(attempts && session.canAct ? controls.filter(isToolbarControl) : []);
    const stepEvent = $derived(incident?.steps[viewer.step - 1]?.event);
    const isCommand = $derived(
        stepEvent === incident?.event && (incident?.kind === Kind.FAULT || incident?.kind === Kind.REPAIR),
    );
    const task = $derived(session.lab?.task);
    // A task's goal and answers need the whole left column.
    const wide = new MediaQuery('min-width: 1200px');
    const recapBesideChart = $derived(task !== undefined && hasChart && wide.current);
    const suggests = $derived(session.canAct && !task);
    const actions = $derived(suggests && !session.lab ? session.actions : []);
    const untouched = $derived(!session.incidents?.incidents.some(({ kind }) => kind === Kind.FAULT));
    const ready = $derived.by(() => {
        const isReady = staged.liveView?.isReady;
        const stageState = isReady && staged.at(0, true);
        return !isReady || (stageState !== undefined && isReady(stageState));
    });
    const extendedText = $derived.by(() => {
        const read = staged.liveView?.extendedText;
        const stageState = read && staged.at(0, true);
        return stageState === undefined ? undefined : read?.(stageState);
    });
    const firstSteps = $derived(actions.filter(({ place }) => untouched && ready && place === Place.FIRST_STEP));
    const numerals = $derived(
        (viewer.showsAttempt ? [] : (incident?.steps ?? []))
            .slice(0, viewer.step)
            .flatMap((step, i) => step.nodes.map((node) => ({ node, n: i + 1, now: i + 1 === viewer.step }))),
    );
    // A user's program borrows the glossary of its assignment's lab.
    const assignment = $derived(
        session.assignments.find(({ name }) => session.testsProgram && name === session.run?.line.split(' ')[2]),
    );
    const terms = $derived(
        [
            labAbout(session.run?.protocol ?? '', session.labs),
            session.lab ?? session.labs.find(({ name }) => name === assignment?.explainer),
        ].flatMap((lab) => lab?.terms ?? []),
    );

    // While an account does not fit, a sandbox first folds its introduction, and then hides its oldest results.
    const rowsByCrowding = $derived(attempts?.shown ? [5, 5, 4, 3, 2, 1] : [5, 5, 3, 2, 1, 0]);
    let reading = $state<HTMLElement>();
    let crowding = $state(0);
    let viewHeight = $state(0);
    const incidentId = $derived(incident?.id);
    const hasContent = $derived(incident !== undefined || attempts?.busy === true);
    $effect(() => {
        void [incidentId, viewHeight];
        if (incidentId !== undefined || !hasContent) crowding = 0;
    });
    $effect(() => {
        void [incident, viewHeight, attempts?.state, reading];
        const tried = crowding;
        if (!attempts || tried >= rowsByCrowding.length - 1) return;
        void rendered().then(() => {
            if (crowding === tried && reading && reading.scrollHeight > reading.clientHeight + 1) crowding++;
        });
    });

    /** Handles a keyboard shortcut. Returns false if the shortcut does not apply to this view. */
    export function handle(shortcut: Deed | undefined): boolean {
        if (shortcut === 'play') viewer.toggle();
        else if (shortcut === 'later') viewer.moveBy(1);
        else if (shortcut === 'earlier') viewer.moveBy(-1);
        else if (shortcut === 'live') goLive();
        else return false;
        return true;
    }

    export function goLive(): void {
        viewer.close();
        looking.goLive();
    }

    /** Finds the safety violation whose explanation includes `event`, and opens its sequence diagram at that step.
     * Returns false if there is no such violation. */
    export function showEvidence(event: number): boolean {
        for (const violation of session.incidents?.incidents.filter(({ kind }) => kind === Kind.VIOLATION) ?? []) {
            const step = violation.steps.findIndex((one) => one.event === event) + 1;
            if (step === 0 && !violation.evidence?.events.includes(event)) continue;
            viewer.open(violation, step || undefined);
            return true;
        }
        return false;
    }

    export function show(chosen: Incident): void {
        viewer.open(chosen);
    }

    const killsStoppedNode = (line: string): boolean =>
        session.status?.nodes.some(({ node, state }) => line === `kill n${node}` && state === 'killed') ?? false;

    /** The account explains the command, so no notification repeats it. */
    function runQuietly(line: string): void {
        goLive();
        void session.act(line, true);
    }

    function request(action: SandboxAction): void {
        goLive(); // Return to the present before sending the command, so that the user can watch it run.
        void performAction(session, action, target);
    }

    onMount(() => {
        session.followIncidents();
        let before = performance.now();
        let request = requestAnimationFrame(function tick(ms: number) {
            request = requestAnimationFrame(tick);
            viewer.tick();
            if (!hasChart) viewer.advanceEvenly(ms - before);
            before = ms;
        });
        return () => cancelAnimationFrame(request);
    });
</script>

{#snippet firstStep()}
    {#each firstSteps as action, i (i)}
        <button class="b" class:pri={i === 0} type="button" onclick={() => request(action)}>{action.label}</button>
    {/each}
{/snippet}

{#snippet attemptKicker()}
    Attempt {attempts?.shown?.number} ·
    <button class="inline" type="button" onclick={() => viewer.replay()}>{viewer.replaying ? 'Stop' : 'Replay'}</button>
{/snippet}

{#snippet replayNotice()}
    <span>
        <b class="brass"
            >{viewer.diagram && viewer.step > 0
                ? `Replay, step ${viewer.step} of ${incident?.steps.length}.`
                : `This is the ${session.module ? 'model' : 'cluster'} at ${(looking.at / 1e9).toFixed(1)} s.`}</b
        >
        {#if !session.recorded && !session.ended && !session.module}The cluster is {viewer.frozen
                ? 'frozen'
                : 'still running'}.{/if}
    </span>
{/snippet}

{#snippet heldNotice()}
    <b class="brass">The picture shows the end of the attempt.</b>
{/snippet}

{#snippet recap()}
    <div class="recap">
        <div class="reading" bind:this={reading}>
            {#if attempts && !session.recorded}<Progress {attempts} nowNs={looking.now} idle={!incident} />{/if}
            {#if incident}
                {#key incident.id}
                    <Account
                        {incident}
                        current={viewer.step}
                        {terms}
                        told={attempts?.told}
                        kicker={viewer.showsAttempt ? attemptKicker : undefined}
                        onstep={(step) => viewer.open(incident, step)}
                    >
                        {@render firstStep()}
                        {#each suggests ? incident.actions : [] as { label, command }, i (i)}
                            <button
                                class="b"
                                class:pri={i === 0 &&
                                    firstSteps.length === 0 &&
                                    looking.live &&
                                    incident.state !== State.RECOVERED}
                                type="button"
                                title={typed.line(command)}
                                onclick={() => void session.act(command)}>{label}</button
                            >
                        {/each}
                        {#if !viewer.diagram && !session.module && incident.toNs > incident.fromNs}
                            <button class="b" type="button" onclick={() => viewer.replay()}
                                ><Icon name="resume" fill /> Replay this</button
                            >
                        {/if}
                        {#if stepEvent && !(attempts && !rewound) && !isCommand && !task && !session.carried && !session.testsProgram}<SourceButton
                                {session}
                                event={stepEvent}
                            />{/if}
                    </Account>
                {/key}
            {:else if !task && !attempts}
                <div class="account">
                    <h2>
                        {session.incidents || session.unexplained ? 'Nothing to report yet' : 'Reading the events…'}
                    </h2>
                    <p class="outlook">
                        {session.unexplained || 'The effects of your actions will be explained here.'}
                    </p>
                    <div class="offers">{@render firstStep()}</div>
                </div>
            {/if}
            {#if failure}
                {#if failure.evidence?.explanation}<Explanation
                        text={failure.evidence.explanation}
                        open={!failure.waiting}
                    />{/if}
                <details class="all-checks"><summary>All checks</summary>{@render checks()}</details>
            {:else}{@render checks()}{/if}
            {#if attempts}<Earlier
                    all={attempts.interruptions}
                    heading="What your faults did"
                    originNs={attempts.shown?.fromNs ?? 0}
                    open={undefined}
                    onopen={show}
                />{/if}
            {#if attempts?.state?.commandNs && session.incidents && (!viewer.showsAttempt || attempts.shown?.disturbed) && !session.module}
                <details class="history" ontoggle={(event) => event.currentTarget.scrollIntoView({ block: 'nearest' })}>
                    <summary>Other incidents</summary>
                    <Earlier all={session.incidents} open={incident} onopen={(other) => viewer.open(other)} />
                </details>
            {/if}
        </div>
        {#if attempts}<Results {attempts} maxRows={rowsByCrowding[crowding] ?? 1} />
        {:else if session.incidents}<Earlier
                all={session.incidents}
                open={incident}
                onopen={(other) => viewer.open(other)}
            />{/if}
    </div>
{/snippet}

<main
    class="liveview"
    class:tasked={task}
    class:sequenced={viewer.diagram}
    class:sandboxed={attempts}
    class:rewound={viewer.diagram && rewound && !attempts}
    bind:clientHeight={viewHeight}
    id="main"
    data-drawn={staged.drawn}
>
    {#if !task}<h1 class="sr">{session.title || session.run?.name}</h1>{/if}
    <div class="story">
        {#if showsSettings}
            {@render settings()}
        {:else}
            {@render pinned()}
            {#if attempts}<Experiments
                    {attempts}
                    canAct={session.canAct}
                    folded={crowding > 0 || (phone && attempts.results.rows.length > 0)}
                />{/if}
            {#if !recapBesideChart}{@render recap()}{/if}
        {/if}
    </div>
    <div class="scenery">
        {#if failure}
            <Failure {session} incident={failure} step={viewer.step} at={looking.at} onopen={show} {onjump} />
        {/if}
        <section class="figure" style:min-height={phone ? `${pictureHeight}px` : undefined} aria-label="Cluster">
            <LivePicture
                {session}
                {staged}
                at={viewer.pictureNs}
                live={looking.live}
                {controls}
                {target}
                {numerals}
                scene={attempts?.scene}
                action={incident?.kind === Kind.REQUEST
                    ? { nodes: [], atNs: incident.atNs }
                    : incident?.kind === Kind.PROTOCOL
                      ? undefined
                      : incident}
                onheight={(pixels) => (pictureHeight = pixels)}
                onpick={pick}
                {onjump}
                notice={rewound ? replayNotice : holdsDisturbed ? heldNotice : undefined}
            >
                {#snippet buttons()}
                    {#each actions.filter(({ place }) => place === Place.TOOLBAR) as action, i (i)}
                        <button class="b" type="button" onclick={() => request(action)}>{action.label}</button>
                    {/each}
                    {#each toolbarControls as { title, line }, i (i)}
                        <button
                            class="b"
                            type="button"
                            title={typed.line(line)}
                            disabled={killsStoppedNode(line)}
                            onclick={() => runQuietly(line)}>{title}</button
                        >
                    {/each}
                    {#if optionalChart}
                        <button class="b" type="button" onclick={() => (wantsChart = !wantsChart)}
                            >{wantsChart ? 'Hide' : 'Show'} messages</button
                        >
                    {/if}
                    {#if attempts && !session.recorded && !session.looksOnly}
                        <button class="b" type="button" title="Start again, and keep your results" onclick={onreset}
                            >Reset</button
                        >
                    {/if}
                    {#if !hasChart && viewer.frozen && session.canSetPace}
                        <button class="b pri" type="button" onclick={() => viewer.setPace(viewer.pace)}>Unfreeze</button
                        >
                    {/if}
                    {#if !hasChart && (rewound || holdsDisturbed)}<button
                            class="b"
                            class:pri={rewound}
                            type="button"
                            onclick={goLive}>{session.recorded ? 'Go to the end' : 'Back to live'}</button
                        >{/if}
                    {#if !session.recorded}<button
                            class="b"
                            type="button"
                            aria-expanded={typing}
                            onclick={() => (typing = !typing)}>Command</button
                        >{/if}
                {/snippet}
            </LivePicture>
            <div class="overlay">{@render overlay()}</div>
        </section>
        {#if task && session.canAct}{@render settings()}{/if}
        {#if attempts?.state && session.canAct && !session.module}<Faults
                faults={attempts.state.faults}
                onact={runQuietly}
            />{/if}
        {#if attempts}<Dials
                {attempts}
                {extendedText}
                canAct={session.canAct}
                nameOf={(node) => session.labelOf(node)}
            />{/if}
        {#if hasChart}
            <Chart
                {session}
                {looking}
                {viewer}
                {paper}
                {controls}
                cluster={staged.clusterAt(viewer.pictureNs, looking.live && !session.recorded)}
                upright={phone}
                onpick={pick}
                {onjump}
            />
        {/if}
        {#if recapBesideChart}{@render recap()}{/if}
    </div>
</main>
