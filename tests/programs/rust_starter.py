"""Tests the Rust starter and `cargo run`, from `orrery new` to a grade and the debugger."""

import csv
import json
import os
import re
import shlex
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path
from unittest import mock

HERE = Path(__file__).resolve().parent
ORRERY = Path(os.environ["ORRERY_BIN"]) / "orrery"
# Debian's copies of the crates need no network, and they suit the distribution's own compiler.
CARGO_CONFIG = """[source.crates-io]
replace-with = "debian"
[source.debian]
directory = "/usr/share/cargo/registry"
"""


class RustStarter(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = Path(cls.enterClassContext(tempfile.TemporaryDirectory(suffix=" with a space")))
        (cls.folder / ".cargo").mkdir()
        (cls.folder / ".cargo/config.toml").write_text(CARGO_CONFIG)
        cls.environment = {
            **os.environ,
            **dict.fromkeys(("XDG_STATE_HOME", "XDG_RUNTIME_DIR"), str(cls.folder)),
            # All projects share one unoptimized build of the crates.
            "CARGO_TARGET_DIR": str(cls.folder / "target"),
            "CARGO_PROFILE_RELEASE_OPT_LEVEL": "0",
        }

    def run_command(self, code, words, typed=""):
        done = subprocess.run(words, cwd=self.folder, env=self.environment, input=typed, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, code, f"{words}\n{done.stdout}{done.stderr}")
        return done

    def orrery(self, code, line, typed=""):
        return self.run_command(code, [ORRERY, *shlex.split(line)], typed)

    def project(self, name, solution=None):
        """Creates a project in the folder `node`, and returns the command that `orrery new` suggests."""
        shutil.rmtree(self.folder / "node", ignore_errors=True)
        printed = self.orrery(0, f"new {name} --language rust node").stdout
        if solution:
            shutil.copyfile(HERE / "rust" / solution, self.folder / "node/src/main.rs")
        return re.search(r" -- (cargo run .*)", printed)[1]

    def lint(self):
        self.run_command(0, ["rustfmt", "--edition", "2021", "--check", "node/src/main.rs"])
        self.run_command(0, ["cargo", "clippy", "--release", "--manifest-path", "node/Cargo.toml", "--", "-D", "warnings"])

    def test_starters_are_clean_and_say_what_is_missing(self):
        # These use each part of the template: several handlers, a handler for init, and the lines for Raft.
        for name in ("write-ahead-log", "raft-replication", "kafka"):
            command = self.project(name)
            self.lint()
        done = self.orrery(1, f"try kafka --seeds 2 --for 2s --no-shrink --no-record -- {command}")
        self.assertIn("handler in main.rs is not written yet", " ".join(done.stdout.split()))
        self.assertEqual(done.stderr.count("Building the Rust program"), 1)

    def test_a_build_error_is_not_a_failed_test(self):
        command = self.project("echo")
        (self.folder / "node/src/main.rs").write_text("fn main() { missing() }\n")
        self.assertRegex(self.orrery(2, f"try echo --seeds 1 -- {command}").stderr, r"(?s)main\.rs:1:13.*could not build")

    def test_the_program_gets_cargos_variables_and_its_runner(self):
        command = self.project("echo")
        (self.folder / "node/src/main.rs").write_text('fn main() { panic!("{:?}", ["CARGO_PKG_NAME", "RUNNER"].map(std::env::var)) }\n')
        host = re.search(r"host: (\S+)", self.run_command(0, ["cargo", "-vV"]).stdout)[1]
        variables = {f"CARGO_TARGET_{host.upper().replace('-', '_')}_RUNNER": "env RUNNER=used", "CARGO_TERM_VERBOSE": "true"}
        self.enterContext(mock.patch.dict(self.environment, variables))
        for flags in "--seeds 1", "--headless":
            done = self.orrery(1, f"try echo --nodes 1 --for 1s {flags} --verbose --no-record -- {command}")
            self.assertIn('[Ok("node"), Ok("used")]', done.stdout + done.stderr)
        prefixed = command.replace("cargo run", "env RUNNER=given cargo run")
        for name in variables:
            del self.environment[name]
        done = self.orrery(1, f"try echo --nodes 1 --for 1s --seeds 1 --no-shrink --verbose --no-record -- {prefixed}")
        self.assertIn('[Ok("node"), Ok("given")]', done.stdout + done.stderr)

    def test_cargo_run_works_in_any_folder_and_without_ptrace(self):
        folder = self.folder / "-week=3 'a\""
        (folder / "src").mkdir(parents=True)
        (folder / "Cargo.toml").write_text('[package]\nname = "odd"\nversion = "0.1.0"\n')
        (folder / "src/main.rs").write_text('fn main() { std::io::stdin().lines().next();'
                                            'panic!("{:?}", (std::env::var("CARGO_PKG_NAME").is_ok(), std::env::args().nth(1))) }\n')
        self.run_command(0, ["cc", HERE / "restricted.c", "-o", "no-ptrace"])
        cargo = ["cargo", "run", "-v", f"--manifest-path={folder.name}/Cargo.toml", f"--target-dir={folder.name}/target", "--", ""]
        for flags in "--headless", "--seeds 1":
            done = self.run_command(1, ["./no-ptrace", ORRERY, *f"try echo --nodes 1 --for 1s {flags} --verbose --no-record --".split(), *cargo])
            self.assertIn('(true, Some(""))', done.stdout + done.stderr)

    def test_services_and_threads_work_in_the_simulator_and_on_real_processes(self):
        command = self.project("g-counter", "counter.rs")
        self.lint()
        self.orrery(0, f"try g-counter --nodes 3 --for 3s --seeds 3 --jobs 1 -- {command}")
        self.orrery(0, f"try g-counter --nodes 3 --for 1s --recovery 1s --faults none --headless -- {command}")

    def test_a_solution_is_graded(self):
        command = self.project("write-ahead-log", "wal.rs")
        self.lint()
        self.assertIn("passes write-ahead-log", self.orrery(0, f"try write-ahead-log --student Anna -- {command}").stdout)
        self.orrery(0, "notebook --save anna.notebook")
        (self.folder / "set.yaml").write_text("items: [{programming: write-ahead-log, points: 5}]\n")
        rows = csv.DictReader(self.orrery(0, "grade anna.notebook --problem-set set.yaml --csv").stdout.splitlines())
        self.assertEqual([(row["student"], row["total"]) for row in rows], [("Anna", "5")])

    def test_a_bug_is_shrunk_and_debugged(self):
        command = f"{self.project('write-ahead-log', 'wal.rs')} -- reply-first"
        result = json.loads(self.orrery(1, f"try write-ahead-log --scenario power --json -- {command}").stdout)["scenarios"][-1]
        self.assertLessEqual(result["statistics"]["operations"]["count"], 20)
        # The step begins in the library's thread, but neither the library nor its crates are the learner's code.
        backtrace = self.orrery(0, f"debug -- {command}", "backtrace\nquit\n").stdout
        self.assertRegex(backtrace, r"#0 +node::main \(\)\s+at src/main\.rs:\d+")


if __name__ == "__main__":
    unittest.main()
