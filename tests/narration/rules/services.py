"""What the rules of breaker, limiter and lamport have in common."""

import re

from rules.common_requests import receipts_of


def claimed(s, verdict, reason):
    """Returns the nodes of the claims for which the sentence gives this reason. A request's status has only the text."""
    subject = s.text.split(", because")[0] if "cannot" in s.text or " can " in s.text else ""
    nodes = {node for c in s.incident.claims if c.verdict == verdict and reason in c.reason for node in c.nodes}
    return nodes or {int(number) for number in re.findall(r"\bn(\d+)", subject)}


def members_at(run, node, event):
    """Returns the members that the node was given at its latest start."""
    return run.events("start", None, event, on=node)[-1].members


def receipts(s):
    return s.run.derived(receipts_of)[s.root.ordinal]


def effects(run, cause, kind):
    """Returns the events of one kind that a node emitted while it handled an input."""
    return [e for e in run.events(kind, cause, on=cause.on, ns=cause.ns) if run.input_of(e).ordinal == cause.ordinal]


def faults_on(world, hops):
    """Returns everything that hinders round trips between these pairs of nodes."""
    states = {(node, "paused" if node in world.paused else "down") for hop in hops for node in hop if node not in world.running}
    return states | {(*link, *fault) for hop in hops for link in (hop, hop[::-1]) for fault in world.link(*link).items() if fault[0] != "duplicate"}


def worlds_around(s):
    return s.run.world(s.run.event(s.root.ordinal - 1)), s.run.world(s.root)


def root_hinders(s, hops):
    """Tells whether the incident's fault is on one of these hops. A repeated command counts too."""
    before, after = worlds_around(s)
    if s.root.command:
        before, after = type(before)(nodes=before.nodes), type(before)(nodes=before.nodes)
        after.apply(s.root)
    crashed = {e.node for e in s.since("exit") if e.code and e.node in after.disks}
    return bool(faults_on(after, hops) - faults_on(before, hops)) or any(crashed & set(hop) for hop in hops)


def root_repairs(s, hops):
    before, after = worlds_around(s)
    restarted = s.root.nodes if "restart" in s.root.command else ()
    return bool(faults_on(before, hops) - faults_on(after, hops)) or any(node in restarted for hop in hops for node in hop)


def root_sets(s, nodes, *keys):
    return "set" in s.root.command and bool(set(s.root.nodes) & set(nodes)) and any(pair.split("=")[0] in keys for pair in s.root.command.set.settings)


def next_action(s, event):
    """Returns the first fault, repair or change after an event, or the present."""
    later = [e for e in s.so_far("operator") if not e.command.keys() & {"do", "ask", "pace"}] + s.so_far("halt")
    return min((e for e in later if e.ordinal > event.ordinal), key=lambda e: e.ordinal, default=s.now)


def check_count(s, count, events, ends=()):
    """A step must count all of these events until the next action, which may take over the later ones."""
    end = min([next_action(s, s.root), *ends], key=lambda e: e.ordinal)
    events = [e for e in events if e.ordinal >= s.event.ordinal]
    assert sum(e.ordinal <= end.ordinal for e in events) <= count <= len(events), len(events)


def is_calm(run, first):
    """Tells whether messages and timers have been on time for the last 2.5 s of the run, which began after `first`."""
    end = run.looks[-1]
    worlds = run.worlds(first, end)
    slow = any(w.disks or any(faults.get(key) for _, _, faults in w.link_rules for key in faults if key != "cut") for w in worlds)
    cut = any(worlds[-1].blocked(a, b) for a in worlds[-1].nodes for b in worlds[-1].nodes)
    return not (slow or cut or worlds[-1].paused) and end.ns - max(first.ns, worlds[-1].ns) > 2.5e9


def unfolding_requests(run):
    return [x for x in run.looks[-1].incidents.values() if x.kind == "REQUEST" and x.state == "UNFOLDING"]
