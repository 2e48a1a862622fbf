"""Diagnoses of incomplete dumps.

The result is the right cause, a less specific one that is also true, or "unknown". It is never a wrong cause or an exception,
and it says what is missing.
"""

from collections.abc import Callable, Iterable
from functools import cache
from pathlib import Path
from tempfile import TemporaryDirectory
from typing import Any

import orjson
import pytest
from scenarios.catalogue import SCENARIOS
from scenarios.cluster import NAMESPACE, ScenarioCluster, new_cluster
from scenarios.record import recorded
from scenarios.scenario import Scenario
from scenarios.targets import parse_target
from scenarios.views import VIEWS

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.diagnose.target import resolve, workloads
from quorate.kube.clock import Instant
from quorate.model.evidence import Evidence
from quorate.model.kubectl import shell_lines
from quorate.model.target import TargetError
from quorate.sources.dump.reader import Dump

Obj = dict[str, Any]

CRASH = {"crash-application", "crash-signal"}
SILENT = {"start-silent"}
CLAIM = {"claim-pending"}
LESS_SPECIFIC: dict[str, set[str]] = {
    "change-unfinished": {"partition-forgotten"},
    "registry-unreachable": {"image-not-found"},
    "registry-refused": {"image-not-found"},
    "pull-secret-missing": {"image-not-found", "registry-refused"},
    "secret-missing": {"config-error"},
    "config-map-missing": {"config-error", "unhealthy-surge"},
    "config-key-missing": {"config-error"},
    "crash-out-of-memory": CRASH,
    "crash-command": CRASH,
    "crash-signal": CRASH,
    "volume-full": CRASH,
    "volume-permission": CRASH,
    "data-corrupt": CRASH,
    "dns-not-ready": CRASH,
    "liveness-probe-wrong": CRASH,
    "readiness-probe-wrong": {"not-ready"},
    "slow-start": {"not-ready"},
    "broken-rollback": {"not-ready"},
    "bootstrap-deadlock": {"not-ready"},
    "preempted": {"insufficient-cpu"},
    "evicted": {"insufficient-cpu"},
    "sandbox-failed": SILENT,
    "mount-failed": SILENT,
    "volume-attach-failed": SILENT,
    "volume-multi-attach": SILENT,
    "storage-class-missing": CLAIM,
    "storage-class-unset": CLAIM,
    "provisioning-failed": CLAIM,
    "provisioner-silent": CLAIM,
    "no-matching-volume": CLAIM,
    "controller-backlogged": {"controller-down"},
    "writes-rejected": {"controller-down", "controller-backlogged"},
    "spec-rewritten": {"controller-down"},
    "init-stuck": {"progress-deadline"},
    "node-lost": {"terminating-stuck"},
}
"""Less specific causes that are also true, for causes whose evidence is missing."""

INVISIBLE = {
    "owner-fights",
    "spec-rewritten",
    "claim-lost",
    "set-renamed",
    "claim-terminating",
    "volume-resize-pending",
    "budget-blocks",
    "budgets-overlap",
    "headless-service-missing",
    "service-not-headless",
    "service-selector-mismatch",
}
"""Causes that cannot be found without certain objects or managedFields: the workload itself is healthy."""

BETWEEN_CRASHES = ("mute nodes", "crash-application.crashes_slowly")
"""A crash loop between two crashes, on a node that reports nothing about earlier ones."""

MIN_CORRECT = {
    "as kubectl shows it": 92,
    "mute nodes": 78,
    "no events": 80,
    "no nodes": 91,
    "no revisions": 92,
    "get all,events": 78,
    "get all": 64,
    "workloads and pods": 60,
}
"""How many of the 99 dumps must still give the right cause."""


def evidence_from(objects: Iterable[Obj], now: Instant) -> Evidence:
    """Read the objects from a file as `kubectl get KINDS -o json` writes it."""
    with TemporaryDirectory() as folder:
        path = Path(folder, "seen.json")
        path.write_bytes(orjson.dumps({"apiVersion": "v1", "kind": "List", "items": list(objects)}))
        return Dump([path], now).evidence()


@cache
def _read(path: Path) -> tuple[bytes, Instant]:
    dump = Dump([path])
    return orjson.dumps(dump.objects), dump.evidence().now


def seen_of(path: Path, view: str) -> tuple[list[Obj], Instant]:
    """Return the objects of a recording that are in a view, and its time."""
    objects, now = _read(path)
    return VIEWS[view](orjson.loads(objects)), now


def named(evidence: Evidence, target: str) -> Obj:
    parsed = parse_target([target], NAMESPACE)
    assert parsed is not None
    return resolve(evidence, parsed)[0]


