"""What to do if manifests contain nothing to rehearse: one line, with a command for the kind that was found."""

from collections.abc import Sequence
from shlex import quote
from typing import Any

from quorate.drills.errors import RehearsalError
from quorate.kube import Obj
from quorate.kube.objects import field_at, spec_of
from quorate.model.command import NO_CLUSTER, Command, Syntax, command, kubectl, naming_cluster, quorate
from quorate.model.manifests import Manifest, file_of, name_of
from quorate.model.workload import JUDGED_AS, title_of

RUNS_PODS = ("Deployment", "DaemonSet", "ReplicaSet", "ReplicationController", "Pod", "Job", "CronJob")


class NothingToRehearseError(RehearsalError):
    """The manifests contain no StatefulSet with replicas, nor a Deployment that holds data."""


def nothing_to_rehearse(manifests: Sequence[Manifest]) -> str:
    """Return the message for manifests, as they were given."""
    empty = [m for m in manifests if m.obj["kind"] == "StatefulSet" or _replicas(m.obj) == 0]
    pods = sorted((m for m in manifests if m.obj["kind"] in RUNS_PODS), key=lambda m: RUNS_PODS.index(m.obj["kind"]))
    if empty:
        name = f"{quote(title_of(empty[0].obj))}=" if len(empty) > 1 else ""
        number, replicas = ("three", 3) if empty[0].obj["kind"] == "StatefulSet" else ("one", 1)
        way = f"{_title(empty[0])} has 0 replicas. To rehearse it with {number}, add --replicas {name}{replicas}"
    elif pods:
        way = _simulate_manually(pods[0])
    else:
        kinds = ", ".join(sorted({m.obj["kind"] for m in manifests}))
        found = f"these manifests contain no StatefulSet with replicas{f' (found: {kinds})' if kinds else ''}"
        way = f"{found}. Name the file of one too, or rehearse what runs in a cluster: quorate rehearse -n NAMESPACE"
    return f"nothing to rehearse: {way}"


def _simulate_manually(manifest: Manifest) -> str:
    """Drills need members that hold data. `quorate sim` injects faults for all kinds."""
    claims = [v["persistentVolumeClaim"]["claimName"] for v in _volumes(manifest.obj) if v.get("persistentVolumeClaim")]
    text = f"{_title(manifest)} is not a StatefulSet"
    if manifest.obj["kind"] == "Deployment":
        text += f", mounts no PVC and runs no software that is known to hold data (if it does, say which: {JUDGED_AS})"
    elif claims:
        text += f": its pods share PVC {claims[0]}, and none has a name or a volume of its own"
    start = quorate("sim", "up", d=True) & Command((Syntax("export KUBECONFIG=$PWD/quorate.kubeconfig"),))
    commands = start & _apply(manifest) & quorate("sim", "fault", "inject", "node-down", "node-0")
    with naming_cluster(NO_CLUSTER):  # they are for the simulated cluster, never for the one that was read
        return f"{text}. To simulate a node failure: {commands}"


def _replicas(obj: Obj) -> Any:
    """The replicas of a Deployment; None for other kinds."""
    return spec_of(obj).get("replicas", 1) if obj["kind"] == "Deployment" else None


def _volumes(obj: Obj) -> list[Obj]:
    spec = spec_of(obj)
    pod_spec = spec if obj["kind"] == "Pod" else field_at(spec, "template", "spec")
    return list(pod_spec.get("volumes") or ())


def _apply(manifest: Manifest) -> Command:
    if manifest.chart is not None and manifest.chart.path:
        return command("helm", "template", manifest.chart.path) | kubectl("apply", f="-")
    return kubectl("apply", f=file_of(manifest.source) or "FILE")


def _title(manifest: Manifest) -> str:
    return f"{manifest.obj['kind']} {name_of(manifest.obj)}"
