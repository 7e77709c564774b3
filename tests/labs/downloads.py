"""downloads.py [CLASSES]: grades random classes with known grades, in the forms that platforms and people produce.

A student whose work is in order must get exactly the right grade. Any other student must get the right grade, or keep
the old one and be named in the summary. No other cell may change. The first class uses ORRERY_SEED."""

import csv
import io
import itertools
import os
import random
import re
import subprocess
import sys
import tempfile
import zipfile
from pathlib import Path

from notebooks import name_line, passed_line

ITEMS = {"id-generator": 1, "lamport-lock": 2.5, "crdt-counter": 4}
FIRST_NAMES = ["Student", "Élève", "Студент", "学生", "Öğrenci", "Pupil-Two"]
LAST_NAMES = ["Alpha", "Bêta", "O'Gamma", "de la Delta", "Ωμέγα", "Xi"]
LAYOUTS = {
    "canvas": "{squashed}_{number}_{upload}_{file}",
    "canvas late": "{squashed}_LATE_{number}_{upload}_{file}",
    "canvas anonymous": "anon_{number}_{upload}_{file}",
    "moodle": "{name}_{number}_assignsubmission_file/{inside}{file}",
    "moodle flat": "{name}_{number}_assignsubmission_file_{file}",
    "repositories": "ds-week-1-{login}/{inside}{file}",
    "folders": "{section}/{name}/{inside}{file}",
    "attempt files": "Week 1_{login}_attempt_2026-10-05-09-{upload}_{file}",
    "attempt folders": "{number}-77 - {name} - Oct 5, 2026 {upload}/{file}",
    "numbered": "hw_1_{id}_{file}",
    "sections": "{section}/{id} {file}",
}
WRAPPERS = ["Week 1/", "cs_101_2026_fall/", "ds-week-1_submissions_2026_10_05_T_09_30_00/", "Abgaben (2)/", "2026/"]
WORKSHEET = "{number}|{name}|{login}@example.org|{section}|{old}|"
GRADEBOOKS = [
    ("Student|ID|SIS User ID|SIS Login ID|Section|Week 1 (77)|Week 11 (78)", "{last}, {first}|{number}|{id}|{login}|{section}|{old}|3"),
    ("Identifier|Full name|Email address|Status|Grade|Maximum grade|Feedback comments", f"Participant {WORKSHEET}7.50|{{comment}}"),
    ("ID|Vollständiger Name|E-Mail-Adresse|Status|Bewertung|Bestwertung|Feedback", f"Teilnehmer/in{WORKSHEET}7,50|{{comment}}"),
    ("Identifiant|Nom complet|Adresse de courriel|Statut|Note|Note maximale|Commentaires", f"Participant{WORKSHEET}7,50|{{comment}}"),
    ("Vorname|Name|Matrikelnummer|Email|Grade|Week 1|Notes", "{first}|{last}|{id}|{login}@example.org|B+|{old}|{comment}"),
]
COMMENTS = ["", "+1 for the diagram!", "- Good (see notes)", ' two\nlines; "quoted", ', "=SUM(A1)"]
ORDERLY = ["once", "once", "resubmits", "saves twice", "renames", "absent"]
TROUBLED = ["copies", "copies and renames", "damaged", "newer", "essay", "mistypes", "two computers"]
clock = itertools.count(1)


def solve(name, items, **stamp):
    return "".join(passed_line(name, item, wall_ns=next(clock), **stamp) for item in items)


def hand_in(rng, student, classmate):
    """Returns the student's files, and notes the right grade."""
    name, habit = student[rng.choice(["name", "login"])], student["habit"]
    items = rng.sample(list(ITEMS), rng.randint(1, 3))
    first = name_line(name, wall_ns=next(clock)) + solve(name, items[:1])
    whole = student["work"] = first + solve(name, items[1:])
    student["points"] = sum(ITEMS[item] for item in items)
    if habit.startswith("copies") or habit in ("absent", "essay"):
        student["points"] = None
    if habit == "copies":
        classmate["habit"] = "was copied"
    if habit == "essay":
        return {rng.choice(["essay.pdf", ".essay.pdf"]): "%PDF"}
    texts = {
        "once": [whole],
        "absent": [],
        "resubmits": [first, whole],
        "saves twice": [whole, whole],
        "renames": [whole + name_line(student["login"], wall_ns=next(clock))],
        "mistypes": [whole + name_line(f"{name}x", wall_ns=next(clock))],
        "copies": [classmate["work"]],
        "copies and renames": [classmate["work"] + name_line(name, wall_ns=next(clock))],
        "damaged": [whole[:-9]],
        "newer": [solve(name, items[1:] + ["future"], version="99.0.0")],
        "two computers": [first, name_line(name, wall_ns=next(clock)) + solve(name, items[1:])],
    }[habit]
    stem = rng.choice(["work", "lab_1_2_final", name.replace(" ", "-")])
    return dict(zip(rng.sample([f"{stem}.notebook", f"{stem} (1).notebook"], 2), texts))


