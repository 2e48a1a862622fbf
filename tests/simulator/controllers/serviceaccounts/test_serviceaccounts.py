"""Each active namespace has its default ServiceAccount and the cluster's root certificates."""

from typing import Any

from quorate.kube.clock import EPOCH
from quorate.kube.indexer import Indexer
from quorate.simulator.controllers.serviceaccounts import CONTROLLERS, account_keys, root_ca_keys
from quorate.simulator.runtime.controller import NOTHING, Create, IssueToken, Update

Obj = dict[str, Any]
ACCOUNTS, CERTIFICATES, TOKENS = CONTROLLERS
KEY = ("", "n")


def put(store: Indexer, resource: str, obj: Obj) -> Obj:
    store.apply(resource, None, obj, store.revision + 1)
    return obj


def store(phase: str = "Active") -> Indexer:
    made = Indexer()
    put(made, "namespaces", {"metadata": {"name": "n", "uid": "u"}, "status": {"phase": phase}})
    return made


def named(namespace: str, name: str, **rest: Any) -> Obj:
    return {"metadata": {"namespace": namespace, "name": name, "uid": f"{namespace}-{name}"}, **rest}


def test_a_missing_default_account_is_created() -> None:
    (made,) = ACCOUNTS.decide(ACCOUNTS.take_snapshot(store(), KEY, None), EPOCH).actions
    assert isinstance(made, Create) and made.obj["metadata"] == {"name": "default", "namespace": "n"}
    full = store()
    put(full, "serviceaccounts", named("n", "default"))
    assert ACCOUNTS.decide(ACCOUNTS.take_snapshot(full, KEY, None), EPOCH) == NOTHING


def test_a_terminating_namespace_is_ignored() -> None:
    for controller in (ACCOUNTS, CERTIFICATES):
        assert controller.take_snapshot(store("Terminating"), KEY, None) is None
        assert controller.take_snapshot(Indexer(), KEY, None) is None


def test_the_root_ca_is_published_and_restored() -> None:
    world = store()
    put(world, "configmaps", named("kube-system", "extension-apiserver-authentication", data={"client-ca-file": "CA"}))
    (made,) = CERTIFICATES.decide(CERTIFICATES.take_snapshot(world, KEY, None), EPOCH).actions
    assert isinstance(made, Create) and made.obj["data"] == {"ca.crt": "CA"}
    put(world, "configmaps", {**made.obj, "metadata": {**made.obj["metadata"], "uid": "u"}})
    assert CERTIFICATES.decide(CERTIFICATES.take_snapshot(world, KEY, None), EPOCH) == NOTHING
    put(world, "configmaps", {**made.obj, "data": {"ca.crt": "mine"}, "metadata": {**made.obj["metadata"], "uid": "u"}})
    (mended,) = CERTIFICATES.decide(CERTIFICATES.take_snapshot(world, KEY, None), EPOCH).actions
    assert isinstance(mended, Update) and mended.obj["data"] == {"ca.crt": "CA"}


def test_a_token_is_asked_for_once() -> None:
    """The controller has no key: the API server signs."""
    world = store()
    put(world, "serviceaccounts", named("n", "robot"))
    annotations = {"kubernetes.io/service-account.name": "robot"}
    secret = named("n", "key", type="kubernetes.io/service-account-token")
    put(world, "secrets", {**secret, "metadata": {**secret["metadata"], "annotations": annotations}})
    (action,) = TOKENS.decide(TOKENS.take_snapshot(world, ("n", "key"), None), EPOCH).actions
    assert isinstance(action, IssueToken) and action.claims["sub"] == "system:serviceaccount:n:robot"
    put(world, "secrets", {**action.secret, "data": {**action.secret["data"], "token": "abc"}})
    assert TOKENS.decide(TOKENS.take_snapshot(world, ("n", "key"), None), EPOCH) == NOTHING


def test_which_changes_enqueue_which_keys() -> None:
    world = store()
    account, other = named("n", "default"), named("n", "robot")
    assert account_keys(world, account, None) == (KEY,) and account_keys(world, other, None) == ()
    assert account_keys(world, None, account) == ()
    published = named("n", "kube-root-ca.crt")
    assert root_ca_keys(world, published, None) == (KEY,) and root_ca_keys(world, other, None) == ()
    assert root_ca_keys(world, None, named("kube-system", "extension-apiserver-authentication")) == [KEY]
