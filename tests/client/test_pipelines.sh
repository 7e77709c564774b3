# The stores without transactions answer a long pipeline, and run no command of a transaction.
for store in cap quorum eventual hashing; do (
    # shellcheck source=tests/client/cluster.sh
    source "${ORRERY_ROOT:?}/tests/client/cluster.sh"
    need redis-tools redis-cli
    begin 'redis-cli -p ' "$store" --no-timeline
    ask() { timeout 60 redis-cli -p "$(port_said)" "$@" 2>&1; }
    expect() { # WHAT PATTERN TEXT
        if [[ $3 =~ $2 ]]; then echo "ok $store $1"; else echo "not ok $store $1: $3"; fi
    }
    expect "refuses a whole transaction" 'did not run.*none of the commands ran.$' \
        "$(printf 'multi\nset unset 1\nexec\nget unset\n' | ask)"
    if [ "$store" = cap ]; then
        expect "accepts 300 pipelined writes to a new key" 'errors: 0, replies: 300' \
            "$(printf 'SET k %d\r\n' {1..300} | ask --pipe)"
    fi
) done
