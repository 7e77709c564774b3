// Works out how the last consumer of a group stopped reading, and when the group noticed. Times are in nanoseconds.
import { isDead } from '../../../model/processes';
import { Member_What as What } from '../../../wire/gen/kafka_pb';
import { logRecords } from '../../kafka/topics';
import { ownershipHistory, type Ownership, type Tenure } from '../ownership';

export interface Departure {
    node: number;
    partition: number;
    cause: 'closed' | 'crashed' | 'stuck';
    stopped: number;
    heartbeats: readonly number[];
    removed?: number; // When the coordinator removed the consumer.
    hasLeft: boolean; // True if the coordinator received a LeaveGroup request.
    successor?: Tenure;
}

export function findDeparture(s: Ownership, group: string): Departure | undefined {
    const node =
        Object.keys(s.members)
            .map(Number)
            .findLast((one) => s.members[one]?.group === group) ?? 0;
    const tenure = s.tenures.findLast((one) => one.node === node);
    const member = s.groups.all
        .find(({ name }) => name === group)
        ?.members.find(({ client }) => client === tenure?.client);
    const log = s.partitions.find(({ index }) => index === tenure?.partition);
    if (!tenure || !member || !log) return undefined;
    // A stuck application never gives up its partition. It has been stuck since it had another record to process.
    const finished = s.consumed.findLast((read) => read.node === node)?.to ?? tenure.from;
    const available = logRecords(log).find(({ offset }) => offset === tenure.position)?.at ?? 0;
    return {
        node,
        partition: tenure.partition,
        cause: isDead(s.members[node]?.life) ? 'crashed' : tenure.released ? 'closed' : 'stuck',
        stopped: tenure.to || Math.max(finished, available),
        heartbeats: member.heartbeats,
        removed: member.leftAt || undefined,
        hasLeft: member.leaveReason === What.LEFT,
        successor: ownershipHistory(s, group, tenure.partition).find(({ from }) => from > tenure.from),
    };
}
