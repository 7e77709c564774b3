"""The sentences about the write-ahead log, checkpoints and recovery."""

from cases import STORE_REQUESTS, Scenario
from grammar import Rules
from rules import common, store
from rules.common_requests import exchange, exchanges_of, receipts_of
from run import MS

LONG = "a" * 600  # Two such values fill a small log segment.
scenario = Scenario(
    requests=(*STORE_REQUESTS, "ask # {SET y ? PX 300|FLUSHALL|STRLEN x|DBSIZE}", "ask # SET {y|z} ?" + LONG),
    commands=("do # checkpoint", "do {#|*} checkpoint{||| now}", ("set $ sync={never|never|each|group}", "restart $"), "set # memory_bytes={0|8}",
              ("power ${| --lose half}", "restart $"), ("power $", "restart $"), "disk # --slow 150ms",
              ("break $ --at '{written|durable} log=wal' --then {power|power --lose half|kill|pause}", "restart $")),
    settings=("sync=never", "sync={never|each}", "checkpoint_bytes=40", "segment_bytes=1024", "pages={1|2}"),
    sizes=(0, 0, 0, 2),
    speeds=("slow",) * 40 + ("lab",) * 10 + ("fast",),
    labs=("wal",),
    scripts=(
        "kv 1 0 slow; 312; disk n1 --eio; 3500; disk n1 --slow 2s; restart n1; 400",
        "kv 1 0 slow sync=never; 2000; break n1 --at 'durable log=wal' --then kill; 2000; restart n1; 3000; power n1; restart n1; 150",
        "kv 8 0 slow; traffic off; 2000; ask n1 SET y 1 PX 500; 1200; ask n1 GET y; 100; add; 100; disk n1 --eio; 10; ask n1 SET y 1; 100",
        "kv 1 0 slow; 50; traffic off; 10; do n1 checkpoint; 1500",
        "kv 1 0 slow; 300; disk n1 --slow 1s; 10; do n1 checkpoint; 100; do n1 checkpoint now; 100; do n1 checkpoint; 3000",
        f"kv 1 0 slow segment_bytes=1024; 50; traffic off; 10; ask n1 SET y {LONG}; 10; ask n1 SET z {LONG}; 10; ask n1 SET w {LONG}; 10; "
        "set n1 sync=never; 10; restart n1; 100; do n1 checkpoint; 100; power n1; 100; restart n1; 100; ask n1 GET y; 10",
    ),
)
rules = Rules(common.rules)
PAGES, WAL = 0, 1
CHANGE = 1  # The type of a record that holds a write.


def never_syncs(run, at, node):
    return run.world(at).started_with[node]["sync"] == "never"


def in_process(run, kind, e, **fields):
    """Returns the events of the same incarnation as `e`."""
    return [other for other in run.events(kind, on=e.on, **fields) if other.raw.boot == e.raw.boot]


def records_of(run):
    """Maps each input event to the change that it appended."""
    return {run.input_of(e).ordinal: e for e in run.events("append", log=WAL, type=CHANGE)}


def record_of(s):
    return s.run.derived(records_of)[exchange(s).start.ordinal]


def missing_records(run, recovery):
    """Returns the records that were in the log until the failure before this recovery."""
    log = []
    earlier = run.events("kv.RecoveryDone", None, recovery, on=recovery.on)[:-1]
    for e in sorted(run.events("append", None, recovery, on=recovery.on, log=WAL) + earlier, key=lambda e: e.ordinal):
        log = log + [e] if e.lsn else [record for record in log if record.lsn <= e.last_lsn]
    return [record for record in log if record.lsn > recovery.last_lsn]


def deleted_records(run, recovery):
    """Returns the records that a checkpoint had deleted, and whose changes are not in the recovered pages."""
    read = in_process(run, "recovered", recovery)
    first, pages = min((e.lsn for e in read if e.log == WAL), default=0), "".join(e.body for e in read if e.log == PAGES)
    records = run.events("append", None, recovery, on=recovery.on, log=WAL, type=CHANGE)
    return [e for e in records if e.lsn < first and not (e.body and e.body[len("0x0a"):] in pages)]


