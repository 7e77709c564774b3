"""check.py ORRERY quick|full [PATTERN]: tests `orrery try mit-kv` with our own solutions, in the layouts of two editions.

The quick part runs the cases that FULL does not match, and the full part runs the others. A PATTERN selects cases instead."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
import traceback
from pathlib import Path

HERE = Path(__file__).resolve().parent
ORRERY, PART = os.path.abspath(sys.argv[1]), sys.argv[2]
GO_MINOR = int(re.search(r"go1\.(\d+)", subprocess.check_output(["go", "env", "GOVERSION"], text=True))[1])
FULL = (r"passes everything|no-entry|installs-again|trusts-wrong|a race|move-forgets|wakes-on-index|later parts"
        r"|sleeps|keeps-|gives-up|always-maybe|pauses-all|no-op|late snapshot|older editions|no pointer")
LABS = {"kvraft": 2024, "shardkv": 2024, "kvraft1": 2025, "shardkv1": 2025}
SCREEN_ROWS = 24
# Each planted bug has a scenario whose default seeds find it, and a pattern of the report. {WORD} is the line with the comment WORD.
FAILURES = [
    ("kvraft", "bug-wakes-on-index", "service --scenario partitions", "linearizable: "),
    ("kvraft", "bug-reads-locally", "service --scenario partitions", r'Get\("\d"\) missed \w+\(.*which had already returned.* at {local read}'),
    ("kvraft", "bug-reads-locally", "service --scenario idle-restart", r"missed .*even after an election, a snapshot or a restart"),
    ("kvraft", "no-op bug-reads-locally", "service --scenario idle-restart", "missed "),
    ("kvraft", "bug-sleeps", "service --scenario speed", r"needed 1\d\d\.\d ms per write, but the course allows 33.3 ms"),
    ("kvraft", "bug-keeps-requests", "snapshots --scenario snapshot-size", r"snapshot of \d+ bytes on n\d, but the course allows 500"),
    ("kvraft", "bug-blocks-applier", "service --scenario partitions", r"did not return during 20 s.*{notification} \(chan send\)"),
    ("kvraft", "bug-stops-compacting", "snapshots --scenario lagging", r"disk-size: n\d kept \d+ bytes of Raft state"),
    ("kvraft", "bug-forgets-log", "service --scenario crashes --faults blackout", "applied a different command at index"),
    ("kvraft", "bug-unsaved-vote", "service --scenario staged", "were both leaders of term.*crashed, and restarted"),
    ("kvraft1", "bug-trusts-wrong-leader", "service --scenario new-leaders", "returned ErrVersion, but took effect.*ErrMaybe.*{returned}"),
    ("kvraft1", "bug-creates-no-key", "service --scenario lost-replies", r"Put\(.*, 0\) returned ErrNoKey(?!.*delays no goroutine)"),
    ("kvraft1", "bug-sends-no-put", "service --scenario lost-replies", "ErrMaybe, but a later Get saw no newer version.*{unsent} without an RPC"),
    ("kvraft1", "bug-gives-up", "service --scenario crashes", "linearizable: .*ErrMaybe"),
    ("kvraft1", "bug-always-maybe", "service --scenario speed", "got ErrMaybe from a Put, although nothing failed"),
    ("shardkv", "bug-move-forgets-clerks", "shards --scenario moves", r"took effect twice.*gave shard \d to group 10\d"),
    ("shardkv", "bug-no-entry-in-new-term", "shard-snapshots --scenario finished-move --sim --seed 4 --headless --set timeout_ms=5000",
     "did not return during 5 s.*the idle group 101.*in its own term"),
    ("shardkv", "bug-query-goes-back", "shards --scenario moves --for 2s", r"got configuration \d+ from Query after configuration \d+"),
    ("shardkv1", "bug-installs-again", "controllers", "linearizable: "),
    ("shardkv1", "bug-never-gives-up", "controllers --scenario competition", "A controller kept calling a group that had left"),
    ("shardkv1", "bug-pauses-all-shards", "shards --scenario stalled-move", r"finished \d+ Gets during a move, but the course requires 100"),
    ("shardkv1", "bug-keeps-shards", "shard-snapshots --scenario deletion", r"a move of shards had added \d+ bytes to the snapshots"),
]
ADAPTER_WORDS = r"orrery_adapter|\bgob\b|fsync|in_reply_to|still_handling|led_term"


def lay_out(lab):
    """Returns the lab's folder in a new copy of the solutions."""
    source = Path(tempfile.mkdtemp(dir=".")) / "src"
    for layer in ("../mit_raft/common", "../mit_raft/2025", "common", str(LABS[lab])):
        shutil.copytree(HERE / layer, source, dirs_exist_ok=True)
    return source / lab


