"""An autoscaler cannot measure the load: containers without requests, no metrics API, or an unknown metric."""

import re

from quorate.diagnose.api_services import service_of_group
from quorate.diagnose.autoscaling import failing, target_of, target_subject
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import describe, get, grep, kubectl, placeholder
from quorate.model.components import component_down
from quorate.model.fix import ALL_CONTAINERS, Fix, ObjectRef, patch_pod_spec, patch_template

ID = "autoscaler-without-metrics"
TITLE = "An autoscaler cannot measure the load"
NEEDS = ("horizontalpodautoscalers.autoscaling", "apiservices.apiregistration.k8s.io")

_REQUEST = lazy_regex(r"missing request for ([\w./-]+)(?: (?:in|on) container (\S+) (?:of Pod|in pod) (\S+))?")
_GROUP = lazy_regex(r"\b((?:custom\.|external\.)?metrics\.k8s\.io)|from (resource|custom|external) metrics API")
_UNKNOWN = lazy_regex(r"could not find the metric (\S+)|unable to get (?:external |pods |object )?metric (\S+?):? ")
_GROUPS = {"resource": "metrics.k8s.io", "custom": "custom.metrics.k8s.io", "external": "external.metrics.k8s.io"}
SERVED_BY = {
    "metrics.k8s.io": "metrics-server",
    "custom.metrics.k8s.io": "an adapter, such as prometheus-adapter",
    "external.metrics.k8s.io": "an adapter, such as KEDA's metrics server",
}
_OF_PODS = lazy_regex(r"-[a-z0-9]{8,10}-[a-z0-9]{5}$|-\d+$")
"""What the names of the pods of a Deployment or StatefulSet have behind its own."""
PROXIES = {
    "linkerd-proxy": "config.linkerd.io/proxy-cpu-request",
    "istio-proxy": "sidecar.istio.io/proxyCPU",
    "daprd": "dapr.io/sidecar-cpu-request",
    "vault-agent": "vault.hashicorp.com/agent-requests-cpu",
}
"""Containers that a webhook injects, and the annotations of pods that set the CPU that they request."""
FIRST_REQUEST = {"cpu": "100m", "memory": "128Mi"}


def detect(case: Case) -> Hypothesis | None:
    found = failing(case, "ScalingActive")
    if found is None or found[0] in ("ScalingDisabled", "AmbiguousSelector", "InvalidSelector"):
        return None
    reason, message, since = found
    assessment = Assessment().supports(0.85, message, f"{case.label} condition ScalingActive: {reason}", since)
    target = " ".join(target_of(case.obj)).strip().lower() or "its target"
    if request := _REQUEST.search(message):
        return _without_request(case, assessment, request)
    group_found = _GROUP.search(message)
    group = "" if group_found is None else group_found[1] or _GROUPS[group_found[2]]
    service = service_of_group(case.evidence, group) if group else None
    by: ObjectRef | None = None
    unknown = _UNKNOWN.search(message)
    metric = next((m for m in unknown.groups() if m), "").strip("\"'") if unknown else ""
    lacks_api = "could not find the requested resource" in message or f"no custom metrics API ({group})" in message
    if service is not None and not service.is_available:
        assessment.supports(
            0.5, f"{service.name} is not available: {service.message}", f"APIService/{service.name}", service.since
        )
        problem, by = f"{group} does not answer", ObjectRef("APIService", "", service.name)
        advice = Fix(f"Bring the server of {group} back", (describe("apiservice", service.name),))
    elif service is None and "unable to handle the request" in message:
        problem, by = f"{group or 'the metrics API'} does not answer", component_down(case.evidence, "metrics-server")
        advice = Fix("Bring its server back", (get("apiservices"), get("pods", A=True) | grep("metrics")))
    elif service is None and group and (lacks_api or case.evidence.was_read("apiservices.apiregistration.k8s.io")):
        assessment.supports(0.4, f"no APIService serves {group}", "APIServices")
        problem = f"nothing in the cluster serves {group}"
        advice = Fix(f"Install {SERVED_BY[group]}", (get(raw=f"/apis/{group}"), get("apiservices")))
    elif "pods might be unready" in message or "no pods returned" in message:
        problem, by = f"no pod of {target} is ready", target_subject(case)
        advice = Fix(
            f"Get the pods of {target} ready: an autoscaler does not measure the others",
            (get("pods", n=case.namespace),),
        )
    elif metric:
        problem = f"there is no metric {metric}"
        advice = Fix(
            "Correct the name of the metric, or let its adapter provide it",
            (
                get(raw=f"/apis/{group or 'custom.metrics.k8s.io'}/v1beta1"),
                describe("hpa", case.name, n=case.namespace),
            ),
        )
    else:
        problem = message
        advice = Fix(
            "See whether metrics-server answers (kubectl top), and whether each container of the pods has a request for what is measured",
            (describe("hpa", case.name, n=case.namespace), kubectl("top", "pods", n=case.namespace)),
        )
    sentence = f"autoscaler {case.name} does not scale {target}: {problem}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice, suspect=by)


def _without_request(case: Case, assessment: Assessment, request: re.Match[str]) -> Hypothesis | None:
    kind, name = target_of(case.obj)
    resource, container, pod = request[1], request[2] or "", (request[3] or "").rpartition("/")[2]
    kind, name = kind or "Deployment", name or _OF_PODS.sub("", pod) or "<name>"
    amount, namespace = FIRST_REQUEST.get(resource, "1"), (request[3] or "").rpartition("/")[0] or case.namespace
    target = ObjectRef(kind, namespace, placeholder("name") if name == "<name>" else name)
    where = f"container {container} of {kind.lower()} {name}" if container else f"a container of {kind.lower()} {name}"
    summary = f"Give {where} a request for {resource}: the autoscaler measures the use in percent of it. Begin with what it uses on average. "
    change = patch_pod_spec(
        target, containers=[{"name": container or ALL_CONTAINERS, "resources": {"requests": {resource: amount}}}]
    )
    if resource == "cpu" and (annotation := PROXIES.get(container)) is not None:
        # The webhook that injects it would overwrite its resources.
        summary += f"It is injected, so its pods say it by the annotation {annotation}"
        change = patch_template(target, {"metadata": {"annotations": {annotation: amount}}})
    else:
        summary += "If the container is injected, set it where it is injected, or scale by a ContainerResource metric of the main container"
    commands = (kubectl("top", "pods", n=namespace, containers=True), change)
    advice = Fix(summary, commands, "this replaces its pods one after the other")
    sentence = f"autoscaler {case.name} cannot measure the load: {where} requests no {resource}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, f"{kind}/{name}"], advice=advice)
