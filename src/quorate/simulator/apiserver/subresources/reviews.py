"""Access reviews, token reviews and token requests, which are never stored."""

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import SECOND
from quorate.kube.errors import StatusError, bad_request, not_found
from quorate.kube.objects import metadata_of, name_of, spec_of, uid_of
from quorate.kube.times import time_text
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.authenticate import INVALID, ISSUER, InvalidTokenError
from quorate.simulator.apiserver.access.user import User, service_account_username, sorted_extra
from quorate.simulator.apiserver.http import Route
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.validation.errors import aggregate, invalid, status_error
from quorate.simulator.apiserver.validation.fields import Fields, errors_of

# Kinds that can only be created and are never stored: access reviews and token reviews.
#
# (Kubernetes: pkg/registry/{authentication,authorization}, pkg/apis/authorization/validation.)

ALL_RULES: Obj = {
    "resourceRules": [{"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"]}],
    "nonResourceRules": [{"verbs": ["*"], "nonResourceURLs": ["*"]}],
    "incomplete": False,
}


def reviewed(server: ApiServer, resource: APIResource, review_body: Obj, options: Options, namespace: str) -> Obj:
    """Return a review with its status. Raises StatusError: 400, 422."""
    spec = spec_of(review_body)
    review = {**review_body, "metadata": metadata_of(review_body)}
    match resource.kind:
        case "SelfSubjectAccessReview" | "SubjectAccessReview" | "LocalSubjectAccessReview":
            errors = errors_of(_check_access_review, spec, "spec", resource.kind, namespace)
            if errors:
                raise status_error(resource, "", errors)
            user = options.user if resource.kind == "SelfSubjectAccessReview" else _user(spec)
            allowed, reason = server.authorizer.decide(user, _attributes(spec))
            status: Obj = {"allowed": allowed}
            return {**review, "status": {**status, "reason": reason} if reason else status}
        case "SelfSubjectRulesReview":
            if not spec.get("namespace"):
                raise bad_request("no namespace on request")
            return {**review, "metadata": {}, "spec": {}, "status": _rules(server, options.user, spec["namespace"])}
        case "SelfSubjectReview":
            created = {**review["metadata"], "creationTimestamp": time_text(server.loop.now())}
            return {**review, "metadata": created, "status": {"userInfo": options.user.user_info()}}
        case _:
            return {**review, "status": _token(server, spec)}


def _user(spec: Obj) -> User:
    extra = sorted_extra((key.lower(), values or ()) for key, values in (spec.get("extra") or {}).items())
    return User(spec.get("user", ""), tuple(spec.get("groups") or ()), spec.get("uid", ""), extra)


def _attributes(spec: Obj) -> Attributes:
    authenticator = spec.get("resourceAttributes")
    if authenticator is None:
        non_resource = spec["nonResourceAttributes"]
        return Attributes(non_resource.get("verb", ""), non_resource.get("path", ""))
    names = ("group", "version", "resource", "subresource", "name", "namespace")
    return Attributes(authenticator.get("verb", ""), **{name: authenticator.get(name, "") for name in names})


def _rules(server: ApiServer, user: User, namespace: str) -> Obj:
    if server.authorizer.is_superuser(user):
        return ALL_RULES
    granted = server.authorizer.rbac.rules_for(user, namespace)
    resources, non_resources = [], []
    for rule in granted.rules():
        if rule.get("resources"):
            parts = ("verbs", "apiGroups", "resources", "resourceNames")
            resources.append({part: rule[part] for part in parts if rule.get(part)})
        if rule.get("nonResourceURLs"):
            non_resources.append({part: rule[part] for part in ("verbs", "nonResourceURLs")})
    status: Obj = {"resourceRules": resources, "nonResourceRules": non_resources, "incomplete": bool(granted.errors)}
    if granted.errors:
        status["evaluationError"] = aggregate(granted.errors)
    return status


def _token(server: ApiServer, spec: Obj) -> Obj:
    if not spec.get("token"):
        raise bad_request("token is required for TokenReview in authentication")
    authenticator = server.authorizer.authenticator
    try:
        if authenticator is None:
            raise InvalidTokenError(INVALID)
        user, audiences = authenticator.authenticate_token(spec["token"], tuple(spec.get("audiences") or ()))
    except InvalidTokenError as error:
        return {"user": {}, "error": str(error)}
    return {"authenticated": True, "user": user.user_info(), "audiences": audiences}


def _check_access_review(spec: Fields, kind: str, namespace: str) -> None:
    """(Kubernetes: pkg/apis/authorization/validation.)"""
    has_resource, has_path = spec.has("resourceAttributes"), spec.has("nonResourceAttributes")
    if has_resource and has_path:
        spec.invalid("nonResourceAttributes", "cannot be specified in combination with resourceAttributes")
    if not has_resource and not has_path:
        spec.invalid(
            "resourceAttributes", "exactly one of nonResourceAttributes or resourceAttributes must be specified", None
        )
    if kind != "SelfSubjectAccessReview" and not spec.get("user") and not spec.get("groups"):
        spec.invalid("user", "at least one of user or group must be specified")
    if kind == "LocalSubjectAccessReview":
        if has_path:
            spec.invalid("nonResourceAttributes", "disallowed on this kind of request")
        if has_resource and spec["resourceAttributes"].get("namespace", "") != namespace:
            spec.child("resourceAttributes").invalid("namespace", "must match metadata.namespace")


# POST serviceaccounts/NAME/token: creates a JSON Web Token for a service account (TokenRequest).
#
# (Kubernetes: pkg/registry/core/serviceaccount/storage/token.go, pkg/serviceaccount/claims.go.)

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
