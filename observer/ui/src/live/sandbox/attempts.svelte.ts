// Decides which attempt a sandbox shows, and sends the learner's choices to the observer.
import { create } from '@bufbuild/protobuf';
import { untrack } from 'svelte';
import {
    describeFaults,
    loadResults,
    mergeResults,
    noResults,
    saveResults,
    type Results,
} from '../../model/sandbox-results';
import type { Session } from '../../model/session.svelte';
import type { Looking } from '../../timeline/view.svelte';
import type { Bead, PictureProps } from '../../walk/picture';
import {
    Incident_Kind as Kind,
    Incident_State as State,
    IncidentSchema,
    IncidentsSchema,
    type Incident,
    type Incidents,
} from '../../wire/gen/incident_pb';
import { SandboxState_Phase as Phase, type Sandbox, type SandboxAttempt } from '../../wire/gen/lab_pb';
import { LabDoSchema, type LabDo } from '../../wire/gen/session_pb';
import { replayEndNs, type Viewer } from '../viewer.svelte';

export type Scene = Pick<PictureProps<unknown>, 'attempt' | 'sandbox' | 'beads' | 'onbead'> & {
    parts: string[];
    outdated: boolean; // True if the picture shows an earlier text, or one that was processed with other settings.
};

/** Presents an attempt as an incident, so that it gets the same account, replay and sequence diagram. */
function asIncident(attempt: SandboxAttempt): Incident {
    const { number, headline, shown, fromNs, toNs } = attempt;
    const faults = describeFaults(attempt);
    let reached = fromNs;
    const steps = (shown?.told ?? []).map(({ parts, event, atNs, node }, i, all) => ({
        sentence: parts.map(({ text }) => text).join(''),
        event: Number(event),
        // Closing sentences without an event describe the end of the attempt.
        atNs: (reached = all.slice(i).some((told) => told.event) ? Math.min(toNs, Math.max(reached, atNs)) : toNs),
        nodes: node ? [node] : [],
    }));
    return create(IncidentSchema, {
        id: -number,
        kind: Kind.REQUEST,
        state: faults ? State.ENDED : State.DONE,
        waiting: faults,
        headline,
        atNs: fromNs,
        fromNs,
        toNs,
        steps,
    });
}

export class Attempts {
    pending = $state(false); // The observer has not yet reported the attempt that was requested.
    refusal = $state('');
    private earlier: Results; // The observer reports only the latest attempts.

    /** Call this while a component is being initialized, because it creates effects. */
    constructor(
        readonly file: Sandbox,
        private readonly session: Session,
        private readonly looking: Looking,
        private readonly viewer: Viewer,
    ) {
        const name = session.lab?.name ?? '';
        this.earlier = session.recorded ? noResults : loadResults(name);
        viewer.chooseLiveIncident = (focused) => this.liveIncident(focused);
        $effect(() => {
            if (session.recorded || !this.state) return;
            this.earlier = this.results;
            saveResults(name, this.earlier);
        });
        $effect(() => {
            void this.state;
            this.pending = false;
        });
        $effect(() => {
            void this.outcomeKey;
            untrack(() => this.open(this.held));
        });
    }

    readonly state = $derived.by(
        () => (this.session.recorded ? this.session.story.at(-1)?.state : this.session.labState)?.sandbox,
    );
    readonly results = $derived.by(() => mergeResults(this.earlier, this.state, this.file.dials));
    readonly busy = $derived.by(() => this.pending || this.state?.queued === true || this.state?.current !== undefined);
    readonly running = $derived.by(() => (this.state?.phase === Phase.RUNNING ? this.state.current : undefined));
    /** The last attempt, until the learner does something else. */
    readonly held = $derived.by(() => (this.state?.holds ? this.state.attempts.at(-1) : undefined));

    // An incident can still grow after the attempt that caused it has ended.
    private readonly outcomeKey = $derived.by(() => {
        const account = this.accountOf(this.held);
        return `${this.held?.number} ${account?.id} ${account && replayEndNs(account)}`;
    });

    /** The attempt in the picture. */
    readonly shown = $derived.by((): SandboxAttempt | undefined => {
        if (this.looking.live) return this.running ?? this.held;
        const ns = this.viewer.diagram ? (this.viewer.incident?.atNs ?? 0) : this.looking.at;
        return this.state?.attempts.findLast(({ fromNs, toNs }) => fromNs <= ns && ns <= toNs);
    });

    /** The sentences of the open account, if the lab wrote them. */
    readonly told = $derived.by(() => (this.viewer.showsAttempt ? (this.shown?.shown?.told ?? []) : undefined));

    private readonly hasUntriedSettings = $derived.by(() => {
        const { attempts = [], dials = [], commandNs = 0, sinceNs = 0 } = this.state ?? {};
        const tried = attempts.at(-1)?.dials ?? this.file.dials.map(({ start, choices }) => start || choices[0]?.value);
        return !this.shown && commandNs < sinceNs && dials.some((value, i) => value !== tried[i]);
    });

