"""What a dump leaves out: values that stand for it in objects that were read from tables and descriptions."""

import re
from itertools import pairwise
from typing import Any

from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, command, kubectl, placeholder

UNNAMED_CONTAINER = "(name not seen)"
"""The name of a container in a table of pods, which only counts them."""
UNNAMED = UNNAMED_CONTAINER
"""The name of an object that a text tells of without naming it: the pod of a log or of the events that were pasted alone."""
NO_ENDPOINTS = "<none>"
"""What the description of a Service says if no ready pod is behind it. It stands in its status."""
UNSEEN_GROUP = "group.unseen"
"""The API group of a custom resource of which only the word for its kind is known."""
AT_LEAST = "replicasAtLeast"
"""Stands in the status of a StatefulSet of which only pods were seen, if it may have members above these."""
LINE_BREAK = "Cg=="
"""What is kept of a value in a Secret that ends with a line break: nothing but this."""
UNSEEN_EXIT_CODE = -1
"""The exit code of a container of which only the restarts are known."""


OF_NO_POD = "({} outside of pods)"
"""Stands for the pod of a log that no container wrote, but a program of a node or of the reader, such as the kubelet."""
_OF_NO_POD = lazy_regex(r"(?:Pod/)?\(([\w-]+) outside of pods\)")
CLIENT = "kubectl"


def is_unnamed(name: str) -> bool:
    """Whether a name only stands for one that was not seen."""
    return name == UNNAMED or name.endswith(" outside of pods)")


def is_from_text(obj: dict[str, Any]) -> bool:
    """Whether an object was read from a table or description, which omit fields: it has no uid but the one of `collect`."""
    meta = obj["metadata"]
    return bool(meta.get("uid") == f"{obj.get('kind')}/{meta.get('namespace', '')}/{meta['name']}")


def without_unseen(shown: Command) -> Command:
    """Return a command that can be run, with placeholders for names that only a person knows.

    Where the name of a container was not seen, kubectl finds it itself.
    """
    if program := next(filter(None, map(_OF_NO_POD.search, shown.words)), None):
        if program[1] == CLIENT:
            return kubectl("config", "view", minify=True)
        return command("journalctl", u=program[1], n=100, no_pager=True)
    words = list(shown.words)
    if shown.option("-c") == UNNAMED_CONTAINER:
        del words[words.index("-c") : words.index("-c") + 2]
    is_unplaced = any(UNNAMED in word for word in words)  # then its namespace was not seen either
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
"""The place of the name of a node in an argument, if it has none."""


_OF_KIND = lazy_regex(r"\b([A-Z]\w+)/\(name not seen\)")


def readable(text: str) -> str:
    """Return a sentence without the values that stand for names."""
    if "outside of pods" in text:
        text = re.sub(r"the log of \([\w-]+ outside of pods\)", "this log", text)
        text = _OF_NO_POD.sub(lambda m: "the kubelet" if m[1] == "kubelet" else m[1], text)
    if UNNAMED_CONTAINER not in text:
        return text
    text = text.replace(f"claim {UNNAMED_CONTAINER}", "the claim").replace(f"Claim/{UNNAMED_CONTAINER}", "Claim")
    text = text.replace(f"the log of {UNNAMED_CONTAINER}", "this log").replace(
        f"container {UNNAMED_CONTAINER}", "its container"
    )
    text = text.replace(f"node {UNNAMED_CONTAINER}", "the node").replace(f"node/{UNNAMED_CONTAINER}", "the node")
    text = text.replace("init its container", "its init container").replace(
        f"autoscaler {UNNAMED_CONTAINER}", "the autoscaler"
    )
    text = _OF_KIND.sub(lambda m: f"the {m[1].lower()}", text)
    return text.replace(UNNAMED_CONTAINER, "the pod")
