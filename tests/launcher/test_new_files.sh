# Adding a protocol with its checker, lab and stage must require only new files. This test adds the files in tide/ to
# a copy of the tree, builds it, and runs each part. It reuses the main build's objects for unchanged sources.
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

# Runs a tide sandbox until an event matches, calls COMMAND with the run's name, and ends the run.
run_until_event() { # PATTERN COMMAND WORD...
    "$orrery" sandbox tide --headless --for 60s "${@:3}" | {
        IFS=: read -r run _
        "$orrery" timeline --run "$run" --follow --from 1 --pattern "$1" | head -n 1 >/dev/null
        "$2" "$run"
        "$orrery" end --run "$run"
        cat
    }
    return "${PIPESTATUS[0]}"
}

mkdir "$copy"
(cd "$root" && cp -r CMakeLists.txt LICENSE cmake proto node observer labs "$copy/")
cp -r "$root"/tests/launcher/tide/* "$copy/"
orrery=$copy/build/bin/orrery
expect_result "a tree with a new protocol builds" 0 '' builds
expect_result "the protocol is simulated and passes its own checker" 0 ' 0 failed' "$orrery" sim tide --seeds 5
expect_result "the checker sees the client nodes' events" 0 'tide heard: passed' "$orrery" sim tide --seed 1 --verbose
expect_result "the checker catches the injected bug" 1 'tide.rising' "$orrery" sim tide --seeds 5 --flaw ebb
asked() { run_until_event 'swimmer.Heard height>0' true --record "$scratch/asked.orr" && "$orrery" replay "$scratch/asked.orr" --all; }
expect_result "the client nodes also run as real processes" 0 'read a height of [1-9]' asked
narrated() {
    "$orrery" sandbox tide --sim --headless --for 300ms --record "$scratch/calm.orr" &&
        "$orrery" fork "$scratch/calm.orr" --headless --at 250ms --for 1s --command 'restart n2' --record "$scratch/restart.orr" &&
        "$orrery" incidents "$scratch/restart.orr"
}
expect_result "the new narrator describes a restart" 0 'n2 began to rise from zero' narrated
expect_result "the new lab is listed" 0 'tide' "$orrery" labs
expect_result "the new lab passes with real processes" 0 'No height ever falls' "$orrery" run tide --headless

# Captures the messages that a run sends to the page, as a fixture for the stage's unit test.
page=$copy/observer/ui
capture() { # RUN
    "$orrery" pace 0 --run "$1" && node "$page/tests/fixtures/capture.mjs" "$scratch/orrery/$1.sock" "$page/tests/fixtures/tide.tells.gz"
}
draws() {
    ln -s "$ORRERY_BUILD/page/node_modules" "$page/" && run_until_event 'tide.Risen node=n3 height>=5' capture --sim &&
        cd "$page" && node scripts/wire.mjs && node_modules/.bin/vitest run tests/tide.test.ts
}
expect_result "the page finds and draws the new stage" 0 '1 passed' draws
