"""The sentences that connect two-phase commit's transactions to a fault or a repair, and its status line."""

import re

from grammar import Rules
from rules.common_diagrams import bands_of
from rules.common_status import latest_action
from rules.twopc_transactions import IN_DOUBT, OUTCOMES, WHO, Transaction, check_subject, connected, timer_of, transaction
from run import MS, Record
from statement import nodes_of

rules = Rules()
COORDINATOR = 1


def touches(run, action, a, b):
    """Returns whether a fault, repair or change concerns one of two nodes or the links between them."""
    verb, m = next(iter(action.command.items())) if action.command else (None, None)
    if verb == "cut":
        return (a in m.a and b in m.b) or (b in m.a and a in m.b)
    if verb in ("link", "hold"):
        return {m.from_ or a, m.to or b} <= {a, b}
    if verb == "disk" and {a, b} & set(m.nodes):
        return True
    if verb in (None, "disk"):  # Later disk errors join the incident of the first one.
        return bool({a, b} & ({action.on} if action.on else {e.node for e in run.events("exit", action) if e.code}))
    return not m.nodes or bool({a, b} & set(m.nodes))


def disturbs(s, node, peers):
    return any(touches(s.run, s.root, node, peer) for peer in peers)


def check_count(s, count, candidates):
    """Several actions may share the candidates, but a lone one is responsible for all of them."""
    alone = sum(x.kind in ("FAULT", "REPAIR", "CHANGE") for x in s.now.incidents.values()) == 1
    assert count == len(candidates) if alone else count <= len(candidates)


def aborts_explained(s):
    """Returns the aborts that the incident may have caused, each with the nodes that the coordinator was waiting for."""
    found = []
    for e in s.since("twopc.Decided", why={"NO_VOTE", "WORK_FAILED", "IDLE", "ROLLED_BACK"}):
        txn = Transaction(s.run, e, e.transaction)
        silent = set(e.nodes) if e.why in ("NO_VOTE", "WORK_FAILED") else {txn.client}
        if e.why == "ROLLED_BACK" and connected(s.run, e.on, txn.client, txn.moment):
            continue
        if "set" in s.root.command and ("vote_timeout_ms" if e.why == "NO_VOTE" else "idle_ms") not in s.root.line:
            continue
        start = timer_of(txn)[0] if "set" in s.root.command else txn.moment
        found += [(e, silent)] * (start.ordinal > s.root.ordinal and disturbs(s, e.on, silent))
    return found


@rules.past("{clause}, so it aborted T{count}")
def abort_belongs_here(s, _reason, number):
    txn = transaction(s, number)
    if s.event.why == "NO_RECORD":
        assert s.incident.kind == "REQUEST" or txn.coordinator in s.root.command.restart.nodes
    elif s.incident.kind == "CHANGE" or (s.incident.kind == "FAULT" and not txn.events("Voted", vote="YES")):
        assert any(e.transaction == number for e, _ in aborts_explained(s))
    elif s.incident.kind != "REQUEST":
        assert disturbs(s, txn.coordinator, txn.events("Collecting")[0].participants)


@rules.past("A transaction [{that needed|from} {nodes} ]aborted {duration} after the {fault|change}")
def first_abort(s, role, nodes, after, kind):
    assert kind.upper() == s.incident.kind and any("so it aborted" in step.sentence for step in s.incident.steps)
    aborts = [("that needed" if e.nodes else "from", silent) for e, silent in aborts_explained(s) if after == e.ns - s.root.ns]
    assert (role, nodes) in aborts if role else aborts


@rules.past("{nodes} aborted {count} more transaction[s] for similar reasons")
def more_aborts(s, nodes, count):
    aborts = [e for e, _ in aborts_explained(s) if e.ordinal >= s.event.ordinal]
    assert nodes <= nodes_of(aborts)
    check_count(s, count, aborts)


@rules.past("{node} committed T{count}, which involved {nodes}")
def first_commit(s, node, number, nodes):
    txn = transaction(s, number)
    assert (txn.end.on, txn.end.outcome) == (node, "COMMITTED") and txn.end.ordinal > s.root.ordinal
    assert nodes == set(txn.events("Collecting")[0].participants)


@rules.past("A transaction on {nodes} committed {duration} after the repair")
def recovered(s, nodes, after):
    commits = [Transaction(s.run, e, e.transaction) for e in s.since("twopc.Decided", outcome="COMMITTED") if after == e.ns - s.root.ns]
    assert any(nodes == set(txn.events("Collecting")[0].participants) and disturbs(s, COORDINATOR, nodes | {txn.client}) for txn in commits)


