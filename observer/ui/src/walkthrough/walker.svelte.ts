// Controls the playback of a walkthrough. Each scene first runs on the cluster, usually unseen. It is then replayed with
// captions and rests on its final frame. The lab waits for the reader before it starts the next scene.
import {
    AnswerState,
    BeatPhase,
    type Beat,
    type Exercise,
    type Lab,
    type LabState,
    type Shown,
} from '../wire/gen/lab_pb';
import { isMet, whyWrong, type Prediction } from '../model/answer';
import type { Session } from '../model/session.svelte';
import { localStore } from '../platform/web-storage';
import { pictureReadingMs } from '../walk/picture-reading';
import { canWatchLive, findBeat, listScenes, resultCaption, type Scene } from '../walk/scenes';
import { partsReadingMs, readingMs, Shot } from '../walk/shot';

export type Phase =
    | 'live' // The scene is running on the cluster.
    | 'asking' // A question is waiting for an answer.
    | 'choosing' // A hands-on step has no result to show. It waits for an attempt.
    | 'again' // The scene is being replayed from the recording.
    | 'held' // The replay rests on its final frame.
    | 'lost' // The expected events did not occur.
    | 'end';

const autoplayKey = 'orrery-autoplay';
// A step that is watched live is drawn this far in the past, because the page hears of the step's end a little late.
const liveDelayNs = 0.3e9;
const maxDenseMs = 3000; // The most time that dense pictures add to one scene.
const settledMs = 600; // If a step awaits no event, its commands get this long to take effect before its question.
const watchMs = 2000; // The time to read a step's hint before its replay or its question.
const titleMs = 1200; // A step's title is shown at least this long before its replay.
const maxLoadingMs = 3000; // The longest that playback waits for the picture to load.
// One frame advances playback by at most this much, so that a stall or a hidden tab does not skip captions.
const maxFrameMs = 100;

/* Returns how far playback advances in one frame. Tests can set `readerFrameMs` to use a fixed step instead of the real
 * time. */
const playbackElapsedMs = (elapsedMs: number): number => {
    const { readerFrameMs } = globalThis as { readerFrameMs?: number };
    return readerFrameMs ?? Math.min(elapsedMs, maxFrameMs);
};

export class Walker {
    phase = $state<Phase>('live');
    scene = $state.raw<Scene | undefined>();
    shot = $state.raw<Shot | undefined>();
    at = $state(0); // The playhead, in nanoseconds of cluster time.
    ms = $state(0); // The playback time within the current replay.
    stopped = $state(false);
    holdProgress = $state(0); // How much of the pause after the replay has passed, from 0 to 1.
    autoplay = $state(localStore.getItem(autoplayKey) !== 'off'); // False if the reader advances each caption by hand.
    private autoAdvance = $state(true); // False if this scene waits on its final frame even with autoplay.
    pictureNumbers: () => string[] = () => []; // Returns the numbers in the picture. The view sets this.
    loading = $state(false); // True while waiting for the picture to load or for the next scene to start.
    captionCount = $state(0); // The number of captions whose events the replay has reached.
    private recordingAnswers = $state.raw<Record<number, Prediction>>({}); // Keyed by question index.
    leads = $state(false); // True once the observer has been told to wait for this page between scenes.
    readonly scenes = $derived.by(() =>
        this.lab && this.labState ? listScenes(this.lab, this.labState, this.session.recorded) : [],
    );
    preview = $state(''); // The slider's value, from when the reader moves it until an attempt is shown.
    private newestKey = ''; // The key of the latest scene that the run has reached.
    private sceneAgeMs = 0; // The time spent on this scene before its replay.
    private sceneFinished = $state(false); // True once the observer has been told that the reader finished this scene.
    private skipsToEnding = false; // True from when the reader skips the last step until the ending appears.
    private slowdown = $state(1); // The factor by which the current caption's time is extended.
    private timedCaption = 0; // The caption that `slowdown` was computed for.
    private denseMs = 0; // The time that dense pictures have added to this scene.
    private numbersRead: string[] = []; // The numbers in the picture at the previous caption.
    private loadingMs = 0; // How long playback has waited for the picture.

