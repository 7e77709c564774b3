// Chooses and orders the results of a search, and cuts their excerpts.
import type { Document, Kind } from './documents';
import { Fit, keyOf, stem, stemsOf, wordPattern, type Match, type Matcher } from './matcher';

export interface Hit extends Document {
    pieces: string[]; // The excerpt. Every second piece is a match.
}

/** The kinds of result in their order, and the most results of each. */
const limits: [Kind, number][] = [
    ['definition', 2],
    ['lab', 3],
    ['page', 2],
    ['sandbox', 1],
    ['what-if', 5],
    ['assignment', 3],
    ['course', 6],
    ['section', 5],
    ['exercise', 3],
];
const excerptLength = 180;

function shorten(text: string): string {
    const end = text.indexOf(' ', excerptLength);
    return end < 0 ? text : `${text.slice(0, end).replace(/[.,;:]$/, '')}…`;
}

/** Starts at the sentence that has the phrase, or else the most of its words. */
function excerptOf({ kind, passages }: Document, queries: string[]): string {
    if (kind !== 'section') return passages[0] ?? '';
    const [phrases, words] = [queries.map(keyOf), queries.flatMap(stemsOf)];
    let best = { weight: -1, text: '' };
    for (const passage of passages) {
        const sentences = passage.split(/(?<=[.?!]) (?=\p{Lu})/u);
        for (const [i, sentence] of sentences.entries()) {
            const key = keyOf(sentence);
            const weight = phrases.some((phrase) => key.includes(phrase))
                ? Infinity
                : words.filter((word) => key.includes(` ${word}`)).length;
            if (weight > best.weight) best = { weight, text: sentences.slice(i).join(' ') };
            if (weight === Infinity) return shorten(best.text);
        }
    }
    return shorten(best.text);
}

function markWords(text: string, words: string[]): string[] {
    const pieces: string[] = [];
    let from = 0;
    for (const { 0: word, index } of text.matchAll(wordPattern)) {
        if (!words.some((wanted) => stem(word).startsWith(wanted))) continue;
        pieces.push(text.slice(from, index), word);
        from = index + word.length;
    }
    return [...pieces, text.slice(from)];
}

/** Drops the matches of a kind that fit much worse than the best, as "write" and "skew" do when they are apart. */
function bestOfKind(matches: Match<Document>[], kind: Kind): Match<Document>[] {
    const own = matches.filter(({ item }) => item.kind === kind);
    const best = own[0]?.fit ?? Fit.words;
    if (kind === 'section') return own.filter(({ fit }) => fit >= Math.min(best, Fit.phrase));
    // The parts of a series, such as Raft 1 to 6 or the weeks, keep their order.
    if (kind === 'assignment' || kind === 'course') own.sort((a, b) => b.fit - a.fit || a.position - b.position);
    return own.filter(({ fit }) => fit >= (kind === 'definition' ? Math.max(best, Fit.named) : Fit.named));
}

/** A section is better if its heading matches, and next if it is in the guide that defines the term. */
function sectionRank({ item, fit }: Match<Document>, definingLab: string | undefined): number {
    if (item.kind !== 'section') return 0;
    if (item.title === 'Try it and read on') return -1;
    return 2 * Number(fit >= Fit.named) + Number(item.lab === definingLab);
}

function findMatches(matcher: Matcher<Document>, query: string): Match<Document>[] {
    const matches = matcher.match(query);
    // A question may have words that no section needs.
    if (matches.length === 0 && stemsOf(query).length > 2)
        return matcher.match(query, 'OR').filter(({ item }) => item.kind === 'section');
    // "Assignments" means the page of that name, and not Kafka's term.
    const meansPage = matches.some(({ item, fit }) => item.kind === 'page' && fit === Fit.exact);
    return meansPage ? matches.filter(({ item }) => !item.lab) : matches;
}

/** Whatever has the query as its name comes first, so the lab "Attention" precedes the term "causal attention". */
function kindsInOrder(matches: Match<Document>[]): [Kind, number][] {
    const isNamed = (kind: Kind): boolean => matches.some(({ item, fit }) => item.kind === kind && fit === Fit.exact);
    const first = (['definition', 'lab', 'page', 'assignment', 'exercise'] as const).find(isNamed);
    return [...limits].sort(([a], [b]) => Number(b === first) - Number(a === first));
}

export function search(matcher: Matcher<Document>, query: string): Hit[] {
    let matches = findMatches(matcher, query);
    const defined = bestOfKind(matches, 'definition')[0];
    const queries = [query];
    // An abbreviation also finds whatever its full name finds.
    if (defined?.fit === Fit.exact && keyOf(defined.item.title) !== keyOf(query)) {
        queries.push(defined.item.title);
        const more = matcher.match(defined.item.title).filter(({ item }) => item.kind !== 'definition');
        matches = [...matches, ...more].sort((a, b) => b.fit - a.fit);
    }
    // A lab also matches if it defines the term, or if its guide has a section about it.
    const about = bestOfKind(matches, 'section').filter(({ fit }) => fit >= (defined ? Fit.exact : Fit.named));
    for (const source of [defined, ...about]) {
        const lab = matcher.find((item) => item.kind === 'lab' && item.lab === source?.item.lab);
        if (lab) matches.push({ item: lab, fit: Fit.named, position: 0 });
    }
    const rank = (match: Match<Document>): number => sectionRank(match, defined?.item.lab);
    const found = kindsInOrder(matches).flatMap(([kind, limit]) => {
        const best = bestOfKind(matches, kind).sort((a, b) => rank(b) - rank(a));
        return [...new Set(best.map(({ item }) => item))].slice(0, limit);
    });
    // If nothing has that name, a description that mentions it is worth showing too.
    const mentions = matches.filter(({ item, fit }) => item.kind !== 'section' && fit === Fit.phrase).slice(0, 3);
    if (found.every(({ kind }) => kind === 'section' || kind === 'exercise'))
        found.push(...limits.flatMap(([kind]) => mentions.flatMap(({ item }) => (item.kind === kind ? [item] : []))));
    const words = queries.flatMap(stemsOf);
    return found.map((item) => ({ ...item, pieces: markWords(excerptOf(item, queries), words) }));
}
