"""check.py ORRERY quick|full [PATTERN]: tests `orrery try mit-raft` with our own Raft, in the layouts of two editions.

The quick part runs the cases that QUICK matches, and the full part runs the others. A PATTERN selects cases instead."""

import json
import os
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import traceback
from pathlib import Path

HERE = Path(__file__).resolve().parent
ORRERY, PART = os.path.abspath(sys.argv[1]), sys.argv[2]
GO_MINOR = int(re.search(r"go1\.(\d+)", subprocess.check_output(["go", "env", "GOVERSION"], text=True))[1])
QUICK = r"passes \((pre-vote|event-loop)|one-election|never-backs-up|bounds|applies-twice|handler-sends|older edition|withholds|forgets-log|unsaved-vote|proves bug-commits|no harm \(pre|wrong guess|under-lock|strict|bad input|unwritten parts|logging does|interrupts"
CORRECT = ["", "pre-vote no-op", "event-loop late-request closes-vote", "polling logging"]
# Each planted bug has a scenario that finds it, and a pattern of the report. {WORD} is the line with the comment WORD.
FAILURES = [
    (2020, "bug-one-election", "election", "failover", "liveness: a connected majority had no leader for 5 s"),
    (2020, "bug-votes-twice", "election", "contested", r"n\d and n\d were both leaders of term"),
    (2020, "bug-ignores-log", "log", "reordering", "applied a different command at index"),
    (2020, "bug-never-backs-up", "log", "reordering", "applied no new command within 10 s"),
    (2020, "bug-skips-bounds-check", "log", "reordering", r"(?s)index out of range.*raft/replication.go:\d+"),
    (2020, "bug-truncates", "log", "reordering",
     r"applied a different command at index.*e\d+ +[\d.]+ s Warning: on n\d, {truncation} shortened the log.*never delays a request by more than 27 ms"),
    (2020, "bug-forgets-log", "persistence", "crashes", "applied a different command at index.*never delays a request by more than 27 ms"),
    (2020, "bug-resumes-applying", "persistence", "crashes", r"restarted, and continued on applyCh at index \d+ instead of 1.*state at {restore}"),
    (2025, "bug-withholds-snapshot", "snapshots", "lagging", r"sent index \d+ on applyCh when index \d+ was next.*had saved the snapshot of index"),
    (2025, "bug-applies-twice", "snapshots", "lagging", "sent index 1 on applyCh when index 2 was next"),
    (2025, "bug-handler-sends-snapshot", "snapshots", "lagging", r"sent index \d+ on applyCh when index \d+ was next.*sent at {applier}"),
    (2025, "bug-applies-under-lock", "snapshots", "lagging", r"(?s)did not return from \w+ within 10s.*{deadlock} \(chan send\)"),
]
WARNINGS = [
    (2025, "bug-unsaved-vote", "election", "failover --for 7s --fault-interval 1s", r"{vote} voted for n\d, but RequestVote replied without saving"),
    (2020, "bug-truncates", "log", "reordering", r"{truncation} shortened the log from length \d+ to \d+ without a conflict"),
    (2020, "bug-commits-old-term", "log", "reordering", r"raised commitIndex to \d+ without an entry from term"),
]
TWO_LEADERS, LOST_ENTRY = "were both leaders of term", "applied a different command at index"
# The staged scenario of the part must turn each of these bugs into a failure, and show these steps.
PROOFS = [
    ("bug-frees-vote", "election", f"{TWO_LEADERS}.*A heartbeat of"),
    ("bug-unrecorded-vote", "persistence", f"{TWO_LEADERS}(?!.*crashed, and restarted).*An older request.*must record every vote"),
    ("bug-unsaved-vote", "persistence", f"{TWO_LEADERS}.*crashed, and restarted.*must save currentTerm and votedFor"),
    ("pre-vote bug-unsaved-later-vote", "persistence", f"{TWO_LEADERS}.*An older request.*crashed, and restarted"),
    ("bug-forgets-term", "persistence", f"{TWO_LEADERS}.*crashed, and restarted"),
    ("bug-truncates", "log", f"{LOST_ENTRY}.*The delayed request reached"),
    ("bug-commits-old-term", "log", f"{LOST_ENTRY}.*sent its old command.*figure 8"),
    ("no-op small-requests bug-commits-old-term", "log", f"{LOST_ENTRY}.*sent its old command.*figure 8"),
    ("bug-unsaved-entries", "persistence", f"{LOST_ENTRY}.*Both servers crashed.*must save its log"),
    ("bug-unsaved-command", "persistence", f"{LOST_ENTRY}.*Both servers crashed.*must save its log"),
]
HARMLESS = ["pre-vote no-op small-requests", "bug-clears-vote"]
ADAPTER_WORDS = r"orrery_adapter|\bgob\b|disk|fsync|duplicates?\b|append_ok|in_reply_to|for a timer|Operations"


