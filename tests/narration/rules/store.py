"""The sentences about stale reads, lost writes and rejections, which are compared with the clients' own history.

`rules` takes each key to be a register. A store with other data types combines `without_stale_reads` and stale_read_rules().
"""

import dataclasses
import math
import re

from grammar import Rules
from rules.common_requests import USER, Exchange, answered, exchange, exchanges_of, is_shown_as, receipts_of

rules = Rules()
UNKNOWN, PRESENT = "an unknown value", "some value"
QUEUED = "+QUEUED\r\n"  # The request will run later, as part of a transaction.
READS = ("GET", "MGET", "EXISTS")
STALE_EXAMPLE = "A read of key {value} on {node} returned {value}, although {node} had already acknowledged a newer write"


@dataclasses.dataclass
class Write:
    key: str
    value: str | None  # None for a deletion.
    request: Exchange

    @property
    def acknowledged(self):
        """The ordinal of the acknowledgment. Without one, the write may take effect at any time."""
        return self.request.end.ordinal if self.request.accepted and self.request.reply != QUEUED else math.inf

    def explains(self, result):
        return self.value in (UNKNOWN, result) or (result == PRESENT and self.value is not None)


def verb_of(x):
    return x.words[0].upper() if x.words else ""


def values_written(x):
    verb, words = verb_of(x), x.words[1:]
    if verb in READS or (x.reply or "").startswith(("-ERR unknown", "-ERR wrong", "-ERR syntax", "-WRONGTYPE")):
        return []
    if x.reply == QUEUED:
        return [(key, UNKNOWN) for key in words[:1]]
    if verb == "MSET" or (verb == "SET" and words[2:] in ([], ["NX"], ["XX"])):
        return [] if x.accepted and x.value is None else zip(words[::2], words[1::2])
    if verb == "DEL":
        return [(key, None) for key in words]
    return [(key, x.value if x.accepted and verb.startswith(("INCR", "DECR")) else UNKNOWN) for key in words[:1]]


def writes_of(run):
    return [Write(key, value, x) for x in run.derived(exchanges_of) for key, value in values_written(x)]


def elements_of(reply):
    """Returns the strings and nils of an array."""
    return [match[1] for match in re.finditer(r"\$-1\r\n|\$\d+\r\n(.*?)\r\n", reply)]


def values_read(x):
    """Returns what a reply shows about each key."""
    verb, keys = verb_of(x), x.words[1:]
    if not x.accepted or verb not in READS or x.reply == QUEUED:
        return {}
    if verb == "EXISTS":
        return dict.fromkeys(keys, PRESENT if int(x.value) else None) if int(x.value) in (0, len(keys)) else {}
    return dict(zip(keys, elements_of(x.reply)))


def sent_at(run, x):
    """Returns the event in which the client sent a request, which may then have waited for a paused node."""
    if x.start.client == USER:
        return next(e for e in run.events("operator") if e.raw.seq == x.start.request)
    if x.start.verb:
        return next(run.event(command) for command, receipts in run.derived(receipts_of).items() if x.start in receipts)
    return run.event(x.start.raw.cause) if x.start.raw.cause else x.start


def missed_writes(run, read, certain=False):
    """Returns the writes that were acknowledged before a read was sent, and that are newer than its result.

    Clients cannot order two overlapping writes. Either one may be called newer, unless the answer must be `certain`.
    """
    if (key := ("missed writes", read.start.ordinal, certain)) not in run.cache:
        run.cache[key] = list(find_missed_writes(run, read, certain))
    return run.cache[key]


