// Whether the learner has begun an item that they have not finished.
import { hasAttempt, savedSettings } from '../progress/attempts';
import { browserRecord } from '../progress/record';
import type { ChecklistItem } from '../wire/gen/checklist_pb';
import { isDone } from './path';
import { savedStep } from './place.svelte';

/** The item would open where the learner left it. */
export function isHalfDone(item: ChecklistItem): boolean {
    const { id, name } = item;
    if (isDone(item)) return false;
    if (id.startsWith('task:')) return hasAttempt(name) || savedSettings(name).length > 0;
    if (/^(walkthrough|chapter):/.test(id)) return savedStep(name) > 1;
    const saved = browserRecord.get(`moves ${id}`) as { moves?: unknown[] } | undefined;
    return !!saved?.moves?.length || Number(browserRecord.get(`streak ${id}`)) > 0;
}

/** The notebook also knows of hints, answers and failed tests. */
export const isStarted = (item: ChecklistItem): boolean => isHalfDone(item) || (!isDone(item) && item.wallNs > 0n);
