#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Begins", "Transaction started", 0, "{node} started a transaction[ with {commands}]"},
    {"Ends outcome=UNKNOWN", "Outcome unknown", SHOWN_NEGATIVE,
     "{node} gave up after {took_ns} and does not know whether its transaction committed"},
    {"Ends outcome=COMMITTED", "Commit", 0,
     "{node} learned after {took_ns} that its transaction had committed"},
    {"Ends", "Abort", 0, "{node} counted its transaction as aborted after {took_ns}"},
    {0},
};

static const struct term terms[] = {
    {"it has a transaction under way", "its previous transaction is still in progress"},
    {"there is nobody to ask", "the cluster has no server; start a twopc sandbox instead"},
    {0},
};

static const struct command_wording commands[] = {
    {"pay PAYER PAYEE=AMOUNT...", "transfers money in one transaction, as in `pay a b=20 c=10`"},
    {"ask NODE COMMAND", "sends a Redis command to that node"},
    {0},
};

const struct wording teller_wording = {.events = events, .terms = terms, .commands = commands};
