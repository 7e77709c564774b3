"""ABD with the value as the tiebreaker of its version. A new request replaces an unfinished one."""

from orrery import Node

node = Node()
replica = [0, 0]  # The version and the value.
operation = None
current_round = 0


@node.on("init")
async def init(request):
    global replica, current_round
    replica = max([replica, *await node.disk.load()])
    current_round = int(node.random() * 1e9)
    node.reply(request)


@node.on("query")
def query(message):
    node.send(message.src, {"type": "query_ok", "round": message.body["round"], "pair": replica})


@node.on("store")
async def store(message):
    global replica
    if message.body["pair"] > replica:
        await node.disk.append(message.body["pair"])
    replica = max(replica, message.body["pair"])
    node.send(message.src, {"type": "store_ok", "round": message.body["round"]})


def start_round(storing):
    global current_round
    current_round += 1
    operation.update(storing=storing, replied=set())
    for member in node.ids:
        node.send(member, {"type": "store" if storing else "query", "round": current_round, "pair": operation["pair"]})


def finish(body):
    global operation
    node.reply(operation["client"], body)
    operation = None


@node.on("read")
@node.on("write")
def begin(request):
    global operation
    mine = operation = {"client": request, "pair": [0, 0]}
    node.after(0.8, lambda: operation is mine and finish({"type": "error", "code": 0 if mine["storing"] else 11}))
    start_round(storing=False)


@node.on("query_ok")
@node.on("store_ok")
def count_reply(message):
    if not operation or message.body["round"] != current_round:
        return
    operation["replied"].add(message.src)
    version, value = operation["pair"] = max(operation["pair"], message.body.get("pair", operation["pair"]))
    if len(operation["replied"]) <= len(node.ids) // 2:
        return
    request = operation["client"].body
    if operation["storing"]:
        finish({} if request["type"] == "write" else {"value": value if version else None})
        return
    if request["type"] == "write":
        operation["pair"] = [version + 1, request["value"]]
    start_round(storing=True)


node.run()
