"""What each command of the manual does, in the words that it then shows."""

import os
import shutil
from dataclasses import dataclass
from typing import Callable, Optional


@dataclass
class Step:
    line: str
    shows: str = ""
    code: int = 0
    soon: bool = False    # Right a little later, when a node is up again or somebody leads.
    stays: bool = False   # Goes on in a terminal of its own, until the next one does.
    beside: bool = False  # Beside those that are there.
    skip: str = ""
    before: Optional[Callable] = None


def stays(line, shows, **more):
    return Step(line, shows, stays=True, **more)


def soon(line, shows, **more):
    return Step(line, shows, soon=True, **more)


def a_suspicion(reader):
    """A cluster of one's own, in which something has happened."""
    wrong = reader.type("./orrery sandbox heartbeat --nodes 5 --headless", stays("", "Ctrl-C ends it"))
    assert not wrong, wrong
    reader.run("./orrery kill n2")
    found = "./orrery timeline --from 1 --pattern 'heartbeat.Opinion suspected=true'"
    wrong = reader.type(found, soon("", r"e\d+"))
    assert not wrong, wrong


def six_nodes(reader):
    wrong = reader.type("./orrery sandbox heartbeat --nodes 5 --headless", stays("", "Ctrl-C ends it"))
    assert not wrong, wrong


def three_replicas(reader):
    wrong = reader.type("./orrery sandbox raft --nodes 3 --headless", stays("", "Ctrl-C ends it"))
    assert not wrong, wrong
    wrong = reader.type("./orrery status", soon("", "leads"))
    assert not wrong, wrong


def all_brokers(reader):
    """A topic gets no more copies than there are brokers at its making."""
    wrong = reader.type("kcat -b BROKER -L", soon("", " 3 brokers:"))
    assert not wrong, wrong


def a_download(reader):
    reader.run("./orrery sandbox heartbeat --nodes 3 --for 1s --headless --record Downloads/two-leaders.orr")


def a_history(reader):
    shutil.copy(f"{reader.root}/tests/histories/cas.edn", f"{reader.folder}/history.edn")


def handed_in(reader):
    os.mkdir(f"{reader.folder}/handed-in")
    for name in ("anna.html", "calm.orr", "heartbeat.orr"):
        shutil.copy(f"{reader.folder}/{name}", f"{reader.folder}/handed-in")


DOCKER = "needs a Docker engine: the kind 'container' does it"
MINUTES = "takes minutes"

