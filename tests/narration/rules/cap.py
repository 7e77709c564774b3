"""The sentences about the replicated register and its clients."""

from cases import Scenario
from grammar import Rules
from rules import common, store
from rules.common_requests import exchange, is_shown_as, receipts_of
from statement import nodes_of

scenario = Scenario(
    requests=(*["ask # SET {x|x|y} ?", "ask # GET {x|x|y}"] * 3, "do # ask {SET x ?|GET x}", "do @ ask # {SET x ?|GET x}",
              "do {n6|n7} ask {#|#|#|#,#} {SET x ?|GET x}", "ask # {DEL x|EXISTS x|MGET x y|SET x ? NX|PING|GET}"),
    commands=(("set * mode={sure|always|primary}", "restart *"), ("set $ {mode=always|mode=primary|primary=1}", "restart $"),
              "set * timeout_ms={150|300|2000}", "set {n6|n7} {every_ms=900|timeout_ms=300|write_percent=100|nodes=n1}", "do @ ask",
              ("cut n1,n2/others", "heal"), ("isolate $", "remove $")),
    settings=("mode=always", "mode={always|primary}", "primary={1|9}", "retry_ms=2000"),
    sizes=(0, 0, 0, 1, 2, 3, 3, 4),
    speeds=("slow",) * 30 + ("lab",) * 10 + ("fast",),
    labs=("cap",),
    scripts=(
        "cap 82 sandbox cap; cut n4/n1; write; heal; write",
        "cap 6 0 slow; 4000; disk n1-n3 --full; ask n4 SET y 1; 3000; disk all --repair; restart n1; 2000",
        "cap 1 sandbox cap; pause n1; write; resume n1; write",
        "cap 1 0 slow; 300; do n6 ask n1 SET y 1; 200; cut n6/n1; 4000; heal; 1000",
        "cap 1 0 slow; 300; disk n1 --slow 4s; do n6 ask n1 SET y 1; 6000",
        "cap 1 0 slow; 300; set n1 mode=always; restart n1; 500",
        "cap 3 0 slow; 4000; ask n1 SET x 1; 250; isolate n1; 2000",
        "cap 1 0 slow; 300; link n6 all --delay 2s; 9000",
        "cap 1 3 slow; 300; set n1-n3 timeout_ms=150; ask n3 GET y; 500; set n1-n3 mode=primary; restart n1-n3; 500; ask n1 SET y 1; 500",
        "cap 5 0 slow mode=primary; 2000; pause n3; 4100; resume n3; 500",
        "cap 1 2 slow mode=primary; 300; disk n1,n2 --slow 5s; 9000",
        "cap 1 0 slow; 300; ask n1 SET y 1; 350; kill n1; 500; ask n2 GET y; 500",
        "cap 1 0 slow mode=always; 300; pause n2; 10; ask n1 SET y 1; 20; remove n1; 100; resume n2; 500",
        "cap 1 0 slow mode=always; 300; clock n1 --skew 9s; isolate n1; 10; ask n1 SET y 1; 10; ask n2 SET y 2; 200; heal; 1500",
        "cap 1 0 slow mode=primary; 300; do n7 ask n5,n5 SET y 1; 900",
        "cap 1 3 slow; 300; ask n1 GET y; 150; pause n1; 1500; resume n1; 100",
        "cap 1 1 slow; 300; ask n1 SET x 1; 300; ask n1 SET y 2; 300; disk n1 --corrupt; restart n1; 300; disk n1 --repair; restart n1; 300",
        "cap 1 1 slow; 300; disk n1 --fail-sync; ask n1 SET y 1; 100; disk n1 --repair; restart n1; 100; ask n1 SET y 2; 100",
        "cap 1 0 slow; 300; do n6 ask n6 GET x; 10; set n6 nodes=n6; 4000",
        "cap 1 0 slow; 300; add; 300; ask n8 SET x 1; 1000; remove n1,n2; 100; kill n3; 1500",
        "cap 1 3 slow; 300; ask n3 SET x 1; 900; remove n3; 100; restart n1,n2; 500; ask n1 GET x; 1500",
        "cap 1 0 slow mode=primary; 300; remove n3; 100; ask n1 SET x 1; 1000",
        "cap 1 0 slow mode=primary; 300; pause n3; 100; ask n1 SET y 1; 1000; resume n3; 500",
        "cap 1 0 slow mode=always; 300; ask n1 SET y 1; 20; remove n1; 500",
        "cap 1 0 slow mode=always; 300; isolate n1; 10; ask n1 SET y 1; 10; ask n2 SET y 2; 200; ask n1 GET y; 10; heal; 1500",
        "cap 1 0 slow; 300; ask n1 SET y 1; 250; cut n2-n5/n1 --one-way; 1500",
    ),
)
rules = Rules(common.rules, store.rules)


