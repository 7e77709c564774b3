"""The sentences about one transaction of two-phase commit: its locks, votes, decision and outcome."""

import re

from grammar import Rules
from run import MS, Record
from statement import nodes_of

rules = Rules()
WHO = "({nodes}|All three databases)"
OUTCOMES = {"commit": "COMMITTED", "committed": "COMMITTED", "abort": "ABORTED", "aborted": "ABORTED", "rolled back": "ABORTED"}
OPEN, VOTING, IN_DOUBT = 1, 2, 2  # The states in `move` events.


class Transaction:
    """The events of one transaction until `now`. An ID can come up again if a power failure has erased its reservation."""

    def __init__(self, run, now, number):
        self.run, self.now, self.number = run, now, number
        self.began = run.events("twopc.Began", None, now, transaction=number)[-1]
        self.coordinator = self.began.on

    def events(self, name, **fields):
        return self.run.events("twopc." + name, self.began, self.now, transaction=self.number, **fields)

    def messages(self, kind, name, last=None, **fields):
        return [e for e in self.run.events(kind, self.began, last or self.now, name=name, **fields) if e.message.transaction == self.number]

    def moves(self, machine, **fields):
        return [e for e in self.run.events("move", self.began, self.now, machine=machine, of=self.number, **fields) if e.raw.instance == 1]

    @property
    def requests(self):
        """The requests on the transaction's connection."""
        return [e for e in self.run.events("history.Invoke", on=self.coordinator, client=self.began.client) if e.raw.boot == self.began.raw.boot]

    @property
    def client(self):
        return self.run.input_of(self.requests[0]).get("from")

    @property
    def moment(self):
        """The event at which the coordinator decided, which may be long before the decision is durable."""
        return min(self.events("Decided")[:1] + [e for e in self.moves(0) if e.to not in (OPEN, VOTING)], key=lambda e: e.ordinal)

    @property
    def end(self):
        """The event that settled the outcome. A crash of the coordinator does so only before the vote."""
        crashes = [] if self.events("Collecting") else [w for w in self.run.worlds(self.began, self.now) if self.coordinator not in w.nodes - w.down]
        return (self.events("Decided") + self.events("Ended") + [Record(ordinal=w.ordinal, ns=w.ns, outcome="ABORTED") for w in crashes])[0]

    def in_doubt(self, node, at):
        moves = [e for e in self.moves(1, on=node) if e.ordinal <= at.ordinal]
        return bool(moves) and moves[-1].to == IN_DOUBT

    def check_transfer(self, amount, payer, payee):
        assert {e.key: e.by for e in self.events("Changed")} == {payer: -amount, payee: amount}


def transaction(s, number=None):
    """Returns the numbered transaction, or else the one that the step cites. A request's incident is about only one."""
    cited = s.step and (s.event.transaction or (s.event.message and s.event.message.transaction))
    own = s.incident.request and re.fullmatch(r"T(\d+)", s.incident.request.text)
    number = number or cited
    assert number == (cited or number) and (not own or number == int(own[1]))
    reuses = s.since("twopc.Began", transaction=number)[1:] if s.incident.request else ()
    return Transaction(s.run, Record(ordinal=reuses[0].ordinal - 1) if reuses else s.now, number)


def check_subject(nodes, actual):
    assert nodes == actual if nodes else len(actual) == 3


def connected(run, node, peer, at):
    changes = run.events("link", run.events("start", None, at, on=node)[-1], at, on=node, peer=peer)
    return bool(changes) and changes[-1].up


@rules.past("{node} began T{count}")
def began(s, node, number):
    assert transaction(s, number).coordinator == node


@rules.past("To avoid reusing an ID, it skipped those that it had reserved earlier")
def skipped_ids(s):
    earlier = s.run.events("twopc.Logging", None, s.root, on=s.event.on, record="NUMBERS")
    assert s.event.on in s.root.command.restart.nodes and s.event.transaction - 1 in {e.transaction for e in earlier}


@rules.past("On {node}, T{count} had to wait behind T{count} for the lock on account {word}")
def lock_wait(s, node, number, holder, account):
    assert holder in transaction(s, number).events("Waits", on=node, key=account)[-1].holders + s.event.holders


@rules.past("{node} asked {nodes} to prepare T{count}[, which moves {count} from {word} to {word}]")
def prepare(s, node, nodes, number, *transfer):
    txn = transaction(s, number)
    assert nodes == {e.to[0] for e in txn.messages("send", "prepare", on=node) if not e.message.one_phase}
    txn.check_transfer(*transfer) if transfer[0] else None


@rules.past("{node} was the only participant, so T{count} needed only one phase")
def one_phase(s, node, number):
    assert transaction(s, number).events("Collecting", one_phase=True)[0].participants == [node]


