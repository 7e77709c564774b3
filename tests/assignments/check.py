"""Checks that an assignment accepts its reference solution and explains each classic mistake.

tests/assignments/NAME/cases.txt has these kinds of lines, and comments that start with #:

    source ../OTHER/solution.c              the source for the cases below, in C, Python or JavaScript (default: solution.c)
    passes ARGUMENT                         another correct design, which must pass every scenario
    fails ARGUMENT | SCENARIO | PHRASE      a mistake, whose explanation must contain the phrase
    skips ARGUMENT | SCENARIO | PHRASE      a mistake that skips the assignment's idea, and must also reach no milestone
    exhaustive                              the cases below are too slow for CI, so only --exhaustive runs them

Slow solutions save time by naming one seed, as in `passes ARGUMENT | SCENARIO SEED` and `fails ARGUMENT | SCENARIO SEED | PHRASE`.
The solution receives ARGUMENT on its command line. Without an argument, it must pass every scenario. A mistake must fail
within the scenario's default seeds. This prints "ok WHAT" or "not ok WHAT" for each case."""

import argparse
import json
import os
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

HERE = Path(__file__).resolve().parent
INTERPRETERS = {".py": ("python", sys.executable), ".js": ("javascript", "node")}


class Checker:
    def __init__(self, options: argparse.Namespace, scratch: Path) -> None:
        self.options = options
        self.scratch = scratch
        self.solution: list[str | Path] = [scratch / "solution"]
        self.environment = {**os.environ, "XDG_STATE_HOME": str(scratch), "XDG_RUNTIME_DIR": str(scratch)}
        self.failed = False

    def compile(self, source: Path) -> None:
        if source.suffix == ".c":
            subprocess.run(["cc", "-std=c11", "-Wall", "-Wextra", "-Werror", source, "-o", *self.solution], check=True)
            return
        language, interpreter = INTERPRETERS[source.suffix]
        shutil.copy(HERE.parents[1] / "starters" / language / f"orrery{source.suffix}", self.scratch)
        self.solution = [interpreter, shutil.copy(source, self.scratch)]

    def run(self, argument: str, *flags: str) -> dict[str, Any]:
        """Returns the result of the last scenario that ran."""
        command = [self.options.orrery.resolve(), "try", self.options.name, "--json", "--jobs=1", "--no-record", *flags]
        done = subprocess.run([*command, "--", *self.solution, *argument.split()], cwd=self.scratch, env=self.environment,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True, check=False)
        result: dict[str, Any] = json.loads(done.stdout)["scenarios"][-1] if done.stdout else {"verdict": "error"}
        return result

    def report(self, good: bool, what: str, result: dict[str, Any]) -> None:
        print("ok" if good else "not ok", f"{self.options.name}: {what}", flush=True)
        if not good or self.options.verbose:
            print(*(f"{key}={result.get(key)}" for key in ("verdict", "scenario", "seed", "passed", "inconclusive")))
            print(explanation(result), result.get("nondeterminism", ""), flush=True)
        self.failed |= not good

    def passes(self, argument: str, scenario: str = "") -> None:
        result = self.run(argument, "--no-shrink", *(select(scenario) if scenario else [f"--seeds={self.options.seeds}"]))
        self.report(result["verdict"] == "proven", f"{argument or 'the solution'} passes", result)

    def fails(self, argument: str, scenario: str, phrase: str) -> None:
        # Shrinking takes far longer than finding the failure.
        flags = [] if self.options.shrink else ["--no-shrink"]
        if self.options.margin:
            results = [self.run(argument, *flags, *select(f"{scenario.split()[0]} {seed + 1}")) for seed in range(self.options.margin)]
            print(f"{argument}: {sum(result['verdict'] == 'refuted' for result in results)} of {len(results)} seeds fail,",
                  f"{sum(explains(result, phrase) for result in results)} with the phrase")
        else:
            result = self.run(argument, *flags, *select(scenario))
            self.report(explains(result, phrase), f"{argument} fails with '{phrase}'", result)

    def skips(self, argument: str, scenario: str, phrase: str) -> None:
        listed = subprocess.check_output([self.options.orrery, "assignments", self.options.name, "--json"], env=self.environment)
        scenarios = json.loads(listed)[0]["scenarios"]
        first_milestone = next(i for i, each in enumerate(scenarios) if each["milestone_percent"])
        name, _, seed = scenario.partition(" ")
        required = any(each["name"] == name and int(seed or 1) <= each["seeds"] for each in scenarios[:first_milestone + 1])
        self.report(required, f"the first milestone requires {scenario}", {})
        self.fails(argument, scenario, phrase)


def select(scenario: str) -> list[str]:
    """Returns the flags for "SCENARIO" or "SCENARIO SEED"."""
    name, _, seed = scenario.partition(" ")
    return [f"--scenario={name}", *(["--sim", "--headless", f"--seed={seed}"] if seed else [])]


def failures(result: dict[str, Any]) -> list[dict[str, Any]]:
    return [finding for finding in result.get("findings", []) if finding["verdict"] == "refuted"]


def explanation(result: dict[str, Any]) -> str:
    return "\n".join(f"{finding['invariant']}: {finding['sentence']}\n{finding['explanation']}" for finding in failures(result))


def explains(result: dict[str, Any], phrase: str) -> bool:
    return phrase in " ".join(explanation(result).split()) and any(finding["events"] for finding in failures(result))


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("orrery", type=Path)
    parser.add_argument("name")
    parser.add_argument("--seeds", type=int, default=3, help="seeds per scenario for correct solutions")
    parser.add_argument("--only", metavar="ARGUMENT", help="check one case; 'solution' is the one without an argument")
    parser.add_argument("--exhaustive", action="store_true", help="check the cases that are too slow for CI, and no others")
    parser.add_argument("--verbose", action="store_true", help="print every explanation")
    parser.add_argument("--shrink", action="store_true", help="shrink failures, as `orrery try` does by default")
    parser.add_argument("--margin", type=int, metavar="N", help="count how many of N seeds catch each mistake")
    options = parser.parse_args()
    folder = HERE / options.name
    lines = [line.strip() for line in (folder / "cases.txt").read_text().splitlines() if line.strip() and not line.startswith("#")]
    if not lines[0].startswith("source"):
        lines.insert(0, "source solution.c")
    if not any(line.startswith("passes |") for line in lines):
        lines.insert(1, "passes")
    elif not options.only:  # A slow solution's named seeds are its quick test. The full test runs each scenario once.
        lines = [lines[0], "passes", *(line for line in lines[1:] if not line.startswith("passes |"))]
        options.seeds = 1
    if not any(line.startswith("skips") for line in lines):
        parser.error(f"{folder}/cases.txt needs a 'skips' line that tests the first milestone")
    boundary = lines.index("exhaustive") if "exhaustive" in lines else len(lines)
    regular, slow = lines[:boundary], lines[boundary + 1:]
    if options.exhaustive:
        regular = [line for line in regular if line.startswith("source")][-1:]
    lines = regular + slow if options.exhaustive or options.only else regular
    with tempfile.TemporaryDirectory() as scratch:
        checker = Checker(options, Path(scratch))
        for kind, _, rest in (line.partition(" ") for line in lines):
            fields = [field.strip() for field in rest.split("|", 2)]
            if kind == "source":
                checker.compile(folder / fields[0])
            elif options.only in (None, fields[0] or "solution"):
                {"passes": checker.passes, "fails": checker.fails, "skips": checker.skips}[kind](*fields)  # type: ignore[operator]
        return int(checker.failed)


if __name__ == "__main__":
    sys.exit(main())
