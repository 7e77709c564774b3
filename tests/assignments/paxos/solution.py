"""Paxos for each key, with a task for each request. A ballot is a round, a node and that node's incarnation."""

import asyncio
import sys
from collections import defaultdict

from orrery import Node, RPCError

node = Node()
NO_BALLOT = [0, "", 0]
acceptors = defaultdict(lambda: {"promised": NO_BALLOT, "accepted": NO_BALLOT, "value": None})
rounds = defaultdict(int)  # The highest round that this node has seen for each key.
chosen = {}
incarnation = 0


@node.on("init")
async def init(request):
    global incarnation
    for record in await node.disk.load():
        if record == "started":
            incarnation += 1
        else:
            acceptors[record["key"]] = record["state"]
    await node.disk.append("started")
    node.reply(request)


@node.on("prepare")
@node.on("accept")
async def vote(request):
    key, ballot = request.body["key"], request.body["ballot"]
    state = acceptors[key]
    rounds[key] = max(rounds[key], ballot[0])
    if ballot >= state["promised"]:
        state = {**state, "promised": ballot}
        if request.body["type"] == "accept":
            state.update(accepted=ballot, value=request.body["value"])
        acceptors[key] = state
        await node.disk.append({"key": key, "state": state})
    node.reply(request, {**state, "phase": [request.body["type"], key, ballot]})


async def ask(member, body):
    """Returns an acceptor's state, or None. A reply from before a restart can have the same msg_id."""
    try:
        reply = await node.rpc(member, body, timeout=0.5)
    except RPCError:
        return None
    return reply if reply.get("phase") == [body["type"], body["key"], body["ballot"]] else None


async def ask_majority(body):
    """Returns the replies of a majority that supports the ballot, or None."""
    votes = []
    for call in asyncio.as_completed([ask(member, body) for member in node.ids]):
        reply = await call
        if reply and reply["promised"] > body["ballot"]:
            rounds[body["key"]] = max(rounds[body["key"]], reply["promised"][0])
            return None
        votes += [reply] if reply else []
        if len(votes) > len(node.ids) // 2:
            return votes
    return None


async def run_ballot(key, value):
    rounds[key] += 1
    ballot = [rounds[key], node.id, 0 if "reuse-ballot" in sys.argv else incarnation]
    promises = await ask_majority({"type": "prepare", "key": key, "ballot": ballot})
    if not promises:
        return
    latest = max(promises, key=lambda promise: promise["accepted"])
    value = value if latest["value"] is None else latest["value"]
    if await ask_majority({"type": "accept", "key": key, "ballot": ballot, "value": value}):
        chosen[key] = value


@node.on("propose")
async def propose(request):
    key, deadline, backoff = request.body["key"], node.now() + 2, 0.05
    while key not in chosen and node.now() < deadline:
        await run_ballot(key, request.body["value"])
        if key not in chosen:
            await asyncio.sleep(node.random() * backoff)
            backoff = min(2 * backoff, 0.4)
    if key in chosen:
        node.reply(request, {"value": chosen[key]})


node.run()
