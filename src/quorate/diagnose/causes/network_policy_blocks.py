"""A NetworkPolicy keeps out connections that workloads need: of members to each other, of callers to a server, or to the cluster's DNS."""

from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.connections.blocked import Blocked, assess, blocked_connections
from quorate.diagnose.connections.policies import peer_of
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.policy_slips import slip_of
from quorate.model.fix import Create, Fix, ObjectRef, Patch

Obj = dict[str, Any]

ID = "network-policy-blocks"
TITLE = "A NetworkPolicy keeps out what a workload needs"
NEEDS = ("networkpolicies.networking.k8s.io", "pods", "services", "namespaces")
EXPLAINS = (
    "not-ready",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "slow-start",
    "bootstrap-deadlock",
    "dns-not-ready",
    "crash-application",
    "crash-command",
    "init-stuck",
    "progress-deadline",
    "start-silent",
    "logged-error",
    "outside-service-fails",
    "group-needs-bootstrap",
    "name-unresolved",
)


def detect(case: Case) -> Hypothesis | None:
    """Find it at the policy. For the workloads at both ends that is the cause."""
    found = [
        (assess(case.evidence, b), b)
        for b in blocked_connections(case.evidence)
        if any(o is case.obj for o in (b.policy, b.source, b.target))
    ]
    if not found:
        return slip_of(case, ID, TITLE) if case.kind == "NetworkPolicy" else None
    assessment, blocked = max(found, key=lambda f: f[0].confidence)
    policy = blocked.policy["metadata"]
    label = f"NetworkPolicy/{policy['name']}"
    sentence = f"{label} keeps {blocked.text}{f': {blocked.slip.text}' if blocked.slip is not None else ''}"
    objects = [label, f"{blocked.source['kind']}/{blocked.source['metadata']['name']}"]
    by = None if case.obj is blocked.policy else ObjectRef("NetworkPolicy", policy.get("namespace", ""), policy["name"])
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=_advice(case, blocked), caused_by=by)


def _advice(case: Case, blocked: Blocked) -> Fix:
    """Admit exactly this connection, in a rule of the policy or, if that closes a whole namespace, in a policy of its own."""
    policy, namespace = blocked.policy, blocked.policy["metadata"].get("namespace", "")
    if blocked.slip is not None and blocked.slip.corrected:
        change = [{"op": "replace", "path": blocked.slip.path, "value": dict(blocked.slip.corrected)}]
        return Fix(
            "Correct the label in the policy",
            (Patch(ObjectRef("NetworkPolicy", namespace, policy["metadata"]["name"]), change, "json"),),
        )
    target: Obj = {"namespaceSelector": {}, "podSelector": {"matchLabels": {"k8s-app": "kube-dns"}}}
    if blocked.outside:
        target = {"ipBlock": {"cidr": "0.0.0.0/0"}}
    ends = {
        "from": _selector(case, blocked.source, namespace),
        "to": target if blocked.target is None else _selector(case, blocked.target, namespace),
    }
    ingress = (
        blocked.target is not None
        and namespace == blocked.target["metadata"].get("namespace")
        and "Ingress" in (policy["spec"].get("policyTypes") or ["Ingress"])
    )
    direction, side, own = ("ingress", "from", blocked.target) if ingress else ("egress", "to", blocked.source)
    protocols = ("UDP", "TCP") if blocked.target is None and not blocked.outside else (blocked.protocol,)
    rule: Obj = {side: [ends[side]]}
    if blocked.port is not None:
        rule["ports"] = [{"protocol": p, "port": blocked.port} for p in protocols]
    summary = "Let the policy admit this connection; it may be closed on purpose: ask its owner"
    name = policy["metadata"]["name"]
    if policy["spec"].get(direction) and policy["spec"].get("podSelector"):
        return Fix(
            summary,
            (
                Patch(
                    ObjectRef("NetworkPolicy", namespace, name),
                    [{"op": "add", "path": f"/spec/{direction}/-", "value": rule}],
                    "json",
                ),
            ),
        )
    assert own is not None
    selected = {"matchLabels": dict(_labels(own) or peer_of(case.evidence, own)["metadata"].get("labels") or {})}
    manifest = {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "NetworkPolicy",
        "metadata": {"name": f"{own['metadata']['name']}-{direction}", "namespace": namespace},
        "spec": {"podSelector": selected, "policyTypes": [direction.capitalize()], direction: [rule]},
    }
    return Fix(summary, (Create.of(manifest),))


def _labels(workload: Obj) -> dict[str, str]:
    return (workload["spec"].get("selector") or {}).get("matchLabels") or {}


def _selector(case: Case, workload: Obj, namespace: str) -> Obj:
    labels, own = (
        dict(_labels(workload) or peer_of(case.evidence, workload)["metadata"].get("labels") or {}),
        workload["metadata"].get("namespace", ""),
    )
    selector: Obj = {"podSelector": {"matchLabels": labels}}
    return (
        selector
        if own == namespace
        else {"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": own}}, **selector}
    )
