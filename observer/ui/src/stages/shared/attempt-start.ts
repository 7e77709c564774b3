import type { PictureProps } from '../../walk/picture';

/** Returns the time from which a sandbox draws records. Between attempts, this is the end of the last one, so that the
 * effects of the learner's own commands accumulate. */
export function attemptStart({ attempt, sandbox }: Pick<PictureProps<unknown>, 'attempt' | 'sandbox'>): number {
    return attempt?.value ? attempt.fromNs : (sandbox?.earlier.at(-1)?.toNs ?? 0);
}
