"""What the failure detectors of heartbeat and gossip have in common. Beliefs are read from the nodes' state machines."""

import bisect
import itertools
import re

from grammar import Rules
from rules.common_diagrams import bands_of
from run import MS, Record

rules = Rules()
UNKNOWN, ALIVE, SUSPECTED, DEAD, LEFT, BANNED = range(6)
UNFOLDING_MAX = 60_000 * MS


def histories_of(run):
    """Maps each observer and peer to the changes of that belief. A start resets a node's beliefs."""
    histories = {}
    for e in sorted(run.events("move") + run.events("spawn"), key=lambda e: e.ordinal):
        if e.node:
            changes = {pair: UNKNOWN for pair in histories if pair[0] == e.node}
        elif e.of == e.on and e.from_ == UNKNOWN and setting(run, e, e.on, "seeds") == 0:
            changes = {(e.on, peer): ALIVE for peer in run.events("start", None, e, on=e.on)[-1].members}
        else:
            changes = {(e.on, e.of): e.to}
        for pair, state in changes.items():
            histories.setdefault(pair, []).append(Record(ordinal=e.ordinal, ns=e.ns, to=state))
    return histories


def belief(run, at, node, peer):
    """Returns the latest change, whose `to` is the node's belief."""
    history = run.derived(histories_of).get((node, peer), ())
    count = bisect.bisect_right(history, at["ordinal"], key=lambda e: e["ordinal"])
    return history[count - 1] if count else Record(ordinal=0, ns=0, to=UNKNOWN)


def setting(run, at, node, name):
    return run.world(at).settings.get(node, {}).get(name)


def group_at(run, at):
    """Returns the nodes that have neither left nor been banned."""
    return {n for n in run.world(at).nodes if belief(run, at, n, n).to < LEFT or not setting(run, at, n, "membership")}


def believing(s, *states, at=None):
    """Returns the pairs of a working failure detector and a peer that it has in one of the states."""
    at = at or s.now
    if (key := ("beliefs", at.ordinal)) not in s.run.cache:
        world = s.run.world(at)
        detectors = [n for n in world.running & group_at(s.run, at) if setting(s.run, at, n, "membership") is not False]
        s.run.cache[key] = {(n, peer): belief(s.run, at, n, peer).to for n in detectors for peer in world.nodes - {n}}
    return {pair for pair, state in s.run.cache[key].items() if state in states}


def believers(s, peers, *states, at=None):
    return {node for node, peer in believing(s, *states, at=at) if peer in peers}


def offset(e, events):
    return Record(ordinal=e.ordinal + events)


def check_pairs(pairs, nodes, peers, partial=False):
    """Each node must be paired with every peer. If the sentence says "some of", one partner is enough for either side."""
    named = {(node, peer) for node, peer in itertools.product(nodes, peers) if node != peer}
    found = named & set(pairs)
    assert partial or found == named, named - found
    assert {node for node, _ in found} == nodes and {peer for _, peer in found} == peers, found


def verb_of(s):
    """Returns the command behind the incident. A process that has ended on its own counts as killed."""
    return next(iter(s.root.command)) if s.root.command else {"exit": "kill", "halt": s.root.action}.get(s.root.raw.kind)


def targets(s):
    if verb_of(s) == "add":
        return {e.node for e in s.run.events("spawn", because=s.root.raw.seq)}
    return set(s.root.command[verb_of(s)].nodes) if s.root.command else {s.root.node or s.root.on}


def changes_link(s, sender, receiver):
    old, new = s.run.world(offset(s.root, -1)), s.run.world(s.root)
    return any((sender in senders or sender not in new.nodes) and (not receivers or receiver in receivers)
               for senders, receivers, _ in new.link_rules[len(old.link_rules):])


def stops(s, node):
    return verb_of(s) in ("kill", "power", "stop", "pause", "restart", "remove", "disk") and node in targets(s)


def hears(world, node, peer):
    return peer in world.running and not world.blocked(peer, node)


