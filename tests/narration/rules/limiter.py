"""The sentences about bursts of requests and the rate limiters that check them."""

import collections
import dataclasses
import itertools
import re

from cases import Scenario
from grammar import Rules
from rules import common
from rules.services import check_count, claimed, is_calm, members_at, next_action, root_hinders, root_repairs, root_sets, unfolding_requests
from run import MS, Record
from statement import nodes_of

SETTINGS = (
    "shape={silent|silent|bursts|boundary|tenants|uneven}", "gap_ms={0|5|100|200}", "limit={1|3|20}", "burst={1|12}", "queue=4", "meter=true",
    "share={alone|local}", "fail_open=true", "ask_timeout_ms=100", "shared_from={2|4} sharers={2|3}", "keys=1", "load=7",
)
scenario = Scenario(
    requests=("do n1 burst{| 1| 1| 3| 10| 8 b}",) * 5 + ("do n1 {straddle|behind}{| 1| 6}", "ask # {CL.THROTTLE k 1 1 1|CL.THROTTLE a 0 1 5 3|CL.THROTTLE|PING}"),
    commands=(*(f"set {{*|*|#}} {setting}" for setting in SETTINGS), "do # {burst 2|burst 0|behind 3 long}",
              *["set {n2|#} {role=gateway |}algorithm={token-bucket|leaky-bucket|sliding-log}"] * 3,
              *[("{cut n7/n8|pause n7|link n7 n8 --delay 600ms}", "{heal|resume all|set * fail_open=true}")] * 5),
    settings=SETTINGS + SETTINGS[:2],
    sizes=(0, 0, 2, 2, 2, 3, 8, 8, 8, 9),
    labs=("rate-limiting",),
    scripts=(
        "limiter 7 8 slow; 4000; link n7 n8 --delay 2s; 500; clock n4 --skew 5s; 2000; heal; 500",
        "limiter 3 8 slow share=local; 1000; cut n7/n8; 500; do n1 burst 30; 1000",
        "limiter 3 0 slow; 1000; do n1 burst 10; 300; kill n3; 500; restart n3; 500",
        "limiter 1 8 slow; 1000; pause n7; do n1 burst 10; 1500; resume n7; 500",
        "limiter 372 8 slow; 4078; do n1 burst; ask n8 CL.THROTTLE a 0 1 5 3; 900",
        "limiter 1 0 slow; 4000; do n1 burst 14; 5; do n1 burst 3; 1000; do n1 burst 1; 1000",
        "limiter 1 0 slow gap_ms=200; 1000; do n1 burst 14; 900; pause n4; 400; pause n1; 700; resume n1; 300; kill n1; 1000",
        "limiter 1 8 slow share=alone; 1000; do n1 burst 14; 1000; set n3 role=gateway; do n1 burst 14; 1000",
        "limiter 1 8 slow; 1000; pause n7; do n1 burst 4; 200; set all sharers=0; 1000",
        "limiter 1 9 slow load=7 gap_ms=200 sharers=4; 1000; set n6 role=traffic; do n1 burst 6; do n6 burst 2; 3000",
        "limiter 1 2 slow keys=1; 1000; do n1 burst 6; 10; do n1 burst 3 b; 500; do n1 burst 3; 50; kill n2; 3000",
        "limiter 1 2 slow; 4424; do n1 behind; pause n1; do n1 burst 8 b; 6000; resume n1; 500",
        "limiter 1 2 slow; 80; do n1 burst 1; set n2 role=traffic; 3000",
        "limiter 1 8 slow shape=silent; 500; pause n7; do n1 burst 1; do n1 burst 1; 1000",
        "limiter 1 8 lab share=local; 663; do n1 behind; 400; do n1 straddle; 2400",
        "limiter 1 3 slow; 1000; remove n1; 500",
    ),
)
rules = Rules(common.rules)
ALGORITHMS = {"token bucket": "TOKEN_BUCKET", "leaky bucket": "LEAKY_BUCKET", "fixed window": "FIXED_WINDOW", "sliding log": "SLIDING_LOG",
              "sliding window counter": "SLIDING_COUNTER", "shared counter": "SLIDING_COUNTER", "limiter": None}


