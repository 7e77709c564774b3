import type { Account, Explanation, Trip } from '../../../hand/account';
import type { Hand } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import type { Began, GaveBack, Read } from '../../../wire/gen/consumer_pb';
import {
    Member_What as What,
    type Bookmark,
    type Member,
    type Plan,
    type Record as Stored,
} from '../../../wire/gen/kafka_pb';
import { broker, producer } from '../../kafka/hand/clients';
import {
    consumers,
    generationOf,
    hasJoined,
    hueOf,
    isSettled,
    membersOf,
    ownedBy,
    ownerOf,
    partitionList,
    readsOf,
    reducer,
    silentSessions,
    step,
    type Groups,
    type State,
} from './model';
import { puzzles } from './puzzles';

const coordinator = `n${broker}`;
const rebalanceEvents = ['kafka.Member', 'kafka.Plan', 'consumer.Began', 'consumer.GaveBack'];
const request = (node: number, label: string, step: string): Trip[] =>
    node ? [{ from: `n${node}`, to: `member ${node}`, label, step, hue: hueOf(node) }] : [];

function explainMember({ member, what }: Member, s: State, before: State): Account | undefined {
    const [was, is] = [before, s].map((state) => membersOf(state).find(({ id }) => id === member));
    const node = (is ?? was)?.node ?? 0;
    const name = node ? nameOf(s, node) : 'an external consumer';
    // A cooperative rebalance has two rounds, so only the messages that change something get an arrow.
    if (is && was)
        return s.stage.cooperative ? undefined : { trips: request(node, 'JoinGroup', `rejoin ${generationOf(s)}`) };
    if (is) {
        const joined = { at: coordinator, trips: request(node, 'JoinGroup', 'join') };
        return silentSessions(s).length > 0
            ? {
                  ...joined,
                  headline: 'Blocked',
                  tone: 'bad',
                  text: 'The rebalance must wait until the silent member rejoins or its session expires.',
              }
            : {
                  ...joined,
                  headline: 'Rebalance',
                  text: `${name} asked to join, so the partitions must be assigned again.`,
              };
    }
    if (!was) return undefined;
    return what === What.LEFT
        ? {
              at: coordinator,
              headline: 'Member left',
              text: `${name} left the group, so the coordinator did not wait for a timeout.`,
              trips: request(node, 'LeaveGroup', 'leave'),
          }
        : {
              at: coordinator,
              headline: 'Session expired',
              text: `${name} sent no heartbeats, so the coordinator removed it.`,
          };
}

function explainAssignment({ member, partitions, generation }: Plan, s: State): Account | undefined {
    const node = membersOf(s).find(({ id }) => id === member)?.node;
    if (!node) return undefined;
    const at = `n${node}`;
    const owned = ownedBy(s, node);
    if (owned.length > 0 && owned.join() === partitions.join())
        return {
            at,
            headline: 'Not paused',
            tone: 'good',
            text: `${nameOf(s, node)} kept ${partitionList(owned)} during the rebalance.`,
        };
    const trips = [
        {
            from: `member ${node}`,
            to: at,
            label: 'SyncGroup',
            hue: hueOf(node),
            step: `assign ${generation}`,
        },
    ];
    if (partitions.length > 0) return { trips };
    return { at, trips, headline: 'Idle', text: `No partition is free for ${nameOf(s, node)}.` };
}

function explainConsumer(h: Happening, s: State, before: State): Account {
    const { partition, offset } = h.message as Began | GaveBack | Read;
    const [at, name] = [`n${h.node}`, nameOf(s, h.node)];
    if (h.type === 'consumer.GaveBack') {
        const why = hasJoined(s, h.node) && !s.stage.cooperative ? ' for the eager rebalance' : '';
        return { at, headline: 'Revoked', text: `${name} gave up partition ${partition}${why}.` };
    }
    if (h.type === 'consumer.Began') {
        const text = `${name} resumes P${partition} at committed offset\u00a0${offset}.`;
        const rewinds = offset < (before.stage.reached[partition] ?? 0);
        const repeats = `${name} will repeat the uncommitted part of P${partition}.`;
        return rewinds ? { at, text: repeats, headline: 'Rewound', tone: 'bad' } : { at, text, headline: 'Assigned' };
    }
    const record = `record ${offset} of partition ${partition}`;
    const [from, to] = [`partition ${partition}/wire`, `${at}/wire ${partition}`];
    const trips = [{ from, to, toward: to, label: `read ${offset}`, hue: hueOf(h.node), step: 'records' }];
    return readsOf(s, { partition, offset: Number(offset) }).length > 1
        ? { at, trips, headline: 'Duplicate', tone: 'bad', text: `${name} repeated ${record}.` }
        : { at, trips, text: `${name} processed ${record}.` };
}

function explainCommit({ partition, offset }: Bookmark, s: State): Account {
    const text = `P${partition}’s committed offset is now\u00a0${offset}.`;
    const trips = request(ownerOf(s, partition) ?? 0, 'commit', 'commit');
    return { at: coordinator, headline: 'Committed', tone: 'good', text, trips };
}

function explainAppend({ topic, partition }: Stored, s: State): Account | undefined {
    if (topic !== 'clicks') return undefined;
    return {
        text: `The producer wrote to P${partition}${ownerOf(s, partition) ? '' : ', which nobody is reading'}.`,
        trips: [
            {
                from: `n${producer}`,
                to: `partition ${partition}`,
                label: 'write',
                hue: 'var(--ink-2)',
                step: 'records',
            },
        ],
    };
}

function explain(h: Happening, s: State, before: State): Explanation {
    const { body } = h.event;
    if (s.stage.switching && rebalanceEvents.includes(h.type)) return undefined;
    if (h.type === 'kafka.Member') return explainMember(h.message as Member, s, before);
    if (h.type === 'kafka.Plan') return explainAssignment(h.message as Plan, s);
    if (h.type === 'kafka.Bookmark') return explainCommit(h.message as Bookmark, s);
    if (h.type === 'kafka.Record') return explainAppend(h.message as Stored, s);
    if (['consumer.Began', 'consumer.GaveBack', 'consumer.Read'].includes(h.type)) return explainConsumer(h, s, before);
    if (body.case === 'exit' && hasJoined(before, body.value.node)) {
        const text = `${nameOf(s, body.value.node)} is dead, but it is a member until its session expires.`;
        return { at: `n${body.value.node}`, headline: 'Silent', tone: 'bad', text };
    }
    if (body.case === 'start' && consumers.includes(h.node))
        return {
            at: `n${h.node}`,
            headline: 'Restarted',
            text: `${nameOf(s, h.node)} must join again as a new member.`,
        };
    if (s.stage.cooperative === before.stage.cooperative) return undefined;
    return `All members must use the same strategy, so the group starts again with at most one member.`;
}

export default {
    reducer,
    puzzles,
    explain,
    step: { move: step, impossible: 'The broker is not ready, or the partitions are full.' },
    settled: isSettled,
} satisfies Hand<Groups>;
