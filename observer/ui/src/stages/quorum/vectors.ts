// Tracks which writes each replica has, as a version vector. A version number only counts writes, so it cannot tell
// apart the concurrent versions on the two sides of a partition.
import type { Happening } from '../../model/happening';
import type { Message, Stored } from '../../wire/gen/quorum_pb';

/** Identifies a write by its coordinator's incarnation, and by its position among that incarnation's writes to the key. */
export interface Dot {
    node: number;
    life: number;
    counter: bigint;
}
export type Vector = readonly Dot[];

export const includes = (vector: Vector, { node, life, counter }: Dot): boolean =>
    vector.some((own) => own.node === node && own.life === life && own.counter >= counter);

/** Only the most recent entries are kept, so a vector may be unknown. */
type Recent = readonly { name: string; vector: Vector | undefined }[];
export type Vectors = Record<'sent' | 'stored', Recent>;

const recentMax = 200;
const utf8 = new TextDecoder();

const find = (recent: Recent, name: string): Vector | undefined =>
    recent.findLast((entry) => entry.name === name)?.vector;
const remember = (recent: Recent, name: string, vector: Vector | undefined): Recent => [
    ...recent.filter((entry) => entry.name !== name).slice(1 - recentMax),
    { name, vector },
];

export const storedVector = ({ stored }: Vectors, node: number, key: string): Vector | undefined =>
    find(stored, `${node} ${key}`);

export function updateVectors(vectors: Vectors, h: Happening): Vectors {
    const kind =
        h.body === 'send' && h.type === 'quorum.Message' ? (h.message as Message | undefined)?.kind : undefined;
    if (kind?.case === 'store') {
        const { call, key, versions } = kind.value;
        return { ...vectors, sent: remember(vectors.sent, `${h.node} ${call} ${utf8.decode(key)}`, versions) };
    }
    if (h.message?.$typeName !== 'quorum.Stored' || (h.message as Stored).owner !== 0) return vectors;
    const { coordinator, call, key: bytes } = h.message as Stored;
    const key = utf8.decode(bytes);
    const [old = [], sent] = [storedVector(vectors, h.node, key), find(vectors.sent, `${coordinator} ${call} ${key}`)];
    const merged = sent && [...old.filter((dot) => !includes(sent, dot)), ...sent];
    return { ...vectors, stored: remember(vectors.stored, `${h.node} ${key}`, merged) };
}
