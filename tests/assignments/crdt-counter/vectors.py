"""A PN-counter whose whole state is one flat list, which it gossips on a timer."""

from orrery import Node

node = Node()
totals = [0] * 6  # The increments and the decrements of each of the three nodes.


@node.on("add")
def add(request):
    delta = request.body["delta"]
    totals[2 * node.ids.index(node.id) + (delta < 0)] += abs(delta)
    node.reply(request)


def merge(message):
    totals[:] = map(max, totals, message.body["totals"])


def gossip():
    for peer in node.peers:
        node.send(peer, {"type": "state", "totals": totals})


node.on("read")(lambda request: node.reply(request, {"value": sum(totals[::2]) - sum(totals[1::2])}))
node.on("state")(merge)
node.every(0.4, gossip)
node.run()
