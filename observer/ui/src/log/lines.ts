// Turns the events of the merged log (see observer/timeline/merged_log.h) into lines for display.
import type { Happening } from '../model/happening';

export interface LogLine {
    event: number;
    ns: number;
    node: number; // 0 for a command
    kind: 'stderr' | 'event' | 'error' | 'command';
    text: string;
}

/** An exported page can select events only by their kind, so this also drops annotations and steering commands. */
export function toLines(events: Happening[]): LogLine[] {
    return events.flatMap((h): LogLine[] => {
        const place = { event: h.ordinal, ns: h.ns, node: h.node };
        const { body } = h.event;
        if (body.case === 'logLine') {
            const { text, skipped } = body.value;
            if (!skipped && /^@(state|event) /.test(text)) return [];
            return [{ ...place, kind: 'stderr', text: skipped ? `[Orrery dropped ${skipped} lines] ${text}` : text }];
        }
        if (body.case === 'operator' && /^(set |pace |end)/.test(body.value.line)) return [];
        const kind = h.node === 0 ? 'command' : h.type === 'external.Mistake' ? 'error' : 'event';
        return [{ ...place, kind, text: h.sentence ?? '' }];
    });
}
