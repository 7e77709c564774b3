# Runs deploy/kubernetes in real pods.
# shellcheck source=tests/engines/prepare.sh
. "$ORRERY_ROOT/tests/engines/prepare.sh"
build_image
isolate
# shellcheck source=tests/container/scenario.sh
. "$ORRERY_ROOT/tests/container/scenario.sh"
# shellcheck source=tests/engines/kubernetes.sh
. "$ORRERY_ROOT/tests/engines/kubernetes.sh"

in_agent() { kubectl exec "$1" -- "${@:2}"; }

# Kubernetes can replace a container before the failure detector's timeout expires, so the test refuses
# new connections to the observer until the other nodes have noticed. refuse_agents -I|-D
refuse_agents() { iptables "$1" FORWARD -p tcp --syn --dport 7500:7503 -j REJECT; }
stop_agent() { refuse_agents -I && kubectl delete pod --wait=false "$1"; }
revive_agent() { refuse_agents -D; }

running_container() { # POD: sets `container`.
    container=$(kubectl get pod "$1" -o json | jq -er '.status.containerStatuses[0] | select(.state.running).containerID')
}

kill_agent() {
    wait_for "the container" running_container "$1" && refuse_agents -I &&
        ctr -n k8s.io tasks kill --signal SIGKILL "${container#*//}"
}

grows_to_seven() {
    scale_agents 7 && wait_for "seven agents" has_connected_agents 7 && start_sandbox heartbeat 7 && end_sandbox
}

recordings_survive_the_observer() {
    local before
    before=$(in_observer ls /var/lib/orrery/orrery/recordings) && [ -n "$before" ] && kubectl delete pod observer-0 &&
        wait_for "the observer" in_observer true && diff <(echo "$before") <(in_observer ls /var/lib/orrery/orrery/recordings)
}

need_tools containerd ctr runc openssl iptables jq /usr/lib/cni/ptp
require "Kubernetes starts" start_kubernetes "$image" 7
require "the manifests are applied, and the pods start under the restricted policy" deploy
require "five agents connect to the observer" wait_for "the agents" has_connected_agents 5
check "the page is closed to the pod network" page_is_closed "http://$(kubectl get pod observer-0 -o 'jsonpath={.status.podIP}'):7400/"
kubectl port-forward observer-0 7400 >"$scratch/logs/port-forward" 2>&1 &
check_page kubectl logs observer-0
check "the heartbeat lab passes in pods" in_observer orrery run heartbeat --headless
check_heartbeat
check_raft
require "kubectl scale adds agents that run nodes" grows_to_seven
require "a new observer pod keeps the recordings" recordings_survive_the_observer
require "the agents find the new observer" start_sandbox heartbeat 5
