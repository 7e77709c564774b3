"""The sentences of Kafka's status line."""

import re

from grammar import Rules
from rules import common_status, kafka_consumers, kafka_producers, kafka_state as k
from run import MS

rules = Rules()


def state(s):
    return k.partitions(s.run, s.now)


def holds(s, condition):
    """Checks the partitions that a claim names. It may give only their number, or mean all of them."""
    found = {i for i, p in state(s).items() if condition(p)}
    if named := re.match(r"Writes to partitions? (\d+)(?: and (\d+))?", s.text):
        return {int(i) for i in named.groups() if i} <= found
    return len(found) >= (k.final_count([s], r"^Writes to (\w+) partitions") or len(state(s)))


def unregistered(s):
    return {b for b in k.brokers(s) if all(s.run.events("spawn", r, s.now, node=b) for r in k.until(k.records(s.run, "joins", subject=b), s.now))}


def unavailable(s, broker):
    """The broker has no session, or it cannot keep its session."""
    cut_off = s.world.blocked(broker, k.monitor(s)) or s.world.blocked(k.monitor(s), broker)
    return not k.has_majority(s.run, s.now, broker) or cut_off or broker in unregistered(s) | k.offline(s.run, s.now)


def missing(s, p):
    return p.in_sync - (s.world.reachable(p.leader) - unregistered(s))


def connected(s, node):
    return s.world.reachable(node) & k.brokers(s)


def since_start(s, node, *kinds):
    return k.in_order(*(s.run.events(kind, s.so_far("start", on=node)[-1], s.now, on=node) for kind in kinds))


def used_by(s, node):
    latest = {e.partition: e for e in since_start(s, node, "consumer.Began", "worker.Began", "consumer.GaveBack")}
    return set(state(s)) if s.world.protocols[node] == "producer" else {i for i, e in latest.items() if "bookmark" in e}


@rules.present("(every partition|each partition of {word}) has a leader")
def all_led(s, topic):
    assert topic in (None, k.topic(s.run))
    assert all(p.leader in s.world.running for p in state(s).values())


@rules.present(f"{k.PARTITIONS} (has|each have) a leader")
def some_led(s, *named):
    assert k.names_some_of(k.led_by(s.run, s.now, s.world.running), *named)


@rules.present("(There is|The topic {word} has) no partition to write to yet")
def no_topic(s, topic):
    assert not state(s) and topic in (None, k.topic(s.run))


@rules.present("Partition {count} of the topic {word} has no running in-sync replica")
def other_topic_offline(s, partition, topic):
    reports = [e for kind in ("kafka.Led", "kafka.InSync") for e in s.run.events(kind, None, s.now, topic=topic, partition=partition)]
    assert topic != k.topic(s.run) and any(not set(e.in_sync) & s.world.running for e in reports)


@rules.present("a leader or an in-sync replica is unavailable")
def replica_missing(s):
    assert holds(s, lambda p: missing(s, p))


def eligible(s, p):
    return p.replicas if k.topic_setting(s, "unclean.leader.election.enable", k.monitor(s) or min(k.brokers(s))) == "true" else p.in_sync


@rules.present("only {nodes} may become the leader, and (it is|they are) unavailable")
def no_candidate(s, nodes):
    assert holds(s, lambda p: eligible(s, p) <= nodes) and all(unavailable(s, node) for node in nodes)


@rules.present("a new leader takes over", "the broker is ready")
def leader_awaited(s):
    assert holds(s, lambda p: unavailable(s, p.leader) and eligible(s, p) & s.world.running)


@rules.present("({node}|each unreachable follower) leaves the in-sync replicas")
def follower_awaited(s, node):
    assert holds(s, lambda p: missing(s, p) == {node} - {p.leader} if node else missing(s, p))


