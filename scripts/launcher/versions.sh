# Checks that the installed tools, and the ones that apt would install, are new enough.
# shellcheck disable=SC2154 # The launcher sets `root`.

# Each minimum version of the build is stated where CMake enforces it. A line names a package, that file,
# and the text that precedes the version.
minimum_versions='
cmake       CMakeLists.txt         cmake_minimum_required(VERSION
libuv1-dev  cmake/libraries.cmake  libuv>=
nodejs      cmake/node.cmake       set(minimum_node_version
'

# Prints the first version number in its input, without the epoch and revision that Debian adds.
first_version() {
    sed -nE '1s/^[^0-9]*([0-9]+:)?([0-9]+(\.[0-9]+)*).*/\2/p'
}

# The build uses whatever comes first on the PATH, which need not be the distribution's package.
installed_version() { # PACKAGE
    case $1 in
    cmake) cmake --version ;;
    libuv1-dev) pkg-config --modversion libuv ;;
    nodejs) node --version ;;
    python3) python3 --version ;;
    esac 2>/dev/null | first_version || true
}

# Prints nothing if apt has no list of packages yet.
available_version() { # PACKAGE
    debian_like || return 0
    LC_ALL=C apt-cache policy "$1" 2>/dev/null | sed -n 's/^ *Candidate: //p' | first_version || true
}

# Prints a sentence if the package is too old.
why_too_old() { # PACKAGE MINIMUM
    local version origin='the installed version is'
    version=$(installed_version "$1")
    [ -n "$version" ] || version=$(available_version "$1") origin='apt would install'
    if [ -n "$version" ] && ! printf '%s\n' "$2" "$version" | sort --version-sort --check=quiet; then
        echo "Orrery needs $1 $2 or newer, but $origin $version."
    fi
}

# Prints a sentence for each package of the build that is too old.
list_too_old() {
    local package file text
    while read -r package file text; do
        [ ! -f "$root/$file" ] || why_too_old "$package" "$(sed -n "s/.*$text//p" "$root/$file" | first_version)"
    done <<<"$minimum_versions"
}

# Only the tests and the site need Python. The conda-forge environment leaves it out, because it would hide the
# Python that runs the user's own programs.
why_python_is_too_old() {
    why_too_old python3 3.11
}

need_new_python() {
    local too_old
    too_old=$(why_python_is_too_old)
    [ -z "$too_old" ] || refuse "this command uses Python. $too_old Put a newer python3 on the PATH, then try again."
}
