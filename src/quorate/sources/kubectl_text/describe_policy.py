"""NetworkPolicies as `kubectl describe` prints them."""

import re

from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.kubectl_text.fields import given
from quorate.sources.kubectl_text.sections import Section

_REQUIREMENT = lazy_regex(
    r"(?P<absent>!)?(?P<key>[\w./-]+)(?:=(?P<value>[\w.-]*)| (?P<set>in|notin) [(\[](?P<values>[^)\]]*)[)\]])?"
)
_PORT = lazy_regex(r"(?:(\d+)(?:-(\d+))?|[^/\s]+)/(\w+)$")


def network_policy(section: Section) -> Obj:
    """Return the policy; without a spec if its end was cut off, as a rule that is missing would seem to forbid something."""
    spec = section.section("Spec") or Section("")
    if not spec.get("Policy Types"):
        return {}
    out: Obj = {
        "podSelector": _selector(spec.get("PodSelector")),
        "policyTypes": [word.strip() for word in spec.get("Policy Types").split(",")],
    }
    for direction, peers in (("ingress", "From"), ("egress", "To")):
        out |= given(**{direction: _rules(spec.below(f"Allowing {direction} traffic"), peers)})
    return {"spec": out}


def _rules(lines: list[Section], peers: str) -> list[Obj]:
    rules: list[Obj] = [{}] if any(line.key for line in lines) else []
    for line in lines if rules else ():
        if line.text.startswith("---"):
            rules.append({})
        elif line.key.startswith("To Port") and (port := _PORT.match(line.value)) is not None:
            # Descriptions of pods leave out the names of ports, so a name is taken for any port.
            numbers = given(port=port[1] and int(port[1]), endPort=port[2] and int(port[2]))
            rules[-1].setdefault("ports", []).append({"protocol": port[3], **numbers})
        elif line.key == peers and line.children:
            rules[-1].setdefault(peers.lower(), []).append(_peer(line))
    return rules


def _peer(section: Section) -> Obj:
    if (block := section.section("IPBlock")) is not None:
        return {"ipBlock": given(cidr=block.get("CIDR"), **{"except": block.get("Except").replace(",", " ").split()})}
    return {c.key[0].lower() + c.key[1:]: _selector(c.value) for c in section.children if c.key.endswith("Selector")}


def _selector(text: str) -> Obj:
    found = [] if text.startswith("<") else list(_REQUIREMENT.finditer(text))
    return given(
        matchLabels={r["key"]: r["value"] for r in found if r["value"] is not None},
        matchExpressions=[_expression(r) for r in found if r["value"] is None],
    )


def _expression(found: re.Match[str]) -> Obj:
    if found["set"]:
        values = [value.strip() for value in found["values"].split(",")]
        return {"key": found["key"], "operator": "In" if found["set"] == "in" else "NotIn", "values": values}
    return {"key": found["key"], "operator": "DoesNotExist" if found["absent"] else "Exists"}


def node_affinity(section: Section | None) -> Obj:
    """Return that of a PersistentVolume, whose terms are printed much like selectors."""
    terms = section.below("Required Terms") if section is not None else ()
    expressions = [
        [_expression(r) for line in t.lines() if (r := _REQUIREMENT.fullmatch(line)) and r["set"]] for t in terms
    ]
    return (
        {"required": {"nodeSelectorTerms": [{"matchExpressions": e} for e in expressions]}}
        if terms and all(expressions)
        else {}
    )
