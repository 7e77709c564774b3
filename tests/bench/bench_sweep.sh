#!/usr/bin/env bash
# The time that a sweep needs for 600 runs of 30 gossip nodes, each 60 s long.
set -euo pipefail
seeds=100
[ -z "${ORRERY_BENCH_QUICK:-}" ] || seeds=10
began=$(date +%s%3N)
"$ORRERY_BIN/orrery" sweep gossip --nodes 30 --script "$ORRERY_ROOT/examples/flaky.txt" \
    --vary suspicion=1,3,5 --vary pause=600ms,800ms --seeds "$seeds" >/dev/null
seconds=$((($(date +%s%3N) - began) / (10 * seeds)))
met=false
[ "$seconds" -gt 60 ] || met=true
echo "{\"what\": \"a sweep of 600 runs\", \"value\": $seconds, \"unit\": \"s\", \"aim\": \"<= 60\", \"met\": $met}"
