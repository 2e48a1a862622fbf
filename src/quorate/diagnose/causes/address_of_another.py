"""The variable for one Service has the address of another, which knows nothing of what it is asked."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import ADDRESS_WORDS, words_of
from quorate.diagnose.connections.calls import Call, configured_calls
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.listening import servers_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.logs.lines import lasting_lines
from quorate.model.logs.messages import log_of

ID = "address-of-another"
TITLE = "It calls another server than its setting is for"
NEEDS = ("pods", "services", "configmaps")
EXPLAINS = ("logged-error", "requests-fail", "crash-application", "not-ready", "call-port-wrong")

UNKNOWN = lazy_regex(
    r"\bunimplemented\b|unknown (?:service|method)|(?:status|code|returned|HTTP)\W{0,3}404\b|\b404 Not Found", re.I
)
"""What a server answers that is asked for the things of another."""
FRONTS = lazy_regex(r"proxy|gateway|ingress|bouncer|pool|router|envoy|nginx|mock", re.I)
"""Servers that stand in for others."""
GENERAL = frozenset({"service", "svc", "server", "api", *ADDRESS_WORDS})


def detect(case: Case) -> Hypothesis | None:
    calls = [c for c in configured_calls(case.evidence, case.obj) if c.service is not None] if case.pods else []
    for call in calls:
        meant = _meant(case, call)
        if meant is None or any(c.service is meant for c in calls):
            continue
        for pod in case.in_stage("ready", "unready", "crashing")[:2]:
            for container in pod.pod["spec"].get("containers") or ():
                if lines := lasting_lines(log_of(case.evidence, pod.pod, container["name"]), UNKNOWN):
                    return _finding(case, call, meant, f"log of {pod.label}", lines[-1].text)
    return None


def _stem(name: str) -> str:
    """Return "cart" for CART_SERVICE_ADDR, cartservice and cart-svc."""
    return re.sub(r"(?<=\w)(?:service|svc)$", "", "".join(w for w in words_of(name) if w not in GENERAL))


def _meant(case: Case, call: Call) -> Obj | None:
    """Return the Service after which the setting is named, if it leads to other pods than the one that is called."""
    stem = _stem(call.address.setting.key)
    if not stem or call.service is None or stem in _stem(call.name) or FRONTS.search(call.name):
        return None
    found = next(
        (s for s in case.evidence.list("services", call.namespace) if _stem(s["metadata"]["name"]) == stem), None
    )
    servers = servers_of(case.evidence, found) if found is not None else []
    is_other = servers and not any(s is case.obj or s in servers_of(case.evidence, call.service) for s in servers)
    return found if is_other else None


def _finding(case: Case, call: Call, meant: Obj, where: str, line: str) -> Hypothesis | None:
    setting, name, ports = call.address.setting, meant["metadata"]["name"], meant["spec"].get("ports") or []
    text = f"{call.where} says {call.text}, and is named after Service {name}"
    assessment = Assessment().supports(0.65, text, setting.holder).supports(0.6, f"its log says: {line[:300]}", where)
    old, new = call.host, call.host.replace(call.name, name, 1)
    if call.text in setting.value and call.port is not None and len(ports) == 1:
        old, new = call.text, f"{new}:{ports[0]['port']}"
    sentence = f"{case.label} calls the wrong server: {text}: {line[:300]}"
    advice = correct_setting(case, setting, old, new)
    return assessment.finding(ID, TITLE, sentence, objects=[setting.holder, case.label], advice=advice)
