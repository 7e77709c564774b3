"""Conditions for the steps in pages.py. Each is a function of the reader, or returns one.

They read JSON, files and exit codes where they can, so that rewording a message breaks no test."""

import http.client
import os
import re
import urllib.parse


def all_of(*conditions):
    return lambda reader: all(condition(reader) for condition in conditions)


def node(name, **fields):
    """The node has these values in `orrery status --json`."""
    return lambda reader: any(n["name"] == name and fields.items() <= n.items() for n in reader.status()["nodes"])


def cluster(protocol, size):
    def holds(reader):
        now = reader.status()
        return sum(n["state"] == "running" and protocol in (now["protocol"], n["group"]) for n in now["nodes"]) >= size
    return holds


def status(**fields):
    return lambda reader: fields.items() <= reader.status().items()


def down(name):
    return lambda reader: (names := [n["name"] for n in reader.running()]) and name not in names


def lists(name, field, pattern):
    """One of the node's `faults`, `settings` or `beliefs` matches."""
    return lambda reader: any(re.search(pattern, entry) for n in reader.status()["nodes"] if n["name"] == name
                              for entry in n[field])


def no_faults(name):
    return node(name, faults=[])


def event(pattern, count=1):
    return lambda reader: len(reader.events(pattern)) >= count


def believed(name, state):
    """All other running nodes last moved this peer to the given state."""
    def holds(reader):
        moves = reader.events(f"move machine=peer of={name[1:]}")
        wanted = {e["ordinal"] for e in reader.events(f"move machine=peer of={name[1:]} to={state}")}
        last = {e["lane"]: e["ordinal"] for e in moves}
        others = [n["name"] for n in reader.running() if n["name"] != name]
        return others and all(last.get(other) in wanted for other in others)
    return holds


def suspected(name):
    """Every running node has suspected it. It may have been declared dead since."""
    def holds(reader):
        lanes = {e["lane"] for e in reader.events(f"move machine=peer of={name[1:]} to=suspected")}
        return lanes and lanes >= {n["name"] for n in reader.running()}
    return holds


def clock_ahead(name, seconds):
    def holds(reader):
        offset = {e["lane"]: e["wall_ns"] - e["mono_ns"] for e in reader.json("timeline --last 100")}
        return name in offset and "n3" in offset and round((offset[name] - offset["n3"]) / 1e9) == seconds
    return holds


def holding(sender=None):
    return lambda reader: any(sender in (None, held["from"]) for held in reader.status()["oldest"])


def note_oldest(reader):
    reader.notes["oldest"] = reader.status()["oldest"][0]


def oldest_delivered(reader):
    return reader.notes["oldest"] not in reader.status()["oldest"]


def leader(reader):
    return next((n for n in reader.running() if n["leads"]), None)


def note_leader(reader):
    old = reader.wait(leader, "a leader")
    reader.notes |= {"leader": old["name"], "OLD_PORT": old["client_port"]}


def new_leader(reader):
    """Another node has won an election since note_leader()."""
    new = leader(reader)
    if not new or new["name"] == reader.notes["leader"]:
        return False
    reader.notes["NEW_PORT"] = new["client_port"]
    return "raft_role:leader" in reader.run("redis-cli -p NEW_PORT info raft")[1]


def old_leader_down(reader):
    return down(reader.notes["leader"])(reader)


def prints(line, pattern="", code=0):
    """Another command, which must change nothing, confirms the effect."""
    def holds(reader):
        result = reader.run(line)
        return result[0] == code and re.search(pattern, result[1])
    return holds


def verdict(file, value):
    return lambda reader: [result["verdict"] for result in reader.json(f"check {file}")] == [value]


def recorded(value):
    """The newest recording has this verdict."""
    return verdict("RECORDING", value)


def written(name, text=""):
    def holds(reader):
        path = f"{reader.folder}/{name}"
        if not os.path.isfile(path) or not os.path.getsize(path):
            return False
        with open(path, "rb") as file:
            return text.encode() in file.read()
    return holds


def private_key(reader):
    key = os.stat(f"{reader.folder}/cluster.key")
    return key.st_size > 32 and key.st_mode & 0o077 == 0


def ended(reader):
    return reader.terminals[-1].process.poll() is not None and not reader.json("runs")


def serves(host=None):
    """The printed loopback address serves the page, under the given name too, but under no other."""
    def holds(reader):
        url = urllib.parse.urlsplit(re.search(r"http://127\.0\.0\.\d+:\d+", reader.terminals[-1].text())[0])

        def answer(name):
            connection = http.client.HTTPConnection(url.hostname, url.port, timeout=60)
            try:
                connection.request("GET", "/", headers={"Host": name, "Accept-Encoding": "gzip"})
                return connection.getresponse().status
            finally:
                connection.close()
        return answer(host or url.netloc) == 200 and answer("other.example.org") == 403
    return holds


def spectator_url(start):
    """A second URL is printed, with a token of its own."""
    def holds(reader):
        urls = re.findall(r"https?://\S+#\S+", reader.terminals[-1].text())
        return len(urls) > 1 and urls[-1].startswith(start) and urls[-1].split("#")[1] != urls[0].split("#")[1]
    return holds


def agent_runs_nodes(reader):
    return any(n["host"] for n in reader.running())
