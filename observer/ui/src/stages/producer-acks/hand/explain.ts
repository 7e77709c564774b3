// Says what each event did to a record, a replica or the partition's leadership.
import type { Account, Explanation, Trip } from '../../../hand/account';
import { isRunning, nameOf } from '../../../hand/state';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import type { Cut, Refused } from '../../../wire/gen/kafka_pb';
import {
    acksOf,
    holds,
    isLost,
    isrOf,
    leaderOf,
    logOf,
    minimumOf,
    producer,
    replicas,
    watermarkOf,
    type State,
} from './model';

const client = `n${producer}`;
const names = (s: State, nodes: readonly number[]): string => list(nodes.map((node) => nameOf(s, node)));
const valuesOf = (records: readonly { value: string }[]): string =>
    records.length > 6 ? many(records.length, 'record') : list(records.map(({ value }) => value));

const toLeader = (s: State, follower: number, offset: number, label: string): Trip => ({
    from: `log ${follower}/${offset}`,
    to: `log ${leaderOf(s)}/${offset}`,
    label,
    hue: 'var(--k-beat)',
});

function explainOutcome(h: Happening, s: State): Account | undefined {
    const write = s.stage.writes.find(({ event }) => event === h.ordinal);
    if (!write || write.status === 'waiting') return undefined;
    const { value, holders } = write;
    const reply = (label: string, hue: string): Trip[] => [
        { from: `log ${write.leader}`, to: client, label, hue, step: 'reply' },
    ];
    if (write.status === 'sent')
        return {
            at: client,
            headline: 'Not waiting',
            text: `With acks=0, the producer discards ${value} and never learns whether it arrived.`,
        };
    if (write.status === 'acknowledged')
        return {
            at: client,
            headline: 'Acknowledged',
            tone: holders.length > 1 ? 'good' : undefined,
            text: `The producer got the acknowledgment for ${value}, which is on ${holders.length} of the 3 replicas.`,
            trips: reply(`ack ${value}`, 'var(--ok)'),
        };
    if (write.error === 'NOT_ENOUGH_REPLICAS')
        return {
            at: client,
            headline: 'Rejected',
            tone: 'bad',
            text: `The producer got NOT_ENOUGH_REPLICAS for ${value}.`,
            trips: reply('error', 'var(--fault)'),
        };
    return {
        at: client,
        headline: 'Outcome unknown',
        tone: 'bad',
        text: `The producer got no acknowledgment for ${value}, so it cannot tell whether the record is stored.`,
    };
}

function explainAppend(s: State, node: number): Account | undefined {
    const record = logOf(s.stage, node).at(-1);
    if (!record) return undefined;
    const write = s.stage.writes.findLast(({ value }) => value === record.value);
    const followers = isrOf(s).filter((one) => one !== node);
    const waits = write?.acks === 'all' && followers.length > 0;
    const rules: Record<string, string> = {
        0: 'With acks=0, it sends no reply.',
        1: 'With acks=1, it replies without waiting for a follower.',
        all: waits
            ? `With acks=all, it waits for ${names(s, followers)}.`
            : 'It is the whole ISR, so it replies at once.',
    };
    return {
        at: `n${node}`,
        headline: waits ? 'Waiting' : 'Appended',
        text: `${nameOf(s, node)} appended ${record.value}. ${rules[write?.acks ?? ''] ?? ''}`,
        trips: write && [{ from: client, to: `log ${node}/${record.offset}`, label: record.value }],
    };
}

function explainLeader(h: Happening, s: State, before: State): Account | undefined {
    const at = `n${h.node}`;
    if (h.type === 'kafka.Record') return explainAppend(s, h.node);
    if (h.type === 'kafka.Refused' && (h.message as Refused).name === 'NOT_ENOUGH_REPLICAS') {
        const write = s.stage.writes.find(({ status, appended }) => status === 'waiting' && !appended);
        return {
            at,
            headline: 'Not appended',
            tone: 'bad',
            text: `The ISR has ${many(isrOf(s).length, 'broker')}, but min.insync.replicas is ${minimumOf(s)}.`,
            trips: write && [{ from: client, to: `log ${h.node}`, label: write.value }],
        };
    }
    const committed = logOf(s.stage, h.node).find(({ offset }) => offset === watermarkOf(s) - 1);
    if (h.type !== 'kafka.Watermark' || !committed || watermarkOf(s) <= watermarkOf(before)) return undefined;
    const holders = isrOf(s).length > 1 ? 'Every in-sync replica has' : 'The leader is the whole ISR and has';
    return {
        at,
        headline: 'Committed',
        tone: 'good',
        text: `${holders} ${committed.value}, so the high watermark moves past it.`,
    };
}

