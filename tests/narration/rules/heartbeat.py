"""The sentences about heartbeats, which are compared with the arrival of each heartbeat and with each node's beliefs."""

import re
from dataclasses import replace

from cases import Scenario
from grammar import Rules
from rules import common, suspicions
from rules.common_diagrams import bands_of
from rules.suspicions import (ALIVE, DEAD, SUSPECTED, UNKNOWN, belief, believers, believing, changes_link, check_pairs, hears, offset, setting,
                              stops, targets, verb_of)
from run import MS

SETTINGS = ("detector={phi-accrual|adaptive|fixed}", "transport=tcp", "transport=tcp detector=link", "watch=ring{| neighbors=1}",
            "dead_after_ms={300|1000|6000|90000}", "timeout_ms={260|500|3000}", "interval_ms={100|900}")
scenario = Scenario(
    commands=(*(f"set {{*|*|#}} {choice}" for choice in SETTINGS), "set # interval_ms=1500 timeout_ms=4000", "set * transport=udp watch=all",
              "break # --at heartbeat.Opinion"),
    settings=SETTINGS,
    sizes=(0, 0, 0, 2, 3, 3, 5, 6),
    labs=("heartbeat",),
    scripts=(
        "heartbeat 60168 3 slow; 3748; link n1 n3 --loss 100%; 560; restart n3; 10; link all all --loss 60%; 1801",
        "heartbeat 1 5 slow; 1000; cut n1,n2/others; 2000; heal; 1000; kill n2; 2000; set all watch=ring neighbors=1; 500",
        "heartbeat 20038 0 slow interval_ms=126; 425; link n1 all --bandwidth 500; 12901; hold n4; 150; deliver; 10; clock n1 --skew -5s; 5000",
        "heartbeat 3 0 slow transport=tcp; 4000; kill n2; 2990; restart n2; 1000",
        "heartbeat 6 0 slow dead_after_ms=1000; 4000; link n1 n2 --delay 4s; 9000",
        "heartbeat 1 6 slow watch=ring; 4000; add; 7000",
        "heartbeat 1 4 slow watch=ring neighbors=1; 4000; add 2; 7000; restart n4; 2000",
        "heartbeat 1 2 slow transport=tcp; 4000; cut n2/n1 --one-way; 1; link all all --duplicate 50%; 2000",
        "heartbeat 1323 3 slow; 4100; set n3 watch=ring neighbors=1; 80; kill n1; 80; set all watch=all; 4000",
        "heartbeat 2499 0 lab; 4452; set n4 interval_ms=1500 timeout_ms=4000; 2000; pause n2; 400; resume n2; 2000",
        "heartbeat 3154 0 slow; 519; hold n2; isolate n2; 30; deliver; 2000",
        "heartbeat 4226 3 lab; 4088; link n2 all --delay 900ms; 900; isolate n2; 1000",
        "heartbeat 4399 0 lab dead_after_ms=300 interval_ms=63; 4389; set all interval_ms=900; link all all --loss 60%; "
        "break n3 --at heartbeat.Opinion; 3500",
        "heartbeat 193 0 slow; 4498; set n2 transport=tcp; 910; kill n2; 2000",
        "heartbeat 1 0 slow; 4000; kill n2; 700; restart n2; 2000",
        "heartbeat 1 0 slow; 4000; kill n2; 1500; set all timeout_ms=3000; 3000",
        "heartbeat 1 0 slow; 4000; kill n2; 800; set all detector=adaptive; 1000",
        "heartbeat 1 0 slow; 4000; kill n2; 2000; pause n1; 5000; resume n1; 500",
    ),
)
rules = Rules(common.rules, suspicions.rules)
PEERS = "(each other|[{one or both of|some of} ]({nodes}|their peers))"
FAULT_ECHO = 5000 * MS  # Messages that were sent during a fault can be late for this long after it.


def beats_of(run):
    beats = {}
    for e in run.events("heartbeat.Gap"):
        beats.setdefault((e.on, e.raw.boot, e.peer), []).append(e)
    return beats


def last_beat(run, move):
    return next((e for e in reversed(run.derived(beats_of).get((move.on, move.raw.boot, move.of), ())) if e.ordinal < move.ordinal), None)


def suspicions_of(run):
    """Returns the moves to "suspected", each with the start of the silence and the verdict that caused it."""
    found = run.events("move", to=SUSPECTED)
    for e in found:
        start = run.events("start", None, e, on=e.on)[-1]
        verdicts = {o.detector: o for o in run.events("heartbeat.Opinion", start, e, on=e.on, peer=e.of)}
        closed = "LINK" in verdicts and verdicts["LINK"].suspected and setting(run, e, e.on, "transport") == "tcp"
        detector = "LINK" if closed else setting(run, e, e.on, "detector").upper().replace("-", "_")
        e.update(heard=last_beat(run, e) or start, closed=closed, verdict=verdicts[detector])
    return found


