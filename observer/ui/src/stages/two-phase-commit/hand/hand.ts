import type { Hand } from '../../../hand/hand';
import { nameOf } from '../../../hand/state';
import type { Happening } from '../../../model/happening';
import {
    Choice,
    Outcome,
    Reason,
    type Decided,
    type Finished,
    type Message,
    type Recovered,
    type Voted,
} from '../../../wire/gen/twopc_pb';
import { describeMessage } from '../messages';
import { coordinator, decision, isLateVote, labelOf, partAt, payments, type Payments, type State } from './payment';
import { puzzles } from './puzzles';

const decisions: Partial<Record<Reason, string>> = {
    [Reason.ALL_YES]:
        'Both votes are yes, so the coordinator logged COMMIT. This is the commit point, and phase 2 begins.',
    [Reason.VOTED_NO]: 'One vote is no, so the coordinator decided to abort.',
    [Reason.NO_VOTE]: 'The coordinator timed out waiting for a vote, so it decided to abort.',
    [Reason.NO_RECORD]: 'The coordinator has no record of this payment, so it answers ABORT. This is presumed abort.',
};

const meanings: Record<string, string> = {
    PREPARE: 'Can you commit this transaction?',
    'VOTE YES': 'I have logged my change, and I will commit if you tell me to.',
    'VOTE NO': 'I cannot commit.',
    COMMIT: 'Apply your change and release your lock.',
    ABORT: 'Discard your change and release your lock.',
    'DECISION?': 'What was decided?',
};

function describeFinished(name: string, { outcome, why }: Finished): string | undefined {
    const verb = outcome === Outcome.COMMITTED ? 'committed' : 'aborted';
    if (why === Reason.VOTED_NO) return undefined;
    if (why === Reason.OPERATOR) return `${name} ${verb} on your command, without knowing the decision.`;
    if (why === Reason.SILENCE) return `${name} had not voted yet, so it could safely abort on its own.`;
    return `${name} ${verb} and released its lock.`;
}

function describeDecided({ outcome, why }: Decided): string {
    const decided = outcome === Outcome.COMMITTED ? 'COMMIT' : 'ABORT';
    if (why === Reason.IN_LOG) return `The coordinator found ${decided} in its log, and sends it again.`;
    return decisions[why] ?? `The coordinator decided to ${decided.toLowerCase()}.`;
}

function describe(h: Happening, s: State, before: State): string | undefined {
    const name = nameOf(s, h.node);
    const label = labelOf(h);
    if (h.body === 'receive' && label === 'DECISION?')
        return s.stage.open.includes(s.stage.latest) && decision(s.stage)?.outcome === 'open'
            ? 'The coordinator was asked for its decision, but it has not decided yet.'
            : 'The coordinator was asked for its decision.';
    if (isLateVote(before.stage, h)) return 'The coordinator is no longer waiting for that vote, so it ignores it.';
    if (h.body === 'send' && label === 'VOTE NO' && !partAt(s.stage, h.node))
        return `${name} lost its pending change in the crash, so it votes no.`;
    if (h.event.body.case === 'receive' && label)
        return `${name} received ${label} from ${nameOf(s, h.event.body.value.from)}.`;
    if (h.body === 'send' && label === 'DECISION?') return `${name} asks the coordinator for the decision.`;
    switch (h.type) {
        case 'twopc.Collecting':
            return 'Each database has locked its account, and the coordinator asks both to prepare.';
        case 'twopc.Voted':
            return (h.message as Voted).vote === Choice.NO
                ? `${name} voted no and aborted, because ${(h.message as Voted).why}.`
                : `${name} logged its change and voted yes. It is now in doubt.`;
        case 'twopc.Decided':
            return describeDecided(h.message as Decided);
        case 'twopc.Finished':
            return describeFinished(name, h.message as Finished);
        case 'twopc.Recovered':
            return h.node !== coordinator && (h.message as Recovered).inDoubt.length > 0
                ? `${name} found its yes vote in its log, so it is still in doubt.`
                : undefined;
        default:
            return undefined;
    }
}

export default {
    reducer: payments,
    puzzles,
    explain: describe,
    message({ sent, kind }) {
        const details = sent && describeMessage(sent.message as Message);
        const label = details?.label ?? kind;
        return {
            label,
            name: label,
            rows: [
                ['Transaction', String(details?.transaction ?? '')],
                ['Meaning', meanings[label] ?? ''],
            ],
        };
    },
} satisfies Hand<Payments>;