@rules.present("more replicas are in sync", "fewer replicas are in sync than min.insync.replicas requires")
def too_few(s):
    def minimum(p):
        return min(int(k.topic_setting(s, "min.insync.replicas", p.leader)), k.replication_factor(s))
    assert holds(s, lambda p: p.leader and len(p.in_sync) < minimum(p))
    assert "must wait" not in s.text or holds(s, lambda p: p.leader and len(p.replicas & s.world.reachable(p.leader)) >= minimum(p))


@rules.present("no producer can reach the leader")
def leader_unreached(s):
    assert holds(s, lambda p: not s.world.reachable(p.leader) & s.world.members("producer"))


@rules.present("Without acks=all, {nodes} (does|do) not wait for unreachable followers, so a failover can lose records")
def exposed(s, nodes):
    assert nodes <= {p.leader for p in state(s).values() if missing(s, p)}
    assert any(m.get("acks") in (0, 1) for m in s.world.settings.values())


@rules.present(f"{{nodes}} still act[s] as the leader of {k.PARTITIONS}, and the writes that (it accepts|they accept) there can be lost")
def deposed(s, nodes, *named):
    beliefs = {(e.on, e.partition): e.leader for node in nodes for e in since_start(s, node, "kafka.Led") if e.topic == k.topic(s.run)}
    wrong = [(node, i) for (node, i), leader in beliefs.items() if node == leader != state(s)[i].leader]
    assert {node for node, _ in wrong} == nodes and k.names_all_of({i for _, i in wrong}, *named)


@rules.present("Until {count} broker[s][ of the controller quorum] can reach each other, no leader or in-sync replica can be replaced")
def no_majority(s, count):
    assert count == len(k.voters(s.run, s.now)) // 2 + 1 and not k.any_majority(s.run, s.now)


@rules.past("The brokers lost their majority")
def majority_lost(s):
    assert k.any_majority(s.run, k.before_root(s)) and not all(k.any_majority(s.run, w) for w in s.run.worlds(s.root, s.now))


@rules.present("{nodes} (is|are) still offline")
def still_offline(s, nodes):
    assert nodes <= k.offline(s.run, s.now)


@rules.present("{nodes} (has|have) not registered with the cluster yet")
def not_registered(s, nodes):
    assert nodes <= unregistered(s)


@rules.present("The brokers (must first|still have to) elect a controller")
def no_controller(s):
    for e in sorted(s.so_far("raft.Elected"), key=lambda e: e.term)[-1:]:
        assert not (k.acts_as_controller(s.run, s.now, e.on) and k.has_majority(s.run, s.now, e.on))


@rules.present("The proposal to mark {nodes} offline has not taken effect yet")
def proposal_pending(s, nodes):
    committed = {r.value for r in k.until(k.records(s.run, "leaves"), s.now)}
    assert nodes <= {r.subject for r in k.until(s.run.derived(k.proposals_of), s.now) if r.kind == "leaves" and r.value not in committed}


@rules.present("{node} was tracking heartbeats, so another broker must first take over that job")
def monitor_lost(s, node):
    assert node == k.monitor(s) and unavailable(s, node)


@rules.present("The brokers mark {nodes} offline only after the session timeout of {duration}")
def timeout_running(s, nodes, timeout):
    assert timeout == s.world.settings[k.monitor(s)]["broker_session_timeout_ms"] * MS
    assert nodes <= k.brokers(s) - k.offline(s.run, s.now) and all(unavailable(s, node) for node in nodes)


@rules.present("A follower that keeps sending heartbeats is removed only after it has lagged for {duration}")
def lag_running(s, limit):
    assert any(limit == s.world.settings[p.leader]["replica_lag_time_max_ms"] * MS for p in state(s).values() if p.leader and missing(s, p))


@rules.present("{nodes} (is|are) still retrying failed writes")
def retrying(s, nodes):
    for node in nodes:
        latest = {kafka_producers.key_of(e): e for e in since_start(s, node, "producer.Failed", "producer.Confirmed", "producer.GaveUp")}
        assert node in s.world.running and any(e.raw.trace_type == "producer.Failed" for e in latest.values())


