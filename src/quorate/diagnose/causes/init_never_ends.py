"""A server or proxy is declared as an ordinary init container: the kubelet waits for its end, which never comes."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.helper_containers import why_it_never_ends
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.owners import WORKLOADS
from quorate.model.fix import Fix, Patch
from quorate.model.logs.messages import log_of, messages_of
from quorate.model.logs.recovery_messages import NOT, SERVING
from quorate.model.pod_state import PodState
from quorate.model.wording import verb

ID = "init-never-ends"
TITLE = "An init container is a server, which never ends"
NEEDS = ("pods",)
EXPLAINS = ("init-stuck", "progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock")

PREPARES = lazy_regex(r"init|wait|check|setup|migrat|install|copy|restore|bootstrap")
"""Words in the names of init containers that are meant to end, also with the image of a server."""


def detect(case: Case) -> Hypothesis | None:
    pods = [
        p
        for p in case.in_stage("init")
        if p.running_since is not None and p.in_stage_for(case.now, case.startup_limit(p))
    ]
    if not pods:
        return None
    pod, container = pods[0], pods[0].container_spec()
    if container.get("restartPolicy") == "Always" or PREPARES.search(pod.container):
        return None
    reason, serves = why_it_never_ends(container, {}), _serves(case, pod)
    if reason is None or not serves or messages_of(case.evidence, pod.pod, pod.container):
        return None
    assessment = Assessment().supports(*reason, f"{pod.label} spec.initContainers[{pod.container}]", pod.running_since)
    assessment.supports(0.6, f"its log says: {serves}", f"log of {pod.label} ({pod.container})")
    index = pod.pod["spec"]["initContainers"].index(container)
    declared = (case.template.get("spec") or {}).get("initContainers") or ()
    is_own = case.kind in WORKLOADS and [c["name"] for c in declared[index : index + 1]] == [pod.container]
    patch = [{"op": "add", "path": f"/spec/template/spec/initContainers/{index}/restartPolicy", "value": "Always"}]
    advice = Fix(
        f"Give {pod.container} restartPolicy: Always, which makes it a sidecar (Kubernetes 1.29 and later), or move it to the containers",
        (Patch(case.ref, patch, "json"),) if is_own else (),
    )
    sentence = f"{names(pods)} {verb(pods, 'waits')} for the end of init container {pod.container}, which serves and never ends"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, *(p.label for p in pods)], advice=advice)


def _serves(case: Case, pod: PodState) -> str:
    """Return the line in which the container says that it serves; "" if there is none."""
    lines = (w.text for w in log_of(case.evidence, pod.pod, pod.container))
    return next((text for text in lines if SERVING.search(text) and not NOT.search(text)), "")
