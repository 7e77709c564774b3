"""Extends the Python launcher for a replay of saved steps.

`orrery debug` first checks the program's output, and the launcher reports the stack behind each line. It then starts
the program again with the steps in a file, which leaves the terminal to pdb. With --trace, it writes the records
that observer/cli/programs/debug_trace.h describes instead.
"""

import bdb
import builtins
import dis
import functools
import gc
import json
import linecache
import os
import pdb
import re
import sys
from _thread import allocate_lock, get_ident
from types import CoroutineType, FrameType, SimpleNamespace
from typing import Any, Callable, Iterator, Optional

import orrery_world
from orrery_world import LIBRARY_FOLDERS, real_write, replace, world

FRAMES_MAX = 3
VALUE_MAX = 120
SAMPLE_SECONDS = 0.3

start_new_thread = getattr(orrery_world, "start_new_thread")  # The one in _thread has been replaced.


def is_installed(file: str) -> bool:
    return file.startswith((*LIBRARY_FOLDERS, "<")) or file.endswith("/orrery.py") or "-packages/" in file


@functools.cache
def is_library(file: str) -> bool:
    """A module in the user's folder is a library if it reads stdin, but leaves the handlers to the main script."""
    main = getattr(sys.modules["__main__"], "__file__", file)
    if is_installed(file) or file == main:
        return is_installed(file)
    module, script = "".join(linecache.getlines(file)), "".join(linecache.getlines(main))
    has_replies = re.search(r"""["'](?!init)\w+_ok["']""", module)
    return "stdin" in module and not has_replies and bool(re.search(r"\bdef (?!main\b)", script))


def is_own(frame: FrameType) -> bool:
    return not is_library(frame.f_code.co_filename)


def own_frames(innermost: Optional[FrameType] = None) -> Iterator[FrameType]:
    """Yields the innermost frame first, and leaves out the code that started the event loop."""
    frame: Optional[FrameType] = innermost or sys._getframe()
    while frame and frame.f_code.co_name != "run_forever":
        if is_own(frame):
            yield frame
        frame = frame.f_back


@functools.cache
def program_folder() -> str:
    """Returns the folder of the main script, or the one that contains the package of `python3 -m`."""
    main = sys.modules["__main__"]
    depth = main.__spec__.name.count(".") if main.__spec__ else 0
    return (getattr(main, "__file__", None) or "").rsplit("/", depth + 1)[0] + "/"


def place_of(frame: FrameType) -> str:
    path = frame.f_code.co_filename.removeprefix(program_folder())
    return f"{os.path.basename(path) if os.path.isabs(path) else path}:{frame.f_lineno}"


def source_of(frame: FrameType) -> str:
    return linecache.getline(frame.f_code.co_filename, frame.f_lineno or 0).strip()


def waiting_places() -> list[tuple[str, str]]:
    """Returns the lines at which the user's coroutines and threads are waiting."""
    frames = [each.cr_frame for each in gc.get_objects() if isinstance(each, CoroutineType) and each.cr_await]
    frames += [frame for top in sys._current_frames().values() for frame in list(own_frames(top))[:1]]
    return sorted({(place_of(f), f"{f.f_code.co_name}: {source_of(f)}") for f in frames if f and is_own(f)})


def divert_prints() -> None:
    """Sends an added print() to stderr, where it is not buffered and cannot damage a message."""
    real_print = print

    def divert(*values: Any, file: Any = None, **options: Any) -> None:
        is_protocol = not values or re.match(r'\s*({\s*"|$)', str(values[0]))
        real_print(*values, file=sys.stderr if file is None and not is_protocol else file, **options)

    replace(builtins, print=divert)


def on_each_new_thread(action: Callable[[], None]) -> None:
    def run(body: Callable[[], None]) -> None:
        action()
        body()

    replace(orrery_world, start_new_thread=lambda body, _: start_new_thread(run, (body,)))


def own_stack(innermost: Optional[FrameType] = None) -> list[tuple[str, int, str]]:
    frames = list(own_frames(innermost))[:FRAMES_MAX]
    return [(f.f_code.co_filename, f.f_lineno or f.f_code.co_firstlineno, f.f_code.co_name) for f in reversed(frames)]


