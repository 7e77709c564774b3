"""Derives the state of a Kafka cluster from the metadata log and from what the replicas report."""

import re

from grammar import parse_count
from run import MS, Record

PARTITIONS = "(partition[s] {count}[ and {count}]|{count} partitions)"
RECORD_KINDS = {3: "controls", 4: "joins", 5: "leaves", 6: "create", 7: "grow", 8: "delete", 9: "configure"}


def topic(run):
    return run.derived(first_producers_topic)


def first_producers_topic(run):
    e = next(e for e in run.events("start") if e.instances[0].protocol == "producer")
    return run.world(e).settings[e.on]["topic"].strip('"')


def in_order(*lists):
    return sorted((e for events in lists for e in events), key=lambda e: e.ordinal)


def until(events, last):
    return [e for e in events if e.ordinal <= last.ordinal]


def during(s, events):
    return [e for e in events if s.root.ordinal <= e.ordinal <= s.now.ordinal]


def names_some_of(partitions, first, second, count):
    """Checks the three arguments of PARTITIONS."""
    return count <= len(partitions) if count else {first, second} - {None} <= set(partitions)


def names_all_of(partitions, first, second, count):
    return count == len(partitions) if count else {first, second} - {None} == set(partitions)


def decode(data):
    """Returns the numbers and values of a protobuf message's fields."""
    stream = iter(data)

    def varint():
        byte = next(stream)
        return byte if byte < 128 else byte - 128 + (varint() << 7)
    return [(tag >> 3, bytes(next(stream) for _ in range(8 if tag & 1 else varint())) if tag & 7 else varint()) for tag in stream]


def parse_record(run, e):
    """An Invoke event abbreviates a long value, which is complete in the request "SET key value NX GET"."""
    value = e.ops[1].value
    *_, length, rest = bytes.fromhex(run.input_of(e).ask.body[2:]).split(b"\r\n", 6)
    (_, by), _, (kind, body) = decode(rest[:int(length[1:])])
    fields = decode(body) if kind in RECORD_KINDS else []
    return Record(ordinal=e.ordinal, ns=e.ns, by=by, kind=RECORD_KINDS.get(kind), fields=fields, subject=dict(fields).get(1), value=value)


def proposals_of(run):
    return [parse_record(run, e) for e in run.events("history.Invoke") if [op.f for op in e.ops] == ["get", "set"]]


def metadata_of(run):
    """Returns the valid records of the metadata log, each at the event in which Raft first revealed it."""
    log, valid, epoch, sessions, topics = {}, [], 0, {}, set()
    proposals = {r.value: r for r in run.derived(proposals_of)}
    for e in run.events("history.Complete", outcome="OK"):
        appended = len(e.ops) == 2 and e.ops[0].absent
        for op in run.events("history.Invoke", None, e, on=e.on, client=e.client, request=e.request)[-1].ops if appended else e.ops:
            if op.value and int(op.key[1:]) not in log:
                log[int(op.key[1:])] = Record(proposals[op.value], ordinal=e.ordinal, ns=e.ns)
    for number, r in sorted(log.items()):
        fields = dict(r.fields)
        if r.kind == "controls" and fields.get(2, 0) == epoch:
            epoch = number
        elif r.kind == "joins" or (r.kind == "leaves" and (fields[2], fields[4]) == (sessions[r.subject], epoch)):
            sessions[r.subject] = r.kind == "joins" and number
        elif r.kind == ("delete" if r.subject in topics else "create"):
            topics ^= {r.subject}
        elif r.kind not in ("grow", "configure") or r.subject not in topics:
            continue
        valid.append(r)
    return valid


def records(run, *kinds, subject=None):
    subject = subject.encode() if isinstance(subject, str) else subject
    return [r for r in run.derived(metadata_of) if r.kind in kinds and subject in (None, r.subject)]


def offline(run, at):
    return {node for node, kind in {r.subject: r.kind for r in until(records(run, "joins", "leaves"), at)}.items() if kind == "leaves"}


def monitor(s):
    return [None, *(r.subject for r in until(records(s.run, "controls"), s.now))][-1]


