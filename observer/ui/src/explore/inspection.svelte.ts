// Tracks what the inspector shows, and steps through a run's events.
import { untrack } from 'svelte';
import type { Session } from '../model/session.svelte';
import { animate } from '../shell/frames.svelte';
import type { Staged } from '../stages/staged.svelte';
import { Paper } from '../timeline/paper';
import { neighbour, sceneOf, type Scene } from '../timeline/scene';
import type { Looking } from '../timeline/view.svelte';

/** A run on the screen. A fork's original has a pane of its own. */
export interface Pane {
    session: Session;
    paper: Paper;
    staged: Staged;
}

export class Inspection {
    tab = $state<'event' | 'node' | 'link'>('event');
    isOpen = $state(false); // This matters only where the inspector has no column of its own.
    pane: Pane; // The one whose event is selected.
    readonly paper = new Paper(
        (wish) => this.session.look(wish),
        () => this.session.lanes,
    );
    private readonly own: Pane;
    private pendingStep = $state.raw<{ forward: boolean; times: number; turn: number }>();

    /** Call this while a component is being initialized, because it creates effects. */
    constructor(
        private readonly session: Session,
        private readonly looking: Looking,
        staged: Staged,
    ) {
        this.own = { session, paper: this.paper, staged };
        this.pane = $state.raw(this.own);
        $effect.pre(() => {
            void session.run;
            untrack(() => this.paper.forget(session.recorded));
            this.tab = 'event';
        });
        animate({
            tick: () => {
                const pending = this.pendingStep;
                if (pending && this.paper.turn !== pending.turn) this.step(pending.forward, pending.times);
            },
            isMoving: () => this.pendingStep !== undefined,
        });
    }

    scene({ paper } = this.own): Scene {
        const { view, now } = this.looking;
        return sceneOf(paper.pieces(view, true), view, now);
    }

    /** Both runs number their events alike, so only one of them may have a selection. */
    private moveTo(pane: Pane): void {
        if (pane !== this.pane) void this.pane.session.select(0);
        [this.pane, this.tab] = [pane, 'event'];
    }

    /** Selects an event and brings it into view. The ordinal 0 clears the selection. */
    async select(ordinal: number, pane = this.own): Promise<void> {
        this.moveTo(pane);
        this.isOpen = ordinal > 0;
        await pane.session.select(ordinal);
        const event = pane.session.selected?.happening;
        if (event?.ordinal !== ordinal) return;
        const { from, to } = this.looking.view;
        if (event.ns < from || event.ns > to) this.looking.goTo(event.ns);
    }

    step(forward: boolean, times: number): void {
        const scene = this.scene();
        let { at } = this.looking;
        let event = 0;
        for (let i = 0; i < times; i++) {
            const next = neighbour(scene, at, forward);
            if (!next) break;
            [at, event] = [next.ns, next.event];
        }
        // If the neighboring events are still loading, take the step when they arrive.
        this.pendingStep = !event && scene.waiting ? { forward, times, turn: this.paper.turn } : undefined;
        if (!event) return;
        this.looking.goTo(at);
        this.moveTo(this.own);
        void this.session.select(event);
    }

    /** If the user prefers reduced motion, Play advances by one event. */
    play(): void {
        const { live, playing } = this.looking;
        if (matchMedia('(prefers-reduced-motion: reduce)').matches && !live && !playing) this.step(true, 1);
        else this.looking.toggle();
    }
}
