"""Impersonation: requests in the name of another user."""

import pytest

from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.access.authenticate import requested_user, required_permissions, with_implied_groups
from quorate.simulator.apiserver.access.user import User


def test_impersonation_headers() -> None:
    assert requested_user({"accept": "x"}) is None
    made = requested_user(
        {
            "impersonate-user": "jane",
            "impersonate-group": "a\nb",
            "impersonate-uid": "7",
            "impersonate-extra-acme.com%2fteam": "x\ny",
        }
    )
    assert made == User("jane", ("a", "b"), "7", (("acme.com/team", ("x", "y")),))
    with pytest.raises(StatusError) as refused:
        requested_user({"impersonate-group": "a"})
    assert refused.value.code == 500


@pytest.mark.parametrize(
    ("wanted", "groups"),
    [
        (User("jane"), ("system:authenticated",)),
        (User("jane", ("a",)), ("a", "system:authenticated")),
        (User("jane", ("system:unauthenticated",)), ("system:unauthenticated",)),
        (User("system:anonymous"), ("system:unauthenticated",)),
        (
            User("system:serviceaccount:ns:sa"),
            ("system:serviceaccounts", "system:serviceaccounts:ns", "system:authenticated"),
        ),
        (User("system:serviceaccount:ns:sa", ("a",)), ("a", "system:authenticated")),
    ],
)
def test_implied_groups(wanted: User, groups: tuple[str, ...]) -> None:
    assert with_implied_groups(wanted).groups == groups


def test_permissions_for_impersonation() -> None:
    wanted = User("system:serviceaccount:ns:sa", ("g",), "7", (("team", ("x", "y")),))
    assert [(a.verb, a.group, a.combined_resource, a.name, a.namespace) for a in required_permissions(wanted)] == [
        ("impersonate", "", "serviceaccounts", "sa", "ns"),
        ("impersonate", "", "groups", "g", ""),
        ("impersonate", "authentication.k8s.io", "userextras/team", "x", ""),
        ("impersonate", "authentication.k8s.io", "userextras/team", "y", ""),
        ("impersonate", "authentication.k8s.io", "uids", "7", ""),
    ]
    assert next(required_permissions(User("jane"))).resource == "users"
