// Adds entries to the notebook, which stores a student's answers and progress, in the browser version of Orrery.
import { File, type Files } from './files';
import type { Observer } from './module';

export interface MergedNotebook {
    offered: number; // The number of entries in the imported file.
    added: number; // The number of imported entries that were new.
    damaged: number; // The number of lines that could not be read.
}

const importPath = 'state/joining';

export function mergeNotebook(files: Files, observer: Observer, imported: string): MergedNotebook {
    const file = new File();
    file.write(0, new TextEncoder().encode(`${imported}\n`));
    files.addFile(importPath, file);
    const counts = observer.join(`/${importPath}`);
    files.remove(importPath);
    return counts;
}
