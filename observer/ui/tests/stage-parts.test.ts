// The command line checks a figure's `show` against parts.txt, so that file must agree with the pictures.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { findStage, stageNames } from '../src/stages/all';

const path = join(process.env.ORRERY_ROOT ?? '', 'observer/ui/src/stages/parts.txt');
const header =
    '# The parts that each stage can show. To update this file, run: REWRITE=1 ./orrery test browser/units-default\n';

async function linesOf(name: string): Promise<string[]> {
    const stage = findStage(name, '');
    if (stage.checksOwnParts || !stage.picture) return [];
    const lines = [[`${name}:`, ...(await stage.picture()).parts]];
    for (const [key, load] of Object.entries(stage.drawings ?? {}))
        lines.push([`${name}/${key}:`, key, ...((await load()).parts ?? [])]);
    return lines.map((words) => `${words.join(' ')}\n`);
}

it('parts.txt lists the parts of every stage', async () => {
    const expected = header + (await Promise.all(stageNames.map(linesOf))).flat().join('');
    if (process.env.REWRITE === '1') writeFileSync(path, expected);
    expect(readFileSync(path, 'utf8')).toBe(expected);
});
