"""The sentences about replicas that diverge and converge. A read is compared with a single copy that applies the same updates."""

import itertools

from cases import Scenario
from grammar import Rules
from rules import common, store
from rules.common_requests import answered, exchange, is_shown_as, receipts_of
from run import Record
from statement import nodes_of

scenario = Scenario(
    requests=(*["ask # {SET x ?|SET x ?|SET x ?|INCR x|DEL x}", "ask # {GET x|GET x|EXISTS x|GET views}"] * 2,
              "ask # {SADD s a|SADD s a b|SREM s a|SMEMBERS s|SCARD s|SISMEMBER s a|TYPE s}",
              "ask # {HSET h f ?|HSET h f ? g ?|HDEL h f|HGET h f|HGETALL h|HLEN h}",
              "ask # {DEL x s|DEL views|DECR views|INCRBY views 5|EXISTS x views|SET v ? CONTEXT 0|SIBLINGS v}",
              "ask # {SESSION|PING|GET|MGET x y|SET x ? NX|SADD views a|GET s}", "do # ask {SET x ?|GET x|SADD s c|SMEMBERS s|EXISTS views}"),
    commands=("do # series {INCR views,x 3 20|GET views 2 400|INCR}", "do # deal {views 30|x 5|views}", ("isolate $", "heal"), ("isolate $", "heal"),
              ("isolate $", "remove $"), ("set * anti_entropy_ms=0", "set * anti_entropy_ms=700"), "set * changes=false"),
    settings=("changes=false", "anti_entropy_ms={0|3000}", "exchange=tree", "clock={lamport|wall}", "snapshot_bytes=200"),
    sizes=(0, 0, 0, 1, 2, 2, 4),
    speeds=("slow",) * 40 + ("lab",) * 10 + ("fast",),
    labs=("eventual-consistency",),
    scripts=(
        "eventual 10284 0 slow changes=false; 4219; do n1 ask SADD s c; ask n2 SET x 101; 3500; ask n2 DEL x s; 1000",
        "eventual 1 0 slow; 300; isolate n3; 10; ask n3 SET x a; 10; ask n1 INCR x; 10; heal; 1500; ask n3 GET x; 10",
        "eventual 1 0 slow; 300; ask n1 SADD s a; 200; isolate n1; 10; ask n1 SREM s a; 10; ask n2 SADD s a; 10; heal; 1500",
        "eventual 1 0 slow; 300; clock n1 --skew 9s; isolate n1; 10; ask n1 SET x 1; 10; ask n2 SET x 2; 10; heal; 1500",
        "eventual 1 0 slow; 300; disk n1 --slow 2s; 10; ask n1 SET x 1; 100; power n1; 100; restart n1; 100",
        "eventual 1 0 slow changes=false; 300; pause n1; 10; ask n2 SET x 1; 10; remove n2; 100; resume n1; 300",
        "eventual 1 0 slow; 300; isolate n3; 10; ask n1 SET x 1; 10; ask n3 EXISTS x; 10; ask n3 TYPE x; 10; ask n3 EXISTS x views; 10",
        "eventual 1 0 slow; 300; ask n1 SET x 1; 200; isolate n3; 10; ask n1 INCR x; 10; ask n3 INCR x; 10; heal; 1500",
        "eventual 1 0 slow; 300; isolate n3; 10; ask n3 HSET h f 1 g 1; 10; ask n1 HSET h f 2; 10; ask n1 HLEN h; 10; heal; 1500",
        "eventual 1 0 slow; 300; kill n1,n2; 10; ask n3 SET x 1; 10; restart n1; 100; ask n1 DEL views x; 100",
        "eventual 1 0 slow; 300; pause n1,n3; 10; ask n2 SET x 1; 300; remove n2; 100; resume n1,n3; 300",
        "eventual 1 0 slow; 300; disk n1 --slow 3s; 1500; ask n1 GET x; 7000",
    ),
)
TIMED = ("LATEST", "MAP")


def dot_of(m):
    return m.node, m.life, m.count


def acknowledgments_of(run):
    return {dot_of(e.dot): e.ordinal for e in run.events("eventual.Confirmed")}


def was_acknowledged(run, change, at):
    return run.derived(acknowledgments_of).get(dot_of(change.dot), at.ordinal) < at.ordinal


