"""The sentences that repeat a command, and say who gave it."""

import re

from grammar import Duration, Rules
from run import Record
from world import CLIENTS, LINK_FIELDS, documented_settings, parse_settings

rules = Rules()
ACTOR = "{You|Orrery|The lab|Your breakpoint|A breakpoint}"
END = "({node}|the {other nodes|clients})"
PATH = f"{{between|from}} (all nodes|{END} (and|to) {END})"
VERBS = {"killed": "kill", "cut the power to": "power", "powered off": "power", "stopped": "stop", "paused": "pause",
         "resumed": "resume", "restarted": "restart", "removed": "remove"}
DID = "{" + "|".join(VERBS) + "}"


def command(s, verb, actor=None):
    if s.root.raw.kind == "halt":
        breakpoints = [e for e in s.run.events("operator", None, s.root) if "break" in e.command and s.root.on in e.nodes]
        assert s.root.action == verb and actor in (None, "A breakpoint" if breakpoints[-1].automatic else "Your breakpoint")
        return Record(nodes=[s.root.on])
    assert actor in (None, "The lab" if s.root.in_attempt else "Orrery" if s.root.automatic else "You")
    return s.root.command[verb]


def before(s):
    return s.run.world(Record(ordinal=s.root.ordinal - 1))


def command_to(s, verb, nodes, actor=None):
    m = command(s, verb, actor)
    assert nodes == set(m.nodes) & before(s).nodes
    return m


def check_role(s, node, role):
    if not role:
        return
    start = s.run.events("start", None, s.root, on=node)[-1]
    for number, machine in enumerate(start.instances[0].machines):
        if role in machine.states and "MEANS_IN_CHARGE" in machine.means:
            moves = [e for e in s.run.events("move", start, s.root, on=node, machine=number, of=0) if e.raw.instance == 1]
            assert machine.states[moves[-1].to if moves else 0] == role


@rules.past(f"{ACTOR} {DID} {{nodes}}[, (a|an|the) {{text}}| \\({{word}}\\)]")
def process_command(s, actor, did, nodes, role=None, _name=None):
    world, verb = before(s), VERBS[did]
    named = set(command(s, verb, actor).nodes) & world.nodes
    eligible = {"resume": world.paused, "pause": world.running, "restart": named, "remove": named}.get(verb, named - world.down)
    assert nodes == (named & eligible or named)
    check_role(s, min(nodes), role)


@rules.past(f"{{nodes}} (was|were) {DID}")
def process_changed(s, nodes, did):
    if s.place == "headline" and s.text.startswith("n") and s.incident.kind != "REQUEST":
        process_command(s, None, did, nodes)
    else:
        assert any(nodes <= set(e.command[VERBS[did]].nodes) for e in s.so_far("operator") if VERBS[did] in e.command)


@rules.past("Nothing changed", "There was nothing to repair", "No link needed a repair", "No additional messages were affected",
            "(It was|They were) not (paused|running)")
def nothing_changed(s):
    def state(w):
        return w.running, w.paused, [(w.disks.get(a) or {}, w.blocked(a, b) or w.link(a, b)) for a in w.nodes for b in w.nodes | {CLIENTS}]
    assert state(before(s)) == state(s.run.world(s.root)) or "never use" in s.incident.steps[0].sentence


@rules.past('To bring back a node that is {down|paused}, use "{restart|resume}"')
def not_healed(s, state, verb):
    world = before(s)
    assert world.nodes & getattr(world, state) and (state == "down") == (verb == "restart")


@rules.past("{node} was (already|still) isolated, so no other node could see the change")
def was_isolated(s, node):
    world = before(s)
    assert node in s.incident.nodes
    assert all(world.blocked(node, peer) and world.blocked(peer, node) for peer in world.nodes - world.down - {node})


