"""The registry does not answer: name resolution, network, certificate, or a rate limit."""

from collections.abc import Mapping

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.images import assess, failing_pulls, pods_running_image, pull_error
from quorate.diagnose.kind_names import kinds_of_custom_resources
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.names import registry, registry_host
from quorate.model.command import kubectl, placeholder
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef

ID = "registry-unreachable"
TITLE = "The registry cannot be reached"
NEEDS = ("pods", "events")
EXPLAINS = ("image-not-found", "progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock")


PROBLEMS = {
    "unresolved": (
        "cannot be resolved by",
        "Make the name of the registry known to the DNS of the nodes, or correct it in the image",
    ),
    "plain-http": (
        "answers in plain HTTP, and HTTPS is expected by",
        "Give the registry a certificate, or allow plain HTTP for it in the container runtime of each node (containerd: "
        "/etc/containerd/certs.d/HOST/hosts.toml; k3s: an endpoint with http:// in /etc/rancher/k3s/registries.yaml), and restart that",
    ),
    "certificate": (
        "has a certificate that is not trusted by",
        "Renew the certificate of the registry if it has expired. If its authority is your own, install that on each node",
    ),
    "limited": ("limits the number of pulls from", "Pull with credentials or through a mirror"),
    "unreachable": (
        "cannot be reached from",
        "Check the connection to the registry: DNS, proxy, firewall, certificate",
    ),
}


_PROXY = lazy_regex(r"proxyconnect tcp: dial tcp:? (?:lookup )?([\w.-]+)")


TITLES: Mapping[str, str] = {
    "plain-http": "The registry speaks plain HTTP, and the node expects HTTPS",
    "certificate": "The node does not trust the certificate of the registry",
    "limited": "The registry allows no further pulls for now",
}
"""It can be reached then."""


def detect(case: Case) -> Hypothesis | None:
    for pull in failing_pulls(case):
        kind = pull_error(case, pull)
        if kind not in PROBLEMS:
            continue
        problem, summary = PROBLEMS[kind]
        assessment = assess(pull, 0.9)
        if pods_running_image(case, pull):
            assessment.supports(0.2, "other pods run this image, so its name is correct")
        nodes = sorted({p.node for p in pull.pods} - {""})
        name, host = registry(pull.image), registry_host(pull.image).partition(":")[0]
        # The image for the check must come from another registry.
        tools = "registry.k8s.io/e2e-test-images/busybox:1.29-4" if name == "docker.io" else "busybox"
        sentence = f"{names(pull.pods)} cannot start: {name} {problem} {', '.join(nodes) or 'its node'}"
        proxy = next((m[1] for text in pull.newest_first if (m := _PROXY.search(text))), "")
        if proxy:
            host, summary = (
                proxy,
                f"Correct the proxy of the container runtime on the nodes (HTTPS_PROXY), or put {name} into its NO_PROXY",
            )
            sentence = f"{names(pull.pods)} cannot start: the proxy {proxy}, through which images are pulled, {problem} {', '.join(nodes) or 'its node'}"
        checks = kind in ("unresolved", "unreachable")
        advice = Fix(
            summary,
            (
                kubectl("debug", f"node/{nodes[0] if nodes else placeholder('node')}", it=True, image=tools).running(
                    "nslookup", host
                ),
            )
            if checks
            else (),
        )
        certificate = _certificate_for(case.evidence, host) if kind == "certificate" else None
        return assessment.finding(
            ID,
            TITLES.get(kind, TITLE),
            sentence,
            objects=[p.label for p in pull.pods],
            advice=advice,
            suspect=certificate,
        )
    return None


def _certificate_for(evidence: Evidence, host: str) -> ObjectRef | None:
    """Return the Certificate of cert-manager for a host, if the registry runs in this cluster."""
    for resource in kinds_of_custom_resources(evidence).get("certificate", ()):
        for found in evidence.list(resource):
            if host in (found["spec"].get("dnsNames") or ()):
                return ObjectRef("Certificate", found["metadata"].get("namespace", ""), found["metadata"]["name"])
    return None
