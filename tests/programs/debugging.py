"""Tests the way from a failed test to its cause: shrinking, the report, `orrery log` and `orrery debug`."""

import json
import os
import pty
import re
import select
import shlex
import shutil
import subprocess
import sys
import tempfile
import unittest
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
ORRERY = Path(os.environ["ORRERY_BIN"], "orrery")
SEED = os.environ.get("ORRERY_SEED", "1")
PYTHON = f"{shlex.quote(sys.executable)} node.py"

# Each program answers its third request wrongly.
ECHO_PY = """from orrery import Node
node = Node()
count = 0
@node.on("echo")
def answer(request):
    global count
    count += 1
    node.log("request", count)
    node.reply(request, {"echo": "secret" + "ly wrong" if count == 3 else request.body["echo"]})
node.run()
"""
ECHO_JS = """const node = require('./orrery');
let count = 0;
node.on('echo', function answer(request) {
    count += 1;
    node.reply(request, { echo: count === 3 ? 'wrong' : request.body.echo });
});
node.run();
"""
ECHO_C = r"""#include "orrery.h"
static int count;
static void answer(const struct message *request) {
    count += 1;
    node_reply(request, "{\"echo\":%.*s}", JSON_ARG(json_get(request->body, count == 3 ? "type" : "echo")));
}
int main(void) { node_on("echo", answer); return node_run(); }
"""
SILENT_BROADCAST_JS = """const node = require('./orrery');
const messages = [];
node.on('topology', (request) => node.reply(request));
node.on('broadcast', (request) => { messages.push(request.body.message); node.reply(request); });
node.on('read', (request) => node.reply(request, { messages }));
node.every(300, function gossip() { return messages.length; });
node.run();
"""
FORWARDING_PY = """from orrery import Node
node = Node()
node.on("echo")(lambda m: node.send("n3", {"type": "forward", "client": m.src, "id": m.body["msg_id"], "echo": m.body["echo"]}))
@node.on("forward")
def answer(m):
    node.send(m.body["client"], {"type": "echo_ok", "in_reply_to": m.body["id"], "echo": m.src == "n3" and m.body["echo"]})
node.run()
"""
# Only n3 forgets its IDs in a restart.
FORGETFUL_PY = """from orrery import Node
node = Node()
ids = []
@node.on("init")
async def recover(request):
    saved = await node.disk.load()
    ids.extend([] if node.id == "n3" else saved)
    node.reply(request)
@node.on("generate")
async def generate(request):
    ids.append(new := f"{node.id}-{len(ids)}")
    await node.disk.append(new)
    node.reply(request, {"id": new})
node.run()
"""
CACHED_PROPERTY_PY = """import functools, threading
class Slow:
    value = functools.cached_property(lambda self: threading.Event().wait())
for _ in range(2):
    threading.Thread(target=lambda: Slow().value, daemon=True).start()
"""


class Case(unittest.TestCase):
    def setUp(self):
        scratch = tempfile.TemporaryDirectory()
        self.addCleanup(scratch.cleanup)
        os.chdir(scratch.name)
        os.environ["XDG_STATE_HOME"] = os.environ["XDG_RUNTIME_DIR"] = scratch.name
        for library in ("python/orrery.py", "javascript/orrery.js", "c/orrery.h"):
            shutil.copy(ROOT / "starters" / library, ".")

    def orrery(self, line, code=0, pattern="", typed=""):
        errors = None if "--json" in line else subprocess.STDOUT  # On a busy machine, stderr has progress notes.
        line = re.sub("^try ", "try --verbose ", line)  # These tests follow the leads of the full report.
        done = subprocess.run([ORRERY, *shlex.split(line)], input=typed, stdout=subprocess.PIPE, stderr=errors,
                              text=True, timeout=280, check=False)
        self.assertIn(done.returncode, code if isinstance(code, tuple) else (code,), f"{line}\n{done.stdout}")
        self.assertRegex(done.stdout, f"(?s){pattern}")
        return done.stdout

    def fail_echo(self, command, pattern=""):
        """Returns the debug command from the report."""
        report = self.orrery(f"try echo --nodes 1 --for 3s --sim --seed 1 --headless --record run.orr -- {command}", 1, pattern)
        return re.search(r"orrery'? (debug run.orr e\d+ -- .*)", report)[1]

    def events(self):
        return [json.loads(line) for line in self.orrery("replay run.orr --all --json").splitlines()]