def check_cut(s, actor, a, b, one_way):
    m = command(s, "cut" if "cut" in s.root.command else "link", actor)
    nodes = before(s).nodes
    sides = [set(m.a) & nodes, set(m.b) & (nodes | {CLIENTS})] if m.a else [{m.from_} if m.from_ else nodes - {m.to}, {m.to} if m.to else nodes - {m.from_}]
    assert (m.a or m.cut) and bool(m.one_way) == one_way
    assert sides == [a, b or {CLIENTS}] or (not one_way and sides == [b, a])


@rules.past(f"({ACTOR} isolated {{node}}[, (a|an|the) {{text}}| \\({{word}}\\)]|{{node}} was isolated)")
def isolated(s, actor, node, role, _name, subject):
    check_cut(s, actor, {node or subject}, before(s).nodes - {node or subject}, False)
    check_role(s, node, role)


@rules.past(f"[{ACTOR} cut ]the link between {{nodes}} and ({{nodes}}|the clients)[ was cut]",
            f"[{ACTOR} cut ]{{nodes}} [was cut |were cut ]off from ({{nodes}}|the clients)")
def cut(s, actor, a, b):
    check_cut(s, actor, a, b, False)


@rules.past(f"[{ACTOR} blocked the ]messages from {{nodes}} to ({{nodes}}|the clients)(, in that direction only| were blocked)")
def cut_one_way(s, actor, a, b):
    check_cut(s, actor, a, b, True)


@rules.past("{nodes} (was|were) already {down or paused|down|paused}, so the other nodes heard nothing from (it|them) anyway")
def was_silent(s, nodes, state):
    assert nodes <= set().union(*(getattr(before(s), word) for word in state.split(" or ")))


def command_on_path(s, verb, actor, direction, a, a_group, b, b_group):
    m = command(s, verb, actor)
    assert [m.from_ or 0, m.to or 0] == [node or CLIENTS * (group == "clients") for node, group in ((a, a_group), (b, b_group))]
    assert not (m.from_ or m.to) or (direction == "from") == bool(m.one_way or verb == "hold")
    return m


LINK_CHANGES = {
    ("blocked the messages", "was cut"): lambda m: m.cut,
    ("degraded the network", "became unreliable"): lambda m: m.loss or m.duplicate or m.reorder or m.bandwidth or m.jitter_ns,
    ("restored the connection", "was reconnected"): lambda m: m.cut is False,
    ("stopped the packet loss", "stopped losing packets"): lambda m: m.loss == 0,
    ("removed the added delay", "no longer has the added delay"): lambda m: m.delay_ns == 0,
    ("began to lose packets",): lambda m: m.loss,
    ("was slowed down",): lambda m: m.delay_ns or m.jitter_ns or m.bandwidth,
}
LINK_CHANGE = "{" + "|".join(sum(LINK_CHANGES, ())) + "}"


@rules.past(f"{ACTOR} {LINK_CHANGE} {PATH}")
def link_command(s, actor, change, *path):
    assert next(holds for words, holds in LINK_CHANGES.items() if change in words)(command_on_path(s, "link", actor, *path))


@rules.past(f"The network {PATH} {LINK_CHANGE}")
def link_changed(s, *arguments):
    link_command(s, None, arguments[-1], *arguments[:-1])
    old, new = before(s), s.run.world(s.root)
    assert s.incident.kind == "FAULT" or any(old.link(a, b) != new.link(a, b) for a in new.nodes for b in new.nodes | {CLIENTS})


@rules.past(f"{ACTOR} delayed the messages {PATH} by {{duration}}", f"{ACTOR} set the delay {PATH} to {{duration}}")
def delayed(s, actor, *arguments):
    assert arguments[-1] == command_on_path(s, "link", actor, *arguments[:-1]).delay_ns


@rules.past("The delay varies by about {duration}")
def jitter(s, amount):
    assert amount == command(s, "link").jitter_ns


@rules.past("The packet loss was set to {count}%", "About {count}% of the packets are {duplicate|reorder}(d|ed)")
def share_of_packets(s, percent, fault="loss"):
    assert percent == round(100 * command(s, "link")[fault])


@rules.past("The bandwidth is {count} bytes per second")
def bandwidth(s, rate):
    assert rate == command(s, "link").bandwidth


