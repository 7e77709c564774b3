"""The sentences about key placement, handoffs and unreachable owners."""

import re

from cases import Scenario
from grammar import Rules
from rules import common, store
from rules.common_actions import command_to
from rules.common_requests import exchange, is_shown_as, receipts_of
from rules.quorum_status import affects
from statement import nodes_of

KEY = "{x|x|photo:1|photo:2|photo:5}"
SETTINGS = ("replicas={1|2|3}", "replicas=2", "algorithm={ring|remainder|rendezvous|jump|bounded}", "virtual_nodes={1|10}",
            "part_keys=1 part_ms=400", "weight=3", "timeout_ms={150|3000}")
scenario = Scenario(
    requests=(*[f"ask # SET {KEY} ?", f"ask # GET {KEY}"] * 2, f"ask # {{DEL|DEL|WHERE|EXISTS}} {KEY}", "do # ask {SET x ?|GET x|GET|WHERE x}",
              "do {#|#|#,#} {leave|leave|join}"),
    commands=(*(f"set {{*|#}} {setting}" for setting in SETTINGS), *[("do $ leave", "do $ join"), "remove #", "add{| 2}"] * 2, "traffic on",
              "do # {where x|fill doc 3|reads photo 24 300 4}", "do # {where|fill|reads photo|leave now|ask}"),
    settings=(*SETTINGS, "first={1|3}"),
    labs=("consistent-hashing",),
    sizes=(0, 0, 2, 3, 6),
    scripts=(
        "hashing 1 2 slow; 4000; pause n1; set n1,n2 replicas=3; set n1,n2 timeout_ms=3000; resume n1; 2000",
        "hashing 1 0 slow; 4000; ask n2 GET x; 500; restart n3; 6000; ask n2 GET x; 2000",
        "hashing 1 0 slow; 3000; kill n1; 100; do n3 leave; 2000; do n4 leave; 500; restart n1; 4000",
        "hashing 1 0 slow; 3000; kill n1; 100; remove n3; 1000; restart n1; 3000; ask n2 GET photo:1; 1000",
        "hashing 1 0 slow; 3000; do n3 leave; 10; do n3 leave; 10; do n4 leave; 10; add; 3000; set n1 replicas=2; 10; set n1 part_ms=1; 3000",
        "hashing 1 0 slow; 3000; remove n3; 1000; ask n2 GET photo:1; 1000",
        "hashing 1 0 slow; 3000; pause n3; 100; ask n1 SET x 1; 2000; resume n3; 1000; ask n1 GET x; 500",
        "hashing 1 0 slow replicas=2; 3000; kill n4; 100; ask n1 SET x 1; 2000; ask n1 GET x; 500",
        "hashing 1 0 slow; 3000; cut n2/n4; 100; do n4 leave; 3000",
        "hashing 1 0 slow; 3000; cut n1/n3; 100; do n3 leave; 3000",
        "hashing 1 2 slow; 3000; add 2; 150; remove n1; 3000",
        "hashing 1 0 lab; 3000; pause n2; 20; do n3 leave; 2000; resume n2; 2000; set n2 algorithm=jump; 500",
        "hashing 1 0 slow; 1; kill n2; 2000; restart n2; 2000; do n1 where x; disk n3 --slow 5s; ask n3 SET x 1; 2000",
        "hashing 1 0 slow; 3000; do n3 leave; 80; do n3 join; 3000; set all algorithm=jump; set all virtual_nodes=10; 2000",
        "hashing 1 0 slow; 4000; set all algorithm=remainder; 480; remove n5; 900",
        "hashing 1 0 slow; 4000; do n4 leave; cut n2/others --one-way; do n4 join; 3500; remove n1; heal; 1500",
    ))
rules = Rules(common.rules, store.without_stale_reads)
rules.timeless("A removed node cannot hand over its keys")
PLACEMENT = {"algorithm": "way", "virtual_nodes": "points", "replicas": "copies", "load": "load"}


def newest_ring(s):
    return max((e.ring for e in s.so_far("hashing.Follows")), key=lambda ring: (ring.number, ring.keeper))


def announcement(s):
    return s.run.event(next(step.event for step in s.incident.steps if " announced " in step.sentence))


