"""address.py ORRERY: tests where each command serves its page, and how the browser is started."""

import os
import re
import signal
import subprocess
import sys
import tempfile
import unittest
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path

ORRERY = os.path.abspath(sys.argv.pop(1))
PROXY = "https://lab.example"


class Address(unittest.TestCase):
    def setUp(self):
        signal.alarm(300)
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.environment = {"PATH": os.environ["PATH"], "XDG_STATE_HOME": str(self.folder)}

    def run_orrery(self, line, **variables):
        return subprocess.run([ORRERY, *line.split()], cwd=self.folder, env=self.environment | variables,
                              capture_output=True, text=True)

    @contextmanager
    def serving(self, line, **variables):
        """Yields an iterator over the URLs that the command prints."""
        with subprocess.Popen([ORRERY, *line.split()], cwd=self.folder, env=self.environment | variables,
                              stdout=subprocess.PIPE, text=True) as process:
            try:
                yield (url for text in process.stdout for url in re.findall(r"https?://\S+", text))
            finally:
                process.terminate()
                process.communicate()

    def test_every_command_takes_its_address_from_flags_or_variables(self):
        self.run_orrery("new echo --language python")
        self.run_orrery("sandbox heartbeat --sim --headless --for 1s --record run.orr")
        link = self.run_orrery("share run.orr").stdout.strip()
        commands = ["{}", "run wal --sim {}", "task raft/split-vote {}", "sandbox heartbeat --sim --page {}",
                    "replay run.orr --page {}", "fork run.orr --at 500ms {}", f"open {link} {{}}",
                    "try echo {} -- python3 echo/node.py", "sandbox echo {} -- python3 echo/node.py"]
        ways = {"": {"ORRERY_HOST": "127.0.0.2", "ORRERY_URL": PROXY},
                f"--host 127.0.0.2 --url {PROXY}": {"ORRERY_HOST": "overridden", "ORRERY_URL": "overridden"}}
        for command in commands:
            for flags, variables in ways.items():
                line = command.format(f"--port 0 --no-open {flags}")
                with self.subTest(line), self.serving(line, **variables) as urls:
                    address, rest = re.fullmatch(r"http://(127\.0\.0\.2:\d+)(/#token=.*)", next(urls)).groups()
                    self.assertEqual(next(urls), PROXY + rest)
                    with closing(HTTPConnection(address)) as connection:
                        connection.request("GET", "/", headers={"Host": "lab.example", "Accept-Encoding": "identity"})
                        self.assertIn(b"<title>Orrery", connection.getresponse().read())

    def test_the_search_for_a_port_starts_at_the_variable(self):
        with self.serving("--no-open", ORRERY_FIRST_PORT="18400") as urls:
            self.assertRegex(next(urls), r":184\d\d/")

    def test_an_invalid_variable_is_named(self):
        for name in ("ORRERY_HOST", "ORRERY_URL", "ORRERY_FIRST_PORT"):
            result = self.run_orrery("--no-open", **{name: "65536"})
            self.assertEqual(result.returncode, 2)
            self.assertRegex(result.stderr, f"{name} must .* not '65536'")

    def test_the_first_browser_that_exists_is_started(self):
        opened = self.folder / "opened"
        os.mkfifo(opened)
        for name in ("browser", "my browser", "wslview", "xdg-open"):
            (self.folder / name).write_text(f'#!/bin/sh\necho "{name} $*" >"{opened}"\n')
            (self.folder / name).chmod(0o700)
        cases = {f"{self.folder}/my browser": "my browser {}", "missing::browser --tab": "browser --tab {}",
                 "browser %s --tab": "browser {} --tab", "missing": "wslview {}", "": "wslview {}"}
        for value, expected in cases.items():
            with self.subTest(value), self.serving("--port 0", BROWSER=value, PATH=str(self.folder)) as urls:
                self.assertEqual(opened.read_text().strip(), expected.format(next(urls)))


if __name__ == "__main__":
    unittest.main()
