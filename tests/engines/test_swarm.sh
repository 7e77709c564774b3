# Runs deploy/swarm on a swarm of two Docker engines. The manager is in the test's network namespace,
# and the worker is in a second one.
# shellcheck source=tests/engines/prepare.sh
. "$ORRERY_ROOT/tests/engines/prepare.sh"
build_image
isolate
# shellcheck source=tests/container/scenario.sh
. "$ORRERY_ROOT/tests/container/scenario.sh"

on() { # MACHINE DOCKER-ARGUMENT...
    docker -H "unix://$scratch/$1/docker.sock" "${@:2}"
}

container_of() { # HOST, such as worker-a
    on "${1%-*}" ps -q --filter "name=orrery_agent-${1##*-}"
}

diagnose() { docker stack ps --no-trunc orrery; tail -n 10 "$scratch"/{manager,worker}/log; }
in_observer() { docker exec "$(docker ps -q --filter name=orrery_observer)" "$@"; }
in_agent() { on "${1%-*}" exec "$(container_of "$1")" "${@:2}"; }
kill_agent() { on "${1%-*}" kill "$(container_of "$1")"; }
stop_agent() { on "${1%-*}" stop "$(container_of "$1")"; }
revive_agent() { :; } # Swarm restarts it after a delay that is longer than the nodes' timeouts.

connect_machines() {
    ip netns add worker &&
        ip link add eth0 type veth peer name eth0 netns worker &&
        ip address add 10.200.0.1/24 dev eth0 && ip link set eth0 up &&
        ip -n worker address add 10.200.0.2/24 dev eth0 && ip -n worker link set eth0 up && ip -n worker link set lo up
}

form_swarm() {
    on manager load -i "$image" && on worker load -i "$image" &&
        on manager swarm init --advertise-addr 10.200.0.1 &&
        on worker swarm join --token "$(on manager swarm join-token -q worker)" 10.200.0.1:2377
}

deploy() {
    head -c 32 /dev/urandom | base64 | docker secret create orrery-cluster-key - &&
        docker stack deploy --resolve-image never -c "$ORRERY_ROOT/deploy/swarm/stack.yml" orrery
}

agents_are_connected() {
    local host
    for host in {manager,worker}-{a,b,c}; do
        on "${host%-*}" logs "$(container_of "$host")" 2>&1 | grep 'link="up"' || return
    done
}

nodes_use_both_machines() {
    start_sandbox heartbeat 6 && status '[.nodes[].host | .[:-2]] | unique == ["manager", "worker"]' && end_sandbox
}

require "two machines are connected" connect_machines
hostname manager
# shellcheck disable=SC2016
docker_start worker nsenter --net=/run/netns/worker unshare --uts --mount sh -c 'hostname worker && mount -t tmpfs none /run && exec "$@"' sh
docker_start manager
require "two engines form a swarm" form_swarm
require "the stack is deployed" deploy
require "six agents connect to the observer" wait_for "the agents" agents_are_connected
check "the page is not published" page_is_closed http://127.0.0.1:7400/
"$ORRERY_ROOT/deploy/swarm/port-forward.sh" >"$scratch/forward.log" 2>&1 &
check_page docker service logs orrery_observer
check "the forwarded page is closed to the other machine" page_is_closed http://10.200.0.1:7400/
require "a cluster spans both machines" nodes_use_both_machines
check "the heartbeat lab passes on the swarm" in_observer orrery run heartbeat --headless
check_heartbeat
check_raft
