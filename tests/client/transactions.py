"""Transactions as librdkafka has them, on brokers n1 to n3: "ok WHAT" or "not ok WHAT" a line.
   transactions.py ORRERY BROKERS"""

import subprocess
import sys
import time

from confluent_kafka import Consumer, KafkaException, Producer, TopicPartition

ORRERY, BROKERS = sys.argv[1:]
PATIENCE = 30


def producer(name, **settings):
    made = Producer({"bootstrap.servers": BROKERS, "transactional.id": name, **settings})
    made.init_transactions(PATIENCE)
    return made


def send(to, topic, *values):
    for value in values:
        to.produce(topic, value, partition=0)
    to.flush(PATIENCE)


def read(topic, isolation, awaited=None):
    """Reads to the end of the partition, but not before the awaited value has arrived.
    A commit or abort is acknowledged before its markers are written, so its effect may not be readable yet."""
    reader = Consumer({"bootstrap.servers": BROKERS, "group.id": "none", "isolation.level": isolation,
                       "enable.partition.eof": True, "enable.auto.commit": False})
    reader.assign([TopicPartition(topic, 0, 0)])
    values = []
    while True:
        message = reader.poll(PATIENCE)
        if message is None or (message.error() and awaited in (None, *values)):
            break
        if not message.error():
            values.append(message.value().decode())
    reader.close()
    return " ".join(values)


def is_so(what, expected, got):
    print(f"ok {what}" if got == expected else f"not ok {what}: '{got}' is not '{expected}'", flush=True)


def aborted():
    writer = producer("aborts")
    writer.begin_transaction()
    send(writer, "half", "a1", "a2")
    writer.abort_transaction(PATIENCE)
    writer.begin_transaction()
    send(writer, "half", "c1", "c2")
    writer.commit_transaction(PATIENCE)
    is_so("careful readers see what was committed", "c1 c2", read("half", "read_committed", "c2"))
    is_so("hasty ones see all", "a1 a2 c1 c2", read("half", "read_uncommitted"))


def undecided():
    writer = producer("waits")
    plain = Producer({"bootstrap.servers": BROKERS})
    send(plain, "line", "before")
    writer.begin_transaction()
    send(writer, "line", "open")
    send(plain, "line", "behind")
    is_so("careful readers stop where something is undecided", "before", read("line", "read_committed"))
    is_so("hasty ones do not", "before open behind", read("line", "read_uncommitted"))
    writer.abort_transaction(PATIENCE)
    is_so("once it is aborted they go on", "before behind", read("line", "read_committed", "behind"))


def fenced():
    old = producer("same")
    old.begin_transaction()
    send(old, "fence", "old")
    new = producer("same")
    new.begin_transaction()
    send(new, "fence", "new")
    try:
        old.commit_transaction(PATIENCE)
        said = "committed"
    except KafkaException as error:
        said = f"{error.args[0].name()} {error.args[0].fatal()}"
    is_so("who was replaced cannot commit", "_FENCED True", said)
    new.commit_transaction(PATIENCE)
    is_so("and nothing of it counts", "new", read("fence", "read_committed", "new"))


def work(records, stops_before_the_end=False):
    """Reads on where its group's bookmark is, and writes one result for each record."""
    writer = producer("worker")
    reader = Consumer({"bootstrap.servers": BROKERS, "group.id": "workers", "enable.auto.commit": False,
                       "auto.offset.reset": "earliest"})
    reader.assign([TopicPartition("orders", 0)])
    for _ in range(records):
        message = reader.poll(PATIENCE)
        writer.begin_transaction()
        send(writer, "results", message.value().decode() + "!")
        writer.send_offsets_to_transaction(reader.position(reader.assignment()), reader.consumer_group_metadata(),
                                           PATIENCE)
        if not stops_before_the_end:
            writer.commit_transaction(PATIENCE)
    reader.close()


def worked():
    send(Producer({"bootstrap.servers": BROKERS}), "orders", "1", "2", "3", "4")
    work(2)
    work(1, stops_before_the_end=True)
    work(2)
    is_so("each order has one result that counts", "1! 2! 3! 4!", read("results", "read_committed", "4!"))
    is_so("though one was written twice", "1! 2! 3! 3! 4!", read("results", "read_uncommitted"))


def await_all_in_sync():
    """As each broker says. A partition whose last copy in sync dies has no leader until that one is back."""
    end = time.monotonic() + PATIENCE
    for broker in BROKERS.split(","):
        while True:
            topics = Producer({"bootstrap.servers": broker}).list_topics(timeout=PATIENCE).topics.values()
            behind = [(t.topic, p.id) for t in topics for p in t.partitions.values() if len(p.isrs) < len(p.replicas)]
            if topics and not behind:
                break
            if time.monotonic() > end:
                sys.exit(f"{broker} says that some are not in sync: {behind}")
            time.sleep(0.05)  # polls


def killed():
    """Each broker once, between sending and the decision: so its coordinator, too, and who leads what it wrote to."""
    writer = producer("goes-on")
    for node in "123":
        await_all_in_sync()
        writer.begin_transaction()
        send(writer, "kills", "a" + node)
        subprocess.run([ORRERY, "kill", "n" + node], check=True, stdout=subprocess.DEVNULL)
        writer.abort_transaction(PATIENCE)
        writer.begin_transaction()
        send(writer, "kills", "c" + node)
        subprocess.run([ORRERY, "restart", "n" + node], check=True, stdout=subprocess.DEVNULL)
        writer.commit_transaction(PATIENCE)
    await_all_in_sync()
    is_so("transactions end though brokers die", "c1 c2 c3", read("kills", "read_committed", "c3"))


aborted()
undecided()
fenced()
worked()
killed()