def lost_writes(run, recovery):
    """Returns the acknowledged requests whose records are missing, and those among them that no recovered page can contain."""
    missing, records = missing_records(run, recovery), run.derived(records_of)
    lost = [x for x in run.derived(exchanges_of) if x.accepted and records.get(x.start.ordinal) in missing]
    images = [run.events("append", None, e, on=e.on, log=PAGES, lsn=e.lsn)[-1] for e in in_process(run, "recovered", recovery, log=PAGES, type=1)]
    return lost, [x for x in lost if all(image.ordinal < x.start.ordinal for image in images)]


@rules.past("{node} {appended|tried to append} record {count} to its write-ahead log")
def appended(s, node, did, lsn):
    assert (record_of(s).on, record_of(s).lsn) == (node, lsn)
    faults = {fault for fault, value in s.run.world(s.event).disks.get(node, {}).items() if value}
    assert faults.isdisjoint({"full", "eio"}) == (did == "appended")


@rules.past("The record deletes data that had expired")
def expired(s):
    assert store.verb_of(exchange(s)) in (*store.READS, "STRLEN")
    assert any({"PX", "EX"} & set(x.words) for x in s.run.derived(exchanges_of) if x.start.ordinal < s.root.ordinal)


@rules.past("It never calls fsync, so it does not wait for the record to reach the disk",
            "{node} never calls fsync, so a power failure can still undo the checkpoint")
def skips_fsync(s, node=None):
    assert never_syncs(s.run, s.event, s.event.on) and node in (None, s.event.on)


def syncs_of(s):
    record = record_of(s)
    assert not never_syncs(s.run, record, record.on)
    return [e for e in in_process(s.run, "durable", record, log=WAL) if e.lsn >= record.lsn]


@rules.past("The disk finished syncing the record")
def synced(s):
    assert syncs_of(s)[0] == s.event


def is_gone(s):
    return any(record_of(s) in missing_records(s.run, e) + deleted_records(s.run, e) for e in s.since("kv.RecoveryDone"))


@rules.past("After its restart, {node} {found|did not find} the record in its log")
def record_survived(s, node, result):
    assert node == record_of(s).on == s.event.on
    assert (result != "found") == is_gone(s)


@rules.past("{request} {was acknowledged and then lost|never took effect|took effect, but the client was not told}")
def fate_of_write(s, _text, fate):
    assert is_gone(s) != fate.startswith("took") and exchange(s).accepted == fate.startswith("was")


@rules.past("(After recovery, {nodes} (was|were) missing|{nodes} lost) [at least ]{count} acknowledged write[s]")
def writes_lost(s, subject, nodes, count):
    recoveries = [s.since("kv.RecoveryDone", on=node)[0] for node in subject or nodes]
    losses = [len(lost_writes(s.run, e)[0]) + ("at least" in s.text and len(deleted_records(s.run, e))) for e in recoveries]
    assert all(losses) and (count <= sum(losses) if "at least" in s.text else count == sum(losses))
    assert not {"kill", "stop"} & {*s.root.command, s.root.action}, "the page cache survives a crash"


@rules.duty
def losses_are_reported(run, statements):
    for e in run.events("kv.RecoveryDone", None, run.looks[-1]):
        if lost := lost_writes(run, e)[1]:
            assert any(s.step and s.step.fact == "LOST" and e.on in s.step.nodes and s.now.ordinal >= e.ordinal for s in statements), e.ordinal
            for s in store.listed_requests(statements, "WRITE"):
                assert store.has_fact(s.incident, "LOST") or s.now.ordinal < e.ordinal or exchange(s) not in lost, s.text


@rules.duty
def old_values_follow_a_reported_loss(run, statements):
    known = {}
    for x in () if any(store.has_fact(s.incident, "LOST") for s in statements) else run.derived(exchanges_of):
        data = known.setdefault(x.start.on, {})
        assert all(result in (data.get(key, result), store.PRESENT) for key, result in store.values_read(x).items()), x.start.ordinal
        if store.verb_of(x) == "SET" and len(x.words) == 3 and x.reply == "+OK\r\n":
            data[x.words[1]] = x.words[2]
        elif store.verb_of(x) not in store.READS:
            known[x.start.on] = {key: value for key, value in data.items() if x.words[1:] and key not in x.words}


