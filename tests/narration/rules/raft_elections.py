"""The sentences about Raft's timeouts, votes and leaders."""

import re

from grammar import Duration, Rules
from rules.common_diagrams import bands_of
from rules.raft_model import (VOTES, check_cause, cited, configuration, decode, group, is_majority, just_before, last_victory, leaders,
                              reaches_majority, recent, term_of)
from run import MS
from statement import nodes_of

rules = Rules()


def timeouts(s, node):
    return s.run.events("raft.ElectionTimeout", s.event, s.now, on=node)


def candidacies(s):
    return s.run.events("raft.Candidacy", s.event, s.now, on=s.event.on)


@rules.past("{node}'s election timeout ran out[ {first}]")
def timed_out(s, node, first=None):
    e = cited(s, "ElectionTimeout", node) if s.step else s.root
    assert e.on == node and e.timeout_ns and (not first or s.since("raft.ElectionTimeout")[0].ordinal == e.ordinal)
    check_cause(s)
    return e


@rules.past("{node} got no heartbeat from {node} for {duration}, so its election timeout ran out[ {first}]")
def missed_heartbeats(s, node, leader, silence, first):
    e = timed_out(s, node, first)
    assert e.leader == leader and silence == e.waited_ns >= s.run.world(e).settings[node]["election_ms_min"] * MS
    assert not any(m.name == "append_entries" and m.from_ == leader for m in recent(s.run, e, e.waited_ns))
    for verb in {"kill", "power", "stop", "pause"} & set(s.root.command):
        assert {node, leader} & set(s.root.nodes) or not all(reaches_majority(s.run, n, at) for n in (node, leader) for at in (s.root, e)), verb


@rules.past("{node} lost its connection to {node}, so it cut its election timeout short")
def trusted_reset(s, node, leader):
    e = timed_out(s, node)
    assert e.leader == leader and s.so_far("link", on=node, peer=leader, up=False, ns=e.ns - e.waited_ns)


@rules.past("{node} knew of no leader when its election timeout ran out")
def knew_no_leader(s, node):
    assert not timed_out(s, node).leader


@rules.past("{node} found that its election timeout had run out during the pause")
def timed_out_in_pause(s, node):
    e = timed_out(s, node)
    assert node in [w for w in s.run.worlds(s.run.event(1), e) if w.ns <= e.ns - e.waited_ns + e.timeout_ns][-1].paused


@rules.past("It became a pre-candidate and started a pre-vote, which tests whether it could win an election")
def pre_vote(s):
    assert candidacies(s)[0].pre and s.paragraph.count(s.text) == 1


@rules.past("It asked for votes in term {count}")
def asked_for_votes(s, term):
    after_pre_vote = candidacies(s)[0].pre
    e = candidacies(s)[bool(after_pre_vote)]
    assert not e.pre and e.term == term and (not after_pre_vote or s.run.input_of(e).name == "vote")
    assert s.since("raft.Ballot", on=e.on, candidate=e.on, term=term)  # The requests leave with this event, after the sync.


@rules.past("No candidate collected a majority in time")
def no_winner(s):
    term = candidacies(s)[0].term - 1
    assert s.so_far("raft.Candidacy", term=term) and not s.run.events("raft.Elected", None, s.event, term=term)


@rules.past("[Then ]{node} started an election for term {count}")
def started_election(s, node, term):
    assert (s.event.on, candidacies(s)[0].term) == (node, term)


@rules.past("Its term rose to {count}")
def term_rose(s, term):
    assert any(e.term == term and not e.pre for e in candidacies(s))


@rules.past("{nodes} timed out and campaigned, but could not reach a majority")
def minority(s, nodes):
    assert all(any(not reaches_majority(s.run, node, e) for e in timeouts(s, node)) for node in nodes)
    check_cause(s)


