"""Checks every sentence that a viewer sees against the run's raw events. A sentence without a rule fails too.

Each rules/PROTOCOL.py has a `scenario` (cases.py) and `rules` (grammar.py), which share no code with the narrators.
A failure prints a short script. Pass it to --script to read the narration. "PROTOCOL FILE.orr" checks a recording.
"""

import argparse
import collections
import gc
import importlib
import re
import sys
import traceback
from pathlib import Path

from cases import TARGETED_FROM, play_random, play_script
from grammar import PLACEHOLDERS, Duration
from run import NotStarted
from statement import Abbreviated, statements_of

TARGETED_SEEDS = (10, 20, 30)  # Each of these seeds adds a case with typed faults and corruption.
LIES_TOLD_MAX = 40  # For each placeholder.
LIES_PER_CASE = 2  # In a single run, another node or count may happen to be right as well.
LIES_TO_JUDGE = 12  # A placeholder is unchecked if this many lies in it have all passed.
VALUES = re.compile(r'"[^"]*"|\b(?:' + "|".join(PLACEHOLDERS[kind] for kind in ("nodes", "duration", "count")) + r"|[A-Z]{3,} [a-z]\w?(?: \d+)?)\b")


def failure_of(function, *arguments):
    """Returns where and why a rule failed, or None. A rule also fails if it does not find the event that it looks up."""
    try:
        function(*arguments)
    except (AssertionError, LookupError, StopIteration, ValueError, TypeError, AttributeError) as error:
        frame, line = [at for at in traceback.walk_tb(error.__traceback__) if "/rules/" in at[0].f_code.co_filename][-1]
        return f"{Path(frame.f_code.co_filename).name}:{line}", repr(error)
    return None


def falsify(kind, value, turn, nodes):
    """Returns another value for a placeholder, or None."""
    others = sorted(nodes - (value if kind == "nodes" else {value})) if kind in ("node", "nodes") else []
    if others:
        return others[turn % len(others)] if kind == "node" else value | {others[turn % len(others)]}
    if kind == "duration":
        return Duration(f"{value.ns * 2 / 1e6 + 170} ms")
    return value + 1 + turn % 3 if kind == "count" else None


class Audit:
    def __init__(self, rules, tells_lies=False):
        self.rules, self.tells_lies = rules, tells_lies
        self.used, self.told, self.caught, self.totals = (collections.Counter() for _ in range(4))

    def tell_lies(self, s, rule, arguments):
        for i, (kind, value) in enumerate(zip(rule.kinds, arguments)):
            if value is not None and self.told[rule, i] < min(LIES_TOLD_MAX, self.told_before[rule, i] + LIES_PER_CASE):
                if (lie := falsify(kind, value, self.told[rule, i], s.world.nodes)) is not None:
                    self.told[rule, i] += 1
                    self.caught[rule, i] += bool(failure_of(rule.function, s, *arguments[:i], lie, *arguments[i + 1:]))

    def check_statement(self, s):
        self.totals["sentences"] += s.new
        if not (matches := self.rules.parse(s.text)) and s.new:
            yield "no rule for: " + VALUES.sub("_", s.text), ""
        for rule, texts in matches:
            if not (s.new or rule.lasting):
                continue
            try:
                arguments = s.arguments(rule, texts)
            except Abbreviated:
                self.totals["abbreviated"] += s.new
                continue
            self.used[rule] += 1
            if failure := failure_of(rule.function, s, *arguments):
                yield failure
            elif self.tells_lies and s.new:
                self.tell_lies(s, rule, arguments)

    def check(self, run):
        """Returns a description of the first failure of each kind."""
        self.told_before = self.told.copy()
        failures, statements = {}, list(statements_of(run))
        for s in statements:
            for kind, why in self.check_statement(s):
                failures.setdefault(kind, f"at {s.now.ns / 1e9:.3f} s, {s.place} of e{s.incident.event}: {s.text}  {why}")
        failures.update(filter(None, (failure_of(duty, run, statements) for duty in self.rules.duties)))
        return failures

    def unchecked_placeholders(self):
        return [(rule, i) for (rule, i), told in self.told.items() if told >= LIES_TO_JUDGE and not self.caught[rule, i]]


