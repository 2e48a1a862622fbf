"""Placeholders for the values that kubectl's tables and descriptions omit."""

import re
from itertools import pairwise
from typing import Any

from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, command, kubectl, placeholder

UNNAMED_CONTAINER = "(name not seen)"
"""The name of a container in a table of pods, which only counts them."""
UNNAMED = UNNAMED_CONTAINER
"""The name of an object that a text mentions without naming it, e.g. the pod of a pasted log."""
NO_ENDPOINTS = "<none>"
"""Stored in the status of a Service whose description shows no ready endpoints."""
UNKNOWN_GROUP = "group.unseen"
"""The API group of a custom resource of which only the kind is known."""
AT_LEAST = "replicasAtLeast"
"""Stored in the status of a StatefulSet inferred from its pods, if it may have higher ordinals."""
LINE_BREAK = "Cg=="
"""Replaces a Secret value that ends with a line break. Nothing else of the value is kept."""
UNKNOWN_EXIT_CODE = -1
"""The exit code of a container of which only the restarts are known."""


OF_NO_POD = "({} outside of pods)"
"""The pod name for a log that comes not from a container but from a node or a local program, such as the kubelet."""
_OF_NO_POD = lazy_regex(r"(?:Pod/)?\(([\w-]+) outside of pods\)")
CLIENT = "kubectl"


def is_unnamed(name: str) -> bool:
    """Whether a name is a placeholder for an unknown one."""
    return name == UNNAMED or name.endswith(" outside of pods)")


def is_from_text(obj: dict[str, Any]) -> bool:
    """Whether an object was read from a table or description, which omit fields: its uid is from `collect`."""
    meta = obj["metadata"]
    return bool(meta.get("uid") == f"{obj.get('kind')}/{meta.get('namespace', '')}/{meta['name']}")


def without_unknown_names(shown: Command) -> Command:
    """Return a command that can be run, with placeholders for names that the user must supply.

    An unknown container name is left to kubectl's default.
    """
    if program := next(filter(None, map(_OF_NO_POD.search, shown.words)), None):
        if program[1] == CLIENT:
            return kubectl("config", "view", minify=True)
        return command("journalctl", u=program[1], n=100, no_pager=True)
    words = list(shown.words)
    if shown.option("-c") == UNNAMED_CONTAINER:
        del words[words.index("-c") : words.index("-c") + 2]
    is_unplaced = any(UNNAMED in word for word in words)  # then its namespace is unknown too
    for i, (before, word) in enumerate(pairwise(tuple(words)), 1):
        if before == "-n" and is_unplaced:
            words[i] = placeholder("namespace")
        elif _OF_NODE.search(word):
            words[i] = _OF_NODE.sub(placeholder("node"), word)
        elif UNNAMED in word:
            kind = word.partition("/")[0] if f"/{UNNAMED}" in word else "node" if before.endswith("node") else "pod"
            words[i] = word.replace(UNNAMED, placeholder(kind if kind.isalpha() else "name"))
    return Command(tuple(words))


_OF_NODE = lazy_regex(r"(?:(?<=^node/)|(?<=spec\.nodeName=)|(?<=/nodes/))(?:\(name not seen\))?(?=$|/)")
"""The position of a missing node name in an argument."""


_OF_KIND = lazy_regex(r"\b([A-Z]\w+)/\(name not seen\)")


def readable(text: str) -> str:
    """Return a sentence without placeholder names."""
    if "outside of pods" in text:
        text = re.sub(r"the log of \([\w-]+ outside of pods\)", "this log", text)
        text = _OF_NO_POD.sub(lambda m: "the kubelet" if m[1] == "kubelet" else m[1], text)
    if UNNAMED_CONTAINER not in text:
        return text
    text = re.sub(rf"(claim|PVC) {re.escape(UNNAMED_CONTAINER)}", r"the \1", text)
    text = text.replace(f"Claim/{UNNAMED_CONTAINER}", "Claim")
    text = text.replace(f"the log of {UNNAMED_CONTAINER}", "this log").replace(
        f"container {UNNAMED_CONTAINER}", "its container"
    )
    text = text.replace(f"node {UNNAMED_CONTAINER}", "the node").replace(f"node/{UNNAMED_CONTAINER}", "the node")
    text = text.replace("init its container", "its init container").replace(
        f"autoscaler {UNNAMED_CONTAINER}", "the autoscaler"
    )
    text = _OF_KIND.sub(lambda m: f"the {m[1].lower()}", text)
    return text.replace(UNNAMED_CONTAINER, "the pod")
