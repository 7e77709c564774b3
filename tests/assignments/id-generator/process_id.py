"""A rebooted machine reuses process IDs and clock readings, so these IDs repeat."""

import itertools
import os
import time

from orrery import Node

node = Node()
start, counter = time.time_ns(), itertools.count()
node.on("generate")(lambda request: node.reply(request, {"id": [node.id, os.getpid(), start, next(counter)]}))
node.run()
