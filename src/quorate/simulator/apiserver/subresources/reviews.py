"""Kinds that can only be created and are never stored: access reviews, token reviews and bindings.

(Kubernetes: pkg/registry/{authentication,authorization}, pkg/apis/authorization/validation.)
"""

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.errors import bad_request
from quorate.kube.objects import metadata_of, spec_of
from quorate.kube.times import time_text
from quorate.simulator.apiserver import respond
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.authenticate import INVALID, InvalidTokenError
from quorate.simulator.apiserver.access.rbac import join_errors
from quorate.simulator.apiserver.access.user import User, sorted_extra
from quorate.simulator.apiserver.decoding import decode_body
from quorate.simulator.apiserver.http import HttpRequest, HttpResponse, Route, not_allowed
from quorate.simulator.apiserver.negotiate import negotiate_media_type, object_body
from quorate.simulator.apiserver.options import write_options
from quorate.simulator.apiserver.prepare import check_namespace
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.subresources import binding
from quorate.simulator.apiserver.validation.errors import FieldError, invalid, status_error

ALL_RULES: Obj = {
    "resourceRules": [{"verbs": ["*"], "apiGroups": ["*"], "resources": ["*"]}],
    "nonResourceRules": [{"verbs": ["*"], "nonResourceURLs": ["*"]}],
    "incomplete": False,
}


def create(server: ApiServer, request: HttpRequest, route: Route) -> HttpResponse:
    """Raises StatusError: 400, 404, 422."""
    resource = route.resource
    if resource.namespaced and route.namespace is None:
        raise not_allowed()
    media_type = negotiate_media_type(request.headers, request.query)
    options = write_options(request, "CreateOptions")
    body = object_body(request.body, request.headers.get("content-type", ""), resource, options.field_validation)
    review_body, warnings = decode_body(server.rest_mapper, resource, body, options.field_validation)
    check_namespace(resource, route.namespace or "", review_body)
    if resource.kind == "Binding":
        name = metadata_of(review_body).get("name") or ""
        binding.post(server, route.namespace or "", name, review_body, options)
        review: Obj = {"kind": "Status", "apiVersion": "v1", "metadata": {}, "status": "Success", "code": 201}
    else:
        review = _reviewed(server, resource, review_body, options, route.namespace or "")
    return respond.write_other(201, review, media_type, warnings)


def _reviewed(server: ApiServer, resource: APIResource, review_body: Obj, options: Options, namespace: str) -> Obj:
    spec = spec_of(review_body)
    review = {**review_body, "metadata": metadata_of(review_body)}
    match resource.kind:
        case "SelfSubjectAccessReview" | "SubjectAccessReview" | "LocalSubjectAccessReview":
            errors = _access_errors(resource, spec, namespace)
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
        status["evaluationError"] = join_errors(granted.errors)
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


def _access_errors(api_resource: APIResource, spec: Obj, namespace: str) -> list[FieldError]:
    """(Kubernetes: pkg/apis/authorization/validation.)"""
    resource, non_resource = spec.get("resourceAttributes"), spec.get("nonResourceAttributes")
    errors: list[FieldError] = []
    if resource is not None and non_resource is not None:
        message = "cannot be specified in combination with resourceAttributes"
        errors.append(invalid("spec.nonResourceAttributes", non_resource, message))
    if resource is None and non_resource is None:
        errors.append(
            invalid(
                "spec.resourceAttributes",
                resource,
                "exactly one of nonResourceAttributes or resourceAttributes must be specified",
            )
        )
    if api_resource.kind != "SelfSubjectAccessReview" and not spec.get("user") and not spec.get("groups"):
        errors.append(invalid("spec.user", spec.get("user", ""), "at least one of user or group must be specified"))
    if api_resource.kind == "LocalSubjectAccessReview":
        if non_resource is not None:
            errors.append(invalid("spec.nonResourceAttributes", non_resource, "disallowed on this kind of request"))
        if resource is not None and resource.get("namespace", "") != namespace:
            given = resource.get("namespace", "")
            errors.append(invalid("spec.resourceAttributes.namespace", given, "must match metadata.namespace"))
    return errors
