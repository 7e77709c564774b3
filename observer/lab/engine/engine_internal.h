/* The inside of the engine. */
#ifndef ORRERY_LAB_ENGINE_INTERNAL_H
#define ORRERY_LAB_ENGINE_INTERNAL_H

#include "check/check.h"
#include "lab/engine/engine.h"
#include "lab/engine/expected_events.h"
#include "lab/file/control.h"
#include "lab/text/caption.h"
#include "lab/text/readings.h"

#define LAB_MS UINT64_C(1000000)
enum {
    WITHIN_MS = 20000,     /* Where a lab does not say. */
    SETTLE_MS = 8000,      /* That the invariants have at the end of a headless walk. */
    JUDGE_EVERY_MS = 250,  /* Cluster time between two judgements of the whole run. */
    HOLD_AFTER_MS = 1500,  /* What is shown again ends a little behind its last event. */
    READ_ANSWER_MS = 6000, /* That a measured answer is shown before the walk goes on. */
    LEAD_MS = 2000,        /* That a caption is read before its commands are given, at most. */
    TITLE_MS = 600,        /* The same for a step without `seconds`. */
};

enum walk_step {
    WALK_BEAT,
    WALK_ASK,
    WALK_PASSED, /* A question that is not asked: what it does to the cluster is done. */
    WALK_LOCKED,
    WALK_ANSWERED,
    WALK_SETTLE,
    WALK_FLAW,
    WALK_SANDBOX,
    WALK_STUCK, /* Something went wrong, and the viewer decides how to go on. */
    WALK_OVER
};

struct exercise_run {
    bool passed;                 /* It was not asked, and will not be. */
    Orrery__ExerciseState *said; /* Its answers and texts so far. */
    struct measured value;
    struct expected_events clues;
    char failed[400];
};

struct check_run { /* An invariant. */
    Orrery__CheckResult result;
    bool has_exception; /* The sentence says what the checker has excused. */
    bool refuted_live;  /* By what has happened so far. */
    uint32_t n_events;
    uint64_t events[FINDING_EVENTS_MAX];
    char sentence[FINDING_SENTENCE_MAX];
};

enum hands_on_stage {
    HANDS_ON_PREPARING,
    HANDS_ON_OPEN,
    HANDS_ON_TRYING,
    HANDS_ON_SETTLING,
    HANDS_ON_RESTORING
};

struct hands_on_run {
    enum hands_on_stage stage;
    struct control_value value; /* The value of the latest attempt that has started. */
    struct control_value next;  /* Valid while `queued` is set. A newer request replaces it. */
    bool queued;
    bool by_reader; /* The latest request did not come from Show me. */
    bool leaving;   /* The walkthrough continues once the cluster is restored. */
    uint64_t requests;
    size_t n_bindings, n_readings; /* How many existed before the first attempt. */
};

struct lab_engine {
    struct lab_engine_options options;
    const Orrery__Lab *lab;
    struct bindings bindings;
    enum walk_step step;
    size_t beat;     /* Index. */
    size_t exercise; /* Index, while one is asked or measured. */
    size_t flaw;     /* Index in the lab's. */
    uint32_t tries;  /* Of its scene, that showed nothing. */
    bool acted;      /* The commands of this step were given. */
    bool left;       /* To the viewer's own program: they were not given yet. */
    bool joined;     /* Such a program is part of the run: for it time goes on. */
    bool paused;
    bool led;          /* A viewer says when it goes on. */
    uint64_t idle_ns;  /* That he has read, or thought, and the cluster has had nothing to do. */
    bool held;         /* It was told to stand still. */
    size_t review;     /* Beat that is looked at again, from 1; 0: none. */
    size_t rush_to;    /* Until this beat captions get no time. */
    uint64_t began_ns; /* Cluster time at which the step's commands were given. */
    uint64_t judged_ns;
    uint64_t wall_ns; /* Of the last tick. */
    bool ticked;
    uint64_t read_ns; /* That the viewer had for this step. */
    uint64_t acts;    /* Commands given. */
    uint64_t told;    /* Entries. */
    struct expected_events clues;
    struct expected_events *goals;
    bool *goal_met;
    bool goals_open; /* The user has the cluster: what happens now is his. */
    Orrery__BeatState **beats;
    struct exercise_run *exercises;
    struct hands_on_run hands_on;
    struct sandbox_run *sandbox; /* NULL unless the lab is a sandbox. */
    uint64_t sandbox_turns;      /* Counts the sandbox's requests, routines and phases. */
    struct readings readings;
    struct check *check; /* Live. */
    struct check_run *checks;
    const Orrery__Beat *tracked_beat; /* The step that is running, or NULL. */
    uint64_t tracked_since_ns;
    struct buf staged; /* A struct staged_violation for each entry in a finished step's `breaks`. */
    enum lab_outcome outcome;
    char sentence[700];
    bool dirty;
    Orrery__LabState *state;
};