def tag_of(e):
    return e.number, e.saver


def mode_of(world, node):
    return world.started_with[node]["mode"]


def voters_of(run, at, node):
    start = run.events("start", None, at, on=node)[-1]
    return [n for n in start.instances[0].members or start.members if n <= (start.last_founder or n)]


def primary_of(run, at, node):
    return voters_of(run, at, node)[:run.world(at).started_with[node]["primary"]][-1]


def responders(s, node):
    return s.world.reachable(node) & set(voters_of(s.run, s.now, node))


def held(run, at, node, key):
    """Returns the event in which a replica stored its current value, or None."""
    return next(reversed(run.events("cap.Kept", run.events("start", None, at, on=node)[-1], at, on=node, key=key)), None)


def request_of(s):
    start = exchange(s).start
    return s.run.events("cap.Asked", start, on=start.on)[0]


def copies(s):
    """Returns the events in which replicas stored the incident's write."""
    request = request_of(s)
    kept = [e for e in s.run.events("cap.Kept", request, s.now, key=request.key, value=request.value) if e.from_]
    writers = {request.on, *[primary_of(s.run, request, request.on)] * (mode_of(s.run.world(request), request.on) == "primary")}
    made = [e for e in kept if e.on == e.from_ in writers]
    made = [e for e in made if dict(s.run.input_of(e).message).get("call", request.call) == request.call] or made
    return [e for e in kept if tag_of(e) == tag_of(made[0])]


def has_bad_disk(s, e):
    return any(s.run.world(e).disks.get(e.on, {}).values())


@rules.past("{nodes} stored the value[ after that reply]")
def stored(s, nodes):
    end, late = exchange(s).end, "after" in s.text
    assert nodes == nodes_of(e for e in copies(s) if late == bool(end and end.ordinal < e.ordinal) and not has_bad_disk(s, e))


@rules.past("{nodes} tried to store the value on a slow or faulty disk")
def stored_on_bad_disk(s, nodes):
    assert nodes == nodes_of(e for e in copies(s) if has_bad_disk(s, e))


def responses(s, name, last):
    request = request_of(s)
    return {e.from_ for e in s.run.events("receive", request, last, on=request.on, name=name) if e.message.call == request.call}


@rules.past("{node} learned the latest version from a majority, so it could pick a newer one")
def queried(s, node):
    assert node == copies(s)[0].on and 2 * len(responses(s, "found", s.event) | {node}) > len(voters_of(s.run, s.event, node))


