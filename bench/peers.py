"""Findings of kube-score, kube-linter, polaris and `quorate audit` on ten manifests. A tool that is not on PATH is left out.

Each tool runs in its default configuration, and once more with the checks that it has switched off.

MANIFESTS='charts/*.yaml' python -m bench peers   other manifests
"""

import os
import shutil
import subprocess
import sys
from collections import Counter
from collections.abc import Callable, Iterator
from dataclasses import dataclass
from glob import glob
from pathlib import Path
from statistics import median
from typing import Any

import orjson

from bench.processor_time import ROOT

TEN = (
    "examples/spoiled/etcd-no-budget.yaml",
    "examples/spoiled/etcd-budget-too-tight.yaml",
    "examples/spoiled/etcd-no-anti-affinity.yaml",
    "examples/spoiled/etcd-no-readiness-probe.yaml",
    "examples/audit/budget-too-loose/found.yaml",
    "examples/audit/retention-deletes/found.yaml",
    "examples/audit-peers/etcd-probe-port.yaml",
    "examples/audit-peers/etcd-privileged.yaml",
    "examples/etcd.yaml",
    "examples/audit/headless-service-missing/clean.yaml",
)


def _in_kube_score(report: Any) -> Iterator[str]:
    for obj in report or ():
        yield from (c["check"]["id"] for c in obj["checks"] if c["grade"] < 10 and not c["skipped"])


def _in_kube_linter(report: Any) -> Iterator[str]:
    fired = ((r["Check"], orjson.dumps(r["Object"]["K8sObject"])) for r in report["Reports"] or ())
    return (check for check, _ in dict.fromkeys(fired))


def _in_polaris(report: Any) -> Iterator[str]:
    for obj in report["Results"] or ():
        pod = obj["PodResult"] or {}
        parts = (obj, pod, *(pod.get("ContainerResults") or ()))
        yield from sorted({id for part in parts for id, r in (part.get("Results") or {}).items() if not r["Success"]})


def _in_quorate(report: Any) -> Iterator[str]:
    return (finding["check"] for finding in report["findings"])


@dataclass(frozen=True, slots=True)
class Tool:
    """A linter.

    command        prints a report as JSON; the path of the manifest is appended
    fired          the checks that have fired in a report. A peer's check counts once an object, however many containers fail it
    availability   its checks about availability and data; None: all
    opt_in         the arguments that switch on its other checks
    """

    name: str
    command: tuple[str, ...]
    fired: Callable[[Any], Iterator[str]]
    availability: frozenset[str] | None = None
    opt_in: tuple[str, ...] = ()

    def run(self, manifest: Path, *arguments: str) -> list[str]:
        """Return the checks that fire. Exit codes are no guide: findings make them 1, too."""
        done = subprocess.run([*self.command, str(manifest), *arguments], capture_output=True, check=False)
        if not done.stdout:
            raise SystemExit(f"{self.name} has no report on {manifest}: {done.stderr.decode().strip()}")
        return list(self.fired(orjson.loads(done.stdout)))

    def is_about_availability(self, check: str) -> bool:
        return self.availability is None or check in self.availability


KUBE_SCORE = Tool(
    "kube-score",
    ("kube-score", "score", "-o", "json"),
    _in_kube_score,
    frozenset(
        {
            "deployment-has-host-podantiaffinity",
            "deployment-has-poddisruptionbudget",
            "deployment-replicas",
            "deployment-strategy",
            "deployment-pod-selector-labels-match-template-metadata-labels",
            "statefulset-pod-selector-labels-match-template-metadata-labels",
            "deployment-targeted-by-hpa-does-not-have-replicas-configured",
            "horizontalpodautoscaler-has-target",
            "horizontalpodautoscaler-replicas",
            "ingress-targets-service",
            "pod-probes",
            "pod-probes-identical",
            "pod-topology-spread-constraints",
            "poddisruptionbudget-has-policy",
            "service-targets-pod",
            "stable-version",
            "statefulset-has-host-podantiaffinity",
            "statefulset-has-poddisruptionbudget",
            "statefulset-has-servicename",
        }
    ),
    ("--all-default-optional",),
)
KUBE_LINTER = Tool(
    "kube-linter",
    ("kube-linter", "lint", "--format", "json"),
    _in_kube_linter,
    frozenset(
        {
            "dangling-horizontalpodautoscaler",
            "dangling-ingress",
            "dangling-service",
            "hpa-minimum-three-replicas",
            "invalid-target-ports",
            "liveness-port",
            "minimum-three-replicas",
            "mismatching-selector",
            "no-anti-affinity",
            "no-extensions-v1beta",
            "no-liveness-probe",
            "no-readiness-probe",
            "no-rolling-update-strategy",
            "non-existent-service-account",
            "pdb-max-unavailable",
            "pdb-min-available",
            "pdb-unhealthy-pod-eviction-policy",
            "readiness-port",
            "startup-port",
        }
    ),
    ("--add-all-built-in", "--exclude", "schema-validation"),  # that check downloads its schemas
)
POLARIS = Tool(
    "polaris",
    ("polaris", "audit", "--format", "json", "--audit-path"),
    _in_polaris,
    frozenset(
        {
            "deploymentMissingReplicas",
            "hpaMaxAvailability",
            "hpaMinAvailability",
            "livenessProbeMissing",
            "missingPodDisruptionBudget",
            "pdbDisruptionsIsZero",
            "pdbMinAvailableGreaterThanHPAMinReplicas",
            "readinessProbeMissing",
            "topologySpreadConstraint",
        }
    ),
)
QUORATE = Tool("quorate", (sys.executable, "-m", "quorate", "audit", "-o", "json"), _in_quorate)


def _summary(tool: Tool, checks: Counter[str]) -> str:
    named = {check: count for check, count in sorted(checks.items()) if tool.is_about_availability(check)}
    names = ", ".join(check if count == 1 else f"{check} ({count}x)" for check, count in named.items())
    return f"{names or '-'}; {checks.total() - sum(named.values())} others"


def main() -> None:
    tools = []
    for tool in (KUBE_SCORE, KUBE_LINTER, POLARIS):
        if shutil.which(tool.name):
            version = subprocess.run([tool.name, "version"], capture_output=True, text=True, check=False).stdout
            print(f"{tool.name}: {version.strip()}")
            tools.append(tool)
        else:
            print(f"{tool.name}: not on PATH, left out")
    tools.append(QUORATE)
    pattern = os.environ.get("MANIFESTS")
    manifests = {name: Path(name) for name in sorted(glob(pattern))} if pattern else {name: ROOT / name for name in TEN}
    if not manifests:
        raise SystemExit(f"no file matches MANIFESTS={pattern}")
    found: dict[Tool, list[list[str]]] = {tool: [] for tool in tools}
    for name, manifest in manifests.items():
        print(name)
        for tool in tools:
            checks = tool.run(manifest)
            found[tool].append(checks)
            print(f"  {tool.name:12} {_summary(tool, Counter(checks))}", flush=True)
            if tool.opt_in:
                print(
                    f"    {'opt-in':10} {_summary(tool, Counter(tool.run(manifest, *tool.opt_in)) - Counter(checks))}"
                )
    print(f"findings by default, in all (median of the {len(manifests)} manifests)")
    for tool, reports in found.items():
        every = [len(checks) for checks in reports]
        some = [sum(map(tool.is_about_availability, checks)) for checks in reports]
        print(
            f"  {tool.name:12} {sum(every)} ({median(every):g}); availability and data {sum(some)} ({median(some):g})"
        )
