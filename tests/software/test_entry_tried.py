"""`tried` in the catalogue holds only for a probe or script that has run in all drills of tests/drills/measured."""

import json
import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
import yaml

from quorate.drills.drill_file import default_drills
from quorate.kube import Obj
from quorate.kube.objects import all_containers_in, field_at
from quorate.software.entry import Hook, Readiness, built_in

ROOT = Path(__file__).parents[2]
MEASURED = ROOT / "tests" / "drills" / "measured"
HOOKS = {
    f"{entry.id}: {key}": hook
    for entry in built_in().values()
    for key in ("switchover_hook", "guard")
    if (hook := getattr(entry.failover, key)).script
}
PROBES = {f"{e.id}: readiness {i}": probe for e in built_in().values() for i, probe in enumerate(e.health.readiness)}


@cache
def containers(manifest: Path) -> list[Obj]:
    objects = yaml.load_all(manifest.read_text(), yaml.CSafeLoader)
    return [c for o in objects if o["kind"] == "StatefulSet" for c in all_containers_in(o["spec"]["template"]["spec"])]


def is_in(manifest: Path, fix: Hook | Readiness) -> bool:
    for container in containers(manifest):
        if isinstance(fix, Hook):
            words = [
                *container.get("command", ()),
                *field_at(container, "lifecycle", "preStop", "exec").get("command", ()),
            ]
            if fix.script in words:
                return True
        elif (
            re.search(fix.image, container["image"])
            and fix.probe.items() <= container.get("readinessProbe", {}).items()
        ):
            return True
    return False


def proofs_of(fix: Hook | Readiness) -> Iterator[str]:
    """Yield the names of the results whose manifest has it, with each default drill and no lost write."""
    for file in MEASURED.glob("*.json"):
        results = json.loads(file.read_text())
        is_complete = {drill.name for drill in default_drills()} <= {run["drill"] for run in results["runs"]}
        is_safe = all(run["observed"]["lost_writes"] == 0 for run in results["runs"])
        if is_complete and is_safe and is_in(ROOT / results["manifest"], fix):
            yield file.stem


def test_a_fix_is_tried_exactly_if_stored_results_prove_it() -> None:
    for where, fix in (HOOKS | PROBES).items():
        assert fix.tried in ([*proofs_of(fix)] or [""]), f"correct `tried` in {where}"


@pytest.mark.parametrize("where", HOOKS)
def test_a_manifest_of_the_lab_has_the_present_text_of_each_script(where: str) -> None:
    assert any(is_in(manifest, HOOKS[where]) for manifest in MEASURED.glob("*.yaml"))


def test_a_probe_counts_only_with_its_own_software() -> None:
    probes = built_in()["redis"].health.readiness
    assert is_in(MEASURED / "redis-sentinel-fixed.yaml", probes[0])
    assert not is_in(MEASURED / "etcd.yaml", probes[0])
