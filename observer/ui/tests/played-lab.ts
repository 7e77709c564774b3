// Plays a walkthrough or a chapter in the simulator, and draws its frames without a browser.
import { execFile } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { gunzipSync } from 'node:zlib';
import { render } from 'svelte/server';
import { Fold } from '../src/model/fold';
import { isOf, Lives, type Happening } from '../src/model/happening';
import { labelOf, roleOf } from '../src/model/roles';
import { findStage } from '../src/stages/all';
import { loadPictures } from '../src/stages/pictures';
import type { Bead } from '../src/walk/picture';
import { findBeat, listScenes, visibleParts, type Scene } from '../src/walk/scenes';
import { Shot } from '../src/walk/shot';
import { readCarried } from '../src/wire/carried';
import type { Lab, LabState } from '../src/wire/gen/lab_pb';
import { Schemas } from '../src/wire/schemas';

export interface Frame {
    scene: Scene;
    bead: Bead; // The current caption.
    text: string;
    at: number;
    html: string;
}

export interface PlayedLab {
    lab: Lab;
    state: LabState;
    events: Happening[];
}

export const labelsIn = (html: string): string =>
    [...html.matchAll(/<text[^>]*>([^<]*)/g)].map(([, text = '']) => text.replace(/\s/g, ' ')).join('|');

/** `name` is LAB or LAB/CHAPTER. `attempts` are the values for its hands-on step. The run is read from its exported page. */
export async function playLab(name: string, seed: number | string, attempts: string[] = []): Promise<PlayedLab> {
    const folder = mkdtempSync(join(tmpdir(), 'orrery-played-'));
    const env = { ...process.env, XDG_RUNTIME_DIR: folder, XDG_STATE_HOME: folder };
    const orrery = (...args: string[]) =>
        promisify(execFile)(join(process.env.ORRERY_BIN ?? '', 'orrery'), args, { env });
    const [core = '', chapter = 'core'] = name.split('/');
    const [recording, page] = [join(folder, 'run.orr'), join(folder, 'run.html')];
    try {
        await orrery(
            'run',
            core,
            `--chapter=${chapter}`,
            '--sim',
            '--headless',
            `--seed=${seed}`,
            ...attempts.map((value) => `--try=${value}`),
            '--record',
            recording,
        );
        await orrery('export', recording, '--to', 'html', '-o', page);
        const packed = />\s*(H4sI[^<]+)</.exec(readFileSync(page, 'latin1'))?.[1] ?? ''; // gzip, in base64
        const { opened, entries } = readCarried(new Uint8Array(gunzipSync(Buffer.from(packed, 'base64'))));
        const schemas = new Schemas();
        for (const set of opened.schemas) schemas.add(set);
        const lives = new Lives(schemas);
        const events = entries.flatMap((entry) => lives.open(entry) ?? []);
        return { lab: opened.lab!, state: opened.story.at(-1)!.state!, events };
    } finally {
        rmSync(folder, { recursive: true });
    }
}

/** Draws the picture of each caption, at the moment when the replay reaches the caption's event. */
export async function drawFrames({ lab, state, events }: PlayedLab, width = 946, height = 540): Promise<Frame[]> {
    const stage = findStage(lab.stage || lab.name, '');
    const [reducer, pictureFor] = await Promise.all([stage.reducer(), loadPictures(stage, lab)]);
    if (!pictureFor) throw new Error(`${lab.name} names a part that none of its pictures exports.`);
    const fold = new Fold(reducer, 0, Infinity);
    for (const event of events) if (isOf(reducer.kinds, event)) fold.add(event);

    return listScenes(lab, state, true).flatMap((scene) => {
        const { shown, handsOn } = scene;
        if (!shown) return [];
        const shot = new Shot(shown, shown.toNs, handsOn && { pace: 0 });
        const end = { state: fold.at(shot.to), at: shot.to };
        return shown.told.map((caption, i): Frame => {
            const reached = shown.told.slice(0, i + 1);
            const at = shot.nsAt(shot.captionTimes[i]!);
            const show = new Set([...visibleParts(lab, scene, false), ...reached.flatMap((told) => told.show)]);
            const beads = reached.map((told, k) => ({
                ...told,
                n: k + 1,
                event: Number(told.event),
                ns: told.atNs,
                now: k === i,
            }));
            const { body: html } = render(pictureFor(show), {
                props: {
                    state: fold.at(at),
                    end: () => end,
                    at,
                    width,
                    height,
                    show,
                    beads,
                    ruler: shown.ruler && at >= shown.ruler.fromNs ? shown.ruler : undefined,
                    read: i + 1,
                    asking: false,
                    attempt: handsOn && { value: handsOn.value, fromNs: shown.beganNs },
                    goal: findBeat(lab, scene.beat)?.handsOn?.reached,
                    term: '',
                    nameOf: (node) => labelOf(lab, node) || `n${node}`,
                    roleOf: (node) => roleOf(lab, node) || `n${node}`,
                    onbead: () => undefined,
                },
            });
            return { scene, bead: beads[i]!, text: caption.parts.map(({ text }) => text).join(''), at, html };
        });
    });
}
