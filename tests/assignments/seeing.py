"""Tests how a student sees their own program: the accounts of its failures, and its sandbox."""

import json
import os
import re
import shlex
import shutil
import subprocess
import time
import unittest

from commands import ORRERY, ROOT, Case


class Program(Case):
    def build(self, assignment):
        subprocess.run(["cc", ROOT / "tests/assignments" / assignment / "solution.c", "-o", self.folder / "node"], check=True)

    def copy(self, *paths):
        for path in paths:
            shutil.copy(ROOT / path, self.folder)

    def fail_with(self, test, mistake, program="./node"):
        """Returns the report of a failing test, and the account of its first violation."""
        report = self.orrery(1, f"try {test} --verbose --jobs 1 --no-shrink --record {mistake}.orr -- {program} {mistake}")
        incidents = json.loads(self.orrery(0, f"incidents {mistake}.orr --json"))["incidents"]
        account = next(incident for incident in incidents if incident.get("evidence"))
        for step in account["steps"]:
            self.assertIn(f"e{step['event']} {step['offset']} {step['sentence']}", " ".join(report.split()))
            self.assertNotIn("{", step["sentence"])
            if step["sentence"].startswith("The test "):
                self.assertEqual(step["severity"], "MAJOR", step)
        self.assertTrue(account["messages"])
        return report, account

    def start(self, line, verb="sandbox"):
        (self.folder / "home").mkdir(mode=0o700, exist_ok=True)
        state = dict.fromkeys(("XDG_STATE_HOME", "XDG_RUNTIME_DIR"), str(self.folder / "home"))
        command = [ORRERY, verb, "--headless", "--seed=1", "--for=5m", *shlex.split(line)]
        self.sandbox = self.enterContext(subprocess.Popen(command, cwd=self.folder, env={**os.environ, **state},
                                                          stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True))
        self.addCleanup(self.sandbox.terminate)
        self.assertTrue(any("all nodes are ready" in printed for printed in self.sandbox.stdout))

    def play(self, line, *commands):
        """Gives the commands while time stands still at 1.5 s, so that the machine's speed cannot change the run."""
        self.start(f"--pace 0 {line}")
        self.wait_for("pace 0", "timeline --from 1 --pattern operator")
        for command in [*commands, "pace 1"]:
            self.orrery(0, command)

    def wait_for(self, pattern, command="incidents"):
        deadline = time.monotonic() + 60
        while not (found := re.search(pattern, text := self.orrery(0, command))):
            self.assertLess(time.monotonic(), deadline, text)
            time.sleep(0.05)  # This polls the narration.
        return found

    def finish(self, code):
        self.orrery(0, "do clients finish")
        report = self.sandbox.stdout.read()
        self.assertEqual(self.sandbox.wait(), code, report)
        return report


