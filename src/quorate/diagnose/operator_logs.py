"""What the log of an operator says about a custom resource: its status often says only that it has failed."""

import re
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import Command, logs
from quorate.model.evidence import Evidence
from quorate.model.logs.lines import parse_lines

OPERATOR = lazy_regex(r"operator|controller|manager")
RETRIED = lazy_regex(r"the object has been modified|context canceled|already exists")
"""Errors of each operator, which the next try overcomes."""
RECENT = 5
"""An error counts if it is among so many last lines about the resource."""


@dataclass(frozen=True, slots=True)
class OperatorError:
    """`text` is the message, and `line` that with all its fields."""

    pod: Obj
    container: str
    text: str
    line: str

    @property
    def where(self) -> str:
        return f"log of Pod/{self.pod['metadata']['name']} ({self.container})"

    @property
    def command(self) -> Command:
        meta = self.pod["metadata"]
        return logs(meta["name"], meta.get("namespace", ""), self.container, tail=100)


def operator_error(evidence: Evidence, obj: Obj) -> OperatorError | None:
    """Return the last error that an operator has logged with the name and namespace of the object; None if there is none."""
    meta = obj["metadata"]
    names = [re.compile(rf"(?<![\w.-]){re.escape(n)}(?![\w-])") for n in (meta["name"], meta.get("namespace")) if n]
    if "operators" not in evidence.cache:
        evidence.cache["operators"] = [p for p in evidence.list("pods") if OPERATOR.search(p["metadata"]["name"])]
    for pod in evidence.cache["operators"]:
        for container in pod["spec"].get("containers") or ():
            # The name is mostly in a field beside the message, which parsing leaves out.
            about = [line for line in evidence.log(pod, container["name"]) if all(n.search(line) for n in names)]
            for line in reversed(about[-RECENT:]):
                for parsed in parse_lines([line])[:1]:
                    if parsed.level in ("error", "fatal") and not RETRIED.search(parsed.text):
                        return OperatorError(pod, container["name"], parsed.text[:400], line)
    return None
