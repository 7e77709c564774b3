export function readWeek(text: string): object;
export function writeSemester(folder: string, out: string): void;
