"""The data of ConfigMaps and Secrets as `kubectl describe` prints it: at the left margin, whatever it holds."""

import re
from collections.abc import Sequence
from itertools import pairwise

from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex

_KEY = lazy_regex(r"^([\w.-]+):\n----\n", re.M)
_END = lazy_regex(r"^(?:BinaryData\n====|Events:)", re.M)
_SIZE = lazy_regex(r"^([\w.-]+):\s+(?:\d+ bytes|\S+)$", re.M)


def start_of_data(lines: Sequence[str]) -> int | None:
    """Return the number of the heading above the data; None if there is none."""
    return next((i for i, pair in enumerate(pairwise(lines)) if pair == ("Data", "====")), None)


def is_within_data(lines: Sequence[str]) -> bool:
    """Whether the last of these lines of a description belongs to the data of a ConfigMap."""
    for i in range(len(lines) - 1, 0, -1):
        if lines[i] == "BinaryData" or lines[i].startswith("Events:"):
            return False
        if lines[i] == "----" and lines[i - 1].endswith(":"):
            return True
    return False


def with_data(kind: str, lines: Sequence[str]) -> Obj:
    """Return a Secret with its keys, or a ConfigMap with its data unless that was cut off. `lines` begin with the heading."""
    text = "\n".join(lines[2:]) + "\n"
    if kind == "Secret":
        return {"data": dict.fromkeys(_SIZE.findall(text), "")}
    end = _END.search(text)
    if end is None:
        return {}
    _, *parts = _KEY.split(text[: end.start()])
    return {"data": {key: value.rstrip("\n") for key, value in zip(parts[::2], parts[1::2], strict=True)}}
