"""check.py ORRERY quick|full [PATTERN]: tests `orrery try mit-raft` with our own Raft, in the layouts of two editions.

The quick part runs the cases that QUICK matches, and the full part runs the others. A PATTERN selects cases instead."""

import json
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
QUICK = r"passes \((pre-vote|event-loop)|one-election|never-backs-up|bounds|withholds|forgets|unsaved|wrong guess|under-lock|strict|bad input|unwritten"
CORRECT = ["", "pre-vote no-op", "event-loop late-request closes-vote", "polling logging"]
# Each planted bug has a scenario that finds it, and a pattern of the report. {WORD} is the line with the comment WORD.
FAILURES = [
    (2020, "bug-one-election", "election", "failover", "liveness: a connected majority had no leader for 5 s"),
    (2020, "bug-votes-twice", "election", "contested", r"n\d and n\d were both leaders of term"),
    (2020, "bug-ignores-log", "log", "reordering", "applied a different command at index"),
    (2020, "bug-never-backs-up", "log", "reordering", "applied no new command within 10 s"),
    (2020, "bug-skips-bounds-check", "log", "reordering", r"(?s)index out of range.*raft/replication.go:\d+"),
    (2020, "bug-truncates", "log", "reordering", r"applied a different command at index.*{truncation} shortened the log"),
    (2020, "bug-forgets-log", "persistence", "crashes", "applied a different command at index"),
    (2025, "bug-withholds-snapshot", "snapshots", "lagging", r"sent index \d+ on applyCh when index \d+ was next"),
    (2025, "bug-applies-under-lock", "snapshots", "lagging", r"(?s)did not return from \w+ within 10s.*{deadlock} \(chan send\)"),
]
WARNINGS = [
    (2025, "bug-unsaved-vote", "election", "failover --for 7s --fault-interval 1s", r"{vote} voted for n\d, but RequestVote replied without saving"),
    (2020, "bug-truncates", "log", "reordering", r"{truncation} shortened the log from length \d+ to \d+ without a conflict"),
    (2020, "bug-resumes-applying", "persistence", "crashes --seeds 2", r"{restore} restored a state from which applyCh continued at index \d+ instead of 1"),
    (2020, "bug-commits-old-term", "log", "reordering", r"raised commitIndex to \d+ without an entry from term"),
]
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
    assert "could not instrument" not in output, output
    assert before == {path: path.is_file() and path.read_bytes() for path in raft.parent.rglob("*")}


def finds(codes, flags, edition, bug, part, scenario, pattern):
    # Each further job would start its own servers, which costs more than the few seeds before a failure.
    output = orrery(f"try mit-raft-{part} --scenario {scenario} {flags} --jobs 1 --no-shrink -- {lay_out(edition)}", *codes, variants=bug)
    expect(pattern, output)
    assert not re.search(ADAPTER_WORDS, output), output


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
    expect("{cleared vote} cleared the vote.*This may be harmless", output)
    expect("{cleared vote} cleared the vote", orrery("check strict.orr", 1))
    expect("match the recording", orrery(re.search(r"debug strict.orr e\d+ -- .*", output)[0], 0, variants=bug))
    expect("{cleared vote} cleared the vote", orrery(re.search(r"try mit-raft-election .*--seed .*", output)[0], 1, variants=bug))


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
    (raft / "config.go").write_text("package raft\ntype config struct{ applyErr *string }\nfunc (c config) start() { Make(nil, 0, nil, nil, 1<<3, c.applyErr) }\n")
    edit(raft / "raft.go", r"\*durable\n", "*durable\n\tterm int\n")
    edit(raft / "raft.go", r"durable: &durable\{\},", "durable: &durable{}, term: 99,")
    orrery(f"try mit-raft-election --scenario failover --for 2s --faults none --strict -- {raft}", 0, variants="bug-clears-vote")


def logging_does_not_change_the_run():
    raft, logs = lay_out(2025), []
    for variants in ("", "logging"):
        orrery(f"try mit-raft-persistence --sim --seed 1 --headless --record log.orr -- {raft}", 0, variants=variants)
        logs.append([json.loads(line) for line in orrery("log log.orr --json", 0).splitlines()])
        os.remove("log.orr")
    quiet, loud = ([(line["at_ns"], line["text"]) for line in log if line["kind"] != "stderr"] for log in logs)
    assert len(quiet) > 50 and quiet == loud
    printed = [line for line in logs[1] if line["kind"] == "stderr" and " leads " in line["text"]]
    assert printed and all(f" S{line['node'][1:]} " in line["text"] for line in printed), printed


def unwritten_parts_are_named():
    raft = lay_out(2020)
    edit(raft / "edition.go", "../labrpc", "somewhere/src/labrpc")
    edit(raft / "edition.go", r"rf.persister.SaveRaftState\(state\)", "")
    expect("not ready for mit-raft-persistence yet", orrery(f"try mit-raft-persistence -- {raft}", 3))
    expect("has no Snapshot method", orrery(f"try mit-raft-snapshots -- {raft}", 2))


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
    for name in ("edition.go", "raft.go"):
        edit(raft / name, "CommandValid", "Valid")
    expect("has no field CommandValid", orrery(f"try mit-raft -- {raft}", 2))


def cases():
    for variants, test in zip(CORRECT, ("snapshots --scenario restarts", "persistence", "election --scenario contested", "log --scenario races")):
        yield f"a correct Raft passes ({variants or 'plain'})", passes, (2025, variants, f"mit-raft-{test} --sim --seed 1 --headless")
    for case in FAILURES:
        yield f"{case[1]} fails", finds, ([1], "--seeds 30", *case)
    for case in WARNINGS:  # These bugs can also cause a failure.
        yield f"{case[1]} draws a warning", finds, ([0, 1], "", *case)
    for test in (strict_mode_fails_and_the_failure_can_be_replayed, a_wrong_guess_gives_no_warning_and_make_gets_extra_arguments,
                 a_warning_adds_seeds, a_warning_is_explained_once, a_burst_of_rpcs_is_no_failure, start_may_take_an_integer,
                 a_shrunk_report_uses_the_terms_of_the_lab, logging_does_not_change_the_run,
                 unwritten_parts_are_named, bad_input_is_refused, a_raft_that_does_not_build_for_wasi_runs_natively,
                 the_cause_is_named_if_orrery_cannot_run_a_raft):
        yield test.__name__.replace("_", " "), test, ()
    for edition in (2020, 2025):
        for variants in CORRECT:
            yield f"a correct Raft of {edition} passes everything ({variants or 'plain'})", passes, (edition, variants, "mit-raft")


def main():
    version = subprocess.check_output(["go", "env", "GOVERSION"], text=True)
    if int(re.search(r"go1\.(\d+)", version)[1]) < 21:
        expect("Install Go 1.21", orrery(f"try mit-raft -- {lay_out(2020)}", 2))
        print(f"ok an old Go is refused\nskip the lab's Raft: {version.strip()} cannot build for WASI")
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
