"""Assigns and grades the challenges of editable runs."""

import csv
import json
import os
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

from notebooks import challenge_line, name_line, released_plans

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
HERE = Path(__file__).resolve().parent
LOSE, REPAIR, BLOCK = "bank/doubt/lose-money", "bank/doubt/repair", "bank/blocked/block"
SOLUTION = "edition 11; rules 0; crash n1 at 555"


def orrery(*words):
    return subprocess.run([ORRERY, *words], capture_output=True, text=True, check=False)


def claim(name, plan, passed=1, student="Ada"):
    return challenge_line(student, name, plan, passed)


class Challenges(unittest.TestCase):
    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        os.chdir(folder)
        shutil.copytree(HERE / "editable", "labs")
        os.environ.update(XDG_STATE_HOME=folder, XDG_RUNTIME_DIR=folder, ORRERY_LABS="labs")

    def grade(self, names, *claims):
        Path("set.yaml").write_text("items:\n" + "".join(f"  - challenge: {name}\n" for name in names))
        Path("ada.notebook").write_text(name_line("Ada") + "".join(claims))
        self.graded = orrery("grade", "ada.notebook", "--problem-set=set.yaml", "--csv")
        return next(csv.DictReader(self.graded.stdout.splitlines()))

    def edit(self, path, old, new):
        file = Path("labs/bank", path)
        self.assertIn(old, file.read_text())
        file.write_text(file.read_text().replace(old, new))

    def test_a_solving_plan_earns_points_that_are_not_self_reported(self):
        row = self.grade([LOSE, REPAIR, BLOCK], claim(LOSE, SOLUTION), claim(REPAIR, "edition 11; rules 1"))
        self.assertEqual([row[f"challenge:{name}"] for name in (LOSE, REPAIR, BLOCK)], ["1", "1", "0"])
        self.assertNotIn("are self-reported", self.graded.stderr)
        self.assertIn("crash n1 at 555", Path("grades.html").read_text())

    def test_the_plans_that_were_handed_in_earlier_keep_their_points(self):
        plans = released_plans()
        row = self.grade(plans, *(claim(name, plan) for name, plan in plans.items()))
        self.assertEqual((row["notes"], row["total"]), ("", str(len(plans))))

    def test_any_other_plan_earns_nothing_and_says_why(self):
        for name, plan, reason in (
            (LOSE, "edition 11; rules 0; crash n1 at 900", "lacks the fact unsafe"),
            (REPAIR, "edition 11; rules 0", "the attack breaks its rules"),
            (LOSE, "rules 0; cut n1 at 520", "does not offer the fault 'cut'"),
            (LOSE, "rules 7; crash n1 at 555", "has no choice 7"),
            (BLOCK, "crash n1 at 520", "does not offer the fault 'crash'"),
            (BLOCK, "pause n2 at 0; cut n1 at 520", "does not offer the fault 'pause'"),
            (LOSE, "\x1b[2J<b>solved</b> =1+1", "is not a statement"),
            (LOSE, "crash n1 at 555; " * 500, "at most"),
            (LOSE, "", "has no plan"),
        ):
            row = self.grade([name], claim(name, plan))
            self.assertEqual(row["total"], "0", plan)
            self.assertRegex(row["notes"], f"is marked as solved, but its replay does not pass: .*{reason}")
            self.assertNotIn("\x1b", self.graded.stdout)
            self.assertNotIn("<b>solved</b> =", Path("grades.html").read_text())

    def test_the_fault_that_a_challenge_names_must_be_needed_unless_it_was_handed_in_earlier(self):
        name = "raft/break-it/two-faults"
        plan = "rules 1 0 0 0 0 0; cut n2 at 0; crash n3 at 1290 for 100"
        self.assertEqual(self.grade([name], claim(name, f"edition 11; {plan}"))["total"], "1")
        row = self.grade([name], claim(name, f"edition 12; {plan}"))
        self.assertEqual(row["total"], "0")
        self.assertIn("the same happens without the fault", row["notes"])
        self.assertIn("two-faults-without-fault", orrery("guide", "raft", "--figure", "break-it", "--plan", plan).stdout)

    def test_a_crash_that_avoids_the_congestion_earns_nothing(self):
        name = "heartbeat/adaptive/constant"
        for at, total in ((200, "0"), (1690, "0"), (2000, "1")):
            self.assertEqual(self.grade([name], claim(name, f"edition 12; dial 520; crash n2 at {at}"))["total"], total, at)

    def test_students_share_an_attack_only_if_they_chose_the_same_rules(self):
        Path("set.yaml").write_text(f"items:\n  - challenge: {REPAIR}\n")
        choices = {f"s{i}": int(i % 3 != 2) for i in range(3 * os.cpu_count())}
        for student, choice in choices.items():
            Path(student).write_text(name_line(student) + claim(REPAIR, f"edition 12; rules {choice}", student=student))
        rows = csv.DictReader(orrery("grade", *choices, "--problem-set=set.yaml", "--csv").stdout.splitlines())
        self.assertEqual({row["student"]: int(row["total"]) for row in rows}, choices)

    def test_a_plan_cannot_leave_out_the_fixed_faults(self):
        self.edit("figures/blocked.yaml", "when: [stalled]", "when: [repaired]")
        plan = claim(BLOCK, "cut n1 at 520 for 100")
        self.assertEqual(self.grade([BLOCK], plan)["total"], "1")
        self.edit("figures/blocked.yaml", "for_ms: 50, ", "")  # The fixed pause now never ends.
        self.assertIn("lacks the fact repaired", self.grade([BLOCK], plan)["notes"])

    def test_show_me_earns_nothing_until_the_student_solves_it_too(self):
        shown = claim(LOSE, SOLUTION, passed=0)
        self.assertIn("was solved only by Show me", self.grade([LOSE], shown)["notes"])
        self.assertEqual(self.grade([LOSE], shown, claim(LOSE, "rules 0"), claim(LOSE, SOLUTION))["total"], "1")

    def test_a_newer_edition_or_another_name_is_left_to_the_teacher(self):
        row = self.grade([LOSE], claim(LOSE, "edition 999; teleport n1"))
        self.assertEqual((row["total"], self.graded.returncode), ("", 1))
        self.assertIn("edition 999", row["notes"])
        self.assertEqual(self.grade([LOSE], claim(LOSE, SOLUTION, student="Ben"))["total"], "")

    def test_a_wrong_name_lists_the_right_ones(self):
        for name, listed in (("bank/doubt/typo", [LOSE, REPAIR]), ("bank/typo/block", [LOSE, REPAIR, BLOCK]),
                             ("bank", [LOSE, REPAIR, BLOCK]), ("typo/doubt/repair", [])):
            Path("set.yaml").write_text(f"items:\n  - challenge: {name}\n")
            run = orrery("tasks", "--problem-set=set.yaml")
            self.assertRegex(run.stderr, f"set.yaml:2:.*there is no challenge '{name}'")
            self.assertEqual((run.returncode, [each.strip() for each in run.stderr.splitlines()[1:]]), (2, listed))

    def test_the_longest_names_fit_an_id(self):
        lab, figure, name = "l" * 39, "f" * 39, "n" * 39
        self.edit("figures/doubt.yaml", "lose-money", name)
        self.edit("guide.md", "doubt.yaml", f"{figure}.yaml")
        Path("labs/bank/figures/doubt.yaml").rename(f"labs/bank/figures/{figure}.yaml")
        Path("labs/bank").rename(f"labs/{lab}")
        whole = f"{lab}/{figure}/{name}"
        self.assertEqual(self.grade([whole], claim(whole, SOLUTION))[f"challenge:{whole}"], "1")
        self.assertIn(f"&item=challenge:{whole}:1", orrery("tasks", "--problem-set=set.yaml").stdout)

    def test_challenges_stay_out_of_a_labs_list(self):
        before = orrery("labs", "two-phase-commit").stdout
        names = [item["name"] for item in json.loads(orrery("labs", "two-phase-commit", "--json").stdout) if item["kind"] == "challenge"]
        self.assertTrue(names)
        Path("orrery").mkdir(exist_ok=True)
        Path("orrery/notebook").write_text("".join(claim(name, "rules 0", student="") for name in names))
        self.assertIn(f"solved challenge:{names[0]}", orrery("notebook").stdout)
        self.assertEqual(orrery("labs", "two-phase-commit").stdout, before)

    def test_an_unknown_tone_is_an_error(self):
        self.assertEqual(orrery("guide", "bank", "--headless").stderr, "")
        self.edit("guide.yaml", "tone: vote", "tone: purple")
        self.assertRegex(orrery("guide", "bank", "--headless").stderr, r"guide\.yaml:4:\d+: tone is 'purple': expected beat")


unittest.main()
