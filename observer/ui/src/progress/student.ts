// Keeps the notebook, the record and all tabs on the same student. Web storage holds a new name until the notebook does.
import { create } from '@bufbuild/protobuf';
import { localStore, readStoredList } from '../platform/web-storage';
import type { Session } from '../model/session.svelte';
import { foldName, isSameStudent } from '../model/student-name';
import type { RunInfo } from '../wire/gen/recording_pb';
import { NotebookAskSchema } from '../wire/gen/session_pb';
import { browserDrafts } from './drafts';
import { migrate } from './migration';
import { browserRecord } from './record';
import { readAttempts, restoreUnfinished } from './unfinished';

const unsavedKey = 'orrery-unsaved-name';
const prefix = 'name:'; // The prefix distinguishes an empty name from a missing value.

const ownersKey = 'orrery-run-owners';
const runId = ({ name, beganWallNs }: RunInfo): string => `${name} ${beganWallNs}`;
const ownerOf = (run: RunInfo): string | undefined =>
    readStoredList<{ id: string; owner: string }>(localStore, ownersKey).find(({ id }) => id === runId(run))?.owner;

/** A run that is active when the name changes stays with the student who started it. */
export function belongsToClassmate(session: Session, run: RunInfo): boolean {
    const owner = ownerOf(run);
    return !!owner && !isSameStudent(owner, session.student);
}

/** `stillTyping` means that the name being replaced was unfinished, so it does not claim the unnamed work. */
export async function saveStudentName(session: Session, student: string, stillTyping: boolean): Promise<void> {
    if (!stillTyping && student !== session.student) {
        browserDrafts.claim(session.assignments, session.student);
        browserRecord.claim(session.student);
    }
    const owners = session.runs.map((run) => ({ id: runId(run), owner: ownerOf(run) ?? session.student }));
    localStore.setItem(ownersKey, JSON.stringify(owners));
    localStore.setItem(unsavedKey, prefix + student);
    try {
        await session.rename(student, stillTyping);
        await session.notebookFile?.(''); // Wait until the notebook has been written to IndexedDB.
        if (localStore.getItem(unsavedKey) === prefix + student) localStore.setItem(unsavedKey, '');
    } catch (error) {
        session.say(`Your name was not saved: ${error instanceof Error ? error.message : String(error)}`, true);
    }
}

/** The other names that have work here, except those that the student has said were their own. */
export function otherNames(session: Session, owners: readonly string[]): string[] {
    const own = [session.student, ...formerNames()].map(foldName);
    const names = [
        ...session.otherStudents,
        ...browserDrafts.otherOwners(session.assignments, session.student),
        ...owners,
    ];
    return [...new Map(names.map((name) => [foldName(name), name]))].flatMap(([key, name]) =>
        own.includes(key) ? [] : name,
    );
}

function formerNames(): string[] {
    const keys = browserRecord.keys('formerly');
    return keys.map((key) => browserRecord.get(key)).filter((name) => typeof name === 'string');
}

/** Gives the current student the work of a name that they say was their own. */
export async function saveFormerName(session: Session, formerly: string): Promise<void> {
    try {
        await session.ask({ case: 'notebook', value: create(NotebookAskSchema, { formerly }) });
        await session.notebookFile?.('');
    } catch (error) {
        session.say(`Your answer was not saved: ${error instanceof Error ? error.message : String(error)}`, true);
        return;
    }
    browserDrafts.copyFromFormerName(session.assignments, formerly, session.student);
    browserRecord.copyFromFormerName(formerly, session.student);
    browserRecord.set(`formerly ${formerly}`, formerly);
    await session.loadLabs();
    session.say(`You now have the work that you did as ${formerly}.`);
}

/** The installed program imports notebooks in a terminal, so the page has to look for their unfinished work. */
async function takeImportedWork(session: Session): Promise<void> {
    await session.answered();
    if (!session.notebookFile && !session.looksOnly) restoreUnfinished(browserRecord, await readAttempts(session));
}

/** Call this once, when the page has loaded. */
export function openRecord(session: Session): void {
    browserRecord.student = () => session.student;
    migrate(localStore, browserRecord);
    function catchUp(): void {
        browserRecord.retry();
        takeImportedWork(session).catch(() => undefined); // The page reports a lost connection.
    }
    catchUp();
    window.addEventListener('focus', catchUp);
    window.addEventListener('storage', ({ key, newValue }) => {
        if (key === unsavedKey && !newValue)
            void session.loadLabs(); // Another tab has changed the name.
        else browserRecord.announce(key ?? '');
    });
    // Finish a change of name that a reload interrupted.
    const unsaved = localStore.getItem(unsavedKey);
    if (unsaved) void saveStudentName(session, unsaved.slice(prefix.length), true).then(() => session.loadLabs());
}
