"""The sentences about Raft's `do` commands: campaigns, leadership transfers, membership changes and snapshots."""

from grammar import Rules
from rules.common_requests import command_rejected, receipts_of
from rules.raft_model import cited, configuration, just_before, last_victory, leaders
from run import MS

CONNECTION_TIMEOUT = 3000 * MS
rules = Rules()
rules.timeless("A learner receives the log but does not vote", "Send the command again to finish the change")


def receipts(s):
    return s.run.derived(receipts_of)[s.root.ordinal]


def caused(s, kind, **fields):
    """Returns the events in which a node handled this command, whether or not another node had forwarded it."""
    def origin(e):
        e = s.run.input_of(e)
        return origin(s.run.event(e.raw.cause)) if e.name == "leader_order" else e.ordinal
    return [e for e in s.since(kind, **fields) if origin(e) in {receipt.ordinal for receipt in receipts(s)}]


def requested(s):
    assert s.root.command.do.verb == "members"
    voters, _, learners = " ".join(s.root.command.do.words).partition("learners")
    return s.parse_nodes(voters), s.parse_nodes(learners)


def is_requested(s, config):
    return (set(config.voters), set(config.learners)) == requested(s)


def campaign(s, node):
    if s.root.command.do.verb == "campaign":
        return caused(s, "raft.Candidacy", on=node)[0]
    return s.run.events("raft.Candidacy", caused(s, "raft.Transfer", to=node)[0], s.now, on=node, transfer=True)[0]


@rules.past("{nodes} campaigned without waiting for a timeout", "{nodes} started an election")
def campaigned(s, nodes):
    assert all(campaign(s, node) for node in nodes)


@rules.past("{node} did not win the election")
def lost(s, node):
    first = campaign(s, node)
    later = (e for e in s.run.events("raft.Candidacy", first, on=node)[1:] if s.run.input_of(e).name != "vote")
    assert not s.run.events("raft.Elected", first, next(later, None), on=node)


@rules.past("{node} ({timed out|started another election}|heard from the leader, {node},) before it had collected a majority")
def gave_up(s, node, how, leader):
    lost(s, node)
    e = cited(s, {"timed out": "ElectionTimeout", "started another election": "Candidacy", None: "Timer"}[how], node)
    assert how or s.run.input_of(e).from_ == leader


@rules.past("{node} forwarded the command to {node}, its last known leader")
def forwarded(s, node, leader):
    receipt = next(e for e in receipts(s) if e.on == node)
    send = s.run.event(receipt.ordinal + 1)
    assert (send.name, send.to) == ("leader_order", [leader])
    return send


@rules.present("{node} has not received the command that {node} forwarded")
def not_received(s, leader, node):
    send = forwarded(s, node, leader)
    assert s.incident.state != "ENDED" or s.now.ns - s.root.ns >= CONNECTION_TIMEOUT or len(s.since("operator")) > 1 or s.world.ns >= s.root.ns
    assert not any(e.raw.cause == send.ordinal for e in s.since("receive", name="leader_order"))


@rules.past('{nodes} rejected "{text}"', "{nodes} rejected the command: {text}")
def rejected(s, nodes, text):
    """The leader may reject a forwarded command, and it may give up on a membership change later."""
    if not s.root.command or not s.root.command.do or s.root.command.do.verb == "ask":
        return command_rejected(s, nodes, text)
    late = [e for e in s.since("raft.OrderRefused") if "member" in e.why and s.root.command.do.verb == "members"]
    assert nodes <= {e.on for e in caused(s, "raft.OrderRefused") + late}


@rules.past("{node} began to transfer the leadership to {node}")
def transfer_began(s, leader, target):
    return caused(s, "raft.Transfer", on=leader, to=target, begun=True)[-1]


@rules.present("{node} has not taken over from {node} yet")
def transfer_pending(s, target, leader):
    assert len(s.run.events("raft.Transfer", transfer_began(s, leader, target), s.now, on=leader)) == 1 and leader in leaders(s.run, s.now)


@rules.past("{node} gave up on the transfer, because {node} {was down|did not take over in time}")
def transfer_expired(s, leader, target, why):
    assert transfer_began(s, leader, target) and not cited(s, "Transfer", leader).begun
    assert (why == "was down") == (target in s.run.world(s.event).down)


