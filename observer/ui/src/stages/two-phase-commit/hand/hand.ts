import type { Account, Explanation } from '../../../hand/account';
import type { Hand } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import {
    Choice,
    Outcome,
    Reason,
    type Decided,
    type Ended,
    type Finished,
    type Recovered,
    type Voted,
} from '../../../wire/gen/twopc_pb';
import { messageColor, type MessageDetails } from '../messages';
import { awaitsVotes } from '../two-phase-commit';
import {
    databases,
    decision,
    detailsOf,
    isLate,
    labelOf,
    partAt,
    payments,
    type Payments,
    type State,
} from './payment';
import { puzzles } from './puzzles';

const decisions: Partial<Record<Reason, Account>> = {
    [Reason.ALL_YES]: {
        headline: 'Commit point',
        tone: 'good',
        text: 'Both votes are yes, so the coordinator logged COMMIT before telling anyone.',
    },
    [Reason.VOTED_NO]: {
        headline: 'Abort',
        tone: 'bad',
        text: 'One vote is no, so the coordinator aborts and forgets the transaction.',
    },
    [Reason.NO_VOTE]: {
        headline: 'Timed out',
        tone: 'bad',
        text: 'A vote is missing, so the coordinator aborts and forgets the transaction.',
    },
    [Reason.NO_RECORD]: {
        headline: 'Presumed abort',
        text: 'The coordinator has no COMMIT record, so it answers ABORT.',
    },
    [Reason.IN_LOG]: {
        headline: 'Recovered',
        text: 'The log has a decision but no END, so the coordinator sends the decision again.',
    },
};

const meanings: Record<string, string> = {
    PREPARE: 'Can you commit this transaction?',
    'VOTE YES': 'I have logged my change, and I will commit if you tell me to.',
    'VOTE NO': 'I cannot commit.',
    COMMIT: 'Apply your change and release your lock.',
    ABORT: 'Discard your change and release your lock.',
    'DECISION?': 'What was decided?',
};

function explainFinished(name: string, { outcome, why }: Finished): Account | undefined {
    const verb = outcome === Outcome.COMMITTED ? 'committed' : 'aborted';
    if (why === Reason.VOTED_NO) return undefined;
    if (why === Reason.OPERATOR)
        return { headline: 'Guessed', tone: 'bad', text: `${name} ${verb} without knowing the decision.` };
    if (why === Reason.SILENCE)
        return { headline: 'Aborted', text: `${name} had not voted yet, so it could safely abort on its own.` };
    return outcome === Outcome.COMMITTED
        ? { headline: 'Committed', tone: 'good', text: `${name} applied its change and released its lock.` }
        : { headline: 'Aborted', text: `${name} discarded its change and released its lock.` };
}

function explainDecided({ stage }: State, { transaction, why }: Decided): Account {
    if (why === Reason.NO_RECORD && decision(stage, transaction)?.outcome === 'committed')
        return {
            headline: 'Old question',
            text: `T${transaction} is forgotten, so the answer defaults to ABORT. Both databases have already finished.`,
        };
    return decisions[why] ?? { headline: 'Abort', tone: 'bad', text: 'The coordinator decided to abort.' };
}

function explainEnded(s: State, { transaction, outcome, differ: [guesser] }: Ended): Account | undefined {
    if (outcome !== Outcome.COMMITTED) return undefined;
    return guesser
        ? {
              headline: 'Atomicity broken',
              tone: 'bad',
              text: `${nameOf(s, guesser)} reports that it aborted T${transaction}, although the decision was COMMIT.`,
          }
        : {
              headline: 'Done',
              tone: 'good',
              text: `Both databases have acknowledged, so the coordinator logs END and forgets T${transaction}.`,
          };
}

/** Explains a message that causes no further event at its receiver. */
function explainWaiting(s: State, node: number, details: MessageDetails): Account | undefined {
    const { kind, transaction, label } = details;
    const known = decision(s.stage, transaction);
    if (isLate(s.stage, node, details))
        return kind === 'vote'
            ? { headline: 'Too late', text: 'The coordinator is no longer waiting for that vote.' }
            : {
                  headline: 'No change',
                  text: `${nameOf(s, node)} has nothing pending for T${transaction}, so ${label} changes nothing.`,
              };
    if (!s.stage.open.includes(transaction)) return undefined;
    if (kind === 'inquiry')
        return awaitsVotes(known)
            ? { headline: 'No answer', text: 'The coordinator has not decided yet.' }
            : { headline: 'Answered', text: 'The coordinator repeats its decision.' };
    const replied = kind === 'ack' ? s.stage.acknowledged : known?.yes;
    const missing = transaction === s.stage.latest && databases.find((one) => !replied?.includes(one));
    if (missing && kind === 'ack')
        return {
            headline: 'One ACK',
            text: `The coordinator must remember T${transaction} until ${nameOf(s, missing)} acknowledges too.`,
        };
    if (missing && kind === 'vote' && !details.aborts)
        return { headline: 'One yes', text: `The coordinator cannot commit without a yes from ${nameOf(s, missing)}.` };
    return undefined;
}

