"""The sentences about chains of services, their thread pools and their circuit breakers."""

from cases import Scenario
from grammar import Rules
from rules import common
from rules.common_diagrams import bands_of, worlds_during
from rules.services import (check_count, claimed, effects, faults_on, is_calm, members_at, receipts, root_hinders, root_repairs, root_sets,
                            unfolding_requests)
from run import MS
from statement import nodes_of

SETTINGS = (
    "breaker={everywhere|everywhere|in-stock|in-edge|in-orders|nowhere}", "database_errors={30|100}", "database_ms={900|3000}",
    "max_concurrent_calls={1|2}", "pool_size={1|2|8}", "max_attempts=3 retry_budget=100", "attempt_timeout_ms={150|700}", "timeout_ms={300|750}",
    "slow_call_duration_threshold_ms=150 slow_call_rate_threshold={25|100}", "purchase_rate={0|6}", "wait_duration_in_open_state_ms={100|3000}",
    "max_wait_duration_in_half_open_state_ms=300 transition_to_state_after_wait_duration={open|closed}",
    "permitted_number_of_calls_in_half_open_state=1 only_trials=true",
)
scenario = Scenario(
    requests=("do n1 {buy|buy|look}{| 1| 1| 3| 12}",) * 2 + (("pause {databases|n5|n9}", "resume all"), ("kill n9", "restart n9")),
    commands=(*(f"set {{*|*|#}} {setting}" for setting in SETTINGS), "do # {buy|look 99|breaker|breaker ajar}",
              *["do {n8|n4|#} breaker {closed|open|open|half-open|disabled|metrics-only|forced-open}"] * 4,
              *[("set * database_errors=100", "set * database_errors=0")] * 2),
    settings=SETTINGS + SETTINGS[:1] * 4,
    sizes=(0, 0, 0, 0, 5, 5, 5, 3, 7, 13),
    speeds=("slow",) * 10 + ("lab",) * 4 + ("fast purchase_rate=6 view_rate=2",),
    labs=("circuit-breaker",),
    scripts=(
        "breaker 5 0 slow breaker=in-stock; 1000; do n4 breaker forced-open; 1000; restart n4; 500",
        "breaker 8 0 slow max_attempts=3; 4000; set n9 database_errors=60; 5000; set all breaker=nowhere; 6000",
        "breaker 1 0 slow; 3000; link n6 n7 --delay 2s; 6000; heal; 7000; set n1 timeout_ms=150; 1000",
        "breaker 1 5 slow database_errors=100 purchase_rate=0; 500; do n1 buy 1; 450; pause n5; 500",
        "breaker 1 0 slow breaker=everywhere; 1000; kill n5; 6000; restart n5; 6000",
        "breaker 1 13 slow; 1000; kill n13; do n1 buy 1; 1500; kill n5; do n1 buy 12; 3000",
        "breaker 1 0 slow database_errors=100; 200; link n8 n9 --delay 50ms; 3000; set all timeout_ms=12000; 3000",
        "breaker 1 0 slow; 2000; cut n8/n7 --one-way; 1000; heal; do n8 breaker forced-open; set all breaker=in-edge; 1000",
        "breaker 1 5 slow; 1000; set all max_concurrent_calls=1; 3000; link n4 n5 --delay 2s; 3000",
    ),
)
rules = Rules(common.rules)
OUTCOMES = {"succeeded": "ANSWERED", "failed": "FAILED", "timed out": "LATE", "was rejected by a full pool or bulkhead": "NO_SEAT",
            "was rejected by a circuit breaker": "STOPPED"}
KINDS = {"purchase": "BUY", "page view": "LOOK"}


def position(s, node, event):
    return members_at(s.run, node, event).index(node)


def chain(s, node, event):
    """Returns the node and the services behind it."""
    index = position(s, node, event)
    rest = members_at(s.run, node, event)[index + 1:]
    return [node] + (chain(s, rest[0], event) if rest and index % 4 else [])


def hops(nodes):
    return list(zip(nodes, nodes[1:]))


def client(s):
    return [e.on for e in s.so_far("start") if e.members[0] == e.on][-1]


def routes(s):
    """Maps each frontend to the nodes that a purchase visits."""
    members, founders = members_at(s.run, client(s), s.now), s.run.events("start")[0].members
    return {edge: [client(s), *chain(s, edge, s.now)] for edge in members[1::4] if edge in founders or edge in members[:-3]}


