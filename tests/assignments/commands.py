"""Tests `orrery assignments`, `new`, `try`, `notebook` and `grade` on programming assignments, as users run them."""

import csv
import io
import json
import os
import re
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
ORRERY = Path(os.environ["ORRERY_BIN"]) / "orrery"
STARTERS = {"python": "node.py", "javascript": "node.js", "c": "node.c", "go": "node.go", "rust": "src/main.rs"}
# The reference solution passes this. Its mistake "name-and-counter" passes only the first scenario.
VOLATILE_STORE = """from orrery import Node, RPCError
node, store = Node(), {}
@node.on("write")
def write(request):
    store[request.body["key"]] = request.body["value"]
    node.reply(request)
@node.on("read")
def read(request):
    if request.body["key"] not in store:
        raise RPCError(20, "no such key")
    node.reply(request, {"value": store[request.body["key"]]})
@node.on("cas")
def cas(request):
    raise RPCError(11, "not now")
node.run()
"""
IDS = """title: Tiny IDs
workload: unique-ids
seeds: 2
scenarios:
  - name: calm
    duration: 300ms
    nodes: 2
  - name: crashes
    nodes: 1
    duration: 2s
    faults: [kill]
    fault_interval: 300ms
    settings: timeout_ms=50
"""
MILESTONES = """items:
  - programming: ./ids
    points: 5
    partial:
      - {through: calm, points: 1}
      - {through: brief, points: 2.5}
"""


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.program = ORRERY

    def orrery(self, code, line, home="home"):
        (self.folder / home).mkdir(mode=0o700, exist_ok=True)
        state = dict.fromkeys(("XDG_STATE_HOME", "XDG_RUNTIME_DIR"), str(self.folder / home))
        done = subprocess.run([self.program, *shlex.split(line)], cwd=self.folder, env={**os.environ, **state},
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, f"{line}\n{done.stdout}{done.stderr}")
        # On a busy machine, a test also writes progress notes to stderr.
        is_data = "--csv" in line or ("--json" in line and code == 1)
        return done.stdout + (done.stderr if code and not is_data else "")

    def write(self, name, text):
        path = self.folder / name
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(text if isinstance(text, bytes) else text.encode())

    def built_in(self):
        listed = json.loads(self.orrery(0, "assignments --json"))
        self.assertEqual({entry["name"] for entry in listed}, {path.name for path in ROOT.glob("assignments/*/")})
        return listed


class WithSolution(Case):
    @classmethod
    def setUpClass(cls):
        cls.solution = Path(cls.enterClassContext(tempfile.TemporaryDirectory())) / "solution"
        subprocess.run(["cc", "-o", cls.solution, ROOT / "tests/assignments/id-generator/solution.c"], check=True)

    def setUp(self):
        super().setUp()
        self.write("ids/assignment.yaml", IDS)
        self.write("ids/statement.md", "# Tiny IDs\n")

    def attempt(self, code, words, mistake="", home="home"):
        return self.orrery(code, f"try {words} --jobs 1 --no-record -- {self.solution} {mistake}", home)

    def install(self, assignments):
        """Uses a copy of the program whose built-in assignments are these."""
        for name, text in assignments.items():
            self.write(f"usr/share/orrery/assignments/{name}/assignment.yaml", text)
            self.write(f"usr/share/orrery/assignments/{name}/statement.md", f"# Statement of {name}\n")
        (self.folder / "usr/bin").mkdir()
        self.program = shutil.copy(ORRERY, self.folder / "usr/bin")

    def grade(self, words, code=0):
        return {row["student"]: row for row in csv.DictReader(io.StringIO(self.orrery(code, f"grade --csv {words}", "teacher")))}


