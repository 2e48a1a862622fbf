"""A container cannot be created from its configuration, for a reason other than a missing object or key."""

import re

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.rollback import advice_with_rollback
from quorate.diagnose.workload import ROLLED_OUT
from quorate.model.command import describe, get
from quorate.model.fix import Patch
from quorate.model.pod_state import PodState
from quorate.model.wording import verb

ID = "config-error"
TITLE = "A container's configuration is rejected"
NEEDS = ("pods",)
EXPLAINS = ("progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock")


_SUMMARIES = (
    (
        r"runAsNonRoot|non-numeric user|run as root",
        "Set securityContext.runAsUser to the number of a user that the image can run as, or build the image with a numeric USER",
    ),
    (
        r"subPath",
        "Check that the volume can be written, and that the subPath is a directory on it and no link that leads out of it",
    ),
    (
        r"no command specified",
        "The image names no program: set command in the template, or build the image with an ENTRYPOINT",
    ),
    (
        r"name .* is (already in use|reserved)",
        "A leftover container has the name: the kubelet removes it, or restart the container runtime of the node",
    ),
    (r"device|CDI|nvidia", "Check the device and its driver on the node"),
)
"""What to do, by the message of the kubelet or the container runtime."""


def detect(case: Case) -> Hypothesis | None:
    pods = case.in_stage("config")
    if not pods:
        return None
    pod = pods[0]
    assessment = Assessment().supports(
        0.8,
        f"{names(pods)} {verb(pods, 'waits')} with {pod.reason}: {pod.message or 'no message'}",
        f"{pod.status_path}.state.waiting",
        pod.since,
    )
    if not pod.message:
        assessment.missing("the kubelet does not say what is wrong; usually a ConfigMap, Secret or key is missing")
    if (unknown := _unknown_container(case, pods, assessment)) is not None:
        return unknown
    sentence = f"{names(pods)} cannot start: container {pod.container} cannot be created ({pod.message or pod.reason})"
    meaning = meaning_of(case.evidence, pod.message) if pod.message else None
    advice = advice_with_rollback(
        case,
        meaning.advice
        if meaning is not None and meaning.is_exact and meaning.advice
        else next(
            (text for pattern, text in _SUMMARIES if re.search(pattern, pod.message, re.I)),
            f"Correct the configuration of container {pod.container}",
        ),
        describe("pod", pod.name, n=case.namespace),
    )
    title = TITLE if meaning is None else meaning.title(TITLE)
    return assessment.finding(ID, title, sentence, objects=[p.label for p in pods], advice=advice)


def _unknown_container(case: Case, pods: list[PodState], assessment: Assessment) -> Hypothesis | None:
    """Find variables that take the resources of a container which the pod does not have: the API server does not check the name."""
    pod, found = pods[0], re.search(r"container (\S+) not found", pods[0].message)
    wrong = {
        variable["name"]: source
        for variable in pod.container_spec().get("env") or ()
        if found
        and (source := (variable.get("valueFrom") or {}).get("resourceFieldRef"))
        and source.get("containerName") == found[1]
    }
    if found is None or not wrong:
        return None
    there = [c["name"] for c in pod.pod["spec"]["containers"]]
    text = f"the resourceFieldRef of {' and '.join(wrong)} names container {found[1]}, and the pod has only {' and '.join(there)}"
    assessment.supports(0.7, text, f"{pod.label} env of container {pod.container}")
    patch = [
        {
            "op": "replace",
            "path": f"/spec/template/spec/{field}/{i}/env/{j}/valueFrom/resourceFieldRef/containerName",
            "value": there[0],
        }
        for field in ("initContainers", "containers")
        for i, container in enumerate((case.template.get("spec") or {}).get(field) or ())
        for j, variable in enumerate(container.get("env") or ())
        if ((variable.get("valueFrom") or {}).get("resourceFieldRef") or {}).get("containerName") == found[1]
    ]
    is_clear = patch and len(there) == 1 and case.kind in ROLLED_OUT
    advice = advice_with_rollback(
        case,
        f"Correct containerName in the resourceFieldRef of {' and '.join(wrong)}: {' or '.join(there)}",
        Patch(case.ref, patch, "json") if is_clear else get(case.resource, n=case.namespace, o="yaml"),
    )
    title = "A variable refers to a container that does not exist"
    return assessment.finding(
        ID, title, f"{names(pods)} cannot start: {text}", objects=[p.label for p in pods], advice=advice
    )
