# The tarballs on systems other than the one that built them: on Debian 13 as a user without root, and
# on ARM64 under qemu. It compiles the program twice and downloads Debian, so it runs only by name.
set -u
root=${ORRERY_ROOT:?} packages=${ORRERY_BUILD:?}/packages
scratch=$(mktemp -d)
trap 'rm -rf --one-file-system "$scratch"' EXIT
export XDG_STATE_HOME=$scratch/state XDG_RUNTIME_DIR=$scratch
# shellcheck source=tests/launcher/checks.sh
. "$root/tests/launcher/checks.sh"

unpack() { # PROCESSOR FOLDER
    mkdir -p "$2" && tar -xzf "$packages"/orrery-*-"$1".tar.gz -C "$2" --strip-components=1
}

has_pinned_hashes() { # FILE COMMAND...
    local file=$1 line
    shift
    while read -r -u 3 line; do
        "$@" open "${line##* }" --headless --no-record || return
    done 3<"$file"
}

check_platform() { # NAME COMMAND...
    local name=$1 file lab
    shift
    for file in "$root"/tests/sim/links/*.txt; do
        tried "$name: $(basename "$file" .txt) has its pinned hashes" has_pinned_hashes "$file" "$@"
    done
    for file in "$root"/labs/*/lab.yaml; do
        lab=$(basename "${file%/lab.yaml}")
        tried "$name: plays $lab" "$@" run "$lab" --headless --sim --chapter core
    done
    tried "$name: starts real nodes" "$@" sandbox raft --headless --for 3s
    tried "$name: serves the page" serves_the_page "$@"
}

# Without binfmt_misc, which is a setting of the whole machine, the kernel cannot start an ARM program.
# A script in the node program's place starts it under qemu.
emulate_nodes() { # FOLDER
    mv "$1/bin/orrery-node" "$1/bin/orrery-node.arm"
    # shellcheck disable=SC2016
    printf '#!/bin/sh\nexec %s "$0.arm" "$@"\n' "$(command -v qemu-aarch64)" >"$1/bin/orrery-node"
    chmod +x "$1/bin/orrery-node"
}

tried "the ARM64 tarball unpacks" unpack aarch64 "$scratch/arm"
emulate_nodes "$scratch/arm"
check_platform ARM64 qemu-aarch64 "$scratch/arm/bin/orrery"

if [ "$(id -u)" != 0 ]; then
    echo "skip Debian 13: only root can install it in a folder"
    exit
fi
debian=$scratch/debian
tried "Debian 13 is installed in a folder" mmdebstrap --variant=essential trixie "$debian"
tried "the tarball unpacks there" unpack "$(uname -m)" "$debian/opt/orrery"
# shellcheck disable=SC2016
check_platform "Debian 13" unshare --mount sh -c '
    mount --rbind /proc "$0/proc" && mount --rbind /dev "$0/dev" || exit
    exec chroot --userspec=nobody:nogroup "$0" env -i HOME=/tmp /opt/orrery/bin/orrery "$@"' "$debian"
