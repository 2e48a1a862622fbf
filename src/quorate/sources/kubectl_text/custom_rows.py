"""Rows of `kubectl get` for custom resources of well-known operators: their columns show a condition or a state."""

from quorate.kube.clock import Instant
from quorate.kube.indexer import Obj
from quorate.sources.kubectl_text.fields import given, new_object
from quorate.sources.kubectl_text.times import before

KINDS = (
    (("APPROVED", "READY", "ISSUER"), "cert-manager.io/v1", "CertificateRequest"),
    (("READY", "SECRET"), "cert-manager.io/v1", "Certificate"),
    (("STATE", "DOMAIN"), "acme.cert-manager.io/v1", "Challenge"),
    (("STORE", "STATUS", "READY"), "external-secrets.io/v1", "ExternalSecret"),
    (("CAPABILITIES", "READY"), "external-secrets.io/v1", "SecretStore"),
    (("SYNC STATUS", "HEALTH STATUS"), "argoproj.io/v1alpha1", "Application"),
    (("NAMESPACE", "PROJECT", "STATUS", "HEALTH", "CONDITIONS"), "argoproj.io/v1alpha1", "Application"),
    (("SERVICE", "AVAILABLE"), "apiregistration.k8s.io/v1", "APIService"),
    (("CLASS", "PROGRAMMED"), "gateway.networking.k8s.io/v1", "Gateway"),
    (("SCALETARGETNAME", "READY"), "keda.sh/v1alpha1", "ScaledObject"),
    (("URL", "AGE", "READY", "STATUS"), "source.toolkit.fluxcd.io/v1", "GitRepository"),
    (("REVISION", "SUSPENDED", "READY", "MESSAGE"), "toolkit.fluxcd.io/v2", "HelmRelease"),
    (("AGE", "READY", "STATUS"), "toolkit.fluxcd.io/v2", "HelmRelease"),
)
"""Columns that only the table of one kind has, most specific first. Flux shows Kustomizations and its sources in the same way."""
STATES = ("True", "False", "Unknown")
"""What stands under the name of a condition, where other tables have counts."""


def custom_row(name: str, cells: dict[str, str], now: Instant) -> Obj | None:
    """Return the custom resource of a row; None if its table is none of these."""
    found = next((k for k in KINDS if all(column in cells for column in k[0])), None)
    if found is None or not name:
        return None
    columns, api_version, kind = found
    condition = next((c for c in ("READY", "PROGRAMMED") if c in columns), "")
    if condition and cells[condition] not in STATES:
        return None
    if kind == "HelmRelease" and "Helm" not in f"{cells.get('MESSAGE')}{cells.get('STATUS')}":
        kind = "Kustomization"
    if condition:
        text = cells.get("MESSAGE") or cells.get("STATUS") or ""
        entry = {"type": condition.capitalize(), "status": cells[condition]}
        # External Secrets shows the reason alone, Flux the message.
        status: Obj = {"conditions": [{**entry, "message" if " " in text else "reason": text}]}
    elif kind == "APIService":
        return _api_service(name, cells)
    elif kind == "Application":
        health, sync = (cells.get(c) or cells.get(f"{c} STATUS") or "" for c in ("HEALTH", "SYNC"))
        status = {"sync": {"status": sync or cells.get("STATUS", "")}, "health": {"status": health}}
        # `argocd app list` names the types of its conditions.
        named = [c for c in cells.get("CONDITIONS", "").split(",") if c not in ("", "<none>")]
        if named:
            status["conditions"] = [{"type": c, "message": ""} for c in named]
    else:
        status = {"state": cells["STATE"], "reason": cells.get("REASON", "")}
    obj = new_object(kind, name, cells.get("NAMESPACE"), apiVersion=api_version, status=status)
    obj["metadata"] |= given(creationTimestamp=before(now, cells.get("AGE", "")))
    return obj


def _api_service(name: str, cells: dict[str, str]) -> Obj:
    """Return an APIService: "False (MissingEndpoints)" stands under AVAILABLE."""
    value, _, reason = cells["AVAILABLE"].partition(" ")
    namespace, slash, server = cells["SERVICE"].partition("/")
    version, _, group = name.partition(".")
    service = {"service": {"namespace": namespace, "name": server}} if slash else {}
    condition = {"type": "Available", "status": value, "reason": reason.strip("()")}
    return new_object(
        "APIService", name, spec={"group": group, "version": version, **service}, status={"conditions": [condition]}
    )
