"""Completes the items of a lab's checklist as the page and the terminal do, and grades the puzzles."""

import csv
import json
import os
import pty
import re
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from notebooks import field, line, name_line

sys.path.append(str(Path(__file__).resolve().parents[1] / "container"))
from page import answer_to, connect, receive, send  # noqa: E402

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
ROOT = Path(__file__).resolve().parents[2]
ELECT, SPLIT, LOSE = (f"puzzle:raft/{name}" for name in ("elect", "split-vote", "lose-write"))


def orrery(*words):
    return subprocess.run([ORRERY, *words], capture_output=True, text=True, check=False)


def checklist(lab):
    return {f"{item['kind']}:{item['name']}": item for item in json.loads(orrery("labs", lab, "--json").stdout)}


def progress(lab):
    return {name: item["state"] for name, item in checklist(lab).items() if item["state"] != "open"}


def completed(item, shown=0):
    """NotebookAsk.completed"""
    return field(6, field(1, item) + field(2, shown))


def solved_line(student, item, passed=1, link="", move="kill n1", **stamp):
    attempt = field(1, student) + field(3, field(2, move)) + field(6, passed) + field(12, link)
    return line(field(1, item) + field(2, item) + field(12, attempt) + field(13, student), **stamp)


class OnNewMachine(unittest.TestCase):
    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory())
        os.chdir(folder)
        os.environ.update(XDG_STATE_HOME=folder, XDG_RUNTIME_DIR=folder, ORRERY_LABS="")
        self.notebook = Path(folder, "orrery/notebook")

    def start(self, *words, **streams):
        process = self.enterContext(subprocess.Popen([ORRERY, "run", *words, "--sim", "--no-record"], **streams))
        self.addCleanup(process.kill)
        return process

    def start_observer(self):
        output = self.start("raft", "--chapter=puzzles", "--no-open", "--port=0", "--spectators", stdout=subprocess.PIPE, text=True).stdout
        addresses = (address for printed in output for address in re.findall(r"http://\S+", printed))
        self.address, self.spectator_address = next(addresses), next(addresses)

    def ask(self, request, address=None):
        """Sends a NotebookAsk on a new connection, as another tab would, and returns the packed answer."""
        with connect(address or self.address) as connection:
            send(connection, field(1, 2) + field(26, request))
            while not (answer := receive(connection)).startswith(field(1, 2)):
                pass
            return answer


class Names(OnNewMachine):
    def test_a_part_opens_by_the_name_that_the_page_shows(self):
        for shown, stored in (("puzzles", "by-hand"), ("experiments", "sandbox")):
            for words in ([f"heartbeat/{shown}"], ["heartbeat", f"--chapter={shown}"]):
                self.assertIn(f"heartbeat/{stored}", orrery("run", *words, "--sim", "--headless", "--json").stdout)

    def test_the_terminal_lists_the_labs_in_the_order_of_their_positions(self):
        labs = sorted(json.loads(orrery("labs", "--json").stdout), key=lambda lab: lab["position"])
        names = [lab["name"] for lab in labs]
        listed = re.findall(r"(?m)^([a-z][\w-]+) +\d+\. ", orrery("labs").stdout)
        self.assertEqual(listed[:3], ["heartbeat", "foundations", "wal"])
        self.assertEqual([name for name in listed if name in names], names)
        with_tasks = re.findall(r"(?m)^([a-z][\w-]+)/", orrery("tasks").stdout)
        self.assertEqual(with_tasks, sorted(with_tasks, key=names.index))


