"""An echo node that uses asyncio and no library. The argument, "pipe" or "executor", says how it reads stdin.

It waits a random time before each reply, and sends itself values that must be the same in every run of a seed.
"""

import asyncio
import datetime
import json
import random
import sys
import uuid


async def main():
    reader = asyncio.StreamReader()
    if "pipe" in sys.argv:
        await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
    while line := await (reader.readline() if "pipe" in sys.argv else asyncio.to_thread(sys.stdin.readline)):
        request = json.loads(line)
        body = request["body"]
        if body["type"] == "note":
            continue
        await asyncio.sleep(random.random() / 10)
        reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
        if "echo" in body:
            reply["echo"] = body["echo"]
        note = {"type": "note", "values": [str(uuid.uuid4()), str(datetime.datetime.now()), *{"a", "b"}]}
        for dest, outgoing in ((request["src"], reply), (request["dest"], note)):
            print(json.dumps({"src": request["dest"], "dest": dest, "body": outgoing}), flush=True)


asyncio.run(main())
