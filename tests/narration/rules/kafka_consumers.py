"""The sentences about Kafka's consumers, consumer groups and workers."""

from grammar import Rules
from rules import kafka_state as k
from run import MS

rules = Rules()
POLL_SETTINGS = ("max_poll_interval_ms", "record_ms_max")


def members(run, at):
    """Maps the ID of each member to its latest event. A coordinator that is offline no longer speaks for the group."""
    events = k.in_order(run.events("kafka.Member", None, at), run.events("kafka.Plan", None, at))
    latest = {e.member: e for e in events if e.on not in k.offline(run, e)}
    return {member: e for member, e in latest.items() if e.what in ((), "JOINED")}


def is_member(run, at, node):
    return any(e.client == f"n{node}" and not run.events("start", e, at, on=node) for e in members(run, at).values())


def membership_events(s, nodes, what):
    events = s.since("kafka.Member", what=what, client={f"n{node}" for node in nodes})
    assert len({e.client for e in events}) == len(nodes)
    return events


@rules.past("{nodes} {joined|rejoined|left} the consumer group")
def membership(s, nodes, verb):
    events = membership_events(s, nodes, "LEFT" if verb == "left" else "JOINED")
    assert verb != "rejoined" or all(len(s.so_far("kafka.Member", client=e.client)) > 1 for e in events)
    k.check_cause(s, nodes | {e.on for e in events}, POLL_SETTINGS)
    if s.incident.kind == "REQUEST":
        assert s.root.command.do.verb == ("leave" if verb == "left" else "join") and nodes <= set(s.root.nodes)


@rules.past("{node} was already in the group")
def already_member(s, node):
    assert is_member(s.run, s.since("order", on=node, verb="join")[0], node)


@rules.past("The group coordinator[ on {node}] removed [{an earlier session of} ]{nodes}[ after {duration} without a heartbeat| for not responding in time]")
def expired(s, coordinator, earlier, nodes, silence):
    events = [e for e in membership_events(s, nodes, "EXPIRED") if coordinator in (None, e.on) and (not silence or silence == e.silent_ns)]
    assert any(bool(earlier) == (s.run.events("kafka.Member", None, e, client=e.client, what="JOINED")[-1].member != e.member) for e in events)
    k.check_cause(s, nodes | {e.on for e in events})


def ran_while_silent(run, e):
    """The expired member's process has run without interruption since it last joined."""
    joined = run.events("kafka.Member", None, e, client=e.client, what="JOINED")[-1]
    return joined.member == e.member and all(int(e.client[1:]) in w.running for w in run.worlds(joined, e))


@rules.past("{node} was removed from the group, although it was running")
def false_expiry(s, node):
    assert any(node in s.run.world(e).running for e in membership_events(s, {node}, "EXPIRED"))


@rules.duty
def false_expiries_lead(run, statements):
    for s in statements:
        if s.step and s.text.startswith("The group coordinator") and ran_while_silent(run, s.event):
            assert s.step.severity == "HARM", s.text


@rules.past("{nodes} left the group {count}[ times], because processing a record took longer than max_poll_interval_ms",
            "{nodes} exceeded the poll interval {count}[ times]")
def overran(s, nodes, count):
    settings = [s.run.world(e).settings[int(e.client[1:])] for e in membership_events(s, nodes, "LEFT")]
    assert count <= sum(m["record_ms_max"] > m["max_poll_interval_ms"] for m in settings)
    k.check_cause(s, (), POLL_SETTINGS)


@rules.past("{nodes} gave up partitions and started another rebalance of the consumer group")
def next_round(s, nodes):
    membership_events(s, nodes, "JOINED")
    assert all(s.since("consumer.GaveBack", on=node) and "cooperative" in s.world.settings[node]["partition_assignment_strategy"] for node in nodes)


@rules.past("The group rebalanced[, and partitions were assigned to {nodes}]")
def assigned(s, nodes):
    plans = [e for e in s.since("kafka.Plan", generation=s.event.generation, on=s.event.on) if abs(e.ns - s.event.ns) < MS]
    assert plans and {int(e.client[1:]) for e in plans if e.partitions} == (nodes or set())


@rules.past("The group rebalanced after {duration}")
def rebalanced(s, after):
    k.took(s, after, s.since("kafka.Plan"))