def make_class(rng, layout):
    students, files = [], {}
    habits = rng.choice([ORDERLY, ORDERLY + TROUBLED])
    for i, (first, last) in enumerate(rng.sample(list(itertools.product(FIRST_NAMES, LAST_NAMES)), rng.randint(1, 7))):
        student = dict(first=first, last=last, name=f"{first} {last}", squashed=re.sub(r"\W", "", last + first).lower(), login=f"user{i}",
                       number=201 + i, id=7001 + i, section=rng.choice(["Monday", "Friday"]), old=rng.choice(["", "", "6"]),
                       comment=rng.choice(COMMENTS), habit=rng.choice(habits) if i else "once")
        students.append(student)
        for file, text in hand_in(rng, student, students[0]).items():
            files[layout.format(**student, file=file, upload=9000 + len(files), inside=rng.choice(["", "src/", "a/b/"]))] = text
    files.update(dict.fromkeys(rng.sample(["scores.csv", "index.html", ".DS_Store"], rng.randint(0, 2)), "x"))
    wrapper = "".join(rng.sample(WRAPPERS, rng.randint(0, 2)))
    return students, {wrapper + path: text for path, text in rng.sample(list(files.items()), len(files))}


def write_download(rng, folder, files):
    with zipfile.ZipFile(folder / "in.zip", "w", rng.choice([zipfile.ZIP_STORED, zipfile.ZIP_DEFLATED])) as archive:
        for path, text in files.items():
            archive.writestr(path, text)
        if rng.random() < 0.5:
            return "in.zip"
        archive.extractall(folder / "in")
    return "in"


def find_problems(students, files, before, column, run):
    after = list(csv.reader(io.StringIO(run.stdout), delimiter=";" if ";" in run.stdout.split("\n")[0] else ","))
    if [row[:column] + row[column + 1:] for row in after] != [row[:column] + row[column + 1:] for row in before]:
        yield "another cell changed"
        return
    for student, row in zip(students, after[1:]):
        if row[column].replace(",", ".") == (f"{student['points']:g}" if student["points"] else student["old"]):
            continue
        named = any(str(student[key]) in run.stderr for key in ("name", "login", "squashed", "id"))
        if student["habit"] in ORDERLY or row[column] != student["old"] or not named or run.returncode != 1:
            yield f"{student['name']} ({student['habit']}) got '{row[column]}' instead of {student['points']}"
    if all(student["habit"] in ORDERLY for student in students) and run.returncode != 0:
        yield "an orderly class failed"
    replaced = sum(old[column] not in ("", new[column]) for old, new in zip(before, after))
    if f"replacing {replaced} earlier" not in run.stderr or not re.search(rf"^{len(files)} files?:", run.stderr, re.M):
        yield "the summary's counts are wrong"


def check_class(seed, folder):
    rng = random.Random(seed)
    students, files = make_class(rng, rng.choice(list(LAYOUTS.values())))
    headings, cells = (line.split("|") for line in rng.choice(GRADEBOOKS))
    table = [headings, *([cell.format(**student) for cell in cells] for student in students)]
    with open(folder / "export.csv", "w", encoding=rng.choice(["utf-8", "utf-8-sig", "utf-16"]), newline="") as export:
        csv.writer(export, delimiter=rng.choice(",;\t"), quoting=rng.choice([csv.QUOTE_ALL, csv.QUOTE_MINIMAL]),
                   lineterminator=rng.choice(["\n", "\r\n"])).writerows(table)
    (folder / "set.yaml").write_text("title: Week 1\nitems:\n" + "".join(f"- {{programming: {item}, points: {n}}}\n" for item, n in ITEMS.items()))
    command = [f"{os.environ['ORRERY_BIN']}/orrery", "grade", write_download(rng, folder, files), "--problem-set", "set.yaml", "--gradebook", "export.csv"]
    run = subprocess.run(command, cwd=folder, capture_output=True, encoding="utf-8-sig", check=False)
    problems = list(find_problems(students, files, table, cells.index("{old}"), run))
    if problems:
        print(f"Seed {seed}: {'; '.join(problems)}", *sorted(files), run.stdout, run.stderr, sep="\n")
    return not problems


first_seed, count = int(os.environ.get("ORRERY_SEED", 1)), int(sys.argv[1]) if sys.argv[1:] else 20
failed = 0
for class_seed in range(first_seed, first_seed + count):
    with tempfile.TemporaryDirectory() as scratch:
        failed += not check_class(class_seed, Path(scratch))
print(f"{count} classes from seed {first_seed}, {failed} failed")
sys.exit(failed > 0)
