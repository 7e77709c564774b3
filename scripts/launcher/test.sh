# ./orrery test [NAME...]: installs and builds what the chosen tests need, then hands over to the
# runner in scripts/testing.
# shellcheck disable=SC2154 # choose_build_folder sets `build`.

# Line numbers would make these builds a fifth slower. `cmake --preset address` includes them.
sanitized=(-DCMAKE_BUILD_TYPE=Release -DORRERY_TESTS=ON -DORRERY_PAGE=OFF)

needed() { # PATTERN: whether a line of `needs` matches
    grep -qxE "$1" <<<"$needs"
}

needed_targets() { # BUILD
    sed -n "s/^$1://p" <<<"$needs" | tr '\n' ' '
}

# The tests share the user's build, so the product is compiled only once.
build_with_tests() { # TARGETS
    configure_and_build "$build" "programs $1" -DCMAKE_BUILD_TYPE=Release -DORRERY_TESTS=ON
}

install_for_tests() {
    need_packages "be tested" "$packages_to_build$packages_of_texts$packages_to_test$(browser_package)"
    if needed linters; then need_packages "be linted" "$packages_to_lint"; fi
    if needed 'clang|sanitize:.*'; then need_packages "be tested with sanitizers" "$packages_to_sanitize$(fuzz_runtime_package)"; fi
    if needed 'site|tab|wasi'; then need_packages_of_site; fi
    if needed site; then need_firefox; fi
    if needed webkit; then need_packages "be tested in WebKit" "$packages_of_webkit"; fi
    if needed tarballs; then need_packages "be tested on other platforms" "$packages_of_platforms"; fi
    if needed go; then need_packages "test its Go starter" "$packages_of_go"; fi
    if needed java; then need_jars "test Kafka's Java client" "$root/tests/client/java/pom.xml" "$build/jars/client"; fi
    if needed chrony; then need_unpacked "compare its clocks with chronyd" chrony "$build/unpacked/chrony"; fi
    if needed compilers; then need_packages "simulate Rust, C++, Java and Ruby" "$packages_of_compilers"; fi
    if needed cargo; then need_packages "test its Rust starter" "$packages_of_cargo"; fi
    if needed gdb; then need_packages "test its debugger" "$packages_to_debug"; fi
    if needed portable; then need_packages "be packaged" "$packages_to_package"; fi
    if needed containers && [ "$(id -u)" = 0 ]; then need_packages "be tested in containers" "$packages_of_containers$(docker_client_package)"; fi
    if needed engines && [ "$(id -u)" = 0 ]; then need_packages "be tested on Kubernetes and Swarm" "$packages_of_engines"; fi
    if needed manifests; then need_packages "validate its manifests" "$packages_of_manifests"; fi
    if needed 'curl|model'; then need_packages "test the model's download" 'curl command:curl'; fi
    if needed yaml; then need_packages "play random commands in its tasks" "$packages_of_yaml"; fi
    if needed postgres; then need_packages "be compared with PostgreSQL" 'postgresql command:initdb'; fi
}

# The page's tests run in the copy of the page that was built, because npm's packages are there.
copy_page_tests() {
    rm -rf "$build/page/tests" "$build/page/browser"
    cp -r "$root/observer/ui/tests" "$root/observer/ui/vitest.browser.config.ts" "$build/page/"
    cp -r "$root/tests/browser" "$build/page/browser"
}

build_webassembly() {
    if needed tab; then build_for_tab seeds.wasm || return; fi
    # A failed download fails only the tests that use the model.
    if needed model; then XDG_CACHE_HOME=$build/cache "$build/bin/orrery" model install; fi
    if needed site; then XDG_CACHE_HOME=$build/cache build_site || return; fi
}

# The runner calls this for each of its FURTHER_BUILDS, while the first tests run. run_build NAME NEED...
run_build() {
    local name=$1 build=$ORRERY_BUILD needs
    needs=$(printf '%s\n' "${@:2}")
    case $name in
    webassembly) build_webassembly ;;
    portable) build_portable "$(uname -m)" ;;
    sanitize) # Using Clang here also shows that a seed does not depend on the compiler.
        CC=clang configure_and_build "$build/sanitize" "programs $(needed_targets sanitize)" "${sanitized[@]}" \
            -DORRERY_FUZZ=ON -DORRERY_SANITIZE=address
        ;;
    thread)
        configure_and_build "$build/thread" "$(needed_targets thread)" "${sanitized[@]}" \
            -DORRERY_SANITIZE=thread '-DORRERY_UNIT_LINKS=toy;node_runtime' -DORRERY_ONLY=teller
        ;;
    esac
}

build_for_tests() {
    build_with_tests "$(needed_targets release)" || return
    if needed page; then copy_page_tests; fi
    if needed tarballs; then (run_package x86-64) && (run_package arm64); fi
}

# Distributions compile Python with profile-guided optimization. One from a version manager such as pyenv is about a
# third slower and takes twice as long to start, which adds minutes. Sets `python`.
choose_python() {
    python=python3
    [ -x /usr/bin/python3 ] && [ -z "$(PATH=/usr/bin:$PATH why_python_is_too_old)" ] || return 0
    python=/usr/bin/python3
    mkdir -p "$build/python" && ln -sf "$python" "$build/python/" && PATH=$build/python:$PATH
}

run_tests() {
    local needs word python
    if [ "${1-}" = --build ]; then
        run_build "${@:2}" || exit 1
        return
    fi
    choose_build_folder
    need_packages "be tested" 'python3 command:python3'
    choose_python
    local -a runner=("$python" -B "$root/scripts/testing/main.py")
    export ORRERY_ROOT=$root ORRERY_BUILD=$build ORRERY_BIN=$build/bin ORRERY_ARTEFACTS=$build/artefacts
    for word in "$@"; do
        case $word in -h | --help | --list) exec "${runner[@]}" "$@" ;; esac
    done
    needs=$("${runner[@]}" --needs "$@") || exit
    install_for_tests
    SECONDS=0
    build_for_tests || {
        printf '\n0 passed, 1 failed\n'
        exit 1
    }
    mkdir -p "$ORRERY_ARTEFACTS"
    # Each test has a private cache folder, where Go would compile its standard library again.
    export GOCACHE=$build/runtimes/go-cache
    ORRERY_CHROMIUM=${ORRERY_CHROMIUM:-$(find_browser)} exec "${runner[@]}" --build-seconds "$SECONDS" "$@"
}
