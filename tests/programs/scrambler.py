"""A unique-ids node that changes its files at random. It exits unless each restart finds them as they were at its last sync."""

import contextlib
import hashlib
import json
import mmap
import os
import random
import shutil
import sys
import tempfile
from pathlib import Path

TREE = Path(tempfile.gettempdir(), "tree")


def pick_path():
    return TREE.joinpath(*random.choices("abc", k=random.randint(1, 2)))


def link_unnamed_file(path):
    with open(os.open(TREE, os.O_TMPFILE | os.O_WRONLY), "wb", buffering=0) as file:
        file.write(b"unnamed")
        os.link(f"/proc/self/fd/{file.fileno()}", path, src_dir_fd=file.fileno(), follow_symlinks=True)


def change_contents(path):
    data, offset = random.randbytes(random.randint(1, 9000)), random.randrange(200000)
    with open(path, random.choice(["r+b", "r+b", "a+b", "w+b"]), buffering=0) as file:
        fd = file.fileno()
        file.seek(offset // 20)
        random.choice([lambda: file.write(data), lambda: os.pwrite(fd, data, offset), lambda: os.writev(fd, [data, data]),
                       lambda: file.truncate(offset), lambda: os.posix_fallocate(fd, offset, len(data)),
                       lambda: mmap.mmap(fd, 0).write(data[:1])])()


def change_something():
    path = pick_path()
    with contextlib.suppress(OSError, ValueError):
        random.choice([*[change_contents] * 6, os.mkdir, os.mkdir, os.unlink, shutil.rmtree, link_unnamed_file,
                       lambda _: os.truncate(path, 5), lambda _: os.link(pick_path(), path),
                       *[lambda _: os.rename(pick_path(), path)] * 3])(path)


def describe_tree():
    return repr([(str(path), path.is_file() and hashlib.sha256(path.read_bytes()).hexdigest()) for path in sorted(TREE.rglob("*"))])


def sync_tree():
    Path("expected").write_text(describe_tree())
    for path in "expected", *TREE.rglob("*"):
        fd = os.open(path, os.O_RDONLY)
        os.fsync(fd)
        os.close(fd)


for line in sys.stdin:
    message = json.loads(line)
    if message["body"]["type"] == "init" and TREE.exists():
        assert describe_tree() == Path("expected").read_text()
    elif not TREE.exists():
        TREE.mkdir()
        sync_tree()
    for _ in range(10):
        change_something()
    if random.random() < 0.2:
        sync_tree()
    body = {"type": message["body"]["type"] + "_ok", "in_reply_to": message["body"]["msg_id"], "id": os.urandom(8).hex()}
    print(json.dumps({"src": message["dest"], "dest": message["src"], "body": body}), flush=True)
