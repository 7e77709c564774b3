"""A run's raw events and the incidents that a viewer saw, as reported by player.c."""

import bisect
import collections
import json
import subprocess
from operator import attrgetter, methodcaller

from world import worlds_of

MS = 1_000_000
LOOK_AFTER_MS = (40, 200, 600)  # After that, a viewer looks once per LOOK_EVERY_MS.
LOOK_EVERY_MS = 1500
EVENTS_MAX = 150_000  # Some settings flood the network, and a wait then ends early.
INDEXED_FIELDS = ("ns", "on")  # Every event has these fields. The first one narrows a search most.


class Record(dict):
    """A JSON object with attribute access. The JSON omits empty lists and unset messages, so a missing field is ()."""

    def __getattr__(self, key):
        # Python gets here only after a slow, failed lookup, so later reads of this field use a property.
        setattr(Record, key, property(methodcaller("get", key.rstrip("_"), ())))
        return getattr(self, key)


DECODER = json.JSONDecoder(object_hook=Record)
ORDINAL = attrgetter("ordinal")
Delivery = collections.namedtuple("Delivery", "ordinal on from_ cause")


def flatten(raw):
    """Returns an event with the fields of its body or trace. `on` is the node that emitted the event."""
    event = Record(raw.get("trace", raw.get("view", raw.body)))
    event.update(ordinal=raw.ordinal, ns=raw.mono_ns, on=raw.node, raw=raw)
    if raw.kind in ("send", "receive"):
        event["name"], event["message"] = next(((k, v) for k, v in dict(raw.message).items() if isinstance(v, dict)), ("", Record()))
    return event


def text_of(field):
    """Decodes a bytes field, which the JSON gives in hexadecimal unless it is printable."""
    return bytes.fromhex(field[2:]).decode(errors="replace") if field.startswith("0x") else field


def deliveries_of(run):
    return list(map(Delivery._make, run.query("deliveries")))


def between(events, first, last):
    begin = bisect.bisect_left(events, first.ordinal, key=ORDINAL) if first else 0
    end = bisect.bisect_right(events, last.ordinal, key=ORDINAL) if last else len(events)
    return events[begin:end]


class NotStarted(Exception):
    pass


class Run:
    """A script such as "raft 1 5 slow pre_vote=true; 4000; kill n1; 500" has the player's arguments, waits and commands."""

    def __init__(self, player, arguments):
        self.process = subprocess.Popen([player, *arguments.split()], stdin=subprocess.PIPE, stdout=subprocess.PIPE, bufsize=65536)
        self.script = [arguments]
        self.looks = []  # Each has a time, the newest event, and the incidents on display by ID.
        self.cache = {}  # For whatever is derived from the events so far.

    def __enter__(self):
        return self

    def __exit__(self, *_):
        self.process.communicate()

    @property
    def protocol(self):
        return self.script[0].split()[0]

    def query(self, line):
        try:
            self.process.stdin.raw.write(line.encode() + b"\n")
        except BrokenPipeError:
            pass  # The player's last line says why it has ended.
        answer = self.process.stdout.readline()
        if not answer.endswith(b"\n"):
            if self.process.wait() == 2:
                raise NotStarted(answer.decode())
            raise RuntimeError(f"the player crashed: {'; '.join(self.script)}; {line}")
        return DECODER.decode(answer.decode())

    def act(self, command):
        """Returns why the cluster rejected the command, or None."""
        error = self.query(command)
        self.script += [] if error else [command]
        return error

    def wait(self, ms):
        self.script.append(str(ms))
        self.cache.clear()
        stops = [0, *(at for at in LOOK_AFTER_MS if at < ms), *range(LOOK_EVERY_MS, ms, LOOK_EVERY_MS), ms]
        for begin, end in zip(stops, stops[1:]):
            ns, newest, update = self.query(f"wait {end - begin}")
            shown = self.looks[-1].incidents if self.looks else {}
            if update.retained:
                merged = {**shown, **{x.id: x for x in update.incidents}}
                shown = {number: merged[number] for number in update.retained}
            suspicions = update.suspicions or (self.looks[-1].suspicions if self.looks else Record())
            self.looks.append(Record(ns=ns, ordinal=newest, incidents=shown, suspicions=suspicions))
            if newest > EVENTS_MAX:
                break

    def watch_recording(self, script):
        """Looks at the incidents at regular intervals, until just before the nodes are shut down."""
        end_ms = (self.query("events operator")[-1].mono_ns - 1) // MS
        for begin_ms in range(0, end_ms, 1000):
            self.wait(min(1000, end_ms - begin_ms))
        self.script = script
        return self

    def derived(self, function):
        """Returns function(run), which is computed only once."""
        if function not in self.cache:
            self.cache[function] = function(self)
        return self.cache[function]

    def event(self, ordinal):
        if ordinal not in self.cache:
            raw = self.query(f"event {ordinal}")
            self.cache[ordinal] = raw and flatten(raw)
        return self.cache[ordinal]

    def events(self, kind, /, first=None, last=None, **fields):
        """Returns the events of a kind or trace type from `first` to `last`. A set as a field's value allows any member."""
        if kind not in self.cache:
            self.cache[kind] = [flatten(raw) for raw in self.query(f"events {kind}")]
        found = self.cache[kind]
        for key in INDEXED_FIELDS:
            if isinstance(fields.get(key), int):
                found = self.index(kind, key).get(fields.pop(key), [])
                break
        found = between(found, first, last)
        for key, wanted in fields.items():
            key, allowed = key.rstrip("_"), wanted if isinstance(wanted, (set, frozenset)) else (wanted,)
            found = [e for e in found if e.get(key) in allowed]
        return found

    def index(self, kind, key):
        """Groups the events of a kind by the value of a field."""
        if (name := ("index", kind, key)) not in self.cache:
            groups = self.cache[name] = {}
            for e in self.cache[kind]:
                groups.setdefault(e[key], []).append(e)
        return self.cache[name]

    def deliveries(self, first, last):
        """Returns the "receive" events without their messages, which take far longer to decode."""
        return between(self.derived(deliveries_of), first, last)

    def input_of(self, event):
        """Returns the message, timer, request or other input that a node was handling when it emitted the event."""
        effects = ("send", "append", "truncate", "snapshot", "read", "reply", "move", "view", "trace", "drop", "held", "disconnect")
        while event.raw.kind in effects and event.raw.previous:
            event = self.event(event.raw.previous)
        return event

    def worlds(self, first, last):
        """Returns every state that the cluster was in from one event to another."""
        every = self.derived(worlds_of)
        begin = bisect.bisect_right(every, first.ordinal, key=ORDINAL)
        end = bisect.bisect_right(every, last.ordinal, key=ORDINAL)
        return every[begin - 1:end]

    def world(self, event):
        every = self.derived(worlds_of)
        return every[bisect.bisect_right(every, event.ordinal, key=ORDINAL) - 1]
