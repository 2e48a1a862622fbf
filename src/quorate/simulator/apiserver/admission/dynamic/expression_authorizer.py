"""The `authorizer` variable of CEL expressions: permission checks with the API server's own authorizer."""

from quorate.kube.cel import authorization
from quorate.kube.cel.authorization import AccessCheck
from quorate.kube.cel.values import Opaque
from quorate.simulator.apiserver.access.attributes import Attributes
from quorate.simulator.apiserver.access.authorizer import Authorizer
from quorate.simulator.apiserver.access.user import User, service_account_username, user_named
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes


class ExpressionAuthorizer:
    """Checks permissions of the requesting user or of a service account."""

    def __init__(self, access: Authorizer, user: User) -> None:
        self.access, self.user = access, user

    def __call__(self, question: AccessCheck) -> tuple[bool, str]:
        user = (
            self.user
            if question.service_account is None
            else user_named(service_account_username(*question.service_account))
        )
        if question.path:
            return self.access.decide(user, Attributes(question.verb, question.path))
        return self.access.decide(
            user,
            Attributes(
                question.verb,
                group=question.group,
                version="*",
                resource=question.resource,
                subresource=question.subresource,
                name=question.name,
                namespace=question.namespace,
            ),
        )


def authorizer_variables(attributes: AdmissionAttributes) -> dict[str, Opaque]:
    """Return the authorizer variables for an expression; none if the request has no authorizer."""
    if attributes.authorizer is None:
        return {}
    resource = attributes.request_kind or attributes.resource
    answer = ExpressionAuthorizer(attributes.authorizer, attributes.user)
    return authorization.scope(
        answer, resource.group, resource.plural, attributes.subresource, attributes.namespace, attributes.name
    )
