"""Advice for objects that others write: it goes to the custom resource, the chart or the repository that they come from."""

import re
from dataclasses import dataclass, replace
from typing import Any

from quorate.diagnose.case import Case
from quorate.diagnose.commands import changed_object, patch_command
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.external_owners import helm_release, owner_of, owner_of_object
from quorate.diagnose.finding import Finding
from quorate.diagnose.owner_settings import change_above, field_above, value_in
from quorate.diagnose.vertical_autoscaling import vertical_autoscaler
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.quantity import compare
from quorate.model.unseen import readable

Obj = dict[str, Any]

_BY_HAND = lazy_regex(r"^(Set (an?|securityContext)|Correct|Give|Let|Put) |\bto the template\b")
"""Advice to change a field to a value that only a person knows, so without a command for it."""
_CHANGES = lazy_regex(r"kubectl (edit|patch|set|scale|replace|apply|rollout|delete)\b")
LIVE = ("Pod", "Node")
"""Kinds that no chart or repository writes: a controller or the kubelet does."""


@dataclass(frozen=True, slots=True)
class Source:
    """Where an object comes from: a sentence, the commands that show or change it there, and the label of a custom resource."""

    sentence: str
    commands: tuple[str, ...] = ()
    label: str = ""


def advise_at_source(case: Case, finding: Finding) -> Finding:
    """Return the finding with advice that lasts: commands that change an object which others write are replaced."""
    owner = owner_of(case)
    if owner is not None and "static pod" in owner.name:
        node = str(case.obj["spec"].get("nodeName") or "")
        file = f"/etc/kubernetes/manifests/{case.name.removesuffix(f'-{node}')}.yaml"
        kept = [c for c in finding.advice.commands if not _CHANGES.match(c) or case.name not in c]
        if len(kept) == len(finding.advice.commands) and not _BY_HAND.match(finding.advice.summary):
            return finding
        source_ = Source(
            f"Its manifest is a file on {node}, mostly {file}: its kubelet follows that, and no change by kubectl"
        )
        return _advised(finding, [source_], kept)
    commands: list[str] = []
    sources: list[Source] = []
    has_change = False
    for command in finding.advice.commands:
        obj = changed_object(case.evidence, command)
        has_change = has_change or obj is not None
        # An operator that makes pods itself writes their specs, too.
        is_written = obj is not None and (obj["kind"] not in LIVE or command.startswith("kubectl set "))
        source = _source(case, obj, finding.cause, command) if obj is not None and is_written else None
        if (
            obj is not None
            and "--requests" in command
            and (scaler := vertical_autoscaler(case.evidence, obj)) is not None
        ):
            source = _bounds(scaler, obj, command)
        if source is None:
            commands.append(command)
        elif source not in sources:
            sources.append(source)
            commands += source.commands
    by_hand = not has_change and _BY_HAND.match(finding.advice.summary)
    if by_hand and (source := _source(case, case.obj, finding.cause)) is not None:
        sources, commands = [source], [*commands, *source.commands]
    return _advised(finding, sources, commands) if sources else finding


def _source(case: Case, obj: Obj, cause: str, command: str = "") -> Source | None:
    """Return where the object has to be changed, and how, if `command` would change it directly; None if that is right."""
    is_own = obj["metadata"].get("uid") == case.obj["metadata"].get("uid")
    label = f"{obj['kind']}/{obj['metadata']['name']}"
    it = "it" if is_own else label
    owner = owner_of_object(obj, case.evidence)
    if owner is not None and owner.gitops:
        return Source(f"Change {it} in the repository that {owner.name} applies: it would revert a direct change")
    if owner is not None:
        it = field_above(case.evidence, obj, cause) or "it"
        sentence = f"Change {it} in {owner.label}, which owns {label}: its operator would revert a direct change"
        change = change_above(case.evidence, obj, cause, owner.resource, value_in(command, cause))
        return Source(sentence, (change,), owner.label)
    release = helm_release(obj)
    if release is None:
        return None
    name, namespace = release
    sentence = f"Change {it} in the values of Helm release {name}, and upgrade it: the next upgrade would revert a direct change"
    return Source(sentence, (f"helm get values {name} -n {namespace} --all", f"helm history {name} -n {namespace}"))


def _bounds(autoscaler: Obj, workload: Obj, command: str) -> Source:
    """Return where requests are changed that a VerticalPodAutoscaler writes: it gets the new ones as a bound."""
    meta = autoscaler["metadata"]
    label = f"VerticalPodAutoscaler/{meta['name']}"
    name = next(iter(re.findall(r" -c (\S+)", command)), "*")
    container: Obj = next((c for c in pod_spec(workload).get("containers") or () if c["name"] == name), {})
    present = (container.get("resources") or {}).get("requests") or {}
    new = dict(p.split("=", 1) for p in re.findall(r"--requests=(\S+)", command)[0].split(",") if "<" not in p)
    bound = "maxAllowed" if any(k in present and compare(v, present[k]) < 0 for k, v in new.items()) else "minAllowed"
    policies = (autoscaler["spec"].get("resourcePolicy") or {}).get("containerPolicies") or []
    own: Obj = next((p for p in policies if p.get("containerName") == name), {"containerName": name})
    own = {**own, bound: {**(own.get(bound) or {}), **new}}
    changed = [*(p for p in policies if p.get("containerName") != name), own]
    patch = {"spec": {"resourcePolicy": {"containerPolicies": changed}}}
    sentence = (
        f"{label} writes the requests of its pods: set {bound} in its resourcePolicy, not requests in the template"
    )
    return Source(sentence, (patch_command(f"verticalpodautoscaler/{meta['name']}", meta["namespace"], patch),), label)


def _advised(finding: Finding, sources: list[Source], commands: list[str]) -> Finding:
    sentences = [finding.advice.summary.rstrip("."), *(s.sentence for s in sources)]
    advice = replace(
        finding.advice, summary=readable(". ".join(filter(None, sentences))), commands=tuple(dict.fromkeys(commands))
    )
    if sources:  # They would take back the amounts that --fix writes into the template.
        remedies = (replace(r, to_set=None) if r.remedy == "resources" else r for r in advice.remedies)
        advice = replace(advice, remedies=tuple(remedies))
    labels = [s.label for s in sources if s.label]
    return replace(finding, advice=advice, objects=tuple(dict.fromkeys((*finding.objects, *labels))))