@rules.present("{nodes} (is|are) not fully in sync yet")
def behind(s, nodes):
    assert not nodes & k.offline(s.run, s.now)
    for node in nodes:
        assert any(node in p.replicas - p.in_sync and node in s.world.reachable(p.leader) for p in state(s).values())


@rules.present(f"{{nodes}} (is|are) waiting to reach {{node}}, the leader of {k.PARTITIONS}", "{nodes} cannot reach some of the leaders")
def cut_off(s, nodes, leader=None, *named):
    assert all(used_by(s, node) & k.led_by(s.run, s.now, ({leader} if leader else k.brokers(s)) - connected(s, node)) for node in nodes)
    assert not leader or k.names_all_of(k.led_by(s.run, s.now, {leader}), *named)


@rules.present("{nodes} cannot {write|reach the coordinator to join the group}")
def client_lost(s, nodes, what):
    assert nodes <= s.world.members("producer" if what == "write" else "consumer")
    assert all(not connected(s, node) or since_start(s, node, "writer.Fenced") for node in nodes)


@rules.present("{nodes} (is|are) not reading")
def readers(s, nodes):
    assert nodes <= s.world.members("consumer") | s.world.members("worker")
    assert all(not connected(s, node) or s.world.settings[node].get("paused") for node in nodes)


@rules.present("Without a consumer group, no broker expects heartbeats, and no other consumer takes over")
def no_group(s):
    assert any(not connected(s, node) and not s.so_far("kafka.Member", client=f"n{node}") for node in s.world.nodes - k.brokers(s))


@rules.present(f"The group has no working consumer for ({k.PARTITIONS}|any partition)", "Every partition has a consumer")
def unread(s, *named):
    found = set(state(s)).difference(*(used_by(s, node) for node in s.world.members("consumer") if connected(s, node)))
    assert found == set(state(s)) if "any" in s.text else k.names_all_of(found, *named) if named else not found


@rules.present("The coordinator waits for {nodes} until the session timeout expires")
def member_silent(s, nodes):
    assert all(kafka_consumers.is_member(s.run, s.now, node) and not connected(s, node) for node in nodes)


@rules.present("clients talk only to brokers")
def between_clients(s):
    assert not set(common_status.latest_action(s).nodes) & k.brokers(s) & s.world.running


@rules.present("No node has reacted to this fault( yet|, because {clause})")
def no_reaction(s, _reason):
    """If the fault is the only action, nothing else can explain a timeout."""
    if sum(x.kind in ("FAULT", "REPAIR", "CHANGE") for x in s.now.incidents.values()) == 1 and s.incident.kind == "FAULT":
        timeouts = s.so_far("kafka.Broker", alive=False) + s.so_far("kafka.Member", what="EXPIRED") + s.so_far("producer.Failed", why="no answer came")
        assert not timeouts or k.until(timeouts, s.root)


def blocks_consumers(s, node):
    """The producer's latest batch in some leader's log has no marker after it, and a read_committed consumer reads that log."""
    ids = {e.producer for e in s.so_far("writer.Named", on=node)}
    careful = [c for c in s.world.members("consumer") if "uncommitted" not in s.world.settings[c]["isolation_level"]]
    for i in set().union(*(used_by(s, c) for c in careful)) & set(state(s)):
        where = dict(topic=k.topic(s.run), partition=i, producer=ids)
        for e in s.so_far("kafka.Appended", on=state(s)[i].leader, **where)[-1:]:
            if not s.so_far("kafka.Marker", offset=e.offset, **where):
                return True
    return False


@rules.present("{nodes} left (a transaction|transactions) open, which blocks read_committed consumers until (it ends or times|they end or time) out")
def left_open(s, nodes):
    assert all(blocks_consumers(s, node) and not connected(s, node) for node in nodes)


@rules.duty
def open_transactions_are_reported(run, statements):
    for s in statements if run.events("writer.Named") else ():
        if s.new and "cannot write" in s.text and "read_committed" not in s.paragraph:
            assert not any(blocks_consumers(s, node) for node in s.parse_nodes(s.text))
