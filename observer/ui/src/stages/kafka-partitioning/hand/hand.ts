import type { Account, Explanation } from '../../../hand/account';
import type { Hand } from '../../../hand/hand';
import { isRunning, nameOf } from '../../../hand/state';
import { many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import { broker, clientsAreReady, producer } from '../../kafka/hand/clients';
import {
    addPartition,
    consumers,
    hueOf,
    isHashed,
    keys,
    nameOfRecord,
    partitionerOf,
    partitionsKnownTo,
    poll,
    processedRecords,
    reducer,
    storedRecords,
    waitingRecords,
    type Partitioning,
    type Processed,
    type State,
    type Stored,
} from './model';
import { puzzles } from './puzzles';

const placeOf = ({ partition, offset }: Stored): string => `partition ${partition}/${offset}`;

function explainChoice({ stage: { produced } }: State): Explanation {
    const record = produced.at(-1);
    if (!record) return undefined;
    const { key, partition, partitions } = record;
    const trips = [{ from: `n${producer}/${key}`, to: 'partitioner', label: key, hue: hueOf(key) }];
    const at = 'partitioner';
    if (!isHashed(record)) return { at, trips, headline: 'Key ignored', text: `It was partition ${partition}’s turn.` };
    const previous = produced.slice(0, -1).findLast((one) => one.key === key && isHashed(one));
    return previous && previous.partition !== partition
        ? {
              at,
              trips,
              headline: 'Key moved',
              tone: 'bad',
              text: `The key “${key}” now goes to partition ${partition}, but its older records stay in partition ${previous.partition}.`,
          }
        : {
              at,
              trips,
              headline: 'Hashed',
              text: `With ${partitions} partitions, “${key}” always goes to partition ${partition}.`,
          };
}

function explainAppend(s: State, record: Stored): Account {
    const { partition, value, key } = record;
    const ahead = waitingRecords(s).filter((one) => one.partition === partition).length - 1;
    return {
        text: `The broker appended ${nameOfRecord(record)}${ahead > 0 ? `, which waits behind ${many(ahead, 'record')}` : ''}.`,
        trips: [{ from: 'partitioner', to: placeOf(record), label: `#${record.serial} ${value}`, hue: hueOf(key) }],
    };
}

function explainOrder(consumer: string, read: Processed): Account {
    if (read.replay) return { headline: 'Replay', text: `${consumer} processed #${read.serial} again.` };
    return read.overtaker
        ? {
              headline: 'Late',
              tone: 'bad',
              text: `${consumer} processed #${read.serial} after the newer #${read.overtaker.serial}.`,
          }
        : { headline: `Offset ${read.offset}`, text: `${consumer} processed “${read.key} ${read.value}”.` };
}

function explainRead(s: State, node: number, read: Processed): Account[] {
    const { key, value, serial } = read;
    const [at, hue] = [`n${node}`, hueOf(key)];
    return [
        { trips: [{ from: placeOf(read), to: at, label: `#${serial} ${value}`, hue }] },
        {
            at,
            ...explainOrder(nameOf(s, node), read),
            trips: keys.includes(key) ? [{ from: at, to: `lamp ${key}`, label: `#${serial}`, hue }] : [],
        },
    ];
}

function explainMetadata(s: State, before: State): Explanation {
    const [known, count] = [partitionsKnownTo(before, producer), partitionsKnownTo(s, producer)];
    if (known === 0 || count <= known) return undefined;
    return {
        at: 'partitioner',
        headline: 'New partition',
        text: `The producer now chooses among ${count} partitions instead of ${known}.`,
        trips: [{ from: `partition ${count - 1}`, to: 'partitioner', label: 'metadata' }],
    };
}

function explain(h: Happening, s: State, before: State): Explanation {
    const stored = h.type === 'kafka.Record' && storedRecords(s).at(-1);
    const read = h.type === 'consumer.Read' && processedRecords(s).at(-1);
    if (stored) return explainAppend(s, stored);
    if (read) return explainRead(s, h.node, read);
    if (h.type === 'producer.Chose') return explainChoice(s);
    if (h.type === 'producer.Learned') return explainMetadata(s, before);
    if (s.stage.partitions.length > before.stage.partitions.length)
        return 'The broker added an empty partition. Existing records stay where they are.';
    const { body } = h.event;
    if (body.case === 'exit' && consumers.slice(0, s.stage.partitions.length).includes(body.value.node))
        return `${nameOf(s, body.value.node)} is down. Its partition waits, because the assignment here is fixed. A consumer group would reassign it.`;
    if (h.body === 'start' && consumers.includes(h.node))
        return {
            at: `n${h.node}`,
            headline: 'Restarted',
            text: `${nameOf(s, h.node)} has no committed offset, so it starts over.`,
        };
    if (partitionerOf(s) === partitionerOf(before)) return undefined;
    return `The producer now ${partitionerOf(s) === 'round-robin' ? 'uses the partitions in turn' : 'hashes each key'}. Existing records stay where they are.`;
}

/** A client learns of a new partition only when it next refreshes its metadata. */
function settled(s: State): boolean {
    const count = s.commands.at(-1)?.line === addPartition ? consumers.length : s.stage.partitions.length;
    const isInformed = (node: number): boolean => !isRunning(s, node) || partitionsKnownTo(s, node) === count;
    return clientsAreReady(s) && (!isRunning(s, broker) || [producer, ...consumers].every(isInformed));
}

/** Processes the oldest record that a running consumer has yet to read. */
function pollOldest(s: State): string | undefined {
    const next = waitingRecords(s).find(({ partition }) => isRunning(s, consumers[partition] ?? 0));
    return next && poll(next.partition);
}

export default {
    reducer,
    puzzles,
    arrowTags: 'label', // Ordinals would look like the order of the records.
    explain,
    step: { move: pollOldest, impossible: 'No running consumer has a record to process.' },
    settled,
    longestMoveMs: 1200,
} satisfies Hand<Partitioning>;
