"""shortcuts.py ORRERY [CLASS]: tests that silent nodes, shared files and unsynced files do not pass."""

import json
import os
import subprocess
import sys
import tempfile
import unittest
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

ORRERY = os.path.abspath(sys.argv.pop(1))
HERE = Path(__file__).resolve().parent
PYTHON = [sys.executable, str(HERE / "counter.py")]
SIMULATED, REAL = "--seeds 1 --jobs 1 --no-shrink --verbose", "--real --headless"
CALM = "try unique-ids --seed 1 --nodes 2 --faults none --for 500ms --rate 40"
POWER = "try unique-ids --seed 1 --nodes 1 --faults power --fault-interval 500ms --for 3s --rate 30 --set timeout_ms=200"
# Every node but the first treats one type of request as the second argument says.
UNHELPFUL = """
import json, sys
for line in sys.stdin:
    message = json.loads(line)
    body, node = message["body"], message["dest"]
    first = body["node_ids"][0] if body["type"] == "init" else first
    fields = {"generate": {"id": [node, message["src"], body["msg_id"]]}, "read": {"value": 0}}.get(body["type"], {})
    if body["type"] in ("read", "write", "cas") and "key" in body:
        store = globals().setdefault("store", {})
        value = store.get(body["key"])
        code = 20 if value is None and body["type"] != "write" else 22 if body.get("from", value) != value else None
        fields = {"type": "error", "code": code} if code else {"value": value} if body["type"] == "read" else {}
        store[body["key"]] = value if code else body.get("value", body.get("to", value))
    if node != first and body["type"] in sys.argv[1].split(","):
        if sys.argv[2] == "silence":
            continue
        fields = {"type": "error", "code": int(sys.argv[2])}
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"], **fields}
    print(json.dumps({"src": node, "dest": message["src"], "body": reply}), flush=True)
"""


def count_stored_bytes():
    return int(Path("/proc/self/io").read_text().split("write_bytes:")[1].split()[0])


class Case(unittest.TestCase):
    def setUp(self):
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory())).resolve()
        self.prefix = []
        self.shared = str(self.folder / "shared")
        (self.folder / "tmp").mkdir()
        self.environment = os.environ | {"XDG_STATE_HOME": str(self.folder), "XDG_RUNTIME_DIR": str(self.folder),
                                         "TMPDIR": str(self.folder / "tmp"), "PYTHONDONTWRITEBYTECODE": ""}

    def expect(self, code, pattern, line, *program):
        done = subprocess.run([*self.prefix, ORRERY, *line.split(), "--", *program], cwd=self.folder, env=self.environment, text=True, timeout=280,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False)
        self.assertEqual(done.returncode, code, f"{line} {program[-2:]}\n{done.stdout}")
        self.assertRegex(" ".join(done.stdout.split()), pattern or ".")
        return done.stdout

    def forbid(self, call):
        self.prefix = [self.folder / "restricted"]
        subprocess.run(["cc", f"-DFORBIDDEN=SYS_{call}", HERE / "restricted.c", "-o", *self.prefix], check=True)

    def make_snap(self):
        """Returns a command that starts Python through the helper that every snap uses."""
        for name, command in ("snap-confine", '"$@"'), ("python", f'{self.folder}/snap-confine {sys.executable} "$@"'):
            (self.folder / name).write_text(f"#!/bin/sh\nexec {command}\n")
            (self.folder / name).chmod(0o700)
        return ["./python", *PYTHON[1:]]

    def check_power(self, *program):
        self.expect(1, "undid any unsynced changes", f"{POWER} {SIMULATED}", *program, "never")
        self.expect(0, "", f"{POWER} {SIMULATED}", *program, "fsync")

    def check_sharing(self, *program):
        self.expect(1, f"read the shared file {self.shared}, which another", f"{CALM} {SIMULATED}", *program, "fsync", self.shared)


