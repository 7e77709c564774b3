#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Chose", "Partitioning", 0,
     "{node} assigned record {number}[ with key {key}] to partition {partition} {how}"},
    {"Sent attempt=1", "Batch sent", 0,
     "{node} sent {numbers record/records} for partition {partition} to {broker as node}"},
    {"Sent", "Retry", 0,
     "{node} resent {numbers record/records} for partition {partition} to {broker as node} "
     "(attempt {attempt})"},
    {"Confirmed", "Batch acknowledged", 0,
     "{node} got the acknowledgment for {numbers record/records} in partition {partition}[ after "
     "{took_ns}]"},
    {"Failed", "Send failed", SHOWN_NEGATIVE,
     "{node}'s attempt to write {numbers record/records} to partition {partition} failed[: {why}]"},
    {"GaveUp", "Delivery failed", SHOWN_NEGATIVE,
     "{node} gave up on {numbers record/records} for partition {partition}[: {why}]"},
    {"Learned", "Metadata refresh", 0,
     "{node} learned that its topic has {partitions partition/partitions}[, led by {leaders as "
     "node}]"},
    {"writer.Named", "Producer epoch", 0,
     "{node} took over the transactional id {id} as producer {producer} in epoch {epoch}"},
    {"writer.Ended committed", "Commit", 0, "{node} committed its transaction after {took_ns}"},
    {"writer.Ended", "Abort", 0, "{node} aborted its transaction[: {why}]"},
    {"writer.Fenced", "Producer fenced", 0,
     "{node} was fenced and can no longer write as {id}[: {why}]"},
    {0},
};

static const struct state_wording states[] = {
    {"transaction", NULL, "none", NULL, "{node} needs a new producer epoch"},
    {"transaction", NULL, "ready", NULL, "{node} is ready to begin a transaction"},
    {"transaction", NULL, "open", NULL, "{node} began a transaction"},
    {"transaction", NULL, "committing", NULL, "{node} began to commit its transaction"},
    {"transaction", NULL, "aborting", NULL, "{node} began to abort its transaction"},
    {"transaction", NULL, "fenced", NULL, "{node} has been fenced"},
    {0},
};

static const struct term terms[] = {
    {"How.BY_MURMUR2", "by its murmur2 hash"},
    {"How.BY_CRC32", "by its CRC32 hash"},
    {"How.NEXT", "by round robin"},
    {"How.STUCK", "using the sticky partitioner"},
    {"How.BY_HAND", "at your request"},
    {"no answer came", "the broker did not respond"},
    {"nobody leads the partition", "the partition has no leader"},
    {"records were given up", "some records could not be delivered"},
    {0},
};

static const struct command_wording commands[] = {
    {"send COUNT | send KEY VALUE...",
     "sends generated records, or the given ones; `-` means no key"},
    {"send-to PARTITION KEY VALUE...", "sends records to one partition"},
    {"delete KEY...", "sends tombstones"},
    {"begin", "begins a transaction"},
    {"commit", "commits the transaction"},
    {"abort", "aborts the transaction"},
    {0},
};

const struct wording producer_wording = {
    .events = events, .states = states, .terms = terms, .extends = "kafka", .commands = commands};
