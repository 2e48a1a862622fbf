"""The user of a request (Kubernetes: user.Info)."""

from collections.abc import Iterable
from dataclasses import dataclass
from typing import Any

MASTERS = "system:masters"
"""Members can do everything, without any rule."""
AUTHENTICATED, UNAUTHENTICATED = "system:authenticated", "system:unauthenticated"
ACCOUNTS = "system:serviceaccounts"
_ACCOUNT = "system:serviceaccount:"


@dataclass(frozen=True)
class User:
    """`extra`: (key, values) pairs, sorted by key."""

    name: str
    groups: tuple[str, ...] = ()
    uid: str = ""
    extra: tuple[tuple[str, tuple[str, ...]], ...] = ()

    def user_info(self) -> dict[str, Any]:
        """Return the user as authentication.k8s.io/v1 UserInfo."""
        out: dict[str, Any] = {"username": self.name}
        if self.uid:
            out["uid"] = self.uid
        if self.groups:
            out["groups"] = list(self.groups)
        if self.extra:
            out["extra"] = {key: list(values) for key, values in self.extra}
        return out


ADMIN = User("system:admin", (MASTERS, AUTHENTICATED))
ANONYMOUS = User("system:anonymous", (UNAUTHENTICATED,))


def user_named(name: str) -> User:
    """Return the user with this name, in the groups that follow from the name."""
    if name == ADMIN.name:
        return ADMIN
    account = split_service_account(name)
    return User(name, (*(service_account_groups(account[0]) if account is not None else ()), AUTHENTICATED))


def service_account_username(namespace: str, name: str) -> str:
    """Return the username of a service account."""
    return f"{_ACCOUNT}{namespace}:{name}"


def split_service_account(user: str) -> tuple[str, str] | None:
    """Return (namespace, name) of a service account's username; None for other users."""
    if not user.startswith(_ACCOUNT):
        return None
    namespace, _, name = user.removeprefix(_ACCOUNT).partition(":")
    return (namespace, name) if namespace and name and ":" not in name else None


def service_account_groups(namespace: str) -> tuple[str, ...]:
    return ACCOUNTS, f"{ACCOUNTS}:{namespace}"


def with_authenticated_group(user: User) -> User:
    """Add the group system:authenticated."""
    if AUTHENTICATED in user.groups:
        return user
    return User(user.name, (*user.groups, AUTHENTICATED), user.uid, user.extra)


def sorted_extra(items: Iterable[tuple[str, Iterable[str]]]) -> tuple[tuple[str, tuple[str, ...]], ...]:
    return tuple(sorted((key, tuple(values)) for key, values in items))