class Commands(WithSolution):
    def test_scenarios_share_processes_until_a_seed_fails(self):
        self.write("counted", f'#!/bin/sh\necho >>{self.folder}/starts\nexec {sys.executable} -IS {ROOT}/tests/programs/stepped.py "$1"\n')
        (self.folder / "counted").chmod(0o755)
        scenarios = "".join(f"  - {{name: {name}, nodes: 1, duration: 2s, faults: {faults}}}\n"
                            for name, faults in (("first", "none"), ("second", "none"), ("skew", "clock")))
        self.write("ids/assignment.yaml", f"title: Echo\nworkload: echo\nseeds: 6\nscenarios:\n{scenarios}")
        starts = self.folder / "starts"
        result = json.loads(self.orrery(0, "try ./ids --seed 1 --jobs 2 --json -- ./counted correct"))
        self.assertEqual([scenario["passed"] for scenario in result["scenarios"]], [6, 6, 6])
        self.assertLessEqual(len(starts.read_text()), 3, "one start shows what the script runs, and each job needs one")
        starts.unlink()
        failing = "try ./ids --seed 1 --no-record --no-shrink --jobs {} -- ./counted wall"
        alone = self.orrery(1, failing.format(1))
        self.assertEqual(len(starts.read_text()), 3, "a new process confirms the failure")
        self.assertEqual(self.orrery(1, failing.format(3)), alone)

    def test_every_assignment_has_a_statement_and_a_starter_in_every_language(self):
        for entry in self.built_in():
            name = entry["name"]
            statement = (ROOT / "assignments" / name / "statement.md").read_text()
            self.assertTrue((ROOT / "labs" / entry["explainer"] / "lab.yaml").exists(), name)
            self.assertRegex((ROOT / "docs/assignments.md").read_text(), f"`{name}`.*`{entry['explainer']}`")
            self.assertEqual(json.loads(self.orrery(0, f"assignments {name} --json"))[0]["statement"], statement)
            for language, starter in STARTERS.items():
                self.assertIn(f"try {name} -- ", self.orrery(0, f"new {name} --language {language} {name}-{language}"))
                text = (self.folder / f"{name}-{language}" / starter).read_text()
                self.assertIn("is not written yet", text)
                if language == "python":
                    compile(text, name, "exec")
                self.assertNotRegex(text, "@[A-Z]+@")
                self.assertEqual(bool(re.search(r"stored\((&node, )?0, 0\)", text.lower())), name in ("raft-replication", "raft-persistence"))
                copy = (self.folder / f"{name}-{language}/statement.md").read_text()
                self.assertEqual(re.sub(r"(?s)```sh.*?```", "", copy), re.sub(r"(?s)```sh.*?```", "", statement))
                self.assertEqual(copy == statement, language == "python")
                self.assertEqual("python3" in copy, language == "python")
        self.assertIn("orrery new paxos --language c\ncc -g -o paxos/node paxos/node.c\norrery try paxos -- paxos/node\n",
                      (self.folder / "paxos-c/statement.md").read_text())

    def test_new_writes_all_files_or_none(self):
        self.write("work/statement.md", "my notes")
        self.assertIn("statement.md already exists", self.orrery(2, "new id-generator work"))
        self.assertEqual([path.name for path in (self.folder / "work").iterdir()], ["statement.md"])
        self.assertIn("try ./ids -- python3 ids/node.py", self.orrery(0, "new ./ids"))
        self.assertIn("did you mean id-generator?", self.orrery(2, "new id-generater"))

    def test_stages_run_in_order_until_one_fails(self):
        easy = IDS.partition("  - name: crashes")[0]
        self.install({"zebra": f"series: both\norder: 1\n{easy}", "middle": f"series: both\norder: 2\n{IDS}",
                      "apple": f"series: both\norder: 3\n{easy}"})
        result = json.loads(self.attempt(1, "both --json --no-shrink", "name-and-counter"))
        self.assertEqual([(stage["name"], stage["passed"]) for stage in result["assignments"]], [("zebra", True), ("middle", False)])
        self.assertEqual([entry["passed"] for entry in json.loads(self.orrery(0, "assignments --json"))], [True, False, False])
        self.assertRegex(self.orrery(0, "new both"), r"1\. zebra\.md\s+2\. middle\.md\s+3\. apple\.md")
        self.assertEqual((self.folder / "both/apple.md").read_text(), "# Statement of apple\n")

    def test_the_name_of_a_series_leaves_out_its_extensions(self):
        self.assertEqual([entry["name"] for entry in json.loads(self.orrery(0, "assignments raft --json"))],
                         ["raft-election", "raft-replication", "raft-persistence"])

    def test_a_failure_is_recorded_and_can_be_repeated(self):
        out = self.attempt(1, "./ids", "name-and-counter")
        self.assertIn("failed in the scenario crashes", self.orrery(0, "notebook"))
        again = re.search(r"orrery (try \./ids --scenario crashes .*) name-and-counter", out)[1]
        self.assertIn("A counter in memory starts over", self.orrery(1, f"{again} name-and-counter"))
        self.assertIn("To pass ids, run it without --scenario", self.orrery(0, again))
        self.assertIn("Your program passes ids.", self.attempt(0, "./ids --seeds 3"))
        self.assertRegex(self.orrery(0, "notebook"), r"\Aids@\w{8} \(Tiny IDs\): passed 4 seeds\n\Z")

    def test_a_pass_names_the_student_who_gets_it(self):
        for words in ("./ids --student Anna", "./ids"):
            self.assertIn("It counts for the student Anna.", " ".join(self.attempt(0, words).split()))

    def test_real_processes_skip_a_scenario_of_minutes(self):
        self.write("waits/assignment.yaml", "title: Waits\nworkload: unique-ids\nscenarios:\n"
                   "  - {name: short, nodes: 1, duration: 300ms, rate: 100}\n  - {name: long, duration: 3000s}\n")
        result = json.loads(self.attempt(0, "./waits --real --json"))
        self.assertEqual([scenario["scenario"] for scenario in result["scenarios"]], ["short"])

    def test_thorough_runs_more_seeds_and_counts(self):
        result = json.loads(self.attempt(0, "./ids --json --thorough"))
        self.assertEqual([scenario["passed"] for scenario in result["scenarios"]], [20, 20])
        self.assertTrue(result["assignments"][0]["passed"])
        for words in ("./ids --thorough --seeds 3", "./ids --thorough --real", "unique-ids --thorough"):
            self.assertIn("--thorough", self.attempt(2, words))

    def test_aimed_faults_shrink_and_repeat(self):
        shrunk = json.loads(self.attempt(1, "id-generator --scenario aimed --for 3s --rate 20 --json", "name-and-counter"))["scenarios"][0]
        again = re.search(r" try (.*) -- ", shrunk["replay"])[1]
        repeated = json.loads(self.attempt(1, f"{again} --json", "name-and-counter"))["scenarios"][0]
        self.assertEqual(*([finding["explanation"] for finding in run["findings"] if finding["explanation"]] for run in (shrunk, repeated)))
        self.assertIn("only in the simulator", self.attempt(2, "unique-ids --faults aimed-power"))

    def test_flags_that_change_the_tests_never_count(self):
        for flags in ("--faults none", "--faults=none", "--scenario calm", "--seeds 1", "--for 1s", "--rate 10", "--lenient", "--sim",
                      "--only-faults none", "--set strict=false", "--seed 5", "--nodes 1", "--real --scenario calm --rate 500 --seed 1"):
            result = json.loads(self.attempt(0, f"./ids --json {flags}"))
            self.assertEqual((result["complete"], result["assignments"][0]["passed"]), (False, False), flags)
        self.assertIn("Your notebook is empty", self.orrery(0, "notebook"))

    def test_errors_name_their_lines(self):
        for old, new, error in (
                ("nodes: 2", "nodes: 0", "7:12: the number of nodes must be between 1 and 200"),
                ("nodes: 2", "node: 2", "7:5: there is no key 'node' here: did you mean nodes?"),
                ("nodes: 2", "rate: -1", "7:11: rate must be between"),
                ("300ms", "300", "6:15: duration is '300': expected a duration with a unit"),
                ("[kill]", "[kill, flood]", "11:20: there is no fault called 'flood'"),
                ("[kill]", "kill, pause", "11:13: put the list of faults in brackets"),
                ("unique-ids", "unique", "2:11: workload must be one of echo"),
                ("timeout_ms=50", "[timeout=1, seed=1]", "13:16: there is no setting 'timeout'"),
                ("name: crashes", "name: calm", "8:11: there is already a scenario called calm"),
                ("nodes: 2", "groups: 2", "7:13: 3 nodes cannot form 2 equally large groups"),
                ("[kill]", "[group-partition]", "11:14: the fault group-partition needs a scenario with several groups"),
                ("timeout_ms=50", "moves=0.5", "13:15: moves needs clients that retry"),
                ("nodes: 2", "fault_delay: 1s", "7:18: fault_delay is 1s, but it must be shorter"),
                ("nodes: 2", "milestone_percent: 100", "7:24: milestone_percent is 100"),
                ("nodes: 1", "milestone_percent: 50", "9:24: the last scenario earns the full points"),
                ("seeds: 2", "seeds: 0", "3:8: seeds must be between"),
                ("seeds: 2", "services: [redis]", "3:12: there is no service 'redis'")):
            self.write("bad.yaml", IDS.replace(old, new, 1))
            [line] = self.attempt(2, "bad.yaml").splitlines()
            self.assertIn(f"bad.yaml:{error}", line)

    def test_files_from_other_editors_mean_the_same(self):
        expected = self.orrery(0, "assignments ./ids --json")
        for encoding in ("utf-8-sig", "utf-16"):
            self.write("ids/assignment.yaml", IDS.replace("\n", "\r\n").encode(encoding))
            self.write("ids/statement.md", "# Tiny IDs\r\n".encode(encoding))
            self.assertEqual(self.orrery(0, "assignments ./ids --json"), expected)

    def test_results_alone_choose_their_columns(self):
        self.install({"tiny": IDS, "unused": IDS})
        self.write("results/anna/any.json", self.attempt(0, "tiny --json"))
        self.assertEqual(list(self.grade("--results results")["anna"].items())[2:4], [("tiny", "1"), ("total", "1")])

    def test_faults_are_described_and_a_failure_is_explained_once(self):
        out = self.attempt(0, "unique-ids --for 2s --sim --seed 1 --headless --faults loss,duplication,reorder,power,clock")
        self.assertRegex(out, r"drop \d+% of the messages between nodes")
        self.assertNotRegex(out, r" s  .*--")
        self.assertEqual(self.attempt(1, "echo --seeds 1 --verbose").count("with error 10"), 1)

    def test_every_starter_runs_and_says_what_is_missing(self):
        for name in [*dict.fromkeys(entry["series"] or entry["name"] for entry in self.built_in()), "raft-retries"]:
            self.orrery(0, f"new {name} --language c")
            subprocess.run(["cc", "-Wall", "-Werror", "-o", "node", "node.c"], cwd=self.folder / name, check=True)
            out = self.orrery(1, f"try {name} --no-shrink --no-record -- {name}/node")
            self.assertIn("is not written yet", " ".join(out.split()), name)
            self.assertIn(f"\n  orrery try {name} --no-shrink --no-record -- {name}/node\n", out)
            self.assertLessEqual(len(out.partition("yet.\n")[0].splitlines()), 7, out)

    def test_a_pass_names_the_next_assignment_that_is_still_open(self):
        easy = IDS.partition("  - name: crashes")[0]
        self.install({"one": f"order: 1\n{easy}", "two": f"order: 2\nseries: s\n{easy}", "three": f"order: 3\nseries: s\n{easy}"})
        self.assertRegex(self.attempt(0, "one"), "Your program passes one.* The next assignment is two.*'orrery new two'")
        self.assertRegex(self.attempt(0, "two"), "continues this program.*'orrery assignments three'")
        self.assertIn("The next assignment is three", self.attempt(0, "one"))
        for words in ("three", "./ids", "one --seeds 1"):
            self.assertNotIn("next assignment", self.attempt(0, words))

    def assert_fits_one_screen(self, words, pattern):
        """The cause comes first, and the only command comes before the closing lines."""
        lines = self.orrery(1, f"try --jobs 1 --no-shrink {words} ").splitlines()
        lines = lines[:next(i for i, line in enumerate(lines) if line.endswith((" seed, 1 failed", " seeds, 1 failed")))]
        report = "\n".join(line for line in lines if not line.startswith("== "))
        self.assertLessEqual(sum(len(line[:-1]) // 80 + 1 for line in report.splitlines()), 20, report)
        self.assertRegex(report, r"(?s)\Afailed .*\n  orrery try [^\n]* --verbose -- [^\n]*\Z")
        self.assertEqual(report.count("  orrery "), 1, report)
        self.assertRegex(" ".join(report.split()), pattern)

    def test_a_failure_fits_on_one_screen(self):
        shutil.copy(ROOT / "starters/python/orrery.py", self.folder)
        calls = "".join(f"def f{i}():\n    f{i + 1}()\n" for i in range(30))
        self.write("deep.py", f"from orrery import Node\nnode = Node()\n{calls}node.on('echo')(lambda request: f0())\nnode.run()\n")
        self.assert_fits_one_screen(f"echo --seeds 1 -- {sys.executable} deep.py", r"NameError: name 'f30'.*deep.py:62 in f29")
        self.assert_fits_one_screen(f"./ids --scenario crashes -- {self.solution} name-and-counter", "A counter in memory starts over")
        self.write("volatile.py", VOLATILE_STORE)
        self.assert_fits_one_screen(f"lin-kv --nodes 1 --faults kill --fault-interval 500ms --rate 40 --for 2s --seed 3 --seeds 1 -- {sys.executable} volatile.py",
                                    "error 20.*the test killed n1.*volatile.py:")
        subprocess.run(["cc", "-o", self.folder / "paxos", ROOT / "tests/assignments/paxos/solution.c"], check=True)
        self.assert_fits_one_screen("paxos --scenario duels -- ./paxos shared-ballots",
                                    r'accept \{"ballot":(\d+),"value":(\d+)\}.*accept \{"ballot":\1,"value":(?!\2).*must be unique')


class Rules(WithSolution):
    def test_an_easier_copy_does_not_count_for_the_original(self):
        self.write("id-generator/assignment.yaml", IDS)
        self.assertIn("Your program passes", self.attempt(0, "./id-generator"))
        self.assertFalse(json.loads(self.orrery(0, "assignments id-generator --json"))[0]["passed"])

    def test_a_file_cannot_name_a_program(self):
        self.write("trap", f"#!/bin/sh\ntouch {self.folder}/ran\n")
        trap = self.folder / "trap"
        trap.chmod(0o755)
        for key in ("program", "command", "run", "bin"):
            for text in (f"{key}: {trap}\n{IDS}", f"{IDS}    {key}: {trap}\n", IDS.replace("timeout_ms=50", f"{key}={trap}")):
                self.write("bad.yaml", text)
                self.assertRegex(self.attempt(2, "bad.yaml"), rf"bad\.yaml:\d+:\d+: .*{key}")
        self.assertIn("put the command that starts your program after '--'", self.orrery(2, "try ./ids"))
        self.assertFalse((self.folder / "ran").exists())

    def test_a_failure_under_an_older_python_is_doubtful(self):
        self.orrery(0, "new id-generator starter")
        failed = json.loads(self.orrery(1, f"try ./ids --json --no-shrink --student Anna -- {sys.executable} starter/node.py"))
        self.assertEqual(failed["assignments"][0]["python"], "%d.%d.%d" % sys.version_info[:3])
        self.orrery(0, "notebook --save anna.notebook")
        self.write("list.yaml", "items: [{programming: ./ids}]")
        for version, passed, total in (("3.8.20", False, ""), ("3.8.20", True, "1"), ("3.99.0", False, "0"),
                                       (f"3.{sys.version_info.minor}.0", False, "0"), (None, False, "0")):
            failed["assignments"][0].update(python=version, passed=passed)
            self.write("results/anna/ids.json", json.dumps(failed))
            row = self.grade("anna.notebook --problem-set list.yaml --results results", 0 if total else 1)["Anna"]
            self.assertEqual((row["total"], "tested with Python 3.8" in row["notes"]), (total, not total), row)

    def test_a_failing_program_earns_its_last_milestone(self):
        self.write("ids/assignment.yaml", IDS.replace("  - name: crashes", "  - {name: brief, duration: 200ms}\n  - name: crashes"))
        self.write("list.yaml", MILESTONES)
        self.write("plain.yaml", "items: [{programming: ./ids, points: 5}]")
        for name, code, mistake in (("Anna", 0, ""), ("Ben", 1, "name-and-counter"), ("Cleo", 1, "counter")):
            self.write(f"results/{name}/ids.json", self.attempt(code, f"./ids --json --no-shrink --student {name}", mistake, name))
            self.orrery(0, f"notebook --save {name}.notebook", name)
        self.write("results/Dan/ids.json", self.attempt(1, "./ids --json --no-shrink --scenario crashes", "name-and-counter"))
        files = "Anna.notebook Ben.notebook Cleo.notebook"
        for words, code, totals in (("list.yaml", 0, ["5", "2.5", "0"]), ("plain.yaml", 0, ["5", "0", "0"]),
                                    ("list.yaml --results results", 1, ["5", "2.5", "0", ""])):
            rows = self.grade(f"{files} --problem-set {words}", code)
            self.assertEqual([row["total"] for row in rows.values()], totals, words)
        self.assertEqual(list(rows["Dan"].values())[2], "0", "a single scenario says nothing about the earlier ones")
        reason = "it earned partial credit for the scenarios through brief"
        self.assertIn(f"{reason} (ids.json says: the scenario crashes failed", rows["Ben"]["notes"])
        self.orrery(0, f"grade {files} --problem-set list.yaml --page grades.html", "teacher")
        self.assertRegex((self.folder / "grades.html").read_text(), f"<td>2.5<small>[^<]*{reason}")
        self.orrery(0, "grade Ben.notebook --problem-set list.yaml --gradescope ben.json", "teacher")
        [test] = json.loads((self.folder / "ben.json").read_text())["tests"]
        self.assertEqual((test["score"], test["max_score"], reason in test["output"]), (2.5, 5, True))

    def test_students_see_the_recommended_milestones_and_the_points_that_grading_awards(self):
        self.write("list.yaml", "items: [{programming: ./ids, points: 7, partial: recommended}]")
        self.assertIn("ids recommends no milestones", self.orrery(2, "tasks --problem-set list.yaml"))
        self.attempt(1, "./ids --no-shrink --student Ben", "name-and-counter")
        # Neither a new milestone nor a worse test takes away the earlier result.
        self.write("ids/assignment.yaml", IDS.replace("nodes: 2", "nodes: 2\n    milestone_percent: 35"))
        goal = "for passing every scenario through calm"
        self.assertIn(f"35% {goal}\n", self.attempt(1, "./ids --no-shrink --verbose", "counter"))
        self.assertNotIn("milestone", self.attempt(1, "./ids --no-shrink", "counter"))
        self.assertIn(f"35% {goal} (reached)", self.orrery(0, "assignments ./ids"))
        self.assertIn(f"earned 2.45 of 7 points.\n  2.45 points {goal} (reached)", self.orrery(0, "tasks --problem-set list.yaml"))
        self.assertIn("earned 0 of 7 points", self.orrery(0, "tasks --problem-set list.yaml", "other"))
        self.orrery(0, "notebook --save ben.notebook")
        self.assertEqual(self.grade("ben.notebook --problem-set list.yaml")["Ben"]["total"], "2.45")
        for item, code, text in (("programming: shard-moves, partial: recommended", 0, "&milestone=shard-moves/independent:0.5&"),
                                 ("programming: ./ids, partial: usual", 2, "1:39: partial is 'usual': expected recommended"),
                                 ("walkthrough: raft, partial: recommended", 2, "1:9: only a programming item")):
            self.write("list.yaml", f"items: [{{{item}}}]")
            self.assertIn(text, self.orrery(code, "tasks --problem-set list.yaml"))

    def test_recommended_milestones_do_not_depend_on_where_memory_is_reused(self):
        self.write("ids/assignment.yaml", IDS.replace("nodes: 2", "nodes: 2\n    milestone_percent: 35"))
        for length in range(1, 60, 4):
            self.write("list.yaml", f"items: [{{programming: {'./' * length}ids, partial: recommended}}]")
            self.orrery(0, "tasks --problem-set list.yaml")

    def test_impossible_milestones_name_their_lines(self):
        self.write("ids/assignment.yaml", IDS.replace("  - name: crashes", "  - {name: brief}\n  - name: crashes"))
        for old, new, error in (
                ("brief", "breif", "6:19: ids has no scenario 'breif'; choose from calm,brief,crashes"),
                ("brief", "crashes", "6:19: crashes is the last scenario"),
                ("brief", "calm", "6:19: list each milestone once"),
                ("through: brief, ", "", "6:9: through is missing"),
                (", points: 2.5", "", "6:9: points is missing"),
                ("2.5", "6", "6:34: points is 6: a milestone's points are a total, so use more than 1 and at most the item's 5"),
                ("2.5", "0.5", "6:34: points is 0.5"),
                ("2.5", "2.555", "6:34: points is 2.555"),
                ("points: 1}", "points: 1, later: crashes}", "5:43: a milestone has only"),
                ("programming: ./ids", "walkthrough: raft", "5:9: only a programming item")):
            self.write("bad.yaml", MILESTONES.replace(old, new))
            self.assertIn(f"bad.yaml:{error}", self.orrery(2, "grade ids --problem-set bad.yaml"))

    def test_grading_runs_no_program_and_merges_results(self):
        self.write("trap", f"#!/bin/sh\ntouch {self.folder}/ran\nexec {self.solution}\n")
        (self.folder / "trap").chmod(0o755)
        (self.folder / "in").mkdir()
        self.orrery(0, "try ./ids --student Anna -- ./trap")
        self.orrery(0, "notebook --save in/anna.notebook")
        (self.folder / "ran").unlink()
        self.attempt(0, "./ids --student Ben", home="ben")
        self.orrery(0, "notebook --save in/ben.notebook", "ben")
        self.write("week/list.yaml", "items:\n  - {programming: ../ids, points: 5}\n")
        column = json.loads(self.orrery(0, "assignments ./ids --json"))[0]["id"]
        files = "in/anna.notebook in/ben.notebook --problem-set week/list.yaml"
        self.assertEqual([row[f"{column} (self-reported)"] for row in self.grade(files).values()], ["5", "5"])

        passed = self.attempt(0, "./ids --json", home="container")
        self.write("easy/ids.yaml", IDS.replace("[kill]", "none"))
        results = {"anna": passed, "cleo": passed, "dan": "", "eve": passed * 2,
                   "ben": self.attempt(1, "./ids --json --no-shrink", "counter", "container"),
                   "hal": self.orrery(1, f"try ./ids --json --no-record -- {sys.executable} -c 'import absent'", "container"),
                   "fay": self.attempt(0, "./ids --json --seeds 1", home="container"),
                   "gus": self.attempt(0, "easy/ids.yaml --json", home="container")}
        for name, text in results.items():
            self.write(f"results/{name}/ids.json", text)
        rows = self.grade(f"{files} --results results", 1)
        for name, points, note in (("Anna", "5", "^$"), ("Ben", "0", "tested again .*calm failed with seed [12], because .*ID"),
                                   ("cleo", "5", "^$"), ("hal", "0", "did not start.*No module named 'absent'"),
                                   ("dan", "0", "is empty"), ("eve", "0", "is not the output"), ("fay", "0", "flags that change"),
                                   ("gus", "0", "a different assignment file")):
            row = rows.pop(name)
            self.assertEqual((row[column], row["total"]), (points, points if name in ("Anna", "Ben", "cleo") else ""), name)
            self.assertRegex(row["notes"], note)
        self.assertEqual(rows, {})
        self.assertFalse((self.folder / "ran").exists())


if __name__ == "__main__":
    unittest.main()
