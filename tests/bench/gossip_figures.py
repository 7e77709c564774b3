"""Our gossip beside HashiCorp's Serf, which is SWIM with Lifeguard, too. Serf runs with -profile=lan, its
default: by the documentation of memberlist, on which it is built, a ping a second that may take half of
it, news to 3 members every 200 ms, all compared every 30 s, and suspicions of 4 pings times log10 of the
members, up to 6 times longer while nobody confirms them. Ours runs with the same times, and with its own.

Our defaults give up on a suspected member sooner, so only the rows with Serf's times compare the two
implementations. Both configurations are also reported as a ratio to Serf.

Serf and ours take turns. In its turn each has several clusters at once, as long as they have few members."""

import json
import os
import signal
import statistics
import subprocess
import sys
import time

from raft_clusters import Failed, begin
from turns import QUICK

LIVES = {5: 4, 20: 4, 50: 2, 100: 1}
LIMIT_S = 220
ALONE = ["unshare", "--user", "--map-root-user", "--net", "--pid", "--fork", "--kill-child", "--mount-proc",
         "sh", "-c", 'ip link set lo up && mount -t tmpfs tmpfs /dev/shm && exec python3 "$@"', "sh",
         os.path.join(os.path.dirname(__file__), "gossip_life.py")]
SERF, SAME, OURS = "serf", "gossip with serf's times", "gossip"
# A ping that may take longer than a third of the time to the next is refused.
TURNS = (
    {SERF: ["serf", "-profile=lan"]},
    {OURS: ["gossip"],
     SAME: ["gossip", "ping_ms=1000", "ping_timeout_ms=333", "interval_ms=200", "fanout=3", "suspicion=4"]},
)
# What is measured, its name, its unit, in how many of them, and how ours should stand beside Serf's.
FIGURES = (
    ("converged", "last started until all know all, or 10 s", "ms", 1000, None),
    ("first", "killed until the first calls it failed", "ms", 1000, None),
    ("all", "killed until all call it failed", "ms", 1000, 0.5),
    ("packets", "messages a node", "/s", 1, 1),
    ("bytes", "bytes a node", "/s", 1, None),
    ("kib", "private memory a node", "KiB", 1, None),
    ("suspicions", "suspicions as one pauses for 1 s", "", 1, 1),
    ("mistakes", "called failed though alive", "", 1, 1),
)
MOST_KIB = 1024


def live(turn, nodes, until):
    """What the lives gave, by kind."""
    lives = [(kind, begin([*ALONE, system, str(nodes), *settings], stdout=subprocess.PIPE))
             for kind, (system, *settings) in turn.items() for _ in range(LIVES[nodes])]
    results = {kind: [] for kind in turn}
    try:
        for kind, process in lives:
            out = process.communicate(timeout=max(0, until - time.monotonic()))[0]
            if process.returncode != 0:
                raise Failed(f"{kind} with {nodes} nodes could not be measured")
            results[kind].append(json.loads(out))
    except subprocess.TimeoutExpired:
        raise Failed(f"{kind} with {nodes} nodes was not done after {LIMIT_S} s in all") from None
    finally:
        for _, process in lives:
            process.kill()
            process.wait()
    return results


def say(nodes, results):
    for key, what, unit, scale, most in FIGURES:
        medians = {}
        for kind in (SERF, SAME, OURS):
            measured = [scale * result[key] for result in results[kind]]
            value = medians[kind] = statistics.median(measured)
            line = {"what": f"{nodes} nodes, {what}: {kind}", "value": round(value, 2), "unit": unit,
                    "range": [round(min(measured), 2), round(max(measured), 2)]}
            bar = MOST_KIB if key == "kib" else most and most * medians[SERF]
            if kind == OURS and bar is not None:
                line |= {"aim": f"<= {bar:.4g}", "met": round(value, 2) <= round(bar, 2)}
            print(json.dumps(line), flush=True)
        if key == "all":
            for kind, timeouts in ((SAME, "Serf's timeouts"), (OURS, "our default timeouts")):
                print(json.dumps({"what": f"{nodes} nodes, {what}: ratio to Serf with {timeouts}",
                                  "value": round(medians[kind] / medians[SERF], 2), "unit": "x"}), flush=True)


def stop(*_):
    raise KeyboardInterrupt


def main():
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, stop)
    until = time.monotonic() + LIMIT_S
    try:
        for nodes in map(int, os.environ.get("ORRERY_BENCH_NODES", "5" if QUICK else "5 20 50 100").split()):
            results = {}
            for turn in TURNS:
                results |= live(turn, nodes, until)
            say(nodes, results)
    except Failed as why:
        print(f"bench gossip: {why}", file=sys.stderr)
        return 1
    except KeyboardInterrupt:
        return 130
    return 0


if __name__ == "__main__":
    sys.exit(main())
