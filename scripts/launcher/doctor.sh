# ./orrery doctor: what is here and what is missing. Exit 0, or 2 when Orrery could not run.

trouble=no

report() { # STATE WHAT DETAIL
    printf '%-8s %-22s %s\n' "$1" "$2" "$3"
    if [ "$1" = missing ]; then trouble=yes; fi
}

version_of() {
    local version
    version=$(installed_version "$1")
    if [ -n "$version" ]; then
        echo "$version"
    elif [ -z "$environment" ] && debian_like && installed_by_debian "$1"; then
        dpkg-query -W -f '${Version}' "$1"
    else
        echo "found"
    fi
}

report_packages() { # LIST STATE-WHEN-MISSING
    local package probe
    while read -r package probe _; do
        [ -n "$package" ] || continue
        if [ -z "$(missing_of "$package $probe")" ]; then
            report ok "$package" "$(version_of "$package")"
        else
            report "$2" "$package" "$(install_command "$package" || echo "install your system's equivalent")"
        fi
    done <<<"$1"
}

report_compiler() {
    local dir
    dir=$(mktemp -d)
    printf '#include <stdio.h>\nint main(void) { return puts("runs") < 0; }\n' >"$dir/a.c"
    if ! have cc; then
        report missing "C compiler" "there is no command called cc"
    elif cc -std=c11 -o "$dir/a" "$dir/a.c" 2>/dev/null && "$dir/a" >/dev/null; then
        report ok "C compiler" "$(cc --version | sed -n 1p)"
    else
        report missing "C compiler" "$(command -v cc) cannot compile and run a program"
    fi
    rm -rf "$dir"
}

report_kernel() {
    local release major minor
    release=$(uname -r)
    IFS=.- read -r major minor _ <<<"$release"
    # Older kernels are unsupported because the tests need pidfd_open, which Linux 5.3 added.
    if [ "$(uname -s)" = Linux ] && { [ "$major" -gt 5 ] || { [ "$major" = 5 ] && [ "${minor:-0}" -ge 3 ]; }; }; then
        report ok "kernel" "Linux $release: memfd, pdeathsig, pidfd"
    else
        report missing "kernel" "$(uname -s) $release: Linux 5.3 or newer is needed"
    fi
    local files
    files=$(ulimit -n)
    if [ "$files" != unlimited ] && [ "$files" -lt 4096 ]; then
        report note "open files" "$files: clusters of hundreds of nodes need more (ulimit -n 8192)"
    else
        report ok "open files" "$files"
    fi
}

report_folder() { # WHAT PATH
    local dir=$2
    while [ ! -e "$dir" ] && [ "$dir" != / ]; do dir=$(dirname "$dir"); done
    if [ -w "$dir" ]; then
        report ok "$1" "$2, $(df -Ph "$dir" | awk 'NR == 2 { print $4 }') free"
    else
        report missing "$1" "$2 is not writable"
    fi
}

# Nodes take any free ports of loopback: three each.
report_ports() {
    local low high
    if ! read -r low high 2>/dev/null </proc/sys/net/ipv4/ip_local_port_range; then
        report note "ports" "the range of free ports cannot be read"
    elif [ $((high - low)) -lt 3000 ]; then
        report note "ports" "$((high - low)) are available, which is too few for a thousand nodes"
    else
        report ok "ports" "$low to $high; each node uses three"
    fi
}

run_doctor() {
    [ $# = 0 ] || refuse "doctor takes no arguments. Run ./orrery doctor"
    choose_build_folder
    local too_old
    # Installing the other packages would not help, so they are not listed.
    too_old=$(list_too_old)
    if [ -n "$too_old" ]; then
        echo "$too_old"
        refuse "$(advice_for_old_tools)"
    fi
    echo "To run:"
    if [ -n "$environment" ]; then report ok "conda-forge tools" "$environment"; fi
    report_compiler
    report_packages "$packages_to_build" missing
    report_packages "$packages_of_texts" absent
    report_kernel
    report_ports
    report_folder "build folder" "$build"
    report_folder "state folder" "${XDG_STATE_HOME:-${HOME:-/}/.local/state}/orrery"
    report_folder "temporary files" "${TMPDIR:-/tmp}"
    echo
    if [ -x "$build/bin/orrery" ] && "$build/bin/orrery" doctor 2>/dev/null; then echo; fi
    echo "For the default tests:"
    why_python_is_too_old
    report_packages "$packages_to_test$(browser_package)" absent
    echo
    echo "For the extended tests:"
    report_packages "$packages_to_lint$packages_to_sanitize$(fuzz_runtime_package)$packages_of_go$packages_of_containers" absent
    echo
    echo "To build the static site:"
    report_packages "$packages_of_site" absent
    echo
    if [ "$trouble" = yes ]; then
        say "orrery: the items marked 'missing' above are required. On Debian and Ubuntu, './orrery --yes' installs the packages."
        exit 2
    fi
    echo "Orrery can run."
}
