# A private Docker engine, and an image of the programs that were just built. The caller must be in
# its own network and mount namespaces, because the engine changes bridges and firewall rules.

engine=$(mktemp -d /tmp/orrery-engine-XXXXXX)
export DOCKER_HOST=unix://$engine/docker.sock
export DOCKER_CONFIG=$engine

skip_all() { # WHY: nothing can be tried here.
    echo "skip containers: $1"
    exit 0
}

# For as long as it takes, but not for ever: wait_for WHAT COMMAND...
wait_for() {
    local what=$1 deadline=$((SECONDS + 60))
    shift
    until "$@" >/dev/null 2>&1; do
        if [ "$SECONDS" -ge "$deadline" ]; then
            echo "# $what did not come within a minute"
            return 1
        fi
        sleep 0.1 # polls
    done
}

engine_start() {
    local tool
    for tool in dockerd docker docker-compose iptables ip; do
        command -v "$tool" >/dev/null || skip_all "$tool is not installed"
    done
    ip link set lo up
    # The engine leaves sockets under /run, whatever folders it is given.
    mount -t tmpfs none /run
    mkdir -p "$engine/data" "$engine/exec"
    echo '{}' >"$engine/daemon.json"
    dockerd --config-file "$engine/daemon.json" --data-root "$engine/data" --exec-root "$engine/exec" \
        --pidfile "$engine/pid" -H "$DOCKER_HOST" >"$engine/log" 2>&1 &
    engine_pid=$!
    wait_for "the engine" docker info || true
    docker info >/dev/null 2>&1 ||
        skip_all "the engine does not start here: $(grep -E 'failed|error|Error' "$engine/log" | tail -n 1 | cut -c1-200)"
}

# What it mounted and made goes with it.
engine_stop() {
    if [ -n "${engine_pid-}" ]; then
        kill "$engine_pid" 2>/dev/null
        wait "$engine_pid" 2>/dev/null
    fi
    awk -v below="$engine" 'index($2, below) == 1 { print $2 }' /proc/mounts | sort -r |
        while read -r place; do umount "$place" 2>/dev/null || umount -l "$place"; done
    rm -rf "$engine"
}

# The image needs no registry: it holds our programs, a few tools, and this machine's copies of their libraries.
image_make() { # NAME
    local stage=$engine/stage tools plugins
    mkdir -p "$stage"/{tmp,etc,var/lib/orrery,usr/local/bin,usr/local/share/orrery}
    chmod 1777 "$stage/tmp"
    cp "$ORRERY_BIN/orrery" "$ORRERY_BIN/orrery-node" "$stage/usr/local/bin/"
    cp -r "$ORRERY_ROOT/labs" "$ORRERY_BUILD/page/data" "$stage/usr/local/share/orrery/"
    tools=(/bin/sh /bin/cat)
    mapfile -t plugins < <(find /usr/lib -maxdepth 2 -name libwebsockets-evlib_uv.so)
    {
        printf '%s\n' "${tools[@]}" "${plugins[@]}"
        ldd "$stage"/usr/local/bin/* "${tools[@]}" "${plugins[@]}" | grep -oP '\s\K/\S+'
    } | sort -u | xargs cp --parents --dereference -t "$stage" || return
    tar -C "$stage" --owner=0 --group=0 -c . |
        docker import -c 'ENV XDG_STATE_HOME=/var/lib/orrery' -c 'ENTRYPOINT ["orrery"]' - "$1" >/dev/null
}
