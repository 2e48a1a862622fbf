"""A policy that concerns other resources makes no difference to a write."""

from collections.abc import Callable
from typing import Any

import orjson
from hypothesis import given
from hypothesis import strategies as st
from tests.simulator.apiserver.conftest import ApiClient, deployment, pod

from quorate.kube import Obj
from quorate.kube.api_resources import by_resource
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.client import LocalClient
from quorate.simulator.apiserver.negotiate import Body
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer

POLICIES = "validatingadmissionpolicies.admissionregistration.k8s.io"
BINDINGS = "validatingadmissionpolicybindings.admissionregistration.k8s.io"
STORAGE = {"storage": "1Gi"}
OBJECTS: dict[str, Obj] = {
    "pods": pod(),
    "deployments.apps": deployment(),
    "nodes": {},
    "namespaces": {},
    "services": {"spec": {"ports": [{"port": 80}]}},
    "persistentvolumeclaims": {"spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": STORAGE}}},
    "volumeattachments.storage.k8s.io": {
        "spec": {"attacher": "a", "nodeName": "n", "source": {"persistentVolumeName": "v"}}
    },
}
READY = {"type": "Ready", "status": "True"}
STATUSES = st.none() | st.fixed_dictionaries(
    {},
    optional={
        "phase": st.sampled_from(["Running", "Active", "Bound", "", 1]),
        "conditions": st.lists(
            st.sampled_from([READY, {**READY, "observedGeneration": 1}, {**READY, "type": "a b"}]), max_size=2
        ),
        "observedGeneration": st.integers(-1, 1),
        "replicas": st.integers(-1, 2),
        "podIP": st.sampled_from(["10.0.0.1", "none"]),
        "attached": st.booleans(),
    },
)
OWNERS = [{"apiVersion": "v1", "kind": "ConfigMap", "name": name, "uid": name} for name in "ab"]
METADATA = st.fixed_dictionaries(
    {},
    optional={
        "ownerReferences": st.lists(st.sampled_from(OWNERS), max_size=3),
        "finalizers": st.just(["a/b"]),
        "labels": st.just({"a": "b"}),
    },
)


def server_with_policy(is_bound: bool, managed_fields: bool) -> ApiServer:
    """Return a server with a policy that admits everything. Once it is bound, each write takes all of admission."""
    client = LocalClient(ApiClient(managed_fields).server, "system:admin", "tests")
    rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["*"], "resources": ["secrets"]}
    spec: Obj = {"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": "true"}]}
    client.create(POLICIES, {"metadata": {"name": "p"}, "spec": spec})
    spec = {"policyName": "p" if is_bound else "other", "validationActions": ["Deny"]}
    client.create(BINDINGS, {"metadata": {"name": "p"}, "spec": spec})
    client.create(
        "namespaces", {"metadata": {"name": "shop", "labels": {"pod-security.kubernetes.io/warn": "restricted"}}}
    )
    assert client.server.dynamic_admission.configurations.has_any is is_bound
    return client.server


def outcome(write: Callable[..., Any], *arguments: Any) -> bytes:
    try:
        return orjson.dumps(write(*arguments))
    except StatusError as error:
        return orjson.dumps([error.reason, error.message, error.details])


@given(
    st.sampled_from(list(OBJECTS)),
    METADATA,
    st.lists(STATUSES, min_size=1, max_size=3),
    st.booleans(),
    st.sampled_from(["", "", "deleted", "no namespace", "dry run"]),
)
def test_a_policy_that_admits_everything_changes_no_write(
    name: str, metadata: Obj, statuses: list[Obj | None], managed_fields: bool, oddity: str
) -> None:
    resource = by_resource(name)
    assert resource is not None
    namespace = "shop" if resource.namespaced else ""

    def outcomes(server: ApiServer) -> list[bytes]:
        body = Body({**OBJECTS[name], "metadata": {"name": "it", **metadata}})
        found = [outcome(server.create, resource, namespace, body, Options())]
        if oddity == "deleted":
            server.delete(resource, namespace, "it", Options())
        elif oddity == "no namespace":
            server.store.remove("namespaces", "", "shop")
        options = Options(field_manager="controller", dry_run=oddity == "dry run")
        for status in statuses * 2:
            old = server.store.get(name, namespace, "it")
            if old is not None:
                found += [
                    outcome(
                        server.replace, resource, namespace, "it", Body({**old, "status": status}), options, "status"
                    ),
                    outcome(
                        server.patch,
                        resource,
                        namespace,
                        "it",
                        Body({"status": statuses[0]}),
                        "merge",
                        options,
                        "status",
                    ),
                    outcome(
                        server.patch,
                        resource,
                        namespace,
                        "it",
                        Body({"status": status}),
                        "strategic",
                        options,
                        "status",
                    ),
                    *(
                        outcome(
                            server.replace, resource, namespace, "it", Body({**current, **other}), options, "status"
                        )
                        for other in ({}, {"spec": 1}, {"kind": "Other"}, {"unknown": 1})
                        if (current := server.store.get(name, namespace, "it"))
                    ),
                ]
        return found

    assert outcomes(server_with_policy(False, managed_fields)) == outcomes(server_with_policy(True, managed_fields))