    /** If `prefersReducedMotion` returns true, a replay shows one still image per caption. `isDrawn` returns whether
     * the picture for a given time has loaded. */
    constructor(
        private readonly session: Session,
        readonly prefersReducedMotion: () => boolean = () => false,
        private readonly isDrawn: (ns: number) => boolean = () => true,
    ) {}

    private get lab(): Lab | undefined {
        return this.session.lab;
    }

    private get labState(): LabState | undefined {
        const { session } = this;
        return session.recorded ? session.story[session.story.length - 1]?.state : session.labState;
    }

    /** The user's answer to the current question. */
    get prediction(): Prediction | undefined {
        const exercise = this.scene?.exercise ?? -1;
        const state = this.labState?.exercises[exercise];
        return this.session.recorded
            ? this.recordingAnswers[exercise]
            : state && { choice: state.mine, number: state.mineNumber };
    }

    /** Explains why the user's answer is wrong. Empty if it is correct or the result is not yet known. */
    get wrongAnswerReason(): string {
        const exercise = this.lab?.exercises[this.scene?.exercise ?? -1];
        const state = this.labState?.exercises[this.scene?.exercise ?? -1];
        return exercise && state?.state === AnswerState.ANSWER_MEASURED && this.prediction
            ? whyWrong(exercise, state, this.prediction)
            : '';
    }

    private get isPredictionWrong(): boolean {
        const exercise = this.lab?.exercises[this.scene?.exercise ?? -1];
        const state = this.labState?.exercises[this.scene?.exercise ?? -1];
        return !!exercise && !!state && !!this.prediction && !isMet(exercise, state, this.prediction);
    }

    get sceneBefore(): Scene | undefined {
        return this.scenes[this.scenes.findIndex((s) => s.key === this.scene?.key) - 1];
    }

    /** True while the replay shows a time that the previous scene had already passed. */
    get isRewound(): boolean {
        return this.shot?.shown.still === false && this.at < (this.sceneBefore?.shown?.toNs ?? 0);
    }

    /* A replay's lead-in must not undo the end of the previous scene, unless the replay is about that earlier time. */
    private withoutRewind(shown: Shown, ns: number): number {
        const previousNs = this.sceneBefore?.shown?.toNs ?? 0;
        const firstNs = Math.min(shown.fromNs, ...shown.told.map(({ atNs }) => atNs));
        return previousNs <= firstNs ? Math.max(previousNs, ns) : ns;
    }

    /* The number of the caption that shows the result of the current question, or Infinity if there is no result. */
    private get resultCaption(): number {
        const exercise = this.lab?.exercises[this.scene?.exercise ?? -1];
        const state = this.labState?.exercises[this.scene?.exercise ?? -1];
        return exercise && state?.state === AnswerState.ANSWER_MEASURED ? resultCaption(exercise, state) : Infinity;
    }

    /** True once the replay has reached the result of the current question. */
    get showsResult(): boolean {
        return this.shot !== undefined && this.captionCount >= this.resultCaption;
    }

    /** The number of captions on the screen. It exceeds `captionCount` while a caption is ahead of its event. */
    get textCount(): number {
        return this.shot?.textsShownAt(this.ms) ?? 0;
    }

    /** The speed of the replay, or 0 while cluster time is stopped. */
    get pace(): number {
        return (this.shot?.paceAt(this.ms) ?? 1) / this.slowdown;
    }

    /** True if the final frame is shown and the next scene will start by itself. */
    get isCountingDown(): boolean {
        const awaitsReader = this.scene?.handsOn !== undefined || this.isPredictionWrong;
        return this.phase === 'held' && this.autoplay && this.autoAdvance && !this.stopped && !awaitsReader;
    }

    /** True if nothing will move until the reader continues. */
    get isPaused(): boolean {
        if (this.phase === 'held') return !this.isCountingDown;
        return this.stopped || (this.phase === 'again' && this.ms >= this.manualStopMs);
    }

    /* Without autoplay, the replay stops just before the next caption appears. */
    private get manualStopMs(): number {
        return this.autoplay ? Infinity : (this.shot?.textTimes[this.textCount] ?? Infinity) - 1;
    }

