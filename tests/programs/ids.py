#!/usr/bin/env python3
"""Unique IDs from the node's name, a count of its starts on disk, and a counter.

With the argument "no-disk", the count is not saved, so IDs repeat after a restart. The init handler
also exercises the library's services and timers, and crashes if they misbehave.
"""

import itertools
import sys

from orrery import Node

node = Node()
counter = itertools.count()
starts = 0


@node.on("init")
async def init(request):
    global starts
    node.after(0, sys.exit, 1).cancel()
    await node.lin_kv.write(node.id, 1)
    await node.lin_kv.cas(node.id, 1, 2)
    assert await node.lin_kv.read(node.id) == 2
    node.event("started", {"ts": await node.timestamp(), "wall": node.wall(), "random": node.random()})
    starts = len(await node.disk.load())
    if "no-disk" not in sys.argv:
        await node.disk.append("start")
    node.reply(request)


node.on("generate")(lambda request: node.after(0.001, node.reply, request, {"id": [node.id, starts, next(counter)]}))
node.every(1, lambda: node.state({"now": node.now()}))
node.run()
