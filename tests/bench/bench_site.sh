#!/usr/bin/env bash
# The lab on a web site: what a first visit fetches and how soon its walk begins, how fast the simulator is as
# WebAssembly, and every lab walked by the clock in Chromium, with its turns and its memory. The walks take
# ten minutes: ORRERY_BENCH_LABS='raft wal' names fewer, ORRERY_BENCH_SITE some of 'visit speed turns walks'.
set -euo pipefail
if [ -n "${ORRERY_BENCH_QUICK-}" ]; then
    export ORRERY_BENCH_LABS=${ORRERY_BENCH_LABS:-heartbeat} ORRERY_BENCH_SITE=${ORRERY_BENCH_SITE:-visit turns}
fi
# Without fast calls: see pinned_in_tab in scripts/launcher/test.sh.
ORRERY_SEEDS=$(dirname "$ORRERY_BIN")/tests/seeds node --no-warnings --no-turbo-fast-api-calls "$ORRERY_ROOT/tests/bench/site.mjs"
