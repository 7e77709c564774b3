"""scripts.py ORRERY: scripts and sweeps, as a user runs them. Every seed is fixed."""

import csv
import json
import os
import shlex
import signal
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path
from xml.etree import ElementTree

ORRERY = os.path.abspath(sys.argv.pop(1))
ROOT = Path(__file__).resolve().parents[2]
ECHO = f"-- {sys.executable} -B {ROOT}/tests/programs/echo.py"
FAULTS = """var: pause=800ms
0s     link all all --loss 2%   # A comment
1.5s   pause n3 --for $pause
3.0005s kill n2
"""


class Case(unittest.TestCase):
    def setUp(self):
        folder = tempfile.TemporaryDirectory()
        self.addCleanup(folder.cleanup)
        self.folder = Path(folder.name)
        self.options = {"cwd": self.folder, "text": True, "stdin": subprocess.DEVNULL, "stdout": subprocess.PIPE, "stderr": subprocess.PIPE,
                        "env": {**os.environ, "XDG_STATE_HOME": folder.name, "XDG_RUNTIME_DIR": folder.name, "ORRERY_COMMAND": "orrery"}}

    def orrery(self, line, code=0):
        done = subprocess.run([ORRERY, *shlex.split(line)], timeout=180, check=False, **self.options)
        self.assertEqual(done.returncode, code, f"{line}\n{done.stdout}{done.stderr}")
        return done

    def write(self, text):
        (self.folder / "s.txt").write_bytes(text.encode() if isinstance(text, str) else text)

    def events(self, recording):
        """A command counts by its meaning, however it was spelled and whoever gave it."""
        events = [json.loads(line) for line in self.orrery(f"replay {recording} --json").stdout.splitlines()]
        return [(e["mono_ns"], e["body"].get("command")) if e["kind"] == "operator" else e for e in events]

    def commands(self, recording):
        return [" ".join(line.split()) for line in self.orrery(f"export {recording} --to script -o -").stdout.splitlines() if line[:1].isdigit()]

    def sweep(self, line, code=0):
        return json.loads(self.orrery(f"sweep --script s.txt --json {line}", code).stdout)


