"""Tests the launcher for native programs. The class Launcher needs only the C compiler."""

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
SHORT = f"unique-ids --nodes 1 --faults none --rate 10 --for 1s --seed {SEED} --jobs 1 --headless"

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
# This program starts its arguments under a filter that makes seccomp() fail.
WITHOUT_SECCOMP = r"""#include <linux/filter.h>
#include <linux/seccomp.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <unistd.h>
int main(int argc, char **argv) {
    struct sock_filter code[] = {BPF_STMT(BPF_LD | BPF_W | BPF_ABS, 0), BPF_JUMP(BPF_JMP | BPF_JEQ, SYS_seccomp, 0, 1),
        BPF_STMT(BPF_RET, SECCOMP_RET_ERRNO | 38), BPF_STMT(BPF_RET, SECCOMP_RET_ALLOW)};
    prctl(PR_SET_NO_NEW_PRIVS, 1, 0, 0, 0);
    return prctl(PR_SET_SECCOMP, SECCOMP_MODE_FILTER, &(struct sock_fprog){4, code}) || execv(argv[1], argv + 1);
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
        os.environ.update(NODE_SETTING="given", XDG_STATE_HOME=scratch.name)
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


class Launcher(Case):
    def test_features(self):
        for mode in ("threads", "futexes", "timers", "epoll", "signals", "machine"):
            with self.subTest(mode):
                self.simulate(f"./ordinary {mode}", 0)
        self.simulate("./ordinary spin", 0, flags="--rate 4 --no-record")

    def test_executables_of_every_kind(self):
        for option in ("-static", "-static-pie", "-no-pie"):
            with self.subTest(option):
                self.build("cc", option, "-D_GNU_SOURCE", "-pthread", HERE / "ordinary.c", "-o", "other")
                self.simulate("./other threads", 0)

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

    def test_a_newer_version_of_the_scheduling_rules_is_refused(self):
        done = subprocess.run([BIN / "orrery-native", "./ordinary", "threads"], input='{"now":0,"wall":0,"seed":1,"rules":99}\n',
                              env={"ORRERY_STEP": "1"}, capture_output=True, text=True, check=False)
        self.assertRegex(done.stdout, r'"rules":1}\n{"unsupported":".*version 99')

    def test_refusals(self):
        for mode, reason in (("socket", "opens a socket"), ("process", "starts another process"),
                             ("early-process", "starts another process"), ("inotify", r"system call inotify_init1\(\)"),
                             ("unknown", "unknown system call 9999")):
            with self.subTest(mode):
                self.simulate(f"./ordinary {mode}", 2, f"{reason}.*--real")

    def test_a_machine_without_seccomp(self):
        self.build("cc", "-x", "c", "-", "-o", "restricted", source=WITHOUT_SECCOMP)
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
        self.simulate("./rust correct", 0, flags="--faults kill --for 6s --no-record")
        report = self.simulate("./rust panic", 1, r"panicked at.*ordinary.rs:20", flags="--for 2s --availability total --record run.orr")
        self.assertIn("the planted panic", report)
        self.orrery(self.debug_command(report), 0, r"match the recording.*ordinary.rs:\d+.*has crashed.*the planted panic",
                    keys="continue\nquit\n")

    def test_cpp(self):
        self.build("c++", "-g", "-pthread", HERE / "ordinary.cpp", "-o", "cpp")
        self.simulate("./cpp correct", 0, flags="--faults kill --for 6s --no-record")
        report = self.simulate("./cpp throw", 1, r"the planted exception.*ordinary.cpp:25 in generate", flags="--record run.orr")
        command = self.debug_command(report)
        self.orrery(command, 0, r'ordinary.cpp:\d+.*has crashed.*\$1 = .*"throw"', keys="continue\nprint mode._M_dataplus._M_p\nquit\n")
        self.orrery(command.replace(" -- ", " --trace -- "), 0, "ordinary.cpp:25 throw std::runtime_error")

    def test_java(self):
        self.build("javac", "-d", ".", HERE / "Ordinary.java")
        self.build("jar", "--create", "--file", "node.jar", "--main-class", "Ordinary", "Ordinary.class")
        self.simulate("java -jar node.jar", 0)


if __name__ == "__main__":
    unittest.main()
