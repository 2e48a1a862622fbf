"""Litmus: ChaosEngine, with the defaults of the ChaosExperiments that it names (litmuschaos.io/v1alpha1)."""

from collections.abc import Mapping
from typing import Any

from quorate.kube import Obj, selectors
from quorate.kube.clock import SECOND
from quorate.kube.objects import field_at, metadata_of, spec_of
from quorate.rehearse.experiments.faults import Experiment, Fault, PodSelector, seconds

GROUP = "litmuschaos.io/"
REPEATED = ("pod-delete", "container-kill")


def reads(document: Any) -> bool:
    return isinstance(document, dict) and str(document.get("apiVersion")).startswith(GROUP)


def convert(obj: Obj, source: str, definitions: Mapping[str, Obj]) -> Experiment | None:
    """Return None for an object that runs nothing. `definitions`: the ChaosExperiments by name."""
    if obj["kind"] != "ChaosEngine":
        return None
    spec = spec_of(obj)
    out = Experiment(str(metadata_of(obj).get("name") or "ChaosEngine"), source)
    info = spec.get("appinfo") or {}
    try:
        labels = selectors.parse(info.get("applabel") or "")
    except ValueError as error:
        return Experiment(out.name, source, missing=(f"applabel: {error}",))
    pods = PodSelector((info["appns"],) if info.get("appns") else (), labels)
    for experiment in spec.get("experiments") or ():
        definition = field_at(definitions.get(experiment.get("name")), "spec", "definition")
        own = (spec_of(experiment).get("components") or {}).get("env")
        values = {e["name"]: str(e.get("value") or "") for e in (*(definition.get("env") or ()), *(own or ()))}
        out = out.then(_experiment(out, str(experiment.get("name")), values, pods))
    return out


def _experiment(engine: Experiment, name: str, values: Mapping[str, str], pods: PodSelector) -> Experiment:
    lasts = seconds(values.get("TOTAL_CHAOS_DURATION"), 15 if name in REPEATED else 60)
    found = _steps(name, values)
    if isinstance(found, str):
        return Experiment(engine.name, engine.source, missing=(found,), length=lasts)
    begin, end = found
    times = [0]
    if name in REPEATED:
        interval = max(SECOND, seconds(values.get("CHAOS_INTERVAL"), 5 if name == "pod-delete" else 10))
        times = list(range(0, max(1, lasts), interval))
    targets = pods if not values.get("TARGET_PODS") else _named(pods, values["TARGET_PODS"])
    faults = tuple(Fault(begin, end, lasts if end else 0, at, targets) for at in times)
    return Experiment(engine.name, engine.source, faults, length=lasts)


def _named(pods: PodSelector, names: str) -> PodSelector:
    return PodSelector(pods.namespaces, pods.labels, f"^({'|'.join(n.strip() for n in names.split(','))})$")


def _steps(name: str, values: Mapping[str, str]) -> tuple[tuple[Any, ...], tuple[Any, ...]] | str:
    """Return the steps that begin and end the experiment, or why there are none."""
    share = values.get("PODS_AFFECTED_PERC", "")
    members = f"{share}%" if share.isdecimal() and 0 < int(share) <= 100 else "leader"
    loss = values.get("NETWORK_PACKET_LOSS_PERCENTAGE") or "100"
    match name:
        case "pod-delete":
            return ({"delete-pod": members},), ()
        case "container-kill" | "pod-memory-hog" | "pod-memory-hog-exec":
            return ({"kill": members},), ()
        case "pod-network-partition":
            return ({"cut-network": members},), ("restore-network",)
        case "pod-network-loss" if loss == "100":
            return ({"cut-network": members},), ("restore-network",)
        case "disk-fill":
            return ({"fill-disk": members},), ("free-disk",)
        case "node-drain" | "node-taint":
            return ({"drain": "leader"},), ("uncordon",)
        case "node-poweroff" | "node-restart" | "docker-service-kill":
            return ({"crash": "leader"},), ("power-on",)
    return f"{name} is not supported"