@rules.past(f"{ACTOR} {{added|removed}} a fault for {{word}} messages {PATH}")
def typed_fault_command(s, actor, did, only, *path):
    m = command_on_path(s, "link", actor, *path)
    assert only == m.only and (did == "added") == any(m.get(key) for key in LINK_FIELDS)


TYPED_EFFECT = "(blocked|restored|delayed by|given|dropped at|duplicated at|reordered at)"


def check_typed_effects(s, text):
    """The sentence must list every effect of the command, and no other."""
    m = command(s, "link")
    rates = {key: float(percent) / 100 for word, key in (("dropped", "loss"), ("duplicated", "duplicate"), ("reordered", "reorder"))
             for percent in re.findall(word + r" at a rate of ([\d.]+)%", text)}
    times = {key: Duration(amount) for pattern, key in ((r"delayed by (\S+ m?s)", "delay_ns"), (r"(\S+ m?s) of jitter", "jitter_ns"))
             for amount in re.findall(pattern, text)}
    said = {"cut": True} if text.endswith(" blocked") else rates | times
    assert said == ({"cut": True} if m.cut else {key: m[key] for key in LINK_FIELDS if m.get(key)})


@rules.past(f"Only those messages were {TYPED_EFFECT}[ {{text}}]")
def typed_effects(s, _amounts):
    check_typed_effects(s, s.text)


@rules.past(f"{{word}} messages {PATH} were {TYPED_EFFECT}[ {{text}}]")
def typed_fault(s, only, *arguments):
    assert only == command_on_path(s, "link", None, *arguments[:-1]).only
    check_typed_effects(s, s.text)


@rules.past(f"{ACTOR} {{held back|released}} the [{{word}} ]messages {PATH}")
def hold_command(s, actor, did, only, *path):
    m = command_on_path(s, "hold", actor, *path)
    assert bool(m.off) == (did == "released") and only == m.get("only")


@rules.past(f"[{{word}} ]messages {PATH} were {{held back|released}}")
def held(s, *arguments):
    hold_command(s, None, arguments[-1], *arguments[:-1])


@rules.past(f"({ACTOR} healed the (network|links of {{nodes}})|The network was healed|The links of {{nodes}} were healed)")
def healed(s, actor, nodes, subject):
    assert set(command(s, "heal", actor).nodes) == (nodes or subject or set())


@rules.past(f"{ACTOR} {{repaired|filled|made writes fail on|made syncs fail on|corrupted a stored record on}} the disk[s] of {{nodes}}")
def disk_command(s, actor, did, nodes):
    m = command_to(s, "disk", nodes, actor)
    assert {"repaired": m.well or m.slow_ns == 0, "filled": m.full, "made writes fail on": m.eio, "made syncs fail on": m.sync_fails,
            "corrupted a stored record on": m.corrupt, "damaged": m.eio or m.sync_fails or m.corrupt, "slowed down": m.slow_ns}[did]


@rules.past("{nodes} never (uses its disk|use their disks), so this has no effect there")
def disk_unused(s, nodes):
    assert nodes <= set(s.root.command.disk.nodes) and not s.run.events("append", on=nodes)


@rules.past("Timers use the monotonic clock, so this does not affect any timeout or lease")
def timers_unaffected(s):
    assert "clock" in s.root.command and s.run.protocol != "clocks"


rules.timeless("A node verifies its records only when it starts")


@rules.past("{nodes} still needed a restart")
def still_down(s, nodes):
    assert nodes == set(s.root.nodes) & before(s).down


@rules.past("The disk[s] of {nodes} (was|were) {repaired|filled|damaged|slowed down}")
def disk_changed(s, nodes, did):
    disk_command(s, None, did, nodes)


@rules.past(f"{ACTOR} added {{duration}} to every sync on the disk[s] of {{nodes}}")
def disk_slowed(s, actor, delay, nodes):
    assert delay == command_to(s, "disk", nodes, actor).slow_ns