class Chapters(OnNewMachine):
    released = (ROOT / "tests/labs/released-chapters.txt").read_text().split()

    def test_every_released_chapter_is_found_by_name(self):
        """Each chapter also has a test of its own, which plays it by name."""
        self.assertEqual([name for name in [*self.released, "wal/nothing"] if orrery("labs", name).returncode], ["wal/nothing"])

    def test_every_released_chapter_opens_by_the_request_that_its_link_sends(self):
        self.start_observer()
        for name in self.released:
            with connect(self.address) as connection:
                send(connection, field(1, 2) + field(22, field(2, name) + field(5, 1) + field(22, 1)))  # Ask.open
                self.assertEqual(answer_to(connection, 2), 22, name)  # Tell.opened

    def test_every_released_chapter_can_be_assigned_and_graded(self):
        Path("set.yaml").write_text("items:\n" + "".join(f"  - chapter: {name}\n" for name in self.released))
        link = orrery("tasks", "--problem-set=set.yaml").stdout
        self.assertEqual(re.findall(r"item=chapter:([\w/-]+):1", link), self.released)
        Path("work.notebook").write_text(name_line("Ada") + "".join(solved_line("Ada", f"chapter:{name}") for name in self.released))
        [row] = csv.DictReader(orrery("grade", "work.notebook", "--problem-set=set.yaml", "--csv").stdout.lstrip("\ufeff").splitlines())
        self.assertEqual(row["total"], str(len(self.released)))

    def test_a_lab_lists_its_chapters_only_if_its_guide_has_no_figures(self):
        shutil.copytree(ROOT / "labs/cap", "labs/cap")
        os.environ["ORRERY_LABS"] = str(Path("labs").resolve())
        self.assertNotRegex(orrery("labs", "cap").stdout, "Chapters|single-primary")
        for figure in Path("labs/cap/figures").iterdir():
            figure.rename(figure.with_suffix(".png"))
        self.assertIn("[ ] single-primary", orrery("labs", "cap").stdout)
        Path("labs/cap/figures/plot.yaml").write_text("timeouts: [250, 450]\n")
        Path("labs/cap/guide.md").write_text("# CAP\n\nThis guide shows no figure.\n")
        self.assertIn("[ ] single-primary", orrery("labs", "cap").stdout)
        lab = Path("labs/cap/lab.yaml")
        lab.write_text(lab.read_text().replace("\nchapters:", "\nunlisted: [single-primary]\nchapters:"))
        self.assertNotIn("single-primary", orrery("labs", "cap").stdout)


