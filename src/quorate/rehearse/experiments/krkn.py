"""krkn (Kraken): pod, container, node, application outage, volume, zone and shut-down scenarios."""

import re
from collections.abc import Iterator
from typing import Any

from quorate.kube import Obj, selectors
from quorate.rehearse.experiments.faults import ANY_POD, Experiment, Fault, PodSelector, seconds

KEYS = (
    "node_scenarios",
    "application_outage",
    "pvc_scenario",
    "zone_outage",
    "cluster_shut_down_scenario",
    "network_chaos",
    "time_scenarios",
    "service_disruption_scenarios",
)
NODE_ACTIONS = {
    "node_stop_start_scenario": ("crash", "power-on"),
    "node_stop_scenario": ("crash", ""),
    "node_crash_scenario": ("crash", ""),
    "node_reboot_scenario": ("crash", "power-on"),
    "node_block_scenario": ("cut-network", "restore-network"),
}


def reads(document: Any) -> bool:
    if isinstance(document, list):
        return bool(document) and all(isinstance(item, dict) and "id" in item for item in document)
    if not isinstance(document, dict) or "apiVersion" in document:
        return False
    scenarios = document.get("scenarios")
    return any(key in document for key in KEYS) or (isinstance(scenarios, list) and "steps" not in document)


def convert(document: Any, source: str, name: str) -> Experiment:
    out = Experiment(name, source)
    for found in _scenarios(document):
        if isinstance(found, str):
            out = out.then(Experiment(name, source, missing=(found,)))
        else:
            out = out.then(Experiment(name, source, (found,), length=found.lasts))
    return out


def _scenarios(document: Any) -> Iterator[Fault | str]:
    """Yield each scenario as a fault, or why it has none."""
    if isinstance(document, list):
        for item in document:
            yield _plugin(str(item["id"]), item.get("config") or item)
        return
    for scenario in document.get("scenarios") or ():
        if "action" not in scenario:
            yield f"{scenario.get('name') or 'a scenario'}: only scenarios that kill containers are supported"
            continue
        yield Fault(({"kill": _number(scenario.get("count"))},), pods=_pods(scenario, "label_selector"))
    for scenario in document.get("node_scenarios") or ():
        for action in scenario.get("actions") or ():
            yield _node(str(action), scenario)
    if outage := document.get("application_outage"):
        pods = PodSelector(_namespaces(outage), selectors.selector({"matchLabels": outage.get("pod_selector") or {}}))
        yield Fault(({"cut-network": "all"},), ("restore-network",), seconds(outage.get("duration"), 60), pods=pods)
    if volume := document.get("pvc_scenario"):
        claim, pod = str(volume.get("pvc_name") or ""), str(volume.get("pod_name") or "")
        # The PVC of a StatefulSet's pod is called TEMPLATE-POD.
        names = f"^{re.escape(pod)}$" if pod and not claim else f"^{re.escape(claim.partition('-')[2])}$"
        pods = PodSelector(_namespaces(volume), names=names)
        yield Fault(({"fill-disk": "leader"},), ("free-disk",), seconds(volume.get("duration"), 60), pods=pods)
    if outage := document.get("zone_outage"):
        steps = ({"cut-network": {"zone-of": "leader"}},)
        yield Fault(steps, ("restore-network",), seconds(outage.get("duration"), 600))
    if shut_down := document.get("cluster_shut_down_scenario"):
        yield Fault(({"crash": "all"},), ("power-on",), seconds(shut_down.get("shut_down_duration"), 600))
    for key in ("network_chaos", "time_scenarios", "service_disruption_scenarios"):
        if key in document:
            yield f"{key} is not supported"


def _plugin(id: str, config: Obj) -> Fault | str:
    pods = _pods(config, "label_selector")
    match id:
        case "kill-pods":
            return Fault(({"delete-pod": _number(config.get("kill"))},), pods=pods)
        case "pod_network_outage":
            members = _number(config.get("instance_count"))
            lasts = seconds(config.get("test_duration"), 120)
            return Fault(({"cut-network": members},), ("restore-network",), lasts, pods=pods)
    return f"{id} is not supported"


def _node(action: str, scenario: Obj) -> Fault | str:
    """A scenario on a node: the worst that it can choose is the leader's."""
    if action not in NODE_ACTIONS:
        return f"{action} is not supported"
    begin, end = NODE_ACTIONS[action]
    members = _number(scenario.get("instance_count"))
    return Fault(({begin: members},), (end,) if end else (), seconds(scenario.get("duration"), 120), pods=ANY_POD)


def _pods(config: Obj, key: str) -> PodSelector:
    try:
        labels = selectors.parse(config.get(key) or "")
    except ValueError:
        labels = selectors.NOTHING
    return PodSelector(_namespaces(config), labels, str(config.get("name_pattern") or ""))


def _namespaces(config: Obj) -> tuple[str, ...]:
    """Return the namespace, also of a pattern such as ^default$."""
    namespace = str(config.get("namespace") or config.get("namespace_pattern") or "").strip("^$")
    return (namespace,) if namespace and re.fullmatch(r"[-a-z0-9]+", namespace) else ()


def _number(value: Any) -> int:
    return value if isinstance(value, int) and value > 0 else 1
