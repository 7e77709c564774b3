"""Chooses the tests for `./orrery test`, schedules them and reports the results."""

import argparse
import collections
import difflib
import os
import shlex
import signal
import sys
import threading
import time
from concurrent.futures import Future, ThreadPoolExecutor, wait
from pathlib import Path

from catalog import EXTENDED_ADDS, KINDS, Catalog, Load, Report, Suite, Test
from execute import Case, Executor, Result

DEFAULT_SEED = 1
DETAIL_LINES_MAX = 80
SUITES = [suite.value for suite in Suite if suite != Suite.BY_NAME]
PROCESSORS = len(os.sched_getaffinity(0))
AT_ONCE = {
    Load.BUILDS: 1,
    Load.COMPILES: PROCESSORS,
    Load.LINTS: PROCESSORS,
    Load.BROWSES: 1,
    Load.COMPUTES: PROCESSORS + 1,  # Some of them wait for a part of their time.
    Load.WAITS: 2 * PROCESSORS,
    Load.HEAVY: 1,
    Load.TIMED_SCENES: 3 * PROCESSORS,
}
# Each phase waits for the foreground loads of the previous one, while background loads use whatever time is left. The
# tests that only compute are saved for the phases that leave the most, and beside Chromium they would miss their deadlines.
PHASES: tuple[tuple[list[Load], list[Load]], ...] = (
    ([Load.BUILDS, Load.COMPILES], []),
    ([Load.BROWSES], [Load.LINTS]),
    ([Load.HEAVY], [Load.COMPUTES]),
    ([Load.WAITS], []),
    ([Load.TIMED_SCENES], []),
)


def parser() -> argparse.ArgumentParser:
    kinds = "\n".join(f"  {kind:10} {what}" for kind, what in KINDS.items())
    options = argparse.ArgumentParser(
        prog="./orrery test",
        formatter_class=argparse.RawDescriptionHelpFormatter,
        description="Runs the default suite, or the tests that you name.",
        epilog=f"kinds:\n{kinds}\n\nThe extended suite adds {EXTENDED_ADDS}.",
    )
    options.add_argument("names", nargs="*", metavar="NAME", help="extended, exhaustive, all, a kind, or a name from --list")
    options.add_argument("--list", action="store_true", help="print the names of the tests instead of running them")
    options.add_argument("--case", metavar="TEXT", help="in a .test.ts file, run only the cases with this title")
    options.add_argument("--seed", type=int, default=DEFAULT_SEED, help="seed for runs that do not set their own")
    options.add_argument("--needs", action="store_true", help=argparse.SUPPRESS)  # For test.sh.
    options.add_argument("--build-seconds", type=int, default=0, help=argparse.SUPPRESS)  # For test.sh.
    return options


def select(tests: list[Test], name: str) -> list[Test]:
    if name in SUITES:
        return [test for test in tests if test.suite.value == name]
    in_a_suite = [test for test in tests if test.suite != Suite.BY_NAME]
    if name == "all":
        return in_a_suite
    exact = [test for test in tests if test.name == name]
    return exact or [test for test in in_a_suite if test.name.startswith(name.rstrip("/") + "/")]


def choose(tests: list[Test], names: list[str]) -> list[Test]:
    chosen = set()
    for name in names or ["default"]:
        found = select(tests, name)
        if not found:
            similar = difflib.get_close_matches(name, [*SUITES, *KINDS, *(test.name for test in tests)], 1)
            hint = f"Did you mean {similar[0]}?" if similar else f"The kinds are: {' '.join(KINDS)}."
            raise ValueError(f"there is no test called '{name}'. {hint} './orrery test all --list' lists every test.")
        chosen |= {test.name for test in found}
    return [test for test in tests if test.name in chosen]


class StallMeter(threading.Thread):
    """Notes when the machine did not run this process, which can explain why a real-time test failed."""

    def __init__(self) -> None:
        super().__init__(daemon=True)
        self.stalls: list[tuple[float, float]] = []

    def run(self) -> None:
        while True:
            due = time.monotonic() + 0.02
            time.sleep(0.02)
            self.stalls.append((due, time.monotonic() - due))

    def longest_since(self, start: float) -> float:
        return max((length for at, length in self.stalls if at >= start), default=0)


