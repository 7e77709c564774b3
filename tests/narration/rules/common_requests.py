"""The sentences about a Redis request, which are compared with the bytes that its client sent and received."""

import dataclasses
import re

from grammar import Rules
from run import Record, text_of
from world import CLIENTS

rules = Rules()
USER = 1000000  # The client connection of `ask`.


@dataclasses.dataclass
class Exchange:
    start: dict  # The event in which a node received the request.
    words: list
    invoke: dict = None  # Its history.Invoke event, if the request touches a key.
    complete: dict = None
    end: dict = None  # The event in which the node replied.
    reply: str = None  # In the Redis protocol.

    @property
    def accepted(self):
        return bool(self.reply) and not self.reply.startswith("-")

    @property
    def value(self):
        """The reply, unless it is nil or an array."""
        lines = self.reply.split("\r\n")
        return None if self.reply.startswith(("$-", "_", "*")) else lines[1] if self.reply[0] == "$" else lines[0][1:]


def exchanges_of(run):
    """Returns every request of an external client, of `do NODE ask` and of a client's node, in order of arrival."""
    found = {(e.on, e.raw.boot, e.client, e.request): Exchange(e, text_of(e.body).split("\r\n")[2::2]) for e in run.events("request")}
    replies = [((e.on, e.raw.boot, e.client, e.request), e, e.body) for e in run.events("reply")]
    numbers = {}
    for e in sorted(run.events("order", verb="ask") + run.events("reply", client=0) + run.events("history.Invoke", client=0), key=lambda e: e.ordinal):
        process = e.on, e.raw.boot
        numbers[process] = max(numbers.get(process, 0) + bool(e.words), e.request or 0)
        if e.verb and e.raw.protocol != "caller":
            found[*process, 0, numbers[process] if e.words else -e.ordinal] = Exchange(e, e.words)
    if any(e.instances[0].protocol in ("caller", "teller") for e in run.events("start")):
        for e in sorted((e for kind in ("receive", "send") for e in run.events(kind) if e.ask), key=lambda e: e.ordinal):
            if e.from_ and not e.ask.answer:
                numbers[e.on, -e.from_, e.ask.id] = e.ordinal
                found[e.ordinal] = Exchange(e, text_of(e.ask.body).split("\r\n")[2::2])
            elif e.to and e.ask.answer:
                replies.append((numbers.get((e.on, -e.to[0], e.ask.id)), e, e.ask.body))
    completions = {(e.on, e.raw.boot, e.client, e.request): e for e in run.events("history.Complete")}
    for e in run.events("history.Invoke"):
        key = e.on, e.raw.boot, e.client, e.request
        if not e.client:  # A command such as `fill` makes requests of its own.
            found.setdefault(key, Exchange(e, [word for op in e.ops for word in (op.f.upper(), text_of(op.key), text_of(op.value)) if word]))
        if x := found.get(key) or found.get(run.input_of(e).ordinal):
            x.invoke, x.complete = e, completions.get(key)
    for key, e, body in replies:
        if key in found and not found[key].end:
            found[key].end, found[key].reply = e, text_of(body)
    return sorted(found.values(), key=lambda x: x.start.ordinal)


def receipts_of(run):
    """Maps the ordinal of each `do` command to the events in which nodes received it."""
    receipts = {e.ordinal: [] for e in run.events("operator") if "do" in e.command}
    for order in run.events("order"):
        for e in run.events("operator", run.events("start", None, order, on=order.on)[-1], order):
            m = e.command and e.command.do
            if m and order.on in m.nodes and (m.verb, m.words) == (order.verb, order.words) and all(r.on != order.on for r in receipts[e.ordinal]):
                receipts[e.ordinal].append(order)
                break
    return receipts


def exchanges_by_event(run):
    return {e.ordinal: x for x in run.derived(exchanges_of) for e in (x.start, x.invoke) if e}