class Progress(OnNewMachine):
    def test_progress_only_grows_and_moves_to_another_machine(self):
        self.start_observer()
        self.ask(completed(ELECT, shown=1) + completed(LOSE, shown=1))
        self.assertIn(b"Split the vote", self.ask(completed(ELECT) + completed(SPLIT)))
        stored = self.notebook.read_text()
        self.ask(completed(ELECT, shown=1) + completed(SPLIT))
        self.assertEqual(self.notebook.read_text(), stored)
        expected = {ELECT: "done", SPLIT: "done", LOSE: "shown"}  # The task raft/split-vote stays open.
        self.assertEqual(progress("raft"), expected)
        self.assertIn("Walkthrough not done, exercises 2 of", orrery("labs").stdout)

        saved = Path("saved").resolve()
        orrery("notebook", "--student", "Ada", "--save", saved)
        self.setUp()
        orrery("notebook", "--add", saved)
        self.assertEqual(progress("raft"), expected)

    def test_an_import_keeps_the_student_and_gives_them_none_of_a_classmates_work(self):
        self.start_observer()
        self.ask(completed(ELECT))
        saved = Path("saved").resolve()
        orrery("notebook", "--student", "Ben", "--save", saved)
        self.setUp()
        self.start_observer()
        self.ask(completed(SPLIT))
        orrery("notebook", "--student", "Ada")
        for _ in range(2):
            self.assertIn("work of Ben, but you are still working as Ada", orrery("notebook", "--add", saved).stderr)
            self.assertEqual(progress("raft"), {SPLIT: "done"})
        orrery("notebook", "--student", "Ben")
        self.assertEqual(progress("raft"), {ELECT: "done"})

    def test_students_who_share_a_machine_have_their_own_progress(self):
        self.start_observer()
        for student, item in ("Ada", ELECT), ("Ben", SPLIT), ("ada", ELECT):
            orrery("notebook", "--student", student)
            self.ask(completed(item))
            self.assertEqual(progress("raft"), {item: "done"})

    def test_an_unlisted_chapter_appears_only_once_it_is_done(self):
        self.assertNotIn("answer-anyway", orrery("labs").stdout + orrery("labs", "cap").stdout)
        self.start_observer()
        self.ask(completed("chapter:cap/answer-anyway"))
        self.assertIn("[x] answer-anyway", orrery("labs", "cap").stdout)

    def test_a_chapter_is_done_without_its_optional_question(self):
        self.start_observer()
        self.ask(completed("chapter:wal/group-commit"))
        self.assertEqual(progress("wal"), {"chapter:wal/group-commit": "done"})

    def test_a_walkthrough_needs_its_answers(self):
        self.start_observer()
        self.ask(completed("walkthrough:raft"))
        self.assertEqual(progress("raft"), {"walkthrough:raft": "shown"})
        exercises = re.search(r"^exercises:\n(.*?)^\w", (ROOT / "labs/raft/lab.yaml").read_text(), re.M | re.S)[1]
        self.notebook.write_text("".join(line(field(1, "raft") + field(2, name)) for name in re.findall(r"- name: (\S+)", exercises)))
        self.assertEqual(progress("raft"), {"walkthrough:raft": "done"})

    def test_a_walkthrough_needs_its_end_unless_an_earlier_release_completed_it(self):
        self.start_observer()
        exercises = re.search(r"^exercises:\n(.*?)^\w", (ROOT / "labs/raft/lab.yaml").read_text(), re.M | re.S)[1]
        answers = [field(1, "raft") + field(2, name) for name in re.findall(r"- name: (\S+)", exercises)]
        old, new = ("".join(line(answer, version=version) for answer in answers) for version in ("1.4.0", "1.5.0"))
        self.notebook.write_text(old + new)
        self.assertEqual(progress("raft"), {"walkthrough:raft": "done"})
        self.notebook.write_text(name_line("Ada") + new)
        self.assertEqual(progress("raft"), {})
        Path("set.yaml").write_text("items: [walkthrough: raft]")
        self.assertIn("1 of 1", orrery("grade", self.notebook, "--problem-set=set.yaml").stdout)
        self.ask(completed("walkthrough:raft"))
        self.assertEqual(progress("raft"), {"walkthrough:raft": "done"})

    def test_a_lab_that_was_completed_before_it_had_rules_stays_complete(self):
        self.notebook.parent.mkdir(mode=0o700)
        rules = "experiment:raft/break-a-rule"
        lessons = [name for name, item in checklist("raft").items() if item["core"] and name != rules]
        answer = field(1, "raft") + field(2, "two-leaders")
        for version, items, required in ("1.5.0", lessons, False), ("1.5.0", lessons[:-1], True), ("1.6.0", lessons, True):
            self.notebook.write_text(line(answer, version=version) + "".join(solved_line("", item, version=version) for item in items))
            self.assertEqual(progress("raft"), dict.fromkeys(items, "done"))
            self.assertEqual(checklist("raft")[rules]["core"], required, version)

    def test_a_saved_file_never_mixes_students(self):
        self.notebook.parent.mkdir(mode=0o700)
        self.notebook.write_text(solved_line("Ada", ELECT) + solved_line("Ben", SPLIT))
        for student in "Ada", "Ben":
            self.assertEqual(orrery("notebook", "--student", student, "--save", "week").returncode, 0)
        saved = Path("week").resolve()
        self.assertEqual(re.findall(r"puzzle:\w+/[\w-]+", orrery("grade", saved, "--csv").stdout), [SPLIT])
        self.assertEqual(re.findall(r"puzzle:\w+/[\w-]+", orrery("grade", "week-earlier-1", "--csv").stdout), [ELECT])
        text = saved.read_text()
        self.setUp()  # This machine has no copy of the file's work.
        self.assertEqual(orrery("notebook", "--student", "Ada", "--save", saved).returncode, 0)
        self.assertEqual(saved.with_name("week-earlier-2").read_text(), text)

    def test_a_name_from_an_earlier_command_does_not_take_over_a_saved_file(self):
        self.notebook.parent.mkdir(mode=0o700)
        self.notebook.write_text(solved_line("Ryan Lee", ELECT))
        orrery("notebook", "--student", "Ryan Lee", "--save", "week")
        text = Path("week").read_text()
        orrery("notebook", "--student", "Bryan Lee")
        saved = orrery("notebook", "--save", "week")
        self.assertEqual(saved.returncode, 0)
        self.assertIn("had the work of Ryan Lee", saved.stderr)
        self.assertEqual(Path("week-earlier-1").read_text(), text)

    def test_unnamed_work_stays_with_the_first_name_until_the_student_corrects_it(self):
        def grade(file):
            [row] = csv.DictReader(orrery("grade", file, "--csv").stdout.lstrip("\ufeff").splitlines())
            return row["student"], row["total"]

        for earlier, later in ("Ryan Lee", "Bryan Lee"), ("Ada", "Ada Lovelace"), ("Дина Ким", "Нина Ким"), ("s123", "s124"):
            with self.subTest(earlier=earlier, later=later):
                self.setUp()
                self.notebook.parent.mkdir(mode=0o700)
                self.notebook.write_text(solved_line("", ELECT, wall_ns=1))
                orrery("notebook", "--student", earlier, "--save", "week.notebook")
                orrery("notebook", "--student", later)
                unanswered = orrery("notebook", "--student", later, "--save", "week.notebook")
                self.assertEqual(unanswered.returncode, 0)
                self.assertIn("--formerly", unanswered.stderr)
                self.assertEqual((grade("week.notebook"), progress("raft")), ((later, "0"), {}))
                self.assertEqual(grade("week-earlier-1.notebook"), (earlier, "1"))

                for name, former in (later, earlier), ("A Third Spelling", later):
                    orrery("notebook", "--student", name, "--formerly", former, "--save", "week.notebook")
                    self.assertEqual((grade("week.notebook"), progress("raft")), ((name, "1"), {ELECT: "done"}))
                self.assertFalse(Path("week-earlier-2.notebook").exists())
                self.assertIn(ELECT, orrery("notebook", "--student", earlier).stdout)

    def test_a_corrected_name_keeps_its_completions_and_a_problem_set_marks_them(self):
        Path("set.yaml").write_text("items: [{guide: raft}, {guide: foundations}]")
        orrery("notebook", "--student", "Adda")
        self.start_observer()
        self.ask(completed("guide:raft"))
        self.assertNotIn("(done)", orrery("notebook", "--student", "Ada").stdout + orrery("tasks", "--problem-set=set.yaml").stdout)
        for _ in range(2):
            orrery("notebook", "--formerly", "adda", "--save", "week.notebook")
            self.assertEqual(len(self.notebook.read_text().splitlines()), 5)
        self.assertRegex(orrery("tasks", "--problem-set=set.yaml").stdout, r"guide:raft .*\(done\)\nguide:foundations +guide\n")
        self.assertRegex(orrery("grade", "week.notebook", "--problem-set=set.yaml").stdout, "1 of 2 +Ada")

    def test_a_name_that_is_being_typed_claims_nothing(self):
        self.start_observer()
        self.ask(completed(ELECT))
        for student, still_typing, expected in ("A", 0, True), ("Al", 1, True), ("Alan", 1, True), ("B", 0, False), ("Ben", 1, False):
            self.ask(field(2, 1) + field(3, student) + field(10, still_typing))
            self.assertEqual(ELECT in progress("raft"), expected, student)

    def test_every_command_that_reads_a_damaged_notebook_says_so_once(self):
        self.notebook.parent.mkdir(mode=0o700)
        self.notebook.write_text(name_line("Ada") + solved_line("Ada", ELECT)[:-9] + "\n" + solved_line("Ada", SPLIT))
        for command in "notebook", "notebook --save week", "labs raft", "tasks raft", "assignments", "task raft/split-vote --headless":
            self.assertEqual(len(re.findall("line 2 of your notebook .* is damaged", orrery(*command.split()).stderr)), 1, command)
        Path("week").write_text(Path("week").read_text() + "torn line")
        for flag in "--add", "--save":
            self.assertIn("part of week is damaged", orrery("notebook", flag, "week").stderr)

    def test_a_refusal_says_why_and_loses_nothing_else(self):
        self.start_observer()
        self.assertIn(b"read-only", self.ask(completed(SPLIT), self.spectator_address))
        self.notebook.mkdir()
        self.assertIn(b"cannot write the notebook", self.ask(completed(ELECT)))
        as_file, retry = field(1, 1), field(9, 1)
        self.assertIn(ELECT.encode(), self.ask(as_file))
        self.assertIn(b"cannot write the notebook", self.ask(retry))
        self.notebook.rmdir()
        self.ask(retry)
        self.assertEqual(progress("raft"), {ELECT: "done"})
        self.notebook.unlink()
        for item in "task:raft/split-vote", "puzzle:raft/none", "puzzle:none/elect", "raft", "":
            self.assertIn(b"there is no walkthrough, guide or exercise", self.ask(completed(item) + completed(ELECT)))
        self.assertEqual(progress("raft"), {ELECT: "done"})

    def test_work_in_the_terminal_counts(self):
        self.assertEqual(orrery("run", "wal", "--chapter=experiments", "--sim", "--headless", "--no-record").returncode, 0)
        self.assertEqual(progress("wal"), {})
        screen, terminal = pty.openpty()
        environment = os.environ | {"TERM": "xterm", "LINES": "50", "COLUMNS": "200"}
        self.start("consistent-hashing", "--chapter=experiments", "--terminal", stdin=terminal, stdout=terminal, env=environment)
        os.close(terminal)

        drawn = b""
        while b"Goal 1" not in drawn:
            drawn += os.read(screen, 65536)
        for entries, (keys, state) in enumerate(((b":show me\r", "shown"), (b":try remove\r", "done")), 1):
            os.write(screen, keys)
            while not self.notebook.exists() or self.notebook.read_text().count("\n") < entries:
                os.read(screen, 65536)
            self.assertEqual(progress("consistent-hashing"), {"experiment:consistent-hashing/modulo": state})


