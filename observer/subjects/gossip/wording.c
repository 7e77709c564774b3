#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Told", "Update published", 0, "{node} published the update \"{text}\""},
    {"Heard", "Update received", 0,
     "{node} learned {origin as node}'s update {number} from {from as node}[ after {hops "
     "hop/hops}]"},
    {"Belief why=UNANSWERED", "Membership change", SHOWN_NEGATIVE,
     "{node} marked {about as node} as {rank} because its probe got no response"},
    {"Belief why=EXPIRED", "Membership change", SHOWN_NEGATIVE,
     "{node} declared {about as node} dead because the suspicion was not refuted[ within "
     "{limit_ns}]"},
    {"Belief why=ORDERED", "Membership change", 0,
     "{node} marked {about as node} as {rank} at your request"},
    {"Belief why=ITSELF", "Membership change", 0,
     "{node} heard directly from {about as node} and marked it as {rank} (incarnation "
     "{incarnation})"},
    {"Belief", "Membership change", 0,
     "{node} marked {about as node} as {rank} (incarnation {incarnation})[, as reported by {from "
     "as node}]"},
    {"Confirmed", "Suspicion confirmed", 0,
     "{node} learned that {accusers node suspects/nodes suspect} {about as node}, so the suspicion "
     "timeout is now {limit_ns}"},
    {"Said cause=REFUTED", "Refutation", 0,
     "{node} refuted the claim that it was {against.rank} by announcing incarnation {incarnation}"},
    {"Said cause=OUTBID", "Announcement", 0,
     "{node} announced generation {generation}, incarnation {incarnation}, to override the record "
     "that its peers had of it"},
    {"Said cause=GONE", "Announcement", 0, "{node} announced that it is leaving the cluster"},
    {"Said cause=BACK", "Announcement", 0, "{node} announced that it is rejoining the cluster"},
    {"Said cause=NAMED", "Announcement", 0, "{node} announced its new name, \"{name}\""},
    {"Said", "Announcement", 0, "{node} announced that it has started (generation {generation})"},
    {"Unanswered", "Probe failed", SHOWN_NEGATIVE,
     "{node} got no response from {about as node} within {waited_ns}[, either directly or through "
     "{helpers as node}]"},
    {"Health level", "Local health", 0,
     "{node} changed its local health score to {level}, so it probes more slowly than a healthy "
     "node"},
    {"Health", "Local health", 0,
     "{node} considers itself healthy again and probes at the normal rate"},
    {"Conflict", "Name conflict", 0,
     "{node} found that {about as node} and {other as node} both use the name \"{name}\""},
    {"Compared", "Anti-entropy", 0,
     "{node} exchanged its full state with {with as node} and learned {learnt new item/new items}"},
    {0},
};

static const struct message_wording messages[] = {
    {"Call !news", "Gossip", CATEGORY_DATA, SHOWN_ROUTINE, NULL},
    {"Call", "Gossip", CATEGORY_DATA, 0, "[ with {news update/updates}]"},
    {"Answer !news", "Gossip reply", CATEGORY_DATA, SHOWN_REPLY | SHOWN_ROUTINE, NULL},
    {"Answer", "Gossip reply", CATEGORY_DATA, SHOWN_REPLY, "[ with {news update/updates}]"},
    {"Ping", "Ping", CATEGORY_BEAT, SHOWN_ROUTINE, " {number}"},
    {"Ack about", "Indirect ack", CATEGORY_REQUEST, SHOWN_REPLY, " for {about as node}"},
    {"Ack", "Ack", CATEGORY_BEAT, SHOWN_REPLY | SHOWN_ROUTINE, " {number}"},
    {"PingRequest", "Ping-req", CATEGORY_REQUEST, 0, " for {about as node}"},
    {"Nack", "Nack", CATEGORY_REQUEST, SHOWN_REPLY | SHOWN_NEGATIVE, " for {about as node}"},
    {"Exchange answer", "State sync reply", CATEGORY_DATA, SHOWN_REPLY, NULL},
    {"Exchange", "State sync", CATEGORY_DATA, 0, NULL},
    {"Statement", "Status notice", CATEGORY_CONTROL, 0, " ({about as node} is {rank})"},
    {0},
};

static const struct state_wording states[] = {
    {"member", NULL, "alive", NULL, "{node} now considers {of as node} alive"},
    {"member", NULL, "suspected", NULL, "{node} now suspects {of as node}"},
    {"member", NULL, "dead", NULL, "{node} now considers {of as node} dead"},
    {"member", NULL, "left", NULL, "{node} recorded that {of as node} has left the cluster"},
    {"member", NULL, "forgotten", NULL, "{node} removed {of as node} from its membership list"},
    {"member", NULL, "unknown", NULL, "{node} no longer knows the status of {of as node}"},
    {0},
};

static const struct term terms[] = {
    {"Rank.LEFT", "departed"},
    {"Rank.FORGOTTEN", "removed"},
    {0},
};

static const struct command_wording commands[] = {
    {"tell TEXT", "starts a rumor"},
    {"leave", "leaves the cluster"},
    {"join", "joins the cluster again"},
    {"name WORD", "gives this member a name of at most 8 bytes"},
    {"forget NODE [SECONDS]", "forgets a member for that long, as in `forget n6 60s`"},
    {"round [NODE]", "runs one round of gossip, optionally with that node"},
    {"exchange", "exchanges the full state with another member"},
    {0},
};

const struct wording gossip_wording = {
    .events = events, .messages = messages, .states = states, .terms = terms, .commands = commands};
