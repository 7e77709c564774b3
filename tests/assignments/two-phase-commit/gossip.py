"""A bank without locks. Transfers commute, so spreading them by gossip keeps every total right.

With the argument "receipts", a transfer first collects a vote from both participants."""
import asyncio
import sys

from orrery import Node

node = Node()
transfers = {}
collects_receipts = "receipts" in sys.argv


def learn(transfer):
    if transfer["txn"] not in transfers and node.id in (transfer["from"], transfer["to"]):
        if not collects_receipts:
            node.event("prepared", {"txn": transfer["txn"]})
        node.event("committed", {"txn": transfer["txn"]})
    transfers[transfer["txn"]] = transfer


@node.on("prepare")
def prepare(request):
    node.event("prepared", {"txn": request.body["txn"]})
    node.reply(request)


@node.on("transfer")
async def coordinate(request):
    if collects_receipts:
        await asyncio.gather(*(node.rpc(request.body[role], {"type": "prepare", "txn": request.body["txn"]}) for role in ("from", "to")))
    learn(request.body)
    node.reply(request)


@node.on("read")
def read(request):
    changes = {name: sum(t["amount"] * ((t["to"] == name) - (t["from"] == name)) for t in transfers.values()) for name in node.ids}
    node.reply(request, {"balances": {name: 100 + change for name, change in changes.items()}})


@node.on("gossip")
def merge(request):
    for transfer in request.body["transfers"]:
        learn(transfer)


def gossip():
    for peer in node.peers:
        node.send(peer, {"type": "gossip", "transfers": list(transfers.values())})


node.every(0.5, gossip)
node.run()
