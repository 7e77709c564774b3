"""The sentences about SWIM's probes, suspicions and refutations."""

from dataclasses import replace

from cases import Scenario
from grammar import Rules
from rules import common, gossip_updates, suspicions
from rules.suspicions import (ALIVE, DEAD, SUSPECTED, belief, believers, believing, changes_link, check_pairs, group_at, offset, stops, targets,
                              verb_of)
from statement import nodes_of

SETTINGS = ("mode={pull|push-pull}", "exchange_ms={0|0|500}", "retransmits={1|2}", "membership={false|true}", "seeds={0|0|1}", "in_step=true",
            "indirect_probes={0|1}", "ping_timeout_ms={60|150}", "suspicion=2 suspicion_max=2", "call_dead_ms=0", "health_max={0|1}")
scenario = Scenario(
    commands=(*["do # tell u?"] * 4, "do {#,# tell two words|# tell}", ("do $ leave", "do $ join"), "do # {join|leave now|name a|name|forget}",
              "do # forget # {2s|60s}", *["set {*|*|#} " + choice for choice in SETTINGS[1::2]], "break # --at gossip.{Heard|Unanswered}"),
    settings=SETTINGS,
    sizes=(0, 2, 3, 4, 4, 5, 5, 6, 7),
    labs=("gossip",),
    scripts=(
        "gossip 1 2 lab; 1000; disk all --slow 5s; restart all; 100; do n1 leave; 6000",
        "gossip 7 8 slow retransmits=1; 4000; do n1 tell a; 25000",
        "gossip 5 8 slow indirect_probes=0; 4000; link n1 n2 --loss 100%; 20000; pause n5; 15000; resume n5; 1000",
        "gossip 38 5 slow indirect_probes=1 exchange_ms=0 ping_timeout_ms=38; 4307; cut n3/others --one-way; 80; isolate n4; 6000; "
        "set n1 interval_ms=51; 400; heal; 2000",
        "gossip 2 6 slow; 4000; kill n1-n3; 200; add; 3000",
        "gossip 2 4 slow; 4000; set all ping_timeout_ms=10; 2000; do n1 forget n4; 2000",
        "gossip 1 5 lab seeds=0; 4000; kill n5; 6000",
        "gossip 1 4 slow; 4000; cut n1,n2/others; do n1 tell x; 2000; restart n1,n2; 500; heal; 60000",
        "gossip 1 4 slow; 4000; do n3 leave; 2000; do n1 tell x; 60000",
        "gossip 1 4 slow call_dead_ms=0; 4000; isolate n1; 40000; heal; 60000",
        "gossip 79 4 fast; 4474; disk n1 --slow 2s; add; restart all; 3000",
        "gossip 95 0 slow seeds=0; 379; restart all; 150; restart n8; 1000",
        "gossip 1 4 slow; 4000; add; 3000; do n1,n2 tell x; 2000",
        "gossip 1 4 slow; 4000; disk n2 --slow 2s; restart n2; 500; do n2 tell x; do n1,n2 tell y; 4000",
        "gossip 1 4 slow; 4000; isolate n1; do n1 tell x; 500; kill n1; 500; restart n1; 3000; heal; 4000",
        "gossip 1 3 slow; 4000; set n3 membership=false; kill n2; 6000",
    ),
)
rules = Rules(common.rules, suspicions.rules, gossip_updates.rules)


def can_explain(s, node, member):
    """Returns whether the incident's action can have made the node's probe of the member fail."""
    if verb_of(s) in (None, "set"):
        return not verb_of(s) or node in targets(s)
    if verb_of(s) == "disk" and s.root.command.disk.slow_ns:  # After a restart, messages wait for the disk.
        return bool({node, member} & targets(s))
    return stops(s, member) or changes_link(s, node, member) or changes_link(s, member, node)


def accusations(s):
    return [e for e in s.since("gossip.Belief", why="UNANSWERED") if can_explain(s, e.on, e.about)]


def changes(s, rank, **fields):
    """Returns the new beliefs about the members that the incident has made unreachable or has put under suspicion."""
    accused = {e.about for e in accusations(s)}
    return [e for e in s.since("gossip.Belief", rank=rank, **fields) if e.about in accused or can_explain(s, e.on, e.about)]


def is_false(s, e):
    return suspicions.is_false(s.run, e, e.about)


