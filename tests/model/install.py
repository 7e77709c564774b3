"""Checks how `orrery model` fails, against a mock of the hub. It needs no network and no model."""

import http.server
import os
import resource
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
VOCABULARY_BYTES = 231508


class Hub(http.server.BaseHTTPRequestHandler):
    """The first part of the path gives the status, the promised length and the length that is sent."""

    def do_GET(self):
        status, promised, sent = map(int, self.path.split("/")[1].split("-"))
        self.send_response(status)
        self.send_header("Content-Length", str(promised))
        self.end_headers()
        try:
            self.wfile.write(b"x" * sent)
        except ConnectionError:
            pass

    def log_message(self, *_):
        pass


class Failures(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.hub = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Hub))
        threading.Thread(target=self.hub.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(self.hub.shutdown)

    def fails(self, words, code, message, reply="404-0-0", before=None, **variables):
        endpoint = f"http://127.0.0.1:{self.hub.server_port}/{reply}"
        env = {**os.environ, "XDG_CACHE_HOME": str(self.folder / "cache"), "HF_ENDPOINT": endpoint, "no_proxy": "*", **variables}
        done = subprocess.run([ORRERY, "model", *words], env=env, capture_output=True, text=True, check=False, preexec_fn=before)
        self.assertRegex(done.stderr, message)
        self.assertEqual((done.returncode, done.stdout), (code, ""))

    def test_a_bad_download_names_its_cause_and_leaves_nothing(self):
        whole = VOCABULARY_BYTES
        for reply, message in (("404-0-0", "failed .*404"), (f"200-{whole}-1000", "was interrupted"), ("200-10-10", "has 10 bytes instead"),
                               (f"200-{whole}-{whole}", "SHA-256"), (f"200-{9 * whole}-{9 * whole}", "incomplete or damaged")):
            with self.subTest(reply):
                self.fails(["install"], 1, message, reply)
                self.assertEqual(list((self.folder / "cache/orrery").iterdir()), [])

    def test_a_failed_write_names_its_cause(self):
        self.fails(["install"], 1, "File too large.*free space", "200-200000-200000",
                   lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (1000, 1000)))
        (self.folder / "file").touch()
        self.fails(["install"], 1, "cannot create .*Not a directory", XDG_CACHE_HOME=str(self.folder / "file"))

    def test_curl_is_missing(self):
        self.fails(["install"], 2, "install curl", PATH=str(self.folder))

    def test_a_bad_folder_is_refused(self):
        self.fails(["install", "--from", self.folder], 2, "cannot read .*vocab.txt")
        (self.folder / "vocab.txt").write_bytes(b"x" * VOCABULARY_BYTES)
        self.fails(["install", "--from", self.folder], 1, "vocab.txt is damaged")

    def test_fill_needs_an_intact_model(self):
        self.fails(["fill", "A _."], 2, "not installed; run 'orrery model install'")
        (self.folder / "cache/orrery").mkdir(parents=True)
        for part in "tokens", "lower", "upper":
            (self.folder / f"cache/orrery/distilbert-{part}.bin").write_text("x")
        self.fails(["fill", "A _."], 2, "damaged; run 'orrery model install'")

    def test_bad_usage(self):
        self.fails([], 2, "orrery model install")
        self.fails(["fill", "A", "_"], 2, "one text")
        self.fails(["fill", b"\xff _"], 2, "not valid UTF-8")


unittest.main()
