// Searches the real labs and guides, which it takes from the static site.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { create } from '@bufbuild/protobuf';
import { beforeAll, describe, expect, it } from 'vitest';
import { HeadlessObserver } from '../scripts/headless';
import { buildGlossary } from '../src/glossary/entries';
import { vocabulary } from '../src/glossary/vocabulary';
import { protocols } from '../src/model/library';
import { Session } from '../src/model/session.svelte';
import { catalogOf, sectionsOf, type Document } from '../src/search/documents';
import { keyOf, Matcher } from '../src/search/matcher';
import { search } from '../src/search/results';
import type { SiteAssets } from '../src/tab/assets';
import { GuideSchema, type Guide } from '../src/wire/gen/guide_pb';

const site = process.env.ORRERY_SITE ?? '';

describe.runIf(site !== '')('the real content', () => {
    const read = (name: string) => new Uint8Array(readFileSync(join(site, name)));
    const readJson = (name: string): unknown => JSON.parse(gunzipSync(read(name)).toString());
    const session = new Session(() => expect.unreachable(), '');
    const matcher = new Matcher<Document>();
    let guides: Guide[];
    const titles = (query: string) => search(matcher, matcher.correct(query)).map((hit) => `${hit.kind}: ${hit.title}`);

    beforeAll(async () => {
        const module = new WebAssembly.Module(new Uint8Array(gunzipSync(read('orrery.packed'))));
        const observer = await HeadlessObserver.start({ ...(readJson('labs.packed') as SiteAssets), module }, read);
        session.ask = (question) => Promise.resolve(observer.request(question) ?? expect.unreachable());
        const answer = await session.ask({ case: 'labs', value: { $typeName: 'orrery.LabsAsk', lab: '' } });
        if (answer.case !== 'labs') expect.unreachable();
        const { labs, chapters, checklists, assignments } = answer.value;
        Object.assign(session, { labs, chapters, checklists, assignments, guides: answer.value.guides });
        guides = readJson('data/guides.packed') as Guide[];
        const known = await protocols((question) => session.ask(question));
        matcher.add([...catalogOf(session, guides, known.protocols), ...guides.flatMap(sectionsOf)]);
    });

    it.each([
        ['2PC', 'definition: two-phase commit', 'lab: Two-Phase Commit'],
        ['two phase commit', 'definition: two-phase commit', 'lab: Two-Phase Commit'],
        ['fencing token', 'definition: fencing token', 'lab: Clocks and Leases'],
        ['vector clocks', 'definition: vector clock', 'lab: Lamport Clocks'],
        ['vectr clcok', 'definition: vector clock', 'lab: Lamport Clocks'],
        ['write skew', 'definition: write skew', 'lab: Transaction Isolation'],
        ['bully', 'definition: bully algorithm', 'lab: Heartbeats and Failure Detection'],
        ['Raft', 'definition: Raft', 'lab: Raft Consensus'],
        ['WAL', 'definition: write-ahead log', 'lab: Write-Ahead Log'],
        ['CRDT', 'definition: CRDT', 'lab: Eventual Consistency'],
        ['ISR', 'definition: in-sync replicas', 'lab: Producer Acknowledgments'],
        ['what is a quorum?', 'definition: quorum', 'lab: Majority Quorum'],
        ['Foundations', 'lab: Foundations', 'course: Week 1: Foundations'],
        ['week 9', 'course: Week 9: Raft', 'course: Lesson plan for week 9'],
        ['programming assignments', 'page: Programming assignments'],
        ['assignments', 'page: Programming assignments'],
        ['semester', 'course: A semester'],
        ['course', 'course: The short route to Raft', 'course: A semester'],
        ['how does Raft elect a leader?', 'lab: Raft Consensus'],
        ['teacher', 'page: Teach'],
        ['Unique IDs', 'assignment: Unique IDs'],
        ['raft sandbox', 'sandbox: Raft'],
        ['Attention', 'lab: Attention'],
        ['rate limiting', 'lab: Rate Limiting Algorithms'],
        ['Hand in', 'page: Graded exercises'],
    ])('answers “%s” with %s', (query, ...first) => expect(titles(query).slice(0, first.length)).toEqual(first));

    it.each(['', ' the ', '(*[\\', 'zzzzzz', 'zzzzzz tree'])('finds nothing for “%s”', (query) =>
        expect(titles(query)).toEqual([]),
    );

    it('finds each task and puzzle by its title', () => {
        const items = session.checklists.flatMap((checklist) => checklist.items);
        const wanted = items.filter(({ id, needsModel }) => /^(task|puzzle):/.test(id) && !needsModel);
        expect(wanted.length).toBeGreaterThan(100);
        const isFound = (title: string) =>
            titles(title).some((hit) => hit.startsWith('exercise') && hit.endsWith(title));
        expect(wanted.map(({ title }) => title).filter((title) => !isFound(title))).toEqual([]);
        expect(titles('Two servers suspect each other')[0]).toBe('exercise: Two servers suspect each other');
    });

    it('defines every term in sentences, the first of which names it', () => {
        const terms = [...session.labs, ...session.chapters, ...guides].flatMap((source) => source.terms);
        expect(terms.length).toBeGreaterThan(600);
        const faulty = [...terms, ...vocabulary.map(({ term }) => term)].filter(({ name, say }) => {
            const [first = ''] = say.split(/\. [A-Z]/);
            return !/^[A-Z].*\.$/.test(say) || !keyOf(first).includes(keyOf(name));
        });
        expect(faulty.map(({ name, say }) => `${name}: ${say}`)).toEqual([]);
    });

    it('knows every abbreviation that a guide or a definition introduces', () => {
        const glossary = buildGlossary(session, guides);
        const text = JSON.stringify([guides, glossary.map(({ entries }) => entries[0]?.term.say)]);
        const introduced = [...text.matchAll(/(?:\(|abbreviated (?:to )?)([A-Z\d][A-Za-z]?[A-Z]{1,3})[).]/g)];
        expect(introduced.length).toBeGreaterThan(15);
        const unknown = introduced.filter(([, short = '']) => !titles(short)[0]?.startsWith('definition'));
        expect(unknown.map(([, short]) => short)).toEqual([]);
    });

    it('has no markup in any passage of a guide', () => {
        const passages = guides.flatMap(sectionsOf).flatMap((section) => section.passages);
        expect(passages.filter((text) => /^[>#|-] |\*\*|`|\]\(|<\/?\w{2,}>|<!--|&\w+;/.test(text))).toEqual([]);
    });
});

it('leaves out spoilers, folded answers and code', () => {
    const fold = '<details><summary>Answer</summary>\n\nsecret\n\n</details>';
    const text = `# Mine\n\n> - A *plain* [link](x).\n\n<!-- spoiler -->\n\nsecret\n\n1. Why?\n\n${fold}\n\n    secret\n`;
    const sections = sectionsOf(create(GuideSchema, { name: 'mine', blocks: [{ text }] }));
    expect(sections.flatMap(({ passages }) => passages)).toEqual(['A plain link.', 'Why?']);
});
