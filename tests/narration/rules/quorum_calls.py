"""The requests that quorum coordinators have handled, and the versions that they have read and written."""

import dataclasses
import re

from rules.common_requests import exchange, exchanges_of
from rules.store import sent_at


@dataclasses.dataclass(eq=False)
class Call:
    asked: dict
    exchange: object  # None in a `race` or a `series`.
    read: dict = None
    write: dict = None
    confirmed: dict = None
    failed: dict = None

    @property
    def node(self):
        return self.asked.on

    @property
    def noun(self):
        return "read" if self.asked.verb == "READ" else "write"

    @property
    def end(self):
        return self.failed or self.confirmed or (None if self.write else self.read)

    @property
    def counted(self):
        return {*self.end.nodes, *self.end.substitutes}

    @property
    def values(self):
        return [version.value for version in self.read.versions if not version.deleted]


def calls_of(run):
    """A client's requests for one key begin in order. Those of `do` begin at once."""
    waiting, calls = {}, {}
    for x in run.derived(exchanges_of):
        if x.words[1:] and not (x.reply or "").startswith("-ERR"):
            waiting.setdefault((x.start.on, x.start.raw.boot, x.words[1]), []).append(x)
    for e in run.events("quorum.Asked"):
        fitting = [] if e.pair else waiting.get((e.on, e.raw.boot, e.key), [])
        x = next((x for x in fitting if x.start.ns == e.ns), fitting[0] if fitting else None)
        fitting[:] = [other for other in fitting if other is not x]
        calls[e.on, e.raw.boot, e.call] = Call(e, x)
    for field, name in (("read", "Answered"), ("write", "Writes"), ("confirmed", "Confirmed"), ("failed", "Failed")):
        for e in run.events(f"quorum.{name}"):
            setattr(calls[e.on, e.raw.boot, e.call], field, e)
    return list(calls.values())


def call_for(run, x):
    return next((c for c in run.derived(calls_of) if c.exchange is x), None)


def call_at(run, ordinal):
    return next(c for c in run.derived(calls_of) if any(e and e.ordinal == ordinal for e in (c.asked, c.read, c.write, c.end)))


def call(s):
    """Returns the request of the incident, or the one that the step cites as an example."""
    return call_for(s.run, exchange(s)) if s.incident.request else call_at(s.run, s.step.event)


def ended_since(s):
    return [c for c in s.run.derived(calls_of) if c.end and s.root.ordinal < c.end.ordinal <= s.now.ordinal]


def settings_of(run, c):
    return run.world(c.asked).settings[c.node]


def replica_sets(run, node, at, n=None):
    """Returns a node's current replicas, and its former ones during a reconfiguration."""
    settings, members = run.world(at).settings[node], run.world(at).settings.keys()
    listed, former = ({int(number) for number in re.findall(r"\d+", settings[key])} for key in ("replicas", "former"))
    n = n or settings["n"]
    return [nodes & set(members) for nodes in (listed if len(listed) == n else set(run.events("start")[0].members[:n]), former) if nodes & set(members)]


def replicas_of(run, c):
    return set().union(*replica_sets(run, c.node, c.write or c.asked, c.asked.n))


def writes_to(run, key, before):
    return [c for c in run.derived(calls_of) if c.write and c.asked.key == key and c.write.ordinal <= before.ordinal]


def sources_of(run, c):
    return [w for w in writes_to(run, c.asked.key, c.read) if w.write.version in c.read.versions]


def covers(entries, version):
    return any((e.node, e.life) == (version.node, version.life) and e.counter >= version.counter for e in entries)


def missed_by(run, c):
    """Returns the writes that were acknowledged before a read was sent, and that came after everything that could explain its result."""
    if not c or not c.read or c.end is not c.read:
        return []
    writes, sent = writes_to(run, c.asked.key, c.read), sent_at(run, c.exchange) if c.exchange else c.asked
    sources = sources_of(run, c) + [w for w in writes if w.write.version.deleted and not c.values]
    return [w for w in writes if w.confirmed and w.confirmed.ns < sent.ns and all(w.write.ordinal > v.write.ordinal for v in sources)]


def messages_of(run, c, kind, name, last):
    """Returns the messages of a request that its coordinator has sent or received."""
    return [e for e in run.events(kind, c.asked, last, on=c.node, name=name) if (e.message.call, e.raw.boot) == (c.asked.call, c.asked.raw.boot)]


def deliveries_of(run, w):
    """Returns the receipts of a write in any form, including read repair and hints."""
    receipts = run.events("receive", w.write, name="store")
    return [e for e in receipts if e.message.key == w.asked.key and covers(e.message.versions, w.write.version)]