def is_false(run, e, peer):
    """Returns whether the peer had not crashed when the node of `e` suspected it or declared it dead.

    After a restart, the crash still counts for a gossip about the old generation, and until the first heartbeat arrives or is overdue.
    """
    spawn = run.events("spawn", None, e, node=peer)[-1]
    starts = run.events("start", spawn, e, on=peer)
    if peer not in run.world(e).nodes - run.world(e).down or not starts:
        return False
    if spawn.boot == 1:
        return True
    if run.protocol == "gossip":
        said = run.events("gossip.Said", spawn, e, on=peer)
        return bool(said) and (e.generation or run.event(e.raw.previous).generation) >= said[-1].generation
    overdue_ns = starts[0].ns + run.world(e).started_with[peer]["interval_ms"] * MS + (spawn.base_latency_ns or 0)
    arrivals = (run.event(d.ordinal) for d in run.deliveries(spawn, e) if (d.on, d.from_) == (e.on, peer))
    return e.ns > overdue_ns or any(arrival.boot == spawn.boot and arrival.ns < e.ns for arrival in arrivals)


def false_suspicions(run):
    """Returns the moves that began a false suspicion. A gossiped death needs no suspicion before it."""
    return [e for e in run.events("move", to={SUSPECTED, DEAD}) if e.from_ != SUSPECTED and e.of != e.on and is_false(run, e, e.of)]


def false_deaths(run):
    """Returns the moves in which a node's own timeout made it give up on a peer that had not crashed."""
    return [e for e in run.events("move", to=DEAD) if run.event(e.raw.previous).why != "HEARSAY" and is_false(run, e, e.of)]


ALTHOUGH = "{it was running|they were running|it was only paused|they were only paused|it had not crashed|they had not crashed}"


def fits(run, e, although):
    return "crashed" in although or "outage" in although or (e.of in run.world(e).paused) == ("paused" in although)


@rules.past("{nodes} (was|were) declared dead, although " + ALTHOUGH)
def declared_dead_while_running(s, peers, although):
    assert peers <= {e.of for e in s.run.derived(false_deaths) if s.root.ordinal <= e.ordinal <= s.now.ordinal and fits(s.run, e, although)}
    assert peers <= {peer for step in s.incident.steps if step.severity == "HARM" for peer in step.subjects}


@rules.duty
def mistakes_are_counted(run, _statements):
    """The totals that `status` and the page show."""
    look = run.looks[-1]
    deaths = [e for e in run.events("move", None, look, to=DEAD) if e.of != e.on and is_false(run, e, e.of)]
    counts = sum(e.ordinal <= look.ordinal for e in run.derived(false_suspicions)), len(deaths)
    assert (look.suspicions.false_suspicions or 0, look.suspicions.false_deaths or 0) == counts, counts


@rules.duty
def false_deaths_are_reported(run, _statements):
    for e in run.derived(false_deaths):
        look = next(look for look in run.looks if look.ordinal >= e.ordinal)
        steps = [step for x in look.incidents.values() if "declared dead" in x.headline for step in x.steps if step.severity == "HARM"]
        assert any(e.on in step.nodes and e.of in step.subjects for step in steps), e.ordinal


@rules.duty
def incidents_end(run, _statements):
    last = run.looks[-1]
    if last.ns - max((e.ns for e in run.events("operator")), default=0) >= UNFOLDING_MAX and not run.world(last).paused:
        assert not [x.headline for x in last.incidents.values() if x.state == "UNFOLDING"]


@rules.duty
def bands_show_beliefs(run, _statements):
    """A heartbeat detector still suspects a peer that it has declared dead, but SWIM tells the two apart."""
    states = {"suspects": {SUSPECTED, DEAD} if run.protocol == "heartbeat" else {SUSPECTED}, "considers": {DEAD}}
    for x, band, until_ns in bands_of(run, "SUSPECTING", "WAITING", "INFORMED"):
        if allowed := states.get((band.label or "").split(" ")[0]):
            for peer in re.findall(r"n(\d+)", band.label):
                history = run.derived(histories_of)[band.node, int(peer)]
                first = [e for e in history if e.ns <= band.from_ns][-1]
                assert {e.to for e in history if e is first or band.from_ns < e.ns < until_ns} <= allowed, (x.event, band)
