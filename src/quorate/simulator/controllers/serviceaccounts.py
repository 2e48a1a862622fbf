"""The default ServiceAccount and root CA ConfigMap of every namespace, and token Secrets of ServiceAccounts."""

from base64 import b64encode
from collections.abc import Iterable
from typing import Any, NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import (
    annotations_of,
    is_terminating,
    key_of,
    key_text,
    name_of,
    namespace_of,
    non_empty,
    uid_of,
    without,
)
from quorate.kube.pod import phase
from quorate.kube.ports import Reader
from quorate.simulator.runtime.controller import (
    IGNORE_MISSING_OR_CHANGED,
    NOTHING,
    ActionEvents,
    Controller,
    Create,
    Index,
    IssueToken,
    Key,
    Plan,
    Update,
    Watch,
    delete_object,
    keys_of,
    own_key,
)

# Create the default ServiceAccount and the root CA ConfigMap of a namespace.
#
# (Kubernetes: pkg/controller/serviceaccount and pkg/controller/certificates/rootcacertpublisher.)

# The snapshots of an active namespace for its default ServiceAccount and its root CA ConfigMap.

DEFAULT_ACCOUNT = "default"
ROOT_CA_CONFIG_MAP = "kube-root-ca.crt"
CA_SOURCE = ("kube-system", "extension-apiserver-authentication", "client-ca-file")
"""(namespace, ConfigMap, key) with the cluster's root CA."""


class Snapshot(NamedTuple):
    """`existing`: the ServiceAccount or ConfigMap; None if missing. `root_ca`: PEM; "" for ServiceAccounts."""

    namespace: str
    existing: Obj | None
    root_ca: str = ""


def _is_active(reader: Reader, name: str) -> bool:
    namespace = reader.get("namespaces", "", name)
    return namespace is not None and not is_terminating(namespace) and phase(namespace) == "Active"


def take_account_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    name = key[1]
    return Snapshot(name, reader.get("serviceaccounts", name, DEFAULT_ACCOUNT)) if _is_active(reader, name) else None


def take_root_ca_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    name = key[1]
    if not _is_active(reader, name):
        return None
    return Snapshot(name, reader.get("configmaps", name, ROOT_CA_CONFIG_MAP), root_ca_of(reader))


def root_ca_of(reader: Reader) -> str:
    """Return the cluster's root CA as PEM; "" if it is not published."""
    source = reader.get("configmaps", CA_SOURCE[0], CA_SOURCE[1])
    return ((source or {}).get("data") or {}).get(CA_SOURCE[2]) or ""


