"""The sentences about schedules, transactions and the loss of an in-memory database."""

import re
from itertools import combinations, pairwise

from cases import Scenario
from grammar import Rules
from rules import common
from run import text_of

SCHEDULES = ("{r1(x) r2(x) w1(x+10) c1 w2(x+20) c2|r1(y) r2(x) w1(x) c1 w2(y) c2|w1(x) w2(y) w3(z) w1(y) w2(z) w3(x) c1 c2 c3"
             "|w1(x) r2(x) w2(x) a1|r1(x) oops|r1(x)w2(x)w1(x)w3(x)c1c2c3|r1(x) r2(x) r3(x) w2(x) w3(x) c1 c2 c3}")
scenario = Scenario(
    requests=("do # run " + SCHEDULES, "do # run " + SCHEDULES, "ask # {SET x ?|SET y ?|GET x|GET z|BEGIN|COMMIT|ROLLBACK|INCR x}"),
    commands=("do # continue {c2|r4(x) c4}", "do * run " + SCHEDULES, "set # mode={read-committed|locking|snapshot|optimistic}"),
    settings=("mode={locking|snapshot|optimistic}", "step_ms={0|100}"),
    sizes=(0, 0, 0, 2),
    scripts=(
        "isolation 1 0 slow; 500; ask n1 SET x 1; 10; ask n1 SET y 1; 10; kill n1; 100; restart n1; 500; ask n1 GET x; 100",
        "isolation 1 0 slow; 500; ask n1 SET x 1; 10; restart n1; 500; ask n1 BEGIN; 10; ask n1 SET x 2; 10; set n1 mode=locking; 100",
        "isolation 1 0 slow; 500; ask n1 BEGIN; 10; ask n1 SET x 2; 10; ask n1 INCR x; 10; ask n1 COMMIT; 100",
        "isolation 1 0 slow mode=optimistic; 500; do n1 run r1(y) r2(x) w1(x) c1 w2(y) c2; 5000; do n1 run w1(x) w2(x) c1 c2; 5000",
        "isolation 1 0 slow mode=locking; 500; do n1 run r1(x) r2(x) w1(x); 500; do n1 continue w2(x) c1; 5000",
    ),
)
rules = Rules(common.rules)


def cited(s, name, node, **fields):
    """Checks that the step's own event has this type and these values. A headline repeats one of the steps."""
    if name in ("Waits", "Deadlock", "Aborted"):  # One step lists all of them.
        return s.run.events(f"isolation.{name}", s.event if s.step else s.root, s.now, on=node, **fields)[0]
    events = [s.event] if s.step else [s.run.event(step.event) for step in s.incident.steps]
    return [match for e in events for match in s.run.events(f"isolation.{name}", e, e, on=node, **fields)][0]


@rules.past("{node} (started schedule {count}, which has|extended schedule {count} to) {count} operation[s]")
def scheduled(s, node, new, extended, operations):
    e = cited(s, "Scheduled", node, schedule=new or extended)
    assert len(e.operations) == operations and bool(e.continued) == bool(extended)


@rules.past("A later command extended the schedule")
def extended(s):
    assert any(e.continued for e in s.since("isolation.Scheduled")[1:])


@rules.past("{node} ran schedule {count} with {count} commit[s] and {count} abort[s][, and left {count} transaction[s] open]")
def finished(s, node, schedule, commits, aborts, still_open):
    e = cited(s, "Finished", node, schedule=schedule)
    start = s.run.events("start", None, e, on=node)[-1]
    counts = [len(s.run.events(f"isolation.{name}", start, e, on=node, schedule=schedule)) for name in ("Began", "Committed", "Aborted")]
    assert counts == [commits + aborts + (still_open or 0), commits, aborts]


@rules.past("T{count} {began|committed|was rolled back} on {node}")
def progressed(s, transaction, verb, node):
    e = cited(s, {"began": "Began", "committed": "Committed"}.get(verb, "Aborted"), node, transaction=transaction)
    assert (e.reason or "ROLLED_BACK") == "ROLLED_BACK"


