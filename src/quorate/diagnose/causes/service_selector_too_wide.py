"""A Service selects the pods of another application, too, so some of its requests go to the wrong one."""

from quorate.diagnose.case import Case
from quorate.diagnose.connections.listening import declared_ports, is_headless, servers_of
from quorate.diagnose.connections.ports import add_complaints, ports_of
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.pods_with_labels import labels_of_pods
from quorate.diagnose.workload import pods_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.pod import is_ready
from quorate.kube.selectors import of_labels
from quorate.model.command import get
from quorate.model.fix import Fix, ObjectRef, Patch, Step, Wait, patch_template
from quorate.software.configuration import image_name
from quorate.software.servers import has_data

ID = "service-selector-too-wide"
TITLE = "A Service selects the pods of another application, too"
NEEDS = ("services", "pods")
EXPLAINS = ("logged-error",)

_VERSION = lazy_regex(r"-(?:v?\d+|blue|green|stable|canary|primary)$")
COMPONENT = "app.kubernetes.io/component"


def detect(case: Case) -> Hypothesis | None:
    """Compare images: versions, shards and roles of one application may well share a Service."""
    if case.kind != "Service" or not case.spec.get("selector") or is_headless(case.obj):
        return None
    servers = servers_of(case.evidence, case.obj)
    own = next((s for s in servers if s["metadata"]["name"] == case.name), None)
    is_named = own is not None
    if own is None:
        serving = [s for s in servers if _served_ports(case, s)]
        own = serving[0] if len(serving) == 1 else None
    if own is None:
        return None
    name = own["metadata"]["name"]
    others = [s for s in servers if not _is_related(s, own)]
    strangers = [s for s in others if is_named and _has_service(case, s, own)]
    why = "has a Service of its own"
    if not strangers:
        strangers, why = [s for s in others if _lacks_ports(case, s, own)], "declares none of its ports"
    if not strangers:
        return None
    other = strangers[0]["metadata"]["name"]
    selected = ", ".join(f"{k}={v}" for k, v in sorted(case.spec["selector"].items()))
    assessment = Assessment().supports(
        0.85, f"{selected} also selects the pods of {other}, which {why}", f"{case.label} spec.selector"
    )
    add_complaints(assessment, case, 0.4)
    right = dict(sorted(((own["spec"].get("selector") or {}).get("matchLabels") or {}).items()))
    commands: list[Step] = []
    if not right or of_labels(right).matches(labels_of_pods(strangers[0])):
        # No label tells the two apart: the pods get one before the Service selects it.
        right[COMPONENT] = name
        ref = ObjectRef.of(own)
        commands = [patch_template(ref, {"metadata": {"labels": {COMPONENT: name}}}), Wait(ref, "rolled-out")]
    selector = [{"op": "replace", "path": "/spec/selector", "value": right}]
    advice = Fix(
        f"Let the Service select a label that only the pods of {name} have",
        (*commands, Patch(case.ref, selector, "json")),
    )
    if commands and (own["kind"] == "StatefulSet" or any(map(has_data, pod_spec(own).get("containers") or ()))):
        # A new label would restart the database.
        resource = f"{strangers[0]['kind'].lower()}/{other}"
        advice = Fix(
            f"Give the pods of {other} other labels than {selected}. If its selector has them, it has to be created again",
            (get(resource, n=case.namespace, o="yaml"),),
        )
    sentence = f"Service {case.name} sends a part of its requests to {other}: it selects {selected}, which both have"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)


def _is_related(workload: Obj, own: Obj) -> bool:
    """Whether both are parts or versions of one application, by their images or their names: web and web-canary."""
    name, other = (_VERSION.sub("", o["metadata"]["name"]) for o in (own, workload))
    return (
        bool(_images(workload) & _images(own))
        or f"{other}-".startswith(f"{name}-")
        or f"{name}-".startswith(f"{other}-")
    )


def _lacks_ports(case: Case, workload: Obj, own: Obj) -> bool:
    """Whether its ready pods are among the endpoints, though only `own` declares a port to which the Service leads.

    A port with a name leads only to pods that have it.
    """
    is_lacking = bool(_served_ports(case, own)) and not _served_ports(case, workload)
    return is_lacking and any(map(is_ready, pods_of(case.evidence, workload)))


def _served_ports(case: Case, workload: Obj) -> set[int]:
    """Return the ports of a workload to which the Service leads by their numbers."""
    targets = [p.target for p in ports_of(case.obj)]
    return {p.number for p in declared_ports(pod_spec(workload)) if p.number in targets}


def _images(workload: Obj) -> set[str]:
    return {image_name(c) for c in pod_spec(workload).get("containers") or ()}


def _has_service(case: Case, workload: Obj, own: Obj) -> bool:
    """Whether another Service is for this workload and not for `own`."""
    selectors = [
        of_labels(s["spec"].get("selector"))
        for s in case.evidence.list("services", case.namespace)
        if s is not case.obj
    ]
    return any(s.matches(labels_of_pods(workload)) and not s.matches(labels_of_pods(own)) for s in selectors)