    /** The duration of the scene's replay and final frame, plus the time to read a goal or an answer's feedback. */
    get sceneMs(): number {
        const textMs = readingMs(this.wrongAnswerReason) + partsReadingMs(this.scene?.handsOn?.goal ?? []);
        return this.shot ? this.shot.lengthMs + this.shot.holdMs + textMs : 0;
    }

    /** The fraction of the scene that has been played, from 0 to 1. */
    get sceneProgress(): number {
        if (!this.shot) return 0;
        const { lengthMs, holdMs } = this.shot;
        return (this.ms + (this.phase === 'held' ? this.holdProgress * holdMs : 0)) / (lengthMs + holdMs);
    }

    /** Call this when a run starts or restarts. */
    reset(): void {
        this.scene = undefined;
        this.shot = undefined;
        this.stopped = false;
        this.at = 0;
        this.recordingAnswers = {};
        this.leads = this.skipsToEnding = false;
        this.phase = 'live';
    }

    /** True if the passing of time changes anything, so that tick() is needed in every frame. */
    get isMoving(): boolean {
        if (this.phase === 'live') return !this.stopped;
        if (this.phase === 'asking') return this.sceneAgeMs < settledMs;
        if (this.phase === 'again') return !this.stopped && (this.loading || this.ms < this.stopMs);
        return this.isCountingDown;
    }

    /** True if the lab has finished its step, so nothing depends on the run's time until the reader acts. */
    get awaitsReader(): boolean {
        const { BEAT_READING, BEAT_ASKING, BEAT_CHOOSING, BEAT_ENDED } = BeatPhase;
        const isWaiting = [BEAT_READING, BEAT_ASKING, BEAT_CHOOSING, BEAT_ENDED].some(
            (p) => p === this.labState?.phase,
        );
        return isWaiting && this.leads && this.phase !== 'live' && (this.phase === 'end' || !this.sceneFinished);
    }

    /** The state that tick() reacts to, even while nothing moves. */
    get inputs(): unknown[] {
        return [this.labState, this.scenes, this.scene, this.phase, this.ms, this.stopped, this.sceneFinished];
    }

    /** Advances by one animation frame. `now` is the cluster time, and `elapsedMs` is the time since the last frame. */
    tick(now: number, elapsedMs: number): void {
        const ms = playbackElapsedMs(elapsedMs);
        this.takeControl();
        this.syncWithRun();
        this.loading = this.phase === 'held' && this.sceneFinished;
        if (this.phase === 'live') this.tickLive(now, ms);
        else if (this.phase === 'asking') this.tickQuestion(now, ms);
        else if (this.phase === 'again' && !this.stopped && this.isPictureReady(elapsedMs)) this.tickReplay(ms);
        else if (this.isCountingDown) this.tickHold(ms);
    }

    /* Returns true if the picture has loaded, or if we have waited too long for it. Playback waits for this, so that
     * the captions do not get ahead of the picture. */
    private isPictureReady(elapsedMs: number): boolean {
        this.loadingMs = this.isDrawn(this.at) ? 0 : this.loadingMs + Math.min(elapsedMs, maxFrameMs);
        this.loading = this.loadingMs > 0 && this.loadingMs <= maxLoadingMs;
        return !this.loading;
    }

    /* Tells the observer that this page decides when the next scene starts. */
    private takeControl(): void {
        if (this.leads || this.session.recorded || !this.session.labState) return;
        this.leads = true;
        this.session.labDo({ case: 'lead', value: true });
    }

    /* Moves to the run's newest scene, unless the reader has gone back to an earlier one. */
    private syncWithRun(): void {
        const scenes = this.scenes;
        const newest = scenes[scenes.length - 1];
        if (!newest || (this.phase === 'end' && newest.key === this.newestKey)) return;
        if (this.isReadingSetupHint(newest)) return;
        const current = scenes.find((s) => s.key === this.scene?.key);
        const advanced = newest.key !== this.newestKey && this.scene?.key === this.newestKey;
        this.newestKey = newest.key;
        if (!current) this.startScene((this.session.recorded ? scenes[0] : newest) ?? newest);
        else if (advanced) this.startScene(newest);
        else if (!this.session.recorded) this.updateCurrentScene(current);
    }