def answer(evidence: Evidence, target: str) -> Diagnosis:
    return diagnose(evidence, named(evidence, target))


@cache
def diagnoses_in(view: str, case: Scenario) -> list[Diagnosis]:
    """Diagnose all workloads of a recording in a view: the faulty one first, unless the view has only pods."""
    path, target = recorded(case)
    kept, now = seen_of(path, view)
    if not kept:
        return []
    evidence = evidence_from(kept, now)
    first = [] if view == "pods" else [named(evidence, target)]
    return [diagnose(evidence, obj) for obj in (*first, *(w for w in workloads(evidence) if w not in first))]


@cache
def healthy_diagnoses(variant: Callable[[ScenarioCluster], str], leases: bool) -> dict[str, Diagnosis]:
    """Diagnose a healthy variant, which many cases may have, in each view that has workloads."""
    cluster = new_cluster(3, leases)
    target = variant(cluster)
    views = {name: view for name, view in VIEWS.items() if name != "pods"}
    return {
        name: answer(evidence_from(view(cluster.objects()), cluster.world.now), target) for name, view in views.items()
    }


@pytest.mark.parametrize("view", [v for v in VIEWS if v != "pods"])
def test_finds_the_cause_or_a_less_specific_one(view: str) -> None:
    right, wrong = 0, []
    for case in SCENARIOS:
        found = diagnoses_in(view, case)[0]
        assert not found.unexamined, f"{case.id}: {found.unexamined}"
        first = found.findings[0].cause if found.findings else ""
        if first in (case.cause, *case.also_correct):
            right += 1
        elif found.is_ok:
            if case.cause not in INVISIBLE and (view, case.id) != BETWEEN_CRASHES:
                wrong.append(f"{case.id}: healthy: {found.headline}")
        elif found.verdict != "unknown" and first not in LESS_SPECIFIC.get(case.cause, ()):
            wrong.append(f"{case.id}: {found.verdict}, {first}: {found.headline}")
    assert not wrong, "\n".join(wrong)
    assert right >= MIN_CORRECT[view], f"{right} of {len(SCENARIOS)}"


@pytest.mark.parametrize("case", SCENARIOS, ids=lambda c: c.id)
def test_healthy_workloads_have_no_finding(case: Scenario) -> None:
    for name, found in healthy_diagnoses(case.healthy_variant, case.leases).items():
        assert found.exit_code == 0, f"{name}: {found.headline}"


@pytest.mark.parametrize("view", VIEWS)
def test_every_workload_can_be_diagnosed(view: str) -> None:
    for case in SCENARIOS:
        for found in diagnoses_in(view, case):
            assert not found.unexamined, f"{case.id}: {found.unexamined}"


def test_says_what_is_missing() -> None:
    case = next(c for c in SCENARIOS if c.id == "quota-exceeded.quota_exceeded")
    path, target = recorded(case)
    objects = VIEWS["get all"](Dump([path]).objects)
    found = answer(evidence_from(objects, Dump([path]).evidence().now), target)
    assert found.verdict == "unknown" and found.exit_code == 2
    assert {"events: not in the data", "resourcequotas: not in the data"} <= set(found.unread)


def test_pods_that_were_not_read_are_not_missing() -> None:
    """A dump without pods has only the counts in the status of the workloads."""
    case = next(c for c in SCENARIOS if c.id == "image-not-found.image_missing")
    path, target = recorded(case)
    objects = [o for o in Dump([path]).objects if o["kind"] in ("StatefulSet", "Deployment")]
    found = answer(evidence_from(objects, Dump([path]).evidence().now), target)
    assert found.verdict == "unknown"
    assert "2 of 3 are ready, and its pods were not read" in found.headline
    assert shell_lines(found.next_steps)[0] == f"kubectl get pods -n {NAMESPACE} -o wide"


def test_a_healthy_workload_is_only_called_so_if_its_pods_events_and_logs_were_read() -> None:
    cluster = ScenarioCluster(3)
    name = cluster.deployment()
    only_workloads = [o for o in cluster.objects() if o["kind"] == "Deployment"]
    found = answer(evidence_from(only_workloads, cluster.world.now), f"deployment/{name}")
    assert found.exit_code == 0
    assert found.headline.endswith("ready in what was read; not read: pods, events, logs")
    assert "is healthy: " in answer(cluster.evidence(), f"deployment/{name}").headline


def test_a_name_that_is_not_there() -> None:
    path, _ = recorded(SCENARIOS[0])
    with pytest.raises(TargetError, match="did you mean db"):
        answer(Dump([path]).evidence(), "statefulset/dbb")