def inquiries(s, txn):
    sends = txn.messages("send", "question")
    return [e for e in sends if e.ordinal > s.root.ordinal and txn.in_doubt(e.on, e) and disturbs(s, e.on, e.to)]


@rules.past(f"{WHO} (was|were) in doubt, and {{asked|kept asking}} {{node}} for the decision")
def asked(s, nodes, how, coordinator):
    sends = [e for e in inquiries(s, transaction(s)) if e.to == [coordinator] and e.on in s.step.nodes]
    check_subject(nodes, nodes_of(sends))
    assert how == "asked" or len(sends) > len(nodes_of(sends))


@rules.past(f"{WHO} (was|were) left in doubt about T{{count}}")
def left_in_doubt(s, nodes, number):
    assert "disk" not in s.root.command or transaction(s, number).coordinator in s.incident.nodes
    check_subject(nodes, nodes_of(inquiries(s, transaction(s, number))) & (nodes or s.world.nodes))


@rules.past("{node} had already decided to {commit|abort}")
def already_decided(s, node, outcome):
    end = transaction(s).end
    assert (end.on, end.outcome) == (node, OUTCOMES[outcome]) and end.ordinal < s.event.ordinal


@rules.past("{node} had not announced a decision on T{count}")
def not_announced(s, node, number):
    txn = Transaction(s.run, s.event, number)
    assert node == txn.coordinator and txn.events("Voted") and not txn.messages("send", {"commit", "abort"})


@rules.past(f"{WHO} {{committed|rolled back}} T{{count}} after [up to ]{{duration}} in doubt")
def doubt_ended(s, nodes, outcome, number, waited):
    """The wait begins with the vote, or with a crash that came before the vote was reported or that erased the outcome."""
    txn, waits = transaction(s, number), {}
    for end in s.since("twopc.Finished", transaction=number, in_doubt=True, outcome=OUTCOMES[outcome], on=nodes or s.world.nodes):
        since = [txn.moves(1, on=end.on, to=IN_DOUBT)[0], *(e for e in txn.events("Finished", on=end.on) if e.ordinal < end.ordinal)][-1]
        starts = s.run.events("twopc.Voted", since, end, on=end.on, transaction=number) + s.run.events("exit", since, end, node=end.on)
        waits[end.on] = max(waits.get(end.on, 0), end.ns - (starts + [since])[0].ns)
    check_subject(nodes, set(waits))
    assert abs(waited.ns - max(waits.values())) <= waited.error + 1e6 and disturbs(s, txn.coordinator, waits)


@rules.past("{node} had no acknowledgment from {nodes}, so it resent its decision to {commit|abort} T{count}")
def resent(s, node, peers, outcome, number):
    txn = transaction(s, number)
    for peer in peers:
        repeated = [e for e in txn.messages("send", outcome, on=node) if e.to == [peer]][1:]
        send = next(e for e in repeated if e.ordinal >= s.event.ordinal)
        assert send.ns > txn.messages("send", outcome, on=node)[0].ns
        assert send.message.acknowledge and disturbs(s, node, [peer])
        assert not [e for e in txn.messages("receive", "ack", send, from_=peer) if e.raw.boot == send.raw.boot]


@rules.past("{nodes} caught up on {count} message[s] that {nodes} had sent before the pause ended")
def backlog(s, nodes, count, senders):
    late = [e for e in s.since("receive", on=nodes) if 0 < e.raw.cause < s.root.ordinal]
    assert nodes <= s.run.world(Record(ordinal=s.root.ordinal - 1)).paused
    assert count == len(late) or (count < len(late) and s.world.ordinal > s.root.ordinal)
    assert nodes == nodes_of(late) and senders == {e.from_ for e in late[:count]}


def participants(s):
    return {e.on for e in s.so_far("start") if e.ns < 100 * MS and s.world.protocols[e.on] == "twopc"} - {COORDINATOR}


def doubts(s, node):
    """Returns the transactions about which a node is in doubt now."""
    moves = s.run.events("move", s.so_far("start", on=node)[-1], s.now, on=node, machine=1)
    states = {e.of: e.to for e in moves if e.raw.instance == 1}
    return {number for number, state in states.items() if state == IN_DOUBT and node not in s.world.down}


@rules.present(f"{WHO} ((is|are) still waiting for the decision|can neither commit nor abort)")
def waiting(s, nodes):
    assert all(doubts(s, node) for node in nodes or {2, 3, 4})