def start_of(run, volley):
    """Returns when a burst was due, which is earlier than its event if the generator was paused."""
    before = [w for w in run.worlds(run.event(1), volley) if w.ns < volley.ns][-1]
    if not volley.boundary_ns or volley.on not in before.paused:
        return volley.ns
    window = before.settings[volley.on]["window_ms"] * MS
    is_first_half = len(run.events("limiter.Volley", volley, boundary_ns=volley.boundary_ns)) > 1
    return min(volley.ns, volley.boundary_ns + (-volley.requests * volley.gap_ns - window * 0.4 if is_first_half else window * 0.02))


def bursts_of(run):
    """Maps each Volley event to its send events. At each instant, the steady request goes first, and then the bursts that are due."""
    volleys = run.events("limiter.Volley")
    found, starts = {v.ordinal: [] for v in volleys}, {v.ordinal: start_of(run, v) for v in volleys}
    sends = run.events("send", name="request") if volleys else ()
    for (node, boot, ns), batch in itertools.groupby(sends, lambda e: (e.on, e.raw.boot, e.ns)):
        batch, owners = list(batch), []
        for v in volleys:
            if (v.on, v.raw.boot) == (node, boot) and v.ordinal < batch[-1].ordinal:
                due = min(v.requests, int((ns - starts[v.ordinal]) // v.gap_ns) + 1 if v.gap_ns else v.requests) - len(found[v.ordinal])
                if found[v.ordinal]:
                    owners += [v.ordinal] * due
                else:
                    found[v.ordinal] = [e for e in batch if 0 <= e.message.number - v.first < due]
                    batch = [e for e in batch if e not in found[v.ordinal]] or [Record(ordinal=0)]
        for owner, e in zip(reversed(owners), reversed(batch)):
            found[owner].append(e)
    for v, second in itertools.combinations(volleys, 2):  # The two halves around a window boundary count as one burst.
        if v.ns < v.boundary_ns == second.boundary_ns <= second.ns and v.on == second.on and second.requests - v.requests in (0, 1):
            if len(found[v.ordinal]) == v.requests and found[v.ordinal][-1].ordinal < second.ordinal:
                found[v.ordinal] += found.pop(second.ordinal, [])
    return found


def volley(s):
    return s.run.event(s.incident.steps[0].event)


def sends(s):
    return sorted((e for e in s.run.derived(bursts_of)[volley(s).ordinal] if e.ordinal <= s.now.ordinal), key=lambda e: e.ordinal)


def checks_of(run):
    """Returns the decisions that a limit made. Each has its input, and the send event of the request behind it."""
    receives = {(e.on, e.raw.boot, e.message.number, e.ns): e for e in run.events("receive", name={"request", "ask"})}
    found = run.events("limiter.Decision", reason={"RULE", "NO_ROOM"})
    for e in found:
        e["input"] = not e.client and receives.get((e.on, e.raw.boot, e.number, e.ns))
        e["send"] = e.input and (run.input_of(run.event(e.input.raw.cause)) if e.gateway else e.input).raw.cause
    return found


def checks(s, **fields):
    s.run.derived(checks_of)
    return s.since("limiter.Decision", reason={"RULE", "NO_ROOM"}, **fields)


def timeouts(s):
    """Returns the decisions about the incident's burst that gateways made without the counter's owner."""
    ordinals = {e.ordinal for e in sends(s)}

    def is_in_burst(e):  # A restarted generator uses the same numbers again.
        causes = [r.raw.cause for r in s.run.events("receive", s.root, e, on=e.on, name="request") if r.message.number == e.number]
        return causes and causes[-1] in ordinals
    return list(filter(is_in_burst, s.since("limiter.Decision", reason="OWNER_SILENT", client=0)))


def decisions(s):
    """Maps each limiter to its decisions about the incident's burst."""
    key = "decisions", s.incident.id, s.now.ordinal
    if key not in s.run.cache:
        s.run.cache[key] = collections.defaultdict(list)
        for e in checks(s, send={e.ordinal for e in sends(s)}):
            s.run.cache[key][e.on].append(e)
    return dict(s.run.cache[key])


@rules.present("{node} sent [a burst of ]{count} request[s][, one every {duration}][(, starting before|, starting after| across) a window boundary]")
def sent(s, node, count, gap):
    v, found = volley(s), sends(s)
    assert v.on == node and count == len(found), len(found)
    assert gap is None or all(gap == b.ns - a.ns for a, b in zip(found, found[1:]))
    assert ("burst" not in s.text or v.gap_ns < 50 * MS) and ("boundary" not in s.text or v.boundary_ns)
    assert "boundary" not in s.text or ("after" not in s.text) == (found[0].ns < v.boundary_ns)
    assert "across" not in s.text or found[-1].ns >= v.boundary_ns
    assert not s.root.command or (s.root.command.do.verb != "burst") == bool(v.boundary_ns)


@rules.past("{node} started a burst of {count} request[s] for key {word}")
def volley_event(s, node, count, key):
    assert (s.event.on, s.event.requests, s.event.key) == (node, count, key.strip('"'))


@rules.past("The {" + "|".join(ALGORITHMS) + "} on {node} admitted {count}[, queued {count}] and rejected {count}")
def counts(s, name, node, admitted, queued, rejected):
    found = decisions(s)[node]
    outcomes = collections.Counter(e.outcome for e in found)
    assert (admitted, queued or 0, rejected) == (outcomes["ADMITTED"], outcomes["DELAYED"], outcomes["REFUSED"]), outcomes
    assert all(ALGORITHMS[name] in (None, e.algorithm) for e in found) and (name != "shared counter" or found[-1].share == "EXACT")


@rules.past("It (holds up to {count} token[s] and gains|has room for {count} and drains) {count} every (second|{duration})")
def bucket_limit(s, tokens, room, count, period):
    e = decisions(s)[s.event.on][-1]
    assert (e.algorithm, e.rule.burst) == (("TOKEN_BUCKET", tokens) if tokens else ("LEAKY_BUCKET", room))
    window_limit(s, count, period)


@rules.past("Its limit is {count} every (second|{duration})")
def window_limit(s, count, period):
    e = decisions(s)[s.event.on][-1]
    assert e.reason == "RULE" and count == e.rule["count"] and (1000 * MS if period is None else period) == e.rule.period_ns


@rules.past("It had no room to track another key")
def no_room(s):
    assert decisions(s)[s.event.on][-1].reason == "NO_ROOM"


@rules.present("(The limiter[s]|{nodes}) [each ]accepted [between {count} and ]{count} of {count} request[s]")
def summary(s, nodes, fewest, most, size):
    found = [decisions(s)[node] for node in nodes or decisions(s)]
    assert not any(e.gateway for node in sorted(nodes or decisions(s))[1:] for e in decisions(s)[node]), "its gateway may have timed out"
    accepted = [sum(e.outcome != "REFUSED" for e in events) for events in found]
    assert {len(events) for events in found} == {size} and (min(accepted), max(accepted)) == (most if fewest is None else fewest, most)


@rules.present("The request was {accepted|rejected|rejected by some of the limiters}")
def single_request(s, how):
    rejected = {e.outcome == "REFUSED" for events in (*decisions(s).values(), timeouts(s)) for e in events}
    assert len(sends(s)) == 1 and rejected == {"accepted": {False}, "rejected": {True}}.get(how, {False, True})


@rules.past("{nodes} never received {the request|some requests}")
def never_received(s, nodes, which):
    received = {(e.raw.cause, e.on) for e in s.run.events("receive", s.root, name="request")}
    assert nodes <= {to for e in sends(s) for to in e.to if (e.ordinal, to) not in received}
    assert (which == "the request") == (volley(s).requests == 1)


@rules.past("{node} could not deliver {the request|some requests} to {nodes}, and it does not retry")
def undelivered(s, node, which, nodes):
    never_received(s, nodes, which)
    assert volley(s).on == node


@rules.past("{nodes} timed out waiting for the owner of the shared counter, and {admitted|rejected} {count} request[s] without checking the limit")
def owner_silent(s, nodes, verb, count):
    found = s.since("limiter.Decision", on=nodes, reason="OWNER_SILENT", outcome="ADMITTED" if verb == "admitted" else "REFUSED")
    if s.incident.kind == "REQUEST":
        found = [e for e in timeouts(s) if e in found]
        assert (nodes, count) == (nodes_of(found), len(found))
        return
    found = [e for e in found if root_hinders(s, [(e.on, e.owner)]) or root_sets(s, [e.on], "fail_open", "ask_timeout_ms")]
    assert nodes_of(found) == nodes
    check_count(s, count, found)


@rules.past("{node} timed out waiting for the shared counter")
def owner_silent_headline(s, node):
    assert any(root_hinders(s, [(node, e.owner)]) for e in s.since("limiter.Decision", on=node, reason="OWNER_SILENT"))


rules.timeless("A late decision by the owner is ignored")


@rules.past("{nodes} checked [a total of ]{count} request[s] {after the change|that had been sent before the repair}, and rejected {count}")
def checked(s, nodes, count, which, rejected):
    found = checks(s, on=nodes)
    if "repair" in which:
        found = [e for e in found if e.input and e.input.raw.cause < s.root.ordinal and root_repairs(s, [(e.on, e.input.from_)])]
    assert sum(e.ordinal <= next_action(s, s.root).ordinal for e in found) <= count <= len(found), len(found)
    assert nodes_of(found[:count]) == nodes and rejected == sum(e.outcome == "REFUSED" for e in found[:count])


@rules.past("The limit is {count} every (second|{duration})")
def common_limit(s, count, period):
    assert any(e.rule.count == count and (period or 1e9) == e.rule.period_ns for e in checks(s, on=set(s.step.nodes)))


@rules.past("{node} lost {count} queued request[s]")
def lost_queue(s, node, count):
    start = s.run.events("start", None, s.root, on=node)[-1]
    queued = s.run.events("limiter.Decision", start, s.root, on=node, outcome="DELAYED")
    assert count == len(queued) - sum(e.raw.boot == start.raw.boot for e in s.run.events("limiter.Release", start, on=node))


@rules.past("The algorithm setting affects only unshared limits with role=gateway")
def algorithm_ignored(s):
    wanted = re.search(r"algorithm=(\S+)", s.root.line)[1].upper().replace("-", "_")
    assert any(e.algorithm != wanted for e in checks(s, on=set(s.root.nodes)))


def generators(world):
    return {node for node in world.members("limiter") if world.settings[node]["role"] in ("traffic", node == 1 and "by-number")}


@rules.present("No node generates traffic")
def no_traffic(s):
    assert not generators(s.world)


@rules.present("{text} (can|cannot) be answered, because {clause}")
def claim(s, _subject, _reason):
    assert s.place == "status"


@rules.present("(it is|they are) unreachable")
def unreachable(s):
    assert not claimed(s, "BLOCKED", "unreachable") & s.world.reachable(min(generators(s.world)))


@rules.present("{node} can reach (every gateway|{nodes})")
def reachable(s, node, nodes):
    gateways = s.world.members("limiter") - generators(s.world)
    assert node in generators(s.world) and (nodes or gateways) == gateways & s.world.reachable(node) & set(members_at(s.run, node, s.now))


@rules.present("Some requests timed out waiting for the shared counter")
def degraded(s):
    assert s.run.events("limiter.Decision", None if s.incident.kind == "REQUEST" else s.root, s.now, reason="OWNER_SILENT")


@rules.present("Some counts cannot reach {nodes}, so the gateways can exceed their shared limit")
def counts_cut_off(s, nodes):
    sharers = {n for n, c in s.world.settings.items() if c["share"] == "local" and 0 <= n - c["shared_from"] < c["sharers"]}
    assert nodes <= sharers and all(any(s.world.blocked(peer, node) for peer in sharers - {node}) for node in nodes)


@rules.duty
def counts_are_complete(run, statements):
    """The final counts of each burst must include the requests that arrived late."""
    final = {(s.incident.id, s.step.event): s for s in statements if s.step and re.match("The .* admitted ", s.text) and s.incident.kind == "REQUEST"}
    for s in final.values():
        x = run.looks[-1].incidents.get(s.incident.id)
        if x and any(step.sentence == s.paragraph for step in x.steps):
            assert len(decisions(s)[s.event.on]) == len(decisions(dataclasses.replace(s, now=run.looks[-1]))[s.event.on]), s.text
            assert not timeouts(dataclasses.replace(s, now=run.looks[-1])) or any("timed out" in step.sentence for step in x.steps)


@rules.duty
def requests_end(run, _statements):
    for x in unfolding_requests(run):
        assert not is_calm(run, run.event(x.steps[0].event)), x.headline


@rules.duty
def losses_are_not_tolerated(_run, statements):
    for s in statements:
        assert s.incident.state != "TOLERATED" or not re.search("cannot be answered|can exceed their shared limit", s.text), s.text
