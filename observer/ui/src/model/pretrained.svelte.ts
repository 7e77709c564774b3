// Whether the pretrained model is available, and how a local observer installs it.
import type { Answer, Question } from '../wire/socket';

export const pretrained = $state({
    offered: true, // A static site may have been built without the model.
    installed: false,
});

/** Has the observer run `orrery model install`, which prints its progress as lines of JSON. */
export async function installInObserver(
    askAll: (question: Question, isLast: (answer: Answer) => boolean) => Promise<Answer>,
    report: (share: number) => void,
): Promise<void> {
    let unread = '';
    await askAll({ case: 'installModel', value: true }, (answer) => {
        if (answer.case !== 'modelProgress') return true;
        const lines = (unread + new TextDecoder().decode(answer.value)).split('\n');
        unread = lines.pop() ?? '';
        const { received = 0, total } = JSON.parse(lines.at(-1) ?? '{}') as { received?: number; total?: number };
        if (total) report(received / total);
        return false;
    });
}
