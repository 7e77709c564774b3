# build_go.sh simulated|real GO [BUILD_FLAG...] PACKAGE...: builds what `go run` would run, and writes it to stdout.
#
# For the simulator, the result is a WASI module, unless the program speaks the step protocol itself and
# leaves clocks and random numbers to it.
# The exit codes are those of `enum go_build` in observer/cli/programs/routes/go.c.
set -u
readonly BROKEN=1 TOO_OLD=10 NOT_PORTABLE=11
mode=$1 go=$2
shift 2
if [ "${1-}" = -C ]; then # Go accepts this flag only in the first position.
    cd "${2-}" && shift 2 || exit $BROKEN
fi
work=$(mktemp -d) || exit $BROKEN
trap 'rm -rf "$work"' EXIT

build() {
    "$go" build -buildvcs=false -o "$work/node" "$@" >&2 && cat "$work/node"
}

build_wasi() {
    GOOS=wasip1 GOARCH=wasm CGO_ENABLED=0 build -overlay "$work/overlay.json" "$@"
}

list_sources() { # GREP_ARGUMENT...
    xargs -r -d '\n' grep -s "$@"
}

# Orrery's library simulates only its own clock and random numbers. Under WASI, Go's are simulated too.
bypasses_library() {
    local calls='"crypto/rand"|\brand\.((Int|Uint|Float)\w*|N|Perm|Shuffle|Read)\(|\btime\.(Now|Since|Until|Sleep|After\w*|Tick|NewT\w+)\('
    [ -n "$(list_sources -l 'func (n \*Node) runSteps' <<<"$sources")" ] &&
        [ -n "$(list_sources -L '"ORRERY_STEP"' <<<"$sources" | list_sources -lE "$calls")" ]
}

# Prints an overlay entry for an edited copy of a file in the standard library.
edit() { # FILE SED_SCRIPT
    sed "$2" "$root/src/$1" >"$work/${1##*/}"
    printf '"%s":"%s"' "$root/src/$1" "$work/${1##*/}"
}

forbid() { # FILE FUNCTION CALL
    local line="{\"unsupported\":\"The program calls $3, which cannot be simulated.\"}"
    edit "$1" "/^func ([a-z]* \*$2(.*{\$/a syscall.Write(1, append([]byte(\`$line\`), 10)); syscall.Exit(2)"
}

# Prints an overlay entry that makes a function begin with a statement, and adds declarations to its file.
override() { # FILE FUNCTION STATEMENT [DECLARATIONS]
    edit "$1" "/^func $2(.*{\$/a $3"$'\n'"\$a ${4:-//}"
}

# WASI has no process ID, executable, user, network interface or time zone database. The process ID comes from the
# seed, because programs put it into identifiers. The other values are the same for all nodes, as on one real machine.
print_machine_overlay() {
    local draw='if pid[3] == 0 { RandomGet(pid[:3]); pid[3] = 1 }; return 1<<23 | int(pid[0])<<16 | int(pid[1])<<8 | int(pid[2])'
    local fixed='for _, variable := range envs { if variable == "FRESH_BOOT=1" { return 1<<23 } }'
    printf '%s,' "$(override syscall/syscall_wasip1.go Getpid "$fixed; $draw" 'var pid [4]byte')" \
        "$(override os/executable.go Executable 'return "/node", nil')" \
        "$(override os/user/lookup.go Current 'return &User{Uid: "1", Gid: "1", Username: "node", HomeDir: "/"}, nil')" \
        "$(override net/interface_stub.go interfaceTable 'return []Interface{{1, 1500, "eth0", HardwareAddr{2, 0, 0, 0, 0, 1}, FlagUp}}, nil')" \
        "$(edit time/embed.go '/^..go:build/d')"
}

# WASI has no pipes. Opening this device creates both ends, and the write end gets the next descriptor.
print_pipe_overlay() {
    local open='fd, err := syscall.Open("/dev/orrery-pipe", O_RDONLY, 0); if err != nil { return nil, nil, err }'
    printf '%s,' "$(override os/pipe_wasm.go Pipe "$open"'; return NewFile(uintptr(fd), "|0"), NewFile(uintptr(fd+1), "|1"), nil')"
}

# Under WASI, Go waits for signals in a busy loop, and it fails to start processes or to connect
# without ever calling the host. Go allows no overlay for a toolchain in its module cache.
print_overlay() {
    printf '{"Replace":{'
    if [[ $root != "$("$go" env GOMODCACHE)"/* ]]; then
        print_machine_overlay
        print_pipe_overlay
        printf '%s,%s,%s' "$(edit os/signal/signal.go '/go watchSignalLoop()/d; /^\tsignalWaitUntilIdle()/d')" \
            "$(forbid os/exec/exec.go 'Cmd) Start' 'exec.Cmd.Start()')" \
            "$(forbid net/dial.go 'Dialer) DialContext' 'net.Dial()')"
    fi
    printf '}}'
}

package=$("$go" list -e -find -buildvcs=false -f '{{.Name}}' "$@" 2>/dev/null)
if [ "${package:-main}" != main ]; then # Unlike `go run`, `go build` accepts a library.
    echo "The package $package is not a main package. Its files must begin with: package main" >&2
    exit $BROKEN
fi
root=$("$go" env GOROOT)
if [ "$mode" = real ]; then
    build "$@" || exit $BROKEN
    exit
fi
# shellcheck disable=SC2016 # The dollar sign belongs to Go's template.
sources=$("$go" list -buildvcs=false -deps -f '{{if not .Standard}}{{range .GoFiles}}{{$.Dir}}/{{println .}}{{end}}{{end}}' "$@") || exit $BROKEN
if [ -n "$(list_sources -l '"ORRERY_STEP"' <<<"$sources")" ]; then
    if bypasses_library && command -v node >/dev/null && print_overlay >"$work/overlay.json" && build_wasi "$@" 2>/dev/null; then
        exit
    fi
    build "$@" || exit $BROKEN
    exit
fi
if [ ! -f "$root/src/runtime/os_wasip1.go" ]; then
    "$go" version >&2
    exit $TOO_OLD
fi
print_overlay >"$work/overlay.json"
# With the appengine tag, libraries such as older versions of logrus avoid system calls that WASI lacks.
build_wasi "$@" 2>"$work/errors" || build_wasi -tags appengine "$@" 2>/dev/null || {
    build "$@" >/dev/null || exit $BROKEN
    cat "$work/errors" >&2
    exit $NOT_PORTABLE
}
