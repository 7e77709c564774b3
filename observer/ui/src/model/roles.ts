// Looks up the role names, such as "server A", that a walkthrough gives its nodes. A node without a role is shown by
// its ID.
import type { Lab, Role } from '../wire/gen/lab_pb';

function findRole(lab: Lab | undefined, node: number): Role | undefined {
    let index = node - 1;
    for (const group of lab?.groups ?? []) {
        const count = group.count || 1;
        if (index < count) return group.roles[index];
        index -= count;
    }
    return undefined;
}

/** Returns the name that a walkthrough's captions use for a node, such as "server A", or '' if the node has no role. */
export const roleOf = (lab: Lab | undefined, node: number): string => findRole(lab, node)?.name ?? '';

/** Returns the node's abbreviated role, such as "A", or '' if the node has no role. */
export function labelOf(lab: Lab | undefined, node: number): string {
    const role = findRole(lab, node);
    return role?.label || (role?.name.split(' ').at(-1) ?? '');
}

/** Whether a picture is given the lab's names for its nodes, instead of their IDs. */
export const hasRoles = (nameOf: (node: number) => string): boolean => nameOf(1) !== 'n1';

/** Every node that has a role. */
export function rolesOf(lab: Lab): { node: number; role: string }[] {
    const nodes = lab.groups.reduce((sum, group) => sum + (group.count || 1), 0);
    const all = Array.from({ length: nodes }, (_, i) => ({ node: i + 1, role: roleOf(lab, i + 1) }));
    return all.filter(({ role }) => role !== '');
}

/** Replaces each id such as "n2" with the node's role. */
export const withRoles = (lab: Lab | undefined, text: string): string =>
    text.replace(/\bn(\d+)\b/g, (id, node: string) => roleOf(lab, Number(node)) || id);
