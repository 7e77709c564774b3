// A false suspicion may last for only a millisecond, so tasks count them.
import type { Readouts } from '../readouts';
import type { Heartbeats } from './heartbeat';

export const readouts: Readouts<Heartbeats> = (_state, _at, _nameOf, suspicions) => {
    const count = suspicions?.falseSuspicions ?? 0;
    return [{ label: 'False suspicions', value: count, alarming: count > 0 }];
};
