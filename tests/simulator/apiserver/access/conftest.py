"""A world with RBAC, and a client that sends requests as any user."""

from typing import Any

import orjson
import pytest

from quorate.simulator.apiserver.access.authenticate import Authenticator
from quorate.simulator.apiserver.access.user import User, user_named, with_authenticated_group
from quorate.simulator.apiserver.http import HttpRequest
from quorate.simulator.server.credentials import TokenKeys
from quorate.simulator.world import World, create_world
from quorate.simulator.world_config import WorldConfig

RBAC = "/apis/rbac.authorization.k8s.io/v1"
ROLE_API = "rbac.authorization.k8s.io/v1"


class ApiClient:
    """`api(user, "GET", path)` returns (code, body)."""

    def __init__(self) -> None:
        self.world: World = create_world(4, WorldConfig(nodes=1, authorization="rbac", managed_fields=True))
        self.keys = TokenKeys()
        self.authenticator = Authenticator(self.world.reader, self.world.loop, "admin-token", self.keys)
        self.world.server.authorizer.authenticator = self.authenticator

    def __call__(
        self, username: str | User, method: str, path: str, body: Any = None, **headers: str
    ) -> tuple[int, dict[str, Any]]:
        user = username if isinstance(username, User) else user_named(username)
        path, _, query = path.partition("?")
        parameters = dict(pair.split("=", 1) for pair in query.split("&") if pair)
        all_headers = {"content-type": "application/json", **{k.replace("_", "-"): v for k, v in headers.items()}}
        raw = b"" if body is None else orjson.dumps(body)
        obj: Any = self.world.handler.handle(HttpRequest(method, path, parameters, all_headers, raw, user))
        if not hasattr(obj, "code"):
            return 200, {}
        return obj.code, orjson.loads(obj.body) if obj.body.startswith(b"{") else {}

    def message(self, username: str | User, method: str, path: str, body: Any = None, **headers: str) -> str:
        """Return the error message; "" if the request succeeds."""
        code, response_body = self(username, method, path, body, **headers)
        return response_body.get("message", "") if code >= 400 else ""

    def role(self, name: str, *rules: dict[str, Any], namespace: str = "") -> None:
        obj = {"apiVersion": ROLE_API, "metadata": {"name": name}, "rules": list(rules)}
        collection = f"{RBAC}/namespaces/{namespace}/roles" if namespace else f"{RBAC}/clusterroles"
        code, response_body = self("system:admin", "POST", collection, obj)
        assert code == 201, response_body

    def bind(self, role: str, user: str, namespace: str = "", kind: str = "ClusterRole", name: str = "") -> None:
        subject = {"kind": "User", "name": user} if not user.startswith("@") else {"kind": "Group", "name": user[1:]}
        obj = {
            "apiVersion": ROLE_API,
            "metadata": {"name": name or f"{role}-{user.strip('@')}"},
            "subjects": [subject],
            "roleRef": {"kind": kind, "name": role, "apiGroup": "rbac.authorization.k8s.io"},
        }
        collection = f"{RBAC}/namespaces/{namespace}/rolebindings" if namespace else f"{RBAC}/clusterrolebindings"
        code, response_body = self("system:admin", "POST", collection, obj)
        assert code == 201, response_body


@pytest.fixture
def api() -> ApiClient:
    return ApiClient()


@pytest.fixture
def jane() -> User:
    return with_authenticated_group(User("jane", ("staff",)))