@rules.present(f"{WHO} (is|are) in doubt and must keep (its|their) accounts locked until {{node}} "
               "{returns and the network heals|returns|is reachable again}")
def blocked(s, nodes, coordinator, until):
    assert coordinator == COORDINATOR and ("returns" in until) == (coordinator not in s.world.running)
    for node in nodes or {2, 3, 4}:
        assert until == "returns" or s.world.blocked(coordinator, node)
        repairs = (w for w in s.run.worlds(s.now, s.run.looks[-1]) if coordinator in w.running and not w.blocked(coordinator, node))
        assert doubts(s, node) - {e.transaction for e in s.run.events("twopc.Finished", s.now, next(repairs, None), on=node, why="TOLD")}


@rules.present("{nodes} must also wait for the network to heal")
def also_cut_off(s, nodes):
    assert all(doubts(s, node) and s.world.blocked(COORDINATOR, node) for node in nodes)


@rules.present("the coordinator can reach {every participant|the other participants}")
def reaches(s, which):
    missing = participants(s) - s.world.reachable(COORDINATOR)
    assert missing == (s.parse_nodes(re.search("involve (.*?) cannot", s.paragraph)[1]) if "other" in which else set())


@rules.present("(New transactions that involve {nodes}|Distributed transactions) cannot commit, because {clause}")
def cannot_commit(s, nodes, _reason):
    usable = participants(s) & s.world.reachable(COORDINATOR)
    assert nodes == participants(s) - usable if nodes else len(usable) < 2


@rules.present("Transactions between {nodes} can commit, because {clause}")
def can_commit(s, nodes, _reason):
    assert nodes == participants(s) & s.world.reachable(COORDINATOR)


@rules.present("{nodes} cannot make payments, because {clause}")
def cannot_pay(s, nodes, _reason):
    assert nodes == s.world.members("teller") - s.world.reachable(COORDINATOR)


@rules.present("{nodes} (is|are) {down|paused|no longer in the cluster}, {clause}", "{nodes} (is|are) {no longer in the cluster}")
def unavailable(s, nodes, state, _more=None):
    assert nodes <= getattr(s.world, state, s.world.protocols.keys() - s.world.nodes)


@rules.present("{nodes} (is|are) cut off from {node}[ in {one} direction]")
def cut_off(s, nodes, coordinator, one_way):
    assert all(s.world.blocked(node, coordinator) + s.world.blocked(coordinator, node) == (1 if one_way else 2) for node in nodes)


@rules.present("They may first have to wait for the locks of a stalled transaction")
def stalled_locks(s):
    reachable = s.world.reachable(COORDINATOR)
    assert participants(s) - reachable and s.run.events("twopc.Began", last=s.now)


@rules.present("the Raft group is missing a member")
def raft_member_missing(s):
    assert len(s.run.events("start", on=COORDINATOR)[0].instances) > 1 and participants(s) - s.world.reachable(COORDINATOR)


@rules.present("There is no coordinator, so each database commits on its own")
def standalone(s):
    assert s.world.settings[COORDINATOR]["standalone"]


def changed_peers(s):
    """Returns the latest action, and the nodes whose contact with the coordinator it has changed."""
    action = s.run.event(latest_action(s).event)

    def contact(w, peer):
        return w.down & {COORDINATOR, peer}, w.paused & {COORDINATOR, peer}, w.link(COORDINATOR, peer), w.link(peer, COORDINATOR)
    before, after = s.run.world(Record(ordinal=action.ordinal - 1)), s.run.world(action)
    return action, {peer for peer in s.world.nodes - {COORDINATOR} if contact(before, peer) != contact(after, peer)}


@rules.present("participants and clients talk only to the coordinator during a payment")
def unused_link(s):
    action, peers = changed_peers(s)
    direct = {e.on for e in s.so_far("order", verb="ask") if s.world.protocols[e.on] == "teller"}
    assert not peers and all({e.on, *e.to} & {COORDINATOR, *direct} or e.to == [e.on] for e in s.run.events("send", action, s.now))


@rules.present("another fault keeps the affected nodes from communicating")
def masked(s):
    action, peers = changed_peers(s)
    world = s.world if latest_action(s).kind == "REPAIR" else s.run.world(Record(ordinal=action.ordinal - 1))
    assert not peers & world.reachable(COORDINATOR)


