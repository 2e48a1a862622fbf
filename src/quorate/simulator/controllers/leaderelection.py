"""Leader election of kube-controller-manager and kube-scheduler through Leases.

A cluster has one process of each, so there are no competitors. But a restarted process (a cluster loaded from disk, a fault
that has ended) has a new identity and waits until the Lease of the old one has expired.

Each process renews its Lease every two seconds of simulated time, so leader election is off by default.
"""

from collections.abc import Iterable
from functools import partial
from hashlib import sha256
from typing import Any, Final, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration, Instant
from quorate.kube.names import LEASES
from quorate.kube.objects import name_of, namespace_of, spec_of
from quorate.kube.ports import Reader
from quorate.kube.times import micro_time_text
from quorate.simulator.loop import Backoff
from quorate.simulator.runtime.controller import Action, Controller, Create, Key, Plan, Update, Watch, normal

# Acquire and renew a Lease (client-go: tools/leaderelection, with the default periods of both processes).

NAMESPACE = "kube-system"
RETRY_PERIOD: Final[Duration] = 2 * SECOND
"""--leader-elect-retry-period: how often a leader renews and a candidate tries to acquire."""
LEASE_DURATION_SECONDS: Final = 15
"""--leader-elect-lease-duration, in seconds."""


class Elector(NamedTuple):
    """One process (LeaderElector). `observed_record`: (holder, renewTime) as last observed, unchanged since `observed_time`."""

    identity: str
    observed_record: tuple[str, str] = ("", "")
    observed_time: Instant = 0
    is_leader: bool = False


class Snapshot(NamedTuple):
    key: Key
    lease: Obj | None
    elector: Elector | None


def namespace_created(process: str, _: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """Start when kube-system is created. From then on the process syncs by its retry period."""
    is_created = old is None and new is not None and name_of(new) == NAMESPACE
    return ((NAMESPACE, process),) if is_created else ()


def leader_changed(process: str, _: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The process, when its Lease is created or gets a new holder."""
    if new is None or name_of(new) != process or namespace_of(new) != NAMESPACE:
        return ()
    return ((NAMESPACE, process),) if old is None or _holder(old) != _holder(new) else ()


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot:
    return Snapshot(key, reader.get(LEASES, *key), memory)


def decide(source: str, snapshot: Snapshot, now: Instant) -> Plan:
    """`source`: the component of the events."""
    elector, lease = snapshot.elector or _new_elector(snapshot.key, now), snapshot.lease
    if lease is None:
        return _plan(elector, now, Create(LEASES, _lease(snapshot.key, _spec(elector, now, acquired=now))))
    old_spec = spec_of(lease)
    if _holder(lease) == elector.identity:
        if not elector.is_leader:
            message = f"{elector.identity} became leader"
            event = normal(lease, "LeaderElection", message, component=source)
            return _plan(elector._replace(is_leader=True), now, event)
        return _plan(elector, now, Update(LEASES, {**lease, "spec": {**old_spec, **_spec(elector, now)}}))
    if elector.is_leader:  # lost its lease: the process exits and a new one starts
        elector = _new_elector(snapshot.key, now)
    record = (_holder(lease), old_spec.get("renewTime") or "")
    if elector.observed_record != record:
        elector = elector._replace(observed_record=record, observed_time=now)
    # Clocks may differ, so the lease expires by the local time since the record last changed, not by its renewTime.
    if (
        _holder(lease)
        and now < elector.observed_time + int(old_spec.get("leaseDurationSeconds") or LEASE_DURATION_SECONDS) * SECOND
    ):
        return _plan(elector, now)
    transitions = int(old_spec.get("leaseTransitions") or 0) + 1
    spec = {**old_spec, **_spec(elector, now, acquired=now, transitions=transitions)}
    return _plan(elector, now, Update(LEASES, {**lease, "spec": spec}))


def _plan(elector: Elector, now: Instant, *actions: Action) -> Plan:
    return Plan(actions, requeue_at=now + RETRY_PERIOD, memory=elector)


def _holder(lease: Obj) -> str:
    return spec_of(lease).get("holderIdentity") or ""


def _lease(key: Key, spec: Obj) -> Obj:
    meta = {"name": key[1], "namespace": key[0]}
    return {"apiVersion": "coordination.k8s.io/v1", "kind": "Lease", "metadata": meta, "spec": spec}


def _spec(elector: Elector, now: Instant, *, acquired: Instant | None = None, transitions: int = 0) -> Obj:
    """Return the fields of a renewal; with `acquired` those of an acquisition."""
    spec = {
        "holderIdentity": elector.identity,
        "leaseDurationSeconds": LEASE_DURATION_SECONDS,
        "renewTime": micro_time_text(now),
    }
    if acquired is None:
        return spec
    return {**spec, "acquireTime": micro_time_text(acquired), "leaseTransitions": transitions}


def _new_elector(key: Key, now: Instant) -> Elector:
    """Return a new process. Its identity is host name and UUID, as in Kubernetes, but derived from the time: reproducible."""
    text = sha256(f"{key[1]} {now}".encode()).hexdigest()
    return Elector(f"quorate_{text[:8]}-{text[8:12]}-4{text[13:16]}-a{text[17:20]}-{text[20:32]}")


_PROCESSES = (("kube-controller-manager", "kube-controller-manager"), ("kube-scheduler", "default-scheduler"))
"""(process, source of its LeaderElection event). The scheduler uses the name of its first profile."""

CONTROLLERS = tuple(
    Controller(
        name=f"lease-of-{process}",  # faults select all controllers of a process by the process's name
        watches=(
            Watch("namespaces", partial(namespace_created, process)),
            Watch(LEASES, partial(leader_changed, process)),
        ),
        take_snapshot=take_snapshot,
        decide=partial(decide, source),
        backoff=Backoff(RETRY_PERIOD, RETRY_PERIOD),
        user=f"system:{process}",
        field_manager=process,
    )
    for process, source in _PROCESSES
)
