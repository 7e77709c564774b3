"""Measures `orrery try`. Prints one JSON line per figure, and its progress to stderr."""

import json
import os
import re
import shutil
import statistics
import subprocess
import sys
import tempfile
import time
from pathlib import Path
from typing import Callable, Iterator

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
# ORRERY_BENCH_BASELINE may name another build of orrery, which then takes turns with this one at shrinking.
BUILDS = [ORRERY, *filter(None, [os.environ.get("ORRERY_BENCH_BASELINE")])]
RELAY = str(Path(os.environ["ORRERY_BIN"]).parent / "tests/relay")
PROGRAMS = Path(os.environ["ORRERY_ROOT"]) / "tests/programs"
QUICK = bool(os.environ.get("ORRERY_BENCH_QUICK"))
QUICK_SEEDS = 4
TOKENS = "64"
# Server messages per operation in Maelstrom's guide, for flooding on 25 nodes.
PUBLISHED = {"grid": 27.8, "tree4": 12.0, "total": 290.6}


def progress(text: str) -> None:
    print(f"  {text}", file=sys.stderr, flush=True)


def figure(what: str, value: float, unit: str, aim: str = "", met: bool = True) -> None:
    target = {"aim": aim, "met": met} if aim else {}
    print(json.dumps({"what": what, "value": value, "unit": unit, **target}), flush=True)


def orrery_try(flags: str, *program: str) -> subprocess.CompletedProcess[str]:
    command = [ORRERY, "try", *flags.split(), "--json", "--", *program]
    run = subprocess.run(command, capture_output=True, text=True, check=False)
    if run.returncode != 0:
        sys.exit(f"{' '.join(command)} exited with code {run.returncode}:\n{run.stdout}{run.stderr}")
    return run


def reported(name: str, text: str, nodes: int) -> list[int]:
    values = [int(value) for value in re.findall(rf"{name}=(\d+)", text)]
    if len(values) != nodes:
        sys.exit(f"expected {name} from {nodes} relays, but got:\n{text}")
    return values


def raw_pipes() -> int:
    pipes = [os.pipe(), os.pipe()]
    relays = [
        subprocess.Popen([RELAY, "2", TOKENS, "3", str(i + 1)], stdin=pipes[i][0], stdout=pipes[1 - i][1], stderr=subprocess.PIPE, text=True)
        for i in range(2)
    ]
    for end in (*pipes[0], *pipes[1]):
        os.close(end)
    try:
        return sum(reported("per_second", "".join(relay.stderr.readline() for relay in relays if relay.stderr), 2))
    finally:
        for relay in relays:
            relay.kill()
            relay.wait()


def throughput() -> None:
    progress("messages between two C programs, over plain pipes and through Orrery")
    figure("messages over plain pipes", raw_pipes(), "per second")
    run = orrery_try("echo --nodes 2 --for 4s --log-stderr", RELAY, "2", TOKENS, "3")
    routed = sum(reported("per_second", run.stderr, 2))
    figure("messages routed, checked and recorded", routed, "per second", ">= 100000", routed >= 100000)


def latency() -> None:
    progress("latency on 25 nodes")
    run = orrery_try("echo --nodes 25 --rate 100 --latency 100ms --for 8s --log-stderr", RELAY, "25", "10", "4")
    added = statistics.median(reported("median_ns", run.stderr, 25)) / 1e6 - 100
    figure("median latency added to 100 ms on 25 nodes", added, "ms", "< 2", added < 2)


def flooding(broadcast: str) -> None:
    for topology, published in list(PUBLISHED.items())[:1 if QUICK else None]:
        progress(f"flooding with the {topology} topology")
        flags = f"broadcast --nodes 25 --rate 100 --latency 100ms --for 12s --recovery 2s --faults none --topology {topology}"
        result = json.loads(orrery_try(flags, broadcast, "no-retry").stdout)["statistics"]
        messages = result["server_messages"]["per_operation"]
        figure(f"flooding, {topology}", messages, "messages per operation", f"{published} +- 10%", abs(messages / published - 1) <= 0.1)
        figure(f"flooding, {topology}: median stable latency", result["stable_latency_ms"]["median"], "ms")


def go_programs(folder: str) -> Iterator[tuple[str, int, list[str]]]:
    targets = subprocess.check_output(["go", "tool", "dist", "list"], text=True) if shutil.which("go") else ""
    if targets:
        sources = [shutil.copy(PROGRAMS / name, folder) for name in ("broadcast.go", "../../starters/go/orrery.go")]
        yield "Go with Orrery's library", 400, ["go", "run", *sources]
    if "wasip1" in targets:
        yield "Go with goroutines", 100, ["go", "run", str(PROGRAMS / "goroutines.go")]
    else:
        progress("skipping Go with goroutines, which needs Go 1.21 or later")