def has_seen(run, node, change, at):
    began = run.events("eventual.Began", None, at, on=node)[-1]
    seen, dot = [began, *run.events("eventual.Heard", began, at, on=node)][-1].seen, dot_of(change.dot)
    merged = [p for e in run.events("eventual.Merged", began, at, on=node) for p in e.added]
    covered = any(dot[:2] == dot_of(d)[:2] and dot[2] <= d.count for d in seen.upto)
    return covered or dot[:2] == (node, began.life) or dot in map(dot_of, [*seen.beyond, *merged])


def data_of(run, node, at):
    """Returns a replica's state of each key that has a value."""
    began = run.events("eventual.Began", None, at, on=node)[-1]
    updates = sorted(run.events("eventual.Changed", began, at, on=node) + run.events("eventual.Merged", began, at, on=node), key=lambda e: e.ordinal)
    return {key: m for key, m in {m.key: m for m in [*began.holds, *(e.now for e in updates)]}.items() if not m.absent}


def replay(changes):
    """Applies updates to one copy in the order in which they were made."""
    entries = {}
    for e in changes:
        for p, present in [*((p, False) for p in e.taken), *((p, not p.deleted) for p in e.added)]:
            name = dot_of(p)[:2] if p.kind == "COUNTER" else p.field if p.kind in TIMED else p.value
            entries[e.now.key, p.kind, name] = (p.sum if p.kind == "COUNTER" else p.value) if present else None
    return {entry: value for entry, value in entries.items() if value is not None}


def result_of(x, entries):
    verb = store.verb_of(x)
    if verb in ("EXISTS", "TYPE"):
        return {key for key, _, _ in entries}
    if verb in ("SCARD", "HLEN"):
        return len(entries)
    return {entry: value for entry, value in entries.items() if verb not in ("SISMEMBER", "HGET") or entry[2] == x.words[2]}


def history_of_read(run, x):
    """Returns the earlier updates to a read's keys, those that its replica had seen, and the acknowledged ones among the others."""
    verb = store.verb_of(x)
    reads = x.accepted and verb in "GET EXISTS TYPE SMEMBERS SISMEMBER SCARD HGET HGETALL HLEN SIBLINGS".split()
    changes = [e for e in run.events("eventual.Changed", None, x.start) if reads and e.now.key in x.words[1:None if verb == "EXISTS" else 2]]
    seen = [e for e in changes if has_seen(run, x.start.on, e, x.start)]
    return changes, seen, [e for e in changes if e not in seen and was_acknowledged(run, e, store.sent_at(run, x))]


def served_result(run, x, keys):
    held = [m for key, m in data_of(run, x.start.on, x.start).items() if key in keys]
    return result_of(x, replay(Record(now=m, added=m.places) for m in held))


def writers_missed(run, x):
    changes, seen, missed = history_of_read(run, x)
    due = replay(e for e in changes if e in seen or e in missed)
    return nodes_of(missed) if missed and result_of(x, due) != served_result(run, x, {e.now.key for e in changes}) else set()


def must_be_reported(run, x):
    """A write that was still in progress may explain the result."""
    changes, seen, missed = history_of_read(run, x)
    ends = range(changes.index(missed[-1]), len(changes)) if missed else ()
    return writers_missed(run, x) and all(result_of(x, replay(changes[:end + 1])) != result_of(x, replay(seen)) for end in ends)


rules = Rules(common.rules, store.without_stale_reads, store.stale_read_rules(writers_missed, must_be_reported))
rules.drop(store.writes_overwritten, store.removed_with_write)


@rules.past(store.STALE_EXAMPLE)
def cause_of_stale_read(s, _key, node, _value, writer):
    assert store.concerns(s, {node}, {writer})


@rules.past("{node} returned {word},{word}")
def session_token(s, node, *dots):
    assert is_shown_as(answered(s, node).value, ",".join(dots))


def overwrites_of(run):
    """Returns each merge that was the first to replace an acknowledged value, with the old entry, its update and the new entry."""
    origins, found = {dot_of(p): e for e in run.events("eventual.Changed") for p in e.added}, []
    for e in sorted(run.events("eventual.Changed") + run.events("eventual.Merged"), key=lambda e: e.ordinal):
        for old, new in ((old, new) for old in e.taken for new in e.added if old.kind in TIMED and (old.kind, old.field) == (new.kind, new.field)):
            change = origins.pop(dot_of(old), None)
            if change and e.from_ and was_acknowledged(run, change, e) and (old.value != new.value or change.counts):
                found.append((e, old, change, new))
    return found


