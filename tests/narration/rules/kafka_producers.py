"""The sentences about a Kafka producer's batches, and about lost records."""

import collections

from grammar import Rules
from rules import common_requests, kafka_brokers, kafka_state as k
from run import MS, Record

rules = Rules()
rules.timeless("With acks=0, a producer never learns whether a batch was lost")
DEFINITE_ERRORS = ("NOT_ENOUGH_REPLICAS", "MESSAGE_TOO_LARGE", "INVALID_RECORD")
WRITE_SETTINGS = ("min_insync_replicas", "request_timeout_ms")


def key_of(e):
    return e.on, e.raw.boot, e.number or e.numbers[0]


def histories_of(run):
    """Maps each kind of event and each record to the events."""
    found = collections.defaultdict(list)
    for kind in ("Chose", "Sent", "Failed", "Confirmed", "GaveUp"):
        for e in run.events(f"producer.{kind}"):
            for number in e.numbers or [e.number]:
                found[kind, e.on, e.raw.boot, number].append(e)
    return found


def history(run, kind, key, last):
    return k.until(run.derived(histories_of)[kind, *key], last)


def attempt(run, e):
    return history(run, "Sent", key_of(e), e)[-1]


def record_count(order):
    words = order.words[order.verb == "send-to":]
    return len(words) if order.verb == "delete" else int(words[0]) if len(words) == 1 else len(words) // 2


def own(s, kind):
    """Returns the events of the record that a request's incident follows. A producer takes commanded records first, in order."""
    if not s.root.command:
        return history(s.run, kind, key_of(s.root), s.now)
    order, following = s.run.derived(common_requests.receipts_of)[s.root.ordinal][0], 1
    start = s.run.events("start", None, order, on=order.on)[-1]
    refused = {s.run.input_of(e).ordinal for e in s.run.events("producer.OrderRefused")}
    for e in s.run.events("order", start, order, on=order.on):
        first = max(following, len(s.run.events("producer.Chose", start, e, on=e.on)) + 1)
        following = first + (0 if e.ordinal in refused else record_count(e))
    key = order.on, order.raw.boot, first
    assert len(order.words) < 2 or all(e.value in order.words for e in history(s.run, "Chose", key, s.now))
    return history(s.run, kind, key, s.now)


def is_write(s):
    return s.incident.kind == "REQUEST" and not (s.root.command and s.root.command.do.verb == "config")


def appends(s):
    """Returns the events in which leaders appended the incident's batch."""
    def carries_batch(e):
        request = s.run.input_of(e)
        return request.raw.cause and s.run.event(request.raw.cause).raw.previous in ordinals
    sent = own(s, "Sent")
    ordinals = {e.ordinal for e in sent}
    found = s.since("kafka.Appended", topic=k.topic(s.run), partition=sent[0].partition, follower=False)
    return [e for e in found if (e.producer, e.sequence) in {(a.producer, a.sequence) for a in sent} and (e.sequence >= 0 or carries_batch(e))]


@rules.present("{node} {has not sent the record yet|is waiting for an acknowledgment}")
def pending(s, node, what):
    assert node == (s.root.on or s.root.nodes[0]) and not s.since("exit", node=node)
    assert bool(own(s, "Sent")) == ("waiting" in what) and not own(s, "Confirmed") and not own(s, "GaveUp")


@rules.past("The steps below follow the first of its {count} records")
def several_records(s, count):
    assert count == record_count(s.root.command.do)


@rules.past("{node} queued the record for partition {count}")
def queued(s, node, partition):
    assert [(e.on, e.partition) for e in own(s, "Chose")] == [(node, partition)]


@rules.past("{node} batched the record with a later one")
def batched(s, node):
    batch = (own(s, "Sent") or own(s, "GaveUp"))[0]
    assert batch.on == node and batch.numbers[-1] > own(s, "Chose")[0].number


@rules.past("{node} sent {count} record[s] for partition {count} to {node}")
def sent(s, *facts):
    e = own(s, "Sent")[0]
    assert facts == (e.on, len(e.numbers), e.partition, e.broker)


@rules.past("{node} sent a batch without asking for an acknowledgment")
def sent_blindly(s, node):
    assert [(e.on, e.acks) for e in own(s, "Sent")] == [(node, 0)]


@rules.past("{node}, {the leader|unaware that it had been replaced}, appended the batch at offset {count}")
def appended(s, node, role, offset):
    assert (s.event.on, s.event.offset) == (node, offset) and s.event.ordinal in {e.ordinal for e in appends(s)}
    assert (role == "the leader") == (k.partitions(s.run, s.event)[s.event.partition].leader == node)


