// The worker that animates the home page's cluster. Its frames go straight to the screen, so the page computes no
// styles and no layout for them. Without a GPU, that halves the cost of a frame.
import { paintMotion, type Motion } from './motion';
import { canvasBox } from './ring';

const startedMs = performance.now();
let ctx: OffscreenCanvasRenderingContext2D | null = null;
let request = 0;

function play(context: OffscreenCanvasRenderingContext2D, motion: Motion): void {
    const receivedMs = performance.now();
    const [width, height] = [Math.round(canvasBox.width * motion.scale), Math.round(canvasBox.height * motion.scale)];
    cancelAnimationFrame(request);
    request = requestAnimationFrame(function draw(ms) {
        const { canvas } = context;
        if (canvas.width !== width || canvas.height !== height) Object.assign(canvas, { width, height });
        paintMotion(context, motion, motion.ns + Math.max(0, ms - receivedMs) * 1e6 * motion.pace, ms - startedMs);
        if (motion.pace > 0) request = requestAnimationFrame(draw);
    });
}

self.onmessage = ({ data }: MessageEvent<OffscreenCanvas | Motion>) => {
    if (data instanceof OffscreenCanvas) ctx = data.getContext('2d');
    else if (ctx) play(ctx, data);
};
