"""Writes notebook lines by hand, as a dishonest student or a benchmark would."""

import base64
from pathlib import Path


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number, value):
    if isinstance(value, int):
        return varint(number << 3) + varint(value)
    data = value.encode() if isinstance(value, str) else value
    return varint(number << 3 | 2) + varint(len(data)) + data


def crc32c(data):
    crc = 0xFFFFFFFF
    for byte in data:
        crc ^= byte
        for _ in range(8):
            crc = crc >> 1 ^ (0x82F63B78 if crc & 1 else 0)
    return crc ^ 0xFFFFFFFF


def solved_line(student, task, attempt):
    """A line that says that the task was solved. `attempt` is like the output of `orrery task --headless --json`."""
    packed = field(1, student) + b"".join(field(2, setting) for setting in attempt["settings"])
    packed += b"".join(field(3, field(1, given["at_ns"]) + field(2, given["line"])) for given in attempt["commands"])
    packed += field(4, attempt["end_ns"]) + field(5, attempt["cause"]) + field(6, 1) + field(10, attempt.get("revision", 0))
    packed += field(11, attempt.get("edition", 0))
    packed += field(20, field(1, attempt["situation"])) if "situation" in attempt else b""
    return line(field(1, task) + field(12, packed))  # NotebookEntry in lab.proto and TaskAttempt in attempt.proto


def challenge_line(student, name, plan, passed=1):
    attempt = field(1, student) + (field(3, field(2, plan)) if plan else b"") + field(6, passed)
    return line(field(1, f"challenge:{name}") + field(2, f"challenge:{name}") + field(12, attempt) + field(13, student))


def released_plans():
    """Returns solutions that students may have handed in, by the names of their challenges."""
    rows = Path(__file__).with_name("released-plans.txt").read_text().splitlines()
    return dict(row.split(": ") for row in rows if not row.startswith("#"))


def passed_line(student, assignment, program="", **stamp):
    """A line that says that a programming assignment was passed."""
    attempt = field(1, student) + field(6, 1)
    return line(field(1, assignment) + field(2, "programming") + field(12, attempt) + field(13, student) + field(14, program), **stamp)


def failed_line(student, assignment, scenario, program="", **stamp):
    result = field(1, assignment) + field(2, "programming") + field(5, f"failed in the scenario {scenario}")
    return line(result + field(12, field(1, student)) + field(13, student) + field(14, program), **stamp)


def name_line(student, **stamp):
    return line(field(2, "name") + field(12, field(1, student)), **stamp)


def former_name_line(student, former):
    return line(field(2, "formerly") + field(4, former) + field(12, field(1, student)) + field(13, student))


def line(entry, wall_ns=0, version=""):
    entry += field(7, wall_ns) + field(15, version)
    return f"{crc32c(entry):08x} {base64.b64encode(entry).decode()}\n"
