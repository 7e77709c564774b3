// The weeks of the semester, which the build reads from classes/semester.
import { routeText, type ProblemSet } from '../model/route';
import type { Session } from '../model/session.svelte';
import { Kind } from '../path/path';
import generated from '../path/gen/weeks';

/** An item as the problem set's file lists it. */
interface WeekItem {
    kind: string;
    name: string;
    points: number;
    milestones: string | { through: string; points: number }[]; // The only string is "recommended".
}

export interface Week {
    title: string;
    question: string;
    time: string;
    reading: string;
    items: WeekItem[];
    problems: string; // The written problems in Markdown, without their answers.
}

export const weeks: readonly Week[] = generated;

export const planHref = (week: number): string => routeText({ page: 'catalogue', course: 'semester', week });

/** The names that an item has in a link. The item `puzzles` stands for all puzzles of its lab. */
function linkNames(session: Session, { kind, name }: WeekItem): string[] {
    const all = session.checklists.flatMap(({ items }) => items);
    if (kind === 'puzzles')
        return all.filter((item) => item.kind === Kind.PUZZLE && item.name.startsWith(`${name}/`)).map(({ id }) => id);
    if (kind === 'practice')
        return all.filter((item) => item.kind === Kind.PRACTICE && item.name.endsWith(`/${name}`)).map(({ id }) => id);
    return [kind === 'walkthrough' || kind === 'task' ? name : `${kind}:${name}`];
}

/** Divides the points equally. Grading rounds their sum, so each item shows what it adds: 1.33, 1.34 and 1.33. */
function sharePoints(names: string[], points: number): ProblemSet['items'] {
    const hundredthsFor = (solved: number): number => Math.round((100 * points * solved) / names.length);
    return names.map((name, i) => ({ name, points: (hundredthsFor(i + 1) - hundredthsFor(i)) / 100 }));
}

function milestonesOf(session: Session, { name, points, milestones }: WeekItem): ProblemSet['items'] {
    if (typeof milestones !== 'string')
        return milestones.map(({ through, points }) => ({ name: `${name}/${through}`, points }));
    const scenarios = session.assignments.find((assignment) => assignment.name === name)?.scenarios ?? [];
    return scenarios
        .filter(({ milestonePercent }) => milestonePercent > 0)
        .map((scenario) => ({ name: `${name}/${scenario.name}`, points: (points * scenario.milestonePercent) / 100 }));
}

/** Returns the problem set that `orrery tasks --problem-set` puts in its link for this week. Some of its items and
 * milestones come from the labs, so it does not exist until they have loaded. */
export function problemSetOf(
    session: Session,
    { title, question, time, reading, items }: Week,
): ProblemSet | undefined {
    if (!session.labsKnown) return undefined;
    const programs = items.filter(({ kind }) => kind === 'programming');
    return {
        title,
        question,
        time,
        reading,
        items: items
            .filter((item) => !programs.includes(item))
            .flatMap((item) => sharePoints(linkNames(session, item), item.points)),
        programming: programs.map(({ name, points }) => ({ name, points })),
        milestones: programs.flatMap((item) => milestonesOf(session, item)),
    };
}

export function problemSetHref(session: Session, week: Week): string | undefined {
    const problemSet = problemSetOf(session, week);
    return problemSet && routeText({ page: 'tasks', problemSet });
}
