"""Puts Python's threads under the scheduler in orrery_world.py.

The standard library builds conditions, events, semaphores, queues and futures on Lock, so they need no replacement.
"""

import _thread
import os
import sys
import threading
import time
from typing import Any, Callable, Optional

from orrery_world import ScheduledThread, replace, stable_hash, world

private: Any = threading  # For the names that its type stubs leave out.


class Lock:
    """A released lock goes to the thread that has waited longest, because no preemption would end a starvation."""

    def __init__(self) -> None:
        self._held = False
        self._waiters: list[ScheduledThread] = []

    def acquire(self, blocking: bool = True, timeout: float = -1) -> bool:
        if timeout != -1:
            _thread.allocate_lock().acquire(blocking, timeout)  # A real lock rejects an invalid timeout.
        if world.ready or world.blocked:
            world.clock_us()  # A thread that polls under a lock must eventually let the others run.
        if not self._held:
            self._held = True
            return True
        if not blocking or timeout == 0:
            return False
        self._waiters.append(world.current)
        world.wait(None if timeout < 0 else timeout, until_input=False)
        timed_out = world.current in self._waiters
        if timed_out:
            self._waiters.remove(world.current)
        return not timed_out

    def release(self, *exception: Any) -> None:
        if not self._held:
            raise RuntimeError("release unlocked lock")
        if self._waiters:
            world.wake(self._waiters.pop(0))
        else:
            self._held = False

    def locked(self) -> bool:
        return self._held

    __enter__, __exit__, _at_fork_reinit = acquire, release, __init__


def register(thread: Any, scheduled: ScheduledThread) -> None:
    thread._ident = thread._native_id = scheduled.ident
    thread._orrery_finished = threading.Event()
    private._active[scheduled.ident] = thread


def start(thread: Any) -> None:
    def body() -> None:
        nonlocal thread
        try:
            if sys.version_info >= (3, 14) and (context := thread._context) is not None:
                context.run(thread.run)
            else:
                thread.run()
        except BaseException:
            thread._invoke_excepthook(thread)
        thread._orrery_finished.set()
        del private._active[thread._ident]
        thread = None  # Destructors must run while this thread still has its turn.
        world.run_next()

    if thread.ident is not None:
        raise RuntimeError("threads can only be started once")
    scheduled = ScheduledThread(body)
    register(thread, scheduled)
    thread._started.set()
    world.ready.append(scheduled)
    world.suspend(world.ready)


def start_new_thread(function: Callable[..., Any], args: Any, kwargs: Any = None) -> Optional[int]:
    thread = threading.Thread(target=function, args=args, kwargs=kwargs, daemon=True)
    thread.start()
    return thread.ident


def join(thread: Any, timeout: Optional[float] = None) -> None:
    if thread.ident is None:
        raise RuntimeError("cannot join thread before it is started")
    if thread is threading.current_thread():
        raise RuntimeError("cannot join current thread")
    thread._orrery_finished.wait(timeout)


def is_alive(thread: Any) -> bool:
    world.clock_us()  # The caller may be polling.
    return thread.ident is not None and not thread._orrery_finished.is_set()


def shutdown() -> None:
    """Python calls this function when the main thread ends."""
    for callback in reversed(private._threading_atexits):
        callback()
    private.main_thread()._orrery_finished.set()
    while running := [thread for thread in threading.enumerate() if thread.is_alive() and not thread.daemon]:
        running[0].join()


def replace_threads() -> None:
    import functools
    import queue

    replace(threading, Lock=Lock, _allocate_lock=Lock, _CRLock=None, _time=time.monotonic, _shutdown=shutdown)
    replace(threading.Thread, start=start, join=join, is_alive=is_alive)
    replace(functools, RLock=threading.RLock)  # Before Python 3.12, cached_property holds this lock.
    replace(_thread, start_new_thread=start_new_thread)
    replace(queue, time=time.monotonic, SimpleQueue=getattr(queue, "_PySimpleQueue"))
    # The default size of a thread pool must not depend on the machine.
    replace(os, **{name: lambda: 8 for name in ("cpu_count", "process_cpu_count") if hasattr(os, name)})


def order_thread_futures() -> None:
    from concurrent.futures import _base

    replace(_base.Future, __hash__=stable_hash)
    replace(_base, id=stable_hash)  # wait() locks futures in the order of their IDs.


def adopt_main_thread() -> None:
    """Call this after the last fork, because threading's own fork handler needs the real thread IDs."""
    main = threading.main_thread()
    private._active.clear()
    private._dangling.clear()
    replace(threading, get_ident=lambda: world.current.ident, get_native_id=lambda: world.current.ident)
    replace(threading.Thread, __hash__=stable_hash)
    register(main, world.current)
