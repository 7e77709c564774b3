"""The sentences about quorum reads and writes, hints and read repair."""

from cases import Scenario
from grammar import Rules
from rules import common, quorum_status, store
from rules.common_actions import before
from rules.common_requests import is_shown_as
from rules.quorum_calls import (call, call_at, calls_of, covers, deliveries_of, ended_since, messages_of, missed_by, replica_sets,
                                replicas_of, settings_of, sources_of)
from rules.quorum_status import affects
from statement import nodes_of

LAB = "r=1 w=1 read_first=false read_repair=false hinted_handoff=false timeout_ms=2000"
SETTINGS = ("r=1 w=1", "r=1 w=1", "sloppy=true", "sloppy=true hint_window_ms={2000|9000}", "{r|w}={1|3}", "n={2|4|5}", LAB,
            "{read_first|read_repair|hinted_handoff}=false", "replicas=n1,n2,n4{| former=n1,n2,n3}", "store_ms=300", "timeout_ms={150|3000}")
scenario = Scenario(
    requests=(*["ask # SET {x|y|y} ?", "ask # GET {x|y|y}"] * 3, "ask # {DEL|SIBLINGS} {x|y}", "do # ask {SET y ?|GET y|DEL y|EXISTS y}",
              "ask # {SET y ? W|GET y R|DEL y W} {1|3|9}", "ask # {SET y ? N 2|GET y N 4|SET y ? CONTEXT c|EXISTS y|PING|GET}"),
    commands=(*(f"set {{*|*|#}} {setting}" for setting in SETTINGS), "do # race {2 # 0|1 0 200|many}", "do # series {y 3 #|y}", "do # ask",
              ("cut n1,n2,n3/others", "heal"), ("cut n1,n4/others", "heal"), "remove {n1,n2|n4,n5}"),
    settings=SETTINGS,
    labs=("quorum",),
    sizes=(0, 0, 0, 3, 4, 6),
    scripts=(
        "quorum 5 0 slow w=3; 5000; disk n2 --slow 6s; 100; ask n1 SET x 7; 2000",
        "quorum 1 0 slow r=1 w=1 hinted_handoff=false; 50; traffic off; kill n2,n3; 100; ask n4 SET y 1; 900; remove n1; restart n2,n3; 2000; "
        "ask n4 SET y 2; 900; ask n5 GET y; 900",
        "quorum 1 0 slow timeout_ms=150 r=1 w=1; 400; ask n1 SET x 1; 400; clock n1 --skew 1s; 1000; ask n5 SET y 2; 400",
        "quorum 1 0 slow; 2000; remove n2; 100; restart n4; 2000; kill n3; 3000",  # The nodes disagree about the replicas.
        "quorum 1 0 slow; 2000; ask n4 SET y 1; 10; ask n4 SET y 2 W 3; 10; ask n4 SIBLINGS y; 2000; remove n1,n2,n3; 2000",
        "quorum 1 0 slow sloppy=true hint_window_ms=2000; 200; traffic off; kill n1,n2,n3; 500; ask n4 SET y 1; 5000; restart all; 2000",
        "quorum 1 0 slow r=1 w=1; 200; isolate n3; 10; ask n1 SET y 1; 500; ask n3 DEL y; 500; ask n3 SET y 2; 500; heal; 3000; ask n5 GET y; 500",
        "quorum 1 0 slow sloppy=true hinted_handoff=false; 2000; kill n1,n2; 3000",
        "quorum 1 0 slow r=1 w=1 store_ms=500; 200; traffic off; do n4 race 5 n5 0; 4000",
        "quorum 1 0 slow w=3; 200; kill n3; 500; ask n4 SET y 1; 2000; ask n5 GET y; 500; set all r=3 w=1; 2000",
        "quorum 1 0 slow r=1 w=1; 200; pause n2; ask n1 SET y 1; 50; remove n1; resume n2; 1000",
        "quorum 1 0 slow r=1 w=1 replicas=n1,n2,n4 former=n1,n2,n3; 2000; isolate n3; 100; ask n3 GET x; 2000",
        "quorum 1 0 slow; 2000; link n4 all --delay 2s; 2300; pause n1; 3000",
        "quorum 12 0 slow; 4000; ask n1 SET y 1; 1000; set all replicas=n3,n4,n5; 2000; ask n4 GET y; 1000",
        "quorum 1 0 slow; 200; traffic off; do n4 race 3 n5 0; 3000",
        "quorum 1 0 slow sloppy=true hint_window_ms=3000; 900; traffic off; kill n2,n3; 100; ask n4 SET y 1; 1500; remove n1; 5000",
        "quorum 1 0 slow sloppy=true hint_window_ms=2000; 900; traffic off; cut n2,n3/others; 100; ask n4 SET y 1; 6000; remove n1; 500",
        "quorum 1 0 slow r=1 w=1 hinted_handoff=false; 900; traffic off; 500; cut n4/n2,n3; 10; ask n4 SET y 1; 600; remove n1; 5000",
        "quorum 60019 6 slow r=1 w=1 sloppy=true store_ms=2500; 4416; traffic off; do n2 ask SET y 101; remove n4,n5; 3900; ask n3 SET y 105; 3000",
        "quorum 3132 6 fast store_ms=300 replicas=n1,n2,n4; 687; add 2; 400",
        f"quorum 1 0 lab {LAB}; 2000; set all w=2; 100; pause n1,n2; 1000; pause n3; 3000; resume all; 2000",
    ))
