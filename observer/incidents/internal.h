/* Declares the functions that the incident tracker's source files share. */
#ifndef ORRERY_INCIDENTS_INTERNAL_H
#define ORRERY_INCIDENTS_INTERNAL_H

#include "base/wire.h"
#include "history.pb-c.h"
#include "incidents/incidents.h"
#include "incidents/narrator.h"

enum { EDITION_WITH_FOUNDERS = 5 }; /* Since this edition, nodes agree on the founding members. */

#define FATE(name) ORRERY__INCIDENT_MESSAGE__FATE__##name

/* Returns the nodes that faults can affect. A test's own clients and services are exempt. */
static inline node_set exposed_nodes(const struct tracker *t)
{
    return t->narrator->injects_faults ? t->members : t->all;
}

/* Returns the subject of a sentence about a user's command. */
static inline const char *user_name(bool by_author)
{
    return by_author ? "The author" : "You";
}

static inline bool disk_fails(const Orrery__DiskFault *disk)
{
    return disk->full || disk->eio || disk->sync_fails || disk->corrupt;
}

/* Returns a sentence about what could not be examined for this event, or an empty one. */
struct clause tracker_describe_limit(const struct tracker *t, uint64_t ordinal);
/* Returns a retained incident as viewers see it. The caller frees the result. */
Orrery__Incident *incident_to_message(struct tracker *t, uint32_t id);

/* The functions below are defined in incident.c. */
void incident_free(struct incident *x);
void make_printable(char *text);
void label_copy(char into[INCIDENT_LABEL_SIZE], const char *text);

/* The functions below are defined in settings.c. */
void settings_on_start(struct tracker *t, const Orrery__Instance *instance);
void settings_on_command(struct tracker *t, uint32_t node, const Orrery__Set *set, uint32_t id);
void settings_on_change(struct tracker *t, const struct entry *e);
/* Returns how the settings might make requests fail, or an empty phrase. */
struct phrase settings_find_doubt(const struct tracker *t);
/* Returns the shortest timeout among the running nodes' settings, or 0 if they have none. */
uint64_t settings_shortest_timeout_ns(const struct tracker *t);
void settings_forget(struct tracker *t);
/* Returns whether the setting has not been moved back toward its earlier value. */
bool setting_cause_lasts(const struct tracker *t, const struct cause *c);
/* Returns a clause such as "w was raised from 2 to 3". */
struct clause setting_cause_describe(const struct tracker *t, const struct cause *c);
/* Returns whether a node still has a value from `x` that differs from its initial one. */
bool settings_remain_of(const struct tracker *t, const struct incident *x);
/* Returns whether `later` has overwritten a value that `x` had set. */
bool settings_replaced_by(const struct tracker *t, const struct incident *x,
                          const struct incident *later);

/* A sandbox's own delays up to this length cannot make a request fail. */
enum { SETUP_DELAY_MS_MAX = 400 };

/* The functions below are defined in arrows.c. */
/* Records that a message was received or dropped. Returns the incident ID of the request that the
 * message belongs to, or 0. */
uint32_t arrows_record_receive_or_drop(struct tracker *t, const struct entry *e);
void arrows_mark_receiver_down(struct tracker *t, uint32_t receiver);
void arrow_add_client(struct tracker *t, struct incident *x, bool reply, const char *label);

/* The functions below are defined in outages.c. */
void outage_begin(struct tracker *t, struct outage *o, struct incident *fault);
void outage_end(struct tracker *t, struct outage *o, const struct incident *repair);
/* A removed node's outages still explain its silence, but they keep no fault in effect. */
void outages_discount_node(struct tracker *t, uint32_t node);

/* The scopes of DISK_FAILS in the ledger. */
#define DISK_FULL    "full"
#define DISK_EIO     "eio"
#define DISK_SYNC    "sync"
#define DISK_CORRUPT "corrupt"

/* The functions below are defined in commands.c. */
void commands_handle_event(struct tracker *t, const struct entry *e);
/* Opens an incident for a fault, repair or change. Its first step is shown on each of `nodes`. */
struct incident *action_open_incident(struct tracker *t, Orrery__Incident__Kind kind,
                                      const char *label, node_set nodes);
void action_set_latest_and_notify(struct tracker *t, struct incident *x);
/* Does the same, except that a sandbox which puts its usual delays back leaves the learner's repair
 * as the latest action. */
void action_note_degradation(struct tracker *t, struct incident *x);
void action_report_no_effect(struct incident *x, const char *reason);

/* The functions below are defined in node_commands.c. */
void record_do_command(struct tracker *t, const Orrery__Operator *o, node_set nodes,
                       const char *actor);
void record_ask_command(struct tracker *t, const Orrery__Operator *o, node_set node,
                        uint64_t number);
