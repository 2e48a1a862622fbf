"""Kinds that can only be created and are never stored: access reviews and token reviews.

(Kubernetes: pkg/registry/{authentication,authorization}, pkg/apis/authorization/validation.)
"""

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import bad_request
from quorate.kube.objects import metadata_of, spec_of
from quorate.kube.times import time_text
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.authenticate import INVALID, InvalidTokenError
from quorate.simulator.apiserver.access.user import User, sorted_extra
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.validation.errors import aggregate, status_error
from quorate.simulator.apiserver.validation.fields import Fields, errors_of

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
