"""The terms, logs, configurations and roles of Raft's nodes, derived from the raw events."""

from run import Record

VOTES, ENTRIES = 0, 1  # The numbers of a node's two logs.


def decode(field):
    """Returns the fields of a packed protobuf message by number."""
    data, fields = iter(bytes.fromhex(field[2:]) if field.startswith("0x") else field.encode()), {}

    def varint():
        byte = next(data, 0)
        return byte if byte < 128 else byte - 128 + (varint() << 7)
    while tag := varint():
        fields[tag >> 3] = bytes(next(data) for _ in range(8 if tag & 1 else varint())) if tag & 7 else varint()
    return fields


def just_before(event):
    return Record(ordinal=event.ordinal - 1, ns=event.ns)


def cited(s, name, node=None):
    assert s.event.raw.trace_type == f"raft.{name}" and node in (None, s.event.on)
    return s.event


def recent(run, event, ns):
    """Yields a node's earlier events, newest first. For a short time span, this is cheaper than loading every message."""
    earlier = event
    while earlier.raw.previous and (earlier := run.event(earlier.raw.previous)).ns > event.ns - ns:
        yield earlier


def term_of(run, node, at):
    boot = run.events("raft.Recovered", None, at, on=node)[-1]
    records = run.events("append", boot, at, on=node, log=VOTES)
    return decode(records[-1].body)[1] if records else boot.term


def entry_term(run, node, index, at):
    """Returns the term of the latest entry that the node has written at this index, or None."""
    records = run.events("append", None, at, lsn=index, on=node, log=ENTRIES)
    return decode(records[-1].body)[1] if records else None


def leaders(run, at):
    """Maps each node that acts as a leader to the event in which it won."""
    world, wins = run.world(at), {e.on: e for e in run.events("raft.Elected", None, at)}
    return {node: e for node, e in wins.items() if node in world.nodes - world.down
            and not run.events("raft.SteppedDown", e, at, on=node) and not run.events("spawn", e, at, node=node)}


def last_victory(run, at):
    return max(run.events("raft.Elected", None, at), key=lambda e: e.term, default=None)


def leader(run, at):
    return leaders(run, at)[last_victory(run, at).on].on


def configuration(run, at, node=None):
    """Returns the latest configuration in the log of a node, which by default is the latest leader."""
    node = node or (last_victory(run, at) or Record(on=1)).on
    if changes := run.events("raft.Membership", None, at, on=node):
        return Record({key: set(getattr(changes[-1].members, key)) for key in ("voters", "outgoing", "learners")})
    start = (run.events("start", None, at, on=node) or run.events("start"))[-1]
    founders = run.world(start).settings[start.on]["initial_voters"] or 16
    return Record(voters={n for n in start.members or range(1, start.nodes + 1) if n <= min(founders, start.last_founder or n)}, outgoing=set(), learners=set())


def group(run, at):
    return set().union(*configuration(run, at).values())


def is_majority(nodes, config):
    return all(2 * len(voters & set(nodes)) > len(voters) for voters in (config.voters, config.outgoing) if voters)


def reaches_majority(run, node, at):
    """A majority under an outdated configuration is of no use, because some of its members have a newer log."""
    own = run.events("raft.Membership", None, at, on=node)[-1:]
    newest = max(run.events("raft.Membership", None, at, committed=True), key=lambda e: e.index, default=None)
    outdated = newest and not (own and own[0].index > newest.index)
    config = configuration(run, newest, newest.on) if outdated else configuration(run, at, node if own else 1)
    may_lead = node in config.voters | config.outgoing or node in leaders(run, at)
    return may_lead and is_majority(run.world(at).reachable(node), config)


def electable(run, at):
    return {node for node in run.world(at).running if reaches_majority(run, node, at)}


def check_cause(s):
    """Raft's timers ignore the wall clock, and a request or a snapshot starts no election."""
    command = s.root.command or Record()
    assert "clock" not in command and not s.incident.request and not (command.do and command.do.verb == "snapshot")
    assert not command.set or any(word in setting for setting in command.set.settings for word in ("election", "heartbeat", "quorum"))
