# run.sh NAME: runs a fuzzer on a fixed number of inputs, starting from its committed corpus, so that
# the result does not depend on the machine's speed. ORRERY_FUZZ_SECONDS runs it for a time instead.
set -eu
name=$1 here=$(dirname "$0") found=${ORRERY_BUILD:?}/fuzz/found
runs=$(awk -v name="$name" '$1 == name { print $2 }' "$here/runs.txt")
limit=-runs=${runs:-20000}
[ -z "${ORRERY_FUZZ_SECONDS-}" ] || limit=-max_total_time=$ORRERY_FUZZ_SECONDS
corpus=("$(mktemp -d)")
trap 'rm -rf "${corpus[0]}"' EXIT
[ ! -d "$here/$name" ] || corpus+=("$here/$name")
mkdir -p "$found"
"$ORRERY_BUILD/sanitize/tests/fuzz_$name" -seed="${ORRERY_FUZZ_SEED:-${ORRERY_SEED:-1}}" "$limit" -rss_limit_mb=1024 \
    -artifact_prefix="$found/$name-" "${corpus[@]}"
