"""Calls the webhooks that match a request (Kubernetes: .../plugin/webhook/mutating and validating, dispatcher.go).

Mutating webhooks are called one after another, each with the object as the previous ones changed it. Validating webhooks
are called together; the first denial in their order is returned.
"""

from collections.abc import Iterable
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, RESTMapper
from quorate.kube.errors import StatusError, bad_request, forbidden
from quorate.kube.objects import annotations_of, labels_of, spec_of
from quorate.kube.patch.json_patch import PatchError, apply_json_patch
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.dynamic import review
from quorate.simulator.apiserver.admission.dynamic.configurations import Webhook
from quorate.simulator.apiserver.admission.dynamic.matching import (
    MatchConditionError,
    all_true,
    is_exempt,
    is_selected,
    matching_kind,
    request_variables,
)
from quorate.simulator.apiserver.admission.dynamic.review import (
    WebhookFailedError,
    verify_response,
    with_mutated_object,
)
from quorate.simulator.apiserver.admission.simulated_webhooks import FAULT_USER
from quorate.simulator.apiserver.admission.webhook_client import WebhookCall, WebhookClient
from quorate.simulator.apiserver.http import internal_error

# Builds webhook calls: the URL, the endpoint behind it and the AdmissionReview (Kubernetes: apiserver/pkg/util/webhook).

TIMEOUT = 10
PORT = 443
SERVED_AT = "sim.quorate.dev/served-at"
"""Annotation of a Service: the URL where its webhook really runs, e.g. "https://127.0.0.1:9443"."""


@dataclass(frozen=True, slots=True)
class ServiceEndpoint:
    """A ready endpoint of a Service.

    address     "host:port"; "" if there is none
    error       why there is none
    served_at   the URL from the Service's annotation, or ""
    simulated   whether the endpoint is a simulated pod, which runs no process
    """

    address: str = ""
    error: str = ""
    served_at: str = ""
    simulated: bool = False


def new_call(
    webhook: Webhook, attributes: AdmissionAttributes, matched: APIResource, reader: Reader, mutating: bool
) -> WebhookCall:
    client, timeout = webhook.spec.get("clientConfig") or {}, webhook.spec.get("timeoutSeconds") or TIMEOUT
    # A random stream of its own, so that webhook calls do not change other random values.
    body = {"uid": attributes.rng.uid("admission"), **review.review_request(attributes, matched, mutating)}
    admission_review = {"kind": "AdmissionReview", "apiVersion": review.API_VERSION, "request": body}
    name, endpoint = "", ServiceEndpoint()
    service = client.get("service")
    if service is not None:
        name = f"{service['name']}.{service['namespace']}"
        url = f"https://{name}.svc:{service.get('port') or PORT}"
        path = service.get("path") or ""
        url += path if path.startswith("/") else f"/{path}"
        endpoint = resolve_endpoint(service, reader)
    else:
        url = client.get("url") or ""
    url += f"{'&' if '?' in url else '?'}timeout={timeout}s"
    return WebhookCall(
        webhook.name,
        url,
        endpoint.address,
        endpoint.error,
        client.get("caBundle") or "",
        timeout,
        admission_review,
        name,
        endpoint.served_at,
        endpoint.simulated,
    )


def resolve_endpoint(reference: Obj, reader: Reader) -> ServiceEndpoint:
    """Return the endpoint for the Service reference of a clientConfig."""
    name, namespace, port = reference["name"], reference["namespace"], reference.get("port") or PORT
    service = reader.get("services", namespace, name)
    if service is None:
        return ServiceEndpoint(error=f'service "{name}" not found')
    at = annotations_of(service).get(SERVED_AT) or ""
    spec = spec_of(service)
    if spec.get("type") == "ExternalName":
        return ServiceEndpoint(f"{spec.get('externalName')}:{port}", served_at=at)
    service_port = next((p for p in spec.get("ports") or () if p.get("port") == port), None)
    if service_port is None:
        return ServiceEndpoint(error=f'no service port {port} found for service "{name}"', served_at=at)
    for endpoint_slice in reader.list("endpointslices.discovery.k8s.io", namespace):
        if labels_of(endpoint_slice).get("kubernetes.io/service-name") != name:
            continue
        target_port = next(
            (p for p in endpoint_slice.get("ports") or () if (p.get("name") or "") == (service_port.get("name") or "")),
            None,
        )
        for endpoint in endpoint_slice.get("endpoints") or ():
            ready = (endpoint.get("conditions") or {}).get("ready")
            if target_port is not None and ready is not False and endpoint.get("addresses"):
                simulated = (endpoint.get("targetRef") or {}).get("kind") == "Pod"
                return ServiceEndpoint(
                    f"{endpoint['addresses'][0]}:{target_port.get('port')}", served_at=at, simulated=simulated
                )
    return ServiceEndpoint(error=f'no endpoints available for service "{name}"', served_at=at)