@rules.past("{nodes} timed out and campaigned, because the leader sends heartbeats only to the members of its group")
def outsider(s, nodes):
    assert all(any(node not in group(s.run, e) and leaders(s.run, e) for e in timeouts(s, node)) for node in nodes)


@rules.past("[Later, ]{nodes} campaigned, could not collect a majority, and {tried again|kept trying}")
def retried(s, nodes, how):
    def follows_defeat(e):
        earlier = s.run.events("raft.Candidacy", s.root, e, on=e.on)
        return earlier and not s.run.events("raft.Elected", earlier[-1], e, on=e.on)
    retries = list(filter(follows_defeat, timeouts(s, nodes)))
    assert nodes_of(retries) == nodes and (how == "tried again" or len(retries) > len(nodes))
    check_cause(s)


def refusals(s, voters, candidate, refusal):
    found = s.run.events("raft.Ballot", s.event, s.now, on=voters, candidate=candidate, refusal=refusal)
    assert nodes_of(found) == voters
    return found


@rules.past("{nodes} refused to vote for {node}, because {node}'s log was out of date")
def log_behind(s, voters, candidate, owner):
    assert refusals(s, voters, candidate, "LOG_BEHIND") and owner == candidate


@rules.past("{nodes} refused to vote for {node}, because (it|they) believed that there was still a leader")
def leader_known(s, voters, candidate):
    refusals(s, voters, candidate, "LEADER_KNOWN")


@rules.past("{nodes} refused to vote for {node}, because (it|they) had already voted for {itself|themselves|another candidate} in that term")
def already_voted(s, voters, candidate, choice):
    term = refusals(s, voters, candidate, "VOTED")[0].term
    assert choice == "another candidate" or voters <= nodes_of(s.so_far("raft.Candidacy", term=term, pre=False))


@rules.past("A split vote is likely, because the timeouts differ by less than the network delay")
def split_vote_likely(s):
    voter = s.event.on
    assert any((w.settings[voter]["election_ms_max"] - w.settings[voter]["election_ms_min"]) * MS
               < w.link(s.event.candidate, voter).get("delay_ns", 0) for w in s.run.worlds(s.event, s.now))


@rules.past("{nodes} also campaigned in term {count}, but {node} collected the votes first")
def rivals(s, nodes, term, winner):
    assert nodes <= nodes_of(s.since("raft.Candidacy", term=term, pre=False)) - {winner} and s.since("raft.Elected", on=winner, term=term)


@rules.past("{nodes} voted for {node}[ in term {count}]")
def voted(s, voters, winner, term):
    e = cited(s, "Elected", winner)
    assert voters == set(e.granted) - {winner} and term in (None, e.term)
    assert all(any(decode(a.body) == {1: e.term, 2: winner} for a in s.so_far("append", log=VOTES, on=voter)) for voter in voters)


@rules.past("{nodes} voted for {node}, whose campaign for term {count} had begun earlier")
def voted_in_earlier_campaign(s, voters, winner, term):
    voted(s, voters, winner, term)
    assert s.run.events("raft.Candidacy", None, s.root, on=winner, term=term)


@rules.past("[{Counting its own vote}, ]{node} had a majority and became the leader")
def won(s, own_vote, winner):
    e = cited(s, "Elected", winner)
    assert bool(own_vote) == (winner in e.granted) and is_majority(e.granted, configuration(s.run, e, winner))
    check_cause(s)


@rules.past("In a later election, {node} won term {count}", "Meanwhile, {node} won the election for term {count} with the votes of {nodes}")
def won_term(s, winner, term, voters=None):
    e = cited(s, "Elected", winner)
    assert e.term == term and (voters == set(e.granted) if voters else s.since("raft.Elected")[0].ordinal < e.ordinal)


@rules.past("{node} {won the first election in|was reelected after|became the leader after} {duration}[, but {later stepped down}]")
def won_after(s, winner, how, took, stepped_down):
    e = next(e for e in s.since("raft.Elected", on=winner) if took == e.ns - s.root.ns)
    previous = last_victory(s.run, just_before(e))
    assert "became" in how or (not previous if "first" in how else previous.on == winner)
    assert not stepped_down or s.since("raft.SteppedDown", on=winner)