def links_needed(s, move):
    over_tcp = any(w.settings.get(move.of, {}).get("transport") == "tcp" for w in s.run.worlds(s.root, move))
    return [(move.of, move.on)] + [(move.on, move.of)] * over_tcp


def can_explain(s, e):
    """Returns whether the incident's action can have contributed to a suspicion."""
    worlds = s.run.worlds(e.heard, e)
    if not verb_of(s):
        return any(hears(w, e.on, e.of) for w in worlds)
    if verb_of(s) == "set":
        return bool({e.on, e.of} & targets(s))
    if verb_of(s) == "resume":
        return e.on in targets(s) and e.heard.ordinal < s.root.ordinal
    every = s.run.worlds(s.root, e)
    recent = [w for w, after in zip(every, [*every[1:], e]) if after.ns > e.heard.ns - FAULT_ECHO]
    links = [link for link in links_needed(s, e) if changes_link(s, *link)]
    return any((stops(s, e.of) and e.of not in w.running) or any(w.link(*link) for link in links) for w in recent)


def suspicions_since(s):
    return [e for e in s.run.derived(suspicions_of) if s.root.ordinal <= e.ordinal <= s.now.ordinal]


def explained(s):
    return [e for e in suspicions_since(s) if can_explain(s, e)]


def check_moves(moves, nodes, some, peers):
    unnamed = {e.of for e in moves if e.on in nodes} if some else nodes
    check_pairs([(e.on, e.of) for e in moves], nodes, peers or unnamed, some)


@rules.past("The first heartbeats from {nodes} arrived", "The nodes began to send heartbeats")
def first_heartbeats(s, peers=frozenset()):
    assert s.root.ordinal == s.run.events("move", from_=UNKNOWN, to=ALIVE)[0].ordinal
    assert peers <= {e.of for e in s.since("move", from_=UNKNOWN, to=ALIVE)}


@rules.past("{node} waited {duration} for a heartbeat from {node}, which was within its timeout of {duration}")
def harmless_gap(s, node, waited, peer, timeout):
    e = s.event
    assert (e.on, e.peer) == (node, peer) and waited == e.gap_ns and timeout == setting(s.run, e, node, "timeout_ms") * MS
    assert belief(s.run, e, node, peer).to == ALIVE and changes_link(s, peer, node)


@rules.past("{node}'s last heartbeat reached {nodes}")
def last_heartbeat(s, peer, nodes):
    check_moves([e for e in explained(s) if e.heard.number == s.event.message.number], nodes, None, {peer})
    sent = s.run.event(s.event.raw.cause)
    assert not [e for e in s.run.events("send", offset(sent, 1), s.root, on=peer)]


@rules.past(f"{{nodes}} heard from {PEERS} for the last time[ before the gap]")
def last_heard(s, *pairs):
    check_moves([e for e in explained(s) if e.heard.number], *pairs)
    assert any((e.on, e.of) == (s.event.on, s.event.from_) and e.heard.ns <= s.event.ns <= e.ns for e in explained(s))


@rules.past(f"{{nodes}} heard nothing from {PEERS} (for a whole timeout[ of {{duration}}]|until the phi accrual detector reached its threshold), "
            "so (it|they) suspected ({node}|those peers|a crash)")
def timed_out(s, nodes, some, peers, timeout, suspect):
    moves = [e for e in explained(s) if not e.closed and e.ns - e.heard.ns >= e.verdict.limit_ns]
    moves = [e for e in moves if "phi" not in s.text or e.verdict.detector == "PHI_ACCRUAL"]
    check_moves([e for e in moves if timeout is None or timeout == e.verdict.limit_ns], nodes, some, peers)
    assert suspect is None or peers == {suspect}


@rules.past(f"{{nodes}} saw the TCP connection close, so (it|they) suspected {PEERS} at once")
def connection_closed(s, *pairs):
    check_moves([e for e in explained(s) if e.closed and s.run.input_of(e).raw.kind == "link"], *pairs)


def had_crashed(s, e):
    return not suspicions.is_false(s.run, e, e.of)


@rules.past("This was a false positive, because {node} had not crashed")
def false_positive(s, peer):
    check_moves([e for e in explained(s) if not had_crashed(s, e)], set(s.step.nodes), None, {peer})


