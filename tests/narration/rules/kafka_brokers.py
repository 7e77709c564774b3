"""The sentences about Kafka's controller, broker sessions, partitions and topics."""

import re

from grammar import Rules, parse_count
from rules import common_diagrams, kafka_state as k
from run import MS

rules = Rules()
SESSION_SETTINGS = ("broker_session_timeout_ms", "broker_heartbeat_interval_ms", "session_ms", "alive_ms")
COMMANDS = {"topic": ("create", "created"), "partitions": ("grow", "extended"), "config": ("configure", "updated"), "forget": ("delete", "deleted")}
rules.timeless("In real Kafka, only the controller does this")


@rules.past("{node} got no Raft heartbeat from the controller, {node}, for {duration}, so it started an election")
def election_timeout(s, node, controller, waited):
    assert (s.event.on, s.event.leader) == (node, controller) and waited == s.event.waited_ns
    assert s.run.events("raft.Candidacy", s.event, on=node)
    k.check_cause(s, {node, controller})


@rules.past("{node} learned of a higher Raft term from {node}, so it stepped down as the controller",
            "{node} had not heard from a majority in time, so it stepped down as the controller")
def stepped_down(s, node, rival=0):
    assert (s.event.on, s.event.from_, s.event.why) == (node, rival, "HIGHER_TERM" if rival else "NO_QUORUM")
    k.check_cause(s, {node, rival} if rival else k.brokers(s))


@rules.past("The brokers then {elected|reelected} {node}")
def then_elected(s, verb, node):
    winners = [e.on for e in s.so_far("raft.Elected")]
    pairs = list(zip(winners, winners[1:]))[len(s.run.events("raft.Elected", None, s.event)) - 1:]
    assert any(new == node and (new == old) == (verb == "reelected") for old, new in pairs)


@rules.past("The brokers elected {node} as the controller", "{node} was elected as the controller after {duration}")
def elected(s, node, after=None):
    k.took(s, after, s.since("raft.Elected", on=node))
    k.check_cause(s, k.brokers(s))


@rules.past("{node}, {the controller|the broker in charge of tracking heartbeats}, "
            "(got no heartbeat from|had received no heartbeat from|could not exchange heartbeats with) {nodes} "
            "within the {duration} session timeout, so it {marked|proposed marking} ({node}|them) offline")
def session_expired(s, monitor, role, silent, timeout, verb, same):
    source = s.run.derived(k.metadata_of if verb == "marked" else k.proposals_of)
    found = [r for r in k.during(s, source) if r.kind == "leaves" and r.by == monitor and r.subject in silent]
    assert {r.subject for r in found} == silent and (same is None or {same} == silent)
    assert role != "the controller" or any(k.acts_as_controller(s.run, r, monitor) for r in found)
    worlds = s.run.worlds(s.so_far("start", on=monitor)[0] if s.incident.kind != "FAULT" else s.root, s.now)
    assert any(timeout == w.settings[monitor][SESSION_SETTINGS[0]] * MS for w in worlds if monitor in w.settings)
    for broker in silent:
        k.check_cause(s, {monitor, broker}, SESSION_SETTINGS)


@rules.past("{nodes} (was|were) still running", "{nodes} (was|were) marked offline, although (it was|they were) running")
def false_death(s, nodes):
    assert nodes <= {r.subject for r in k.during(s, k.records(s.run, "leaves")) if r.subject in s.run.world(r).running}


@rules.past("{node} was marked offline[ after {duration}]")
def marked_offline(s, node, after):
    k.took(s, after, k.records(s.run, "leaves", subject=node))


@rules.duty
def false_deaths_are_reported(run, statements):
    reported = {node for s in statements if "offline, although" in s.text or "still running" in s.text for node in s.parse_nodes(s.text)}
    for e in run.events("kafka.Broker", alive=False):
        assert k.until(k.records(run, "leaves", subject=e.broker), e)
        assert e.broker in reported or any(e.broker not in w.running for w in run.worlds(run.events("start", on=e.broker)[0], e)), e.raw.text


@rules.past("{nodes} (registered with the cluster|was ready to serve requests) again")
def registered(s, nodes):
    assert all(k.during(s, k.records(s.run, "joins", subject=node)[1:]) for node in nodes)
    k.check_cause(s, k.brokers(s), SESSION_SETTINGS)


def changes(s):
    return [c for c in k.during(s, s.run.derived(k.changes_of)) if c.old]


@rules.past(f"{{nodes}} led {k.PARTITIONS}")
def led(s, nodes, *named):
    assert k.names_all_of(k.led_by(s.run, s.root, nodes), *named) and all(k.led_by(s.run, s.root, {node}) for node in nodes)


