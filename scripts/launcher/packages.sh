# The packages that Orrery needs, and how to get them. Each line names a Debian package and a probe that
# finds its contents wherever they were installed. It may also name the package on Fedora and on Arch.

packages_to_build='
cmake                  command:cmake                     cmake                 cmake
ninja-build            command:ninja                     ninja-build           ninja
gcc                    command:cc                        gcc                   gcc
libc6-dev              header:stdio.h                    glibc-devel           glibc
pkg-config             command:pkg-config                pkgconf-pkg-config    pkgconf
libuv1-dev             module:libuv                      libuv-devel           libuv
libprotobuf-c-dev      module:libprotobuf-c              protobuf-c-devel      protobuf-c
protobuf-c-compiler    command:protoc-gen-c              protobuf-c-compiler   protobuf-c
protobuf-compiler      command:protoc                    protobuf-compiler     protobuf
libprotobuf-dev        schema:descriptor.proto           protobuf-devel        protobuf
libzstd-dev            module:libzstd                    libzstd-devel         zstd
zlib1g-dev             module:zlib                       zlib-devel            zlib
libzip-dev             module:libzip                     libzip-devel          libzip
liblz4-dev             module:liblz4                     lz4-devel             lz4
libsnappy-dev          header:snappy-c.h                 snappy-devel          snappy
libutf8proc-dev        module:libutf8proc                utf8proc-devel        libutf8proc
libsodium-dev          module:libsodium                  libsodium-devel       libsodium
libncurses-dev         module:ncursesw                   ncurses-devel         ncurses
libyajl-dev            module:yajl                       yajl-devel            yajl
libyaml-dev            module:yaml-0.1                   libyaml-devel         libyaml
libwebsockets-dev      module:libwebsockets              libwebsockets-devel   libwebsockets
libwebsockets-evlib-uv plugin:libwebsockets-evlib_uv.so  libwebsockets         libwebsockets
nodejs                 command:node                      nodejs                nodejs
npm                    npm:                              npm                   npm
'

# A text for the tokenizer to learn from. Orrery runs without it, but the tests need it.
packages_of_texts='bible-kjv command:bible
'

packages_to_test='
libcmocka-dev       module:cmocka
libhiredis-dev      module:hiredis
libmemcached-dev    module:libmemcached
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

packages_of_webkit='
webkit2gtk-driver   command:WebKitWebDriver
python3-selenium    python:selenium
xvfb                command:xvfb-run
xauth               command:xauth
dbus-daemon         command:dbus-run-session
'

packages_of_platforms='
qemu-user           command:qemu-aarch64
mmdebstrap          command:mmdebstrap
'

# Only the extended suite's test of the Go starter needs a Go compiler.
packages_of_go='
golang-go           command:go
'

# Apache Kafka's client runs in the extended suite, and its brokers in a benchmark.
packages_of_java='
default-jdk-headless command:javac
maven               command:mvn
'

# The extended suite simulates ordinary Rust, C++ and Java programs.
packages_of_compilers='
rustc               command:rustc
g++                 command:c++
default-jdk-headless command:javac
ruby                command:ruby
'

# The test of the Rust starter takes its crates from Debian, so it needs no network.
packages_of_cargo='
cargo               command:cargo
rust-clippy         command:cargo-clippy
rustfmt             command:rustfmt
librust-serde-json-dev crate:serde_json
librust-serde-derive-dev crate:serde_derive
'

# The extended suite stops a C program in gdb, as `orrery debug` does for a user.
packages_to_debug='
gdb                 command:gdb
'

# The container test starts its own Docker engine, in a private network namespace.
packages_of_containers='
docker.io           command:dockerd
docker-compose      command:docker-compose
iptables            command:iptables
iproute2            command:ip
curl                command:curl
jq                  command:jq
'

# tests/engines/prepare.sh installs Kubernetes itself and Compose v2 from conda-forge.
packages_of_engines='
containerd          command:containerd
containernetworking-plugins command:/usr/lib/cni/ptp
mmdebstrap          command:mmdebstrap
slirp4netns         command:slirp4netns
openssl             command:openssl
'

packages_of_yaml='
python3-yaml        python:yaml
'