@rules.past("T{count} {read|wrote} {word} = {word} on {node}")
def accessed(s, transaction, verb, key, value, node):
    e = cited(s, verb.title(), node, transaction=transaction)
    assert (text_of(e.key), text_of(e.value)) == (key, value)


@rules.past("T{count} acquired {an exclusive|a shared} lock for {word} on {node}")
def locked(s, transaction, kind, key, node):
    e = cited(s, "Locked", node, transaction=transaction)
    assert (text_of(e.key), bool(e.exclusive)) == (key, "exclusive" in kind)


def transactions_in(text):
    return [int(number) for number in re.findall(r"T(\d+)", text)]


@rules.past("T{count} had to wait for {text} before it could lock {word} on {node}")
def waited(s, transaction, blockers, key, node):
    waits = s.since("isolation.Waits", on=node, transaction=transaction)
    assert (key, transactions_in(blockers)) in [(text_of(e.key), e.blockers) for e in waits]


@rules.past("{node} found a deadlock with the cycle of waits {text}, and chose T{count} as the victim")
def deadlock(s, node, cycle, victim):
    assert transactions_in(cycle) in [e.cycle + e.cycle[:1] for e in s.since("isolation.Deadlock", on=node, victim=victim)]


def submitted(s):
    """Returns the Scheduled event of the incident, and the operations of the transactions that it does not abort."""
    e = s.since("isolation.Scheduled")[0] if not s.step else s.run.events("isolation.Scheduled", None, s.event, on=s.event.on)[-1]
    aborted = {op.transaction for op in e.operations if op.action == "ABORT"}
    return e, [op for op in e.operations if op.transaction not in aborted]


def play(e, operations):
    """Runs the operations in place. Returns the write that each read saw, each key's last write, and the values."""
    values, writes, seen, sources = {v.key: text_of(v.value) for v in e.initial}, {}, {}, {}
    for op in (op for op in operations if op.key):
        if op.action == "READ":
            sources[id(op)] = writes.get(op.key)
        else:
            writes[op.key] = id(op)
            values[op.key] = text_of(op.value) if op.action == "WRITE" else str(int(seen[op.transaction, op.key]) + op.amount)
        seen[op.transaction, op.key] = values[op.key]
    return sources, writes, values


def in_serial_order(operations, order):
    assert sorted(order) == sorted({op.transaction for op in operations})
    return sorted(operations, key=lambda op: order.index(op.transaction))


def values_in(text):
    return dict(re.findall(r"(\w+) = (-?\w+)", text))


@rules.past("As written, the schedule is {conflict serializable in the order|not conflict serializable, because its conflicts form the cycle} {text}")
def conflicts(s, verdict, listed):
    order, operations = transactions_in(listed), submitted(s)[1]
    edges = {(a.transaction, b.transaction) for a, b in combinations(operations, 2) if a.key and a.key == b.key and {a.action, b.action} != {"READ"}}
    if verdict.startswith("not"):
        assert len(order) > 2 and order[0] == order[-1] and set(pairwise(order)) <= edges
    else:
        assert in_serial_order(operations, order) and all(order.index(a) <= order.index(b) for a, b in edges)


@rules.past("It is view serializable in the order {text}")
def view_serializable(s, order):
    e, operations = submitted(s)
    assert play(e, operations)[:2] == play(e, in_serial_order(operations, transactions_in(order)))[:2]


@rules.past("If it ran as written and all open transactions committed, it would end with {text}")
def values_as_written(s, values):
    assert values_in(values) == play(*submitted(s))[2]


def executed(s, kind):
    e = s.event
    return s.run.events(f"isolation.{kind}", s.run.events("start", None, e, on=e.on)[-1], e, on=e.on, schedule=e.schedule)


@rules.past("The final (value is|values are) {text}")
def final_values(s, values):
    versions = [*submitted(s)[0].initial, *(write for e in executed(s, "Committed") for write in e.writes)]
    assert values_in(values) == {v.key: text_of(v.value) for v in versions}