@rules.past("This retry duplicated the batch at offset {count}")
def duplicated(s, offset):
    assert offset < s.event.offset and {offset, s.event.offset} <= {e.offset for e in appends(s) if e.on == s.event.on}


@rules.past("{node} appended a retried batch a second time")
def fault_duplicated(s, node):
    e = s.run.event(s.run.event(s.run.input_of(s.event).raw.cause).raw.previous)
    first, = history(s.run, "Chose", key_of(e), e)
    assert s.event.on == node and len(history(s.run, "Sent", key_of(e), s.event)) > 1
    assert s.run.events("kafka.Record", first, s.event, on=node, client=f"n{e.on}", key=first.key, value=first.value)


@rules.past("A retry created duplicate records")
def duplicates_exist(s):
    copies = collections.Counter((e.on, e.partition, e.checksum) for e in s.so_far("kafka.Appended", follower=False))
    assert any(copies[e.on, e.partition, e.checksum] > 1 for e in s.since("kafka.Appended", follower=False))


@rules.past("{node} was unavailable when {node} sent it a batch")
def sent_in_vain(s, broker, node):
    assert (s.event.on, s.event.broker, s.event.acks) == (node, broker, 0) and broker not in s.run.world(s.event).reachable(node)
    k.check_cause(s, {node, broker})


@rules.duty
def blind_writes_are_reported(run, statements):
    if any(e.broker not in run.world(e).running for e in run.events("producer.Sent", acks=0)):
        assert any("was unavailable when" in s.text for s in statements)


@rules.past("{nodes} fetched the batch from the leader")
def replicated(s, nodes):
    assert any(nodes <= {e.on for e in s.since("kafka.Appended", partition=a.partition, leader_epoch=a.leader_epoch, offset=a.offset, follower=True)}
               for a in appends(s))


@rules.past("{node} received the acknowledgment from {node}")
def acknowledged(s, node, broker):
    e, = own(s, "Confirmed")
    assert (e.on, attempt(s.run, e).broker) == (node, broker)


@rules.past("{node} wrote {count} record[s] to partition {count} in {duration}")
def wrote(s, node, count, partition, took):
    e = k.took(s, took, own(s, "Confirmed"))
    assert (e.on, len(e.numbers), e.partition) == (node, count, partition)


@rules.past("{node} got an acknowledgment from {node} for a {new|retried} write to partition {count}")
def write_worked(s, node, broker, which, partition):
    e = attempt(s.run, s.event)
    assert s.event.took_ns and (e.on, e.broker, e.partition) == (node, broker, partition)
    assert e.attempt > 1 if which == "retried" else e.attempt == 1 and e.ordinal > s.root.ordinal
    if any("NOT_ENOUGH" in step.sentence for step in s.incident.steps) and which == "retried":
        assert e.acks == -1, "the change of acks explains this success"


@rules.past("{node} resumed writing[ after {duration}]")
def writing_again(s, node, after):
    k.took(s, after, s.since("producer.Confirmed", on=node))


@rules.past("{node} got the error {word} from {node} for a write to partition {count}")
def failed(s, node, error, broker, partition):
    e = attempt(s.run, s.event)
    assert (e.on, s.event.why, e.broker, e.partition) == (node, error, broker, partition)
    assert not is_write(s) or s.event.ordinal == own(s, "Failed")[0].ordinal
    k.check_cause(s, k.brokers(s) if "followers" in s.paragraph or "NOT_ENOUGH" in error else {node, broker}, WRITE_SETTINGS)


@rules.past("{node}'s write to partition {count} failed, because it had no connection to {node}",
            "{node}'s write to partition {count} on {node} timed out after {duration}")
def unanswered(s, node, partition, broker, waited=None):
    failed(s, node, "no answer came", broker, partition)
    assert waited or not (s.root.command and s.root.command.disk and s.root.command.disk.slow_ns), "a slow disk closes no connection"
    assert waited == s.event.ns - attempt(s.run, s.event).ns if waited else s.run.input_of(s.event).peer == broker


@rules.past("With acks=all, {node} had to wait for its in-sync followers")
def needed_followers(s, broker):
    e = attempt(s.run, s.event)
    assert (e.acks, e.broker) == (-1, broker)
    assert "NOT_ENOUGH" not in s.event.why and any(k.partitions(s.run, at)[e.partition].in_sync - {broker} for at in (e, s.event))


@rules.past("The request failed {count}[ times], most recently (with the error {word}|because no response arrived)")
def failed_again(s, count, error):
    failures = k.until(own(s, "Failed"), s.now)
    assert count == len(failures) and failures[-1].why == (error or "no answer came")


