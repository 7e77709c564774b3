#!/usr/bin/env bash
# Kafka's brokers beside what this machine can do: the same bytes through a socket into a file, in the same run;
# for three brokers on through two more sockets into two more files.
# Records of 100 bytes and of 1 KB, one broker and three, and each way of acknowledging; what is read again; and
# how long one record alone takes. By kcat, and by a client that costs little itself: on few cores kcat is the narrowest
# place. Prints a line of JSON each.
set -eu

load=${ORRERY_BIN:?}/../tests/kafka_load
quick=${ORRERY_BENCH_QUICK-}
clusters=(1 3)
if [ -n "$quick" ]; then
    clusters=(3)
    : "${ORRERY_BENCH_SECONDS:=1}"
fi
seconds=${ORRERY_BENCH_SECONDS:-3}
folder=$(mktemp -d "$(cd "$ORRERY_BIN/.." && pwd)/bench-kafka-XXXXXX")
export XDG_RUNTIME_DIR=$folder/run XDG_STATE_HOME=$folder/state
mkdir -m 700 "$XDG_RUNTIME_DIR"
cluster=
finish() {
    [ -z "$cluster" ] || { kill -INT "$cluster" 2>/dev/null || true; wait "$cluster" || true; }
    cluster=
}
trap 'finish; rm -rf "$folder"' EXIT

begin() { # BROKERS: they have the topic that is measured, and nobody else asks them; $port is that of the first.
    local said
    rm -f "$folder/said"
    mkfifo "$folder/said"
    "$ORRERY_BIN/orrery" sandbox kafka --nodes "$1" --headless --level summary --set num_partitions=1 \
        --set producer.by_itself=false --set segment_bytes=67108864 >"$folder/said" 2>"$folder/err" </dev/null &
    cluster=$!
    exec 8<"$folder/said"
    while IFS= read -r -t 60 said <&8; do
        port=$(sed -n 's/.*kcat -b [^ ]*:\([0-9][0-9]*\).*/\1/p' <<<"$said")
        [ -z "$port" ] || break
    done
    for _ in $(seq 1000); do # Until all are there: each is to have a copy.
        [ "$("$load" brokers "$port" 1 1 1)" != "$1" ] || return 0
    done
    cat "$folder/err" >&2
    exit 1
}

say() { # WHAT VALUE UNIT [LIMIT LEAST]: beside the limit it should be LEAST of it.
    printf '{"what": "%s", "value": %s, "unit": "%s"}\n' "$1" "$2" "$3"
    [ $# -lt 5 ] || awk -v what="$1" -v value="$2" -v limit="$4" -v least="$5" 'BEGIN {
        printf "{\"what\": \"%s, beside the limit\", \"value\": %.3f, \"unit\": \"x\", \"aim\": \">= %s\", \"met\": %s}\n",
            what, value / limit, least, (value >= least * limit ? "true" : "false") }'
}

aim() { # WHAT VALUE UNIT >=|<= AIM, all whole numbers
    local met=false holds="$2 $4 $5"
    if ((holds)); then met=true; fi
    printf '{"what": "%s", "value": %s, "unit": "%s", "aim": "%s %s", "met": %s}\n' "$1" "$2" "$3" "$4" "$5" "$met"
}

measure() { # WHAT TO SIZE ACKS: what others wrote is on the disk by then, or the kernel would make this one wait for it.
    sync -f "$folder"
    "$load" "$@" "$seconds"
    rm -f "$folder"/copy*
}

by_kcat() { # WORD...: records a second, of those in $folder/lines; its start and its end count.
    local began
    sync -f "$folder"
    began=$(date +%s%N)
    kcat -b "127.0.0.1:$port" -t lines "$@" >/dev/null
    echo $((lines * 1000000000 / ($(date +%s%N) - began)))
}

with_kcat() { # BROKERS SIZE
    local acks value
    lines=$((seconds * 100000000 / $2))
    awk -v n="$lines" -v size="$2" 'BEGIN { line = sprintf("%0" size "d", 0); while (n--) print line }' >"$folder/lines"
    kcat -b "127.0.0.1:$port" -t lines -L >/dev/null # It is made.
    for acks in 1 all 0; do
        value=$(by_kcat -P -l -X "acks=$acks" -X linger.ms=5 -X queue.buffering.max.messages=1000000 "$folder/lines")
        if [ "$1 $2 $acks" = "1 100 1" ]; then
            aim "kcat, acks=1, 1 broker(s), 100 bytes" "$value" records/s '>=' 1000000
        else
            say "kcat, acks=$acks, $1 broker(s), $2 bytes" "$value" records/s
        fi
    done
    say "kcat reads, $1 broker(s), $2 bytes" "$(by_kcat -C -q -c "$lines" -X queued.min.messages=10000000 -X queued.max.messages.kbytes=1000000)" records/s
    rm "$folder/lines"
}

for brokers in "${clusters[@]}"; do
    target=0.7
    [ "$brokers" = 1 ] || target=0.75
    for size in 100 1000; do
        begin "$brokers" # Anew, so that what is read again has this size.
        limit=$(measure copy "$folder/copy" "$size" "$brokers")
        say "$brokers socket(s) and file(s), $size bytes" "$limit" records/s
        say "acks=1, $brokers broker(s), $size bytes" "$(measure produce "$port" "$size" 1)" records/s "$limit" "$target"
        say "acks=all, $brokers broker(s), $size bytes" "$(measure produce "$port" "$size" -1)" records/s
        [ "$brokers" = 1 ] || limit=$(measure copy "$folder/copy" "$size" 1)
        say "read again, $brokers broker(s), $size bytes" "$(measure fetch "$port" "$size" 1)" records/s "$limit" 0.8
        say "acks=0, $brokers broker(s), $size bytes" "$(measure produce "$port" "$size" 0)" records/s
        finish
        [ -z "$quick" ] || continue
        begin "$brokers"
        with_kcat "$brokers" "$size"
        finish
    done
    begin "$brokers"
    trip=$(measure ping "$port" 100 1)
    trips=$((brokers > 1 ? 2 : 1)) # To the leader, and from there to those who copy.
    say "one round trip, 99 %" "$trip" us
    aim "one record with acks=all, $brokers broker(s), 99 %" "$(measure one "$port" 100 -1)" us '<=' $((3 * trips * trip))
    finish
done
