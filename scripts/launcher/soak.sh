# ./orrery soak [raft|kafka] [--minutes N] [--seed S]: real processes under faults and load, in rounds, each judged
# (tests/cluster/test_soak.c, tests/client/test_kafka_soak.sh). Closes with a line that says so, and exits 1 at the first
# round that does not hold.

run_soak() {
    local what=raft minutes=10 seed=1 status=0
    while [ $# -gt 0 ]; do
        case $1 in
        raft | kafka) what=$1 ;;
        --minutes | --seed)
            [[ ${2-} =~ ^[0-9]+$ ]] && [ "$2" -ge 1 ] || refuse "$1 needs a whole number of 1 or more, not '${2-}'"
            if [ "$1" = --minutes ]; then minutes=$2; else seed=$2; fi
            shift
            ;;
        *) refuse "unknown argument '$1'. Usage: ./orrery soak [raft|kafka] [--minutes N] [--seed S]" ;;
        esac
        shift
    done
    choose_build_folder
    need_packages "be tested" "$packages_to_run$packages_to_test"
    build_with_tests cluster_test_soak || exit 1
    export ORRERY_SOAK_MINUTES=$minutes ORRERY_SOAK_SEED=$seed
    if [ "$what" = raft ]; then
        "$build/tests/cluster_test_soak" || status=1
    else
        ORRERY_ROOT=$root ORRERY_BIN=$build/bin ORRERY_BUILD=$build bash "$root/tests/client/test_kafka_soak.sh" || status=1
    fi
    if [ "$status" = 0 ]; then echo "$what held for $minutes minutes"; else echo "$what did not hold: see above"; fi
    exit "$status"
}
