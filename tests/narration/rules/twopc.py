"""The cases for two-phase commit and its teller clients."""

from cases import Scenario
from grammar import Rules
from rules import common, twopc_clients, twopc_faults, twopc_transactions

CLIENT = "{n6|n6|n5|@}"
LOG_WRITE = "twopc.{Logging|Logged} record="
IN_DOUBT = "twopc 1 0 slow; 1000; break n1 --at 'twopc.Logging record=COMMIT'; 2000"
THEN = "--then {kill|kill|power|pause}"

scenario = Scenario(
    requests=(
        *[f"do {CLIENT} pay {{a b=5|b a=7|c a=1 b=2|a a=5|a c=999|a z=1}}"] * 3,
        "{ask n1|ask n1|ask #|do # ask} {GET a|GET b|GET z|SET a ?|SET c text|INCRBY b -999|INCR c|MSET a ? b ?|MGET a b c|DEL z|EXISTS a}",
        "{ask n1|do n1 ask} {GET a|MSET a ? b ? c ?|DECRBY a 5|INCRBY b 5}",
        ("ask n1 BEGIN", "ask n1 {COMMIT|COMMIT|ROLLBACK|RESET}"),
        "{ask #|do # ask} {PING|NONSENSE|GET|BEGIN|COMMIT|MULTI|EXEC}",
        f"do {CLIENT} ask {{n1|#}} {{GET a|MSET a ? b ?|PING|NONSENSE}}",
    ),
    commands=(
        *[(f"break n1 --at '{LOG_WRITE}{{COMMIT|COMMIT|COMMIT|ABORT|COLLECTING|END|NUMBERS}}' {THEN}", "{restart|restart|resume} n1")] * 2,
        (f"break $ --at '{LOG_WRITE}{{PREPARED|PREPARED|COMMITTED|ABORTED}}' {THEN}", "{restart|restart|resume} $"),
        (f"break n1 --at '{{send Prepare|receive Vote|send Commit|twopc.Decided|receive Ack}}' {THEN}", "{restart|restart|resume} n1"),
        (f"break $ --at '{{receive Prepare|twopc.Voted|send Vote|receive Commit|send Ack}}' {THEN}", "{restart|restart|resume} $"),
        ("hold {n1|#} --only {Prepare|Vote|Commit|Ack}", "hold --off"),
        "do {#|#|#|n2,n3} veto{||| now}",
        "do # decide {2|3|4|x} {commit|abort}",
        f"do {CLIENT} {{pay a|ask GET}}",
        f"set {CLIENT} {{every_ms=0|every_ms=200|think_ms=1500|timeout_ms=300|read_percent=60|max_amount=300}}",
        "set n1 {vote_timeout_ms=150|idle_ms=300|variant=basic|variant=presumed-commit}",
    ),
    settings=("variant=presumed-commit", "variant={basic|presumed-commit}", "{decision_log=raft|variant=basic}", "one_phase=false",
              "{read_only=false|lazy_ack=true|overdraft=true|standalone=true}", "vote_timeout_ms={150|4000}"),
    sizes=(0,) * 8 + (1, 2, 3, 5),
    labs=("two-phase-commit",),
    scripts=(
        "twopc 70284 0 lab variant=presumed-commit; 4300; do n6 pay a b=5; 2900; disk n4,n1 --slow 5s; 10; ask n1 MSET a 1 b 1; 13000",
        "twopc 70132 2 fast; 4226; hold n2 --only Ack; 12000",
        "twopc 1 sandbox two-phase-commit; pay crash=before; +15ms kill n5",
        "twopc 1 0 slow vote_timeout_ms=8000; 1000; disk n2,n3 --slow 1500ms; 4000",
        f"{IN_DOUBT}; do n2 decide 1 commit; 500; restart n1; 3000",
        f"{IN_DOUBT}; link n1 n2 --cut; 1000; restart n1; 3000; heal; 3000",
        "twopc 1 0 slow variant=presumed-commit; 1000; break n1 --at 'twopc.Logged record=COLLECTING'; 2000; restart n1; 1000",
        "twopc 1 0 slow variant=basic; 1000; disk n1 --slow 2s; break n2 --at 'receive Prepare' --then pause; 4500",
        "twopc 1 0 slow decision_log=raft; 3000; break n1 --at 'receive Vote'; 6000",
        "twopc 1 0 slow; 1900; link n1 all --delay 2s --one-way; 100; kill n1; 3000",
        "twopc 1 0 slow; 1000; pause n1; ask n1 GET a; 3000; resume n1; 1000",
        "twopc 1 0 slow; 1780; pause n2; 100; pause n1; 3000; resume n1; 1000",
        "twopc 1 0 slow; 300; ask n1 SET c 1; ask n1 GET c; ask n1 GET z; ask n2 GET b; do n6 ask n2 PING; 1500",
        "twopc 1 0 slow; 300; do n2 veto now; do n4 veto; do n4 veto; 2000; pause n4; do n4 veto; 100; kill n4; 100",
        "twopc 1 0 slow; 1000; kill n1; 1000",
        "twopc 1 0 slow; 1900; kill n2; 500; restart n2; 2000",
        "twopc 1 sandbox two-phase-commit; cut n2/n3; link n1 all --delay 500ms; pay; heal; pay",
        "twopc 3247 3 fast; 4373; ask n1 BEGIN; break n2 --at twopc.Voted --then pause; 7000; ask n1 INCR c; 6000",
        "twopc 3141 0 lab lazy_ack=true; 4352; link n4 all --delay 900ms; 5900; cut n4,n5/others; 1500",
        "twopc 1 0 slow; 300; set n1 decision_log=raft; 10; pause n2; 40",
        "twopc 1 sandbox two-phase-commit; pay; +750ms pause n1; kill n1; pay",
        "twopc 1 0 slow; 200; do n1 ask BEGIN; do n1 ask SET a 1; do n1 ask COMMIT; 600",
        "twopc 1 0 slow; 200; cut n2/others; remove n1; heal; 40; link n6 all --delay 400ms; 40",
        "twopc 1 0 slow variant=presumed-commit; 1000; break n1 --at twopc.Decided; 1500; restart n1; 1000",
        "twopc 1 0 slow; 1960; do n2 decide 1 abort; 200",
        "twopc 1 0 slow; 1900; do n2 decide 1 abort; do n3 decide 1 commit; 500",
        "twopc 1 0 slow; 1900; cut n1/n5; 3000",
        "twopc 1 0 slow; 1000; set n5 timeout_ms=300; 2000",
        "twopc 1 0 slow; 100; disk n1 --slow 3s; 4000",
        "twopc 1 0 slow; 1000; disk n1 --slow 1500ms; 3000",
        "twopc 2 0 fast; 1000; link all all --delay 600ms; 9000",
        "twopc 1 0 slow; 1600; link n5 n1 --delay 4s; 7000",
        "twopc 3 0 slow; 4000; disk n1 --slow 3s; 3000; power n1; 500; restart n1; 1000",
        "twopc 1097 0 slow; 4278; disk n4,n1 --fail-sync; 1000",
        "twopc 1362 0 slow; 4375; isolate n1; 900; heal n1; pause n1; 600",
        "twopc 1 0 slow; 1000; break n1 --at 'twopc.Logging record=END'; 1500; restart n1; 500",
    ),
)
rules = Rules(common.rules, twopc_transactions.rules, twopc_clients.rules, twopc_faults.rules)
rules.drop(*twopc_clients.REPLACED)