rules = Rules(common.rules, store.without_stale_reads, quorum_status.rules)
rules.drop(store.removed_with_write)  # The clients' history lacks the writes of `race` and `series`.
rules.timeless("This is (read repair|hinted handoff)")


@rules.present("{node} needs {a reply from R|an acknowledgment from W} = {count} of the {count} replicas[ or their {substitutes}]")
def needs(s, node, what, needed, n, substitutes):
    c = call(s)
    assert (node, needed, n, what.endswith("R")) == (c.node, c.asked.needed, c.asked.n, c.noun == "read")
    assert bool(substitutes) == (not c.asked.strict and (c.noun == "read" or settings_of(s.run, c)["hinted_handoff"]))
    assert not c.end or c.end.ordinal > s.now.ordinal


@rules.past("To report that the key does not exist, it needs N - W + 1 = {count} replies")
def needs_for_missing_key(s, needed):
    c = call(s)
    assert needed == c.asked.n - settings_of(s.run, c)["w"] + 1 and c.noun == "read"


@rules.past("{node} first asked the replicas for the key's current version")
def asked_for_version(s, node):
    assert (s.event.on, s.event.name, s.event.message.call) == (node, "fetch", call(s).asked.call) and call(s).noun == "write"


@rules.past("{node} sent the write to the replicas \\({nodes}\\)")
def sent_write(s, node, replicas):
    assert node == call(s).node and replicas == set(call(s).write.replicas) == replicas_of(s.run, call(s))


@rules.past("{nodes} stored the write[ as version v{count}], which completed (the quorum|a {sloppy} quorum that counts substitutes)")
def stored(s, nodes, version, sloppy):
    c = call(s)
    assert bool(sloppy) == bool(c.confirmed.substitutes and s.run.world(c.confirmed).settings[c.node]["sloppy"])
    assert nodes == c.counted <= nodes_of(s.run.events("quorum.Stored", c.write, c.confirmed, coordinator=c.node, call=c.asked.call))
    assert len(nodes) >= c.asked.needed and version in (None, c.confirmed.writes)


@rules.past("{nodes} replied[ with {different} versions], and {node} found ({nothing to delete|no value}|{count} siblings|version v{count})")
def found(s, nodes, different, node, nothing, siblings, version):
    c = call(s)
    assert (nodes, node) == (c.counted, c.node) and len(c.values) == (0 if nothing else siblings or 1) and version in (None, c.read.writes)
    assert (nothing == "nothing to delete") == (c.asked.verb == "DELETE") and (not different or len(set(c.read.had)) > 1)


@rules.past("The writes were concurrent, so every value survived")
def concurrent(s):
    writes = [w.write for w in sources_of(s.run, call(s))]
    assert len(writes) > 1 and not any(covers(a.seen, b.version) for a in writes for b in writes)


@rules.past("GET returns only {value}, which may not be the newest")
def chosen_sibling(s, value):
    assert value in call(s).values and call(s).exchange.value in (None, value)


@rules.past("{node} read this version, because an unacknowledged write is not rolled back",
            "{request} took effect, but the client was not told")
def failed_write_was_read(s, subject):
    c = call(s)
    readers = {e.on for e in s.since("quorum.Answered", key=c.asked.key) if c.write.version in e.versions}
    assert readers and not c.confirmed and (not s.step or subject in readers)


