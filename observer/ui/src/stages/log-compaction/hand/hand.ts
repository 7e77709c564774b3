import type { Account, Explanation, Trip } from '../../../hand/account';
import type { Hand } from '../../../hand/hand';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import { Cleaned_Why as Why } from '../../../wire/gen/kafka_pb';
import { broker, clientsAreReady, producer } from '../../kafka/hand/clients';
import type { LogRecord } from '../../kafka/topics';
import {
    activeBase,
    consumer,
    formatSpan,
    hueOf,
    listedPrice,
    nameOfRecord,
    positionOf,
    readOne,
    recordsOf,
    reducer,
    retentionMs,
    unread,
    type Compaction,
    type State,
} from './model';
import { puzzles } from './puzzles';

const [atBroker, atConsumer] = [`n${broker}`, `n${consumer}`];
const carrying = ({ key, value }: Pick<LogRecord, 'key' | 'value'>, from: string, to: string): Trip => ({
    from,
    to,
    label: value ? `${key} $${value}` : 'tombstone',
    hue: hueOf(key),
});

function explainAppend(record: LogRecord): Account {
    const { key, offset, tombstone } = record;
    const account = { at: atBroker, trips: [carrying(record, `n${producer}`, `log/lane ${offset}`)] };
    return tombstone
        ? {
              ...account,
              headline: 'Tombstone',
              text: `Deleting ${key} removed nothing. It appended a tombstone at offset ${offset}.`,
          }
        : {
              ...account,
              headline: 'Appended',
              text: `The broker stored ${nameOfRecord(record)} at offset ${offset} without overwriting anything.`,
          };
}

/** Only the last record that a key loses gets an arrow, because more arrows would cover the log. */
function explainRemoval(s: State): Explanation {
    const { removed = [], offsetMap = {} } = s.stage.partitions[0]?.cleaner ?? {};
    const record = removed.at(-1);
    if (!record) return undefined;
    const newer = record.why === Why.SUPERSEDED ? offsetMap[record.key] : undefined;
    if (recordsOf(s).some(({ key, offset }) => key === record.key && offset < (newer ?? 0))) return undefined;
    const cause =
        newer === undefined
            ? { from: 'cleaner', to: `log/${record.offset}`, label: 'expired' }
            : { from: `log/lane ${newer}`, to: `log/lane ${record.offset}`, label: 'replaces' };
    return { trips: [{ ...cause, hue: hueOf(record.key), step: 'clean' }] };
}

/** Says why a pass has kept a record that is not a current price. */
function whyKept(s: State): string {
    const records = recordsOf(s);
    const outdated = records.find(({ key, offset }) => records.some((r) => r.key === key && r.offset > offset));
    const tombstone = records.findLast((r) => r.tombstone);
    const timer = tombstone && s.stage.tombstones[tombstone.offset];
    const hasJustStarted = timer && timer.firstKeptMs === timer.lastKeptMs;
    if (outdated && !hasJustStarted)
        return `It kept ${nameOfRecord(outdated)}, because its replacement is in the active segment.`;
    if (!timer) return '';
    return hasJustStarted
        ? `It started the timer of ${nameOfRecord(tombstone)}.`
        : `The ${tombstone.key} tombstone has not expired.`;
}

function explainPass(s: State, before: State): Account {
    const { removed = [], finishedAt = 0 } = before.stage.partitions[0]?.cleaner ?? {};
    const gone = removed.filter(({ removedAt }) => removedAt > finishedAt).map(nameOfRecord);
    const what = gone.length > 2 ? many(gone.length, 'record') : list(gone) || 'nothing';
    return {
        at: 'cleaner',
        headline: gone.length > 0 ? 'Compacted' : 'No change',
        text: `The cleaner removed ${what}. ${whyKept(s)}`.trim(),
    };
}

function explainRead(s: State, before: State): Explanation {
    const read = s.stage.consumed.at(-1);
    if (!read) return undefined;
    const gap = read.offset > positionOf(before) ? `found no record at offset ${positionOf(before)} and ` : '';
    const drop = !read.value && listedPrice(before.stage, read.key) ? `, so it dropped ${read.key}` : '';
    return {
        at: atConsumer,
        headline: `Offset ${read.offset}`,
        text: `The consumer ${gap}read ${nameOfRecord(read)}${drop}.`,
        trips: [{ ...carrying(read, 'log/read', atConsumer), hue: 'var(--brass)', step: 'read' }],
    };
}

function explain(h: Happening, s: State, before: State): Explanation {
    const record = recordsOf(s).at(-1);
    if (h.type === 'kafka.Record' && record) return explainAppend(record);
    if (h.type === 'kafka.Rolled')
        return {
            at: atBroker,
            headline: 'Segment closed',
            text: 'The broker closed the segment, so the cleaner can now read it.',
        };
    if (h.type === 'kafka.Cleaned') return explainRemoval(s);
    if (h.type === 'kafka.Replaced') return explainPass(s, before);
    if (h.type === 'consumer.Read') return explainRead(s, before);
    if (h.body === 'start' && h.node === consumer)
        return { at: atConsumer, headline: 'Restarted', text: 'The consumer starts at offset 0, with an empty table.' };
    if (activeBase(s) < activeBase(before))
        return {
            at: atBroker,
            headline: 'Segment reopened',
            text: 'The broker stopped before it had stored the empty segment, so the previous one is active again.',
        };
    if (s.stage.skewMs > before.stage.skewMs)
        return {
            at: 'cleaner',
            headline: 'Time passes',
            text: `The clock moved ahead by ${formatSpan(s.stage.skewMs - before.stage.skewMs)}. Nothing is removed until the cleaner runs.`,
        };
    if (retentionMs(s) !== retentionMs(before))
        return {
            at: 'cleaner',
            headline: 'New retention',
            text: `A tombstone now stays for ${formatSpan(retentionMs(s))}, unless its timer has already started.`,
        };
    return undefined;
}

export default {
    reducer,
    puzzles,
    explain,
    step: {
        move: (s) => (unread(s).length > 0 ? readOne : undefined),
        impossible: 'The consumer has nothing left to read.',
    },
    settled: clientsAreReady,
} satisfies Hand<Compaction>;
