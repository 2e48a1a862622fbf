"""The prose between outputs: quoted event messages, client errors, and object states that the user describes."""

import re
from collections.abc import Iterable, Iterator
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Instant
from quorate.kube.objects import name_of, spec_of
from quorate.kube.regexes import lazy_regex
from quorate.model.events import (
    BYPASSED,
    CHANGED,
    FORWARD_FAILED,
    NO_DNS_ANSWER,
    ONE_NODE,
    PINGED,
    REFUSED,
    WEBHOOK_FAILED,
)
from quorate.model.redaction import may_be_secret
from quorate.model.unknown_fields import UNNAMED
from quorate.sources.kubectl_text.blocks import LOG_LINE, Block
from quorate.sources.kubectl_text.commands import parse_command
from quorate.sources.kubectl_text.content import base_name
from quorate.sources.kubectl_text.events import event, is_kubelet_line, pod_in
from quorate.sources.kubectl_text.fields import kind_named, new_object

# Event messages copied without their row: the wording identifies the source and the reason.


class Writer(NamedTuple):
    """The source and reason that a message's row would have had. `kind` is that of its subject."""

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
"""Image pull errors from programs other than the kubelet, which will get the same response."""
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
"""A sentence saying that a nearby quoted message clears within minutes."""
_WAITING = lazy_regex(
    r"(?P<name>[a-z0-9]+(?:-[a-z0-9]+)*-(?=[a-z]*\d)[a-z0-9]+)\b[`'\"*]* (?:pod )?"
    r"(?:(?:is|are|gets?|keeps?|stays?|remains?) (?!running|ready|up|fine|ok)"
    r"|hangs?\b|stuck\b|can(?:'t|not| not)\b|fails?\b|(?:doesn't|does not|won't) )"
)
"""The pod that a sentence describes as failing, before it quotes the message."""
_CUT = lazy_regex(r"(?:(\d+) )?nodes?(?:\(s\))? (had .*)", re.S)
"""Scheduler messages without their beginning, as users put them in titles."""
LONGEST = 4000
AGE = "1m"
"""The minimum age of a message without its row: the user has read and copied it since."""


_WELL = lazy_regex(
    r"\b(?:service|pods?|app(?:lication)?|everything|it|cluster)\b(?: \w+){0,2}? (?:works?|working|runs?|running) "
    r"(?:just |perfectly |all |totally )?(?:fine|well|correctly|as expected|normally)\b"
    r"(?! (?:locally|before|until|on|in|with))",
    re.I,
)
"""The user asks about a probe message although all is healthy: it is left over from startup."""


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
    """Return the source of the message in a line, the message, and its object's name if given; None if there is none."""
    if (pull := _PULL.match(line.strip("` "))) is not None:
        line = f'Failed to pull image "{pull["image"] or pull["reference"]}": {line.strip("` ")}'
    found = _ANY.search(line[:LONGEST])
    if found is None or PASSED.search(line[:LONGEST]):
        return None
    message = line[found.start() :]
    if line[: found.start()].endswith("`"):
        message = message.partition("`")[0]  # the sentence continues after the quotation
    message = message.strip().rstrip("`*'")
    for pattern, writer in _PATTERNS:
        match = pattern.match(message)
        if match is not None:
            pods = [f["name"] for f in _WAITING.finditer(line[: found.start()])] if writer.kind == "Pod" else []
            return writer, message, match.groupdict().get("name") or next(reversed(pods), "")
    return None


# What kubectl or Helm printed because the API server rejected a change to an object that the text shows.

_FORMS = (
    lazy_regex(r'error when evicting (?P<kind>pod)s?[/ ]"(?P<name>[^"]+)"[^:]*: (?P<message>.+)'),
    lazy_regex(r'cannot \w+ "(?P<name>[^"]+)" with kind (?P<kind>\w+): (?P<message>.+)'),
    lazy_regex(r'\b(?P<kind>[A-Za-z]+)(?:\.[\w.-]+)? "(?P<name>[^"]+)" (?P<message>is (?:invalid|forbidden): .+)'),
)
_WEBHOOK = lazy_regex(
    r'failed calling webhook "[^"]+": .*?https://(?P<name>[a-z0-9-]+)\.(?P<namespace>[a-z0-9-]+)\.svc.*'
)
_CALL = lazy_regex(r'\bPost "?https://(?P<name>[a-z0-9-]+)\.(?P<namespace>[a-z0-9-]+)\.svc[:/]\S*\?timeout=\d+s\b.+')
"""The timeout parameter that the API server passes to a webhook."""
_FORWARD = lazy_regex(r"error forwarding port (\d+) to pod .*(?:[Cc]onnection refused|actively refused)")


_PINGED = lazy_regex(r"^PING \S+ \(([\d.]+)\)", re.M)
_SILENT = "no servers could be reached"
_HANGS = lazy_regex(r"\bhangs\b|\btimes out\b", re.I)
"""How users describe an nslookup that they interrupted."""
_ANSWERED = lazy_regex(
    r"^Server:\s+((?:10|172|192\.168|100)\.[\d.]+)\nAddress(?: 1)?:.*\n+(?:Non-authoritative answer:\n)?Name:", re.M
)
_DNS_POD = lazy_regex(r"coredns|kube-?dns|\bdns pods?\b|\bpod'?s? ip\b", re.I)
_DNS_RUNS = lazy_regex(r"^[^\n]*\b(?:coredns|kube-dns)-\S+ +(\d+)/\1 +Running\b", re.M)
_POLICIES = lazy_regex(r"\bnetwork ?polic(?:y|ies)\b|\begress\b", re.I)
_CHANGE = lazy_regex(r"^-[ \t]*(?P<key>[\w.-]+): *(?P<old>\S.*)\n\+[ \t]*(?P=key): *(?P<new>\S.*)$", re.M)
"""A line of a diff that gives a key another value."""