def uses(s, e, ring):
    """Returns whether the event's node was using this ring. Two coordinators may choose the same number."""
    own = s.run.events("hashing.Follows", None, e, on=e.on)[-1].ring
    return (own.number, own.keeper) == (ring.number, ring.keeper)


def settled(s, ring):
    return [e for e in s.so_far("hashing.Settled", number=ring.number) if uses(s, e, ring)]


def holders_at(run, at):
    holders = {}
    for e in sorted(run.events("hashing.Kept", None, at) + run.events("hashing.Dropped", None, at), key=lambda e: e.ordinal):
        for held in e.held:
            nodes = holders.get(held.key, set())
            holders[held.key] = nodes & run.world(e).nodes | {e.on} if e.why else (nodes & run.world(e).nodes if e.deleted else nodes) - {e.on}
    return holders


def lost_keys(run, at):
    return {key: nodes for key, nodes in holders_at(run, at).items() if nodes and not nodes & run.world(at).nodes}


def moves(s):
    return [e for e in s.since("hashing.Kept", why="MOVED") if uses(s, e, announcement(s).ring)]


@rules.past("{node} asked to {join|leave} the cluster")
def accepted(s, node, verb):
    order = next(e for e in s.run.derived(receipts_of)[s.root.ordinal] if e.on == node)
    assert order.verb == verb and not s.since("hashing.OrderRefused", on=node, ns=order.ns)


@rules.duty
def membership_commands_wait_for_the_ring(run, statements):
    for s in statements:
        if " asked to " in s.text and len(s.root.nodes) == 1 and (rings := s.so_far("hashing.Follows")):
            first = max((e.ring.number for e in rings if e.ordinal < s.root.ordinal), default=0)
            met = [(s.root.nodes[0] in e.ring.now.nodes) == ("join" in s.text) for e in rings if e.ring.number >= first]
            assert {"DONE": any(met) or not first, "UNFOLDING": not all(met)}.get(s.incident.state, True), s.text


@rules.past("{node} announced version {count} of the key placement[, which includes {nodes}][(, without| but not) {nodes}]")
def announced(s, node, version, joined, left):
    ring, command = s.event.ring, s.root.command
    old, new = set(ring.before.nodes), set(ring.now.nodes)
    assert (node, version, joined or set(), left or set()) == (ring.keeper, ring.number, new - old, old - new)
    if "set" in command:
        fields = [{**PLACEMENT, "weight": "weights"}.get(key := setting.split("=")[0], key) for setting in command.set.settings]
        assert "first" in fields or any(ring.now.get(field) != ring.before.get(field) for field in fields)
    elif "add" in command:
        assert joined & {e.node for e in s.since("spawn", because=s.root.raw.seq)}
    elif command:
        assert set(s.root.nodes) & (joined if command.do and command.do.verb == "join" else left)
        assert len(s.root.nodes) > 1 or not any(" rejected the command" in step.sentence for step in s.incident.steps)


@rules.present("The handoff of keys to their new owners is unfinished")
def unfinished(s):
    assert not settled(s, announcement(s).ring) and newest_ring(s).number == announcement(s).ring.number


@rules.past("A newer key placement replaced this one")
def replaced(s):
    assert (newest_ring(s).number, newest_ring(s).keeper) > (announcement(s).ring.number, announcement(s).ring.keeper)


@rules.past("{nodes} {took over|received} {count} key[ {replica}][s] from ({nodes}|other nodes)")
def moved(s, nodes, verb, count, replica, sources):
    batches = moves(s)
    receivers, senders = nodes_of(batches), {e.from_ for e in batches}
    assert count == sum(len(e.held) for e in batches) and bool(replica) == (announcement(s).ring.now.copies > 1)
    assert nodes == receivers and (sources == senders if sources else senders <= set(announcement(s).ring.before.nodes))
    assert verb != "took over" or not replica  # The sender of a replica may keep its own.


@rules.past("{node} learned that the handoff was complete")
def completed(s, node):
    assert node == settled(s, announcement(s).ring)[0].on


