"""The sentences of the status line. sim/test_truth also probes its claims with new requests."""

from grammar import Rules
from world import CLIENTS

rules = Rules()
SUBJECT = "{text}"


def links_in_use(world):
    return [world.link(a, b) for a in world.running for b in world.running]


@rules.present("{text} (can|cannot) (succeed|commit), because {clause}", "{text} must wait until {clause}",
               "(The latest|Earlier) {text} succeeded", "Some recent {text} have (failed|[failed or ]taken more than 5 s)",
               "{text} have not been tested [often enough ]since the last change")
def claim(s, subject, _reason=None):
    assert s.place == "status"


@rules.past("(This fault was repaired|Another fault followed this one) after {duration}")
def fault_ended(s, after):
    assert any(after == w.ns - s.root.ns for w in s.run.worlds(s.root, s.now))


@rules.past("This fault is still in effect", "the system recovered later", "An earlier fault was already blocking some work", "some work is still blocked",
            "No [other ]node has reacted to this (fault|repair)( yet|, because {clause})",
            "Since this (fault|repair|change), {word} client request[s] (has|have) succeeded and {word} (has|have) failed",
            "{word} has been changed", "a setting has been changed", "the timeouts differ from the defaults")
def pending(s, *_):
    pass


rules.timeless("A failed request may have been sent before the repair", "Late or lost messages can still cause timeouts", "the next ones may fail",
               "delayed messages may still be on their way", "a slow sync may still be in progress")


@rules.present("{nodes} (is|are) not running")
def not_running(s, nodes):
    assert not nodes & s.world.running


@rules.present("{nodes} (is|are) {running|down|paused}")
def process_state(s, nodes, state):
    assert nodes <= getattr(s.world, state)


@rules.present("Every node is running")
def all_running(s):
    assert s.world.running == s.world.nodes


@rules.present("no {node|server} is running")
def none_running(s, kind):
    assert not s.world.running & (s.world.nodes if kind == "node" else s.world.members(s.world.protocols[1]))


@rules.present("the link between {node} and its clients is faulty")
def client_link_faulty(s, node):
    assert s.world.link(node, CLIENTS)


@rules.present("(some messages are|the network is) {being held back|delayed|losing packets}")
def network_degraded(s, how):
    faults = {"being held back": {"hold"}, "delayed": {"delay_ns", "jitter_ns", "bandwidth"}, "losing packets": {"loss"}}[how]
    assert any(faults & link.keys() for link in links_in_use(s.world))


@rules.present("the disk[s] of {nodes} (is|are) {slow|faulty}")
def disks_degraded(s, nodes, how):
    assert all(s.world.disks[node].get("slow_ns") if how == "slow" else s.world.disks[node] for node in nodes)