@rules.duty
def failed_writes_that_were_read_are_resolved(_run, statements):
    for s in statements:
        if "had no known outcome" in s.text and (c := call(s)) and c.write and c.failed:
            assert not any(list(e.versions) == [c.write.version] for e in s.run.events("quorum.Answered", c.write, c.failed, key=c.asked.key)
                           if not missed_by(s.run, call_at(s.run, e.ordinal))), s.text


@rules.past("It is {one|not one} of the {count} replicas")
def role(s, membership, count):
    node, = s.step.nodes
    for other in before(s).running & before(s).settings.keys():
        replicas = replica_sets(s.run, other, s.root)[0]
        assert (node in replicas, len(replicas)) == (membership == "one", count)


def did_without(s, c, nodes):
    return not c.failed and nodes <= replicas_of(s.run, c) - c.counted - s.run.world(c.end).reachable(c.node)


@rules.past("{node} completed a {read|write}[ without {nodes}] in {duration}")
def example(s, node, noun, absent, took):
    c = call(s)
    assert (node, noun, took) == (c.node, c.noun, c.end.took_ns) and c.asked.ordinal > s.root.ordinal
    assert did_without(s, c, absent or set()) and not missed_by(s.run, c)


@rules.past("{nodes} replied, which met {R|W} = {count}[ in a {sloppy} quorum]")
def met_quorum(s, nodes, letter, size, sloppy):
    c = call(s)
    assert bool(sloppy) == s.run.world(c.end).settings[c.node]["sloppy"]
    assert nodes == c.counted and len(nodes) >= size == c.asked.needed and letter == c.noun[0].upper()


@rules.past("A {read and a write|read|write} reached (its quorum|their quorums) without {nodes}")
def tolerated(s, nouns, absent):
    assert set(nouns.split(" and a ")) <= {c.noun for c in ended_since(s) if did_without(s, c, absent)} and affects(s, absent, s.world.nodes)


@rules.past("Reads and writes succeeded after the repair")
def recovered(s):
    assert {c.noun for c in ended_since(s) if not c.failed} == {"read", "write"} and s.incident.kind == "REPAIR"


@rules.past("The request {request}, which had been waiting on {node}, succeeded")
def unblocked(s, text, node):
    c = call(s)
    assert (text.split(), node) == (c.exchange.words, c.node) and c.exchange.accepted and affects(s, c.counted, {node})
    assert c.exchange.start.ordinal < s.root.ordinal or node in before(s).paused


@rules.past("(it|{node}) needed [N - W + 1 = ]{count} {reply|replies|acknowledgment|acknowledgments|replies to report a missing key} "
            "but (got none in time|had only its {own}|heard from only [{itself} and ]{nodes})")
def shortfall(s, node, needed, what, own, itself, nodes):
    c = call(s)
    heard = ({c.node} if own or itself else set()) ^ (nodes or set())
    assert node in (None, c.node) and heard == set(c.failed.nodes) and len(heard) < needed and ("ack" in what) == bool(c.write)
    if "missing" in what:
        needs_for_missing_key(s, needed)
        assert not any(e.message.versions for e in messages_of(s.run, c, "receive", "found", c.failed))
    else:
        assert needed == c.failed.needed


@rules.past("(it|{node}) could not complete {its read repair|a quorum} in time")
def timed_out(s, node, what):
    c = call(s)
    assert c.failed and node in (None, c.node) and (what == "a quorum" or (c.noun == "read" and messages_of(s.run, c, "send", "store", c.failed)))


@rules.past("{clause}, so a {read|write}[ that was {already} in progress] failed after {duration}")
def example_failed(s, _shortfall, noun, already, took):
    c = call(s)
    assert (noun, bool(already), took) == (c.noun, c.asked.ordinal < s.root.ordinal, c.failed.ns - c.asked.ns)
    if "set" in s.root.command:
        assert any(before(s).settings[c.node][key] != settings_of(s.run, c)[key] for key in ("w" if c.write else "r", "timeout_ms"))
    elif s.incident.kind != "REPAIR":
        assert affects(s, replicas_of(s.run, c) - (set() if "repair" in s.text else c.counted), {c.node})
        slow = {peer for peer in replicas_of(s.run, c) - c.counted if not affects(s, {peer}, {c.node})
                and all(w.link(c.node, peer).get("delay_ns", 0) > c.failed.ns - c.asked.ns for w in s.run.worlds(s.root, c.failed))}
        spare = c.asked.n - c.failed.needed  # The quorum survives this many silent replicas.
        assert already or not c.asked.strict or not len(slow) > spare >= len(replicas_of(s.run, c) - c.counted - slow)


