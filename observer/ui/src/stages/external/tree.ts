// JSON text as the rows of a tree, with the differences from an earlier text marked.

/** Strings, numbers and keys carry a one-letter prefix, which keeps 64-bit integers exact and keys in their order. */
type Value = string | boolean | null | Value[] | { [key: string]: Value };

export interface Part {
    text: string;
    changed: boolean;
    removed?: boolean;
}

export interface Row {
    depth: number;
    key: string;
    parts: Part[];
}

const rowsMax = 300;
const itemsMax = 60; // of a list on one row
const textMax = 2000;
const inlineMax = 28; // characters of a nested list that stays on its parent's row

function parse(text: string): Value | undefined {
    const token = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.eE+-]*/g;
    try {
        return JSON.parse(text.replace(token, (t) => (t.startsWith('"') ? `"s${t.slice(1)}` : `"n${t}"`))) as Value;
    } catch {
        return undefined;
    }
}

const isObject = (v: Value | undefined): v is Record<string, Value> =>
    typeof v === 'object' && v !== null && !Array.isArray(v);

const shorten = (text: string): string => (text.length > textMax ? `${text.slice(0, textMax)}…` : text);

function print(v: Value): string {
    if (typeof v === 'string') return v.startsWith('s') ? JSON.stringify(v.slice(1)) : v.slice(1);
    if (Array.isArray(v)) return `[${v.map(print).join(', ')}]`;
    if (!isObject(v)) return String(v);
    return `{${Object.entries(v)
        .map(([key, member]) => `${print(key)}: ${print(member)}`)
        .join(', ')}}`;
}

/* Lists often stand for sets, so an element counts as new only if the old list had it nowhere. */
function listParts(items: string[], old: Value | undefined, compares: boolean): Part[] {
    const had = new Set(Array.isArray(old) ? old.map(print) : []);
    const hidden = Math.max(0, items.length - itemsMax);
    const isNew = (text: string): boolean => compares && !had.has(text);
    const shown = items
        .slice(hidden)
        .flatMap((text, i) => [
            ...(i > 0 ? [{ text: ', ', changed: false }] : []),
            { text: shorten(text), changed: isNew(text) },
        ]);
    const more = hidden > 0 ? [{ text: `${hidden} more… `, changed: items.slice(0, hidden).some(isNew) }] : [];
    const changed = compares && !items.some(isNew) && (old === undefined || print(old) !== `[${items.join(', ')}]`);
    return [{ text: '[', changed }, ...more, ...shown, { text: ']', changed }];
}

function addMembers(
    rows: Row[],
    depth: number,
    value: Value[] | Record<string, Value>,
    old: Value | undefined,
    compares: boolean,
): void {
    const label = (key: string): string =>
        Array.isArray(value) ? key : shorten(JSON.stringify(key.slice(1)).slice(1, -1));
    const had = new Map(typeof old === 'object' && old !== null ? Object.entries(old) : []);
    for (const [key, member] of Object.entries(value)) add(rows, depth, label(key), member, had.get(key), compares);
    if (!isObject(old) || !isObject(value)) return;
    for (const key of had.keys())
        if (!(key in value))
            rows.push({ depth, key: label(key), parts: [{ text: 'removed', changed: true, removed: true }] });
}

function add(rows: Row[], depth: number, key: string, value: Value, old: Value | undefined, compares: boolean): void {
    if (rows.length > rowsMax) return;
    const items = Array.isArray(value) ? value.map(print) : [];
    if (Array.isArray(value) && value.every((v, i) => typeof v !== 'object' || (items[i] ?? '').length <= inlineMax)) {
        rows.push({ depth, key, parts: listParts(items, old, compares) });
    } else if (typeof value === 'object' && value !== null && Object.keys(value).length > 0) {
        const top = rows.length === 0 && key === '' && depth === 0;
        if (!top) rows.push({ depth, key, parts: [] });
        addMembers(rows, top ? 0 : depth + 1, value, old, compares);
    } else {
        const text = print(value);
        rows.push({
            depth,
            key,
            parts: [{ text: shorten(text), changed: compares && (old === undefined || print(old) !== text) }],
        });
    }
}

/** Without `before`, nothing is marked. Text that is not JSON becomes a single row. */
export function rowsOf(text: string, before = ''): Row[] {
    const rows: Row[] = [];
    const value = parse(text);
    try {
        if (value !== undefined) add(rows, 0, '', value, parse(before), before !== '');
    } catch {
        rows.length = 0; // A recording may hold a value that is nested too deeply.
    }
    if (rows.length === 0) return [{ depth: 0, key: '', parts: [{ text: shorten(text), changed: false }] }];
    if (rows.length <= rowsMax) return rows;
    return [
        ...rows.slice(0, rowsMax),
        { depth: 0, key: '', parts: [{ text: `Only the first ${rowsMax} rows are shown.`, changed: false }] },
    ];
}
