"""Rules of a NetworkPolicy that do not mean what their author seems to think, as the policies show by themselves."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.network_policies import POLICIES
from quorate.kube.selectors import of_labels, selector
from quorate.model.command import get, grep, placeholder
from quorate.model.fix import Fix, ObjectRef, Patch, set_labels

HOMES = {
    "kube-dns": "kube-system",
    "coredns": "kube-system",
    "ingress-nginx": "ingress-nginx",
    "nginx-ingress": "",
    "traefik": "",
    "kong": "",
    "istio-ingressgateway": "istio-system",
    "haproxy-ingress": "",
    "contour": "",
    "envoy": "",
    "prometheus": "",
    "cert-manager": "cert-manager",
}
"""Values of labels of pods that serve the whole cluster, and the namespace in which they mostly run."""
DNS_PORT = 53
OF_NAMES = lazy_regex(r"\bDNS\b|\bresolv|\blookup\b|bad address|getaddrinfo|unknown host|no such host|\bnslookup\b", 2)
"""Words with which a text tells that names have no address."""
OF_VISITORS = lazy_regex(
    r"\b50[234]\b|\bgateway time-?out\b|\bbad gateway\b|\b(?:ingress|traefik|load ?balancer)\b[^\n]{0,60}\b(?:time|fail|not|can)",
    2,
)
"""Words with which a text tells that visitors do not get through."""
OF_THE_UNREACHED = lazy_regex(
    r"\bunreachable\b|\btime[ds]? ?out\b|\bblocked\b|\bnot (?:reach|work|access)\w*|\b(?:cannot|can't|unable to) (?:reach|access|connect)",
    2,
)


def slip_of(case: Case) -> Hypothesis | None:
    """Return what is wrong with the rules of this policy, as a finding of the cause."""
    return (
        _own_namespace_only(case)
        or _without_dns(case)
        or _unlabelled_namespace(case)
        or _without_ingress_controller(case)
    )


def _own_namespace_only(case: Case) -> Hypothesis | None:
    """Find a rule for pods of another namespace that means those of the policy's own, for want of a namespaceSelector.

    It shows by another policy, which admits all pods of the namespace already, or by whose labels these are, and as no pod there has them.
    """
    pods = case.evidence.list("pods", case.namespace)
    general = next((p for p in case.evidence.list(POLICIES, case.namespace) if _admits_namespace(p)), None)
    is_excerpt = bool(case.evidence.text) and not case.evidence.was_read("pods")
    for field, place, peer in _peers(case.spec):
        labels = (peer.get("podSelector") or {}).get("matchLabels") or {}
        # In a cluster the pods may only be missing yet. A text was sent because something fails.
        home = next((HOMES[str(v)] for v in labels.values() if str(v) in HOMES and is_excerpt), None)
        if not labels or "namespaceSelector" in peer or home == case.namespace:
            continue
        if home is None and (general is None or field == "egress"):
            continue
        if any(of_labels(labels).matches(p["metadata"].get("labels") or {}) for p in pods):
            continue
        text = ", ".join(f"{k}={v}" for k, v in sorted(labels.items()))
        if home is None and general is not None:
            other = f"NetworkPolicy/{general['metadata']['name']}"
            assessment = Assessment().supports(
                0.7, f"{other} admits all pods of {case.namespace} already", f"{other} spec.ingress"
            )
        else:
            assessment = Assessment().supports(
                0.8, f"pods with {text} mostly run in a namespace of their own", f"{case.label} spec.{field}"
            )
        if not pods:
            assessment.missing("the pods were not read, so it is not known whether any has these labels")
        admits = "admits pods" if field == "ingress" else "lets its pods reach those"
        sentence = (
            f"{case.label} {admits} with {text} of its own namespace {case.namespace} only: a podSelector without a namespaceSelector "
            "means no others"
        )
        value = {"matchLabels": {"kubernetes.io/metadata.name": home or placeholder("namespace")}}
        advice = Fix(
            "Name the namespace of these pods in the same element, beside podSelector",
            (
                get("pods", A=True, l=",".join((f"{k}={v}" for k, v in sorted(labels.items())))),
                Patch(case.ref, [{"op": "add", "path": f"{place}/namespaceSelector", "value": value}], "json"),
            ),
        )
        return assessment.finding(sentence, objects=[case.label], advice=advice)
    return None


def _without_dns(case: Case) -> Hypothesis | None:
    """Find a policy that closes port 53 for its pods, if the text tells of names without an address."""
    message = OF_NAMES.search(case.evidence.text)
    chosen = case.spec.get("podSelector") or {}
    alike = [p for p in case.evidence.list(POLICIES, case.namespace) if _concerns(p, chosen)]
    if message is None or not _closes_egress(case.obj) or any(map(_admits_dns, alike)):
        return None
    what = "lets its pods send to no port 53" if case.spec.get("egress") else "lets its pods send nothing"
    assessment = Assessment().supports(0.8, f"it {what}", f"{case.label} spec.egress")
    assessment.supports(0.4, f"the text tells of names ({message[0]})", "the text")
    rule = {
        "to": [
            {
                "namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "kube-system"}},
                "podSelector": {"matchLabels": {"k8s-app": "kube-dns"}},
            }
        ],
        "ports": [{"protocol": "UDP", "port": DNS_PORT}, {"protocol": "TCP", "port": DNS_PORT}],
    }
    path, value = ("/spec/egress/-", rule) if case.spec.get("egress") else ("/spec/egress", [rule])
    advice = Fix(
        "Admit the questions to the DNS as well",
        (Patch(case.ref, [{"op": "add", "path": path, "value": value}], "json"),),
    )
    sentence = f"{case.label} {what}, so they do not reach the cluster's DNS, and no name has an address for them"
    return assessment.finding(
        sentence, title="A NetworkPolicy keeps pods from the DNS", objects=[case.label], advice=advice
    )


def _without_ingress_controller(case: Case) -> Hypothesis | None:
    """Find a policy that admits nobody from other namespaces, if the text tells of visitors, who come through the ingress controller."""
    message = OF_VISITORS.search(case.evidence.text)
    types, rules = case.spec.get("policyTypes"), case.spec.get("ingress") or []
    if message is None or not ("Ingress" in types if types else True) or case.spec.get("podSelector"):
        return None
    peers = [p for rule in rules for p in (rule or {}).get("from") or [{"ipBlock": {}}]]
    others = [p for p in case.evidence.list(POLICIES, case.namespace) if p is not case.obj]
    if others or any("podSelector" not in p or "namespaceSelector" in p for p in peers):
        return None
    what = f"admits only pods of its own namespace {case.namespace}" if peers else "admits nobody"
    assessment = Assessment().supports(0.8, f"it {what}", f"{case.label} spec.ingress")
    assessment.supports(0.4, f"the text tells of visitors ({message[0]})", "the text")
    rule = {
        "from": [
            {
                "namespaceSelector": {
                    "matchLabels": {"kubernetes.io/metadata.name": placeholder("namespace-of-the-controller")}
                }
            }
        ]
    }
    path, value = ("/spec/ingress/-", rule) if rules else ("/spec/ingress", [rule])
    advice = Fix(
        "Admit the namespace of the ingress controller as well. If that is on the network of its host, name the addresses of the nodes instead (ipBlock)",
        (
            get("pods", A=True, o="wide") | grep("ingress", "traefik", i=True),
            Patch(case.ref, [{"op": "add", "path": path, "value": value}], "json"),
        ),
    )
    sentence = f"{case.label} {what}, and the ingress controller, through which visitors come, is in another one"
    return assessment.finding(
        sentence, title="A NetworkPolicy keeps out the ingress controller", objects=[case.label], advice=advice
    )


def _unlabelled_namespace(case: Case) -> Hypothesis | None:
    """Find a policy that admits namespaces by a label of which the text says that pods have it, if pods are not reached."""
    peers = [peer for field, _, peer in _peers(case.spec) if field == "ingress"]
    labels = [(peer.get("namespaceSelector") or {}).get("matchLabels") or {} for peer in peers]
    if not OF_THE_UNREACHED.search(case.evidence.text) or not all(labels) or any("podSelector" in p for p in peers):
        return None
    for key, value in (pair for found in labels for pair in found.items()):
        match = re.search(
            rf"\bpods?\b[^\n]{{0,40}}\blabel\w*\b[^\n]{{0,20}}{re.escape(key)}\W{{1,3}}{re.escape(str(value))}",
            case.evidence.text,
        )
        if match is None:
            continue
        assessment = Assessment().supports(
            0.75, f"it asks for namespaces with {key}={value}", f"{case.label} spec.ingress"
        )
        assessment.supports(0.4, f"the text says: {match[0]}", "the text")
        sentence = (
            f"{case.label} admits namespaces with the label {key}={value}, which the pods have: labels of pods do not count for a namespaceSelector, so pods "
            f"of {case.namespace} itself are kept out as well, unless the namespace has it"
        )
        advice = Fix(
            "Give the namespace the label, or admit its own pods by a further element of from: podSelector: {}",
            (set_labels(ObjectRef("Namespace", "", case.namespace), {key: value}),),
        )
        title = "A NetworkPolicy asks for a label of namespaces that only pods have"
        return assessment.finding(sentence, title=title, objects=[case.label], advice=advice)
    return None


def _peers(spec: Obj) -> list[tuple[str, str, Obj]]:
    """Return the peers of all rules: the field, the place of the peer in the policy, and the peer."""
    return [
        (field, f"/spec/{field}/{i}/{key}/{j}", peer)
        for field, key in (("ingress", "from"), ("egress", "to"))
        for i, rule in enumerate(spec.get(field) or ())
        for j, peer in enumerate((rule or {}).get(key) or ())
    ]


def _admits_namespace(policy: Obj) -> bool:
    """Whether a policy for all pods of its namespace admits all pods of it."""
    if any((policy["spec"].get("podSelector") or {}).values()):
        return False
    peers = [p for rule in policy["spec"].get("ingress") or () for p in (rule or {}).get("from") or ()]
    return any(p.keys() == {"podSelector"} and not any((p["podSelector"] or {}).values()) for p in peers)


def _concerns(policy: Obj, chosen: Obj) -> bool:
    """Whether a policy is for the pods that this selector means, or for more."""
    return selector(policy["spec"].get("podSelector")).matches(chosen.get("matchLabels") or {})


def _closes_egress(policy: Obj) -> bool:
    types = policy["spec"].get("policyTypes")
    return "Egress" in types if types else bool(policy["spec"].get("egress"))


def _admits_dns(policy: Obj) -> bool:
    """Whether a rule for outgoing traffic has port 53, or all ports of pods in other namespaces or of everybody."""
    for rule in policy["spec"].get("egress") or () if _closes_egress(policy) else ():
        ports = [p.get("port") for p in (rule or {}).get("ports") or ()]
        peers = (rule or {}).get("to") or ()
        if (
            DNS_PORT in ports
            or "dns" in ports
            or (not ports and (not peers or any("podSelector" not in p or "namespaceSelector" in p for p in peers)))
        ):
            return True
    return False