def replication_factor(s):
    return dict(until(records(s.run, "create", subject=topic(s.run)), s.now)[-1].fields)[3]


def topic_setting(s, name, broker):
    r = until(records(s.run, "create", "configure", subject=topic(s.run)), s.now)[-1]
    overrides = dict([value.decode() for _, value in decode(config)[:2]] for field, config in r.fields if field == (5 if r.kind == "create" else 2))
    return overrides.get(name, str(s.world.settings[broker][name.replace(".", "_")]).lower())


def topic_events(run, *kinds):
    """Returns the topic's deletions and events, except those of a broker that has not learned of a deletion."""
    deletions = records(run, "delete", subject=topic(run))

    def informed(e):
        return all(run.events("kafka.Topic", r, e, on=e.on, name=topic(run), gone=True) or run.events("start", r, e, on=e.on)
                   for r in until(deletions, e))
    return in_order(deletions, *(filter(informed, run.events(kind, topic=topic(run))) for kind in kinds))


def changes_of(run):
    """Returns the first report of each change to a partition, with the state of all partitions after it."""
    changes, state = [Record(ordinal=0, state={})], {}
    for e in topic_events(run, "kafka.Led", "kafka.InSync"):
        old = state.get(e.partition, Record(epoch=-1, in_sync=set(), replicas=set()))
        if e.kind == "delete":
            changes.append(Record(ordinal=e.ordinal, ns=e.ns, state=(state := {})))
        elif e.epoch > old.epoch if "epoch" in e else e.on == old.leader:
            new = Record({**old, **e}, in_sync=set(e.in_sync), replicas=old.replicas | set(e.in_sync), old=old)
            changes.append(Record(new, state=(state := {**state, e.partition: new})))
    return changes


def partitions(run, at):
    return until(run.derived(changes_of), at)[-1].state


def led_by(run, at, brokers):
    return {i for i, p in partitions(run, at).items() if p.leader in brokers}


def voters(run, at):
    if reports := run.events("raft.Membership", None, at):
        return set(reports[-1].members.voters)
    return {e.on for e in run.events("start") if e.instances[0].protocol == "kafka" and e.ns < 150 * MS}


def has_majority(run, at, broker):
    return 2 * len(run.world(at).reachable(broker) & voters(run, at)) > len(voters(run, at))


def any_majority(run, at):
    return any(has_majority(run, at, broker) for broker in voters(run, at))


def acts_as_controller(run, at, node):
    won = run.events("raft.Elected", None, at, on=node)
    return won and not run.events("raft.SteppedDown", won[-1], at, on=node) and not run.events("exit", won[-1], at, node=node)


def before_root(s):
    return s.run.world(Record(ordinal=s.root.ordinal - 1))


def check_cause(s, nodes, settings=()):
    """A fault must affect one of the nodes or a link between two of them, and a change must be to one of the settings."""
    verb, m = next(iter(dict(s.root.command).items()), (None, None))
    if verb == "set":
        assert any(name in s.root.line for name in settings), s.root.line
    elif s.incident.kind == "FAULT" and verb in ("cut", "link", "hold"):
        assert any(w.link(a, b) for w in s.run.worlds(s.root, s.now) for a in nodes for b in nodes)
        assert set(s.incident.nodes) & set(nodes) or not set(nodes) <= before_root(s).nodes or not s.incident.nodes
    elif s.incident.kind == "FAULT":
        assert verb != "clock" and set(m.nodes if m else s.incident.nodes) & set(nodes)


def brokers(s):
    return {node for node, protocol in s.world.protocols.items() if protocol == "kafka"}


def took(s, duration, events):
    """Returns the last of the events that happened this long after the root. The duration may be None."""
    return [e for e in during(s, events) if duration is None or duration == e.ns - s.root.ns][-1]


def final_count(statements, pattern):
    """Adds up the last number that each incident has shown in a sentence."""
    return sum({s.incident.id: parse_count(match[1]) for s in statements if (match := re.search(pattern, s.text))}.values())