PAGES = {
    "README.md": [
        stays("./orrery", "Orrery is at http://127"),
        Step("./orrery test", skip="it is what runs this"),
        stays("./orrery --terminal", "n5"),
        Step("./orrery kill n2", "kill n2"),
        soon("./orrery status", "suspected by"),
        Step("./orrery end"),
        stays("./orrery sandbox kv", "n1"),
        soon("redis-cli -p PORT set greeting hello", "OK"),
        Step("./orrery power n1", "power n1"),
        Step("./orrery restart n1", "restart n1"),
        soon("redis-cli -p PORT get greeting", "hello"),
        Step("./orrery end"),
        stays("./orrery sandbox raft --nodes 5", "n5"),
        Step("./orrery kill LEADER", "kill n", before=lambda reader: reader.type("./orrery status", soon("", "leads"))),
        soon("./orrery status", "running.*leads"),
        Step("./orrery end"),
        Step("./orrery run wal --headless --sim --seed 7 --flaw ack-before-sync", r" e\d+", 1),
        Step("./orrery sandbox heartbeat --sim --seed 7 --for 10s --headless --record calm.orr", "orrery replay calm.orr"),
        stays("./orrery fork calm.orr --at 2.5s --act 'kill n3'", "is at http://127"),
    ],
    "docs/clusters.md": [
        stays("./orrery --terminal", "n5"),
        stays("./orrery sandbox PROTOCOL --nodes 5", "n5"),
        stays("./orrery sandbox heartbeat --set detector=phi-accrual --pace 0.2", "n5"),
        Step("./orrery end"),
        stays("./orrery --watch", "Who only looks on opens http://127"),
        stays("./orrery --watch --port 7400 --host 0.0.0.0 --url http://10.0.0.1:7400", "looks on opens http://127.0.0.1:7400/#"),
        stays("./orrery --watch --port 7400 --url https://lab.example.org", "looks on opens https://lab.example.org/#"),
        Step("./orrery kill n2", "kill n2", before=six_nodes),
        Step("./orrery pause n3", "pause n3"),
        Step("./orrery resume n3", "resume n3"),
        Step("./orrery restart n2", "restart n2"),
        Step("./orrery power n1", "power n1"),
        Step("./orrery cut n1/n4", "cut n1/n4"),
        Step("./orrery heal", "heal"),
        Step("./orrery link n1 n5 --delay 200ms --jitter 50ms --loss 20%", "link n1 n5"),
        Step("./orrery disk n1 --slow 5s", "disk n1"),
        Step("--full", skip="a flag of the command before it"),
        Step("--eio", skip="a flag of the command before it"),
        Step("--well", skip="a flag of the command before it"),
        Step("./orrery disk n1 --fail-sync", "disk n1"),
        Step("./orrery clock n2 --skew 5s", "clock n2"),
        soon("./orrery break n1 --at 'receive from=2' --then pause", "break n1"),
        Step("./orrery pace 0.1", "pace 0.1"),
        Step("./orrery hold", "hold"),
        soon("./orrery deliver", "deliver"),
        Step("./orrery hold --off", "hold --off"),
        Step("./orrery link n1 clients --delay 50ms", "link n1 clients"),
        Step("./orrery cut n1/clients", "cut n1/clients"),
        Step("./orrery hold n1 clients", "hold n1 clients"),
        Step("./orrery add", "add"),
        Step("./orrery remove n6", "remove n6"),
        Step("./orrery set all interval-ms=200", "interval-ms=200"),
        Step("./orrery do n1 transfer n2", "do n1 transfer n2", before=three_replicas),
        soon("./orrery status", "suspected by", before=a_suspicion),
        stays("./orrery timeline --follow", "n5", beside=True),
        Step("./orrery timeline --from 1 --pattern 'heartbeat.Opinion suspected=true'", "suspected=true"),
        Step("./orrery why e706", "n2 was killed"),
        Step("./orrery show e706 --causes", r"led to it(.|\n)*n2 was killed"),
        Step("(umask 077; head -c 32 /dev/urandom | base64 > cluster.key)"),
        stays("./orrery run heartbeat --agents 10.0.0.1:7500 --key-file cluster.key", "agents may come to"),
        stays("./orrery agent --observer 10.0.0.1:7500 --key-file cluster.key", 'link="up"', beside=True),
        Step("(umask 077; head -c 32 /dev/urandom | base64 > cluster.key)"),
        Step("docker-compose up --build --scale node=5", skip=DOCKER),
        Step("docker-compose exec observer orrery run heartbeat --headless", skip=DOCKER),
        Step("docker-compose exec observer orrery status", skip=DOCKER),
        Step('docker kill "$(docker-compose ps -q node | head -n 1)"', skip=DOCKER),
    ],
    "docs/brokers.md": [
        stays("./orrery sandbox kafka", "n3"),
        soon("seq 1 100 | kcat -b BROKER -P -t numbers -X acks=all", "", before=all_brokers),
        soon("kcat -b BROKER -L -t numbers", "partition 0, leader"),
        Step("./orrery kill n3", "kill n3"),
        soon("kcat -b BROKER -C -t numbers -e -q", r"\b100\b"),
        Step("kcat -b BROKER -G sums -X auto.offset.reset=earliest -e -q numbers", r"\b100\b"),
        Step("./orrery do n2 topic prices 1 cleanup.policy=compact", "topic prices"),
        Step("./orrery soak kafka --minutes 5", skip=MINUTES),
        soon("seq 1 5 | kcat -b BROKER -P -t numbers -X transactional.id=writer", ""),
        soon("kcat -b BROKER -C -t numbers -e -q -X isolation.level=read_uncommitted", r"\b100\b"),
    ],
    "docs/stores.md": [
        stays("./orrery sandbox kv --nodes 1 --flaw ack-before-sync", "n1"),
        Step("./orrery disk n1 --slow 5s", "disk n1"),
        soon("redis-cli -p PORT set greeting hello", "OK"),
        Step("./orrery power n1", "power n1"),
        Step("./orrery restart n1", "restart n1"),
        Step("./orrery disk n1 --well", "disk n1"),
        soon("redis-cli -p PORT get greeting", r"^\s*$"),
        Step("./orrery end"),
        Step("./orrery check RECORDING", "failed", 1),
        stays("./orrery sandbox raft --nodes 5", "n5"),
        soon("redis-cli -p PORT set x 1", "OK"),
        Step("redis-cli -p PORT info raft", "raft_term:"),
        Step("./orrery kill n3", "kill n3"),
        soon("./orrery do n1 transfer n2", "do n1 transfer n2"),
        Step("./orrery add", "add"),
        Step("./orrery do n1 members n1 n2 n6 learners n4", "members n1 n2 n6"),
        Step("./orrery do n1 snapshot", "snapshot"),
        Step("./orrery soak --minutes 5", skip=MINUTES),
        stays("./orrery sandbox quorum --nodes 5", "n5"),
        soon("redis-cli -p PORT set x 1", "OK"),
        Step("redis-cli -p PORT set x 2 w 3", "OK"),
        Step("redis-cli -p PORT get x r 1", "2"),
        Step("redis-cli -p PORT set x 3 context 0", "OK"),
        Step("redis-cli -p PORT siblings x", r"(?s)~.*\b[23]\b.*\b[23]\b"),
        Step("./orrery do n4 race 20 n5 0 25", "do n4 race 20 n5 0 25"),
        stays("./orrery sandbox eventual", "n3"),
        Step("./orrery cut n1/n2,n3", "cut n1"),
        soon("redis-cli -p PORT incr likes", "1"),
        Step("redis-cli -p PORT sadd tags cat", "1"),
        Step("./orrery heal", "heal"),
        Step("redis-cli -p PORT get likes", "1"),
        Step("redis-cli -p PORT session", r"\d\.[0-9a-f]+\.\d"),
        Step("./orrery do n1 deal likes 200", "do n1 deal likes 200"),
        stays("./orrery sandbox hashing --set points=32", "n5"),
        soon("./orrery do n1 fill photo 1000", "do n1 fill photo 1000"),
        Step("./orrery add", "add"),
        soon("redis-cli -p PORT where photo:14", r"^n[1-6]$"),
        Step("./orrery do n3 leave", "do n3 leave"),
        Step("./orrery set all copies=2", "copies=2"),
    ],
    "docs/site.md": [
        Step("./orrery site lab", skip=MINUTES),
        Step("python3 -m http.server --directory lab", skip="serves what the line before makes"),
    ],
    "docs/recordings.md": [
        Step("./orrery recordings", "no recordings yet"),
        Step("./orrery recordings add ~/Downloads/two-leaders.orr", "is among the recordings", before=a_download),
        stays("./orrery replay two-leaders.orr", "n3"),
        stays("./orrery replay two-leaders.orr --page", "is at http://127"),
        Step("./orrery replay two-leaders.orr --rerun n2", "heartbeat"),
        Step("./orrery sandbox heartbeat --sim --seed 7 --for 10s --headless --record calm.orr", "orrery replay calm.orr"),
        stays("./orrery fork calm.orr --at 2.5s --act 'kill n3'", "is at http://127"),
        Step("./orrery fork calm.orr --at 2.5s --act 'kill n3' --headless", "They part with e"),
        Step("./orrery share calm.orr", r"^[12][\w-]+z$"),
        stays('./orrery open "$(./orrery share calm.orr)"', "is at http://127"),
        Step('./orrery open "$(./orrery share calm.orr)" --headless', "events, hash [0-9a-f]{16}"),
        Step("./orrery run heartbeat --headless --record heartbeat.orr", "invariant passed"),
        Step("./orrery export heartbeat.orr --to html -o heartbeat.html", "for any browser"),
        Step("./orrery gallery site", "index.html"),
        Step("./orrery notebook --export anna.html --name Anna", "any browser opens it"),
        Step("./orrery gallery handed-in-site handed-in/*", "index.html", before=handed_in),
        Step("./orrery check handed-in/*.orr", "2 files: 2 proven"),
        Step("./orrery check RECORDING", "passed"),
        Step("./orrery check RECORDING --consistency sequential", "no client sent any request", 3),
        Step("./orrery check history.edn", "passed", before=a_history),
    ],
    "docs/simulator.md": [
        Step("./orrery sim heartbeat --seeds 200", "200 seeds, 0 failed"),
        Step("./orrery sim kv --seed 7", "hash "),
        Step("./orrery sim kv --seeds 50 --flaw no-checksum", "replay: orrery sim kv", 1),
        Step("./orrery sim limiter --seeds 200", "200 seeds, 0 failed"),
        Step("./orrery sim raft --seeds 1000", skip=f"{MINUTES}: the kind 'sim' does it"),
        Step("./orrery sim raft --seeds 1000 --first --flaw commit-old-terms", skip=f"{MINUTES}: the kind 'sim' does it"),
        Step("./orrery sim heartbeat --seed 7 --nodes 10 --seconds 2000 --record long.orr", "hash "),
        stays("./orrery replay long.orr --page", "is at http://127"),
    ],
    "docs/labs.md": [
        Step("./orrery labs check labs/stopped/lab.yaml", "is right"),
        stays("./orrery run stopped", "is at http://127"),
        Step("./orrery run stopped --headless", "invariant passed"),
        Step("./orrery run stopped --headless --sim --seed 7", "invariant passed"),
        Step("./orrery run stopped --headless --flaw short-timeout", "was violated", 1),
    ],
}
