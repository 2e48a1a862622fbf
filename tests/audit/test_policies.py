"""The admission policies, in the simulated API server: what they find, and whom they never lock out."""

import json
import re
from collections.abc import Iterable

import pytest
from tests.audit.auditing import example
from tests.simulator.apiserver.admission.dynamic.conftest import Api

from quorate.audit import policies
from quorate.audit.policies.admission import admission_objects
from quorate.change.resize import frozen
from quorate.checks import registry as checks
from quorate.cli.main import main
from quorate.kube import Obj
from quorate.kube.api_resources import by_kind
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.model.fix import edit_container, edit_pod_spec
from quorate.simulator.world import WorldConfig, create_world
from quorate.sources.manifests.reader import manifests_in

MERGE = "application/merge-patch+json"
IGNORE = "audit.quorate.dev/ignore.spread-missing"


def path_of(obj: Obj, namespace: str = "default") -> str:
    resource = by_kind(obj["apiVersion"], obj["kind"])
    assert resource is not None
    return f"/apis/{obj['apiVersion']}{f'/namespaces/{namespace}' if resource.namespaced else ''}/{resource.plural}"


def server_with(objects: Iterable[Obj]) -> Api:
    """Here an expression that fails refuses the request, so that no test passes for that reason."""
    api = Api(create_world(0, WorldConfig(nodes=0, heartbeats=False)))
    for obj in objects:
        strict = apply_merge_patch(obj, {"spec": {"failurePolicy": "Fail"}}) if "failurePolicy" in obj["spec"] else obj
        assert api("POST", path_of(obj), strict)["_code"] == 201
    return api


@pytest.fixture(scope="module")
def api() -> Api:
    """All policies warn, and that of spread-missing denies in the namespace prod."""
    denying = admission_objects([checks.check_named("spread-missing")], enforce=True, namespace="prod")[1]
    api = server_with([*admission_objects(checks.load()), denying])
    api("POST", "/api/v1/namespaces", {"metadata": {"name": "prod"}})
    return api


def warned(api: Api, objects: Iterable[Obj], namespace: str = "default") -> set[str]:
    """Return the checks whose policies warn of these objects."""
    judged = (o for o in objects if o["kind"] in ("StatefulSet", "Deployment", "PodDisruptionBudget", "StorageClass"))
    answers = [api("POST", path_of(obj, namespace), obj, dryRun="All") for obj in judged]
    assert all(answer["_code"] == 201 for answer in answers), [answer.get("message") for answer in answers]
    warnings = [w for answer in answers for w in answer["_warnings"] if "quorate-" in w]
    assert all(". Fix: " in warning for warning in warnings), warnings
    return {id for warning in warnings for id in re.findall(r"ignore\.([\w-]+): REASON", warning)}


def etcd(name: str = "etcd", **metadata: Obj | list[Obj]) -> Obj:
    return apply_merge_patch(example("spread-missing")[0], {"metadata": {"name": name, **metadata}})


def found_in_one_object(check: str) -> list[Obj]:
    """Return the example of a check; a variant if it takes a second object, a declared duration or a version to see its mistake."""
    first = (objects := example(check))[0]
    match check:
        case "budget-blocks":
            return [apply_merge_patch(objects[1], {"spec": {"minAvailable": "100%"}})]
        case "grace-too-short":
            return [edit_pod_spec(first, {"terminationGracePeriodSeconds": 0}).new]
        case "set-as-deployment":
            return [
                edit_pod_spec(first, {"volumes": [{"name": "data", "persistentVolumeClaim": {"claimName": "a"}}]}).new
            ]
        case "max-unavailable-ignored":
            applied = json.dumps(first, sort_keys=True, separators=(",", ":"))
            annotations = {"kubectl.kubernetes.io/last-applied-configuration": applied}
            return [apply_merge_patch(first, {"metadata": {"annotations": annotations}})]
    return objects


@pytest.mark.parametrize("check", policies.load())
def test_a_policy_finds_the_example_of_its_check_and_lets_the_other_pass(api: Api, check: str) -> None:
    assert check in warned(api, found_in_one_object(check))
    assert check not in warned(api, example(check, "clean"))
    policy = api("GET", f"/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies/quorate-{check}")
    assert policy["status"]["typeChecking"] == {}


