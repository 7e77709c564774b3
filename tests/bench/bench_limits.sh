# Speed limits of scenarios that the tests set up (see tests/unit/speed.h). Fails if one is not met.
set -euo pipefail
cd "${ORRERY_ROOT:?}/tests"
lines=$(
    grep -l report_speed {unit,cluster}/test_*.c | while read -r source; do
        program=${source%.c}
        "${ORRERY_BUILD:?}/tests/${program/\//_}" 2>&1 </dev/null | grep '^{"what"' || exit
    done
)
echo "$lines"
# This figure compares group commit with the speed of the real disk.
"${ORRERY_BIN:?}/orrery" figure wal >&2
[[ $lines != *'"met": false'* ]]
