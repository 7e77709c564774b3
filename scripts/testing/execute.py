"""Runs one test, exactly once, and reads which of its cases passed."""

import contextlib
import dataclasses
import difflib
import json
import os
import re
import shlex
import shutil
import signal
import subprocess
import tempfile
import threading
import time
from pathlib import Path
from typing import Any

from catalog import Load, Report, Test

HANG_SECONDS = 3300  # Only ends a test that hangs. No test is expected to come near it.
MARK = "ORRERY_TEST_RUN"
MEMORY_FOLDER = "/dev/shm"
MEMORY_FOLDER_BYTES_MIN = 2**30  # A container's folder may hold only 64 MB.
# Tests in real time get a processor first, and those that compile must not miss their deadlines beside a build.
NICENESS = {Load.COMPILES: 5, Load.COMPUTES: 15, Load.LINTS: 15, Load.BUILDS: 15}


@dataclasses.dataclass
class Case:
    name: str
    status: str  # "passed", "failed" or "skipped"
    rerun: list[str]  # Arguments of `./orrery test`.
    details: str = ""


@dataclasses.dataclass
class Result:
    test: Test
    cases: list[Case]
    started: float
    seconds: float
    cpu_seconds: float
    scratch: Path  # Kept only if the test failed.
    file_seconds: dict[str, float]  # The time of each file, if the test is a run of Vitest.


def cases_from_lines(test: Test, output: str) -> list[Case]:
    statuses = {"ok": "passed", "not ok": "failed", "skip": "skipped"}
    found = list(re.finditer(r"^(ok|not ok|skip) (.*)", output, re.M))
    # A case's details are the output between its neighbors, so that later cases cannot push them out of view.
    starts = [0, *(line.end() for line in found)]
    ends = [*(line.start() for line in found[1:]), len(output)]
    return [
        Case(f"{test.name}: {line[2]}", statuses[line[1]], [test.name], output[start:end])
        for line, start, end in zip(found, starts, ends)
    ]


def cases_from_success(test: Test, output: str) -> list[Case]:
    """A cmocka program exits with 0 even if it has skipped some or all of its cases."""
    skipped = sorted(set(re.findall(r"^\[  SKIPPED \] (\w+)$", output, re.M)))
    cases = [Case(f"{test.name}: {name}", "skipped", [test.name]) for name in skipped]
    if not skipped or "[       OK ]" in output:
        cases.append(Case(test.name, "passed", [test.name]))
    return cases


def read_vitest_files(report: Path) -> dict[str, Any]:
    """Returns the results of each test file, by the name that reruns the file."""
    files = {}
    for file in json.loads(report.read_text())["testResults"] if report.exists() else []:
        path = Path(file["name"])
        files[f"browser/{path.name}" if path.parent.parent.name == "browser" else f"browser/units/{path.name}"] = file
    return files


def cases_from_vitest(files: dict[str, Any]) -> list[Case]:
    cases = []
    for name, file in files.items():
        for case in file["assertionResults"]:
            title = case["fullName"].strip()
            status = case["status"] if case["status"] in ("passed", "failed") else "skipped"
            details = "\n".join(case["failureMessages"] or [])
            cases.append(Case(f"{name}: {title}", status, [name, "--case", title], details))
        if file["status"] == "failed" and all(case["status"] != "failed" for case in file["assertionResults"]):
            cases.append(Case(name, "failed", [name], file["message"]))
    return cases


def read_process_file(pid: int, name: str) -> str:
    """Reads `environ` or `cmdline`. Both are empty while a process is inside execve, so this waits for that call."""
    deadline = time.monotonic() + 5
    while True:
        state = Path(f"/proc/{pid}/stat").read_text(errors="replace").rpartition(") ")[2][:1]
        text = Path(f"/proc/{pid}/{name}").read_text(errors="replace")
        if text or state not in ("R", "D") or time.monotonic() > deadline:
            return text
        time.sleep(0.01)


def make_scratch_folder(test: Test) -> Path:
    """A timed scene keeps its nodes' disks in memory, because other programs' writes can delay a sync beyond its margin."""
    has_room = os.access(MEMORY_FOLDER, os.W_OK) and shutil.disk_usage(MEMORY_FOLDER).free >= MEMORY_FOLDER_BYTES_MIN
    parent = MEMORY_FOLDER if test.load == Load.TIMED_SCENES and has_room else None
    scratch = Path(tempfile.mkdtemp(prefix="orrery-", dir=parent))
    scratch.chmod(0o755)  # Some tests continue as another user.
    return scratch