@rules.past(f"{{nodes}} (was|were) removed from the in-sync replicas[ of {k.PARTITIONS}][ for lagging longer than {{duration}}]")
def left_isr(s, nodes, first, second, count, limit):
    for node in nodes:
        found = [c for c in changes(s) if node in c.old.in_sync - c.in_sync]
        if limit:
            found = [c for c in found if c.raw.trace.why and limit == s.run.world(c).settings[c.on]["replica_lag_time_max_ms"] * MS]
            k.check_cause(s, {node, *(c.on for c in found)})
        assert found and k.names_some_of({c.partition for c in found}, first, second, count)
        assert limit or k.during(s, k.records(s.run, "joins", "leaves", subject=node))


@rules.past("{nodes} fell out of sync after {duration}")
def fell_out(s, nodes, after):
    assert nodes <= {node for c in changes(s) for node in c.old.in_sync - c.in_sync}
    k.took(s, after, [c for c in changes(s) if nodes & (c.old.in_sync - c.in_sync)])


def returns(s, nodes):
    return [c for c in changes(s) if nodes & (c.in_sync - c.old.in_sync - {c.leader})]


@rules.past(f"{{nodes}} caught up and rejoined the in-sync replicas[ of {k.PARTITIONS}]")
def rejoined_isr(s, nodes, *named):
    assert all(returns(s, {node}) for node in nodes) and k.names_some_of({c.partition for c in returns(s, nodes)}, *named)


@rules.past("{nodes} (was|were) back in sync[ after {duration}]")
def back_in_sync(s, nodes, after):
    rejoined_isr(s, nodes, None, None, None)
    k.took(s, after, [c for c in returns(s, nodes) if all(nodes & p.replicas <= p.in_sync for p in c.state.values())])


@rules.past(f"No in-sync replica was left to lead {k.PARTITIONS}")
def leaderless(s, *named):
    fencings = k.during(s, k.records(s.run, "leaves"))
    stranded = {i for r in fencings for i, p in k.partitions(s.run, r).items() if p.in_sync == {r.subject}}
    assert k.names_some_of(stranded | {c.partition for c in changes(s) if not c.leader}, *named)


@rules.past(f"The leadership of {k.PARTITIONS} moved to {{nodes}}, which (was|were) {{in sync|not in sync and may lack acknowledged records}}")
def leadership_moved(s, first, second, count, nodes, how):
    found = [c for c in changes(s) if c.leader in nodes - {c.old.leader} and c.clean == (how == "in sync")]
    assert {c.leader for c in found} == nodes and k.names_some_of({c.partition for c in found}, first, second, count)
    k.check_cause(s, k.brokers(s), SESSION_SETTINGS)


@rules.past(f"{{nodes}} took over {k.PARTITIONS}[ after {{duration}}]")
def took_over(s, nodes, first, second, count, after):
    found = [e for e in s.since("kafka.Led", topic=k.topic(s.run), on=nodes) if e.leader == e.on]
    found = k.until(found, k.took(s, after, found))
    assert {e.on for e in found} == nodes and k.names_some_of({e.partition for e in found}, first, second, count)


@rules.duty
def band_labels_are_true(run, _):
    for x, band, until_ns in common_diagrams.bands_of(run, "LEADING", "WAITING"):
        numbers = {int(digits) for digits in re.findall(r"\d+", band.label)}
        if band.style == "LEADING":
            every = run.derived(k.changes_of)[1:]
            for c in [c for c in every if c.ns <= band.from_ns][-1:] + [c for c in every if band.from_ns < c.ns < until_ns]:
                led = k.led_by(run, c, {band.node})
                true = len(led) >= parse_count(band.label.split()[1]) if band.label.endswith("partitions") else numbers <= led
                assert true or band.from_ns == until_ns, (x.event, band)
        elif band.label.startswith(("no heartbeat from", "waiting for n")):
            heard = run.events("receive", on=band.node, from_=numbers, name="alive" if "heartbeat" in band.label else "append_entries")
            assert heard and not any(band.from_ns < e.ns < until_ns for e in heard), (x.event, band)


@rules.past("The change was committed to the metadata log", "The brokers updated the settings of the topic {word}",
            "The brokers deleted the topic {word} with all of its records", "The brokers (created|extended) the topic {word} (with|to) {count} partition[s]")
def topic_changed(s, topic=None, count=None):
    m = s.root.command.do
    kind, verb = COMMANDS[m.verb]
    assert not topic or (topic == m.words[0] and verb in s.text)
    assert any(count in (None, dict(r.fields).get(2)) for r in k.during(s, k.records(s.run, kind, subject=m.words[0])))


@rules.past("The topic was then created again, with empty partitions that started at offset 0")
def recreated(s):
    assert k.during(s, k.records(s.run, "create", subject=s.root.command.do.words[0]))


@rules.duty
def deletions_are_reported(run, statements):
    """A lab's sandbox deletes a topic only as part of its hidden setup."""
    assert all(any(f"deleted the topic {e.name} " in s.text for s in statements)
               for e in run.events("kafka.Topic", gone=True) if " sandbox " not in run.script[0])
