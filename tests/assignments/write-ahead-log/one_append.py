"""A store that appends each write separately, and leaves any batching to the disk."""

import sys

from orrery import Node

node = Node()
data = {}


@node.on("init")
async def init(request):
    records = await node.disk.load()
    data.update((str(key) if "string-keys" in sys.argv else key, value) for key, value in records)
    node.reply(request)


@node.on("write")
async def write(request):
    await node.disk.append([request.body["key"], request.body["value"]])
    data[request.body["key"]] = request.body["value"]
    node.reply(request)


node.on("read")(lambda request: node.reply(request, {"value": data.get(request.body["key"])}))
node.run()
