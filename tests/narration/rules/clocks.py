"""The sentences about offsets, leases, fencing and commit wait."""

from cases import Scenario
from grammar import Rules
from rules import common
from rules.services import is_calm, receipts, unfolding_requests
from statement import nodes_of

scenario = Scenario(
    requests=("do {n2|n3} write", "do {n2|n3} write", "do {n2|n3} {acquire|sync|commit|estimate}"),
    commands=("do {n2|n3} {write|sync} {after|align} {30|900}", "do {n2|n3} {sync #|adjust -700|commit wait 50}", "do {#|*} {acquire|sync n99}",
              ("clock {n1|n2} --drift {100000|-100000}", "clock * --drift 0")),
    settings=("every_ms={0|300}", "lease_ms={150|3000|9000}", "fencing=false", "work_ms=1500", "max_drift_ppm=200"),
    sizes=(0, 0, 0, 0, 1, 2, 3, 5, 8),
    scripts=(
        "clocks 1 0 slow every_ms=0; 1000; do n2 write; 250; pause n2; do n3 write; 3000; resume n2; 1000; restart n4; 1000",
        "clocks 1 0 slow every_ms=0 fencing=false; 1000; do n2 write; 250; pause n2; do n3 write; 3000; resume n2; 1000",
        "clocks 1 0 slow every_ms=0; 1000; do n2 acquire; 500; restart n1; do n3 acquire; 3000; kill n1; do n2 sync; 6000",
        "clocks 1 0 slow every_ms=0 lease_ms=150; 1000; do n2 acquire; 6000; set n1 lease_ms=9000; do n2 acquire; 500; do n3 acquire; 6000",
        "clocks 1 0 slow every_ms=0 lease_ms=3000; 1000; clock n1 --drift 100000; clock n3 --drift -100000; do n3 acquire; 500; do n2 acquire; 5000",
        "clocks 1 0 slow every_ms=0 lease_ms=9000; 1000; do n2 acquire; 500; power n1; 100; restart n1; 300; do n3 write; 6000",
    ),
)
rules = Rules(common.rules)


def cited(s, name, node, **fields):
    """Checks that the step's own event has this type and these values. A headline repeats one of the steps."""
    events = [s.event] if s.step else [s.run.event(step.event) for step in s.incident.steps]
    return [match for e in events for match in s.run.events(f"clocks.{name}", e, e, on=node, **fields)][0]


def describes(template, name, *fields, **fixed):
    """Declares a sentence whose placeholders are the event's node and then these fields."""
    @rules.past(template)
    def restates(s, node, *values):
        cited(s, name, node, **dict(zip(fields, values)), **fixed)


describes("{node} will grant no lease for {count} ms, because an earlier one may still be valid", "Joined", "wait_ms")
describes("{node} recovered token {count} from its log", "Joined", "token")
describes("{node} estimated the offset of {node} as {count} ms, with a round-trip delay of {count} ms", "Measured", "peer", "offset_ms", "delay_ms")
describes("{node} placed the server's time in a range of {count} ms", "Estimated", "width_ms")
describes("{node} set the total correction of its wall clock to {count} ms", "Adjusted", "correction_ms")
describes("{node} renewed the lease of {node} with token {count}", "Granted", "client", "token", renewal=True)
describes("{node} granted the lease to {node} with token {count}", "Granted", "client", "token", renewal=False)
describes("{node} denied the lease to {node}, because it was reserved for {node}", "Denied", "client", "holder")
describes("{node} denied the lease to {node}, because it was waiting after a restart", "Denied", "client", holder=0)
describes("{node} ended the lease of {node}", "Freed", "holder")
describes("{node} acquired the lease with token {count} and {count} ms left", "Acquired", "token", "remaining_ms")
describes("{node} received token {count} after its own timer had ended", "GrantExpired", "token")
describes("{node} checked its lease and had {count} ms left", "Checked", "remaining_ms")
describes("{node} accepted a write from {node} with token {count}", "Stored", "client", "token", stale=False)
describes("{node} accepted a write from {node} with token {count}, although it had seen token {count}", "Stored", "client", "token", "highest")
describes("{node} rejected a write from {node} with token {count}, because it had seen token {count}", "Rejected", "client", "token", "highest")
describes("{node} learned that {count} storage node[s] had rejected its write", "Written", "rejected")
describes("{node} learned that every storage node had accepted its write", "Written", rejected=0)
describes("{node} chose the commit timestamp {count}", "Stamped", "timestamp_ms")
describes("{node} acknowledged the commit with timestamp {count} after waiting {count} ms", "Acknowledged", "timestamp_ms", "waited_ms")
describes("{node} gave up, because {node} had denied it the lease", "GaveUp", "peer", obstacle="LEASE_TAKEN")
describes("{node} gave up, because the grant from {node} had arrived too late", "GaveUp", "peer", obstacle="LATE_GRANT")
describes("{node} gave up, because its request to {node} had gone unanswered", "GaveUp", "peer", obstacle="NO_ANSWER")


@rules.past("A write with an outdated token overwrote a newer value")
def overwritten(s):
    assert s.since("clocks.Stored", stale=True)


@rules.duty
def harm_is_not_tolerated(run, _statements):
    """A pause between a client's check and its late write must not be called tolerated."""
    for stored in run.events("clocks.Stored", None, run.looks[-1], stale=True):
        checked = run.events("clocks.Checked", None, stored, on=stored.client, write_id=stored.write_id)[-1]
        for x in run.looks[-1].incidents.values():
            assert not (x.label == "Pause" and stored.client in x.nodes and checked.ordinal < x.event < stored.ordinal and x.state == "TOLERATED")


@rules.past("{node} started the operation {word}")
def started(s, node, operation):
    assert cited(s, "Started", node, operation=operation.upper()) and receipts(s)[0].verb.lower() == operation


@rules.past("A later operation replaced this one")
def replaced(s):
    assert len(s.since("clocks.Started", on=receipts(s)[0].on)) > 1


def having(s, role):
    return nodes_of(s.so_far("clocks.Joined", role=role))


def served(s):
    return {client for client in having(s, "CLIENT") if 1 in s.world.reachable(client)}


@rules.present("Lease requests[ from {nodes}] {can|cannot} be answered, because {clause}")
def lease_claim(s, nodes, verb, _reason):
    clients = having(s, "CLIENT") & s.world.running
    assert (nodes or clients) == (served(s) if verb == "can" else clients - served(s))


@rules.present("the server is running and connected")
def server_connected(s):
    assert served(s)


@rules.present("the server cannot be reached")
def server_unreachable(s):
    assert having(s, "CLIENT") & s.world.running - served(s)


@rules.present("Writes[ from {nodes}] cannot be completed, because a write needs every storage node")
def write_claim(s, nodes):
    hindered = {client for client in served(s) if having(s, "STORAGE") - s.world.reachable(client)}
    assert hindered == (nodes or having(s, "CLIENT") & s.world.running)


@rules.present("No client is running")
def no_client(s):
    assert not having(s, "CLIENT") & s.world.running


@rules.past("An added node has no role, so it takes no part")
def no_role(s):
    assert not set(s.incident.nodes) & (having(s, "SERVER") | having(s, "CLIENT") | having(s, "STORAGE"))


@rules.duty
def operations_end(run, _statements):
    end = run.looks[-1]
    for x in unfolding_requests(run):
        assert not (is_calm(run, run.event(x.event)) and end.ns - run.event(x.event).ns > 6e10), x.headline
