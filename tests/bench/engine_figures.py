"""engine_figures.py NODES NAME COMMAND...: measures a heartbeat cluster. COMMAND runs a program beside the observer.

The lag is the time from an event's timestamp until `orrery timeline --follow` delivers the event to
this process. All containers share this machine's clock."""

import json
import os
import subprocess
import sys
import time
from typing import Any

RUNS, SECONDS = (1, 2) if os.environ.get("ORRERY_BENCH_QUICK") else (3, 10)
NODES, NAME, BESIDE = int(sys.argv[1]), sys.argv[2], sys.argv[3:]


def output(*command: str) -> str:
    return subprocess.run([*BESIDE, *command], stdout=subprocess.PIPE, text=True, check=True).stdout


def status() -> Any:
    return json.loads(output("orrery", "status", "--json"))


def processor_seconds(pid: int) -> float:
    fields = output("cat", f"/proc/{pid}/stat").rpartition(")")[2].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def lags_ms() -> list[float]:
    """Follows the messages that n1 receives, because following every event would add to the load."""
    follow = ["orrery", "timeline", "--follow", "--last", "1", "--json", "--pattern", "receive node=n1"]
    follower = subprocess.Popen([*BESIDE, *follow], stdout=subprocess.PIPE, text=True)
    assert follower.stdout
    lags: list[float] = []
    began = None
    for line in follower.stdout:
        now = time.time_ns()
        began = began or now
        if now - began > 1e9:  # The first second includes the time that the follower took to connect.
            lags.append((now - json.loads(line)["wall_ns"]) / 1e6)
        if now - began > (SECONDS + 1) * 1e9:
            break
    follower.terminate()
    follower.wait()
    return sorted(lags)


def measure() -> dict[tuple[str, str], float]:
    script = f"echo $$; exec orrery sandbox heartbeat --nodes {NODES} --headless --json --for 120s"
    sandbox = subprocess.Popen([*BESIDE, "sh", "-c", script], stdout=subprocess.PIPE, text=True)
    assert sandbox.stdout
    pid = int(sandbox.stdout.readline())
    sandbox.stdout.readline()  # It is printed once every node is running.
    before, processor = status(), processor_seconds(pid)
    lags = lags_ms()
    after, processor = status(), processor_seconds(pid) - processor
    first = ["orrery", "timeline", "--json", "--from", "1", "--pattern", "start"]
    starts = [json.loads(line)["mono_ns"] for line in output(*first).splitlines()]
    output("orrery", "end")
    sandbox.communicate()
    assert len(starts) == NODES and all(node["state"] == "running" for node in after["nodes"]), after
    events = after["newest"] - before["newest"]
    return {
        ("machines or pods that run nodes", ""): len({node["host"] for node in after["nodes"]}),
        ("time until every node has started", "ms"): max(starts) / 1e6,
        ("events", "/s"): events / (after["now_ns"] - before["now_ns"]) * 1e9,
        ("events dropped", ""): after["holes"],
        ("timeline lag, median", "ms"): lags[len(lags) // 2],
        ("timeline lag, 99th percentile", "ms"): lags[len(lags) * 99 // 100],
        ("observer's processor time per event", "us"): processor / events * 1e6,
    }


def main() -> None:
    runs = [measure() for _ in range(RUNS)]
    for what, unit in runs[0]:
        values = sorted(round(run[what, unit], 1) for run in runs)
        print(json.dumps({"what": f"{NAME}: {what}", "value": values[RUNS // 2], "range": [values[0], values[-1]], "unit": unit}))


if __name__ == "__main__":
    main()
