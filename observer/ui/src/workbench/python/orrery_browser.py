"""Adapts the launcher in starters/launchers to sandbox.ts, which calls Python once per step.

Python cannot block in the browser. When the event loop first has to wait, the program is parked: the sandbox abandons
the call without unwinding Python's frames. Later steps run the loop's iterations on top of those frames.
"""

import functools
import gc
import importlib
import math
import sys
import threading
from types import ModuleType
from typing import Any, NoReturn, Optional

import orrery_launcher
from orrery_threads import adopt_main_thread
from orrery_world import real_write, refusal, refuse, replace, world

CONTROL_FD = 3
# The standard library comes without bytecode, so any other module is compiled again whenever a node starts.
PRELOADED = ("orrery", "__future__", "base64", "bisect", "hashlib", "pathlib", "pickle", "pprint", "secrets",
             "statistics", "string")
UNSUPPORTED = "which the browser version does not support"


class EndOfStep(BaseException):
    """Leaves an iteration of the event loop at the point where it would block."""


def send_control(ending: bytes = b"") -> None:
    if ending:
        real_write(CONTROL_FD, ending)


class Stepper:
    def __init__(self) -> None:
        self.run_once = importlib.import_module("orrery_asyncio").run_once
        self.loop: Any = None
        self.main_task: Any = None  # What asyncio.run() was waiting for, once it has finished.
        self.ahead = False  # The program has slept, so its clock is ahead of the simulator's.
        self.wake_us = math.inf  # These two say what the event loop is waiting for.
        self.wants_input = False

    def step(self) -> None:
        if not self.loop:
            self.start_program()
        world.receive()
        if self.ahead:
            while world.steps.peek():
                world.receive()
            self.ahead = False
        elif world.now_us >= self.wake_us or (self.wants_input and world.inbox):
            # Repeating the interrupted poll would round its deadline again, and timers would fire a microsecond late.
            setattr(world, "poll", lambda *args: delattr(world, "poll"))
        else:
            return self.end_step()
        while self.iterate():
            if self.loop._stopping:
                if self.main_task:
                    self.main_task.result()  # A crash is reported with its traceback.
                refuse(f"The program stops an event loop that has waited, {UNSUPPORTED}. "
                       "Use only node.run(), and put any startup code in an init handler.")

    def start_program(self) -> NoReturn:
        orrery_launcher.seed_world(int(world.receive() or 0))
        main = sys.modules["__main__"] = ModuleType("__main__")
        main.__file__ = "node.py"
        with open("node.py", "rb") as file:
            source = file.read()
        exec(compile(source, "node.py", "exec"), vars(main))
        sys.exit(0)

    def iterate(self) -> bool:
        """Runs one iteration of the event loop, or returns False if the loop must wait for the simulator."""
        if self.ahead:
            return False
        try:
            self.run_once(self.loop)
        except EndOfStep:
            return False
        return True

    def iterate_or_park(self, loop: Any) -> None:
        self.loop = loop
        if not self.iterate():
            send_control(b'{"park":true}')

    def finish_main_task(self, task: Any) -> None:
        self.main_task = task
        task.get_loop().stop()

    def end_step(self) -> None:
        send_control(b"{}" if self.wake_us == math.inf else b'{"wake":%d}' % self.wake_us)

    def wait(self, seconds: Optional[float], until_input: bool) -> None:
        if until_input and world.inbox:
            return
        wake_us = math.inf if seconds is None else world.now_us + max(1, math.ceil(seconds * 1e6 - 0.001))
        world.empty_polls = world.clock_reads = 0
        sys.stderr.flush()
        if self.loop and self.loop._orrery_waiter:
            self.loop._orrery_waiter = None
            self.wake_us, self.wants_input = wake_us, until_input
            self.end_step()
            raise EndOfStep
        if until_input:
            refuse(f"The program waits for stdin, {UNSUPPORTED}. Receive messages with node.on() and node.run().")
        if seconds is None:
            refuse(f"The program waits for another thread, {UNSUPPORTED}. Use the locks and queues of asyncio.")
        send_control(b'{"wake":%d,"asleep":true}' % wake_us)
        world.wall_us += int(wake_us) - world.now_us
        world.now_us, self.ahead = int(wake_us), True


def intended_module(name: str) -> Optional[str]:
    """Returns the module that a name misspells. It differs by the order of its letters, or by about one letter."""
    import difflib

    known = sorted({"orrery", *getattr(sys, "stdlib_module_names")})
    if name in known:
        return None
    similar = [each for each in known if sorted(each) == sorted(name.lower())] or difflib.get_close_matches(name, known, 1, 0.83)
    return similar[0] if similar else None


def report_limits() -> None:
    """Two kinds of uncaught exception make a test inconclusive, because the program may work outside the browser."""
    print_traceback = sys.excepthook

    def report(kind: Any, error: BaseException, trace: Any) -> None:
        # The result panel is small, so the traceback starts in the learner's own code.
        while trace and trace.tb_frame.f_code.co_filename != "node.py":
            trace = trace.tb_next
        print_traceback(kind, error.with_traceback(trace), trace)
        if isinstance(error, MemoryError):
            send_control(b'{"out_of_memory":true}')
        if not isinstance(error, ModuleNotFoundError) or "." in (error.name or "."):
            return
        if intended := intended_module(str(error.name)):
            print(f"Did you mean {intended}?", file=sys.stderr)
        else:
            refuse(f"The program imports {error.name}, which is not available. Check its spelling. "
                   "The browser version has only orrery and most of Python's standard library.")

    sys.excepthook = report


def install() -> None:
    orrery_launcher.prepare()
    adopt_main_thread()
    report_limits()
    for name in PRELOADED:
        importlib.import_module(name)
    stepper = Stepper()
    # Messages go straight to the sandbox, so that it can see which line wrote them.
    write = functools.partial(real_write, 1)
    replace(orrery_launcher.Stream, write=staticmethod(write))
    replace(world, wait=stepper.wait, write=write, flush=send_control)
    replace(threading.Thread, start=refusal(
        f"The program starts a thread, {UNSUPPORTED}. Use node.spawn(), node.after() or node.every()."))
    replace(importlib.import_module("asyncio").SelectorEventLoop,
            _run_once=lambda loop: stepper.iterate_or_park(loop),
            _make_self_pipe=lambda loop: None,
            _close_self_pipe=lambda loop: None)
    replace(importlib.import_module("asyncio.base_events"), _run_until_complete_cb=stepper.finish_main_task)
    replace(sys, argv=["node.py"], orrery_step=stepper.step)
    gc.collect()
    gc.freeze()
