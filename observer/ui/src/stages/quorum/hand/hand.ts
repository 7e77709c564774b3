import type { Hand, MessageText } from '../../../hand/hand';
import type { Message as Held } from '../../../hand/state';
import { Purpose, type Message } from '../../../wire/gen/quorum_pb';
import { valuesIn } from '../quorum';
import { explain } from './explain';
import { puzzles } from './puzzles';
import { newestOf, readsOf, register, type Register, type State } from './register';

function message({ sent, from, to, kind: name }: Held, { stage }: State): MessageText {
    const kind = (sent?.message as Message | undefined)?.kind;
    const current = ['The replica has', stage.stored[to] ?? 'nothing'] as const;
    if (kind?.case === 'store') {
        const value = newestOf(stage, valuesIn(kind.value.versions));
        const repairs = kind.value.purpose === Purpose.REPAIR;
        return {
            label: repairs ? `Repair ${value}` : value,
            name: repairs ? 'Read repair' : 'Write',
            rows: [['Value', value], current],
        };
    }
    if (kind?.case !== 'fetch') return { label: name, name, rows: [] };
    const reads = readsOf(stage);
    const index = reads.findLastIndex((read) => read.coordinator === from && read.call === Number(kind.value.call));
    const state = reads[index]?.finishedAt ? 'finished, so this reply will not count' : 'waiting for replies';
    return { label: `Read ${index + 1}`, name: 'Read', rows: [['The read is', state], current] };
}

export default { reducer: register, puzzles, explain, message } satisfies Hand<Register>;