def refusals(blocks: Iterable[Block], objects: Iterable[Obj], now: Instant) -> Iterator[Obj]:
    """Yield an event for each object whose change was rejected, with the last message. Those lines are then not a log.

    If a diff in the text has a single change, a second event carries it.
    """
    blocks = list(blocks)
    existing = list(objects)
    known = {(o["kind"], name_of(o)): o for o in existing if o["kind"] != "Event"}
    found: dict[tuple[str, str], Obj] = {}
    for block in blocks:
        for line in block.lines if block.form == "text" and not block.is_understood else ():
            match = None if LOG_LINE.match(line) else next((m for form in _FORMS if (m := form.search(line))), None)
            kind = kind_named(match["kind"]) if match is not None else ()
            about = known.get((kind[0].kind, match["name"])) if match is not None and kind else None
            if match is not None and kind and about is None:
                about = _owner(kind[0], match["name"], known.values())
            if match is not None and about is not None:
                found[kind[0].kind, match["name"]] = event(
                    about, "Warning", REFUSED, "0s", match["message"], "kubectl", now
                )
                block.is_understood = True
            elif (webhook := _WEBHOOK.search(line) or _CALL.search(line)) is not None:
                service = new_object("Service", webhook["name"], webhook["namespace"])
                message = webhook[0].rstrip("`*'")
                found["Service", webhook["name"]] = event(
                    service, "Warning", WEBHOOK_FAILED, "0s", message, "kubectl", now
                )
                block.is_understood = True
            elif (forward := _FORWARD.search(line)) is not None:
                about = _forwarded(blocks, known)
                found[about["kind"], name_of(about)] = event(
                    about, "Warning", FORWARD_FAILED, "0s", forward[1], "kubectl", now
                )
                block.is_understood = True
    services = {spec_of(o).get("clusterIP"): o for o in existing if o["kind"] == "Service"}
    for block in blocks:
        # A Service IP does not answer pings, and need not.
        pinged = set(_PINGED.findall(block.text))
        if pinged and pinged <= services.keys():
            block.is_understood = True
            yield from (event(services[p], "Normal", PINGED, "0s", "it was pinged", "ping", now) for p in pinged)
    if (lookups := _lookups("\n".join(b.text for b in blocks))) is not None:
        dns = new_object("Service", "kube-dns", "kube-system")
        for block in blocks:
            block.is_understood |= _SILENT in block.text
        found["Service", "kube-dns"] = event(dns, "Warning", lookups[0], "0s", lookups[1], "nslookup", now)
    yield from found.values()
    changes = [m for b in blocks if b.form in ("text", "manifest") for m in _CHANGE.finditer(b.text)]
    if len(found) == len(changes) == 1 and found.keys() <= known.keys() and not may_be_secret(changes[0][0]):
        about, (change,) = known[next(iter(found))], changes
        text = f"{change['key']} from {change['old']} to {change['new']}"
        yield event(about, "Normal", CHANGED, "0s", text, "diff", now)


def _owner(kind: APIResource, name: str, objects: Iterable[Obj]) -> Obj | None:
    """Return the workload of this name of which the text shows only pods."""
    if kind.kind not in ("StatefulSet", "Deployment", "DaemonSet"):
        return None
    pods = (o["metadata"] for o in objects if o["kind"] == "Pod" and base_name(name_of(o)) == name)
    pod = next(pods, None)
    return new_object(kind.kind, name, pod.get("namespace")) if pod is not None else None


def _lookups(text: str) -> tuple[str, str] | None:
    """Return the reason and message implied by DNS lookups of which some succeed and some time out."""
    answered = _ANSWERED.search(text) if _SILENT in text or _HANGS.search(text) else None
    if answered is None:
        is_unanswered = _SILENT in text and _DNS_RUNS.search(text) and not _POLICIES.search(text)
        return (ONE_NODE, f"{NO_DNS_ANSWER}, and a lookup gets no answer") if is_unanswered else None
    server = re.escape(answered[1])
    if _SILENT not in text and not re.search(rf"\bpod ip\b[^\n]{{0,20}}\b{server}\b", text, re.I):
        return None
    if re.search(rf"(?:nameserver|ClusterIP) +{server}\b|\b{server}\s*\n+;; connection timed out", text):
        return ONE_NODE, f"the DNS answers some lookups at {answered[1]}, and others get no answer"
    if _DNS_POD.search(text) is None:
        return None
    whom = " to a pod on the same node" if _is_beside(answered[1], text) else ""
    return (
        BYPASSED,
        f"a DNS pod answers at its own address {answered[1]}{whom}, and nothing answers at that of the Service",
    )


def _is_beside(address: str, text: str) -> bool:
    """Whether the text names another pod in the same CIDR, which usually means the same node."""
    near = re.escape(address.rpartition(".")[0])
    return re.search(rf"\bpod(?:'s)? ip\W{{1,4}}(?!{re.escape(address)}\b){near}\.\d+\b", text, re.I) is not None


def _forwarded(blocks: Iterable[Block], known: dict[tuple[str, str], Obj]) -> Obj:
    """Return the object that a `kubectl port-forward` of the text names; an unknown pod if there is none."""
    lines = (line for block in blocks for line in block.lines if "port-forward" in line)
    for command in (*(b.command for b in blocks), *map(parse_command, lines)):
        if command is not None and command.verb == "port-forward" and command.names:
            kind, name = command.kinds[-1], command.names[0]
            return known.get((kind.kind, name)) or new_object(kind.kind, name, command.namespace or "default")
    return new_object("Pod", UNNAMED, "default")
