/* The bugs that old editions keep, so that their recordings and share links still replay exactly.
 * See EDITION in core.h. A guard names the bug, and the code around it is the correct protocol:
 *
 *     if (replays_bug(node->edition, BUG_NAME))
 *         return;
 *
 * Include this header only from the .c files that contain a guard. Most guards for editions up to
 * 5 compare the number directly. */
#ifndef ORRERY_CORE_OLD_BUGS_H
#define ORRERY_CORE_OLD_BUGS_H

#include <stdbool.h>
#include <stdint.h>

/* Each value is the edition that fixed the bug. */
enum old_bug {
    /* raft: A new cluster waited for an election timeout before its first election. */
    BUG_DELAYS_FIRST_ELECTION = 1,
    /* raft: A server stopped campaigning before its own removal had committed. */
    BUG_REMOVED_SERVER_STOPS_CAMPAIGNING = 5,
    /* raft: A snapshot did not replace the uncommitted configurations that it covered. */
    BUG_KEEPS_COVERED_CONFIGURATIONS = 5,
    /* raft: A server that had missed its own removal could depose every leader. */
    BUG_OUTSIDER_DEPOSES_LEADER = 5,
    /* cap: Every pending request counted as a new key, and only 256 requests could be pending. */
    BUG_REFUSES_PIPELINES = 6,
    /* A store without transactions ran the commands between MULTI and EXEC, and refused EXEC. */
    BUG_RUNS_REFUSED_TRANSACTION = 6,
    /* hashing: The old owners deleted keys whose receiver had been removed during a migration. */
    BUG_DELETES_LAST_COPY = 6,
    /* tokenization: A sum of word vectors did not report how close it stayed to its own terms. */
    BUG_OMITS_NEAREST_TERM = 6,
    /* kafka: Only live brokers got replicas, so a topic was rejected or had too few of them. */
    BUG_PLACES_ON_LIVE_BROKERS_ONLY = 6,
    /* kafka: The topics a.b and a_b could both exist. */
    BUG_ALLOWS_COLLIDING_TOPICS = 6,
    /* kafka: A min.insync.replicas above the replication factor blocked the topic. */
    BUG_UNREACHABLE_MIN_ISR = 6,
    /* kafka: The log cleaner started when the dirty ratio merely equaled its minimum. */
    BUG_CLEANS_AT_EQUAL_RATIO = 6,
    /* kafka: A distant broker could lose every race to append to the metadata log. */
    BUG_METADATA_PROPOSAL_STARVES = 6,
    /* kafka: Brokers filled the metadata log with records that they knew to be obsolete. */
    BUG_APPENDS_OBSOLETE_PROPOSALS = 6,
    /* kafka: A client tried a dead broker again before one request timeout had passed. */
    BUG_RETRIES_DEAD_BROKER_EARLY = 6,
    /* kafka: The event for a retained tombstone did not say when the tombstone expires. */
    BUG_OMITS_TOMBSTONE_EXPIRY = 6,
    /* Any protocol: An added node ignored the settings that had been changed on all nodes. */
    BUG_ADDED_NODE_IGNORES_SETTINGS = 6,
    /* quorum: A node kept reporting its old replica set after the settings had changed. */
    BUG_STALE_REPLICA_VIEW = 6,
    /* kafka, worker: No event reported the end of the commands `fetch` and `step`. */
    BUG_LACKS_STEP_EVENTS = 6,
    /* cap: The command `sync` did not repeat the query of a waiting request. */
    BUG_SYNC_SKIPS_QUERIES = 7,
    /* distilbert: "___" was three blanks, and "user_name" contained one. */
    BUG_EVERY_UNDERSCORE_IS_BLANK = 7,
    /* kafka: A broker that returned from a partition could fence a healthy one. */
    BUG_FENCES_AFTER_OWN_ISOLATION = 8,
    /* raft: A leader that could not commit a write answered that no leader was found. */
    BUG_LEADER_FINDS_NO_LEADER = 8,
    /* cap: Two replicas could answer each other's stale values in an endless loop. */
    BUG_ANSWERS_EVERY_STALE_VALUE = 9,
    /* Any protocol: A stream could deliver a message twice, or on a later connection. */
    BUG_STREAM_DELIVERS_DUPLICATES = 9,
    /* Any protocol: `--only` could mistake a client's request for a message of some type. */
    BUG_MISREADS_REQUEST_TYPE = 9,
    /* The simulator: A repair did not release the messages that `link --only` had delayed. */
    BUG_KEEPS_TYPED_DELAYS = 9,
    /* The simulator: `link NODE all --only` did not cover a node that was added later. */
    BUG_ADDED_NODE_ESCAPES_TYPED_FAULT = 9,
    /* The simulator: `disk --corrupt` chose a record at every start, and could hit the next one. */
    BUG_CORRUPTS_AT_EVERY_START = 9,
    /* The simulator: After `hold --off`, a datagram ignored its link's faults, even a partition. */
    BUG_HELD_DATAGRAM_ESCAPES_FAULTS = 9,
    /* lamport: A full hold-back queue dropped even a post that could be delivered at once. */
    BUG_DROPS_DELIVERABLE_POST = 10,
    /* isolation: A schedule such as "r1(x)w2(x)" or "T1:R(A)" was refused. */
    BUG_REFUSES_TEXTBOOK_NOTATIONS = 11,
    /* The simulator: Outside assignments, a power failure kept a program's unsynced files. */
    BUG_KEEPS_UNSYNCED_FILES = 11,
    /* gossip: A confirmation moved a suspicion's deadline into the past, which delayed probes. */
    BUG_CONFIRMATION_LOOKS_LIKE_PAUSE = 11,
    /* cap: With wait-for-all, a stored write that timed out was reported to have had no effect. */
    BUG_DENIES_STORED_WRITE = 11,
    /* Editable runs: A challenge was solved even if the fault that it names made no difference. */
    BUG_CREDITS_NEEDLESS_FAULT = 12,
    /* quorum: A context whose checksum left out the key was accepted for every key. */
    BUG_ACCEPTS_KEYLESS_CONTEXT = 12,
    /* mit-raft: A voter that already knew the term was staged only together with a crash. */
    BUG_INFORMED_VOTER_ALWAYS_CRASHES = 12,
};

static inline bool replays_bug(uint32_t edition, enum old_bug bug)
{
    return edition < (uint32_t)bug;
}

#endif
