// Plays every lab of the static site to its end in the WebAssembly observer, without a browser.
import { create } from '@bufbuild/protobuf';
import { describe, expect, it } from 'vitest';
import { NotebookAskSchema } from '../src/wire/gen/session_pb';
import { AnswerState, BeatPhase } from '../src/wire/gen/lab_pb';
import { OpenSchema } from '../src/wire/gen/session_pb';
import { HeadlessObserver, playLab } from '../scripts/headless';
import { labNames } from './lab-names';
import { loadAssets, read, site } from './site-files';

const labs = site === '' ? [] : labNames();
const seed = BigInt(process.env.ORRERY_SEED ?? 7);
const maxMemoryBytes = 256 << 20;

describe.runIf(site !== '')('the WebAssembly observer', () => {
    it.each(labs)(`%s plays to its end with seed ${seed}, and its predictions are in the notebook`, async (lab) => {
        const headless = await HeadlessObserver.start(loadAssets(), read);
        const { state, failures } = playLab(headless, lab, seed);
        expect(failures, headless.stderr.join()).toEqual([]);
        expect(state?.phase).toBe(BeatPhase.BEAT_ENDED);
        expect(state?.exercises.map((e) => e.state)).toEqual(state?.exercises.map(() => AnswerState.ANSWER_MEASURED));
        expect(headless.memoryBytes).toBeLessThan(maxMemoryBytes);
        const notebook = headless.request({
            case: 'notebook',
            value: create(NotebookAskSchema),
        });
        expect(notebook?.case === 'notebook' && notebook.value.entries.map((entry) => entry.lab)).toEqual(
            state?.exercises.map(() => lab),
        );
    });

    it('opens the first lab without a seed, and does not download the rest of the module', async () => {
        const downloads: string[] = [];
        const headless = await HeadlessObserver.start(loadAssets(), (name) => {
            downloads.push(name);
            return read(name);
        });
        const answer = headless.request({
            case: 'open',
            value: create(OpenSchema, { lab: 'heartbeat', simulated: true }),
        });
        expect(answer?.case).toBe('opened');
        expect(downloads).not.toContain('data/rest.wasm');
    });

    it('has the chapters of its labs', async () => {
        const { state, failures } = playLab(
            await HeadlessObserver.start(loadAssets(), read),
            'heartbeat/phi-accrual',
            seed,
        );
        expect(failures).toEqual([]);
        expect(state?.phase).toBe(BeatPhase.BEAT_ENDED);
    });

    it(`runs every protocol in a sandbox with seed ${seed}, and accepts a command`, async () => {
        const headless = await HeadlessObserver.start(loadAssets(), read);
        const all = headless.request({ case: 'protocols', value: { $typeName: 'orrery.ProtocolsAsk' } });
        const protocols = all?.case === 'protocols' ? all.value.protocols : [];
        expect(protocols.map((p) => p.name)).toContain('raft');
        for (const { name: sandbox, module } of protocols) {
            expect(
                headless.request({ case: 'open', value: create(OpenSchema, { sandbox, seed }) }),
                sandbox,
            ).toMatchObject({ case: 'opened', value: { run: { simulated: true } } });
            for (const until = headless.ms + 500; headless.ms < until;) headless.runTurn();
            expect(
                headless.request({
                    case: 'act',
                    value: { $typeName: 'orrery.Act', line: module ? 'pace 2' : 'kill n1', skipMs: 0, report: false },
                }),
                sandbox,
            ).toMatchObject({ case: 'done' });
            headless.sendRequest({ case: 'end', value: { $typeName: 'orrery.End' } });
        }
    });
});
