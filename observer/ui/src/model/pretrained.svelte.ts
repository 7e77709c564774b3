// Whether the pretrained model is available, and how a local observer installs it.
import type { Answer, Question } from '../wire/socket';

export const pretrained = $state({
    offered: true, // A static site may have been built without the model.
    installed: false,
    progress: undefined as number | undefined, // It goes from 0 to 1 during a download.
    failure: '', // Why the latest download failed.
    retried: [] as string[], // The labs and links that have been started again with the installed files.
});

/** Whether an error message says that the model is missing or damaged. */
export const asksForModel = (message: string): boolean => message.includes('orrery model install');

/** The download continues if the learner opens another page, so it must not act on the open run. */
export async function startDownload(install: (report: (share: number) => void) => Promise<void>): Promise<void> {
    if (pretrained.progress !== undefined) return;
    pretrained.progress = 0;
    pretrained.failure = '';
    try {
        await install((share) => (pretrained.progress = share));
        pretrained.installed = true;
        pretrained.retried = [];
    } catch (error) {
        pretrained.failure = error instanceof Error ? error.message : String(error);
    }
    pretrained.progress = undefined;
}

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
