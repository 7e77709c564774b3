# Where and how it is built. Ninja decides what is to do; cmake runs only for a folder without a
# build, when an option changes, or when ninja says so.

# Sets `build`, and selects the tools that the build in that folder uses.
choose_build_folder() {
    find_build_folder
    use_environment
}

# Sets `build`: build/ here, or where this folder is read-only, one in the user's cache.
find_build_folder() {
    build=$root/build
    if [ -d "$build" ] && [ -w "$build" ]; then return; fi
    if [ ! -e "$build" ] && [ -w "$root" ]; then
        mkdir -p "$build"
        return
    fi
    local cache=${XDG_CACHE_HOME:-${HOME:-}/.cache}
    build=$cache/orrery/build-$(printf '%s' "$root" | cksum | cut -d' ' -f1)
    if ! mkdir -p "$build" 2>/dev/null || [ ! -w "$build" ]; then
        refuse "neither $root nor $cache is writable. Copy the folder to a writable place, or set XDG_CACHE_HOME."
    fi
    [ -x "$build/bin/orrery" ] || say "$root is read-only, so Orrery is built in $build"
}

need_room() { # FOLDER CMAKE-OPTION...
    local free needed_mb=200
    case "$*" in *-DORRERY_TESTS=ON* | *-DORRERY_BENCH=ON*) needed_mb=1500 ;; esac
    free=$(df -Pk "$1" 2>/dev/null | awk 'NR == 2 { print $4 }')
    [ -z "$free" ] || [ "$free" -ge $((needed_mb * 1024)) ] ||
        refuse "only $((free / 1024)) MB are free for $1, but this build needs about $needed_mb MB. Free some space first."
}

# One build at a time in one folder. The lock is file 9, and ends with end_of_build().
begin_build() {
    exec 9>"$1/.lock"
    # Another command that has nothing to build holds the lock only for a moment.
    if ! flock -w 2 9; then
        say "Another build is running in $1; waiting for it to finish."
        flock 9
    fi
}

end_of_build() {
    exec 9>&-
}

# Says why a build failed. explain_failure FOLDER LOG
explain_failure() {
    if grep -q 'No space left on device' "$2"; then
        refuse "the disk is full. Free some space for $1, then try again."
    fi
    if grep -qE 'No CMAKE_C_COMPILER could be found|Could not find compiler set in|is not a full path to an existing compiler|C compiler .* is not able to compile' "$2"; then
        refuse "no working C compiler was found. On Debian and Ubuntu, run: apt-get install gcc libc6-dev"
    fi
    if grep -qE 'npm (error|ERR!) (code )?(network|ENOTFOUND|EAI_AGAIN|ECONNREFUSED|ETIMEDOUT)' "$2"; then
        refuse "npm could not download the packages that build the page. The first build needs a network connection."
    fi
    # From the first error on, without the commands' own lines.
    { grep -m 40 -nE 'error|Error|FAILED|undefined reference' "$2" || tail -n 20 "$2"; } >&2
    say "The build failed. Its full output is in $2"
}

# Whether the build in FOLDER already has these options. is_configured FOLDER CMAKE-OPTION...
is_configured() {
    local folder=$1 option cached
    shift
    [ -f "$folder/build.ninja" ] || return 1
    cached=$(sed -nE 's/^([A-Z_]+):[A-Z]+=/-D\1=/p' "$folder/CMakeCache.txt")
    for option in "$@"; do
        [[ $'\n'$cached$'\n' = *$'\n'"$option"$'\n'* ]] || return 1
    done
}

# Without its log, Ninja builds everything again.
forget_configuration() { # FOLDER
    [ ! -f "$1/CMakeCache.txt" ] || rm -rf "$1"/{CMakeCache.txt,CMakeFiles,build.ninja,.ninja_log,Makefile}
}

# configure_and_build FOLDER TARGETS CMAKE-OPTION...: 0, or 1 with the reason said.
configure_and_build() {
    local folder=$1 targets=$2 status=0
    shift 2
    mkdir -p "$folder"
    set -- "$@" "-DORRERY_PAGE_DIR=$build/page" ${ORRERY_WERROR:+"-DORRERY_WERROR=$ORRERY_WERROR"}
    begin_build "$folder"
    # CMake refuses a cache that was made for another source folder (this one was moved or copied)
    # or for another generator (a plain `cmake -B build` chooses Make).
    if [ -f "$folder/CMakeCache.txt" ] && ! {
        grep -qxF "CMAKE_HOME_DIRECTORY:INTERNAL=$root" "$folder/CMakeCache.txt" &&
            grep -qxF CMAKE_GENERATOR:INTERNAL=Ninja "$folder/CMakeCache.txt"
    }; then
        forget_configuration "$folder"
    fi
    if ! is_configured "$folder" "$@"; then
        need_room "$folder" "$@"
        cmake -S "$root" -B "$folder" -G Ninja "$@" >"$folder/configure.log" 2>&1 9>&- || {
            explain_failure "$folder" "$folder/configure.log"
            end_of_build
            return 1
        }
    fi
    # shellcheck disable=SC2086
    ninja -C "$folder" $targets 2>&1 9>&- | show_progress "$folder/build.log" || status=1
    if [ "$status" != 0 ]; then explain_failure "$folder" "$folder/build.log"; fi
    end_of_build
    return "$status"
}

# The two programs, for use.
build_program() {
    local first=no
    if [ ! -x "$build/bin/orrery" ] || environment_is_lost; then
        need_new_tools # This comes first, because it can change `packages_to_run`.
        need_packages "be built" "$packages_to_run"
        first=yes
        say "Building Orrery in $build. The first build takes about two minutes on two cores."
    fi
    if ! configure_and_build "$build" programs -DCMAKE_BUILD_TYPE=Release; then
        # A package may have gone since.
        need_packages "be built" "$packages_to_run"
        exit 2
    fi
    if [ "$first" = yes ]; then say "Built."; fi
}
