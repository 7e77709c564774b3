// Works out the credit that a student's best test earns for a programming assignment.
import { many } from '../model/format';
import type { ProblemSet } from '../model/route';
import type { AssignmentSummary } from '../wire/gen/session_pb';

export interface Milestone {
    through: string; // The last scenario to pass, or '' for all scenarios.
    worth: string;
    reached: boolean;
}

export interface Credit {
    assigned: boolean; // The points come from the problem set. Otherwise, they are the recommended percentages.
    points: number;
    earned: string; // For example, "2 of 5 points".
    milestones: Milestone[];
}

export function creditFor({ name, scenarios, passed }: AssignmentSummary, set: ProblemSet | undefined): Credit {
    const item = set?.programming?.find((one) => one.name === name);
    const partial = scenarios.flatMap((scenario) => {
        const points = item
            ? set?.milestones?.find((one) => one.name === `${name}/${scenario.name}`)?.points
            : scenario.milestonePercent;
        return points ? [{ through: scenario.name, points, reached: scenario.passed }] : [];
    });
    const all = [...partial, { through: '', points: item?.points ?? 100, reached: passed }];
    const earned = all.filter(({ reached }) => reached).at(-1)?.points ?? 0;
    const format = (points: number): string => (item ? many(points, 'point') : `${points}%`);
    return {
        assigned: item !== undefined,
        points: earned,
        earned: item ? `${earned} of ${format(item.points)}` : format(earned),
        milestones: all.map(({ through, points, reached }) => ({ through, worth: format(points), reached })),
    };
}
