"""Plays random and destructive commands in every cause and diagnosis task, and expects that none is solved by accident.

Each run mixes the task's own scripts and controls with faults and setting changes, but lacks something that every real
solution needs. A diagnosis task runs without its bug, and a cause task runs without its `essential` commands.
A run that still solves its task is shortened and printed, so that it can be added to the task's `mistakes`.
"""

import argparse
import json
import os
import random
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

import yaml

Step = dict[str, Any]

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
# These bugs are wrong settings, so removing the injected bugs is not enough.
CORRECT_VALUES = {
    "log-compaction/missed-deletion": {"policy": "compact", "bytes": "-1", "keep": "86400000"},
    "wal/bad-recovery": {"sync": "group"},
}
FAULTS = [
    "kill NODE", "power NODE", "stop NODE", "pause NODE", "restart NODE", "restart NODE", "resume NODE", "heal",
    "link NODE all --cut", "link NODE all --delay 700ms", "link NODE all --loss 50%", "link NODE all --duplicate 50%", "hold NODE",
    "clock NODE --skew 600s", "clock NODE --skew -5s", "disk NODE --slow 3s", "disk NODE --full", "disk NODE --fail-sync",
]
# Commands that no control offers, but that a learner can type.
TYPED = {
    "attention": ["do NODE read a a a a a a a"],
    "breaker": ["set NODE look_ms=5000"],
    "consumer": ["do NODE seek start", "do NODE seek end"],
    "gossip": ["do NODE leave", "do NODE join"],
    "quorum": ["do NODE ask SET x v9 W 1", "do NODE ask GET x R 1"],
    "twopc": ["do NODE decide 1 commit", "do NODE decide 1 abort"],
}


def load(file: Path, rng: random.Random, overrides: dict[str, str]) -> Any:
    """Reads a task with the values of a random variant."""
    text = file.read_text()
    variant = rng.choice(yaml.load(text, yaml.CBaseLoader)["task"]["variants"])
    values = dict(pair.split("=", 1) for pair in variant.split(", ")) | overrides
    lab = yaml.load(re.sub(r"\$(\w+)", lambda name: values.get(name[1], name[0]), text), yaml.CBaseLoader)
    lab["task"]["variants"] = [variant]
    return lab


def steps_of(script: Any, answer: str) -> list[Step]:
    """Splits a script into steps of one command each."""
    steps: list[Step] = []
    for step in script["steps"]:
        if "do" in step and step.get("only", answer) == answer:
            lines = step["do"] if isinstance(step["do"], list) else [step["do"]]
            steps += [{"do": line, "wait_ms": 0} for line in lines]
            steps[-1]["wait_ms"] = min(int(step.get("wait_ms", 1000)), 15000)
    return steps


def random_command(lab: Any, rng: random.Random) -> str:
    nodes = [group for group in lab["groups"] for _ in range(int(group["count"]))]
    number, group = rng.choice(list(enumerate(nodes, 1)))
    controls = [control["line"].replace("VALUE", value) for control in lab["controls"] if "line" in control for value in control.get("choices", [""])]
    settings = []
    for key, value in (setting.split("=", 1) for setting in group.get("settings", [])):
        others = [int(value) // 2, int(value) * 4] if value.isdigit() else ["true", "false"] if value in ("true", "false") else []
        settings += [f"set NODE {key}={other}" for other in others]
    kinds = [FAULTS, FAULTS, controls, settings, TYPED.get(group["protocol"], [])]
    return str(rng.choice(rng.choice([kind for kind in kinds if kind]))).replace("NODE", f"n{number}")


def random_steps(lab: Any, rng: random.Random) -> list[Step]:
    task = lab["task"]
    script = rng.choice([task["solution"], rng.choice(task["mistakes"])])
    steps = [step for step in steps_of(script, task.get("answer", "")) if rng.random() < 0.9]
    for _ in range(rng.randint(2, 6)):
        steps.insert(rng.randint(0, len(steps)), {"do": random_command(lab, rng), "wait_ms": rng.choice([100, 1000, 3000])})
    return steps


def solves(name: str, lab: Any, steps: list[Step], folder: Path) -> bool:
    """Plays the steps as the task's solution. A command that Orrery refuses is left out, as it would be for a learner."""
    while True:
        task = lab["task"] | {"solution": {"steps": steps}}
        (folder / f"{name.replace('/', '/tasks/')}.yaml").write_text(json.dumps(lab | {"task": task}, ensure_ascii=False, indent=1))
        run = subprocess.run([ORRERY, "task", name, "--headless", "--solution", "--json", "--variant", "1"],
                             env=os.environ | {"ORRERY_LABS": str(folder)}, capture_output=True, text=True, check=False)
        assert run.returncode in (0, 1), f"{name}: {steps}: {run.stderr}"
        result = json.loads(run.stdout)
        if "was refused" not in result["message"]:
            assert "The preparation failed" not in result["message"], f"{name}: {result['message']}"
            return bool(result["passed"])
        refused = len(result["commands"])
        assert refused < len(steps), f"{name}: {result['message']}"
        steps = steps[:refused] + steps[refused + 1:]


def shortened(name: str, lab: Any, steps: list[Step], folder: Path) -> list[Step]:
    for i in reversed(range(len(steps))):
        if solves(name, lab, steps[:i] + steps[i + 1:], folder):
            steps = steps[:i] + steps[i + 1:]
    return steps


def solved_by_accident(file: Path, seed: int, folder: Path) -> bool:
    name = f"{file.parents[1].name}/{file.stem}"
    rng = random.Random(f"{name} {seed}")
    lab = load(file, rng, CORRECT_VALUES.get(name, {}))
    steps = random_steps(lab, rng)
    for group in lab["groups"]:
        group.pop("flaws", None)
    if lab["task"]["kind"] == "cause":
        steps = [step for step in steps if not re.search(lab["task"]["essential"], step["do"])]
    if not solves(name, lab, steps, folder):
        return False
    print(f"{name} ({lab['task']['variants'][0]}) was solved with seed {seed}: {json.dumps(shortened(name, lab, steps, folder))}", flush=True)
    return True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--seed", type=int, default=1, help="the first seed")
    parser.add_argument("--runs", type=int, default=3, help="the number of runs of each task")
    parser.add_argument("--labs", type=Path, default=Path(__file__).resolve().parents[2] / "labs")
    parser.add_argument("lab", nargs="?", default="*")
    options = parser.parse_args()
    seeds = range(options.seed, options.seed + options.runs)
    files = [file for file in sorted(options.labs.glob(f"{options.lab}/tasks/*.yaml")) if "kind: tune" not in file.read_text()]
    print(f"{len(files)} tasks, seeds {seeds[0]} to {seeds[-1]}", flush=True)
    with tempfile.TemporaryDirectory() as folder:
        shutil.copytree(options.labs, folder, dirs_exist_ok=True)
        accidents = sum(solved_by_accident(file, seed, Path(folder)) for file in files for seed in seeds)
    print(f"{len(files) * len(seeds)} runs, {accidents} solved by accident")
    return 1 if accidents or not files else 0


if __name__ == "__main__":
    sys.exit(main())
