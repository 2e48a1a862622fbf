import pickle
from dataclasses import replace

import pytest

from quorate.kube import api_resources


@pytest.mark.parametrize(
    ("resource", "kind", "singular", "api_version"),
    [
        ("pods", "Pod", "pod", "v1"),
        ("endpoints", "Endpoints", "endpoints", "v1"),
        ("statefulsets.apps", "StatefulSet", "statefulset", "apps/v1"),
        ("ingresses.networking.k8s.io", "Ingress", "ingress", "networking.k8s.io/v1"),
        ("networkpolicies.networking.k8s.io", "NetworkPolicy", "networkpolicy", "networking.k8s.io/v1"),
        (
            "horizontalpodautoscalers.autoscaling",
            "HorizontalPodAutoscaler",
            "horizontalpodautoscaler",
            "autoscaling/v2",
        ),
        ("storageclasses.storage.k8s.io", "StorageClass", "storageclass", "storage.k8s.io/v1"),
    ],
)
def test_names(resource: str, kind: str, singular: str, api_version: str) -> None:
    found = api_resources.by_resource(resource)
    assert found is not None
    assert (found.kind, found.singular, found.api_version) == (kind, singular, api_version)
    assert found.group_resource == resource
    assert api_resources.by_kind(api_version, kind) is found
    assert api_resources.RESTMapper().by_gvr(found.group, found.version, found.plural) is found


def test_scope_and_verbs() -> None:
    namespace, review = (
        api_resources.by_resource("namespaces"),
        api_resources.by_resource("tokenreviews.authentication.k8s.io"),
    )
    assert namespace and review
    assert not namespace.namespaced
    assert "deletecollection" not in namespace.verbs
    assert review.verbs == ("create",)
    assert not review.stored


def test_events_of_both_groups_are_one_stored_resource() -> None:
    newer, older = api_resources.by_resource("events.events.k8s.io"), api_resources.by_resource("events")
    assert newer and older
    assert newer.stored_resource == older.stored_resource == "events"


def test_paths_are_unique() -> None:
    paths = [(resource.group, resource.version, resource.plural) for resource in api_resources.built_in_resources()]
    assert len(paths) == len(set(paths))


def test_each_mapper_has_its_own_custom_resources() -> None:
    mapper, other = api_resources.RESTMapper(), api_resources.RESTMapper()
    widgets = api_resources.APIResource("example.com", "v1", "Widget", "widgets", "widget", True, "")
    mapper.add(replace(widgets, version="v1beta1"))
    mapper.add(widgets)
    assert mapper.by_resource("widgets.example.com") == widgets
    assert mapper.by_kind("example.com/v1", "Widget") == widgets
    assert mapper.by_gvr("example.com", "v1beta1", "widgets") == replace(widgets, version="v1beta1")
    assert other.by_resource("widgets.example.com") is None
    assert mapper.groups()[-1] == "example.com"
    assert [resource.version for resource in mapper.in_group("example.com")] == ["v1", "v1beta1"]
    assert other.groups() == mapper.groups()[:-1]
    copy = pickle.loads(pickle.dumps(mapper))
    mapper.remove("widgets.example.com")
    assert mapper.by_gvr("example.com", "v1", "widgets") is None
    assert copy.by_resource("widgets.example.com") == widgets
    assert mapper.by_resource("pods") is api_resources.by_resource("pods")


def test_version_order() -> None:
    order = ["v10", "v2", "v1", "v11beta2", "v10beta3", "v3beta1", "v12alpha1", "v11alpha2", "foo1", "foo10"]
    assert sorted(set(order), key=api_resources.version_rank) == order
