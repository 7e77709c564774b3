# Runs docker-compose.yml on the current engine, with the image `orrery`.
# shellcheck source=tests/container/scenario.sh
. "$ORRERY_ROOT/tests/container/scenario.sh"

compose_file() { # FILE ARGUMENT...
    local -a program=(docker compose)
    if command -v docker-compose >/dev/null; then program=(docker-compose); fi
    "${program[@]}" -f "$@"
}

compose() { compose_file "$ORRERY_ROOT/docker-compose.yml" -p orrery "$@"; }

diagnose() { compose logs --tail 20; }
in_observer() { docker exec "$observer" "$@"; }
in_agent() { docker exec "$@"; } # A container's host name is its ID.
kill_agent() { docker kill "$1"; }
revive_agent() { docker start "$1" >/dev/null; }

# The exit code is 137 if the engine had to kill the container.
stop_agent() {
    docker stop -t 60 "$1" && [ "$(docker inspect -f '{{.State.ExitCode}}' "$1")" = 0 ]
}

three_leaders() { # BROKER
    [ "$(kcat -b "$1" -L -t far | sed -n 's/.*, leader \([123]\),.*/\1/p' | sort -u | wc -l)" = 3 ]
}

# The client runs on the host, and is given the address of one broker only.
brokers_are_reached() {
    local broker partition
    broker=$(status '.nodes[0] | "\(.address):\(.client_port)"') && wait_for "three leaders" three_leaders "$broker" || return
    for partition in 0 1 2; do echo "p$partition" | timeout 60 kcat -b "$broker" -P -t far -p "$partition" -X acks=all || return; done
    [ "$(timeout 60 kcat -b "$broker" -C -t far -e -q | sort | paste -sd' ')" = "p0 p1 p2" ]
}

check_compose() {
    require "Compose starts the observer and five agents" compose up -d --no-build
    observer=$(compose ps -q observer)
    check_page docker logs "$observer"
    check "only the page is published, and only on loopback" test "$(docker port "$observer")" = "7400/tcp -> 127.0.0.1:7400"
    check "the tokenizer finds its vocabularies and texts" in_observer orrery run tokenization-embeddings --headless --sim
    check_heartbeat
    check_raft
    require "three Kafka brokers run in three containers" start_sandbox kafka 3
    check "kcat on the host reaches all three brokers" brokers_are_reached
}