class Reports(Case):
    def test_shrinking_keeps_the_crash(self):
        Path("node.py").write_text(ECHO_PY.replace("count += 1", "count += 1; node.peers[0]; assert count < 2"))
        report = self.orrery(f"try echo --nodes 3 --seeds 1 -- {PYTHON}", 1, "AssertionError")
        self.assertNotIn("IndexError", report)

    def test_shrinking_ends_the_run_and_its_faults(self):
        Path("node.js").write_text(ECHO_JS)
        result = json.loads(self.orrery("try echo --nodes 2 --for 60s --faults partition --only-faults 0-99 --seeds 1 --json "
                                        "--record run.orr -- node node.js", 1))
        self.assertLess(self.events()[-1]["mono_ns"], 5e9)
        self.assertNotIn(" s  partition", self.orrery(result["replay"].split(" ", 1)[1], 1))

    def test_an_early_end_repairs_every_fault(self):
        subprocess.run(["cc", ROOT / "tests/programs/broadcast.c", "-o", "node"], check=True)
        self.orrery(f"try broadcast --nodes 3 --faults partition,pause,loss,aimed-partition --for 10s --set time_limit_ms=3500 "
                    f"--seeds 5 --seed {SEED} -- ./node")
        Path("node.py").write_text(ECHO_PY.replace("count == 3", "False"))
        out = self.orrery(f"try echo --faults pause --for 30s --set time_limit_ms=1000 --sim --headless --seed 1 -- {PYTHON}")
        self.assertNotIn(" s  pause", out)

    def test_a_crash_keeps_its_source(self):
        for file, text, command, line in (("node.py", ECHO_PY, PYTHON, 7), ("node.js", ECHO_JS, "node node.js", 4)):
            Path(file).write_text(text.replace("count += 1", "typo()"))
            debug = self.fail_echo(command, rf"exception in this code:\n  {file}:{line} in answer\n +typo")
            self.orrery(f"show {debug.split()[2]} run.orr --source", 0, rf"> +{line} +typo")

    def test_a_surviving_exception_is_quoted(self):
        Path("node.js").write_text("process.on('uncaughtException', console.error);\n" + ECHO_JS.replace(
            "count += 1;", "return setTimeout(function late() { request.typo.field; }, 1);"))
        self.fail_echo("node node.js", r"stack trace.*TypeError[^\n]*\n +at [^\n]*late")
        Path("node.py").write_text("import threading\n" + ECHO_PY.replace(
            "count += 1", "return threading.Thread(target=lambda: typo).start()"))
        self.fail_echo(PYTHON, r"stack trace.*Traceback.*\n +NameError")

    def test_a_missing_await_is_quoted(self):
        Path("node.py").write_text("async def save(): pass\n" + ECHO_PY.replace("count += 1", "count += 1; save()"))
        self.fail_echo(PYTHON, r"this warning[^\n]*\n[^\n]*node.py:8: [^\n]*'save' was never awaited")

    def test_a_forwarded_request_names_the_node_that_replied(self):
        Path("node.py").write_text(FORWARDING_PY)
        self.orrery(f"try echo --nodes 3 --for 2s --seeds 1 --no-shrink --record run.orr -- {PYTHON}", 1, "n3 returned a different")
        self.orrery("incidents run.orr", 0, r"asked n[12] [^\n]*and n3 ")

    def test_a_value_that_arrives_after_the_final_read_is_not_called_omitted(self):
        Path("node.js").write_text(SILENT_BROADCAST_JS.replace("node.reply(request, { messages })", """{
            node.reply(request, { messages });
            for (const peer of node.peers) node.send(peer, { type: 'share', messages });
        }""").replace("node.run()", "node.on('share', (m) => messages.push(...m.body.messages.filter((x) => !messages.includes(x))));\nnode.run()"))
        report = self.orrery("try 3b --nodes 2 --for 8s --set only=8 --set time_limit_ms=1000 --sim --seed 1 --headless -- node node.js",
                             1, "only after its final read.*too late")
        self.assertNotIn("did not store", " ".join(report.split()))

    def test_several_explanations_get_headings(self):
        Path("node.js").write_text(ECHO_JS.replace("count += 1;", "if (++count === 1) node.send(request.src, { type: 'extra' });"))
        self.fail_echo("node node.js", "About the replies check:.*About the echo check:")

    def test_a_trace_starts_before_the_recovery_of_the_node_that_failed(self):
        Path("node.py").write_text(FORGETFUL_PY)
        report = self.orrery(f"try unique-ids --nodes 3 --faults power --for 2s --fault-interval 700ms --rate 30 --seed 2 --seeds 1 "
                             f"--set timeout_ms=100 --no-shrink --record run.orr -- {PYTHON}", 1, "restarted n1, n2 and n3")
        self.orrery(re.search(r"debug run.orr \S+ --trace.*", report)[0], 0, r'on n3, starting with[^\n]*\n[^\n]*\n[^\n]*"init".*"load_ok"')

    def test_an_event_after_a_prefix_is_explained(self):
        Path("node.py").write_text(ECHO_PY.replace("count = 0", """node.log('INFO: @event {"type": "voted"}')"""))
        report = self.orrery(f"try raft-election --scenario no-faults --sim --seed 1 --headless -- {PYTHON}", 1, "logger's\\s+prefix")
        self.assertNotIn("must time out", report)

    def test_the_log_and_the_source(self):
        Path("node.py").write_text(ECHO_PY)
        debug = self.fail_echo(PYTHON, r"n1: request 3\n\n.*node.py:9 in answer\n +node.reply")
        self.orrery("log run.orr", 0, r"^e\d+ +\d\.\d{3} s  n1: request 1\n")
        self.assertEqual(json.loads(self.orrery("log n1 run.orr --json").splitlines()[1])["text"], "request 2")
        self.orrery("log n2 run.orr", 2, "no node called 'n2'")
        self.orrery(f"try echo --nodes 1 --seeds 2 --no-shrink --log-stderr -- {PYTHON}", 1, "s  n1: request 5")
        Path("node.py").unlink()
        self.orrery(f"show {debug.split()[2]} run.orr --source", 0, '> +9 +node.reply.*"secret"')
        self.orrery("export run.orr --to jepsen -o -", 0, ":type :invoke.*:f :echo")

    def test_an_event_needs_no_recording(self):
        Path("node.py").write_text(ECHO_PY)
        event = self.fail_echo(PYTHON).split()[2]
        for words in (event, f"{event},{event}+", "run.orr"):
            self.orrery(f"debug {words} --trace -- {PYTHON}", 0, f"{event} on n1.*in answer")
        for words in (event, f"n1 {event}", f"{event} run.orr"):
            self.assertNotIn("request 4", self.orrery(f"log {words}", 0, "request 2"))
        self.orrery("log e999999", 2, "no event e999999")

    def test_one_nodes_json_log_consists_of_objects(self):
        Path("node.py").write_text(ECHO_PY)
        self.orrery(f"try echo --nodes 1 --sim --seed 1 --headless --for 2s -- {PYTHON}", 1)
        self.orrery("log n1 --json", 0, r'"node":"n1","text":"request 1"}\n')

    def test_an_older_recordings_faults_belong_to_the_test(self):
        shutil.copy(ROOT / "tests/recordings/try-broadcast.orr", "old.orr")
        for command in ("log", "incidents"):
            self.assertNotIn("You ", self.orrery(f"{command} old.orr", 0, "The test (partitioned|isolated) n1"))

    def test_waiting_for_a_cached_property_is_not_reported_as_blocking(self):
        Path("node.py").write_text(CACHED_PROPERTY_PY + ECHO_PY.replace("count += 1", "pass"))
        self.orrery(f"try echo --nodes 1 --for 1s --seeds 1 -- {PYTHON}")

    def test_a_crash_from_equal_clock_readings_gets_a_hint(self):
        Path("node.py").write_text("from time import time\n" + ECHO_PY.replace("count += 1", "1 / (time() - time())"))
        self.fail_echo(PYTHON, "clocks stand still.*ZeroDivisionError")

    def test_a_test_does_not_wait_for_a_debugger(self):
        Path("node.py").write_text(ECHO_PY.replace("count += 1", "breakpoint()"))
        for command in (PYTHON, "python3 -m pdb node.py", "node --inspect-brk node.js"):
            self.orrery(f"try echo --seeds 1 -- {command}", 2, "orrery debug")


