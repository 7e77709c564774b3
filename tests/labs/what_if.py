"""Checks that "What if?" links replay as they always have, and how `orrery open` treats them."""

import hashlib
import json
import os
import re
import shutil
import subprocess
import tempfile
import unittest
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path
from urllib.parse import parse_qs, quote, urlsplit

ROOT = Path(__file__).resolve().parents[2]
ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
PINNED = ROOT / "tests/labs/what-if-links.txt"
LAST_RELEASED_EDITION = int(re.search(r"LAST_RELEASED_EDITION = (\d+)", (ROOT / "tests/sim/test_seeds.c").read_text())[1])
FIGURE = """editable:
  protocol: twopc
  lanes: [{node: 1, name: the coordinator}, {node: 2, name: the first bank}, {node: 3, name: the second bank}]
  settings: ["accounts=Amy:100 Joe:100"]
  latency_ms: 40
  span_ms: 1500
  settle_ms: 1500
  outage_ms: 300
  requests: [{label: Pay, node: 1, at_ms: 60, ask: [MULTI, DECRBY Amy 20, INCRBY Joe 20, EXEC]}]
  offers: [crash, lose]
"""


def orrery(*words, **variables):
    return subprocess.run([ORRERY, *words], capture_output=True, text=True, check=False, env={**os.environ, **variables})


def hash_of(printed):
    """Covers the time, the name and the fate of each message, and the verdict, but no label or sentence."""
    messages = re.findall(r"^ *(\d+) ms .* sends .*: ([\w ]+) \((\d+>\d+:\S+)\)$", printed, re.M)
    verdict = re.findall(r"^Verdict: (\w+)$", printed, re.M)
    assert messages and verdict, printed
    return hashlib.sha256(repr((sorted(messages), verdict)).encode()).hexdigest()[:12]


class PinnedLinks(unittest.TestCase):
    def test_every_link_gives_the_run_that_it_always_has(self):
        lines = PINNED.read_text().splitlines()
        for i, line in enumerate(lines):
            if not line or line.startswith("# "):
                continue
            link, _, pinned = line.partition(" ")
            with self.subTest(link):
                run = orrery("open", link, "--headless")
                self.assertEqual(run.stderr, "")
                if os.environ.get("REWRITE") and int(link.split("edition=")[1]) > LAST_RELEASED_EDITION:
                    lines[i] = f"{link} {hash_of(run.stdout)}"
                else:
                    self.assertEqual(hash_of(run.stdout), pinned, 'This run has changed. See "Editions" in CONTRIBUTING.md.')
        if os.environ.get("REWRITE"):
            PINNED.write_text("\n".join(lines) + "\n")

    def test_every_figure_has_links(self):
        for file in ROOT.glob("labs/*/figures/what-if*.yaml"):
            page = file.parts[-3] + ("/5" if file.stem == "what-if-5" else "")
            self.assertTrue(f"\n#/what-if/{page}?" in PINNED.read_text(), f"add links for {page} to {PINNED.name}")


