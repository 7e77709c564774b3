# ./orrery site FOLDER: the whole lab as plain files, for any web server: its page, and the observer as
# WebAssembly in it.
# shellcheck disable=SC2154 # choose_build_folder sets `build`.

packages_of_site='
clang               command:clang
lld                 command:wasm-ld
llvm                command:llvm-link
binaryen            command:wasm-split
zopfli              command:zopfli
wasi-libc           header:wasm32-wasi/stdio.h
dpkg-dev            command:dpkg-source
'

# What goes into the module: see cmake/tab/libraries.cmake.
sources_of_site=(protobuf-c libyaml libzstd zlib libsodium yajl)

# Then there is a clang, by whose version the compiler's own arithmetic for WebAssembly is called.
need_packages_of_site() {
    need_packages "build the site" "$packages_of_site"
    need_packages "build the site" "libclang-rt-$(clang_version)-dev-wasm32 clang-runtime:wasm32"
}

# A site is tried in Firefox, too, where the distribution has a package of it: Debian does.
need_firefox() {
    if have apt-cache && apt-cache show firefox-esr 2>/dev/null | grep '^Package:' >/dev/null; then
        need_packages "be tested in Firefox" 'firefox-esr command:firefox-esr'
    elif ! have firefox-esr; then
        say "The site will not be tested in Firefox, because this system has no firefox-esr package."
    fi
}

# What is WebAssembly: build_for_tab TARGET. 0, or 1 with the reason said.
build_for_tab() {
    fetch_sources "$build/sources" "${sources_of_site[@]}"
    configure_and_build "$build/tab" "$1" -DCMAKE_BUILD_TYPE=Release \
        -DCMAKE_TOOLCHAIN_FILE="$root/cmake/tab/toolchain.cmake" -DORRERY_SOURCES="$build/sources"
}

# Whoever names a folder of their own by mistake must not lose it.
may_hold_a_site() { # FOLDER
    [ ! -e "$1" ] && return
    [ -d "$1" ] || refuse "$1 is a file. Choose a folder that is new, is empty, or contains an older site."
    [ -z "$(ls -A "$1")" ] || [ -f "$1/orrery.packed" ] ||
        refuse "$1 contains other files. Choose a folder that is new, is empty, or contains an older site."
}

print_notice() { # NAME FILE PACKAGE
    printf '== %s ==\n\n' "$1"
    if [ -f "$2" ]; then
        cat "$2"
    else # Minimal container images leave out /usr/share/doc.
        echo "The license is in Debian's package $3."
        say "$2 is missing, so the site only says where to find the license of $1." >&2
    fi
    echo
}

# Debian's copyright files for the C code in the WebAssembly modules, and the standard licenses that they refer to.
print_notices_of_modules() {
    local name runtime
    runtime=libclang-rt-$(clang_version)-dev-wasm32
    for name in "${sources_of_site[@]}"; do print_notice "$name" "$build/sources/$name/debian/copyright" "$name"; done
    print_notice wasi-libc /usr/share/doc/wasi-libc/copyright wasi-libc
    print_notice 'LLVM compiler-rt' "/usr/share/doc/$runtime/copyright" "$runtime"
    for name in Apache-2.0 CC0-1.0; do print_notice "$name" "/usr/share/common-licenses/$name" base-files; done
}

# The site itself, beside the page that was built before. 0, or 1 with the reason said.
build_site() {
    build_for_tab orrery.wasm || return 1
    print_notices_of_modules >"$build/page/notices.txt"
    (cd "$build/page" && node --max-semi-space-size=64 scripts/site.mjs "$build/tab/observer/tab" "$build/bin/orrery" "$root" data notices.txt site) >"$build/site.log" 2>&1 || {
        explain_failure "$build" "$build/site.log"
        return 1
    }
}

run_site() {
    if [ $# != 1 ] || [[ $1 =~ ^(-|$) ]]; then refuse "site needs an output folder. Usage: ./orrery site FOLDER"; fi
    local folder=$1 made
    may_hold_a_site "$folder"
    choose_build_folder
    need_packages_of_site
    build_program
    say "Compiling the observer to WebAssembly."
    build_site || exit 2
    made=$build/page/site
    # What else lies in an older site, such as a domain's name, stays.
    { mkdir -p "$folder" && rm -rf "$folder/assets" "$folder/data" && cp -r "$made/." "$folder/"; } ||
        refuse "$folder could not be written. The finished site is in $made"
    echo "The site is in $folder ($(du -sh "$folder" | cut -f1)). Any web server can serve it, under any URL."
}
