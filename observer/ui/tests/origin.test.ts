// Tests how a fork finds its original's recording after that has been renamed.
import { create } from '@bufbuild/protobuf';
import { expect, it } from 'vitest';
import { renamedOrigin } from '../src/model/origin';
import { RunInfoSchema } from '../src/wire/gen/recording_pb';
import { RecordingSchema } from '../src/wire/gen/session_pb';

const forkOf = (beganWallNs: bigint) =>
    create(RunInfoSchema, {
        name: 'shy-heron',
        seed: 7n,
        beganWallNs: 50n,
        forked: { run: 'calm-otter', beganWallNs },
    });
const fork = forkOf(40n);
const file = (name: string, beganWallNs: bigint, seed = 7n) =>
    create(RecordingSchema, { name, run: { name: 'calm-otter', seed, beganWallNs } });
const namesakes = [file('calm-otter-20260101-120000-2.orr', 10n), file('later.orr', 60n), file('other.orr', 45n, 8n)];

it.each(['mine.orr', 'calm-otter.orr', 'calm-otter-20260101-120500-good.orr'])('finds %s among its namesakes', (name) =>
    expect(renamedOrigin([file('older.orr', 5n), file(name, 40n), ...namesakes], fork)).toBe(name),
);

it('does not take an earlier run with the same seed for a deleted original', () =>
    expect(renamedOrigin([file('older.orr', 5n), ...namesakes], fork)).toBeUndefined());

it('does not guess the original of a fork from an earlier release', () =>
    expect(renamedOrigin([file('mine.orr', 40n)], forkOf(0n))).toBeUndefined());