def changes_of(s):
    """Returns the updates that the incident's request made."""
    x = exchange(s)
    step = s.run.input_of(x.start).ordinal
    return [e for e in s.run.events("eventual.Changed", x.start, x.end, on=x.start.on) if s.run.input_of(e).ordinal == step and e.now.key in x.words]


@rules.past(store.OVERWRITTEN)
def overwritten(s, writer, key, value, winner, replica):
    found = {f"{e.now.key}[{old.field}]".removesuffix("[]"): (old, change, new)
             for e, old, change, new in s.run.derived(overwrites_of) if e == s.event}
    old, change, new = found[key]
    assert (old.node, new.node) == (writer, winner) and is_shown_as(old.value or "(deleted)", value) and new.time >= old.time
    assert s.event.on in ({replica} if replica else {writer, winner})
    assert change in changes_of(s) if s.incident.request else store.concerns(s, {writer, s.event.on}, {winner})


@rules.past("{At least one|Several} acknowledged (write was|writes were) overwritten")
def writes_overwritten(s, amount):
    lost = {change.ordinal for e, _, change, _ in s.run.derived(overwrites_of) if s.root.ordinal < e.ordinal <= s.now.ordinal}
    assert len(lost) > (amount == "Several")


@rules.duty
def overwrites_are_reported(run, statements):
    for e, change in [(e, change) for e, _, change, _ in run.derived(overwrites_of)] + run.derived(hidden_writes_of):
        for s in store.listed_requests(statements, "WRITE"):
            assert store.has_fact(s.incident, "LOST") or e.ordinal > s.now.ordinal or change not in changes_of(s), s.text


@rules.past(store.WINNER_WAS_OLDER)
def winner_was_older(s):
    made = {dot_of(p): e.ns for e in s.so_far("eventual.Changed") for p in e.added}
    assert any(made[dot_of(new)] < change.ns for e, _, change, new in s.run.derived(overwrites_of) if e == s.event)


def hidden_writes_of(run):
    """Returns each merge after which a key had another type than an acknowledged update that no client had replaced, with that update."""
    origins = {dot_of(p): e for e in run.events("eventual.Changed") for p in e.added}
    hidden = [(e, dot_of(p)) for e in run.events("eventual.Merged") for p in e.now.places if p.kind != e.now.kind and not p.deleted]
    return [(e, origins[dot]) for e, dot in hidden if was_acknowledged(run, origins[dot], e)
            if all(dot not in map(dot_of, later.taken) for later in run.events("eventual.Changed", None, e))]


@rules.past("({node} had acknowledged a write to {value}, but a concurrent write gave the key another data type"
            "|A type conflict hid an acknowledged write to {value})")
def hidden_by_type(s, writer, *keys):
    hidden = [change for e, change in s.run.derived(hidden_writes_of) if s.root.ordinal < e.ordinal <= s.now.ordinal]
    assert any(e.now.key in keys and writer in (None, e.on) and (not s.incident.request or e in changes_of(s)) for e in hidden)


@rules.past("An element stayed in the set, because a removal cancels only the additions that it has observed")
def addition_won(s):
    held = data_of(s.run, s.event.on, s.event)
    pairs = [(old, new) for e in changes_of(s) if e.now.key in held for old in e.taken for new in held[e.now.key].places]
    assert any(old.kind == "SET" and old.value == new.value and dot_of(old) != dot_of(new) for old, new in pairs)


@rules.past("After its restart, {node} {found|did not find} the update on its disk")
def update_survived(s, node, result):
    change = changes_of(s)[0]
    assert node == change.on and has_seen(s.run, node, change, s.event) == (result == "found")
    assert result == "found" or not any(has_seen(s.run, e.on, change, e) for e in s.run.events("eventual.Heard", change))


