"""Checks that no command loses a user's file, whether it succeeds, fails or is killed."""

import base64
import fcntl
import json
import os
import resource
import struct
import subprocess
import tempfile
import unittest
from pathlib import Path

from notebooks import failed_line, field, line, name_line, passed_line

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
IDS = "id-generator"
SANDBOX = "sandbox kv --sim --seed 7 --nodes 1 --for 0.1s --headless"

# Each command is followed by the name of the file that it writes.
EXPORTS = [f"export in.orr --to {to} -o" for to in ("shiviz", "perfetto", "clocks", "jepsen")]
PAGES = ["export in.orr --to html --until e50 -o", "notebook --recording in.orr --export"]
GRADES = ["grade in.notebook --page", "grade in.notebook --page /dev/null --gradescope"]
WHOLE_FILES = [*EXPORTS, *PAGES, *GRADES, "notebook --save", "figure two-phase-commit --simulated --svg"]
RECORDINGS = [f"{command} --record" for command in (
    SANDBOX, "fork in.orr --at 0.01s --for 0.01s --headless", "sim heartbeat --seed 1 --seconds 1",
    "run heartbeat --sim --seed 7 --headless", "explore twopc --bug abort-alone --jobs 1",
    "task heartbeat/mutual-suspicion --headless --solution")]


def orrery(command, *more, **options):
    options = {"stdout": subprocess.PIPE, **options}
    return subprocess.run([ORRERY, *command.split(), *more], stdin=subprocess.DEVNULL, stderr=subprocess.PIPE, check=False,
                          encoding="utf-8", errors="replace", timeout=120, **options)


def fill_the_disk():
    resource.setrlimit(resource.RLIMIT_FSIZE, (0, 0))


def folder_contents():
    return {path.name: path.read_bytes() for path in Path().iterdir() if path.is_file()}


def mode(path):
    return os.stat(path).st_mode & 0o777


def decoded(notebook):
    return b"".join(base64.b64decode(entry[9:]) for entry in Path(notebook).read_text().splitlines()).decode("latin-1")


class Folder(unittest.TestCase):
    def setUp(self):
        os.chdir(tempfile.mkdtemp())
        os.umask(0o022)
        os.environ["XDG_STATE_HOME"] = os.path.abspath("state")
        self.notebook = Path("state/orrery/notebook")
        self.notebook.parent.mkdir(mode=0o700, parents=True)
        for path in self.notebook, Path("in.notebook"):
            path.write_text(name_line("anna") + passed_line("anna", IDS, "// from the browser"))

    def succeed(self, command, *more, **options):
        done = orrery(command, *more, **options)
        self.assertEqual(done.returncode, 1 if command.startswith("explore") else 0, done.stderr)
        return done

    def assert_changes_nothing(self, command, *more, **options):
        before = folder_contents()
        done = orrery(command, *more, **options)
        self.assertIn(done.returncode, (1, 2), (command, done.stderr))
        self.assertTrue(folder_contents() == before, f"'{command}' changed a file")
        return done.stderr