class Failures(Program):
    def test_a_lost_value_is_followed_under_the_programs_own_names(self):
        self.build("gossip-broadcast")
        _, account = self.fail_with("broadcast --nodes ann,bo,cy --faults partition --seeds 5", "no-retry")
        lost = account["evidence"]["lost_value"]
        self.assertTrue(lost["followed"])
        self.assertTrue(any(lost["value"] in read.get("missing", []) for read in lost["reads"]))
        narration = self.orrery(0, "incidents no-retry.orr --messages")
        self.assertRegex(narration, r"The test partitioned (ann|bo|cy)")
        self.assertNotRegex(narration, r"\bn\d\b|\bYou\b")

    def test_a_lost_reply_its_retry_and_the_move_are_drawn(self):
        self.copy("tests/assignments/raft-shards/solution.py", "starters/python/orrery.py")
        _, account = self.fail_with("shard-moves --scenario moves --for 2s --seeds 1", "table-not-moved", "python3 solution.py")
        drawn = {message["label"]: message for message in account["messages"]}
        self.assertEqual((drawn["lost reply"]["fate"].lower(), drawn["retry"]["from"]), ("dropped", drawn["lost reply"]["to"]))
        self.assertIn("freeze_ok", drawn)
        self.assertRegex(" ".join(step["sentence"] for step in account["steps"]), "that reply was lost.* move shard 0 .* asked")

    def test_a_client_has_one_lane(self):
        self.build("id-generator")
        _, account = self.fail_with("unique-ids --nodes 1 --concurrency 1 --faults blackout --for 3s --fault-interval 1s --set timeout_ms=100 --seeds 1",
                                    "name-and-counter")
        bars = [band["node"] for band in account["bands"] if band["style"].endswith("OPERATION")]
        self.assertEqual((len(bars), len(set(bars))), (2, 1), account["lanes"])

    def test_reported_events_become_sentences(self):
        self.build("raft-election")
        _, account = self.fail_with("raft-replication --scenario failover", "no-election-restriction")
        self.assertTrue(any(re.search(r"voted for n\d", step["sentence"]) for step in account["steps"]))
        culprit = int(account["evidence"]["culprit"])
        self.assertRegex(self.orrery(0, f"why e{culprit} no-election-restriction.orr"), r"was elected leader of term \d+")
        self.assertNotIn("error 11", self.orrery(0, "incidents no-election-restriction.orr"))

    def test_uncounted_votes_are_drawn_and_not_called_a_split_vote(self):
        self.build("raft-election")
        report, account = self.fail_with("raft-election --scenario no-faults", "never-wins")
        self.assertIn("vote", [message["name"] for message in account["messages"]])
        self.assertNotIn("split", report)

    def test_a_silent_leader_is_shown_with_a_followers_answer(self):
        self.build("raft-election")
        report, _ = self.fail_with("raft-replication --scenario majority", "always-rejects")
        self.assertRegex(report, r"(?s)sent rejected.*whether the followers accept")

    def test_the_failing_operation_keeps_its_messages_in_a_large_cluster(self):
        self.build("quorum-register")
        _, account = self.fail_with("quorum-register --scenario power --nodes 13 --set causal_checks=false", "no-query")
        wrong = next(band for band in account["bands"] if band["style"] == "WRONG_OPERATION")
        request = next(message for message in account["messages"] if message["from"] == wrong["node"])
        answered = {m["from"] for m in account["messages"] if m["to"] == request["to"] and m["sent_ns"] > request["sent_ns"]}
        self.assertGreaterEqual(len(answered), 6)
        self.assertIn("did not fit", account["evidence"]["caption"])

    def test_refused_requests_are_counted(self):
        self.build("raft-election")
        self.orrery(0, "try raft-persistence --scenario restarts --faults none --for 3s --sim --seed 1 --headless --record calm.orr -- ./node")
        self.assertRegex(self.orrery(0, "incidents calm.orr"), r"not listed: \d+, of which [1-9]\d* failed")


class BuiltInStore(Case):
    def test_each_conflicting_operation_gets_a_bar(self):
        self.orrery(1, "sim raft --bug local-reads --seeds 5 --jobs 1 --record run.orr")
        incidents = json.loads(self.orrery(0, "incidents run.orr --json"))["incidents"]
        account = next(incident for incident in incidents if incident.get("evidence"))
        self.assertEqual(len(account["bands"]), len(account["evidence"]["events"]))
        self.assertTrue(any("→" in band["label"] for band in account["bands"]))


