"""Custom resources from which an operator makes a Secret or ConfigMap: certificates, external and sealed secrets."""

from collections.abc import Sequence
from typing import Any

from quorate.diagnose.kind_names import custom_resources
from quorate.kube import Obj
from quorate.model.evidence import Evidence
from quorate.model.operator_status import complaints

_PLACES = (
    ("secretName",),
    ("target", "name"),
    ("destination", "name"),
    ("secretTemplate", "name"),
    ("managedSecretReference", "secretName"),
    ("writeConnectionSecretToRef", "name"),
    ("output", "secretName"),
)
"""Where their specs name what is made. Kinds that name nothing make an object of their own name."""
_OWN_NAME = ("SealedSecret", "ExternalSecret", "SopsSecret", "OnePasswordItem", "VaultSecret", "AzureKeyVaultSecret")


def maker_of(evidence: Evidence, namespace: str, name: str) -> Obj | None:
    """Return the custom resource from which the Secret `name` is made, one that reports a failure first; None if none was read."""
    found = [
        obj
        for resource in custom_resources(evidence)
        for obj in evidence.list(resource, namespace)
        if name in _made(obj)
    ]
    return min(found, key=lambda o: not complaints(o), default=None)


def maker_of_another(
    evidence: Evidence, namespace: str, name: str, hosts: Sequence[str] = ()
) -> tuple[Obj, str] | None:
    """Return the custom resource that was meant to make the Secret `name`, and the Secret that it makes instead; None if there is none.

    It is a certificate for all the `hosts` or, if none are given, has that name itself.
    """
    makers = [(o, m) for r in custom_resources(evidence) for o in evidence.list(r, namespace) for m in _made(o)]
    makers = [(o, m) for o, m in makers if o["kind"] in ("Certificate", *_OWN_NAME)]
    if any(made == name for _, made in makers):
        return None
    if hosts:
        found = [(o, m) for o, m in makers if all(_covers(o, host) for host in hosts)]
    else:
        found = [(o, m) for o, m in makers if o["metadata"]["name"] == name]
    return found[0] if len(found) == 1 else None


def _covers(certificate: Obj, host: str) -> bool:
    names = certificate["spec"].get("dnsNames") or ()
    return host in names or f"*.{host.partition('.')[2]}" in names


def _made(obj: Obj) -> list[str]:
    named = []
    for place in _PLACES:
        value: Any = obj["spec"]
        for field in place:
            value = value.get(field) if isinstance(value, dict) else None
        if isinstance(value, str):
            named.append(value)
    return named or ([obj["metadata"]["name"]] if obj["kind"] in _OWN_NAME else [])