@rules.past("The write took effect, because {a majority had stored it|it had been stored and replicated}")
def took_effect(s, reason):
    request, kept = request_of(s), [e for e in copies(s) if e.ordinal <= s.event.ordinal]
    assert len(nodes_of(kept)) > (len(voters_of(s.run, request, request.on)) // 2 if "majority" in reason else 1)


@rules.duty
def writes_on_a_majority_are_resolved(run, statements):
    for s in statements:
        if "had no known outcome" in s.text and mode_of(run.world(request := request_of(s)), request.on) == "sure":
            if s.since("cap.Refused", on=request.on, call=request.call, perhaps=True):
                stored_on = nodes_of(e for e in copies(s) if not has_bad_disk(s, e))
                assert 2 * len(stored_on) <= len(voters_of(run, request, request.on)), s.text


@rules.duty
def client_timeouts_are_evidence(_run, statements):
    for s in (s for s in statements if s.text.startswith("The latest ")):
        for claim in (claim for claim in s.incident.claims if claim.verdict == "WORKS" and claim.evidence):
            for e in s.since("caller.Told", outcome="SILENT", replica=set(claim.nodes), saves=claim.operation == "WRITE"):
                later = s.run.events("cap.Answered", e, s.now, on=e.replica, saves=e.saves)
                assert later or e.ordinal < claim.evidence or e.ns - e.took_ns <= s.world.ns or e.replica not in s.world.reachable(e.on), s.text


@rules.past("The network kept {node} from sending the value to {nodes}")
def kept_from_sending(s, node, peers):
    world = s.run.world(s.event)
    assert node == request_of(s).on and peers == {peer for peer in world.running & world.members("cap") if world.blocked(node, peer)}


@rules.past("Reads there can be stale")
def reads_can_be_stale(s):
    assert mode_of(s.run.world(s.event), s.event.on) == "always"


def was_replaced_knowingly(run, kept, at):
    """Returns whether a client wrote the key on a replica that held this version."""
    writes = [e for e in run.events("cap.Kept", None, at, key=kept.key) if e.from_ == e.on]
    return any((old := held(run, run.event(e.raw.previous), e.on, e.key)) and tag_of(old) == tag_of(kept) for e in writes)


@rules.past("The value conflicts with “{text}” on {node}, and only one of them can survive")
def conflicts(s, value, peer):
    theirs = held(s.run, s.event, peer, s.event.key)
    assert is_shown_as(theirs.value, value) and theirs.value != s.event.value and not was_replaced_knowingly(s.run, theirs, s.event)


@rules.past(store.STALE_EXAMPLE)
def cause_of_stale_read(s, key, node, _value, writer):
    values = {e.value for e in s.so_far("cap.Answered", on=writer, key=key, saves=True)}
    assert store.concerns(s, {node}, {e.saver for e in s.so_far("cap.Kept", key=key, value=values)})


@rules.past(store.OVERWRITTEN)
def overwritten(s, writer, key, value, winner, replica):
    old = held(s.run, s.run.event(s.event.raw.previous), s.event.on, key)
    assert is_shown_as(old.value, value) and s.event.saver == winner and not was_replaced_knowingly(s.run, old, s.event)
    assert s.so_far("cap.Answered", on=writer, saves=True, value=old.value) and s.event.on in ({replica} if replica else {writer, winner})
    assert exchange(s).words[1:] == [key, old.value] if s.incident.request else store.concerns(s, {writer, s.event.on}, {winner, s.event.from_})


@rules.past(store.WINNER_WAS_OLDER)
def winner_was_older(s):
    old = held(s.run, s.run.event(s.event.raw.previous), s.event.on, s.event.key)
    won, lost = (s.so_far("cap.Kept", key=e.key, number=e.number, saver=e.saver)[0] for e in (s.event, old))
    assert won.ns < lost.ns


@rules.past("It was the primary")
def was_primary(s):
    node, = s.step.nodes
    assert mode_of(s.run.world(s.root), node) == "primary" and primary_of(s.run, s.root, node) == node


@rules.duty
def overwrites_are_reported(run, statements):
    for s in store.listed_requests(statements, "WRITE"):
        if mode_of(run.world(request := request_of(s)), request.on) == "always" and not store.has_fact(s.incident, "LOST"):
            own = copies(s)[0]
            later = [e for copy in copies(s) for e in run.events("cap.Kept", copy, s.now, on=copy.on, key=own.key) if tag_of(e) > tag_of(own)]
            first = min(later, key=lambda e: e.ordinal, default=own)
            assert first.from_ == first.on or first.value == own.value or first.ordinal < exchange(s).end.ordinal, s.text


@rules.duty
def requests_end(run, statements):
    for s in statements:
        if s.place == "headline" and s.now is run.looks[-1] and s.incident.request and s.incident.state == "UNFOLDING" and s.root.on:
            assert all(e.ns == s.now.ns or has_bad_disk(s, e) for e in s.since("cap.Refused", call=request_of(s).call)), s.text


def writers_lost_with(run, removal, until):
    """Returns who had acknowledged the values that are newer on a removed replica than on any other."""
    remaining, writers = run.world(removal).members("cap"), set()
    for ack in run.events("cap.Answered", None, removal, saves=True):
        for kept in run.events("cap.Kept", None, removal, on=set(removal.command.remove.nodes), key=ack.key, value=ack.value):
            survivors = [e for e in run.events("cap.Kept", None, until, key=ack.key, on=remaining) if e.ordinal < removal.ordinal or e.value == ack.value]
            writers |= {ack.on} if all(tag_of(e) < tag_of(kept) for e in survivors) else set()
    return writers


store.check_removals(rules, writers_lost_with)


def catch_ups(s, node):
    """Returns the events in which a replica got the newest version of a key, which was older than the repair."""
    newest = [(e, max(s.run.events("cap.Kept", None, e, key=e.key), key=tag_of)) for e in s.since("cap.Kept", on=node) if e.from_]
    return [e for e, made in newest if tag_of(e) == tag_of(made) and made.ordinal < s.root.ordinal]


@rules.past("{nodes} received the newest value, which (it|they) had missed")
def received_missed_value(s, nodes):
    assert all(any(store.concerns(s, {node}, {e.from_}) for e in catch_ups(s, node)) for node in nodes)


@rules.past("{nodes} caught up after {duration}")
def caught_up(s, nodes, after):
    assert all(catch_ups(s, node) for node in nodes) and any(after == e.ns - s.root.ns for node in nodes for e in catch_ups(s, node))
    for key in {e.key for e in s.so_far("cap.Kept")}:
        newest = max(s.so_far("cap.Kept", key=key), key=tag_of)
        assert newest.ns >= s.root.ns or nodes <= nodes_of(s.so_far("cap.Kept", key=key, number=newest.number))


@rules.past("(fewer than {count} replica[s] {responded|acknowledged the write}|the primary did not respond) within {duration}")
def timed_out(s, needed, phase, waited):
    request = request_of(s)
    end = s.since("cap.Refused", on=request.on, call=request.call)[0]
    assert waited == end.ns - request.ns
    if needed:
        assert end.answered < needed == len(voters_of(s.run, end, end.on)) // 2 + 1 and end.perhaps == (phase != "responded")
    else:
        assert not responses(s, "passed", s.run.event(s.run.input_of(end).raw.previous))
        assert mode_of(s.run.world(end), end.on) == "primary"


@rules.past("it timed out after being paused")
def timed_out_after_pause(s):
    request = request_of(s)
    assert any(request.on in w.paused for w in s.run.worlds(request, s.since("cap.Refused", call=request.call)[0]))


@rules.past("{too few replicas responded|the primary did not respond} in time")
def rejections(s, reason):
    for node in s.step.nodes:
        assert any(("primary" not in reason or not e.answered) and is_cause_of_rejection(s, e) for e in s.since("cap.Refused", on=node))


@rules.past("{nodes} rejected {count} request[s], because {clause}")
def every_rejection_counts(s, nodes, count, _reason):
    rejected = s.since("cap.Refused")
    assert count <= len(rejected) and nodes <= nodes_of(rejected)
    assert not store.is_only_fault(s) or count >= sum(e.ns - e.took_ns > s.root.ns and not awaited(s, e) <= s.world.reachable(e.on) for e in rejected)


def is_cause_of_rejection(s, e):
    if s.root.command and s.root.command.set:
        return "timeout_ms" in s.root.line and e.on in s.root.nodes
    return store.concerns(s, {e.on}, awaited(s, e))


def awaited(s, e):
    return set(voters_of(s.run, e, e.on)) if e.answered else {primary_of(s.run, e, e.on)}


def client_result(s, client):
    """Returns how the incident's request has ended for its client, or None."""
    start = s.run.derived(receipts_of)[s.root.ordinal][0] if s.root.command else s.run.input_of(store.sent_at(s.run, exchange(s)))
    sent = s.run.events("caller.Asks", start, on=client)[0]
    assert start.on == client
    ends = s.run.events("caller.Told", sent, s.now, on=client, number=sent.number)
    return next((e for e in ends if e.raw.boot == sent.raw.boot and len(sent.replicas) == 1), None)


@rules.past("By the time the replica read the request, {node} had timed out")
def arrived_too_late(s, client):
    e = client_result(s, client)
    assert e.outcome == "SILENT" and e.ordinal < s.root.ordinal


@rules.duty
def client_timeouts_are_reported(run, statements):
    for s in store.listed_requests(statements, "READ") + store.listed_requests(statements, "WRITE"):
        if (client := exchange(s).start.from_) and (e := client_result(s, client)) and e.outcome == "SILENT":
            forgotten = len(run.events("caller.Asks", store.sent_at(run, exchange(s)), s.now, on=client)) >= 16
            restarted = run.events("start", e, s.root, on=client)
            assert forgotten or restarted or any("timed out" in step.sentence for step in s.incident.steps), s.text


@rules.past("{node} asked {text} (for the value of {value}|to set {value} to {value})")
def client_sent(s, client, replicas, read, written, value):
    e = s.event
    assert (e.on, set(e.replicas), e.key, e.value) == (client, s.parse_nodes(replicas), read or written, value or "")


@rules.past("{node} timed out after {duration} without an answer from {node}", "{node} got no answer")
def client_timed_out(s, client, waited=None, replica=None):
    e = client_result(s, client)
    assert e.outcome == "SILENT" and (not replica or (waited == e.took_ns and replica == e.replica))
    if not s.step and e.saves and s.incident.state_label == "failed":  # A timeout alone leaves the outcome unknown.
        assert s.since("cap.Refused", on=e.replica, perhaps=False)


@rules.past("{node} got the reply")
def client_got_reply(s, client):
    assert client_result(s, client).outcome != "SILENT"


@rules.past("{node} {wrote|read} (“{text}”|no value) in {duration}")
def client_succeeded(s, client, did, value, took):
    e = client_result(s, client)
    assert (e.outcome, e.saves, e.value) == ("ANSWERED", did == "wrote", value or "") and took == e.took_ns


@rules.past("{node} got an error after {duration}")
def client_got_error(s, client, took):
    e = client_result(s, client)
    assert e.outcome == "REFUSED" and took == e.took_ns


@rules.past("A request from {node} timed out")
def cut_caused_timeout(s, client):
    assert s.since("caller.Told", on=client, outcome="SILENT")


@rules.past("{nodes} got no answer to {count} request[s]")
def clients_timed_out(s, clients, count):
    timeouts = [e for e in s.since("caller.Told", on=clients, outcome="SILENT") if store.concerns(s, {e.on}, {e.replica})]
    assert nodes_of(timeouts) == clients and len(clients) <= count <= len(timeouts)


def claimed(s, mode):
    """Returns the replicas that a claim is about. A reason that stands alone needs only one of them."""
    running = s.world.running & s.world.members("cap")
    in_mode = {node for node in running if mode_of(s.world, node) == mode}
    subject, because, _ = s.text.partition(", because")
    nodes = (s.parse_nodes(subject) or running) if because else in_mode
    assert nodes and nodes <= in_mode
    return nodes, all if because else any


@rules.present("a {majority of the replicas is reachable|replica that cannot reach a majority must reject requests to stay consistent}")
def majority(s, which):
    nodes, holds = claimed(s, "sure")
    assert holds((2 * len(responders(s, node)) > len(voters_of(s.run, s.now, node))) == which.startswith("majority") for node in nodes)


@rules.present("the primary, {node}, is {reachable|unreachable}")
def primary_reachable(s, primary, state):
    nodes, holds = claimed(s, "primary")
    assert holds(primary_of(s.run, s.now, node) == primary and (primary in responders(s, node)) == (state == "reachable") for node in nodes)
    assert state == "unreachable" or (mode_of(s.world, primary), primary_of(s.run, s.now, primary)) == ("primary", primary)


@rules.present("writes go to the primary, but the replicas disagree about which node that is")
def primaries_differ(s):
    running = s.world.running & s.world.members("cap")
    assert len({mode_of(s.world, node) == "primary" and primary_of(s.run, s.now, node) for node in running}) > 1


@rules.present("each [{AP} ]replica answers {reads on|on} its own")
def answers_alone(s, only_ap, what):
    assert only_ap or what != "on" or all(mode_of(s.world, node) == "always" for node in s.world.running & s.world.members("cap"))
    claimed(s, "always" if what == "on" else "primary")


@rules.present("(it is|they are) not running")
def stopped(s):
    nodes = s.parse_nodes(s.text)
    assert nodes and nodes <= s.world.members("cap") - s.world.running


@rules.present("A replica that is cut off may serve stale reads")
def may_be_stale(s):
    running = s.world.running & s.world.members("cap")
    assert any(mode_of(s.world, node) != "sure" and running - s.world.reachable(node) for node in running)


@rules.present("the replicas send no heartbeats")
def no_reaction(s):
    failures = s.since("cap.Refused") + s.since("caller.Told", outcome="SILENT")
    before = s.run.world(s.run.event(s.root.ordinal - 1))
    for e in (e for e in failures if e.ns - e.took_ns > s.root.ns):
        assert not before.reachable(e.on) & set(s.incident.nodes) & ({e.replica} if e.replica else awaited(s, e))