@rules.past(f"{WHO} voted yes, which is a promise not to abort on (its|their) own")
def voted_yes(s, nodes):
    txn = transaction(s)
    votes, over = txn.events("Voted", vote="YES"), txn.events("Decided") + txn.events("Finished", in_doubt=True)
    check_subject(nodes, set(s.step.nodes))
    assert {e.on for e in votes if all(e.ordinal < end.ordinal for end in over)} <= set(s.step.nodes) <= nodes_of(votes)


@rules.past("{nodes} voted yes for T{count}, but only after the decision")
def late_vote(s, nodes, number):
    txn = transaction(s, number)
    assert nodes <= {e.on for e in txn.events("Voted", vote="YES") if e.ordinal > txn.end.ordinal}


@rules.past("{node} voted no on T{count}(, because the balance of account {word} would fall to {count}| because you told it to)")
def voted_no(s, node, number, account, balance):
    assert transaction(s, number).events("Voted", on=node, vote="NO", why=f"{account} would hold {balance}" if account else "somebody wants it so")


@rules.past("{clause}, so it {committed|aborted} T{count}")
def decided(s, _reason, outcome, number):
    assert transaction(s, number).end.outcome == s.event.outcome == OUTCOMES[outcome]


@rules.past("{clause}, so it {presumed|announced} that T{count} had {committed|aborted}")
def decided_again(s, reason, how, number, outcome):
    decided(s, reason, outcome, number)
    assert how == "announced" or (transaction(s).events("Collecting")[0].way == "PRESUMED_COMMIT") == (outcome == "committed")


def decision(s, node, why, nodes=()):
    assert (s.event.on, s.event.why, set(s.event.nodes)) == (node, why, set(nodes))
    return transaction(s)


REASONS = {"had every vote": "ALL_YES", "found a deadlock": "DEADLOCKED", "found the decision in its log": "IN_LOG",
           "read the decision from the Raft group": "KEPT", "saw that its client had abandoned the transaction": "ROLLED_BACK"}


@rules.past("{node} {" + "|".join(REASONS) + "}")
def plain_reason(s, node, reason):
    txn = decision(s, node, REASONS[reason])
    assert "Raft" not in reason or (node, s.event.outcome) != (txn.coordinator, "COMMITTED"), "the coordinator made this decision"
    assert "Raft" not in reason or s.event.outcome == "COMMITTED" or "proposed an abort" in s.paragraph


@rules.past("{node} had every vote and had stored its decision in the Raft group")
def stored_in_raft(s, node):
    txn = decision(s, node, "KEPT")
    assert node == txn.coordinator and {e.on for e in txn.events("Voted") if e.vote != "NO"} == set(txn.events("Collecting")[0].participants)


@rules.past("A participant in doubt had proposed an abort, and the first proposal wins")
def abort_proposed(s):
    assert (s.event.why, s.event.outcome) == ("KEPT", "ABORTED") and transaction(s).moves(1, to=IN_DOUBT)


@rules.past("{node} received a no vote from {node}")
def got_no_vote(s, node, voter):
    decision(s, node, "VOTED_NO", [voter])


@rules.past("{node} could not complete an operation")
def operation_failed(s, node):
    decision(s, node, "WORK_FAILED", s.event.nodes)


def timer_of(txn):
    """Returns the event that started the expired timer, and its duration."""
    work = txn.messages("send", "work", txn.moment)
    start = ([txn.began] + work + txn.events("Collecting"))[-1]
    return start, txn.run.world(start).settings[txn.coordinator]["vote_timeout_ms" if txn.events("Collecting") else "idle_ms"] * MS


def check_timeout(txn, within):
    start, timeout = timer_of(txn)
    waited_for_disk = txn.run.input_of(start).raw.kind == "durable"
    assert not within or (within == timeout and txn.moment.ns - (txn.began if waited_for_disk else start).ns >= timeout - MS)


@rules.past("{node} did not get (a vote|the votes) from {nodes} (within {duration}|in time)")
def vote_timeout(s, node, voters, within):
    check_timeout(decision(s, node, "NO_VOTE", voters), within)


@rules.past("{node} got no reply to an operation on {node} (within {duration}|in time)")
def operation_timeout(s, node, participant, within):
    txn = decision(s, node, "WORK_FAILED", [participant])
    assert not any(e.message.refused for e in txn.messages("receive", "done", txn.moment))
    check_timeout(txn, within)


@rules.past("{node} did not get its client's next command (within {duration}|in time)")
def idle_timeout(s, node, within):
    check_timeout(decision(s, node, "IDLE"), within)


@rules.past("{node} found that a timeout had expired during its pause")
def timeout_during_pause(s, node):
    start, timeout = timer_of(transaction(s))
    assert s.event.on == node and s.event.why in ("NO_VOTE", "WORK_FAILED", "IDLE")
    assert node in [w for w in s.run.worlds(start, s.now) if w.ns <= start.ns + timeout][-1].paused