@rules.past("A leader was elected {count}[ times], and {node} won the latest election")
def won_repeatedly(s, count, winner):
    first = next(step for step in s.incident.steps if "became the leader" in step.sentence)
    assert s.run.events("raft.Elected", s.run.event(first.event), s.now)[count - 1].on == winner


@rules.past("{nodes} heard from the new leader and followed it")
def followed(s, nodes):
    victory = last_victory(s.run, s.event)
    assert (s.event.from_, s.event.message.term) == (victory.on, victory.term) and victory.ordinal > s.root.ordinal
    assert nodes <= group(s.run, victory) | group(s.run, just_before(victory))
    for node in nodes:  # A node draws a new timeout when it accepts a leader.
        inputs = map(s.run.input_of, s.run.events("raft.Timer", victory, s.now, on=node))
        assert any(e.from_ == victory.on and e.name in ("append_entries", "install_snapshot") for e in inputs)


@rules.past("{node} campaigned, but then heard from the leader, {node}")
def gave_way(s, node, leader):
    assert any(s.run.input_of(e).from_ == leader for e in s.run.events("raft.Timer", s.since("raft.Candidacy", on=node)[0], s.now, on=node))


@rules.past("{node} {text}, so it stepped down as the leader", "Meanwhile, {node} stepped down as the leader, because it {text}")
def stepped_down(s, node, reason):
    e = cited(s, "SteppedDown", node)
    if higher := re.fullmatch(r"learned of a higher term, (\d+), from n(\d+)", reason):
        assert (e.why, s.run.input_of(e).message.term, e.from_) == ("HIGHER_TERM", int(higher[1]), int(higher[2]))
    else:
        assert reason == {"NO_QUORUM": "had not heard from a majority for a whole election timeout", "NOT_A_MEMBER": "was no longer a voter"}[e.why]
    if not s.text.startswith("Meanwhile"):
        check_cause(s)


@rules.past("{node} had raised its term by campaigning")
def raised_term(s, node):
    assert node == s.event.from_ and s.event.term < s.run.events("raft.Candidacy", None, s.event, on=node, pre=False)[-1].term <= term_of(s.run, node, s.event)


@rules.duty
def the_last_new_leader_is_reported(run, statements):
    victories = run.events("raft.Elected")
    if len(victories) > 1:
        e = last_victory(run, run.looks[-1])
        command = run.events("operator", None, e)[-1]
        if command.automatic and not command.in_attempt and not command.command.do:
            return  # A sandbox hides its preparations for the next attempt.
        assert any((s.step and s.step.event == e.ordinal) or f"n{e.on} won the latest" in s.text for s in statements), e.ordinal


@rules.duty
def campaigns_of_added_nodes_stay_explained(run, statements):
    for s in statements:
        if "only to the members of its group" in s.text and (final := run.looks[-1].incidents.get(s.incident.id)):
            assert any(step.event == s.step.event for step in final.steps)


@rules.duty
def bands_show_leaders_and_timeouts(run, _statements):
    for x, band, until_ns in bands_of(run, "LEADING", "WAITING"):
        if band.style == "LEADING":
            victory, = run.events("raft.Elected", on=band.node, term=int(band.label.removeprefix("leader of term ")))
            ends = run.events("raft.SteppedDown", victory, on=band.node) + run.events("exit", victory, node=band.node)
            assert victory.ns == band.from_ns and all(until_ns <= e.ns for e in ends), (x.event, band)
        elif band.label.startswith("timeout "):
            timers = [e for e in run.events("raft.Timer", on=band.node) if e.ns < until_ns]
            assert Duration(band.label.removeprefix("timeout ")) == timers[-1].timeout_ns, (x.event, band)
