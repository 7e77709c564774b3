/* Kafka's requests in words, and its answers as text that a test can compare. */
#ifndef ORRERY_SCRIPT_KAFKA_WORDS_H
#define ORRERY_SCRIPT_KAFKA_WORDS_H

#include "base/arena.h"

/*   create TOPIC PARTITIONS REPLICAS [NAME=VALUE]...
 *   grow TOPIC PARTITIONS
 *   elect [TOPIC/PARTITION]                    the preferred leader of one partition, or of all
 *   alter TOPIC [NAME=VALUE]...
 *   delete TOPIC
 *   produce TOPIC/PARTITION ACKS VALUE...      one batch
 *   fetch TOPIC/PARTITION OFFSET
 *   metadata [TOPIC]...                        one that is not there is made
 *   offset TOPIC/PARTITION TIME [VERSION]      ListOffsets; -1 is the end, -2 the start
 *   epoch-end TOPIC/PARTITION EPOCH            OffsetForLeaderEpoch
 *   delete-records TOPIC/PARTITION OFFSET
 *   txn-init ID
 *   txn-add ID PRODUCER EPOCH TOPIC/PARTITION
 *   txn-produce ID PRODUCER EPOCH TOPIC/PARTITION SEQUENCE VALUE...
 *   txn-end ID PRODUCER EPOCH commit|abort
 * In the arena; a base of NULL, and a sentence, when it makes no sense. */
struct bytes kafka_words(const char *const *words, size_t n, struct arena *a, char *why,
                         size_t why_size);

/* Such a request's answer: "produce orders/0: at 4". */
void kafka_say(struct bytes answer, struct buf *into);

#endif
