"""Settings of Python's garbage collector for a world: many long-lived objects and hardly any cycles."""

import gc
from collections.abc import Iterator
from contextlib import contextmanager


def collect_seldom() -> None:
    """Collect rarely. A full collection visits the whole world, so its cost per pod grows with the number of pods."""
    gc.set_threshold(50_000, 20, 100)


@contextmanager
def loading_modules() -> Iterator[None]:
    """Spare the collector the modules that are imported here: they hold no garbage, so they count as old at once."""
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
    """Collect once, when the world that is made here is garbage. Before, the collector would visit it several times in vain."""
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