    /* Returns true while the reader still needs time for the hint that precedes a question. */
    private isReadingSetupHint(newest: Scene): boolean {
        const { lab, scene } = this;
        const before = lab && scene && scene.exercise < 0 && newest.exercise >= 0 && scene.beat === newest.beat;
        return (
            this.phase === 'live' &&
            !this.session.recorded &&
            this.sceneAgeMs < watchMs &&
            !!before &&
            !scene.shown &&
            !!findBeat(lab, scene.beat)?.watch
        );
    }

    /* Updates the phase when a question opens or is answered, when the scene fails, or when the lab ends. */
    private updateCurrentScene(scene: Scene): void {
        if (this.skipsToEnding && this.labState?.phase === BeatPhase.BEAT_ENDED) {
            this.skipsToEnding = this.stopped = false;
            this.sceneFinished = true;
        }
        if (this.isRunning && this.stopped && scene.shown) return; // The result would change the paused picture.
        const before = this.scene;
        if (scene !== before) this.scene = scene;
        if (this.sceneFinished && scene.key === this.newestKey && this.labState?.phase === BeatPhase.BEAT_ENDED) {
            this.phase = 'end';
            return;
        }
        const opened = scene.state === AnswerState.ANSWER_OPEN && before?.state !== scene.state;
        // Treat any state other than ANSWER_OPEN as answered, because a fast experiment may have finished already.
        const locked = this.phase === 'asking' && scene.state !== AnswerState.ANSWER_OPEN;
        const attempted = scene.handsOn?.attempts !== before?.handsOn?.attempts;
        if (opened || locked || attempted) this.startScene(scene);
        else if (scene.state === AnswerState.ANSWER_FAILED) this.phase = 'lost';
        if (scene.key !== this.newestKey) return;
        const failed = this.labState?.phase === BeatPhase.BEAT_FAILED;
        if (failed && (this.phase === 'live' || scene.handsOn)) this.phase = 'lost';
        else if (!failed && this.phase === 'lost' && scene.state !== AnswerState.ANSWER_FAILED) this.startScene(scene);
    }

    /* Switches to `scene`. If `seen` is true, the scene has already run, so its replay starts immediately. */
    private startScene(scene: Scene, seen = scene.key !== this.newestKey): void {
        const unanswered =
            this.session.recorded && scene.exercise >= 0 && this.recordingAnswers[scene.exercise] === undefined;
        this.scene = scene;
        this.shot = undefined;
        this.preview = '';
        this.sceneFinished = this.stopped = false;
        // The optional step after the summary never advances automatically.
        this.autoAdvance = scene.beat <= (this.lab?.beats.length ?? 0);
        this.sceneAgeMs = this.holdProgress = this.captionCount = 0;
        if (scene.state === AnswerState.ANSWER_FAILED) this.phase = 'lost';
        else if (scene.state === AnswerState.ANSWER_OPEN || unanswered) this.openQuestion(scene);
        else if (scene.shown && !this.session.recorded && (seen || scene.handsOn)) this.replay();
        else if (scene.handsOn) this.awaitAttempt(scene.handsOn.openedNs);
        else this.phase = 'live';
    }

    private awaitAttempt(openedNs: number): void {
        this.phase = 'choosing';
        this.at = openedNs;
    }

    /* The moment to draw beside the question. It is 0 if the step awaited no event, or in a recording before 1.5.0. */
    private get premiseNs(): number {
        return this.labState?.exercises[this.scene?.exercise ?? -1]?.premiseNs ?? 0;
    }

    /* Opens a question with the picture stopped just before the experiment. */
    private openQuestion(scene: Scene): void {
        this.phase = 'asking';
        // In a recording that nobody watched, the question's commands may have run in the same instant as its premise.
        const commandsNs = scene.shown && this.sceneDefinition?.do.length ? scene.shown.beganNs : Infinity;
        if (this.premiseNs) this.at = Math.min(this.premiseNs, commandsNs - 1);
        else if (this.session.recorded && scene.shown)
            this.at =
                !this.onlyReviewsPast && scene.shown.beganNs ? scene.shown.beganNs - 1 : new Shot(scene.shown).from;
    }
    private tickQuestion(now: number, ms: number): void {
        this.sceneAgeMs += ms;
        if (!this.session.recorded && !this.premiseNs && this.sceneAgeMs < settledMs) this.at = now;
    }