def find_missed_writes(run, read, certain):
    for key, result in values_read(read).items():
        writes = [w for w in run.derived(writes_of) if w.key == key and w.request.start.ordinal < read.end.ordinal]
        sources, sent = [w for w in writes if w.explains(result)], sent_at(run, read).ordinal
        for w in (w for w in writes if w.acknowledged < sent):
            if certain:
                missed = w.request.reply != ":0\r\n" and all(source.acknowledged < w.request.start.ordinal for source in sources)
            else:
                newer = [source for source in sources if source.request.start.ordinal > w.acknowledged and source.acknowledged < sent]
                missed = all(source.value == UNKNOWN or source.request.reply == ":0\r\n" for source in newer)
                missed &= w.value == UNKNOWN or not w.explains(result)
            if missed:
                yield w


def overlapping(s, nodes):
    """Returns the requests that were in progress on these nodes during the incident. A reply can wait for the disk."""
    started = [x for x in s.run.derived(exchanges_of) if x.start.on in nodes and x.start.ordinal <= s.now.ordinal]
    return [x for x in started if not x.end or x.end.ordinal > s.root.ordinal]


def concerns(s, nodes, peers):
    """Returns whether the incident's command was about one of these nodes, or about a link between the two groups."""
    verb, m = next(iter(s.root.command.items())) if s.root.command else ("exit", None)
    if verb == "add":
        return not {*nodes, *peers} <= s.run.world(s.root).nodes
    if verb not in ("cut", "link", "hold", "heal"):
        return verb != "clock" and not {*nodes, *peers}.isdisjoint(m.nodes if m else s.incident.nodes)
    a, b = m.a or m.nodes or [m.from_], m.b or [m.to]
    return any((not a[0] or set(a) & set(these)) and (not b[0] or set(b) & set(those)) for these, those in ((nodes, peers), (peers, nodes)))


def is_only_fault(s):
    """Returns whether every effect so far must belong to this incident, so that its counts can be checked exactly."""
    commands = [e for e in s.so_far("operator") if e.command and e.ns and not e.command.keys() & {"do", "ask", "pace", "traffic"}]
    return commands == [s.root]


def has_returned(x, text):
    return x.accepted and (x.reply[0] == "*" or is_shown_as(x.value, text))


def stale_read_rules(writers_missed, must_be_reported):
    """Returns the rules for one definition of a stale read. Both arguments are functions of the run and a request."""
    found = Rules()

    @found.past("The read was stale, because {node} had already acknowledged a newer write")
    def read_was_stale(s, writer):
        assert writer in writers_missed(s.run, exchange(s))

    @found.past("{request} returned {value}, which was stale")
    def returned_stale_value(s, text, value):
        assert text == s.incident.request.text and has_returned(exchange(s), value) and writers_missed(s.run, exchange(s))

    @found.past(STALE_EXAMPLE)
    def example_of_stale_read(s, key, node, value, writer):
        reads = [x for x in overlapping(s, {node}) if key.strip('"') in x.words[1:] and has_returned(x, value)]
        assert s.event.on == node and any(writer in writers_missed(s.run, x) for x in reads if x.start.ns <= s.event.ns <= x.end.ns)

    @found.past("{nodes} served {count} stale read[s]")
    def served_stale_reads(s, nodes, count):
        servers = [x.start.on for x in overlapping(s, nodes) if writers_missed(s.run, x)]
        assert set(servers) == nodes and len(nodes) <= count <= len(servers)

    @found.duty
    def stale_reads_are_reported(run, statements):
        for s in listed_requests(statements, "READ"):
            assert has_fact(s.incident, "STALE") or not must_be_reported(run, exchange(s)), f"e{s.incident.event}: {s.text}"

    return found


def listed_requests(statements, operation):
    """Returns the last headline of each successful request that has an incident."""
    last = {s.incident.id: s for s in statements if s.place == "headline" and s.incident.request}
    return [s for s in last.values() if (s.incident.request.operation, s.incident.request.outcome) == (operation, "SUCCEEDED")]


def has_fact(incident, fact):
    return any(step.fact == fact for step in incident.steps)


def acknowledged_writes(s):
    return [w for w in s.run.derived(writes_of) if w.acknowledged <= s.now.ordinal]


