/* Replays one node of a simulated run by giving a program the saved steps. No other node runs. The
 * program's messages and @event lines are compared with the recording, and any other output is
 * ignored, so that the user can add prints. */
#ifndef ORRERY_COURSE_REPLAY_H
#define ORRERY_COURSE_REPLAY_H

#include "sim/world/program.h"
#include "timeline/timeline.h"

struct replay_step {
    struct program_input input; /* The replay owns the line. */
    uint32_t boot;
    bool first, empty_folder, lost_power, exited, interrupted; /* See proto/steps.proto. */
    uint64_t previous_seq, last_seq;  /* The step emitted the events between these, and the last. */
    uint64_t first_event, last_event; /* Their ordinals, or 0 if there are none. */
};

struct replay {
    struct timeline *timeline;
    uint32_t node;
    struct replay_step *steps; /* All steps of the node. */
    size_t n, capacity;
    uint64_t saved_until_us;

    uint64_t event;
    size_t target; /* The step to which the event belongs. */
    /* The target's incarnation has the steps from `incarnation` up to, but not including, `end`.
     * `begin` is earlier if previous incarnations have left files behind. */
    size_t begin, incarnation, end;
    /* The steps during the client's operation that the event starts or ends, or during the disk
     * request that the target completes. Otherwise, it is only the target. */
    size_t first_related, last_related;
    bool after_disk; /* The related steps are those of a disk request. */
    bool stuck;      /* The target never ended, so the simulator reached a limit. */
    bool unanswered; /* The event belongs to an operation, but not to its reply. */
    bool unrelated;  /* Opening failed because no program caused or handled the event. */
    /* The line that the program wrote. For an input, it is the step's first message, or 0. */
    uint64_t output;
};

/* Finds the step in which a program caused or handled the event. For a start or a restart, that is
 * the step in which the program recovers. Returns false and sets `why` if there is none. Call
 * replay_free() in either case. */
bool replay_open(struct replay *r, struct timeline *t, uint64_t event, char *why, size_t why_size);
/* Returns the target step, or, if that step handles a reply from the disk, the step that began the
 * series of disk requests. */
size_t replay_find_trigger(const struct replay *r);
void replay_free(struct replay *r);
/* Returns false and sets `why` if this release cannot repeat the recording's run, because its
 * program ran under older scheduling rules or an older adapter. */
bool replay_check_repeatable(struct timeline *t, char *why, size_t why_size);

enum replay_launcher { REPLAY_NO_LAUNCHER, REPLAY_PYTHON, REPLAY_NODE };

/* One execution of the steps. The caller sets the first four fields. */
struct replay_pass {
    struct sim_programs *programs;
    bool untimed;
    /* Receives each line that is neither a message nor an annotation. It may be NULL. */
    void (*printed)(void *ctx, size_t step, struct bytes line);
    void *ctx;

    struct sim_program *program;
    enum replay_launcher launcher;
    size_t taken;          /* The number of steps from `begin` that have matched. */
    uint64_t outputs;      /* The number of lines that have matched. */
    struct buf difference; /* Why the next step did not match, as printable lines. */
    bool unsupported;      /* The difference is that the program cannot be simulated. */
    struct buf stack; /* The JSON array [[PATH, LINE, FUNCTION], ...] for `output`, or for the place
                         at which the program was stuck. */
    struct buf folder;    /* The source folder with its final slash, if the launcher reported it. */
    struct buf crash_log; /* The stderr of the target step, if the program exited in it. */
    struct buf log;       /* The unfinished line on stderr. */
    bool ended;           /* The process has ended. */
};

/* Gives the program's files the state in which this incarnation found them. */
void replay_prepare_files(struct replay_pass *pass, const struct replay_step *first);
/* Continues up to, but not including, step `until`. Returns false at the first difference. */
bool replay_advance(const struct replay *r, struct replay_pass *pass, size_t until);
/* Sets pass->stack to the lines at which the goroutines wait after the steps so far, and ends the
 * process. The program must be a Go program in the WASI host. */
void replay_ask_goroutines(const struct replay *r, struct replay_pass *pass);
void replay_pass_free(struct replay_pass *pass);

/* Reads the code around the frames of the crash, or else of pass->stack, from the files that the
 * running program named. Returns NULL if there is no stack. Free the result with
 * orrery__source_site__free_unpacked(). */
struct Orrery__SourceSite *replay_read_source(const struct replay_pass *pass);

#endif