def explains(s, e, outcome):
    """Tells whether the incident's root can affect whether the calls of a node end in this way."""
    nodes = chain(s, e.on, e)
    if (key := ("explains", s.root.ordinal, s.now.ordinal, outcome, *nodes)) not in s.run.cache:
        s.run.cache[key] = affects_chain(s, nodes, outcome)
    return s.run.cache[key]


def affects_chain(s, nodes, outcome):
    if "set" not in s.root.command:
        ways = [route for route in routes(s).values() if nodes[0] in route and outcome == "LATE"]  # All hops share one deadline.
        return any(root_hinders(s, hops(way)) for way in [nodes, *ways])
    if outcome == "FAILED":
        return root_sets(s, nodes[-1:], "database_errors")
    load = {"NO_SEAT": ["buys", "looks"]}.get(outcome, [])
    own = {"NO_SEAT": ["seats", "max_concurrent_calls"], "ANSWERED": ["slow_call_duration_threshold_ms"]}.get(outcome, [])
    return root_sets(s, nodes[-1:], "database_ms") or root_sets(s, [client(s)], "timeout_ms", *load) or root_sets(s, nodes, "attempt_timeout_ms", *own)


@rules.past("Calls from {nodes} to ({nodes}|the next service) {failed|timed out}")
def calls_failed(s, nodes, callees, how):
    calls = s.since("breaker.Left", on=nodes, outcome={"LATE", OUTCOMES[how]})
    calls = [e for e in calls if e.attempts and explains(s, e, e.outcome)]
    assert nodes_of(calls) == nodes and (callees is None or callees <= {chain(s, e.on, e)[1] for e in calls})
    assert s.event.outcome != "FAILED" or s.event.by != chain(s, s.event.on, s.event)[-1] or "set" in s.root.command, "the database's own error"


def bulkhead_rejections(s, nodes):
    assert all(root_sets(s, [node], "max_concurrent_calls") for node in nodes)
    found = [e for e in s.since("breaker.Left", on=nodes, outcome="NO_SEAT") if e.by == e.on]
    assert nodes_of(found) == nodes
    return found


@rules.past("{nodes} rejected {count} purchase[s], because (its bulkhead was|their bulkheads were) already full of calls waiting for a response")
def bulkhead_full(s, nodes, count):
    check_count(s, count, bulkhead_rejections(s, nodes))


@rules.past("{node}'s bulkhead rejected a purchase")
def bulkhead_headline(s, node):
    bulkhead_rejections(s, {node})


@rules.past("Unfinished calls filled the thread pool[s] of {nodes}, which rejected {count} (request|page view)[s][, including {count} page view[s]]")
def pools_full(s, nodes, count, views):
    rejected = [e for e in s.since("breaker.TurnedAway", on=nodes, outcome="NO_SEAT") if explains(s, e, "NO_SEAT")]
    assert nodes_of(rejected) == nodes and "kill" not in s.root.command
    batches = [e for e in s.since("order") if len(effects(s.run, e, "breaker.Asked")) > 1]
    check_count(s, count, rejected, batches)
    check_count(s, views or count * ("page view" in s.text), [e for e in rejected if e.kind == "LOOK"], batches)


@rules.past("{node} ran out of threads after {duration}")
def out_of_threads(s, node, after):
    assert any(after == e.ns - s.root.ns and explains(s, e, "NO_SEAT") for e in s.since("breaker.TurnedAway", on=node, outcome="NO_SEAT"))


def transitions_of(run):
    """Returns every change of a breaker's state, with the state before it."""
    states, found = {}, run.events("breaker.Turned")
    for e in found:
        e["before"], states[e.on, e.raw.boot] = states.get((e.on, e.raw.boot), "CLOSED"), e.state
    return found


def turned(s, nodes, before, state):
    s.run.derived(transitions_of)
    return s.since("breaker.Turned", on=nodes, before=before, state=state, why={"RATE", "WAITED"})


def cited_transition(s, node, before, state):
    """Returns the calls in the breaker's window when it made the step's transition."""
    assert s.event.ordinal in [e.ordinal for e in turned(s, node, before, state)]
    calls = s.run.events("breaker.Counted", None, s.event, on=node)
    return calls[-calls[-1].calls:]