@rules.present("it has not [closed an open connection or ]caused a timeout[ yet]", "TCP resends lost packets and the loss has not caused a timeout yet")
def no_timeout(s):
    action = s.run.event(latest_action(s).event)
    assert not s.run.events("twopc.Decided", action, s.now, why={"NO_VOTE", "IDLE"}) + s.run.events("send", action, s.now, name="question")
    assert not s.run.events("teller.Ends", action, s.now, outcome="UNKNOWN") + s.run.events("link", action, s.now, up=False)


@rules.present("This protocol has no heartbeats")
def no_heartbeats(s):
    assert len(s.run.events("start", on=COORDINATOR)[0].instances) == 1


@rules.duty
def recovery_from_log_is_reported(run, statements):
    cited = {(s.event.on, s.event.raw.boot) for s in statements if s.step and "in its log" in s.text and s.incident.kind != "REQUEST"}
    for e in run.events("twopc.Decided", why="IN_LOG"):
        restarts = [x for x in run.looks[-1].incidents.values() if run.event(x.event).raw.seq == run.events("spawn", None, e, node=e.on)[-1].because]
        assert (e.on, e.raw.boot) in cited or not any("restart" in run.event(x.event).command for x in restarts)


@rules.duty
def a_finished_transaction_hides_no_decision(run, _statements):
    for x in run.looks[-1].incidents.values():
        decisions = [run.event(step.event) for step in x.steps if ", so it " in step.sentence]
        if len(decisions) == 1 and (e := decisions[0]).why == "IN_LOG" and not run.events("twopc.Finished", e, transaction=e.transaction):
            assert not any("received the decision" in step.sentence for step in x.steps)


@rules.duty
def broken_atomicity_leads(run, _statements):
    for number in {e.transaction for e in run.events("twopc.Finished", why="OPERATOR")}:
        if {"COMMITTED", "ABORTED"} <= {e.outcome for e in run.events("twopc.Finished", transaction=number)}:
            shown = run.looks[-1].incidents.values()
            leading = [x for x in shown if x.headline.startswith(f"T{number} committed on")]
            assert any("decide" in x.steps[0].sentence for x in leading)
            assert all(x in leading for x in shown if x.request and x.request.text == f"T{number}")


@rules.past("The nodes reached different outcomes, so T{count} was not atomic")
def not_atomic(s, number):
    txn = transaction(s, number)
    assert {"COMMITTED", "ABORTED"} <= {e.outcome for e in txn.events("Finished") + txn.events("Decided")[:1]}


@rules.past("T{count} committed on {nodes} but was rolled back on {nodes}")
def mixed_outcome(s, number, committed, aborted):
    txn = transaction(s, number)
    assert committed == nodes_of(txn.events("Finished", outcome="COMMITTED") or txn.events("Decided", outcome="COMMITTED"))
    assert aborted == nodes_of(txn.events("Finished", outcome="ABORTED") or txn.events("Decided", outcome="ABORTED"))


def periods_of_doubt(run):
    """Returns when each participant had a yes vote in its log but no outcome. A crash alone does not end such a period."""
    starts = [(e, e.transaction) for e in run.events("twopc.Voted", vote="YES")]
    starts += [(e, number) for e in run.events("twopc.Recovered") for number in e.in_doubt]
    periods = []
    for e, number in starts:
        since = run.events("exit", None, e, node=e.on)[-1] if e.in_doubt else e
        ends = run.events("twopc.Finished", e, on=e.on, transaction=number) + run.looks[-1:]
        ends += [boot for boot in run.events("twopc.Recovered", e, on=e.on) if number not in boot.in_doubt]
        periods.append(Record(node=e.on, number=number, from_ns=since.ns, to_ns=min(end.ns for end in ends)))
    return sorted(periods, key=lambda p: p.from_ns)


@rules.duty
def bands_show_the_doubt(run, _statements):
    """A band without a node lasts while any participant is in doubt about the same transaction."""
    for x, band, until_ns in bands_of(run, "WAITING", "MEASURE"):
        if label := re.fullmatch("in doubt(?:, (.*) is locked)?", band.label):
            covered = {}
            for p in run.derived(periods_of_doubt):
                if band.node in (0, p.node) and p.from_ns <= covered.get(p.number, band.from_ns) <= p.to_ns:
                    covered[p.number] = p.to_ns
            numbers = {number for number, ns in covered.items() if ns >= until_ns}
            assert numbers and (not label[1] or run.events("twopc.Changed", on=band.node, transaction=numbers, key=label[1])), (x.event, band)
