# The checks that Compose, Swarm and Kubernetes must all pass. The test that sources this file defines:
#
#   in_observer COMMAND...        runs a command in the observer's container
#   in_agent HOST COMMAND...      runs a command in the container with this host name
#   kill_agent HOST               kills that container with SIGKILL
#   stop_agent HOST               shuts it down with SIGTERM
#   revive_agent HOST             lets it come back, once the other nodes have noticed
# shellcheck disable=SC2154,SC2016 # isolate sets `scratch`, and jq has its own variables.

orrery() { # COMMAND ARGUMENT...: acts on the current run.
    in_observer orrery "$1" --run "$run" "${@:2}"
}

status() { # JQ-FILTER: fails if the result is false, null or empty.
    orrery status --json | jq -er "$1" | grep .
}

event_after() { # EVENT PATTERN: prints the first matching event.
    orrery timeline --json --from "$1" --pattern "$2" | jq -sce 'first // false'
}

event_says() { # EVENT PATTERN TEXT: sets `event` to the number of the first matching event.
    local found
    found=$(event_after "$1" "$2") || return
    event=$(jq .ordinal <<<"$found")
    jq -r .text <<<"$found" | tee -a /dev/stderr | grep -E "$3" >/dev/null
}

all_nodes_run() { # COUNT: the first COUNT nodes run, each in its own container.
    run=$(in_observer orrery runs --json | jq -er .run) &&
        status "[.nodes[:$1][] | select(.state == \"running\") | .host] | unique | length == $1"
}

start_sandbox() { # PROTOCOL COUNT
    in_observer orrery sandbox "$1" --nodes "$2" --headless >"$scratch/sandbox.log" 2>&1 &
    sandbox=$!
    wait_for "$2 nodes" all_nodes_run "$2" || { cat "$scratch/sandbox.log" && false; }
}

end_sandbox() {
    orrery end && wait "$sandbox"
}

# The root is checked by its mount flags, because file permissions alone would also stop this user.
is_confined() { # COMMAND THAT RUNS ANOTHER IN THE CONTAINER...
    local seen
    seen=$("$@" cat /proc/1/status /proc/1/mounts) || return
    grep -P '^Uid:\t1000\t1000' <<<"$seen" && grep -P '^CapBnd:\t0+$' <<<"$seen" && grep -P '^\S+ / \S+ ro,' <<<"$seen"
}

key_is_in_no_process() { # COMMAND THAT RUNS ANOTHER IN THE CONTAINER...
    local key
    key=$("$@" sh -c 'cat "$ORRERY_CLUSTER_KEY_FILE"') && [ -n "$key" ] || return
    "$@" sh -c 'cat /proc/[0-9]*/cmdline /proc/[0-9]*/environ; true' >"$scratch/processes"
    grep -qa ORRERY_CLUSTER_KEY_FILE "$scratch/processes" && ! grep -aF "$key" "$scratch/processes"
}

heartbeat_survives() { # kill_agent|stop_agent WHAT PATTERN TEXT
    local host from
    host=$(status '.nodes[1].host') from=$(status .newest)
    require "the container of n2 is $2" "$1" "$host"
    require "the timeline shows that it was $2" wait_for "the exit" event_says "$from" "exit node=2 $3" "$4"
    require "n1 suspects n2" wait_for "the suspicion" event_after "$from" "move node=n1 of=2 to=2"
    revive_agent "$host"
    require "n2 returns with its container" wait_for "the restart" event_says "$event" "start node=n2" "incarnation"
    require "n1 trusts n2 again" wait_for "a heartbeat" event_after "$event" "move node=n1 of=2 to=1"
}

check_heartbeat() {
    require "five heartbeat nodes run in five containers" start_sandbox heartbeat 5
    local host
    host=$(status '.nodes[0].host')
    check "the observer runs unprivileged on a read-only root" is_confined in_observer
    check "an agent runs unprivileged on a read-only root" is_confined in_agent "$host"
    check "the key is in no command line or environment of the observer" key_is_in_no_process in_observer
    check "the key is in no command line or environment of an agent" key_is_in_no_process in_agent "$host"
    heartbeat_survives kill_agent killed unseen=true "^n2 is unreachable: the connection to its agent"
    heartbeat_survives stop_agent "shut down" agent_shutdown=true "^n2 stopped because its agent .* was shut down"
    require "the heartbeat run ends" end_sandbox
}

redis() { # JQ-CONDITION-ON-A-NODE COMMAND...
    local address
    address=$(status "first(.nodes[] | select($1)) | \"redis://\(.address):\(.client_port)\"") &&
        in_observer redis-cli -u "$address" "${@:2}"
}

replies() { # REPLY JQ-CONDITION-ON-A-NODE COMMAND...
    [ "$(redis "${@:2}" | tee -a /dev/stderr)" = "$1" ]
}

find_leader() {
    leader=$(status 'first(.nodes[] | select(.leads)) | .name')
}

# A node that lost its disk would also catch up from the leader, so the test reads what it recovered.
check_raft() {
    local leader host from
    require "three Raft nodes run in three containers" start_sandbox raft 3
    require "the leader acknowledges a write" wait_for "a leader" replies OK .leads SET planet saturn
    from=$(status .newest)
    require "the status shows a leader" wait_for "a leader" find_leader
    host=$(status ".nodes[] | select(.name == \"$leader\") | .host")
    require "the leader's container is killed" kill_agent "$host"
    require "the timeline shows the leader as unreachable" wait_for "the exit" \
        event_says "$from" "exit node=${leader#n} unseen=true" "is unreachable"
    require "a new leader is elected" wait_for "an election" event_after "$from" raft.Elected
    revive_agent "$host"
    require "the old leader recovers its term and its log from its disk" wait_for "the recovery" \
        event_after "$event" "raft.Recovered node=$leader term>=1 last_index>=1"
    require "the write survives" wait_for "the value" replies saturn ".name == \"$leader\"" GET planet
    require "the Raft run ends" end_sandbox
}

page_answers() { # CODE URL [CURL OPTION...]
    [ "$(curl -s --noproxy '*' --max-time 20 -o /dev/null -w '%{http_code}' "${@:2}")" = "$1" ]
}

page_is_closed() { # URL: the connection is refused.
    curl -s --noproxy '*' --max-time 20 -o /dev/null "$1"
    [ $? = 7 ]
}

printed_address() { # COMMAND THAT PRINTS THE OBSERVER'S LOG...: sets `address`.
    address=$("$@" 2>&1 | grep -o 'http://127[^ ]*token=[0-9a-f]*' | tail -n 1)
}

no_run() {
    [ -z "$(in_observer orrery runs --json)" ]
}

check_page() { # COMMAND THAT PRINTS THE OBSERVER'S LOG...
    local page
    require "the observer prints the address of its page" wait_for "the address" printed_address "$@"
    require "the page answers on this machine's loopback address" wait_for "the page" page_answers 200 "$address"
    check "the page refuses other host names" page_answers 403 "$address" -H "Host: other.example"
    mkfifo "$scratch/hold"
    exec 8<>"$scratch/hold"
    python3 "$ORRERY_ROOT/tests/container/page.py" "$address" heartbeat 8<&- <"$scratch/hold" >"$scratch/page" 2>&1 &
    page=$!
    require "the page opens a lab" wait_for "the lab" grep -q opened "$scratch/page"
    require "the lab's five nodes run in five containers" wait_for "five nodes" all_nodes_run 5
    require "the lab ends" orrery end
    exec 8>&-
    wait "$page"
    wait_for "the end of the lab" no_run
}
