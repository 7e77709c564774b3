/* A bank's log. Every change to the balance, the channels or a snapshot is a record, and recovery
 * applies the same records again. A restarted bank therefore continues as if it had been slow. */
#include "protocols/snapshots/state.h"

/* A record's events were emitted when it was written, so recovery does not repeat them. */
void ledger_trace(const struct bank *bank, const ProtobufCMessage *event, struct out *out)
{
    if (bank->started)
        out_trace(out, event);
}

static void withdraw(struct bank *bank, uint32_t to, uint32_t amount, struct out *out)
{
    Snapshots__Sent event = SNAPSHOTS__SENT__INIT;
    event.position = bank->position;
    event.to = bank->members[to];
    event.amount = amount;
    event.balance = bank->balance -= amount;
    event.sequence = channel_enqueue(
        bank, to, (struct item){.kind = SNAPSHOTS__MESSAGE__KIND_TRANSFER, .amount = amount});
    ledger_trace(bank, &event.base, out);
}

static void deposit(struct bank *bank, uint32_t from, const Snapshots__Message *m, struct out *out)
{
    Snapshots__Received event = SNAPSHOTS__RECEIVED__INIT;
    event.position = bank->position;
    event.from = bank->members[from];
    event.sequence = m->sequence;
    event.amount = m->transfer->amount;
    event.balance = bank->balance += event.amount;
    event.arrival = snapshot_handle_transfer(bank, from, event.amount);
    ledger_trace(bank, &event.base, out);
}

static void deliver(struct bank *bank, uint32_t from, const Snapshots__Message *m, struct out *out)
{
    channel_mark_delivered(&bank->channels[from], m->sequence);
    if (m->kind_case == SNAPSHOTS__MESSAGE__KIND_TRANSFER)
        deposit(bank, from, m, out);
    else if (m->kind_case == SNAPSHOTS__MESSAGE__KIND_MARKER)
        snapshot_handle_marker(bank, from, m->marker->snapshot, out);
    else
        snapshot_handle_report(bank, from, m->report->balance, m->report->in_flight, out);
}

static void apply(struct bank *bank, uint8_t type, const Snapshots__Record *r, struct out *out)
{
    if (type == RECORD_OPENING)
        bank->balance = bank->opening = r->opening;
    else if (type == RECORD_PAYMENT)
        withdraw(bank, r->peer, r->message->transfer->amount, out);
    else if (type == RECORD_INITIATION)
        snapshot_initiate(bank, out);
    else
        deliver(bank, r->peer, r->message, out);
    out->view_changed = bank->started;
}

void ledger_append(struct bank *bank, uint8_t type, uint32_t peer, const Snapshots__Message *m,
                   struct out *out)
{
    Snapshots__Record record = SNAPSHOTS__RECORD__INIT;
    record.peer = peer;
    record.message = (Snapshots__Message *)(uintptr_t)m;
    record.opening = type == RECORD_OPENING ? bank->settings->balance : 0;
    bank->position = out_append(out, 0, type, out_pack(out, &record.base));
    apply(bank, type, &record, out);
}

static bool is_well_formed(uint8_t type, const Snapshots__Record *r)
{
    const Snapshots__Message__KindCase kind =
        r->message ? r->message->kind_case : SNAPSHOTS__MESSAGE__KIND__NOT_SET;
    if (type == RECORD_PAYMENT)
        return kind == SNAPSHOTS__MESSAGE__KIND_TRANSFER;
    if (type == RECORD_DELIVERY)
        return kind == SNAPSHOTS__MESSAGE__KIND_TRANSFER ||
               kind == SNAPSHOTS__MESSAGE__KIND_MARKER || kind == SNAPSHOTS__MESSAGE__KIND_REPORT;
    return type == RECORD_OPENING || type == RECORD_INITIATION;
}

void ledger_recover(struct bank *bank, const struct input *in, struct out *out)
{
    const Snapshots__Record *record =
        (Snapshots__Record *)out_unpack(out, &snapshots__record__descriptor, in->record.body);
    const bool usable = record && is_well_formed(in->record.type, record) && is_bank(bank);
    bank->position = in->record.at;
    if (usable && record->peer < bank->n_banks)
        apply(bank, in->record.type, record, out);
    else
        out_skip_record(out, bank->id, in->record.body);
}

/* The opening balance is logged, so that changing the setting later cannot create money. */
void ledger_open(struct bank *bank, struct out *out)
{
    Snapshots__Opened event = SNAPSHOTS__OPENED__INIT;
    event.position = bank->position;
    if (bank->position == LSN_NONE)
        ledger_append(bank, RECORD_OPENING, bank->self, NULL, out);
    event.balance = bank->balance;
    event.opening = bank->opening;
    event.snapshot = bank->snapshot.number;
    event.initiator = bank->members[INITIATOR];
    out_trace(out, &event.base);
}