@rules.past("A {read|write} on {node} failed for lack of a quorum")
def detected(s, noun, node):
    assert any(c.failed and (c.noun, c.node) == (noun, node) for c in ended_since(s))


@rules.past("The version lookup failed, so the new value was never sent to a replica")
def unsent(s):
    assert call(s).failed and call(s).noun == "write" and not call(s).write


def stores_since(s, coordinator, **fields):
    own = {"call": call(s).asked.call, "key": call(s).asked.key} if s.incident.request else {}
    return s.since("quorum.Stored", coordinator=coordinator, **own, **fields)


@rules.past("{node} considered {nodes} unavailable, so {nodes} stored (a copy|copies) as {a hint|hints} for later delivery")
def hinted(s, coordinator, owners, substitutes, amount):
    hints = stores_since(s, coordinator, owner=owners, on=substitutes)
    assert nodes_of(hints) == substitutes and {e.owner for e in hints} == owners and len(hints) > (amount == "hints")
    assert s.incident.request or all(affects(s, {owner}, {coordinator}) for owner in owners)


@rules.past("A read through {node} copied a missing write to {nodes}")
def repaired(s, coordinator, nodes):
    assert nodes <= nodes_of(stores_since(s, coordinator, purpose="REPAIR")) and (s.incident.request or affects(s, nodes, {coordinator}))


@rules.past("{nodes} delivered the data that (it|they) had kept for {nodes}")
def handed_off(s, substitutes, owners):
    hints = [e for e in s.since("quorum.HandedOff", on=substitutes, owner=owners) if e.ns - e.kept_ns <= s.root.ns]
    assert nodes_of(hints) == substitutes and {e.owner for e in hints} == owners and affects(s, owners, substitutes)


@rules.past("{node} received a write that it had missed")
def caught_up(s, node):
    assert s.since("quorum.HandedOff", owner=node)


def queued_writes(s):
    receipts = [e for e in s.since("receive", name="store") if e.message.purpose == "WRITE" and e.raw.cause < s.root.ordinal]
    old, new = before(s), s.run.world(s.root)
    return [e for e in receipts if e.on in old.paused - new.paused or old.blocked(e.from_, e.on) > new.blocked(e.from_, e.on)]


@rules.past("{nodes} received data that had been sent before the repair")
def received_queued(s, nodes):
    assert nodes <= nodes_of(queued_writes(s))


@rules.past("The first queued write reached {node}")
def first_queued(s, node):
    assert node == queued_writes(s)[0].on


@rules.past("{node} began to coordinate the write of {value} = {value}, which needs {count} of {count} replicas")
def trial_began(s, node, key, value, needed, n):
    assert s.event.pair and (node, key.strip('"'), value, needed, n) == (s.event.on, s.event.key, s.event.value, s.event.needed, s.event.n)


@rules.past("{node} sent {value} = {value} to {nodes}")
def trial_wrote(s, node, key, value, nodes):
    assert call(s).asked.pair and (node, key.strip('"'), value, nodes) == (s.event.on, s.event.key, s.event.version.value, set(s.event.replicas))


@rules.past("{count} of {count} trial reads returned a stale value")
def trial_results(s, old, count):
    results = s.since("quorum.Raced", writer=set(s.root.nodes))
    assert any(len(part := results[i:i + count]) == count and sum(e.old for e in part) == old for i in range(len(results)))


@rules.past("The read was stale, because {node} had already acknowledged a newer write")
def stale(s, writer):
    assert writer in {w.node for w in missed_by(s.run, call(s))}


@rules.past("{request} returned {value}, which was stale")
def stale_value(s, text, value):
    c = call(s)
    assert text.split() == c.exchange.words and store.has_returned(c.exchange, value) and missed_by(s.run, c)


@rules.past("A read of key {value} on {node} returned {value}, although {node} had already acknowledged a newer write")
def stale_example(s, key, node, value, writer):
    c = call(s)
    stale(s, writer)
    assert is_shown_as(c.asked.key, key) and node == c.node and value in (c.values or ["no value"])
    if "set" in s.root.command:
        w = missed_by(s.run, c)[-1]
        assert w.asked.needed + c.asked.needed <= c.asked.n or set(w.write.replicas) != replicas_of(s.run, c)
    else:
        assert c.asked.pair if "do" in s.root.command else affects(s, c.counted, {writer})