class Simulated(Case):
    def test_every_node_must_answer(self):
        for workload, types, answer, code, pattern in (
                ("unique-ids", "generate", "silence", 1, "no generate request to n2 succeeded"),
                ("unique-ids", "generate", "11", 1, "no generate request to n2 succeeded"),
                ("lin-kv", "read,write,cas", "silence", 1, "request to n2 succeeded"),
                ("lin-kv", "read,write,cas", "10", 1, "request to n2 succeeded"),
                ("lin-kv", "read,write,cas", "11", 0, "")):
            self.expect(code, pattern, f"try {workload} --nodes 2 --faults none --for 8s --rate 20 --lenient {SIMULATED}",
                        sys.executable, "-c", UNHELPFUL, types, answer)

    def test_faults_do_not_hide_a_silent_node(self):
        silent = sys.executable, "-c", UNHELPFUL, "generate", "silence"
        self.expect(3, "no generate request to n2", "try unique-ids --rate 10 --sim --seed 1 --headless", *silent)
        self.expect(1, "no generate request to n2", "try unique-ids --rate 10 --seeds 20 --jobs 1 --no-shrink", *silent)

    def test_power_undoes_what_python_did_not_sync(self):
        self.check_power(*PYTHON)
        for mode, code in {"rename": 0, "dsync": 0, "sqlite": 0, "mmap": 0, "rename-only-file": 1, "rename-only-folder": 1}.items():
            self.expect(code, "", f"{POWER} {SIMULATED}", *PYTHON, mode)
        self.expect(0, "", f"{POWER.replace('power', 'kill')} {SIMULATED}", *PYTHON, "never")
        self.expect(0, "", f"{POWER} {SIMULATED} --edition 10", *PYTHON, "never")
        self.expect(3, "had unsynced writes when the power failed", f"{POWER} {SIMULATED}", *PYTHON, "never", f"{self.shared}-NODE")
        self.assertEqual(os.listdir(self.folder / "tmp"), [])

    def test_power_undoes_every_kind_of_change(self):
        self.expect(0, "", f"{POWER.replace('500ms --for 3s --rate 30', '200ms --for 3s --rate 20')} {SIMULATED}", sys.executable, HERE / "scrambler.py")

    def test_sqlite_needs_extra_syncs(self):
        self.expect(1, "synchronous=EXTRA", f"{POWER} {SIMULATED} --rate 10", *PYTHON, "sqlite-default")

    def test_only_overwritten_data_is_copied_and_only_power_needs_the_copy(self):
        self.prefix = ["sh", "-c", 'trap "" XFSZ; ulimit -S -f 20000; exec "$@"', "sh"]
        self.expect(0, "", f"{POWER} {SIMULATED}", *PYTHON, "large")
        self.expect(0, "", f"{CALM} {SIMULATED}", *PYTHON, "large-rewrite")
        self.expect(3, "could not keep a copy", f"{POWER} {SIMULATED}", *PYTHON, "large-rewrite")

    def test_a_reused_inode_is_a_new_file(self):
        self.forbid("statx")  # The C library then reports no birth times.
        self.expect(0, "", f"{CALM} {SIMULATED}", *PYTHON, "sqlite-wal")

    def test_unwatched_files_are_inconclusive_if_they_matter(self):
        self.forbid("seccomp")
        self.expect(3, "cannot undo.*without seccomp", f"{POWER} {SIMULATED}", *PYTHON, "never")
        self.expect(0, "", f"{POWER} {SIMULATED} --nodes 2", *PYTHON, "nothing")
        self.expect(0, "", f"{CALM} {SIMULATED}", *PYTHON, "never")
        self.assertIn("absent   Checks for shared", subprocess.check_output([*self.prefix, ORRERY, "doctor"], text=True))
        before = count_stored_bytes()
        (self.folder / "probe").write_text("x")
        if count_stored_bytes() > before:  # Linux does not count writes to tmpfs.
            self.expect(3, "outside its working directory", f"{CALM} {SIMULATED}", *PYTHON, "never", self.shared)

    def test_a_snap_runs_unwatched(self):
        self.expect(3, "installed as a snap", f"{POWER} {SIMULATED}", *self.make_snap(), "never")

    def test_a_replay_loses_the_same_writes(self):
        self.expect(1, "", f"{POWER} {SIMULATED}", *PYTHON, "rename-only-file")
        self.expect(0, "match the recording", "debug --no-debugger", *PYTHON, "rename-only-file")
        self.expect(0, "count_in_file", "debug --trace", *PYTHON, "rename-only-file")

    def test_python_nodes_share_nothing(self):
        self.check_sharing(*PYTHON)
        (self.folder / "tmp/.cache").mkdir()
        for mode, path, pattern in (("never", "../counter", "read the shared file"), ("sqlite", f"{self.shared}.db", "read the shared file"),
                                    ("mmap", f"{self.shared}.map", "read the shared file"), ("names", f"{self.shared}.logs", "listed the shared"),
                                    ("lock", "../log.lock", "competed for"), ("never", "../.cache/counter.pyc", "read the shared file")):
            self.expect(1, pattern, f"{CALM} {SIMULATED}", *PYTHON, mode, path)

    def test_logs_and_libraries_may_be_shared(self):
        os.mkdir(self.shared)
        self.expect(0, "", f"{CALM} {SIMULATED}", *PYTHON, "rotate", self.shared)
        Path(self.shared, "library.py").write_text("value = 1\n")
        self.expect(0, "", f"{CALM} {SIMULATED}", *PYTHON, "logs", self.shared)
        self.assertRegex(Path(self.shared, "all.txt").read_text(), "(?s)n1 got.*n2 got")
        self.assertTrue(os.listdir(Path(self.shared, "__pycache__")))

    def test_javascript(self):
        self.check_power("node", HERE / "counter.js")
        self.check_sharing("node", HERE / "counter.js")

    def test_a_chosen_temporary_folder_is_used(self):
        for name, program in (("py", [sys.executable, "-c", "import tempfile; open(tempfile.gettempdir() + '/py', 'w')"]),
                              ("js", ["node", "-e", "fs.writeFileSync(os.tmpdir() + '/js', '')"])):
            self.expect(1, "did not answer init|exited", f"{CALM} {SIMULATED}", "env", f"TMPDIR={self.folder}/tmp", *program)
            self.assertTrue((self.folder / "tmp" / name).exists())

    def test_failures_get_recordings_of_their_own_and_old_ones_are_deleted(self):
        recordings = self.folder / "orrery/recordings"
        recordings.mkdir(0o700, parents=True)
        recordings.parent.chmod(0o700)
        for age, name in enumerate([*(f"try-echo-1.{i:08x}.orr" for i in range(120)), "try-echo-1.orr"]):
            (recordings / name).write_text("x")
            os.utime(recordings / name, (1000 - age, 1000 - age))
        line = f"try echo --nodes 1 --for 1s {SIMULATED}"
        with ThreadPoolExecutor() as pool:
            list(pool.map(lambda _: self.expect(1, "", line, *PYTHON, "never"), range(2)))
        latest = Path(json.loads(self.expect(1, "", f"{line} --json", *PYTHON, "never"))["recording"])
        kept = set(recordings.glob("*.orr"))
        self.assertEqual((len(kept), sum(file.stat().st_size > 1 for file in kept)), (101, 3))
        self.assertLessEqual({latest, recordings / "try-echo-1.orr", recordings / "try-echo-1.00000000.orr"}, kept)