def rivals_of(s, lost):
    """Returns the writes of another value to the same key. Only the protocol's events show which of them are concurrent."""
    writes = [w for w in s.run.derived(writes_of) if w.key == lost.key and w.request.start.ordinal <= s.now.ordinal]
    return [w for w in writes if w is not lost and (w.value != lost.value or w.value == UNKNOWN)]


# Only a protocol's events show which write won, so each protocol has its own rule for this sentence.
OVERWRITTEN = ("{node} had acknowledged {value} = {value}, but a concurrent write from {node} overwrote it[ on {node}], "
               "because the later timestamp wins")
WINNER_WAS_OLDER = "The winning write had actually happened first"
MAYBE_QUEUED = "An acknowledged write was lost, unless it was already waiting in a paused replica's socket"
REMOVED_WITH_WRITE = "{nodes} had acknowledged a write that no remaining replica had received"


@rules.past("{request} was acknowledged, but a concurrent write overwrote it")
def request_overwritten(s, text):
    assert answered(s, None, text).accepted and has_fact(s.incident, "LOST")


@rules.past("{At least one|Several} acknowledged (write was|writes were) overwritten")
def writes_overwritten(s, amount):
    assert has_fact(s.incident, "LOST") and sum(bool(rivals_of(s, w)) for w in acknowledged_writes(s)) > (amount == "Several")


@rules.past(REMOVED_WITH_WRITE)
def removed_with_write(s, writers):
    later = {item for x in s.run.derived(exchanges_of) if x.start.ordinal > s.now.ordinal for item in values_read(x).items() if item[1]}
    assert writers <= {w.request.end.on for w in acknowledged_writes(s) if (w.key, w.value) not in later}


def check_removals(found, writers_lost_with):
    """Adds rules for a store whose events show who had acknowledged the writes that a removal has destroyed."""
    @found.past(REMOVED_WITH_WRITE)
    def write_is_gone(s, writers):
        assert writers <= writers_lost_with(s.run, s.root, s.run.looks[-1])

    @found.past(MAYBE_QUEUED)
    def write_may_be_queued(s):
        assert s.run.world(s.root).paused and writers_lost_with(s.run, s.root, s.root)

    @found.duty
    def losses_by_removal_are_reported(run, _statements):
        """No event shows which messages are waiting for a paused node, so a warning is enough in that case."""
        for x in run.looks[-1].incidents.values():
            if x.kind != "REQUEST" and "remove" in (root := run.event(x.event)).command:
                warned = any(MAYBE_QUEUED in step.sentence for step in x.steps)
                assert has_fact(x, "LOST") or warned or not writers_lost_with(run, root, run.looks[-1]), x.headline


@rules.past("Removing {nodes} lost at least one acknowledged write")
def removal_lost_write(s, nodes):
    assert nodes == set(s.root.command.remove.nodes) and has_fact(s.incident, "LOST")


@rules.past("{nodes} rejected {count} request[s], because {clause}")
def rejected_requests(s, nodes, count, _reason):
    servers = [x.start.on for x in overlapping(s, nodes) if not x.accepted]
    assert set(servers) == nodes and len(nodes) <= count <= len(servers)


@rules.past("A rejected write may still take effect")
def rejected_write_is_in_doubt(s):
    assert s.since(f"{s.run.protocol}.Refused", on=set(s.step.nodes), perhaps=True)


@rules.past("{node} rejected a request {duration} after the {fault|change}")
def first_rejection(s, node, after, kind):
    at = next(step.at_ns for step in s.incident.steps if " rejected " in step.sentence)
    assert after == at - s.root.ns and (kind == "change") == (s.incident.kind == "CHANGE")
    assert any(x.start.ns <= at and (not x.end or at <= x.end.ns) for x in overlapping(s, {node}) if not x.accepted)


without_stale_reads = rules
rules = Rules(rules, stale_read_rules(lambda run, x: {w.request.end.on for w in missed_writes(run, x)},
                                      lambda run, x: any(missed_writes(run, x, certain=True))))