@rules.past("{nodes} served {count} stale read[s]")
def served_stale_reads(s, nodes, count):
    servers = [c.node for c in ended_since(s) if c.node in nodes and missed_by(s.run, c)]
    assert set(servers) == nodes and len(nodes) <= count <= len(servers)


@rules.past("That write used W = {count} and this read used R = {count}, so their quorums did not have to overlap")
def disjoint_quorums(s, w, r):
    c = call(s)
    assert (w, r) == (missed_by(s.run, c)[-1].asked.needed, c.asked.needed) and w + r <= c.asked.n


@rules.duty
def stale_reads_are_reported(run, statements):
    for s in store.listed_requests(statements, "READ") + store.listed_requests(statements, "WRITE"):
        assert store.has_fact(s.incident, "STALE") or not missed_by(run, call(s)), f"e{s.incident.event}: {s.text}"


def newest_acknowledged(run, at):
    return {c.asked.key: c for c in sorted((c for c in run.derived(calls_of) if c.confirmed and c.confirmed.ordinal < at.ordinal),
                                           key=lambda c: c.write.ordinal)}.values()


def lost_by_removal(run, removal):
    """Returns each key's newest acknowledged write if no remaining node receives its value until its coordinator writes again."""
    def survives(w):
        receipts = [e for e in deliveries_of(run, w) if e.on in run.world(removal).nodes]
        receipts = [e for e in receipts if not (e.message.owner and run.events("quorum.Forgotten", e, removal, on=e.on, key=w.asked.key))]
        rewrite = next(iter(run.events("quorum.Writes", removal, on=w.node, key=w.asked.key)), None)
        receipts = [e for e in receipts if not rewrite or e.raw.cause < rewrite.ordinal]
        return any(v.value == w.asked.value for e in receipts for entry in e.message.versions for v in entry.get("values", ()))
    return [w for w in newest_acknowledged(run, removal) if not survives(w)]


@rules.past(store.REMOVED_WITH_WRITE)
def removed_with_write(s, writers):
    assert writers <= {w.node for w in lost_by_removal(s.run, s.root)}


@rules.past("The value may return as a sibling if {node} writes that key again")
def remembered(s, node):
    assert node in s.run.world(s.root).nodes
    assert any(w.node == node and not s.run.events("exit", w.write, s.root, node=node) for w in lost_by_removal(s.run, s.root))


def expired_writes(run, at):
    """Returns the writes whose last copy on a remaining node was a hint that has been dropped."""
    def has_expired(w):
        copies = run.events("quorum.Stored", w.write, at, key=w.asked.key, on=run.world(at).nodes)
        return copies and all(e.owner and run.events("quorum.Forgotten", e, at, key=e.key, on=e.on) for e in copies)
    return [w for w in newest_acknowledged(run, at) if has_expired(w)]


@rules.past("{node} dropped an expired hint for {node}")
def dropped_hint(s, node, owner):
    assert s.since("quorum.Forgotten", on=node, owner=owner, ordinal=s.event.ordinal) and affects(s, {owner}, {node})


@rules.past("{node} had acknowledged a write to key {value}, but no replica had it when its hints expired")
def expired(s, node, key):
    assert any(w.node == node and is_shown_as(w.asked.key, key) for w in expired_writes(s.run, s.event))


@rules.past("An acknowledged write was lost when its hints expired")
def expired_headline(s):
    assert any(expired_writes(s.run, e) for e in s.since("quorum.Forgotten"))


@rules.duty
def losses_are_reported(run, statements):
    """A running coordinator may still deliver a write to the remaining replicas, until its messages are dropped."""
    reported = any(s.step and s.step.fact == "LOST" for s in statements)
    gone = [w for e in run.events("quorum.Forgotten", None, run.looks[-1]) for w in expired_writes(run, e) if w.asked.key == e.key]
    assert all(store.has_fact(s.incident, "LOST") for s in store.listed_requests(statements, "WRITE") if gone and call(s) in gone)
    for removal in (e for e in run.events("operator") if "remove" in e.command):
        remaining = run.world(removal).nodes
        for w in () if reported else lost_by_removal(run, removal):
            sends = {e.ordinal for e in messages_of(run, w, "send", "store", removal)}
            dropped = {e.to for e in run.events("drop", w.write, run.looks[-1]) if e.raw.cause in sends and w in newest_acknowledged(run, e)}
            assert w.node in remaining and remaining & set(w.write.replicas) - dropped
