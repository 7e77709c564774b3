"""Checks what `status`, `runs` and `end` say about violations, unchecked events and recordings."""

import fcntl
import json
import os
import signal
import subprocess
import tempfile
import time
import unittest

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
SANDBOX = "sandbox raft --sim --seed 1 --nodes 3 --pace 5 --json --for 60s"


class Ending(unittest.TestCase):
    def setUp(self):
        home = tempfile.TemporaryDirectory()
        self.addCleanup(home.cleanup)
        self.home = home.name
        os.environ["XDG_STATE_HOME"] = os.environ["XDG_RUNTIME_DIR"] = home.name

    def orrery(self, command):
        return subprocess.run([ORRERY, *command.split()], stdin=subprocess.DEVNULL, capture_output=True, text=True, check=True).stdout

    def start(self, command):
        """The process gets another working directory than the commands that talk to it."""
        process = self.enterContext(subprocess.Popen([ORRERY, *command.split()], stdin=subprocess.DEVNULL, stdout=subprocess.PIPE,
                                                     stderr=subprocess.STDOUT, text=True, cwd=self.home))
        self.addCleanup(process.kill)
        return process

    def wait_for(self, pattern, first=1):
        follower = self.start(f"timeline --follow --json --from {first} --pattern {pattern}")
        return json.loads(follower.stdout.readline())["ordinal"]

    def lose_a_write(self, flags):
        self.start(f"{SANDBOX} --bug log-not-synced {flags}").stdout.readline()
        self.wait_for("raft.Elected")
        self.orrery("ask leader SET x 1")
        self.orrery("power all")
        restarted = json.loads(self.orrery("status --json"))["newest"]
        self.orrery("restart all")
        self.wait_for("raft.Elected", restarted)

    def test_end_reports_a_violation_that_nobody_has_asked_about(self):
        for flags in "--record run.orr", "--no-record":
            with self.subTest(flags):
                self.lose_a_write(flags)
                self.assertRegex(self.orrery("end"), r"^Ended the run .*\nFailed check \(e\d+")

    def test_status_reports_a_violation(self):
        self.lose_a_write("")
        self.assertIn("Failed check", self.orrery("status"))

    def test_an_interrupted_end_names_the_unchecked_events(self):
        sandbox = self.start(f"{SANDBOX} --record run.orr")
        sandbox.stdout.readline()
        path = f"{self.home}/run.orr"
        os.remove(path)
        with open(path, "w", encoding="utf-8") as unfinished:
            fcntl.flock(unfinished, fcntl.LOCK_EX)  # `end` waits for a recording that is still being written.
            end = self.start("end")
            self.assertIn("Ended the run", end.stdout.readline())
            end.send_signal(signal.SIGTERM)
            self.assertRegex(end.stdout.read(), r"interrupted: the events from e1 to e\d+ are not checked")

    def test_a_recording_is_not_called_a_run(self):
        self.start(f"{SANDBOX} --record run.orr").stdout.readline()
        self.assertRegex(self.orrery("end"), r"^Ended the run \S+\n$")
        viewer = self.start("replay run.orr --page --no-open --port 0")
        while viewer.poll() is None and not self.orrery("runs --json"):
            time.sleep(0.01)  # polls until the recording is open
        self.assertIn("a recording of raft", self.orrery("runs"))
        self.assertNotIn("running for", self.orrery("status"))
        self.assertIn("Closed the recording", self.orrery("end"))


if __name__ == "__main__":
    unittest.main()
