# Runs the Compose file on a real engine with the programs that are already built, and lets the engine
# validate the stack file. tests/engines does the same with the Dockerfile's image and a real swarm.
# shellcheck source=tests/container/engine.sh
. "$ORRERY_ROOT/tests/container/engine.sh"
isolate
# shellcheck source=tests/container/compose.sh
. "$ORRERY_ROOT/tests/container/compose.sh"
# shellcheck source=tests/container/course.sh
. "$ORRERY_ROOT/tests/container/course.sh"

# Swarm drops an option that it does not support with a mere warning. The node is drained, so nothing starts.
swarm_accepts_stack() {
    local output
    docker swarm init --advertise-addr 127.0.0.1 --availability drain &&
        head -c 32 /dev/urandom | base64 | docker secret create orrery-cluster-key - || return
    output=$(docker stack deploy --resolve-image never -c "$ORRERY_ROOT/deploy/swarm/stack.yml" stack 2>&1 | tee -a /dev/stderr) &&
        ! grep -i ignoring <<<"$output"
}

docker_start engine
require "an image is made from the built programs" import_built_programs orrery
check_compose
check_course
check "Swarm accepts every option in the stack file" swarm_accepts_stack
