<!-- The live view of a run: an explanation on the left, the cluster's picture at the top, and the timeline below
     it. -->
<script lang="ts">
    import { onMount, untrack, type Snippet } from 'svelte';
    import type { Deed } from '../model/keys';
    import { sandboxes } from '../model/sandbox';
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
    import { Viewer } from './viewer.svelte';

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
        pinned,
        checks,
        settings,
        overlay,
    }: Props = $props();
    let pictureHeight = $state(0);

    const viewer = untrack(() => new Viewer(session, looking, () => phone));
    const pick = (node: number): void => void (target = node);
    const incident = $derived(viewer.incident);
    const stepEvent = $derived(viewer.diagram && !looking.live ? incident?.steps[viewer.step - 1]?.event : 0);
    const isCommand = $derived(
        stepEvent === incident?.event && (incident?.kind === Kind.FAULT || incident?.kind === Kind.REPAIR),
    );
    const task = $derived(session.lab?.task);
    const suggests = $derived(session.canAct && !task);
    const actions = $derived(suggests && !session.lab ? session.actions : []);
    const untouched = $derived(!session.incidents?.incidents.some(({ kind }) => kind === Kind.FAULT));
    const ready = $derived.by(() => {
        const isReady = staged.liveView?.isReady;
        const stageState = isReady && staged.at(0, true);
        return !isReady || (stageState !== undefined && isReady(stageState));
    });
    const firstSteps = $derived(actions.filter(({ place }) => untouched && ready && place === Place.FIRST_STEP));
    const numerals = $derived(
        (incident?.steps ?? [])
            .slice(0, viewer.step)
            .flatMap((step, i) => step.nodes.map((node) => ({ node, n: i + 1, now: i + 1 === viewer.step }))),
    );
    const terms = $derived.by(() => {
        const name = sandboxes[session.run?.protocol.split('+')[0] ?? '']?.lab;
        return [session.labs.find((lab) => lab.name === name), session.lab].flatMap((lab) => lab?.terms ?? []);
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
            if (step === 0) continue;
            viewer.open(violation, step);
            return true;
        }
        return false;
    }

    export function show(chosen: Incident): void {
        viewer.open(chosen);
    }

    function request(action: SandboxAction): void {
        goLive(); // Return to the present before sending the command, so that the user can watch it run.
        void performAction(session, action, target);
    }

    onMount(() => {
        session.followIncidents();
        let request = requestAnimationFrame(function tick() {
            request = requestAnimationFrame(tick);
            viewer.tick();
        });
        return () => cancelAnimationFrame(request);
    });
</script>

{#snippet firstStep()}
    {#each firstSteps as action, i (i)}
        <button class="b" class:pri={i === 0} type="button" onclick={() => request(action)}>{action.label}</button>
    {/each}
{/snippet}

{#snippet replayNotice()}
    <span>
        <b class="brass"
            >{viewer.diagram && viewer.step > 0
                ? `Replay, step ${viewer.step} of ${incident?.steps.length}.`
                : `This is the cluster at ${(looking.at / 1e9).toFixed(1)} s.`}</b
        >
        {#if !session.recorded && !session.ended}The cluster is {viewer.frozen ? 'frozen' : 'still running'}.{/if}
    </span>
{/snippet}

<main
    class="liveview"
    class:tasked={task}
    class:sequenced={viewer.diagram}
    class:rewound={viewer.diagram && !looking.live}
    id="main"
    data-drawn={staged.drawn}
>
    {#if !task}<h1 class="sr">{session.title || session.run?.name}</h1>{/if}
    <div class="story">
        {#if showsSettings}
            {@render settings()}
        {:else}
            {@render pinned()}
            <div class="recap">
                <div class="reading">
                    {#if incident}
                        {#key incident.id}
                            <Account
                                {incident}
                                current={viewer.step}
                                {terms}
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
                                {#if stepEvent && !isCommand && !task && !session.carried && !session.testsProgram}<SourceButton
                                        {session}
                                        event={stepEvent}
                                    />{/if}
                            </Account>
                        {/key}
                    {:else if !task}
                        <div class="account">
                            <h2>
                                {session.incidents || session.unexplained
                                    ? 'Nothing to report yet'
                                    : 'Reading the events…'}
                            </h2>
                            <p class="outlook">
                                {session.unexplained || 'The effects of your actions will be explained here.'}
                            </p>
                            <div class="offers">{@render firstStep()}</div>
                        </div>
                    {/if}
                    {@render checks()}
                </div>
                {#if session.incidents}<Earlier
                        all={session.incidents}
                        open={incident}
                        onopen={(other) => viewer.open(other)}
                    />{/if}
            </div>
        {/if}
    </div>
    <div class="scenery">
        <section class="figure" style:min-height={phone ? `${pictureHeight}px` : undefined} aria-label="Cluster">
            <LivePicture
                {session}
                {staged}
                at={viewer.pictureNs}
                live={looking.live}
                {controls}
                {target}
                {numerals}
                action={incident?.kind === Kind.REQUEST
                    ? { nodes: [], atNs: incident.atNs }
                    : incident?.kind === Kind.PROTOCOL
                      ? undefined
                      : incident}
                onheight={(pixels) => (pictureHeight = pixels)}
                onpick={pick}
                {onjump}
                notice={looking.live ? undefined : replayNotice}
            >
                {#snippet buttons()}
                    {#each actions.filter(({ place }) => place === Place.TOOLBAR) as action, i (i)}
                        <button class="b" type="button" onclick={() => request(action)}>{action.label}</button>
                    {/each}
                    {#if session.module && !looking.live}<button class="b pri" type="button" onclick={goLive}
                            >{session.recorded ? 'Go to the end' : 'Back to live'}</button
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
        {#if !session.module}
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
    </div>
</main>
