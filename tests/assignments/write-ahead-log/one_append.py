"""A store that appends each write separately, and leaves any batching to the disk."""

from orrery import Node

node = Node()
data = {}


@node.on("init")
async def init(request):
    data.update(await node.disk.load())
    node.reply(request)


@node.on("write")
async def write(request):
    await node.disk.append([request.body["key"], request.body["value"]])
    data[request.body["key"]] = request.body["value"]
    node.reply(request)


node.on("read")(lambda request: node.reply(request, {"value": data.get(request.body["key"])}))
node.run()
