// What the observer offers, and what the student has done of it. None of this depends on the run that is open.
import { create } from '@bufbuild/protobuf';
import type { Checklist } from '../wire/gen/checklist_pb';
import type { Lab, LabProgress, NotebookEntry, TaskSummary } from '../wire/gen/lab_pb';
import { LabsAskSchema, NotebookAskSchema } from '../wire/gen/session_pb';
import type { AssignmentSummary, Protocol, Verb } from '../wire/gen/session_pb';
import { parentLabName } from './chapters';
import { Connection } from './connection.svelte';
import { protocols } from './library';
import type { MergedNotebook } from './merged-notebook';

export abstract class Catalog extends Connection {
    labsKnown = $state(false);
    labs = $state.raw<Lab[]>([]);
    chapters = $state.raw<Lab[]>([]); // The chapters of all labs.
    guides = $state.raw<Lab[]>([]); // The guides that have no lab.
    whatIfs = $state.raw<string[]>([]); // The figures of the "What if?" pages, as LAB/FIGURE.
    tasks = $state.raw<TaskSummary[]>([]);
    assignments = $state.raw<AssignmentSummary[]>([]); // The programming assignments, in order.
    trouble = $state.raw<string[]>([]);
    protocols = $state.raw<Protocol[]>([]);
    verbs = $state.raw<Verb[]>([]); // The verbs of commands.
    loadsCatalog = true; // The lists of labs and protocols are large, and a bare picture needs neither.
    catalogWaitsFor: Promise<void> | undefined; // Otherwise, the labs are the first request, which pages rely on.

    student = $state(''); // The name in the notebook, which selects each task's variant.
    otherStudents = $state.raw<string[]>([]); // The other names that have work in the notebook.
    course = $state(''); // The ID of the course that the student follows.
    checklists = $state.raw<Checklist[]>([]);
    progress = $state.raw<LabProgress[]>([]);
    notebook = $state.raw<NotebookEntry[]>([]);
    notebookDamaged = $state(false);
    author = $state(''); // The author of a notebook that was handed in.
    unsaved = $state(''); // Why some results are not in the notebook yet.
    unkept = $state(''); // Why this browser does not keep what is recorded in it.
    /** Only an observer whose files are in no folder has this. See tab/notebook.ts. */
    notebookFile: ((joining: string) => Promise<MergedNotebook>) | undefined;
    private renamesInFlight = 0; // An answer that precedes a rename's answer still has the previous name.

    /** A chapter's title follows that of its lab. A lab that is no longer there is called by its name. */
    titleOf(name: string): string {
        const core = [...this.labs, ...this.guides].find((lab) => lab.name === parentLabName(name))?.title;
        const chapter = [...this.chapters, ...this.tasks].find((lab) => lab.name === name)?.title;
        return chapter ? `${core}: ${chapter}` : (name === parentLabName(name) && core) || name;
    }

    async loadLabs(): Promise<void> {
        try {
            const answer = await this.ask({ case: 'labs', value: create(LabsAskSchema) });
            if (answer.case !== 'labs') return;
            this.labs = answer.value.labs;
            this.chapters = answer.value.chapters;
            this.guides = answer.value.guides;
            this.whatIfs = answer.value.whatIfs;
            this.tasks = answer.value.tasks;
            this.assignments = answer.value.assignments;
            if (this.renamesInFlight === 0) this.student = answer.value.student;
            this.otherStudents = answer.value.otherStudents;
            this.checklists = answer.value.checklists;
            this.course = answer.value.course;
            this.progress = answer.value.progress;
            this.trouble = answer.value.trouble;
            this.labsKnown = true;
        } catch {
            // The connection was lost, and the labs are requested again when it returns.
        }
    }

    async loadNotebook(): Promise<void> {
        try {
            const answer = await this.ask({ case: 'notebook', value: create(NotebookAskSchema) });
            if (answer.case !== 'notebook') return;
            this.notebook = answer.value.entries;
            this.author = answer.value.by;
            this.notebookDamaged = answer.value.damaged > 0;
        } catch {
            // The page reports a lost connection.
        }
    }

    async rename(student: string, stillTyping = false): Promise<void> {
        this.student = student;
        this.renamesInFlight++;
        try {
            await this.answered();
            const value = create(NotebookAskSchema, { rename: true, student, stillTyping });
            await this.ask({ case: 'notebook', value });
        } finally {
            this.renamesInFlight--;
        }
    }

    protected override connected(): void {
        if (this.catalogWaitsFor) void this.catalogWaitsFor.then(() => this.loadCatalog());
        else if (this.loadsCatalog) this.loadCatalog();
    }

    protected takeUnsaved(why: string): void {
        this.unsaved = why;
        if (!why) void this.loadLabs();
    }

    private loadCatalog(): void {
        void this.loadLabs();
        protocols((question) => this.ask(question)).then(
            (all) => ([this.protocols, this.verbs] = [all.protocols, all.verbs]),
            () => undefined,
        );
    }
}
