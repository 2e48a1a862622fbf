"""Messages of events that were copied without their row: the words tell who wrote them, and why."""

import re
from collections.abc import Iterable
from typing import NamedTuple

from quorate.kube.clock import Instant
from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.unseen import UNNAMED
from quorate.sources.kubectl_text.blocks import LOG_LINE
from quorate.sources.kubectl_text.events import event, pod_in
from quorate.sources.kubectl_text.fields import new_object
from quorate.sources.kubectl_text.node_logs import is_kubelet_line


class Writer(NamedTuple):
    """What the row of a message would have said. `kind` is that of the object that it is about."""

    words: str
    reason: str
    source: str = "kubelet"
    kind: str = "Pod"


_WRITERS = (
    Writer(r"MountVolume\.|MapVolume\.|Mounting arguments: |Unable to (?:attach or )?mount volumes", "FailedMount"),
    Writer(r"AttachVolume\.Attach failed|Multi-Attach error", "FailedAttachVolume", "attachdetach-controller"),
    Writer(
        r"\d+/\d+ nodes are available: |No nodes are available that match all", "FailedScheduling", "default-scheduler"
    ),
    Writer(r"pod has unbound (?:immediate )?PersistentVolumeClaims", "FailedScheduling", "default-scheduler"),
    Writer(
        r"(?:\d+ )?nodes?(?:\(s\))? had (?:untolerated )?taints?\b.{0,80}(?:didn't|did not) tolerate",
        "FailedScheduling",
        "default-scheduler",
    ),
    Writer(r"pod didn't trigger scale-up", "NotTriggerScaleUp", "cluster-autoscaler"),
    Writer(r"Back-off (?:\S+ )?restarting failed", "BackOff"),
    Writer(r"Back-off pulling image \"", "BackOff"),
    Writer(r"Failed to pull image \"", "Failed"),
    Writer(r"Error: failed to start container \"", "Failed"),
    Writer(
        r"Error: (?:couldn't find key|(?:secret|configmap) \"[^\"]+\" not found|container has runAsNonRoot)", "Failed"
    ),
    Writer(r"(?:Readiness|Liveness|Startup) probe (?:failed|errored)", "Unhealthy"),
    Writer(r"Failed (?:to )?create pod sandbox", "FailedCreatePodSandBox"),
    Writer(r"(?:Usage of EmptyDir volume|Pod ephemeral local storage usage|The node was low on resource)", "Evicted"),
    Writer(r"Error creating: ", "FailedCreate", "replicaset-controller", "ReplicaSet"),
    Writer(
        r"create Pod \S+ in StatefulSet (?P<name>\S+) failed", "FailedCreate", "statefulset-controller", "StatefulSet"
    ),
    Writer(
        r"failed to provision volume with StorageClass", "ProvisioningFailed", "provisioner", "PersistentVolumeClaim"
    ),
    Writer(
        r"storageclass\.storage\.k8s\.io \"[^\"]+\" not found",
        "ProvisioningFailed",
        "persistentvolume-controller",
        "PersistentVolumeClaim",
    ),
    Writer(
        r"no persistent volumes available for this claim",
        "FailedBinding",
        "persistentvolume-controller",
        "PersistentVolumeClaim",
    ),
    Writer(
        r"waiting for a volume to be created, either by external provisioner",
        "ExternalProvisioning",
        "persistentvolume-controller",
        "PersistentVolumeClaim",
    ),
)
_PULL = lazy_regex(
    r"(?:Error response from daemon: |rpc error: .{0,200}?)"
    r"(?:manifest for (?P<image>\S+) not found|failed to resolve reference \"(?P<reference>[^\"]+)\")"
)
"""What a program says that pulls an image, and is no kubelet: the kubelet will get the same answer."""
_PATTERNS = tuple((lazy_regex(writer.words), writer) for writer in _WRITERS)
_ANY = lazy_regex("|".join(re.sub(r"\?P<\w+>", "?:", writer.words) for writer in _WRITERS))
PASSED = lazy_regex(
    r"\b(?:then|later|eventually|finally|afterwards) (?:it )?(?:recover|resolve|succeed|work|start|disappear)(?:s|e?d)\b"
    r"|\b(?:recovers|recovered|resolves itself|resolved itself|goes away|went away) (?:automatically|by itself|on its own|after)",
    re.I,
)
"""A sentence that quotes a message which no longer holds."""
PASSES = lazy_regex(
    r"\b(?:errors?|warnings?|messages?|events?|alerts?|it|this|they)\b (?:\w+ ){0,3}?"
    r"(?:resolves?|clears?|disappears?|stops?|go(?:es)? away|recovers?) (?:\w+ ){0,2}?(?:within|after|in) "
    r"(?:an? |one |two |about |around |~)?(?:few|couple of|minute|\d+)\b(?![^.]*\b(?:again|return|comes? back|restart))",
    re.I,
)
"""A sentence by which what is quoted near it is over within minutes."""
_WAITING = lazy_regex(
    r"(?P<name>[a-z0-9]+(?:-[a-z0-9]+)*-(?=[a-z]*\d)[a-z0-9]+)\b[`'\"*]* (?:pod )?"
    r"(?:(?:is|are|gets?|keeps?|stays?|remains?) (?!running|ready|up|fine|ok)"
    r"|hangs?\b|stuck\b|can(?:'t|not| not)\b|fails?\b|(?:doesn't|does not|won't) )"
)
"""The pod of which a sentence says that it is in trouble, before it quotes the message."""
_CUT = lazy_regex(r"(?:(\d+) )?nodes?(?:\(s\))? (had .*)", re.S)
"""The scheduler's words without their beginning, as people put them into titles."""
LONGEST = 4000
AGE = "1m"
"""So long ago a message without its row was written at least: somebody has read and copied it since."""


