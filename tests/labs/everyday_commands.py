"""What every command owes its user: readable lines, commands to paste, the right recording, and news of damage."""

import fcntl
import json
import os
import pty
import re
import struct
import subprocess
import sys
import tempfile
import termios
import unittest
import urllib.request
from contextlib import suppress
from pathlib import Path

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
RECORD_A_BUG = "run wal --headless --sim --seed 7 --bug ack-before-sync --record bug.orr"


def orrery(line, **variables):
    return subprocess.run([ORRERY, *line.split()], stdin=subprocess.DEVNULL, capture_output=True, text=True, env=os.environ | variables, check=False)


def in_terminal(line, columns, **variables):
    ours, theirs = pty.openpty()
    fcntl.ioctl(theirs, termios.TIOCSWINSZ, struct.pack("4H", 24, columns, 0, 0))
    with subprocess.Popen([ORRERY, *line.split()], stdin=subprocess.DEVNULL, stdout=theirs, stderr=theirs, env=os.environ | variables):
        os.close(theirs)
        text = b""
        with suppress(OSError), open(ours, "rb", buffering=0) as screen:
            while chunk := screen.read(65536):
                text += chunk
    return re.sub(r"\x1b\[[0-9;]*m|[^\n]*\r\x1b\[K|\r", "", text.decode())


class OnNewMachine(unittest.TestCase):
    def setUp(self):
        folder = self.enterContext(tempfile.TemporaryDirectory(prefix="[state]"))
        os.chdir(folder)
        os.environ.update(XDG_STATE_HOME=folder, XDG_RUNTIME_DIR=folder, ORRERY_LABS="", LC_ALL="C.UTF-8")

    def start(self, line, pattern=r"http://\S+"):
        """Returns the process once it has printed a match, which is kept as `found`."""
        process = self.enterContext(subprocess.Popen([ORRERY, *line.split()], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True))
        self.addCleanup(process.terminate)
        process.found = next(found for printed in process.stdout for found in re.findall(pattern, printed))
        return process


class Output(OnNewMachine):
    COMMANDS = ("why bug.orr", "check bug.orr", "incidents bug.orr", "assignments", "assignments id-generator", "labs raft", "--help",
                "help try", "kill n1", "task raft/split-vote --headless", "sim wal --seeds 3 --jobs 1 --bug ack-before-sync")

    def test_lines_break_between_words_but_not_in_commands(self):
        orrery(RECORD_A_BUG)
        for command in self.COMMANDS:
            piped = orrery(command, ORRERY_COMMAND="./orrery")
            self.assertNotRegex(piped.stdout + piped.stderr, r"(?m)(^ *|: |['`])orrery [a-z]", command)
            for columns in 60, 80:
                with self.subTest(command=command, columns=columns):
                    shown = in_terminal(command, columns, ORRERY_COMMAND="./orrery")
                    prose = re.sub(r"(?s)```.*?```", "", shown)  # Code is never wrapped.
                    too_long = [line for line in prose.splitlines() if len(line) > columns and " " in line.strip() and "./orrery " not in line]
                    self.assertEqual(too_long, [])
                    self.assertNotRegex(shown, r"'\./orrery[^'\n]*\n")
                    if not command.startswith("sim"):  # It prints how long it took.
                        self.assertEqual(sorted(shown.split()), sorted((piped.stdout + piped.stderr).split()))

    def test_a_build_command_stays_on_one_line(self):
        shown = in_terminal("new broadcast a-folder-with-a-long-name --language c", 40)
        self.assertRegex(shown, r"(?m)^  cc -g .* a-folder-with-a-long-name/node\b.*$\n  orrery try ")

    def test_text_of_the_user_is_left_alone(self):
        line = "orrery test begins: orrery run, 'orrery labs' and `orrery why` " + "in a long line " * 5 + "end"
        Path("node.py").write_text(f"import sys\nprint({line!r}, file=sys.stderr)\nsys.exit(1)")
        for flags in "--seeds 1", "--headless":
            shown = in_terminal(f"try echo --nodes 1 --for 1s {flags} --verbose --no-record -- python3 node.py", 60, ORRERY_COMMAND="./orrery")
            self.assertIn(line, shown)

    def test_the_launcher_may_have_any_path(self):
        self.assertIn("''100%s lab/orrery' sandbox heartbeat'", in_terminal("kill n1", 40, ORRERY_COMMAND="100%s lab/orrery"))

    def test_data_is_left_alone(self):
        shown = in_terminal("assignments id-generator --json", 40, ORRERY_COMMAND="./orrery")
        self.assertEqual(json.loads(shown), json.loads(orrery("assignments id-generator --json").stdout))

    def test_a_failed_seed_is_repeated_in_the_words_of_the_user(self):
        self.assertRegex(orrery(self.COMMANDS[-1]).stdout, r"orrery sim wal --seed \d+ .*--bug ack-before-sync")


class LatestTest(OnNewMachine):
    def fail_a_test(self, workload, flags=""):
        orrery(f"new {workload} --language python")
        self.assertEqual(orrery(f"try {workload} --seeds 1 --jobs 1 {flags} -- {sys.executable} {workload}/node.py").returncode, 1)

    def test_commands_use_the_latest_test_wherever_it_was_recorded(self):
        debug = f"debug --no-debugger -- {sys.executable} broadcast/node.py"
        self.fail_a_test("echo")
        for flags, name in ("--record lost.orr", "lost.orr"), ("", "try-broadcast"):
            self.fail_a_test("broadcast", flags)
            self.assertIn("match the recording", orrery(debug).stdout)
            for command in "log", "why", "incidents":
                self.assertIn(name, orrery(command).stderr)
        self.fail_a_test("broadcast", "--no-record")
        self.assertEqual([orrery(command).returncode for command in (debug, "log")], [2, 2])

    def test_a_bare_log_means_the_test_unless_a_run_was_started_later(self):
        lab = "run heartbeat --sim --no-open --port 0"
        for _ in range(2):
            self.start(lab)
        self.fail_a_test("echo")
        self.assertIn("not written yet", orrery("log").stdout)
        self.start("sandbox heartbeat --sim --headless --for 300s", "In another terminal")
        self.assertEqual(orrery("log").returncode, 2)

    def test_a_sandbox_that_fails_at_once_still_serves_its_page(self):
        orrery("new broadcast --language python")
        sandbox = self.start(f"sandbox broadcast --no-open --port 0 -- {sys.executable} broadcast/node.py")
        self.assertTrue(any("To see what happened" in printed for printed in sandbox.stdout))
        with urllib.request.build_opener(urllib.request.ProxyHandler({})).open(sandbox.found) as page:
            self.assertEqual(page.status, 200)


class Damage(OnNewMachine):
    def test_a_flipped_bit_is_reported_wherever_it_is(self):
        orrery(RECORD_A_BUG)
        whole = Path("bug.orr").read_bytes()
        for at in range(100, len(whole), len(whole) // 12):
            Path("bad.orr").write_bytes(whole[:at] + bytes([whole[at] ^ 1]) + whole[at + 1:])
            for command in "check", "why", "incidents", "share", "export --to perfetto -o out", "fork --at 1ms --headless --for 1ms --no-record":
                self.assertIn("damaged", orrery(f"{command} bad.orr").stderr, (at, command))


if __name__ == "__main__":
    unittest.main()
