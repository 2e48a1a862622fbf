"""User impersonation by the Impersonate headers (kubectl --as, --as-group, --as-uid).

(Kubernetes: apiserver/pkg/endpoints/filters/impersonation.) edge.app joins the values of a repeated header with
line breaks.
"""

from collections.abc import Iterator
from urllib.parse import unquote

from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.user import (
    ANONYMOUS,
    AUTHENTICATED,
    UNAUTHENTICATED,
    User,
    service_account_groups,
    sorted_extra,
    split_service_account,
)

USER, GROUP, UID, EXTRA = "impersonate-user", "impersonate-group", "impersonate-uid", "impersonate-extra-"
AUTHENTICATION = "authentication.k8s.io"


def requested_user(headers: dict[str, str]) -> User | None:
    """Return the user in the headers; None without them. Raises StatusError (500) for groups, uid or extra without a user."""
    name = headers.get(USER, "")
    groups = tuple(g for g in headers.get(GROUP, "").split("\n") if g)
    uid = headers.get(UID, "")
    extra = sorted_extra(
        (unquote(key.removeprefix(EXTRA)), value.split("\n")) for key, value in headers.items() if key.startswith(EXTRA)
    )
    if not name:
        if groups or uid or extra:
            raise StatusError("InternalError", "requested groups, uid or extra without impersonating a user")
        return None
    return User(name, groups, uid, extra)


def required_permissions(user: User) -> Iterator[Attributes]:
    """Yield the permissions that are needed to impersonate this user."""
    service_account = split_service_account(user.name)
    if service_account is not None:
        yield Attributes("impersonate", "", "", "v1", "serviceaccounts", "", service_account[1], service_account[0])
    else:
        yield Attributes("impersonate", "", "", "v1", "users", "", user.name)
    for group in user.groups:
        yield Attributes("impersonate", "", "", "v1", "groups", "", group)
    for key, values in user.extra:
        for value in values:
            yield Attributes("impersonate", "", AUTHENTICATION, "v1", "userextras", key, value)
    if user.uid:
        yield Attributes("impersonate", "", AUTHENTICATION, "v1", "uids", "", user.uid)


def with_implied_groups(user: User) -> User:
    """Add the groups that every such user is in."""
    groups = user.groups
    service_account = split_service_account(user.name)
    if service_account is not None and not groups:
        groups = service_account_groups(service_account[0])
    if user.name == ANONYMOUS.name:
        if UNAUTHENTICATED not in groups:
            groups = (*groups, UNAUTHENTICATED)
    elif AUTHENTICATED not in groups and UNAUTHENTICATED not in groups:
        groups = (*groups, AUTHENTICATED)
    return User(user.name, groups, user.uid, user.extra)