def orrery(line, code, variants=""):
    done = subprocess.run([ORRERY, *line.split()], env={**os.environ, "KV_VARIANTS": variants, "RAFT_VARIANTS": variants}, text=True,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    assert done.returncode == code, f"With the variants '{variants}', orrery {line} exited with {done.returncode}:\n{done.stdout}"
    return done.stdout


def expect(pattern, output):
    def marked_line(match):
        return next(f"{file.name}:{number}" for file in HERE.parent.glob("mit_*/**/*.go")
                    for number, line in enumerate(file.read_text().splitlines(), 1) if line.endswith(f"// {match[1]}"))
    assert re.search(re.sub(r"\{([a-z ]+)\}", marked_line, pattern), " ".join(output.split())), f"no {pattern} in:\n{output}"


def expect_one_screen(output):
    report = output[output.index("failed   "):]
    assert sum(max(1, (len(line) + 79) // 80) for line in report.splitlines()) <= SCREEN_ROWS, report
    assert not re.search(ADAPTER_WORDS, report), report
    assert not re.search(r"RPCs:\n( +\.\.\.\n)* +n\d", report), f"a reply without its request in:\n{report}"


def passes(lab, test):
    folder = lay_out(lab)
    before = {path: path.is_file() and path.read_bytes() for path in folder.parent.rglob("*")}
    output = orrery(f"try {test} --strict -- {folder}", 0)
    assert "could not instrument" not in output and "global variables" not in output, output
    assert before == {path: path.is_file() and path.read_bytes() for path in folder.parent.rglob("*")}
    return output


def passes_each_check(lab, test):
    output = passes(lab, f"mit-kv-{test} --sim --seed 1 --headless --verbose")
    for check in ("election-safety", "state-machine-safety", "linearizable", "liveness"):
        expect(f"passed {check}:", output)


def finds(lab, bug, test, pattern):
    # Each further job would start its own servers, which costs more than the few seeds before a failure.
    output = orrery(f"try mit-kv-{test} --jobs 1 --no-shrink -- {lay_out(lab)}", 1, bug)
    expect(pattern, output)
    expect_one_screen(output)


def a_failure_is_shrunk_and_its_commands_lead_to_the_server():
    bug, folder = "bug-snapshot-forgets-clerks", lay_out("kvraft")
    output = orrery(f"try mit-kv-snapshots --scenario blackouts --jobs 1 -- {folder}", 1, bug)
    expect(r"took effect twice.*the reply was lost.*received the command on applyCh with index \d+", output)
    expect_one_screen(output)
    assert "--set only=" in output, output
    repeated = orrery(re.search(r"try mit-kv-snapshots .*", output)[0].replace(" -- ", " --record twice.orr -- "), 1, bug)
    expect(re.escape(re.search(r"Append.* took effect twice", output)[0]), repeated)
    expect(r"To debug n\d at", repeated)
    expect(r"steps of n\d\. Its messages and events match the recording", orrery(re.search(r"debug twice.orr .*", repeated)[0], 0, bug))
    expect(r"n\d sent the command \{.*Kind:Append.* on applyCh", orrery("log twice.orr", 0))


def a_race_between_a_snapshot_and_the_applier_is_named():
    output = orrery(f"try mit-kv-snapshots --scenario lagging --strict --jobs 1 --no-shrink -- {lay_out('kvraft')}", 1, "bug-handler-sends-snapshot")
    expect(r"apply-order: on n\d, {applier} sent index \d+ on applyCh after the snapshot of index \d+", output)
    expect("the test passes if Orrery delays no goroutine", output)
    expect_one_screen(output)


def edit(file, old, new):
    """Returns the place of the change, such as raft.go:12."""
    text = file.read_text()
    file.write_text(text.replace(old, new))
    return f"{file.name}:{text[:text.index(old)].count(chr(10)) + 1}"


def a_late_snapshot_is_named():
    folder = lay_out("kvraft")
    line = edit(folder.parent / "raft/replication.go", "rf.commit(args.PrevIndex)", "rf.commit(args.PrevIndex); rf.lastApplied = rf.Base; "
                "go func(m ApplyMsg) { rf.applyCh <- m }(rf.snapshotMessage())")
    output = orrery(f"try mit-kv-snapshots --scenario lagging --jobs 1 --no-shrink -- {folder}", 1)
    expect(rf"{line} sent the snapshot of index \d+ on applyCh after index", output)
    expect_one_screen(output)


def misuses_of_gob_are_named():
    folder = lay_out("kvraft")
    raft = folder.parent / "raft"
    for name in ("Commit int", "Commit:", "Commit <", "Commit\n"):
        edit(raft / "replication.go", name, name.replace("C", "c"))
    edit(raft / "replication.go", "var reply AppendReply", "reply := AppendReply{Retry: 1}")
    edit(raft / "raft.go", "type durable struct {", "type durable struct { votes int")
    edit(raft / "raft.go", "&durable{},", "&durable{VotedFor: nobody},")
    for test in (f"mit-raft-log --sim --seed 1 --headless -- {raft}", f"mit-kv-service --scenario crashes --sim --seed 1 --headless -- {folder}"):
        output = orrery(f"try {test}", int("raft-log" in test))
        expect(r"Gob drops lowercase fields \(durable.votes, AppendArgs.commit\)", output)
        expect("gob-fields: gob drops lowercase fields: durable.votes, AppendArgs.commit", output)
        expect("gob-defaults: .*: durable.VotedFor at {restore}, AppendReply.Retry", output)


def a_reply_that_is_no_pointer_is_named():
    folder = lay_out("kvraft")
    edit(folder / "server.go", "Do(args *Args, reply *Reply) {", "Do(args *Args, copied Reply) { reply := &copied")
    output = orrery(f"try mit-kv-service --scenario lost-replies --sim --seed 1 --headless -- {folder}", 1)
    expect(r"KVServer.Do is no RPC handler, because its reply \(kvraft.Reply\) is not a pointer", output)


def older_editions_lack_some_of_the_tests():
    folder = lay_out("kvraft")
    (folder / "test_test.go").write_text("package kvraft\nfunc TestBasic3A() {}\n")
    expect("scenario", orrery(f"try mit-kv-service --scenario speed -- {folder}", 2))
    expect("restarts, finished-move, idle-groups(?!, deletion)", orrery(f"try mit-kv-shard-snapshots --scenario deletion -- {lay_out('shardkv')}", 2))


def an_unwritten_service_is_named():
    expect("not ready for mit-kv-service yet", orrery(f"try mit-kv -- {lay_out('kvraft')}", 3, "unwritten-service"))


def rare_snapshots_count_as_written():
    orrery(f"try mit-kv-snapshots --scenario lagging --for 1s --seeds 1 -- {lay_out('kvraft')}", 0, "rare-snapshots")


def unwritten_later_parts_are_named():
    expect("not ready for mit-kv-snapshots yet", orrery(f"try mit-kv-snapshots -- {lay_out('kvraft1')}", 3, "unwritten-snapshots"))
    expect("not ready for mit-kv-controllers yet", orrery(f"try mit-kv-controllers -- {lay_out('shardkv1')}", 3, "unwritten-recovery"))


def a_handler_may_wait_in_a_group_that_lost_its_shard():
    folder = lay_out("shardkv")
    # The same build also repeats the controller's constant, as many solutions do.
    (folder / "common.go").write_text('package shardkv\nimport "course/shardctrler"\nconst NShards = shardctrler.NShards\n')
    flags = "--for 4s --concurrency 1 --rate 40 --set moves=0.3 --set lost_replies=0"  # No other Clerk keeps the group busy.
    orrery(f"try mit-kv-shards --scenario moves {flags} --sim --seed 1 --headless -- {folder}", 0, "waits-after-move")


def a_solution_without_instrumentation_may_rely_on_one_process():
    folder = lay_out("kvraft")
    # Only one of these two files gets the adapter's Mutex.
    (folder / "debug.go").write_text('package kvraft\nimport "sync"\nvar logLock sync.Mutex\n')
    (folder / "lock.go").write_text('package kvraft\nimport "sync"\nvar _ *sync.Mutex = &logLock\n')
    expect("could not instrument", orrery(f"try mit-kv-snapshots --scenario blackouts --for 4s --sim --seed 1 --headless -- {folder}", 0))


def a_shared_global_and_an_exit_are_named():
    folder = lay_out("kvraft")
    (folder / "shared.go").write_text('package kvraft\nimport "log"\nvar servers = map[int]bool{}\n'
                                      'func enlist(me int) { servers[me] = true }\n'
                                      'func callRoll() { if len(servers) < 3 { log.Fatal("alone") } }\n')
    server = folder / "server.go"
    server.write_text(server.read_text().replace("kv := new(", "enlist(me); kv := new(").replace("*Reply) {", "*Reply) { callRoll()"))
    output = orrery(f"try mit-kv --jobs 1 --no-shrink -- {folder}", 1)
    expect(r"Warning: your code changes global variables: servers \(shared.go:4\)\..*may not be a bug.*exit at shared.go:5", output)


def a_clerk_that_exits_shows_its_open_call():
    folder = lay_out("kvraft")
    edit(folder / "server.go", "Do(args *Args, reply *Reply) {", "Do(args *Args, reply *Reply) { if args.Seq == 9 { select {} }")
    edit(folder / "client.go", '"time"', '"time"; "log"')
    edit(folder / "client.go", "for ck.seq++;", 'defer time.AfterFunc(3*time.Second, func() { log.Fatal("giving up") }).Stop(); for ck.seq++;')
    output = orrery(f"try mit-kv-service --scenario lost-replies --sim --seed 1 --headless -- {folder}", 1)
    expect(r"Do\{.*Seq:9\} n\d.* had not returned from its handler.*giving up", output)


def bad_input_is_refused():
    folder = lay_out("kvraft")
    expect("the folder that holds your client.go", orrery(f"try mit-kv -- {folder.parent / 'raft'}", 2))
    expect("the folder that holds your raft.go", orrery(f"try mit-raft -- {folder}", 2))
    expect("have no sandbox", orrery(f"sandbox mit-kv -- {folder}", 2))
    expect("part of another lab", orrery(f"try mit-kv-shards -- {folder}", 2))
    expect("do not work with mit-kv", orrery(f"try mit-kv --nodes 5 -- {folder}", 2))
    expect("must be shorter than the test", orrery(f"try mit-kv-service --scenario crashes --fault-delay 10s -- {folder}", 2))
    for fault in ("late", "loss", "light-loss", "reorder", "delay", "pause", "short-pause", "power", "aimed-snapshot", "aimed-replace"):
        expect("while its handler still runs", orrery(f"try mit-kv-service --faults kill,{fault} -- {folder}", 2))
    controller = folder.parent / "shardctrler"
    (controller / "controller.go").rename(controller / "client.go")
    expect("only a part of shardkv", orrery(f"try mit-kv -- {controller}", 2))
    (folder / "server.go").unlink()
    (folder / "client.go").write_text("package kvraft\nfunc MakeClerk() {}\n")
    expect("does not use Raft", orrery(f"try mit-kv -- {folder}", 2))


def cases():
    for lab, test in (("kvraft", "snapshots --scenario mixed"), ("shardkv", "shard-snapshots --scenario restarts --for 5s"),
                      ("shardkv1", "controllers --scenario competition --for 5s")):
        yield f"a correct {lab} passes each check", passes_each_check, (lab, test)
    yield "a correct shardkv keeps its state in staged crashes", passes, ("shardkv", "mit-kv-shards --scenario staged")
    for case in FAILURES:
        yield f"{case[1]} fails in {case[2].split(' --scenario ')[-1].split()[0]}", finds, case
    for test in (a_failure_is_shrunk_and_its_commands_lead_to_the_server, a_race_between_a_snapshot_and_the_applier_is_named,
                 a_handler_may_wait_in_a_group_that_lost_its_shard, a_solution_without_instrumentation_may_rely_on_one_process,
                 rare_snapshots_count_as_written, an_unwritten_service_is_named, unwritten_later_parts_are_named,
                 a_shared_global_and_an_exit_are_named, bad_input_is_refused, a_late_snapshot_is_named, misuses_of_gob_are_named,
                 a_clerk_that_exits_shows_its_open_call, a_reply_that_is_no_pointer_is_named, older_editions_lack_some_of_the_tests):
        yield test.__name__.replace("_", " "), test, ()
    for lab in LABS:
        yield f"a correct {lab} passes everything", passes, (lab, "mit-kv")


def main():
    if GO_MINOR < 21:
        print(f"skip the key/value labs: Go 1.{GO_MINOR} cannot build for WASI")
        return 0
    failed = False
    for name, test, arguments in cases():
        if not (re.search(sys.argv[3], name) if sys.argv[3:] else bool(re.search(FULL, name)) == (PART == "full")):
            continue
        try:
            test(*arguments)
            print(f"ok {name}", flush=True)
        except AssertionError:
            failed = True
            print(f"not ok {name}\n{traceback.format_exc()}", flush=True)
    return int(failed)


with tempfile.TemporaryDirectory() as scratch:
    os.chdir(scratch)
    os.environ["XDG_STATE_HOME"] = os.environ["XDG_RUNTIME_DIR"] = scratch
    sys.exit(main())