class Reporter:
    def __init__(self, tests: list[Test], seed: int, log: Path) -> None:
        self.seed_flag = [] if seed == DEFAULT_SEED else ["--seed", str(seed)]
        self.remaining = collections.Counter(test.kind for test in tests)
        self.results: list[Result] = []
        self.cases: list[Case] = []
        self.log = log.open("w", buffering=1)
        self.lock = threading.Lock()
        self.stalls = StallMeter()
        self.stalls.start()
        self.started = time.monotonic()

    def say(self, text: str) -> None:
        print(f"\r\033[K{text}" if sys.stdout.isatty() else text, flush=True)

    def rerun_command(self, case: Case) -> str:
        return shlex.join(["./orrery", "test", *case.rerun, *self.seed_flag])

    def add_cases(self, cases: list[Case], note: str = "") -> None:
        shown = set()
        for case in cases:
            self.cases.append(case)
            self.log.write(f"  {case.status} {case.name}\n")
            if case.status == "skipped":
                self.say(f"SKIP   {case.name}")
            elif case.status == "failed":
                lines = [] if case.details in shown else case.details.strip().splitlines()[-DETAIL_LINES_MAX:]
                shown.add(case.details)
                lines += [*note.splitlines(), f"Rerun it with: {self.rerun_command(case)}"]
                self.say("\n       ".join([f"FAIL   {case.name}", *lines]))

    def add(self, result: Result) -> None:
        test = result.test
        note = f"Its full output and its files are in {result.scratch}"
        if test.load.is_real_time:
            note += f"\nThe machine stalled for at most {self.stalls.longest_since(result.started) * 1000:.0f} ms."
        with self.lock:
            self.results.append(result)
            times = f"{result.seconds:.1f} s, {result.cpu_seconds:.1f} s of processor time"
            self.log.write(f"{test.name} {times}, started at {result.started - self.started:.0f} s\n")
            self.log.writelines(f"{file} {seconds:.1f} s\n" for file, seconds in result.file_seconds.items())
            if test.load != Load.BUILDS or has_failed(result.cases):  # A build is not counted as a passed test.
                self.add_cases(result.cases, note)
            self.remaining[test.kind] -= 1
            if not self.remaining[test.kind]:
                cases = [case for done in self.results if done.test.kind == test.kind for case in done.cases]
                status = "FAILED" if has_failed(cases) else "ok"
                self.say(f"{status:6} {test.kind}: {KINDS[test.kind]} ({len(cases)})")
            if sys.stdout.isatty():
                print(f"\r\033[K{sum(self.remaining.values())} to go", end="", flush=True)

    def finish(self, left_out_extended: bool) -> None:
        seconds = time.monotonic() - self.started
        counts = collections.Counter(case.status for case in self.cases)
        self.say(f"\nThe tests took {seconds:.0f} s. Every test and its time is listed in {self.log.name}")
        failures = dict.fromkeys(self.rerun_command(case) for case in self.cases if case.status == "failed")
        if failures:
            self.say("\n  ".join(["To rerun what failed:", *failures]))
        if left_out_extended:
            self.say(f"'./orrery test extended' adds {EXTENDED_ADDS}.")
        skipped = f", {counts['skipped']} skipped" if counts["skipped"] else ""
        self.say(f"\n{counts['passed']} passed, {counts['failed']} failed{skipped}")


def has_failed(cases: list[Case]) -> bool:
    return any(case.status == "failed" for case in cases)


def run_all(tests: list[Test], executor: Executor, reporter: Reporter) -> None:
    passed: dict[str, Future[bool]] = {}

    def run(test: Test) -> bool:
        if not all(passed[build].result() for build in test.builds) or executor.stopped:
            return False
        result = executor.run(test)
        if not executor.stopped:
            reporter.add(result)
        return not has_failed(result.cases)

    def start(load: Load) -> list[Future[bool]]:
        pool = ThreadPoolExecutor(AT_ONCE[load])
        # A test that waits for a build occupies a thread, so it comes last.
        queue = sorted((test for test in tests if test.load == load), key=lambda test: load == Load.COMPILES and bool(test.builds))
        futures = {test.name: pool.submit(run, test) for test in queue}
        passed.update(futures)
        return list(futures.values())

    for foreground, background in PHASES:
        futures = [future for load in foreground for future in start(load)]
        for load in background:
            start(load)
        wait(futures)
    for future in passed.values():
        future.result()


def main() -> int:
    root, build = Path(os.environ["ORRERY_ROOT"]), Path(os.environ["ORRERY_BUILD"])
    catalog = Catalog(root, build)
    options = parser().parse_intermixed_args()
    try:
        tests = choose(catalog.tests(), options.names)
        if options.case and any(test.suite != Suite.BY_NAME or test.report != Report.VITEST for test in tests):
            raise ValueError("--case works only with the name of a .test.ts file, such as browser/walk.test.ts.")
        if options.seed < 1:
            raise ValueError(f"--seed must be 1 or more, not {options.seed}.")
    except ValueError as error:
        print(f"orrery: {error}", file=sys.stderr)
        return 2
    if options.list or options.needs:
        lines = {test.name for test in tests} if options.list else {need for test in tests for need in test.needs}
        print(*sorted(lines), sep="\n")
        return 0

    print(f"Running the tests with seed {options.seed}.", flush=True)
    # The user's settings must not make a test open a browser or listen on another address.
    page_settings = dict.fromkeys(("BROWSER", "ORRERY_HOST", "ORRERY_URL", "ORRERY_FIRST_PORT"), "")
    executor = Executor({**os.environ, **page_settings, "ORRERY_SEED": str(options.seed)}, options.case)
    tests = [*catalog.builds_for(tests), *tests]
    reporter = Reporter(tests, options.seed, build / "tests.log")
    reporter.log.write(f"build/release {options.build_seconds} s\n")
    signal.signal(signal.SIGTERM, signal.default_int_handler)
    try:
        run_all(tests, executor, reporter)
    except KeyboardInterrupt:
        executor.stop()
        executor.end_leftover_processes()
        return 130
    reporter.add_cases(executor.end_leftover_processes())
    reporter.finish(not options.names)
    return 1 if has_failed(reporter.cases) else 0


if __name__ == "__main__":
    sys.exit(main())
