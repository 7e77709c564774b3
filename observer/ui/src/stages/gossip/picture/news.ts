// Finds the latest news in a cluster and determines which nodes have heard it. News is a published update or a change
// in a member's status.
import { many } from '../../../model/format';
import { isAlive } from '../../../model/processes';
import type { ExplainedAction } from '../../../walk/picture';
import { Rank } from '../../../wire/gen/gossip_pb';
import { clusterNodes, linkState, partitionStatusLabel, processLabel, type ClusterState } from '../../shared/cluster';
import { statusLabels } from '../membership-table';
import { memberList, type Gossip, type MemberRecord, type Member, type Rumor } from '../gossip';

type NameOf = (node: number) => string;

export interface Knowledge {
    wordings: string[]; // alternative labels, longest first
    agrees?: boolean; // True if the node already held this view, so that it was no news there.
    // When and from which peer the node heard the news. `from` is 0 at the source.
    learned?: { at: number; from: number };
}

export interface News {
    text: string; // The headline. It is empty if a node has failed but no peer has noticed yet.
    about: number; // The member whose status changed, or 0 if the news is an update.
    color: string;
    at: number; // when the news first appeared
    origin: number; // The start time for measuring how long the news took to reach each node.
    describeKnowledge: (member: Member) => Knowledge;
}

const heardFromLabels = (name: string): string[] => [`informed by ${name}`, `from ${name}`];

/** Alternative summaries of a node's membership list, longest first. */
export function membershipLabels(member: Member): string[] {
    const countWithStatus = (rank: Rank): number =>
        Object.values(member.records).filter((record) => record.rank === rank).length;
    const [dead, suspected] = [countWithStatus(Rank.DEAD), countWithStatus(Rank.SUSPECTED)];
    if (dead > 0) return [`considers ${many(dead, 'peer')} dead`, many(dead, 'dead peer')];
    if (suspected > 0) return [`suspects ${many(suspected, 'peer')}`, many(suspected, 'suspect')];
    const peers = many(countWithStatus(Rank.ALIVE), 'peer');
    return member.membership ? [`knows ${peers}`, peers] : [''];
}

/** Marks a node whose links are all slow, because a large cluster is drawn without its links. */
export function slowLinksLabel(cluster: ClusterState | undefined, node: number): string {
    const links = cluster
        ? clusterNodes(cluster).flatMap((peer) => (peer === node ? [] : linkState(cluster, node, peer)))
        : [];
    return links.length > 0 && links.every(({ delayNs }) => delayNs > 0) ? 'slow links' : '';
}

/** Names the peers that a node considers dead, or else those that it suspects. */
function suspectLabels(member: Member, nameOf: NameOf): string[] {
    const namesWithStatus = (rank: Rank): string =>
        Object.entries(member.records)
            .flatMap(([node, record]) => (record.rank === rank ? nameOf(Number(node)) : []))
            .join(', ');
    const [dead, suspected] = [namesWithStatus(Rank.DEAD), namesWithStatus(Rank.SUSPECTED)];
    return dead ? [`considers ${dead} dead`] : suspected ? [`suspects ${suspected}`] : [];
}

function newsAboutUpdate(update: Rumor, nameOf: NameOf): News {
    function describeKnowledge(member: Member): Knowledge {
        const learned = update.deliveries[member.node];
        if (!learned || learned.at < member.startedAt) return { wordings: ['lacks the update', 'stale'] };
        return {
            learned,
            wordings: learned.from ? heardFromLabels(nameOf(learned.from)) : ['published the update', 'published it'],
        };
    }
    return {
        text: update.text ? `update “${update.text}”` : 'update (empty)',
        about: 0,
        color: 'var(--k-data)',
        at: update.at,
        origin: update.at,
        describeKnowledge,
    };
}