@rules.past("{node} {lost its|had no} connection to [its {client}, ]{node}")
def no_connection(s, node, how, client, peer):
    txn = decision(s, node, "ROLLED_BACK") if client else decision(s, node, "WORK_FAILED", [peer])
    assert not connected(s.run, node, peer, txn.moment) and (not client or peer == txn.client)
    assert how == "had no" or connected(s.run, node, peer, txn.began) or s.run.events("link", txn.began, txn.moment, on=node, peer=peer, up=True)


@rules.past("{node} got a decision request from {node}, but {no longer tracked the transaction|had no record of a decision}")
def presumed(s, node, asker, state):
    txn = decision(s, node, "NO_RECORD")
    assert txn.messages("receive", "question", s.event, from_=asker) and ("tracked" in state or not txn.events("Logged", record={"COMMIT", "ABORT"}))


@rules.past("{node} found the list of participants in its log, but no decision")
def undecided_in_log(s, node):
    txn = decision(s, node, "NO_RECORD")
    assert txn.events("Logging", record="COLLECTING") and txn.number in s.run.events("twopc.Recovered", None, s.event, on=node)[-1].decided


@rules.past("{nodes} had voted, but (its vote|their votes) had not been delivered")
def vote_not_delivered(s, nodes):
    txn = transaction(s)
    assert nodes <= set(s.event.nodes) & {e.on for e in txn.events("Voted") if e.ordinal < txn.moment.ordinal}


@rules.past("It cannot tell a paused participant from a slow one")
def paused_voter(s):
    assert any(w.paused & set(s.event.nodes) for w in s.run.worlds(transaction(s).events("Collecting")[0], s.event))


@rules.past("The vote timeout did not apply, because voting had not begun")
def before_the_vote(s):
    assert not transaction(s).events("Collecting")


def check_slow_write(s, node, record):
    txn = transaction(s)
    start, end = txn.events("Logging", on=node, record=record)[0], (txn.events("Logged", on=node, record=record) + [None])[0]
    assert start.ordinal < s.event.ordinal and any(w.disks.get(node, {}).get("slow_ns") for w in s.run.worlds(start, s.event))
    assert not end or end.ns - start.ns > 20 * MS


@rules.past("A slow disk had delayed {nodes}")
def slow_votes(s, nodes):
    if s.event.why == "IDLE":
        assert nodes == {s.event.on} and s.run.input_of(s.event).raw.kind == "durable" and s.run.world(s.event).disks[s.event.on]["slow_ns"]
        return
    for node in nodes:
        check_slow_write(s, node, "PREPARED")


@rules.past("{node} had to write the decision to its slow disk")
def slow_decision(s, node):
    check_slow_write(s, node, "COMMIT")


@rules.past(f"{WHO} [received the decision, ]{{committed|rolled back}} T{{count}}[ {{without}} hearing the decision,] "
            "and released (its|their) locks")
def finished(s, nodes, outcome, number, alone):
    ends = transaction(s, number).events("Finished", outcome=OUTCOMES[outcome])
    actual = {e.on for e in ends if e.why != "VOTED_NO" and bool(alone) == (e.why in ("SILENCE", "OPERATOR"))}
    check_subject(nodes, actual if s.incident.request else actual & set(s.step.nodes))


@rules.past("That was safe, because (it|they) had not voted")
def safe_to_abort(s):
    assert not transaction(s).events("Voted", on=set(s.step.nodes))


@rules.past("{node} went down before the vote, so T{count} could not commit")
def crashed_before_vote(s, node, number):
    txn = transaction(s, number)
    assert node == txn.coordinator and not txn.events("Collecting") and txn.end.ordinal == s.event.ordinal


@rules.past("{node} found its yes vote for T{count} in its log, so it took the locks again")
def relocked(s, node, number):
    assert s.event.on == node and number in s.event.in_doubt and node in s.root.command.restart.nodes


@rules.present("T{count} is in progress")
def in_progress(s, number):
    txn = transaction(s, number)
    assert not txn.events("Decided") + txn.events("Ended")
    assert s.root.command or not s.run.events("exit", txn.began, s.now, node=txn.coordinator)


@rules.past("T{count} {committed|aborted} after {duration}", "T{count} had {aborted}")
def ended(s, number, outcome, took=None):
    end = transaction(s, number).end
    assert end.outcome == OUTCOMES[outcome] and (not took or took == end.ns - s.root.ns)


@rules.present("T{count} moved {count} from {word} to {word} in {duration}")
def moved(s, number, amount, payer, payee, took):
    txn = transaction(s, number)
    assert not txn.events("Finished", outcome="ABORTED")
    if s.new:
        ended(s, number, "committed", took)
        txn.check_transfer(amount, payer, payee)
