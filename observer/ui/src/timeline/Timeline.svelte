<script lang="ts">
    import { onMount, untrack } from 'svelte';
    import type { Session } from '../model/session.svelte';
    import { crossed, pairOf, type Pair } from '../model/cutting';
    import { duration, instant, many } from '../model/format';
    import { usualKeys } from '../model/keys';
    import { animate } from '../shell/frames.svelte';
    import { themes } from '../shell/theme.svelte';
    import { keys } from '../shell/keys.svelte';
    import Icon from '../shell/Icon.svelte';
    import Key from '../shell/Key.svelte';
    import { Causes } from './causes';
    import { userClientId } from '../model/command-line';
    import { clientsLane, isOpen, withClients, type Connection, type Connections } from './clients';
    import { coloursOf, type Colours, type CurveDrawn, type Drawn } from './draw/brush';
    import { countsAt } from './draw/density';
    import { draw } from './draw/draw';
    import { cutStroke } from './draw/over';
    import { frameOf, heightFor, laneAt, scrollMost, timeAt, type Point, type View } from './geometry';
    import { Fingers } from './gestures';
    import { asTheyCome, inView, moveTo, type LanesShown } from './lanes';
    import { Budget, levelFor, levelNames, type Level } from './level';
    import { chargesOf, cutBars, wordsAt } from './operator';
    import { powerFor, type Paper } from './paper';
    import { crowdOf, hitTest, sceneOf, strokesInView, withoutShutdown, type Hit, type Scene } from './scene';
    import type { Found } from './search';
    import { lives, marksOf, type Mark } from './tile';
    import { countWords, fateWords, holeWords } from './tip';
    import type { Looking } from './view.svelte';
    import Find from './Find.svelte';
    import Lanes from './Lanes.svelte';
    import LiveTable from './LiveTable.svelte';
    import Overview from './Overview.svelte';

    let { session, looking, paper, lanes: nodeLanes, held: kept, upright, parts, title = '', curveName, curveTurn, curvesAt, onselect, oncut = () => undefined, onfork, onpick, isolated = [], jumping = false }: {
        session: Session; looking: Looking; paper: Paper; lanes: number[]; held: ReadonlySet<string>; upright: boolean;
        curveName: string; curveTurn: number; curvesAt: (times: number[]) => CurveDrawn[]; onselect: (ordinal: number) => void;
        oncut?: (pairs: Pair[]) => void; onfork?: (() => void) | undefined;
        onpick?: (node: number) => void; isolated?: number[];
        jumping?: boolean; // The stage is fetching its state at the needle.
        parts?: { at: number; event: number } | undefined; // of a fork, and of what it is beside
        title?: string; // it is beside another one, which has the controls of both
    } = $props();

    let canvas: HTMLCanvasElement;
    let box: HTMLDivElement;
    let width = $state(800);
    let tall = $state(900); // of the window
    let shown = $state.raw<LanesShown>(asTheyCome);
    let scroll = $state(0);
    let level = $state<Level>(0);
    let charged = $state(false); // somebody is, or was, in charge
    let hit = $state.raw<Hit | undefined>();
    let counts = $state('');
    let pointer = $state<Point>({ x: 0, y: 0 });
    let found = $state.raw<Found[]>([]);
    let stamps = $state('');
    let scene = $state.raw<Scene>({ pieces: [], marks: [], spans: [], holes: [], thinned: 0, clockBound: 0, newest: 0, exact: true, waiting: true });
    let colours: Colours | undefined;
    let dragging: 'needle' | 'pan' | 'lane' | 'lanes' | 'cut' | undefined;
    let cutPath: Point[] = [];
    let held = 0; // the lane that is moved
    let last: Point = { x: 0, y: 0 };
    let moved = false;
    const budget = new Budget();
    const fingers = new Fingers();

    let connections = $state.raw<readonly Connection[]>([]);
    let crowded = $state(false); // more clients than can have lanes of their own
    let clientsKnown = $state(false);
    let apart = $state<boolean | undefined>(); // as was chosen
    const foldable = $derived(connections.length > 1 && !crowded);
    const opened = $derived(isOpen(connections.length, crowded, apart, upright));
    const lanes = $derived(withClients(nodeLanes, clientsKnown, opened ? connections.map(c => c.lane) : []));
    const arranged = $derived(inView(lanes, shown));
    const height = $derived(upright ? 480 : heightFor(arranged.lanes.length, charged, tall * 0.4));
    const frame = $derived(frameOf(upright, { width, height, charge: charged, pinned: arranged.pinned, scroll }, arranged.lanes));
    const wide = $derived(upright ? width + scrollMost(frame) : width); // the canvas stays, and lanes pass under it: no browser draws one for thousands
    const names = $derived(new Map([...nodeLanes.map((lane): [number, string] => [lane, session.labelOf(lane)]),
        [clientsLane, 'clients'], ...connections.map((c): [number, string] => [c.lane, c.client === userClientId ? 'your client' : `client ${c.client}`])]));
    const roles = $derived(new Map([...nodeLanes.map((lane): [number, string] => [lane, session.roleOf(lane)]),
        ...connections.map((c): [number, string] => [c.lane, `on ${session.nameOf(c.node)}`])]));
    const gutter = $derived(foldable ? new Map([...names, [clientsLane, `${opened ? '▾' : '▸'} clients`]]) : names);
    const causes = $derived(looking.causes && session.selected ? new Causes(session.selected.happening.ordinal, session.selected.reaches) : undefined);
    const foundEvents = $derived(new Set(found.map(f => f.event)));
    const rare = $derived<Mark[]>(session.whole ? marksOf(session.whole, nodeLanes) : []);
    const kinds = $derived([...new Map(scene.pieces.flatMap(({ tile }) => tile.kinds.map(name => [name, tile.manners[tile.names.indexOf(name)]] as const)))].slice(0, 5));
    const frozen = $derived(session.status?.pace === 0);
    const endsAt = $derived(title && session.status && (frozen || session.recorded || session.ended) ? Number(session.status.nowNs) : Infinity); // A fork may outlast its original.
    const hatched = $derived(scene.spans.some(s => s.state === lives.dead));
    const lost = $derived(scene.pieces.some(p => p.tile.lost));

    $effect(() => {
        void themes.turn;
        colours = coloursOf(getComputedStyle(document.documentElement));
        painted = '';
    });
    $effect(() => {
        if (scroll > scrollMost(frame)) scroll = scrollMost(frame);
    });

    /* --- what is in view --- */

    let sceneKey = '';
    let crowdMs = 0;
    function lookUp(view: View, ms: number): void {
        const { wanted } = looking;
        paper.want(wanted.view, level < 2, frame.length, ms, wanted.now);
        const power = powerFor(view);
        const span = 2 ** (18 + power);
        const key = [paper.turn, level < 2, power, Math.floor(view.from / span), Math.floor(view.to / span), frame.length, session.shutdown?.ordinal].join();
        if (key === sceneKey && ms - crowdMs < 200) return;
        if (key !== sceneKey) scene = withoutShutdown(sceneOf(paper.pieces(view, level < 2), view, looking.now), session.shutdown);
        sceneKey = key;
        crowdMs = ms;
        meetClients();
        charged ||= scene.spans.some(s => s.state === lives.charge || s.state === lives.trying);
        if (!looking.playing && (!looking.live || session.status?.pace === 0)) budget.forget(); // A still picture has time for every detail.
        if (scene.pieces.length > 0) level = budget.over(levelFor(crowdOf(scene, view, frame.length), untrack(() => level)));
    }

    let met: Connections | undefined;
    /** Those that came into view get names, and lanes where they are few. */
    function meetClients(): void {
        const known = paper.connections;
        if (known !== met) [met, clientsKnown, apart] = [known, false, undefined]; // another run
        if (known.all.length !== connections.length) connections = [...known.all].sort((a, b) => a.node - b.node || a.client - b.client);
        if (known.crowded !== crowded) crowded = known.crowded;
        clientsKnown ||= connections.length > 0 || scene.pieces.some(p => p.tile.bins.has(clientsLane));
    }

    let curves: CurveDrawn[] = [];
    let curveKey = '';
    const samples = 240;
    function sampleCurves(view: View, ms: number): void {
        const end = Math.min(view.to, looking.live ? looking.at : looking.now, endsAt);
        const from = Math.max(0, view.from);
        const key = looking.curved && curveName !== '' && end > from && level < 2 ? [Math.round(view.from / 2e7), Math.round(view.to / 2e7), looking.live && !looking.recorded ? Math.floor(ms / 80) : curveTurn].join() : '';
        if (key === curveKey) return;
        curveKey = key;
        const hadCurves = curves.length > 0;
        curves = key === '' ? [] : curvesAt(Array.from({ length: samples }, (_, i) => from + ((end - from) * i) / (samples - 1)));
        if (hadCurves || curves.length > 0) painted = '';
    }

    // A crowded timeline takes longer to paint than a jump's state takes to arrive. A short wait puts both in one frame.
    const jumpWaitMs = 100;
    let waitsUntilMs = 0;
    function waitsForJump(ms: number): boolean {
        if (!jumping) waitsUntilMs = 0;
        else waitsUntilMs ||= ms + jumpWaitMs;
        return ms < waitsUntilMs && !looking.playing && !dragging;
    }

    let painted = '';
    let keptDrawn: ReadonlySet<string> | undefined;
    function paint(ms: number): void {
        const ctx = canvas.getContext('2d');
        if (!ctx || !colours) return;
        const began = performance.now();
        if (!title) looking.reached = paper.reached;
        const view = looking.view;
        lookUp(view, ms);
        if (waitsForJump(ms)) return;
        sampleCurves(view, ms);
        const at = looking.needle;
        // Of a run that goes on, in steps that are seen: lanes of nodes that say nothing go on, too.
        const happened = session.recorded || title ? scene.newest : Math.max(scene.newest, Math.min(Math.floor(looking.now / 5e7) * 5e7, view.to));
        const selected = session.selected?.happening.ordinal ?? 0;
        const key = [sceneKey, view.from, view.to, at, looking.live, selected, hit?.event, looking.causes, foundEvents.size, width, height, scroll, level, arranged.lanes.join(), gutter.get(clientsLane), names.size, isolated.join(), session.flaws.size, cutPath.length, rare.length, devicePixelRatio, parts?.at, parts?.event, endsAt, looking.live ? 0 : happened].join();
        if (key === painted && keptDrawn === kept) return;
        [painted, keptDrawn] = [key, kept];
        if ((hit || counts) && !dragging) hover(pointer, 6); // the paper moved under the pointer
        const scale = devicePixelRatio || 1;
        const [w, h] = [Math.round(width * scale), Math.round(height * scale)];
        if (canvas.width !== w || canvas.height !== h) [canvas.width, canvas.height] = [w, h];
        ctx.setTransform(scale, 0, 0, scale, 0, 0);
        const drawn: Drawn = {
            frame, view, width, height, names: gutter, roles, flawed: new Set(session.flaws.keys()), at, scene, selected, causes, curves,
            live: looking.live && !looking.recorded && !title,
            happened, endsAt,
            forkedAt: parts?.at ?? NaN,
            held: kept, level: scene.exact ? level : (Math.max(2, level) as Level),
            hovered: hit?.event ?? 0, found: foundEvents,
            words: new Map([...wordsAt(scene.spans, at)].map(([lane, word]) => [lane, isolated.includes(lane) && word !== 'down' ? 'isolated' : word])), bars: summed().bars, charges: summed().charges,
        };
        draw(ctx, drawn, colours);
        if (cutPath.length > 1) cutStroke(ctx, cutPath, colours);
        const took = performance.now() - began;
        budget.spent(took);
        (globalThis as { timelineDraws?: { ms: number; level: number }[] }).timelineDraws?.push({ ms: took, level: drawn.level }); // for who measures
    }

    let sums = { key: '', bars: cutBars([]), charges: chargesOf([]) };
    function summed(): typeof sums {
        const key = `${sceneKey} ${rare.length}`;
        if (sums.key !== key) sums = { key, bars: cutBars(merged(rare, scene.marks)), charges: chargesOf(scene.spans) };
        return sums;
    }

    /** Marks of the whole run, and those that are newer than what was last told of it. */
    function merged(old: readonly Mark[], fresh: readonly Mark[]): Mark[] {
        const known = new Set(old.map(m => m.event));
        return [...old, ...fresh.filter(m => m.lane === 0 && !known.has(m.event))];
    }

    animate({ tick: paint, isMoving: () => true });
    onMount(() => {
        const sized = (): void => {
            width = box.clientWidth;
            tall = window.innerHeight;
        };
        const watcher = new ResizeObserver(sized);
        watcher.observe(box);
        sized();
        canvas.addEventListener('wheel', wheel, { passive: false });
        return () => watcher.disconnect();
    });

    /* --- mouse and fingers --- */

    function where(event: MouseEvent): Point {
        const r = canvas.getBoundingClientRect();
        return { x: event.clientX - r.left, y: event.clientY - r.top };
    }
    function alongOf(p: Point): number {
        return upright ? p.y : p.x;
    }
    function nsPer(px: number): number {
        const view = looking.view;
        return (px / frame.length) * (view.to - view.from);
    }

    function wheel(event: WheelEvent): void {
        const p = where(event);
        if (upright) return;
        event.preventDefault();
        if (p.x < frame.start) scroll = Math.max(0, Math.min(scrollMost(frame), scroll + event.deltaY));
        else if (event.shiftKey || Math.abs(event.deltaX) > Math.abs(event.deltaY)) looking.pan(nsPer(event.deltaX || event.deltaY));
        else {
            budget.forget();
            looking.zoom(Math.exp(event.deltaY * 0.0015), timeAt(frame, looking.view, p));
        }
    }

    function nearNeedle(p: Point): boolean {
        const view = looking.view;
        const at = frame.start + ((looking.needle - view.from) / (view.to - view.from)) * frame.length;
        return Math.abs(alongOf(p) - at) < 7;
    }
    function onAxis(p: Point): boolean {
        return upright ? p.x < frame.first : p.y > frame.last;
    }

    let pressing: ReturnType<typeof setTimeout> | undefined;
    function down(event: PointerEvent): void {
        const p = where(event);
        moved = false;
        last = p;
        canvas.setPointerCapture(event.pointerId);
        if (looking.cutting) {
            dragging = 'cut';
            cutPath = [p];
            return;
        }
        if (event.pointerType === 'touch') {
            fingers.down(event.pointerId, alongOf(p));
            clearTimeout(pressing);
            dragging = fingers.count === 1 ? 'needle' : undefined;
            pressing = setTimeout(() => !moved && fingers.count === 1 && hover(p, 14), 450); // a long press is a hover
        } else if (!upright && p.x < frame.start) {
            held = laneAt(frame, p) ?? -1;
            dragging = held >= 0 ? 'lane' : undefined;
        } else dragging = onAxis(p) || nearNeedle(p) ? 'needle' : 'pan';
    }

    function move(event: PointerEvent): void {
        const p = where(event);
        if (dragging === 'cut') {
            cutPath = [...cutPath, p];
            return;
        }
        if (fingers.count === 2) {
            const pinch = fingers.move(event.pointerId, alongOf(p));
            moved = true;
            if (!pinch) return;
            const view = looking.view;
            looking.zoom(pinch.zoom, view.from + nsPer(pinch.anchor - frame.start));
            if (pinch.pan !== 0) looking.pan(-nsPer(pinch.pan));
            return;
        }
        fingers.move(event.pointerId, alongOf(p));
        if (!dragging) {
            if (event.pointerType !== 'touch') hover(p, 6);
            return;
        }
        if (!moved && Math.hypot(p.x - last.x, p.y - last.y) < 4) return;
        if (!moved && upright && dragging === 'needle' && Math.abs(p.x - last.x) > Math.abs(p.y - last.y)) dragging = 'lanes';
        moved = true;
        hit = undefined;
        if (dragging === 'needle') looking.goTo(timeAt(frame, looking.view, p));
        else if (dragging === 'lanes') box.scrollLeft -= p.x - last.x;
        else if (dragging === 'pan') {
            looking.pan(-nsPer(alongOf(p) - alongOf(last)));
            if (!upright) scroll = Math.max(0, Math.min(scrollMost(frame), scroll - (p.y - last.y)));
        } else {
            const over = laneAt(frame, p);
            if (over !== undefined && over !== held) shown = moveTo(lanes, shown, held, over);
        }
        last = p;
    }

    function up(event: PointerEvent): void {
        const was = dragging;
        if (was === 'cut') {
            dragging = undefined;
            if (event.type !== 'pointercancel') cutHere(where(event));
            cutPath = [];
            return;
        }
        fingers.up(event.pointerId);
        clearTimeout(pressing);
        if (fingers.count === 0) dragging = undefined;
        if (was === 'lane' && !moved && held === clientsLane && foldable) apart = !opened;
        if (was === 'lane' && !moved && held > 0 && held < clientsLane) onpick?.(held);
        if (moved || event.type === 'pointercancel' || was === 'lane') return;
        const p = where(event);
        const there = hitTest(scene, frame, looking.view, p, event.pointerType === 'touch' ? 14 : 6);
        if (there) onselect(there.event);
        else if (was === 'needle') looking.goTo(timeAt(frame, looking.view, p));
        else onselect(0);
    }

    /** What the stroke went over; a tap is for the one message under it. */
    function cutHere(p: Point): void {
        const first = cutPath[0] ?? p;
        const tapped = cutPath.every(q => Math.hypot(q.x - first.x, q.y - first.y) < 6);
        const stroke = tapped ? hitTest(scene, frame, looking.view, p, 14)?.stroke : undefined;
        if (!tapped) oncut(crossed(strokesInView(scene, frame, looking.view), cutPath));
        else if (stroke && stroke.from !== stroke.to) oncut([pairOf(stroke.from, stroke.to)]);
    }

    function leave(): void {
        hit = undefined;
        counts = '';
    }

    let stamped = 0;
    function hover(p: Point, reach: number): void {
        pointer = p;
        const inside = upright ? p.y >= frame.start : p.x >= frame.start && p.y <= frame.last;
        hit = inside ? hitTest(scene, frame, looking.view, p, reach) : undefined;
        const lane = laneAt(frame, p);
        const c = !hit && inside && level >= 2 && lane !== undefined ? countsAt({ scene }, lane, timeAt(frame, looking.view, p)) : undefined;
        counts = c && lane !== undefined && c.count > 0 ? `${names.get(lane) ?? ''}: ${countWords(c)}` : '';
        if (hit?.event !== stamped) void stamp(hit);
    }

    /** Lamport's stamps, which no window tells: asked for what one rests on. */
    async function stamp(of: Hit | undefined): Promise<void> {
        stamped = of?.event ?? 0;
        stamps = '';
        const mine = stamped;
        await new Promise(done => setTimeout(done, 90));
        if (!of || mine !== stamped) return;
        const ends = of.stroke ? [of.stroke.send, of.stroke.fate === 1 ? of.stroke.receive : 0] : [of.event];
        const told = await Promise.all(ends.filter(e => e > 0).map(e => session.peek(e)));
        if (mine === stamped) stamps = told.map(h => h?.lamport ?? 0).filter(l => l > 0).join(' → ');
    }

    function tip(h: Hit): string {
        if (h.mark) return h.mark.text || h.mark.name;
        if (h.hole) return holeWords(h.hole, names.get(h.hole.lane) ?? `n${h.hole.lane}`);
        const s = h.stroke;
        return s ? `${s.name} ${names.get(s.from) ?? s.from} → ${names.get(s.to) ?? s.to}, ${fateWords(s)}` : '';
    }

    function jump(to: Found): void {
        onselect(to.event);
        looking.goTo(to.ns);
    }
    function closeFind(): void {
        looking.finding = false;
        found = [];
        painted = '';
    }
