"""Delete old CertificateSigningRequests: an hour after the answer, or after a day without one (cleaner/cleaner.go)."""

from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.certificate_request import RESOURCE
from quorate.kube.clock import HOUR, Instant
from quorate.kube.ports import Reader
from quorate.kube.times import parse_time
from quorate.simulator.runtime.plan import IGNORE_MISSING_OR_CHANGED, Delete, Key, Plan, Ref

ANSWERED, PENDING = HOUR, 24 * HOUR


@dataclass(frozen=True, slots=True)
class Snapshot:
    """A request. `due`: when to delete it."""

    request: Obj
    due: Instant


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    """Return None for an approved request without a certificate: it waits for its signer as long as it takes."""
    request = reader.get(RESOURCE, *key)
    if request is None:
        return None
    status = request.get("status") or {}
    conditions = status.get("conditions") or ()
    if not conditions:
        return Snapshot(request, parse_time(request["metadata"]["creationTimestamp"]) + PENDING)
    answers = [
        parse_time(condition["lastUpdateTime"])
        for condition in conditions
        if condition["type"] in ("Denied", "Failed") or (condition["type"] == "Approved" and status.get("certificate"))
    ]
    return Snapshot(request, min(answers) + ANSWERED) if answers else None


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    if now <= snapshot.due:
        return Plan(requeue_at=snapshot.due + 1)
    ref, uid = Ref.of(RESOURCE, snapshot.request), snapshot.request["metadata"]["uid"]
    return Plan((Delete(ref, uid, events=IGNORE_MISSING_OR_CHANGED),))