def exchange(s):
    """Returns the request of the statement's incident."""
    e, known = s.root, s.run.derived(exchanges_by_event)
    if e.command:
        e = s.run.derived(receipts_of)[e.ordinal][0] if e.command.do else s.run.events("request", client=USER, request=e.raw.seq)[0]
    if e.raw.protocol == "caller":  # The command went to a client, which passed it on to a server.
        e = next(x.start for x in known.values() if x.start.from_ == e.on and x.start.raw.cause > e.ordinal and x.words == e.words[1:]
                 and x.start.on in s.incident.nodes)
    while e.ordinal not in known and e.ordinal != s.run.input_of(e).ordinal:
        e = s.run.event(e.raw.previous)
    return known[e.ordinal]


def answered(s, node=None, text=None):
    x = exchange(s)
    assert x.end.ordinal <= s.now.ordinal and node in (None, x.end.on)
    assert text is None or text.lower() == s.incident.request.text.lower()
    return x


def reply_left(s):
    """A reply to a closed connection is recorded, but it goes nowhere."""
    end = exchange(s).end
    return end and not s.run.events("disconnect", s.root, end, on=end.on, client=end.client)


def is_shown_as(value, text):
    return text.strip('"') == ("no value" if value is None else value) or (text.endswith("...") and value.startswith(text[:-3]))


@rules.past("({You|A client}|{node}) sent {request} to {node}")
def sent(s, actor, client, text, node):
    x = exchange(s)
    assert x.start.on == node and client == x.start.get("from")
    commands = [e for e in s.so_far("operator") if e.ordinal == s.root.ordinal or (x.start.client, x.start.request) == (USER, e.raw.seq)]
    assert (actor == "You") == any(not e.automatic for e in commands) or client
    if text == "an increment":
        assert x.words[0].upper().startswith("INCR"), x.words
        return
    assert "batch" in text or all(map(is_shown_as, " ".join([x.words[0].upper(), *x.words[1:]]).split(), text.split())), x.words


@rules.past("Orrery delivered it directly, so it bypassed the faulty link to the clients")
def bypassed(s):
    start = exchange(s).start
    assert (start.client or USER) == USER and any(w.link(start.on, CLIENTS) for w in s.run.worlds(start, s.now))


@rules.present("{node} has not answered {request} yet")
def unanswered(s, node, _text):
    x = exchange(s)
    assert x.start.on == node and not (x.end and x.end.ordinal <= s.now.ordinal) and not s.since("exit", node=node)


@rules.past("{node} (acknowledged the write|returned the values)")
def acknowledged(s, node):
    assert answered(s, node).accepted


@rules.past("{request} was (acknowledged|answered) in {duration}")
def acknowledged_in(s, text, took):
    x = answered(s, None, text)
    assert x.accepted and took == x.end.ns - min(s.root.ns, x.start.ns)
    assert not s.run.world(x.end).blocked(x.end.on, CLIENTS) or (x.start.client or USER) == USER


@rules.past("{node} [acknowledged the write and ]returned {value}")
def returned(s, node, value):
    x = answered(s, node)
    assert x.accepted and (x.reply[0] == "*" or is_shown_as(x.value, value)), x.reply


@rules.past("{request} returned {value} in {duration}")
def returned_in(s, text, value, took):
    returned(s, None, value)
    acknowledged_in(s, text, took)


@rules.past('{node} answered with the error "{text}"')
def quoted_error(s, node, text):
    assert answered(s, node).reply.startswith("-" + text.removesuffix("..."))


@rules.past("{node} answered with an error, because {clause}")
def explained_error(s, node, _reason):
    assert not answered(s, node).accepted


@rules.past("The request did not succeed on {node}")
def declined(s, node):
    assert re.search(r"(?m)^(-|[$*]-1|_|:0)", answered(s, node).reply)


