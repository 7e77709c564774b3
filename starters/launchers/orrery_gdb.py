"""gdb runs this script for `orrery debug`. It stops a C program at its first own function in the target step.

With --trace, it writes the records that observer/cli/programs/debug_trace.h describes instead.
"""

import importlib
import json
import linecache
import os
import re
import signal
import threading
from typing import Any, Iterator

gdb = importlib.import_module("gdb")  # The module exists only inside gdb.


def own_functions() -> Iterator[tuple[str, str]]:
    """Yields each function's file and name. Call this before the shared libraries are loaded."""
    for section in gdb.execute("info functions -n", to_string=True).split("\nFile ")[1:]:
        file = section.split(":\n")[0]
        if os.path.basename(file) != "orrery.h" and not file.startswith(("/usr/include/", "/usr/lib/")):
            for name in re.findall(r"^\d+:.*?(\w+)\(", section, re.M):
                yield file, name


def read_variables(frame: Any, line: int) -> dict[str, str]:
    """Returns the arguments, and the local variables that are declared above this line or in its loop."""
    values: dict[str, str] = {}
    block = frame.block()
    while not block.is_static:
        for symbol in block:
            if symbol.is_argument or (symbol.is_variable and symbol.line < line):
                text = symbol.value(frame).format_string(max_elements=40, max_depth=1)
                if not re.fullmatch(r"0x\w\w+", text):  # An address says nothing.
                    values.setdefault(symbol.name, re.sub(r'0x\w+ (?=["<])', "", text))
        block = block.superblock
    return values


def own_frames(functions: set[tuple[str, str]]) -> Iterator[Any]:
    """Yields the innermost frame first, and leaves out main()."""
    frame = gdb.newest_frame()
    while frame:
        if frame.function() and frame.name() != "main" and (frame.function().symtab.filename, frame.name()) in functions:
            yield frame
        frame = frame.older()


def report_stuck_stack(functions: set[tuple[str, str]]) -> None:
    """Interrupts a step that never ends, and writes its stack as the launchers do."""
    timer = threading.Timer(1, os.kill, (gdb.selected_inferior().pid, signal.SIGINT))
    mask = signal.pthread_sigmask(signal.SIG_BLOCK, signal.valid_signals())  # gdb needs its signals on the main thread.
    timer.start()
    signal.pthread_sigmask(signal.SIG_SETMASK, mask)
    gdb.execute("continue", to_string=True)
    timer.cancel()
    if gdb.selected_inferior().pid:
        stack = [(f.find_sal().symtab.fullname(), f.find_sal().line, f.name()) for f in own_frames(functions)]
        os.write(1, f"\n@stack {json.dumps(stack[:3][::-1])}\n".encode())


def trace(step: Any, functions: set[tuple[str, str]]) -> None:
    """Steps through the user's functions, each of which has a breakpoint, until the program ends."""
    calls: dict[int, tuple[Any, str, dict[str, str]]] = {}  # The frame, place and variables at each depth.
    steps = step.hit_count - 1
    while True:
        os.write(1, b"\n@trace step\n" * (step.hit_count - steps))
        steps = step.hit_count
        if not gdb.selected_inferior().pid:
            return
        own = list(own_frames(functions))
        depth = len(own) - 1
        calls = {at: call for at, call in calls.items() if at <= depth}
        if own and own[0] == gdb.newest_frame():
            frame, where = own[0], own[0].find_sal()
            place, values = f"{os.path.basename(where.symtab.filename)}:{where.line}", read_variables(frame, where.line)
            _, previous, known = calls[depth] if depth in calls and calls[depth][0] == frame else (None, "", {})
            changes = ", ".join(f"{name} = {text}" for name, text in values.items() if known.get(name) != text)
            source = linecache.getline(where.symtab.fullname(), where.line).strip()
            for kind, at, text in (
                ("value", previous, changes) if previous else ("call", place, frame.name() + (changes and f", with {changes}")),
                ("line", place, source if place != previous and source not in "{}" else ""),
            ):
                if text:
                    os.write(1, f"\n@trace {kind} {depth}\t{at}\t{text}\n".encode(errors="replace"))
            calls[depth] = frame, place, values
        gdb.execute("continue" if not own else "next" if own[0] == gdb.newest_frame() else "finish", to_string=True)


def main() -> None:
    steps, output = os.environ["ORRERY_DEBUG_STEPS"], os.environ["ORRERY_DEBUG_OUTPUT"]
    for setting in ("confirm off", "follow-fork-mode child", "print inferior-events off", "environment ORRERY_STEP 1"):
        gdb.execute(f"set {setting}")
    functions = list(own_functions())
    step = gdb.Breakpoint("orrery_step", internal=True)
    step.silent = True
    step.ignore_count = int(os.environ["ORRERY_DEBUG_STOP"])
    arguments = f"{os.environ['ORRERY_DEBUG_ARGUMENTS']} <{steps} >{output} 2>&1"
    gdb.execute(f"run {arguments}", to_string=True)
    gdb.execute(f"set args {arguments}")  # The program has forked, and the user's `run` applies to the child.
    os.write(os.open(output, os.O_WRONLY | os.O_NOCTTY), b"@target\n")
    reached, step.ignore_count = step.hit_count, 1 << 30
    if os.environ.get("ORRERY_DEBUG_TRACE") == "stack":
        if gdb.selected_inferior().pid:
            report_stuck_stack(set(functions))
        return
    entries = [gdb.Breakpoint(source=file, function=name, internal=True) for file, name in functions]
    for entry in entries:
        entry.silent = True
    if os.environ.get("ORRERY_DEBUG_TRACE"):
        trace(step, set(functions))
        return
    gdb.execute("continue", to_string=True)
    running = gdb.selected_inferior().pid != 0
    if step.hit_count > reached or not running:
        print("That step ran none of your code." + (" This is the next step that does." if running else ""))
    for point in (step, *entries):
        point.delete()
    if running:
        gdb.execute("frame")


main()
