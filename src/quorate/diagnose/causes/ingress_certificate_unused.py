"""The certificate of an Ingress is for a host that none of its rules names, so visitors get the controller's own certificate."""

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.ingress_nginx import is_served_by_nginx
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.fix import Fix, Patch

ID = "ingress-certificate-unused"
TITLE = "The certificate of an Ingress is for a host that no rule names"
NEEDS = ("ingresses.networking.k8s.io",)
EXPLAINS = ("ingress-rewrite-wrong",)

WRONG_ONE = lazy_regex(
    r"fake certificate|default certificate|self-?signed|ERR_CERT_|tls certs? (?:is |are )?(?:not|didn)", 2
)
"""How people tell that visitors get another certificate."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "Ingress" or not is_served_by_nginx(case):
        return None
    ruled = [str(rule.get("host") or "") for rule in case.spec.get("rules") or ()]
    for entry in case.spec.get("tls") or ():
        unnamed = [str(h) for h in entry.get("hosts") or () if not any(_covers(str(h), host) for host in ruled)]
        message = WRONG_ONE.search(case.evidence.text)
        # A rule for another host may be meant for others. One for all hosts was meant for this one.
        if not unnamed or not (message or "" in ruled) or not ruled:
            continue
        number = ruled.index("") if "" in ruled else 0
        what = f"rule {number + 1} has no host" if "" in ruled else f"its rules are for {', '.join(ruled)}"
        assessment = Assessment().supports(0.8, f"tls names {unnamed[0]}, and {what}", f"{case.label} spec.rules")
        if message:
            assessment.supports(0.6, f"the text speaks of it: {message[0]}", "the text")
        sentence = (
            f"Ingress {case.name} has a certificate for {unnamed[0]}, and {what}: ingress-nginx shows a certificate only for hosts of rules, "
            "and its own one (Kubernetes Ingress Controller Fake Certificate) for all others"
        )
        patch = [{"op": "add", "path": f"/spec/rules/{number}/host", "value": unnamed[0]}]
        advice = Fix(
            f"Name {unnamed[0]} in the rule",
            (Patch(case.ref, patch, "json"),),
            "requests for other hosts, or for the bare address, no longer find this rule" if "" in ruled else "",
        )
        return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
    return None


def _covers(name: str, host: str) -> bool:
    """Whether a host of the certificate, which may be a wildcard, is or covers that of a rule."""
    return name == host or (name.startswith("*.") and host.partition(".")[2] == name[2:])