@rules.past("The change moved {count} of {count} (keys|key replicas) in {duration}")
def summary(s, count, total, took):
    ring = announcement(s).ring
    end = settled(s, ring)[0]
    keys = sum(bool(nodes & s.run.world(end).nodes) for nodes in holders_at(s.run, end).values())
    assert count == sum(len(e.held) for e in moves(s)) and total == keys * min(ring.now.copies, len(ring.now.nodes)) and took == end.ns - s.root.ns


@rules.past("The pending handoff finished")
def resumed_handoff(s):
    ring = next(e.ring for e in s.so_far("hashing.Follows") if uses(s, s.event, e.ring))
    assert settled(s, ring)[0].ordinal > s.root.ordinal and affects(s, {*ring.now.nodes, *ring.before.nodes}, {s.event.on})


def lost_by(s):
    """The loss grows if the previous owners drop their copies after the removal, so count at the end of each handoff too."""
    first = s.run.event(next(step.event for step in s.incident.steps if step.fact == "LOST"))
    ends = [e for follows in s.so_far("hashing.Follows") if follows.on == follows.ring.keeper for e in settled(s, follows.ring)[:1]]
    return {key: nodes for at in (first, *ends) if at.ordinal >= first.ordinal for key, nodes in lost_at(s, at).items()}


def lost_at(s, at):
    lost = {key: nodes for key, nodes in lost_keys(s.run, at).items() if nodes & set(s.root.nodes) and not nodes & s.run.world(s.root).nodes}
    written = {e.key for e in s.run.events("hashing.Asked", verb="SET") if e.ordinal > s.root.ordinal}
    assert not any(e.key in lost.keys() - written for e in s.run.events("hashing.Answered", at, verb="GET", absent=False, by=s.world.nodes))
    return lost


@rules.past("{count} key[s] existed only on {nodes}")
def existed_only(s, count, nodes):
    assert count == len(lost_by(s)) and nodes == set().union(*lost_by(s).values())


@rules.past("Removing {nodes} lost {count} key[s]")
def removal_lost(s, nodes, count):
    assert command_to(s, "remove", nodes) and count == len(lost_by(s))


@rules.past("The key was lost in the removal of {nodes}", "{request} found no value, because the key was lost")
def read_lost_key(s, subject):
    x = exchange(s)
    holders = lost_keys(s.run, x.end)[x.words[1]]
    assert x.accepted and x.value is None and subject == (holders if s.step else " ".join(x.words))


def end_of_cluster(run):
    """Nodes that are added after the last member's removal form another cluster, which the narrator does not follow."""
    return next((e for e in run.events("operator") if "add" in e.command and not run.world(run.event(e.ordinal - 1)).members("hashing")), run.looks[-1])


@rules.duty
def harm_is_reported(run, statements):
    statements = [s for s in statements if s.now.ordinal <= run.derived(end_of_cluster).ordinal]
    last = statements[-1] if statements else None
    if last and lost_keys(run, last.now) and not is_handing_off(last):
        assert any(s.step and s.step.fact == "LOST" for s in statements)
    for s in store.listed_requests(statements, "READ"):
        x = exchange(s)
        if x.value is None and x.words[1] in lost_keys(run, x.end) or any(store.missed_writes(run, x, certain=True)):
            assert store.has_fact(s.incident, "STALE"), f"e{s.incident.event}: {s.text}"


@rules.duty
def ring_changes_are_reported(run, statements):
    shown = {s.event.ring.number for s in statements if s.step and " announced " in s.text}
    rings = [e.ring for e in run.events("hashing.Follows", None, end_of_cluster(run)) if e.ring.before]
    if " sandbox " in run.script[0]:  # The lab's setup, which is hidden, brings the removed server back.
        rings = [ring for ring in rings if not set(ring.now.nodes) - set(ring.before.nodes)]
    assert shown >= {ring.number for ring in rings}


@rules.past("The key {value} hashes to {nodes}[, so {node} had to forward the request]")
def owners_of_request(s, key, owners, node):
    assert is_shown_as(s.event.key, key) and key == s.incident.request.text.split()[1] and owners == set(s.event.owners)
    assert node == (None if s.event.on in owners else s.event.on)


def appliers(s):
    """Returns the owners that have answered the incident's write after logging it."""
    asked = s.run.events("hashing.Asked", exchange(s).invoke, on=exchange(s).start.on)[0]
    answers = [e for e in s.since("send", name="answer") if e.message.call == asked.call and not e.message.absent]
    return {e.on for e in answers if e.message.outcome in ("DONE", "PERHAPS") and s.run.events("append", asked, e, on=e.on)}


