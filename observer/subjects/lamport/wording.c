#include "registry/wording.h"

static const struct event_wording events[] = {
    {"Happened what=SEND", "Send event", 0,
     "{node} sent \"{word}\" to {to as node} at Lamport time {number}"},
    {"Happened what=RECEIVE", "Receive event", 0,
     "{node} received \"{word}\" with timestamp {heard} from {from as node} and advanced its clock "
     "from {own} to {number}"},
    {"Happened what=CALL", "External event", 0,
     "{node} learned of \"{word}\" from {from as node} outside the system, at Lamport time "
     "{number}"},
    {"Happened what=DELIVER", "Post delivered", 0,
     "{node} delivered the post \"{word}\" at Lamport time {number}"},
    {"Happened", "Local event", 0,
     "{node} recorded the local event \"{word}\" at Lamport time {number}"},
    {"Queue", "Lock queue", 0,
     "{node} now has {queue request/requests} in its lock queue[ and is waiting to hear from "
     "{lacks as node}]"},
    {"Asked", "Lock requested", 0, "{node} requested the lock with timestamp {number}"},
    {"Entered", "Lock acquired", 0, "{node} acquired the lock[ after waiting {waited_ns}]"},
    {"Left", "Lock released", 0, "{node} released the lock"},
    {"TooFarAhead", "Timestamp ignored", 0,
     "{node} ignored a hybrid timestamp from {from as node} that was {ahead_ns} ahead of its wall "
     "clock"},
    {0},
};

static const struct message_wording messages[] = {
    {"Word", "Message", CATEGORY_DATA, 0, " \"{word}\""},
    {"Order", "Book order", CATEGORY_DATA, 0, " \"{word}\""},
    {"Request", "Lock request", CATEGORY_VOTE, 0, " with timestamp {asks}"},
    {"Answer", "Lock reply", CATEGORY_VOTE, SHOWN_REPLY, NULL},
    {"Release", "Lock release", CATEGORY_CONTROL, 0, NULL},
    {"Post", "Post", CATEGORY_DATA, 0, " \"{text}\""},
    {"Sequence", "Sequence number", CATEGORY_CONTROL, 0,
     " {position} for post {number} of {sender as node}"},
    {0},
};

static const struct term terms[] = {
    {"it is inside", "it already holds the lock"},
    {"it is not inside", "it does not hold the lock"},
    {"it has asked, and waits", "it is already waiting for the lock"},
    {"note takes one word, for example: note price",
     "note takes one word of at most 32 bytes, for example: note price"},
    {"send takes the receivers and a word, for example: send n2 hello",
     "send takes the receivers and a word of at most 32 bytes, for example: send n2 hello"},
    {"call takes the calling node and a word, for example: call n1 price",
     "call takes the calling node and a word of at most 32 bytes, for example: call n1 price"},
    {0},
};

static const struct command_wording commands[] = {
    {"order [after MS]", "places an order for a book"},
    {"note [WORD] [after MS]", "records a local event"},
    {"send NODES [WORD] [after MS]", "sends a message"},
    {"call NODE [WORD] [after MS]",
     "records a call from that node, which travels outside the system"},
    {"request [after MS]", "requests the lock"},
    {"release [after MS]", "releases the lock"},
    {"broadcast [TEXT] [after MS]", "broadcasts a post of at most 32 bytes"},
    {0},
};

const struct wording lamport_wording = {
    .events = events, .messages = messages, .terms = terms, .commands = commands};
