"""One displayed sentence, with the events that a rule may compare it with."""

import dataclasses
import re

from grammar import Duration, parse_count, split_sentences


class Abbreviated(Exception):
    """A long list such as "n1, n2 and seven other nodes" does not say which nodes it means."""


@dataclasses.dataclass
class Statement:
    run: object
    now: dict  # The look at which the sentence was on display. Like an event, it has `ns` and `ordinal`.
    incident: dict  # As in proto/incident.proto.
    place: str  # "headline", "step" or "status".
    step: dict | None
    paragraph: str  # The whole text of that place, which says what "it" refers to.
    text: str
    new: bool  # The paragraph was not on display at the previous look.

    @property
    def root(self):
        return self.run.event(self.incident.event)

    @property
    def event(self):
        """The event that the step cites."""
        return self.run.event(self.step.event)

    @property
    def world(self):
        return self.run.world(self.now)

    def since(self, kind, /, **fields):
        """Returns the events from the incident's root until now."""
        return self.run.events(kind, self.root, self.now, **fields)

    def so_far(self, kind, /, **fields):
        return self.run.events(kind, None, self.now, **fields)

    def parse_nodes(self, text):
        named = frozenset(map(int, re.findall(r"\bn(\d+)", text)))
        if not (others := re.fullmatch(r"all (\w+) nodes", text) or re.search(r"(\w+) other nodes", text)):
            return named
        size = len(named) + parse_count(others[1])
        candidates = {w.nodes for w in self.run.worlds(self.root, self.now)} if text.startswith("all ") else set()
        candidates = candidates or ({frozenset(self.step.nodes)} if self.step and self.paragraph.startswith(text) else ())
        fitting = [nodes for nodes in candidates if len(nodes) == size and named <= nodes]
        if len(fitting) != 1:
            raise Abbreviated
        return fitting[0]

    def arguments(self, rule, texts):
        parsers = {"node": lambda text: int(text[1:]), "nodes": self.parse_nodes, "count": parse_count, "duration": Duration}
        return [None if text is None else parsers.get(kind, str)(text) for kind, text in zip(rule.kinds, texts)]


def statements_of(run):
    """Yields each sentence when it appears, and each headline and status again for as long as it stays."""
    shown = set()
    for look in run.looks:
        before, shown = shown, set()
        for x in look.incidents.values():
            places = [("headline", None, x.headline), *(("step", step, step.sentence) for step in x.steps), ("status", None, x.waiting)]
            for place, step, paragraph in places:
                shown.add(key := (x.id, place, paragraph))
                if key not in before or not step:
                    for text in split_sentences(paragraph):
                        yield Statement(run, look, x, place, step, paragraph, text, key not in before)


def nodes_of(events):
    return {e.on for e in events}
