"""The arrows and bands of an incident's sequence diagram."""

import re

from grammar import PLACEHOLDERS, Duration, Rules

rules = Rules()
CLIENT_LANE = 65536


def latest_versions(run):
    """Returns each incident with the last look at which it was on display."""
    return list({x.id: (look, x) for look in run.looks for x in look.incidents.values()}.values())


def bands_of(run, *styles):
    """Yields each band with its incident, and the time until which it is drawn."""
    for look, x in run.derived(latest_versions):
        yield from ((x, band, band.to_ns or look.ns) for band in x.bands if band.style in styles)


def worlds_during(run, band, until_ns):
    """Returns the states that lasted for some time within a band."""
    worlds = run.worlds(run.event(1), run.looks[-1])
    ends = [w.ns for w in worlds[1:]] + [until_ns]
    return [w for w, end_ns in zip(worlds, ends) if max(w.ns, band.from_ns) < min(end_ns, until_ns)]


@rules.duty
def arrows_are_messages(run, _):
    for look, x in run.derived(latest_versions):
        for arrow in (a for a in x.messages if CLIENT_LANE not in (a.from_, a.to)):
            send, end = run.event(arrow.send_event), arrow.receive_event and run.event(arrow.receive_event)
            assert (send.raw.kind, send.on, send.ns) == ("send", arrow.from_, arrow.sent_ns) and arrow.to in send.to, (x.event, arrow)
            if arrow.fate == "DELIVERED":
                assert (end.raw.kind, end.on, end.ns, end.raw.cause) == ("receive", arrow.to, arrow.received_ns, send.ordinal), (x.event, arrow)
                continue
            assert not any(e.cause == send.ordinal and e.on == arrow.to for e in run.deliveries(send, look)), (x.event, arrow)
            assert arrow.fate != "DROPPED" or (end.raw.kind, end.raw.cause) == ("drop", send.ordinal), (x.event, arrow)
            assert arrow.fate != "RECEIVER_DOWN" or any(arrow.to not in w.nodes - w.down for w in run.worlds(send, look)), (x.event, arrow)


@rules.duty
def bands_show_the_faults(run, _):
    for x, band, until_ns in bands_of(run, "DOWN", "PAUSED", "CUT_OFF", "LEADING", "SUSPECTING", "INFORMED", "WAITING"):
        for w in worlds_during(run, band, until_ns):
            alive = band.node in w.nodes - w.down
            assert band.style != "DOWN" or not alive, (x.event, band)
            assert band.style != "PAUSED" or band.node in w.paused, (x.event, band)
            assert band.style != "CUT_OFF" or any(w.blocked(band.node, peer) or w.blocked(peer, band.node) for peer in {*w.nodes, *w.protocols}), (x.event, band)
            assert band.style in ("DOWN", "CUT_OFF") or alive, (x.event, band)


@rules.duty
def bands_are_as_long_as_their_labels_say(run, _):
    for x, band, until_ns in bands_of(run, "MEASURE", "WAITING"):
        if stated := re.search(f"(?:in|after|for) ({PLACEHOLDERS['duration']})$", band.label):
            assert Duration(stated[1]) == until_ns - band.from_ns, (x.event, band)
