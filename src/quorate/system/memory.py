"""Settings of Python's garbage collector for a simulated cluster: many long-lived objects and hardly any cycles."""

import gc
import time
from collections.abc import Iterator
from contextlib import contextmanager


def collect_seldom() -> None:
    """Collect rarely. A full collection visits the whole simulated cluster, so its cost per pod grows with the number of pods."""
    gc.set_threshold(50_000, 20, 100)


def collect_now() -> float:
    """Free all cycles, and return the seconds until that is worth its cost again. For a process that runs for weeks.

    After `collect_seldom`, Python looks at objects that were in use during two collections only once in 100 million allocations.
    """
    began = time.thread_time()
    gc.collect()
    return max(60.0, 500 * (time.thread_time() - began))


@contextmanager
def long_lived() -> Iterator[None]:
    """Count what is created here as old at once: modules and the objects of a dump hold no garbage."""
    was_enabled = gc.isenabled()
    gc.disable()
    try:
        yield
    finally:
        gc.freeze()
        gc.unfreeze()  # into the oldest generation
        if was_enabled:
            gc.enable()


@contextmanager
def short_lived_world() -> Iterator[None]:
    """Collect once, after the simulated cluster created here is garbage. Earlier collections would scan it in vain."""
    was_enabled = gc.isenabled()
    gc.disable()
    gc.freeze()
    gc.unfreeze()  # what exists already counts as old, and is not visited
    try:
        yield
    finally:
        if was_enabled:
            gc.collect(0)
            gc.enable()