_WELL = lazy_regex(
    r"\b(?:service|pods?|app(?:lication)?|everything|it|cluster)\b(?: \w+){0,2}? (?:works?|working|runs?|running) "
    r"(?:just |perfectly |all |totally )?(?:fine|well|correctly|as expected|normally)\b"
    r"(?! (?:locally|before|until|on|in|with))",
    re.I,
)
"""Somebody asks about the message of a probe although nothing is amiss: it is left over from the start."""


def copied_messages(lines: Iterable[str], about: Obj | None, now: Instant) -> list[Obj]:
    """Return the events whose messages are in a text. `about` is the object that the text names, if it does."""
    lines = list(lines)
    is_well = any(_WELL.search(line) or PASSES.search(line) for line in lines)
    messages: list[tuple[Writer, list[str], str]] = []
    in_message = False
    for line in lines:
        if LOG_LINE.match(line) or is_kubelet_line(line):
            in_message = False
            continue
        found = _parse_message(line)
        if found is not None:
            messages.append((found[0], [found[1]], found[2]))
        elif in_message and line.strip(" ."):
            messages[-1][1].append(line.strip())
        in_message = found is not None or (in_message and bool(line.strip(" .")))
    out = []
    for writer, message, name in messages:
        if is_well and writer.reason == "Unhealthy":
            continue
        unnamed = new_object(writer.kind, name or UNNAMED)
        requested = about if about is not None and about["kind"] == writer.kind else None
        object_ = (pod_in(message[0]) if writer.kind == "Pod" else None) or requested or unnamed
        type_ = "Normal" if writer.reason == "ExternalProvisioning" else "Warning"
        text = "\n".join(message)
        if (cut := _CUT.match(text)) is not None:
            text = f"0/{cut[1] or 1} nodes are available: {cut[1] or 1} node(s) {cut[2]}"
        out.append(event(object_, type_, writer.reason, AGE, text, writer.source, now))
    return out


def _parse_message(line: str) -> tuple[Writer, str, str] | None:
    """Return who wrote the message in a line, the message, and the name of its object if it tells it; None if there is none."""
    if (pull := _PULL.match(line.strip("` "))) is not None:
        line = f'Failed to pull image "{pull["image"] or pull["reference"]}": {line.strip("` ")}'
    found = _ANY.search(line[:LONGEST])
    if found is None or PASSED.search(line[:LONGEST]):
        return None
    message = line[found.start() :]
    if line[: found.start()].endswith("`"):
        message = message.partition("`")[0]  # the sentence goes on behind what it quotes
    message = message.strip().rstrip("`*'")
    for pattern, writer in _PATTERNS:
        match = pattern.match(message)
        if match is not None:
            pods = [f["name"] for f in _WAITING.finditer(line[: found.start()])] if writer.kind == "Pod" else []
            return writer, message, match.groupdict().get("name") or next(reversed(pods), "")
    return None
