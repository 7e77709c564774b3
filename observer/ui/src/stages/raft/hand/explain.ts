// Says which of Raft's rules each event applied.
import type { Account, Explanation, Trip } from '../../../hand/account';
import { list, many } from '../../../model/format';
import type { Happening } from '../../../model/happening';
import type { Ballot, Committed, Elected, Message, SteppedDown, Tally } from '../../../wire/gen/raft_pb';
import { isWrite } from '../entry';
import { leader, type Member } from '../model';
import { hueOf, labelOf, refusals, sharedRefusals } from './messages';
import { justDeleted, letterOf, majority, type State } from './writes';

// An account with a headline appears beside its server. The others would displace a more important one there.

const purposes: Record<string, string> = {
    config: ', which lists the servers',
    'no-op': ', an empty entry that lets it commit entries from earlier terms',
};

function explainElection(h: Happening, s: State): Account | undefined {
    const name = letterOf(h.node);
    switch (h.type) {
        case 'raft.Candidacy':
            return {
                headline: 'Candidate',
                text: `${name} timed out, so it began term ${s.stage.campaigns.at(-1)?.term} and voted for itself.`,
            };
        case 'raft.Ballot': {
            const { candidate, granted, refusal, term } = h.message as Ballot;
            if (candidate === h.node) return undefined;
            return granted
                ? {
                      headline: 'Vote granted',
                      tone: 'good',
                      text: `${name} voted for ${letterOf(candidate)}, because it had not yet voted in term ${term} and ${letterOf(candidate)}’s log is up to date.`,
                      plural: {
                          name,
                          text: (names) =>
                              `${names} voted for ${letterOf(candidate)}, because they had not yet voted in term ${term} and ${letterOf(candidate)}’s log is up to date.`,
                      },
                  }
                : {
                      headline: 'Vote refused',
                      tone: 'bad',
                      text: `${name} refused ${letterOf(candidate)}, because ${refusals[refusal]}.`,
                      plural: {
                          name,
                          text: (names) =>
                              `${names} refused ${letterOf(candidate)}, because ${sharedRefusals[refusal]}.`,
                      },
                  };
        }
        case 'raft.Tally': {
            const { granted, refused } = h.message as Tally;
            if (granted.length + refused.length < 2 || granted.length >= majority(s)) return undefined;
            const votes = many(granted.length, 'vote');
            return {
                headline: 'No majority',
                text: `${name} has ${votes}, but it needs ${majority(s)}.`,
                plural: { name, text: (names) => `${names} each have ${votes}, but they need ${majority(s)}.` },
            };
        }
        case 'raft.Elected': {
            const { granted, term } = h.message as Elected;
            return {
                headline: 'Elected',
                tone: 'good',
                text: `${name} has the votes of ${list(granted.toSorted().map(letterOf))}. That is a majority, so it is the leader for term ${term}.`,
            };
        }
        case 'raft.SteppedDown':
            return {
                headline: 'Stepped down',
                tone: 'bad',
                text: `${name} heard of a higher term from ${letterOf((h.message as SteppedDown).from)}, so it stopped leading.`,
            };
        default:
            return undefined;
    }
}

function explainLog(h: Happening, s: State, me: Member): Account | undefined {
    const [name, last, cut] = [letterOf(h.node), me.log.cells.at(-1), me.log.cut];
    const unlessDeleted = (headline: string): string | undefined =>
        justDeleted(s, me).length > 0 ? undefined : headline;
    if (h.body === 'append' && last?.event === h.ordinal) {
        const entry = `entry ${last.index} (${last.short})`;
        if (me.role !== leader)
            return {
                headline: unlessDeleted('Stored'),
                text: `${name} stored ${entry}, because its earlier entries match the leader’s.`,
                plural: {
                    name,
                    text: (names) => `${names} stored ${entry}, because their earlier entries match the leader’s.`,
                },
            };
        if (!isWrite(last.short)) return { text: `${name} appended ${entry}${purposes[last.short] ?? ''}.` };
        return {
            headline: 'Uncommitted',
            text: `${name} appended ${entry}. The client waits until a majority stores it.`,
        };
    }
    if (cut?.event === h.ordinal) {
        const entries =
            cut.cells.length > 3 ? `${cut.cells.length} entries` : list(cut.cells.map(({ short }) => short));
        return {
            headline: 'Conflict',
            tone: 'bad',
            text: `${name} deleted ${entries}, because the leader has a different entry ${cut.cells[0]?.index}.`,
        };
    }
    if (h.type === 'raft.Committed') {
        const { index, counted } = h.message as Committed;
        return counted
            ? {
                  headline: 'Committed',
                  tone: 'good',
                  text: `${name} knows that a majority stores entry ${index}, so it commits that entry and all earlier ones.`,
              }
            : {
                  headline: index < me.log.last ? undefined : unlessDeleted('Committed'),
                  text: `${name} learned that the log is committed up to entry ${index}.`,
                  plural: { name, text: (names) => `${names} learned that the log is committed up to entry ${index}.` },
              };
    }
    const request = s.stage.asks.find(({ completionEvent }) => completionEvent === h.ordinal);
    return request?.result === 'OK' ? { text: `${name} told the client that ${request.label} succeeded.` } : undefined;
}

