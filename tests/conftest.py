"""Settings of all tests."""

import atexit
import gc
import os
import shutil
import signal
import tempfile
from collections.abc import Generator, Iterator
from types import FrameType
from unittest.mock import patch
from uuid import uuid4

import pytest
from hypothesis import HealthCheck, settings
from hypothesis.internal.conjecture import providers
from tests.envelopes import validated

from quorate.report.formats import Formats
from quorate.system.memory import collect_seldom, long_lived

collect_ignore = ["cluster"]  # make test-cluster

# Run in the background of a script, they would inherit that Ctrl-C is ignored, and so would all that they start.
signal.signal(signal.SIGINT, signal.default_int_handler)

# Worlds that tests start with quorate sim up take names of their own, whatever else runs on this machine.
os.environ["XDG_STATE_HOME"] = tempfile.mkdtemp(prefix="quorate-state-")
atexit.register(shutil.rmtree, os.environ["XDG_STATE_HOME"], ignore_errors=True)

# Never the user's cache. Each test has a folder of its own within this one, so none depends on another's entries.
CACHES = os.environ["QUORATE_CACHE_DIR"] = os.path.join(os.environ["XDG_STATE_HOME"], "cache")

# Output is not wrapped, whatever terminal the tests run in.
os.environ.pop("COLUMNS", None)
os.unsetenv("COLUMNS")  # readline, which pytest imports, sets it for child processes without changing os.environ

# Kubectl and promtool then take a quarter less time.
os.environ.setdefault("GOGC", "400")
os.environ.setdefault("GOMAXPROCS", "1")

# As in the program. Otherwise to visit all that the tests have imported takes a tenth of the time.
collect_seldom()

SEARCH_EXAMPLES = int(os.environ.get("QUORATE_EXAMPLES", "0"))
"""How many random examples `make test-search` gives each property. 0: the same few in each run."""

# Hypothesis also draws the literals of all modules that are imported, so its examples would depend on which tests ran before.
if not SEARCH_EXAMPLES:
    patch.object(providers, "_get_local_constants", providers.Constants).start()

# How long an example takes depends on what else the machine does.
ANY_LOAD = settings(deadline=None, suppress_health_check=[HealthCheck.too_slow])
settings.register_profile("repeatable", ANY_LOAD, derandomize=True, database=None)
settings.register_profile("search", ANY_LOAD, derandomize=False, print_blob=True)
settings.load_profile("search" if SEARCH_EXAMPLES else "repeatable")

LIMIT = 0 if SEARCH_EXAMPLES else 900
"""Seconds after which a test fails, so that one that hangs ends the run. The longest take half a minute on an idle machine."""


@pytest.fixture(autouse=True, scope="session")
def _validate_envelopes() -> Iterator[None]:
    """Whatever a test renders as JSON or YAML in this process must match the schema of its kind, field by field."""
    build = Formats.envelope

    with patch.object(Formats, "envelope", lambda formats: validated(build(formats))):
        yield


def _expire(signum: int, frame: FrameType | None) -> None:
    raise TimeoutError(f"the test did not end within {LIMIT} s")


@pytest.hookimpl(wrapper=True)
def pytest_collection() -> Generator[None, object, object]:
    with long_lived():
        collected = yield
    gc.freeze()
    return collected


def pytest_itemcollected(item: pytest.Function) -> None:
    """In a search, override the number of examples that a property sets for itself. A profile cannot."""
    if SEARCH_EXAMPLES and (own := getattr(item.function, "_hypothesis_internal_use_settings", None)):
        item.function._hypothesis_internal_use_settings = settings(own, max_examples=SEARCH_EXAMPLES, derandomize=False)


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol() -> Generator[None, object, object]:
    signal.signal(signal.SIGALRM, _expire)
    signal.alarm(LIMIT)
    cache = os.environ["QUORATE_CACHE_DIR"] = os.path.join(CACHES, uuid4().hex)
    try:
        return (yield)
    finally:
        signal.alarm(0)
        shutil.rmtree(cache, ignore_errors=True)
        gc.collect(1)  # the worlds of this test; a full collection can take a second
