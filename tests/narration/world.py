"""The processes, faults and settings of a cluster, derived from its raw events and from docs/reference."""

import dataclasses
import functools
import re
from pathlib import Path

CLIENTS = 2147483647  # In a link command, this number stands for a node's clients.
LINK_FIELDS = ("cut", "delay_ns", "jitter_ns", "loss", "duplicate", "reorder", "bandwidth")
SETTING = re.compile(r"^- `(\w+)=([^`]*)`(?: \(alias: `(\w+)`\))?.*\n((?:  - .*\n)*)", re.M)


@functools.cache
def documented_settings(protocol):
    """Maps each setting's name to its default, its alias and its named values."""
    page = Path(__file__).parents[2] / f"docs/reference/{protocol}.md"
    found = SETTING.findall(page.read_text()) if page.exists() else []
    return {name: (default, alias, re.findall(r"^  - `([^`]+)`", values, re.M)) for name, default, alias, values in found}


def parse_value(text):
    if re.fullmatch(r"-?\d+(\.\d+)?", text):
        return float(text) if "." in text else int(text)
    return {"true": True, "false": False}.get(text, text)


def parse_settings(protocol, pairs):
    names = {alias: name for name, (_, alias, _) in documented_settings(protocol).items()}
    return {names.get(pair.key, pair.key): parse_value(pair.value) for pair in pairs}


@dataclasses.dataclass
class World:
    """The state of the cluster from the event `ordinal` on. A change replaces a member and never modifies it."""

    ordinal: int = 0
    ns: int = 0
    nodes: frozenset = frozenset()  # Without the removed ones.
    down: frozenset = frozenset()
    paused: frozenset = frozenset()
    protocols: dict = dataclasses.field(default_factory=dict)
    started_with: dict = dataclasses.field(default_factory=dict)  # The settings of each node's latest start.
    settings: dict = dataclasses.field(default_factory=dict)
    disks: dict = dataclasses.field(default_factory=dict)
    link_rules: tuple = ()  # (senders, receivers, faults), where no receivers means every node, including later ones.
    # The faults of `link --only` are in the same rules, under keys such as ("Vote", "loss").
    known_links: dict = dataclasses.field(default_factory=dict, init=False, compare=False)  # The results of link().

    @property
    def running(self):
        return self.nodes - self.down - self.paused

    def members(self, protocol):
        return frozenset(node for node in self.nodes if self.protocols.get(node) == protocol)

    def link(self, sender, receiver):
        """Returns the faults of one direction of a link, with the keys of LINK_FIELDS, "hold" and those of typed faults."""
        if (sender, receiver) not in self.known_links:
            self.known_links[sender, receiver] = self.combine_link_rules(sender, receiver)
        return self.known_links[sender, receiver]

    def combine_link_rules(self, sender, receiver):
        faults = {}
        for senders, receivers, changes in self.link_rules:
            if sender in senders and sender != receiver and (receiver in receivers if receivers else receiver != CLIENTS):
                faults = {key: value for key, value in faults.items() if isinstance(key, str) or key[1] not in changes} | changes
        return {key: value for key, value in faults.items() if value}

    def blocked(self, sender, receiver):
        faults = self.link(sender, receiver)
        return "cut" in faults or faults.get("loss", 0) >= 1

    def reachable(self, node):
        """Returns the running nodes that can exchange messages with a running node, including itself."""
        peers = self.running if node in self.running else ()
        return frozenset(peer for peer in peers if not self.blocked(node, peer) and not self.blocked(peer, node))

    def change_links(self, senders, receivers, changes, one_way):
        self.known_links = {}
        self.link_rules += ((senders or self.nodes, receivers, changes),)
        if not one_way:
            self.change_links(receivers, senders, changes, True)

    def apply_command(self, verb, m):
        nodes = frozenset(m.nodes)
        ends = [{m[end]} if m.get(end) else set() for end in ("from", "to")]
        if verb == "pause":
            self.paused |= nodes - self.down
        elif verb == "resume":
            self.paused -= nodes
        elif verb in ("kill", "power", "stop", "restart", "remove"):
            self.nodes -= nodes if verb == "remove" else set()
            self.down, self.paused = (self.down | nodes) & self.nodes, self.paused - nodes
        elif verb == "cut":
            self.change_links(m.a, m.b, {"cut": True}, m.one_way)
        elif verb == "link" and m.get("only"):
            self.change_links(*ends, {(name, key): m[key] for name in m.only.split(",") for key in LINK_FIELDS if key in m}, m.one_way)
        elif verb == "link":
            self.change_links(*ends, {key: m[key] for key in LINK_FIELDS if key in m}, m.one_way)
        elif verb == "heal":
            for receivers in ((), {CLIENTS}):
                self.change_links(nodes, receivers, dict.fromkeys(LINK_FIELDS), False)
        elif verb == "hold":
            for receivers in [ends[1]] + [{CLIENTS}] * bool(m.off and not ends[1]):
                self.change_links(ends[0], receivers, {"hold": not m.off}, True)
        elif verb == "disk":
            faults = {key: value for key, value in m.items() if key not in ("nodes", "well")}
            self.disks = {**self.disks, **{node: {} if m.well else {**self.disks.get(node, {}), **faults} for node in nodes}}

    def apply(self, e):
        kind = e.raw.kind
        if kind == "operator":
            self.apply_command(*next(iter(e.command.items())))
        elif kind == "spawn":
            self.nodes, self.down = self.nodes | {e.node}, self.down - {e.node}
        elif kind == "halt" and e.action == "pause":
            self.paused |= {e.on}
        elif kind in ("exit", "halt"):
            self.down, self.paused = (self.down | {e.on or e.node}) & self.nodes, self.paused - {e.on or e.node}
        elif kind == "start":
            protocol = e.instances[0].protocol
            defaults = {name: parse_value(facts[0]) for name, facts in documented_settings(protocol).items()}
            self.protocols = {**self.protocols, e.on: protocol}
            self.started_with = {**self.started_with, e.on: {**defaults, **parse_settings(protocol, e.instances[0].settings)}}
            self.settings = {**self.settings, e.on: self.started_with[e.on]}
        elif kind == "setting" and e.raw.instance == 1:
            self.settings = {**self.settings, e.on: {**self.settings[e.on], **parse_settings(self.protocols[e.on], e.settings)}}


def worlds_of(run):
    changes = [e for kind in ("spawn", "exit", "halt", "start", "setting") for e in run.events(kind)]
    changes += [e for e in run.events("operator") if e.command and not e.command.keys() & {"do", "ask", "pace"}]
    worlds = [World()]
    for e in sorted(changes, key=lambda e: e.ordinal):
        worlds.append(dataclasses.replace(worlds[-1], ordinal=e.ordinal, ns=e.ns))
        worlds[-1].apply(e)
    return worlds
