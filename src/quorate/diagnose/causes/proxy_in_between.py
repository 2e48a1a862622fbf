"""HTTP_PROXY sends the calls to Services through a proxy outside of the cluster, as NO_PROXY does not name them."""

import re

from quorate.diagnose.case import Case
from quorate.diagnose.connections.calls import service_of_host
from quorate.diagnose.connections.listening import servers_of
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.steps import list_variables
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.fix import Fix, ObjectRef
from quorate.model.logs.lines import lasting_lines
from quorate.model.logs.messages import log_of

ID = "proxy-in-between"
TITLE = "Its calls to a Service go to a proxy"
NEEDS = ("pods", "services", "configmaps")
EXPLAINS = (
    "logged-error",
    "requests-fail",
    "crash-application",
    "not-ready",
    "name-unresolved",
    "outside-service-fails",
)

FAILED = lazy_regex(r"proxyconnect|ProxyError|\b(?:403|407|50[234])\b(?! ?m?s\b)", re.I)
"""What clients say of a proxy, and what a proxy answers that does not find or allow a host."""
URL = lazy_regex(r"\b(https?)://(?:[^\s/@]*@)?([\w.-]+)")


def detect(case: Case) -> Hypothesis | None:
    found = settings_of(case.evidence, case.obj) if case.pods else ()
    settings = {
        s.key.lower(): s for s in found if s.key.lower() in ("http_proxy", "https_proxy", "no_proxy") and s.value
    }
    excepted = [w.strip().lstrip("*.") for w in settings["no_proxy"].value.split(",")] if "no_proxy" in settings else []
    if not settings.keys() - {"no_proxy"} or ("no_proxy" in settings and settings["no_proxy"].value == "*"):
        return None
    for pod in case.in_stage("ready", "unready", "crashing")[:2]:
        for container in pod.pod["spec"].get("containers") or ():
            lines = lasting_lines(log_of(case.evidence, pod.pod, container["name"]), FAILED)
            for scheme, host in URL.findall(lines[-1].text) if lines else ():
                setting, service = settings.get(f"{scheme}_proxy"), service_of_host(case.evidence, host, case.namespace)
                if setting is None or service is None or host in setting.value or host[0].isdecimal():
                    continue
                if any(w and f".{host}".endswith(f".{w}") for w in excepted):
                    continue
                text = f"{setting.place} of {setting.holder} names a proxy, and NO_PROXY lacks {host}"
                assessment = Assessment().supports(0.55, text, setting.holder)
                assessment.supports(0.5, f"its log says: {lines[-1].text[:300]}", f"log of {pod.label}", lines[-1].at)
                advice = Fix(
                    f"Add {host}, .svc and .cluster.local to NO_PROXY and no_proxy, and the short name of each other Service that it calls",
                    (list_variables(case),),
                )
                sentence = f"{case.label} calls Service {service['metadata']['name']} through a proxy: {text}"
                # A server in trouble answers with the same statuses, and not every client reads these variables.
                server = next(map(ObjectRef.of, servers_of(case.evidence, service)), None)
                objects = [setting.holder, case.label]
                return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice, suspect=server)
    return None
