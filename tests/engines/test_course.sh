# Uses the course image as a student, a dev container and a grader do.
# shellcheck source=tests/engines/prepare.sh
. "$ORRERY_ROOT/tests/engines/prepare.sh"
build_image
isolate
# shellcheck source=tests/container/scenario.sh
. "$ORRERY_ROOT/tests/container/scenario.sh"
# shellcheck source=tests/container/course.sh
. "$ORRERY_ROOT/tests/container/course.sh"

owner=1234:5678 # The image knows neither this user nor this group.

course() { docker-compose run --rm -T course "$@"; }

prints() { # PATTERN COMMAND...
    "${@:2}" 2>&1 | tee "$scratch/output"
    grep -qE -- "$1" "$scratch/output"
}

# Pyodide 314.x contains Python 3.14.
python_matches_browser() {
    local version
    version=$(grep -rhoP --include=package.json --exclude-dir=node_modules '"pyodide": "3\K\d+' "$ORRERY_ROOT/observer") &&
        prints "^Python 3\.$version\." course python3 --version
}

program_passes() { # LANGUAGE COMMAND...
    course orrery try unique-ids --seeds 2 --faults none --for 1s -- "${@:2}" &&
        course orrery try unique-ids --sim --seed 1 --headless --faults none --for 1s --record "$1.orr" -- "${@:2}" &&
        course orrery try unique-ids --real --headless --faults none --for 1s -- "${@:2}"
}

# The debugger runs in a terminal, as it does for a student.
debugger_stops() { # PATTERN RECORDING COMMAND...
    local event
    event=$(course orrery replay "$2" --all | grep -oP '^e\d+(?=.* n1 received generate)' | tail -n 1)
    printf 'where\nquit\ny\n' |
        prints "$1" timeout 120 script -qec "docker-compose run --rm course orrery debug $2 $event -- ${*:3}" /dev/null
}

# Runs the script in docs/teaching.md on one student's program.
grading_recipe_passes() {
    install -D -m 644 "$ORRERY_ROOT/starters/python/orrery.py" node.py -t programs/anna &&
        chmod a+rx programs/anna &&
        bash -e <(sed -n '/^for folder in programs/,/^done/p' "$ORRERY_ROOT/docs/teaching.md")
}

# An editor replaces the entry point, and uses the configured user and volume.
dev_container_works() {
    local file=$ORRERY_ROOT/.devcontainer/devcontainer.json
    docker run --rm --entrypoint orrery --user "$(jq -r .remoteUser "$file")" --mount "$(jq -r '.mounts[0]' "$file" | tr -d '{$}')" \
        "orrery-$(jq -r .build.target "$file")" run wal --sim --headless
}

docker_start engine
require "the course image loads" docker load -i "${image%/*}/course.tar"
mkdir -m 700 "$scratch/My course é" && cd "$_" || exit
cp "$ORRERY_ROOT"/{deploy/course/compose.yaml,starters/python/orrery.py} .
grep -vE 'lin_kv|timestamp' "$ORRERY_ROOT/tests/programs/ids.py" >node.py # The assignment forbids services.
echo ORRERY_PORT=8400 >.env
chown -R "$owner" .

check "Python has the browser's minor version" python_matches_browser
for language in python javascript c; do
    require "the $language starter is created" course orrery new unique-ids "$language" --language "$language"
done
for file in python/node.py javascript/node.js c/node.c; do
    sed 's|\.\./\.\./starters/[a-z]*|.|' "$ORRERY_ROOT/tests/programs/ids.${file#*.}" >"$file"
done
check "a Python program passes" program_passes python python3 python/node.py
check "a JavaScript program passes" program_passes javascript node javascript/node.js
check "a C program compiles" course cc -g -o c/node c/node.c
check "the C program passes" program_passes c c/node
check "pdb stops in the student's code" debugger_stops 'node\.py\([0-9]+\)' python.orr python3 python/node.py
check "gdb stops in the student's code" debugger_stops '#0 .*node\.c' c.orr c/node
check "a sandbox opens its diagram, which q closes" \
    timeout 120 script -qec "docker-compose run --rm course orrery sandbox heartbeat" /dev/null <<<q
check "an assignment passes" course orrery try id-generator -- python3 node.py
check "the notebook outlives its container" prints id-generator course orrery notebook
check "all files belong to the student" test "$(find . -printf '%U:%G\n' | sort -u)" = "$owner"

require "a test starts with its page" docker-compose run -d --name page --service-ports course \
    orrery try unique-ids --for 10m --rate 1 -- python3 python/node.py
require "it prints a URL" wait_for "the address" printed_address docker logs page
check "that URL opens a lab from the host" python3 "$ORRERY_ROOT/tests/container/page.py" "$address" heartbeat </dev/null
check "the page refuses other host names" page_answers 403 "$address" -H "Host: other.example"
check "the page is published only on loopback" test "$(docker port page)" = "8400/tcp -> 127.0.0.1:8400"
check "a second terminal sees the run" prints workload course orrery runs
check "the student can download the model's files" downloads_from_mock_hub page
docker stop -t 60 page >/dev/null
check "the test ends without being killed" test "$(docker wait page)" != 137

check "the dev container's user can run a lab" dev_container_works
check "the grading recipe passes a correct program" grading_recipe_passes