    /* The step or question in the lab file that defines the current scene. */
    private get sceneDefinition(): Beat | Exercise | undefined {
        const { lab, scene } = this;
        return lab && scene && (scene.exercise < 0 ? findBeat(lab, scene.beat) : lab.exercises[scene.exercise]);
    }

    /* True if the scene runs no commands and only describes earlier events. */
    private get onlyReviewsPast(): boolean {
        const definition = this.sceneDefinition;
        return definition !== undefined && definition.do.length === 0 && definition.until.length === 0;
    }

    /* True while the lab waits for the reader to act on the cluster. */
    private get isReadersTurn(): boolean {
        return this.labState?.yours ?? false;
    }

    /* True until the page hears that the current scene has finished on the cluster. */
    private get isRunning(): boolean {
        return this.phase === 'live' && !this.session.recorded && !this.scene?.shown;
    }

    /** True if the scene is shown while it runs. */
    get isWatchedLive(): boolean {
        const { lab, scene } = this;
        if (!lab || !scene || !this.isRunning) return false;
        return this.isReadersTurn || (scene.exercise < 0 && canWatchLive(lab, scene.beat));
    }

    /** True if the previous picture stays while the scene runs, so that its ending is not seen before its replay. */
    get isRunningUnseen(): boolean {
        return this.isRunning && !this.isWatchedLive;
    }

    /** True if the picture follows the cluster's current time. */
    get showsPresent(): boolean {
        return this.isWatchedLive && this.isReadersTurn && !this.stopped;
    }

    /* A step that is watched live stays on the screen for a moment after its question has opened. */
    private get nextPremiseNs(): number {
        const open = this.labState?.exercises.find(({ state }) => state === AnswerState.ANSWER_OPEN);
        return open?.premiseNs || Infinity;
    }

    private tickLive(now: number, ms: number): void {
        const { lab, scene } = this;
        if (!lab || !scene) return;
        const isStarting = scene.key === '1' && !this.labState?.beats[0]?.first;
        if (scene.shown) this.at = this.withoutRewind(scene.shown, new Shot(scene.shown).from);
        else if (this.stopped) return;
        else if (this.showsPresent || isStarting || this.at === 0) this.at = now;
        else if (this.isWatchedLive) this.at = Math.min(Math.max(this.at, now - liveDelayNs), this.nextPremiseNs);
        if (this.stopped) return;
        this.sceneAgeMs += ms;
        if (scene.exercise >= 0 || this.sceneAgeMs > (findBeat(lab, scene.beat)?.watch ? watchMs : titleMs))
            this.replay();
    }

    /* Returns the cluster time at which the next scene begins. A replay must end by then, because a run that was
     * recorded without a browser does not pause between scenes. */
    private nextActionNs(afterNs: number): number {
        const beat = this.scene?.beat ?? 0;
        const next =
            this.session.story.find(({ atNs, state }) => atNs >= afterNs && (state?.beat ?? 0) > beat)?.atNs ??
            Infinity;
        const later = this.scenes.slice(this.scenes.findIndex((s) => s.key === this.scene?.key) + 1);
        return Math.min(next, ...later.map((s) => s.shown?.beganNs ?? Infinity));
    }

    /** Replays the current scene from its beginning. */
    replay(): void {
        const shown = this.scene?.shown;
        if (!shown) return;
        const attempt = this.scene?.handsOn && { pace: this.sceneDefinition?.shot?.pace ?? 0 };
        this.play(new Shot(shown, this.session.recorded ? this.nextActionNs(shown.toNs) : Infinity, attempt));
    }

    private play(shot: Shot): void {
        this.shot = shot;
        this.preview = '';
        this.stopped = false;
        this.holdProgress = this.timedCaption = this.denseMs = 0;
        this.slowdown = 1;
        this.phase = 'again';
        this.seekPlayback(0);
        if (this.prefersReducedMotion()) this.showNextStill();
    }

