#!/usr/bin/env bash
# The time from the command until a lab's first scene is on the screen, with real processes.
# ORRERY_BENCH_BIN selects another folder of programs, such as the bin of an unpacked tarball.
set -euo pipefail
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
export XDG_RUNTIME_DIR=$folder XDG_STATE_HOME=$folder ORRERY_BIN=${ORRERY_BENCH_BIN:-$ORRERY_BIN}
node "$ORRERY_ROOT/tests/bench/ui_start.mjs"