def earlier(s, e):
    """Yields the node's events before `e`, latest first."""
    while e.raw.previous:
        yield (e := s.run.event(e.raw.previous))


@rules.past("{node} pinged {node} and got no reply in {duration}, so it asked {nodes} to try")
def indirect_probe(s, node, member, waited, helpers):
    number = s.event.message.number
    ping = next(e for e in earlier(s, s.event) if e.name in ("ping", "ack") and (e.name == "ping") == bool(e.to) and e.message.number == number)
    assert (ping.on, ping.to) == (node, [member]) and waited == s.event.ns - ping.ns > 0 and can_explain(s, node, member)
    following = filter(None, (s.run.event(s.event.ordinal + i) for i in range(20)))
    assert helpers == {e.to[0] for e in following if e.name == "ping_request" and e.on == node and e.to and e.message.number == number}


def shown_probe(s):
    return s.run.event(next(step.event for step in s.incident.steps if " pinged " in step.sentence))


@rules.past("({node} got a reply and passed it on|The reply arrived after all), so {node} did not suspect {node}")
def probe_succeeded(s, helper, node, member):
    ack, request = s.event, shown_probe(s)
    assert (ack.name, ack.on, ack.from_, ack.message.number) == ("ack", node, helper or member, request.message.number)
    assert (request.on, request.message.about) == (node, member) and belief(s.run, ack, node, member).to == ALIVE
    assert not [e for e in s.run.events("gossip.Unanswered", on=node, number=ack.message.number) if e.raw.boot == ack.raw.boot]


@rules.past("{An indirect probe|A late reply} showed that {node} was alive")
def shown_alive(s, how, member):
    ack = s.run.event(next(step.event for step in s.incident.steps if "did not suspect" in step.sentence))
    assert member == (ack.message.about if "indirect" in how else ack.from_)


@rules.past("{The indirect probes|A probe} got no reply in time, so {node} suspected {node}")
def probe_failed(s, probes, node, member):
    failure = s.run.events("gossip.Unanswered", None, s.event, on=node, about=member)[-1]
    assert (s.event.on, s.event.about, s.event.rank, s.event.ns) == (node, member, "SUSPECTED", failure.ns) and can_explain(s, node, member)
    pinged_in = [w for w in s.run.worlds(s.run.events("start")[0], failure) if w.ns <= failure.ns - failure.waited_ns][-1]
    assert verb_of(s) or not pinged_in.blocked(node, member)
    assert probes == "A probe" or (failure.helpers and shown_probe(s).message.number == failure.number)


@rules.past("{node} {wrongly |}suspected {node} (after {duration}|although it was running)")
def suspected_after(s, node, wrongly, member, took):
    e = next(e for e in accusations(s) if (e.on, e.about, e.rank) == (node, member, "SUSPECTED") and (took or 0) == e.ns - s.root.ns)
    assert is_false(s, e) or (took and not wrongly)


@rules.past("This was a false positive, because {node} had not crashed")
def false_positive(s, member):
    assert s.event.about == member and is_false(s, s.event)


@rules.past("{nodes} heard through gossip that {node} was suspected")
def suspicion_spread(s, nodes, member):
    assert nodes <= nodes_of(changes(s, "SUSPECTED", about=member, why="HEARSAY"))


@rules.past("{nodes} also probed {node} without a reply, and suspected it")
def own_suspicion(s, nodes, member):
    assert nodes <= nodes_of(changes(s, "SUSPECTED", about=member, why="UNANSWERED"))


@rules.past("{nodes} got no refutation from {node} (within {duration}|before the timeout), and therefore declared it dead")
def not_refuted(s, nodes, member, limit):
    assert nodes <= nodes_of(e for e in changes(s, "DEAD", about=member, why="EXPIRED") if limit is None or limit == e.limit_ns)


@rules.past("{nodes} {wrongly |}declared (each other|{one or both of |some of |}{nodes}) dead[ after {duration}]")
def declared_dead(s, nodes, wrongly, partial, members, took):
    deaths = [e for e in changes(s, "DEAD", why={"EXPIRED", "UNANSWERED"}) if took is None or took == e.ns - s.root.ns]
    check_pairs([(e.on, e.about) for e in deaths if is_false(s, e) or not wrongly], nodes, members or nodes, partial)


