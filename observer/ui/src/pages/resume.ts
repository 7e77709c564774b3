// Resumes a run after a page reload. The installed program still has the run. On the site, the reload ends the observer,
// but the stored recording can be turned into a share link, which reproduces the run. The browser's history entry
// records which run was open.
import { create } from '@bufbuild/protobuf';
import { instant } from '../model/format';
import { recordings } from '../model/library';
import type { ResumedFork, Session } from '../model/session.svelte';
import { requestShareLink } from '../model/share';
import { inTab } from '../platform/here';
import { belongsToClassmate } from '../progress/student';
import type { Answer, Question } from '../wire/socket';
import type { RunInfo } from '../wire/gen/recording_pb';
import { OpenSchema, type Recording } from '../wire/gen/session_pb';

interface RunId {
    run: string;
    began: string; // The start time distinguishes runs that have the same name.
}

interface RememberedRun extends RunId {
    walking: boolean;
    fork?: RunId | undefined; // The fork that the run continues, after an earlier reload.
}

const idOf = ({ name, beganWallNs }: RunInfo): RunId => ({ run: name, began: String(beganWallNs) });
const hasId = (run: RunInfo | undefined, id: RunId): boolean =>
    run?.name === id.run && String(run.beganWallNs) === id.began;

let loaded = false;

/** Stores the run in the history entry, or clears the entry if `run` is undefined. */
export function rememberRun(run: RunInfo | undefined, walking: boolean, fork?: RunInfo): void {
    history.replaceState(
        run ? ({ ...idOf(run), walking, fork: fork && idOf(fork) } satisfies RememberedRun) : null,
        '',
    );
}

/**
 * Builds a share link from a stored recording. A link does not say where a fork came from, so that is returned too.
 * It uses a separate session, so that the page does not display the recording.
 */
async function readRecording(
    remembered: RememberedRun,
    sideSession: Session,
): Promise<{ link: string; fork?: ResumedFork }> {
    const ask = (question: Question): Promise<Answer> => sideSession.ask(question);
    const open = ({ name }: Recording): Promise<Answer> =>
        ask({ case: 'open', value: create(OpenSchema, { recording: name }) });
    sideSession.start();
    try {
        await sideSession.answered();
        const stored = (await recordings(ask))?.recordings ?? [];
        const recording = stored.find(({ run }) => hasId(run, remembered));
        if (!recording) throw new Error('its recording is not stored in this browser');
        await open(recording);
        const link = await requestShareLink(ask, { own: true });
        const fork = stored.find(({ run }) => hasId(run, remembered.fork ?? remembered));
        if (!fork?.run?.forked) return { link };
        if (fork !== recording) await open(fork);
        return { link, fork: { run: fork.run, parted: (await sideSession.refresh())?.parted ?? 0n } };
    } finally {
        sideSession.stop();
    }
}

async function rejoin(session: Session, remembered: RememberedRun): Promise<boolean> {
    const run = session.runs.find((one) => hasId(one, remembered));
    return !!run && !belongsToClassmate(session, run) && session.open({ run: run.name });
}

/** Reopens the run that was shown before the reload. Returns undefined if there was none or it cannot be resumed. */
export async function resumeAfterReload(session: Session): Promise<RememberedRun | undefined> {
    const remembered = loaded ? null : (history.state as RememberedRun | null);
    loaded = true;
    if (!remembered) return undefined;
    if (!inTab) return (await rejoin(session, remembered)) ? remembered : undefined;
    const originalHash = location.hash;
    try {
        const { link, fork } = await readRecording(remembered, session.another());
        if (location.hash !== originalHash) return remembered; // The user has navigated away in the meantime.
        if (!(await session.open({ link })) && session.failed) throw new Error(session.failed);
        session.resumedFork = session.run && fork;
        if (session.run)
            session.say(`Your run continues where you left it, at ${instant(Number(session.run.linkedNs))} s.`);
        return remembered;
    } catch (error) {
        session.say(
            `The run ${remembered.run} cannot be resumed: ${error instanceof Error ? error.message : String(error)}.`,
            true,
        );
        return undefined;
    }
}
