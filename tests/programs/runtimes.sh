# runtimes.sh system|range: tests the launchers under particular versions of Node.js, Python and Go.
#
#   system  the distribution's own packages, whatever comes first on the PATH
#   range   the oldest and the newest supported versions, which micromamba installs from conda-forge;
#           this also tests the debuggers
set -eu
root=${ORRERY_ROOT:?} runtimes=${ORRERY_BUILD:?}/runtimes
# shellcheck source=scripts/launcher/sources.sh
. "$root/scripts/launcher/sources.sh"

check() { # NODE PYTHON GO
    python3 -B "$root/tests/programs/launchers.py" "$ORRERY_BIN/orrery" "$@"
}

# Unpacks the distribution's Node.js without installing it. Unlike other builds, it depends on libnode.
unpack_node() ( # FOLDER
    rm -rf "$1"
    write_apt_sources "$1" deb
    cd "$1"
    sed -i "/ $(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release) /!d" sources.list
    : >status
    private_apt "$1" update
    private_apt "$1" -o "Dir::State::Status=$1/status" install --download-only --no-install-recommends -y nodejs
    for package in cache/archives/{node*,libnode*,libc-ares*,libcares*,libicu*,libnghttp*,libbrotli*}.deb; do
        [ ! -f "$package" ] || dpkg -x "$package" .
    done
    rm -r cache lists
    # libnode loads some modules from a fixed path. A path of the same length leads it to our copies.
    library=$(echo "$1"/usr/lib/*/libnode.so.*)
    LC_ALL=C sed -i 's|/usr/share/nodejs|/proc/self/fd/9/.|g' "$library"
    printf '#!/bin/bash\nLD_LIBRARY_PATH=%q exec %q "$@" 9<%q\n' "${library%/*}" "$1/usr/bin/node" "$1/usr/share/nodejs" >node
    chmod +x node
)

check_system() {
    local node=/usr/bin/node
    if ! command -v dpkg-query >/dev/null; then
        echo "skip system runtimes: this system is not Debian or Ubuntu"
        return
    fi
    if ! dpkg-query -W -f '${Depends}' nodejs 2>/dev/null | grep -q libnode; then
        node=$runtimes/system/node
        [ -x "$node" ] || unpack_node "$runtimes/system" >&2
    fi
    check "$node" /usr/bin/python3 go
}

check_versions() { # NODE_VERSION PYTHON_VERSION GO_VERSION
    local folder=$runtimes/node-$1-python-$2-go-$3
    [ -x "$folder/bin/node" ] || micromamba create -q -y -p "$folder" -c conda-forge "nodejs=$1" "python=$2" "go-nocgo=$3" >&2
    check "$folder/bin/node" "$folder/bin/python3" "$folder/bin/go"
    PATH=$folder/bin:$PATH python3 -B "$root/tests/programs/debugging.py" Debuggers
    echo "ok the debuggers under Node.js $1 and Python $2"
}

if [ "$1" = system ]; then
    check_system
elif ! command -v micromamba >/dev/null; then
    echo "This test needs micromamba. Install it, and run the test again." >&2
    exit 2
else
    check_versions 18 3.9 1.21
    check_versions 26 3.14 1.26
fi
