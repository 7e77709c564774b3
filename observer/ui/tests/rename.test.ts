// The editor saves code under the current name, so a late answer must not bring the previous student's name back.
import { create } from '@bufbuild/protobuf';
import { expect, it, vi } from 'vitest';
import { Session } from '../src/model/session.svelte';
import { LabsSchema } from '../src/wire/gen/session_pb';

it('keeps a new name until the observer has it, and then follows the observer', async () => {
    const session = new Session(() => expect.unreachable(), '');
    const unanswered: ((student: string) => void)[] = [];
    session.line = 'open';
    vi.spyOn(session, 'ask').mockImplementation(async () => {
        const student = await new Promise<string>((reply) => unanswered.push(reply));
        return { case: 'labs', value: create(LabsSchema, { student }) };
    });
    async function nameAfter(request: Promise<void>, storedName: string): Promise<string> {
        unanswered.shift()!(storedName);
        await request;
        return session.student;
    }

    const [loading, renaming] = [session.loadLabs(), session.rename('Ben')];
    expect(await nameAfter(loading, 'Ada')).toBe('Ben');
    expect(await nameAfter(renaming, 'Ben')).toBe('Ben');
    expect(await nameAfter(session.loadLabs(), 'Cleo')).toBe('Cleo');
});
