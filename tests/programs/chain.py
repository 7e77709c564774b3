"""Chain replication without reads. The master, n1, removes a node whose heartbeats stop from the chain n2, n3, n4."""

from orrery import Node

node = Node()
chain = ["n2", "n3", "n4"]
last_heard = {}
pending = []


@node.on("write")
def handle_write(request):
    pending.append(request)
    node.send(chain[1], {"type": "update"})


@node.on("update")
def handle_update(request):
    if node.id == chain[-1]:
        node.send(chain[0], {"type": "ack"})
    else:
        node.send(chain[-1], {"type": "update"})


@node.on("ack")
def handle_ack(request):
    while pending:
        node.reply(pending.pop())


@node.on("beat")
def handle_beat(request):
    last_heard[request.src] = node.now()
    node.send(request.src, {"type": "config", "chain": " ".join(chain)})


@node.on("config")
def handle_config(request):
    chain[:] = request.body["chain"].split()


def tick():
    node.event("tick", {})
    if pending:
        node.send(chain[1], {"type": "update"})
    if node.id != "n1":
        node.send("n1", {"type": "beat", "sent": node.now()})
        return
    alive = [name for name in chain if node.now() - last_heard.get(name, node.now()) < 0.3]
    if alive != chain:
        chain[:] = alive
        node.event("reconfigured", {"length": len(chain)})


node.every(0.1, tick)
node.run()
