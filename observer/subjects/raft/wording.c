#include "registry/wording.h"

static const struct event_wording events[] = {
    {"ElectionTimeout", "Election timeout", SHOWN_NEGATIVE,
     "{node}'s election timer expired after {waited_ns}[ without a message from the leader, "
     "{leader as node}]"},
    {"Timer", "Election timer", SHOWN_ROUTINE, "{node} set its election timer to {timeout_ns}"},
    {"Candidacy pre", "Pre-vote", 0, "{node} started a pre-vote for term {term}"},
    {"Candidacy transfer", "Election", 0,
     "{node} started an election for term {term} to take over the leadership"},
    {"Candidacy", "Election", 0, "{node} started an election for term {term}"},
    {"Ballot pre granted", "Pre-vote granted", 0,
     "{node} granted {candidate as node} its pre-vote for term {term}"},
    {"Ballot pre", "Pre-vote denied", 0,
     "{node} denied {candidate as node} its pre-vote for term {term}[ because {refusal}]"},
    {"Ballot granted candidate=self", "Vote granted", 0, "{node} voted for itself in term {term}"},
    {"Ballot granted", "Vote granted", 0, "{node} voted for {candidate as node} in term {term}"},
    {"Ballot", "Vote denied", 0,
     "{node} denied {candidate as node} its vote in term {term}[ because {refusal}]"},
    {"Tally pre", "Vote count", 0,
     "{node} has {granted pre-vote/pre-votes}[ and {refused rejection/rejections}] for term "
     "{term}"},
    {"Tally", "Vote count", 0,
     "{node} has {granted vote/votes}[ and {refused rejection/rejections}] in term {term}"},
    {"Elected", "Leader elected", 0,
     "{node} won the election for term {term}[ with votes from {granted as node}]"},
    {"SteppedDown", "Leader stepped down", 0,
     "{node} stepped down as the leader of term {term} because {why}"},
    {"Committed counted", "Commit", 0,
     "{node} committed the log up to index {index}, which a majority has stored"},
    {"Committed", "Commit", 0, "{node} learned that the log is committed up to index {index}"},
    {"Applied", "Apply", 0, "{node} applied the log up to index {index} to its state machine"},
    {"Membership committed", "Configuration", 0,
     "{node} has a committed configuration with voters {members.voters as node}[, outgoing voters "
     "{members.outgoing as node}][, and learners {members.learners as node}]"},
    {"Membership", "Configuration", 0,
     "{node} switched to a configuration with voters {members.voters as node}[, outgoing voters "
     "{members.outgoing as node}][, and learners {members.learners as node}]"},
    {"Compacted from", "Snapshot installed", 0,
     "{node} installed {from as node}'s snapshot of the log up to index {index}"},
    {"Compacted", "Log compaction", 0, "{node} took a snapshot of its log up to index {index}"},
    {"Recovered !term !last_index", "Recovery", 0, "{node} started with an empty log"},
    {"Recovered", "Recovery", 0,
     "{node} recovered term {term}[, its vote for {voted_for as node},] and its log up to index "
     "{last_index}"},
    {"Transfer begun", "Leadership transfer", 0,
     "{node} began to transfer the leadership to {to as node}"},
    {"Transfer", "Leadership transfer", 0,
     "{node} abandoned the leadership transfer to {to as node}"},
    {0},
};

static const struct message_wording messages[] = {
    {"RequestVote pre", "PreVote", CATEGORY_VOTE, 0, " for term {term}"},
    {"RequestVote", "RequestVote", CATEGORY_VOTE, 0, " for term {term}"},
    {"Vote pre granted", "Pre-vote: yes", CATEGORY_VOTE, SHOWN_REPLY, NULL},
    {"Vote pre", "Pre-vote: no", CATEGORY_VOTE, SHOWN_REPLY | SHOWN_NEGATIVE, NULL},
    {"Vote granted", "Vote: yes", CATEGORY_VOTE, SHOWN_REPLY, NULL},
    {"Vote !granted", "Vote: no", CATEGORY_VOTE, SHOWN_REPLY | SHOWN_NEGATIVE, NULL},
    {"Vote", "Vote", CATEGORY_VOTE, SHOWN_REPLY, NULL},
    {"AppendEntries !entries", "Heartbeat", CATEGORY_BEAT, SHOWN_ROUTINE, " (empty AppendEntries)"},
    {"AppendEntries", "AppendEntries", CATEGORY_DATA, 0, " with {entries entry/entries}"},
    {"Appended refused", "AppendEntries rejection", CATEGORY_DATA, SHOWN_REPLY | SHOWN_NEGATIVE,
     NULL},
    {"Appended", "AppendEntries reply", CATEGORY_DATA, SHOWN_REPLY | SHOWN_LIKE_REQUEST,
     " (match index {match})"},
    {"InstallSnapshot", "InstallSnapshot", CATEGORY_DATA, 0, " for index {index}"},
    {"SnapshotReceived", "InstallSnapshot reply", CATEGORY_DATA, SHOWN_REPLY, NULL},
    {"TimeoutNow", "TimeoutNow", CATEGORY_CONTROL, 0, NULL},
    {"Forward", "Forwarded request", CATEGORY_REQUEST, 0, NULL},
    {"ForwardRefused", "Request rejection", CATEGORY_REQUEST, SHOWN_REPLY | SHOWN_NEGATIVE, NULL},
    {"ReadIndex", "ReadIndex", CATEGORY_REQUEST, 0, NULL},
    {"ReadIndexAnswer refused", "ReadIndex rejection", CATEGORY_REQUEST,
     SHOWN_REPLY | SHOWN_NEGATIVE, NULL},
    {"ReadIndexAnswer", "ReadIndex reply", CATEGORY_REQUEST, SHOWN_REPLY, NULL},
    {"LeaderOrder", "Admin request", CATEGORY_CONTROL, 0, NULL},
    {0},
};

static const struct state_wording states[] = {
    {"role", NULL, "follower", NULL, "{node} became a follower"},
    {"role", NULL, "pre-candidate", NULL, "{node} became a pre-candidate"},
    {"role", NULL, "candidate", NULL, "{node} became a candidate"},
    {"role", NULL, "leader", NULL, "{node} became the leader"},
    {"progress", NULL, "probe", NULL,
     "{node} started probing for the last entry that it shares with {of as node}"},
    {"progress", NULL, "replicate", NULL, "{node} started replicating its log to {of as node}"},
    {"progress", NULL, "snapshot", NULL, "{node} started sending a snapshot to {of as node}"},
    {0},
};

static const struct term terms[] = {
    {"Refusal.STALE_TERM", "the candidate's term is out of date"},
    {"Refusal.VOTED", "it had already voted for another node"},
    {"Refusal.LOG_BEHIND", "its own log is more up to date"},
    {"Refusal.LEADER_KNOWN", "it still hears from a leader"},
    {"Resignation.HIGHER_TERM", "it saw a higher term"},
    {"Resignation.NO_QUORUM", "it no longer heard from a majority"},
    {"Resignation.NOT_A_MEMBER", "it is no longer a voter"},
    {0},
};

static const struct command_wording commands[] = {
    {"members NODE... [learners NODE...]", "chooses the voters and the learners"},
    {"transfer NODE", "makes that node the leader"},
    {"snapshot", "compacts this node's log"},
    {"campaign", "starts an election"},
    {"ask COMMAND", "sends this node a Redis command, as in `ask SET x 7`"},
    {"heartbeat", "makes the leader send heartbeats now"},
    {0},
};

const struct wording raft_wording = {
    .events = events, .messages = messages, .states = states, .terms = terms, .commands = commands};