class LabFiles(OnNewMachine):
    def write_own_lab(self, edit, stage="raft"):
        Path("mine").mkdir(exist_ok=True)
        text = (ROOT / f"labs/{stage}/lab.yaml").read_text().replace(f"name: {stage}\n", f"name: mine\nstage: {stage}\n", 1)
        Path("mine/lab.yaml").write_text(edit(text))
        os.environ["ORRERY_LABS"] = os.getcwd()

    def test_a_lab_needs_no_names_or_titles(self):
        puzzles, names = r"  puzzles:\n(    .*\n)+", r"name: .*\n      title: .*\n(      repeats: .*\n)?      (?=goal)"
        self.write_own_lab(lambda text: re.sub(f"{puzzles}|{names}", "", text))
        items = checklist("mine")
        self.assertEqual(items["puzzle:mine/elect"]["title"], "Elect a leader")
        self.assertEqual(items["experiment:mine/1"]["title"], "Kill the leader, and watch the election.")

    def test_a_puzzle_that_nobody_can_solve_is_reported_and_left_out(self):
        for old, new, missing, warning in (
            ("{name: fanout, title", "{name: renamed, title", "renamed", "the stage has no puzzle 'renamed'"),
            ("count: 32\n      settings: [manual", "count: 8\n      settings: [manual", "fanout", "fanout is left out.*by_hand has 8"),
        ):
            self.write_own_lab(lambda text: re.sub(r" +repeats: .*\n", "", text).replace(old, new), "gossip")
            self.assertRegex(orrery("labs", "check", "mine/lab.yaml").stderr, rf"lab.yaml:\d\d+.*{warning}")
            self.assertIn("puzzle:mine/spread", checklist("mine"))
            self.assertNotIn(f"puzzle:mine/{missing}", checklist("mine"))
            Path("set.yaml").write_text(f"items: [puzzle: raft/elect, puzzle: mine/{missing}]")
            for earlier_work, total in ("", ""), (solved_line("Ada", f"puzzle:mine/{missing}"), "2"):
                Path("ada").write_text(solved_line("Ada", ELECT) + earlier_work)
                [row] = csv.DictReader(orrery("grade", "ada", "--problem-set=set.yaml", "--csv").stdout.splitlines())
                self.assertEqual((row[f"{ELECT} (self-reported)"], row["total"]), ("1", total))

    def test_a_group_without_a_count_has_one_node(self):
        self.write_own_lab(lambda text: text, "raft")
        expected = list(checklist("mine"))
        groups = "  groups: [" + ", ".join(["{protocol: raft}"] * 5) + "]\n"
        self.write_own_lab(lambda text: re.sub(r"(?ms)(^by_hand:.*?)^  groups:.*?\n(?=  \w)", rf"\1{groups}", text, count=1), "raft")
        self.assertIn(groups, Path("mine/lab.yaml").read_text())
        self.assertEqual(list(checklist("mine")), expected)

    def test_the_checklist_and_the_grade_agree_on_optional_questions(self):
        Path("set.yaml").write_text("items: [walkthrough: mine]")
        self.notebook.parent.mkdir(mode=0o700)
        exercises = re.search(r"^exercises:\n(.*?)^\w", (ROOT / "labs/raft/lab.yaml").read_text(), re.M | re.S)[1]
        names = re.findall(r"- name: (\S+)", exercises)
        for optional in names[:1], names:
            self.write_own_lab(lambda text: re.sub(rf"(?m)^  - name: ({'|'.join(optional)})\n(?=    after_beat|    ask)", r"\g<0>    optional: true\n", text))
            for answered in [], names[1:]:
                answers = "".join(line(field(1, "mine") + field(2, name), version="1.5.0") for name in answered)
                self.notebook.write_text(solved_line("Ada", "walkthrough:mine") + answers)
                complete = set(names) <= {*answered, *optional}
                self.assertEqual(progress("mine")["walkthrough:mine"] == "done", complete)
                self.assertEqual("1 of 1  Ada" in orrery("grade", self.notebook, "--problem-set=set.yaml").stdout, complete)

    def test_bad_names_are_reported_with_their_line(self):
        for old, new, error in (
            ("name: lose-write", "name: elect", "the name elect is used twice"),
            ("name: fast-failover", "name: failover", "the name failover is used twice"),
            ("name: fast-failover", "name: Fast/Slow", "name is 'Fast/Slow'"),
            ("repeats: split-vote", "repeats: none", "repeats is 'none'"),
            ("name: fast-failover", "name: break-a-rule", "the name break-a-rule is used twice"),
            ("local-reads\n    nodes: 3", "none\n    nodes: 3", "'none'"),
            ("refutes: raft/log-matching", "refutes: raft/none", "there is no invariant 'raft/none'"),
            ("raft.Recovered node=1 last_index=0", "raft.Recovered none=0", "has no field 'none'"),
        ):
            self.write_own_lab(lambda text: text.replace(old, new))
            self.assertRegex(orrery("labs", "check", "mine/lab.yaml").stderr, rf"lab.yaml:\d\d\d.*{error}")


