"""Pods that do once more what a failed pod has tried: workflow engines create a new one for each try of a task."""

import re
from collections.abc import Mapping
from typing import Any

from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import controller_of
from quorate.kube.pod import is_ready, phase
from quorate.model.evidence import Evidence

OF_TRY = lazy_regex(r"(?:^|[/_.-])(?:try|retry|retries|attempt)(?:$|[_.-])|hash$|uid$|job[-_]?id$", re.I)
"""Labels and annotations in which the tries of one task differ."""
NUMBER = lazy_regex(r"[-_.]?(?:retry|try|attempt)[-_.]?\d+$|\(\d+\)$|-[a-z0-9]{5,12}$", re.I)
"""What follows the name of a task in the names of its tries."""


def successful_retry(evidence: Evidence, pod: Obj) -> Obj | None:
    """Return the later pod that has done, or does, the work of a failed pod; None if there is none."""
    meta = pod["metadata"]
    created = str(meta.get("creationTimestamp") or "")
    if phase(pod) != "Failed" or not meta.get("labels"):
        return None
    for other in evidence.list("pods", meta.get("namespace", "")):
        is_later = str(other["metadata"].get("creationTimestamp") or "") > created
        if is_later and (phase(other) == "Succeeded" or is_ready(other)) and _task(other) == _task(pod):
            return other
    return None


def _task(pod: Obj) -> tuple[object, ...]:
    """Return what all tries of a task have in common."""
    meta, owner = pod["metadata"], controller_of(pod) or {}
    notes = {k: NUMBER.sub("", str(v)) for k, v in _same(meta.get("annotations") or {}).items() if k.endswith("-name")}
    images = tuple(str(c.get("image")) for c in pod["spec"].get("containers") or ())
    return NUMBER.sub("", str(meta["name"])), _same(meta.get("labels") or {}), notes, images, owner.get("uid")


def _same(values: Mapping[str, Any]) -> dict[str, Any]:
    return {k: v for k, v in values.items() if not OF_TRY.search(k)}