def lay_out(edition):
    """Returns the raft folder of a new copy of the solution."""
    source = Path(tempfile.mkdtemp(dir=".")) / "src"
    for layer in ("common", str(edition)):
        shutil.copytree(HERE / layer, source, dirs_exist_ok=True)
    return source / "raft"


def edit(path, pattern, replacement):
    text, count = re.subn(pattern, replacement, path.read_text(), flags=re.S)
    assert count, f"{path} has no {pattern}"
    path.write_text(text)


def orrery(line, *codes, variants=""):
    line = re.sub("^try ", "try --verbose ", line)  # These tests follow the leads of the full report.
    done = subprocess.run([ORRERY, *line.split()], env={**os.environ, "RAFT_VARIANTS": variants}, text=True,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
    assert done.returncode in codes, f"RAFT_VARIANTS='{variants}' orrery {line} exited with {done.returncode}:\n{done.stdout}"
    return done.stdout


def expect(pattern, output):
    def marked_line(match):
        return next(f"{file.name}:{number}" for file in (HERE / "common/raft").iterdir()
                    for number, line in enumerate(file.read_text().splitlines(), 1) if line.endswith(f"// {match[1]}"))
    assert re.search(re.sub(r"\{([a-z ]+)\}", marked_line, pattern), " ".join(output.split())), f"no {pattern} in:\n{output}"


def passes(edition, variants, test):
    raft = lay_out(edition)
    before = {path: path.is_file() and path.read_bytes() for path in raft.parent.rglob("*")}
    output = orrery(f"try {test} --strict -- {raft}", 0, variants=variants)
    assert "could not instrument" not in output and ("makes the tests slow" in output) == ("polling" in variants), output
    assert before == {path: path.is_file() and path.read_bytes() for path in raft.parent.rglob("*")}


def finds(codes, flags, edition, bug, part, scenario, pattern):
    # Each further job would start its own servers, which costs more than the few seeds before a failure.
    output = orrery(f"try mit-raft-{part} --scenario {scenario} {flags} --jobs 1 --no-shrink -- {lay_out(edition)}", *codes, variants=bug)
    expect(pattern, output)
    assert not re.search(ADAPTER_WORDS, output), output
    if excerpt := re.search(r"before the problem:\n((?:  .*\n)+)", output):
        problem = int(re.search(r"--page --at e(\d+)", output)[1])
        assert all(int(event) <= problem for event in re.findall(r"^  e(\d+)", excerpt[1], re.M)), output


def proves(bug, part, pattern):
    # These flags suit only the other scenarios, so they must not disturb this one.
    output = orrery(f"try mit-raft-{part} --scenario staged --nodes 5 --faults kill -- {lay_out(2020)}", 1, variants=bug)
    expect(pattern, output)
    assert not re.search(ADAPTER_WORDS, output), output


def survives_staging(variants):
    output = orrery(f"try mit-raft-persistence --scenario staged --sim --seed 1 --headless -- {lay_out(2020)}", 0, variants=variants)
    expect(r"figure-2: \d+ staged schedules did no harm", output)


def a_burst_of_rpcs_is_no_failure():
    output = orrery(f"try mit-raft-log --scenario races --for 2s --faults none --sim --seed 1 --headless --json -- {lay_out(2020)}", 0, variants="burst")
    assert int(re.search(r'"all_messages":\{"sent":(\d+)', output)[1]) > 10000, output


def a_shrunk_report_uses_the_terms_of_the_lab():
    output = orrery(f"try mit-raft-election --scenario contested --seeds 30 --record shrunk.orr -- {lay_out(2025)}", 1, variants="bug-votes-twice")
    expect(r"the test has [35] nodes.*was the leader of term \d+, according to GetState", output)
    output += orrery(re.search(r"debug shrunk.orr e\d+ -- .*", output)[0], 0, variants="bug-votes-twice")
    expect(r"RequestVoteReply\{Term: \d+, Granted: true\}.*match the recording", output)
    assert not re.search(ADAPTER_WORDS, output), output


def strict_mode_fails_and_the_failure_can_be_replayed():
    raft, bug = lay_out(2025), "bug-clears-vote"
    test = "try mit-raft-election --scenario failover --for 2s --faults none"
    expect(r"Warning: on n\d, {cleared vote} cleared the vote", orrery(f"{test} -- {raft}", 0, variants=bug))
    output = orrery(f"{test} --strict --no-shrink --record strict.orr -- {raft}", 1, variants=bug)
    expect("{cleared vote} cleared the vote.*This may be harmless.*called from raft.go:\\d+, which was called from replication.go", output)
    assert "course's network" not in output, output
    expect("{cleared vote} cleared the vote", orrery("check strict.orr", 1))
    expect("match the recording", orrery(re.search(r"debug strict.orr e\d+ -- .*", output)[0], 0, variants=bug))
    expect("{cleared vote} cleared the vote", orrery(re.search(r"try mit-raft-election .*--seed .*", output)[0], 1, variants=bug))


def a_tester_that_does_not_call_make_still_rejects_a_repeated_entry():
    raft = lay_out(2025)
    edit(raft / "server.go", r"\tMake\(nil, 0, persister, applyCh\)\n", "")
    output = orrery(f"try mit-raft-snapshots --scenario lagging --seeds 30 --jobs 1 --no-shrink -- {raft}", 1, variants="bug-applies-twice")
    expect("sent index 1 on applyCh when index 2 was next", output)


def a_warning_about_saving_adds_crashes_to_any_part():
    output = orrery(f"try mit-raft-election --no-shrink --jobs 1 -- {lay_out(2020)}", 1, variants="bug-unsaved-vote")
    expect(r"Warning: on n\d, {vote} voted.*scenario staged.*both leaders.*crashed, and restarted.*does not pass mit-raft-election", output)
    expect("both leaders", orrery(re.search(r"try mit-raft-election --scenario staged .*", output)[0], 1, variants="bug-unsaved-vote"))


def only_a_warning_makes_an_unstaged_schedule_inconclusive():
    raft, reason = lay_out(2020), "could not stage a rival candidate, because no two servers became candidates"
    expect(f"{reason}.*skips that schedule", orrery(f"try mit-raft-election --scenario staged -- {raft}", 0, variants="ranked-timeouts"))
    notebook = orrery("notebook", 0)
    output = orrery(f"try mit-raft-election --jobs 1 -- {raft}", 3, variants="ranked-timeouts bug-clears-vote")
    expect(f"Warning:.*{reason}.*cannot tell.*does not count as a pass", output)
    assert orrery("notebook", 0) == notebook


def a_recording_of_an_older_edition_is_checked_but_not_repeated():
    raft, recording = lay_out(2025), HERE / "edition-9.orr"
    expect("passed.*election-safety", orrery(f"check {recording}", 0))
    for command in (f"debug {recording} e40", f"fork {recording} --at 10ms --headless"):
        expect("cannot be debugged or forked.*before version 1.8.0", orrery(f"{command} -- {raft}", 2))
    expect("need --edition 10 or later", orrery(f"try mit-raft-log --sim --seed 1 --edition 9 -- {raft}", 2))


def a_warning_adds_seeds():
    raft = lay_out(2020)
    # Some learners rename the method or the type, in their tester too.
    edit(raft / "raft.go", r"func \(rf \*Raft\) Start\(command interface\{\}", "type Command interface{}; func (rf *Raft) Propose(command Command")
    output = orrery(f"try mit-raft-log --scenario reordering --for 1s --faults none -- {raft}", 0, variants="bug-clears-vote")
    expect("{cleared vote} cleared the vote.*20 more seeds.* 26 seeds, 0 failed", output)
    assert output.count("Warning:") == 1, output


def start_may_take_an_integer():
    raft = lay_out(2020)
    edit(raft / "raft.go", r"Start\(command interface\{\}\)(.*?\{)", r"Start(value int)\1 var command interface{} = value")
    orrery(f"try mit-raft-log --scenario agreement --for 1s --faults none --seeds 1 -- {raft}", 0)


def a_warning_is_explained_once():
    output = orrery(f"try mit-raft-election --seeds 1 --for 2s --faults none -- {lay_out(2020)}", 0, variants="bug-clears-vote")
    assert (output.count("Warning:"), output.count("This may be harmless")) == (2, 1), output


def a_wrong_guess_gives_no_warning_and_make_gets_extra_arguments():
    raft = lay_out(2025)
    edit(raft / "edition.go", r"ApplyMsg\) raftapi.Raft \{", "ApplyMsg, limit int64, name *string) raftapi.Raft { if limit != 8 { panic(limit) }")
    edit(raft / "server.go", r"persister, applyCh\)", "persister, applyCh, 1<<3, new(string))")
    edit(raft / "raft.go", r"\*durable\n", "*durable\n\tterm int\n")
    edit(raft / "raft.go", r"durable: &durable\{\},", "durable: &durable{}, term: 99,")
    # The same build also needs a constant of the test file, and a newer part of the sync package.
    (raft / "timeout.go").write_text('package raft\nimport "sync"\nvar _ = sync.OnceValue(RaftElectionTimeout.String)\n')
    output = orrery(f"try mit-raft-election --scenario failover --for 2s --faults none --strict -- {raft}", 0, variants="bug-clears-vote")
    assert "could not instrument" not in output, output


def slow_lines_are_named():
    raft = lay_out(2025)
    for variant, pattern in (("polling", "loop at {spin} spins"), ("short-sleep", r"timer at {short sleep} wakes a server about \d+ times")):
        expect(pattern, orrery(f"try mit-raft-log --scenario agreement --for 1s --faults none --seeds 1 -- {raft}", 0, variants=variant))


def expect_delayed_request_in_debug(recording, raft, variants):
    arrived, delayed = {}, []
    for event in map(json.loads, orrery(f"replay {recording} --all --json", 0).splitlines()):
        if event.get("kind") == "receive":
            arrived[event["node"]] = event["mono_ns"]
        elif event.get("kind") == "log_line" and "handles a request" in event["text"] and event["mono_ns"] > arrived[event["node"]] + 10000:
            delayed.append(event["ordinal"])
    expect(r"had yet to answer this request, which had arrived from n\d [\d.]+ ms earlier: AppendEntries\{",
           orrery(f"debug {recording} e{delayed[0]} -- {raft}", 0, variants=variants))


def logging_does_not_change_the_run():
    raft, logs = lay_out(2025), []
    # Go's generators depend on the version in go.mod.
    edit(raft.parent / "go.mod", r"go 1\.21", f"go 1.{GO_MINOR}")
    if GO_MINOR >= 22:
        edit(raft / "raft.go", '"math/rand"', '"math/rand"; v2 "math/rand/v2"')
        edit(raft / "raft.go", r"rand.Intn\(20\)", "v2.IntN(10)+v2.N(10)")
    for variants in ("", "logging logs-handler"):
        orrery(f"try mit-raft-persistence --scenario crashes --for 4s --sim --seed 1 --headless --record log{len(logs)}.orr -- {raft}", 0, variants=variants)
        logs.append([json.loads(line) for line in orrery(f"log log{len(logs)}.orr --json", 0).splitlines()])
    quiet, loud = ([(line["at_ns"], line["text"]) for line in log if line["kind"] != "stderr"] for log in logs)
    assert len(quiet) > 30 and quiet == loud
    printed = [line for line in logs[1] if line["kind"] == "stderr" and " leads " in line["text"]]
    assert printed and all(f" S{line['node'][1:]} " in line["text"] for line in printed), printed
    expect_delayed_request_in_debug("log1.orr", raft, variants)


def unwritten_parts_are_named():
    raft = lay_out(2020)
    edit(raft / "edition.go", "../labrpc", "somewhere/src/labrpc")
    edit(raft / "persister.go", r"rf.persister.SaveRaftState\(state\)", "")
    expect("not ready for mit-raft-persistence yet", orrery(f"try mit-raft-persistence -- {raft}", 3))
    # The trial run also names a loop that would make the tests slow.
    expect("loop at {spin} spins.*has no Snapshot method", orrery(f"try mit-raft-snapshots -- {raft}", 2, variants="polling"))


def each_unwritten_part_is_found_by_running_it():
    raft = lay_out(2025)
    edit(raft / "edition.go", r"rf.compact\(index.*?\n", "rf.debug(string(snapshot))\n")
    expect("not ready for mit-raft-snapshots yet", orrery(f"try mit-raft-snapshots -- {raft}", 3))
    edit(raft / "raft.go", r"\tgo rf.applyEntries\(\)", "")
    # Code that fills in an ApplyMsg but never runs is a bug.
    expect("applied no new command", orrery(f"try mit-raft-log --scenario agreement --for 1s --no-shrink -- {raft}", 1))
    edit(raft / "raft.go", r"ApplyMsg\{CommandValid.*?\n", "ApplyMsg{}; _ = index\n")
    edit(raft / "edition.go", r"ApplyMsg\{SnapshotValid.*?\n", "ApplyMsg{}\n")
    expect("not ready for mit-raft-log yet", orrery(f"try mit-raft-log -- {raft}", 3))
    edit(raft / "election.go", r"reply \*VoteReply\) \{", "reply *VoteReply) { return")
    expect("not ready for mit-raft-election yet", orrery(f"try mit-raft -- {raft}", 3))


def the_sandbox_survives_repeated_interrupts():
    with subprocess.Popen([ORRERY, "sandbox", "mit-raft", "--no-open", "--", lay_out(2020)], text=True, stdin=subprocess.DEVNULL,
                          stdout=subprocess.PIPE, stderr=subprocess.STDOUT, env={**os.environ, "RAFT_VARIANTS": ""},
                          preexec_fn=lambda: signal.signal(signal.SIGINT, signal.SIG_DFL)) as sandbox:
        assert any("ready" in line for line in sandbox.stdout)
        while sandbox.poll() is None:
            sandbox.send_signal(signal.SIGINT)
        assert sandbox.returncode in (0, -signal.SIGINT), sandbox.returncode


def bad_input_is_refused():
    raft = lay_out(2020)
    expect("the folder that holds your raft.go", orrery(f"try mit-raft -- {raft.parent}", 2))
    expect("the folder that holds your raft.go", orrery("try mit-raft", 2))
    expect("only with mit-raft", orrery("try echo --strict -- true", 2))
    edit(raft / "election.go", "args.Candidate // vote", "missing // vote")
    expect(r"raft/{vote}:\d+: undefined: missing", orrery(f"try mit-raft -- {raft}", 2))


def a_raft_that_does_not_build_for_wasi_runs_natively():
    raft = lay_out(2025)
    (raft / "system.go").write_text('package raft\nimport "syscall"\nvar _ = syscall.Flock\n')
    expect("as a native program", orrery(f"try mit-raft-snapshots --scenario restarts --seeds 1 --strict -- {raft}", 0, variants="logging"))
    output = orrery(f"try mit-raft-election --scenario contested --seeds 30 --no-shrink --record native.orr -- {raft}", 1, variants="bug-votes-twice")
    expect("were both leaders of term", output)
    expect("match the recording", orrery(re.search(r"debug native.orr e\d+ -- .*", output)[0], 0, variants="bug-votes-twice"))


def the_cause_is_named_if_orrery_cannot_run_a_raft():
    raft = lay_out(2020)
    # A listener must work, because many solutions start a profiler.
    (raft / "system.go").write_text('package raft\nimport "net"\nfunc init() {\nif _, err := net.Listen("tcp", "localhost:0"); err == nil { panic("listening") } }')
    expect(r"init function at system.go:3 panicked \(listening\). See the limits", orrery(f"try mit-raft -- {raft}", 2))
    for name in ("config.go", "raft.go", "edition.go"):
        edit(raft / name, "CommandValid", "Valid")
    expect("has no field CommandValid", orrery(f"try mit-raft -- {raft}", 2))


def cases():
    for variants, test in zip(CORRECT, ("snapshots --scenario restarts", "persistence --scenario crashes", "election --scenario contested", "log --scenario races")):
        yield f"a correct Raft passes ({variants or 'plain'})", passes, (2025, variants, f"mit-raft-{test} --sim --seed 1 --headless")
    for case in FAILURES:
        yield f"{case[1]} fails", finds, ([1], "--seeds 30", *case)
    for case in PROOFS:
        yield f"staging proves {case[0]}", proves, case
    for variants in HARMLESS:
        yield f"staging does no harm ({variants})", survives_staging, (variants,)
    for case in WARNINGS:  # These bugs can also cause a failure.
        yield f"{case[1]} draws a warning", finds, ([0, 1], "", *case)
    for test in (strict_mode_fails_and_the_failure_can_be_replayed, a_wrong_guess_gives_no_warning_and_make_gets_extra_arguments,
                 a_recording_of_an_older_edition_is_checked_but_not_repeated, a_warning_adds_seeds,
                 a_warning_about_saving_adds_crashes_to_any_part, only_a_warning_makes_an_unstaged_schedule_inconclusive,
                 a_warning_is_explained_once, a_burst_of_rpcs_is_no_failure, start_may_take_an_integer,
                 a_shrunk_report_uses_the_terms_of_the_lab, logging_does_not_change_the_run, slow_lines_are_named,
                 each_unwritten_part_is_found_by_running_it, the_sandbox_survives_repeated_interrupts,
                 unwritten_parts_are_named, bad_input_is_refused, a_raft_that_does_not_build_for_wasi_runs_natively,
                 the_cause_is_named_if_orrery_cannot_run_a_raft, a_tester_that_does_not_call_make_still_rejects_a_repeated_entry):
        yield test.__name__.replace("_", " "), test, ()
    for edition in (2020, 2025):
        for variants in CORRECT:
            yield f"a correct Raft of {edition} passes everything ({variants or 'plain'})", passes, (edition, variants, "mit-raft")


def main():
    if GO_MINOR < 21:
        expect("Install Go 1.21", orrery(f"try mit-raft -- {lay_out(2020)}", 2))
        print(f"ok an old Go is refused\nskip the lab's Raft: Go 1.{GO_MINOR} cannot build for WASI")
        return 0
    failed = False
    for name, test, arguments in cases():
        if not (re.search(sys.argv[3], name) if sys.argv[3:] else bool(re.search(QUICK, name)) == (PART == "quick")):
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