class Grading(OnNewMachine):
    def grade(self, notebook, *flags):
        Path("ada.notebook").write_text(name_line("Ada") + notebook)
        [row] = csv.DictReader(orrery("grade", "ada.notebook", "--csv", *flags).stdout.splitlines())
        return row

    def test_puzzles_appear_in_the_link_and_in_every_format(self):
        self.start_observer()
        link = orrery("share").stdout.strip()
        count = sum(name.startswith("puzzle:") for name in checklist("raft"))
        Path("set.yaml").write_text(f"items: [{{puzzles: raft, points: {count}}}, puzzle: wal/redo, task: raft/split-vote]")
        self.assertRegex(orrery("tasks", "--problem-set=set.yaml").stdout, f"&item={ELECT}:1&.*&item=puzzle:wal/redo:1&item=raft/split-vote:1")

        notebook = solved_line("Ada", ELECT, link=link) + solved_line("", SPLIT, link='"><i>', move="<i>") + solved_line("Ada", LOSE, passed=0)
        row = self.grade(notebook, "--problem-set=set.yaml")
        columns = "puzzles:raft (self-reported)", "puzzle:wal/redo (self-reported)", "raft/split-vote", "total", "puzzle replays"
        url = f"http://127.0.0.1:7400/#/link/{link}"
        self.assertEqual([row[name] for name in columns], ["2", "0", "0", "2", url])
        page = Path("grades.html").read_text()
        self.assertIn(f'Elect a leader: solved. <a href="{url}">', page)
        self.assertIn("Lose a write: solved only by Show me", page)
        self.assertNotIn("<i>", page)
        orrery("grade", "ada.notebook", "--problem-set=set.yaml", "--gradescope=results.json")
        results = json.loads(Path("results.json").read_text())
        self.assertEqual(results["score"], 2)
        self.assertIn(f"(self-reported)\nElect a leader: solved, replay at {url}", results["tests"][0]["output"])

    def test_practice_is_assigned_by_its_kind_and_is_self_reported(self):
        Path("set.yaml").write_text("items: [{practice: broadcast-orders, points: 2}, practice: snapshots, guide: snapshots]")
        self.assertIn("item=practice:snapshots/snapshots:1", orrery("tasks", "--problem-set=set.yaml").stdout)
        row = self.grade(solved_line("Ada", "practice:broadcast/broadcast-orders"), "--problem-set=set.yaml")
        self.assertEqual((row["practice:broadcast/broadcast-orders (self-reported)"], row["total"]), ("2", "2"))

    def test_an_experiment_that_repeats_a_puzzle_appears_only_where_it_is_assigned(self):
        repeat = "experiment:heartbeat/false-positive"
        Path("set.yaml").write_text("items: [experiment: heartbeat/false-positive]")
        self.assertIn(repeat, orrery("tasks", "--problem-set=set.yaml").stdout)
        self.assertEqual(self.grade(solved_line("Ada", repeat), "--problem-set=set.yaml")["total"], "1")
        self.assertEqual(len(re.findall(r"solved[<.]", Path("grades.html").read_text())), 1)
        self.notebook.parent.mkdir(exist_ok=True)
        self.notebook.write_text(name_line("Ada") + solved_line("Ada", repeat))
        self.assertEqual(progress("heartbeat"), {repeat: "done"})
        self.assertNotIn("[x]", orrery("labs", "heartbeat").stdout)

    def test_the_shares_of_puzzles_add_up_to_their_points(self):
        Path("set.yaml").write_text("items: [{puzzles: clocks, points: 4}]")
        self.assertEqual(re.findall(r"&item=[^&]*:([\d.]+)", orrery("tasks", "--problem-set=set.yaml").stdout), ["1.33", "1.34", "1.33"])

    def test_practice_whose_lab_is_hidden_is_an_error(self):
        Path("labs/clocks").mkdir(parents=True)
        Path("labs/clocks/lab.yaml").write_text((ROOT / "labs/clocks/lab.yaml").read_text())
        os.environ["ORRERY_LABS"] = "labs"
        Path("set.yaml").write_text("items:\n  - practice: snapshots\n  - practice: clock-offsets\n")
        run = orrery("tasks", "--problem-set=set.yaml")
        self.assertEqual(run.returncode, 2)
        self.assertRegex(run.stderr, "^[^\n]*set.yaml:3.*'clock-offsets' needs the guide of the built-in lab clocks[^\n]*\n$")

    def test_work_under_another_name_is_left_to_the_teacher(self):
        self.assertEqual(self.grade(solved_line("Ben", ELECT))["total"], "")
        self.assertEqual(self.grade(solved_line("Ben", ELECT), "--accept-other-names")["total"], "1")

    def test_a_problem_set_can_hold_the_whole_course(self):
        keys = {"walkthrough": "walkthrough", "task": "task", "design": "task", "assignment": "programming"}
        labs = json.loads(orrery("labs", "--json").stdout)
        items = [f"{keys[item['kind']]}: {item['name']}" for lab in labs for item in lab["checklist"] if item["kind"] in keys]
        self.assertGreater(len(items), 64)
        Path("set.yaml").write_text(f"items: [{', '.join(items)}]")
        self.assertEqual(len(re.findall("&(item|programming)=", orrery("tasks", "--problem-set=set.yaml").stdout)), len(items))
        row = self.grade("", "--problem-set=set.yaml")
        self.assertEqual((len(row), row["total"]), (len(items) + 6, "0"))  # Every item has a column of its own.

    def test_unassigned_puzzles_do_not_change_the_grades_for_tasks(self):
        started_task = line(field(1, "raft/split-vote") + field(12, field(1, "Ada")))
        self.assertEqual(self.grade(solved_line("Ada", ELECT) + started_task)["total"], "0")

    def test_a_bad_item_is_reported_with_its_line(self):
        for item, error in {
            "puzzle: raft/none": "there is no exercise 'raft/none'",
            "puzzles: none": "there is no lab 'none'",
            "puzzles: rate-limiting": "rate-limiting has no puzzles",
            "puzzle: raft": "write 'puzzles: LAB' or 'puzzle: LAB/NAME'",
            "puzzles: raft/elect": "write 'puzzles: LAB' or 'puzzle: LAB/NAME'",
            "puzzles: wal": "is listed twice",
            "puzzle: wal/redo": "assign the same exercise",
            "{practice: raft}": "there is no practice 'raft'; choose from timestamps, snapshots",
            "{puzzles: raft, walkthrough: raft}": "needs exactly one of",
        }.items():
            Path("set.yaml").write_text(f"items:\n  - puzzles: wal\n  - {item}\n")
            run = orrery("tasks", "--problem-set=set.yaml")
            self.assertEqual(run.returncode, 2)
            self.assertRegex(run.stderr, f"set.yaml:3.*{error}")


unittest.main()
