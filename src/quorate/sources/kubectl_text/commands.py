"""Commands above pasted output. They give the kind, the namespace, and whether a list is complete."""

import re
from dataclasses import dataclass

from quorate.kube.api_resources import APIResource
from quorate.kube.regexes import lazy_regex
from quorate.sources.kubectl_text.fields import kind_named

_COMMAND = lazy_regex(
    r"(?:^|(?<=[\s`$#>%❯➜»)]))(?P<tool>(?:\S*/)?kubectl(?:\.sh)?|oc|kubecolor|crictl|docker|nerdctl|podman|journalctl|stern|kc|k)(?:\.exe)?"
    r"(?P<options>(?:\s+-\S+(?:[ =](?!-)\S+)?)*?)"
    r"\s+(?P<verb>get|describe|logs?|events?|ps|top|cluster-info|apply|create|delete|exec|run|rollout|scale|edit|patch|port-forward|-u)\b(?P<rest>.*)$"
)
_WRAPPER = lazy_regex(
    r"^\s*[`$#>%* ]*(?:(?i:command|cmd) ?:[ *`]*)?"
    r"(?:(?:sudo|watch|time|microk8s|k3s|minikube|rke2|-\S+|\d+|Every [\d.]+s:)\s+)*"
)
"""Prefixes of a command: wrapper programs, a history number, the header of watch."""
_PROMPT = lazy_regex(
    r"^(?!% [A-Z]+: )\s*(?:[^\s]{0,80}[\w~\])/:)}]\s?)?[$#%❯➜»>]+\s+\S"
    r"|^(?:PS )?[A-Z]:\\[^>]*>|^[^\s{\"']{1,60}@\S{1,80}[$#%>:]|^\[[^\]]{1,80}\][$#%]"
)
"""A shell prompt with text after it."""
_PLACEHOLDER = lazy_regex(r"<[a-z][^<>]{0,80}>")
"""A placeholder that the user wrote, such as <pod>."""
_WITH_VALUE = frozenset(
    (
        "-n",
        "--namespace",
        "-l",
        "--selector",
        "-o",
        "--output",
        "-c",
        "--container",
        "--context",
        "--kubeconfig",
        "--tail",
        "--field-selector",
        "--sort-by",
        "--since",
        "--for",
        "--types",
        "-L",
        "-f",
        "--filename",
        "--address",
        "--pod-running-timeout",
    )
)
_EQUALS = lazy_regex(r"([\w./-]+)==?([\w.-]+)$")
NAME = lazy_regex(r"[a-z0-9]([a-z0-9.:-]*[a-z0-9])?$")
_KIND = lazy_regex(r"[a-z][a-z0-9]+(?:\.[a-z0-9.-]+)?$", re.I)


@dataclass(frozen=True, slots=True)
class Command:
    """A command line. `whole` is whether it lists all objects of its kinds in its namespace, or in all.

    `selected` is the value of the label that it selects by, `labels` are all that its selector demands.
    `custom` is the word for a kind that is not built in, such as kafka.
    """

    tool: str
    verb: str
    kinds: tuple[APIResource, ...] = ()
    names: tuple[str, ...] = ()
    namespace: str = ""
    everywhere: bool = False
    container: str = ""
    selected: str = ""
    previous: bool = False
    whole: bool = False
    labels: tuple[tuple[str, str], ...] = ()
    custom: str = ""


def is_prompt(line: str) -> bool:
    return _PROMPT.match(line) is not None


_ONLY_MENTIONED = lazy_regex(
    r"[`'\"]?\s*(?:fails?|failed|says?|gives?|shows?|returns?|prints?|reports?|hangs?|stopped|does|do not|did|is)\b(?!-)"
)
"""Words after a command that a sentence only mentions."""


def parse_command(line: str) -> Command | None:
    """Return the command that a line runs; None if it runs none that is known."""
    if len(line) > 1000:
        return None
    found = _COMMAND.search(line)
    if found is None:
        return None
    if _ONLY_MENTIONED.match(found["rest"]):
        return None
    if found["verb"] == "run" and found["tool"] in ("crictl", "docker", "nerdctl", "podman"):
        return None
    before, rest = _WRAPPER.sub("", line[: found.start()]).strip(" `$#>%*"), found["rest"]
    if "`" in line[: found.start("tool")]:
        rest = rest.partition("`")[0]  # a sentence continues after it
    elif line.startswith("Every "):
        rest = rest.partition("  ")[0]  # watch prints the host and the time after it
    elif before and not is_prompt(line):
        if not rest.endswith(":") or rest.startswith(","):
            return None  # a sentence that mentions a command, and not one before its output
        words = rest[:-1].split()
        rest = " ".join(
            word
            for before, word in zip(["", *words], words, strict=False)
            if not word.isalpha() or before.startswith("-") or kind_named(word)
        )
    elif rest.endswith((".", "!", "?")) and not is_prompt(line):
        return None
    command, pipe, _ = _PLACEHOLDER.sub(" ", rest.replace("`", " ")).partition("|")
    options, words = _options(f"{found['options']} {command}".split(), follows=found["verb"] in ("log", "logs"))
    everywhere = bool({"-A", "--all-namespaces"} & options.keys())
    limited = {"-l", "--selector", "--field-selector"} & options.keys()
    if found["verb"] in ("exec", "run", "port-forward"):
        words = words[:1]
    selector = options.get("-l") or options.get("--selector") or ""
    kinds, names = _objects(
        words if found["verb"] not in ("log", "logs", "exec", "run", "port-forward") else ["pod", *words]
    )
    if found["tool"] in ("k", "kc") and not kinds and not is_prompt(line):
        return None
    return Command(
        found["tool"],
        found["verb"].rstrip("s"),
        kinds,
        names,
        options.get("-n") or options.get("--namespace") or "",
        everywhere,
        options.get("-c") or options.get("--container") or "",
        selector.partition(",")[0].rpartition("=")[2],
        bool({"-p", "--previous"} & options.keys()),
        whole=found["verb"] in ("get", "describe") and bool(kinds) and not (names or limited or pipe),
        labels=tuple((found[1], found[2]) for found in map(_EQUALS.match, selector.split(",")) if found is not None),
        custom=words[0]
        if found["verb"] in ("get", "describe") and words and not kinds and _KIND.match(words[0])
        else "",
    )


def _options(parts: list[str], *, follows: bool) -> tuple[dict[str, str], list[str]]:
    """Return the options and the other words. `follows`: -f takes no file, but follows a log."""
    options: dict[str, str] = {}
    words: list[str] = []
    rest = iter(parts)
    for part in rest:
        if not part.startswith("-"):
            words.append(part)
            continue
        name, equals, value = part.partition("=")
        if follows and name == "-f":
            options[name] = ""
            continue
        if not equals and name in _WITH_VALUE:
            value = next(rest, "")
        elif not equals and len(name) > 2 and name[1] != "-" and name[:2] in _WITH_VALUE:
            name, value = name[:2], name[2:]  # -oyaml, -nshop
        options[name] = value.strip("'\"")
    return options, words


def _objects(words: list[str]) -> tuple[tuple[APIResource, ...], tuple[str, ...]]:
    kinds: list[APIResource] = []
    names: list[str] = []
    for number, word in enumerate(words):
        kind, slash, name = word.partition("/")
        if slash and kind_named(kind):
            kinds += [k for k in kind_named(kind) if k not in kinds]
            names += [name] if NAME.match(name) else []
        elif number == 0:
            kinds += [k for part in word.split(",") for k in kind_named(part)]
        elif NAME.match(word):
            names.append(word)
    return tuple(kinds), tuple(names)
