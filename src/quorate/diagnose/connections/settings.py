"""The settings of a workload: its variables, arguments, and the ConfigMaps that its containers use or mount."""

import json
import re
from collections.abc import Iterable, Iterator, Mapping
from contextlib import suppress
from dataclasses import dataclass
from itertools import pairwise

from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.evidence import Evidence

MAX_LENGTH = 100_000
"""Longer files, such as bundled pages, are not searched."""


@dataclass(frozen=True, slots=True)
class Setting:
    """A value that a container is given.

    key     the variable, flag or path in a file: "CACHE_HOST", "cache-host", "spring.redis.host"; "" for a line without one
    holder  the object in which it is written: "Deployment/web", "ConfigMap/routes"
    place   where in it: "env CACHE_HOST", "site.conf"
    container  whose variable it is; "" for other settings
    logged     it is not written anywhere that was read: only the log shows it
    line       its number in a file: entries of a list may be equal in all else
    """

    key: str
    value: str
    holder: str
    place: str
    container: str = ""
    logged: bool = False
    line: int = 0


def settings_of(evidence: Evidence, workload: Obj) -> tuple[Setting, ...]:
    """Return the settings of all containers of a workload or pod."""
    key = f"settings of {workload['metadata']['uid']}"
    if key not in evidence.cache:
        evidence.cache[key] = tuple(dict.fromkeys(_settings(evidence, workload)))
    found: tuple[Setting, ...] = evidence.cache[key]
    return found


_QUOTED = lazy_regex(r"""(["'`])([^"'`]{1,200})\1""")
_NAMED = lazy_regex(r"[A-Z][A-Z0-9]*_[A-Z0-9_]+|[a-z][\w-]*(?:\.[\w-]+)+")
"""Forms of keys that are hardly a word of a sentence: CACHE_TTL, cache.ttl."""


def setting_in(settings: Iterable[Setting], text: str) -> Setting | None:
    """Return the setting that a message is about: it has its key, or its value in quotes. A variable comes before a line of a file."""
    values = {m[2].strip() for m in _QUOTED.finditer(text)}
    found = [s for s in settings if s.key]
    named = [
        s for s in found if _NAMED.fullmatch(s.key) and re.search(rf"(?<![\w.-]){re.escape(s.key)}(?![\w-])", text)
    ]
    return next((s for s in (*named, *(f for f in found if f.value in values))), None)


def pod_spec(workload: Obj) -> Obj:
    """Return the spec of its pods: that of the template, or of the pod itself."""
    spec: Obj = workload.get("spec") or {}
    if workload["kind"] == "CronJob":
        spec = (spec.get("jobTemplate") or {}).get("spec") or {}
    return spec if workload["kind"] == "Pod" else (spec.get("template") or {}).get("spec") or {}


def containers_at_work(pod: Obj) -> list[Obj]:
    """Return the containers of a pod whose logs tell of the present: all but the init containers that have succeeded."""
    statuses = (pod.get("status") or {}).get("initContainerStatuses") or ()
    unfinished = {s["name"] for s in statuses if ((s.get("state") or {}).get("terminated") or {}).get("exitCode") != 0}
    init = [c for c in pod["spec"].get("initContainers") or () if c["name"] in unfinished]
    return [*(pod["spec"].get("containers") or ()), *init]


def _settings(evidence: Evidence, workload: Obj) -> Iterator[Setting]:
    spec, holder = pod_spec(workload), f"{workload['kind']}/{workload['metadata']['name']}"
    namespace = workload["metadata"].get("namespace", "")
    for container in (*(spec.get("initContainers") or ()), *(spec.get("containers") or ())):
        variables = list(_variables(evidence, namespace, container, holder))
        values = {v.key: v.value for v in variables}
        yield from variables
        words = [_expand(str(w), values) for w in (*(container.get("command") or ()), *(container.get("args") or ()))]
        for word, following in pairwise([*words, ""]):
            flag, equals, value = word.partition("=")
            if flag.startswith("-"):
                value = value if equals else "" if following.startswith("-") else following
                yield Setting(flag.lstrip("-"), value, holder, f"the argument {flag}")
            else:
                yield from _lines(word, holder, "its command")
    for volume in spec.get("volumes") or ():
        for source in (volume, *((volume.get("projected") or {}).get("sources") or ())):
            ref = source.get("configMap") or {}
            config = evidence.get("configmaps", namespace, str(ref.get("name") or ""))
            items = {i.get("key") for i in ref.get("items") or ()}
            for name, text in ((config or {}).get("data") or {}).items():
                if not items or name in items:
                    yield from _lines(str(text), f"ConfigMap/{ref['name']}", name)


