"""The paths of an Ingress and its rewriting do not fit each other, so requests arrive with a wrong path, or not at all."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.ingress_nginx import ANNOTATIONS as NGINX
from quorate.diagnose.ingress_nginx import is_served_by_nginx
from quorate.diagnose.pods_with_labels import with_labels
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.selectors import of_labels
from quorate.model.fix import Fix, Patch, set_annotations
from quorate.model.logs.messages import log_of

ID = "ingress-rewrite-wrong"
TITLE = "The paths of an Ingress do not fit its rewriting"
NEEDS = ()

GROUP = lazy_regex(r"\$(\d)")
REGEX = lazy_regex(r"[*+?|()\[\]^$\\]")
"""ingress-nginx takes all paths of a host as regular expressions if one of its Ingresses has rewrite-target or use-regex."""
ALL_BELOW = lazy_regex(r"(/[\w./~-]*?)/?\*")
"""How other controllers write all paths below one."""
VERSION = lazy_regex(r"(?:ingress-nginx\S*|nginx-ingress)[-/]controller\S*:v?(\d+)\.(\d+)")
STRICT = (1, 12)
"""Since this version ingress-nginx refuses regular expressions in paths of type Prefix and Exact (strict-validate-path-type)."""
NOT_FOUND = lazy_regex(r"\b(?:GET|POST|PUT|PATCH|DELETE) / .{0,20}\b404\b")
TIMES = 3
MAX_PODS = 2


def detect(case: Case) -> Hypothesis | None:
    if case.kind != "Ingress" or not is_served_by_nginx(case):
        return None
    target = str((case.obj["metadata"].get("annotations") or {}).get(f"{NGINX}rewrite-target") or "")
    for i, rule in enumerate(case.spec.get("rules") or ()):
        for j, path in enumerate((rule.get("http") or {}).get("paths") or ()):
            text, kind = str(path.get("path") or "/"), str(path.get("pathType") or "")
            wanted, has = max((int(n) for n in GROUP.findall(target)), default=0), _groups(text)
            at, right = f"/spec/rules/{i}/http/paths/{j}", text
            lost = _not_found_at_root(case, path) if target and text != "/" else 0
            if wanted > has or (lost and target == "/" and kind != "Exact" and not has):
                arrive = GROUP.sub("", target)
                what = f"rewrite-target is {target}, and path {text} has {has or 'no'} group{'s' if has != 1 else ''} in parentheses"
                sentence = f"Ingress {case.name} passes all requests for {text} on as {arrive}: {what}"
                # The last group takes what follows the path.
                right = text if has else f"{re.sub(r'(/|[.][*])$', '', text)}(/|$)(.*)"
                target = f"{target.partition('$')[0]}${has or 2}"
            elif not REGEX.search(text):
                continue
            elif kind in ("Prefix", "Exact") and _is_strict(case):
                what = f"path {text} is a regular expression, and its pathType is {kind}"
                sentence = f"Ingress {case.name} is not served by ingress-nginx: {what}"
            elif not _takes_regexes(case, str(rule.get("host") or "")):
                what = f"path {text} is a regular expression, and no annotation {NGINX}use-regex says so"
                sentence = f"Ingress {case.name} finds no request for its path: {what}"
            else:
                continue
            assessment = Assessment().supports(0.85, what, f"{case.label} {at}")
            if lost:
                assessment.supports(0.6, f"the application has answered {lost} requests for / with 404", "its log")
            advice = _advice(case, at, right, target)
            return assessment.finding(ID, TITLE, sentence, objects=[case.label], advice=advice)
    return None


def _groups(path: str) -> int:
    """Return how many groups a path has; as many as there can be if Python does not understand it."""
    try:
        return re.compile(path).groups
    except re.error:
        return 9


def _takes_regexes(case: Case, host: str) -> bool:
    for other in case.evidence.list("ingresses.networking.k8s.io"):
        notes = other["metadata"].get("annotations") or {}
        is_regex = notes.get(f"{NGINX}use-regex") == "true" or notes.get(f"{NGINX}rewrite-target")
        if is_regex and any(str(r.get("host") or "") == host for r in other["spec"].get("rules") or ()):
            return True
    return False


def _is_strict(case: Case) -> bool:
    images = (c.get("image") or "" for p in case.evidence.list("pods") for c in p["spec"].get("containers") or ())
    versions = [(int(m[1]), int(m[2])) for image in images if (m := VERSION.search(image))]
    settings = ((c.get("data") or {}).get("strict-validate-path-type") for c in case.evidence.list("configmaps"))
    return bool(versions) and min(versions) >= STRICT and "false" not in settings


def _not_found_at_root(case: Case, path: Obj) -> int:
    """Return how often the application behind a path has answered requests for / with 404; 0 if only now and then."""
    name = ((path.get("backend") or {}).get("service") or {}).get("name") or ""
    service = case.evidence.get("services", case.namespace, name)
    if service is None or not service["spec"].get("selector"):
        return 0
    pods = with_labels(case.evidence, "pods", case.namespace, of_labels(service["spec"]["selector"]))[:MAX_PODS]
    logs = (log_of(case.evidence, p, c["name"]) for p in pods for c in p["spec"].get("containers") or ())
    count = sum(NOT_FOUND.search(line.text) is not None for log in logs for line in log)
    return count if count >= TIMES else 0


def _advice(case: Case, at: str, path: str, target: str) -> Fix:
    if (below := ALL_BELOW.fullmatch(path)) is not None:
        prefix = [
            {"op": "replace", "path": f"{at}/path", "value": below[1]},
            {"op": "add", "path": f"{at}/pathType", "value": "Prefix"},
        ]
        return Fix(
            f"Let its path be {below[1]}, with pathType Prefix: that is all below it, without an asterisk",
            (Patch(case.ref, prefix, "json"),),
        )
    values = {"path": path, "pathType": "ImplementationSpecific"}
    patch = [{"op": "replace", "path": f"{at}/{k}", "value": v} for k, v in values.items()]
    notes = {f"{NGINX}use-regex": "true", **({f"{NGINX}rewrite-target": target} if "$" in target else {})}
    return Fix(
        f"Let its path be {path}, with pathType ImplementationSpecific and use-regex",
        (set_annotations(case.ref, notes), Patch(case.ref, patch, "json")),
        "with use-regex all paths of this host are regular expressions, those of other Ingresses, too",
    )
