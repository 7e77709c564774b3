"""Checks that every 90-minute class in classes/ has a valid assignment and a 90-minute plan that covers it."""

import os
import re
import subprocess
import unittest
from pathlib import Path

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
CLASSES = sorted(path for path in (Path(__file__).resolve().parents[2] / "classes").iterdir() if path.is_dir() and path.name != "semester")


class Classes(unittest.TestCase):
    def test_there_are_classes(self):
        self.assertTrue(CLASSES)

    def test_the_problem_sets_are_accepted(self):
        for path in (folder / name for folder in CLASSES for name in ("assignment.yaml", "warm-up.yaml", "designs.yaml")):
            with self.subTest(path):
                run = subprocess.run([ORRERY, "tasks", "--problem-set", path], capture_output=True, text=True, check=False)
                self.assertEqual(run.returncode, 0, run.stderr)

    def test_the_timings_add_up_to_90_minutes(self):
        for folder in CLASSES:
            with self.subTest(folder.name):
                minutes = re.findall(r"^\| (\d+) \|", (folder / "README.md").read_text(), re.M)
                self.assertEqual(sum(map(int, minutes)), 90)

    def test_the_plan_mentions_every_item(self):
        for folder in CLASSES:
            with self.subTest(folder.name):
                items = re.findall(r"\b(?:walkthrough|task): ([\w/-]+)", (folder / "assignment.yaml").read_text())
                plan = (folder / "README.md").read_text()
                self.assertTrue(items)
                self.assertEqual([item for item in items if f"`{item}`" not in plan], [])


unittest.main()