function memberStatusLabels(record: MemberRecord | undefined, name: string): string[] {
    if (!record) return [`does not know ${name}`, `${name}: unknown`];
    if (record.rank === Rank.SUSPECTED) return [`suspects ${name}`];
    const short = `${name}: ${statusLabels[record.rank]}`;
    return [
        record.rank === Rank.DEAD && !record.from
            ? `declared ${name} dead`
            : `lists ${name} as ${statusLabels[record.rank]}`,
        short,
    ];
}

function newsAboutMember(
    members: readonly Member[],
    subject: Member,
    nameOf: NameOf,
    action: ExplainedAction | undefined,
): News | undefined {
    const name = nameOf(subject.node);
    const faultAt = processLabel(subject) ? subject.since : 0;
    const records = members
        .filter(isAlive)
        .flatMap((member) => member.records[subject.node] ?? [])
        .filter((record) => record.rank !== Rank.ALIVE || (record.revived && !faultAt))
        .sort((a, b) => a.at - b.at);
    // Find the earliest record of the subject's newest status. That status is the news, even if an older one is still
    // spreading.
    const isSuperseded = ({ rank, incarnation }: MemberRecord): boolean =>
        rank === Rank.SUSPECTED &&
        records.some((other) => other.rank === Rank.DEAD && other.incarnation >= incarnation);
    const first = records.findLast(
        (record) => record === records.find((other) => other.rank === record.rank) && !isSuperseded(record),
    );
    if (!first && !faultAt) return undefined;

    function describeKnowledge(member: Member): Knowledge {
        if (member === subject) return { wordings: [...suspectLabels(member, nameOf), ...membershipLabels(member)] };
        const record = member.records[subject.node];
        if (!record || record.rank !== first?.rank || !records.includes(record))
            return { wordings: memberStatusLabels(record, name), agrees: !!record && record.rank === first?.rank };
        return {
            learned: record,
            wordings: record.from ? heardFromLabels(nameOf(record.from)) : memberStatusLabels(record, name),
        };
    }
    const hue = first?.rank === Rank.ALIVE ? 'data' : first?.rank === Rank.SUSPECTED ? 'vote' : 'control';
    const at = first?.at ?? faultAt;
    return {
        text: first ? `${name} ${first.rank === Rank.LEFT ? 'has' : 'is'} ${statusLabels[first.rank]}` : '',
        about: subject.node,
        color: `var(--k-${hue})`,
        at: Math.max(at, faultAt),
        // Measure delays from the command, as the explanation beside the picture does. The process exits a little later.
        origin: faultAt && action?.nodes.includes(subject.node) ? action.atNs : Infinity,
        describeKnowledge,
    };
}

/** Ignores news from before `action`, and prefers the node that its account follows, the nodes that it affected, and
 * then updates. */
export function latestNews(
    s: Gossip,
    cluster: ClusterState,
    nameOf: NameOf,
    action?: ExplainedAction,
): News | undefined {
    const members = memberList(s).filter((member) => member.membership);
    // During a partition, consider only news about faulty or disconnected nodes, because an isolated node keeps falsely
    // suspecting healthy peers.
    const faulty = members.filter(
        (member) => processLabel(member) || partitionStatusLabel(cluster, member.node, nameOf),
    );
    const partitioned = members.some((member) => partitionStatusLabel(cluster, member.node, nameOf));
    const newsAbout = (subjects: Member[]): News[] =>
        subjects.flatMap((member) => newsAboutMember(members, member, nameOf, action) ?? []);
    const newest = (all: News[]): News | undefined =>
        all
            .filter(({ at }) => at >= (action?.atNs ?? 0))
            .sort((a, b) => a.at - b.at)
            .at(-1);
    const affected = members.filter(({ node }) => action?.nodes.includes(node));
    const updates = s.rumors.slice(-1).map((update) => newsAboutUpdate(update, nameOf));
    const followed = action?.steps?.find(({ subjects }) => subjects.length > 0)?.subjects[0];
    return (
        newest(newsAbout(members.filter(({ node }) => node === followed))) ??
        newest(newsAbout(affected)) ??
        (action && newest(updates)) ??
        newest([...newsAbout(partitioned ? faulty : members), ...updates])
    );
}