def seeds(broadcast: str, folder: str) -> None:
    # The copies let Python cache the library's bytecode, as it does in a learner's folder.
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    for name in ("broadcast.py", "orrery.py"):
        shutil.copy(PROGRAMS / name, folder)
    for language, aim, program in (
        ("C", 1000, [broadcast]),
        ("Python", 100, [sys.executable, f"{folder}/broadcast.py"]),
        ("Node", 100, ["node", str(PROGRAMS / "broadcast.js")]),
        *go_programs(folder),
    ):
        count = QUICK_SEEDS if QUICK else max(50, aim // 4)  # Fewer seeds would mostly measure the start of the processes.
        progress(f"{count} simulated seeds in {language}")
        orrery_try("broadcast --nodes 1 --for 1s --faults none --seeds 1", *program)  # Fills the compiler's cache.
        seconds = []
        for n in (3, count):  # Three seeds start every worker on two cores.
            began = time.monotonic()
            orrery_try(f"broadcast --nodes 5 --for 12s --seeds {n}", *program)  # About 2,000 steps each.
            seconds.append(time.monotonic() - began)
        rate = count * 60 / seconds[1]
        figure(f"simulated seeds, {language}", rate, "per minute", f">= {aim}", rate >= aim)
        figure(f"start-up and the first three seeds, {language}", seconds[0], "s")


def native_programs(folder: str) -> Iterator[tuple[str, float, int, list[str]]]:
    """Yields each program's name, its target relative to C, its number of seeds, and its command."""
    sources = shutil.copytree(PROGRAMS.parent / "bench/native", f"{folder}/native")
    builds = {
        "cargo": ["build", "--release", "--quiet", "--target-dir", "."],
        "c++": ["-O2", "-std=c++17", "-pthread", "-o", "cpp", "broadcast.cpp"],
        "javac": ["Broadcast.java"],
    }
    for tool, name, aim, count, program in (
        ("cargo", "Rust with threads", 0.5, 250, [f"{sources}/release/threads"]),
        ("cargo", "Rust with Tokio", 0.2, 60, [f"{sources}/release/tasks"]),
        ("c++", "C++", 0.45, 150, [f"{sources}/cpp"]),
        ("javac", "Java", 0, 8, ["java", "-cp", sources, "Broadcast"]),
    ):
        if shutil.which(tool):
            subprocess.run([tool, *builds[tool]], cwd=sources, check=True)
            yield name, aim, count, program
        else:
            progress(f"skipping {name}, which needs {tool}")


def seeds_per_minute(count: int, *program: str) -> float:
    began = time.monotonic()
    orrery_try(f"broadcast --nodes 5 --for 12s --seeds {count}", *program)
    return count * 60 / (time.monotonic() - began)


def native_seeds(broadcast: str, folder: str) -> None:
    for name, aim, count, program in list(native_programs(folder)):
        count, c_count = (QUICK_SEEDS, QUICK_SEEDS) if QUICK else (count, 250)
        progress(f"{count} simulated seeds in {name}, in turns with {c_count} in C")
        rounds = [(seeds_per_minute(count, *program), seeds_per_minute(c_count, broadcast)) for _ in range(3 if aim and not QUICK else 1)]
        ratio = statistics.median(native / c for native, c in rounds)
        figure(f"simulated seeds, {name}", statistics.median(native for native, _ in rounds), "per minute")
        figure(f"simulated seeds, {name}, relative to C", ratio, "times", f">= {aim}" if aim else "", ratio >= aim)


def assignments(folder: str) -> None:
    os.environ.pop("PYTHONDONTWRITEBYTECODE", None)
    shutil.copy(PROGRAMS.parents[1] / "starters/python/orrery.py", folder)
    solution = shutil.copy(PROGRAMS.parent / "assignments/raft-shards/solution.py", folder)
    for name in ("shard-moves", "raft-retries", "raft-snapshots", "raft-shards")[:1 if QUICK else None]:
        progress(f"the default seeds of {name} in Python")
        began = time.monotonic()
        orrery_try(f"{name} --seeds 1" if QUICK else name, sys.executable, solution)
        seconds = time.monotonic() - began
        figure(f"default test of {name}, Python", seconds, "s", "< 120", seconds < 120)


def timed(command: list[str], typed: str = "") -> tuple[float, str]:
    began = time.monotonic()
    run = subprocess.run(command, input=typed, capture_output=True, text=True, check=False)
    return time.monotonic() - began, run.stdout


def failing_tests(folder: str) -> Iterator[list[str]]:
    """Yields the arguments that run the first failing seed of each C solution's first known mistakes."""
    for cases in sorted(PROGRAMS.parent.glob("assignments/*/cases.txt"))[:3 if QUICK else None]:
        text, program = cases.read_text(), f"{folder}/solution"
        source = (re.findall(r"^source +(\S+)", text, re.M) or ["solution.c"])[0]
        if not source.endswith(".c"):
            continue
        subprocess.run(["cc", "-O1", "-o", program, cases.parent / source], check=True)
        for mistake, scenario in re.findall(r"^fails (.*?)\| *(\S+)", text, re.M)[:1 if QUICK else 2]:
            progress(f"shrinking {cases.parent.name} with {mistake.strip()}")
            test, command = ["try", cases.parent.name, "--scenario", scenario], ["--", program, *mistake.split()]
            found = json.loads(timed([ORRERY, *test, "--json", "--no-shrink", "--no-record", *command])[1])
            yield [*test, "--seeds", "1", "--seed", str(found["scenarios"][-1]["seed"]), *command]


def failing_mutants(table: Path) -> Iterator[list[str]]:
    """Yields the same arguments for a table with the tab-separated columns assignment, command and correct exit code."""
    rows = [row for line in table.read_text().splitlines() if (row := line.split("\t"))[2:3] == ["1"]]
    for assignment, line, *_ in rows[::max(1, len(rows) // 8) if QUICK else 1]:
        progress(f"shrinking {assignment} with {line}")
        command = ["--", *(str(table.parent / word) if "/" in word else word for word in line.split())]
        # An older build may lack a scenario, so it chooses the seed.
        found = json.loads(timed([BUILDS[-1], "try", assignment, "--json", "--no-shrink", "--no-record", *command])[1])["scenarios"][-1]
        if found["verdict"] == "refuted":
            yield ["try", assignment, "--scenario", found["scenario"], "--seeds", "1", "--seed", str(found["seed"]), *command]
        else:
            progress("skipping this mutant, because no seed failed")


def shrinking(folder: str) -> None:
    """ORRERY_BENCH_MUTANTS may name a table of programs to use instead of the reference solutions."""
    table = os.environ.get("ORRERY_BENCH_MUTANTS")
    tests = failing_mutants(Path(table).resolve()) if table else failing_tests(folder)
    times = [[timed([build, *test])[0] for build in BUILDS] for test in tests]
    for label, column in zip(("", " (baseline)"), zip(*times)):
        figure(f"from a failing seed to the shrunk report, median{label}", statistics.median(column), "s")
        figure(f"from a failing seed to the shrunk report, maximum{label}", max(column), "s")


def share_of_steps(recording: str) -> float:
    """Returns the size of the blobs in percent of everything else. observer/timeline/recording/orr.h has the format."""
    data, at, blobs = Path(recording).read_bytes(), 16, 0
    while data[at:at + 4] == b"ORRC":
        size = 48 + int.from_bytes(data[at + 8:at + 12], "little")
        blobs += size if data[at + 4] == 6 else 0
        at += size
    return 100 * blobs / (len(data) - blobs)


def debugging(folder: str) -> None:
    raft, recording = f"{folder}/raft", f"{folder}/debug.orr"
    subprocess.run(["cc", "-g", "-o", raft, PROGRAMS.parent / "assignments/raft-election/solution.c"], check=True)
    for debugger, test, program in (
        ("pdb", "broadcast --nodes 5 --for 12s", [sys.executable, str(PROGRAMS / "broadcast.py")]),
        ("gdb", "raft-replication --scenario failover", [raft]),
    ):
        progress(f"stopping at the last message of {test} in {debugger}")
        orrery_try(f"{test} --sim --seed 1 --record {recording}", *program)
        share = share_of_steps(recording)
        figure(f"saved steps in a recording of {test.split()[0]}", share, "%", "<= 15", share <= 15)
        events = map(json.loads, timed([ORRERY, "replay", recording, "--all", "--json"])[1].splitlines())
        last = max(event["ordinal"] for event in events if event["kind"] == "output")
        seconds, output = timed([ORRERY, "debug", recording, f"e{last}", "--", *program], "q\n")
        if f"({debugger})" in output.lower():
            figure(f"until the prompt of {debugger}", seconds, "s", "< 2", seconds < 2)
        else:
            progress(f"{debugger} did not start: {output}")


def mit_raft(folder: str) -> None:
    source = Path(folder) / "src"
    for layer in ("common", "2025"):
        shutil.copytree(PROGRAMS.parent / "mit_raft" / layer, source, dirs_exist_ok=True)
    for what, variants, ending, limit in (("a correct Raft", "", "passes mit-raft-snapshots", 90), ("a Raft with a bug", "bug-ignores-log", "1 failed", 30)):
        progress(f"testing {what} from MIT's lab")
        seconds, output = timed(["env", f"RAFT_VARIANTS={variants}", ORRERY, "try", "mit-raft", "--", str(source / "raft")])
        if ending in output:
            figure(f"mit-raft with {what}", seconds, "s", f"<= {limit}", seconds <= limit)
        else:
            progress(f"the test did not end as expected: {output}")


def own_kv_solutions(folder: str) -> Iterator[tuple[str, Path, str]]:
    """Yields the name, the folder and the planted bug of each solution."""
    for edition in ("2024", "2025"):
        for layer in ("mit_raft/common", "mit_raft/2025", "mit_kv/common", f"mit_kv/{edition}"):
            shutil.copytree(PROGRAMS.parent / layer, Path(folder) / edition, dirs_exist_ok=True)
    correct = [("2024/kvraft", ""), ("2025/kvraft1", ""), ("2024/shardkv", ""), ("2025/shardkv1", "")]
    buggy = [("2024/kvraft", "bug-snapshot-forgets-clerks"), ("2025/kvraft1", "bug-trusts-wrong-leader"), ("2024/shardkv", "bug-move-forgets-clerks")]
    for lab, bug in (correct[0], buggy[0]) if QUICK else correct + buggy:
        yield bug or lab, Path(folder) / lab, bug


def mit_kv(folder: str) -> None:
    """ORRERY_BENCH_SOLUTIONS may name a file that lists the folders of other solutions, one per line."""
    listed = os.environ.get("ORRERY_BENCH_SOLUTIONS")
    solutions = [(line, Path(line), "") for line in Path(listed).read_text().splitlines() if line] if listed else own_kv_solutions(folder)
    passing: dict[str, list[float]] = {"kvraft": [], "shardkv": []}
    failing, shares = [], []
    for name, lab, bug in solutions:
        progress(f"testing {name}")
        began = time.monotonic()
        run = subprocess.run([ORRERY, "try", "mit-kv", "--verbose", "--", lab], env={**os.environ, "KV_VARIANTS": bug},
                             stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        seconds = time.monotonic() - began
        if run.returncode not in ((0, 1) if listed else (int(bool(bug)),)):
            progress(f"the test exited with code {run.returncode}:\n{run.stdout}{run.stderr}")
        elif run.returncode == 0:
            passing["shardkv" if "mit-kv-shards" in run.stdout else "kvraft"].append(seconds)
            figure(f"{name} passes", seconds, "s")
        else:
            counts = re.search(r"(\d+) operations? instead of (\d+)", run.stdout)
            failing.append(seconds)
            shares.append(100 * int(counts[1]) / int(counts[2]) if counts else 100)
            figure(f"{name} fails, and shrinking keeps", shares[-1], "% of the operations")
            progress(run.stdout[run.stdout.rindex("== mit-kv"):])  # A reader must decide whether the failure is true.
    for what, values, unit, limit in (("time of a passing kvraft", passing["kvraft"], "s", 60), ("time of a passing shardkv", passing["shardkv"], "s", 180),
                                      ("time of a failing solution", failing, "s", 180), ("share of operations after shrinking", shares, "%", 33)):
        if values:
            figure(f"mit-kv, median {what} (of {len(values)})", statistics.median(values), unit, f"<= {limit}", statistics.median(values) <= limit)


def main() -> None:
    with tempfile.TemporaryDirectory() as folder:
        os.environ["XDG_STATE_HOME"] = folder
        os.environ.setdefault("ORRERY_SEED", "1")
        broadcast = f"{folder}/broadcast"
        subprocess.run(["cc", "-O2", "-o", broadcast, PROGRAMS / "broadcast.c"], check=True)
        parts: dict[str, Callable[[], None]] = {
            "throughput": throughput,
            "latency": latency,
            "flooding": lambda: flooding(broadcast),
            "seeds": lambda: seeds(broadcast, folder),
            "native": lambda: native_seeds(broadcast, folder),
            "assignments": lambda: assignments(folder),
            "shrinking": lambda: shrinking(folder),
            "debugging": lambda: debugging(folder),
            "mit-raft": lambda: mit_raft(folder),
            "mit-kv": lambda: mit_kv(folder),
        }
        wanted = os.environ.get("ORRERY_BENCH_TRY", "").split() or list(parts)
        if unknown := [name for name in wanted if name not in parts]:
            sys.exit(f"ORRERY_BENCH_TRY contains '{unknown[0]}', but it may only contain: {' '.join(parts)}")
        for name in wanted:
            parts[name]()


main()