@rules.past("{nodes} gave up on {count} record[s] that had not been acknowledged")
def gave_up(s, nodes, count):
    events = own(s, "GaveUp") if is_write(s) else s.since("producer.GaveUp", on=nodes)
    total = sum(len(e.numbers) for e in events)
    assert {e.on for e in events} == nodes and (count == total if is_write(s) else count <= total)


@rules.past("{node} gave up on a write after {duration}")
def gave_up_after(s, node, after):
    assert k.took(s, after, own(s, "GaveUp")).on == node


@rules.past("The batch had never been sent")
def never_sent(s):
    assert not own(s, "Sent")


@rules.past("Every attempt was rejected, so the write did not take effect")
def never_appended(s):
    assert len(own(s, "Sent")) == sum(e.why.isupper() for e in own(s, "Failed")) and not appends(s)


@rules.past("The write took effect, but the client was not told")
def unacknowledged(s):
    assert appends(s) and not own(s, "Confirmed")


@rules.past("The write (got no answer|did not finish), because {clause}", "The client cannot tell whether the request took effect")
def producer_stopped(s, _reason=None):
    assert s.since("exit", node=own(s, "Sent")[0].on) and not own(s, "Confirmed")


@rules.past("The producer cannot tell whether the write took effect")
def unknown(s):
    assert len(own(s, "Sent")) > sum(e.why in DEFINITE_ERRORS for e in own(s, "Failed"))


@rules.past("The write took effect anyway, and a consumer read it at offset {count}")
def took_effect(s, offset):
    first, = history(s.run, "Chose", key_of(own(s, "Sent")[0]), s.now)
    assert offset in {e.offset for e in appends(s)} and s.since("consumer.Read", partition=first.partition, offset=offset, value=first.value)


def losses_of(run):
    """Replays the logs, and returns the acknowledgments of the batches that the leader of a later epoch did not have."""
    views = [Record(p, ordinal=e.ordinal, ns=e.ns, on=e.on) for e in (run.events("view") if any(e.lost_bytes for e in run.events("exit")) else ())
             if e.raw.protocol == "kafka" for p in e.partitions if p.topic == k.topic(run)]
    logs, leaders, promised, acknowledged, lost = collections.defaultdict(dict), {}, {}, [], []
    for e in k.in_order(k.topic_events(run, "kafka.Appended", "kafka.Cut", "kafka.Led", "kafka.Confirmed"), run.events("producer.Confirmed"), views):
        kind, log = e.raw and e.raw.trace_type, logs[e.on, e.partition]
        if e.kind == "delete":
            logs, leaders, promised, acknowledged = collections.defaultdict(dict), {}, {}, []
        elif kind == "kafka.Confirmed":
            promised[e.on, e.partition, e.offset] = log.get(e.offset)
        elif kind == "producer.Confirmed":
            broker = attempt(run, e).broker
            acknowledged.append(Record(e, broker=broker, batch=promised.get((broker, e.partition, e.offset))))
        elif kind != "kafka.Led":
            for offset in [offset for offset in log if offset >= e.get("offset", e.get("from", e.end))]:
                del log[offset]
            log.update({e.offset: (e.leader_epoch, e.checksum)} if kind == "kafka.Appended" else {})
        elif e.leader == e.on and e.epoch == k.partitions(run, e)[e.partition].epoch:
            leaders[e.partition] = e
        leader = leaders.get(e.partition)
        for a in acknowledged if leader and (e.on == leader.on or kind == "producer.Confirmed") else ():
            if a["partition"] == e["partition"] and a["batch"] and logs[leader.on, e.partition].get(a["offset"]) != a["batch"]:
                current = kind == "producer.Confirmed" or not run.events("start", leader, e, on=leader.on)
                if a.offset >= leader.start and leader.epoch > a.batch[0] and current:
                    lost.append(Record(a, ordinal=e.ordinal, ns=e.ns, leader=leader.on))
                    a["batch"] = None
    return lost


@rules.past("{nodes} acknowledged {count} record[s] that the new leader[s], {nodes}, did not have")
def records_lost(s, brokers, count, leaders):
    lost = [e for e in k.during(s, s.run.derived(losses_of)) if e.broker in brokers and e.leader in leaders]
    assert ({e.broker for e in lost}, {e.leader for e in lost}) == (brokers, leaders) and count <= sum(len(e.numbers) for e in lost)


@rules.past("{node} acknowledged {count} record[s] that it no longer had after restarting")
def lost_in_crash(s, broker, count):
    records_lost(s, {broker}, count, {broker})
    assert any(e.lost_bytes for e in s.so_far("exit", node=broker))