@pytest.mark.parametrize(
    ("operator", "key", "values", "selects"),
    [
        ("In", "app", ["etcd"], True),
        ("In", "app", ["etdc"], False),
        ("NotIn", "app", ["etcd"], False),
        ("NotIn", "role", ["a"], True),
        ("Exists", "role", None, False),
        ("DoesNotExist", "role", None, True),
    ],
)
def test_expressions_of_selectors(api: Api, operator: str, key: str, values: list[str] | None, selects: bool) -> None:
    selector = {"matchExpressions": [{"key": key, "operator": operator, **({"values": values} if values else {})}]}
    term = {"weight": 1, "podAffinityTerm": {"topologyKey": "kubernetes.io/hostname", "labelSelector": selector}}
    affinity = {"podAntiAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [term]}}
    expected = set() if selects else {"spread-selects-nothing"}
    assert warned(api, [edit_pod_spec(etcd(), {"affinity": affinity}).new]) == expected


def test_only_the_name_of_the_image_tells_the_software(api: Api) -> None:
    four = apply_merge_patch(etcd(), {"spec": {"replicas": 4}})
    images = {"host:5000/a/etcd@sha256:0a": True, "etcd": True, "etcd-backup:1": False, "etcd/app:1": False}
    for image, is_voter in images.items():
        assert ("members-even" in warned(api, [edit_container(four, "etcd", {"image": image}).new])) == is_voter


def test_a_role_without_data_may_delete_its_claims(api: Api) -> None:
    deleting = apply_merge_patch(etcd(), {"spec": {"persistentVolumeClaimRetentionPolicy": {"whenScaled": "Delete"}}})
    for image, is_found in (("etcd", True), ("grafana/loki:3", False)):
        obj = edit_container(deleting, "etcd", {"image": image, "args": ["-target=backend"]}).new
        assert ("retention-deletes" in warned(api, [obj])) == is_found


OWNER = {"apiVersion": "ex.io/v1", "kind": "Cluster", "name": "a", "uid": "1", "controller": True}
CREATIONS = {
    "the mistake": (etcd(), 422),
    "an empty reason": (etcd(annotations={IGNORE: " "}), 422),
    "true is no reason": (etcd(annotations={IGNORE: "True"}), 422),
    "a reason": (etcd(annotations={IGNORE: "one node"}), 201),
    "a reason in the template": (
        apply_merge_patch(etcd(), {"spec": {"template": {"metadata": {"annotations": {IGNORE: "a"}}}}}),
        201,
    ),
    "an operator": (etcd(ownerReferences=[OWNER]), 201),
    "a restore": (etcd(labels={"velero.io/restore-name": "monday"}), 201),
    "a resize": (frozen(etcd()), 201),
}


@pytest.mark.parametrize(("obj", "code"), CREATIONS.values(), ids=CREATIONS)
def test_what_is_denied(api: Api, obj: Obj, code: int) -> None:
    answer = api("POST", path_of(obj, "prod"), obj, dryRun="All")
    assert answer["_code"] == code
    assert code == 201 or "Fix: add required pod anti-affinity" in answer["message"]


def test_system_namespaces_are_left_alone(api: Api) -> None:
    assert warned(api, [etcd()], "kube-system") == set()


def test_a_set_that_has_the_mistake_can_be_scaled_and_changed(api: Api) -> None:
    path = path_of(etcd(), "prod")
    assert api("POST", path, apply_merge_patch(etcd("old"), {"spec": {"replicas": 0}}))["_code"] == 201
    for patch in ({"replicas": 3}, {"template": {"metadata": {"labels": {"a": "b"}}}}):
        answer = api("PATCH", f"{path}/old", {"spec": patch}, MERGE, dryRun="All")
        assert (answer["_code"], answer["_warnings"]) == (200, [])


def test_an_update_that_makes_the_mistake_passes_only_as_a_repair(api: Api, monkeypatch: pytest.MonkeyPatch) -> None:
    spread = apply_merge_patch(example("spread-missing", "clean")[0], {"metadata": {"name": "new"}})
    path, undo = f"{path_of(spread, 'prod')}/new", {"spec": {"template": {"spec": {"affinity": None}}}}
    monkeypatch.setattr(type(api.world), "settle", lambda world: None)  # no controller overwrites the status
    assert api("POST", path_of(spread, "prod"), spread)["_code"] == 201
    for ready, code in ((3, 422), (2, 200)):
        api("PATCH", f"{path}/status", {"status": {"replicas": 3, "readyReplicas": ready}}, MERGE)
        assert api("PATCH", path, undo, MERGE, dryRun="All")["_code"] == code


def printed(capsys: pytest.CaptureFixture[str], *options: str) -> list[Obj] | str:
    """Return the objects, or the error."""
    with pytest.raises(SystemExit) as ended:
        main(["audit", *options])
    out, err = capsys.readouterr()
    return err if ended.value.code else [m.obj for m in manifests_in(out)]


def test_the_command_warns_unless_it_is_told_to_deny_errors(capsys: pytest.CaptureFixture[str]) -> None:
    objects = printed(capsys, "--policies")
    assert objects == admission_objects(checks.load()) and len(objects) == 2 * len(policies.load())
    assert {o["spec"]["failurePolicy"] for o in objects[::2]} == {"Ignore"}
    assert all(o["spec"]["validationActions"] == ["Warn", "Audit"] for o in objects[1::2])
    objects = printed(capsys, "--policies", "--enforce", "-n", "prod", "--check", "spread-missing,members-even")
    assert {o["metadata"]["name"]: o["spec"]["validationActions"][0] for o in objects[1::2]} == {
        "quorate-members-even.prod": "Warn",
        "quorate-spread-missing.prod": "Deny",
    }


@pytest.mark.parametrize(
    ("options", "error"),
    [
        ("--enforce", "needs --policies"),
        ("--policies k8s/", "takes no input"),
        ("--policies --check budget-missing", "no policy for budget-missing"),
        ("--policies --check volume-zone -n prod", "no policy for volume-zone in one namespace"),
    ],
)
def test_what_the_command_refuses(capsys: pytest.CaptureFixture[str], options: str, error: str) -> None:
    assert error in printed(capsys, *options.split())
