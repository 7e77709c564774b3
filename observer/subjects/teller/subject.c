#include "registry/subject.h"
#include "timeline/why/reason.h"

static const struct reason reasons[] = {
    {.of = "teller.Ends outcome=UNKNOWN",
     .failure = "",
     .because = "teller.Begins node=$node number=$number",
     .mark = "gave up",
     .say = "{node} gave up on its transaction",
     .detail = "it does not know whether the transaction committed"},
    {0},
};

static const struct setting_alias aliases[] = {
    {"timeout_ms", "patience_ms"},
    {"read_percent", "looks"},
    {"max_amount", "most"},
    {0},
};

extern const struct wording teller_wording;

const struct subject subject_teller = {
    .name = "teller",
    .title = "Bank Client",
    .wording = &teller_wording,
    .role = "client",
    .reasons = reasons,
    .aliases = aliases,
};
