/* Kafka acknowledges records before it syncs them, so a power or disk failure can erase them from
 * every in-sync replica. So can removing those replicas, or an unclean election that the user has
 * allowed. Such a loss is no violation, but the verdict reports it. */
#include "subjects/kafka/check_internal.h"

#include "base/must.h"
#include "base/wire.h"

#include <string.h>

enum { VIEW_BODY = 1 }; /* The field number in orrery.View. */

static const char unsynced[] =
    "Kafka acknowledges before it syncs, and a power or disk failure hit the in-sync replicas";

static const struct loss lost_unsynced = {{"record acknowledged with acks=all was lost",
                                           "records acknowledged with acks=all were lost",
                                           unsynced},
                                          "",
                                          "acknowledged record"};
static const struct loss lost_by_election = {
    {"record acknowledged with acks=all was lost", "records acknowledged with acks=all were lost",
     "an unclean election chose a replica that was not in sync"},
    "",
    "acknowledged record"};

void kafka_forget_acks(struct partition_model *s, bool by_election)
{
    s->acked = (struct acked_prefix){0};
    /* Also forget the acknowledgments that may still be on their way to producers. */
    memset(s->acks, 0, sizeof s->acks);
    s->n_sent = 0;
    s->power_loss = true;
    s->pending_loss = !s->n_acked_ranges ? NULL : by_election ? &lost_by_election : &lost_unsynced;
}

void kafka_remember_acked_range(struct partition_model *s, int64_t from, int64_t end)
{
    if (from >= end)
        return;
    if (s->n_acked_ranges > 0) {
        struct offset_range *last = &s->acked_ranges[s->n_acked_ranges - 1];
        if (from <= last->end) {
            last->end = end > last->end ? end : last->end;
            return;
        }
    }
    if (s->n_acked_ranges == s->acked_ranges_cap) {
        uint32_t cap = 2 * s->acked_ranges_cap + 16;
        s->acked_ranges =
            must_grow(s->acked_ranges, s->acked_ranges_cap, cap, sizeof *s->acked_ranges);
        s->acked_ranges_cap = cap;
    }
    s->acked_ranges[s->n_acked_ranges++] = (struct offset_range){from, end};
}

void kafka_count_lost_records(struct kafka_check *c, struct partition_model *s, int64_t log_end)
{
    const struct loss *lost = s->pending_loss;
    if (!lost || log_end < 0)
        return;
    s->pending_loss = NULL;
    while (s->n_acked_ranges && s->acked_ranges[s->n_acked_ranges - 1].end > log_end) {
        struct offset_range *last = &s->acked_ranges[s->n_acked_ranges - 1];
        int64_t kept_end = last->from > log_end ? last->from : log_end;
        const uint64_t count = (uint64_t)(last->end - kept_end);
        struct finding *f = check_find(c->check, "kafka", "confirmed");
        if (lost != &lost_by_election)
            check_excuse_loss(c->check, f, (struct excused_loss){lost, count, s->leader});
        else if (kafka_allows_unclean(c, s)) /* The narrator reports this loss, with its causes. */
            finding_excuse(f, &lost->excuse, count);
        else
            finding_unknown(f, "an unclean election lost acknowledged records, and the events do "
                               "not show whether it was allowed");
        last->end = kept_end;
        s->n_acked_ranges -= last->from == last->end;
    }
}

void kafka_read_log_ends(struct kafka_check *c, const struct entry *view)
{
    const Orrery__Instance *broker = witness_instance(check_witness(c->check, view->node), "kafka");
    bool wanted = false;
    for (uint32_t i = 0; i < c->n_partitions; i++)
        wanted |= c->partitions[i]->pending_loss && c->partitions[i]->leader == view->node;
    if (!wanted || !broker || broker->number != view->head.instance)
        return;
    struct bytes body = wire_bytes(view->head.payload, VIEW_BODY);
    Kafka__NodeView *m = kafka__node_view__unpack(NULL, body.len, body.base);
    for (size_t i = 0; m && i < m->n_partitions; i++) {
        const Kafka__PartitionView *log = m->partitions[i];
        for (uint32_t k = 0; k < c->n_partitions; k++) {
            struct partition_model *s = c->partitions[k];
            if (s->leader == view->node && s->index == (uint32_t)log->partition &&
                strcmp(s->topic, log->topic) == 0)
                kafka_count_lost_records(c, s, log->end);
        }
    }
    kafka__node_view__free_unpacked(m, NULL);
}

/* Returns the in-sync replica that went down last if all of them have been removed, or else 0. */
static uint32_t find_last_removed_replica(struct kafka_check *c, const struct partition_model *s)
{
    uint32_t last = 0;
    for (size_t i = 0; i < s->n_in_sync; i++) {
        const struct witness *broker = check_witness(c->check, s->in_sync[i]);
        if (!broker || !broker->removed)
            return 0;
        if (!last || broker->alive || broker->down_at > check_witness(c->check, last)->down_at)
            last = s->in_sync[i];
    }
    return last;
}

void kafka_excuse_removed_replicas(struct kafka_check *c)
{
    static const struct loss removed = {
        {"partition with acknowledged records lost every in-sync replica",
         "partitions with acknowledged records lost every in-sync replica",
         "those brokers had been removed permanently"},
        "every in-sync replica of ",
        "partition"};
    for (uint32_t i = 0; i < c->n_partitions; i++) {
        struct partition_model *s = c->partitions[i];
        uint32_t last = s->n_acked_ranges && !s->isr_removed ? find_last_removed_replica(c, s) : 0;
        s->isr_removed |= last != 0;
        if (last)
            check_excuse_loss(c->check, check_find(c->check, "kafka", "confirmed"),
                              (struct excused_loss){&removed, 1, last});
    }
}

void kafka_excuse_unknown_log_ends(struct kafka_check *c)
{
    static const struct excuse possible = {
        "partition may have lost acknowledged records",
        "partitions may have lost acknowledged records",
        "a power or disk failure or an unclean election preceded the end of the run"};
    kafka_excuse_removed_replicas(c);
    for (uint32_t i = 0; i < c->n_partitions; i++)
        if (c->partitions[i]->pending_loss && !c->partitions[i]->isr_removed)
            finding_excuse(check_find(c->check, "kafka", "confirmed"), &possible, 1);
}

bool kafka_skips_check(struct kafka_check *c, const char *invariant, bool after_loss)
{
    static const struct excuse unchecked = {
        "case was not checked", "cases were not checked",
        "a power or disk failure or an unclean election may have erased records"};
    if (after_loss)
        finding_excuse(check_find(c->check, "kafka", invariant), &unchecked, 1);
    return after_loss;
}
