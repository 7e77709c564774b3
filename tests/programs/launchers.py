"""launchers.py ORRERY NODE PYTHON GO [PART...]: tests the launchers and libraries under these runtimes.

A PART is "python", "node", "wasi" or "go". Prints "ok WHAT" or "not ok WHAT" for each case."""

import os
import re
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path

HERE = Path(__file__).resolve().parent
IDS = "unique-ids --nodes 2 --faults none --availability total --seeds 1"
RESTARTS = "unique-ids --nodes 1 --faults kill --fault-interval 300ms --for 2s --rate 20 --set timeout_ms=200 --seeds 1"
orrery, node, python, go, *parts = sys.argv[1:]
versions = {name: subprocess.check_output([name, "--version"], text=True).strip() for name in (node, python)}
versions[go] = subprocess.check_output([go, "env", "GOVERSION"], text=True).strip()
failures = []


def report(good, what, details):
    print(f"ok {what}" if good else f"not ok {what}\n{details}", flush=True)
    if not good:
        failures.append(what)


def simulate(what, flags, program, code=0, pattern=""):
    common = "--seed 1 --for 300ms --no-shrink --headless --verbose" + ("" if "--record" in flags else " --no-record")
    done = subprocess.run([orrery, "try", *common.split(), *flags.split(), "--", *program], cwd=scratch, text=True, check=False,
                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, timeout=280)
    report(done.returncode == code and re.search(pattern, " ".join(done.stdout.split())),
           f"{versions.get(program[0], versions[node])}: {what}", f"The exit code was {done.returncode}.\n{done.stdout}")
    return done.stdout


def ends(name, source, code, pattern):
    file = Path(scratch, name)
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(source)
    runner = {".py": [python], ".js": [node], ".go": [go, "run"], ".wasm": []}[file.suffix]
    simulate(f"{name} is explained", "echo --seeds 1", [*runner, file], code, pattern)


def repeats(what, program):
    """The program logs lines with "order", which must depend on the seed and on nothing else."""
    flags = "unique-ids --nodes 1 --faults none --availability total --sim --log-stderr --seed"
    orders = [re.findall("order .*", simulate(f"{what}, run {run}", f"{flags} {seed}", program)) for run, seed in enumerate("112")]
    report(orders[0] == orders[1] and orders[0][:1] != orders[2][:1], f"{what}: the seed determines the order", orders)


def matches_a_real_run(program):
    real = subprocess.run(program, cwd=scratch, input="", capture_output=True, text=True, timeout=280, check=False)
    simulated = simulate("everyday uses of the standard library", "echo --nodes 1 --sim --log-stderr", program)
    same = real.returncode == 0 and re.findall("^use .*", real.stderr, re.M) == re.findall("n1: (use .*)", simulated) != []
    report(same, f"{versions[program[0]]}: their results match a real run", real.stderr + simulated)


def check_python():
    matches_a_real_run([python, HERE / "everyday.py"])
    simulate("Orrery's library", IDS, [python, HERE / "ids.py"])
    simulate("a blocking loop", "echo --seeds 2", [python, HERE / "echo.py"])
    for style in ("pipe", "executor"):
        simulate(f"asyncio with stdin as {style}", "echo --seeds 1", [python, HERE / "echo_asyncio.py", style])
    for mode in ("set_blocking", "fcntl", "poll", "epoll"):
        simulate(f"stdin with {mode}", IDS, [python, HERE / "idioms.py", mode])
    flags = "unique-ids --nodes 1 --faults none --sim --log-stderr"
    orders = [re.findall("order .*", simulate(f"the standard library, run {run}", flags, [python, HERE / "idioms.py", "library"]))
              for run in (1, 2)]
    report(orders[0] and orders[0] == orders[1], f"{versions[python]}: sets of futures have a stable order", orders)
    repeats("threads", [python, HERE / "threads.py"])
    simulate("threads across restarts", RESTARTS, [python, HERE / "threads.py"])
    simulate("temporary folders, pipes and SQLite", IDS, [python, HERE / "temporary.py"])
    ends("socket_pair.py", "import socket; pair = socket.socketpair(); pair[0].recv(1)", 3, "waiting for a pipe, a socket")
    ends("result.py", "import concurrent.futures as f; f.Future().result()", 1, "result.py.*line 1.*Deadlock")
    ends("daemon.py", "import threading as t; t.Thread(target=t.Event().wait, daemon=True).start()", 1, "exited")
    ends("raises.py", "import threading; threading.Thread(target=lambda: typo).start()", 1, "NameError")
    ends("elapsed.py", "import time; 1 / (time.time() - time.time())", 1, "clocks stand still")
    ends("pipe.py", "import os, select, threading as t; t.Timer(1, id).start(); select.select(os.pipe(), [], [])", 2, r"select\(\)")
    ends("process.py", "import os; os.system('true')", 2, r"os\.system\(\)")


