// Writes and imports the file with a student's work. A backup and a hand-in differ only in whose work they include.
import { create } from '@bufbuild/protobuf';
import { download } from '../model/copy';
import type { Session } from '../model/session.svelte';
import { isSameStudent } from '../model/student-name';
import type { MergedNotebook } from '../model/merged-notebook';
import { NotebookEntrySchema, type NotebookEntry } from '../wire/gen/lab_pb';
import { NotebookAskSchema } from '../wire/gen/session_pb';
import { browserDrafts, programId, type Drafts, type Named } from './drafts';
import { languageNames, languages, toLanguage } from '../model/languages';
import { typed } from '../platform/typed.svelte';
import { browserRecord } from './record';
import { readAttempts, restoreUnfinished, unfinishedEntries } from './unfinished';

export type Workspace = Pick<Session, 'ask' | 'notebookFile' | 'assignments' | 'student'>;

const draftMarker = 'draft';
export const isDraft = ({ exercise }: NotebookEntry): boolean => exercise === draftMarker;

/** Grading and importing take a student's last draft, so the one in their editor comes last. */
function draftEntries(drafts: Drafts, assignment: Named, student: string): NotebookEntry[] {
    const common = {
        lab: assignment.name,
        exercise: draftMarker,
        attempt: {},
        wallNs: BigInt(Date.now()) * 1_000_000n,
    };
    const entries = languageNames.flatMap((language) =>
        drafts.all(programId(assignment, language)).map(({ owner, source, time }) => {
            const code = { program: source, language, languageVersion: languages[language].version };
            return create(NotebookEntrySchema, { ...common, ...code, owner, editedMs: time });
        }),
    );
    const chosen = drafts.language(assignment, student);
    const inEditor = drafts.current(programId(assignment, chosen), student);
    function rank({ owner, language }: NotebookEntry): number {
        const isInEditor = inEditor && (inEditor.owner ? isSameStudent(owner, student) : !owner);
        if (isInEditor && language === chosen) return Infinity;
        return (isSameStudent(owner, student) ? 2 : 0) + Number(language === drafts.language(assignment, owner));
    }
    return entries.filter(({ program }) => program).sort((a, b) => rank(a) - rank(b));
}

/** Returns the file's text, which is empty if there is no work. */
export async function writeWork(session: Workspace, drafts: Drafts, allNames: boolean): Promise<string> {
    await session.notebookFile?.(''); // Reload the notebook to include entries from other tabs.
    drafts.claim(session.assignments, session.student); // Unnamed code would go to whoever imports the file.
    browserRecord.claim(session.student);
    const programs = session.assignments.flatMap((assignment) => draftEntries(drafts, assignment, session.student));
    const entries = [...programs, ...unfinishedEntries(browserRecord)];
    const value = create(NotebookAskSchema, { asFile: true, allNames, drafts: entries });
    const answer = await session.ask({ case: 'notebook', value });
    return answer.case === 'notebook' ? answer.value.file : '';
}

/** Puts one student's newest imported code into the editor. A draft stays unless it is known to be older. Returns
 * whether such a draft differs from the imported code. */
function restoreProgram(drafts: Drafts, assignment: Named, owner: string, entries: NotebookEntry[]): boolean {
    let keptDraft = false;
    const local = languageNames.flatMap((language) => drafts.own(programId(assignment, language), owner) ?? []);
    const newestFirst = entries
        .reverse()
        .sort((a, b) => Number(isDraft(b)) - Number(isDraft(a)) || Number(b.wallNs - a.wallNs));
    for (const language of languageNames) {
        const id = programId(assignment, language);
        const [entry] = newestFirst
            .filter((one) => toLanguage(one.language) === language)
            .sort((a, b) => b.editedMs - a.editedMs);
        if (!entry) continue;
        const isOlder = ({ time }: { time: number }): boolean => time > 0 && time < entry.editedMs;
        // Old backups have only tested programs, which are better than an empty editor.
        const existing = isDraft(entry) ? drafts.own(id, owner) : drafts.current(id, owner);
        if (existing && !isOlder(existing)) {
            keptDraft ||= existing.source !== entry.program;
            continue;
        }
        if (existing) drafts.archive(id, owner, existing.source, 'Before an import');
        drafts.save(id, { owner, source: entry.program, time: entry.editedMs }, undefined);
        if (entry === newestFirst[0] && local.every(isOlder)) drafts.chooseLanguage(assignment, owner, language);
    }
    return keptDraft;
}

export async function importWork(
    session: Workspace,
    drafts: Drafts,
    text: string,
): Promise<(MergedNotebook & { keptDraft: boolean }) | undefined> {
    drafts.claim(session.assignments, session.student); // The file may bring unnamed work of another student.
    browserRecord.claim(session.student);
    const merged = await session.notebookFile?.(text);
    const attempts = await readAttempts(session);
    restoreUnfinished(browserRecord, attempts);
    const programs = attempts.filter(({ program }) => program);
    let keptDraft = false;
    for (const assignment of session.assignments) {
        const series = session.assignments.filter((other) => programId(other) === programId(assignment));
        const entries = programs.filter(({ lab }) => series.some(({ name }) => name === lab));
        // The nameless drafts come first, because a student's tested program must not hide a newer one of them.
        for (const student of new Set(['', ...entries.map(({ owner }) => owner)])) {
            const own = entries.filter(({ owner }) => isSameStudent(owner, student));
            keptDraft = restoreProgram(drafts, assignment, student, own) || keptDraft;
        }
    }
    return merged && { ...merged, keptDraft };
}

/** Returns whether the file was saved. `advice` says what to do with it. */
export async function downloadWork(
    session: Session,
    name: string,
    allNames: boolean,
    advice: string,
): Promise<boolean> {
    try {
        const text = await writeWork(session, browserDrafts, allNames);
        if (text) download(new Blob([text]), name);
        session.say(text ? `Saved ${name}. ${advice}` : 'There is no work to save yet.', !text);
        return text !== '';
    } catch (error) {
        session.say(`The file was not saved: ${error instanceof Error ? error.message : String(error)}`, true);
        return false;
    }
}

export function downloadBackup(session: Session): Promise<boolean> {
    const name = 'orrery.notebook';
    const how = session.notebookFile ? 'import it on the Notebook page.' : `run: ${typed.name} notebook --add ${name}`;
    return downloadWork(session, name, true, `To restore your work, ${how}`);
}
