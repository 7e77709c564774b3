"""Logs the results of everyday uses of the standard library, which must be the same in a real run and in the simulator."""

import asyncio
import concurrent.futures
import copy
import dataclasses
import datetime
import io
import logging
import logging.handlers
import os
import pathlib
import pickle
import queue
import random
import runpy
import sched
import secrets
import select
import signal
import sys
import tempfile
import threading
import time
import timeit
import uuid


def use(function):
    print("use", function.__name__, function(), file=sys.stderr)


def error_of(function, *args):
    try:
        function(*args)
    except Exception as error:
        return type(error).__name__


def is_now(seconds):
    return abs(seconds - time.time()) < 100


@use
def log_formats():
    text, records = io.StringIO(), queue.SimpleQueue()
    handler = logging.StreamHandler(text)
    handler.setFormatter(logging.Formatter("%(asctime)s|%(relativeCreated)d|%(threadName)s %(funcName)s %(message)s"))
    listener = logging.handlers.QueueListener(records, handler)
    listener.start()
    logging.getLogger("test").addHandler(logging.handlers.QueueHandler(records))
    logging.getLogger("test").warning("term %d", 3)
    listener.stop()
    moment, age_ms, rest = text.getvalue().split("|")
    return is_now(time.mktime(time.strptime(moment, "%Y-%m-%d %H:%M:%S,%f"))), 0 <= int(age_ms) < 100_000, rest


@use
def functions_as_values():
    functions = [time.time, time.monotonic, time.perf_counter_ns, time.sleep, time.gmtime, time.strftime, open, os.read,
                 os.getpid, os.urandom, os.cpu_count, select.select, threading.get_ident]
    for function in functions:
        assert type("Holder", (), {"function": function})().function is function
        assert pickle.loads(pickle.dumps(function)) is copy.deepcopy(function) is function
    entry = dataclasses.make_dataclass("Entry", [("created", float, dataclasses.field(default_factory=time.time))])
    return [function.__name__ for function in functions], time.time, is_now(entry().created)


@use
def calendars():
    texts = time.asctime(), time.ctime(), time.strftime("%c")
    moments = datetime.datetime.now(), datetime.datetime.today(), datetime.datetime.now(tz=datetime.timezone.utc)
    return ([is_now(time.mktime(time.strptime(text))) for text in texts], [is_now(moment.timestamp()) for moment in moments],
            (datetime.date.today() - moments[0].date()).days in (0, 1), time.gmtime(0).tm_year)


@use
def dates_as_values():
    moment = datetime.datetime.fromisoformat("2024-02-28T12:00:00") + datetime.timedelta(days=1)
    return (pickle.loads(pickle.dumps([moment, moment.date(), datetime.date(2024, 1, 1)])), f"{moment:%d %b}",
            type(datetime.datetime.now()) is type(moment) is type(datetime.datetime.min),
            isinstance(moment, datetime.date), issubclass(datetime.datetime, datetime.date))


@use
def invalid_arguments():
    lock = threading.Lock()
    return [error_of(*call) for call in ((time.sleep, -1), (time.sleep, None), (time.sleep, "1"), (os.urandom, -1), (lock.release,),
                                         (lock.acquire, False, 1), (lock.acquire, True, -2), (select.select, [], [], [], -1))]


@use
def random_values():
    return (random.Random(7).sample(range(99), 3), len(secrets.token_hex(4)), uuid.uuid4().version, uuid.uuid1().version,
            random.SystemRandom().randrange(1), copy.deepcopy(random.Random("n1")).random())


@use
def files():
    with tempfile.TemporaryDirectory() as folder, open(1, "w", encoding="ascii", errors="replace", closefd=False) as output:
        pathlib.Path(folder, "state").write_text("saved")
        sys.stdout.reconfigure(line_buffering=True)
        return pathlib.Path(folder, "state").read_bytes(), output.encoding, output.errors, sys.stdout.isatty(), sys.stdin.name


@use
def timers_and_threads():
    seen, scheduler = [], sched.scheduler()
    scheduler.enter(0.01, 0, seen.append, ["scheduled"])
    scheduler.run()
    timer = threading.Timer(0.01, seen.append, ["timer"])
    timer.start()
    timer.join()
    with concurrent.futures.ThreadPoolExecutor() as pool:
        return seen, timer.is_alive(), list(pool.map(abs, [-1, -2])), timeit.timeit(dict, number=2) >= 0


@use
def tasks():
    async def main():
        slow = asyncio.wait_for(asyncio.Event().wait(), 0.01)
        return await asyncio.gather(slow, asyncio.to_thread(abs, -1), return_exceptions=True)
    return asyncio.run(main()), issubclass(asyncio.Task, asyncio.Future)


@use
def signals():
    seen = []
    signal.signal(signal.SIGUSR1, lambda number, frame: seen.append(number))
    os.kill(os.getpid(), signal.SIGUSR1)
    while not seen:
        pass
    return seen


runpy.run_path(str(pathlib.Path(__file__).with_name("echo.py")))