class OwnLab(unittest.TestCase):
    """The lab has no guide, and gets the page only by having the figure."""

    def setUp(self):
        self.home = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.home)
        self.folder = self.home / "labs/mine"
        self.variables = {"ORRERY_LABS": str(self.home / "labs"), "XDG_STATE_HOME": str(self.home), "XDG_RUNTIME_DIR": str(self.home)}
        lab = re.search(r"^```yaml\n(.*?)^```", (ROOT / "docs/labs.md").read_text(), re.M | re.S)[1]
        self.write("lab.yaml", re.sub(r"^name: .*", "name: mine", lab, flags=re.M))
        self.write("figures/what-if.yaml", FIGURE)

    def write(self, name, text):
        (self.folder / name).parent.mkdir(parents=True, exist_ok=True)
        (self.folder / name).write_text(text)

    def run_orrery(self, *words):
        return orrery(*words, **self.variables)

    @contextmanager
    def serving(self, *words, **variables):
        """Yields the URL that the command prints."""
        with subprocess.Popen([ORRERY, "open", *words, "--port", "0"], env={**os.environ, **self.variables, **variables},
                              stdout=subprocess.PIPE, text=True) as process:
            try:
                yield next(url for line in process.stdout for url in re.findall(r'http://127[^\s"]+', line))
            finally:
                process.terminate()
                process.communicate()

    def test_a_url_and_its_fragment_print_the_run_of_their_plan(self):
        fragment = "#/what-if/mine?title=Caf%C3%A9+%26+bank&plan=crash+n1+at+500;lose+3%3E1:Vote%231&edition=11"
        expected = self.run_orrery("guide", "mine", "--figure", "what-if", "--plan", "edition 11; crash n1 at 500; lose 3>1:Vote#1").stdout
        self.assertIn("lost (3>1:Vote#1)", expected)
        for link in (fragment, fragment[1:], f"https://orrery.invalid/lab/?x=1{fragment}", f"#token=abc&{fragment[1:]}"):
            self.assertEqual(self.run_orrery("open", link, "--headless").stdout, f'The author\'s title: "Café & bank"\n{expected}')

    def test_a_bad_link_is_refused_before_a_page_is_served(self):
        cases = {"mine?plan=crash+n1+at+50": "incomplete", "mine?edition=0": "incomplete", "mine?edition=9999": "edition 9999",
                 "mine?plan=crash+n9+at+5&edition=11": "node 9", "mine?plan=%zz&edition=11": "damaged",
                 "mine?plan=crash+n1+at+5%00&edition=11": "damaged", f"mine?plan={'x' * 9000}&edition=11": "at most 6000",
                 f"mine?title={'x' * 81}&edition=11": "80 characters", "mine?note=%1B[2J&edition=11": "plain text",
                 "mine?plan=lose+%1B[2J&edition=11": "needs a name", "mine?plan=lose+%C2%9B2J&edition=11": "needs a name",
                 "mine/5": "five servers", "mine/4": "damaged", "../mine": "damaged", "yours": "no guide 'yours'", "wal": "no \"What if"}
        for link, message in cases.items():
            with self.subTest(link[:60]):
                run = self.run_orrery("open", f"#/what-if/{link}", "--no-open", "--port", "0")
                self.assertEqual((run.returncode, run.stdout), (2, ""))
                self.assertIn(message, run.stderr)
        for words in (["#/what-if/mine", "--real", "--headless"], ["#/what-if/mine", "--record", "x.orr"], ["--real"]):
            self.assertEqual(self.run_orrery("open", *words).returncode, 2)

    def test_only_the_flag_asks_for_real_processes(self):
        link = "#/what-if/mine?title=a%26real%3D1&token=abc&edition=11&real=1"
        for flags, added in (([], {}), (["--real"], {"real": ["1"]})):
            with self.serving(link, "--json", *flags) as url:
                self.assertEqual(parse_qs(url.split("&/what-if/mine?")[1]), {"title": ["a&real=1"], "edition": ["11"], **added})

    def test_the_browser_gets_all_of_a_long_link(self):
        opened, browser, note = self.home / "opened", self.home / "browser", "🪐" * 500
        os.mkfifo(opened)
        browser.write_text(f'#!/bin/sh\necho "$1" >"{opened}"\n')
        browser.chmod(0o700)
        with self.serving(f"#/what-if/mine?note={quote(note)}&edition=11", BROWSER=str(browser)):
            ticket = urlsplit(opened.read_text().strip())
            with closing(HTTPConnection(ticket.netloc)) as connection:
                connection.request("GET", ticket.path)
                target = connection.getresponse().getheader("location")
        self.assertEqual(parse_qs(target.split("?")[1]), {"note": [note], "edition": ["11"]})

    def test_a_link_uses_the_figure_of_its_edition(self):
        link = ("open", "#/what-if/mine?plan=crash+n1+at+500&edition=11", "--headless")
        before = self.run_orrery(*link).stdout
        self.write("figures/what-if.yaml", FIGURE.replace("latency_ms: 40", "latency_ms: 50"))
        self.assertNotEqual(hash_of(self.run_orrery(*link).stdout), hash_of(before))
        self.write("earlier/what-if-11.yaml", FIGURE)
        self.assertEqual(self.run_orrery(*link).stdout, before)

    def test_every_check_of_the_lab_covers_the_figure_and_its_examples(self):
        checks = (["guide", "mine", "--headless"], ["run", "mine", "--headless", "--sim"], ["labs", "check", str(self.folder)])
        for plan, code in (("crash n1 at 500", 0), ("crash n7 at 500", 1)):
            self.write("figures/what-if.yaml", FIGURE + "examples: " + json.dumps([{"title": "What if?", "plan": plan}]))
            for words in checks:
                run = self.run_orrery(*words)
                self.assertEqual((run.returncode, "the example is invalid" in run.stderr), (code, bool(code)), run.stderr)


if __name__ == "__main__":
    unittest.main()
