"""Extends the Python launcher for a replay of saved steps.

`orrery debug` first checks the program's output, and the launcher reports the stack behind each line. It then starts
the program again with the steps in a file, which leaves the terminal to pdb.
"""

import bdb
import builtins
import json
import os
import pdb
import re
import sys
from types import FrameType, SimpleNamespace
from typing import Any, Callable, Iterator, Optional

import orrery_world
from orrery_world import LIBRARY_FOLDERS, real_write, replace, world

FRAMES_MAX = 3


def is_own(frame: FrameType) -> bool:
    file = frame.f_code.co_filename
    return not file.startswith((*LIBRARY_FOLDERS, "<")) and not file.endswith("/orrery.py") and "-packages/" not in file


def own_frames() -> Iterator[FrameType]:
    """Yields the innermost frame first, and leaves out the code that started the event loop."""
    frame: Optional[FrameType] = sys._getframe()
    while frame and frame.f_code.co_name != "run_forever":
        if is_own(frame):
            yield frame
        frame = frame.f_back


def divert_prints() -> None:
    """Sends an added print() to stderr, where it is not buffered and cannot damage a message."""
    real_print = print

    def divert(*values: Any, file: Any = None, **options: Any) -> None:
        is_protocol = not values or re.match(r'\s*({\s*"|$)', str(values[0]))
        real_print(*values, file=sys.stderr if file is None and not is_protocol else file, **options)

    replace(builtins, print=divert)


def report_stacks() -> None:
    notes = bytearray()
    flush = world.flush

    def observe(stream: Any) -> None:
        write, unfinished = stream.write, ""

        def note(text: str) -> Any:
            nonlocal unfinished
            *lines, unfinished = (unfinished + text).split("\n")
            for line in lines:
                frames = [[f.f_code.co_filename, f.f_lineno, f.f_code.co_name] for f in own_frames()]
                notes.extend(f"@stack {json.dumps(frames[:FRAMES_MAX][::-1])}\t{line}\n".encode(errors="replace"))
            return write(text)

        stream.write = note

    def flush_with_notes(ending: bytes = b"") -> None:
        flush(bytes(notes) + ending)
        notes.clear()

    observe(sys.stdout)
    observe(sys.stderr)
    real_write(1, b"@launcher python\n")
    replace(world, flush=flush_with_notes)
    replace(pdb, set_trace=lambda **options: None)
    replace(bdb.Bdb, set_trace=lambda *args, **options: None)


class Debugger(pdb.Pdb):
    def set_quit(self) -> None:
        os._exit(0)  # The program could catch the usual exception.

    def stop_here(self, frame: FrameType) -> bool:
        return is_own(frame) and super().stop_here(frame)


class Session:
    """Feeds the saved steps to the program, and stops at its first own line in the target step."""

    def __init__(self, path: str, target: int, terminal: tuple[Any, Any]) -> None:
        self.steps = open(path, "rb")
        self.step = -1
        self.target = target
        self.searching = False
        self.attached = False
        self.debugger = Debugger(stdin=terminal[0], stdout=terminal[1])
        # The first replay has already shown the output of the earlier steps.
        self.stderr = os.dup(2)
        os.dup2(os.open(os.devnull, os.O_WRONLY), 2)

    def next_step(self) -> bytes:
        line = self.steps.readline()
        self.step += 1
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
        if event != "line":
            return self.search
        self.searching = False
        if self.step > self.target:
            self.debugger.message(f"That step ran none of your code. It runs next at {world.now_us / 1e6:.3f} s.")
        self.attach(frame)
        self.debugger.set_step()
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
        suspend, start_new_thread = world.suspend, getattr(orrery_world, "start_new_thread")

        def resume_traced(queue: Any) -> None:
            suspend(queue)
            self.trace_thread()

        def run_traced(body: Callable[[], None]) -> None:
            self.trace_thread()
            body()

        replace(world, steps=SimpleNamespace(readline=self.next_step), suspend=resume_traced)
        replace(orrery_world, real_write=self.show_messages, start_new_thread=lambda body, _: start_new_thread(run_traced, (body,)))
        replace(pdb, set_trace=lambda **options: self.attach(sys._getframe(1)))