class Replays(Case):
    def replay_every_incarnation(self, test, command):
        self.orrery(f"try {test} --sim --seed {SEED} --headless --record run.orr -- {command}", (0, 1, 3))
        outputs = {(e["node"], e["boot"]): e["ordinal"] for e in self.events() if e["kind"] == "output"}
        self.assertTrue(outputs)
        for event in outputs.values():
            self.orrery(f"debug run.orr e{event} --no-debugger -- {command}", 0, "match the recording")

    def test_the_reference_solutions(self):
        for source in sorted(ROOT.glob("tests/assignments/*/solution.c")):
            name = source.parent.name.replace("raft-election", "raft-persistence")
            scenario = re.findall(r"- +\{?name: ([\w-]+)", (ROOT / "assignments" / name / "assignment.yaml").read_text())[0]
            subprocess.run(["cc", source, "-o", "solution"], check=True)
            with self.subTest(name):
                self.replay_every_incarnation(f"{name} --scenario {scenario} --nodes 3 --for 3s --recovery 1s --rate 20 --fault-interval 400ms "
                                              "--faults partition,power,pause,clock,clock-origins,duplication,late", "./solution")

    def test_the_launchers(self):
        test = "unique-ids --nodes 1 --for 3s --rate 20 --faults kill,pause,clock,clock-origins --fault-interval 1s"
        for runner, file in ((sys.executable, "threads.py"), ("node", "ids.js")):
            self.replay_every_incarnation(test, shlex.join([runner, str(ROOT / "tests/programs" / file)]))

    def test_files_of_earlier_incarnations(self):
        Path("node.py").write_text(ECHO_PY.replace("count += 1", "f = open('f', 'a'); f.write('x'); count = f.tell(); f.close()"))
        self.replay_every_incarnation("echo --nodes 1 --for 4s --rate 30 --concurrency 40 --faults kill --fault-interval 1s", PYTHON)

    def test_prints_and_changes(self):
        Path("node.py").write_text(ECHO_PY)
        debug = self.fail_echo(PYTHON).replace(" -- ", " --no-debugger -- ")
        for old, new, code, pattern in (
            ("count += 1", "count += 1; print('now', count); breakpoint()", 0, "now 2.*match the recording.*now 3"),
            ("count == 3", "count == 1", 1, "differently.*recorded: .*replayed: [^\n]*secretly"),
            ("count += 1", "count += 1; node.event('new')", 1, "recorded: no further output"),
            ("count += 1", "typo", 1, "NameError.*now exits"),
        ):
            Path("node.py").write_text(ECHO_PY.replace(old, new))
            self.orrery(debug, code, pattern)
        clients_start = next(e["ordinal"] for e in self.events() if e["kind"] == "start" and e["node"] == 2)
        self.orrery(f"debug run.orr e{clients_start} -- {PYTHON}", 2, "did not cause or handle")
        self.orrery(f"debug run.orr e999999 -- {PYTHON}", 2, "the recording contains")
        self.orrery("debug run.orr e20", 2, "your program")