packages_of_manifests='
kubernetes-client   command:kubectl
python3-kubernetes  python:kubernetes
python3-yaml        python:yaml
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
        apt-cache depends clang 2>/dev/null | sed -n 's/.*Depends: clang-\([0-9]*\)$/\1/p' | sed -n 1p
    fi
}

fuzz_runtime_package() {
    local version
    version=$(clang_version)
    [ -z "$version" ] || printf 'libclang-rt-%s-dev clang-runtime:fuzzer\n' "$version"
}

# Debian 13 ships the docker command separately from the engine.
docker_client_package() {
    if have apt-cache && apt-cache show docker-cli 2>/dev/null | grep '^Package:' >/dev/null; then
        printf 'docker-cli command:docker\n'
    fi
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

has_header() {
    [ -e "/usr/include/$1" ] || [ -e "/usr/local/include/$1" ] && return
    # shellcheck disable=SC2086 # CFLAGS is a list of words.
    have cc && cc ${CFLAGS-} -E -x c -include "$1" /dev/null >/dev/null 2>&1
}

# libwebsockets has its libuv support either built in or in a plugin beside the library.
has_websockets_plugin() { # FILE
    have pkg-config && pkg-config --exists libwebsockets || return
    [ -e "$(pkg-config --variable=libdir libwebsockets)/$1" ] ||
        ! grep -qs '^#define LWS_WITH_EVLIB_PLUGINS' "$(pkg-config --variable=includedir libwebsockets)/lws_config.h"
}

# WSL adds Windows' folders to the PATH, and the npm in those installs packages for Windows.
has_linux_npm() {
    local npm
    while read -r npm; do
        [ -e "${npm%/*}/node.exe" ] || [ -e "${npm%/*}/npm.cmd" ] || return 0
    done < <(type -aP npm)
    return 1
}

there_without_debian() {
    local what=${1%%:*} name=${1#*:}
    case $what in
    command) have "$name" ;;
    npm) has_linux_npm ;;
    module) have pkg-config && pkg-config --exists "$name" ;;
    header) has_header "$name" ;;
    schema) have protoc && protoc -o /dev/null "google/protobuf/$name" 2>/dev/null ;;
    python) (cd / && /usr/bin/python3 -c "import $name" 2>/dev/null) ;; # Python searches the current directory first.
    crate) compgen -G "/usr/share/cargo/registry/$name-[0-9]*" >/dev/null ;;
    plugin) has_websockets_plugin "$name" ;;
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
    while read -r package probe _; do
        [ -n "$package" ] || continue
        if debian_like && installed_by_debian "$package"; then continue; fi
        there_without_debian "$probe" || printf '%s\n' "$package"
    done <<<"$1"
}

can_be_root() {
    [ "$(id -u)" = 0 ] || have sudo
}

# Sets `packages_to_run`. It includes the optional text only where the launcher could install it.
choose_packages() {
    packages_to_run=$packages_to_build
    if debian_like && can_be_root && [ -z "${CONDA_PREFIX-}$environment" ]; then packages_to_run+=$packages_of_texts; fi
}

# Prints the command that installs these Debian packages or their equivalents on this system. It fails
# if there is no equivalent for one of them. install_command PACKAGES
install_command() {
    local column command names
    if debian_like; then
        echo "apt-get install $1"
        return
    elif have dnf; then
        column=3 command='dnf install'
    elif have pacman; then
        column=4 command='pacman -S --needed'
    else
        return 1
    fi
    names=$(awk -v wanted="$1" -v column="$column" '{ name[$1] = $column } END {
        for (i = 1; i <= split(wanted, each); i++) {
            if (name[each[i]] == "") exit 1
            if (!seen[name[each[i]]]++) printf " %s", name[each[i]]
        } }' <<<"$packages_to_build") && echo "$command$names"
}

need_linux() {
    local elsewhere='You can also use the course container (docs/install.md) or the browser version (docs/site.md).'
    case $OSTYPE in
    linux*) ;;
    msys* | cygwin*) refuse "Orrery needs Linux. On Windows, run it in WSL2 with Ubuntu or Debian. $elsewhere" ;;
    *) refuse "Orrery needs Linux, but this system is $OSTYPE. Run it in a Linux virtual machine. $elsewhere" ;;
    esac
}

