"""An ingress controller refuses requests of an Ingress, because they or the answers are larger than it allows."""

from collections.abc import Mapping

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, set_annotations
from quorate.model.logs.lines import LogLine
from quorate.model.logs.messages import log_of, may_say
from quorate.model.wording import plural

ID = "request-too-large"
TITLE = "Requests are larger than the Ingress allows"
NEEDS = ("ingresses.networking.k8s.io", "pods")

LIMITS = {
    "client intended to send too large body": ("proxy-body-size", "requests", "100m"),
    "upstream sent too big header": ("proxy-buffer-size", "headers of answers", "16k"),
}
"""What nginx logs, the annotation with the limit, what is too large, and a usual value."""
HOST = lazy_regex(r'\bhost: "([^":]+)|\bserver: ([\w.-]+)')
SIZE = lazy_regex(r"body: (\d+) bytes")
TIMES = 3
"""A single one may be somebody's mistake."""
DEFAULT = 1_000_000
"""Bytes that nginx takes if nothing is set, about."""


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "Ingress":
        return None
    hosts = {str(rule.get("host") or "") for rule in case.spec.get("rules") or ()} - {""}
    for message, (annotation, what, usual) in LIMITS.items():
        found = [entry for host in sorted(hosts) for entry in _refused(case.evidence).get((message, host), ())]
        if len(found) < TIMES:
            continue
        where, last = found[-1]
        times = plural(len(found), "time")
        assessment = Assessment().supports(
            0.85, f"the ingress controller says: {last.text[:300]} ({times})", where, last.at
        )
        notes = case.obj["metadata"].get("annotations") or {}
        limit = next((str(v) for k, v in notes.items() if k.endswith(f"/{annotation}")), "")
        if limit:
            assessment.contradicts(
                0.4, f"somebody has set the limit to {limit}: it may be meant so", f"{case.label} metadata.annotations"
            )
        sizes = [int(m[1]) for _, line in found if (m := SIZE.search(line.text))]
        largest = f", the largest of {max(sizes) / DEFAULT:.0f} MB" if sizes else ""
        given = (
            f"its limit is {limit}"
            if limit
            else f"it has no annotation {annotation}, so the controller's default holds"
        )
        sentence = (
            f"the ingress controller refuses {what} of {', '.join(sorted(hosts))} that are too large{largest}: {given}"
        )
        size = f"{-(-max(sizes) * 2 // DEFAULT)}m" if sizes else usual
        advice = Fix(
            f"Raise {annotation} of {case.label} to what the application itself allows",
            (set_annotations(case.ref, {f"nginx.ingress.kubernetes.io/{annotation}": size}),),
        )
        return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
    return None


def _refused(evidence: Evidence) -> Mapping[tuple[str, str], list[tuple[str, LogLine]]]:
    """Return the lines of all ingress controllers that say so, by message and host, each with its log."""
    if "too large requests" not in evidence.cache:
        found: dict[tuple[str, str], list[tuple[str, LogLine]]] = {}
        for pod in evidence.list("pods"):
            for container in pod["spec"].get("containers") or ():
                is_proxy = "ingress" in f"{pod['metadata']['name']} {container.get('image')}"
                if not is_proxy or not may_say(evidence, pod, container["name"], LIMITS):
                    continue
                where = f"log of Pod/{pod['metadata']['name']} ({container['name']})"
                for line in log_of(evidence, pod, container["name"]):
                    message, host = next((m for m in LIMITS if m in line.text), ""), HOST.search(line.text)
                    if message and host:
                        found.setdefault((message, host[1] or host[2]), []).append((where, line))
        evidence.cache["too large requests"] = found
    refused: dict[tuple[str, str], list[tuple[str, LogLine]]] = evidence.cache["too large requests"]
    return refused