@rules.past(f"{ACTOR} set the wall clock[s] of {{nodes}} to {{duration}} {{behind|ahead of}} the true time")
def clock_skewed(s, actor, nodes, skew, direction):
    assert skew == command_to(s, "clock", nodes, actor).skew_ns * (-1 if direction == "behind" else 1)


@rules.past(f"{ACTOR} made the wall clock[s] of {{nodes}} run {{slow|fast}} by {{count}} parts per million")
def clock_drifts(s, actor, nodes, direction, rate):
    assert rate == command_to(s, "clock", nodes, actor).drift_ppm * (-1 if direction == "slow" else 1)


@rules.past(f"{ACTOR} removed the {{skew and the drift|skew|drift}} from the wall clock[s] of {{nodes}}")
def clock_corrected(s, actor, errors, nodes):
    m = command_to(s, "clock", nodes, actor)
    assert ("skew" in errors) == (m.skew_ns == 0) and ("drift" in errors) == (m.drift_ppm == 0)


@rules.past("The wall clock[s] of {nodes} [was |were ]{corrected|jumped|began to drift}")
def clock_changed(s, nodes, change):
    m = command_to(s, "clock", nodes)
    assert change == ("jumped" if m.skew_ns else "began to drift" if m.drift_ppm else "corrected")


@rules.past(f"{ACTOR} set {{text}} on {{nodes}}")
def set_command(s, actor, text, nodes):
    names = {alias: name for protocol in set(s.world.protocols.values()) for name, (_, alias, _) in documented_settings(protocol).items()}
    for key, value in (setting.split("=", 1) for setting in command_to(s, "set", nodes, actor).settings):
        assert f"{key}={value}" in text or f"{names.get(key)}={value}" in text or text.endswith("...")


@rules.past("{nodes} {switched to|must restart to use|would need an empty disk to use|will use} {word}={text}")
def setting_changed(s, nodes, change, key, value):
    assert nodes <= set(command(s, "set").nodes) and f"{key}={value.split()[0].rstrip(',')}" in s.incident.steps[0].sentence
    starting = {e.on for e in s.run.events("start", s.root) if key in parse_settings(e.instances[0].protocol, e.instances[0].settings)
                and not s.run.events("spawn", s.root, e, node=e.on)}
    assert change != "switched to" or nodes <= before(s).running & ({e.on for e in s.run.events("setting", s.root)} | starting)


rules.timeless("Requests that Orrery delivers directly do not use this link",
               "(This setting|Part of this change) takes effect only when a node (restarts|starts with an empty disk)")


@rules.past(f"{ACTOR} added {{count}} node[s]")
def add_command(s, actor, count):
    command(s, "add", actor)
    assert count == len(s.run.events("spawn", because=s.root.raw.seq))


@rules.past("{nodes} (was|were) added")
def added(s, nodes):
    assert nodes == {e.node for e in s.since("spawn", because=s.root.raw.seq)}


@rules.past(f'{ACTOR} sent the command "{{text}}" to {{nodes}}')
def do_command(s, actor, text, nodes):
    m = command_to(s, "do", nodes, actor)
    assert " ".join([m.verb, *m.words]).startswith(text.removesuffix("..."))


@rules.past(f"{ACTOR} sent a command to {{nodes}}")
def unquoted_command(s, actor, nodes):
    command_to(s, "do", nodes, actor)


@rules.past("An added replica receives every write, but never counts toward a majority",
            "An added node coordinates requests, but it never replaces a replica",
            "The participants are fixed, so an added node is a spare with no accounts",
            "An added broker can store partitions, but it does not vote on metadata",
            "An added service gets no requests from a caller that is already running",
            "An added gateway gets no requests from a generator that is already running")
def added_server(s):
    assert "add" in s.root.command and s.since("start", on=set(s.incident.nodes))[0].instances[0].protocol == s.run.protocol


@rules.past("The founding members are fixed, so a removed one counts as down")
def removed_founder(s):
    assert set(s.root.command.remove.nodes) & set(s.run.events("start")[0].members)
