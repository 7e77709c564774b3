import type { TaskSummary } from '../wire/gen/lab_pb';
import { coreOf } from './chapters';

const kindTitles: Record<string, string> = { cause: 'Cause it', tune: 'Tune it', diagnose: 'Diagnose it' };

export const kindTitle = (kind: string): string => kindTitles[kind] ?? 'Task';

export const tasksOf = (lab: string, tasks: readonly TaskSummary[]): TaskSummary[] =>
    tasks.filter((task) => coreOf(task.name) === coreOf(lab));

export const countSolved = (tasks: readonly TaskSummary[]): number => tasks.filter((task) => task.solved).length;
