// Whatever students do on two shared computers, each keeps their points, the code that earned them, and their latest
// draft. This uses the site's observer and workbench, and the real grader. Only the browser's storage is imitated.
import { create } from '@bufbuild/protobuf';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { describe, expect, it, onTestFinished } from 'vitest';
import { HeadlessObserver, openWorkbench } from '../scripts/headless';
import type { SiteAssets } from '../src/tab/assets';
import { mergeNotebook } from '../src/tab/notebook';
import { StorageSync } from '../src/tab/storage-sync';
import type { Store } from '../src/tab/store';
import { LabsAskSchema, NotebookAskSchema, type AssignmentSummary } from '../src/wire/gen/session_pb';
import type { Question } from '../src/wire/socket';
import { Drafts, programId } from '../src/progress/drafts';
import { languageNames, languages, type Code, type Language } from '../src/model/languages';
import { importWork, writeWork, type Workspace } from '../src/progress/work-file';

const {
    ORRERY_SITE: site = '',
    ORRERY_BIN: bin = '',
    ORRERY_ROOT: root = '',
    ORRERY_SEED: firstSeed = 7,
} = process.env;
const name = 'raft-replication'; // It shares its program with the other stages of its series.
const students = ['Ada', 'Ben'];
const read = (path: string) => new Uint8Array(readFileSync(join(site, path)));
const modules: Record<string, WebAssembly.Module> = {};
const moduleAt = (path: string) => (modules[path] ??= new WebAssembly.Module(new Uint8Array(gunzipSync(read(path)))));

type Work = Code & { owner: string; time: number; passed?: number }; // A test has `passed`, and an edit does not.

class Computer implements Workspace {
    student = '';
    assignments: AssignmentSummary[] = [];
    expected: Work[] = []; // Everything that was done here or imported.
    isFull = false;
    warning = '';
    drafts!: Drafts;
    private headless!: HeadlessObserver;
    private sync!: StorageSync;
    private readonly items = new Map<string, string>();
    private notebook = Buffer.alloc(0);

    /** Forgets whatever was not stored. */
    async load(): Promise<void> {
        const assets = JSON.parse(gunzipSync(read('labs.packed')).toString()) as SiteAssets;
        this.headless = await HeadlessObserver.start({ ...assets, module: moduleAt('orrery.packed') }, read);
        this.drafts = new Drafts({
            getItem: (key) => this.items.get(key) ?? null,
            setItem: (key, value) => void (this.isFull || this.items.set(key, value)),
        });
        const blob = () => new Blob([this.notebook]);
        const store: Partial<Store> = {
            readAll: () => Promise.resolve([{ path: 'notebook', blob: blob(), changed: 1 }]),
            read: () => Promise.resolve(blob()),
            append: (_path, _size, bytes) => {
                if (this.isFull) return Promise.reject(new DOMException('full', 'QuotaExceededError'));
                this.notebook = Buffer.concat([this.notebook, bytes]);
                return Promise.resolve(true);
            },
        };
        const source = (blob: Blob) => ({
            blob,
            size: blob.size,
            read: (from: number, to: number) => this.notebook.subarray(from, to),
        });
        this.sync = new StorageSync(this.headless.files, source, (warning) => (this.warning = warning));
        await this.sync.open(() => Promise.resolve(store as Store));
        await this.notebookFile('');
    }

    ask = (question: Question) => Promise.resolve(this.headless.request(question)!);

    notebookFile = async (text: string) => {
        const merged = mergeNotebook(this.headless.files, this.headless.observer, text);
        await this.sync.saveNow();
        const labs = await this.ask({ case: 'labs', value: create(LabsAskSchema, { lab: 'none' }) });
        if (labs.case === 'labs') [this.student, this.assignments] = [labs.value.student, labs.value.assignments];
        return merged;
    };

    get assignment(): AssignmentSummary {
        return this.assignments.find((one) => one.name === name)!;
    }

    editor(language: Language, student = this.student): string | undefined {
        return this.drafts.current(programId(this.assignment, language), student)?.source;
    }

    /** The first name gets the unnamed work. */
    async rename(student: string): Promise<void> {
        if (student !== this.student) this.drafts.claim(this.assignments, this.student);
        for (const work of this.expected) work.owner ||= student;
        await this.ask({ case: 'notebook', value: create(NotebookAskSchema, { rename: true, student }) });
        await this.notebookFile('');
    }

    edit(language: Language, time: number): void {
        const draft = { owner: this.student, source: `step ${time} by ${this.student}`, time };
        this.drafts.save(programId(this.assignment, language), draft, this.editor(language));
        this.drafts.chooseLanguage(this.assignment, this.student, language);
        this.expected.push({ ...draft, language });
        expect(this.drafts.hasUnsaved).toBe(this.isFull);
    }

