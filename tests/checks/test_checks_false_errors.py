"""What runs in production in real repositories is no error, while the real mistake beside it stays one."""

from dataclasses import replace
from pathlib import Path

import pytest
import yaml
from tests.audit.auditing import audited, example, manifests

from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.sources.manifests.reader import evidence_of
from quorate.sources.repository.reader import read_environments

CLAIM = {
    "metadata": {"name": "data"},
    "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}},
}


def stateful_set(image: str, replicas: int = 1, container: Obj | None = None, **spec: object) -> Obj:
    labels = {"app": "db"}
    pod = {"containers": [{"name": "db", "image": image, **(container or {})}]}
    template = {"metadata": {"labels": labels}, "spec": pod}
    spec |= {"replicas": replicas, "serviceName": "db", "selector": {"matchLabels": labels}, "template": template}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": "db"}, "spec": spec}


def test_in_a_folder_only_the_refusal_of_what_a_stateful_workload_needs_is_an_error(tmp_path: Path) -> None:
    def service(name: str) -> Obj:
        return {"apiVersion": "v1", "kind": "Service", "metadata": {"name": name}, "spec": {"ports": [{"port": 0}]}}

    policy = {"apiVersion": "policy/v1beta1", "kind": "PodSecurityPolicy", "metadata": {"name": "old"}}
    file = tmp_path / "all.yaml"
    file.write_text(yaml.safe_dump_all([stateful_set("postgres:17"), service("db"), service("web"), policy]))

    def severities(path: Path, environment: str = "") -> dict[str, str]:
        given = replace(read_environments([str(path)])[0], environment=environment)
        return {f.subject.name: f.severity for f in audited(given, "schema", "api-removed").findings}

    assert severities(file) == {"db": "error", "web": "error", "old": "error"}
    assert severities(tmp_path) == {"db": "error", "web": "warning", "old": "warning"}
    for environment, severity in (("unreferenced", "warning"), ("minikube", "warning"), ("production", "error")):
        assert severities(tmp_path, environment)["db"] == severity
    (tmp_path / "testdata").mkdir()
    file.rename(tmp_path / "testdata/all.yaml")
    assert (severities(tmp_path)["db"], severities(tmp_path / "testdata")["db"]) == ("warning", "error")


@pytest.mark.parametrize(("application", "severity"), [("Application/db", "warning"), ("Kustomization/db", "error")])
def test_argo_cd_drops_an_unknown_field_and_flux_refuses_it(application: str, severity: str) -> None:
    db = example("budget-missing")[0]
    db["spec"]["colour"] = "blue"
    given = evidence_of([Manifest("db.yaml:1", db, applications=(application,))])
    result = audited(replace(given, discovered=frozenset({"db.yaml:1"})), "schema", "budget-missing")
    found = {f.check: f for f in result.findings}
    assert found["schema"].severity == severity
    assert (found["budget-missing"].proof.kind == "simulated") == (severity == "warning")


def test_a_null_limit_is_refused_only_in_a_new_object() -> None:
    resources = {"requests": {"cpu": "1"}, "limits": {"cpu": None}}
    given = manifests([stateful_set("postgres:17", container={"resources": resources})])
    (finding,) = audited(replace(given, discovered=frozenset(given.places.values())), "schema").findings
    assert finding.severity == "warning" and "null" in finding.fix.title


@pytest.mark.parametrize(("claims", "severity"), [([], "warning"), ([CLAIM], "error")])
def test_unknown_software_without_data_of_its_own_gets_only_warnings(claims: list[Obj], severity: str) -> None:
    given = manifests([stateful_set("acme/worker:1", 2, volumeClaimTemplates=claims)])
    assert [f.severity for f in audited(given, "spread-missing").findings] == [severity]


@pytest.mark.parametrize(
    ("image", "setting", "severities"),
    [
        ("grafana/loki:3.5.0", "object_store: filesystem", ["error"]),
        ("grafana/loki:3.5.0", "object_store: s3", ["warning"]),
        ("gitea/act_runner:0.2.11", "", []),
    ],
)
def test_deleted_volumes_are_an_error_only_with_data_of_record(image: str, setting: str, severities: list[str]) -> None:
    policy = {"whenScaled": "Delete"}
    db = stateful_set(
        image, 1, {"args": [setting]}, volumeClaimTemplates=[CLAIM], persistentVolumeClaimRetentionPolicy=policy
    )
    assert [f.severity for f in audited(manifests([db]), "retention-deletes").findings] == severities


def test_the_simulated_nodes_offer_extended_resources() -> None:
    resources = {"limits": {"nvidia.com/gpu": 1}}
    given = manifests([stateful_set("acme/model:1", 2, {"resources": resources}, volumeClaimTemplates=[CLAIM])])
    assert [f.proof.kind for f in audited(given, "spread-missing").findings] == ["simulated"]
