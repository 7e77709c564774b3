#include "protocols/worker/state.h"

#include "codec/resp.h"
#include "core/settings.h"

#include <string.h>

enum { HOUR_MS = 3600 * 1000 };

void worker_default_settings(ProtobufCMessage *settings)
{
    Worker__Settings *s = (Worker__Settings *)settings;
    s->topic = (char *)(uintptr_t) "lamps";
    s->results = (char *)(uintptr_t) "results";
    s->group_id = (char *)(uintptr_t) "workers";
    s->transactional_id = (char *)(uintptr_t) "worker-";
    s->transaction_timeout_ms = 60000;
    s->enable_idempotence = true;
    s->max_poll_records = 1;
    s->record_ms = 20;
    s->by_itself = true;
    s->fetch_max_wait_ms = 500;
    s->request_timeout_ms = 1000;
    s->retry_backoff_ms = 100;
    s->metadata_max_age_ms = 1000;
}

static bool is_valid_name(const char *text)
{
    return text[0] && strlen(text) <= NAME_LENGTH_MAX;
}

bool worker_validate_settings(const ProtobufCMessage *settings, char *why, size_t size)
{
    const Worker__Settings *s = (const Worker__Settings *)settings;
    if (!is_valid_name(s->topic) || !is_valid_name(s->results) || !is_valid_name(s->group_id) ||
        !is_valid_name(s->transactional_id)) {
        (void)snprintf(
            why, size,
            "topic, results, group_id and transactional_id must be 1 to %d characters long",
            NAME_LENGTH_MAX);
        return false;
    }
    return settings_within("transaction_timeout_ms", s->transaction_timeout_ms, 1, 900000, why,
                           size) &&
           settings_within("max_poll_records", s->max_poll_records, 1, INPUT_RECORDS_MAX, why,
                           size) &&
           settings_within("record_ms", s->record_ms, 0, HOUR_MS, why, size) &&
           settings_within("commit_after_ms", s->commit_after_ms, 0, HOUR_MS, why, size) &&
           settings_within("fetch_max_wait_ms", s->fetch_max_wait_ms, 1, HOUR_MS, why, size) &&
           settings_within("request_timeout_ms", s->request_timeout_ms, 1, HOUR_MS, why, size) &&
           settings_within("retry_backoff_ms", s->retry_backoff_ms, 1, HOUR_MS, why, size) &&
           settings_within("metadata_max_age_ms", s->metadata_max_age_ms, 1, HOUR_MS, why, size);
}

void worker_reject_command(uint64_t number, const char *why, struct out *out)
{
    Worker__OrderRefused event = WORKER__ORDER_REFUSED__INIT;
    event.why = (char *)(uintptr_t)why;
    event.number = number;
    out_trace(out, &event.base);
}

/* Handles "work N", which asks the worker to process N more records. Like handle_step(), it returns
 * the reason for rejecting the command, or NULL. */
static const char *handle_work(struct worker *worker, const struct input *in)
{
    int64_t number;
    if (in->order.n != 1 || !resp_number(in->order.words[0], &number) || number <= 0 ||
        number > UINT32_MAX / 2 || worker->records_requested > UINT32_MAX / 2)
        return "work needs the number of records to process, as in 'work 1'";
    worker->records_requested += (uint32_t)number;
    worker->stepping = false;
    return NULL;
}

static const char *handle_step(struct worker *worker, const struct input *in)
{
    if (in->order.n > 0)
        return "step takes no arguments";
    if (worker->settings->by_itself)
        return "this worker already runs continuously; set autostart=false first";
    if (worker->txn.state == TXN_FENCED)
        return "this worker has been fenced; restart it to continue";
    worker->steps_requested = worker->stepping ? worker->steps_requested + 1 : 1;
    worker->stepping = true;
    worker->records_requested = 0;
    worker->step_command = in->order.number;
    return NULL;
}

void worker_handle_command(struct worker *worker, const struct input *in, struct out *out)
{
    const char *why =
        resp_word_is(in->order.verb, "step") ? handle_step(worker, in) : handle_work(worker, in);
    if (why)
        worker_reject_command(in->order.number, why, out);
}
