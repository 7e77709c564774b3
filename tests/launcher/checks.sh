# Shared by the tests of the packages. The caller sets `scratch` to a temporary folder.
# shellcheck disable=SC2154

tried() { # WHAT COMMAND...
    local what=$1
    shift
    if "$@" >"$scratch/said" 2>&1; then
        echo "ok $what"
    else
        echo "not ok $what"
        sed 's/^/    /' "$scratch/said"
    fi
}

serves_the_page() { # COMMAND...: it must replace itself with the program, so that the signal reaches it.
    local line status
    rm -f "$scratch/address"
    mkfifo "$scratch/address"
    "$@" --no-open --json >"$scratch/address" &
    exec 7<"$scratch/address"
    read -r -t 60 line <&7
    node -e 'fetch(JSON.parse(process.argv[1]).url).then(r => r.text()).then(t => process.exit(+!t.includes("<title>Orrery")))' "$line"
    status=$?
    kill $! && wait $!
    exec 7<&-
    return "$status"
}
