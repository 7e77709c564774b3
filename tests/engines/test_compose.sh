# Runs the Dockerfile's image with Compose v2.
# shellcheck source=tests/engines/prepare.sh
. "$ORRERY_ROOT/tests/engines/prepare.sh"
build_image
isolate
# shellcheck source=tests/container/compose.sh
. "$ORRERY_ROOT/tests/container/compose.sh"

has_no_setuid_program() {
    local found
    found=$(docker run --rm --user root --entrypoint find orrery / -xdev -type f -perm /6000) && [ -z "$found" ]
}

docker_start engine
require "the image loads" docker load -i "$image"
check "the image has no set-user-ID program" has_no_setuid_program
check_compose
require "the Kafka run ends" end_sandbox
check "the wal lab passes in containers" in_observer orrery run wal --headless
check "the image contains the web UI" grep -qi '<!doctype html>' <(curl -s --noproxy '*' --compressed http://127.0.0.1:7400/)
