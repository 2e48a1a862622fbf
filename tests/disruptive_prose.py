"""Find the instructions in a text that restart, scale or delete a pod, a workload, a PVC or a member's data."""

import re

from quorate.model.command import Command
from quorate.model.fix import Delete, Evict, Fix, Manual, Patch, with_effects

_CLAUSE = r"(?:^|[.:;,] |\b(?:and|then|or|else|first|otherwise) )"
_THING = r"(?:pods?|claims?|PVCs?|volumes?|StatefulSet|Deployment|workload|data|members?|\{\w*\}|[\w-]+-\d+)(?![\w-])"
_INSTRUCTION = re.compile(
    rf"{_CLAUSE}(?:(?:restart|scale|evict|drain|wipe|rebuild|uninstall) (?!no\b|none|nothing|neither|of\b|(?:it )?up\b)\S"
    rf"|(?:delete|empty(?= the| its)|erase|kill|re-?create) (?!from|then|no\b|none|nothing|neither)(?:\w+ ){{0,3}}{_THING}"
    r"|(?:stop|replace|remove) (?:the|this|its) (?:pods?|PVC|claim)\b)"
    r"|\bscale (?:\S+ )?to (?:0|zero)\b|while \S+ is scaled to 0"
    r"|\b(?:begin|join|start (?:it|this one)|others start)(?: again)? with an empty (?:data|volume)"
    r"|\b(?:build|provision) (?:it|the copy|the others|this \w+) a(?:gain|new) from|\breinit\b|force_reset,"
    r"|\blet (?:it copy all|(?:the member|this \w+) copy)\b"
    r"|kubectl (?:scale|drain|rollout restart|delete (?:pod|pvc|pv|sts|statefulset|deploy))",
    re.I,
)
_PROHIBITION = re.compile(r"\b(?:do not|never)\b[^.;:]*", re.I)
_NODE_SERVICE = re.compile(r"restart (?:the (?:kubelet|runtime|service)|multipathd|containerd)", re.I)
"""These are no pods, and their restart leaves the containers running."""
_COMMAND = re.compile(r"\bkubectl (?:delete|scale|drain|replace|rollout (?:restart|undo))\b|\bhelm uninstall\b|\brm -")

EXCEPTIONS = {
    "Delete the claim and its pod: ": "the PVC was never bound, and causes/claims.py makes the actions",
    "immutable: to use another one, ": "the PVC was never bound",
    "Then delete the Pending pod": "it has never run",
    "and restart the operator": "a controller without data",
    "restart its provisioner": "a controller without data",
    "throttling and errors, then restart it": "the controller manager has no data",
    "Restart its pod on this node (calico-node": "the network plugin has no data",
    "then restart it on this node": "the network plugin has no data",
    "restart the static pods of the control plane": "the API server cannot be read, so no gate can decide",
    "and uninstall again": "it repeats the user's own command",
    "Then restart the task": "a task within a process",
    "(SYSTEM RESTART REPLICA)": "a table within a process",
    "mongodb-27017.sock": "a socket",
    "If it was removed for good, delete": "an APIService",
    "with clusterIP: None": "a Service",
    "delete the StatefulSet with --cascade=orphan": "its pods and PVCs stay",
    "because of OnDelete: delete": "a forecast for manifests, which have no pods",
    "then delete the pods that block it": "the summary of a plan that has these actions",
    "OnDelete, roll back, delete": "why --fix refuses; the advice of the finding has these actions",
}
"""Words of instructions that need no action of their own, each with the reason."""


def instructions_in(text: str) -> list[str]:
    """Return each instruction with the words around it. Prohibitions do not count."""
    text = _NODE_SERVICE.sub("", _PROHIBITION.sub("", text))
    return [text[max(0, found.start() - 30) : found.end() + 40] for found in _INSTRUCTION.finditer(text)]


def is_disruptive_command(line: str) -> bool:
    return _COMMAND.search(line) is not None


def ungated_in(advice: Fix) -> list[str]:
    """Return the disruptive commands and words of printed advice for which the gate has seen no action."""
    commands = [step for step in advice.steps if isinstance(step, Command)]
    commands += [a.command for a in advice.actions if isinstance(a, Manual) and a.command and not a.effects]
    found = [str(command) for command in commands if is_disruptive_command(str(command))]
    has_action = any(isinstance(action, Delete | Evict | Patch) for action in with_effects(advice.actions))
    if not (has_action or advice.withheld):
        found += [words for words in instructions_in(advice.title) if not any(known in words for known in EXCEPTIONS)]
    return found
