"""Suggest names for one that does not exist."""

import re
from collections.abc import Iterable
from difflib import SequenceMatcher

ALIKE = 0.6
RESPELT = 0.88


def nearest(name: str, known: Iterable[str], max_: int = 3) -> list[str]:
    """Return known names that are similar, the most similar first."""
    ratings = [
        (SequenceMatcher(None, name, other).ratio() + 0.3 * (name in other or other in name), other)
        for other in set(known)
    ]
    return [
        other for rating, other in sorted(ratings, key=lambda r: (-r[0], r[1])) if rating >= ALIKE and other != name
    ][:max_]


def is_respelt(key: str, other: str) -> bool:
    """Whether two keys are probably the same setting, spelt differently: api.url and API_URL, but not KEY_1 and KEY_2."""
    one, two = (re.sub(r"[^a-z0-9]", "", k.lower()) for k in (key, other))
    same_numbers = re.findall(r"\d+", one) == re.findall(r"\d+", two)
    return key != other and same_numbers and SequenceMatcher(None, one, two, autojunk=False).ratio() >= RESPELT