    readonly scene = $derived.by((): Scene => {
        const { shown, state, viewer, file } = this;
        const named = (values: readonly string[] = []): Record<string, string> =>
            Object.fromEntries(file.dials.map((dial, i) => [dial.as, values[i] ?? '']));
        const reached = this.told?.slice(0, viewer.step) ?? [];
        return {
            parts: file.show.length > 0 ? [...file.show, ...reached.flatMap(({ show }) => show)] : [],
            outdated:
                file.dials.some(({ text }) => text) &&
                Boolean(shown?.failed || (this.looking.live && (this.refusal || this.hasUntriedSettings))),
            beads: reached.map(({ event, atNs, node, at }, i): Bead => ({
                n: i + 1,
                event: Number(event),
                ns: atNs,
                node,
                at,
                now: i + 1 === viewer.step,
            })),
            onbead: (n) => viewer.open(viewer.incident, n),
            attempt: { value: shown?.action ?? '', fromNs: shown?.fromNs ?? state?.sinceNs ?? 0 },
            sandbox: {
                start: this.session.canAct ? (value) => void this.start({ case: 'attempt', value }) : undefined,
                dials: named((shown ?? state)?.dials),
                running: shown !== undefined && shown === this.running,
                earlier: (state?.attempts ?? [])
                    .filter(({ number, failed }) => !failed && number < (shown?.number ?? Infinity))
                    .slice(-4)
                    .map((attempt) => ({ ...attempt, dials: named(attempt.dials) })),
            },
        };
    });

    /** The accounts of the faults and repairs that the learner caused while the shown attempt was running. */
    readonly interruptions = $derived.by((): Incidents => {
        const { shown, session, viewer } = this;
        const times = viewer.showsAttempt ? (shown?.faults.flatMap(({ fromNs, toNs }) => [fromNs, toNs]) ?? []) : [];
        const incidents = (session.incidents?.incidents ?? []).filter(
            ({ kind, atNs }) => (kind === Kind.FAULT || kind === Kind.REPAIR) && atNs > 0 && times.includes(atNs),
        );
        return create(IncidentsSchema, { incidents });
    });

    private causedBetween(fromNs: number, toNs: number): Incident | undefined {
        const all = this.session.incidents?.incidents.filter(({ atNs }) => fromNs <= atNs && atNs <= toNs);
        return all?.find(({ kind }) => kind === Kind.FAULT) ?? all?.[0];
    }

    /** Returns the explanation of an attempt that ran to its end. */
    accountOf(attempt: SandboxAttempt | undefined): Incident | undefined {
        if (!attempt || attempt.failed) return undefined;
        const caused = attempt.shown ? undefined : this.causedBetween(attempt.fromNs, attempt.toNs);
        if (!caused && attempt.disturbed && !attempt.headline) return undefined;
        return caused ?? asIncident({ ...attempt, headline: attempt.headline || attempt.label });
    }

    /** Hides the incidents of the sandbox's own setup. */
    private liveIncident(focused: Incident | undefined): Incident | undefined {
        const { commandNs = 0, sinceNs = 0, faulty = false, current } = this.state ?? {};
        if (commandNs > 0 && !current && commandNs >= sinceNs && (focused?.atNs ?? 0) >= commandNs) return focused;
        // A dial has split or healed the network.
        const ofNetwork = focused?.kind === Kind.FAULT || focused?.kind === Kind.REPAIR;
        if (
            ofNetwork &&
            !current &&
            !this.held &&
            focused.atNs > Math.max(commandNs, this.state?.attempts.at(-1)?.toNs ?? 0)
        )
            return focused;
        const disturbed = faulty || (current ?? this.held)?.disturbed === true;
        return disturbed || (commandNs > 0 && commandNs >= sinceNs)
            ? this.causedBetween(commandNs, commandNs)
            : undefined;
    }

    open(attempt: SandboxAttempt | undefined): void {
        const account = this.accountOf(attempt);
        if (!attempt || !account) return this.viewer.close();
        this.viewer.open(account);
        this.looking.goTo(Math.max(attempt.toNs, replayEndNs(account)));
    }

    private async send(verb: LabDo['verb']): Promise<boolean> {
        this.refusal = '';
        try {
            await this.session.ask({ case: 'lab', value: create(LabDoSchema, { verb }) });
            return true;
        } catch (error) {
            const reason = error instanceof Error ? error.message : String(error);
            this.refusal = `${reason.charAt(0).toUpperCase()}${reason.slice(1)}.`;
            return false;
        }
    }

    setDial(name: string, value: string): Promise<boolean> {
        this.viewer.close();
        return this.send({ case: 'dial', value: `${name}=${value}` });
    }

    stop(): Promise<boolean> {
        return this.send({ case: 'pause', value: true });
    }

    async start(verb: Extract<LabDo['verb'], { case: 'attempt' | 'experiment' }>): Promise<void> {
        if (this.busy) return;
        this.pending = true;
        this.viewer.close();
        if (this.viewer.frozen) this.viewer.setPace(this.viewer.pace);
        if (!(await this.send(verb))) this.pending = false;
    }
}
