"""The sentences about published updates and gossip's other commands."""

from grammar import Rules
from rules.common_requests import receipts_of
from rules.suspicions import group_at, targets, verb_of
from statement import nodes_of

rules = Rules()
UPDATE = 'the update ("{text}"|\\(empty\\))'


def publications(s, command=None):
    """Returns the Told events of a command, which is the incident's own by default."""
    orders = s.run.derived(receipts_of)[command or s.root.ordinal]
    return [e for order in orders for e in s.run.events("gossip.Told", order, s.now, on=order.on, text=" ".join(order.words))[:1]]


def deliveries(s, command=None):
    """Returns the events in which nodes published or received the update."""
    told = publications(s, command)
    heard = [e for t in told for e in s.so_far("gossip.Heard", origin=t.on, generation=t.generation, number=t.number)]
    return sorted(told + heard, key=lambda e: e.ordinal)


def first_deliveries(s):
    """Leaves out the nodes that were added after the update was published."""
    every = deliveries(s)
    return [e for e in {e.on: e for e in reversed(every)}.values() if e.on in s.run.world(every[0]).nodes]


def holders(s):
    return {e.on for e in deliveries(s) if not s.run.events("exit", e, s.now, node=e.on)} & (s.world.nodes - s.world.down)


def earlier_commands(s, text):
    commands = [e for e in s.run.events("operator", None, s.root) if "do" in e.command and e.command.do.verb == "tell"]
    return [e.ordinal for e in commands if " ".join(e.command.do.words) == (text or "")]


@rules.past(f"{{nodes}} published {UPDATE}")
def published(s, nodes, text):
    assert nodes == {e.on for e in publications(s) if e.text == (text or "")}


def is_from_exchange(s, e):
    return s.run.input_of(e).name == "exchange"


@rules.past("{nodes} received the update in a full state exchange")
def received_in_exchange(s, nodes):
    assert nodes == {e.on for e in first_deliveries(s) if e.from_ and is_from_exchange(s, e)}


@rules.past("{nodes} received the update directly from ({node}|a publisher)")
def received_directly(s, nodes, origin):
    assert nodes == {e.on for e in first_deliveries(s) if e.hops == 1 and origin in (None, e.from_) and not is_from_exchange(s, e)}


@rules.past("{nodes} received the update indirectly, in [at most ]{count} hops")
def received_indirectly(s, nodes, hops):
    relayed = [e for e in first_deliveries(s) if e.get("hops", 0) > 1 and not is_from_exchange(s, e)]
    assert nodes == nodes_of(relayed) and hops == max(e.hops for e in relayed)


@rules.present(f"{UPDATE} reached {{count}} of {{count}} nodes in {{duration}}")
def reached(s, _text, count, total, took):
    first = first_deliveries(s)
    assert count == len(first) and total == len(s.run.world(deliveries(s)[0]).nodes) and took == max(e.ns for e in first) - s.root.ns


@rules.present("{nodes} [(is|are) {down|paused|no longer in the group|partitioned from the informed nodes} and ]"
               "(has|have) not received (the update|it either)")
def not_reached(s, nodes, reason):
    world, informed = s.world, holders(s)
    assert informed and not nodes & nodes_of(deliveries(s))
    for _ in world.nodes:
        informed |= {to for to in world.nodes - world.down - informed if any(not world.blocked(node, to) for node in informed)}
    groups = {"down": world.down, "paused": world.paused, "no longer in the group": world.nodes - group_at(s.run, s.now), None: informed}
    assert nodes <= groups.get(reason, world.running - informed)


@rules.present("No node has the update now, because a node keeps its updates only in memory")
def update_lost(s):
    assert not holders(s)


@rules.present("Anti-entropy is off, so a node usually stays stale if gossip does not reach it")
def anti_entropy_off(s):
    assert not any(s.world.settings[node]["exchange_ms"] for node in s.world.running & s.world.settings.keys())


@rules.present(f"{{nodes}} (has|have) not received {UPDATE}")
def pending_after_repair(s, nodes, text):
    assert any(not nodes & nodes_of(deliveries(s, command)) for command in earlier_commands(s, text))


@rules.past(f"{{nodes}} caught up on {UPDATE}")
def caught_up(s, nodes, text):
    assert nodes <= {e.on for command in earlier_commands(s, text) for e in deliveries(s, command) if e.ordinal > s.root.ordinal}
    assert verb_of(s) in ("heal", "link", "hold", "resume") or (verb_of(s) == "restart" and nodes <= targets(s))


@rules.duty
def missing_and_lost_updates_are_reported(run, statements):
    for s in statements:
        if s.now is run.looks[-1] and s.place == "headline" and s.incident.label == "Update":
            missing = (run.world(s.root).nodes & s.world.nodes) - nodes_of(deliveries(s))
            assert ("No node has" in s.incident.waiting) == (not holders(s))
            assert not holders(s) or len(missing) > 7 or missing <= s.parse_nodes(s.incident.waiting)


@rules.past('{node} announced (that it is {leaving|rejoining} the cluster|its new name, "{text}")')
def announced_on_command(s, node, change, name):
    assert node == s.event.on and node in targets(s) and name in (None, s.event.name)
    causes = {"leaving": ("GONE", "leave"), "rejoining": ("BACK", "join"), None: ("NAMED", "name")}
    assert (s.event.cause, s.root.command.do.verb) == causes[change]


@rules.past("{node} marked {node} as removed at your request")
def banned(s, node, member):
    assert (s.event.on, s.event.about, s.event.rank) == (node, member, "FORGOTTEN") and s.root.command.do.words[0] == f"n{member}"


@rules.past("{nodes} learned that {node} had {left|been removed}")
def departure_spread(s, nodes, member, how):
    command = s.root.command.do
    assert command.verb == "leave" and member in targets(s) if how == "left" else (command.verb, command.words[0]) == ("forget", f"n{member}")
    assert nodes <= nodes_of(s.since("gossip.Belief", about=member, rank="LEFT" if how == "left" else "FORGOTTEN"))