def hops_of(s, e):
    if e.why != "HEARSAY":
        return 0
    same = {key: e[key] for key in ("about", "rank", "generation", "incarnation")}
    return 1 + hops_of(s, s.run.events("gossip.Belief", None, s.run.event(s.run.input_of(e).raw.cause), on=e.from_, **same)[-1])


@rules.past("The report that {node} was dead reached {nodes} in [at most ]{count} hop[s]")
def death_spread(s, member, nodes, hops):
    reports = [(e.on, hops_of(s, e)) for e in changes(s, "DEAD", about=member, on=nodes, why="HEARSAY")]
    assert nodes == {node for node, count in reports if count <= hops} and hops in {count for _, count in reports}


@rules.past("({nodes}|The other nodes) considered {nodes} dead after {duration}")
def death_known(s, nodes, members, took):
    assert any(all(belief(s.run, e, node, member).to == DEAD for node in nodes or s.run.world(e).nodes - members for member in members)
               for e in s.since("move", of=members, to=DEAD) if took == e.ns - s.root.ns)


@rules.past("{nodes} already considered {node} dead")
def already_believed(s, nodes, member):
    assert nodes == believers(s, {member}, DEAD, at=s.root)


@rules.past("{nodes} announced that (it was|they were) alive")
def announced(s, nodes):
    boots = {(e.node, e.boot) for e in s.since("spawn", because=s.root.raw.seq)}
    assert nodes <= {e.on for e in s.since("gossip.Said", cause="STARTED") if (e.on, e.raw.boot) in boots}


@rules.past("{nodes} still considered {node} alive, and learned that it had restarted")
def quick_restart(s, nodes, member):
    generation = s.since("gossip.Said", on=member)[0].generation
    news = s.since("gossip.Belief", about=member, generation=generation, rank="ALIVE")
    assert member in targets(s) and nodes <= {e.on for e in news if belief(s.run, e, e.on, member).to == ALIVE}


@rules.past("{node} learned from {node} that it was {considered dead|suspected}, and refuted this"
            "[ by raising its incarnation number to {count}, which overrides older reports]")
def refuted(s, node, accuser, report, incarnation):
    e = s.event
    assert (e.on, e.told_by, e.cause, e.against.rank) == (node, accuser, "REFUTED", "DEAD" if "dead" in report else "SUSPECTED")
    assert incarnation in (None, e.incarnation) and can_revive(s, accuser, node)


@rules.past("{nodes} refuted reports that they were suspected or dead")
def others_refuted(s, nodes):
    assert nodes <= {e.on for e in s.since("gossip.Said", cause="REFUTED") if e.against.rank in ("SUSPECTED", "DEAD")}


def can_revive(s, node, member):
    """A repaired link can help any node, because gossip takes detours."""
    if s.incident.kind != "REPAIR" and verb_of(s) not in ("restart", "add"):
        return can_explain(s, node, member) or member in {e.about for e in accusations(s)}
    return verb_of(s) in ("heal", "link", "hold") or bool({node, member} & targets(s))


def revivals(s):
    return [e for e in s.since("move", from_={SUSPECTED, DEAD}, to=ALIVE) if can_revive(s, e.on, e.of)]


@rules.past("{nodes} marked {nodes} as alive again")
def marked_alive(s, nodes, members):
    check_pairs([(e.on, e.of) for e in revivals(s)], nodes, members)


def wrong_beliefs(s, at):
    return {(node, member) for node, member in believing(s, SUSPECTED, DEAD, at=at) if member in s.run.world(at).reachable(node)}


@rules.past("({nodes}|All nodes) (was|were) considered alive again{ by the connected nodes|} after {duration}")
def alive_again(s, members, connected, took):
    def recovered(e):
        doubts = wrong_beliefs(s, e) if connected else believing(s, SUSPECTED, DEAD, at=e)
        return (members or s.run.world(e).nodes) <= {r.of for r in every if r.ordinal <= e.ordinal} - {member for _, member in doubts}
    every = revivals(s)
    assert verb_of(s) != "resume" or not members or members <= targets(s)
    assert any(recovered(e) for e in every if took == e.ns - s.root.ns)


def latest_action(s):
    """A pending command repeats the status of the action before it."""
    actions = [x for x in s.now.incidents.values() if x.kind in ("FAULT", "REPAIR", "CHANGE") and x.headline != "Nothing changed"]
    return replace(s, incident=actions[-1]) if s.incident.kind == "REQUEST" else s


