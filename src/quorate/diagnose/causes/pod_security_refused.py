"""Pod Security refuses the pods: their namespace enforces a level that they do not meet."""

import re
from typing import Any

from quorate.diagnose.admission_failures import assess, find_creation_failure, missing_pods
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.fix import Fix

Obj = dict[str, Any]

ID = "pod-security-refused"
TITLE = "Pod Security refuses the pods"
NEEDS = ("events", "namespaces", "pods")
EXPLAINS = ("controller-backlogged", "progress-deadline", "unhealthy-surge", "creation-refused")

ENFORCE = "pod-security.kubernetes.io/enforce"
_MESSAGE = lazy_regex(r'violates PodSecurity "([^"]+)": (.*)', re.S)


def detect(case: Case) -> Hypothesis | None:
    failure = find_creation_failure(case, _MESSAGE)
    namespace = case.evidence.get("namespaces", "", case.namespace)
    level = ((namespace or {"metadata": {}})["metadata"].get("labels") or {}).get(ENFORCE)
    if failure is not None:
        assessment, message = assess(failure), failure.match[2].strip()
        level = level or failure.match[1].partition(":")[0]
    else:
        violated = violations(case.template.get("spec") or {}, str(level or "privileged"))
        if not violated or not case.missing_count or case.waits_for_earlier_pod or case.creation_failures:
            return None
        assessment, message = (
            Assessment().supports(0.8, f"the template has {violated[0]}", f"{case.label} spec.template"),
            ", ".join(violated),
        )
        assessment.missing("no event shows the refusal: events expire after an hour, and repeated ones are suppressed")
    if namespace is not None and level:
        assessment.supports(
            0.3, f"namespace {case.namespace} enforces {level}", f"Namespace/{case.namespace} metadata.labels"
        )
    sentence = f"Pod Security ({level}) refuses {failure.subject if failure else 'its pods'}: {message}"
    advice = Fix(
        f"Give the pods the security context that {level} requires, or label the namespace with a level that allows them",
        (get(case.resource, n=case.namespace, o="yaml"), get("namespace", case.namespace, show_labels=True)),
        "a weaker level applies to every pod of the namespace: whoever answers for its security decides",
    )
    return assessment.finding(ID, TITLE, sentence, objects=missing_pods(case), advice=advice)


def violations(spec: Obj, level: str) -> list[str]:
    """Return what the pod spec has and the level forbids. Covers the common rules, not all."""
    if level not in ("baseline", "restricted"):
        return []
    out = [f"{field}: true" for field in ("hostNetwork", "hostPID", "hostIPC") if spec.get(field)]
    out += [f"a hostPath volume {v.get('name')}" for v in spec.get("volumes") or () if v.get("hostPath")]
    whole = spec.get("securityContext") or {}
    for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
        own = container.get("securityContext") or {}
        name = container.get("name")
        if own.get("privileged"):
            out.append(f"a privileged container {name}")
        out += [f"a hostPort in container {name}" for p in container.get("ports") or () if p.get("hostPort")]
        if level != "restricted":
            continue
        if own.get("allowPrivilegeEscalation") is not False:
            out.append(f"allowPrivilegeEscalation in container {name}")
        if own.get("runAsNonRoot") is not True and whole.get("runAsNonRoot") is not True:
            out.append(f"no runAsNonRoot for container {name}")
        if "ALL" not in ((own.get("capabilities") or {}).get("drop") or ()):
            out.append(f"capabilities that container {name} does not drop")
        if not (own.get("seccompProfile") or whole.get("seccompProfile")):
            out.append(f"no seccompProfile for container {name}")
    return out
