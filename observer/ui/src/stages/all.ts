// The registry of stages. A stage is the visualization of one protocol, and each subfolder with a `stage.ts` file
// defines one.
import plain from './plain/stage';
import type { Parts } from './stage';

const modules = import.meta.glob<Parts<unknown>>('./*/stage.ts', { eager: true, import: 'default' });
const stages = new Map(
    Object.entries(modules).flatMap(([path, parts]) =>
        [path.split('/')[1] ?? '', ...(parts.also ?? [])].map((name) => [name, parts]),
    ),
);

/** Finds the stage by name. Falls back to the first protocol in a list such as "raft+caller" that has a stage. */
export function findStage(stage: string, protocol: string): Parts<unknown> {
    const protocolStage = protocol.split('+').find((name) => stages.has(name));
    return stages.get(stage) ?? stages.get(protocolStage ?? '') ?? (plain as Parts<unknown>);
}

export const stageNames = [...stages.keys()].sort();
export const hasStage = (name: string): boolean => stages.has(name);
