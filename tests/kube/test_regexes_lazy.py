"""Patterns that are compiled late are patterns like others, and all that the causes define are valid."""

import copy
import gc
import re

from quorate.diagnose.causes import load
from quorate.kube.regexes import LazyRegex, lazy_regex


def test_it_behaves_like_a_compiled_pattern() -> None:
    lazy, compiled = lazy_regex(r"(?P<host>\w+):(\d+)", re.I), re.compile(r"(?P<host>\w+):(\d+)", re.I)
    text = "db:5432, cache:6379"
    for _ in range(2):
        assert lazy.findall(text) == compiled.findall(text)
        assert lazy.sub("x", text) == compiled.sub("x", text)
        assert lazy.pattern == compiled.pattern and lazy.flags == compiled.flags
    assert copy.deepcopy(lazy).findall(text) == compiled.findall(text)


def test_the_patterns_of_the_diagnosis_are_valid() -> None:
    assert load()
    gc.unfreeze()  # What is frozen is not listed: reading a dump freezes what was loaded before it.
    patterns = [o for o in gc.get_objects() if isinstance(o, LazyRegex)]
    assert len(patterns) > 100
    assert all(p.flags is not None for p in patterns)