def writers_lost_with(run, removal, until):
    changes = [e for e in run.events("eventual.Changed", None, removal) if was_acknowledged(run, e, removal)]
    started = nodes_of(run.events("eventual.Began", None, removal))
    kept = [e for e in changes if any(has_seen(run, node, e, until) for node in run.world(removal).nodes & started)]
    lost = [e for e in changes if e not in kept and any(has_seen(run, node, e, removal) for node in started & set(removal.nodes))]
    return nodes_of(lost) if replay(kept) != replay(kept + lost) else set()


store.check_removals(rules, writers_lost_with)


@rules.past("The update reached {nodes}")
def update_reached(s, nodes):
    change = changes_of(s)[0]
    merges = s.since("eventual.Heard") + s.since("eventual.Merged")
    assert change.on not in nodes and all(any(has_seen(s.run, node, change, e) for e in merges if e.on == node) for node in nodes)


@rules.past("A replica replies only after syncing its log to the disk")
def waits_for_disk(s):
    x = exchange(s)
    assert not x.accepted or s.run.events("durable", x.start, x.end, on=x.start.on)


def unreachable(run, e):
    world = run.world(e)
    return {peer for peer in world.members("eventual") if peer not in world.running or world.blocked(e.on, peer)}


@rules.past("{node} accepted the write while {nodes} (was|were) unreachable")
def accepted_alone(s, node, peers):
    assert node == s.event.on and s.event.dot == changes_of(s)[0].dot and peers == unreachable(s.run, s.event)


def writes_during_fault(s, nodes):
    return [e for e in s.since("eventual.Confirmed", on=nodes) if unreachable(s.run, e) and store.concerns(s, {e.on}, unreachable(s.run, e))]


@rules.past("{nodes} accepted {count} write[s] while ({nodes}|some replicas) (was|were) unreachable", "{nodes} kept accepting writes")
def accepted_writes(s, nodes, count=1, peers=None):
    writes = [e for e in writes_during_fault(s, nodes) if not peers or peers <= unreachable(s.run, e)]
    assert nodes_of(writes) == nodes and count <= len(writes)
    assert count == len(writes) or not (s.step and store.is_only_fault(s))


@rules.past("Both sides kept accepting writes")
def both_sides(s):
    writers, world = nodes_of(writes_during_fault(s, s.run.world(s.root).nodes)), s.run.world(s.root)
    assert any(world.blocked(a, b) for a in writers for b in writers)


@rules.past("{nodes} merged updates from other replicas")
def merged(s, nodes):
    assert nodes <= nodes_of(s.since("eventual.Merged"))


def divergent_keys(run, at):
    replicas = [data_of(run, node, at) for node in run.world(at).running & nodes_of(run.events("eventual.Began", None, at))]
    return {key for data in replicas for key in data if len({other[key].digest if key in other else None for other in replicas}) > 1}


@rules.past("All running replicas held the same data[, with {value} = {count}]")
def held_same_data(s, key, number):
    assert not divergent_keys(s.run, s.event) and (not key or data_of(s.run, s.event.on, s.event)[key].number == number)


@rules.past("The [running ]replicas converged after {duration}")
def converged(s, after):
    e = next(e for e in s.since("eventual.Merged") if not divergent_keys(s.run, e))
    assert after == e.ns - s.root.ns and ("running" in s.text or s.run.world(e).running == s.run.world(e).nodes)


@rules.present("All running replicas hold the same data")
def same_data(s):
    assert not divergent_keys(s.run, s.now)


@rules.present("[Newer ]updates to {count} key[s] have not reached every running replica{ yet|, and anti-entropy is off}")
def updates_missing(s, count, outlook):
    assert count == len(divergent_keys(s.run, s.now))
    assert (outlook == " yet") == any(s.world.settings[node]["anti_entropy_ms"] for node in s.world.members("eventual") - s.world.down)


@rules.present("each replica answers on its own", "the replicas never wait for each other")
def nobody_waits(s):
    assert not s.since("eventual.Waits")


@rules.present("{node} merged the updates of {value} in {count} order[s] and got {count} distinct result[s]")
def merged_in_orders(s, node, key, orders, results):
    first, *later = s.run.events("eventual.Dealt", s.run.derived(receipts_of)[s.root.ordinal][0], s.now, on=node)
    e = [first, *itertools.takewhile(lambda e: e.orders > len(e.of), later)][-1]
    assert (e.key, e.orders, len(e.outcomes)) == (key, orders, results)