    /* Jumps to the next caption, or to the final frame after the last caption. This replaces animation for users who
     * prefer reduced motion. */
    private showNextStill(): void {
        const captionMs = this.scene?.handsOn ? undefined : this.shot?.captionTimes[this.captionCount];
        this.stopped = captionMs !== undefined;
        this.seekPlayback(captionMs ?? this.shot?.lengthMs ?? 0);
        if (captionMs !== undefined) return;
        this.phase = 'held';
        this.autoAdvance = false;
    }

    private seekPlayback(ms: number): void {
        if (!this.shot) return;
        this.ms = Math.min(ms, this.shot.lengthMs);
        this.at = this.withoutRewind(this.shot.shown, this.shot.nsAt(this.ms));
        this.captionCount = this.shot.captionsShownAt(this.ms);
    }

    /* Extends the current caption's time if it comes with a dense picture or with feedback on a wrong answer. This runs
     * one frame after the caption's event, when the view has drawn that picture. */
    private updateSlowdown(): void {
        const n = this.captionCount;
        if (this.textCount > n || this.scene?.handsOn) this.slowdown = 1;
        else if (this.shot && n !== this.timedCaption) {
            const dwellMs = this.shot.dwellMs(n);
            const numbers = this.pictureNumbers();
            const missingMs = Math.max(0, pictureReadingMs(numbers, this.numbersRead) - dwellMs);
            const denseMs = Math.min(missingMs, maxDenseMs - this.denseMs);
            const feedbackMs = n === this.resultCaption ? readingMs(this.wrongAnswerReason) : 0;
            this.slowdown = 1 + (denseMs + feedbackMs) / dwellMs;
            this.denseMs += denseMs;
            this.numbersRead = numbers;
            this.timedCaption = n;
        }
    }

    private get stopMs(): number {
        return this.scene?.handsOn ? Infinity : this.manualStopMs; // An attempt always plays to its outcome.
    }

    private tickReplay(ms: number): void {
        this.updateSlowdown();
        this.seekPlayback(Math.min(this.ms + ms / this.slowdown, this.stopMs));
        if (this.shot && this.ms >= this.shot.lengthMs) this.phase = 'held';
    }

    private tickHold(ms: number): void {
        this.holdProgress = Math.min(1, this.holdProgress + ms / this.slowdown / (this.shot?.holdMs ?? 1));
        if (this.holdProgress >= 1) this.nextScene();
    }

    /** Seeks to a cluster time within the replay, and pauses. */
    goTo(ns: number): void {
        if (!this.shot) return;
        this.pause();
        this.phase = 'again';
        this.seekPlayback(this.shot.msAt(ns));
    }

    /** Shows any moment of the run without changing the position of the replay. */
    previewTime(ns: number): void {
        this.pause();
        this.at = ns;
    }
    endPreview(): void {
        if (this.shot) this.seekPlayback(this.ms);
    }

    /** Seeks to caption `n`, counting from 1, and pauses. */
    goToSentence(n: number): void {
        const captionMs = this.shot?.captionTimes[n - 1];
        if (captionMs === undefined) return;
        this.pause();
        this.phase = 'again';
        this.seekPlayback(captionMs);
    }

    /** Seeks to the next or previous caption. */
    stepCaption(forward: boolean): void {
        const n = forward ? this.captionCount + 1 : this.textCount - 1;
        if (n >= 1) this.goToSentence(n);
    }

    pause(): void {
        if (this.phase === 'again' || this.phase === 'live') this.stopped = true;
        this.autoAdvance = false;
    }

    /** Turns autoplay on or off, and remembers the choice for other walkthroughs. */
    toggleAutoplay(): void {
        this.autoplay = !this.autoplay;
        localStore.setItem(autoplayKey, this.autoplay ? 'on' : 'off');
    }

    /** True if togglePlayback() would move on, and false if it would pause. Without autoplay, the reader can move on as
     * soon as the current caption's event is shown. */
    get canContinue(): boolean {
        return this.isPaused || (this.phase === 'again' && !this.autoplay && this.textCount === this.captionCount);
    }

    /* Skips the rest of the current caption's time. A scene is left only after its final frame has been shown. */
    nextCaption(): void {
        const textMs = this.shot?.textTimes[this.textCount];
        this.stopped = false;
        this.autoAdvance = true;
        if (textMs === undefined && this.at === this.shot?.to) this.nextScene();
        else this.seekPlayback(textMs ?? Infinity);
    }

