"""Tests the launcher for native programs. The class Launcher needs only the C compiler."""

import fcntl
import hashlib
import json
import os
import platform
import re
import resource
import shutil
import subprocess
import tempfile
import unittest
from pathlib import Path

HERE = Path(__file__).resolve().parent
BIN = Path(os.environ["ORRERY_BIN"])
SEED = os.environ.get("ORRERY_SEED", "1")
SHORT = f"unique-ids --nodes 1 --faults none --rate 10 --for 1s --seed {SEED} --jobs 1 --headless --verbose"

SEQUENCES = int(os.environ.get("ORRERY_SEQUENCES", "300"))
# The output of pinned.c can change only together with the version of the scheduling rules.
PINNED = "f39743b28918d709"

# This program speaks the step protocol without looking at the environment, and only after a delay.
SPEAKER = r"""#include <poll.h>
#include <stdio.h>
int main(void) {
    poll(NULL, 0, 50);
    puts("{\"step\":1}");
    fflush(stdout);
    getchar();
    puts("{\"unsupported\":\"it has received a step\"}");
}
"""


@unittest.skipUnless(platform.machine() == "x86_64", "the launcher needs x86-64")
class Case(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        print("seed", SEED, flush=True)
        scratch = tempfile.TemporaryDirectory()
        cls.addClassCleanup(scratch.cleanup)
        cls.addClassCleanup(os.chdir, HERE)
        os.chdir(scratch.name)
        os.environ.update(TERM_SETTING="given", XDG_STATE_HOME=scratch.name)
        cls.build("cc", "-g", "-D_GNU_SOURCE", "-pthread", HERE / "ordinary.c", "-o", "ordinary")

    @staticmethod
    def build(*command, source=None):
        subprocess.run(command, input=source, text=True, check=True)

    def orrery(self, words, code, pattern=".", keys="", prefix=(BIN / "orrery",), **options):
        done = subprocess.run([*prefix, *words.split()], input=keys, stdout=subprocess.PIPE, stderr=subprocess.STDOUT,
                              text=True, timeout=280, check=False, **options)
        self.assertEqual(done.returncode, code, done.stdout)
        self.assertRegex(" ".join(done.stdout.split()), pattern)
        return done.stdout

    def debug_command(self, report):
        return re.findall(r"orrery (debug \S+ e\d+ -- .*)", report)[-1]

    def simulate(self, command, code, pattern=".", flags="--no-shrink --no-record", **options):
        """The first seed runs twice, so every passing test also shows that the run is repeatable."""
        return self.orrery(f"try {SHORT} --seeds 2 {flags} -- {command}", code, pattern, **options)

    def run_on_linux(self, command):
        """The program must answer the same requests without the launcher."""
        with subprocess.Popen(command.split(), stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as node:
            for number, kind in enumerate(("init", "generate", "generate")):
                body = {"type": kind, "msg_id": number, "node_id": "n1", "node_ids": ["n1"]}
                print(json.dumps({"src": "c1", "dest": "n1", "body": body}, separators=(",", ":")), file=node.stdin, flush=True)
                self.assertIn(f"{kind}_ok", node.stdout.readline())
            node.kill()

    def passes_both_ways(self, command, **options):
        self.run_on_linux(command)
        self.simulate(command, 0, **options)

    @staticmethod
    def run_under_launcher(command, **first):
        """Returns the program's output. Each step comes at the time that the launcher has asked for."""
        lines, step = [], {"now": 0, "wall": 10**15, **first}
        with subprocess.Popen([BIN / "orrery-native", *command], stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True, env={"ORRERY_STEP": "1"}) as node:
            for line in node.stdout:
                if not line.startswith(('{"step"', '{"done"')):
                    lines.append(line)
                    continue
                if line.startswith('{"done"'):
                    now = json.loads(line)["wake"]
                    step = {"now": now, "wall": 10**15 + now}
                print(json.dumps(step, separators=(",", ":")), file=node.stdin, flush=True)
        return lines


class Launcher(Case):
    def test_features(self):
        for mode in ("threads", "futexes", "timers", "epoll", "signals", "machine", "signal-timers", "transfers", "other-thread", "clock-digits"):
            with self.subTest(mode):
                self.passes_both_ways(f"./ordinary {mode}")
        self.passes_both_ways("./ordinary spin", flags="--rate 2 --no-record")
        self.passes_both_ways("./ordinary wall-clock", flags="--faults clock --fault-interval 1s --for 20s --no-record")

    def test_random_sequences_of_calls_have_the_same_results_as_on_linux(self):
        self.build("cc", "-D_GNU_SOURCE", HERE / "sequences.c", "-o", "sequences")
        command = ["./sequences", str(int(SEED) * SEQUENCES), str(SEQUENCES)]
        expected = subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines(keepends=True)
        found = self.run_under_launcher(command, seed=int(SEED))
        for on_linux, simulated in zip(expected, found):
            self.assertEqual(on_linux.split(), simulated.split(), on_linux)
        self.assertEqual((len(expected), len(found)), (SEQUENCES, SEQUENCES))

    def test_the_scheduling_rules_keep_their_runs(self):
        self.build("cc", "-nostdlib", "-static", "-fno-stack-protector", HERE / "pinned.c", "-o", "pinned")
        lines = [line for seed in range(1, 6) for line in self.run_under_launcher(["./pinned"], seed=seed)]
        self.assertEqual(hashlib.sha256("".join(lines).encode()).hexdigest()[:16], PINNED)

    def test_wrappers(self):
        Path("gradle-style").write_text('#!/bin/sh\nhome=$(cd "$(dirname "$0")" && pwd)\nexport TERM_SETTING=$(echo given)\nexec "$home/ordinary" "$@"\n', encoding="utf-8")
        Path("in-folder").write_text('#!/usr/bin/env bash\ncd "$(dirname "$0")" && exec ./gradle-style machine\n', encoding="utf-8")
        Path("with-files").write_text(f"#!/bin/sh\nmkdir data\nexec {Path.cwd()}/ordinary threads\n", encoding="utf-8")
        for name in ("gradle-style", "in-folder", "with-files"):
            os.chmod(name, 0o755)
        for command in ("env TERM_SETTING=given ./ordinary machine", "./gradle-style machine", "sh gradle-style machine", "./in-folder"):
            with self.subTest(command):
                self.simulate(command, 0, env={**os.environ, "TERM_SETTING": "wrong"})
        self.simulate("env -u TERM_SETTING ./ordinary machine", 1, "SIGSEGV")
        self.simulate("./with-files", 2, "--real")

    def test_a_pool_without_an_idle_worker_is_reported(self):
        self.simulate("./ordinary starved", 1, "every worker thread of n1 was blocked.*8 processors", flags="--for 3s --no-shrink")

    def test_executables_of_every_kind(self):
        for option in ("-static", "-static-pie", "-no-pie"):
            with self.subTest(option):
                self.build("cc", option, "-D_GNU_SOURCE", "-pthread", HERE / "ordinary.c", "-o", "other")
                self.passes_both_ways("./other threads")

    def test_the_seed_chooses_the_order_of_threads(self):
        self.orrery(f"try {SHORT} --rate 50 --sim --record run.orr -- ./ordinary threads", 0)
        self.assertGreater(len(set(re.findall(r"-([1-5]{5})\b", self.orrery("replay run.orr --all --json", 0)))), 5)

    def test_a_restart_clears_the_memory_and_draws_new_random_numbers(self):
        flags = "--faults kill --for 8s --set timeout_ms=200"
        self.simulate("./ordinary threads", 0, flags=f"{flags} --no-record")
        report = self.simulate("./ordinary forgetful", 1, "n1-0-0-0", flags=f"{flags} --record run.orr")
        self.orrery(self.debug_command(report).replace(" -- ", " --no-debugger -- "), 0, "match the recording")
        self.orrery("fork run.orr --at 1s --headless --for 1s -- ./ordinary forgetful", 0, "identical")

    def test_a_run_repeats_under_load_for_another_user_with_another_stack_limit(self):
        steps = [{"now": 0, "wall": 0, "seed": int(SEED)}] + [{"now": ms * 1000, "wall": ms * 1000} for ms in range(1, 40)]
        steps[0].update(src="c1", dest="n1", body={"type": "generate", "msg_id": 1})
        Path("steps").write_text("".join(json.dumps(step, separators=(",", ":")) + "\n" for step in steps))
        launcher = shutil.copy(BIN / "orrery-native", ".")  # The build folder may be private.
        for path in (".", launcher, "ordinary"):
            os.chmod(path, 0o755)
        limit = resource.getrlimit(resource.RLIMIT_STACK)[1]
        other = {"preexec_fn": lambda: resource.setrlimit(resource.RLIMIT_STACK, (limit, limit))}
        other.update({"user": 65534} if os.getuid() == 0 else {})
        for mode in ("spin", "threads"):
            runs = []
            for options in [{}, other] * 3:
                with open("steps", encoding="utf-8") as source:
                    runs.append(subprocess.Popen([launcher, "./ordinary", mode], stdin=source, stdout=subprocess.PIPE,
                                                 env={"ORRERY_STEP": "1"}, text=True, **options))
            outputs = {run.communicate(timeout=200)[0] for run in runs}
            self.assertEqual(len(outputs), 1, outputs)
            self.assertIn("generate_ok", outputs.pop())

    def test_a_recording_of_older_rules_opens_but_is_not_repeated(self):
        shutil.copy(HERE.parent / "recordings/try-native-rules-1.orr", "old.orr")
        self.orrery("check old.orr", 0, "passed")
        for command in "debug old.orr e40 --no-debugger", "fork old.orr --at 100ms --headless":
            self.orrery(f"{command} -- ./ordinary threads", 2, "version 1 of the scheduling rules")

    def test_refusals(self):
        for mode, reason in (("socket", "opens a socket"), ("process", "starts another process"),
                             ("early-process", "starts another process"), ("inotify", r"system call inotify_init1\(\)"),
                             ("profiler", "waiting for an event from a timer"), ("unknown", "unknown system call 9999"),
                             ("lock", "waits for a lock")):
            with self.subTest(mode), open("held", "w", encoding="utf-8") as held:
                fcntl.flock(held, fcntl.LOCK_EX)
                self.simulate(f"./ordinary {mode}", 2, f"{reason}.*--real", env={**os.environ, "LOCKED_FILE": os.path.abspath("held")})

    def test_rare_calls_and_options_work_as_on_linux(self):
        self.build("cc", "-D_GNU_SOURCE", "-pthread", HERE / "rare_calls.c", "-o", "rare")
        self.assertEqual(subprocess.check_output(["./rare"]), b"finished\n")
        self.assertEqual(self.run_under_launcher(["./rare"], seed=int(SEED)), ["finished\n"])

    def test_a_failure_quotes_the_warning_about_an_option_without_effect(self):
        self.simulate("./ordinary limit", 1, r"setrlimit\(\) has no effect", flags="--no-shrink --record run.orr")

    def test_each_node_and_run_has_its_own_temporary_folder(self):
        self.simulate("./ordinary temporary", 0, flags="--nodes 2 --no-record")

    def test_the_printed_command_names_its_edition(self):
        result = json.loads(self.simulate("./ordinary abort", 1, flags="--edition 8 --no-shrink --json"))
        replay = result["replay"].split(" ", 1)[1]
        self.assertIn(" --edition 8 ", replay)
        self.orrery(replay, 1)
        self.orrery(f"try {SHORT.removesuffix('--verbose')} --sim -- ./ordinary abort", 1, r"--edition \d+ ")
        self.simulate("./ordinary threads", 2, "--edition must be 'latest' or", flags="--edition 99")

    def test_a_wrapper_keeps_the_programs_name(self):
        os.symlink("ordinary", "link")
        Path("renames").write_text(f"#!/bin/bash\nexec -a link {Path.cwd()}/ordinary threads\n", encoding="utf-8")
        for command in ("env A=1 ./link threads", "nice ./link threads", "bash renames"):
            with self.subTest(command):
                self.simulate(command, 0, env={**os.environ, "EXPECTED_NAME": "link"})

    def test_env_works_in_any_folder_and_without_ptrace(self):
        self.build("cc", HERE / "restricted.c", "-o", "no-ptrace")
        os.mkdir("week=3")
        shutil.copy("ordinary", "week=3")
        options = {"prefix": (Path.cwd() / "no-ptrace", BIN / "orrery"), "cwd": "week=3", "env": {**os.environ, "TERM_SETTING": "wrong"}}
        for flags in "--seeds 1", "--for 200ms":
            self.orrery(f"try {SHORT} {flags} --no-record -- env TERM_SETTING=given ./ordinary machine", 0, **options)
        self.orrery("doctor", 0, r"absent Scripts and Cargo runners.*ptrace\(\)", **options)

    def test_a_machine_without_seccomp(self):
        self.build("cc", "-DFORBIDDEN=SYS_seccomp", HERE / "restricted.c", "-o", "restricted")
        self.simulate("./ordinary threads", 2, "need seccomp.*--real", prefix=("./restricted", BIN / "orrery"))

    @unittest.skipUnless("rdrand" in Path("/proc/cpuinfo").read_text(encoding="utf-8"), "the processor has no RDRAND")
    def test_a_hardware_random_source_is_named(self):
        self.simulate("./ordinary rdrand", 3, "not deterministic.*hardware random source")

    def test_a_program_that_speaks_the_step_protocol_keeps_its_route(self):
        self.build("cc", "-x", "c", "-", "-o", "speaker", source=SPEAKER)
        Path("wrapper").write_text(f"#!/bin/sh\n{Path.cwd()}/speaker\n", encoding="utf-8")
        os.chmod("wrapper", 0o755)
        for command in ("./speaker", "./wrapper", "sh ./wrapper", "env ./speaker"):
            with self.subTest(command):
                self.simulate(command, 2, "it has received a step")

    def test_a_deadlock_names_what_each_thread_waits_for(self):
        self.simulate("./ordinary deadlock", 1, "every thread is waiting.*main thread waits for a mutex that thread 2 holds.*"
                      "thread 2 waits for a mutex that the main thread holds")

    def test_unread_input_is_reported(self):
        self.simulate("./ordinary unread", 1, "n1 had left its input unread", flags="--for 3s --no-shrink")


class Languages(Case):
    def test_gdb_finds_the_line_of_a_failure(self):
        for mode, code, pattern in (("abort", 1, r"SIGABRT.*ordinary.c:\d+ in misbehave abort\(\); /\* the planted abort"),
                                    ("segfault", 1, "SIGSEGV.*the planted fault"), ("endless", 3, "never finished.*in misbehave"),
                                    ("deadlock", 1, "the main thread's deadlock.*the second thread's deadlock")):
            with self.subTest(mode):
                self.simulate(f"./ordinary {mode}", code, pattern, flags="--no-shrink --record run.orr")

    def test_rust(self):
        self.build("rustc", "-g", "--edition=2021", HERE / "ordinary.rs", "-o", "rust")
        self.passes_both_ways("./rust correct", flags="--faults kill --for 6s --no-record")
        report = self.simulate("./rust panic", 1, r"panicked at.*ordinary.rs:20", flags="--for 2s --availability total --record run.orr")
        self.assertIn("the planted panic", report)
        self.orrery(self.debug_command(report), 0, r"match the recording.*ordinary.rs:\d+.*has crashed.*the planted panic",
                    keys="continue\nquit\n")
        self.assertNotIn("is optimized", self.orrery(self.debug_command(report).replace(" -- ", " --trace -- "), 0, 'mode = "panic"'))

    def test_cpp(self):
        self.build("c++", "-g", "-pthread", HERE / "ordinary.cpp", "-o", "cpp")
        self.passes_both_ways("./cpp correct", flags="--faults kill --for 6s --no-record")
        report = self.simulate("./cpp throw", 1, r"the planted exception.*ordinary.cpp:25 in generate", flags="--record run.orr")
        command = self.debug_command(report)
        self.orrery(command, 0, r'ordinary.cpp:\d+.*has crashed.*\$1 = .*"throw"', keys="continue\nprint mode._M_dataplus._M_p\nquit\n")
        self.orrery(command.replace(" -- ", " --trace -- "), 0, "ordinary.cpp:25 throw std::runtime_error")

    def test_java(self):
        self.build("javac", "-d", ".", HERE / "Ordinary.java")
        self.build("jar", "--create", "--file", "node.jar", "--main-class", "Ordinary", "Ordinary.class")
        self.passes_both_ways("java -jar node.jar")

    def test_ruby(self):
        shutil.copy(HERE / "ordinary.rb", ".")
        self.passes_both_ways("ruby ordinary.rb")
        self.simulate("./ordinary.rb", 0)

    def test_thread_sanitizer_is_refused(self):
        self.build("cc", "-fsanitize=thread", "-D_GNU_SOURCE", HERE / "ordinary.c", "-o", "races")
        self.simulate("./races threads", 2, "ThreadSanitizer.*--real")

    def test_a_trace_of_optimized_code_shows_no_values(self):
        self.build("rustc", "-g", "-Copt-level=1", "--edition=2021", HERE / "ordinary.rs", "-o", "optimized")
        self.orrery(f"try {SHORT} --sim --record run.orr -- ./optimized correct", 0)
        event = re.search(r"e\d+(?= .*n1.*generate)", self.orrery("replay run.orr --all", 0))[0]
        self.assertNotIn(" => ", self.orrery(f"debug run.orr {event} --trace -- ./optimized correct", 0, r"ordinary.rs:\d+.*is optimized"))


if __name__ == "__main__":
    unittest.main()