class Replacing(Folder):
    def setUp(self):
        super().setUp()
        self.succeed("sim raft --seed 1 --nodes 3 --seconds 1 --record in.orr")

    def test_a_command_replaces_only_its_own_kind_and_only_on_success(self):
        Path("essay").write_text("An essay.\n")
        for i, command in enumerate(WHOLE_FILES + RECORDINGS):
            with self.subTest(command):
                self.assertIn("too large", self.assert_changes_nothing(command, "out", preexec_fn=fill_the_disk))
                self.succeed(command, "out")
                os.chmod("out", 0o640)
                self.assertIn("too large", self.assert_changes_nothing(command, "out", preexec_fn=fill_the_disk))
                old = os.stat("out").st_ino
                self.succeed(command, "out")
                self.assertNotEqual(os.stat("out").st_ino, old)
                self.assertEqual(mode("out"), 0o600 if command in GRADES else 0o640)
                self.assertIn("already exists and is not", self.assert_changes_nothing(command, "essay"))
                os.rename("out", f"out-{i}")
        for i, command in enumerate(WHOLE_FILES):
            for k, other in enumerate(WHOLE_FILES + RECORDINGS[:1]):
                if i != k and not (command in PAGES and other in PAGES):
                    self.assertEqual(orrery(command, f"out-{k}").returncode, 2, (command, other))

    def test_no_command_replaces_its_input(self):
        os.link("in.orr", "hard.orr")
        os.symlink("in.orr", "soft.orr")
        for command in *EXPORTS, *PAGES, RECORDINGS[1]:
            for name in "./in.orr", "hard.orr", "soft.orr":
                self.assert_changes_nothing(command, name)
        self.assertIn("input", orrery("notebook --save", self.notebook).stderr)
        os.mkdir("site")
        self.succeed(PAGES[0], "site/run.html")
        page = os.stat("site/run.html").st_ino
        self.succeed("gallery site site/run.html --force")
        self.assertEqual((os.stat("site/run.html").st_ino, os.path.exists("site/run-2.html")), (page, True))
        self.succeed("gallery site in.orr")
        Path("site/index.html").write_text("<!doctype html><title>My course</title>")
        self.assertIn("is not a gallery's index", orrery("gallery site in.orr --force").stderr)

    def test_a_run_that_does_not_start_keeps_the_old_recording(self):
        self.succeed(SANDBOX, "--record", "old.orr")
        for command in (f"{SANDBOX} --set nonsense=1", "sandbox kv --headless --set nonsense=1", "sandbox heartbeat --headless --client-port 1",
                        "sim heartbeat --seed 1 --set nonsense=1", "fork in.orr --at 0.01s --headless --command nonsense",
                        "run heartbeat --sim --headless --set nonsense=1"):
            self.assert_changes_nothing(command, "--record", "old.orr")
        self.assert_changes_nothing("try echo --record old.orr -- ./missing")

    def test_links_are_followed_and_streams_are_written_directly(self):
        os.mkdir("links")
        os.symlink("../target", "links/link")
        os.mkfifo("pipe")
        for command in EXPORTS[2], "notebook --save":
            for _ in "dangling", "existing":
                self.succeed(command, "links/link")
            expected = Path("target").read_text()
            os.remove("target")
            self.succeed(command, "/dev/null")
            self.assertEqual(self.succeed(command, "/dev/stdout").stdout, expected)
            with tempfile.TemporaryFile("w+") as redirected:
                self.succeed(command, "/dev/stdout", stdout=redirected)
                redirected.seek(0)
                self.assertEqual(redirected.read(), expected)
            with subprocess.Popen([ORRERY, *command.split(), "pipe"], stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL):
                self.assertEqual(Path("pipe").read_text(), expected)


class Leftovers(Folder):
    def test_the_next_command_removes_only_what_no_command_is_using(self):
        self.succeed(SANDBOX, "--record", "in.orr")
        runs = Path("state/orrery/runs")
        for name in "unlisted-1", "unlisted-2":
            (runs / name / "n1").mkdir(parents=True)
        for name in ".orrery-1.tmp", ".orrery-7.tmp":
            Path(name).write_text("partial")
        for path in ".orrery-1.tmp", runs / "unlisted-1":
            descriptor = os.open(path, os.O_RDONLY)
            self.addCleanup(os.close, descriptor)
            fcntl.flock(descriptor, fcntl.LOCK_EX)
        self.succeed(EXPORTS[0], "out")
        self.succeed("runs")
        self.assertEqual([path.name for path in Path().glob(".*")], [".orrery-1.tmp"])
        self.assertEqual(os.listdir(runs), ["unlisted-1"])

    def test_a_replaced_file_keeps_its_access_control_list(self):
        name, anyone = "system.posix_acl_access", 0xffffffff
        entries = (0x01, 6, anyone), (0x02, 6, 12345), (0x04, 0, anyone), (0x10, 6, anyone), (0x20, 0, anyone)
        access_list = struct.pack("<I", 2) + b"".join(struct.pack("<HHI", *entry) for entry in entries)
        Path("out").touch()
        try:
            os.setxattr("out", name, access_list)
        except OSError:
            self.skipTest("this file system has no access control lists")
        self.succeed("notebook --save out")
        self.assertEqual(os.getxattr("out", name), access_list)

    def test_a_mounted_file_is_overwritten(self):
        unshare = ["unshare", "--map-root-user", "--mount", "sh", "-c"]
        for name in "run.orr", "history", "mounted.orr", "mounted":
            Path(name).touch()
        mount = "mount --bind run.orr mounted.orr && mount --bind history mounted"
        if subprocess.run([*unshare, mount], stderr=subprocess.DEVNULL, check=False).returncode:
            self.skipTest("this system forbids user namespaces")
        script = f'{mount} && "$0" {SANDBOX} --record mounted.orr && "$0" export mounted.orr --to shiviz -o mounted'
        subprocess.run([*unshare, script, ORRERY], stdin=subprocess.DEVNULL, capture_output=True, check=True)
        self.assertIn("you: end", Path("history").read_text())
        self.assertEqual(self.succeed("export run.orr --to shiviz -o -").stdout, Path("history").read_text())


