// Runs the commands behind a protocol's buttons, such as Write and Read.
import type { Session } from '../model/session.svelte';
import type { NodeStatus, SandboxAction } from '../wire/gen/session_pb';

let clicks = 0;

/** Chooses a running node with the given role, or any running node if none has that role. It prefers the selected
 * node. */
export function chooseRecipient(nodes: readonly NodeStatus[], role: string, selected: number): NodeStatus | undefined {
    const running = nodes.filter((node) => node.state === 'running');
    const suited = running.filter((node) => node.roles.includes(role));
    const candidates = suited.length > 0 ? suited : running;
    return candidates.find(({ node }) => node === selected) ?? candidates[0];
}

/** Returns the number that will replace `{n}` in the next command. */
export const nextValue = (): string => String(clicks + 1);

export async function performAction(session: Session, action: SandboxAction, selected: number): Promise<void> {
    const node = session.nameOf(chooseRecipient(session.status?.nodes ?? [], action.role, selected)?.node ?? selected);
    if (action.commands.some((command) => command.includes('{n}'))) clicks++;
    const lines = action.commands.map((command) =>
        command.replaceAll('{node}', node).replaceAll('{n}', String(clicks)),
    );
    for (const line of lines) await session.act(line);
}
