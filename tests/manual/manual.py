"""Types every command of README.md and docs/*.md, page by page, in their order, as they stand there.
A command that does not do what the text says fails; so does one that pages.py does not know, or
that is gone from the manual. Prints "ok WHAT", "not ok WHAT" or "skip WHAT: WHY"."""

import os
import pty
import re
import shutil
import signal
import subprocess
import sys
import tempfile
import threading
import time

import pages

PATIENCE_S = 60


class Terminal:
    """A terminal of its own, in which a command goes on while others are typed."""

    def __init__(self, line, env, folder):
        ours, theirs = pty.openpty()
        self.said = b""
        self.process = subprocess.Popen(["bash", "-c", line], stdin=theirs, stdout=theirs, stderr=theirs,
                                        env=env, cwd=folder, start_new_session=True)
        os.close(theirs)
        threading.Thread(target=self.read, args=(ours,), daemon=True).start()

    def read(self, end):
        try:
            while part := os.read(end, 65536):
                self.said += part
        except OSError:
            pass  # It is over.

    def text(self):
        return self.said.decode(errors="replace")

    def shows(self, pattern):
        end = time.monotonic() + PATIENCE_S
        while time.monotonic() < end:
            if re.search(pattern, self.text()):
                return True
            time.sleep(0.05)  # polls
        return False

    def end(self):
        if self.process.poll() is None:
            os.killpg(self.process.pid, signal.SIGINT)
        try:
            self.process.wait(PATIENCE_S)
        except subprocess.TimeoutExpired:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()


class Reader:
    """Somebody who reads a page, and types what is on it."""

    def __init__(self, root, orrery):
        self.root = root
        self.folder = tempfile.mkdtemp(prefix="orrery-manual-")
        self.terminals = []
        self.env = dict(os.environ, HOME=self.folder, XDG_STATE_HOME=f"{self.folder}/state", TERM="xterm",
                        XDG_RUNTIME_DIR=f"{self.folder}/run", ORRERY_LABS=f"{self.folder}/labs")
        for name in ("run", "labs", "Downloads"):
            os.mkdir(f"{self.folder}/{name}", 0o700)
        os.symlink(orrery, f"{self.folder}/orrery")

    def leave(self):
        self.end_all()
        shutil.rmtree(self.folder)

    def end_all(self):
        for terminal in self.terminals:
            terminal.end()
        self.terminals = []

    def run(self, line):
        done = subprocess.run(["bash", "-c", line], env=self.env, cwd=self.folder, stdin=subprocess.DEVNULL,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=300, check=False)
        return done.returncode, done.stdout.decode(errors="replace")

    def stands_for(self, name):
        """What a reader puts in place of a word in capitals, or of an event."""
        if name == "PORT":
            return re.search(r"redis-cli -p (\d+)", self.run("./orrery status")[1])[1]
        if name == "LEADER":
            return re.search(r"^(n\d+) .*leads", self.run("./orrery status")[1], re.M)[1]
        if name == "BROKER":
            return re.search(r"kcat -b (\S+)", self.run("./orrery status")[1])[1]
        if name == "RECORDING":
            return self.run("./orrery recordings")[1].split()[0]
        if name == "e706":
            found = "./orrery timeline --from 1 --pattern 'heartbeat.Opinion suspected=true'"
            return re.search(r"^e\d+", self.run(found)[1], re.M)[0]
        return {"PROTOCOL": "heartbeat", "10.0.0.1": "127.0.0.1"}[name]

    def fill(self, line):
        return re.sub(r"\b(PORT|LEADER|BROKER|RECORDING|PROTOCOL|e706|10\.0\.0\.1)\b", lambda m: self.stands_for(m[1]), line)

    def type(self, line, step):
        """None, or what was wrong."""
        if step.before:
            step.before(self)
        line = self.fill(line)
        if step.stays:
            if not step.beside:
                self.end_all()
            terminal = Terminal(line, self.env, self.folder)
            self.terminals.append(terminal)
            return None if terminal.shows(step.shows) else terminal.text()
        end = time.monotonic() + PATIENCE_S
        while True:  # A reader looks again when a node is not up yet.
            code, said = self.run(line)
            if code == step.code and re.search(step.shows, said):
                return None
            if not step.soon or time.monotonic() > end:
                return f"exit {code}: {said}"
            time.sleep(0.2)  # polls


def commands(text):
    """The lines of shell blocks, and the commands of the table under "Break something"."""
    for block in re.finditer(r"^```sh\n(.*?)^```|^\| (`.*?) \|", text, re.M | re.S):
        if block[1]:
            yield from (line for line in block[1].splitlines() if line)
        elif "what happens" in text[:block.start()].rsplit("\n\n", 1)[-1]:
            for line in re.findall(r"`([^`]*)`", block[2]):
                yield line if line.startswith("--") else f"./orrery {line}"


def read_page(root, orrery, name, steps):
    with open(f"{root}/{name}", encoding="utf-8") as page:
        text = page.read()
    reader = Reader(root, orrery)
    for lab in re.finditer(r"^```yaml\n(name: (\S+)\n.*?)^```", text, re.M | re.S):
        os.mkdir(f"{reader.folder}/labs/{lab[2]}")
        with open(f"{reader.folder}/labs/{lab[2]}/lab.yaml", "w", encoding="utf-8") as file:
            file.write(lab[1])
    steps = list(steps)
    good = True
    try:
        for line in commands(text):
            bare = re.sub(r"\s+#.*", "", line)
            step = steps.pop(0) if steps else None
            if not step or step.line != bare:
                print(f"not ok {name}: '{bare}' is not what pages.py expects there: say what it does")
                return False
            if step.skip:
                print(f"skip {name}: {bare}: {step.skip}")
                continue
            wrong = reader.type(line, step)
            good = good and not wrong
            print(f"not ok {name}: {bare}\n{wrong}" if wrong else f"ok {name}: {bare}", flush=True)
        if steps:
            print(f"not ok {name}: '{steps[0].line}' is gone from it")
        return good and not steps
    finally:
        reader.leave()


def main():
    root, orrery = sys.argv[1:3]
    wanted = sys.argv[3:] or pages.PAGES
    good = [read_page(root, orrery, name, pages.PAGES[name]) for name in wanted]
    known = set(pages.PAGES)
    there = {"README.md"} | {f"docs/{name}" for name in os.listdir(f"{root}/docs") if name.endswith(".md")}
    for name in there - known:
        with open(f"{root}/{name}", encoding="utf-8") as page:
            if any(commands(page.read())):
                print(f"not ok {name} has commands, and is not in pages.py")
                good.append(False)
    sys.exit(not all(good))


main()
