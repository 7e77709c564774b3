# A Kubernetes cluster of one machine, whose components are ordinary processes. Call isolate first.
# shellcheck disable=SC2154 # isolate sets `scratch`.

machine_address=10.200.0.1

kubectl() {
    command kubectl --kubeconfig "$scratch/kubeconfig" --cache-dir "$scratch/kubectl" --namespace orrery "$@"
}

in_observer() { kubectl exec observer-0 -- "$@"; }

diagnose() {
    kubectl get pods,pvc -o wide
    kubectl get events | tail -n 15
    kubectl logs --tail 10 observer-0
    kubectl logs --tail 10 agent-0
    tail -n 5 "$scratch"/logs/*
}

component() { # PROGRAM ARGUMENT...
    "$@" >"$scratch/logs/$1" 2>&1 &
}

# All components share one administrator's token, which is valid only for this cluster.
write_credentials() {
    local token
    token=$(openssl rand -hex 16)
    echo "$token,admin,admin,system:masters" >"$scratch/tokens.csv"
    openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=kubernetes -addext subjectAltName=IP:127.0.0.1 \
        -keyout "$scratch/api.key" -out "$scratch/api.crt" || return
    cat >"$scratch/kubeconfig" <<YAML
clusters: [{name: test, cluster: {server: "https://127.0.0.1:6443", certificate-authority: $scratch/api.crt}}]
users: [{name: admin, user: {token: "$token"}}]
contexts: [{name: test, context: {cluster: test, user: admin}}]
current-context: test
YAML
}

start_control_plane() {
    local config=--kubeconfig=$scratch/kubeconfig
    component etcd --data-dir "$scratch/etcd"
    component kube-apiserver --etcd-servers http://127.0.0.1:2379 --advertise-address $machine_address \
        --tls-cert-file "$scratch/api.crt" --tls-private-key-file "$scratch/api.key" --token-auth-file "$scratch/tokens.csv" \
        --service-account-issuer test --service-account-key-file "$scratch/api.key" \
        --service-account-signing-key-file "$scratch/api.key" --service-cluster-ip-range 10.96.0.0/16 \
        --kubelet-preferred-address-types InternalIP
    wait_for "the API server" kubectl get --raw /readyz || return
    component kube-controller-manager "$config" --leader-elect=false --secure-port 0 --kube-api-qps 200 --kube-api-burst 200
    component kube-scheduler "$config" --leader-elect=false --secure-port 0
    component kube-proxy "$config" --conntrack-max-per-core 0 --cluster-cidr 10.244.0.0/24
    cat >"$scratch/Corefile" <<TEXT
cluster.local {
    bind $machine_address
    kubernetes {
        kubeconfig $scratch/kubeconfig test
    }
}
TEXT
    component coredns -conf "$scratch/Corefile"
}

# The image that holds a pod's namespaces only has to wait.
import_pause_image() {
    local folder=$scratch/pause
    mkdir -p "$folder/root"
    cp "$(type -P sleep)" "$folder/root/"
    ldd "$folder/root/sleep" | grep -oP '\s\K/\S+' | xargs cp --parents --dereference -t "$folder/root" &&
        tar -C "$folder/root" --mode=a+rX -cf "$folder/layer.tar" . || return
    jq -n --arg layer "sha256:$(sha256sum <"$folder/layer.tar" | cut -d' ' -f1)" --arg architecture "$(dpkg --print-architecture)" \
        '{os: "linux", $architecture, config: {Entrypoint: ["/sleep", "infinity"], Env: ["PATH=/"]},
          rootfs: {type: "layers", diff_ids: [$layer]}}' >"$folder/config.json"
    echo '[{"Config": "config.json", "RepoTags": ["localhost/pause:latest"], "Layers": ["layer.tar"]}]' >"$folder/manifest.json"
    tar -C "$folder" -c manifest.json config.json layer.tar | ctr -n k8s.io images import -
}

# Pods are routed instead of bridged. On a bridge, 50 pods would overflow the kernel's shared ARP table.
start_containerd() { # IMAGE-ARCHIVE
    mkdir -p "$scratch/cni"
    cat >"$scratch/cni/pods.conflist" <<JSON
{"cniVersion": "0.4.0", "name": "pods", "plugins": [{"type": "ptp",
 "ipam": {"type": "host-local", "subnet": "10.244.0.0/24", "routes": [{"dst": "0.0.0.0/0"}]}}]}
JSON
    cat >"$scratch/containerd.toml" <<TOML
version = 2
root = "$scratch/containerd"
[plugins."io.containerd.grpc.v1.cri"]
sandbox_image = "localhost/pause:latest"
restrict_oom_score_adj = true
cni = {bin_dir = "/usr/lib/cni", conf_dir = "$scratch/cni"}
TOML
    component containerd --config "$scratch/containerd.toml"
    wait_for containerd ctr version && import_pause_image && ctr -n k8s.io images import "$1"
}

# The kubelet insists on values for these machine-wide settings, so it reads them from files of ours.
hide_kernel_settings() {
    local setting
    for setting in vm/overcommit_memory=1 vm/panic_on_oom=0 kernel/panic=10 kernel/panic_on_oops=1; do
        echo "${setting#*=}" >"$scratch/setting-${setting//\//-}"
        mount --bind "$scratch/setting-${setting//\//-}" "/proc/sys/${setting%=*}" || return
    done
}

start_kubelet() {
    cat >"$scratch/kubelet.yaml" <<YAML
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
authentication: {anonymous: {enabled: true}, webhook: {enabled: false}}
authorization: {mode: AlwaysAllow}
clusterDNS: [$machine_address]
clusterDomain: cluster.local
resolvConf: ""
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
protectKernelDefaults: true
failSwapOn: false
imageGCHighThresholdPercent: 100
evictionHard: {memory.available: 100Mi}
YAML
    hide_kernel_settings || return
    component kubelet --config "$scratch/kubelet.yaml" --kubeconfig "$scratch/kubeconfig" --root-dir "$scratch/kubelet" \
        --hostname-override machine --node-ip $machine_address
    wait_for "the kubelet" kubectl wait --for condition=Ready node/machine
}

# Stands in for a storage provisioner. add_volumes COUNT SIZE
add_volumes() {
    local i
    for ((i = 0; i < $1; i++)); do
        mkdir -p "$scratch/volumes/$2-$i"
        cat <<YAML
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: ${2,,}-$i}
spec:
  capacity: {storage: $2}
  accessModes: [ReadWriteOnce]
  local: {path: $scratch/volumes/$2-$i}
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: Exists}]}]}}
YAML
    done | kubectl create -f -
}

start_kubernetes() { # IMAGE-ARCHIVE AGENT-VOLUMES
    mkdir -p "$scratch/logs"
    # Pods receive their volumes by mount propagation. The namespace has no peer outside the test.
    mount --make-rshared / &&
        ip link add eth0 type bridge && ip address add $machine_address/24 dev eth0 && ip link set eth0 up &&
        ip route add default dev eth0 && echo 1 >/proc/sys/net/ipv4/ip_forward &&
        write_credentials && start_control_plane && start_containerd "$1" && start_kubelet &&
        add_volumes 1 10Gi && add_volumes "$2" 1Gi
}

wait_for_pods() { # STATEFULSET COUNT
    kubectl wait --timeout 10m --for "jsonpath={.status.readyReplicas}=$2" "statefulset/$1"
}

# These are the commands of docs/deploy.md.
deploy() {
    (umask 077 && head -c 32 /dev/urandom | base64 >"$scratch/cluster.key")
    kubectl apply --warnings-as-errors -k "$ORRERY_ROOT/deploy/kubernetes" &&
        kubectl create secret generic cluster-key --from-file="$scratch/cluster.key" &&
        wait_for_pods observer 1 && wait_for_pods agent 5
}

has_connected_agents() { # COUNT
    [ "$(kubectl logs -l app.kubernetes.io/component=agent --tail -1 --prefix | grep 'link="up"' | cut -d' ' -f1 | sort -u | wc -l)" = "$1" ]
}

scale_agents() { # COUNT
    kubectl scale statefulset agent --replicas "$1" && wait_for_pods agent "$1"
}
