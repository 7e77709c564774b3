"""counter.py MODE [PATH]: a unique-ids node that keeps a counter in a file. NODE in PATH stands for the node's name."""

import errno
import json
import mmap
import os
import resource
import socket
import sqlite3
import sys
from contextlib import closing, suppress
from pathlib import Path

mode, path = [*sys.argv[1:], "counter"][:2]


def sync(name):
    fd = os.open(name, os.O_RDONLY)
    os.fsync(fd)
    os.close(fd)


def count_in_file(node):
    file = Path(path.replace("NODE", node))
    number = int(file.exists() and file.read_text() or 0) + 1
    target = Path("next") if "rename" in mode else file
    fd = os.open(target, os.O_WRONLY | os.O_CREAT | (os.O_DSYNC if mode == "dsync" else 0))
    os.write(fd, b"%9d" % number)
    os.close(fd)
    if mode in ("fsync", "rename", "rename-only-file"):
        sync(target)
    target.rename(file)
    if mode in ("rename", "rename-only-folder"):
        sync(".")
    return number


def count_in_database(node):
    with closing(sqlite3.connect(path)) as database, database:
        database.execute("pragma " + {"sqlite": "synchronous = extra", "sqlite-default": "synchronous", "sqlite-wal": "journal_mode = wal"}[mode])
        database.execute("create table if not exists ids (id)")
        return database.execute("insert into ids values (0)").lastrowid


def count_in_large_file(node):
    """The file is larger than any that Orrery itself may write."""
    resource.setrlimit(resource.RLIMIT_FSIZE, (resource.RLIM_INFINITY,) * 2)
    with open(os.open(path, os.O_RDWR | os.O_CREAT), "r+b", buffering=0) as file:
        number = int.from_bytes(file.read(8), "big") + 1
        if mode == "large-rewrite":
            file.truncate(8)
        os.pwrite(file.fileno(), number.to_bytes(8, "big"), 0)
        os.pwrite(file.fileno(), b"x", 1 << 30)
        os.fsync(file.fileno())
    return number


def count_in_memory_map(node):
    with open(path, "ab+") as file:
        file.truncate(8)
        with mmap.mmap(file.fileno(), 8) as memory:
            number = int.from_bytes(memory, "big") + 1
            memory[:] = number.to_bytes(8, "big")
            memory.flush()
    return number


def count_names(node):
    os.makedirs(path, exist_ok=True)
    number = len(os.listdir(path))
    Path(path, f"{node}-{number}").touch()
    return number


def compete_for_lock(node):
    with suppress(FileExistsError):
        Path(path).touch(exist_ok=False)
    return use_no_files(node)


def use_no_files(node):
    return os.urandom(8).hex()


def fail_with_interruption(node):
    raise OSError(errno.EINTR, os.strerror(errno.EINTR))


def rotate_log(node):
    """The handler lists the folder to find the older logs."""
    import logging.handlers

    with closing(logging.handlers.TimedRotatingFileHandler(f"{path}/{node}.txt", backupCount=1)) as handler:
        handler.emit(logging.makeLogRecord({"msg": "got a request"}))
        handler.doRollover()
    return use_no_files(node)


def use_socket(node):
    if node != "n1":
        datagrams.sendto(b"hello", socket.MSG_DONTWAIT, f"{path}-n1")
    return os.urandom(8).hex()


def write_logs(node):
    """The import comes late, so that Python lists this folder and reads what another node has compiled."""
    os.makedirs(path, exist_ok=True)
    for name in ("all.txt", f"{node}.txt"):
        with open(Path(path, name), "a+") as log:
            print(node, "got a request", file=log)
    sys.path.append(path)
    __import__("library")
    return os.urandom(8).hex()


count = {"sqlite": count_in_database, "large": count_in_large_file, "mmap": count_in_memory_map, "names": count_names, "lock": compete_for_lock,
         "nothing": use_no_files, "interrupted": fail_with_interruption, "rotate": rotate_log, "socket": use_socket, "logs": write_logs}
for line in sys.stdin:
    message = json.loads(line)
    node, body = message["dest"], message["body"]
    reply = {"type": body["type"] + "_ok", "in_reply_to": body["msg_id"]}
    if body["type"] == "init" and mode == "socket":
        datagrams = socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM)
        datagrams.bind(f"{path}-{node}")
    if body["type"] == "generate":
        reply["id"] = [node, count.get(mode.split("-")[0], count_in_file)(node)]
    print(json.dumps({"src": node, "dest": message["src"], "body": reply}), flush=True)
