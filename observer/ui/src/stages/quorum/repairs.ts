// Tracks the messages of read repair, in which a reader writes a version back and the replica acknowledges it.
import type { Happening } from '../../model/happening';
import { Purpose, type Message } from '../../wire/gen/quorum_pb';
import { updateFlights, type Flight } from '../shared/flights';

/** `call` identifies the read at its coordinator. */
export type Repairs = readonly Flight<{ call: number; isAck: boolean }>[];

const repairsMax = 12;

export function updateRepairs(repairs: Repairs, h: Happening): Repairs {
    const kind = h.type === 'quorum.Message' ? (h.message as Message | undefined)?.kind : undefined;
    if (kind?.case !== 'store' && kind?.case !== 'done') return repairs;
    const call = Number(kind.value.call);
    const isRepair = (to: readonly number[]): boolean =>
        kind.case === 'store'
            ? kind.value.purpose === Purpose.REPAIR
            : repairs.some((store) => store.call === call && store.to === h.node && to.includes(store.from));
    return updateFlights(
        repairs,
        h,
        ({ to }) => (isRepair(to) ? { call, isAck: kind.case === 'done' } : undefined),
        repairsMax,
    );
}
