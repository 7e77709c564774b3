"""The sentences about the clients of two-phase commit, and about the user's payments and vetoes."""

import re

from grammar import Rules
from rules import common_requests
from rules.common_requests import USER, exchange, exchanges_by_event, receipts_of
from rules.twopc_faults import check_count, disturbs
from rules.twopc_transactions import Transaction, ended, transaction
from statement import nodes_of

rules = Rules()
REPLACED = (common_requests.unknown_outcome, common_requests.no_answer)
REQUEST = "(T{count}|{request}|The transaction)"


def receipt(s, node=None):
    return next(e for e in s.run.derived(receipts_of)[s.root.ordinal] if node in (None, e.on))


def is_payment(s):
    return s.root.command and s.root.command.do and s.world.protocols[s.root.nodes[0]] == "teller"


def payment_end(s, node=None):
    """Returns the event in which a client finished the incident's transaction, or None."""
    if not s.root.command:
        txn = transaction(s, own_number(s))
        start = s.run.event(s.run.input_of(txn.began).raw.cause)
    else:
        start = receipt(s, node)
    return next((e for e in s.run.events("teller.Ends", start, s.now, on=start.on) if e.raw.boot == start.raw.boot), None)


@rules.past("{node} began T{count} for ({node}|{a client|your request})")
def began_for(s, node, number, client, other):
    txn = transaction(s, number)
    assert node == txn.coordinator and client in (None, txn.client) and (other != "your request" or txn.began.client in (0, USER))
    if is_payment(s):
        assert s.run.input_of(txn.began).raw.cause == s.run.events("send", receipt(s), on=client)[0].ordinal
    elif s.root.ordinal != txn.began.ordinal:
        own = exchange(s)
        earlier = [s.run.derived(exchanges_by_event)[e.ordinal] for e in txn.requests if e.ordinal < own.start.ordinal]
        assert own.start.ordinal == s.run.input_of(txn.began).ordinal or (
            own.invoke.client == txn.began.client and all(x.end.ordinal < txn.began.ordinal for x in earlier))
        assert not own.end or own.end.ordinal > txn.began.ordinal


@rules.past("{node} received your queued request {request}")
def queued_request(s, node, text):
    asked = next(e for e in s.run.events("operator", None, s.root) if e.raw.seq == s.event.request)
    assert asked.line == f"ask n{node} {text}" and node in s.run.world(asked).paused


@rules.present("{node} is waiting for a reply")
def client_waits(s, node):
    assert not payment_end(s, node) and not s.since("exit", node=node)


def how_it_ended(run, end):
    if run.input_of(end).raw.kind == "link":
        return "disconnected"
    return {"UNKNOWN": "timed out", "COMMITTED": "got its answer", "ABORTED": "received an error"}[end.outcome]


@rules.past("{node} {got its answer|received an error|gave up} after {duration}")
def client_ended(s, node, how, took):
    end = payment_end(s, node)
    assert took == end.took_ns and how_it_ended(s.run, end) in (("disconnected", "timed out") if how == "gave up" else (how,))


@rules.past("{nodes} gave up on (its transaction|{count} transaction[s]) (when the connection to {nodes} failed|"
            "because no reply from {nodes} arrived in time|{after timeouts and connection failures|after a timeout})")
def gave_up(s, clients, count, unreachable, silent, other):
    ways = {"disconnected"} if unreachable else {"timed out", "disconnected"} if other and " and " in other else {"timed out"}
    ends = [e for e in (s.run.events("teller.Ends", s.event, s.now, on=clients) if count else [payment_end(s)]) if how_it_ended(s.run, e) in ways]
    servers = {s.run.events("send", None, e, on=e.on)[-1].to[0] for e in ends}
    assert clients == nodes_of(ends) and (unreachable or silent or servers) <= servers
    if count:
        check_count(s, count, ends)
        assert all(disturbs(s, client, servers) for client in clients)


