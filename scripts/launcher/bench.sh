# ./orrery bench [NAME...] [--quick] [--json FILE] runs tests/bench/bench_NAME.c and bench_NAME.sh.
# Each of them prints one line of JSON per result: {"what": "cost of an event", "value": 0.21, "unit": "us"}.
# A result may add a target ("aim": "< 0.3", "met": true) and the range of its samples ("range": [0.19, 0.3]).
# "name" is an alias of "what", and other lines are passed through.
# --quick sets ORRERY_BENCH_QUICK, which tells each benchmark to finish within a minute.

packages_to_bench='
python3             command:python3
kcat                command:kcat
redis-server        command:redis-server
redis-tools         command:redis-benchmark
etcd-server         command:etcd
serf                command:serf
iproute2            command:ip
libnghttp2-dev      module:libnghttp2
libhiredis-dev      module:hiredis
libpq-dev           module:libpq
libmemcached-dev    module:libmemcached
postgresql          command:initdb
'

bench_names() {
    local file
    for file in "$root"/tests/bench/bench_*.c "$root"/tests/bench/bench_*.sh; do
        [ -e "$file" ] || continue
        file=${file##*/bench_}
        printf '%s\n' "${file%.*}"
    done | sort -u
}

run_bench() { # NAME: its lines on stdout
    local script=$root/tests/bench/bench_$1.sh program=$build/bench/tests/bench_$1
    if [ -e "$root/tests/bench/bench_$1.c" ]; then
        ORRERY_BIN=$build/bench/bin "$program" || return
    fi
    if [ -e "$script" ]; then
        ORRERY_ROOT=$root ORRERY_BUILD=$build ORRERY_BIN=$build/bench/bin ORRERY_PAGE=$build/page ORRERY_TAB=$build/tab ORRERY_CHROMIUM="${ORRERY_CHROMIUM:-$(find_browser)}" bash "$script" || return
    fi
}

run_benches() {
    local names=() all json='' name lines status=0
    all=$(bench_names | tr '\n' ' ')
    while [ $# -gt 0 ]; do
        case $1 in
        --json)
            [ $# -ge 2 ] || refuse "--json needs the name of an output file"
            json=$2
            shift
            ;;
        --quick) export ORRERY_BENCH_QUICK=1 ;;
        -*) refuse "unknown option '$1'. Usage: ./orrery bench [NAME...] [--quick] [--json FILE]" ;;
        *)
            case " $all" in
            *" $1 "*) names+=("$1") ;;
            *) refuse "there is no benchmark called '$1'. The benchmarks are: ${all% }" ;;
            esac
            ;;
        esac
        shift
    done
    # The comparison with Apache Kafka is a large download, so it runs only by name.
    # shellcheck disable=SC2206
    [ ${#names[@]} -gt 0 ] || names=(${all/apache-kafka /})
    choose_build_folder
    need_packages "be measured" "$packages_to_run$packages_to_bench$(browser_package)
"
    configure_and_build "$build/bench" all -DCMAKE_BUILD_TYPE=Release -DORRERY_BENCH=ON || exit 1
    if [[ " ${names[*]} " == *" site "* ]]; then
        need_packages_of_site
        { build_site && build_for_tab seeds.wasm; } || exit 1
    fi
    if [[ " ${names[*]} " == *" distilbert "* ]]; then
        need_packages_of_site
        need_packages "be compared with ONNX Runtime" 'python3-venv python:ensurepip'
        build_for_tab transformer.wasm || exit 1
    fi
    if [[ " ${names[*]} " == *" limits "* ]]; then
        need_packages "be tested" "$packages_to_test"
        build_with_tests 'unit_tests cluster_tests' || exit 1
    fi
    if [[ " ${names[*]} " == *" engines "* ]] && [ "$(id -u)" = 0 ]; then
        need_packages "be measured on Kubernetes" "$packages_of_containers$packages_of_engines"
    fi
    if [[ " ${names[*]} " == *" apache-kafka "* ]]; then
        need_jars "be compared with Apache Kafka" "$root/tests/bench/apache-kafka.pom.xml" "$build/jars/apache-kafka"
    fi
    lines=$(mktemp)
    for name in "${names[@]}"; do
        say "measuring $name ..."
        run_bench "$name" | python3 -B "$root/scripts/launcher/bench_progress.py" "$name" >>"$lines" || {
            say "orrery: the benchmark $name failed"
            status=1
        }
    done
    python3 "$root/scripts/launcher/bench_table.py" ${json:+--json "$json"} <"$lines" || status=1
    rm -f "$lines"
    exit "$status"
}
