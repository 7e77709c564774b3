"""Grades hand-made notebooks: honest, forged, copied, damaged and foreign ones."""

import base64
import csv
import io
import json
import os
import re
import subprocess
import unittest
from pathlib import Path
from unittest import mock

from notebooks import failed_line, former_name_line, name_line, passed_line, solved_line

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
CAUSE, TUNE, DIAGNOSE = (f"heartbeat/{name}" for name in ("mutual-suspicion", "fast-and-accurate", "false-suspicions"))
SECOND = 10**9
os.chdir(os.environ["TMPDIR"])


def orrery(*words):
    return subprocess.run([ORRERY, *words], capture_output=True, text=True, check=False)


def claim(student, task, commands=(), settings=(), cause=""):
    timed = [{"at_ns": (i + 1) * SECOND + 7, "line": line} for i, line in enumerate(commands)]
    return solved_line(student, task, {"settings": settings, "commands": timed, "end_ns": 15 * SECOND, "cause": cause})


def link_to_cut(student):
    printed = " ".join(orrery("task", CAUSE, "--headless", "--student", student).stdout.split())
    servers = re.search(r"Make (server \w) and (server \w)", printed).groups()
    return "cut {} {}".format(*(re.search(rf"(n\d) is {server}", printed)[1] for server in servers))


def solved(student):
    return claim(student, CAUSE, [link_to_cut(student)])


def grade(files, *flags):
    for name, text in files.items():
        Path(name).write_bytes(text.encode())
    run = orrery("grade", *files, "--csv", *flags)
    return run.returncode, list(csv.DictReader(io.StringIO(run.stdout)))


