// Each consumer's lag, drawn along its lane of the timeline.
import { endOf, type Topics } from '../kafka/topics';
import type { Curves } from '../stage';

export const unreadCurves: Curves<Topics> = {
    name: 'lag',
    max: 60,
    limit: () => NaN,
    at: (s) =>
        s.groups.all.flatMap((g) =>
            g.readers.flatMap((r) => {
                const node = Object.entries(s.members).find(
                    ([, m]) => m.role === 'consumer' && m.name === r.client,
                )?.[0];
                const waits = r.has.reduce((sum, { topic, partition }) => {
                    const p = s.partitions.find((one) => one.index === partition && one.topic === topic);
                    return (
                        sum +
                        (p
                            ? endOf(p) -
                              Math.max(
                                  0,
                                  g.lanes.find((l) => l.partition === partition && l.topic === topic)?.next ?? 0,
                              )
                            : 0)
                    );
                }, 0);
                return node === undefined ? [] : [{ lane: Number(node), value: waits }];
            }),
        ),
};
