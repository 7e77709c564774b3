// Each Undo starts a new cluster, whose recording takes the place of the previous one.
import { remove } from '../model/library';
import type { Session } from '../model/session.svelte';

const attempts = 20;
const pauseMs = 500;

export async function discardRecording(session: Session, name: string): Promise<void> {
    for (let attempt = 0; attempt < attempts; attempt++) {
        try {
            return await remove((question) => session.ask(question), name);
        } catch {
            // The observer refuses until the old cluster's processes have ended.
            await new Promise((done) => setTimeout(done, pauseMs));
        }
    }
}
