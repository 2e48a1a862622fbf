"""The same seed gives the same numbers, and a new stream changes no other."""

import re
import uuid

from quorate.simulator.loop import ALPHANUMERIC, RandomStreams


def test_same_seed_same_numbers() -> None:
    assert [RandomStreams(7).uid() for _ in range(2)] == [RandomStreams(7).uid()] * 2
    assert RandomStreams(7).uid() != RandomStreams(8).uid()


def test_streams_are_independent() -> None:
    alone, mixed = RandomStreams(1), RandomStreams(1)
    mixed.stream("other").random()
    assert alone.suffix() == mixed.suffix()


def test_uids_are_version_four() -> None:
    rng = RandomStreams(3)
    for _ in range(50):
        assert uuid.UUID(rng.uid()).version == 4


def test_suffixes_use_the_characters_of_generated_names() -> None:
    assert re.fullmatch(f"[{ALPHANUMERIC}]{{5}}", RandomStreams(0).suffix())
