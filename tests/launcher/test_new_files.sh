# Adding a protocol with its checker, lab and stage must require only new files. This test adds examples/election
# to a copy of the tree, builds it, and runs each part. It reuses the main build's objects for unchanged sources.
set -u
root=${ORRERY_ROOT:?} built=${ORRERY_BIN%/bin}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
said=$scratch/said copy=$scratch/tree
export HOME=$scratch XDG_STATE_HOME=$scratch/state XDG_RUNTIME_DIR=$scratch ORRERY_LABS=$copy/labs

expect_result() { # WHAT CODE PATTERN COMMAND...: checks the exit code and the output.
    local what=$1 code=$2 pattern=$3 status=0
    shift 3
    "$@" >"$said" 2>&1 || status=$?
    if [ "$status" = "$code" ] && grep -qE -- "$pattern" "$said"; then
        echo "ok $what"
    else
        echo "not ok $what (exit $status)"
        tail -n 40 "$said" | sed 's/^/    /'
    fi
}

cat >"$scratch/reuse" <<REUSE
#!/bin/sh
for word in "\$@"; do
    case \$before in -o) out=\$word ;; -c) source=\$word ;; -MF) deps=\$word ;; esac
    before=\$word
done
case \$source in
$copy/build/*) same=$built\${source#$copy/build} ;;
*) same=$root\${source#$copy} ;;
esac
if cmp -s "\$source" "\$same" && [ "$built/\$out" -nt "\$same" ] && cp "$built/\$out" "\$out"; then : >"\$deps"; else exec "\$@"; fi
REUSE
chmod 755 "$scratch/reuse"

builds() {
    cmake -S "$copy" -B "$copy/build" -G Ninja -DCMAKE_BUILD_TYPE=Release -DORRERY_PAGE=OFF \
        -DCMAKE_C_COMPILER_LAUNCHER="$scratch/reuse" && ninja -C "$copy/build" orrery-observer orrery-node
}

# Runs a sandbox until an event matches, calls COMMAND with the run's name, and ends the run.
run_until_event() { # PATTERN COMMAND WORD...
    "$orrery" sandbox election --headless --for 60s "${@:3}" | {
        IFS=: read -r run _
        "$orrery" timeline --run "$run" --follow --from 1 --pattern "$1" | head -n 1 >/dev/null
        "$2" "$run"
        "$orrery" end --run "$run"
        cat
    }
    return "${PIPESTATUS[0]}"
}

mkdir "$copy"
(cd "$root" && cp -r CMakeLists.txt LICENSE cmake proto native node observer labs classes "$copy/")
cp -r "$root"/examples/election/* "$copy/"
orrery=$copy/build/bin/orrery
expect_result "a tree with a new protocol builds" 0 '' builds
expect_result "the protocol is simulated and passes its own checker" 0 ' 0 failed' "$orrery" sim election --seeds 20
expect_result "the checker catches the injected bug" 1 'both won term' "$orrery" sim election --seeds 20 --bug no-majority
crash_leader() {
    "$orrery" sandbox election --sim --seed 1 --headless --pace 10 --for 1s --record "$scratch/calm.orr" &&
        "$orrery" fork "$scratch/calm.orr" --headless --at 2s --for 4s --command 'kill leader' --record "$scratch/crash.orr" &&
        "$orrery" incidents "$scratch/crash.orr"
}
expect_result "the new narrator names the next leader" 0 'n. won the election for term 2' crash_leader
explain_election() {
    local event
    event=$("$orrery" replay "$scratch/crash.orr" --all | awk '/won the election for term 2/ { print $1 }')
    [ -n "$event" ] && "$orrery" why "$event" "$scratch/crash.orr"
}
expect_result "the new rules trace the election to the crash" 0 'killed' explain_election
expect_result "the new lab is listed" 0 'election' "$orrery" labs
expect_result "the new lab passes with real processes" 0 'at most one leader' "$orrery" run election --headless
expect_result "the new lab shows the injected bug" 1 'both won term' "$orrery" run election --headless --sim --seed 1 --bug no-majority

# Captures the messages that a run sends to the page, as a fixture for the stage's unit test.
page=$copy/observer/ui
capture() { # RUN
    "$orrery" pace 0 --run "$1" && node "$page/tests/fixtures/capture.mjs" "$scratch/orrery/$1.sock" "$page/tests/fixtures/election.tells.gz"
}
draws() {
    ln -s "$ORRERY_BUILD/page/node_modules" "$page/" && run_until_event 'receive Heartbeat node=n3' capture --sim &&
        cd "$page" && node scripts/wire.mjs && node_modules/.bin/vitest run tests/election.test.ts
}
expect_result "the page finds and draws the new stage" 0 '1 passed' draws