class Go(Case):
    def test_a_native_program(self):
        subprocess.run(["go", "build", "-o", self.folder / "node", HERE / "counter.go"], check=True)
        self.check_power("./node")
        self.check_sharing("./node")

    def test_a_wasi_module_sees_only_its_own_files(self):
        self.check_power("go", "run", HERE / "counter.go")
        self.expect(0, "", f"{CALM} {SIMULATED}", "go", "run", HERE / "counter.go", "never", self.shared)
        self.assertFalse(os.path.exists(self.shared))


class Real(Case):
    def test_power(self):
        line = f"{POWER} {REAL}".replace("500ms --for 3s", "2s --for 8s")  # A restart takes real time.
        self.expect(1, "undid any unsynced changes", line, *PYTHON, "never")
        self.expect(0, "", line, *PYTHON, "fsync")

    def test_limits_of_the_watcher_are_inconclusive(self):
        self.expect(3, "SA_RESTART", f"{CALM} {REAL}", *PYTHON, "interrupted")
        line = f"{POWER} {REAL}".replace("500ms --for 3s", "2s --for 8s")
        self.expect(3, "installed as a snap", line, *self.make_snap(), "never")

    def test_channels(self):
        for mode, path, pattern in ("never", "../counter", "read the shared file"), ("socket", self.shared, "used a socket to reach"):
            self.expect(1, pattern, f"{CALM} {REAL}", *PYTHON, mode, path)

    def test_maelstrom_needs_every_final_read(self):
        self.expect(1, "final read on n1 did not succeed", "maelstrom test -w g-counter --node-count 2 --time-limit 1 --rate 0 "
                    f"--recovery 0 --seed 1 --bin {sys.executable}", "-c", UNHELPFUL, "read", "11")


if __name__ == "__main__":
    unittest.main()
