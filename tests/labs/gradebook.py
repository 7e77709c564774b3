"""Grades downloads from course services, and fills in their gradebooks."""

import csv
import io
import itertools
import json
import os
import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path

from notebooks import failed_line, name_line, passed_line

ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
IDS, LOCK = "id-generator", "lamport-lock"
CANVAS = [["Student", "ID", "SIS User ID", "SIS Login ID", "Section", "Week 1 (77)", "Current Score"],
          ["Points Possible", "", "", "", "", "7.5", "(read only)"],
          ["Un, Élève", "1001", "007", "s1", 'The "A"\ngroup', "", "-1"],
          ["Un, Élève", "1002", "008", "s2", "B", "1", ""],
          ["C, Student", "1003", "009", "s3", "B", "EX", ""]]


def write(files):
    for name, text in files.items():
        Path(name).parent.mkdir(parents=True, exist_ok=True)
        Path(name).write_bytes(text if isinstance(text, bytes) else text.encode())


def orrery(*words):
    return subprocess.run([ORRERY, *words], capture_output=True, encoding="utf-8-sig", errors="surrogateescape", check=False)


def result(verdict="proven", name=IDS, **more):
    return json.dumps({"verdict": verdict, "complete": True, "assignments": [{"id": name, "passed": verdict == "proven"}], **more})


def as_csv(rows, **dialect):
    text = io.StringIO()
    csv.writer(text, **dialect).writerows(rows)
    return text.getvalue()


def zipped(files):
    data = io.BytesIO()
    with zipfile.ZipFile(data, "w") as archive:
        for name, text in files.items():
            archive.writestr(name, text)
    return data.getvalue()


class Course(unittest.TestCase):
    def setUp(self):
        os.chdir(tempfile.mkdtemp())
        write({"set.yaml": f"title: Week 1\nitems: [{{programming: {IDS}, points: 5}}, {{programming: {LOCK}, points: 2.5}}]\n"})

    def totals(self, *words):
        self.rows = list(csv.DictReader(io.StringIO(orrery("grade", "--problem-set", "set.yaml", "--csv", *words).stdout)))
        for row in self.rows:
            for heading, points in list(row.items())[2:-4]:
                if points == "0":
                    self.assertRegex(row["notes"], f"{heading.split()[0]} |no notebook")
        return [row["total"] for row in self.rows]

    def fill(self, exported, *flags, delimiter=","):
        write({"export.csv": exported})
        self.done = orrery("grade", "in", "--problem-set", "set.yaml", "--gradebook", "export.csv", *flags)
        return list(csv.reader(io.StringIO(self.done.stdout), delimiter=delimiter))


