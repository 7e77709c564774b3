#!/usr/bin/env python3
"""store.py WORKLOAD [local]: a correct node for any workload, which keeps all of its state in lin-kv.

With the argument "local", each node keeps the state in its own memory, which is wrong for every
workload except echo. With "per-key", a poll first calls lin-kv twice for each of its keys.
"""

import copy
import sys

from orrery import KEY_DOES_NOT_EXIST, PRECONDITION_FAILED, Node, RPCError

node = Node()
workload, local = sys.argv[1], "local" in sys.argv
memory = {}


async def atomically(key, operation, body):
    """Applies the operation to the dictionary that is stored under the key."""
    while not local:
        try:
            old = await node.lin_kv.read(key)
        except RPCError as error:
            if error.code != KEY_DOES_NOT_EXIST:
                raise
            old = {}
        new = copy.deepcopy(old)
        result = operation(new, body)
        try:
            if new != old:
                await node.lin_kv.cas(key, old, new, create=True)
            return result
        except RPCError as error:
            if error.code != PRECONDITION_FAILED:
                raise
    return operation(memory.setdefault(key, {}), body)


def generate(state, body):
    state["last"] = state.get("last", 0) + 1
    return {"id": state["last"]}


def add(state, body):
    state.setdefault("values", []).append(body.get("message", body.get("element", body.get("delta"))))


def read(state, body):
    values = state.get("values", [])
    if workload == "lin-kv":
        if "value" not in state:
            raise RPCError(KEY_DOES_NOT_EXIST)
        return {"value": state["value"]}
    return {"messages" if workload == "broadcast" else "value": sum(values) if "counter" in workload else values}


def write(state, body):
    state["value"] = body["value"]


def cas(state, body):
    if read(state, body)["value"] != body["from"]:
        raise RPCError(PRECONDITION_FAILED)
    state["value"] = body["to"]


def send(state, body):
    log = state.setdefault(body["key"], [])
    log.append([len(log), body["msg"]])
    return {"offset": len(log) - 1}


def poll(state, body):
    return {"msgs": {key: state.get(key, [])[first:] for key, first in body["offsets"].items()}}


def commit_offsets(state, body):
    committed = state.setdefault("committed", {})
    committed.update({key: max(offset, committed.get(key, 0)) for key, offset in body["offsets"].items()})


def list_committed_offsets(state, body):
    return {"offsets": {key: offset for key, offset in state.get("committed", {}).items() if key in body["keys"]}}


def txn(state, body):
    for step in (steps := copy.deepcopy(body["txn"])):
        f, key, value = step[0], str(step[1]), step[2]
        if f == "r":
            step[2] = state.get(key)
        else:
            state[key] = state.get(key, []) + [value] if f == "append" else value
    return {"txn": steps}


def serve(kind, operation):
    @node.on(kind)
    async def handler(request):
        for _ in range(2 * len(request.body["offsets"]) if kind == "poll" and "per-key" in sys.argv else 0):
            await node.lin_kv.cas("probe", 0, 0, create=True)
        key = request.body["key"] if workload == "lin-kv" else "state"
        node.reply(request, await atomically(key, operation, request.body))


for function in (generate, add, read, write, cas, send, poll, commit_offsets, list_committed_offsets, txn):
    serve(function.__name__, function)
serve("broadcast", add)
node.on("topology")(node.reply)
node.on("echo")(lambda request: node.reply(request, {"echo": request.body["echo"]}))
node.run()
