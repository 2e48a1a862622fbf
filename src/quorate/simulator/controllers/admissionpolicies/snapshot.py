"""The snapshot of the controller: the policy itself."""

from collections.abc import Iterable
from typing import Any

from quorate.kube import Obj
from quorate.kube.ports import Reader
from quorate.simulator.runtime.plan import Key

POLICIES = "validatingadmissionpolicies.admissionregistration.k8s.io"


def policy_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    return [("", new["metadata"]["name"])] if new is not None else []


def take_snapshot(reader: Reader, key: Key, _: Any) -> Obj | None:
    return reader.get(POLICIES, *key)
