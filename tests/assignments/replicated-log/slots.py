"""A log with one key in lin-kv for each offset. It keeps the latest commit instead of the highest."""

import asyncio
import sys

from orrery import Node, RPCError

PRECONDITION_FAILED = 22
node = Node()
logs = {}


async def read_or_none(key):
    try:
        return (await node.rpc("lin-kv", {"type": "read", "key": key}, None))["value"]
    except RPCError:
        return None


@node.on("send")
async def send(request):
    key, record = request.body["key"], request.body["msg"]
    log = logs.setdefault(key, {})
    offset = max(log, default=-1) + 1
    while True:
        claim = {"type": "cas", "key": f"log/{key}/{offset}", "from": record, "to": record, "create_if_not_exists": True}
        if "reserves-first" in sys.argv:  # A crash then leaves a reservation that no poll gets past.
            claim.update({"from": [record], "to": [record]})
        try:
            await node.rpc("lin-kv", claim, 0.06)
            break
        except RPCError as error:
            offset += error.code == PRECONDITION_FAILED
    if "reserves-first" in sys.argv:
        await node.lin_kv.write(claim["key"], record)
    log[offset] = record
    node.reply(request, {"offset": offset})


async def fetch(key, first):
    log, offset = logs.setdefault(key, {}), first
    while True:
        while offset in log:
            offset += 1
        if not isinstance(record := await read_or_none(f"log/{key}/{offset}"), int):
            return key, [[i, log[i]] for i in range(first, offset)]
        log[offset] = record


@node.on("poll")
async def poll(request):
    records = await asyncio.gather(*(fetch(key, first) for key, first in request.body["offsets"].items()))
    node.reply(request, {"msgs": dict(records)})


@node.on("commit_offsets")
async def commit(request):
    await asyncio.gather(*(node.lin_kv.write(f"committed/{key}", offset) for key, offset in request.body["offsets"].items()))
    node.reply(request)


@node.on("list_committed_offsets")
async def list_offsets(request):
    keys = request.body["keys"]
    offsets = await asyncio.gather(*(read_or_none(f"committed/{key}") for key in keys))
    node.reply(request, {"offsets": {key: offset for key, offset in zip(keys, offsets) if offset is not None}})


node.run()