</script>

<section class="time panel" aria-label={title ? `Timeline. ${title}` : 'Timeline'}>
    <div class="ph">
        {#if title}<h2 class="sub">{title}</h2>{:else}
        <span class="seg only-desk">
            <button class="b sq" type="button" aria-label={`Previous event, ${keys.label('earlier')}`} data-do="previous"><Icon name="prev" /><Key of="earlier" /></button>
            <button class="b sq" type="button" aria-label={`${looking.live || looking.playing ? 'Pause' : 'Play'}, ${keys.label('play')}`} data-do="play"><Icon name={looking.live || looking.playing ? 'pause' : 'resume'} /><Key of="play" /></button>
            <button class="b sq" type="button" aria-label={`Next event, ${keys.label('later')}`} data-do="next"><Icon name="next" /><Key of="later" /></button>
        </span>
        <span class="clock">{instant(looking.at)} s</span>
        {#if looking.live}<span class="livest"><Icon name="live" /> {looking.recorded ? 'end of the recording' : session.ended ? 'end of the run' : frozen ? 'frozen' : 'live'}</span>
            {#if frozen && session.canSetPace}<button class="b pri" type="button" onclick={() => void session.act(`pace ${session.run?.watchablePace || 1}`, true)}>Unfreeze</button>{/if}
        {:else}<span class="late">{duration(looking.behind)} {looking.recorded ? 'before the end' : 'behind live'}</span>
            <button class="b" type="button" onclick={() => looking.goLive()}><Icon name="live" /> {looking.recorded ? 'End' : 'Live'} <Key of="live" /></button>
            <label class="pace only-desk"><span class="sr">Playback speed</span>
                <select value={looking.pace} onchange={e => looking.setPace(Number(e.currentTarget.value))}>
                    {#if looking.told}<option value={0}>narration speed</option>{/if}
                    {#each [0.1, 0.25, 0.5, 1, 2, 5, 10] as pace (pace)}<option value={pace}>×{pace}</option>{/each}
                </select></label>{/if}
        {#if level > 0}<span class="qq only-desk" title={`Simplified view: ${levelNames[level]}. Zoom in to see every message.`}>simplified view</span>{/if}
        {#if session.missed > 0}<span class="qq only-desk">{many(session.missed, 'event')} skipped</span>{/if}
        {#if level < 2 && scene.thinned >= 1}<span class="qq only-desk">{many(Math.round(scene.thinned), 'mark')} hidden</span>{/if}
        {#if causes && session.selected}{@const s = session.selected}
            <span class="qq">past {s.past}{s.bounded ? '+' : ''} · future {s.future}{s.bounded ? '+' : ''} · concurrent {s.neither}</span>{/if}
        <span class="end">
            <ul class="legend">
                {#each kinds as [name, manner] (name)}
                    <li><svg class={`m k-${manner?.kind ?? 'request'}`} class:reply={manner?.reply} width="22" height="10" aria-hidden="true"><path class="sh" d="M0 5H17" />{#if manner?.refusal}<path class="bar" d="M17 1v8" />{:else}<path class="hd" d="M22 5l-6-2.6v5.2z" />{/if}</svg>{name}</li>
                {/each}
                {#if lost}<li><svg width="14" height="12" aria-hidden="true"><path class="xx thin" d="M4 3l6 6m0-6l-6 6" /></svg>lost</li>{/if}
                {#if scene.clockBound > 0}<li title="These nodes have independent clocks. A message is hatched if the clock error may exceed 5% of its latency."><svg width="22" height="12" aria-hidden="true"><path class="doubt" d="M0 6H22M4 10l4-8M9 10l4-8M14 10l4-8" /></svg>clocks ±{duration(scene.clockBound)}</li>{/if}
                {#if scene.holes.length > 0}<li><svg width="22" height="12" aria-hidden="true"><rect class="torn" x="1" y="1" width="20" height="10" /></svg>missing</li>{/if}
                {#if level >= 2}<li><svg width="14" height="12" aria-hidden="true"><path stroke="var(--k-beat)" stroke-width="3" d="M2 12V6M7 12V1M12 12V8" /></svg>message rate</li>{/if}
                {#if scene.marks.some(m => m.shape === 'hourglass')}<li><svg width="10" height="12" aria-hidden="true"><path fill="none" stroke="var(--ink)" d="M1 1h8L1 11h8z" /></svg>timeout or suspicion</li>{/if}
                {#if hatched}<li><svg width="22" height="12" aria-hidden="true"><rect class="deadfill" width="22" height="12" /></svg>not running</li>{/if}
            </ul>
            {#if looking.finding}
                <Find {session} {looking} nodes={names} onfound={f => { found = f; painted = ''; }} onjump={jump} onclose={closeFind} />
            {:else}
                <button class="b" type="button" aria-label={`Find events, ${keys.label('find')}`} onclick={() => (looking.finding = true)}><Icon name="search" /><Key of="find" /></button>
            {/if}
            {#if !session.recorded && nodeLanes.length > 2 && !session.module}<button class="b sq" type="button" aria-pressed={looking.cutting} aria-label="Cut links" title="Cut links by dragging across their messages" onclick={() => (looking.cutting = !looking.cutting)}><Icon name="cut" /></button>{/if}
            {#if curveName}<button class="b" type="button" aria-pressed={looking.curved} aria-label={`Curve: ${curveName}`} onclick={() => { looking.curved = !looking.curved; curveKey = '?'; }}>{curveName}</button>{/if}
            {#if onfork}<button class="b" type="button" title="Branch off from this point and compare the two runs" onclick={onfork}><Icon name="fork" /> Fork <Key of="fork" /></button>{/if}
            {#if nodeLanes.length > 2 && !session.module && !session.carried && !title}<button class="b" type="button" aria-pressed={looking.reckoning} title="Compare the order of events using logical clocks" onclick={() => (looking.reckoning = !looking.reckoning)}>Logical order</button>{/if}
            <button class="b" type="button" aria-pressed={looking.causes} disabled={!session.selected} title="Highlight the causes and effects of the selected event" onclick={() => (looking.causes = !looking.causes)}>Causes <Key of="causes" /></button>
            {#if !session.carried}<a class="b ghost only-desk" href="#/marks" target="_blank" title="Explain every mark, in a new tab">Legend</a>{/if}
            <Lanes {lanes} {names} {shown} {foldable} {opened} onfold={() => (apart = !opened)} onchange={s => (shown = s)} />
            <span class="seg">
                <button class="b sq" type="button" aria-label={`Zoom out, ${keys.label('wider')}`} onclick={() => looking.zoom(1.6, looking.at)}><Icon name="minus" />{#if keys.bound.wider !== usualKeys.wider}<Key of="wider" />{/if}</button>
                <button class="b sq" type="button" aria-label={`Zoom in, ${keys.label('closer')}`} onclick={() => looking.zoom(1 / 1.6, looking.at)}><Icon name="plus" />{#if keys.bound.closer !== usualKeys.closer}<Key of="closer" />{/if}</button>
                <button class="b sq" type="button" aria-label={`Show the whole run, ${keys.label('fit')}`} onclick={() => looking.fit()}><Icon name="fit" /><Key of="fit" /></button>
            </span>
        </span>
        {/if}
    </div>
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -- where it scrolls, the keyboard must reach it -->
    <div class="tlbox" bind:this={box} onscroll={() => { if (upright) scroll = box.scrollLeft; }} role={wide > width ? 'region' : undefined} aria-label={wide > width ? 'Lanes' : undefined} tabindex={wide > width ? 0 : undefined}>
        <div style:min-width={`${wide}px`}>
            <canvas bind:this={canvas} style:width={`${width}px`} style:height={`${height}px`} style:position="sticky" style:left="0" aria-hidden="true"
                style:cursor={hit ? 'pointer' : 'crosshair'} data-level={level}
                onpointerdown={down} onpointermove={move} onpointerup={up} onpointercancel={up} onpointerleave={leave} ondblclick={() => looking.fit()}></canvas>
        </div>
        {#if hit || counts}
            <div class="tip" style:left={`${Math.max(2, Math.min(pointer.x + 14, width - 270)) + (upright ? scroll : 0)}px`} style:top={`${pointer.y < 60 ? pointer.y + 16 : pointer.y - 52}px`} aria-hidden="true">
                {#if hit}<span class="mono">e{hit.event}{stamps ? `  L ${stamps}` : ''}</span><br />{tip(hit)}{:else}{counts}{/if}
            </div>
        {/if}
    </div>
    {#if !upright && !title}<Overview {session} {looking} {found} />{/if}
    <LiveTable {scene} at={looking.needle} {names} {onselect} />
</section>
