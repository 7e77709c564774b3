<!-- A canvas above the home page's cluster. A worker animates it, and gets the new state after each event. -->
<script lang="ts">
    import { prefersReducedMotion } from 'svelte/motion';
    import { devicePixelRatio } from 'svelte/reactivity/window';
    import { isDead } from '../model/processes';
    import { themes } from '../shell/theme.svelte';
    import type { Flight } from '../stages/raft/flights';
    import { leader, memberList } from '../stages/raft/model';
    import type { HomeCluster } from './cluster.svelte';
    import type { Motion } from './motion';
    import { canvasBox, viewBox, voteRadius } from './ring';
    import { trafficOf } from './traffic';

    interface Props {
        cluster: HomeCluster;
        isMoving: boolean;
        beacon: number | undefined;
        zoom: number; // CSS pixels per unit of the picture.
    }
    let { cluster, isMoving, beacon, zoom }: Props = $props();

    let painter = $state.raw<Worker>();
    const scale = $derived(zoom * (devicePixelRatio.current ?? 1));
    const token = (name: string): string => getComputedStyle(document.documentElement).getPropertyValue(`--${name}`);
    const colors = $derived.by(() => {
        void themes.turn;
        const [granted, refused] = [token('ok'), token('edge')];
        return { data: token('k-data'), vote: token('k-vote'), granted, refused, timer: token('brass-g') };
    });

    function startPainter(canvas: HTMLCanvasElement): () => void {
        const worker = new Worker(new URL('./painter.ts', import.meta.url), { type: 'module' });
        const offscreen = canvas.transferControlToOffscreen();
        worker.postMessage(offscreen, [offscreen]);
        painter = worker;
        return () => worker.terminate();
    }

    function paintLabel({ reply, words }: Flight): ImageBitmap {
        const size = Math.ceil(2 * voteRadius * scale);
        const canvas = new OffscreenCanvas(size, size);
        const ctx = canvas.getContext('2d');
        if (ctx) {
            ctx.setTransform(scale, 0, 0, scale, size / 2, size / 2);
            ctx.font = reply ? `500 13px ${token('cond')}` : `500 17px ${token('sans')}`;
            ctx.fillStyle = token('bg-2');
            ctx.textAlign = 'center';
            ctx.fillText(reply ? words : '?', 0, reply ? 4 : 6);
        }
        return canvas.transferToImageBitmap();
    }

    $effect(() => {
        const ns = cluster.now();
        const isCalm = prefersReducedMotion.current;
        const { flights, dead } = trafficOf(cluster.state, ns);
        const labels: Motion['labels'] = {};
        for (const flight of flights) if (flight.kind === 'vote') labels[flight.words] ??= paintLabel(flight);
        const motion: Motion = {
            flights: flights.filter(({ kind }) => !isCalm || kind !== 'beat'),
            dead,
            ns,
            pace: isMoving ? cluster.clockPace : 0,
            timers: memberList(cluster.state)
                .filter(({ life, role }) => !isDead(life) && role !== leader)
                .map(({ node, wait }) => ({ node, wait })),
            beacon: isMoving && !isCalm ? beacon : undefined,
            scale,
            colors,
            labels,
        };
        painter?.postMessage(motion, Object.values(labels));
    });
</script>

<canvas
    aria-hidden="true"
    style:width="{Math.round(canvasBox.width * zoom)}px"
    style:height="{Math.round(canvasBox.height * zoom)}px"
    style:bottom="{(viewBox.height - canvasBox.height) * zoom}px"
    {@attach startPainter}
></canvas>