@rules.past("{node} gave up on the transfer, because {it had to step down first|a newer transfer replaced it}")
def transfer_interrupted(s, leader, why):
    assert caused(s, "raft.Transfer", on=leader) and cited(s, "Transfer" if "newer" in why else "SteppedDown", leader)


@rules.past("The leadership transfer failed after {duration}")
def transfer_failed(s, took):
    begun = caused(s, "raft.Transfer", begun=True)[0]
    assert any(took == e.ns - s.root.ns for kind in ("raft.Transfer", "raft.SteppedDown") for e in s.since(kind, on=begun.on))


def completions(s):
    return [e for e in s.since("raft.Membership", committed=True) if is_requested(s, e.members) and not e.members.outgoing and e.on in leaders(s.run, e)]


@rules.present("The membership change is not complete yet")
def change_pending(s):
    assert not completions(s)


@rules.past("The Raft group already had those members")
def change_needless(s):
    assert any(is_requested(s, configuration(s.run, at)) for at in (s.root, s.now))


@rules.past("Another membership command followed this one")
def change_superseded(s):
    assert len([e for e in s.so_far("operator") if e.command and e.command.do and e.command.do.verb == "members"]) > 1


@rules.past("{node} added {nodes} as (a learner|learners)")
def learners_added(s, leader, nodes):
    e = cited(s, "Membership", leader)
    assert nodes == set(e.members.learners).difference(*configuration(s.run, just_before(e), leader).values())
    assert nodes <= set().union(*requested(s))


@rules.past("{node} entered joint consensus, which needs a majority of both the old and the new voters")
def joint(s, leader):
    assert cited(s, "Membership", leader).members.outgoing and is_requested(s, s.event.members)


@rules.past("{node} committed the new configuration, in which {nodes} (is the only voter|are the voters)")
def change_committed(s, leader, voters):
    assert cited(s, "Membership", leader) in completions(s) and voters == requested(s)[0]


@rules.past("The membership change took {duration}")
def change_done(s, took):
    assert took == completions(s)[0].ns - s.root.ns


@rules.past("{node} won an election before the requested configuration was in its log", "An election interrupted the membership change")
def change_interrupted(s, winner=None):
    victories = [cited(s, "Elected", winner)] if winner else s.since("raft.Elected")
    assert any(not is_requested(s, configuration(s.run, e, e.on)) for e in victories)


@rules.past("{node} saved a snapshot that covers its log up to entry {count}", "{node} took a snapshot")
def snapshot_taken(s, node, index=None):
    receipt = next(e for e in receipts(s) if e.on == node)
    e = s.run.events("raft.Compacted", receipt, s.now, on=node, from_=0)[0]
    assert index in (None, e.index) and e.index == s.run.events("raft.Applied", None, receipt, on=node)[-1].index


@rules.past("{node} did not know that a new leader had replaced it")
def deposed(s, node):
    moments = [s.run.input_of(e) for e in s.since("history.Invoke", on=node)] if s.step else [*receipts(s), *s.since("receive", name="leader_order")]
    assert any(node in leaders(s.run, at) and last_victory(s.run, at).on != node for at in moments)


@rules.duty
def commands_and_requests_end(run, _statements):
    """Only a fault can keep them waiting for longer than their timeouts."""
    end, world = run.looks[-1], run.world(run.looks[-1])
    timeout = max(max(c["request_timeout_ms"], 2 * c["election_ms_max"]) for w in run.worlds(run.event(1), end) for c in w.settings.values()) * MS
    for x in end.incidents.values():
        if x.kind not in ("REQUEST", "PROTOCOL") or x.state != "UNFOLDING" or world.paused:
            continue
        line, deadline = run.event(x.event).line, max(x.at_ns, world.ns) + timeout + 500 * MS
        if x.kind == "PROTOCOL" or "members" in line or " ask " in line:  # These wait for as long as no leader commits.
            commits = [e for e in run.events("raft.Committed") if e.ns > deadline + ("members" in line) * 3 * timeout and e.on in x.nodes]
            assert len(commits) < 20, x.headline
        else:
            assert end.ns < max(deadline, x.steps[-1].at_ns + timeout + CONNECTION_TIMEOUT * ("forwarded" in x.headline)), x.headline


@rules.duty
def new_voters_stay_visible(run, statements):
    for s in statements:
        if "committed the new configuration" in s.text and (x := run.looks[-1].incidents.get(s.incident.id)):
            assert any(step.sentence == s.paragraph for step in x.steps), x.headline
