// Paints the parts of the home page's cluster that move in every frame: the messages, the election timers and the
// ripple around the first leader. It needs no document, so a worker can run it.
import { canvasBox, cometsAt, ground, nodes, placeOf, rim, type Comet, type Traffic } from './ring';

/** All that is needed to paint the cluster until its next event. */
export interface Motion extends Traffic {
    ns: number; // The cluster's time when this was sent.
    pace: number; // It is 0 while the picture stands still.
    timers: { node: number; wait: { began: number; lasts: number } | undefined }[];
    beacon: number | undefined; // The server that sends out ripples.
    scale: number; // Device pixels per unit of the picture.
    colors: Record<'data' | 'vote' | 'granted' | 'refused' | 'timer', string>;
    labels: Record<string, ImageBitmap>; // The page paints the words on votes, because a worker lacks its fonts.
}

const rippleMs = 2400;
const fullTurn = 2 * Math.PI;

function traceCircle(ctx: OffscreenCanvasRenderingContext2D, x: number, y: number, radius: number, share = 1): void {
    ctx.beginPath();
    ctx.arc(x, y, radius, -fullTurn / 4, (share - 1 / 4) * fullTurn);
}

function paintComet(ctx: OffscreenCanvasRenderingContext2D, comet: Comet, { colors, labels, scale }: Motion): void {
    const { flight, head, radius, trail } = comet;
    const isVote = flight.kind === 'vote';
    const opacity = comet.opacity * (flight.reply && !isVote ? 0.6 : 1);
    ctx.fillStyle = colors[!isVote ? 'data' : flight.refusal ? 'refused' : flight.reply ? 'granted' : 'vote'];
    ctx.globalAlpha = opacity / 4;
    ctx.beginPath();
    for (const { x, y } of trail) ctx.lineTo(x, y);
    ctx.fill();
    ctx.globalAlpha = opacity;
    traceCircle(ctx, head.x, head.y, radius);
    ctx.fill();
    const label = isVote ? labels[flight.words] : undefined;
    if (!label) return;
    const size = label.width / scale;
    ctx.drawImage(label, head.x - size / 2, head.y - size / 2, size, size);
}

/** The canvas lies above the servers, so this erases whatever should pass beneath them. */
function eraseBeneathServers(ctx: OffscreenCanvasRenderingContext2D, comets: Comet[]): void {
    ctx.globalAlpha = 1;
    ctx.globalCompositeOperation = 'destination-out';
    for (const { x, y } of nodes.map(placeOf)) {
        const isNear = ({ head, radius, trail }: Comet): boolean =>
            [head, ...trail].some((point) => Math.hypot(point.x - x, point.y - y) < ground + radius);
        if (!comets.some(isNear)) continue;
        traceCircle(ctx, x, y, ground);
        ctx.fill();
    }
    ctx.globalCompositeOperation = 'source-over';
}

/** Paints the frame at the cluster's time `ns`. The ripple follows the wall clock, `ms`. */
export function paintMotion(ctx: OffscreenCanvasRenderingContext2D, motion: Motion, ns: number, ms: number): void {
    const { scale, colors, timers, beacon } = motion;
    ctx.resetTransform();
    ctx.clearRect(0, 0, ctx.canvas.width, ctx.canvas.height);
    ctx.setTransform(scale, 0, 0, scale, -canvasBox.x * scale, -canvasBox.y * scale);
    const comets = cometsAt(motion, ns);
    for (const comet of comets) paintComet(ctx, comet, motion);
    eraseBeneathServers(ctx, comets);

    ctx.strokeStyle = colors.timer;
    ctx.lineWidth = 6;
    for (const { node, wait } of timers) {
        const { x, y } = placeOf(node);
        traceCircle(ctx, x, y, rim, wait ? Math.max(0, 1 - Math.max(0, ns - wait.began) / wait.lasts) : 1);
        ctx.stroke();
    }
    if (beacon === undefined) return;
    const { x, y } = placeOf(beacon);
    const spread = 1 - (1 - (ms % rippleMs) / rippleMs) ** 1.7; // This approximates the CSS curve `ease-out`.
    const growth = 1 + 0.6 * spread;
    ctx.globalAlpha = 0.8 * (1 - spread);
    ctx.lineWidth = 2 * growth;
    traceCircle(ctx, x, y, rim * growth);
    ctx.stroke();
}