@rules.past("{node} returned {value} and changed nothing, because the request's condition did not hold")
def condition_failed(s, node, value):
    returned(s, node, value)
    assert {"NX", "XX", "IFEQ", "GT", "LT", "SETNX", "MSETNX", "EXEC", "EXPIRE", "PEXPIRE"} & {word.upper() for word in exchange(s).words}


@rules.past('{node} answered "{text}"')
def answered_directly(s, node, text):
    assert text.endswith(" ".join(answered(s, node).words)) and exchange(s).accepted


@rules.duty
def every_ask_is_listed(run, statements):
    listed = {exchange(s).start.ordinal for s in statements if s.step and s.text.startswith("You sent") and s.root.on}
    for x in (x for x in run.derived(exchanges_of) if x.start.ordinal <= run.looks[-1].ordinal):
        assert x.start.client != USER or not x.end or x.start.ordinal in listed or x.start.raw.protocol == "twopc", x.words


@rules.past("{request} (failed|had no known outcome) after {duration}")
def failed_after(s, text, took):
    declined(s, None)
    assert took == answered(s, None, text).end.ns - s.root.ns


@rules.past("The client cannot tell whether the (write|request) took effect", "{request} (took effect, but the client was not told|never took effect)")
def unknown_outcome(s, _text=None):
    assert not (exchange(s).accepted and reply_left(s))


@rules.past("{node} {went down|ran out of disk space and shut down|hit a disk error and shut down}[ before it could (receive the request|finish)]")
def went_down(s, node, how):
    end = s.since("exit", node=node)[0]
    assert how == "went down" or (end.code and ("space" in how) == ("full" in s.run.world(end).disks[node]))


@rules.past("{node} lost the client's connection[ before it could finish]")
def disconnected(s, node):
    assert node == exchange(s).start.on and s.since("disconnect", on=node, client=exchange(s).invoke.client)


@rules.past("({request}|A request|The command) got no answer, because {clause}")
def no_answer(s, text, _reason):
    assert not (text and s.incident.request and reply_left(s))


@rules.past("You sent {request} to {node}, which was paused")
def sent_to_paused(s, text, node):
    assert all(map(is_shown_as, s.root.line.split(), f"ask n{node} {text}".split()))
    assert node in s.run.world(s.root).paused and not s.root.automatic


@rules.present("{node} has not received {request}")
def still_queued(s, node, _text):
    assert s.root.nodes == [node] and not s.since("request", client=USER, request=s.root.raw.seq)


@rules.past("{node} received the request after resuming")
def received_after_pause(s, node):
    assert exchange(s).start.on == node


@rules.past("(The request|{request}) waited {duration} for {node} to resume")
def waited_for_resume(s, _text, waited, node):
    start = exchange(s).start
    asked = next(e for e in s.so_far("operator") if e.raw.seq == start.request)
    assert start.on == node and waited == start.ns - asked.ns and node in s.run.world(asked).paused


rules.timeless("The times shown exclude that wait")


def receivers(s):
    return {e.on for e in s.run.derived(receipts_of)[s.root.ordinal] if e.ordinal <= s.now.ordinal}


@rules.past('{nodes} received the command')
def command_received(s, nodes):
    assert nodes == receivers(s)


@rules.present('{nodes} (has|have) not received the command', '{nodes} was still starting, so it missed "{text}"')
def command_not_received(s, nodes, _text=None):
    assert nodes <= set(s.root.nodes) - receivers(s)


@rules.past('{nodes} rejected "{text}"', "{nodes} rejected the command: {text}")
def command_rejected(s, nodes, _text):
    for node in nodes:
        receipt = next((e for e in s.run.derived(receipts_of).get(s.root.ordinal, ()) if e.on == node), Record(verb="ask"))
        refusals = [e for name in s.so_far("start", on=node)[-1].types if name.endswith("OrderRefused") for e in s.since(name, on=node)]
        assert (receipt.on and refusals) or (receipt.verb == "ask" and not answered(s, node).accepted)