@rules.past("{node} continued reading partition {count} and processed the record at offset {count}[, although it was no longer in the group]")
def read(s, node, partition, offset):
    e = s.event
    assert (e.on, e.partition, (e.offsets or [e.offset])[-1]) == (node, partition, offset)
    assert "although" not in s.text or not is_member(s.run, e, node)


@rules.past("{node} (started reading|gave up) partition {count}[ at offset {count}]")
def position_changed(s, node, partition, offset):
    assert (s.event.on, s.event.partition, "bookmark" in s.event) == (node, partition, "started" in s.text) and offset in (None, s.event.offset)


@rules.past("{node} {was processing records again|resumed reading}[ after {duration}]")
def reading_again(s, node, what, after):
    kinds = ("consumer.Began", "worker.Began") if "resumed" in what else ("consumer.Read", "worker.Sent")
    k.took(s, after, [e for kind in kinds for e in s.since(kind, on=node)])


def processed(s, node, partition, at):
    """Returns the offsets that the client or its group had processed before an event."""
    readers = {node} | (s.world.settings.keys() if s.world.protocols[node] == "consumer" and s.world.settings[node]["group_id"].strip('"') else set())
    kind = "worker.Sent" if s.world.protocols[node] == "worker" else "consumer.Read"
    deletion = [None, *k.until(k.records(s.run, "delete", subject=k.topic(s.run)), at)][-1]
    return [offset for e in s.run.events(kind, deletion, at, on=readers, partition=partition) for offset in e.offsets or [e.offset]]


@rules.past("{node} resumed partition {count} at {the committed offset,|offset} {count}[, so (one record|any stored records up to offset {count}) had to be processed again"
            "|, although processing had stopped at offset {count}|, {exactly} where processing had stopped]")
def resumed(s, node, partition, source, offset, repeated, stopped, exactly):
    assert (s.event.on, s.event.partition, s.event.bookmark, s.event.offset) == (node, partition, source != "offset", offset)
    done = processed(s, node, partition, s.event)
    ends = {done[-1] + 1, max(done) + 1} if done else {0}
    ends |= {e.offset for e in s.run.events("worker.Began", None, s.event, on=node)[-2:-1] if e.offset > max(ends)}  # An earlier skip.
    repeated = offset if "one record" in s.text else repeated
    assert repeated is None or (offset <= repeated and repeated + 1 in ends)
    assert stopped is None or (stopped < offset and stopped in ends)
    assert not exactly or offset in ends


@rules.past("{node} skipped {a record|several records}")
def skipped(s, node, how_many):
    gaps = []
    for e in s.since("consumer.Began", on=node) + s.since("worker.Began", on=node):
        done = processed(s, node, e.partition, e)
        gaps += [e.offset - done[-1] - 1] if done and e.offset - 1 not in done else []
    assert max(gaps) >= (1 if how_many == "a record" else 2)


@rules.duty
def skips_lead(run, statements):
    skipping = {s.incident.id for s in statements if "although processing had stopped" in s.text and "worker" in s.event.raw.trace_type}
    assert skipping <= {s.incident.id for s in statements if " skipped " in s.text} or run.events("writer.Named")


@rules.past("With at-least-once processing, this can duplicate results")
def duplicate_results(s):
    assert s.run.world(s.event).settings[s.event.on]["processing_guarantee"] == "at-least-once" and "again" in s.paragraph


@rules.past("It had no committed offset to resume from")
def no_committed_offset(s):
    assert s.event.bookmark is False


@rules.past("The log cleaner removed the tombstone at offset {count} before {node} had read it")
def missed_tombstone(s, offset, node):
    assert (s.event.why, s.event.offset) == ("DELETED", offset) and offset not in processed(s, node, s.event.partition, s.event)
    k.check_cause(s, {node, s.event.on}, ("paused",))


@rules.past("A tombstone expired before {node} had read it")
def tombstone_expired(s, node):
    assert any(e.offset not in processed(s, node, e.partition, e) and s.so_far("consumer.Began", on=node, partition=e.partition)
               for e in s.since("kafka.Cleaned", why="DELETED"))


@rules.duty
def missed_tombstones_are_reported(run, statements):
    for e in run.events("kafka.Cleaned", why="DELETED") if "sandbox" in run.script[0] else ():
        if any(m.get("paused") for m in run.world(e).settings.values()) and all(r.offset < e.offset for r in run.events("consumer.Read", None, e)):
            assert any("tombstone at offset" in s.text for s in statements)
