"""Checks how `orrery model` downloads and fails, against a mock of the hub. It needs no network and no model.

The mock's file is not the real one, so a complete download ends with an error that gives its checksum."""

import fcntl
import hashlib
import http.server
import json
import os
import random
import resource
import shutil
import subprocess
import tempfile
import threading
import unittest
from pathlib import Path

ORRERY = [f"{os.environ['ORRERY_BIN']}/orrery"]
if container := os.environ.get("ORRERY_COURSE_CONTAINER"):
    ORRERY = ["docker", "exec", "-e", "HF_ENDPOINT", "-e", "no_proxy", container, "as-student", "orrery"]
VOCABULARY_BYTES = 231508
BODY = random.Random(1).randbytes(VOCABULARY_BYTES)
ARRIVED_WHOLE = f"checksum is {hashlib.sha256(BODY).hexdigest()}"


class Hub(http.server.BaseHTTPRequestHandler):
    def do_GET(self):
        start = int(self.headers.get("Range", "0").removeprefix("bytes=").rstrip("-"))
        self.server.starts.append(start)
        self.reply(start, **next(self.server.replies, {"status": 404}))

    def reply(self, start, status=200, body=BODY, drop_at=None, ranges=True, retry_after=1):
        start = start if ranges and status == 200 else 0
        self.send_response(206 if start else status)
        self.send_header("Content-Length", str(len(body) - start))
        if start:
            self.send_header("Content-Range", f"bytes {start}-{len(body) - 1}/{len(body)}")
        if status != 200:
            self.send_header("Retry-After", str(retry_after))
        self.end_headers()
        try:
            self.wfile.write(body[start:drop_at])
        except ConnectionError:
            pass

    def log_message(self, *_):
        pass


class Install(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.hub = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Hub))
        threading.Thread(target=self.hub.serve_forever, args=(0.01,), daemon=True).start()
        self.addCleanup(self.hub.shutdown)
        self.env = {**os.environ, "XDG_CACHE_HOME": str(self.folder / "cache"), "HF_HUB_CACHE": str(self.folder / "hub"),
                    "HF_ENDPOINT": f"http://127.0.0.1:{self.hub.server_port}", "no_proxy": "*"}

    def fails(self, words, code, message, replies=(), before=None, **variables):
        self.hub.replies, self.hub.starts = iter(replies), []
        env = {**self.env, **variables}
        done = subprocess.run([*ORRERY, "model", *words], env=env, capture_output=True, text=True, check=False, preexec_fn=before)
        self.assertRegex(done.stderr, message)
        self.assertEqual((done.returncode, done.stdout), (code, ""))

    def test_a_bad_download_names_its_cause_and_leaves_nothing(self):
        for reply, message in (({"status": 404}, "failed .*404.*another mirror"), ({"status": 503, "retry_after": 3600}, "server is busy"),
                               ({"body": BODY[:10]}, "has 10 bytes instead"), ({}, ARRIVED_WHOLE), ({"body": 9 * BODY}, "incomplete or damaged"),
                               ({"body": b"<!DOCTYPE html>"}, "sign in")):
            with self.subTest(message):
                self.fails(["install"], 1, message, [reply])
                self.assertEqual(list((self.folder / "cache/orrery").iterdir()), [])

    def test_a_download_retries_and_resumes(self):
        self.fails(["install"], 1, ARRIVED_WHOLE, [{"drop_at": 1000}, {"status": 429}, {"drop_at": 200000}, {}])
        self.assertEqual(self.hub.starts, [0, 1000, 1000, 200000])

    def test_the_next_run_resumes(self):
        self.fails(["install"], 1, "was interrupted .*check your connection", 2 * [{"drop_at": 1000}])
        self.fails(["install"], 1, ARRIVED_WHOLE, [{}])
        self.assertEqual(self.hub.starts, [1000])

    def test_a_busy_server_keeps_a_partial_download_whatever_curl_returns(self):
        curl = self.folder / "curl"
        self.fails(["install"], 1, "was interrupted", 2 * [{"drop_at": 1000}])
        for code in 22, 0:
            curl.write_text(f'#!/bin/sh\n{shutil.which("curl")} "$@"\nexit {code}\n')
            curl.chmod(0o755)
            self.fails(["install"], 1, "server is busy", [{"status": 429, "retry_after": 3600}], PATH=str(self.folder))
        self.fails(["install"], 1, ARRIVED_WHOLE, [{}])
        self.assertEqual(self.hub.starts, [1000])

    def test_a_download_starts_over_if_the_server_cannot_resume(self):
        self.fails(["install"], 1, ARRIVED_WHOLE, [{"drop_at": 1000}, {"ranges": False}, {}])

    def test_output_options_in_curlrc_do_no_harm(self):
        (self.folder / ".curlrc").write_text('-w "done"\n--include\n--verbose\n')
        self.fails(["install"], 1, ARRIVED_WHOLE, [{}], CURL_HOME=str(self.folder))

    def test_a_second_installation_reports_the_progress_of_the_first(self):
        (cache := self.folder / "cache/orrery").mkdir(parents=True)
        (cache / "model.safetensors.partial").write_bytes(bytes(2000000))
        self.addCleanup(os.close, lock := os.open(cache, os.O_RDONLY))
        fcntl.flock(lock, fcntl.LOCK_EX)
        second = self.enterContext(subprocess.Popen([*ORRERY, "model", "install", "--json"], env=self.env, stdout=subprocess.PIPE))
        self.addCleanup(second.terminate)
        self.assertEqual(json.loads(second.stdout.readline())["received"], 2000000)

    def test_a_failed_write_names_its_cause(self):
        self.fails(["install"], 1, "cannot write .*free space", [{}],
                   lambda: resource.setrlimit(resource.RLIMIT_FSIZE, (1000, 1000)))
        (self.folder / "file").touch()
        self.fails(["install"], 1, "cannot create .*Not a directory", XDG_CACHE_HOME=str(self.folder / "file"))

    def test_curl_is_missing(self):
        self.fails(["install"], 2, "install curl", PATH=str(self.folder))

    def test_a_bad_folder_is_refused(self):
        self.fails(["install", "--from", self.folder], 2, "cannot read .*vocab.txt")
        for name, contents, message in (("vocab.txt", BODY, "vocab.txt is damaged"), ("vocab.txt", b"[PAD]\r\n", "line endings"),
                                        ("vocab.txt", b"version https://git-lfs.github.com/spec/v1", "git lfs pull"),
                                        ("distilbert-tokens.bin", BODY, "tokens.bin is incomplete")):
            (self.folder / name).write_bytes(contents)
            self.fails(["install", "--from", self.folder], 1, message)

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