class Sandbox(Program):
    def test_raft_serves_requests_and_replaces_its_leader(self):
        self.build("raft-election")
        self.start("raft-replication --nodes 3 -- ./node")
        leader = self.wait_for(r"(n\d) won the first election")[1]
        self.orrery(0, "ask leader write 4 7")
        self.wait_for(r'(?s)answered the write request.* sent "append.* received "')  # Heartbeats have the same types.
        for request, error in [("SET x 1", "write [KEY VALUE]"), ("write 4", "wrong number"), ("read x", "an integer")]:
            self.assertIn(error, self.orrery(1, f"ask leader {request}"))
        self.orrery(0, "kill leader")
        self.wait_for(rf"became the leader after .*\n.*You killed {leader}")
        self.assertRegex(self.orrery(0, "why"), rf"(?s)You killed {leader}.*was elected")
        self.orrery(0, "ask leader read 4")
        self.wait_for("returned 7")
        self.assertNotIn("Violation", self.orrery(0, "incidents"))
        report = self.finish(0)
        self.assertIn("not graded", report)
        self.assertNotIn(f"restart {leader}", report)

    def test_an_election_without_a_winner_is_not_done(self):
        self.build("raft-election")
        self.start("raft-election --pace 0 -- ./node fixed-timeout")
        self.wait_for(r"still unfolding: n\d started an election\n.*\n.*more elections")

    def test_a_repair_gets_the_credit_after_failed_elections(self):
        self.build("raft-election")
        self.orrery(0, "try raft-election --scenario failover --nodes 2 --faults partition --for 20s --sim --seed 1 --headless --record cut.orr -- ./node")
        self.assertRegex(self.orrery(0, "incidents cut.orr"), r"more elections(?s:.*)Network repair .* became the leader")

    def test_a_slow_network_gets_no_promise_of_an_election(self):
        self.build("raft-election")
        self.play("raft-election --nodes 3 -- ./node", "link all all --delay 900ms")
        self.wait_for('has not reported a new "elected" event')

    def test_a_timeout_is_an_unknown_outcome_and_belongs_to_the_nodes_own_fault(self):
        self.build("two-phase-commit")
        self.play("two-phase-commit -- ./node", "pause n1", "kill n2", "ask n1 transfer")
        self.wait_for("cannot tell whether the request took effect")
        self.wait_for(r"You paused n1.\n.*one request to n1 overlapped")

    def test_a_transaction_in_doubt_is_reported(self):
        self.build("two-phase-commit")
        self.play("two-phase-commit -- ./node", "break n1 --at 'receive from=2' --then kill", "ask n1 transfer n2 n3 5")
        self.wait_for("n2 and n3 prepared transaction 1 but have not reported its outcome")

    def test_a_failover_shows_the_programs_events_and_no_heartbeats(self):
        self.copy("tests/programs/chain.py", "starters/python/orrery.py")
        self.play("lin-kv --nodes 4 -- python3 chain.py", "break n3 --at 'receive update' --then kill", "ask n2 write 1 2")
        report = self.wait_for("n2 acknowledged the request").string
        request, crash = report.split("Crash at")
        self.assertRegex(request, r'(?s)n2 sent "update" to n3 and n4.*n1 reported reconfigured: length = 2.*n2 received "ack" from n4')
        self.assertRegex(crash, r"(?s)done: n3 was killed.*n1 reported reconfigured: length = 2.*n2 answered the write request that was in progress")
        self.assertNotRegex(report, "beat|\"config|tick")

    def test_the_release_of_a_lock_is_mentioned(self):
        self.build("lamport-lock")
        self.play("lamport-lock -- ./node", "ask n1 lock")
        self.wait_for("then releases it")

    def test_an_unreported_leader_is_not_denied(self):
        self.build("raft-election")
        node = self.folder / "node"
        node.write_bytes(node.read_bytes().replace(b"elected\0", b"unknown\0"))
        self.play("raft-replication --nodes 3 -- ./node", "clock n1 --skew 1s", *(f"ask n{i} write 0 {i}" for i in (1, 2, 3)))
        self.assertIn('has not reported an "elected" event', self.wait_for("acknowledged the request").string)

    def test_a_full_disk_ends_only_the_node(self):
        self.build("raft-election")
        self.play("raft -- ./node", "disk all --full", "ask leader write 0 2")
        self.wait_for("could not write to the disk")
        self.assertIn("shut down after a disk error", self.finish(0))

    def test_finishing_repairs_a_full_disk(self):
        self.build("write-ahead-log")
        self.play("write-ahead-log -- ./node", "disk n1 --full", "ask n1 write 4")
        self.wait_for("could not write to the disk")
        self.assertRegex(self.finish(0), r"disk error(?s:.*)disk.*\n.*restart n1")

    def test_the_report_explains_an_exit(self):
        source = '#include "mistake.h"\nstatic void quit(void *context) { (void)context; exit(7); }\n'
        self.write("node.c", source + 'int main(void) { node_after(200, quit, NULL); return node_run(); }\n')
        subprocess.run(["cc", "-I", ROOT / "tests/assignments", "node.c", "-o", "node"], cwd=self.folder, check=True)
        self.assertRegex(self.orrery(1, "sandbox echo --nodes 1 --headless --seed 1 -- ./node"), r"(?s)the program on n1 exited.* 7\b.*ended early")

    def test_requests_decide_the_state_of_an_unrepaired_fault(self):
        self.build("id-generator")
        self.play("id-generator -- ./node", "pause n2")
        self.wait_for("untested: n2 was paused")
        for node, state in [("n1", "done"), ("n2", "degraded")]:
            self.orrery(0, f"ask {node} generate")
            self.wait_for(f"{state}: n2 was paused")

    def test_suspecting_a_running_node_is_a_false_positive(self):
        self.build("failure-detector")
        self.play("failure-detector --nodes 3 -- ./node", "kill n3", "cut n1")
        self.wait_for(r"false positive: n[12] suspected (n[12]), although \1 was running")
        self.wait_for(r"Crash .* detected: n\d suspected n3")

    def test_a_challenge_takes_n0_and_checks_the_users_requests(self):
        self.build("gossip-broadcast")
        self.start("3c --nodes 2 -- ./node no-retry")
        self.assertIn("n0", self.orrery(0, "cut n0"))
        self.orrery(0, "ask n0 broadcast 42")
        self.wait_for("n1 has not returned 42")
        # Finishing heals the network, which would save a message that is still in flight.
        self.wait_for("from n0 to n1 was dropped", "timeline --from 1 --pattern drop")
        self.assertIn("The value 42 stopped at n0", self.finish(1))

    def test_commands_take_names_that_look_like_other_nodes(self):
        self.build("gossip-broadcast")
        self.start("broadcast --nodes n2,n3,n4 --rate 1 --faults none -- ./node", "try")
        for line, echo in [("pause n2", "pause n2"), ("cut n3-n4", "cut n3,n4/n2"), ("kill n4", "kill n4")]:
            self.assertIn(echo, self.orrery(0, line))
        self.assertRegex(self.orrery(0, "status"), r"(?m)^n3 .*running")

    def test_a_violation_appears_during_the_run(self):
        self.build("write-ahead-log")
        self.start("write-ahead-log -- ./node no-replay")
        self.orrery(0, "ask n1 write 4")
        self.wait_for("answered the write request")
        for line in ["kill n1", "restart n1", "ask n1 read 4"]:
            self.orrery(0, line)
        self.assertNotIn("succeeded", self.wait_for("Violation").string)
        self.finish(1)

    def test_usage(self):
        for line in ["raft-election --", "-- raft", "raft --", "-- true", "no-such-thing -- true", "raft --bug x -- true", "echo --nodes 999 -- true"]:
            self.orrery(2, f"sandbox {line}")

    def test_a_shard_moves_and_a_request_is_repeated_by_hand(self):
        self.copy("tests/assignments/shard-moves/solution.js", "starters/javascript/orrery.js")
        self.start("shard-moves -- node solution.js")
        first = re.search(r'"value": ?(\d+)', self.orrery(0, "ask n1 retry 4"))[1]
        self.wait_for(f"was lost: .*{first}", "timeline --from 1 --pattern Retry")
        self.assertIn("move_ok", self.orrery(0, "ask n3 move 0"))
        self.assertRegex(self.orrery(0, "ask n1 get 4"), rf'"value": ?{first}\b')
        self.wait_for("n3 answered the read request")
        for words, error in (("n3 move 0", "already owns shard 0"), ("n1 move 4", "no shard 4"), ("n1 get -1", "an integer from 0"),
                             ("n1 write 1", "choose from: add")):
            self.assertIn(error, self.orrery(1, f"ask {words}"))
        self.assertIn("every add took effect once", self.finish(0))


if __name__ == "__main__":
    unittest.main()