class Recordings(Folder):
    def test_a_kill_loses_no_acknowledged_command(self):
        self.succeed(SANDBOX, "--record", "run.orr")
        for flags in [], ["--sim"]:
            command = [ORRERY, *"sandbox heartbeat --headless --json --for 60s --record run.orr".split(), *flags]
            with subprocess.Popen(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE) as observer:
                try:
                    self.succeed("heal --run", json.loads(observer.stdout.readline())["run"])
                finally:
                    observer.kill()
            self.assertIn("you: heal", orrery("export run.orr --to shiviz -o -").stdout)

    def test_an_empty_file_is_not_being_written(self):
        orrery(SANDBOX, preexec_fn=fill_the_disk)
        self.assertEqual(os.listdir("state/orrery/recordings"), [])
        Path("state/orrery/recordings/empty.orr").touch()
        self.assertNotIn("being written", self.succeed("recordings").stdout)


class Students(Folder):
    def test_a_hand_in_has_one_students_work_under_all_their_names(self):
        shared = "".join(name_line(name, wall_ns=2 * i + 1) + passed_line(name, IDS, f"// by {name}", wall_ns=2 * i + 2)
                         for i, name in enumerate(("anna", "bne", "ben")))
        self.notebook.write_text(shared)
        self.assertIn("leaves out the work of anna, bne", self.succeed("notebook --save new").stderr)
        self.assertNotRegex(decoded("new"), "anna|bne")
        Path("old").write_text(shared + passed_line("ben", "paxos", "// from home", wall_ns=9))
        self.assertIn("had the work of anna,", self.succeed("notebook --formerly bne --save old").stderr)
        self.assertRegex(decoded("old"), "(?s)by bne.*by ben.*from home")
        self.assertNotIn("anna", decoded("old"))
        self.assertIn("by anna", decoded("old-earlier-1"))

    def test_the_listing_has_one_line_for_each_item(self):
        def solved(item):
            return line(field(1, item) + field(2, item) + field(12, field(6, 1)))

        self.notebook.write_text(name_line("a") + "".join([failed_line("a", IDS, "first"), failed_line("a", "paxos", "first"), solved("puzzle:a/b"),
                                                           passed_line("a", IDS), failed_line("a", IDS, "last"), solved("puzzle:a/b"),
                                                           failed_line("a", "paxos", "last"), passed_line("b", "paxos")]))
        self.assertEqual([text.strip() for text in self.succeed("notebook").stdout.splitlines()],
                         ["solved puzzle:a/b:", f"{IDS} ():", "paxos (): failed in the scenario last"])

    def test_grades_are_private_in_every_format(self):
        Path("book.csv").write_text("Name\nanna\n")
        for flags in "", "--csv", "--gradebook book.csv", "--gradescope results.json":
            with open("table", "w", encoding="utf-8") as table:
                os.chmod("table", 0o644)
                self.succeed(f"grade in.notebook {flags}", stdout=table)
            self.assertEqual([mode("table"), mode("grades.html")], [0o600] * 2, flags)
        self.assertEqual(mode("results.json"), 0o600)

    def test_extracting_programs_keeps_what_the_teacher_collected(self):
        for i, name in enumerate((f"{IDS}.js", f"{IDS}.py", "node.py", "orrery.js")):
            for was_extracted in False, True:
                programs = Path(f"programs-{i}-{was_extracted}")
                if was_extracted:
                    self.succeed("grade in.notebook --programs", programs)
                collected = programs / "in" / name
                collected.parent.mkdir(parents=True, exist_ok=True)
                collected.write_text("collected")
                warnings = self.succeed("grade in.notebook --programs", programs).stderr
                self.assertEqual((collected.read_text(), "was kept" in warnings), ("collected", name != "orrery.js"))


if __name__ == "__main__":
    unittest.main()
