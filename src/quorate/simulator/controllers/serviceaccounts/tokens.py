"""Token Secrets of ServiceAccounts: fill new ones, delete them with their ServiceAccount.

(Kubernetes: pkg/controller/serviceaccount/tokens_controller.go; claims of the token: pkg/serviceaccount/legacy.go.)
"""

from base64 import b64encode
from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.ports import Reader
from quorate.simulator.controllers.serviceaccounts.decide import CA_SOURCE, root_ca_of
from quorate.simulator.runtime.plan import (
    IGNORE_MISSING_OR_CHANGED,
    IGNORE_NOT_FOUND,
    NOTHING,
    Delete,
    IssueToken,
    Key,
    Plan,
    Ref,
    Update,
)

SECRETS, ACCOUNTS = "secrets", "serviceaccounts"
TYPE = "kubernetes.io/service-account-token"
NAME, UID = "kubernetes.io/service-account.name", "kubernetes.io/service-account.uid"
ISSUER, CLAIM = "kubernetes/serviceaccount", "kubernetes.io/serviceaccount"
TOKENS_OF_ACCOUNT, REFERENCED_SECRET = "token-of-account", "referred-secret"


@dataclass(frozen=True, slots=True)
class Snapshot:
    """`secret`: None if deleted; then `referencing_accounts` list it. `account`: its ServiceAccount; None if missing."""

    name: str
    secret: Obj | None
    account: Obj | None = None
    referencing_accounts: tuple[Obj, ...] = ()
    root_ca: str = ""


def is_token(secret: Obj) -> bool:
    return secret.get("type") == TYPE


def _annotation(secret: Obj, name: str) -> str:
    return (secret["metadata"].get("annotations") or {}).get(name) or ""


def take_snapshot(reader: Reader, key: Key, memory: Any) -> Snapshot | None:
    namespace, name = key
    secret = reader.get(SECRETS, namespace, name)
    if secret is None:
        return Snapshot(
            name, None, referencing_accounts=tuple(reader.indexed(ACCOUNTS, REFERENCED_SECRET, f"{namespace}/{name}"))
        )
    if not is_token(secret):
        return None
    account = reader.get(ACCOUNTS, namespace, _annotation(secret, NAME))
    uid = _annotation(secret, UID)
    if account is not None and uid and account["metadata"]["uid"] != uid:
        account = None
    return Snapshot(name, secret, account, root_ca=root_ca_of(reader))


def decide(snapshot: Snapshot, now: Instant) -> Plan:
    if snapshot.secret is None:
        return Plan(
            tuple(_remove_secret_reference(account, snapshot.name) for account in snapshot.referencing_accounts)
        )
    meta = snapshot.secret["metadata"]
    if snapshot.account is None:
        return Plan((Delete(Ref.of(SECRETS, snapshot.secret), meta["uid"], events=IGNORE_NOT_FOUND),))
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
    without_secrets = {field: value for field, value in account.items() if field != "secrets"}
    return Update(
        ACCOUNTS,
        {**without_secrets, "secrets": references} if references else without_secrets,
        events=IGNORE_MISSING_OR_CHANGED,
    )


# -- watches and indexes


def token_account(secret: Obj) -> Iterable[str]:
    """Index value of a token Secret: "namespace/account"."""
    return (f"{secret['metadata']['namespace']}/{_annotation(secret, NAME)}",) if is_token(secret) else ()


def account_secrets(account: Obj) -> Iterable[str]:
    """Index values of a ServiceAccount: the Secrets that it lists."""
    namespace = account["metadata"]["namespace"]
    return {f"{namespace}/{ref['name']}" for ref in account.get("secrets") or () if ref.get("name")}


def secret_changed(_: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    secret = new or old or {}
    return (key_of(secret),) if is_token(secret) else ()


def account_deleted(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    if new is not None or old is None:
        return ()
    meta = old["metadata"]
    secrets = reader.indexed(SECRETS, TOKENS_OF_ACCOUNT, f"{meta['namespace']}/{meta['name']}")
    return [key_of(secret) for secret in secrets]


def root_ca_changed(reader: Reader, old: Obj | None, new: Obj | None) -> Iterable[Key]:
    """All token Secrets, if the root CA changes."""
    meta = (new or old or {})["metadata"]
    if (meta["namespace"], meta["name"]) != CA_SOURCE[:2]:
        return ()
    return [key for secret in reader.list(SECRETS) for key in secret_changed(reader, None, secret)]