    /** Pauses or resumes playback. If it is paused on the final frame, continues to the next scene. */
    togglePlayback(): void {
        if (this.phase === 'asking' || this.phase === 'choosing') return;
        if (!this.canContinue) this.pause();
        else if (this.phase === 'held') this.nextScene();
        else if (this.phase === 'again' && this.prefersReducedMotion()) this.showNextStill();
        else if (this.phase === 'again' && !this.autoplay && this.textCount === this.captionCount) this.nextCaption();
        else {
            this.stopped = false;
            this.autoAdvance = true;
        }
    }

    /** Continues to the next scene, or to the summary after the last scene. */
    nextScene(): void {
        const scenes = this.scenes;
        const here = scenes.findIndex((s) => s.key === this.scene?.key);
        const following = scenes[here + 1];
        if (following) this.startScene(following);
        else if (this.session.recorded) this.phase = 'end';
        else this.finishScene();
    }

    private finishScene(): void {
        this.sceneFinished = true;
        this.session.labDo({ case: 'seen', value: this.scene?.beat ?? 0 });
    }

    previousScene(): void {
        const scenes = this.scenes;
        const here = this.phase === 'end' ? scenes.length : scenes.findIndex((s) => s.key === this.scene?.key);
        const before = scenes[here - 1];
        if (before) this.startScene(before, true);
    }

    /** Returns true if the run jumped over this step, which leaves nothing to replay. */
    isSkipped(beat: number): boolean {
        return (
            !this.session.recorded &&
            beat < (this.labState?.beat ?? 0) &&
            !this.scenes.some((s) => s.beat === beat && s.shown)
        );
    }

    goToBeat(beat: number): void {
        const known = this.scenes.find((s) => s.beat === beat && s.shown);
        if (known) this.startScene(known, true);
        else if (!this.session.recorded) this.session.labDo({ case: 'go', value: beat });
    }

    /** Skips to the next step, or from the last step to the ending. */
    skipBeat(): void {
        const next = (this.scene?.beat ?? 0) + 1;
        const ending = (this.lab?.beats.length ?? 0) + 1;
        if (next < ending) this.goToBeat(next);
        else if (this.session.recorded || this.labState?.phase === BeatPhase.BEAT_ENDED) this.phase = 'end';
        else if (next === ending) {
            this.skipsToEnding = true;
            this.session.labDo({ case: 'go', value: ending });
        }
    }

    /** Runs the current step again after its expected events failed to occur. */
    tryAgain(): void {
        this.session.labDo({ case: 'go', value: this.scene?.beat ?? 1 });
    }
    skipFailedScene(): void {
        this.sceneFinished = true;
        this.session.labDo({ case: 'pause', value: false });
    }

    /* A hands-on step stays on the screen for a moment after the run has closed it or has been told to move on. */
    private get isLeavingStep(): boolean {
        return !this.scene?.handsOn?.open || (this.sceneFinished && this.scene.shown !== undefined);
    }

    /** Shows a value that has not been tried. The last attempt's outcome does not belong to it, so that disappears. */
    previewAttempt(value: string): void {
        const handsOn = this.scene?.handsOn;
        if (!handsOn || handsOn.busy || this.isLeavingStep) return;
        this.preview = value;
        this.shot = undefined;
        this.awaitAttempt(handsOn.openedNs);
    }

    /** Runs the hands-on step with the reader's value. */
    attempt(value: string): void {
        if (!this.isLeavingStep) this.session.labDo({ case: 'attempt', value });
    }

    /** Runs the hands-on step with a value that reaches its goal. A recording replays the attempt that it has. */
    showMe(): void {
        if (this.session.recorded) this.replay();
        else if (!this.isLeavingStep) this.session.labDo({ case: 'showMe', value: true });
    }

    answer(choice: number, number = 0): void {
        const exercise = this.scene?.exercise ?? -1;
        if (this.phase !== 'asking' || exercise < 0) return;
        if (this.session.recorded) {
            this.recordingAnswers = { ...this.recordingAnswers, [exercise]: { choice, number } };
            this.replay();
        } else this.session.labDo({ case: 'answer', value: { $typeName: 'orrery.Answer', exercise, choice, number } });
    }
}
