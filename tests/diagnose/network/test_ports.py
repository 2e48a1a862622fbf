"""Whether a Service or its caller has the wrong port."""

from typing import Any

import pytest

from quorate.diagnose.case import Case
from quorate.diagnose.causes.services import call_port_wrong
from quorate.model.evidence import Evidence, collect

Obj = dict[str, Any]


def deployment(name: str, **container: Any) -> Obj:
    labels = {"app": name}
    template = {"metadata": {"labels": labels}, "spec": {"containers": [{"name": name, **container}]}}
    spec = {"replicas": 1, "selector": {"matchLabels": labels}, "template": template}
    return {
        "apiVersion": "apps/v1",
        "kind": "Deployment",
        "metadata": {"name": name, "namespace": "shop"},
        "spec": spec,
    }


@pytest.mark.parametrize("others", [[], [{"port": 9102, "targetPort": 9102, "name": "metrics"}]])
@pytest.mark.parametrize(
    ("port", "target", "blamed"),
    [(8081, 8080, "Service/tills"), (80, 8080, "Deployment/web"), (8081, 8081, "Deployment/web")],
)
def test_blames_the_one_that_differs(port: int, target: int, blamed: str, others: list[Obj]) -> None:
    """The caller says 8080. If the pods do so, too, the Service was changed; but 80 is what Services usually have."""
    web = deployment("web", env=[{"name": "TILLS_ADDR", "value": "tills:8080"}])
    tills = deployment("tills", ports=[{"containerPort": target}])
    ports = [{"port": port, "targetPort": target, "name": "api"}, *others]
    spec = {"selector": {"app": "tills"}, "clusterIP": "10.96.0.9", "ports": ports}
    service: Obj = {
        "apiVersion": "v1",
        "kind": "Service",
        "metadata": {"name": "tills", "namespace": "shop"},
        "spec": spec,
    }
    evidence = Evidence(collect([web, tills, service]), 0)
    of_caller, of_service = call_port_wrong.detect(Case(evidence, web)), call_port_wrong.detect(Case(evidence, service))
    assert of_caller is not None
    by = of_caller.caused_by.label if of_caller.caused_by is not None else "Deployment/web"
    assert by == blamed
    assert (of_service is not None) == (blamed == "Service/tills")
