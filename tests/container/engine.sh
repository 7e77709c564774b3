# What the tests of Compose, Swarm and Kubernetes share: reporting, waiting, and a private Docker engine.
# shellcheck disable=SC2154 # isolate sets `scratch`.
set -u -o pipefail
# shellcheck source=tests/container/isolate.sh
. "$ORRERY_ROOT/tests/container/isolate.sh"

failures=0

skip_all() { # WHY
    echo "skip containers: $1"
    exit 0
}

# The command runs in this shell, so it can set variables for later checks.
check() { # WHAT COMMAND...
    local what=$1 output status=0
    shift
    output=$(mktemp)
    "$@" >"$output" 2>&1 || status=$?
    if [ "$status" = 0 ]; then
        echo "ok $what"
    else
        echo "not ok $what (exit $status): $*"
        tail -n 25 "$output" | sed 's/^/# /'
        failures=$((failures + 1))
    fi
    rm "$output"
    return "$status"
}

# Like check, for a step that the rest of the test depends on. A test defines `diagnose` to print its logs.
require() {
    check "$@" && return
    if declare -F diagnose >/dev/null; then diagnose 2>&1 | cut -c1-300 | sed 's/^/# /'; fi
    exit 1
}

wait_for() { # WHAT COMMAND...
    local what=$1 deadline=$((SECONDS + 240)) pause=1
    shift
    until "$@" >/dev/null 2>&1; do
        if [ "$SECONDS" -ge "$deadline" ]; then
            echo "Gave up waiting for $what after four minutes."
            "$@"
            return 1
        fi
        sleep "0.$pause" # polls, less often as time passes because each attempt starts a client
        pause=$((pause < 9 ? pause + 1 : 9))
    done
}

need_tools() {
    local tool
    for tool in "$@"; do command -v "$tool" >/dev/null || skip_all "$tool is not installed"; done
}

docker_answers_or_ended() { # PID
    docker version || ! kill -0 "$1"
}

# Starts an engine and points the `docker` command at it. docker_start NAME [COMMAND THAT RUNS DOCKERD...]
docker_start() {
    local folder=$scratch/$1
    shift
    need_tools dockerd docker iptables ip jq
    export DOCKER_HOST=unix://$folder/docker.sock DOCKER_CONFIG=$scratch/docker-config
    mkdir -p "$folder"
    echo "${docker_settings:-{\}}" >"$folder/daemon.json"
    "$@" dockerd --config-file "$folder/daemon.json" --data-root "$folder/data" --exec-root "$folder/exec" \
        --pidfile "$folder/pid" -H "$DOCKER_HOST" >"$folder/log" 2>&1 &
    wait_for "the engine" docker_answers_or_ended $!
    docker version >/dev/null 2>&1 || skip_all "the Docker engine does not start here: $(tail -n 1 "$folder/log" | cut -c1-200)"
}

# Makes an image that is laid out like the Dockerfile's, from the programs that are already built and
# this machine's libraries. It takes seconds and needs no network. import_built_programs NAME
import_built_programs() {
    local stage=$scratch/stage
    local -a files
    mkdir -p "$stage"/{tmp,etc,var/lib,usr/bin,usr/share/orrery}
    chmod 1777 "$stage/tmp"
    install -d -o 1000 -g 1000 -m 700 "$stage"/{var/lib,etc}/orrery
    mapfile -t files < <(type -P sh bash cat head base64 test id mkdir setpriv stat redis-cli curl)
    cp "$ORRERY_BIN/orrery" "$ORRERY_BIN/orrery-node" "${files[@]}" "$stage/usr/bin/" || return
    cp -r "$ORRERY_ROOT"/{labs,assignments} "$ORRERY_BUILD/page/data" "$stage/usr/share/orrery/" || return
    mapfile -t files < <(find /usr/lib -maxdepth 2 -name libwebsockets-evlib_uv.so)
    {
        printf '%s\n' "${files[@]}"
        ldd "$stage"/usr/bin/* "${files[@]}" | grep -oP '\s\K/\S+'
    } | sort -u | xargs cp --parents --dereference -t "$stage" || return
    chmod -R a+rX "$stage"/{usr,lib*}
    tar -C "$stage" -c . | docker import -c 'USER 1000:1000' -c 'ENV PATH=/usr/bin XDG_STATE_HOME=/var/lib/orrery' \
        -c 'ENTRYPOINT ["orrery"]' - "$1" >/dev/null
}