def sample_stacks(from_us: int) -> None:
    """Reports where the running thread is during a step that never ends. This runs outside the scheduler."""
    timer = allocate_lock()
    timer.acquire()
    while not timer.acquire(timeout=SAMPLE_SECONDS):
        for thread, top in sys._current_frames().items() if world.now_us >= from_us else ():
            if thread != get_ident() and top.f_code is not type(world).suspend.__code__ and (stack := own_stack(top)):
                real_write(1, f"@stack {json.dumps(stack)}\t\n".encode())


def report_stacks() -> None:
    notes = bytearray()
    flush = world.flush
    last_return: list[tuple[str, int, str]] = []

    def note_return(frame: FrameType, event: str, argument: Any) -> Any:
        """Some libraries send what a handler returns, so none of the user's code is on the stack by then."""
        if not is_own(frame):
            return None
        frame.f_trace_lines = False
        if event == "return":
            last_return[:] = [(frame.f_code.co_filename, frame.f_lineno, frame.f_code.co_name)]
        return note_return

    def observe(stream: Any) -> None:
        write, unfinished = stream.write, ""

        def note(text: str) -> Any:
            nonlocal unfinished
            *lines, unfinished = (unfinished + text).split("\n")
            for line in lines:
                notes.extend(f"@stack {json.dumps(own_stack() or last_return)}\t{line}\n".encode(errors="replace"))
            return write(text)

        stream.write = note

    def flush_with_notes(ending: bytes = b"") -> None:
        flush(b"@folder %s\n" % os.fsencode(program_folder()) + notes + ending)
        last_return.clear()
        notes.clear()

    observe(sys.stdout)
    observe(sys.stderr)
    real_write(1, b"@launcher python\n")
    replace(world, flush=flush_with_notes)
    replace(pdb, set_trace=lambda **options: None)
    replace(bdb.Bdb, set_trace=lambda *args, **options: None)
    if stuck_us := os.environ.get("ORRERY_REPLAY_STUCK"):
        start_new_thread(sample_stacks, (int(stuck_us),))
    else:
        on_each_new_thread(lambda: sys.settrace(note_return))
        sys.settrace(note_return)


class Debugger(pdb.Pdb):
    def __init__(self, terminal: tuple[Any, Any]) -> None:
        super().__init__()  # Passing the streams here would disable line editing.
        self.stdin, self.stdout = terminal

    def interaction(self, *args: Any) -> None:
        simulated = sys.stdin, sys.stdout
        replace(sys, stdin=self.stdin, stdout=self.stdout)
        try:
            super().interaction(*args)
        finally:
            sys.stdin, sys.stdout = simulated

    def lookupmodule(self, filename: str) -> Optional[str]:
        """Finds the user's files by the end of their path, since the node runs in a different folder."""
        loaded = [str(getattr(module, "__file__", "")) for module in list(sys.modules.values())]
        own = [path for path in loaded if path.endswith("/" + filename) and not is_installed(path)]
        return min(own, key=len) if own else super().lookupmodule(filename)

    def set_quit(self) -> None:
        os._exit(0)  # The program could catch the usual exception.

    def stop_here(self, frame: FrameType) -> bool:
        return not is_installed(frame.f_code.co_filename) and super().stop_here(frame)


