# What is installed, from the tests' own build: both packages are unpacked into a folder, and play a lab
# from there while neither the sources nor the build can be reached.
set -u
root=${ORRERY_ROOT:?} built=${ORRERY_BIN%/bin}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
said=$scratch/said
export HOME=$scratch XDG_STATE_HOME=$scratch/state XDG_RUNTIME_DIR=$scratch

tried() { # WHAT COMMAND...
    local what=$1
    shift
    if "$@" >"$said" 2>&1; then
        echo "ok $what"
    else
        echo "not ok $what"
        sed 's/^/    /' "$said"
    fi
}

# With empty folders in the place of the sources and the build, in namespaces of its own.
hidden() { # COMMAND...
    # shellcheck disable=SC2016
    unshare --user --map-root-user --mount sh -c '
        mount -t tmpfs none "$1" && { [ ! -d "$2" ] || mount -t tmpfs none "$2"; } || exit
        shift 2
        cd / && exec "$@"' sh "$root" "$built" "$@"
}

has_files() { # FOLDER
    local file missing=0
    for file in bin/orrery bin/orrery-node share/orrery/labs/heartbeat/lab.yaml share/orrery/labs/heartbeat/guide.md \
        share/man/man1/orrery.1 share/bash-completion/completions/orrery share/zsh/vendor-completions/_orrery \
        share/fish/vendor_completions.d/orrery.fish share/doc/orrery/copyright share/orrery/data/copyright \
        share/orrery/starters/workloads.txt share/orrery/starters/launchers/launcher.cjs; do
        [ -s "$1/$file" ] || { echo "$file is missing or empty" && missing=1; }
    done
    # Everybody may read it, and nothing came along that nobody named.
    find "$1" ! -perm -a+r -print | grep . && missing=1
    find "$1" -type f | grep -vE '/(bin/orrery(-node)?|share/(orrery/(labs|data)|man/man1|bash-completion|zsh|fish|doc/orrery)/.*)$' && missing=1
    return "$missing"
}

lists_the_labs() { # FOLDER
    diff <(cd "$root/labs" && printf '%s\n' */lab.yaml) <(cd "$1/share/orrery/labs" && printf '%s\n' */lab.yaml)
}

completes() { # FOLDER LINE WORD: WORD is among what bash offers after LINE
    # shellcheck disable=SC2016
    PATH=$1/bin:$PATH bash -c '
        . "$1/share/bash-completion/completions/orrery"
        COMP_WORDS=($2 "") COMP_CWORD=$(($(wc -w <<<"$2")))
        _orrery orrery
        printf "%s\n" "${COMPREPLY[@]}" | tee /dev/stderr | grep -qxF -- "$3"' bash "$@"
}

test_installed() { # NAME FOLDER
    tried "$1: has its files, and no others" has_files "$2"
    tried "$1: has every lab" lists_the_labs "$2"
    if hidden true 2>/dev/null; then
        tried "$1: plays a lab under the simulator, without the sources" hidden "$2/bin/orrery" run heartbeat --headless --sim
        tried "$1: starts real nodes, without the sources" hidden "$2/bin/orrery" sandbox heartbeat --headless --for 1s
    else
        echo "skip $1 without the sources: this user may not make namespaces"
    fi
    tried "$1: its manual page tells of commands and their flags" grep -A30 '^\.SS "run LAB' "$2/share/man/man1/orrery.1"
    tried "$1: completes commands" completes "$2" orrery sandbox
    tried "$1: completes labs" completes "$2" "orrery run" heartbeat
    tried "$1: completes protocols" completes "$2" "orrery sandbox" raft
}

tried "cpack makes the packages" cpack --config "$built/CPackConfig.cmake" -B "$scratch/packages"
deb=$(echo "$scratch"/packages/orrery_*_*.deb)
tried "the Debian package unpacks" dpkg-deb -x "$deb" "$scratch/deb"
test_installed "Debian package" "$scratch/deb/usr"
tried "and names the libraries that it needs" grep -E 'libuv1.*libwebsockets|libwebsockets.*libuv1' <(dpkg-deb -f "$deb" Depends)
tried "among them the one that is opened late" grep libwebsockets-evlib-uv <(dpkg-deb -f "$deb" Depends)
mkdir "$scratch/tar"
tried "the tarball unpacks" tar -xzf "$scratch"/packages/orrery-*.tar.gz -C "$scratch/tar" --strip-components=1
test_installed "tarball" "$scratch/tar"