class Scripts(Case):
    def assert_repeats(self, first, flags="--sim"):
        self.orrery(first)
        self.orrery("export a.orr --to script -o a.txt")
        self.orrery(f"sandbox --script a.txt --headless --record b.orr {flags}")
        was, again = self.events("a.orr"), self.events("b.orr")
        self.assertGreater(len(was), 50)
        self.assertGreaterEqual(len(again), len(was))
        for a, b in zip(was, again):
            self.assertEqual(a, b)
        return (self.folder / "a.txt").read_text()

    def test_commands_come_at_their_exact_times(self):
        self.write(FAULTS)
        self.orrery("sandbox heartbeat --sim --seed 7 --script s.txt --var pause=1.25ms --for 4s --record a.orr")
        self.assertEqual(self.commands("a.orr"), ["0ms link all all --loss 2%", "1.5s pause n3 --for 1.25ms", "3.0005s kill n2"])

    def test_a_command_at_time_zero_reaches_the_protocol(self):
        self.write("0s do n1 tell hello\nduration: 2s\n")
        self.assertEqual(self.sweep("gossip --seeds 1 --measure spread")["rows"][0]["samples"], 1)

    def test_a_sandbox_repeats_without_a_setup(self):
        self.write(FAULTS + "2s ask n1 SET '$x' '# y'\n0s break n1 --at 'receive from=3' --skip 9\n")
        for cluster in ("raft --slow --set heartbeat_ms=40", "twopc --set teller.most=20"):
            with self.subTest(cluster):
                script = self.assert_repeats(f"sandbox {cluster} --sim --seed 7 --script s.txt --for 3.1s --record a.orr")
                self.assertNotIn("setup:", script)

    def test_a_trial_repeats(self):
        self.assertIn("setup:", self.assert_repeats("sim heartbeat --seed 7 --nodes 3 --seconds 10 --record a.orr"))

    def test_a_program_repeats(self):
        self.write("1s ask n1 echo hello\n1.2s restart n2\nduration: 2s\n")
        script = self.assert_repeats(f"sandbox echo --nodes 2 --seed 7 --script s.txt --headless --record a.orr {ECHO}", ECHO)
        self.assertNotIn("echo.py", script)
        self.assertIn("your own program", self.orrery("sandbox --script a.txt --sim", 2).stderr)

    def test_a_real_run_gives_a_similar_run(self):
        self.write("0s kill n2\nduration: 200ms\n")
        self.orrery("sandbox heartbeat --nodes 2 --set timeout_ms=700 --script s.txt --record a.orr")
        self.orrery("export a.orr --to script -o a.txt")
        self.assertRegex((self.folder / "a.txt").read_text(), r"(?s)nodes: 2\nset: timeout_ms=700\nseed.* kill n2\n")
        self.assertIn("similar", self.orrery("sandbox --script a.txt --sim").stderr)

    def test_editors_may_save_it_their_way(self):
        results = []
        for text in (FAULTS, "\ufeff" + FAULTS.replace("\n", "\r\n").replace("  ", "\t"), FAULTS.encode("utf-16")):
            self.write(text)
            results.append(self.sweep("heartbeat --seeds 1 --for 5s"))
        self.assertEqual(results, [results[0]] * 3)

    def test_a_mistake_gets_its_line_before_any_node_starts(self):
        mistakes = {"5s kil n2": "kill", "5 kill n2": "not a time", "kill n2": "starts with a time", "5s kill n9": "no node n9",
                    "5s kill laeder": "role", "5s pause n1 --for $x": "$x has no value", "5s set all nothing=1": "no setting",
                    "5s do n1 nothing": "no command", "set: heartbeat_ms=soon": "soon", "bug: nothing": "nothing", "program: sh": "no key",
                    "protocol: nothing": "nothing", "setup: AAAA": "damaged", "9s kill n1\nduration: 5s": "after the end"}
        for line, sentence in mistakes.items():
            with self.subTest(line):
                self.write(f"protocol: raft\n{line}\n")
                error = self.orrery("sandbox --script s.txt --record a.orr", 2).stderr
                self.assertIn("s.txt:2: ", error)
                self.assertIn(sentence, error)
                self.assertFalse((self.folder / "a.orr").exists())

    def test_a_flag_cannot_silently_lose_its_effect_or_a_command(self):
        self.write("var: pause=1s\n9s kill n2\n")
        for flags, sentence in {"--for 5s": "s.txt:2: this command comes after the end", "--vary pause=2s": "does not use the variable"}.items():
            with self.subTest(flags):
                self.assertIn(sentence, self.orrery(f"sweep heartbeat --script s.txt {flags}", 2).stderr)

    def test_a_missing_folder_is_refused_before_the_sweep(self):
        self.write("1s kill n2\n")
        for flag in ("--csv", "--svg"):
            with self.subTest(flag):
                self.assertIn("none/out", self.orrery(f"sweep heartbeat --script s.txt --seeds 1000000 {flag} none/out", 2).stderr)

    def test_a_refusal_is_reported_and_the_script_continues(self):
        self.write("1s kill n2\n2s kill n2\n3s kill n3\n")
        self.assertIn("s.txt:2: n2 is down", self.orrery("sandbox heartbeat --sim --seed 7 --script s.txt --record a.orr", 1).stderr)
        self.assertEqual(self.commands("a.orr"), ["1s kill n2", "3s kill n3"])

    def test_a_fork_gives_all_of_its_commands(self):
        self.write("duration: 2s\n")
        self.orrery("sandbox heartbeat --sim --seed 7 --script s.txt --record a.orr")
        self.orrery("fork a.orr --at 1s --command 'kill n2' --command 'kill n3' --headless --for 1s --record b.orr")
        self.assertEqual(self.commands("b.orr"), ["1s kill n2", "1s kill n3"])


