# ./orrery package: a Debian package and a tarball, made by CPack of what cmake/package.cmake names.
# shellcheck disable=SC2154 # choose_build_folder sets `build`.

packages_to_package='
dpkg-dev            command:dpkg-shlibdeps
file                command:file
'

run_package() {
    [ $# = 0 ] || refuse "package takes no arguments. Run ./orrery package"
    choose_build_folder
    need_packages "be packaged" "$packages_to_package"
    build_program
    local out=$build/packages log=$build/package.log
    rm -rf "$out"
    # Everybody must be able to read what is installed, whoever packs it.
    (umask 022 && cpack --config "$build/CPackConfig.cmake" -B "$out") >"$log" 2>&1 || {
        explain_failure "$build" "$log"
        exit 1
    }
    rm -rf "$out/_CPack_Packages"
    (cd "$out" && printf '%s\n' *)
    echo "These packages are in $out"
}
