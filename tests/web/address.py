"""address.py ORRERY: tests where each command serves its page, and how the browser is started."""

import os
import re
import signal
import socket
import subprocess
import sys
import tempfile
import unittest
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path

ORRERY = os.path.abspath(sys.argv.pop(1))
PROXY = "https://lab.example"


def redirect(address, path, user=os.geteuid()):
    """Returns the status and the location that a user of this machine gets."""
    host, port = address.split(":")
    os.seteuid(user)
    client = socket.socket()
    os.seteuid(os.getuid())
    with closing(HTTPConnection(address)) as connection:
        client.connect((host, int(port)))
        connection.sock = client
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, response.getheader("location")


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
            with self.subTest(value), self.serving("--port 0", BROWSER=value, PATH=str(self.folder)):
                pattern = re.escape(expected).replace(r"\{\}", r"http://127\.0\.0\.1:\d+/open/\w+")
                self.assertRegex(opened.read_text(), f"^{pattern}$")

    def test_the_browser_gets_a_ticket_instead_of_the_token(self):
        opened, browser = self.folder / "opened", self.folder / "browser"
        os.mkfifo(opened)
        browser.write_text(f'#!/bin/sh\necho "$1" >"{opened}"\n')
        browser.chmod(0o700)
        with self.serving("sandbox heartbeat --sim --page --port 0", BROWSER=str(browser)) as urls:
            address, path = re.fullmatch(r"http://(.*?)(/.*)", opened.read_text().strip()).groups()
            target = next(urls).removeprefix(f"http://{address}")
            self.assertNotIn(re.search(r"token=(\w+)", target)[1], path)
            self.assertEqual(redirect(address, "/open/" + 32 * "0"), (403, None))
            if os.geteuid() == 0:
                self.assertEqual(redirect(address, path, user=65534), (403, None))
            self.assertEqual(redirect(address, path), (303, target))
            self.assertEqual(redirect(address, path), (403, None))


if __name__ == "__main__":
    unittest.main()
