"""Chaos Mesh: PodChaos, NetworkChaos, IOChaos, StressChaos, Schedule and Workflow (chaos-mesh.org/v1alpha1)."""

from dataclasses import replace
from typing import Any

from quorate.kube import Obj, selectors
from quorate.kube.clock import EPOCH, MINUTE, Duration
from quorate.kube.objects import metadata_of, spec_of
from quorate.rehearse.experiments.faults import Experiment, Fault, PodSelector, seconds

GROUP = "chaos-mesh.org/"
SCHEDULED_RUNS = 3
"""How often a drill repeats a scheduled experiment."""
WITHOUT_DURATION: Duration = 10 * MINUTE
"""An experiment without a duration runs until it is deleted. A drill ends it after this time."""


def reads(document: Any) -> bool:
    return isinstance(document, dict) and str(document.get("apiVersion")).startswith(GROUP)


def convert(obj: Obj, source: str) -> Experiment:
    """Return the experiment. Without namespaces it chooses pods in its own."""
    meta = metadata_of(obj)
    found = _experiment(Experiment(str(meta.get("name") or obj["kind"]), source), obj["kind"], spec_of(obj))
    own = (meta["namespace"],) if meta.get("namespace") else ()
    faults = (replace(f, pods=replace(f.pods, namespaces=f.pods.namespaces or own)) for f in found.faults)
    return replace(found, faults=tuple(faults))


def _experiment(empty: Experiment, kind: str, spec: Obj) -> Experiment:
    match kind:
        case "Schedule":
            return _schedule(empty, spec)
        case "Workflow":
            templates = {t["name"]: t for t in spec.get("templates") or ()}
            return _template(empty, templates, spec.get("entry", ""), ())
    lasts = seconds(spec.get("duration"), WITHOUT_DURATION / 1_000_000)
    members = _members(spec)
    kinds = {"PodChaos": _pod_chaos, "NetworkChaos": _network_chaos, "IOChaos": _io_chaos, "StressChaos": _stress_chaos}
    result = kinds[kind](spec, members) if kind in kinds else f"{kind} is not supported"
    if isinstance(result, str):
        return replace(empty, missing=(result,), length=lasts)
    begin, end = result
    fault = Fault(begin, end, lasts if end else 0, pods=_pods(spec.get("selector") or {}))
    return Experiment(empty.name, empty.source, (fault,), length=fault.lasts)


def _members(spec: Obj) -> Any:
    """Return the members that it hits. It picks members at random; the drill takes the worst, the leader first."""
    value = str(spec.get("value") or "1")
    match spec.get("mode"):
        case "all":
            return "all"
        case "fixed" if value.isdecimal() and int(value):
            return int(value)
        case "fixed-percent" | "random-max-percent" if value.isdecimal() and 0 < int(value) <= 100:
            return f"{int(value)}%"
    return "leader"


def _pods(selector: Obj) -> PodSelector:
    labels = {
        "matchLabels": selector.get("labelSelectors") or {},
        "matchExpressions": selector.get("expressionSelectors") or [],
    }
    pods = selector.get("pods") or {}
    names = [name for own in pods.values() for name in own]
    return PodSelector(
        tuple(selector.get("namespaces") or pods), selectors.selector(labels), f"^({'|'.join(names)})$" if names else ""
    )


def _pod_chaos(spec: Obj, members: Any) -> Any:
    match spec.get("action"):
        case "pod-kill":
            return ({"delete-pod": members},), ()
        case "container-kill":
            return ({"kill": members},), ()
        case "pod-failure":
            return ({"hang": members},), ("resume", {"kill": members})
    return f"PodChaos {spec.get('action')} is not supported"


def _network_chaos(spec: Obj, members: Any) -> Any:
    action = spec.get("action")
    loss = str((spec.get("loss") or {}).get("loss") or "0")
    if action == "partition" or (action in ("loss", "netem") and float(loss) >= 100):
        return ({"cut-network": members},), ("restore-network",)
    return f"NetworkChaos {action}: latency or packet loss is not supported, only a partition"


def _io_chaos(spec: Obj, members: Any) -> Any:
    if spec.get("action") == "fault":
        return ({"fill-disk": members},), ("free-disk",)
    return f"IOChaos {spec.get('action')}: I/O latency or corruption is not supported, only failing writes"


def _stress_chaos(spec: Obj, members: Any) -> Any:
    if (spec.get("stressors") or {}).get("memory"):
        return ({"kill": members},), ()
    return "StressChaos cpu: slow members are not supported"


def _schedule(empty: Experiment, spec: Obj) -> Experiment:
    """Repeat the experiment at the interval between its first two times."""
    from quorate.kube.cron import ScheduleError, parse

    kind = str(spec.get("type") or "")
    once = _experiment(empty, kind, _of_kind(spec, kind))
    try:
        schedule = parse(str(spec.get("schedule") or ""))
        first = schedule.next(EPOCH) or EPOCH
        interval = (schedule.next(first) or first) - first
    except ScheduleError:
        return replace(empty, missing=(f"the schedule {spec.get('schedule')!r} is not valid",))
    out = once
    for number in range(1, SCHEDULED_RUNS):
        out = out.beside(once.delayed(number * interval))
    return out


def _template(empty: Experiment, templates: dict[str, Obj], name: str, above: tuple[str, ...]) -> Experiment:
    """Return the experiment of a workflow's template with its children."""
    template = templates.get(name)
    if template is None or name in above:
        return replace(empty, missing=(f"the template {name!r} does not exist or contains itself",))
    kind = str(template.get("templateType") or "")
    deadline = template.get("deadline")
    if kind == "Suspend":
        return replace(empty, length=seconds(deadline, 0))
    if kind in ("Serial", "Parallel"):
        out = empty
        for child in template.get("children") or ():
            found = _template(empty, templates, child, (*above, name))
            out = out.then(found) if kind == "Serial" else out.beside(found)
        return out
    spec = _of_kind(template, kind)
    return _experiment(empty, kind, {"duration": deadline, **spec} if deadline else spec)


def _of_kind(holder: Obj, kind: str) -> Obj:
    """Return the spec for a kind: that of PodChaos is in podChaos, that of IOChaos in ioChaos."""
    wanted = kind.lower()
    return next((v for k, v in holder.items() if k.lower() == wanted and isinstance(v, dict)), {})