def was_told(s, number):
    """Returns whether the client has learned the outcome. A reply that is still on its way to a background client counts."""
    if is_payment(s):
        return bool(end := payment_end(s)) and end.outcome != "UNKNOWN"
    if not number:
        return bool(exchange(s).end)
    txn = transaction(s, number)
    if s.run.input_of(txn.began).from_ == txn.client and (end := payment_end(s)):
        return end.outcome != "UNKNOWN"
    requests = [e for e in txn.requests if e.ordinal < txn.events("Collecting")[0].ordinal]
    return bool(s.run.derived(exchanges_by_event)[requests[-1].ordinal].end)


def own_number(s):
    return int(found[1]) if (found := re.fullmatch(r"T(\d+)", s.incident.request.text)) else None


@rules.past("The client cannot tell whether the (write|request) took effect", f"{REQUEST} (got no answer|did not finish), because {{clause}}")
def no_answer(s, number=None, _request=None, _reason=None):
    assert not s.incident.request or not was_told(s, number or own_number(s))


@rules.past("The command got no answer, because {clause}")
def command_lost(s, _reason):
    assert not s.run.derived(receipts_of)[s.root.ordinal]


@rules.past(f"{REQUEST} {{committed|aborted}}, but the client was not told")
def untold(s, number, _request, outcome):
    assert not was_told(s, number)
    ended(s, number or s.run.events("twopc.Began", exchange(s).start, on=exchange(s).start.on)[0].transaction, outcome)


def votes_after_veto(s, node):
    """Returns the votes and one-phase commits of the process that received the veto, including future ones."""
    start = receipt(s, node)
    assert start.verb == "veto" and not start.words
    votes = s.run.events("twopc.Logging", start, on=node, record="PREPARED")
    votes += s.run.events("twopc.Finished", start, on=node, why={"VOTED_NO", "ONLY_READ", "ALONE"})
    return sorted((e for e in votes if e.raw.boot == start.raw.boot), key=lambda e: e.ordinal)


@rules.present("{node} will vote no next time", "Nothing changes until {node} is asked to vote")
def will_veto(s, node):
    assert all(e.why == "VOTED_NO" and e.ordinal > s.now.ordinal for e in votes_after_veto(s, node)[:1]) and not s.since("exit", node=node)


@rules.past("{node} voted no, so T{count} could not commit")
def vetoed(s, node, number):
    assert s.run.events("twopc.Voted", receipt(s, node), on=node, vote="NO")[0].transaction == number
    assert not Transaction(s.run, s.run.looks[-1], number).events("Finished", outcome="COMMITTED", why="TOLD")


@rules.past("{node} {does not vote|went down and forgot the veto}")
def unused_veto(s, node, why):
    assert not [e for e in votes_after_veto(s, node) if e.ordinal <= s.now.ordinal or s.run.world(e).settings == s.world.settings]
    assert "down" not in why or s.run.events("exit", s.root, node=node)


rules.timeless("A veto applies to only one vote", "A coordinator only collects the votes", "Tell a participant to vote no instead")


@rules.duty
def single_commands_are_listed(run, statements):
    roots = {s.incident.event for s in statements}
    for e in run.events("history.Invoke", client=USER, since=0):
        assert roots & {e.ordinal, run.input_of(e).ordinal}, e.raw.text


@rules.duty
def unacknowledged_commits_are_reported(run, statements):
    for s in statements:
        if s.now is run.looks[-1] and s.place == "headline" and " moved " in s.text and run.input_of(s.root).from_ in s.world.members("teller"):
            assert not (end := payment_end(s)) or end.outcome != "UNKNOWN", s.text


@rules.duty
def client_timeouts_are_evidence(run, statements):
    for s in statements:
        if "have not been tested" in s.text and [x.id for x in s.now.incidents.values() if x.kind != "REQUEST"] == [s.incident.id]:
            assert not [e for e in s.since("teller.Ends") if how_it_ended(run, e) == "timed out" and e.ns - e.took_ns > s.root.ns]


@rules.duty
def requests_end(run, _statements):
    """The rules for these headlines check at every look that the wait is real."""
    for x in run.looks[-1].incidents.values():
        if x.kind == "REQUEST" and x.state == "UNFOLDING":
            assert re.search("in progress|waiting for a reply|will vote no|not (answered|received)", x.headline), x.headline
