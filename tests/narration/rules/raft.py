from cases import STORE_REQUESTS, Scenario
from grammar import Rules
from rules import common, common_requests, raft_commands, raft_elections, raft_log, raft_status

SETTINGS = ("pre_vote=true", "pre_vote={true|false}", "check_quorum=false", "reads=lease", "pre_vote=true trust_resets=true",
            "snapshot_bytes=100 keep_bytes=0", "request_timeout_ms={300|1000}", "election_ms_min=300 election_ms_max=310",
            "heartbeat_ms=200 election_ms_min=1000 election_ms_max=2000")
scenario = Scenario(
    requests=(*STORE_REQUESTS, *["ask leader {SET x ?|GET x}", "do leader ask {SET x ?|GET x}"] * 2),
    commands=(
        *["do {#|leader} transfer #", "do {#|leader} members {# # #|n1 n2 n3|n2 n3|n1 n2 learners n3|n1 n2 n3 n4|n1 n2 n3 n4 n5 n6|#}"] * 2,
        "do {#|#|#|*} campaign",
        "do {#|leader|*} snapshot",
        "do # {transfer|transfer n99|transfer n1 n2|members|members n1 n99|snapshot now|ask}",
        ("{kill|pause|isolate} {leader|leader|followers}", "{heal|resume all|restart *}"),
        ("break # --at raft.{Elected|Candidacy|Committed} --then {kill|pause}", "{resume all|restart *}"),
        "set {*|*|#} {" + "|".join(setting for setting in SETTINGS if "{" not in setting) + "}",
    ),
    settings=(*SETTINGS, "initial_voters={1|2|3}"),
    sizes=(1, 2, 3, 3, 3, 4, 5, 5, 5, 7),
    speeds=("slow",) * 20 + ("lab",) * 9 + ("fast",),  # The traffic of a fast run takes long to check.
    labs=("raft",),
    scripts=(
        "raft 11 0 slow; 4000; ask leader SET x 1; 1000; isolate leader; 10; ask leader INCR x; 300; heal; 1000",
        "raft 13 3 slow; 4000; disk followers --slow 7s; 100; ask leader INCR x; 6000",
        "raft 11 0 slow; 4000; cut n1,n5/others; 10; ask n5 SET x 2; 2000; heal; 1000",
        "raft 40160 sandbox raft; failover 'timeouts=election_ms_min=300 election_ms_max=600' delay=20ms; "
        "+778ms link n2 all --loss 50%; pause n3; failover 'timeouts=election_ms_min=300 election_ms_max=600' delay=60ms; failover",
        "raft 19 0 slow initial_voters=3; 4000; do leader members n4 n5; 2000",
        "raft 17 0 slow; 4000; kill n2; 4510; do n3 campaign; 1000",
        "raft 1 0 slow; 2000; do n2 transfer n3; 10; 500; hold n2; do n2 transfer n1; 9000",
        "raft 1 3 slow; 4000; add 2; 3000; do n1 members n3 n4 n5; 1000",
        "raft 1 0 slow initial_voters=3; 2000; do n1 members n1 n2 n3 learners n4; 500",
        "raft 1 3 slow keep_bytes=0; 2000; kill n3; 10; ask n1 SET x 1; 200; do n1 snapshot; 200; restart n3; 1000",
        "raft 4311 4 slow initial_voters=1; 4346; do leader members n1 n2 n3 n4; 80; isolate n1; 1000",
        "raft 1 0 slow; 2000; pause n2; 10; isolate n2; 900; resume n2; 100; do n3,n4 campaign; 1; kill n3,n4; 6000",
        "raft 1 0 slow; 2000; restart n3; 500; do n2 members n2; 30; ask n3 SET z 1; 6000",
        "raft 1 0 slow; 2000; kill n1; 420; break n2 --at receive --then pause; 1; break n3 --at raft.Timer --then pause; 500",
        "raft 1230 sandbox raft; failover delay=20ms; link n2 all --delay 500ms; failover; "
        "failover 'timeouts=election_ms_min=300 election_ms_max=600'",
        "raft 1 0 slow; 2000; ask n1 SET x 1; 80; ask n1 GET x; 10; ask n1 GET x; 200",
        "raft 1 1 slow pre_vote=true; 2000; restart n1; 1000; add 2; 2000; do n2 campaign; 100; do n3 campaign; 100",
        "raft 1 0 slow; 2000; kill n2; 100; isolate n2; 100; restart n2; 100; do n1 members n1 n9; 10; do n1 members n1 n2; 30; "
        "set n4 keep_bytes=0; 2000",
        "raft 2 0 lab election_ms_min=300 election_ms_max=310; 3000; link all all --delay 60ms; 500; kill leader; 1000",
        "raft 1 3 slow pre_vote=true heartbeat_ms=240 election_ms_max=260; 2000; hold n1 n2; 1; link n1 n3 --delay 24ms; 2000",
        "raft 1 0 slow; 2000; kill n1; 10; do n2 transfer n3; 1000; do n2 transfer n4; 45; kill n4; 6000",
        "raft 1 0 slow; 2000; kill n3; 10; do n1 transfer n3; 10; do n1 transfer n3; 600; do n1 campaign; 100",
        "raft 1 0 slow; 2000; isolate n1; 10; do n1 members n1 n2; 10; do n1 ask SET x 2; 450; do n1 members n1; 500; heal; 2000",
        "raft 1 0 slow; 2000; add; 100; do n2 members n1 n2 n3 n4 n5 n6; 900; do n1 members n1 n2 n3 n4 n5 n6; 10; add 11; 100",
        "raft 1 3 slow reads=lease pre_vote=true trust_resets=true; 2000; ask n1 GET x; 100; ask n2 GET x; 100; kill n1; 1000",
        "raft 1 3 slow; 2000; disk n3 --slow 2s; 10; ask n2 SET x 1; 1; ask n2 GET x; 500",
        "raft 1 3 slow snapshot_bytes=100 keep_bytes=0; 2000; do n2 snapshot; 100; kill n3; 10; do n2 snapshot; 100; "
        "ask n1 SET x 1; 200; ask n1 SET x 2; 200; do n1 snapshot; 200; restart n3; 3000",
        "raft 1 0 slow; 2000; disk all --full; 100; ask n1 SET x 1; 1000",
        "raft 1 0 slow; 2000; kill n1,n2,n3; 1000; clock n4 --skew 1s; 1000; set n4 inflight=3; 1000",
    ),
)
rules = Rules(common.rules, raft_commands.rules, raft_elections.rules, raft_log.rules, raft_status.rules)
rules.drop(common_requests.command_rejected)
