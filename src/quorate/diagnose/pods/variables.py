"""References to variables that Kubernetes leaves as they are written, $(NAME), because no such variable is set before them."""

from collections.abc import Iterator
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.kube import Obj
from quorate.kube.objects import WORKLOADS, command_words, name_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.suggestions import nearest
from quorate.model.command import VALUE
from quorate.model.evidence import Evidence
from quorate.model.fix import Patch, Step

_REFERENCE = lazy_regex(r"(?<!\$)\$\(([A-Za-z_][\w.-]*)\)")
"""$$(NAME) is meant to stay."""


@dataclass(frozen=True, slots=True)
class Unexpanded:
    """The text $(`name`) stays in a container.

    variable  the variable that contains it; "" if it stands in `field`, the command or its arguments
    index     its place in the list of variables, commands or arguments
    later     `name` is set, but only after it
    meant     the variable that is probably meant instead; "" if none is alike
    """

    container: str
    variable: str
    field: str
    index: int
    text: str
    name: str
    later: bool = False
    meant: str = ""

    @property
    def sentence(self) -> str:
        what = f"variable {self.variable}" if self.variable else f"{self.field} of container {self.container}"
        why = "is set only after it" if self.later else f"is not set{f' ({self.meant} is)' if self.meant else ''}"
        return f"{what} refers to $({self.name}), which {why}, so Kubernetes leaves that text as it is"


def may_refer(container: Obj) -> bool:
    """Whether a container refers to a variable at all, which is quickly seen."""
    texts = command_words(container)
    return any("$(" in str(t) for t in (*texts, *(v.get("value") for v in container.get("env") or ())))


def unexpanded(evidence: Evidence, namespace: str, container: Obj) -> Iterator[Unexpanded]:
    """Yield the references of a container's variables, command and arguments that stay as they are written."""
    if not may_refer(container) or (known := _given(evidence, namespace, container)) is None:
        return
    variables = container.get("env") or []
    own = {v["name"] for v in variables}
    for i, variable in enumerate(variables):
        text = str(variable.get("value") or "")
        later = {v["name"] for v in variables[i + 1 :]}
        for name in _missing(text, known, later):
            meant = "" if name in later else _meant(name, own - {variable["name"]})
            yield Unexpanded(container["name"], variable["name"], "env", i, text, name, name in later, meant)
        known.add(variable["name"])
    for field in ("command", "args"):
        for i, text in enumerate(map(str, container.get(field) or ())):
            for name in _missing(text, known, set()):
                yield Unexpanded(container["name"], "", field, i, text, name, meant=_meant(name, own))


def _missing(text: str, known: set[str], later: set[str]) -> list[str]:
    """Return the names that a text refers to and that are not set. In small letters it may be a command of the shell: $(hostname)."""
    names = dict.fromkeys(_REFERENCE.findall(text))
    return [n for n in names if n not in known and (n in later or n.upper() == n)]


def _meant(name: str, known: set[str]) -> str:
    return next(iter(nearest(name, known, 1)), "")


def _given(evidence: Evidence, namespace: str, container: Obj) -> set[str] | None:
    """Return the variables that are set before those of `env`: from whole ConfigMaps and Secrets, and of Services; None if not known."""
    names: set[str] = set()
    for source in container.get("envFrom") or ():
        for field, resource in (("configMapRef", "configmaps"), ("secretRef", "secrets")):
            if ref := source.get(field):
                config = evidence.get(resource, namespace, str(ref.get("name") or ""))
                if config is None:
                    return None
                names |= {f"{source.get('prefix') or ''}{k}" for k in config.get("data") or {}}
    if not evidence.was_read("services", namespace):
        return None
    texts = (*(v.get("value") for v in container.get("env") or ()), *command_words(container))
    references = {n for text in texts for n in _REFERENCE.findall(str(text or ""))}
    services = (*evidence.list("services", namespace), {"metadata": {"name": "kubernetes"}})
    prefixes = tuple(f"{name_of(s).upper().replace('-', '_')}_{p}" for s in services for p in ("SERVICE_", "PORT"))
    return names | {n for n in references if n.startswith(prefixes)}


def correction(case: Case, found: Unexpanded) -> Step | None:
    """Return the patch that moves the variable before the one that refers to it, names the right one, or sets it first."""
    for field in ("containers", "initContainers") if case.kind in WORKLOADS else ():
        for i, spec in enumerate(case.pod_spec.get(field) or ()):
            if spec["name"] == found.container and (patch := _patch(spec, f"/spec/template/spec/{field}/{i}", found)):
                return Patch(case.ref, patch, "json")
    return None


def _patch(spec: Obj, place: str, found: Unexpanded) -> list[Obj]:
    variables = spec.get("env") or []
    names, texts = [v["name"] for v in variables], [v.get("value") for v in variables]
    if (texts if found.variable else spec.get(found.field) or [])[found.index :][:1] != [found.text]:
        return []  # The template has changed since the pod was made.
    if found.later and found.name in names:
        old, to = names.index(found.name), found.index
        if "$(" in str(texts[old]):
            old, to = to, old  # What it refers to itself has to stay above it.
        test = {"op": "test", "path": f"{place}/env/{old}/name", "value": names[old]}
        return [test, {"op": "move", "from": f"{place}/env/{old}", "path": f"{place}/env/{to}"}]
    if found.meant:
        path = f"{place}/{found.field}/{found.index}{'/value' if found.variable else ''}"
        return [{"op": "replace", "path": path, "value": found.text.replace(f"$({found.name})", f"$({found.meant})")}]
    new = {"name": found.name, "value": VALUE}
    return [{"op": "add", "path": f"{place}/env{'/0' if names else ''}", "value": new if names else [new]}]