@rules.past("As the database ran them, the committed transactions were {serializable in the order|not serializable, because their dependencies form the cycle} {text}")
def dependencies(s, verdict, listed):
    order, commits = transactions_in(listed), executed(s, "Committed")
    committed = {e.transaction for e in commits}
    # A write of version n comes before the reads of that version, and those come before the next write.
    accesses = [(write.key, write.number, "write", e.transaction) for e in commits for write in e.writes]
    accesses += [(e.key, (e.version or 0) + 0.5, "read", e.transaction) for e in executed(s, "Read") if e.transaction in committed and e.writer != e.transaction]
    edges = {(a[3], b[3]) for a, b in combinations(sorted(accesses), 2) if a[0] == b[0] and "write" in (a[2], b[2])}
    if verdict.startswith("not"):
        assert len(order) > 2 and order[0] == order[-1] and set(pairwise(order)) <= edges
    else:
        assert sorted(order) == sorted(committed) and all(order.index(a) <= order.index(b) for a, b in edges)


@rules.past("The result of schedule {count} was not serializable")
def not_serializable(s, schedule):
    assert s.run.event(s.incident.steps[-1].event).schedule == schedule and "were not serializable" in s.incident.steps[-1].sentence


rules.timeless("The rest are in the timeline")


@rules.past("{node} aborted T{count}{ to break a deadlock|, because the mode changed|, because one of its commands failed}")
def aborted(s, node, transaction, reason):
    expected = "DEADLOCKED" if "deadlock" in reason else "MODE_CHANGED" if "mode" in reason else "COMMAND_FAILED"
    cited(s, "Aborted", node, transaction=transaction, reason=expected)


def lost_to(s, node, transaction, winner, key, reason):
    e = cited(s, "Aborted", node, transaction=transaction, reason=reason)
    began = s.run.events("isolation.Began", None, e, on=node, schedule=e.schedule, transaction=transaction)[-1]
    commit = s.run.events("isolation.Committed", began, e, on=node, schedule=e.schedule, transaction=winner)[0]
    assert text_of(e.key) == key and key in [text_of(write.key) for write in commit.writes]


@rules.past("{node} aborted T{count}, because T{count} also wrote {word} and committed first")
def write_conflict(s, node, transaction, winner, key):
    lost_to(s, node, transaction, winner, key, "WRITE_CONFLICT")


@rules.past("{node} aborted T{count}, because it read {word} and T{count} has changed that key")
def read_conflict(s, node, transaction, key, winner):
    lost_to(s, node, transaction, winner, key, "READ_CONFLICT")


def committed_keys(run, node, until):
    """Returns the keys that clients had committed in the node's latest process."""
    start = run.events("start", None, until, on=node)[-1]
    return {write.key for e in run.events("isolation.Committed", start, until, on=node) if not e.schedule for write in e.writes}


@rules.past("[The database is only in memory, so ]{nodes} lost {count} key[s][ that clients had committed]")
def keys_lost(s, nodes, count):
    losses = [len(committed_keys(s.run, node, s.root)) for node in nodes]
    assert all(losses) and count == sum(losses)


@rules.duty
def losses_are_reported(run, statements):
    for e in run.events("start", None, run.looks[-1]):
        earlier = run.events("start", None, e, on=e.on)[:-1]
        if earlier and any(not commit.schedule and commit.writes for commit in run.events("isolation.Committed", earlier[-1], e, on=e.on)):
            assert any(s.step and s.step.fact == "LOST" and s.step.event > earlier[-1].ordinal for s in statements), e.ordinal


@rules.present("Transactions on {nodes} {can|cannot} start, because {clause}")
def claim(s, nodes, verdict, _reason):
    assert nodes <= (s.world.running if verdict == "can" else s.world.members("isolation") - s.world.running)


@rules.present("no replica can take over from a node that is not running")
def unavailable(s):
    assert s.world.members("isolation") - s.world.running


@rules.past("The nodes share no data, so a new node starts empty")
def starts_empty(s):
    assert "add" in s.root.command
