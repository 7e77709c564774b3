/** The result of importing a notebook file. */
export interface MergedNotebook {
    offered: number; // The number of entries in the imported file.
    added: number; // The number of imported entries that were new.
    damaged: number; // The number of lines that could not be read.
    student: string; // The file's current student, or ''.
}