function explainSend(s: State, node: number, { kind, aborts, transaction }: MessageDetails): Account | undefined {
    const name = nameOf(s, node);
    if (kind === 'inquiry') return { headline: 'In doubt', text: `${name} asks the coordinator for the decision.` };
    if (kind === 'vote' && aborts && partAt(s.stage, node, transaction)?.vote !== 'no')
        return { headline: 'Votes no', tone: 'bad', text: `${name} has lost its pending change, so it cannot commit.` };
    return undefined;
}

const refusalOf = ({ why }: Voted): string =>
    why.replace(/^(.+) would hold -(\d+)$/, 'the payment would overdraw $1’s account by $$$2');

function reasonFor(h: Happening, s: State): Account | undefined {
    const name = nameOf(s, h.node);
    const details = detailsOf(h);
    if (details && h.body === 'receive') return explainWaiting(s, h.node, details);
    if (details && h.body === 'send') return explainSend(s, h.node, details);
    switch (h.type) {
        case 'twopc.Collecting':
            return {
                headline: 'Phase 1',
                text: 'Both accounts are locked, and the coordinator asks each database to prepare.',
            };
        case 'twopc.Voted':
            return (h.message as Voted).vote === Choice.NO
                ? {
                      headline: 'Votes no',
                      tone: 'bad',
                      text: `${name} aborted, because ${refusalOf(h.message as Voted)}.`,
                  }
                : {
                      headline: 'In doubt',
                      text: `${name} logged its change and voted yes, so it may no longer abort on its own.`,
                  };
        case 'twopc.Decided':
            return explainDecided(s, h.message as Decided);
        case 'twopc.Finished':
            return explainFinished(name, h.message as Finished);
        case 'twopc.Ended':
            return explainEnded(s, h.message as Ended);
        case 'twopc.Recovered':
            return (h.message as Recovered).inDoubt.length > 0
                ? {
                      headline: 'Still in doubt',
                      text: `${name} found PREPARED in its log, so it locked the account again.`,
                  }
                : undefined;
        default:
            return undefined;
    }
}

function explainArrival(h: Happening, s: State): Account | undefined {
    const details = detailsOf(h);
    if (!details || h.event.body.case !== 'receive') return undefined;
    const { from } = h.event.body.value;
    const [link, label] = [`${from}-${h.node}`, labelOf(s.stage, details)];
    const to = `n${h.node}/${link}`;
    return {
        text: `${nameOf(s, h.node)} received ${label} from ${nameOf(s, from)}.`,
        trips: [{ from: `n${from}/${link}`, to, toward: to, halfway: true, label, hue: messageColor(details) }],
    };
}

/** A crash is reported at its command, because a database can react to it before the process's exit is reported. */
function explainKill(s: State, node: number): Account {
    const loss = s.held.some(({ from }) => from === node)
        ? ', and its undelivered messages were lost'
        : ', but its log survives';
    return { at: `n${node}`, headline: 'Killed', tone: 'bad', text: `${nameOf(s, node)} was killed${loss}.` };
}

function explain(h: Happening, s: State, before: State): Explanation {
    const command = s.commands.at(-1);
    if (command?.verb.case === 'kill' && command.event === h.ordinal)
        return command.nodes.map((node) => explainKill(before, node));
    if (command?.verb.case === 'kill' && h.body === 'exit') return '';
    const reason = reasonFor(h, s);
    const accounts = [explainArrival(h, s), reason && { ...reason, at: `n${h.node}` }].filter(
        (one) => one !== undefined,
    );
    return accounts.length > 0 ? accounts : undefined;
}

export default {
    reducer: payments,
    puzzles,
    arrowTags: 'none', // A label that stayed on a wire would look like a message that is still waiting.
    explain,
    message({ sent, kind }, s) {
        const details = detailsOf(sent);
        if (!details) return { label: kind, name: kind, rows: [] };
        return {
            label: labelOf(s.stage, details),
            name: details.label,
            rows: [
                ['Transaction', `T${details.transaction}`],
                ['Meaning', meanings[details.label] ?? ''],
            ],
        };
    },
} satisfies Hand<Payments>;
