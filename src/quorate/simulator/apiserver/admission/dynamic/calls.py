"""Builds webhook calls: the URL, the endpoint behind it and the AdmissionReview (Kubernetes: apiserver/pkg/util/webhook)."""

from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.ports import Reader
from quorate.simulator.apiserver.admission.attributes import AdmissionAttributes
from quorate.simulator.apiserver.admission.dynamic import review
from quorate.simulator.apiserver.admission.dynamic.configurations import Webhook
from quorate.simulator.apiserver.admission.webhook_client import WebhookCall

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
    body = {"uid": review.uid(attributes), **review.request(attributes, matched, mutating)}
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
    at = (service["metadata"].get("annotations") or {}).get(SERVED_AT) or ""
    spec = service.get("spec") or {}
    if spec.get("type") == "ExternalName":
        return ServiceEndpoint(f"{spec.get('externalName')}:{port}", served_at=at)
    service_port = next((p for p in spec.get("ports") or () if p.get("port") == port), None)
    if service_port is None:
        return ServiceEndpoint(error=f'no service port {port} found for service "{name}"', served_at=at)
    for endpoint_slice in reader.list("endpointslices.discovery.k8s.io", namespace):
        if (endpoint_slice["metadata"].get("labels") or {}).get("kubernetes.io/service-name") != name:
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
