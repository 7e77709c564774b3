"""Simulates every value of a lab's hands-on steps, and checks that its questions still have their released names.

A headless run fails if no response applies, if a caption's claim is false, or if a later step or an invariant fails.
"""

import difflib
import json
import os
import random
import re
import shlex
import subprocess
import sys
from pathlib import Path

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
HERE = Path(__file__).resolve().parent
SEED = os.environ.get("ORRERY_SEED", "1")
AWKWARD_TEXTS = ["x", "it's \"a\"", "$a {b} [c]", "<b>;\\ **", "é 日 👍", "-1 a=b"]
SOLE_ATTEMPTS_MAX = 5
SEQUENCE_LENGTH = 8
ORDER_SEED = "7"  # With other seeds, chance could change a later step's captions.
ORDER_VALUES_MAX = 6
GROWING_COUNTERS = {"consumer-groups", "lamport-clock"}  # Offsets and logical clocks never go back.
RANDOM_OUTCOMES = {"gossip"}


def transcript(lab: str, chapter: str, values: list[str], seed: str = SEED) -> str:
    """Plays the whole walkthrough with these attempts, or with Show me."""
    command = [ORRERY, "run", lab, "--chapter", chapter, "--sim", "--headless", "--no-record"]
    command += [f"--try={value}" for value in values]
    run = subprocess.run(command, capture_output=True, text=True, check=False, env=os.environ | {"ORRERY_SEED": seed})
    responses = re.findall(r"^> Goal .*", run.stdout, re.M)
    print(shlex.join(command), *responses, sep="\n")
    if run.returncode != 0 or "The lab expects" in run.stdout or len(responses) != max(1, len(values)):
        sys.exit(f"the walkthrough did not go as its captions say:\n{run.stdout}{run.stderr}")
    return run.stdout


def play(lab: str, chapter: str, values: list[str]) -> list[bool]:
    """Returns whether each attempt reached the goal."""
    return [verdict == "reached" for verdict in re.findall(r"^> Goal (\w+)", transcript(lab, chapter, values), re.M)]


def check_orders(lab: str, values: list[str]) -> None:
    """An attempt's response, and every caption after the last attempt, must not depend on the earlier attempts."""

    def responses_and_rest(attempts: list[str]) -> tuple[list[str], list[str]]:
        text = re.sub(r"[\d.,]+\s(µs|ms|s)\b", "TIME", transcript(lab, "core", attempts, ORDER_SEED))
        if lab in GROWING_COUNTERS:
            text = re.sub(r"(record|timestamp) \d+", r"\1", text)
        responses = re.findall(r"^> Goal \w+" if lab in RANDOM_OUTCOMES else r"^> Goal .*", text, re.M)
        later_steps = re.split(r"^passed ", text.rpartition("> Goal")[2], flags=re.M)[0]
        return responses, later_steps.splitlines()[1:]

    middle = values[len(values) // 2]
    sample = values if len(values) <= ORDER_VALUES_MAX else [values[0], middle, values[-1]]
    attempts = [*sample, *reversed(sample), middle]
    first_responses, expected_rest = responses_and_rest([middle])
    responses, rest = responses_and_rest(attempts)
    expected = {middle: first_responses[0]}
    for value, response in zip(attempts, responses):
        if expected.setdefault(value, response) != response:
            sys.exit(f"the response to {value} depends on earlier attempts:\n{expected[value]}\n{response}")
    if rest != expected_rest:
        sys.exit("\n".join(["the later steps depend on earlier attempts:", *difflib.ndiff(expected_rest, rest)]))


def check_control(lab: str, chapter: str, values: list[str]) -> None:
    chance = random.Random(SEED)
    if play(lab, chapter, []) != [True]:
        sys.exit("Show me did not reach the goal")
    if all(play(lab, chapter, values + chance.choices(values, k=SEQUENCE_LENGTH))):
        sys.exit("every value reaches the goal, so the reader has nothing to find out")
    # Later steps depend most on the last attempt, and a slider's extremes are the likeliest to disturb them.
    middle = values[1:-1]
    for value in [values[0], values[-1], *chance.sample(middle, min(len(middle), SOLE_ATTEMPTS_MAX - 2))]:
        play(lab, chapter, [value])


def check_question_names(lab: str) -> None:
    """A finished walkthrough keeps its points only if its notebook answers every question that the core has now."""
    released = {name: rest for name, *rest in map(str.split, (HERE / "released-questions.txt").read_text().splitlines())}
    text = (HERE.parents[1] / "labs" / lab / "lab.yaml").read_text()
    section = re.split(r"^\w", text.partition("\nexercises:")[2], flags=re.M)[0]
    names = set(re.findall(r"^  - name: (\S+)", section, re.M))
    if lab in released and not (names and names <= set(released[lab])):
        sys.exit(f"the questions are named {sorted(names)}, but older notebooks answer only {released[lab]}")


def main(name: str) -> None:
    print(f"ORRERY_SEED={SEED}")
    check_question_names(name)
    lab = next(lab for lab in json.loads(subprocess.check_output([ORRERY, "labs", "--json"])) if lab["name"] == name)
    check_orders(name, lab["hands_on"]["values"])
    for part in [lab | {"name": "core"}, *lab["chapters"]]:
        if control := part.get("hands_on"):
            check_control(name, part["name"], control["values"] + (AWKWARD_TEXTS if control["text"] else []))


if __name__ == "__main__":
    main(sys.argv[1])
