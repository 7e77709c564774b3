"""The sentences that say whether Raft can commit writes, and why no node has reacted."""

import re

from grammar import Rules
from rules.common_requests import exchanges_of
from rules.raft_model import configuration, electable, group, just_before, last_victory, leader, leaders, reaches_majority, term_of

rules = Rules()
rules.timeless("A Raft group in Orrery has at most 16 voters", "TCP needs both directions of a link",
               "TCP retransmits the lost packets, which delays the messages",
               "If the votes take longer than its election timeout, a candidate starts over")


def action(s):
    """A request shows the status of the latest action before it."""
    return s.run.event(max(x.event for x in s.now.incidents.values() if x.kind in ("FAULT", "REPAIR", "CHANGE") and x.id <= s.incident.id))


def subject(s):
    through = re.match(r"Writes through (.*?) (cannot|must)", s.text)
    return set(map(int, re.findall(r"n(\d+)", through[1]))) if through else s.world.running


@rules.present("the leader, {node}, has links to (every|a majority \\({count} of the {count}) {node|voter|new voter}[s\\)]")
def leader_connected(s, node, reached, total, noun):
    voters = configuration(s.run, s.now).voters
    assert node == leader(s.run, s.now) and reaches_majority(s.run, node, s.now) and (noun != "node" or voters == s.world.nodes)
    assert (noun == "new voter") == bool(configuration(s.run, s.now).outgoing)
    assert (reached or len(voters), total or len(voters)) == (len(voters & s.world.reachable(node)), len(voters))


@rules.present("Writes have not been tested since the last change")
def untested(s):
    since = max(s.world.ns, action(s).ns, last_victory(s.run, s.now).ns)
    for x in s.run.derived(exchanges_of):
        if x.end and since < x.start.ns and x.end.ns < s.now.ns and "no leader" in x.reply:
            assert x.words[0] not in ("SET", "INCR", "DEL")


@rules.present("it will step down when {node} replies with a higher term")
def higher_term(s, node):
    assert term_of(s.run, node, s.now) > last_victory(s.run, s.now).term and node in group(s.run, s.now)


@rules.present("(it is|they are) cut off from the leader")
def cut_off(s):
    assert not subject(s) & s.world.reachable(leader(s.run, s.now))


@rules.present("a reachable node wins an election")
def may_take_over(s):
    cut_off(s)
    assert subject(s) <= electable(s.run, s.now)


@rules.present("(it is not a member|they are not members) of the Raft group")
def outsiders(s):
    assert not subject(s) & group(s.run, s.now)


@rules.present("{nodes} still act[s] as a leader")
def deposed(s, nodes):
    assert nodes <= leaders(s.run, s.now).keys() - {last_victory(s.run, s.now).on}


@rules.present("{node} still acts as the leader, but cannot reach a majority")
def stranded_leader(s, node):
    assert node == leader(s.run, s.now) and not reaches_majority(s.run, node, s.now)


@rules.present("{nodes} still (counts as a voter|count as voters) until a membership change removes (it|them)")
def removed_voters(s, nodes):
    assert nodes == configuration(s.run, s.now).voters - s.world.nodes


@rules.present('To change the membership, run "do {node} members {text}"')
def suggestion(s, node, voters):
    assert node == leader(s.run, s.now) and configuration(s.run, s.now).voters != s.parse_nodes(voters) <= s.world.nodes


@rules.present("a candidate collects a majority of the votes", "a node's election timeout runs out and that node wins an election")
def election_needed(s):
    victory, nodes = last_victory(s.run, s.now), electable(s.run, s.now)
    assert nodes and not (victory and victory.on in nodes & leaders(s.run, s.now).keys())


@rules.present("Of the voters, only {nodes} can reach a majority, and a winner also needs an up-to-date log")
def few_electable(s, nodes):
    assert nodes == electable(s.run, s.now)


@rules.present("they need {count} of the {count} voters, and the largest connected group has [only ]{count}")
def no_majority(s, needed, total, largest):
    voters = configuration(s.run, s.now).voters
    assert (needed, total) == (len(voters) // 2 + 1, len(voters)) and not electable(s.run, s.now)
    assert needed > largest == max(len(s.world.reachable(node) & voters) for node in voters)


@rules.present("joint consensus needs a majority of both the old and the new voters")
def no_joint_majority(s):
    assert any(configuration(s.run, s.now, node).outgoing for node in s.world.protocols) and not electable(s.run, s.now)


@rules.past("{clause}, which left no majority")
def majority_lost(s, _clause):
    worlds = s.run.worlds(just_before(s.root), s.now)
    assert any(electable(s.run, before) and not electable(s.run, after) for before, after in zip([just_before(s.root), *worlds[1:]], worlds[1:]))


@rules.past("there was still no majority")
def majority_still_lost(s):
    assert not electable(s.run, just_before(s.root)) and not electable(s.run, s.root)


@rules.past("{node} remained the leader")
def remained_leader(s, node):
    following = [x.event for x in s.now.incidents.values() if x.id > s.incident.id and x.kind in ("FAULT", "REPAIR", "CHANGE")]
    assert node == leader(s.run, s.root) == leader(s.run, just_before(s.run.event(following[0])) if following else s.now)


@rules.past("(it|{nodes}) could not reach the leader")
def still_apart(s, nodes):
    nodes = nodes or set(s.root.nodes)
    moments = [*s.run.worlds(s.root, s.now), *s.since("raft.Elected")]
    assert any(nodes <= s.run.world(at).running - s.run.world(at).reachable(node) for at in moments for node in leaders(s.run, at))


@rules.present("No election is needed", "the leader does not need replies from {nodes}")
def leader_unaffected(s, nodes=None):
    assert reaches_majority(s.run, leader(s.run, s.now), s.now) and not (nodes and nodes & s.world.running)


@rules.present("followers contact each other only during an election")
def followers_are_silent(s):
    at, node = action(s), leader(s.run, s.now)
    old, new = s.run.world(just_before(at)), s.run.world(at)
    assert all(old.blocked(a, b) == new.blocked(a, b) for peer in s.world.running for a, b in ((node, peer), (peer, node)))


@rules.present("{nodes} (has|have) not timed out[ yet]")
def no_timeouts(s, nodes):
    assert not s.run.events("raft.ElectionTimeout", action(s), s.now, on=nodes) and leader(s.run, s.now) not in nodes


@rules.present("Raft relies on timeouts to detect failures")
def relies_on_timeouts(s):
    assert not s.run.events("raft.ElectionTimeout", action(s), s.now, on=electable(s.run, s.now))


@rules.present("No [other ]node has reacted to this (fault|repair)( yet|, because {clause})")
def no_reaction(s, _reason):
    """A node that could reach the leader until the action, and has timed out since, has reacted."""
    at = action(s)
    for e in s.run.events("raft.ElectionTimeout", at, s.now):
        lost = s.run.world(just_before(at)).reachable(e.on) - s.run.world(at).reachable(e.on)
        assert e.leader not in lost or any(step.event == e.ordinal for x in s.now.incidents.values() for step in x.steps)