def account_keys(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The namespace of a changed or deleted default ServiceAccount."""
    meta = (new or old or {})["metadata"]
    return (("", meta["namespace"]),) if meta["name"] == DEFAULT_ACCOUNT and old is not None else ()


def root_ca_keys(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """The namespace of a changed or deleted root CA ConfigMap; every namespace if the root CA changes."""
    meta = (new or old or {})["metadata"]
    if (meta["namespace"], meta["name"]) == CA_SOURCE[:2]:
        return [("", name_of(namespace)) for namespace in reader.list("namespaces")]
    return (("", meta["namespace"]),) if meta["name"] == ROOT_CA_CONFIG_MAP and old is not None else ()


_IGNORE_EXISTING_OR_MISSING = ActionEvents(ignore=frozenset({"AlreadyExists", "NotFound"}))
_DESCRIPTION = (
    "Contains a CA bundle that can be used to verify the kube-apiserver when using internal endpoints such as the "
    "internal service IP or kubernetes.default.svc. No other usage is guaranteed across distributions of Kubernetes "
    "clusters."
)
_DESCRIPTION_ANNOTATION = "kubernetes.io/description"


def decide_account(snapshot: Snapshot, now: Instant) -> Plan:
    if snapshot.existing is not None:
        return NOTHING
    account = {
        "apiVersion": "v1",
        "kind": "ServiceAccount",
        "metadata": {"name": DEFAULT_ACCOUNT, "namespace": snapshot.namespace},
    }
    return Plan((Create("serviceaccounts", account, _IGNORE_EXISTING_OR_MISSING),))


def decide_root_ca(snapshot: Snapshot, now: Instant) -> Plan:
    """Create the ConfigMap, or revert changes to it."""
    data = {"ca.crt": snapshot.root_ca}
    if snapshot.existing is None:
        meta: Obj = {
            "name": ROOT_CA_CONFIG_MAP,
            "namespace": snapshot.namespace,
            "annotations": {_DESCRIPTION_ANNOTATION: _DESCRIPTION},
        }
        config_map = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": meta, "data": data}
        return Plan((Create("configmaps", config_map, _IGNORE_EXISTING_OR_MISSING),))
    meta = snapshot.existing["metadata"]
    annotations = meta.get("annotations") or {}
    if snapshot.existing.get("data") == data and _DESCRIPTION_ANNOTATION in annotations:
        return NOTHING
    meta = {**meta, "annotations": {**annotations, _DESCRIPTION_ANNOTATION: _DESCRIPTION}}
    return Plan((Update("configmaps", {**snapshot.existing, "metadata": meta, "data": data}),))


# Token Secrets of ServiceAccounts: fill new ones, delete them with their ServiceAccount.
#
# (Kubernetes: pkg/controller/serviceaccount/tokens_controller.go; claims of the token: pkg/serviceaccount/legacy.go.)

SECRETS, ACCOUNTS = "secrets", "serviceaccounts"
TYPE = "kubernetes.io/service-account-token"
NAME, UID = "kubernetes.io/service-account.name", "kubernetes.io/service-account.uid"
ISSUER, CLAIM = "kubernetes/serviceaccount", "kubernetes.io/serviceaccount"
TOKENS_OF_ACCOUNT, REFERENCED_SECRET = "token-of-account", "referred-secret"


class TokenSnapshot(NamedTuple):
    """`secret`: None if deleted; then `referencing_accounts` list it. `account`: its ServiceAccount; None if missing."""

    name: str
    secret: Obj | None
    account: Obj | None = None
    referencing_accounts: tuple[Obj, ...] = ()
    root_ca: str = ""


def is_token(secret: Obj) -> bool:
    return secret.get("type") == TYPE


def _annotation(secret: Obj, name: str) -> str:
    return annotations_of(secret).get(name) or ""


def take_token_snapshot(reader: Reader, key: Key, memory: Any) -> TokenSnapshot | None:
    namespace, name = key
    secret = reader.get(SECRETS, namespace, name)
    if secret is None:
        return TokenSnapshot(
            name, None, referencing_accounts=tuple(reader.indexed(ACCOUNTS, REFERENCED_SECRET, f"{namespace}/{name}"))
        )
    if not is_token(secret):
        return None
    account = reader.get(ACCOUNTS, namespace, _annotation(secret, NAME))
    uid = _annotation(secret, UID)
    if account is not None and uid and uid_of(account) != uid:
        account = None
    return TokenSnapshot(name, secret, account, root_ca=root_ca_of(reader))


def decide_token(snapshot: TokenSnapshot, now: Instant) -> Plan:
    if snapshot.secret is None:
        return Plan(
            tuple(_remove_secret_reference(account, snapshot.name) for account in snapshot.referencing_accounts)
        )
    meta = snapshot.secret["metadata"]
    if snapshot.account is None:
        return Plan((delete_object(SECRETS, snapshot.secret),))
    data = snapshot.secret.get("data") or {}
    added = {}
    if snapshot.root_ca and data.get("ca.crt") != _base64(snapshot.root_ca):
        added["ca.crt"] = _base64(snapshot.root_ca)
    if not data.get("namespace"):
        added["namespace"] = _base64(meta["namespace"])
    needs_token = not data.get("token")
    if not added and not needs_token:
        return NOTHING
    account = snapshot.account["metadata"]
    annotations = {**(meta.get("annotations") or {}), NAME: account["name"], UID: account["uid"]}
    updated = {**snapshot.secret, "data": {**data, **added}, "metadata": {**meta, "annotations": annotations}}
    if needs_token:
        return Plan((IssueToken(updated, _claims(meta, snapshot.account), IGNORE_MISSING_OR_CHANGED),))
    return Plan((Update(SECRETS, updated, events=IGNORE_MISSING_OR_CHANGED),))


def _claims(secret: Obj, account: Obj) -> dict[str, Any]:
    """Return the claims. The token has no expiry: it is valid until its Secret or ServiceAccount is deleted."""
    namespace, meta = secret["namespace"], account["metadata"]
    return {
        "iss": ISSUER,
        f"{CLAIM}/namespace": namespace,
        f"{CLAIM}/secret.name": secret["name"],
        f"{CLAIM}/service-account.name": meta["name"],
        f"{CLAIM}/service-account.uid": meta["uid"],
        "sub": f"system:serviceaccount:{namespace}:{meta['name']}",
    }


def _base64(text: str) -> str:
    return b64encode(text.encode()).decode()


def _remove_secret_reference(account: Obj, secret: str) -> Update:
    references = [ref for ref in account["secrets"] if ref.get("name") != secret]
    updated = without(account, "secrets") | non_empty(secrets=references)
    return Update(ACCOUNTS, updated, events=IGNORE_MISSING_OR_CHANGED)


# -- watches and indexes


def token_account(secret: Obj) -> Iterable[str]:
    """Index value of a token Secret: "namespace/account"."""
    return (f"{namespace_of(secret)}/{_annotation(secret, NAME)}",) if is_token(secret) else ()


def account_secrets(account: Obj) -> Iterable[str]:
    """Index values of a ServiceAccount: the Secrets that it lists."""
    namespace = namespace_of(account)
    return {f"{namespace}/{ref['name']}" for ref in account.get("secrets") or () if ref.get("name")}


def secret_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    secret = new or old or {}
    return (key_of(secret),) if is_token(secret) else ()


def account_deleted(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is not None or old is None:
        return ()
    return keys_of(reader.indexed(SECRETS, TOKENS_OF_ACCOUNT, key_text(old)))


def root_ca_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """All token Secrets, if the root CA changes."""
    is_root_ca = key_of(new or old or {}) == CA_SOURCE[:2]
    return keys_of(filter(is_token, reader.list(SECRETS))) if is_root_ca else ()


CONTROLLERS = (
    Controller(
        name="serviceaccount-controller",
        watches=(Watch("namespaces", own_key), Watch("serviceaccounts", account_keys)),
        take_snapshot=take_account_snapshot,
        decide=decide_account,
        account="service-account-controller",
    ),
    Controller(
        name="root-ca-certificate-publisher-controller",
        watches=(Watch("namespaces", own_key), Watch("configmaps", root_ca_keys)),
        take_snapshot=take_root_ca_snapshot,
        decide=decide_root_ca,
        account="root-ca-cert-publisher",
    ),
    Controller(
        name="serviceaccount-token-controller",
        watches=(
            Watch(SECRETS, secret_changed),
            Watch(ACCOUNTS, account_deleted),
            Watch("configmaps", root_ca_changed),
        ),
        indexes=(Index(SECRETS, TOKENS_OF_ACCOUNT, token_account), Index(ACCOUNTS, REFERENCED_SECRET, account_secrets)),
        take_snapshot=take_token_snapshot,
        decide=decide_token,
        user="system:kube-controller-manager",
    ),
)
