// Reads the logical timestamps that the observer can compute from the messages of any run.
import type { LamportClock } from './lamport-clock';
import type { ClockEvent } from './causality';

interface Line {
    event: number;
    node: string;
    ms: number;
    kind: string;
    number: number;
    own: number;
    heard: number;
    from: number;
    vector: Record<string, number>;
    message?: string; // the type of the message that was sent
}

const labelLengthMax = 12;

/** Parses the output of `orrery export --to clocks`. `lanes` maps the nodes' names to their IDs. */
export function parseTimestamps(lines: string, lanes: readonly { node: number; name: string }[]): LamportClock {
    const nodes = new Map(lanes.map((l) => [l.name, l.node]));
    const events = lines
        .split('\n')
        .filter((line) => line !== '')
        .flatMap((line): ClockEvent[] => {
            const l = JSON.parse(line) as Line;
            const node = nodes.get(l.node);
            return node === undefined
                ? []
                : [
                      {
                          id: l.event,
                          node,
                          ns: l.ms * 1e6,
                          skew: 0,
                          kind: l.kind === 'receive' ? 'receive' : 'send',
                          word: (l.message ?? '').slice(0, labelLengthMax),
                          from: l.from,
                          phoned: 0,
                          counterBefore: l.own,
                          receivedTimestamp: l.heard,
                          timestamp: l.number,
                          vector: lanes.map((o) => l.vector[o.name] ?? 0),
                          hybrid: [0, 0],
                      },
                  ];
        });
    return {
        processes: {},
        nodes: lanes.map((l) => l.node),
        epochMs: 0,
        clockLag: 0,
        skews: {},
        events,
        queues: {},
        evenlySpaced: true,
    };
}