class Downloads(Course):
    def test_each_service_gives_one_row_per_student(self):
        layouts = {"canvas": "student{s}_LATE_10{s}_9{s}{i}_{file}", "moodle": "Student {s}_10{s}_assignsubmission_file/x/{file}",
                   "flat": "Student {s}_10{s}_assignsubmission_file_{file}", "github": "week-1-submissions/week-1-student{s}/src/{file}"}
        write({"results/student-2/any.json": result()})
        for folder, layout in layouts.items():
            students = [{"a.notebook": passed_line("Student 1", IDS), "renamed.txt": passed_line("student 1", LOCK), "node.py": "pass"},
                        {"student1_101_assignsubmission_file_.notebook": name_line("Student 2")}, {"essay.pdf": "%PDF"}]
            for s, files in enumerate(students, 1):
                write({f"{folder}/{layout.format(s=s, i=i, file=file)}": text for i, (file, text) in enumerate(files.items())})
            write({f"{folder}/.DS_Store": "", f"{folder}/__MACOSX/x": ""})
            self.assertEqual(self.totals(folder), ["7.5", "0", ""], folder)
            self.assertEqual(self.totals(folder, "--results", "results"), ["", "5", ""], folder)

    def test_results_inside_an_archive_are_read(self):
        write({"in/a.notebook": name_line("a"), "results/a.zip": zipped({"any.json": result()})})
        self.assertEqual(self.totals("in", "--results", "results"), ["5"])

    def test_a_second_file_that_could_change_the_grade_is_named(self):
        write({"in/a_1_2_work": passed_line("a", IDS), "in/a_1_3_final.7z": "7z", "in/a_1_4_example": passed_line("", LOCK)})
        self.assertEqual(self.totals("in"), ["7.5"])
        self.assertRegex(self.rows[0]["notes"], "final.7z is an archive.*example has no student name")

    def test_numbers_in_ordinary_file_names_do_not_merge_students(self):
        write({f"in/week_1_2_{name}": passed_line(name, IDS) for name in "ab"})
        self.assertEqual(self.totals("in"), ["5", "5"])

    def test_an_archive_that_was_unpacked_stays_with_its_student(self):
        write({"in/a_1_2_work.zip": zipped({"x": passed_line("a", IDS)}), "in/a_1_2_work/x": passed_line("a", IDS)})
        self.assertEqual(self.totals("in"), ["5"])

    def test_an_archive_may_use_a_windows_code_page_and_have_trailing_bytes(self):
        archive = zipped({"Zo# M#ller_7_assignsubmission_file/work": passed_line("Zoë Müller", IDS)})
        unflagged = zipped({"Zo## M##ller_7_assignsubmission_file/work": passed_line("Zoë Müller", IDS)})
        for named, ending in itertools.product((archive.replace(b"Zo# M#", "Zoë Mü".encode("cp437")),
                                                unflagged.replace(b"Zo## M##", "Zoë Mü".encode())), (b"", b"\n", bytes(500))):
            write({"in.zip": named + ending})
            self.assertEqual(self.totals("in.zip"), ["5"])
            self.assertIn("Zoë Müller_7", str(self.rows))
        write({"in.zip": zipped({"a.zip": archive, "b": "text"})[:-30]})
        self.assertIn("damaged", orrery("grade", "in.zip").stderr)

    def test_a_date_in_a_file_name_is_not_an_id(self):
        write({"book.csv": as_csv([*CANVAS[:2], ["Lee, Ann", "1004", "", "", "B", "", ""]])})
        for date in ("2026_10_05", "5_10_2026", "10_05_26_final", "20261005_1430_v2"):
            write({f"{date}/AnnLee_{date}.notebook": passed_line("Ann Lee", IDS)})
            self.assertIn("1004,,,B,5", orrery("grade", date, "--problem-set", "set.yaml", "--gradebook", "book.csv").stdout)

    def test_only_a_program_that_never_ran_is_doubtful(self):
        crash = {"verdict": "refuted", "findings": [{"verdict": "refuted", "invariant": "protocol"}]}
        for name, scenarios, total in ((IDS, [crash], ""), ("earlier-stage", [crash], ""), (IDS, [{**crash, "started": True}], "0"),
                                       (IDS, [{"verdict": "proven"}, crash], "0")):
            write({"results/a/any.json": result("refuted", name, scenarios=scenarios)})
            self.assertEqual(self.totals("--results", "results"), [total], scenarios)

    def test_names_in_an_archive_are_only_labels(self):
        works = [passed_line(name, IDS, "// code") for name in "abcd"]
        write({"in.zip": zipped({"../a": works[0], "x\\b.zip": zipped({"work": works[1]}), "..": works[2], "/d": works[3]})})
        self.assertEqual(self.totals("in.zip", "--programs", "out"), ["5"] * 4)
        self.assertEqual((sorted(os.listdir()), len(os.listdir("out"))), (["grades.html", "in.zip", "out", "set.yaml"], 4))

    def test_an_unusable_archive_is_refused_but_does_not_stop_a_class(self):
        good = zipped({"a": passed_line("a", IDS), "notes": "some text"})

        def patched(at, value):
            at += good.index(b"PK\1\2")  # The first entry of the central directory.
            return good[:at] + value + good[at + len(value):]

        for archive, cause in ((good[:-30], "damaged"), (good.replace(b"some", b"same"), "damaged"), (patched(24, b"\1"), "damaged"),
                               (patched(27, b"\x7f"), "1 GB"), (patched(8, b"\1"), "password"), (patched(10, b"\x0e"), "Deflate")):
            write({"bad.zip": archive, "in.zip": zipped({"a_1_2_work.zip": archive, "b_3_4_work": passed_line("b", IDS)})})
            run = orrery("grade", "bad.zip")
            self.assertEqual((run.returncode, run.stdout, self.totals("in.zip")), (2, "", ["", "5"]))
            self.assertIn(cause, run.stderr)
            self.assertIn(cause, self.rows[0]["notes"])

    def test_thousands_of_files(self):
        files = {f"in/s{i // 50}_{i // 50}_{i}_file": "" if i % 50 else passed_line(f"s{i // 50}", IDS) for i in range(5000)}
        write(files)
        self.assertEqual([self.totals("in"), self.totals(*files)], [["5"] * 100] * 2)

    def test_nobody_collects_a_classmates_points(self):
        work = passed_line("a", IDS)
        files = {"in/w-a/work": work, "in/w-b/a.notebook": name_line("b"), "in/w-c/a/copy": work, "in/w-d-a/renamed": work + name_line("d")}
        write({**files, "results/a/any.json": result()})
        Path("in/w-b/link").symlink_to("../w-a")
        for paths in (["in"], files):
            for flags in ([], ["--results", "results"], ["--accept-other-names"]):
                self.assertEqual(self.totals(*paths, *flags), ["5", "0", "", "0" if "results" in flags else ""], (paths, flags))
                self.assertEqual([list(row.values())[2] for row in self.rows], ["5", "0", "0", "0"])

    def test_a_result_that_fits_two_students_goes_to_neither(self):
        write({"in/same_1_8_x": name_line("s1"), "in/same_2_9_x": name_line("s2"), "results/same/any.json": result()})
        self.assertEqual(self.totals("in", "--results", "results"), ["", "", "5"])
        os.rename("results/same", "results/same_2")
        self.assertEqual(self.totals("in", "--results", "results"), ["0", "5"])

    def test_results_in_other_encodings_and_inconclusive_ones(self):
        write({"r/a/x.json": result().encode("utf-16"), "r/b/x.json": result().encode("utf-8-sig"),
               "r/c/x.json": result("unknown", scenarios=[{"limit": "Out of threads."}])})
        self.assertEqual(self.totals("--results", "r"), ["5", "5", ""])
        self.assertRegex(self.rows[2]["notes"], "inconclusive.*Out of threads")

    def test_the_checksum_ignores_the_folder_and_notices_every_zero(self):
        def id_of(folder, more=""):
            write({f"{folder}/assignment.yaml": f"title: T\nworkload: g-set\nscenarios: [{{name: calm{more}}}]\n", f"{folder}/statement.md": ""})
            run = orrery("assignments", f"./{folder}", "--json")
            return json.loads(run.stdout)[0]["id"] if run.returncode == 0 else "refused"

        id_of("own")
        write({"set.yaml": "items: [{programming: ./own}]\n", "in/a": passed_line("a", id_of("own-a")), "r/a/x.json": result(name=id_of("other"))})
        self.assertEqual([self.totals("in"), self.totals("in", "--results", "r")], [["1"], ["1"]])
        for key in ("rate", "nodes", "seeds", "key_count", "max_txn_length", "max_writes_per_key", "concurrency"):
            self.assertNotEqual(id_of("own", f", {key}: 0"), id_of("own"), key)

    def test_the_program_that_got_furthest_is_extracted_in_any_order(self):
        lines = [failed_line("a", "two-phase-commit", scenario, f"// {scenario}") for scenario in ("crashes", "in-doubt")]
        write({"set.yaml": "items: [{programming: two-phase-commit, partial: recommended}]\n"})
        for order in lines, lines[::-1]:
            for flags in [], ["--problem-set", "set.yaml"]:
                write({"in/a_1_2_x": name_line("a") + "".join(order)})
                orrery("grade", "in", "--programs", "out", *flags)
                self.assertEqual(Path("out/a_1/two-phase-commit.js").read_text(), "// in-doubt")

    def test_a_failure_is_recorded_again_after_an_upgrade(self):
        notebook = Path("state/orrery/notebook")
        write({notebook: name_line("a") + failed_line("a", IDS, "partitions", version="1.4.0")})
        for _ in range(2):
            command = [ORRERY, "try", IDS, "--no-shrink", "--no-record", "--", "true"]
            subprocess.run(command, env=os.environ | {"XDG_STATE_HOME": os.path.abspath("state")}, capture_output=True, check=False)
            self.assertEqual(len(notebook.read_text().splitlines()), 3)

    def test_programs_are_extracted_and_stay_text(self):
        write({"in/a_1_2_x": passed_line("a", IDS, "// old")})
        self.totals("in", "--programs", "out")
        write({"in/a_1_2_x": passed_line("a", IDS, "// old") + passed_line("a", IDS, "// <script>")})
        self.totals("in", "--programs", "out")
        self.assertEqual(Path(f"out/a_1/{IDS}.js").read_text(), "// <script>")
        self.assertIn("// &lt;script&gt;", Path("grades.html").read_text())