HARMLESS = ("None", "NoneOnDryRun")
"""Values of sideEffects with which a webhook is called for a dry run."""


def matches(
    webhook: Webhook, attributes: AdmissionAttributes, mapper: RESTMapper, reader: Reader, mutating: bool = False
) -> APIResource | None:
    """Return the kind by which a webhook matches a request, or None. Raises StatusError (403).

    Injected faults and the events that this process records itself match no webhook.
    """
    spec = webhook.spec
    if is_exempt(attributes) or attributes.user.name == FAULT_USER or _is_internal_event(attributes):
        return None
    if not is_selected(spec, attributes, reader):
        return None
    kind = matching_kind(mapper, attributes, spec.get("rules") or (), spec.get("matchPolicy"))
    if kind is None or not webhook.conditions:
        return kind
    variables = request_variables(attributes, review.review_request(attributes, kind, mutating))
    try:
        return kind if all_true(webhook.conditions, variables, webhook.fails) else None
    except MatchConditionError as error:
        raise forbidden(attributes.resource.plural, attributes.resource.group, attributes.name, str(error)) from None


def _is_internal_event(attributes: AdmissionAttributes) -> bool:
    return attributes.resource.plural == "events" and attributes.options is not None and attributes.options.internal


def _check_dry_run(webhook: Webhook, attributes: AdmissionAttributes) -> None:
    """Raise StatusError (400) for a dry run if the webhook has side effects, whatever its failurePolicy."""
    if attributes.dry_run and webhook.spec.get("sideEffects") not in HARMLESS:
        raise bad_request(f'admission webhook "{webhook.name}" does not support dry run')


def validate(
    webhooks: Iterable[Webhook],
    attributes: AdmissionAttributes,
    mapper: RESTMapper,
    reader: Reader,
    client: WebhookClient,
) -> AdmissionAttributes:
    """Return the request with the warnings of all matching webhooks. Raises StatusError."""
    found = [(webhook, kind) for webhook in webhooks if (kind := matches(webhook, attributes, mapper, reader))]
    if not found:
        return attributes
    for webhook, _ in found:
        _check_dry_run(webhook, attributes)
    calls = [new_call(webhook, attributes, kind, reader, mutating=False) for webhook, kind in found]
    denial: StatusError | None = None
    warnings: list[str] = []
    for (webhook, _), call, answer in zip(found, calls, client.call(calls), strict=True):
        try:
            response = verify_response(call, answer, mutating=False)
        except WebhookFailedError as error:
            if webhook.fails:
                denial = denial or internal_error(str(error))
            continue
        warnings += response.warnings
        denial = denial or response.denial
    if denial is not None:
        raise _with_warnings(denial, (*attributes.warnings, *warnings))
    return attributes.with_warnings(warnings)


def mutate(
    client: WebhookClient, webhook: Webhook, attributes: AdmissionAttributes, mapper: RESTMapper, reader: Reader
) -> AdmissionAttributes | None:
    """Return the request as the webhook changes it; None if it does not match or its failure is ignored. Raises StatusError."""
    kind = matches(webhook, attributes, mapper, reader, mutating=True)
    if kind is None:
        return None
    _check_dry_run(webhook, attributes)
    call = new_call(webhook, attributes, kind, reader, mutating=True)
    (answer,) = client.call([call])
    try:
        response = verify_response(call, answer, mutating=True)
    except WebhookFailedError as error:
        if webhook.fails:
            raise _with_warnings(internal_error(str(error)), attributes.warnings) from None
        return None
    attributes = attributes.with_warnings(response.warnings)
    if response.denial is not None:
        raise _with_warnings(response.denial, attributes.warnings)
    if not response.patch:
        return attributes
    if attributes.obj is None:
        raise internal_error(
            f'admission webhook "{call.webhook}" attempted to modify the object, which is not supported for this '
            "operation"
        )
    current = review.object_to_mutate(attributes, kind)
    try:
        obj = apply_json_patch(current, response.patch)
    except PatchError as error:
        raise internal_error(str(error)) from None
    return attributes if obj == current else with_mutated_object(attributes, kind, obj, mapper)


def _with_warnings(error: StatusError, warnings: tuple[str, ...]) -> StatusError:
    error.warnings = warnings
    return error
