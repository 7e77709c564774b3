#!/usr/bin/env python3
"""A broadcast node that floods each new value to its neighbors and retries until they acknowledge it.

With the argument "no-retry", it sends each value once, so a partition loses values.
"""

import sys

from orrery import Node, RPCError

node = Node()
values = set()
neighbors = []


async def forward(dest, body):
    if "no-retry" in sys.argv:
        return node.send(dest, body)
    try:
        await node.rpc(dest, body, timeout=0.5)
    except RPCError:
        node.spawn(forward, dest, body)


@node.on("topology")
def topology(request):
    neighbors[:] = request.body["topology"][node.id]
    node.reply(request)


@node.on("broadcast")
def broadcast(request):
    value = request.body["message"]
    if value not in values:
        values.add(value)
        node.state({"values": len(values), "newest": value})
        for dest in neighbors:
            if dest != request.src:
                node.spawn(forward, dest, {"type": "broadcast", "message": value})
    node.reply(request)


@node.on("read")
def read(request):
    node.reply(request, {"messages": sorted(values)})


node.run()