def lost_members(s):
    return set(latest_action(s).incident.nodes)


def gossiping(s, without=frozenset()):
    world, group = s.world, group_at(s.run, s.now) - without
    return {node for node in group if len(world.reachable(node) & group) > 1}


@rules.present("Gossip continues", "The remaining nodes keep gossiping without {nodes}")
def gossip_continues(s, lost=frozenset()):
    rest = gossiping(s, lost)
    assert rest and not believers(s, lost, ALIVE, SUSPECTED) & rest and not any(s.world.reachable(node) & rest for node in lost)


@rules.present("Each side keeps gossiping on its own")
def both_sides_gossip(s):
    gossip_continues(s, side := lost_members(s))
    assert gossiping(s) & side


@rules.present("{nodes} (has|have) no peer left to exchange messages with", "{nodes} cannot rejoin until the network heals")
def alone(s, nodes):
    assert nodes <= s.world.running - gossiping(s)
    assert "rejoin" not in s.text or all(s.world.blocked(node, peer) for node in nodes for peer in gossiping(s))


@rules.present("Failure detection is turned off")
def detection_off(s):
    assert not any(s.world.settings[node]["membership"] for node in s.world.running & s.world.settings.keys())


@rules.present("No other node will suspect {nodes} until a probe fails")
def not_suspected_yet(s, members):
    assert believers(s, members, SUSPECTED, DEAD) <= lost_members(s) and all(believers(s, {member}, ALIVE) for member in members)


@rules.present("{node} will be declared dead unless it refutes the suspicion in time")
def will_be_declared(s, member):
    assert believers(s, {member}, SUSPECTED) and not believers(s, {member}, DEAD)


@rules.present("{nodes} (is|are) still detecting the loss of {nodes}")
def still_detecting(s, nodes, members):
    check_pairs([(node, m) for node, m in believing(s, ALIVE, SUSPECTED) if m not in s.world.reachable(node)], nodes, members, True)


@rules.present("Some membership lists are wrong", "A late or lost reply looks like a crash")
def lists_are_wrong(s):
    assert wrong_beliefs(s, s.now) and ("lists" in s.text or accusations(latest_action(s)))


@rules.present("No running node is suspected now")
def none_suspected(s):
    assert not believers(s, s.world.running, SUSPECTED, DEAD)


@rules.present("{nodes} {consider|suspect}[s] {nodes}[ dead]")
def current_beliefs(s, nodes, how, members):
    assert all(nodes == believers(s, {member}, DEAD if how == "consider" else SUSPECTED) for member in members)


@rules.present("The other suspicions are not listed here")
def further_beliefs(s):
    kinds = {(state, frozenset(nodes)) for state in (SUSPECTED, DEAD) for m in s.world.running if (nodes := believers(s, {m}, state))}
    assert len(kinds) > s.paragraph.count(" consider") + s.paragraph.count(" suspects ")


def is_only_action(s):
    return all(x is s.incident or x.kind == "REQUEST" for x in s.now.incidents.values())


@rules.present("This (fault|change) has caused {count} false suspicion[s] so far")
def false_suspicions(s, count):
    s = latest_action(s)
    false = [e for e in s.run.derived(suspicions.false_suspicions) if s.root.ordinal < e.ordinal <= s.now.ordinal]
    assert count == len(false) if is_only_action(s) else count <= len(false)


@rules.present("it has not made any probe time out")
def no_probe_failed(s):
    s = latest_action(s)
    before = s.run.world(offset(s.root, -1))
    assert not is_only_action(s) or not [e for e in accusations(s) if before.link(e.on, e.about) != s.world.link(e.on, e.about)]


@rules.present("No other running node has {nodes} in its membership list")
def not_joined(s, nodes):
    assert nodes <= targets(latest_action(s)) and believers(s, nodes, ALIVE, SUSPECTED, DEAD) <= nodes


@rules.present("No seed node is reachable")
def seeds_unreachable(s):
    world = s.world
    assert any(not set(sorted(world.members("gossip"))[:world.settings[node]["seeds"]]) & world.reachable(node) for node in targets(latest_action(s)))


rules.timeless("A new node joins through a seed node")