# Sets `missing` to the packages in LIST that are still to be installed, after the versions have been checked.
find_missing() { # LIST
    if [[ $1 = *command:python3* ]]; then need_new_python; fi
    need_new_tools
    missing=$(missing_of "$1" | tr '\n' ' ')
    missing=${missing% }
}

# need_packages WHAT LIST: has them, or gets them, or says how and ends.
need_packages() {
    local what=$1 list=$2 missing
    find_missing "$list"
    [ -n "$missing" ] || return 0
    local install without_root='Without root, use conda-forge or the tarball, as docs/install.md describes.'
    install=$(install_command "$missing") ||
        refuse "to $what, Orrery needs packages that are not installed. This is not Debian or Ubuntu, so install your system's equivalents of these: ${missing// /, }. $without_root"
    debian_like || refuse "to $what, Orrery needs packages that are not installed. Install them with 'sudo $install', then try again. $without_root"
    say "To $what, Orrery needs these missing packages: $missing"
    can_be_root || refuse "sudo is not available. Ask an administrator to run '$install'. $without_root"
    [ "$(id -u)" = 0 ] || install="sudo $install"
    user_agrees || refuse "run '$install', or add --yes to let Orrery install them. $without_root"
    as_root true || refuse "sudo did not give you root access. Ask an administrator to run '${install#sudo }'. $without_root"
    if [ -z "${package_lists-}" ]; then
        # A new system has no package lists, so its versions and its name for the browser are known only now.
        package_lists=complete
        run_apt update -o APT::Update::Error-Mode=any >&2 || package_lists=incomplete
        find_missing "${list/chromium-headless-shell browser:/$(browser_package)}"
    fi
    [ -z "$missing" ] || install_packages "$missing"
}

# need_jars WHAT POM FOLDER installs Java, and copies the libraries that the POM pins into FOLDER.
need_jars() {
    need_packages "$1" "$packages_of_java"
    cmp -s "$2" "$3/pom.xml" && return
    say "Downloading the Java libraries in ${2#"$root"/}."
    rm -rf "$3"
    mvn -B -q -f "$2" org.apache.maven.plugins:maven-dependency-plugin:3.8.1:copy-dependencies "-DoutputDirectory=$3" >&2 ||
        refuse "Maven could not download the libraries (see above). Check your network connection, then try again."
    cp "$2" "$3/pom.xml"
}

# need_unpacked WHAT PACKAGE FOLDER unpacks a Debian package whose installation would start a daemon.
# It leaves FOLDER absent on other systems.
need_unpacked() {
    [ ! -d "$3" ] && debian_like || return 0
    say "To $1, Orrery downloads the package $2, but does not install it."
    rm -rf "$3.part"
    mkdir -p "$3.part"
    (
        cd "$3.part" || exit
        apt-get download -q "$2" || { [ "$(id -u)" = 0 ] && apt-get update -q && apt-get download -q "$2"; } || exit
        dpkg-deb -x ./*.deb .
    ) >&2 || refuse "the package $2 could not be downloaded (see above). Run 'apt-get update', then try again."
    mv "$3.part" "$3"
}

as_root() { # COMMAND...
    if [ "$(id -u)" = 0 ]; then "$@"; else sudo "$@"; fi
}

# The messages are in English, so that install_packages can read them.
run_apt() { # COMMAND ARGUMENT...
    as_root env LC_ALL=C DEBIAN_FRONTEND=noninteractive apt-get "$1" -q "${@:2}"
}

install_packages() { # PACKAGES
    local log=$build/apt.log unknown
    # shellcheck disable=SC2086
    run_apt install -y --no-install-recommends $1 2>&1 | tee "$log" >&2 && return
    unknown=$(sed -nE "s/^E: (Unable to locate package |Package ')([^' ]+).*/\2/p" "$log" | paste -sd ' ')
    if [ -n "$unknown" ] && [ "$package_lists" = complete ]; then
        refuse "this system's package archive does not have $unknown. Install that software in another way, or see docs/install.md for the supported systems."
    elif [ -n "$unknown" ]; then
        refuse "apt did not find $unknown, but it could not update all of its package lists either (see above). Make 'apt-get update' succeed, then try again."
    elif grep -q '^E: Failed to fetch' "$log"; then
        refuse "apt could not download the packages (see above). Check your network connection, then try again."
    fi
    refuse "apt could not install the packages (see above). Fix that error, then try again."
}
