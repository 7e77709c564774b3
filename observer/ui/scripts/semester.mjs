// Turns the semester's problem sets and plans into modules, so that the page needs no list of weeks of its own.
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse } from 'yaml';

/** Reads a problem set. Every value is read as text, as the command line does, so that a title can be a number. */
export function readWeek(text) {
    const { title = '', question = '', time = '', reading = '', items = [] } = parse(text, { schema: 'failsafe' });
    const readItem = ({ points = 1, partial = [], ...named }) => {
        const [[kind, name]] = Object.entries(named);
        const milestones =
            partial === 'recommended'
                ? partial
                : partial.map(({ through, points }) => ({ through, points: Number(points) }));
        return { kind, name, points: Number(points), milestones };
    };
    return { title, question, time, reading: reading.trim(), items: items.map(readItem) };
}

/** Each result has a module of its own, because a first visit needs only the labs, and only teachers need the plans. */
export function writeSemester(folder, out) {
    const names = readdirSync(folder)
        .flatMap((file) => /^(\d\d-[\w-]+)\.yaml$/.exec(file)?.[1] ?? [])
        .sort();
    const read = (file) => readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n');
    const plans = names.map((name) => ({ name, text: read(`${name}.md`), problemSet: read(`${name}.yaml`) }));
    const weeks = plans.map(({ name, text, problemSet }) => {
        const problems = /^## Written problems\n(.*?)^## /ms.exec(text)?.[1];
        if (!problems) throw new Error(`${join(folder, name)}.md: the section "Written problems" is missing`);
        return { ...readWeek(problemSet), problems };
    });
    const labs = weeks.flatMap(({ items }) =>
        items.filter(({ kind }) => kind === 'walkthrough').map(({ name }) => name),
    );
    mkdirSync(out, { recursive: true });
    for (const [name, value] of Object.entries({ labs, weeks, plans }))
        writeFileSync(join(out, `${name}.ts`), `export default ${JSON.stringify(value)};\n`);
}
