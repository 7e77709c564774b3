// Matches a query against titles, aliases and text. The search and the glossary both use it.
import MiniSearch, { type MatchInfo, type Query } from 'minisearch';

export interface Searchable {
    title: string;
    aliases: readonly string[]; // Other names, such as abbreviations.
    context: string; // Words that can narrow a query, as "sandbox" does in "raft sandbox".
    passages: readonly string[];
}

/** How well an item fits a query: its text has the words, its text has the phrase, its names have the words, or the
 * query is one of its names. */
export const Fit = { words: 0, phrase: 1, named: 2, exact: 3 };

export interface Match<T> {
    item: T;
    fit: number;
    position: number; // Where the item is in the order in which the items were added.
}

interface Indexed<T> {
    item: T;
    names: string[]; // The keys of the title and the aliases.
    text: string; // The keys of the passages.
}

const stopWords = new Set(
    'a an the of is are what how why when does do to in on and or for with vs i it my between'.split(' '),
);
const nameFields = ['title', 'aliases'];
const labelFields = [...nameFields, 'context'];
export const wordPattern = /[\p{L}\p{N}]+/gu;
const split = (text: string): string[] => text.replace(/['’]s\b/g, '').match(wordPattern) ?? [];

/** Returns the singular in lowercase, or '' for a word that says nothing about the subject. */
export function stem(word: string): string {
    const lower = word.toLowerCase();
    if (stopWords.has(lower)) return '';
    return !lower.endsWith('s') ? lower : lower.replace(/(?<=...)ies$/, 'y').replace(/(?<=..[^iosu])s$/, '');
}

export const stemsOf = (text: string): string[] => split(text).map(stem).filter(Boolean);

/** Stems, each after a space, so that `includes` finds a phrase whose last word may be unfinished. */
export const keyOf = (text: string): string => ` ${stemsOf(text).join(' ')}`;

export class Matcher<T extends Searchable> {
    private readonly items: Indexed<T>[] = [];
    private readonly names = new Set<string>();
    private readonly beginnings = new Set<string>(); // Every prefix of every word.
    private readonly engine = new MiniSearch({
        fields: [...labelFields, 'text'],
        tokenize: (key) => key.split(' '),
        processTerm: (term) => this.noteWord(term),
        searchOptions: { processTerm: (term) => term, combineWith: 'AND', boost: { title: 5, aliases: 3 } },
    });

    constructor(items: readonly T[] = []) {
        this.add(items);
    }

    add(items: readonly T[]): void {
        for (const item of items) {
            const names = [item.title, ...item.aliases].map(keyOf);
            const text = item.passages.map(keyOf).join('  ');
            const [title, ...aliases] = names;
            const id = this.items.push({ item, names, text }) - 1;
            for (const name of names) this.names.add(name);
            this.engine.add({ id, title, aliases: aliases.join(''), context: keyOf(item.context), text });
        }
    }

    private noteWord(word: string): string {
        for (let n = word.length; n > 0 && !this.beginnings.has(word.slice(0, n)); n--)
            this.beginnings.add(word.slice(0, n));
        return word;
    }

    find(isWanted: (item: T) => boolean): T | undefined {
        return this.items.find(({ item }) => isWanted(item))?.item;
    }

    /** Replaces each word that occurs nowhere with a similar word that does. */
    correct(query: string): string {
        return query.replace(wordPattern, (word) => {
            const term = stem(word);
            if (term.length < 4 || this.beginnings.has(term)) return word;
            // Swapped letters are the most common typo, but an edit distance counts them twice.
            const swaps = Array.from(term.slice(1), (next, i) => term.slice(0, i) + next + term[i] + term.slice(i + 2));
            const best =
                this.engine.search(swaps.join(' '), { combineWith: 'OR' })[0] ??
                this.engine.search(term, { fuzzy: 0.2, maxFuzzy: 2 })[0];
            return best?.terms[0] ?? word;
        });
    }

    /** Returns the items that have all words of the query, or any of them, with the best first. */
    match(query: string, combineWith: 'AND' | 'OR' = 'AND'): Match<T>[] {
        const key = keyOf(query);
        // Unless the query is a name, its last word may be unfinished, and "election" also finds "electing".
        const isName = this.names.has(key);
        const terms = stemsOf(query).map((term) => (isName ? term : term.replace(/(?<=.{5})(ing|ion|ed)$/, '')));
        const queries = terms.map((term, i): Query => {
            const mayBeUnfinished = !isName && !/^\d+$/.test(term) && (term.length > 4 || i === terms.length - 1);
            if (!mayBeUnfinished) return term;
            // One or two letters begin too many words of the text, so they are completed only in names.
            const completed = { queries: [term], prefix: true, ...(term.length < 3 ? { fields: nameFields } : {}) };
            return { queries: [term, completed], combineWith: 'OR' };
        });
        function fitOf({ names, text }: Indexed<T>, match: MatchInfo): number {
            if (names.includes(key)) return Fit.exact;
            const words = Object.keys(match);
            const occursIn = (fields: string[], term: string): boolean =>
                words.some((word) => word.startsWith(term) && match[word]?.some((field) => fields.includes(field)));
            if (terms.some((term) => occursIn(nameFields, term)) && terms.every((term) => occursIn(labelFields, term)))
                return Fit.named;
            return text.includes(key) ? Fit.phrase : Fit.words;
        }
        return this.engine
            .search({ queries, combineWith })
            .flatMap(({ id, match }) => {
                const found = this.items[id as number];
                if (!found) return [];
                return [{ item: found.item, fit: fitOf(found, match), position: id as number }];
            })
            .sort((a, b) => b.fit - a.fit);
    }
}
