"""Runs Orrery's side of a comparison as a user does: `orrery sandbox`, with recording, narration and live checking.

A figure is reported together with the number of events that the observer dropped, and with whether it was still
checking, because live checking stops in a very long run. A benchmark fails if the recording stops.
For shell scripts, `sandbox.py LABEL` reports the same about the only active run."""

import json
import os
import signal
import subprocess
import sys

from raft_clusters import Cluster, Failed, FirstOfResp, begin, resp_ask, wait_for

ORRERY = os.path.join(os.environ["ORRERY_BIN"], "orrery")
IDLE_EVENTS_MAX = 1000  # An idle cluster emits fewer events than this between two status requests.


def settled_status(env=None):
    """Returns the status once the observer has read and checked its backlog, which would otherwise slow down the next system."""
    newest = 0

    def poll():
        nonlocal newest
        done = subprocess.run([ORRERY, "status", "--json"], env=env, capture_output=True, text=True, check=False)
        if done.returncode != 0:
            raise Failed(f"the sandbox did not report its status: {done.stderr.strip()}")
        status = json.loads(done.stdout)
        before, newest = newest, status["newest"]
        return status if newest - before < IDLE_EVENTS_MAX and "catching up" not in status["trouble"] else None

    status = wait_for("the end of the observer's backlog", poll)
    if not status["recording"] or "recording stopped" in status["trouble"]:
        raise Failed(f"the sandbox is not recording: {status['trouble']}")
    return status


def count_dropped(status):
    """The timeline shows a gap only after the node's next event, so this also reads the nodes' own counts."""
    return max(status["holes"], sum(node["lost"] for node in status["nodes"]))


def is_checking(status):
    return "live checking stopped" not in status["trouble"]


def report_observer(label, dropped, checking):
    print(json.dumps({"what": f"{label}, dropped", "value": dropped, "unit": "events", "aim": "0", "met": dropped == 0}))
    print(json.dumps({"what": f"{label}, live checking", "value": "on" if checking else "stopped"}), flush=True)


class Sandbox(Cluster):
    """Subclasses name the protocol and the number of nodes."""

    First = FirstOfResp

    def __init__(self, folder, *settings, level="full"):
        super().__init__(folder)
        self.settings, self.level = list(settings), level
        self.env = os.environ | {"XDG_STATE_HOME": folder, "XDG_RUNTIME_DIR": folder}
        self.dropped = 0
        self.loads = {}  # Maps a label to the events that were dropped, and to whether checking was still on.

    def start(self):
        words = [ORRERY, "sandbox", self.protocol, "--nodes", str(self.nodes), "--level", self.level, "--json",
                 "--disk", f"{self.folder}/disks", *(word for s in self.settings for word in ("--set", s))]
        observer = begin(words, env=self.env, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE)
        self.processes.append(observer)
        line = observer.stdout.readline()
        if not line:
            raise Failed(f"the {self.protocol} sandbox did not start")
        nodes = json.loads(line)["nodes"][:self.nodes]
        self.ports, self.pids = [n["client_port"] for n in nodes], [n["pid"] for n in nodes]
        self.start_viewer()

    def start_viewer(self):
        """The observer narrates and checks a run only once somebody watches it."""
        path = f"{self.folder}/incidents"
        with open(path, "w", encoding="utf-8") as incidents:
            self.processes.append(begin([ORRERY, "incidents", "--follow", "--json"], env=self.env, stdout=incidents))
        wait_for("the narration", lambda: os.path.getsize(path) or None)

    def leads(self, i):
        return b"role:master" in resp_ask(self.ports[i], "INFO", "replication")

    def settle(self, label=None):
        """Call this after every load. A load without a label is a warm-up, and is not reported."""
        status = settled_status(self.env)
        if label:
            earlier, _ = self.loads.get(label, (0, True))
            self.loads[label] = earlier + count_dropped(status) - self.dropped, is_checking(status)
        self.dropped = count_dropped(status)

    def report_observer(self):
        for label, (dropped, checking) in self.loads.items():
            report_observer(label, dropped, checking)
        self.loads = {}

    def end(self):
        for p in self.processes:
            p.send_signal(signal.SIGINT)
            p.communicate()
        super().end()


class Raft(Sandbox):
    name = protocol = "raft"
    nodes = 3
    # As in etcd, a follower waits for at least the election timeout. etcd waits up to twice as long, but nodes on
    # one machine need less spread to avoid split votes (figure 16 of the Raft paper).
    SPREAD = 1.5

    def __init__(self, folder, times=None, level="full"):
        super().__init__(folder, level=level)
        if times:
            heartbeat, election = times
            self.settings = [f"heartbeat_ms={heartbeat}", f"election_ms_min={election}",
                             f"election_ms_max={self.SPREAD * election:.0f}"]


class TrustingRaft(Raft):
    """A follower treats a reset connection to the leader like an election timeout."""

    name = "raft with trust_resets"

    def __init__(self, folder, times=None):
        super().__init__(folder, times)
        self.settings.append("trust_resets=true")


def main():
    try:
        status = settled_status()
    except Failed as why:
        sys.exit(f"{sys.argv[1]}: {why}")
    report_observer(sys.argv[1], count_dropped(status), is_checking(status))


if __name__ == "__main__":
    main()