@rules.past("{node}'s circuit breaker opened, because {count} of the {count} call[s] in its window had {failed|been slow}")
def opened(s, node, bad, size, how):
    window = cited_transition(s, node, "CLOSED", "OPEN")
    calls = [e for e in window if (e.outcome != "ANSWERED" if how == "failed" else e.slow)]
    threshold = s.run.world(s.event).settings[node]["failure_rate_threshold" if how == "failed" else "slow_call_rate_threshold"]
    assert (bad, size) == (len(calls), len(window)) and 100 * bad >= threshold * size
    assert s.incident.kind == "PROTOCOL" or any(e.ordinal > s.root.ordinal and explains(s, e, e.outcome) for e in calls)
    stopped = set(chain(s, node, s.event)) - s.run.world(window[0]).running - s.run.world(s.event).running
    staged = {n for e in s.so_far("operator") if e.automatic and not e.in_attempt and e.command and e.command.pause for n in e.command.pause.nodes}
    assert s.incident.kind != "PROTOCOL" or stopped & s.world.nodes <= staged, "the opening belongs to a visible fault"


@rules.past("{node}'s circuit breaker {opened|closed}[ after {duration}]")
def transition_headline(s, node, verb, after):
    found = turned(s, node, "CLOSED", "OPEN") if verb == "opened" else turned(s, node, "HALF_OPEN", "CLOSED")
    assert any(after is None or after == e.ns - s.root.ns for e in found)


@rules.past("The breaker[s] on {nodes} also opened")
def also_opened(s, nodes):
    assert nodes < nodes_of(turned(s, nodes_of(s.so_far("start")), "CLOSED", "OPEN"))


@rules.past("The half-open breaker[s] on {nodes} opened again")
def reopened(s, nodes):
    assert nodes == nodes_of(turned(s, nodes, "HALF_OPEN", "OPEN")) and s.incident.kind != "REPAIR"


@rules.past("{node}'s half-open breaker closed, because {it had waited long enough|a call succeeded|enough calls succeeded}")
def closed(s, node, why):
    window = cited_transition(s, node, "HALF_OPEN", "CLOSED")
    assert (s.event.why == "WAITED") == ("waited" in why)
    assert "waited" in why or (any(e.outcome == "ANSWERED" for e in window) and (len(window) == 1) == why.startswith("a call"))
    assert s.incident.kind != "REPAIR" or any(root_repairs(s, hops(way)) for way in [chain(s, node, s.event), *routes(s).values()] if node in way)


@rules.past("The restart reset {node}'s circuit breaker to closed")
def reset(s, node):
    assert (s.event.raw.kind, s.event.on) == ("start", node)
    assert s.run.events("breaker.Turned", s.run.events("start", None, s.event, on=node)[-2], s.event, on=node)[-1].state != "CLOSED"


rules.timeless("While a breaker is forced open, it rejects every call")


@rules.past("{node}'s circuit breaker was set to {text}")
def ordered(s, node, state):
    assert (s.event.on, s.event.why, s.event.state.lower().replace("_", "-")) == (node, "ORDERED", state.replace(" ", "-"))


def requests(s):
    return effects(s.run, receipts(s)[0], "breaker.Asked")


def responses(s, **fields):
    asked = requests(s)
    return [e for e in s.since("breaker.Ended", on=asked[0].on, number={e.number for e in asked}, **fields) if e.raw.boot == asked[0].raw.boot]


@rules.present("{node} is waiting for a response")
def waiting(s, node):
    assert requests(s)[0].on == node and not responses(s) and not s.since("exit", node=node)


def check_headline(s, succeeded):
    assert s.step or succeeded == all(e.outcome == "ANSWERED" for e in responses(s)) == (s.incident.state == "DONE")


@rules.present("The {purchase|page view} through {node} {" + "|".join(OUTCOMES) + "} after {duration}")
def request_ended(s, kind, edge, how, took):
    [asked], [end] = requests(s), responses(s, edge=edge)
    assert (end.kind, end.outcome) == (KINDS[kind], OUTCOMES[how]) and took == end.ns - asked.ns
    check_headline(s, how == "succeeded")


@rules.present("Of the {purchase|page view}s through {node}, {count} succeeded and {count} failed")
def batch_ended(s, kind, edge, succeeded, failed):
    outcomes = [e.outcome == "ANSWERED" for e in responses(s, edge=edge, kind=KINDS[kind])]
    assert (succeeded, failed) == (outcomes.count(True), outcomes.count(False))
    check_headline(s, not failed)


def unreachable_on(s, route):
    return [b for a, b in hops(route) if b not in s.world.reachable(a)]


