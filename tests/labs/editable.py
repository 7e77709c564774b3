"""Checks editable runs as a teacher writes them, starting from the example in the manual."""

import os
import re
import subprocess
import tempfile
import time
import unittest
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
ORRERY = f"{os.environ['ORRERY_BIN']}/orrery"
EXAMPLE = re.search(r"^```yaml\n(.*?)^```", (ROOT / "docs/editable.md").read_text(), re.M | re.S)[1]
RAFT = """editable:
  protocol: raft
  lanes: [{node: 1, name: A}, {node: 2, name: B}, {node: 3, name: C}]
  settings: [heartbeat_ms=150, election_ms_min=2000, election_ms_max=2000]
  lead_in: [{at_ms: -1150, do: do n1 campaign}]
  lead_in_ms: 1200
  latency_ms: 60
  span_ms: 1000
  settle_ms: 1000
  outage_ms: 300
  requests:
    - {label: Amy, node: 1, at_ms: 100, ask: [SET ticket Amy NX]}
    - {label: Joe, node: 1, at_ms: 600, ask: [GET ticket], spare: true}
    - {label: Bo, node: 1, at_ms: 600, ask: [GET seat], spare: true}
    - {label: Kim, node: 1, at_ms: 600, ask: [GET ticket], spare: true}
  offers: [add-request]
  rules: [{say: A vote is ___., choices: [{say: granted}, {say: given}]}]
  attack: {faults: [lose, cut], most: 1, finds: [unsafe]}
"""