class Grading(unittest.TestCase):
    def test_an_honest_solution_counts_and_opens(self):
        tuned = claim("Ada", TUNE, settings=["interval_ms=40", "timeout_ms=480"])
        code, [row] = grade({"ada": solved("Ada") + tuned})
        self.assertEqual((code, row[CAUSE], row[TUNE], row["total"], row["notes"]), (0, "1", "1", "2", ""))
        links = re.findall(r"#/link/([\w-]+)", Path("grades.html").read_text())
        self.assertEqual([orrery("open", link, "--headless").returncode for link in links], [0, 0])

    def test_a_milestone_needs_a_test_that_ran_its_scenario(self):
        Path("lock.yaml").write_text("items: [{programming: lamport-lock, points: 10, partial: recommended}]")
        Path("tested/Ada").mkdir(parents=True)
        for version, ran, total in (("1.3.0", "contention reordering", ""), ("1.4.0", "contention clock-skew reordering", "6")):
            notebook = name_line("Ada") + failed_line("Ada", "lamport-lock", "reordering", version=version)
            scenarios = [{"assignment": "lamport-lock", "scenario": name} for name in ran.split()]
            result = {"verdict": "refuted", "complete": True, "assignments": [{"id": "lamport-lock"}], "scenarios": scenarios}
            Path("tested/Ada/lock.json").write_text(json.dumps(result))
            for flags in ((), ("--results", "tested")):
                code, [row] = grade({"Ada.notebook": notebook}, "--problem-set", "lock.yaml", *flags)
                self.assertEqual((row["total"], code), (total, int(not total)), row)
                self.assertEqual("without the scenario clock-skew" in row["notes"], not total, row)

    def test_an_edited_verdict_gains_nothing(self):
        forgeries = {
            "idle": claim("a", CAUSE),
            "wrong-commands": claim("b", CAUSE, ["kill n1"]),
            "stopped-time": claim("c", CAUSE, ["pace 0", link_to_cut("c")]),
            "wrong-settings": claim("d", TUNE, settings=["timeout_ms=100"]),
            "beyond-a-dial": claim("e", TUNE, settings=["interval_ms=1"]),
            "injected-text": claim("f", TUNE, settings=["interval_ms=40]\ntask: {}"]),
            "wrong-cause": claim("g", DIAGNOSE, ["heal", "heal", "heal", "clock n2 --skew 5s"], cause="never-forgives"),
        }
        _, rows = grade(forgeries)
        self.assertEqual([row["total"] for row in rows], ["0"] * len(forgeries))
        for row in rows:
            self.assertIn("its replay does not pass", row["notes"])

    def test_a_diagnosis_is_replayed_with_the_bug_of_its_revision(self):
        # Before revision 2, the short timeout expired without any jitter.
        attempt = {"settings": [], "commands": [{"at_ns": 4 * SECOND, "line": "clock n2 --skew 5s"}], "end_ns": 6 * SECOND, "cause": "short-timeout"}
        for revision, total in (1, "1"), (2, "0"):
            _, [row] = grade({"revised": solved_line("s1", DIAGNOSE, attempt | {"revision": revision})})
            self.assertEqual(row["total"], total)

    def test_a_copied_solution_does_not_fit(self):
        copier = next(name for name in map("student{}".format, range(50)) if link_to_cut(name) != link_to_cut("Ada"))
        _, rows = grade({"renamed": claim(copier, CAUSE, [link_to_cut("Ada")]), "merged": solved("Ada") + claim("Bo", TUNE)})
        self.assertEqual([row["total"] for row in rows], ["0", ""])
        self.assertIn("under another name", rows[1]["notes"])

    def test_a_hand_in_cannot_choose_its_variant(self):
        solutions = [json.loads(orrery("task", CAUSE, "--headless", "--solution", "--json", f"--variant={n}").stdout) for n in range(1, 7)]
        plain, chosen = ({f"variant{n}": solved_line("Ada", CAUSE, solution | more(n)) for n, solution in enumerate(solutions, 1)}
                         for more in (lambda n: {}, lambda n: {"situation": n}))
        points = [row[CAUSE] for row in grade(plain)[1]]
        self.assertIn("0", points)
        self.assertEqual([row[CAUSE] for row in grade(chosen)[1]], points)

    def test_another_spelling_of_the_name_keeps_the_points(self):
        pairs = [("Élève Un", "élève un"), ("L'Eleve", "L’Eleve"), ("Студент А", "СТУДЕНТ\u00a0а"), ("é1", "e\u03011"),
                 ("ΜΑΘΗΤΉΣ", "μαθητής"), ("ÖĞRENCİ I", "öğrenci ı"), ("学生\u3000１", "学生1"), ("Élève 2", "Élève 3"), ("学生甲", "学生乙")]
        _, rows = grade({f"pair{i}": solved(first) + name_line(later) for i, (first, later) in enumerate(pairs)})
        self.assertEqual([row["total"] for row in rows], ["1"] * 7 + [""] * 2)

    def test_a_teacher_can_accept_other_names_but_not_a_classmates(self):
        files = {"unnamed": solved("") + name_line("s1"), "typo": solved("s22") + name_line("s2"), "copy": solved("s1") + name_line("s3")}
        self.assertEqual([(row[CAUSE], row["total"]) for row in grade(files)[1]], [("1", "1"), ("0", ""), ("0", "")])
        self.assertEqual([row["total"] for row in grade(files, "--accept-other-names")[1]], ["1", "1", ""])

    def test_work_without_a_name_or_under_a_former_one_counts_unless_it_is_a_classmates(self):
        def renamed(former, name):
            return solved(former) + passed_line(former, "id-generator") + name_line(name) + former_name_line(name, former)

        _, rows = grade({"corrected": renamed("Ad", "Ada"), "copied": renamed("Cy", "Bo"), "unnamed": solved("") + name_line("Cy")})
        self.assertEqual({row["student"]: row["total"] for row in rows}, {"Ada": "2", "Bo": "", "Cy": "1"})
        self.assertRegex(str(rows), "solved as Ad.*solved without a name")

    def test_the_first_name_keeps_an_unnamed_solution_until_it_is_declared_a_former_name(self):
        Path("shared/orrery").mkdir(mode=0o700, parents=True)
        Path("shared/orrery/notebook").write_text(solved(""))
        with mock.patch.dict(os.environ, XDG_STATE_HOME=os.path.abspath("shared")):
            for flags, counts in (["--student=Ada"], True), (["--student=Ben"], False), (["--formerly=Ada"], True):
                orrery("notebook", *flags, "--save", "shared.notebook")
                self.assertEqual(grade({}, "shared.notebook")[1][0]["total"] == "1", counts, flags)
                self.assertEqual("(solved)" in orrery("tasks", "heartbeat").stdout, counts, flags)

    def test_a_table_that_cannot_be_written_is_reported(self):
        Path("ada").write_text(solved("Ada"))
        with open("/dev/full", "w") as full:
            run = subprocess.run([ORRERY, "grade", "ada", "--csv"], stdout=full, stderr=subprocess.PIPE, text=True, check=False)
        self.assertEqual(run.returncode, 1)
        self.assertIn("cannot write the output", run.stderr)

    def test_a_long_notebook_keeps_its_oldest_solution(self):
        self.assertEqual(grade({"long": solved("s1") + name_line("s1") * 20000})[1][0]["total"], "1")

    def test_a_notebook_from_version_1_keeps_its_points(self):
        code, [row] = grade({}, Path(__file__).with_name("ada01ae8.notebook"))
        self.assertEqual((code, row["notes"]), (0, ""))
        self.assertEqual([row[column] for column in (CAUSE, TUNE, "id-generator (self-reported)")], ["1", "1", "1"])

    def test_a_notebook_from_a_newer_version_gets_no_zero(self):
        code, [row] = grade({"newer": claim("a", CAUSE) + name_line("a", version="1.100.0")})
        self.assertEqual((code, row["total"]), (1, ""))
        self.assertIn("written by Orrery 1.100.0", row["notes"])

    def test_every_file_gets_a_row(self):
        whole = solved("Cy")
        files = {"torn": whole + whole[:40], "again": solved(" cy ").replace("\n", "\r\n"), "essay": "Dear teacher\n", "empty": ""}
        code, rows = grade(files)
        self.assertEqual((code, [row[CAUSE] for row in rows]), (1, ["1", "1", "", ""]))
        self.assertEqual({row["total"] for row in rows}, {""})
        for row, note in zip(rows, ["damaged.*duplicate", "duplicate", "not an Orrery notebook", "not an Orrery notebook"]):
            self.assertRegex(row["notes"], note)

    def test_a_file_that_an_editor_saved_still_counts(self):
        code, rows = grade({"marked": "\ufeff" + solved("Ed"), "trimmed": solved("Flo").rstrip()})
        self.assertEqual((code, [(row["total"], row["notes"]) for row in rows]), (0, [("1", "")] * 2))

    def test_line_endings_and_trailing_spaces_do_not_matter(self):
        endings = {"cr": "\r", "crlf": "\r\n", "spaces": "  \n", "tab-and-cr": " \t\r"}
        files = {name: solved(name) + claim(name, TUNE, settings=["interval_ms=40", "timeout_ms=480"]) for name in endings}
        code, rows = grade({name: text.replace("\n", endings[name]) for name, text in files.items()})
        self.assertEqual((code, [(row["total"], row["notes"]) for row in rows]), (0, [("2", "")] * len(endings)))

    def test_an_archive_or_a_folder_gets_advice(self):
        Path("unused").mkdir()
        _, [archive, folder] = grade({"all.zip": "PK\3\4"}, "unused")
        self.assertIn("unpack it", archive["notes"])
        self.assertIn("contains no notebook", folder["notes"])

    def test_accented_names_get_a_byte_order_mark(self):
        _, [row] = grade({"jose": solved("Jos\u00e9")})
        self.assertEqual(row["\ufeffstudent"], "Jos\u00e9")

    def test_names_stay_text(self):
        name = '=HYPERLINK("x"),<script>'
        _, [row] = grade({"formula": solved(name)})
        self.assertEqual((row["student"], row["total"]), (f"'{name}", "1"))
        self.assertNotIn("<script>", Path("grades.html").read_text())

    def test_an_assignment_sets_the_columns_and_points(self):
        Path("week.yaml").write_text(f"title: Week 1\nitems:\n  - walkthrough: raft\n  - {{task: {CAUSE}, points: 5}}\n")
        _, [row] = grade({"di": solved("Di")}, "--problem-set", "week.yaml")
        self.assertEqual(list(row.items())[2:5], [("raft (self-reported)", "0"), (CAUSE, "5"), ("total", "5")])
        self.assertIn(f"#/tasks?title=Week%201&item=raft:1&item={CAUSE}:5", orrery("tasks", "--problem-set", "week.yaml").stdout)

    def test_a_bad_assignment_is_refused(self):
        Path("bad.yaml").write_text("items:\n  - task: heartbeat/nothing\n")
        run = orrery("grade", "any", "--problem-set", "bad.yaml")
        self.assertEqual(run.returncode, 2)
        self.assertIn("bad.yaml:2:11: there is no exercise", run.stderr)

    def test_another_file_is_not_overwritten(self):
        Path("mine.html").write_text("my own page")
        self.assertEqual((orrery("grade", "any", "--page", "mine.html").returncode, Path("mine.html").read_text()), (2, "my own page"))


