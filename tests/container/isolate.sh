# Runs the script that sources this file in private network, mount, PID, cgroup and UTS namespaces.
# Whatever the script starts ends with it, and whatever an engine writes outside $scratch is discarded.
# shellcheck disable=SC2154 # engine.sh counts `failures`.

LIMIT_SECONDS=1800 # Ends a script that hangs, even if the runner is gone.

machine_state() {
    ip -o link | cut -d: -f2
    iptables-save 2>/dev/null | grep -v '^#' | sed 's/\[[0-9:]*\]//'
    cat /proc/sys/net/ipv4/ip_forward /proc/sys/vm/overcommit_memory /proc/sys/kernel/{panic,panic_on_oops,hostname}
    ls -d /etc/{docker,docker/*,cni} /opt/containerd /run/{docker,containerd} /var/lib/{docker,kubelet,cni} \
        /var/log/{pods,containers} /sys/fs/cgroup/{,*/}{docker,kubepods} 2>/dev/null
}

# Prints a folder for the new cgroup in each hierarchy. In version 2, a cgroup that contains processes
# cannot pass controllers on to its children, so there the new cgroup is a child of the root.
cgroup_folders() { # NAME
    local folder type options
    findmnt -rn -t cgroup,cgroup2 -o TARGET,FSTYPE,FS-OPTIONS | while read -r folder type options; do
        [ "$type" = cgroup2 ] ||
            folder+=$(awk -F: -v options=",$options," '$2 && index(options, "," $2 ",") { print $3 }' /proc/self/cgroup)
        echo "${folder%/}/$1"
    done
}

enter_cgroups() { # FOLDER...
    local folder file
    for folder in "$@"; do
        mkdir "$folder" || return
        for file in cpuset.cpus cpuset.mems; do
            if [ -e "$folder/tasks" ] && [ -e "$folder/$file" ]; then cat "$folder/../$file" >"$folder/$file"; fi
        done
        # By default, a whole cgroup competes for the processors like a single process.
        if [ -e "$folder/cpu.shares" ]; then echo 4096 >"$folder/cpu.shares"; fi
        if [ -e "$folder/cpu.weight" ]; then echo 400 >"$folder/cpu.weight"; fi
        echo "$BASHPID" >"$folder/cgroup.procs" || return
    done
}

remove_cgroups() { # FOLDER...
    local folder
    for folder in "$@"; do
        [ ! -d "$folder" ] || find "$folder" -depth -type d -delete || return
    done
}

# The first process of the PID namespace is a shell, which reaps orphans. When it ends, the kernel
# kills everything else in the namespace.
run_isolated() {
    local before first status=0
    local -a cgroups
    before=$(machine_state)
    scratch=$(mktemp -d /tmp/orrery-engine-XXXXXX)
    mapfile -t cgroups < <(cgroup_folders "${scratch##*/}")
    (
        enter_cgroups "${cgroups[@]}" || exit 77
        # shellcheck disable=SC2016
        ORRERY_SCRATCH=$scratch exec unshare --net --mount --pid --cgroup --uts --fork --kill-child --mount-proc \
            bash -c 'timeout --foreground -s KILL "$@"; exit $?' init "$LIMIT_SECONDS" bash "$0"
    ) 7</proc/self/ns/net &
    first=$!
    trap 'kill -KILL "$first"' INT TERM HUP
    wait "$first" || status=$?
    wait_for "the end of the test's processes" remove_cgroups "${cgroups[@]}" || status=1
    rm -rf "$scratch"
    [ "$status" != 77 ] || skip_all "the test cannot create its own cgroups on this machine"
    check "the machine's network, settings and folders are unchanged" diff <(echo "$before") <(machine_state)
    [ "$status" != 0 ] || [ "$failures" = 0 ] || status=1
    exit "$status"
}

# Mounted again in the new namespace, each hierarchy has the test's cgroup as its root.
mount_private_cgroups() {
    local mounts folder type options
    mounts=$(findmnt -rn -t cgroup,cgroup2 -o TARGET,FSTYPE,FS-OPTIONS)
    while read -r folder type options; do
        umount -l "$folder" && mount -t "$type" -o "$options" cgroup "$folder" || return
    done <<<"$mounts"
    [ -e /sys/fs/cgroup/cgroup.controllers ] || return 0
    local pid
    mkdir /sys/fs/cgroup/init
    for pid in $(</sys/fs/cgroup/cgroup.procs); do echo "$pid" >/sys/fs/cgroup/init/cgroup.procs; done 2>/dev/null
    sed 's/[^ ]\+/+&/g' /sys/fs/cgroup/cgroup.controllers >/sys/fs/cgroup/cgroup.subtree_control
}

# Engines write to fixed paths, whatever folders they are given, and they tune the kernel.
protect_machine() {
    local folder resolver
    resolver=$(cat /etc/resolv.conf)
    for folder in /etc /opt /var/lib /var/log; do
        mkdir -p "$scratch/overlay$folder/"{upper,work}
        mount -t overlay -o "lowerdir=$folder,upperdir=$scratch/overlay$folder/upper,workdir=$scratch/overlay$folder/work" \
            overlay "$folder" || return
    done
    mount -t tmpfs none /run || return
    rm -f /etc/resolv.conf # It may be a link into /run.
    echo "$resolver" >/etc/resolv.conf
    for folder in /proc/sys/{fs,kernel,vm}; do mount --bind -o ro "$folder" "$folder" || return; done
}

# Runs a command in the machine's own network, to download packages.
with_machine_network() {
    nsenter --net=/proc/1/fd/7 "$@"
}

# Returns only in the namespaces, with `scratch` set to a temporary folder.
isolate() {
    if [ -z "${ORRERY_SCRATCH-}" ]; then
        if [ "$(id -u)" != 0 ] || ! unshare --net --mount --pid --cgroup --fork true 2>/dev/null; then
            skip_all "only root can start an engine in private namespaces"
        fi
        run_isolated
    fi
    scratch=$ORRERY_SCRATCH
    trap '[ "$failures" = 0 ] || exit 1' EXIT
    # The overlays would discard what a test writes to a build folder under /opt or /var/lib.
    mkdir "$scratch/build"
    mount --bind "$ORRERY_BUILD" "$scratch/build"
    { mount_private_cgroups && protect_machine && ip link set lo up; } ||
        skip_all "this machine does not allow the mounts that isolate an engine"
}
