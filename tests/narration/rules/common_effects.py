"""The sentences about connections, messages and disks."""

from grammar import Rules
from statement import nodes_of

rules = Rules()
PEERS = "[one or both of |some of ]{nodes}"


def check_pairs(pairs, nodes, peers=None):
    """Each of the nodes must be paired with one of the peers, and the reverse."""
    pairs = [(node, peer) for node, peer in pairs if node in nodes and (peers is None or peer in peers)]
    assert nodes == {node for node, _ in pairs}
    assert peers is None or peers == {peer for _, peer in pairs}


def link_changes(s, **fields):
    return [(e.on, e.peer) for e in s.since("link", **fields)]


@rules.past(f"{{nodes}} (was|were) connected to {PEERS}[ again]")
def reconnected(s, nodes, peers):
    check_pairs(link_changes(s, up=True), nodes, peers)
    assert not s.text.endswith("again") or all(s.run.events("spawn", None, s.root, node=peer) for peer in peers)


@rules.past("{nodes} got a connection error, because {nodes} (was|were) down", f"{{nodes}} saw (its|their) connection[s] to {PEERS} close")
def connection_closed(s, nodes, peers):
    check_pairs(link_changes(s, reason={"LINK_RESET", "LINK_CLOSED", "LINK_REMOVED", "error" in s.text and "LINK_REFUSED"}), nodes, peers)
    assert peers <= {e.node for e in s.run.events("exit")}


@rules.past(f"{{nodes}} closed (a connection|connections)[ to {PEERS}] after a timeout")
def connection_timed_out(s, nodes, peers):
    check_pairs(link_changes(s, reason="LINK_SILENT"), nodes, peers)


def sends_where(s, nodes, condition):
    return [(e.on, to) for e in s.since("send", on=nodes) for to in e.to if condition(s.run.world(e), e.on, to)]


@rules.past("[Some ]messages from {nodes} did not get through[ to {nodes}]")
def messages_blocked(s, nodes, peers):
    check_pairs(sends_where(s, nodes, lambda world, sender, to: world.blocked(sender, to)), nodes, peers)


@rules.past("{nodes} sent messages to {nodes}, which could not {receive|read} them")
def receiver_absent(s, nodes, peers, verb):
    check_pairs(sends_where(s, nodes, lambda world, _, to: to not in world.running and (to in world.paused) == (verb == "read")), nodes, peers)


@rules.past("The network began to lose messages from {nodes}")
def messages_lost(s, nodes):
    assert nodes <= {e.from_ for e in s.since("drop", reason="DROP_LOSS")}


@rules.past("{count} held message[s] from {nodes} to {nodes} (was|were) discarded")
def held_message_discarded(s, count, senders, receivers):
    drops = [e for e in s.since("drop", reason="DROP_LOSS") if e.from_ in senders and e.to in receivers]
    check_pairs([(e.from_, e.to) for e in drops], senders, receivers)
    assert count <= len(drops) and (count == len(drops) or any(e.command.link or e.command.hold for e in s.since("operator")[1:]))
    assert any(e.command.deliver and e.command.deliver.drop for e in s.run.events("operator", s.root, s.event))


@rules.past("At least one {text} message that {node} had sent during the fault arrived afterward"
            "[, because TCP keeps retransmitting until its connection times out]")
def queued_message(s, _name, node):
    late = [e for e in s.run.deliveries(s.root, s.now) if e.from_ == node and e.cause < s.root.ordinal]
    assert any(s.run.world(s.run.event(e.cause)).blocked(node, e.on) for e in late)


@rules.past("A message from {node} then took {duration} to reach {node}")
def latency(s, sender, took, receiver):
    send = s.run.event(s.event.raw.cause)
    assert (send.on, s.event.on) == (sender, receiver) and took == s.event.ns - send.ns and send.ordinal > s.root.ordinal


@rules.past("{nodes} heard from {nodes}[ again]")
def contact(s, nodes, peers):
    check_pairs([(e.on, e.from_) for e in s.run.deliveries(s.root, s.now)], nodes, peers)
    assert not s.text.endswith("again") or all(s.run.events("spawn", None, s.root, node=node) for node in nodes)


@rules.past("Messages {among|between|from} {nodes} got through[ again]")
def senders_heard(s, direction, senders):
    contact(s, senders if direction != "from" else set(s.step.nodes), senders)


@rules.past("A sync on {node} then took {duration}")
def slow_sync(s, node, took):
    assert s.event.on == node and took == s.event.sync_ns


@rules.past("{nodes} found a torn record and discarded the log from there on")
def torn(s, nodes):
    assert nodes <= nodes_of(s.since("torn"))


@rules.past("{nodes} lost {count} byte[s] that had not been synced to the disk")
def unsynced(s, nodes, count):
    losses = [s.since("exit", node=node)[0].lost_bytes for node in nodes]
    assert all(losses) and sum(losses) == count


@rules.past("{nodes} shut down[ again], because (it|they) could not write to the disk", "{nodes} shut down after a disk error", "{nodes} was restarted, but then shut down")
def disk_error(s, nodes):
    assert nodes <= {e.node for e in s.since("exit", signal=0) if e.code and s.run.world(e).disks.get(e.node)}


@rules.past("{nodes} shut down[ again], because (it|they) found a stored record with a wrong checksum")
def found_corruption(s, nodes):
    assert nodes <= {e.node for e in s.since("exit", signal=0) if s.run.world(e).disks[e.node].get("corrupt") and "damaged" in e.words[-1]}


@rules.past("{nodes} started and found no corrupt record, so the fault had no effect there")
def found_no_corruption(s, nodes):
    assert nodes <= set(s.root.command.disk.nodes) & nodes_of(s.since("recovered", last=True))


@rules.past("The attempt to restart failed")
def restart_failed(s):
    assert any(e.code and "damaged" in e.words[-1] or s.run.world(e).disks.get(e.node) for e in s.since("exit", node=set(s.incident.nodes), signal=0))


@rules.past('Its last message was "{text}"')
def last_message(s, text):
    assert s.root.words[-1].startswith(text)


@rules.past("{node} stopped unexpectedly", "The process of {node} ended with [exit ]{signal|code} {count}, without a command from Orrery")
def unexpected_exit(s, node, field="because", number=0):
    assert s.root.node == node and s.root[field] == number and not s.root.because