def _variables(evidence: Evidence, namespace: str, container: Obj, holder: str) -> Iterator[Setting]:
    values: dict[str, str] = {}
    for source in container.get("envFrom") or ():
        ref = source.get("configMapRef") or {}
        config = evidence.get("configmaps", namespace, str(ref.get("name") or "")) or {}
        for name, text in (config.get("data") or {}).items():
            key = f"{source.get('prefix') or ''}{name}"
            values[key] = str(text)
            yield Setting(key, values[key], f"ConfigMap/{ref['name']}", name)
    for variable in container.get("env") or ():
        key, ref = variable["name"], (variable.get("valueFrom") or {}).get("configMapKeyRef") or {}
        if ref:
            config = evidence.get("configmaps", namespace, str(ref.get("name") or "")) or {}
            text = (config.get("data") or {}).get(ref.get("key"))
            if text is not None:
                values[key] = str(text)
                yield Setting(key, values[key], f"ConfigMap/{ref['name']}", str(ref["key"]))
        elif variable.get("value"):
            values[key] = _expand(str(variable["value"]), values)
            yield Setting(key, values[key], holder, f"env {key}", container["name"])


def secret_settings(workload: Obj) -> Iterator[Setting]:
    """Yield what the containers take from Secrets: without values, as these are not read; without a key for a whole Secret."""
    spec = pod_spec(workload)
    containers = (*(spec.get("initContainers") or ()), *(spec.get("containers") or ()))
    for container in containers:
        for variable in container.get("env") or ():
            if ref := (variable.get("valueFrom") or {}).get("secretKeyRef"):
                yield Setting(variable["name"], "", f"Secret/{ref.get('name')}", str(ref.get("key")), container["name"])
    for container in containers:
        for source in container.get("envFrom") or ():
            if ref := source.get("secretRef"):
                yield Setting("", "", f"Secret/{ref.get('name')}", "", container["name"])


_REFERENCE = lazy_regex(r"\$\((\w[\w.-]*)\)")


def _expand(text: str, values: Mapping[str, str]) -> str:
    """Replace $(NAME) as the kubelet does: a name that is not set stays."""
    return _REFERENCE.sub(lambda m: values.get(m[1], m[0]), text) if "$(" in text else text


_PAIR = lazy_regex(r"""^(\s*(?:-\s+)?)(?:export\s+|set\s+)?["']?([\w.$/-]+)["']?\s*[:=]\s*(.*?)\s*,?\s*$""")
_SECTION = lazy_regex(r"^\s*\[([\w.\s-]+)\]\s*$")
_COMMENT = lazy_regex(r"^\s*(#|//|;|--\s).*$|\s#\s.*$")


def _lines(text: str, holder: str, place: str) -> Iterator[Setting]:
    """Read properties, INI, YAML and formatted JSON alike: a key within others, or a section, has their path."""
    if len(text) > MAX_LENGTH:
        return
    parents: list[tuple[int, str]] = []
    for number, raw in enumerate(_unfolded(text).splitlines()):
        line = _COMMENT.sub("", raw)
        if not line.strip():
            continue
        if section := _SECTION.match(line):
            parents = [(-1, section[1].strip())]
            continue
        pair = _PAIR.match(line)
        if pair is None or pair[3].startswith("//"):  # a URL is no key with a value
            yield Setting("", line.strip(), holder, place)
            continue
        indent = len(pair[1])
        while parents and parents[-1][0] >= indent:
            parents.pop()
        path = ".".join([*(p for _, p in parents), pair[2]])
        value = pair[3].strip("\"'")
        if value in ("", "{", "[", "|", ">", "|-", ">-"):
            parents.append((indent, pair[2]))
        else:
            yield Setting(path, value, holder, place, line=number)


_FLOW = lazy_regex(r"""^([ \t]*)(- )?(["']?[\w.-]+["']?: *)?\{([^{}\n]*:[^{}\n]*)\},?[ \t]*$""", re.M)


def _unfolded(text: str) -> str:
    """Return the text with a line for each key where YAML or JSON has several on one: {host: db, port: 5432}."""
    if text.startswith(("{", "[")) and "\n" not in text.strip():
        with suppress(ValueError, RecursionError):
            return json.dumps(json.loads(text), indent=1)

    def lines(found: re.Match[str]) -> str:
        indent = found[1] + ("  " if found[2] else "")
        pairs = re.split(r""",\s*(?=["']?[\w.-]+["']?: )""", found[4])
        return "\n".join(
            [f"{indent}{found[3] or ''}", *(f"{indent}{' ' if found[3] else ''}{p.strip()}" for p in pairs)]
        )

    return _FLOW.sub(lines, text) if "{" in text else text
