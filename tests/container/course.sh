# Follows the tutorial's Raft section from two terminals that share one course container, as docs/install.md
# describes. The image has the real entry point, but it is made from the programs that are already built.
# shellcheck disable=SC2154 # isolate sets `scratch`.

course_owner=1234:5678 # The image knows neither this user nor this group.

import_course_image() {
    local stage=$scratch/stage
    install -m 755 "$ORRERY_ROOT/scripts/course-entrypoint.sh" "$stage/usr/bin/as-student" &&
        install -d -m 1777 "$stage/home" && install -D "$stage/usr/bin/bash" "$stage/bin/bash" &&
        echo root:x:0:0::/:/bin/bash >"$stage/etc/passwd" &&
        tar -C "$stage" -c . | docker import -c 'ENV PATH=/usr/bin' -c 'WORKDIR /course' \
            -c 'ENTRYPOINT ["as-student"]' - orrery-course
}

# Debian's Compose 1.29 does not know the key `name`.
start_first_terminal() {
    local folder=$scratch/course
    mkdir "$folder" && grep -v '^name:' "$ORRERY_ROOT/deploy/course/compose.yaml" >"$folder/compose.yaml" &&
        chown -R "$course_owner" "$folder" &&
        ORRERY_PORT=8400 compose_file "$folder/compose.yaml" run -d --service-ports --name orrery-course course \
            orrery sandbox raft --nodes 3 --headless
}

second_terminal() { docker exec orrery-course as-student "$@"; }

leader_accepts_write() {
    local port
    port=$(second_terminal orrery status --json | jq -er 'first(.nodes[] | select(.roles | index("leader"))).client_port') &&
        [ "$(second_terminal redis-cli -p "$port" set x 1)" = OK ]
}

# The image in this test gets curl from the machine, so the Dockerfile needs a check of its own.
dockerfile_installs_curl() {
    sed -n '/ AS course$/,$p' "$ORRERY_ROOT/Dockerfile" | grep -E 'apt-get install .* curl( |$)'
}

# The mock hub listens on the container's own loopback interface.
downloads_from_mock_hub() { # CONTAINER
    ORRERY_COURSE_CONTAINER=$1 nsenter --net --target "$(docker inspect -f '{{.State.Pid}}' "$1")" \
        python3 -B "$ORRERY_ROOT/tests/model/install.py" Install.test_a_download_retries_and_resumes
}

# Docker gives /dev/shm only 64 MiB.
refuses_small_disk() {
    local output
    output=$(docker exec -e XDG_CACHE_HOME=/dev/shm -e HF_ENDPOINT=file:///missing orrery-course \
        as-student orrery model install 2>&1)
    echo "$output"
    [[ $output == *"needs 341 MB of free space"* ]]
}

check_course() {
    require "a course image is made from the built programs" import_course_image
    require "the first terminal starts a Raft cluster in the course container" start_first_terminal
    check "redis-cli in the second terminal reaches the leader" wait_for "a write" leader_accepts_write
    check "the second terminal's shell runs as the folder's owner" \
        test "$(docker exec -i orrery-course as-student <<<'id -u')" = "${course_owner%:*}"
    check "the Dockerfile installs curl in the course image" dockerfile_installs_curl
    check "the student can download the model's files" downloads_from_mock_hub orrery-course
    check "the installer checks the free space before it downloads" refuses_small_disk
}
