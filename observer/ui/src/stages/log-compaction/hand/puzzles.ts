import type { Puzzle } from '../../../hand/hand';
import type { LogRecord } from '../../kafka/topics';
import {
    activeBase,
    clean,
    dayMs,
    keepFor,
    keys,
    listedPrice,
    missedDeletion,
    nameOfRecord,
    passDay,
    readAll,
    recordsOf,
    remove,
    roll,
    truePrice,
    unread,
    type Compaction,
    type State,
} from './model';

/** Whether the cleaner has finished a pass since that event, and is not in the middle of another one. */
function hasCleaned(s: State, since: number): boolean {
    const { cleaner } = s.stage.partitions[0] ?? {};
    const visit = cleaner?.visits.at(-1)?.event ?? 0;
    return visit >= since && s.stage.cleanedEvent > visit;
}

/** Says why a tombstone is still in the log. */
function whyKept(s: State, { key, offset }: LogRecord): string {
    const expiresMs = s.stage.tombstones[offset]?.expiresMs;
    if (offset >= activeBase(s)) return `The ${key} tombstone is in the active segment, which the cleaner never reads.`;
    if (expiresMs === undefined) return `The cleaner has not seen the ${key} tombstone, so its timer has not started.`;
    return expiresMs > s.stage.clockMs
        ? `The ${key} tombstone has not expired yet.`
        : `The ${key} tombstone has expired, but only the cleaner can remove it.`;
}

const latestDrop = (s: State, since: number): Compaction['dropped'] =>
    (s.stage.dropped?.event ?? 0) >= since ? s.stage.dropped : undefined;
const fooledAbout = (s: State): string | undefined => keys.find((key) => missedDeletion(s, key));

export const puzzles: Puzzle<Compaction>[] = [
    {
        name: 'shrink',
        goal: 'Get the outdated record “milk\u00a0$1” out of the log.',
        hint: 'The cleaner reads only closed segments, so it cannot see that milk\u00a0$2 has replaced that record.',
        solved: (s, since) =>
            hasCleaned(s, since) &&
            !recordsOf(s).some(({ offset }) => offset === 1) &&
            'The cleaner removes a record only when its replacement is in a closed segment. The remaining records keep their offsets.',
        missed: (s, since) =>
            hasCleaned(s, since) && 'The cleaner kept milk\u00a0$1, because its replacement was in the active segment.',
        solution: [roll, clean],
    },
    {
        name: 'erase',
        goal: 'Erase milk completely, so that no record in the log mentions it.',
        hint: 'One run of the cleaner removes the prices and starts the tombstone’s timer. Only a later run can remove the tombstone.',
        solved: (s, since) =>
            hasCleaned(s, since) &&
            !recordsOf(s).some(({ key }) => key === 'milk') &&
            'Deleting takes two runs of the cleaner. The first removes the values, and a later one removes the expired tombstone.',
        missed(s, since) {
            const latest = recordsOf(s).findLast(({ key }) => key === 'milk');
            if (!latest || !hasCleaned(s, since)) return undefined;
            return latest.tombstone
                ? whyKept(s, latest)
                : `The cleaner keeps ${nameOfRecord(latest)}, because it is the key’s latest record.`;
        },
        solution: [remove('milk'), roll, clean, passDay, clean],
    },
    {
        name: 'fool',
        goal: 'Fool the consumer. It must have nothing left to read, and still list a price for an item that you deleted.',
        hint: 'The consumer must read a price but not the tombstone. What can happen while it is not reading?',
        solved(s) {
            const key = fooledAbout(s);
            return (
                key &&
                unread(s).length === 0 &&
                hasCleaned(s, 0) &&
                `The ${key} tombstone was removed before the consumer reached it. A gap in the offsets is normal, so no error tells the consumer that its table is wrong.`
            );
        },
        missed(s, since) {
            if (fooledAbout(s)) return 'The consumer still has other records to read.';
            const waiting = unread(s).find(({ key, tombstone }) => tombstone && listedPrice(s.stage, key));
            if (waiting) return hasCleaned(s, since) && whyKept(s, waiting);
            if (latestDrop(s, since))
                return 'The consumer read the tombstone, so its table is correct. Try another item.';
            const unknown = s.stage.produced.some(
                ({ key, event, value }) => event >= since && !value && !truePrice(s, key),
            );
            return unknown && 'The consumer lists no price for the deleted item. It has to read one first.';
        },
        solution: [readAll, remove('cake'), roll, clean, passDay, clean],
    },
    {
        name: 'outlast',
        goal: 'Protect a slow consumer. It must learn that an item in its table was deleted, but only after the cleaner has examined the tombstone twice, a day apart.',
        hint: 'A tombstone’s deadline is fixed when the cleaner first sees it, so change the retention before that.',
        solved(s, since) {
            const kept = s.stage.tombstones[latestDrop(s, since)?.offset ?? -1];
            return (
                kept &&
                kept.lastKeptMs - kept.firstKeptMs >= dayMs &&
                'Kafka does not wait for consumers, so tombstones must be kept for longer than the slowest consumer needs to catch up.'
            );
        },
        missed(s, since) {
            const key = fooledAbout(s);
            const drop = latestDrop(s, since);
            if (drop && drop.offset >= activeBase(s))
                return 'The tombstone is in the active segment, so the cleaner never examined it. Try another item, and close the segment.';
            if (drop)
                return 'The cleaner had not examined the tombstone on two different days when the consumer read it. Try another item.';
            const removal = s.stage.partitions[0]?.cleaner.removed.findLast((r) => r.key === key && r.tombstone);
            return (
                removal &&
                removal.event >= since &&
                `The ${key} tombstone expired before the consumer read it. Try another item.`
            );
        },
        solution: [keepFor(7 * dayMs), readAll, remove('tea'), roll, clean, passDay, clean, readAll],
    },
];
