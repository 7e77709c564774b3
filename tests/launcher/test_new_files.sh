# A protocol, what the observer knows of it, its lab and its stage are new files only: those in tide/ are laid
# over a copy of the tree, which is built, simulates them, plays the lab and draws the stage. What the tests' own
# build has of the same sources is taken from there.
set -u
root=${ORRERY_ROOT:?} built=${ORRERY_BIN%/bin}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
said=$scratch/said copy=$scratch/tree
export HOME=$scratch XDG_STATE_HOME=$scratch/state XDG_RUNTIME_DIR=$scratch ORRERY_LABS=$copy/labs

tried() { # WHAT CODE PATTERN COMMAND...: how it ends, and what it says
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

# A sandbox of the tide until it has told such an event; before it ends, a command gets the name of its run.
until_told() { # PATTERN COMMAND WORD...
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
tried "a tree with a protocol that it did not know builds" 0 '' builds
tried "the protocol is simulated, and judged by its own checker" 0 ' 0 failed' "$orrery" sim tide --seeds 5
tried "which hears the nodes that ask it" 0 'tide heard: passed' "$orrery" sim tide --seed 1 --verbose
tried "which catches its flaw" 1 'tide.rising' "$orrery" sim tide --seeds 5 --flaw ebb
asked() { until_told 'swimmer.Heard height>0' true --record "$scratch/asked.orr" && "$orrery" replay "$scratch/asked.orr" --all; }
tried "and are there in a sandbox of real processes, too" 0 'swimmer.Heard height=[1-9]' asked
tried "its lab is on the shelf" 0 'tide' "$orrery" labs
tried "and is played by real processes, and proven" 0 'No height ever falls' "$orrery" run tide --headless

# What a run tells its page, folded and drawn by the page's own code, as its units do it.
page=$copy/observer/ui
capture() { # RUN
    "$orrery" pace 0 --run "$1" && node "$page/tests/fixtures/capture.mjs" "$scratch/orrery/$1.sock" "$page/tests/fixtures/tide.tells.gz"
}
draws() {
    ln -s "$ORRERY_BUILD/page/node_modules" "$page/" && until_told 'tide.Risen node=n3 height>=5' capture --sim &&
        cd "$page" && node scripts/wire.mjs && node_modules/.bin/vitest run tests/tide.test.ts
}
tried "its stage is found by the page, and drawn" 0 '1 passed' draws
