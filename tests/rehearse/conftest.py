"""Fixtures: the manifests of examples/etcd.yaml, and rehearsals of changed ones."""

import copy
from collections.abc import Callable
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import pytest
import yaml

from quorate.drills.conditions import Conditions
from quorate.drills.drill_file import default_drills, drill_named
from quorate.kube.clock import SECOND
from quorate.model.manifests import Manifest
from quorate.model.workload import Judgement
from quorate.rehearse.api import rehearse_manifests
from quorate.rehearse.engine import Report

Obj = dict[str, Any]
ETCD = Path(__file__).parents[2] / "examples" / "etcd.yaml"
KNOWN = Conditions(leader=0, pod_start=5 * SECOND, dns_cache=0, stop_order="together")
"""With these a drill runs once, without variants."""
_DOCS = list(yaml.safe_load_all(ETCD.read_text()))


@dataclass
class Etcd:
    """The documents of examples/etcd.yaml by kind. Tests change them in place."""

    service: Obj = field(default_factory=lambda: copy.deepcopy(_DOCS[0]))
    budget: Obj = field(default_factory=lambda: copy.deepcopy(_DOCS[1]))
    set: Obj = field(default_factory=lambda: copy.deepcopy(_DOCS[2]))
    more: list[Obj] = field(default_factory=list)

    @property
    def spec(self) -> Obj:
        return self.set["spec"]

    @property
    def pod(self) -> Obj:
        return self.spec["template"]["spec"]

    @property
    def container(self) -> Obj:
        return self.pod["containers"][0]

    def docs(self) -> list[Obj]:
        return [*self.more, *(d for d in (self.service, self.budget, self.set) if d)]

    def without_spread(self) -> "Etcd":
        del self.pod["affinity"], self.pod["topologySpreadConstraints"]
        return self

    def without_budget(self) -> "Etcd":
        self.budget = {}
        return self

    def without_probe(self) -> "Etcd":
        """Nothing holds an update back: no readiness probe, and no wait after it."""
        del self.spec["minReadySeconds"]
        del self.container["readinessProbe"]
        return self

    def without_claims(self) -> "Etcd":
        del self.spec["volumeClaimTemplates"]
        self.pod["volumes"] = [{"name": "data", "emptyDir": {}}]
        return self


@pytest.fixture
def etcd() -> Etcd:
    return Etcd()


Rehearse = Callable[..., Report]


@pytest.fixture(scope="session")
def rehearse() -> Rehearse:
    """rehearse(etcd or documents, "node-drain", ..., seed=0) returns a report, by default without fixes."""

    def run(what: Any, *names: str, seed: int = 0, prove: bool = False, **more: Any) -> Report:
        docs = what.docs() if isinstance(what, Etcd) else what
        manifests = [Manifest(f"a.yaml:{i + 1}", d) for i, d in enumerate(docs)]
        wanted = [d for n in names if (d := drill_named(n)) is not None] if names else default_drills()
        assert len(wanted) == len(names) or not names
        if "quorum" in more:
            more["judgement"] = Judgement(quorum=more.pop("quorum"))
        return rehearse_manifests(manifests, wanted, seed=seed, prove=prove, jobs=1, **more)

    return run
