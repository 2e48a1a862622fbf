"""POST serviceaccounts/NAME/token: creates a JSON Web Token for a service account (TokenRequest).

(Kubernetes: pkg/registry/core/serviceaccount/storage/token.go, pkg/serviceaccount/claims.go.)
"""

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import SECOND
from quorate.kube.errors import StatusError, bad_request, not_found
from quorate.kube.objects import metadata_of, name_of, spec_of, uid_of
from quorate.kube.times import time_text
from quorate.simulator.apiserver.access.authenticate import ISSUER
from quorate.simulator.apiserver.access.user import service_account_username
from quorate.simulator.apiserver.http import Route
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.validation.errors import invalid, status_error

REQUEST = APIResource(
    "authentication.k8s.io",
    "v1",
    "TokenRequest",
    "tokenrequests",
    "tokenrequest",
    True,
    "io.k8s.api.authentication.v1.TokenRequest",
)
HOUR_SECONDS, MIN_SECONDS, MAX_SECONDS = 3600, 600, 1 << 32
BOUND = {"Pod": "pods", "Secret": "secrets", "Node": "nodes"}


def create_token(server: ApiServer, route: Route, token_request: Obj, options: Options) -> Obj:
    """Return the TokenRequest with a new token. Raises StatusError: 400, 404, 409, 422."""
    namespace = route.namespace or ""
    account = server.store.get("serviceaccounts", namespace, route.name)
    if account is None:
        raise not_found("serviceaccounts", "", route.name)
    posted = {**token_request, "metadata": {**metadata_of(token_request), "namespace": namespace}}
    server.admit_posted_object(route.resource, "token", route.name, REQUEST, posted, options)
    spec = {"audiences": None, "expirationSeconds": None, "boundObjectRef": None, **spec_of(token_request)}
    seconds = HOUR_SECONDS if spec["expirationSeconds"] is None else spec["expirationSeconds"]
    spec["expirationSeconds"], spec["audiences"] = seconds, spec["audiences"] or [ISSUER]
    if not MIN_SECONDS <= seconds <= MAX_SECONDS:
        bound = "less than 10 minutes" if seconds < MIN_SECONDS else "larger than 2^32 seconds"
        raise status_error(
            REQUEST, "", [invalid("spec.expirationSeconds", seconds, f"may not specify a duration {bound}")]
        )
    private: Obj = {
        "namespace": namespace,
        "serviceaccount": {"name": route.name, "uid": uid_of(account)},
        **_bound(server, namespace, route.name, spec["boundObjectRef"]),
    }
    now = server.loop.now()
    expires = now + seconds * SECOND
    claims = {
        "aud": spec["audiences"],
        "exp": expires // SECOND,
        "iat": now // SECOND,
        "iss": ISSUER,
        "jti": server.rng.uid(),
        "kubernetes.io": private,
        "nbf": now // SECOND,
        "sub": service_account_username(namespace, route.name),
    }
    return {
        **token_request,
        "metadata": {"name": route.name, "namespace": namespace, "creationTimestamp": time_text(now)},
        "spec": spec,
        "status": {"token": server.authorizer.sign(claims), "expirationTimestamp": time_text(expires)},
    }


def _bound(server: ApiServer, namespace: str, account: str, ref: Obj | None) -> Obj:
    """Return the claims that bind the token to an object. The token is invalid once the object is deleted."""
    if not ref:
        return {}
    kind, name = ref.get("kind", ""), ref.get("name", "")
    if kind not in BOUND or ref.get("apiVersion") != "v1":
        raise bad_request(
            f"cannot bind token for serviceaccount {account!r} to object type {ref.get('apiVersion')}, {kind}"
        )
    resource = BOUND[kind]
    obj = server.store.get(resource, "" if kind == "Node" else namespace, name)
    if obj is None:
        raise not_found(resource, "", name)
    uid = uid_of(obj)
    if ref.get("uid") not in (None, "", uid):
        raise StatusError(
            "Conflict",
            f'Operation cannot be fulfilled on {kind} "{name}": the UID in the bound object reference ({ref["uid"]}) does not '
            f"match the UID in record. The object might have been deleted and then recreated",
            {"name": name, "kind": kind},
        )
    out: Obj = {kind.lower(): {"name": name, "uid": uid}}
    if kind == "Pod":
        if obj["spec"].get("serviceAccountName") != account:
            raise bad_request(
                f'cannot bind token for serviceaccount "{account}" to pod running with different serviceaccount name.'
            )
        node = server.store.get("nodes", "", obj["spec"].get("nodeName") or "")
        if node is not None:
            out["node"] = {"name": name_of(node), "uid": uid_of(node)}
    return out