class Editable(unittest.TestCase):
    def setUp(self):
        home = tempfile.TemporaryDirectory()
        self.addCleanup(home.cleanup)
        self.home = Path(home.name)
        self.figure = self.home / "labs/shop/figures/pay.yaml"
        self.figure.parent.mkdir(parents=True)
        self.figure.write_text(EXAMPLE)
        (self.home / "labs/shop/guide.yaml").write_text("title: Shop\npromise: Pay a supplier.\n")
        (self.home / "labs/shop/guide.md").write_text("# Shop\n\n> [A payment.](figures/pay.yaml)\n")
        self.environment = {**os.environ, "ORRERY_LABS": str(self.home / "labs"), "XDG_RUNTIME_DIR": home.name, "XDG_STATE_HOME": home.name}

    def orrery(self, code, *words):
        done = subprocess.run([ORRERY, *words], capture_output=True, text=True, check=False, env=self.environment)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return " ".join((done.stdout + done.stderr).split())

    def run_plan(self, code, plan, *more):
        return self.orrery(code, "guide", "shop", "--figure", "pay", "--plan", plan, *more)

    def test_the_example_passes_and_prints_its_solution(self):
        self.orrery(0, "guide", "shop", "--headless", "--trials", "300", "--seed", os.environ.get("ORRERY_SEED", "1"))
        text = self.orrery(0, "guide", "shop")
        self.assertIn("Challenge: Leave a participant in doubt forever", text)
        self.assertIn("At 470 ms, the coordinator crashes for 200 ms.", text.split("Note 1")[1])

    def test_a_verdict_names_the_right_event_among_several(self):
        for lab, plan, sentence in (
            ("heartbeat", "rules 0 1 0; crash n2 at 700", "the last six gaps. At 700 ms"),
            ("heartbeat", "pause n1 at 450 for 800; crash n2 at 600", "detects the crash after 1,350 ms"),
            ("heartbeat", "pause n2 at 400 for 400; crash n2 at 750", "The silence began before the crash, with a pause."),
            ("heartbeat", "crash n2 at 400 for 100; pause n2 at 550 for 900", "restarts and then pauses"),
            ("heartbeat", "crash n2 at 400 for 100; crash n2 at 510 for 100", "misses two crashes"),
            ("heartbeat", "rules 1 0 0; dial 392", "The worst-case detection time is 472 ms."),
            ("heartbeat", "crash n2 at 510 for 100; delay 2>1:Beat#8 by 400", "and never received."),
            ("heartbeat", "dial 300; lose 2>1:Beat#7; pause n2 at 850 for 400", "last false positive, the server pauses"),
            ("heartbeat", "crash n1 at 1700", "The monitor has stopped"),
            ("heartbeat", "rules 1 0 0; dial 370", "Facts: worst-case-within-450"),
            ("heartbeat", "rules 1 0 0; dial 372; crash n2 at 446", "Facts: slower-than-timeout detected safe"),
            ("quorum", "rules 2 1 0 0; crash n3 at 500", "Two reads time out during write-back"),
            ("two-phase-commit", "delay 1>3:Prepare#1 by 280; lose 3>1:Vote#1", "Joe's bank times out before voting"),
            ("two-phase-commit", "delay 1>3:Prepare#1 by 150; lose 3>1:Vote#1", "Joe's bank has timed out and votes NO"),
            ("two-phase-commit", "pause n1 at 125 for 300", "The coordinator times out as its pause ends"),
            ("two-phase-commit", "pause n1 at 350 for 300", "The coordinator times out as its pause ends"),
            ("two-phase-commit", "lose 3>1:Vote#1; pause n1 at 350 for 100", "No vote from Joe's bank arrives in time"),
            ("raft", "pause n1 at 460 for 900", "for 900 ms. B wins term 3."),
            ("raft", "rules 0 0 0 0 1 0; crash n2 at 420; crash n3 at 420", "A commits alone. Amy gets the ticket"),
            ("quorum", "cut n2 at 0; crash n1 at 0", "The write of Lima, the first read and the second read time out"),
            ("quorum", "cut n5 at 500 for 200", "The first read times out without any replies, and the second read returns"),
        ):
            with self.subTest(plan):
                self.assertIn(sentence, self.orrery(0, "guide", lab, "--figure", "break-it", "--plan", plan))

    def test_an_ack_that_the_producer_ignores_is_drawn_as_late(self):
        plan = "rules 0 1 1 0; isolate n1 at 101 for 300; crash n1 at 1069"
        printed = self.orrery(1, "guide", "producer-acks", "--figure", "break-it", "--plan", plan)
        self.assertEqual(re.findall(r"Broker 1 sends (late ack|ack \w)", printed), ["late ack", "ack B"])

    def test_the_check_catches_each_false_claim(self):
        for old, new, message in (
            ("from_ms: 470", "from_ms: 1100", "show_me does not solve the challenge stall"),
            ("from_ms: 900", "from_ms: 475", "the starting plan already solves the challenge stall"),
            ("{say: keeps asking}", "{say: keeps asking}\n        - {say: asks, wrong: true}", "does not break the wrong choice 'asks'"),
            ("[never-ask], wrong: true", "[never-ask]", "breaks the right choice 'waits in silence'"),
            ("inquiry_ms=400", "inquiry_ms=4000", "a longer run gives"),
        ):
            with self.subTest(message):
                self.figure.write_text(EXAMPLE.replace(old, new))
                self.assertIn(message, self.orrery(1, "guide", "shop", "--headless"))

    def test_a_bad_figure_is_refused_with_its_reason(self):
        for old, new, message in (
            ("protocol: twopc", "protocol: tokenization", "has no story"),
            ("node: 3, name", "node: 4, name", "node 3 needs a lane"),
            ("span_ms: 1200", "span_ms: 4000000", "at most 20000"),
            ("retry_ms=400", "n2.clock_skew_ms=soon", "clock_skew_ms is 'soon'"),
            ("name: stall", "name: Stall!", "a challenge needs a name"),
            ("kind: crash, node: 1, from_ms: 470", "kind: pause, node: 1, from_ms: 470", "does not offer the fault 'pause'"),
            ("  span_ms", "  lead_in: [{at_ms: 5, do: add 9}]\n  span_ms", "expected do or set"),
        ):
            with self.subTest(message):
                self.figure.write_text(EXAMPLE.replace(old, new))
                self.assertIn(message, self.orrery(1, "guide", "shop", "--headless"))

    def test_a_misspelled_word_is_an_error_with_its_line(self):
        for old, new, word in (
            ("protocol: twopc", "protocol: twocp", "twocp"),
            ("move, restart", "move, explode", "explode"),
            ("never-ask", "never-asks", "never-asks"),
            ("retry_ms=400", "retry=400", "retry"),
            ("retry_ms=400", "n2.variant=basci", "basci"),
            ("{kind: crash, node: 1, from_ms: 900", "{kind: crsh, node: 1, from_ms: 900", "crsh"),
            ("faults: [crash]", "faults: [crahs]", "crahs"),
            ("most: 1", "most: 1, finds: [usafe]", "usafe"),
            ("most: 1", "mots: 1", "mots"),
            ("[stalled, repaired]", "[stalled, two-leaders]", "two-leaders"),
            ("      show_me", "      unless: [puase]\n      show_me", "puase"),
            ("  span_ms", "  shows: [lokcs]\n  span_ms", "lokcs"),
            ("  span_ms", "  harms: [twopc/alkie]\n  span_ms", "alkie"),
        ):
            with self.subTest(word):
                text = EXAMPLE.replace(old, new)
                self.figure.write_text(text)
                line = text[:text.index(word if word != "retry" else new)].count("\n") + 1
                self.assertRegex(self.orrery(1, "guide", "shop", "--headless"), rf"pay\.yaml:{line}:\d+: .*{word}")
        self.figure.write_text(EXAMPLE)
        (self.home / "labs/shop/guide.yaml").write_text("title: Shop\npromise: Pay.\neditable:\n  protocol: twopc\n  shows: [lock]\n")
        self.assertRegex(self.orrery(1, "guide", "shop", "--headless"), r"guide\.yaml:5:\d+: .*did you mean locks")

    def test_the_attack_does_not_depend_on_what_is_drawn(self):
        reports = set()
        for shows in ("terms", "terms, heartbeats, commits, disk"):
            self.figure.write_text(f"{RAFT}  shows: [{shows}]\n")
            reports.add(self.orrery(0, "guide", "shop", "--headless", "--trials", "0"))
        self.assertEqual(len(reports), 1, reports)

    def test_only_a_read_of_the_ticket_is_about_the_ticket(self):
        self.figure.write_text(RAFT)
        self.assertRegex(self.run_plan(0, "request 0 n1 at 100; request 2 n1 at 600"), "Bo: OK .* Amy gets the ticket")
        self.assertRegex(self.run_plan(0, "request 0 n1 at 100; request 3 n1 at 600"), "Kim: sold .* Kim hears that the ticket is sold")

    def test_only_the_number_of_events_limits_a_run(self):
        lanes = ", ".join(f"{{node: {node}, name: {name}}}" for node, name in enumerate("ABC", 1))
        figure = f"editable: {{protocol: heartbeat, lanes: [{lanes}], settings: [interval_ms=50], latency_ms: 40, span_ms: 20000, outage_ms: 1}}"
        self.figure.write_text(figure)
        self.assertIn("suspects nobody", self.run_plan(0, "edition 12"))
        self.figure.write_text(figure.replace("=50", "=5"))
        self.assertIn("more than 20,000 events", self.run_plan(3, "edition 12"))

    def test_a_bad_plan_is_refused_with_its_reason(self):
        for plan, message in (
            ("crash n1", "is not a statement"),
            ("crash n9 at 5", "cannot affect node 9"),
            ("crash n1 at 1201", "whole numbers up to 1200 ms"),
            ("crash n1 at 5.5", "whole numbers"),
            ("lose 1>2:Work#1", "does not offer the fault 'lose'"),
            ("request none", "does not offer adding or removing requests"),
            ("request 0 n1 at 70", "cannot be at 70 ms"),
            ("rules 2", "rule 1 has no choice 2"),
            ("edition 99", "needs edition 99"),
            ("crash n1 at 5;" * 41, "at most 40 faults"),
        ):
            with self.subTest(plan):
                self.assertIn(message, self.run_plan(2, plan))

    def test_a_cut_needs_a_lane_on_each_side(self):
        printed = self.orrery(2, "guide", "two-phase-commit", "--figure", "break-it", "--plan", "cut n3 at 520")
        self.assertIn("node 3 has the last lane", printed)

    def test_real_processes_are_killed_and_no_command_sees_them(self):
        self.figure.write_text(EXAMPLE.replace("move, restart", "move, restart, pause"))
        words = [ORRERY, "guide", "shop", "--figure", "pay", "--plan", "rules 1; crash n1 at 10 for 20; crash n2 at 20; crash n3 at 9 for 90; pause n3 at 50", "--real"]
        with subprocess.Popen(words, stdout=subprocess.PIPE, text=True, env=self.environment) as real:
            while real.poll() is None and not list(self.home.glob("orrery/runs/*/n3")):
                time.sleep(0.01)  # polls until the nodes exist or the run has ended
            self.assertIn("nothing is running", self.orrery(2, "status"))
            text = real.stdout.read()
        self.assertEqual(len(re.findall(r"Coordinator +pid \d+", text)), 2, text)
        self.assertEqual(text.count("SIGKILL"), 3, text)
        self.assertEqual(len(re.findall(r"Joe's bank +pid \d+", text)), 1, "a node that is paused for good never restarts")
        self.assertIn("had the same outcome", text)
        self.assertEqual(list((self.home / "orrery/runs").iterdir()), [])


if __name__ == "__main__":
    unittest.main()