@rules.past("({node} was suspected|{node} {wrongly |}suspected {node}) after {duration}")
def suspected_after(s, subject, node, wrongly, peer, took):
    assert any(e.of == (subject or peer) and node in (None, e.on) and took == e.ns - s.root.ns and not (wrongly and had_crashed(s, e))
               for e in explained(s))


@rules.past("{nodes} (was|were) suspected while running")
def suspected_while_running(s, peers):
    assert peers <= {e.of for e in explained(s) if e.of in s.run.world(e).running}


@rules.past(f"{{nodes}} {{wrongly |}}suspected {PEERS}(, because the timeout had run out during| right after) the pause")
def expired_during_pause(s, nodes, wrongly, *peers):
    assert verb_of(s) == "resume"
    moves = [e for e in explained(s) if e.ns - s.root.ns < MS and e.verdict.silent_ns >= e.verdict.limit_ns and not e.closed]
    check_moves([e for e in moves if not (wrongly and had_crashed(s, e))], nodes, *peers)


@rules.past("After that, {nodes} suspected a peer {count} more time[s]")
def suspected_again(s, nodes, count):
    later = [e for e in explained(s) if e.ordinal >= s.step.event]
    assert nodes <= {e.on for e in later} and count <= len(later) < len(explained(s))
    assert count == len(later) or sum(x.kind != "PROTOCOL" or x is s.incident for x in s.now.incidents.values()) > 1


@rules.past(f"The suspicion lasted ({{duration}}|too long), so {{nodes}} declared {PEERS} dead"
            f"[, although {suspicions.ALTHOUGH[:-1]}|the outage was over}}]")
def declared_dead(s, lasted, nodes, some, peers, although):
    began = {e.ordinal for e in explained(s)}
    deaths = [(e, belief(s.run, offset(e, -1), e.on, e.of)) for e in s.since("move", to=DEAD)
              if had_crashed(s, e) != bool(although) and (not although or suspicions.fits(s.run, e, although))]
    check_moves([e for e, start in deaths if start.ordinal in began and (lasted is None or lasted == e.ns - start.ns)], nodes, some, peers)


@rules.past("{nodes} (was|were) declared dead, although the outage was over")
def declared_dead_after_restart(s, peers):
    suspicions.declared_dead_while_running(s, peers, "the outage was over")
    assert all(stops(s, peer) and s.since("spawn", node=peer) for peer in peers)


def recoveries(s):
    """Returns the moves in which a heartbeat ended a suspicion that the incident has caused or repaired."""
    began = {(e.on, e.of) for e in explained(s)}
    returned = targets(s) if verb_of(s) in ("resume", "restart", "add") else set()
    return [e for e in s.since("move", from_={SUSPECTED, DEAD}, to=ALIVE) if (beat := last_beat(s.run, e)) and beat.ns == e.ns
            if (e.on, e.of) in began or {e.on, e.of} & returned or any(changes_link(s, *link) for link in links_needed(s, e))]


@rules.past(f"{{nodes}} received (a heartbeat|heartbeats) from {PEERS} and trusted (it|them) again",
            f"Heartbeats arrived, so {{nodes}} trusted {PEERS} again")
def trusted_again(s, *pairs):
    check_moves(recoveries(s), *pairs)


@rules.past("{nodes} (was|were) trusted again after {duration}")
def trusted_after(s, peers, took):
    last = [e for e in recoveries(s) if e.of in peers and took == e.ns - s.root.ns]
    assert peers <= {e.of for e in recoveries(s) if e.ordinal <= last[-1].ordinal} & s.run.world(last[0]).running


@rules.past("The heartbeats from {nodes} were old ones that arrived late")
def old_heartbeats(s, peers):
    assert peers <= {e.of for e in recoveries(s) if e.of not in s.run.world(e).running}


@rules.past("A constant delay causes only one gap, because later heartbeats are all equally late")
def constant_delay(s):
    assert s.root.command.link.delay_ns and any(s.run.world(e).link(e.of, e.on).keys() - {"duplicate"} == {"delay_ns"} for e in recoveries(s))


@rules.past("Nothing tells the others that (it is|they are) gone")
def silent_crash(s):
    assert not [e for e in s.run.derived(suspicions_of) if e.closed and e.of in targets(s) and s.run.world(e).ns == s.root.ns]


@rules.past("The others had already stopped trusting (it|them)")
def already_distrusted(s):
    for peer in s.incident.nodes:
        assert believers(s, {peer}, SUSPECTED, DEAD, at=s.root) and not believers(s, {peer}, ALIVE, at=s.root)


