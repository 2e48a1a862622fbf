"""What kubectl or Helm printed because the API server refused a change of an object that the text shows."""

import re
from collections.abc import Iterable, Iterator

from quorate.kube.api_resources import APIResource
from quorate.kube.clock import Instant
from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.events import BYPASSED, CHANGED, FORWARD_FAILED, ONE_NODE, PINGED, REFUSED, UNHEARD, WEBHOOK_FAILED
from quorate.model.logs.lines import SECRET
from quorate.model.unseen import UNNAMED
from quorate.sources.kubectl_text.blocks import LOG_LINE, Block
from quorate.sources.kubectl_text.commands import parse_command
from quorate.sources.kubectl_text.events import event
from quorate.sources.kubectl_text.fields import kind_named, new_object
from quorate.sources.kubectl_text.unnamed import base_name

_FORMS = (
    lazy_regex(r'error when evicting (?P<kind>pod)s?[/ ]"(?P<name>[^"]+)"[^:]*: (?P<message>.+)'),
    lazy_regex(r'cannot \w+ "(?P<name>[^"]+)" with kind (?P<kind>\w+): (?P<message>.+)'),
    lazy_regex(r'\b(?P<kind>[A-Za-z]+)(?:\.[\w.-]+)? "(?P<name>[^"]+)" (?P<message>is (?:invalid|forbidden): .+)'),
)
_WEBHOOK = lazy_regex(
    r'failed calling webhook "[^"]+": .*?https://(?P<name>[a-z0-9-]+)\.(?P<namespace>[a-z0-9-]+)\.svc.*'
)
_CALL = lazy_regex(r'\bPost "?https://(?P<name>[a-z0-9-]+)\.(?P<namespace>[a-z0-9-]+)\.svc[:/]\S*\?timeout=\d+s\b.+')
"""The API server tells the server of a webhook its time limit in this way."""
_FORWARD = lazy_regex(r"error forwarding port (\d+) to pod .*(?:[Cc]onnection refused|actively refused)")


_PINGED = lazy_regex(r"^PING \S+ \(([\d.]+)\)", re.M)
_SILENT = "no servers could be reached"
_HANGS = lazy_regex(r"\bhangs\b|\btimes out\b", re.I)
"""How people tell it who did not wait for the end of nslookup."""
_ANSWERED = lazy_regex(
    r"^Server:\s+((?:10|172|192\.168|100)\.[\d.]+)\nAddress(?: 1)?:.*\n+(?:Non-authoritative answer:\n)?Name:", re.M
)
_DNS_POD = lazy_regex(r"coredns|kube-?dns|\bdns pods?\b|\bpod'?s? ip\b", re.I)
_DNS_RUNS = lazy_regex(r"^[^\n]*\b(?:coredns|kube-dns)-\S+ +(\d+)/\1 +Running\b", re.M)
_POLICIES = lazy_regex(r"\bnetwork ?polic(?:y|ies)\b|\begress\b", re.I)
_CHANGE = lazy_regex(r"^-[ \t]*(?P<key>[\w.-]+): *(?P<old>\S.*)\n\+[ \t]*(?P=key): *(?P<new>\S.*)$", re.M)
"""A line of a diff that gives a key another value."""


def refusals(blocks: Iterable[Block], objects: Iterable[Obj], now: Instant) -> Iterator[Obj]:
    """Yield an event for each object whose change was refused, with the last message. The lines are then no log.

    If a diff in the text has a single change, a second event says it.
    """
    blocks = list(blocks)
    existing = list(objects)
    known = {(o["kind"], o["metadata"]["name"]): o for o in existing if o["kind"] != "Event"}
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
                found[about["kind"], about["metadata"]["name"]] = event(
                    about, "Warning", FORWARD_FAILED, "0s", forward[1], "kubectl", now
                )
                block.is_understood = True
    services = {(o.get("spec") or {}).get("clusterIP"): o for o in existing if o["kind"] == "Service"}
    for block in blocks:
        # The address of a Service answers no ping, and need not.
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
    if (
        len(found) == len(changes) == 1
        and found.keys() <= known.keys()
        and not any(word in changes[0][0].lower() for word in SECRET)
    ):
        about, (change,) = known[next(iter(found))], changes
        text = f"{change['key']} from {change['old']} to {change['new']}"
        yield event(about, "Normal", CHANGED, "0s", text, "diff", now)


def _owner(kind: APIResource, name: str, objects: Iterable[Obj]) -> Obj | None:
    """Return the workload of this name of which the text shows only pods."""
    if kind.kind not in ("StatefulSet", "Deployment", "DaemonSet"):
        return None
    pods = (o["metadata"] for o in objects if o["kind"] == "Pod" and base_name(o["metadata"]["name"]) == name)
    pod = next(pods, None)
    return new_object(kind.kind, name, pod.get("namespace")) if pod is not None else None


def _lookups(text: str) -> tuple[str, str] | None:
    """Return what lookups tell together of which some are answered and some time out: a reason and a message."""
    answered = _ANSWERED.search(text) if _SILENT in text or _HANGS.search(text) else None
    if answered is None:
        is_unheard = _SILENT in text and _DNS_RUNS.search(text) and not _POLICIES.search(text)
        return (ONE_NODE, f"{UNHEARD}, and a lookup gets no answer") if is_unheard else None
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
    """Whether the text names another pod of the same range, of which each node mostly has one."""
    near = re.escape(address.rpartition(".")[0])
    return re.search(rf"\bpod(?:'s)? ip\W{{1,4}}(?!{re.escape(address)}\b){near}\.\d+\b", text, re.I) is not None


def _forwarded(blocks: Iterable[Block], known: dict[tuple[str, str], Obj]) -> Obj:
    """Return the object that a `kubectl port-forward` of the text names; a pod that is not known if there is none."""
    lines = (line for block in blocks for line in block.lines if "port-forward" in line)
    for command in (*(b.command for b in blocks), *map(parse_command, lines)):
        if command is not None and command.verb == "port-forward" and command.names:
            kind, name = command.kinds[-1], command.names[0]
            return known.get((kind.kind, name)) or new_object(kind.kind, name, command.namespace or "default")
    return new_object("Pod", UNNAMED, "default")