@rules.present("the client is not running")
def client_stopped(s):
    assert client(s) not in s.world.running


@rules.present("the client cannot reach the frontend")
def frontend_unreachable(s):
    assert claimed(s, "BLOCKED", "frontend") <= routes(s).keys() - s.world.reachable(client(s)) != set()


@rules.present("{nodes} (is|are) unreachable")
def unreachable(s, nodes):
    broken = {edge: found[0] for edge, route in routes(s).items() if (found := unreachable_on(s, route)) and edge not in found}
    assert nodes == set(broken.values()) and claimed(s, "BLOCKED", "unreachable") <= broken.keys()


@rules.present("every service behind {nodes} is reachable")
def reachable(s, edges):
    assert not any(unreachable_on(s, routes(s)[edge]) for edge in edges)
    states = {(breaker_of(s, node) or {}).get("state") for edge in edges for node in routes(s)[edge]}
    assert "can succeed" not in s.text or not states & {"OPEN", "HALF_OPEN", "FORCED_OPEN"}


@rules.present("a round trip takes longer than the {duration} timeout")
def too_slow(s, timeout):
    assert timeout == s.world.settings[client(s)]["timeout_ms"] * MS
    for edge in claimed(s, "BLOCKED", "round trip"):
        way = hops(routes(s)[edge])
        base = 2 * len(way) * (s.so_far("spawn")[0].base_latency_ns or 0)
        assert base + sum(fault[3] for fault in faults_on(s.world, way) if "delay_ns" in fault) > timeout.ns - timeout.error


def has_breaker(world, node, index):
    places = ("everywhere", (None, "in-edge", "in-orders", "in-stock")[index % 4], index % 4 == 3 and index > 4 and "by-chain")
    return world.settings[node]["breaker"] in places


def breaker_of(s, node):
    """Returns the latest transition of a node's breaker, {} if it has made none, or None if the node has no breaker."""
    if not has_breaker(s.world, node, position(s, node, s.now)) or len(chain(s, node, s.now)) == 1:
        return None
    return ([{}] + s.run.events("breaker.Turned", s.so_far("start", on=node)[-1], s.now, on=node))[-1]


@rules.present("The open breaker[s] on {nodes} reject[s] every call immediately[ until its {duration} cooldown ends]")
def rejecting(s, nodes, cooldown):
    for node in nodes:
        e = breaker_of(s, node)
        assert node in s.world.running and (e.state == "FORCED_OPEN" or (e.state == "OPEN" and e.until_ns > s.run.event(s.now.ordinal).ns))
        assert cooldown is None or cooldown == e.until_ns - e.ns


@rules.present("a circuit breaker has not closed yet")
def some_breaker_open(s):
    assert any((breaker_of(s, node) or {}).get("state") in ("OPEN", "HALF_OPEN") for route in routes(s).values() for node in route)


@rules.present("a database is set to return errors")
def database_errors(s):
    assert any(s.world.settings[route[-1]]["database_errors"] and position(s, route[-1], s.now) % 4 == 0 for route in routes(s).values())


rules.timeless("a page view needs only the frontend", "it shares a thread pool with purchases")


@rules.duty
def openings_are_reported(run, statements):
    """Of the breakers that one fault opens, the account names the first."""
    openings = [e for e in run.derived(transitions_of) if (e.before, e.why) == ("CLOSED", "RATE")]
    assert not openings or any(f"n{e.on}'s circuit breaker opened" in s.text for e in openings[:1] for s in statements)


@rules.duty
def requests_end(run, _statements):
    for x in unfolding_requests(run):
        timeout = max(w.settings[1]["timeout_ms"] for w in run.worlds(run.events("start", on=1)[0], run.looks[-1]))
        assert not is_calm(run, run.event(x.event)) or run.looks[-1].ns - x.at_ns < timeout * MS, x.headline


@rules.duty
def bands_show_open_breakers(run, _statements):
    for x, band, until_ns in bands_of(run, "SUSPECTING"):
        e = [e for e in run.events("breaker.Turned", on=band.node) if e.ns < until_ns or e.ns == band.from_ns][-1]
        assert (band.label, e.state, e.ns) == ("breaker open", "OPEN", band.from_ns), (x.event, band)
        index = members_at(run, e.on, e).index(e.on)
        assert all(has_breaker(w, e.on, index) for w in worlds_during(run, band, until_ns)), (x.event, band)