class Session:
    """Feeds the saved steps to the program, and stops at its first own line in the target step."""

    def __init__(self, path: str, target: int, terminal: tuple[Any, Any]) -> None:
        self.steps = open(path, "rb")
        self.step = -1
        self.target = target
        self.searching = False
        self.attached = False
        self.debugger = Debugger(terminal)
        # The first replay has already shown the output of the earlier steps.
        self.stderr = os.dup(2)
        os.dup2(os.open(os.devnull, os.O_WRONLY), 2)

    def next_step(self) -> bytes:
        line = self.steps.readline()
        self.step += 1
        if self.searching and self.step == self.target + 1:
            self.debugger.message("That step ran none of your code, apart from libraries.")
            for place, code in waiting_places():
                self.debugger.message(f"  A task or thread is waiting at {place} in {code}")
            self.debugger.stdout.flush()
        if not line:
            real_write(1, b"The replay has reached its last step.\n")
        elif self.step == self.target:
            os.dup2(self.stderr, 2)
            self.searching = True
            self.trace_thread()
        return line

    def trace_thread(self) -> None:
        """Python traces each thread separately, so this runs whenever a thread gets its turn."""
        if self.searching or self.attached:
            trace = self.search if self.searching else self.debugger.trace_dispatch
            for frame in own_frames():  # A program without a library waits for input in its own loop.
                frame.f_trace = trace
            sys.settrace(trace)

    def search(self, frame: FrameType, event: str, argument: Any) -> Any:
        if not self.searching or not is_own(frame):
            return None
        if event != "line" or (self.step == 0 and world.inbox):  # Skip the start-up, until init has been read.
            return self.search
        self.searching = False
        if self.step > self.target:
            now_us = world.now_us - int(os.environ.get("ORRERY_DEBUG_CLOCK_OFFSET", 0))
            self.debugger.message(f"Your code runs next at {now_us / 1e6:.3f} s.")
        self.attach(frame)
        return self.debugger.trace_dispatch(frame, event, argument)

    def attach(self, frame: FrameType) -> None:
        os.dup2(self.stderr, 2)
        self.attached = True
        self.debugger.set_trace(frame)

    def show_messages(self, fd: int, data: bytes) -> int:
        for line in data.splitlines(keepends=True) if self.step >= self.target else ():
            if not line.startswith(b'{"done"'):
                real_write(fd, line)
        return len(data)

    def install(self) -> None:
        suspend = world.suspend

        def resume_traced(queue: Any) -> None:
            suspend(queue)
            self.trace_thread()

        replace(world, steps=SimpleNamespace(readline=self.next_step), suspend=resume_traced)
        replace(orrery_world, real_write=self.show_messages)
        on_each_new_thread(self.trace_thread)
        replace(pdb, set_trace=lambda **options: self.attach(sys._getframe(1)))


def describe(value: Any) -> str:
    try:
        text = repr(value)
        if text == object.__repr__(value):
            text = f"{type(value).__name__}({getattr(value, '__dict__', '')})"
    except Exception:  # The object may be only partly initialized.
        text = type(value).__name__
    return text if len(text) <= VALUE_MAX else text[:VALUE_MAX] + "..."


def write_record(kind: str, depth: int, place: str, text: str) -> None:
    real_write(1, f"@trace {kind} {depth}\t{place}\t{' '.join(text.splitlines())}\n".encode(errors="replace"))


class CallTracer:
    """Reports the lines and values of one call, until it returns or waits."""

    def __init__(self, frame: FrameType) -> None:
        self.depth = sum(f.f_code.co_name[0] != "<" for f in own_frames(frame) if f is not frame)
        self.values: dict[str, str] = {}
        self.place = ""

    def changes(self, frame: FrameType) -> str:
        old, self.values = self.values, {
            name: describe(value) for name, value in list(frame.f_locals.items())
            if name != "self" and name[0] != "_" and not callable(value) and not isinstance(value, type(sys))
        }
        return ", ".join(f"{name} = {text}" for name, text in self.values.items() if old.get(name) != text)

    def __call__(self, frame: FrameType, event: str, argument: Any) -> "CallTracer":
        code, changes = frame.f_code, self.changes(frame)
        if not self.place:
            write_record("call", self.depth, place_of(frame), code.co_name + (changes and f", with {changes}"))
        elif changes:
            write_record("value", self.depth, self.place, changes)
        self.place = place_of(frame)
        if event == "line":
            write_record("line", self.depth, self.place, source_of(frame))
        elif event == "exception" and not issubclass(argument[0], (StopIteration, StopAsyncIteration)):
            write_record("return", self.depth, self.place, f"raises {describe(argument[1])}")
        elif event == "return" and argument is not None and "RETURN" in dis.opname[code.co_code[frame.f_lasti]]:
            write_record("return", self.depth, self.place, f"returns {describe(argument)}")
        return self


class TraceSession(Session):
    """Reports the user's lines from the target step to the last saved step."""

    def next_step(self) -> bytes:
        line = self.steps.readline()
        self.step += 1
        if not line:
            for place, code in waiting_places():
                write_record("wait", 0, place, code)
        elif self.step >= self.target:
            real_write(1, b"@trace step\n")
            self.searching = True
            self.trace_thread()
        return line

    def search(self, frame: FrameType, event: str, argument: Any) -> Any:
        if not is_own(frame) or frame.f_code.co_name.endswith(("comp>", "<genexpr>")):
            return None
        return CallTracer(frame)(frame, event, argument)

    def attach(self, frame: FrameType) -> None:
        """A trace ignores breakpoint()."""