@rules.past("{node} [loaded {count} page[s] and ]replayed {count} record[s] from its write-ahead log")
def replayed(s, node, pages, records):
    e = s.since("kv.RecoveryDone", on=node)[0]
    assert e == s.event and (e.pages, e.replayed) == (pages or 0, records)


@rules.past("The last (record|{count} records) did not survive")
def tail_lost(s, count):
    assert len(missing_records(s.run, s.event)) == (count or 1)


@rules.past("The log was complete")
def log_complete(s):
    assert not missing_records(s.run, s.event)


@rules.past("{node} recovered {count} key[s] in {duration}")
def recovered(s, node, keys, took):
    e = s.since("kv.RecoveryDone", on=node)[0]
    assert e["keys"] == keys and took == e.ns - s.root.ns and "add" not in s.root.command


def checkpoint_of(s, node):
    """Returns the start of the checkpoint that the incident's command caused, and its end if it has one."""
    order = next(e for e in s.run.derived(receipts_of)[s.root.ordinal] if e.on == node)
    events = [e for e in in_process(s.run, "kv.Checkpoint", order) if order.ordinal < e.ordinal <= s.now.ordinal]
    assert s.run.input_of(events[0]) == order and not order.words
    return events[:2]


@rules.past("{node} had {count} dirty page[s] to write", "{node} started a checkpoint")
def checkpoint_started(s, node, dirty=None):
    assert dirty in (None, checkpoint_of(s, node)[0].dirty)


@rules.past("Recovery can now start at record {count}, so the earlier records are no longer needed")
def log_shortened(s, lsn):
    assert checkpoint_of(s, s.event.on)[1].replay_from == lsn and not never_syncs(s.run, s.event, s.event.on)


@rules.past("{node} finished a checkpoint in {duration}")
def checkpoint_finished(s, node, took):
    assert took == checkpoint_of(s, node)[1].ns - s.root.ns


@rules.past("{node} finished a checkpoint, so recovery will replay the log from LSN {count}")
def earlier_checkpoint_finished(s, node, lsn):
    assert (s.event.on, s.event.done, s.event.replay_from) == (node, True, lsn)


@rules.duty
def commands_end(run, _statements):
    end, world = run.looks[-1], run.world(run.looks[-1])
    healthy = not world.paused and not world.disks and end.ns - world.ns > 100 * MS
    for x in end.incidents.values():
        assert not (healthy and x.kind == "REQUEST" and x.state == "UNFOLDING" and end.ns - x.at_ns > 1000 * MS), x.headline


def last_record(s):
    (node,) = s.incident.nodes
    return s.run.events("append", s.run.events("start", None, s.root, on=node)[-1], s.root, on=node, log=WAL)[-1]


@rules.past("It never calls fsync, so its recent records were only in the page cache, which survives a crash but not a power failure")
def only_in_cache(s):
    assert never_syncs(s.run, s.root, last_record(s).on)


@rules.past("Its log had {count} record[s] that had not been synced", "Every record in its log had been synced")
def unsynced_records(s, count=0):
    last = last_record(s)
    durable = max((e.lsn for e in in_process(s.run, "durable", last, log=WAL) if e.ordinal < s.root.ordinal), default=0)
    assert count == sum(e.lsn > durable for e in in_process(s.run, "append", last, log=WAL)) and not never_syncs(s.run, last, last.on)


@rules.past("The nodes share no data, so a new node starts empty")
def starts_empty(s):
    for spawn in s.since("spawn", because=s.root.raw.seq):
        assert not any(e["keys"] for e in s.since("kv.RecoveryDone", on=spawn.node)[:1])


@rules.present("no replica can take over from a node that is not running")
def store_unavailable(s):
    assert s.parse_nodes(s.text) == s.world.members("kv") - s.world.running


@rules.present("A write to {nodes} fails if it adds data beyond the memory limit")
def memory_limit(s, nodes):
    assert nodes == {node for node in s.world.running & s.world.members("kv") if s.world.settings[node]["memory_bytes"]}