function explainArrival(me: Member, from: number, { kind }: Message): Account | undefined {
    const [name, sender] = [letterOf(me.node), letterOf(from)];
    if (kind.case === 'appendEntries' && kind.value.term < me.term)
        return {
            headline: 'Stale term',
            tone: 'bad',
            text: `${name} rejected ${sender}’s message from term ${kind.value.term}, because ${name} is already in term ${me.term}.`,
            plural: {
                name,
                text: (names) =>
                    `${names} rejected ${sender}’s messages from term ${kind.value.term}, because they are already in term ${me.term}.`,
            },
        };
    if (kind.case === 'appendEntries' && kind.value.entries.length === 0)
        return {
            headline: 'Heartbeat',
            text: `${name} heard from its leader, ${sender}, and reset its election timer.`,
            plural: {
                name,
                text: (names) => `${names} heard from their leader, ${sender}, and reset their election timers.`,
            },
        };
    if (kind.case !== 'appended' || me.role !== leader || Number(kind.value.term) !== me.term) return undefined;
    const { refused, match } = kind.value;
    if (refused)
        return {
            headline: 'Backing up',
            text: `${sender}’s log did not match at entry ${match}, so ${name} tries an earlier entry.`,
        };
    return {
        headline: match > me.log.commit ? 'Counting' : undefined,
        text: `${name} learned that ${sender} stores entry ${match}.`,
        plural: { name: sender, text: (names) => `${name} learned that ${names} store entry ${match}.` },
    };
}

function explainServer(h: Happening, s: State, me: Member): Account | undefined {
    const { body } = h.event;
    if (h.message?.$typeName !== 'raft.Message') return explainElection(h, s) ?? explainLog(h, s, me);
    const message = h.message as Message;
    if (body.case === 'receive') {
        const trips = [
            { from: `inbox ${h.node}`, to: `n${h.node}`, label: labelOf(message), hue: hueOf(message), step: 'arrive' },
        ];
        return { ...explainArrival(me, body.value.from, message), trips };
    }
    const { kind } = message;
    if (body.case !== 'send' || kind.case !== 'appended' || !kind.value.refused || !body.value.to.includes(me.leader))
        return undefined;
    return {
        headline: 'Log mismatch',
        tone: 'bad',
        text: `${letterOf(me.node)} rejected the message, because it does not have the leader’s entry ${kind.value.match}.`,
    };
}

export function explain(h: Happening, s: State): Explanation {
    const lost = h.body === 'operator' && s.lost.find(({ event }) => event === h.ordinal);
    if (lost) {
        const trips = [{ from: `inbox ${lost.to}`, to: `n${lost.to}`, label: 'lost', lost: true, step: 'arrive' }];
        return { text: `The message from ${letterOf(lost.from)} to ${letterOf(lost.to)} was lost.`, trips };
    }
    const held = s.held.find(({ event }) => event === h.ordinal);
    if (held) {
        const message = held.sent?.message as Message | undefined;
        const trip: Trip = {
            from: `n${held.from}`,
            to: `inbox ${held.to}/${held.event}`,
            label: message ? labelOf(message) : '',
            hue: hueOf(message),
            step: 'send',
            held: true,
        };
        return { trips: [trip] };
    }
    const me = s.stage.nodes[h.node];
    const account = me && h.body !== 'view' ? explainServer(h, s, me) : undefined;
    return account?.headline ? { ...account, at: `n${h.node}` } : account;
}
