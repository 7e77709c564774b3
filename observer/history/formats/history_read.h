/* Histories that others wrote, as files: recognised by what is in them.
 *
 *  - EDN, as Jepsen, Maelstrom, Knossos and Porcupine's tests have it: maps or vectors of four, a
 *    line each or all in one vector or list:
 *        {:process 0, :type :invoke, :f :write, :value 3}
 *        [0 :invoke :write 3]
 *    with :f read, write, cas (of one register, or of several: then values are [key value]), get,
 *    put, set, append, del, incr, exists, length (of :key), enqueue, dequeue, drain, acquire,
 *    release, and txn (several at one point: :value [[:set "k" "v"] [:get "k" nil]]).
 *  - Transactions, as Elle has them, under whatever :f:
 *        {:process 0, :type :ok, :value [[:r 1 [5 6]] [:append 1 7]]}
 *    of lists, or [:w 1 7] of registers; there a read of nil found what nobody had written yet.
 *  - Jepsen's bank: :transfer of {:from 0, :to 1, :amount 5}, and :read of {0 95, 1 105}.
 *  - Kafka's, as Jepsen and Maelstrom have it: :send of [[:send "k" 5]], told as [:send "k" [0 5]]
 *    with its offset; :poll of [[:poll]], told as [:poll {"k" [[0 5] [1 6]]}]; :txn of both; and
 *    :assign, :subscribe and :crash, between which a reader's place is its own.
 *  - Jepsen's logs of all years and its history.txt: "0 :invoke :write 3", with tabs, whatever
 *    stands before it and on the lines between.
 *
 * Transactions may be wrapped in an independent key, [7 [[:w 1 2]]], and keys may be vectors. A
 * file that ends in mid-operation is read up to there, and history.cut says so.
 *
 * As in Knossos, what :fail says did not happen, a read of nil tells nothing, and 1 and "1" are two
 * values; where the words are Redis' (get, set ...) nil is nothing and all values are strings.
 *
 * Bytes from outside: everything is bounded, and a fault is named with its line. */
#ifndef ORRERY_HISTORY_HISTORY_READ_H
#define ORRERY_HISTORY_HISTORY_READ_H

#include "history/history.h"

enum history_model {
    MODEL_UNKNOWN, /* The operations say which. */
    MODEL_REGISTER,
    MODEL_CAS,
    MODEL_KV,
    MODEL_QUEUE,           /* First in, first out. */
    MODEL_UNORDERED_QUEUE, /* Only if it is asked for. */
    MODEL_MUTEX,
    MODEL_LIST_APPEND, /* Transactions, as Elle reads them. */
    MODEL_RW_REGISTER,
    MODEL_BANK,
    MODEL_LOG, /* Records sent to partitions, and polled. */
};

enum { HISTORY_FILE_MAX = 1 << 30, HISTORY_OPERATIONS_MAX = 1 << 22 };

const char *history_model_name(enum history_model m); /* "register" */
bool history_model_parse(const char *text, enum history_model *m);
bool history_model_has(enum history_model m, enum history_model less); /* All of its operations. */

/* `h` is made by history_init(), and freed by the caller in any case. `model`: the one that is
 * expected, then the one that it is. False and a sentence. */
bool history_read(struct history *h, struct bytes file, enum history_model *model, char *why,
                  size_t why_size);
/* The other reading of a file whose history `has_two_orders`. Returns false if the entries form no
 * history in the order of their times. */
bool history_read_by_times(struct history *h, struct bytes file, enum history_model model);

/* Sets the initial value of every register, given in EDN or as "unknown". Other models always start
 * empty. False if `value` is not one number, string, keyword or nil. */
bool history_set_initial_value(struct history *h, const char *value);

/* First line of a history whose values above 64 bytes were told shortened (history.proto). */
#define HISTORY_SHORTENED "; values above 64 bytes: 40 of them, ~, and a hash of the whole\n"

/* As maps, one a line, in the order of events: what history_read() reads. What one client asked at
 * once is told as of several processes, as Jepsen has it. Returns how many operations. */
uint32_t history_write(const struct history *h, struct buf *into);
/* A run's history as one of registers, which other checkers know: only :read, :write and :cas, of
 * [key value] where there are several. `into` is made by history_init(). What is there can not be
 * told of keys that end by themselves, or were changed in an unknown way: so many are left out, and
 * named in `missing`, as a comment of such a file. */
uint32_t history_convert_to_registers(struct history *h, struct history *into, struct buf *missing);

#endif
