"""What OpenShift forbids to pods: its message lists what each SecurityContextConstraints says, most of which does not concern them."""

import re

from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import command, placeholder
from quorate.model.fix import Fix, Manual

_REFUSED = lazy_regex(r"unable to validate against any security context constraint: *\[(.*)", re.S)
_FIELD = lazy_regex(r"([A-Za-z]\w*(?:\[\d+\])?): Invalid value: ((?:\[\]int64)?\S+?): ")
_HOST = lazy_regex(r"host|privileged|hostPath", re.I)


def refused_fields(message: str) -> list[str] | None:
    """Return the fields that no constraint allows ("fsGroup 1000"); [] if the message names none; None if it is another message."""
    found = _REFUSED.search(message)
    if found is None:
        return None
    fields = []
    for name, value in _FIELD.findall(found[1]):
        number = re.fullmatch(r"\[\]int64\{(\d+)\}", value)
        fields.append(f"{name} {number[1] if number is not None else value}")
    return list(dict.fromkeys(fields))


def advice_for(fields: list[str], namespace: str, account: str) -> Fix:
    """Return how pods with such fields become possible."""

    def allow(constraint: str) -> Manual:
        user = account or placeholder("serviceaccount")
        return Manual(command("oc", "adm", "policy", "add-scc-to-user", constraint, z=user, n=namespace))

    if any(_HOST.search(field) for field in fields):
        return Fix(
            "They want to use their node itself. If that is their purpose (agents, drivers), let their service account use a constraint that allows it",
            (allow("privileged"),),
            "with it the pods can do everything on their node: ask whoever answers for the security of the cluster",
        )
    constraint = "anyuid" if any(re.search(r" 0$", f) for f in fields) else "nonroot-v2"
    return Fix(
        "Take these fields out of the securityContext (charts mostly have a value for it): OpenShift then sets a user and group of the namespace itself. If the "
        f"image needs its own user, let the service account use the constraint {constraint}",
        (allow(constraint),),
        "it holds for all pods of that service account",
    )