function explainFollower(h: Happening, s: State, before: State): Account | undefined {
    const [at, name, { body }] = [`n${h.node}`, nameOf(s, h.node), h.event];
    if (body.case === 'order' && body.value.verb === 'fetch') {
        const offset = logOf(s.stage, h.node).length;
        const trips = [{ ...toLeader(s, h.node, offset, 'fetch'), lost: !isRunning(s, leaderOf(s)) }];
        return { at, text: `${name} asked the leader for the records from offset ${offset} onward.`, trips };
    }
    if (h.type === 'kafka.Cut') {
        const cut = logOf(before.stage, h.node).filter(({ offset }) => offset >= (h.message as Cut).from);
        if (cut.length === 0) return undefined;
        const offset = cut[0]?.offset;
        const trips = [
            {
                from: `log ${leaderOf(s)}/${offset}`,
                to: `log ${h.node}/${offset}`,
                label: 'logs differ',
                hue: 'var(--fault)',
            },
        ];
        return {
            at,
            headline: 'Truncated',
            tone: 'bad',
            text: `${name} deleted ${valuesOf(cut)}, which the leader does not have.`,
            trips,
        };
    }
    const [last, newest] = [h.node, leaderOf(s)].map((node) => logOf(s.stage, node).at(-1));
    if (h.type === 'kafka.CaughtUp') return { text: `${name} has caught up.` };
    if (h.type !== 'kafka.Appended' || !last || !newest) return undefined;
    // One response carries all the missing records, so they share an arrow and a sentence.
    const trips = [
        {
            from: `log ${leaderOf(s)}/${newest.offset}`,
            to: `log ${h.node}/${newest.offset}`,
            label: last.value,
            step: 'copy',
        },
    ];
    if (last.offset < newest.offset) return { trips };
    // A truncation in the same fetch matters more, so its reason stays on the board.
    const hasTruncated = s.accounts.findLast((account) => account.at === at)?.tone === 'bad';
    return {
        at: hasTruncated ? undefined : at,
        headline: 'Copied',
        text: `${name} now has the log up to ${last.value}, and its next fetch tells the leader so.`,
        trips,
    };
}

function explainElection(s: State): Account {
    const leader = leaderOf(s);
    if (leader === 0) return { text: 'No in-sync replica is alive, so the partition has no leader.' };
    const missing = s.stage.writes.filter((write) => write.status === 'acknowledged' && !holds(s.stage, leader, write));
    const lack = missing.length > 0 ? ` It does not have ${valuesOf(missing)}.` : '';
    return {
        at: `n${leader}`,
        headline: 'Elected',
        text: `${nameOf(s, leader)} is now the leader, because it is in the ISR.${lack}`,
    };
}

function explainMetadata(s: State, before: State): Account[] {
    const accounts: Account[] = [];
    for (const node of replicas) {
        const [at, name] = [`n${node}`, nameOf(s, node)];
        const [isIn, wasIn] = [s, before].map((one) => isrOf(one).includes(node));
        if (s.stage.fenced.includes(node) && !before.stage.fenced.includes(node))
            accounts.push({ text: `The session of ${name} expired.` });
        if (isIn && !wasIn) accounts.push({ text: `${name} rejoined the ISR.` });
        if (wasIn && !isIn)
            accounts.push({
                at,
                headline: 'Out of sync',
                text:
                    node === leaderOf(before)
                        ? `${name} lost its leadership and left the ISR.`
                        : `${name} left the ISR, so the leader no longer waits for it.`,
            });
    }
    if (leaderOf(s) !== leaderOf(before)) accounts.push(explainElection(s));
    if (acksOf(s) !== acksOf(before)) accounts.push({ text: `The producer now sends records with acks=${acksOf(s)}.` });
    if (minimumOf(s) !== minimumOf(before))
        accounts.push({ text: `The brokers now use min.insync.replicas=${minimumOf(s)}.` });
    return accounts;
}

function explainNode(h: Happening, s: State, before: State): Account | undefined {
    if (h.node === producer) return explainOutcome(h, s);
    if (!replicas.includes(h.node) || leaderOf(s) === 0) return undefined;
    return h.node === leaderOf(s) ? explainLeader(h, s, before) : explainFollower(h, s, before);
}

export function explain(h: Happening, s: State, before: State): Explanation {
    const accounts = [explainNode(h, s, before) ?? [], explainMetadata(s, before)].flat();
    const reporter = s.stage.unreported === 0 && leaderOf(s) > 0 ? before.stage.unreported : 0;
    const reported = logOf(s.stage, reporter).at(-1);
    if (reported) accounts.unshift({ trips: [toLeader(s, reporter, reported.offset + 1, `has ${reported.value}`)] });
    const lost = s.stage.writes.filter(
        (write, i) => isLost(s, write) && !isLost(before, before.stage.writes[i] ?? write),
    );
    if (lost.length > 0)
        accounts.push({
            at: client,
            headline: 'Lost',
            tone: 'bad',
            text: `No in-sync replica has ${valuesOf(lost)}, and the producer has kept no copy.`,
        });
    return accounts.length > 0 ? accounts : undefined;
}