class Gradebooks(Course):
    def test_canvas_as_spreadsheets_save_it(self):
        write({"in/unélève_1001_1_x": passed_line("s1", IDS), "in/cstudent_1003_2_x": passed_line("s3", IDS)})
        expected = [row[:5] + ["5"] + row[6:] if row[1] == "1001" else row for row in CANVAS]
        text = as_csv(CANVAS)
        for saved in (text, text.encode("utf-8-sig"), as_csv(CANVAS, delimiter="\t").encode("utf-16"),
                      as_csv(CANVAS, quoting=csv.QUOTE_ALL, lineterminator="\r").replace("\r", ",,\r"), f"sep=,\nGrades,,\n\n{text},,,\n",
                      text.replace("1001", '"1,001.00"')):
            self.assertEqual((self.fill(saved), self.done.returncode), (expected, 0), saved)
        filled = self.fill(as_csv(CANVAS, delimiter=";"), "--column", "New", delimiter=";")
        self.assertEqual([row[-1] for row in filled], ["New", "7,5", "5", "", "5"])

    def test_the_copy_has_a_byte_order_mark_only_if_the_export_had_one(self):
        write({"in/unélève_1001_1_x": passed_line("s1", IDS)})
        for encoding, marked in ("utf-8", False), ("cp1252", False), ("utf-8-sig", True), ("utf-16", True):
            self.fill(as_csv(CANVAS).encode(encoding))
            printed = subprocess.run(self.done.args, capture_output=True, check=False).stdout
            self.assertEqual(printed.startswith("\ufeff".encode()), marked, encoding)

    def test_another_encoding_is_copied_unchanged_if_ids_or_ascii_names_match(self):
        cases = [("cp1252", "unélève_1001_1_x", "Student,ID,Section,WEEK 1\n€ Un Élève,1001,Größe,{}\n"),
                 ("cp1251", "ким_1001_1_x", "Student,ID,Section,Week 1\nКим Дина,1001,А,{}\n"),
                 ("cp1251", "Дина Ким_12_assignsubmission_file_/x", "Identifier,Full name,Grade\nParticipant 12,Дина Ким,{}\n"),
                 ("mac_roman", "Zoë Ölz_12_assignsubmission_file_/x", "Identifier;Full name;Grade\nParticipant 12;Zoë Ölz;{}\n"),
                 ("shift_jis", "s1.notebook", "Name,Username,Week 1\n表 太郎,s1,{}\n山田,s2,\n")]
        for encoding, name, table in cases:
            self.setUp()
            write({f"in/{name}": passed_line("s1", IDS)})
            self.fill(table.format("").encode(encoding))
            self.assertEqual(self.done.stdout.encode(errors="surrogateescape"), table.format(5).encode(encoding), self.done.stderr)
            self.assertNotIn("UTF-8", self.done.stderr)

    def test_utf8_is_required_to_match_text_outside_ascii(self):
        write({"in/x.notebook": passed_line("José Ruiz", IDS)})
        for table, flags, code in (("Name\nJosé Ruiz\n", [], 1), ("Name\nJosé Ruiz\nJose Ruiz\n", [], 1), ("Prénom\nJosé\n", [], 2),
                                   ("Name,Übung\nAnn,\n", ["--column", "Übung"], 2)):
            filled = self.fill(table.encode("cp1252"), *flags)
            self.assertEqual((self.done.returncode, [row for row in filled if "5" in row]), (code, []), table)
            self.assertIn("'CSV UTF-8'", " ".join(self.done.stderr.split()))

    def test_doubtful_submissions_change_nothing(self):
        write({"in/unélève_1002_1_x": passed_line("s1", IDS), "in/cstudent_9999_2_x": passed_line("s3", IDS), "in/x": passed_line("Élève Un", IDS)})
        self.assertEqual((self.fill(as_csv(CANVAS)), self.done.returncode, self.done.stderr.count("was not entered")), (CANVAS, 1, 3))

    def test_moodle(self):
        write({"in/Student A_12_assignsubmission_file_/x": passed_line("", LOCK)})
        for exported in ("Identifier,Full name,Grade\nParticipant 11,Student A,\nParticipant 12,Student A,\n",
                         "First name,Last name,Assignment: Week 1 (Real)\nStudent,B,\nStudent,A,-\n"):
            self.assertEqual([row[2:] for row in self.fill(exported)[1:]], [[""], ["2.5"]])

    def test_a_grade_is_scaled_to_the_gradebooks_maximum(self):
        write({"in/Student A_12_assignsubmission_file_/x": passed_line("", IDS)})
        for exported, grade in (("Identifier,Full name,Grade,Maximum grade\nParticipant 12,Student A,,100.00\n", "66.67"),
                                ('Identifier,Full name,Grade,Maximum grade\nParticipant 12,Student A,,"4,00"\n', "2,67"),
                                ("Student,Section,Week 1 (77)\nPoints Possible,,3\nStudent A,B,\n", "2"),
                                ('Student,Section,Week 1 (77)\nPoints Possible,,"1,500.00"\nStudent A,B,\n', "1000"),
                                ("Student,Section,Week 1 (77)\nPoints Possible,,0\nStudent A,B,\n", "5"),
                                ("Name,Section,Week 1 [Total Pts: 30 Score] |66\nStudent A,B,\n", "20")):
            self.assertEqual(self.fill(exported)[-1][2], grade, exported)
            self.assertEqual("were scaled" in self.done.stderr, grade != "5")

    def test_an_unclear_maximum_is_refused(self):
        write({"in/Student A_12_assignsubmission_file_/x": passed_line("", IDS)})
        layouts = ('Identifier,Full name,Grade,Maximum grade\nParticipant 12,Student A,,"{}"\n',
                   'Student,Section,Week 1 (77)\nPoints Possible,,"{}"\nStudent A,B,\n')
        for layout in layouts:
            for maximum in ("1,000", "1.500", "1 000", "Pass or fail", "inf"):
                self.assertEqual((self.fill(layout.format(maximum)), self.done.returncode), ([], 2))
                self.assertIn(f"is '{maximum}'", self.done.stderr)
            self.assertEqual(self.fill(layout.format("300.000"))[-1][2], "200")

    def test_groups_are_refused(self):
        write({"in/Team 1_13_assignsubmission_file/x": passed_line("Student A", IDS), "in/team2_1002_5_x": passed_line("s2", IDS)})
        worksheet = [["Identifier", "Full name", "Gruppe", "Grade"], ["Participant 11", "Student A", "Team 1", ""], ["Participant 13", "Student C", "", ""]]
        for table in (worksheet, CANVAS):
            self.assertEqual((self.fill(as_csv(table)), self.done.returncode), (table, 1))
            self.assertIn("group submission", self.done.stderr)

    def test_only_a_clearly_right_column_is_filled(self):
        write({"in/x": passed_line("Eleve Un", IDS)})
        filled, added = [["Élève Un", "5"]], [["Élève Un", "B+", "5"]]
        for heading, rows in (("WEEK 1", filled), ("Week 1 [Total Pts: 7.5 Score] |66", filled), ("Grade", added), ("Week 11", added),
                              ("Week 2", added), ("Week 01", []), ("Week 1 comments", []), ("Week 1 (2nd try)", []), ("score", [])):
            self.assertEqual(self.fill(f"Name,{heading}\nÉlève Un,B+\n")[1:], rows, heading)
            self.assertIn("replacing 1" if rows == filled else "replacing 0" if rows else f"  {heading}", self.done.stderr)

    def test_a_typed_id_decides_between_namesakes(self):
        write({"in/A B_11_assignsubmission_file/x": passed_line("7002", IDS), "in/A B_12_assignsubmission_file/x": passed_line("7001", LOCK)})
        self.assertEqual([row[2] for row in self.fill("Name,ID number\nA B,7001\nA B,7002\n")[1:]], ["2.5", "5"])

    def test_repositories_and_a_table_of_your_own(self):
        write({"in/week-a-b/x": passed_line("0042", IDS), "in/week-ab/x": passed_line("43", LOCK)})
        for exported in ("github_username,points_awarded\na-b,0\nab,0\n", "Number\n42\n43\n"):
            self.assertEqual([row[1:] for row in self.fill(exported, "--id-column", "number")[1:]], [["5"], ["2.5"]])

    def test_an_unusable_file_is_refused(self):
        write({"in/a": passed_line("a", IDS)})
        for exported, words in (("", "--id-column"), ("PK\3\4\0", "as 'CSV UTF-8'"), ('Name\n"a\n', "not closed"), ("Name,ID\na, b,1\n", "more cells"),
                                ("Name,Week 1 (1),Week 1 (2)\n", "several columns")):
            self.assertEqual((self.fill(exported), self.done.returncode), ([], 2))
            self.assertIn(words, self.done.stderr)

    def test_gradescope(self):
        for files, scores in (({"in/node.py": ""}, []), ({"in/deep/work": passed_line('"a"', LOCK)}, [(0, 5), (2.5, 2.5)])):
            write(files)
            self.totals("in", "--gradescope", "results.json")
            report = json.loads(Path("results.json").read_text())
            self.assertEqual([(test["score"], test["max_score"]) for test in report["tests"]], scores)
            self.assertEqual(report["score"], sum(score for score, _ in scores))
            self.assertTrue(all(part["output"] for part in [report, *report["tests"]]))


unittest.main()
