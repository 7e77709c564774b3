# Which packages there must be, and how they come. A line is a Debian package and how to see, without
# asking Debian, that what it brings is there: a command, or a pkg-config module.

packages_to_run='
cmake               command:cmake
ninja-build         command:ninja
gcc                 command:cc
libc6-dev           header:stdio.h
pkg-config          command:pkg-config
libuv1-dev          module:libuv
libprotobuf-c-dev   module:libprotobuf-c
protobuf-c-compiler command:protoc-c
protobuf-compiler   command:protoc
libprotobuf-dev     header:google/protobuf/descriptor.proto
libzstd-dev         module:libzstd
zlib1g-dev          module:zlib
liblz4-dev          module:liblz4
libsnappy-dev       module:snappy
libsodium-dev       module:libsodium
libncurses-dev      module:ncursesw
libyajl-dev         module:yajl
libyaml-dev         module:yaml-0.1
libwebsockets-dev   module:libwebsockets
libwebsockets-evlib-uv plugin:libwebsockets-evlib_uv.so
nodejs              command:node
npm                 command:npm
bible-kjv           command:bible
'

packages_to_test='
libcmocka-dev       module:cmocka
libhiredis-dev      module:hiredis
lld                 command:ld.lld
redis-server        command:redis-server
redis-tools         command:redis-benchmark
tmux                command:tmux
python3             command:python3
python3-redis       python:redis
python3-kafka       python:kafka
python3-confluent-kafka python:confluent_kafka
kcat                command:kcat
binutils            command:nm
'

packages_to_lint='
clang-format        command:clang-format
clang-tidy          command:clang-tidy
shellcheck          command:shellcheck
flake8              command:flake8
mypy                command:mypy
'

packages_to_sanitize='
clang               command:clang
llvm                command:llvm-symbolizer
'

# Only the extended suite's test of the Go starter needs a Go compiler.
packages_of_go='
golang-go           command:go
'

# The container test starts its own Docker engine, in a private network namespace.
packages_of_containers='
docker.io           command:dockerd
docker-compose      command:docker-compose
iptables            command:iptables
iproute2            command:ip
curl                command:curl
'

have() {
    command -v "$1" >/dev/null 2>&1
}

debian_like() {
    have dpkg-query && have apt-get
}

# Parts of clang come as packages with the number of its version in their names.
clang_version() {
    if have clang; then
        clang -dumpversion 2>/dev/null | cut -d. -f1
    elif have apt-cache; then
        apt-cache depends clang 2>/dev/null | sed -n 's/.*Depends: clang-\([0-9]*\)$/\1/p' | head -1
    fi
}

fuzz_runtime_package() {
    local version
    version=$(clang_version)
    [ -z "$version" ] || printf 'libclang-rt-%s-dev clang-runtime:fuzzer\n' "$version"
}

# A browser goes by several names. The one that has no windows does a third less work for the same pages.
find_browser() {
    local name
    for name in chromium-headless-shell chromium chromium-browser google-chrome; do
        if have "$name"; then
            command -v "$name"
            return
        fi
    done
}

# The first that Debian or Ubuntu has; or, where nothing is known of what they have, Debian's.
browser_package() {
    local name
    for name in chromium-headless-shell chromium chromium-browser chromium-headless-shell; do
        if have apt-cache && apt-cache show "$name" >/dev/null 2>&1; then break; fi
    done
    printf '%s browser:\n' "$name"
}

there_without_debian() {
    local what=${1%%:*} name=${1#*:}
    case $what in
    command) have "$name" ;;
    module) have pkg-config && pkg-config --exists "$name" ;;
    header) [ -e "/usr/include/$name" ] || [ -e "/usr/local/include/$name" ] ;;
    python) (cd / && /usr/bin/python3 -c "import $name" 2>/dev/null) ;; # Python searches the current directory first.
    plugin) [ -n "$(find /usr/lib /usr/local/lib -name "$name" -print -quit 2>/dev/null)" ] ;;
    browser) [ -n "$(find_browser)" ] ;;
    clang-runtime) have clang && [ -n "$(find "$(clang -print-resource-dir)/" -name "*$name*" -print -quit)" ] ;;
    *) return 1 ;;
    esac
}

installed_by_debian() {
    [ "$(dpkg-query -W -f '${db:Status-Status}' "$1" 2>/dev/null)" = installed ]
}

# Of a list as above, the packages that are not there, one a line.
missing_of() {
    local package probe
    while read -r package probe; do
        [ -n "$package" ] || continue
        if debian_like && installed_by_debian "$package"; then continue; fi
        there_without_debian "$probe" || printf '%s\n' "$package"
    done <<<"$1"
}

# need_packages WHAT LIST: has them, or gets them, or says how and ends.
need_packages() {
    local what=$1 missing
    missing=$(missing_of "$2" | tr '\n' ' ')
    missing=${missing% }
    [ -n "$missing" ] || return 0
    say "To $what, Orrery needs these missing packages: $missing"
    debian_like || refuse "this is not Debian or Ubuntu. Install your system's equivalents of these packages (${missing// /, }), then try again."
    local install="apt-get install $missing"
    if [ "$(id -u)" != 0 ]; then
        have sudo || refuse "sudo is not available. Ask an administrator to run: $install"
        install="sudo $install"
    fi
    if [ "$yes" != yes ]; then
        [ -t 0 ] || refuse "run '$install', or add --yes to let Orrery install them."
        local answer
        read -r -p "Install them now? [Y/n] " answer
        case $answer in
        '' | y | Y | yes) ;;
        *) refuse "Orrery cannot continue without these packages. To install them later, run: $install" ;;
        esac
    fi
    install_packages "$missing" "$install"
}

install_packages() {
    local as=()
    [ "$(id -u)" = 0 ] || as=(sudo)
    local -a apt=("${as[@]+"${as[@]}"}" env DEBIAN_FRONTEND=noninteractive apt-get)
    # shellcheck disable=SC2086
    {
        "${apt[@]}" update -q >&2 &&
            "${apt[@]}" install -q -y --no-install-recommends $1 >&2
    } || refuse "the packages could not be fetched or installed (see above). Check your network connection. To install them yourself, run: $2"
}
