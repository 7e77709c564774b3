// Finds the run that a fork was made from. A name does not identify it, because runs with the same seed share names.
import type { RunInfo } from '../wire/gen/recording_pb';
import type { Recording } from '../wire/gen/session_pb';
import { recordings } from './library';
import type { Session } from './session.svelte';

/** An older fork lacks its original's start. The observer has the same rule in past_is_origin(). */
function mayBeOrigin(run: RunInfo | undefined, { forked, seed, beganWallNs }: RunInfo): boolean {
    if (!run || run.name !== forked?.run || run.seed !== seed) return false;
    return forked.beganWallNs ? run.beganWallNs === forked.beganWallNs : run.beganWallNs <= beganWallNs;
}

/** Returns the recording of the run that began last. */
export const latestOf = (all: readonly Recording[]): Recording | undefined =>
    [...all].sort((a, b) => Number((b.run?.beganWallNs ?? 0n) - (a.run?.beganWallNs ?? 0n)))[0];

/** Finds the original's recording after it has been renamed. Only its start tells it from other runs of that seed. */
export const renamedOrigin = (all: readonly Recording[], fork: RunInfo): string | undefined =>
    fork.forked?.beganWallNs ? all.find(({ run }) => mayBeOrigin(run, fork))?.name : undefined;

/** Opens the fork's original in `side`, as a running cluster if it still is one, and otherwise as a recording. */
export async function openOrigin(side: Session, fork: RunInfo, running: readonly RunInfo[]): Promise<boolean> {
    const { run = '', recording = '' } = fork.forked ?? {};
    if (running.some((one) => mayBeOrigin(one, fork)) && (await side.open({ run }))) {
        const file = (await side.refresh())?.recording.split('/').pop();
        if (!recording || file === recording) return true;
    }
    if (!recording) return false;
    if ((await side.open({ recording })) && mayBeOrigin(side.run, fork)) return true;
    const renamed = renamedOrigin((await recordings((question) => side.ask(question)))?.recordings ?? [], fork);
    return renamed !== undefined && side.open({ recording: renamed });
}
