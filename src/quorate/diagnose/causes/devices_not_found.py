"""A device plugin runs, but finds no device on its nodes, so pods that request one wait for ever."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.device_plugins import awaited_devices, is_plugin_of, nodes_without
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.scheduling import node_names
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import describe, logs
from quorate.model.fix import Fix, patch_pod_spec
from quorate.model.logs.messages import log_of

ID = "devices-not-found"
TITLE = "A device plugin finds no devices"
NEEDS = ("daemonsets.apps", "nodes", "pods")
EXPLAINS = ("insufficient-other",)

SAYS = lazy_regex(
    r"\bno (?:\w+ ){0,2}(?:devices?|gpus?|cards?|driver)\b|not (?:find|found|detect)|could not|incompatible|fail|unable|ERROR_",
    re.I,
)
"""What plugins log that find nothing."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "DaemonSet":
        return None
    resource = next((r for r in awaited_devices(case.evidence) if is_plugin_of(case.obj, r)), "")
    nodes = nodes_without(case.evidence, case.obj, resource) if resource else []
    if not nodes:
        return None
    where = node_names(nodes)
    assessment = Assessment().supports(
        0.85,
        f"it runs on {where}, but no node there offers {resource}",
        f"Node/{nodes[0]['metadata']['name']} status.allocatable",
    )
    waiting = awaited_devices(case.evidence)[resource]
    assessment.supports(0.4, f"{waiting} waits for {resource}", f"Pod/{waiting}")
    sentence = f"{case.label} finds no device on {where}, so the node offers no {resource}, and {waiting} waits for it"
    lines = [
        w.text for p in case.pods for c in p.pod["spec"]["containers"] for w in log_of(case.evidence, p.pod, c["name"])
    ]
    if reported := next((text for text in reversed(lines) if SAYS.search(text)), ""):
        assessment.supports(0.5, f"its log says: {reported[:300]}", f"log of {case.pods[0].label}")
        sentence += f": {reported}"
    vendor = resource.partition(".")[0]
    classes = [c["metadata"]["name"] for c in case.evidence.list("runtimeclasses.node.k8s.io")]
    runtime = next((name for name in classes if vendor in name), "")
    spec = case.template.get("spec") or {}
    command = logs(case.resource, case.namespace)
    if runtime and not spec.get("runtimeClassName"):
        assessment.supports(
            0.5,
            f"it runs without the RuntimeClass {runtime}, which gives containers the devices",
            f"{case.label} spec.template",
        )
        sentence += f". It runs with the default runtime, not with the RuntimeClass {runtime}"
        advice = Fix(
            f"Let the plugin run with runtimeClassName {runtime}; further nodes would not offer {resource} either",
            (patch_pod_spec(case.ref, runtimeClassName=runtime), command),
        )
    else:
        advice = Fix(
            f"Check the driver and the container runtime of {where}: the plugin has to see the devices. Further nodes of this kind would not offer {resource} either",
            (command, describe("node", nodes[0]["metadata"]["name"])),
        )
    objects = [case.label, *(f"Node/{n['metadata']['name']}" for n in nodes)]
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)
