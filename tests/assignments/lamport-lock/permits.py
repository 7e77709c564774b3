"""A Ricart-Agrawala lock that counts its permits, and whose permits carry no timestamp."""

from orrery import Node

node = Node()
clock = timestamp = missing = 0
client = None
deferred = []


@node.on("lock")
def lock(request):
    global clock, timestamp, missing, client
    clock += 1
    timestamp, client, missing = clock, request, len(node.peers)
    for peer in node.peers:
        node.send(peer, {"type": "request", "ts": timestamp})


@node.on("request")
def grant_or_defer(message):
    global clock
    clock = max(clock, message.body["ts"])
    if client and (missing == 0 or (timestamp, node.id) < (message.body["ts"], message.src)):
        deferred.append(message.src)
    else:
        node.send(message.src, {"type": "permit"})


@node.on("permit")
def count_permit(message):
    global missing
    missing -= 1
    if client and missing == 0:
        node.reply(client)


@node.on("unlock")
def unlock(request):
    global client
    while deferred:
        node.send(deferred.pop(0), {"type": "permit"})
    client = None
    node.reply(request)


node.run()