    async test(language: Language, time: number, passed: number): Promise<void> {
        const [{ student }, source] = [this, this.editor(language)];
        if (!source) return;
        const yaml = readFileSync(join(root, 'assignments', name, 'assignment.yaml'), 'utf8');
        const { call } = await openWorkbench(moduleAt('data/workbench.packed'), name, yaml, undefined, {
            student,
            source,
            language,
        });
        const { scenarios, storedProgramPasses } = this.assignment;
        await this.notebookFile(
            (passed < scenarios.length ? call('fail', passed, storedProgramPasses) : call('pass')) as string,
        );
        this.expected.push({ owner: student, source, language, time, passed });
        expect(this.warning !== '').toBe(this.isFull);
    }

    async retryAndReload(): Promise<void> {
        this.isFull = false;
        this.drafts.retry();
        await this.notebookFile('');
        await this.load();
    }

    workOf(student: string): Work[] {
        return this.expected.filter(({ owner }) => owner === student);
    }

    expectLatestDrafts(): void {
        const edits = this.expected.filter(({ passed }) => !passed).sort((a, b) => b.time - a.time);
        for (const language of languageNames) {
            const latest = (owner: string) => edits.find((edit) => edit.owner === owner && edit.language === language);
            for (const student of students) expect(this.editor(language, student)).toBe(latest(student)?.source);
        }
    }
}

/** Each passed scenario is worth one point. */
async function expectGrade(computer: Computer, student: string): Promise<void> {
    await computer.rename(student);
    const cwd = mkdtempSync(join(tmpdir(), 'orrery-work-'));
    onTestFinished(() => rmSync(cwd, { recursive: true }));
    const { scenarios } = computer.assignment;
    const partial = scenarios.slice(0, -1).map(({ name }, i) => ({ through: name, points: i + 1 }));
    const item = `{programming: ${name}, points: ${scenarios.length}, partial: ${JSON.stringify(partial)}}`;
    writeFileSync(join(cwd, 'set.yaml'), `items: [${item}]`);
    writeFileSync(join(cwd, 'work.notebook'), await writeWork(computer, computer.drafts, false));
    const words = 'grade work.notebook --problem-set set.yaml --programs .'.split(' ');
    const { stdout, stderr } = spawnSync(join(bin, 'orrery'), words, { cwd, encoding: 'utf8' });

    const work = computer.workOf(student);
    const points = Math.max(0, ...work.map(({ passed = 0 }) => passed));
    expect(stdout, stderr).toMatch(new RegExp(`\\b${points} of ${scenarios.length}`));
    const chosen = computer.drafts.language(computer.assignment, student);
    const best = work.filter(({ passed, source }) => (points ? passed === points : source === computer.editor(chosen)));
    if (best.length === 0) return;
    const [file = ''] = readdirSync(join(cwd, 'work')).filter((file) => file.startsWith(name));
    expect(best.map(({ language, source }) => [`${name}.${languages[language].extension}`, source])).toContainEqual([
        file,
        readFileSync(join(cwd, 'work', file), 'utf8'),
    ]);
}

describe.runIf(site !== '')('students who share two computers', () => {
    it.each([0, 1, 2, 3, 4, 5].map((i) => Number(firstSeed) + i))(
        'lose no work with seed %i',
        async (seed) => {
            let random = (seed % 0x7ffffffe) + 1;
            const below = (n: number): number => (random = (random * 48271) % 0x7fffffff) % n;
            const pick = <T>(all: readonly T[]): T => all[below(all.length)]!;
            const computers = [new Computer(), new Computer()];
            const files = [{ text: '', student: '', work: [] as Work[] }];
            for (const computer of computers) await computer.load();
            const [first, second] = computers as [Computer, Computer];
            first.edit(pick(languageNames), 1);
            for (const student of students) await first.rename(student);
            await second.rename(pick(students));

            for (let time = 2; time <= 80; time++) {
                const here = pick(computers);
                const edit = () => here.edit(pick(languageNames), time);
                const actions = {
                    edit,
                    editAgain: edit,
                    test: () => here.test(pick(languageNames), time, 1 + below(here.assignment.scenarios.length)),
                    rename: () => here.rename(pick(students)),
                    failOrRecover: () => (here.isFull ? here.retryAndReload() : void (here.isFull = true)),
                    async save() {
                        const [{ student }, isBackup] = [here, pick([true, false])];
                        const work = isBackup ? [...here.expected] : here.workOf(student);
                        files.push({ text: await writeWork(here, here.drafts, isBackup), student, work });
                    },
                    async import() {
                        const [file, before] = [pick(files), here.student];
                        const merged = await importWork(here, here.drafts, file.text);
                        here.expected.push(...file.work);
                        expect([here.student, merged?.student]).toEqual([before, file.student]);
                    },
                };
                await pick<() => unknown>(Object.values(actions))();
                here.expectLatestDrafts();
                if (time % 10 === 0) await expectGrade(here, pick(students));
            }
        },
        120_000,
    );
});