class Sweeps(Case):
    def test_the_formats_agree_with_any_number_of_workers(self):
        self.write(FAULTS)
        line = "heartbeat --vary timeout_ms=1000,1600 --vary pause=100ms,1.2s --seeds 4 --for 6s"
        result = self.sweep(f"{line} --jobs 3 --csv r.csv --svg r.svg")
        self.assertEqual(result, self.sweep(f"{line} --jobs 1"))
        detection, mistakes = result["rows"][:4], result["rows"][4:]
        for row in detection:  # The last heartbeat left at most 250 ms before the crash, unless it was lost.
            self.assertTrue(0 <= int(row["values"]["timeout_ms"]) - row["median"] <= 250, row)
        self.assertEqual([row["median"] > 0 for row in mistakes], [False, True, False, False])
        with open(self.folder / "r.csv", encoding="utf-8") as file:
            self.assertEqual([float(row["p99"]) for row in csv.DictReader(file)], [row["p99"] for row in result["rows"]])
        self.assertIn("pause=1.2s", "".join(ElementTree.parse(self.folder / "r.svg").getroot().itertext()))

    def test_the_printed_command_repeats_the_worst_run(self):
        self.write("1s kill leader\nduration: 2s\n")
        row, = self.sweep("raft --seeds 5")["rows"]
        self.orrery(row["worst_run"].removeprefix("orrery ") + " --record a.orr")
        self.write(self.orrery("export a.orr --to script -o -").stdout)
        again, = self.sweep("""--seeds 1 --measure "between a=exit b='raft.Elected term>1'" """)["rows"]
        self.assertEqual((row["measure"], row["samples"], row["p99"]), ("leaderless", 5, again["median"]))

    def test_an_undetected_crash_stays_in_the_percentiles(self):
        self.write("1s kill n2\n3.9s kill n3\nduration: 4s\n")
        row = self.sweep("heartbeat --seeds 3 --measure 'detection by=first'")["rows"][0]
        self.assertEqual((row["samples"], row["never"], row["p95"]), (6, 3, "never"))
        self.assertLess(row["median"], 1001)

    def test_gossip_first_suspects_when_the_swim_paper_expects(self):
        self.write((ROOT / "examples/swim.txt").read_text())
        row, = self.sweep("--nodes 32 --seeds 150 --measure 'detection by=first stage=suspected'")["rows"]
        self.assertAlmostEqual(row["mean"], 1582, delta=200)  # The standard error is 75 ms.

    def test_the_default_duration_outlasts_a_long_timeout(self):
        self.write("1s kill n2\n")
        self.assertEqual(self.sweep("heartbeat --nodes 2 --seeds 1 --set timeout_ms=90000")["rows"][0]["never"], 0)

    def test_a_script_that_stops_the_clock_fails(self):
        self.write("1s hold\n")
        self.assertEqual(self.sweep("heartbeat --seeds 1000000 --jobs 1", 1)["failed_runs"], 1)

    def test_an_interrupted_sweep_prints_what_it_has(self):
        self.write("1s kill n2\nduration: 3s\n")
        ours, theirs = os.openpty()  # Progress is shown at once only on a terminal.
        self.addCleanup(os.close, ours)
        command = [ORRERY, *"sweep heartbeat --script s.txt --seeds 1000000 --json".split()]
        with subprocess.Popen(command, **{**self.options, "stderr": theirs}) as process:
            os.close(theirs)
            shown = b""
            while shown.count(b" runs") < 2:
                shown += os.read(ours, 1000)
            process.send_signal(signal.SIGINT)
            result = json.loads(process.communicate(timeout=180)[0])
        self.assertEqual((process.returncode, result["interrupted"]), (1, True))
        self.assertEqual(result["rows"][1]["samples"], result["runs"])

    def test_real_processes_report_stalls(self):
        self.write("duration: 100ms\n")
        result = self.sweep("heartbeat --nodes 2 --real --seeds 1 --measure 'count event=start'")
        self.assertEqual((result["simulated"], result["rows"][0]["median"]), (False, 2))
        self.assertIn("longest_stall_ms", result)
        self.assertTrue(self.events(result["rows"][0]["worst_run"].split()[-1]))


unittest.main()
