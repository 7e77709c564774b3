#!/usr/bin/env bash
# Compares 50 nodes in 50 Kubernetes pods with 50 local processes. ORRERY_BENCH_NODES sets another size.
# shellcheck source=tests/engines/prepare.sh
. "$ORRERY_ROOT/tests/engines/prepare.sh"
isolate
# shellcheck source=tests/engines/kubernetes.sh
. "$ORRERY_ROOT/tests/engines/kubernetes.sh"

nodes=50
[ -z "${ORRERY_BENCH_QUICK-}" ] || nodes=6
nodes=${ORRERY_BENCH_NODES:-$nodes}

measure() { # NAME COMMAND THAT RUNS ANOTHER WHERE THE OBSERVER IS...
    python3 -B "$ORRERY_ROOT/tests/bench/engine_figures.py" "$nodes" "$@"
}

export_image() {
    import_built_programs orrery && docker save -o "$scratch/image.tar" orrery
}

need_tools containerd ctr runc openssl iptables jq /usr/lib/cni/ptp
measure "local processes" env "PATH=$ORRERY_BIN:$PATH" "XDG_STATE_HOME=$scratch" "XDG_RUNTIME_DIR=$scratch" || exit

# Docker only makes the image, so its firewall rules stay in a network namespace of its own.
docker_start builder unshare --net
require "an image is made from the built programs" export_image
kill "$(cat "$scratch/builder/pid")"
require "Kubernetes starts" start_kubernetes "$scratch/image.tar" "$((nodes > 5 ? nodes : 5))"
require "the manifests are applied" deploy
began=$SECONDS
require "$nodes pods start" scale_agents "$nodes"
echo "{\"what\": \"Kubernetes: time to scale from 5 to $nodes pods\", \"value\": $((SECONDS - began)), \"unit\": \"s\"}"
require "$nodes agents connect" wait_for "the agents" has_connected_agents "$nodes"
measure Kubernetes kubectl --kubeconfig "$scratch/kubeconfig" --cache-dir "$scratch/kubectl" -n orrery exec observer-0 --