class Executor:
    def __init__(self, environment: dict[str, str], only_case: str | None) -> None:
        self.mark = f"{os.getpid()}:"
        self.environment = environment
        self.only_case = only_case
        self.running: set[int] = set()
        self.stopped = False

    def stop(self) -> None:
        self.stopped = True
        for group in list(self.running):
            self.signal_group(group, signal.SIGTERM)

    @staticmethod
    def signal_group(group: int, number: signal.Signals) -> None:
        with contextlib.suppress(ProcessLookupError):
            os.killpg(group, number)

    def spawn(self, test: Test, command: list[str | Path], scratch: Path) -> tuple[int, str, float]:
        """Returns the exit code, the output and the processor time."""
        private = {name: str(scratch) for name in ("TMPDIR", "XDG_STATE_HOME", "XDG_RUNTIME_DIR", "XDG_CACHE_HOME")}
        environment = {**self.environment, **test.environment, **private, MARK: self.mark + test.name}
        with open(scratch / "output", "w+", errors="replace") as output:
            process = subprocess.Popen(
                ["nice", "-n", str(NICENESS.get(test.load, 0)), *command],
                cwd=test.folder or scratch,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=output,
                process_group=0,
            )
            self.running.add(process.pid)
            watchdog = threading.Timer(HANG_SECONDS, self.signal_group, [process.pid, signal.SIGKILL])
            watchdog.start()
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
            watchdog.cancel()
            self.running.discard(process.pid)
            output.seek(0)
            return process.returncode, output.read(), usage.ru_utime + usage.ru_stime

    def run(self, test: Test) -> Result:
        scratch = make_scratch_folder(test)
        command = list(test.command)
        if test.report == Report.VITEST:
            command += ["--reporter=default", "--reporter=json", f"--outputFile.json={scratch}/vitest.json"]
            if self.only_case:
                command += ["--testNamePattern", re.sub(r"[][\\^$.*+?(){}|]", r"\\\g<0>", self.only_case)]
        started = time.monotonic()
        code, output, cpu_seconds = self.spawn(test, command, scratch)
        problem = "" if code == test.exit_code else f"exited with {code} instead of {test.exit_code}"
        if test.same_lines_as and not problem:
            expected = self.spawn(test, test.same_lines_as, scratch)[1]
            if not expected or sorted(expected.splitlines()) != sorted(output.splitlines()):
                problem = f"printed other lines than {shlex.join(map(str, test.same_lines_as))}"
                output = "\n".join(difflib.unified_diff(expected.splitlines(), output.splitlines(), lineterm=""))

        vitest_files = read_vitest_files(scratch / "vitest.json")
        if test.report == Report.LINES:
            cases = cases_from_lines(test, output)
        elif test.report == Report.VITEST:
            cases = cases_from_vitest(vitest_files)
            cases = [case for case in cases if not self.only_case or case.status != "skipped"]
        else:
            cases = [] if problem else cases_from_success(test, output)
        failed = any(case.status == "failed" for case in cases)
        if not failed and (problem or not cases):
            details = f"{output}\n{shlex.join(map(str, command))}\n{problem or 'reported no test case'}"
            cases.append(Case(test.name, "failed", [test.rerun_as or test.name], details))
        elif not failed:
            shutil.rmtree(scratch, ignore_errors=True)
        file_seconds = {name: (file["endTime"] - file["startTime"]) / 1000 for name, file in vitest_files.items()}
        return Result(test, cases, started, time.monotonic() - started, cpu_seconds, scratch, file_seconds)

    def marked_processes(self) -> dict[int, str]:
        """Finds the tests' processes by their environment, because an orphan has a new parent."""
        found = {}
        for pid in (int(folder.name) for folder in Path("/proc").glob("[0-9]*")):
            with contextlib.suppress(OSError):
                mark = re.search(rf"(?:^|\0){MARK}={self.mark}([^\0]*)", read_process_file(pid, "environ"))
                if mark:
                    found[pid] = mark[1]
        return found

    def end_leftover_processes(self) -> list[Case]:
        deadline = time.monotonic() + 5  # A process that was just told to end may need a moment.
        while self.marked_processes() and time.monotonic() < deadline:
            time.sleep(0.1)
        cases = []
        for pid, name in self.marked_processes().items():
            with contextlib.suppress(OSError):
                command = read_process_file(pid, "cmdline").replace("\0", " ")
                os.kill(pid, signal.SIGKILL)
                cases.append(Case(name, "failed", [name], f"The test left a process running: {command}"))
        return cases