class Tasks(unittest.TestCase):
    def test_only_the_solution_exits_with_0(self):
        for task in (CAUSE, TUNE, DIAGNOSE):
            self.assertEqual([orrery("task", task, "--headless", *flags).returncode for flags in ([], ["--solution"])], [1, 0])

    def test_own_settings_are_recorded_and_each_student_saves_only_their_own_work(self):
        settings = json.loads(orrery("task", TUNE, "--headless", "--solution", "--student", "s1", "--json").stdout)["settings"]
        with mock.patch.dict(os.environ, XDG_STATE_HOME=os.path.abspath("shared")):
            orrery("task", TUNE, "--headless", "--student", "s1", *(f"--set={setting}" for setting in settings))
            orrery("task", TUNE, "--headless", "--student", "s2", "--solution")
            for student in ("s2", "s1"):
                orrery("notebook", "--student", student, "--save", student)
        saved = b"".join(base64.b64decode(line[9:]) for line in Path("s1").read_text().splitlines())
        for version_or_commit in orrery("--version").stdout.split()[1:]:
            self.assertIn(version_or_commit.strip("()").encode(), saved)
        _, rows = grade({}, "s1", "s2")
        self.assertEqual([(row["total"], row["notes"]) for row in rows], [("1", ""), ("0", f"{TUNE} has no solution in the notebook")])

    def test_the_check_catches_bad_tasks(self):
        labs = Path(__file__).resolve().parents[2] / "labs"
        good = (labs / "heartbeat/tasks/mutual-suspicion.yaml").read_text()
        Path("own/heartbeat/tasks").mkdir(parents=True)
        Path("own/heartbeat/lab.yaml").write_text((labs / "heartbeat/lab.yaml").read_text())
        edits = {
            "the solution does not pass": ("{do: cut n$a n$b}", "{do: heal}"),
            "passes, but it should fail": ("{do: kill n$a}", "{do: cut n$a n$b}"),
            "mutual-suspicion.yaml:": ("kind: cause", "kind: other"),
        }
        for complaint, edit in edits.items():
            Path("own/heartbeat/tasks/mutual-suspicion.yaml").write_text(good.replace(*edit))
            run = subprocess.run([ORRERY, "tasks", "check", CAUSE], env={**os.environ, "ORRERY_LABS": "own"}, capture_output=True, text=True, check=False)
            self.assertEqual(run.returncode, 1)
            self.assertIn(complaint, run.stderr)


unittest.main()
