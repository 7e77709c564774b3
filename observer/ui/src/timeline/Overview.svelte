<!-- The whole run in one strip: how much happened when and of what kind, what was grave, and what of it
     is in view. The brush moves the view; its ends widen it. -->
<script lang="ts">
    import { onMount } from 'svelte';
    import type { Session } from '../model/session.svelte';
    import { animate } from '../shell/frames.svelte';
    import { themes } from '../shell/theme.svelte';
    import { coloursOf, type Colours } from './draw/brush';
    import { kinds, shapeOf } from './kinds';
    import { binned } from './overview';
    import { chargesOf } from './operator';
    import type { Found } from './search';
    import { spansOf } from './tile';
    import type { Looking } from './view.svelte';

    let { session, looking, found }: { session: Session; looking: Looking; found: Found[] } = $props();
    const height = 34;
    const left = 88;
    const column = 3;
    let canvas: HTMLCanvasElement;
    let width = $state(800);
    let colours: Colours | undefined;
    let holds: 'view' | 'from' | 'to' | undefined;

    $effect(() => {
        void themes.turn;
        colours = coloursOf(getComputedStyle(document.documentElement));
    });

    const end = $derived(Math.max(looking.now, 1e6));
    function place(ns: number): number {
        return left + (ns / end) * (width - left);
    }
    function nsAt(event: PointerEvent): number {
        return ((event.clientX - canvas.getBoundingClientRect().left - left) / (width - left)) * end;
    }

    // Painted anew when something changed, and while the run goes on no more often than is seen.
    let painted = '';
    let paintedMs = -Infinity;
    const restMs = 100;
    function paint(ms: number): void {
        const ctx = canvas.getContext('2d');
        const c = colours;
        if (!ctx || !c) return;
        const view = looking.view;
        const grain = end / (width - left) / 2;
        const key = [session.whole?.newestNs, width, Math.round(view.from / grain), Math.round(view.to / grain), Math.round(end / grain / 8), Math.round(looking.at / grain), found.length, c.ink, devicePixelRatio].join();
        // Live it is pushed together by every frame a little: that need not be followed at once.
        if (key === painted || (looking.live && !holds && ms < paintedMs + restMs)) return;
        painted = key;
        paintedMs = ms;
        const scale = devicePixelRatio || 1;
        const [w, h] = [Math.round(width * scale), Math.round(height * scale)];
        if (canvas.width !== w || canvas.height !== h) [canvas.width, canvas.height] = [w, h];
        ctx.setTransform(scale, 0, 0, scale, 0, 0);
        ctx.clearRect(0, 0, width, height);
        ctx.font = `12px ${c.cond}`;
        ctx.fillStyle = c.ink3;
        ctx.textBaseline = 'middle';
        ctx.fillText('whole run', 16, height / 2);
        run(ctx, c);
        ctx.fillStyle = c.brass2;
        for (const f of found) ctx.fillRect(place(f.ns) - 0.75, height - 5, 1.5, 5);
        brush(ctx, c);
    }

    function run(ctx: CanvasRenderingContext2D, c: Colours): void {
        const whole = session.whole;
        if (!whole) return;
        const columns = binned(whole, Math.floor((width - left) / column), end);
        const most = Math.max(1, ...columns.map(one => one.count));
        columns.forEach((one, i) => {
            const other = one.count - one.kinds.reduce((a, b) => a + b, 0);
            const tall = (height - 10) * Math.sqrt(one.count / most);
            let y = height - 5;
            [...one.kinds, other].forEach((n, k) => {
                if (n <= 0) return;
                const own = (tall * n) / one.count;
                const kind = kinds[k];
                ctx.fillStyle = kind ? c.kinds[kind] : c.line2;
                ctx.fillRect(left + i * column, y - own, column - 1, own);
                y -= own;
            });
            ctx.fillStyle = c.fault;
            if (one.drops > 0) ctx.fillRect(left + i * column, height - 3, column - 1, 3);
        });
        for (const charge of chargesOf(spansOf(whole))) {
            ctx.fillStyle = charge.lane > 0 ? c.ink2 : c.fault;
            const a = place(charge.from);
            if (charge.lane > 0) ctx.fillRect(a, 1, place(Math.min(charge.to, end)) - a - 1, 2);
        }
        ctx.fillStyle = c.fault;
        whole.markNs.forEach((ns, i) => {
            if (shapeOf(whole.names[whole.markName[i] ?? 0] ?? '') === 'cross') ctx.fillRect(place(ns) - 0.75, 3, 1.5, height - 8);
        });
    }

    function ends(): { a: number; b: number } {
        const view = looking.view;
        const a = Math.max(left, place(view.from));
        return { a, b: Math.max(a + 4, Math.min(width - 1, place(Math.min(view.to, end)))) };
    }

    function brush(ctx: CanvasRenderingContext2D, c: Colours): void {
        const { a, b } = ends();
        ctx.strokeStyle = ctx.fillStyle = c.brass;
        ctx.lineWidth = 1.5;
        ctx.strokeRect(a + 0.75, 0.75, b - a - 1.5, height - 1.5);
        for (const x of [a, b - 2.5]) ctx.fillRect(x, height / 2 - 6, 2.5, 12);
        const at = place(looking.at);
        ctx.fillRect(at - 0.5, 0, 1, height);
    }

    animate({ tick: paint, isMoving: () => true });
    onMount(() => {
        const watcher = new ResizeObserver(() => (width = canvas.parentElement?.clientWidth ?? 800));
        if (canvas.parentElement) watcher.observe(canvas.parentElement);
        const ask = (): void => void session.askWhole(end, Math.floor((width - left) / column));
        const first = setTimeout(ask, 150);
        // A recording does not change; a run is looked over every one and a half seconds.
        const asking = setInterval(() => {
            if (!looking.recorded || !session.whole) ask();
        }, 1500);
        return () => {
            clearTimeout(first);
            clearInterval(asking);
            watcher.disconnect();
        };
    });

    function down(event: PointerEvent): void {
        const x = event.clientX - canvas.getBoundingClientRect().left;
        const { a, b } = ends();
        holds = Math.abs(x - a) < 6 && b - a > 16 ? 'from' : Math.abs(x - b) < 6 && b - a > 16 ? 'to' : 'view';
        canvas.setPointerCapture(event.pointerId);
        look(event);
    }

    function look(event: PointerEvent): void {
        const ns = nsAt(event);
        const view = looking.view;
        if (holds === 'view') {
            const half = looking.span / 2;
            looking.look({ from: ns - half, to: ns + half });
            looking.goTo(ns);
        } else if (holds === 'from' && ns < view.to - 1e6) looking.look({ from: ns, to: view.to });
        else if (holds === 'to' && ns > view.from + 1e6) looking.look({ from: view.from, to: ns });
    }
</script>

<div class="over">
    <canvas bind:this={canvas} style:width={`${width}px`} style:height={`${height}px`} aria-hidden="true"
        onpointerdown={down} onpointermove={e => holds && look(e)} onpointerup={() => (holds = undefined)} onpointercancel={() => (holds = undefined)}></canvas>
</div>
