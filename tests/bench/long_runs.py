"""Prints the observer's peak resident memory after 2 and 20 million events. Arguments select protocols."""
import json
import os
import re
import subprocess
import sys
import tempfile
import time
from pathlib import Path

ORRERY = os.path.join(os.environ["ORRERY_BIN"], "orrery")
PROTOCOLS = "heartbeat raft gossip twopc quorum kafka kv cap eventual hashing breaker limiter".split()
MILLIONS = (2, 20)
if os.environ.get("ORRERY_BENCH_QUICK"):
    PROTOCOLS, MILLIONS = PROTOCOLS[:2], MILLIONS[:1]


def wait_for_events(count):
    """Returns early if the run has paused itself at the limit of its disks, or if a quiet protocol takes too long."""
    deadline = time.monotonic() + 3000
    while True:
        status = json.loads(subprocess.check_output([ORRERY, "status", "--json"]))
        if status["newest"] >= count or status["pace"] == 0 or time.monotonic() > deadline:
            return status["newest"]
        time.sleep(0.5)  # polls


def measure(protocol):
    command = [ORRERY, "sandbox", protocol, "--nodes", "5", "--sim", "--pace", "1000", "--seed", "1", "--for", "110m", "--json"]
    with subprocess.Popen(command, stdout=subprocess.PIPE) as observer:
        try:
            observer.stdout.readline()
            for millions in MILLIONS:
                events = wait_for_events(millions * 10**6)
                kib = re.search(r"VmHWM:\s*(\d+)", Path(f"/proc/{observer.pid}/status").read_text())[1]
                mb = round(int(kib) * 1024 / 1e6)
                what = f"{protocol} after {events / 1e6:.0f} million events"
                print(json.dumps({"what": what, "value": mb, "unit": "MB", "aim": "< 400", "met": mb < 400}), flush=True)
        finally:
            observer.terminate()


for name in sys.argv[1:] or PROTOCOLS:
    with tempfile.TemporaryDirectory() as folder:
        os.environ.update(XDG_STATE_HOME=folder, XDG_RUNTIME_DIR=folder)
        measure(name)