@rules.past("{node} applied the write", "{request} took effect, but the client was not told")
def applied(s, subject):
    assert subject in appliers(s) if s.step else appliers(s)


@rules.duty
def late_effects_are_reported(_run, statements):
    assert not any(appliers(s) for s in statements if "had no known outcome" in s.text and s.incident.steps[0].sentence.startswith("You"))


@rules.past("{node} found that {value} belongs to {nodes}")
def looked_up(s, node, key, owners):
    assert (node, key, owners) == (s.event.on, s.event.key, set(s.event.owners))


@rules.past("({node} did not respond|it timed out)")
def silent_owner(s, node):
    x = exchange(s)
    assert node != x.end.on and x.reply.startswith(f"-NOTNOW n{node or x.end.on} ")


@rules.past("an owner of the key did not respond")
def rejected(s):
    assert s.event.silent and ("timeout_ms" in s.root.line if "set" in s.root.command else affects(s, {s.event.silent}, s.world.nodes | {s.event.on}))


@rules.past("The cluster takes this setting only from {node}, the coordinator")
def ignored_setting(s, node):
    assert node == min(s.run.world(s.root).nodes) and node not in s.root.nodes and re.search("|".join(sum(PLACEMENT.items(), ())), s.root.line)


@rules.present("The key placement cannot change without {node}, the coordinator")
def no_coordinator(s, node):
    assert node == min(s.world.nodes) and node not in s.world.running


def is_handing_off(s):
    return newest_ring(s).before and not settled(s, newest_ring(s))


@rules.present("a handoff is in progress")
def handing_off(s):
    assert is_handing_off(s)


def rebalancing_nodes(s):
    """Returns the nodes that are part of a handoff, or that are waiting to join or leave."""
    ring = newest_ring(s) if s.so_far("hashing.Follows") else None
    wishes = {e.on: e.verb for e in s.so_far("order", verb={"join", "leave"}) if not s.so_far("hashing.OrderRefused", on=e.on, ns=e.ns)}
    asking = {node for node, verb in wishes.items() if bool(ring and node in ring.now.nodes) == (verb == "leave")}
    return asking | ({*ring.now.nodes, *ring.before.nodes} if ring and is_handing_off(s) else set())


@rules.present("The rebalancing is unfinished, and (the coordinator|{node}) cannot reach {nodes}")
def stalled(s, node, nodes):
    assert nodes <= rebalancing_nodes(s) - s.world.reachable(node or min(s.world.nodes)) and node in {None, *rebalancing_nodes(s)}


@rules.duty
def stalls_are_reported(_run, statements):
    for s in statements:
        if "must forward" in s.text and (coordinator := min(s.world.nodes)) in s.world.running:
            nodes = rebalancing_nodes(s) & s.world.running
            waiters = {coordinator} | (nodes & set(newest_ring(s).now.nodes) if is_handing_off(s) else set())
            assert "rebalancing is unfinished" in s.incident.waiting or all(nodes <= s.world.reachable(node) for node in waiters), s.text


@rules.present("the coordinator has heard from every node")
def no_ring(s):
    assert not s.so_far("hashing.Follows")


@rules.present("a stopped node still owns its keys[, which have no {other} replica]")
def stopped_owner(s, no_other):
    layout = newest_ring(s).now
    assert s.parse_nodes(s.text) == set(layout.nodes) - s.world.running and s.text.startswith("Reads") == (layout.copies == 1)
    assert not no_other or (layout.copies == 1 and not is_handing_off(s))


@rules.present("no request can cross a network partition")
def partitioned(s):
    senders, owners = map(s.parse_nodes, s.text.split(" must forward to "))
    assert all(owners <= set(newest_ring(s).now.nodes) & s.world.running - s.world.reachable(node) for node in senders)


@rules.present("every owner is reachable")
def all_reachable(s):
    assert all(set(newest_ring(s).now.nodes) <= s.world.reachable(node) for node in s.world.running)


@rules.present("other keys have other owners")
def several_owners(s):
    assert len(newest_ring(s).now.nodes) > 1
