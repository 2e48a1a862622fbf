"""`tried` in the catalogue holds only for a probe or script that has run in all drills of tests/drills/measured."""

import re
from collections.abc import Iterator
from functools import cache
from pathlib import Path

import pytest
import yaml
from tools import measure_drills as tool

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
IMAGES = {id(p): [one.image for one in e.health.readiness] for e in built_in().values() for p in e.health.readiness}
"""Of each probe: those of its software."""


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
        elif any(re.search(image, container["image"]) for image in IMAGES[id(fix)]) and (
            _without_port(fix.probe).items() <= _without_port(container.get("readinessProbe", {})).items()
        ):
            return True
    return False


def _without_port(probe: Obj) -> Obj:
    """A server answers a path in the same way on each of its ports, and by their names."""
    return {**probe, "httpGet": probe["httpGet"]["path"]} if "httpGet" in probe else probe


def proofs_of(fix: Hook | Readiness) -> Iterator[str]:
    """Yield the names of the results whose manifest has it, and has passed each drill."""
    for name in tool.names():
        if is_in(tool.manifest_of(name), fix) and has_passed(name):
            yield name


def has_passed(name: str) -> bool:
    """Whether each drill ran, none lost a write but by a failure that no script can prevent, and the group returned unless that was predicted.

    A group must also have survived `restart-all` with a leader other than member 0.
    """
    comparisons = tool.compare(name)
    runs, is_group = [one.run for one in comparisons], comparisons[0].is_group
    needed = {drill.name for drill in default_drills()} - (set() if is_group else {"scale-down-up"})
    restarts = [run for run in runs if run.drill == "restart-all" and (run.leader != 0 or not is_group)]
    may_lose = {"node-crash", "zone-loss", "leader-hangs"} if is_group else {"volume-loss"}
    return (
        needed <= {run.drill for run in runs}
        and bool(restarts)
        and all(run.observed.recovery is not None for run in restarts)
        and all(one.run.observed.recovery is not None or not one.is_too_kind for one in comparisons)
        and all(run.observed.lost_writes == 0 or run.drill in may_lose for run in runs)
        and not any(one.misses_loss for one in comparisons)
    )


def test_a_fix_is_tried_exactly_if_stored_results_prove_it() -> None:
    for where, fix in (HOOKS | PROBES).items():
        assert fix.tried in ([*proofs_of(fix)] or [""]), f"correct `tried` in {where}"


def test_only_the_check_of_a_port_is_proposed_without_a_proof() -> None:
    untried = [where for where, fix in (HOOKS | PROBES).items() if not fix.tried]
    assert [where for where in untried if where in HOOKS or "tcpSocket" not in PROBES[where].probe] == []


@pytest.mark.parametrize("where", HOOKS)
def test_a_manifest_of_the_lab_has_the_present_text_of_each_script(where: str) -> None:
    assert any(is_in(manifest, HOOKS[where]) for manifest in MEASURED.glob("*.yaml"))


def test_a_probe_counts_only_with_its_own_software() -> None:
    probes = built_in()["redis"].health.readiness
    assert is_in(MEASURED / "redis-sentinel-fixed.yaml", probes[0])
    assert not is_in(MEASURED / "etcd.yaml", probes[0])