def check_node():
    matches_a_real_run([node, HERE / "everyday.js"])
    simulate("Orrery's library", IDS, [node, HERE / "ids.js"])
    simulate("an ES module", "echo --seeds 2", [node, HERE / "echo.mjs"])
    for mode in ("idle", "poll"):
        simulate(f"timers, clocks and random numbers ({mode})", IDS, [node, HERE / "idioms.js", mode])
    Path(scratch, "temporary.js").write_text(
        "const fs = require('fs'), root = require('os').tmpdir();"
        "if (fs.readdirSync(root).length) throw Error('the folder is shared');"
        "const id = fs.mkdtempSync(root + '/node-');"
        "require('readline').createInterface(process.stdin).on('line', (line) => { const { src, dest, body } = JSON.parse(line);"
        "console.log(JSON.stringify({ src: dest, dest: src, body: { type: body.type + '_ok', in_reply_to: body.msg_id, id: id + src + body.msg_id } })); });")
    simulate("temporary folders", IDS, [node, "temporary.js"])
    ends("thread.js", "new (require('worker_threads').Worker)(__filename)", 2, "program starts a worker thread")
    ends("handle.js", "require('fs').promises.open('/dev/stdin')", 2, "fs.promises.open")
    ends("node_modules/loader/cli.js", "require('child_process').spawn('true')", 2, "package loader starts another process")
    ends("deep.js", "Error.stackTraceLimit = 90; const f = (n) => (n ? f(n - 1) : typo); f(90);", 1, "typo is not defined")


def check_wasi():
    subprocess.run(["clang", "--target=wasm32-wasi", "-O1", HERE / "wasi_ids.c", "-o", "ids.wasm"], cwd=scratch, check=True)
    repeats("a WASI module", ["ids.wasm"])
    simulate("a WASI module keeps its files across restarts", RESTARTS, ["./ids.wasm", "poll"])
    simulate("a WASI module loses its memory in a restart", RESTARTS, ["./ids.wasm", "forget"], 1, "unique")
    for mode, code, pattern in (("link", 2, r"path_symlink\(\)"), ("spin", 2, r"sched_yield\(\)"), ("abort", 1, "unreachable")):
        simulate(f"a WASI module's {mode} is explained", IDS, ["ids.wasm", mode], code, pattern)
    simulate("a WASI module needs the simulator", "echo", ["ids.wasm"], 2, "only in the simulator")
    ends("text.wasm", "hello", 2, "not a WebAssembly module")
    ends("damaged.wasm", "\0asm\1", 2, "cannot load")
    # The function _start adds two numbers that are not on the stack.
    ends("invalid.wasm", "\0asm\1\0\0\0" "\1\4\1`\0\0" "\3\2\1\0" "\5\3\1\0\1" "\7\x13\2\6memory\2\0\6_start\0\0" "\n\5\1\3\0j\v", 2, "cannot load")
    ends("library.wasm", "\0asm\1\0\0\0", 2, "_start")


def check_go():
    sources = [shutil.copy(file, scratch) for file in (HERE / "ids.go", HERE.parents[1] / "starters/go/orrery.go")]
    simulate("go run with Orrery's library", IDS, [go, "run", "-tags", "unused", *sources])
    simulate("go run passes arguments", RESTARTS, [go, "run", *sources, "no-disk"], 1, "unique")
    simulate("go run cannot follow env", IDS, ["env", "A=b", go, "run", "."], 2, "'env' cannot come before")
    simulate("go run needs a package that exists", IDS, [go, "run", "missing.go"], 2, "could not build")
    goroutines = [go, "run", HERE / "goroutines.go"]
    if int(re.match(r"go1\.(\d+)", versions[go])[1]) < 21:
        simulate("an old Go is explained", IDS, goroutines, 2, r"Install Go 1\.21")
        return
    matches_a_real_run([go, "run", HERE / "everyday.go"])
    repeats("goroutines", goroutines)
    simulate("the process ID and other facts about the machine", IDS, [go, "run", HERE / "machine.go"])
    simulate("a fresh boot repeats the process ID", f"{IDS} --set identical_starts=true", [go, "run", HERE / "machine.go"], 1, "unique")
    simulate("goroutines across restarts", RESTARTS, goroutines)
    stuck = Path(scratch, "stuck.go")
    stuck.write_text((HERE / "goroutines.go").read_text().replace("time.Sleep(time.Millisecond)", "<-make(chan bool)"))
    simulate("an unanswered request leads to its goroutines", "unique-ids --nodes 1 --faults none --availability total --concurrency 2 --seeds 1 --record stuck.orr",
             [go, "run", stuck], 1, r"blocked here: stuck.go:\d+ in main.handle \(sync.Mutex.Lock\) mutex.Lock\(\) .*<-make\(chan bool\)")
    for name, package, call, code, pattern in (
        ("process", "os/exec", 'exec.Command("true").Run()', 2, r"exec\.Cmd\.Start\(\)"),
        ("socket", "net", 'net.Dial("unix", "missing")', 2, r"net\.Dial\(\)"),
        ("unportable", "syscall", "syscall.Gettid()", 2, "Gettid.*does not build for WASI"),
        ("typo", "os", "os.Typo()", 2, "Typo.*could not build"),
        ("poll", "os", "for len(os.Args) > 0 {}", 3, "other goroutines.*--real"),
        ("panic", "os", "_ = os.Args[9]", 1, "index out of range"),
    ):
        ends(f"{name}.go", f'package main\nimport "{package}"\nfunc main() {{ {call} }}', code, pattern)


with tempfile.TemporaryDirectory() as scratch:
    os.environ.update(XDG_STATE_HOME=scratch, XDG_RUNTIME_DIR=scratch, PYTHONDONTWRITEBYTECODE="1")
    os.environ["PATH"] = f"{Path(node).parent}:{os.environ['PATH']}"  # Orrery runs WASI modules with this Node.js.
    checks = {"python": check_python, "node": check_node, "wasi": check_wasi, "go": check_go}
    for part in parts or checks:
        checks[part]()
sys.exit(bool(failures))