@rules.past("The cluster lost {count} acknowledged record[s]")
def cluster_lost(s, count):
    assert count <= sum(len(e.numbers) for e in k.during(s, s.run.derived(losses_of)))
    k.check_cause(s, k.brokers(s), kafka_brokers.SESSION_SETTINGS)


@rules.past("{node} {became the leader without this batch|acknowledged the write, but it was lost}")
def batch_lost(s, node, what):
    if own(s, "Sent")[-1].acks == 0:
        assert node == s.event.on == k.partitions(s.run, s.event)[s.event.partition].leader
        return lost_silently(s)
    e, = (e for e in s.run.derived(losses_of) if key_of(e) == key_of(own(s, "Confirmed")[0]))
    assert node == (e.leader if "without" in what else e.broker)


@rules.past("The batch was lost, and the producer was not told")
def lost_silently(s):
    a = appends(s)[-1]
    holders = {e.on for e in s.since("kafka.Appended", topic=a.topic, partition=a.partition, leader_epoch=a.leader_epoch, offset=a.offset)}
    holders -= {e.node for e in s.since("exit") if e.lost_bytes}
    assert own(s, "Sent")[-1].acks == 0
    assert any(e.epoch > a.leader_epoch and e.leader == e.on not in holders for e in s.since("kafka.Led", topic=a.topic, partition=a.partition))


@rules.past("{node} was missing data that had been sent with acks=0", "The cluster lost data that was sent with acks=0")
def failover_lost_silently(s, leader=None):
    steps = [step for x in s.now.incidents.values() if x.headline.startswith("The batch was lost") for step in x.steps]
    assert any(step.event > s.root.ordinal and leader in (None, s.run.event(step.event).on) for step in steps if "without" in step.sentence)
    k.check_cause(s, k.brokers(s), kafka_brokers.SESSION_SETTINGS)


def read_ahead(run, loss):
    reads = k.in_order(*(run.events(kind, None, loss, partition=loss.partition) for kind in ("consumer.Read", "worker.Sent")))
    return reads and (reads[-1].offsets or [reads[-1].offset])[-1] >= loss.offset


@rules.past("A consumer had already read past the new end of the log, so it may skip or repeat records")
def consumer_ahead(s):
    assert any(read_ahead(s.run, e) for e in k.during(s, s.run.derived(losses_of)))


@rules.duty
def effects_of_losses_are_reported(run, statements):
    def says(words):
        return any(words in s.text for s in statements)
    assert says("The cluster lost") or not says("The batch was lost")
    for e in () if says("read past") else run.derived(losses_of):
        assert e.ordinal == e.raw.ordinal or not read_ahead(run, e), e.raw.text


@rules.past("The coordinator aborted {node}'s open transaction, so read_committed consumers skip its records")
def transaction_abandoned(s, node):
    crash = s.run.events("exit", None, s.event, node=node)[-1]
    assert s.event.state == "PREPARE_ABORT" and s.run.events("writer.Named", None, crash, on=node, producer=s.event.producer)


@rules.past("{node} {committed|aborted} its transaction")
def transaction_ended(s, node, verb):
    assert s.root.command.do.verb in (("commit", "abort") if verb == "aborted" else ("commit",)) and node in s.root.nodes
    assert s.since("writer.Ended", on=node, committed=verb == "committed")


@rules.past("{node} was fenced and stopped writing", "{node} got the error {word}")
def fenced(s, node, error=None):
    assert any(error in (None, e.why) for e in s.since("writer.Fenced", on=node))


@rules.past("Either its transaction had timed out, or a newer producer had taken over its transactional ID")
def epoch_replaced(s):
    assert any(e.epoch > s.event.epoch or e.producer != s.event.producer for e in s.so_far("kafka.Transaction", id=s.event.id))


@rules.duty
def fencing_is_reported(run, statements):
    assert all(any(f"n{e.on} was fenced" in s.text for s in statements) for e in run.events("writer.Fenced"))


@rules.past("{nodes} truncated {count} [{acknowledged} ]record[s] that the new leader did not have", "{nodes} discarded {count} {acknowledged} record[s]")
def truncated(s, nodes, count, acknowledged):
    cuts = s.since("kafka.Cut", topic=k.topic(s.run), on=nodes)
    assert {e.on for e in cuts} == nodes and count <= sum(e.count for e in cuts)
    assert not acknowledged or count <= sum(len(e.numbers) for e in s.run.derived(losses_of) if e.broker in nodes)


@rules.duty
def losses_are_reported(run, statements):
    lost, reported = run.derived(losses_of), k.final_count(statements, r"acknowledged (\w+) records? that")
    assert sum(len(e.numbers) for e in lost if e.ns < run.looks[-1].ns - 2000 * MS) <= reported <= sum(len(e.numbers) for e in lost), (reported, len(lost))