def unheard(s, *states):
    return {pair for pair in believing(s, *states) if not hears(s.world, *pair)}


@rules.present("The link detector ignores missing heartbeats until a connection closes")
def link_detector(s):
    assert any(s.world.settings[node]["detector"] == "link" for node, _ in unheard(s, ALIVE))


@rules.present("{nodes} (is|are) waiting for the next heartbeat from ({nodes}|an unreachable peer)")
def waiting(s, nodes, peers):
    check_pairs(unheard(s, ALIVE), nodes, peers or {peer for node, peer in unheard(s, ALIVE) if node in nodes}, not peers)


def next_move(s, node, peer):
    """Returns how a belief changes next, unless the user or a breakpoint interferes first."""
    return next((e for e in s.run.events("move", offset(s.now, 1), on=node, of=peer) if s.run.world(e) is s.world), None)


@rules.present("{nodes} [{is|are} running, but ](will be suspected until a heartbeat arrives|still suspected)")
def still_suspected(s, peers, running):
    assert all(believers(s, {peer}, SUSPECTED, DEAD) for peer in peers) and (not running or peers <= s.world.running)


@rules.present("({node} will be declared|{node} will declare {node}) dead in {duration} unless a heartbeat arrives")
def countdown(s, subject, declarer, peer, left):
    peer, now_ns = subject or peer, s.run.event(s.now.ordinal).ns
    due, node = min((belief(s.run, s.now, n, peer).ns + s.world.settings[n]["dead_after_ms"] * MS, n)
                    for n, suspect in unheard(s, SUSPECTED) if suspect == peer and declarer in (None, n))
    assert left == max(due - now_ns, 0) and not (subject and peer in {dead for _, dead in unheard(s, DEAD)})
    assert not (e := next_move(s, node, peer)) or e.to != DEAD or left == e.ns - now_ns


@rules.present("{nodes} (is|are) still running, but (has|have) been declared dead")
def cut_off(s, peers):
    assert peers <= s.world.running & {peer for _, peer in unheard(s, DEAD)}


rules.timeless("A timeout cannot tell a broken link from a crash")


@rules.present(f"{{nodes}} will treat {PEERS} as dead until a heartbeat arrives")
def treated_as_dead(s, nodes, some, peers):
    check_pairs(unheard(s, DEAD), nodes, peers, some)


@rules.present("Heartbeats from {nodes} are missing because of another fault")
def missing_for_another_reason(s, peers):
    assert peers == {peer for _, peer in unheard(s, ALIVE, SUSPECTED, DEAD)}
    assert s.run.worlds(s.root, s.now)[-1].ns > s.root.ns or all(
        any(not hears(s.run.world(offset(s.root, -1)), node, peer) for node in s.world.nodes - {peer}) for peer in peers)


@rules.present("No node is suspected now", "No running node suspects {nodes}")
def not_suspected(s, peers=None):
    assert not believers(s, peers or s.world.nodes, SUSPECTED, DEAD) and not (peers and peers & s.world.running)


@rules.present("On a ring, only a node's successors monitor it")
def on_a_ring(s):
    assert any(settings["watch"] == "ring" for settings in s.world.settings.values())


@rules.present("Since its restart, {node} has not heard from {nodes}")
def unheard_since_restart(s, node, peers):
    assert node in targets(s) and not s.run.events("heartbeat.Gap", s.since("spawn", node=node)[-1], s.now, on=node, peer=peers)


@rules.present("It waits {duration} for a first heartbeat before it suspects a peer")
def first_timeout(s, wait):
    node, *peers = map(int, re.findall(r"n(\d+)", s.paragraph.split("Since its restart")[1]))
    assert wait == s.world.settings[node]["dead_after_ms"] * MS
    assert all(wait == e.verdict.limit_ns for e in s.run.derived(suspicions_of) if e is next_move(s, node, peers[0]))


@rules.present("No [other ]node has reacted to this fault yet")
def no_reaction(s):
    """Each suspicion that the fault can explain must be listed under another cause."""
    others = [x for x in s.now.incidents.values() if x is not s.incident]
    for e in explained(s):
        assert any(x.event <= e.ordinal and any(step.reaction for step in x.steps) and can_explain(replace(s, incident=x), e) for x in others)


@rules.duty
def bands_show_silence(run, _statements):
    for x, band, until_ns in bands_of(run, "WAITING"):
        if silent := re.match(r"no heartbeat from n(\d+)", band.label):
            assert not any(band.from_ns < e.ns < until_ns for e in run.events("heartbeat.Gap", on=band.node, peer=int(silent[1]))), (x.event, band)
