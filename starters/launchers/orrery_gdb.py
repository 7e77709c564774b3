"""gdb runs this script for `orrery debug`. It stops a C program at its first own function in the target step."""

import importlib
import os
import re
from typing import Iterator

gdb = importlib.import_module("gdb")  # The module exists only inside gdb.


def own_functions() -> Iterator[tuple[str, str]]:
    """Yields each function's file and name. Call this before the shared libraries are loaded."""
    for section in gdb.execute("info functions -n", to_string=True).split("\nFile ")[1:]:
        file = section.split(":\n")[0]
        if os.path.basename(file) != "orrery.h" and not file.startswith(("/usr/include/", "/usr/lib/")):
            for name in re.findall(r"^\d+:.*?(\w+)\(", section, re.M):
                yield file, name


def main() -> None:
    steps, output = os.environ["ORRERY_DEBUG_STEPS"], os.environ["ORRERY_DEBUG_OUTPUT"]
    for setting in ("confirm off", "follow-fork-mode child", "print inferior-events off", "environment ORRERY_STEP 1"):
        gdb.execute(f"set {setting}")
    functions = list(own_functions())
    step = gdb.Breakpoint("orrery_step", internal=True)
    step.silent = True
    step.ignore_count = int(os.environ["ORRERY_DEBUG_STOP"])
    gdb.execute(f"run {os.environ['ORRERY_DEBUG_ARGUMENTS']} <{steps} >{output} 2>&1", to_string=True)
    os.write(os.open(output, os.O_WRONLY | os.O_NOCTTY), b"@target\n")
    reached, step.ignore_count = step.hit_count, 1 << 30
    entries = [gdb.Breakpoint(source=file, function=name, internal=True) for file, name in functions]
    for entry in entries:
        entry.silent = True
    gdb.execute("continue", to_string=True)
    running = gdb.selected_inferior().pid != 0
    if step.hit_count > reached or not running:
        print("That step ran none of your code." + (" This is the next step that does." if running else ""))
    for point in (step, *entries):
        point.delete()
    if running:
        gdb.execute("frame")


main()
