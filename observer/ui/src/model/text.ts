// A message as protobuf text, from its descriptor alone.
import { fromBinary, type DescField, type DescMessage, type Message } from '@bufbuild/protobuf';
import { reflect, type ReflectMessage } from '@bufbuild/protobuf/reflect';

const linesMax = 400;
const bytesMax = 64;

type FindType = (name: string) => DescMessage | undefined;

// These fields are declared as bytes, but hold an encoded message.
const encodedTypes: Record<string, string> = { 'raft.AppendEntries.entries': 'raft.Entry', 'raft.NodeView.newest': 'raft.Entry', 'raft.Entry.command': 'machine.Command' };

function decode(field: DescField, values: unknown[], find: FindType | undefined): ReflectMessage[] | undefined {
    const name = encodedTypes[`${field.parent.typeName}.${field.name}`];
    const desc = name ? find?.(name) : undefined;
    try {
        return desc && values.map(bytes => reflect(desc, fromBinary(desc, bytes as Uint8Array)));
    } catch {
        return undefined; // Damaged bytes are shown as they are.
    }
}

/** Shows text in quotation marks, and binary data in hexadecimal. */
function quote(bytes: Uint8Array): string {
    const shown = bytes.subarray(0, bytesMax);
    const text = new TextDecoder().decode(shown, { stream: shown.length < bytes.length });
    const isBinary = /[\p{Cc}\p{Cf}\ufffd]/u.test(text.replace(/[\t\r\n]/g, ''));
    const out = isBinary ? `<${Array.from(shown, b => b.toString(16).padStart(2, '0')).join(' ')}>` : JSON.stringify(text);
    return `${out}${bytes.length > bytesMax ? ` … ${bytes.length} bytes` : ''}`;
}

function scalar(field: DescField, value: unknown): string {
    if (value instanceof Uint8Array) return quote(value);
    if (typeof value === 'string') return JSON.stringify(value);
    if (field.enum && typeof value === 'number') return field.enum.value[value]?.name ?? String(value);
    return String(value);
}

function lines(m: ReflectMessage, indent: string, out: string[], find?: FindType): void {
    for (const field of m.fields) {
        if (out.length >= linesMax) return;
        if (!m.isSet(field)) continue;
        const value: unknown = m.get(field);
        const each = field.fieldKind === 'list' ? [...(value as Iterable<unknown>)] : [value];
        const messages = field.message ? each : decode(field, each, find);
        if (messages) {
            for (const one of messages) {
                out.push(`${indent}${field.name} {`);
                lines(one as ReflectMessage, `${indent}  `, out, find);
                out.push(`${indent}}`);
                if (out.length >= linesMax) return;
            }
        } else if (field.fieldKind === 'list' && field.enum === undefined) {
            out.push(`${indent}${field.name}: [${each.map(v => scalar(field, v)).join(', ')}]`);
        } else {
            for (const one of each) out.push(`${indent}${field.name}: ${scalar(field, one)}`);
        }
    }
}

export function protoText(desc: DescMessage, message: Message, find?: FindType): string {
    const out: string[] = [];
    lines(reflect(desc, message), '', out, find);
    if (out.length >= linesMax) out.push('…');
    return out.join('\n');
}

export interface Field {
    name: string;
    value: string;
}

/** The plain fields of a message, with times in words where the name says that it is one. */
export function fields(desc: DescMessage, message: Message, say: (name: string, value: unknown) => string | undefined): Field[] {
    const m = reflect(desc, message);
    const out: Field[] = [];
    for (const field of m.fields) {
        if (field.message || field.fieldKind === 'list' || out.length >= 24) continue;
        if (!m.isSet(field)) continue;
        const value: unknown = m.get(field);
        const words = say(field.name, value) ?? scalar(field, value);
        out.push({ name: field.name.replace(/_ns$/, '').replaceAll('_', ' '), value: words });
    }
    return out;
}
