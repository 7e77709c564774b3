"""stepped.py MODE: an echo node that speaks the step protocol itself, and misbehaves as MODE says."""

import json
import os
import sys
import time

mode = sys.argv[1]
due = 0  # When the mode "retry" sends its next messages.


def send(src, dest, body):
    print(json.dumps({"src": src, "dest": dest, "body": body}))


def answer(m):
    body = m["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body.get("msg_id")}
    if body["type"] == "echo":
        reply["echo"] = body["echo"]
        misbehave(m, reply)
    send(m["dest"], m["src"], reply)


def misbehave(m, reply):
    while mode == "loop":
        pass
    while mode == "flood":
        send(m["dest"], m["dest"], {"type": "noise"})
    if mode == "block":
        sys.stdin.readline()
    elif mode == "crash":
        sys.exit("the last words")
    elif mode == "killed":
        os.kill(os.getpid(), 9)
    elif mode == "storm":
        send(m["dest"], m["dest"], {"type": "again"})
    elif mode == "clock":
        reply["msg_id"] = time.time_ns()
    elif mode == "log":
        print('a log line\n@state {"a":1}\n@event {"type":"b"}', file=sys.stderr, flush=True)
    elif mode == "changed":
        reply["msg_id"] = 1
    elif mode == "large-id":
        reply["msg_id"] = 2**128 - 1
    elif mode == "wall":
        reply["echo"] = reply["echo"] if abs(m["wall"] - m["now"] - 1735689600 * 10**6) < 1000 else "skewed"
    elif mode == "orphan" and os.fork() == 0:
        with open(sys.argv[2], "w") as fifo:  # The test sees the end of this file when the child dies.
            print("alive", file=fifo, flush=True)
            while True:
                pass
    elif mode == "orphan":
        os.wait()


print('{"step":1,"reset":true}', flush=True)
for line in sys.stdin:
    message = json.loads(line)
    if "reset" in message:
        print('{"step":1,"reset":true}', flush=True)
        continue
    if mode == "retry":
        if "body" not in message:
            for _ in range(5):
                send("n1", "n1", {"type": "retry"})
            due = message["now"] + 2000
        elif message["body"]["type"] != "retry":
            answer(message)
        due = due or message["now"] + 2000
        print(json.dumps({"done": True, "wake": due}, separators=(",", ":")), flush=True)
        continue
    if message["body"]["type"] == "again":
        send(message["dest"], message["dest"], message["body"])
    else:
        answer(message)
    print('{"done":true}', flush=True)