class Debuggers(Case):
    def converse(self, output, keyboard, *turns):
        """Each turn is a pattern to wait for, and the keys to type then."""
        for pattern, keys in turns:
            seen = b""
            while not re.search(pattern, seen, re.S):
                more = select.select([output], [], [], 120)[0] and output.read(4096)
                self.assertTrue(more, seen)
                seen += more
            keyboard.write(keys)
        return seen

    def trace_echo(self, command, pattern):
        report = self.orrery(f"try echo --nodes 1 --for 3s --sim --seed 1 --headless --record run.orr -- {command}", 1)
        events = re.search(r"run.orr (\S+) --trace", report)[1]
        return self.orrery(f"debug run.orr {events} --trace -- {command}", 0, pattern)

    def test_a_trace_skips_unrelated_events_and_repeated_steps(self):
        Path("node.py").write_text(ECHO_PY)
        event = self.fail_echo(PYTHON).split()[2]
        other = next(f"e{e['ordinal']}" for e in self.events() if e["kind"] == "start" and e["node"] == 2)
        out = self.orrery(f"debug run.orr {other},{event},{event} --trace -- {PYTHON}", 0, f"skips.*{other}.*in answer.*shown above")
        self.assertEqual(out.count("in answer"), 1)
        self.orrery(f"debug run.orr {other} --trace -- {PYTHON}", 2, "replay run.orr --all")

    def test_a_trace_shows_the_steps_before_a_crash(self):
        Path("node.py").write_text(ECHO_PY.replace("count += 1", "assert count < 2; count += 1"))
        out = self.trace_echo(PYTHON, "before the crash.*node.reply.*raises AssertionError")
        self.assertEqual(out.count("in answer"), 2)

    def test_a_trace_shows_the_timer_that_did_not_send_a_lost_value(self):
        Path("node.js").write_text(SILENT_BROADCAST_JS)
        report = self.orrery("try broadcast --nodes 2 --faults none --for 1s --recovery 1s --seeds 1 --record run.orr -- node node.js", 1)
        self.orrery(re.search(r"debug run.orr \S+ --trace.*", report)[0], 0, "did next.*wakes up for a timer.*in gossip")

    def test_a_trace_shows_helpers_and_their_arguments(self):
        Path("node.py").write_text("def bump(n):\n    return n + 1\n" + ECHO_PY.replace("+= 1", "= bump(count)"))
        Path("node.js").write_text("\nfunction bump(n) { return n + 1; }\n" + ECHO_JS.replace("+= 1", "= bump(count)"))
        Path("node.c").write_text("\nint bump(int n) { return n + 1; }\n" + ECHO_C.replace("+= 1", "= bump(count)"))
        subprocess.run(["cc", "-g", "node.c", "-o", "node"], check=True)
        for command in (PYTHON, "node node.js", "./node"):
            self.trace_echo(command, r"in bump, with n = 2\n +node.\w+:2 ")

    def test_a_trace_shows_waiting_tasks_but_no_library(self):
        Path("orrery.py").rename("transport.py")
        Path("node.py").write_text(ECHO_PY.replace("from orrery", "import asyncio; from transport").replace("def ", "async def ")
                                   .replace("count += 1", "await asyncio.sleep(999)"))
        self.assertNotIn("transport.py", self.trace_echo(PYTHON, r"waiting at these lines:\n +node.py:7 +in answer"))

    def test_a_lost_write_leads_to_the_last_disk_write_and_the_recovery(self):
        subprocess.run(["cc", ROOT / "tests/assignments/write-ahead-log/solution.c", "-o", "node"], check=True)
        report = self.orrery("try write-ahead-log --record run.orr --scenario crashes -- ./node no-replay", 1, "last disk write")
        restart = re.search(r"(e\d+) .*restarted n1", report)[1]
        self.orrery(f"debug run.orr {restart} --no-debugger -- ./node no-replay", 0, '"type":"(load_ok|init)"')

    def test_pdb(self):
        Path("node.py").write_text(ECHO_PY)
        self.orrery(self.fail_echo(PYTHON), 0, r"node.py\(7\)answer.*2000.*3000", "p count * 1000\nn\np count * 1000\nq\n")

    def test_pdb_edits_lines_on_a_terminal(self):
        Path("node.py").write_text(ECHO_PY)
        master, slave = pty.openpty()
        with subprocess.Popen([ORRERY, *shlex.split(self.fail_echo(PYTHON))], stdin=slave, stdout=slave) as debugger:
            os.close(slave)
            with open(master, "r+b", 0) as terminal:
                up = b"\x1b[A"
                self.converse(terminal, terminal, (rb"\(Pdb\) ", b"p count * 111\n"), (rb"222\s.*\(Pdb\) ", up + b"1\n"),
                              (rb"2222\s.*\(Pdb\) ", b"q\n"))
                self.assertEqual(debugger.wait(120), 0)

    def test_the_suggested_breakpoint_works_in_a_package(self):
        Path("app").mkdir()
        Path("app/handlers.py").write_text(ECHO_PY.replace("node.run()", ""))
        for file, command in (("node.py", PYTHON), ("app/__main__.py", PYTHON.replace("node.py", "-m app"))):
            Path(file).write_text("from app.handlers import node\nnode.run()\n")
            self.orrery(self.fail_echo(command), 0, r"'b app/handlers.py:9'.*handlers.py\(9\)answer", "b app/handlers.py:9\nc\nq\n")

    def test_a_reply_that_a_library_sends_leads_to_its_handler(self):
        Path("node.py").write_text("from orrery import RPCError\n" + ECHO_PY.replace("count += 1", "raise RPCError(14)"))
        self.fail_echo(PYTHON, r"node.py:8 in answer\n +raise")

    def test_source_maps_lead_to_the_original_lines(self):
        shifted_by_two = {"version": 3, "sources": ["node.ts"], "names": [], "mappings": "AAEA" + ";AACA" * 6}
        Path("node.js.map").write_text(json.dumps(shifted_by_two))
        for source, line in ((ECHO_JS, 7), (ECHO_JS.replace("count += 1", "typo()"), 6)):
            Path("node.ts").write_text("type Count = number;\n\n" + source)
            Path("node.js").write_text(source + "//# sourceMappingURL=node.js.map\n")
            self.fail_echo("node node.js", f"node.ts:{line} in answer")
            self.trace_echo("node node.js", r"node.ts:6 +(count|typo)")

    def test_an_endless_loop_gets_its_line_in_the_first_report(self):
        Path("node.py").write_text(ECHO_PY.replace("count += 1", "while count == 0: pass"))
        for file, source in (("node.js", ECHO_JS), ("node.c", ECHO_C)):
            Path(file).write_text(source.replace("count += 1", "while (count == 0) {}"))
        subprocess.run(["cc", "-g", "node.c", "-o", "node"], check=True)
        for command in (PYTHON, "node node.js", "./node"):
            self.orrery(f"try echo --nodes 1 --seeds 1 -- {command}", 3, r"node\.\w+:\d in answer\n +while.* --trace .*--page")

    def test_gdb(self):
        Path("node.c").write_text(ECHO_C)
        subprocess.run(["cc", "-g", "node.c", "-o", "node"], check=True)
        self.orrery(self.fail_echo("./node"), 0, r"answer \(.*node.c:4.*= 2\n.*= 3\n.*= 0\n",
                    "p count\nn\np count\nb answer\nrun\np count\nq\n")

    def test_the_inspector(self):
        Path("node.js").write_text(ECHO_JS)
        command = shlex.split(self.fail_echo("node node.js", "node.js:5 in answer"))
        with subprocess.Popen([ORRERY, *command], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=0) as debugger:
            seen = self.converse(debugger.stdout, debugger.stdin, (rb"ws://127\.0\.0\.1:.*> 4 +count", b"exec 'count is ' + count\n"))
            for path in "/json", "/json/list":
                with closing(HTTPConnection(re.search(rb"ws://([^/]+)", seen)[1].decode())) as stranger:
                    stranger.request("GET", path)
                    self.assertEqual(stranger.getresponse().status, 404)
            self.converse(debugger.stdout, debugger.stdin, (b"count is 2", b".exit\n"))
            self.assertEqual(debugger.wait(120), 0)


if __name__ == "__main__":
    print("seed", SEED)
    unittest.main()