/* Forgets the commands that the current node missed because it had not started yet. */
void commands_drop_before_start(struct tracker *t);
void requests_add_caused_event(struct tracker *t, const struct entry *e);
void requests_receive_command(struct tracker *t, const struct entry *e);
void requests_on_command_rejected(struct tracker *t, const struct entry *e);

/* The function below is defined in models.c. */
void model_narrate_trace(struct tracker *t, const struct entry *e);

/* The functions below are defined in process_faults.c. */
void record_process_action(struct tracker *t, Orrery__Command__VerbCase verb, node_set named,
                           const char *actor);
void handle_breakpoint_halt(struct tracker *t, const struct entry *e);
void handle_process_exit(struct tracker *t, const struct entry *e);
void handle_process_spawn(struct tracker *t, uint32_t node);
/* Call this when the current node has finished its recovery. */
void handle_process_ready(struct tracker *t);
/* Returns a phrase such as "n1, the leader". */
struct phrase format_names_with_role(const struct tracker *t, node_set nodes);

/* The functions below are defined in network_faults.c. */
void handle_network_command(struct tracker *t, const Orrery__Operator *o, const char *actor);
/* A fault on the links from a node to all others also covers a node that is added later. */
void inherit_link_faults(struct tracker *t, uint32_t added);

/* The functions below are defined in generic.c. */
void narrate_generic_event(struct tracker *t, const struct entry *e);

/* The functions below are defined in outlook.c. */
bool incident_is_current(const struct tracker *t, const struct incident *x);
/* Returns whether `x` is a request that the user sent after the latest fault, repair or change. */
bool incident_is_request_after_action(const struct tracker *t, const struct incident *x);
/* Saves and returns the status of `x`, the latest fault, repair or change. Call this just before
 * the next one begins. */
struct outlook outlook_save(const struct tracker *t, struct incident *x);
/* Returns the narrator's verdict on the whole cluster, whether or not `x` is to blame for it. */
struct outlook outlook_of_cluster(const struct tracker *t, const struct incident *x);
/* Returns the status of `x`. `t->condition` must be up to date. */
struct outlook outlook_now(const struct tracker *t, const struct incident *x);

/* The functions below are defined in request_text.c. */
struct phrase request_format(struct tracker *t, const struct tracked_request *r,
                             const History__Invoke *m);
bool request_is_conditional(struct tracker *t, const struct tracked_request *r);
bool reply_is_nil(struct bytes reply);
/* Returns whether an error is about the request or its data, so a healthy cluster gives it too. */
bool reply_is_data_error(struct bytes reply);

/* The functions below are defined in requests.c. */
void requests_on_invoke(struct tracker *t, const struct entry *e);
void requests_on_complete(struct tracker *t, struct bytes body);
void requests_on_reply(struct tracker *t, const struct entry *e);
void requests_on_disconnect(struct tracker *t, const struct entry *e);
void requests_fail_pending(struct tracker *t, uint32_t node);
void requests_receive_request(struct tracker *t, const struct entry *e);

/* The functions below are defined in losses.c. */
struct check;
void losses_report(struct tracker *t, struct check *check);
/* Returns the incident of the newest loss, or NULL. An action's account is preferred to that of a
 * single request, because it has the total. */
const struct incident *losses_find_newest(const struct tracker *t);
/* Appends a sentence that names the causes of the loss in `x`, if any are known. */
void losses_describe_causes(const struct tracker *t, const struct incident *x, struct buf *into);

/* The function below is defined in excused_harms.c. */
void excused_harms_report(struct tracker *t, struct check *check);

/* The functions below are defined in fault_reach.c. */
/* Returns those of `nodes` whose protocols write to a disk. */
node_set nodes_using_disks(const struct tracker *t, node_set nodes);
/* Returns whether no timer of these nodes depends on their wall clocks or on drift. */
bool timers_ignore_clock_faults(const struct tracker *t, node_set nodes);

/* The function below is defined in minimal_run.c. */
struct finding;
/* Returns an account of the violation in which every command is a step. It extends and consumes
 * `evidence`, which is the checker's own account or NULL. */
Orrery__Incident *account_of_minimal_run(struct tracker *t, const struct finding *f,
                                         Orrery__Incident *evidence);

/* The functions below are defined in violations.c. */
struct violations *violations_new(bool live);
void violations_free(struct violations *v);
/* Stops checking if the next event to check is the one that cannot be read. */
void violations_miss_event(struct tracker *t, uint64_t ordinal);
void violations_check(struct tracker *t, const struct entry *e);
void violations_report(struct tracker *t);
void violations_finish(struct tracker *t);
/* Returns whether the checks are running, and would have found any violation so far. */
bool violations_are_ruled_out(const struct tracker *t);

#endif
