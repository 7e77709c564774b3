"""Grades 200 students who each solved ten tasks, and compares that with playing their solutions."""

import csv
import json
import os
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from pathlib import Path

from notebooks import solved_line

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
STUDENTS = int(os.environ.get("ORRERY_STUDENTS", 20 if os.environ.get("ORRERY_BENCH_QUICK") else 200))
LABS = ("heartbeat", "gossip", "raft", "two-phase-commit", "quorum", "wal", "rate-limiting", "cap", "producer-acks", "consumer-groups")


def orrery(*words):
    return subprocess.run([ORRERY, *words], stdout=subprocess.PIPE, text=True, check=True).stdout


def hand_in(student):
    attempts = (orrery("task", task, "--student", student, "--headless", "--solution", "--json") for task in tasks)
    Path(student).write_text("".join(solved_line(student, task, json.loads(text)) for task, text in zip(tasks, attempts)))


# The kinds take turns, so that all three are represented.
tasks = [json.loads(orrery("tasks", lab, "--json"))[i % 3]["name"] for i, lab in enumerate(LABS)]
students = [f"student{i}" for i in range(STUDENTS)]
with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    os.environ["XDG_STATE_HOME"] = folder
    began = time.monotonic()
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        list(pool.map(hand_in, students))
    solved = time.monotonic()
    rows = list(csv.DictReader(orrery("grade", *students, "--csv").splitlines()))
    seconds = time.monotonic() - solved
if [row["total"] for row in rows] != [str(len(tasks))] * STUDENTS:
    sys.exit("a correct solution did not get its points")
print(json.dumps({"what": "playing the solutions", "value": round(solved - began, 1), "unit": "s"}))
what = f"grading {STUDENTS} students with ten tasks each"
print(json.dumps({"what": what, "value": round(seconds, 1), "unit": "s", "aim": "< 120", "met": seconds < 120}))
