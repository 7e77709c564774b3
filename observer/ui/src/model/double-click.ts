// Keeps a double click from injecting or repairing a fault twice. Its second click would restart a node again, or hit
// the button that has taken the first one's place. Requests and steps can still be repeated with quick clicks.
let isIgnoring = false;

/** Call this with each command that the user gives. */
export function noteCommand(line: string): void {
    isIgnoring ||= /^(kill|restart|power|pause|resume|cut|partition|isolate|heal)\b|^link .*--(no-)?cut\b/.test(line);
}

/** This must see every click before its target does. */
export function filterClick(click: MouseEvent): void {
    if (click.detail <= 1) isIgnoring = false;
    if (!isIgnoring) return;
    click.preventDefault();
    click.stopImmediatePropagation();
}
