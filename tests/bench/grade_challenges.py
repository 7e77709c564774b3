"""Grades 300 students who each solved 60 challenges."""

import csv
import json
import os
import subprocess
import sys
import tempfile
import time
from pathlib import Path

from notebooks import challenge_line, name_line, released_plans

STUDENTS = 20 if os.environ.get("ORRERY_BENCH_QUICK") else 300

plans = released_plans()
students = [f"student{i}" for i in range(STUDENTS)]
with tempfile.TemporaryDirectory() as folder:
    os.chdir(folder)
    os.environ["XDG_STATE_HOME"] = folder
    Path("set.yaml").write_text("items:\n" + "".join(f"  - challenge: {name}\n" for name in plans))
    for student in students:
        Path(student).write_text(name_line(student) + "".join(challenge_line(student, *solved) for solved in plans.items()))
    began = time.monotonic()
    command = [f"{os.environ['ORRERY_BIN']}/orrery", "grade", *students, "--problem-set=set.yaml", "--csv"]
    table = subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout
    seconds = time.monotonic() - began
if [row["total"] for row in csv.DictReader(table.splitlines())] != [str(len(plans))] * STUDENTS:
    sys.exit("a correct solution did not get its points")
what = f"grading {STUDENTS} students with {len(plans)} challenges each"
print(json.dumps({"what": what, "value": round(seconds, 1), "unit": "s", "aim": "< 60", "met": seconds < 60}))
