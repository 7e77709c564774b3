"""Tests task revisions, the midpoint check, and what a checklist says about an unsolved task."""

import csv
import json
import os
import re
import shutil
import subprocess
import unittest
from pathlib import Path

from notebooks import solved_line

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
ROOT = Path(__file__).resolve().parents[2]
os.chdir(os.environ["TMPDIR"])


def orrery(*words: str | Path, labs: str = "", program: str = ORRERY) -> subprocess.CompletedProcess[str]:
    return subprocess.run([program, *words], env=os.environ | {"ORRERY_LABS": labs}, capture_output=True, text=True, check=False)


def points(notebook: Path) -> list[str]:
    """The points for each task in the notebook."""
    [row] = csv.DictReader(orrery("grade", notebook, "--csv").stdout.splitlines())
    return [value for column, value in row.items() if "/" in column]


def copy_with_edit(labs: str, task: str, old: str, new: str) -> None:
    lab, name = task.split("/")
    shutil.copytree(ROOT / "labs" / lab, Path(labs, lab), dirs_exist_ok=True)
    file = Path(labs, lab, "tasks", f"{name}.yaml")
    assert old in file.read_text()
    file.write_text(file.read_text().replace(old, new))


class Rules(unittest.TestCase):
    def test_solutions_from_revision_0_keep_their_points(self) -> None:
        self.assertEqual(points(ROOT / "tests/labs/revision-0.notebook"), ["1"] * 60)

    def test_a_solution_is_replayed_under_its_own_revision(self) -> None:
        cause, tune = "heartbeat/mutual-suspicion", "quorum/quorum-sizes"
        attempts = {task: json.loads(orrery("task", task, "--headless", "--solution", "--json", "--student", "Student 1").stdout) for task in (cause, tune)}
        first = attempts[cause]["commands"][0]
        attempts[cause]["commands"].append(first | {"line": "set all dead_after_ms=3000000"})  # Revision 1 forbids this.
        attempts[tune]["settings"] = ["w=4", "r=3"] if "w=5" in attempts[tune]["settings"] else ["w=3", "r=4"]
        for revision, expected in (0, "1"), (1, "0"):
            Path("handed-in").write_text("".join(solved_line("Student 1", task, attempt | {"revision": revision}) for task, attempt in attempts.items()))
            self.assertEqual(points(Path("handed-in")), [expected] * len(attempts))

    def test_a_current_solution_counts_without_its_revision(self) -> None:
        task = "heartbeat/fast-and-accurate"
        attempt = json.loads(orrery("task", task, "--headless", "--solution", "--json", "--student", "Student A").stdout)
        Path("handed-in").write_text(solved_line("Student A", task, attempt | {"revision": 0}))
        self.assertEqual(points(Path("handed-in")), ["1"])

    def test_a_passing_midpoint_fails_only_a_built_in_task(self) -> None:
        task, labs = "lamport-clock/maximum-offset", "installed/share/orrery/labs"
        copy_with_edit(labs, task, "start: 0, min: 0, max: 2000", "start: 0, min: 0, max: 2500")
        Path("installed/bin").mkdir()
        built_in = orrery("tasks", "check", task, program=shutil.copy(ORRERY, "installed/bin"))
        own = orrery("tasks", "check", task, labs=labs)
        self.assertEqual((built_in.returncode, own.returncode), (1, 0))
        for run in built_in, own:
            self.assertIn("the midpoint of the sliders, offset_ms=1250", run.stderr)

    def test_a_workload_that_times_out_reports_what_it_measured(self) -> None:
        task = "producer-acks/durable-and-available"
        result = json.loads(orrery("task", task, "--headless", "--json", "--set", "acks=all", "--set", "min_isr=3").stdout)
        self.assertEqual([condition["met"] for condition in result["conditions"]], [True, False, False])

    def test_impossible_settings_are_refused_in_the_words_of_the_dials(self) -> None:
        for task, first, second, sentence in (
            ("raft/election-timeouts", "shortest=900", "longest=850", "is 900 ms, but the maximum is only 850 ms"),
            ("heartbeat/fast-and-accurate", "interval_ms=500", "timeout_ms=500", "longer than the interval of 500 ms"),
        ):
            result = orrery("task", task, "--headless", "--set", first, "--set", second)
            self.assertEqual(result.returncode, 2)
            self.assertIn(sentence, " ".join(result.stderr.split()))
            self.assertNotRegex(result.stderr, r"_ms|\.yaml")

    def test_a_rounded_duration_agrees_with_its_verdict(self) -> None:
        verdicts = set()
        for timeout in 1250, 1300, 1350:
            result = orrery("task", "two-phase-commit/vote-timeout", "--headless", "--json", "--variant", "3", "--set", f"vote_timeout_ms={timeout}")
            condition = json.loads(result.stdout)["conditions"][1]
            [limit], [shown] = re.findall(r"(\d+) ms", condition["text"]), re.findall(r"([\d.]+) s", condition["detail"])
            self.assertEqual(float(shown) <= int(limit) / 1000, condition["met"], condition)
            verdicts.add(condition["met"])
        self.assertEqual(verdicts, {True, False})

    def test_a_task_requires_no_order_that_its_goal_leaves_open(self) -> None:
        asked = ", ".join(f"{{event: send Question node={node}, after: start}}" for node in (2, 3, 4))
        for task, old, new in (
            ("two-phase-commit/block-everyone", "wait_ms: 12000", f"until: [{asked}]"),
            ("tokenization-embeddings/one-token-or-many", "encode $example, wait_ms: 2000}\n      - {do: set n1 list=$second}",
             "encode a}\n      - {do: [set n1 list=$second, do n1 encode $example], wait_ms: 2000}\n      - {do: set n1 list=$first}"),
        ):
            copy_with_edit("reordered", task, old, new)
            for variant in "123":
                self.assertEqual(orrery("task", task, "--headless", "--solution", "--variant", variant, labs="reordered").returncode, 0, task)

    def test_a_task_cannot_name_a_chapter_that_its_lab_lacks(self) -> None:
        copy_with_edit("misspelled", "wal/bad-recovery", "[torn-write]", "[torn]")
        result = orrery("tasks", "check", "wal/bad-recovery", labs="misspelled")
        self.assertNotEqual(result.returncode, 0)
        self.assertIn("chapters lists 'torn'", result.stdout + result.stderr)

    def test_sentences_use_the_names_of_the_lab(self) -> None:
        for file in ROOT.glob("labs/*/tasks/*.yaml"):
            text = file.read_text()
            if "roles:" in (file.parents[1] / "lab.yaml").read_text():
                self.assertIn("roles:", text, file)
                for _, prose in re.findall(r"^( +)(?:goal|hints|lesson|missing|found|failed|symptom):(.*\n(?:\1 .*\n)*)", text, re.M):
                    self.assertNotRegex(prose, r"(?<![\w$])n[\d$]|[Rr]eset the task", file)

    def test_a_node_that_is_not_running_is_named(self) -> None:
        task = "heartbeat/mutual-suspicion"
        for steps, sentence in ("{do: pause all}", "Server A is paused."), ("{do: kill n2}", "Server B is down."), ("{do: pause n3}, {do: resume n3}", ""):
            copy_with_edit("own", task, "{do: cut n$a n$b}", steps)
            running = json.loads(orrery("task", task, "--headless", "--solution", "--json", labs="own").stdout)["conditions"][3]
            self.assertEqual((running["met"], running["detail"]), (not sentence, sentence))

    def test_a_condition_admits_a_case_that_the_checker_excused(self) -> None:
        task = "heartbeat/false-suspicions"
        for steps, sentence in ("{do: link n2 all --jitter 10ms}", "No server"), ("{do: [link n2 all --jitter 10ms, clock n2 --skew 5s]}", "does not count"):
            copy_with_edit("own", task, "{only: wall-clock, do: clock n2 --skew 5s}", steps)
            result = orrery("task", task, "--headless", "--solution", "--variant", "2", "--json", labs="own")
            self.assertIn(sentence, json.loads(result.stdout)["conditions"][1]["detail"])


unittest.main()