def shrink(player, rules, script, kind, description):
    """Removes every line that the failure does not need."""
    for i in reversed(range(1, len(script))):
        shorter = script[:i] + script[i + 1:]
        if shorter[1:] and (" sandbox " in script[0] or (shorter[1].isdigit() and shorter[-1].isdigit())):
            with play_script(player, "; ".join(shorter)) as run:
                if found := Audit(rules).check(run).get(kind):
                    script, description = shorter, found
    return script, description


def audit_protocol(options, protocol):
    module = importlib.import_module(f"rules.{protocol}")
    audit, counts, examples = Audit(module.rules, tells_lies=True), collections.Counter(), {}
    seeds = range(options.first, options.first + options.seeds)
    targeted = [TARGETED_FROM + seed for seed in seeds if seed in TARGETED_SEEDS]
    for case in (*module.scenario.scripts, *seeds, *targeted):
        with play_script(options.player, case) if isinstance(case, str) else play_random(options.player, protocol, module.scenario, case) as run:
            failures = {kind: text for kind, text in audit.check(run).items() if re.search(options.only, kind)}
        counts.update(failures.keys())
        audit.totals["failed"] += bool(failures)
        for kind, description in failures.items():
            if kind not in examples or len(run.script) < len(examples[kind][0]):
                examples[kind] = run.script, description
    for kind, count in sorted(counts.items()):
        script, description = examples[kind]
        if options.shrink:
            script, description = shrink(options.player, module.rules, script, kind, description)
        print(f"{kind} (cases: {count})\n  {description}\n  --script \"{'; '.join(script)}\"")
    for rule, i in (unchecked := audit.unchecked_placeholders()):
        print(f"placeholder {i + 1} accepts false values in: {rule.template}")
    for rule in module.rules.rules if options.unused else ():
        if not audit.used[rule] and rule.function.__module__.startswith(module.__name__):
            print(f"never used: {rule.template}")
    print(f"{protocol}, {options.seeds} seeds from {options.first}: {audit.totals['failed']} failed, {audit.totals['sentences']} sentences, "
          f"{audit.totals['abbreviated']} skipped for a shortened list, {audit.caught.total()} of {audit.told.total()} lies caught", flush=True)
    return not counts and not unchecked


def show_script(options):
    with play_script(options.player, options.script, lambda command, error: print(f"{command}: {error}")) as run:
        for x in run.looks[-1].incidents.values():
            print(f"{x.at_ns / 1e9:7.3f} e{x.event} {x.state_label}: {x.headline}")
            for line in filter(None, [*(f"- {step.sentence} (e{step.event} {step.offset})" for step in x.steps), x.waiting]):
                print(" " * 9, line)
        print("why:", *filter(None, run.query("why") or ()), sep="\n  ")
        for e in sorted((e for kind in options.events for e in run.events(kind)), key=lambda e: e.ordinal):
            print(f"{e.ns / 1e9:7.3f} e{e.ordinal} {e.raw.text}")
        failures = Audit(importlib.import_module(f"rules.{run.protocol}").rules).check(run)
    for kind, description in failures.items():
        if re.search(options.only, kind):
            print(f"{kind}\n  {description}")
    return not failures


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("protocols", nargs="*")
    parser.add_argument("--player", default=Path(__file__).parents[2] / "build/tests/narration_player")
    parser.add_argument("--first", type=int, default=1, help="the first seed")
    parser.add_argument("--seeds", type=int, default=20, help="the number of seeds")
    parser.add_argument("--only", default="", help="report only the failures whose first line matches this regular expression")
    parser.add_argument("--shrink", action="store_true", help="shorten the scripts that fail")
    parser.add_argument("--unused", action="store_true", help="list the protocol's rules that matched no sentence")
    parser.add_argument("--script", help="play one script, and print its narration and the answer of `why`")
    parser.add_argument("--events", nargs="*", default=(), help="with --script, also print the events of these kinds or types")
    options = parser.parse_args()
    gc.set_threshold(100_000)  # The events form no cycles, so frequent collections would scan them in vain.
    if not options.script and not options.protocols:
        parser.error("name a protocol or a script")
    try:
        sys.exit(not all([show_script(options)] if options.script else [audit_protocol(options, name) for name in options.protocols]))
    except NotStarted as error:
        sys.exit(f"the cluster did not start: {error}")


if __name__ == "__main__":
    main()
