"""Finds in a dump the output of `kubectl get --raw /api/v1/nodes/NAME/proxy/stats/summary`, which is no Kubernetes object."""

import json
import re
from collections.abc import Iterator
from contextlib import suppress
from typing import Any

from quorate.sources.dump import json_text
from quorate.sources.dump.reader import DumpFiles

MAX_BYTES = 8 << 20
"""The summary of a full node has about one megabyte."""


def kubelet_summaries(files: DumpFiles) -> Iterator[Any]:
    """Yield the JSON documents that tell about claims: files of their own, or documents of a YAML file."""
    for member in files.members:
        if (member.is_manifest or member.path == "<stdin>") and member.size <= MAX_BYTES:
            with suppress(OSError):  # reading the objects has reported it
                yield from _summaries(member.read())


def _summaries(text: bytes) -> Iterator[Any]:
    for document in re.split(rb"(?m)^---.*$", text) if b'"pvcRef"' in text else ():
        with suppress(json.JSONDecodeError):
            yield json_text.loads(document)