static inline uint64_t engine_now(const struct lab_engine *e)
{
    return e->options.now(e->options.ctx);
}

struct expected_events *engine_clues(struct lab_engine *e); /* Those of the step. */
void engine_begin(struct lab_engine *e, enum walk_step step);
void engine_go_on(struct lab_engine *e); /* To the next question, or beat. */
/* Does what was left to the viewer's own program. */
void engine_instead(struct lab_engine *e);
bool engine_is_quiet(const Orrery__Beat *beat); /* It says nothing: it prepares its question. */
void engine_lock(struct lab_engine *e, int32_t choice, double number);
void engine_over(struct lab_engine *e, enum lab_outcome outcome, const char *format, ...)
    __attribute__((format(printf, 3, 4)));

/* engine_steps.c */
bool engine_step(struct lab_engine *e); /* Whether it went on. */
/* A viewer misses a sentence that cannot be said; a headless run fails for it. NULL: none is. */
void engine_said(struct lab_engine *e, const char *what, const char *missing);
bool engine_is_hurried(const struct lab_engine *e); /* Nobody reads the current step. */
bool engine_caption_was_read(const struct lab_engine *e);
void engine_expect(struct lab_engine *e, struct expected_events *clues, Orrery__Clue *const *until,
                   size_t n);
enum { REJECTION_MAX = 300 };
/* Returns whether the event is a node's rejection of a command, and if so stores the reason. */
bool engine_read_rejection(const struct lab_engine *e, const struct entry *entry,
                           char why[REJECTION_MAX]);
/* These two functions report a refused command or a timeout as a failure of `what`. */
bool engine_run_commands(struct lab_engine *e, char *const *lines, size_t n, const char *what);
bool engine_await(struct lab_engine *e, struct expected_events *clues, uint32_t within_ms,
                  const char *what); /* Returns true once all the events have occurred. */

/* engine_hands_on.c */
bool hands_on_is_active(const struct lab_engine *e);
bool hands_on_is_idle(const struct lab_engine *e);
Orrery__BeatPhase hands_on_phase(const struct lab_engine *e);
bool hands_on_step(struct lab_engine *e, const char *name); /* Returns whether to call it again. */
/* Queues an attempt with this value, or with the value of Show me if `text` is NULL. */
bool hands_on_request(struct lab_engine *e, const char *text, char *why, size_t why_size);
void hands_on_fail_attempt(struct lab_engine *e, const char *reason);

/* lab/sandbox */
void sandbox_begin(struct lab_engine *e); /* Does nothing unless the lab is a sandbox. */
void sandbox_free(struct sandbox_run *s);
void sandbox_entry(struct lab_engine *e, const struct entry *entry);
bool sandbox_step(struct lab_engine *e); /* Returns whether to call it again. */
bool sandbox_request(struct lab_engine *e, const Orrery__LabDo *what, char *why, size_t why_size);
Orrery__SandboxState *sandbox_copy_state(const struct sandbox_run *s);

/* engine_judge.c */
void judge_live(struct lab_engine *e);       /* What is refuted so far. */
void judge_track_step(struct lab_engine *e); /* Excuses what a finished step broke on purpose. */
/* Judges all that happened until now as if it ended here. */
enum verdict judge_all(struct lab_engine *e, struct finding *worst, const char *about);
bool judge_proven(const struct lab_engine *e); /* Every invariant of the lab is. */

/* engine_measure.c */
void measure_exercise(struct lab_engine *e, size_t i);

/* engine_captions.c: what is said of a scene, from the values that its names have then. */
bool render_question(struct lab_engine *e, size_t i); /* False: a name of it has none. */
/* Once its clues came, or it was measured. A text that was left out for want of a value; or NULL.
 */
const char *render_beat(struct lab_engine *e);
const char *render_answer(struct lab_engine *e, size_t i);

/* Fails a headless run if one of these sentences makes a claim that does not hold. */
void check_claims(struct lab_engine *e, const char *what, Orrery__Sentence *const *tell, size_t n);

/* engine_state.c */
void state_build(struct lab_engine *e);

#endif
