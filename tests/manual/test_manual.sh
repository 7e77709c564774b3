#!/usr/bin/env bash
# test_manual.sh [PAGE...]: types every command in README.md and docs/*.md, or in the given pages.
set -u
root=${ORRERY_ROOT:-$(cd "$(dirname "$0")/../.." && pwd)}
exec python3 -B "$root/tests/manual/manual.py" "$root" "${ORRERY_BIN:-$root/build/bin}/orrery" "$@" 2>&1
