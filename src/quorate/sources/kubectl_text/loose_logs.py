"""Log lines pasted without their command, and the pod that they belong to."""

import re
from collections.abc import Iterable, Iterator, Sequence

from quorate.kube import Obj
from quorate.kube.objects import name_of, namespace_of, status_of
from quorate.kube.regexes import lazy_regex
from quorate.model.logs.quoted_errors import COMPLAINT, complaining_lines, is_known, message_within
from quorate.model.operators.status import complaints
from quorate.model.unknown_fields import CLIENT, OF_NO_POD, UNNAMED
from quorate.software.servers import client_programs
from quorate.sources.kubectl_text.blocks import LOG_LINE, Block
from quorate.sources.kubectl_text.content import (
    Pasted,
    in_question,
    is_only_workload,
    only_configures,
    only_custom_resource,
    pod_of_custom_resource,
)
from quorate.sources.kubectl_text.fields import bare_pod
from quorate.sources.kubectl_text.sentences import PASSED, PASSES

# Separate log lines from the user's prose around them.

_QUOTES = " `*\"'“”„«»"
_PROBE = lazy_regex(r"\b(?:Readiness|Liveness|Startup) probe (?:failed|errored)")
"""Messages from the kubelet, not from a container."""
_HEADING = lazy_regex(r"#{1,6} ")
_PERSON = lazy_regex(
    r"\bI(?:['’](?:m|ve|d|ll))? [a-z]|\b(?:my|our|we)(?:['’]\w+)? [a-z]|^\W*(?:thank|please help|hello|hi\b|any ideas?)"
    r"|^\W*(?:how|what|why|where|does|do|can|could|should|has|any\w*)\b[^:]*\?",
    re.I,
)
"""First-person prose, or a question."""
_OF_THE_START = lazy_regex(
    r"(?:\b(?:error|failed|unable|invalid)\b.*)?"
    r"(?:did not receive metrics for|no metrics (?:to serve|returned)|unable to (?:get|fetch) metrics).*",
    re.I,
)
"""Messages about pods that have no metrics yet."""
_PARTS = lazy_regex(r"(?<=[.!?]) (?=[A-Z])")
_STEP = lazy_regex(r"\d{1,2}[.)] [A-Z]")
_SENTENCES = lazy_regex(r"[a-z)`][.!?] [A-Z][a-z]* ")
"""Where a sentence ends and another begins. Programs print few in a line."""
_REMARK = lazy_regex(r"[A-Z][a-z]*(?: [a-z-]+){2,}\.$")
_PRINTED = lazy_regex(r"^[\w./-]+: line \d+: |\bexited with code \d")
"""Output of shells and start scripts. Next to a pod's log, it is part of that log."""
_INTRODUCTION = lazy_regex(
    r"\b(?:following|this|these|below|here|get|getting|says?|see|shows?)\b[^:]{0,60}:\W*$|\b(?:following|below) error\W*$",
    re.I,
)
"""A line that introduces the message below it."""
_QUOTATION = lazy_regex(r"`([^`]{12,})`|\"([^\"]{12,})\"|“([^”]{12,})”|(?::|=>|->) +(?![`\"“])(\S+ \S+ \S.*)$")
"""A quotation of at least a few words."""


def program_output(block: Block) -> Iterator[str]:
    """Yield the lines of a block that a program may have printed. Prose is skipped, but its quotations are kept."""
    for line in block.lines:
        text = line.strip(_QUOTES)
        if _PROBE.search(text):
            continue
        if block.fenced or LOG_LINE.match(line):
            yield line
        elif LOG_LINE.match(text):
            yield text
        elif _HEADING.match(line) or PASSED.search(text):
            continue
        elif _PERSON.search(text) or _INTRODUCTION.search(text) or _is_prose(text):
            yield from (next(filter(None, found)) for found in _QUOTATION.findall(line))
        elif _REMARK.match(text) and not COMPLAINT.search(text) and not is_known(text):
            continue
        elif text:
            yield line.strip("`* ") if line[:1] in "`* " else line.strip("“”")


def _is_prose(text: str) -> bool:
    """Whether it is prose: a numbered step or a paragraph."""
    return _STEP.match(text) is not None or (len(text) > 200 and len(_SENTENCES.findall(text)) > 1)


def loose_log(blocks: Sequence[Block], *, alone: bool) -> tuple[str, bool]:
    """Return the log in a text that no command printed, and whether it is only a sentence; "" if there is none.

    `alone`: nothing else was read, so errors that match no phrase count too. Configuration that explains them is
    appended.
    """
    text, is_sentence = _loose_log(blocks, alone=alone)
    if any(PASSES.search(line) for b in blocks if not b.fenced for line in b.lines):
        text = _OF_THE_START.sub("", text)
    manifests = [b for b in blocks if b.form == "manifest" and not b.is_understood and b.text not in text]
    causes = [line for b in manifests for line in b.lines if is_known(line)]
    return "\n".join(filter(None, [text, *causes])), is_sentence


def _loose_log(blocks: Iterable[Block], *, alone: bool) -> tuple[str, bool]:
    texts = [b for b in blocks if b.form != "log" and not b.is_understood and b.text.strip()]
    logged = _joined([b for b in texts if any(LOG_LINE.match(line.strip(_QUOTES)) for line in b.lines)])
    fenced = _joined([b for b in texts if b.fenced or b.form == "manifest"])
    for text in (logged, fenced):
        if text and is_known(text):
            return _what_counts(text), False
    prose = _joined([b for b in texts if not b.fenced])
    headings = "\n".join(_HEADING.sub("", line) for b in texts for line in b.lines if _HEADING.match(line))
    quoted = "\n".join(line for line in headings.split("\n") if LOG_LINE.match(line))
    if quoted and is_known(quoted):
        return quoted, False
    printed = "\n".join(line for line in prose.split("\n") if _PRINTED.search(line))
    if printed and is_known(printed):
        return printed, False
    for text in (prose, headings):
        if text and is_known(text):
            # Prose around a message is not a later log line, and does not resolve it.
            return "\n".join(filter(is_known, text.split("\n"))) or text, True
    complaining = [text for text in (logged, fenced) if text and (text is logged or COMPLAINT.search(text))]
    within = (message_within(part) for b in texts if not b.fenced for line in b.lines for part in _PARTS.split(line))
    if found := next(filter(None, (*complaining, *within)), ""):
        return found, False
    if not alone:
        return "", False
    # Users may quote a message within a sentence.
    known = "\n".join(line for block in texts for line in block.lines if is_known(line))
    if known:
        return known, True
    return next(filter(None, ("\n".join(complaining_lines(prose.split("\n"))), fenced, prose)), ""), False


def _what_counts(text: str) -> str:
    """Return the errors in a key-value response such as CLUSTER INFO. Unlike in a log, all its lines count."""
    lines = text.split("\n")
    is_answer = sum(" " not in line.strip() for line in lines) > len(lines) / 2
    return ("\n".join(complaining_lines(lines)) if is_answer else "") or text


def _joined(blocks: Sequence[Block]) -> str:
    return "\n".join(line for block in blocks for line in program_output(block))


# The pod that wrote a log which was pasted without its command: some logs name it, stern and kubectl put it before each line.

_OWN_NAME = lazy_regex(r'(?:"logging_pod": ?"|/var/log/containers/)([a-z0-9.-]+)')
"""Where a log names the pod that wrote it."""
_PREFIX = lazy_regex(
    r"^(?:\[pod/(?P<pod>[a-z0-9.-]+)/[a-z0-9-]+\] "
    r"|(?P<stern>[a-z0-9][a-z0-9.-]*-(?:\d{1,3}|[bcdfghjklmnpqrstvwxz2456789]{5})) [a-z0-9][a-z0-9-]* "
    r"(?=\S*\d{4}[-/]\d\d[-/]\d\d|[{\[]|[A-Z]))",
    re.M,
)
"""The line prefix of `kubectl logs --prefix` and stern: the pod and the container."""


def writers_of(text: str) -> set[str]:
    """Return the names of the pods that wrote the lines of a log, where the lines show it."""
    return {*_OWN_NAME.findall(text), *(m["pod"] or m["stern"] for m in _PREFIX.finditer(text))}


def without_prefixes(text: str) -> str:
    return _PREFIX.sub("", text)


# The owner of a log that was pasted without its command.

_CLIENT = lazy_regex(
    r"Error from server|error when \w+ing \"|^error: |Unable to connect to the server|(?:INSTALLATION|UPGRADE) FAILED",
    re.M,
)
"""Output of kubectl and Helm, not of a container."""
_BY_HAND = lazy_regex(
    r"^ERROR \d{4} \([0-9A-Z]{5}\)(?: at line \d+)?: |^Could not connect to (?:Redis|Valkey) at "
    r"|^Connection error: \('Unable to connect",
    re.M,
)
"""Output of interactive database clients. It is not the log of any pod in the text."""
_PASSIVE = frozenset(
    (
        "Service",
        "ConfigMap",
        "Secret",
        "Namespace",
        "ServiceAccount",
        "StorageClass",
        "Ingress",
        "Gateway",
        "HTTPRoute",
        "Node",
        "ComponentStatus",
        "VirtualService",
        "DestinationRule",
        "Endpoints",
    )
)
"""With only these kinds in the text, an unnamed error belongs to a server that is not shown."""
_PROGRAMS = (
    (
        CLIENT,
        lazy_regex(
            r"connection to the server \S+ was refused|Unable to connect to the server|You must be logged in to the server"
            r"|^Error from server|^error: (?:unable to retrieve|the server doesn't have|error (?:parsing|validating))"
            r"|\bkubectl\b(?! logs| describe).{0,40}\n.{0,80}x509:|\bkubectl commands?\b",
            re.M,
        ),
    ),
    ("k3s-agent", lazy_regex(r"\bk3s-agent\b|Waiting to retrieve agent configuration|:6444/cacerts")),
    ("k3s", lazy_regex(r"\bk3s\[\d+\]: |/var/lib/rancher/k3s/server/|preparing server: ")),
    (
        "kubelet",
        lazy_regex(
            r"\bkubelet(?:\[\d+\])?: |\[kubelet-check\]|\[preflight\]|\[ERROR [A-Z][\w-]+\]"
            r"|error execution phase |\bkubeadm (?:init|join)\b|failed to (?:run|create|load) [Kk]ubelet"
            r"|kubelet cgroup driver|/var/lib/kubelet/config\.yaml"
        ),
    ),
    ("containerd", lazy_regex(r"\bcontainerd\[\d+\]: ")),
)
"""Output of programs that do not run in a pod, each with its systemd unit. kubeadm reports on the kubelet."""


_CUT = lazy_regex(r"^x509: ", re.M)
"""The rest of kubectl's error when it does not trust the API server."""


def _program(text: str) -> str:
    """Return the placeholder pod name for a log: the program's name if it does not run in a pod."""
    return next((OF_NO_POD.format(name) for name, form in _PROGRAMS if form.search(text)), UNNAMED)


def take_loose_log(found: list[Block], out: Pasted, *, alone: bool) -> None:
    """Assign log lines without a command to the only candidate pod.

    With several candidates or none, and nothing else to read (`alone`), they belong to an unknown pod.
    """
    text, is_sentence = loose_log(found, alone=alone and not out.objects and not out.listed and not out.logs)
    if not text or (is_sentence and _repeats_a_status(text, out.objects)):
        return
    if out.logs:
        (first, log), *others = out.logs.items()
        if not others and not is_sentence and is_known(text) and not is_known(log):
            out.logs[first] = f"{log}\n{text}"  # the line that counts, quoted above the whole log
        return
    own, text = {("Pod", name) for name in writers_of(text)}, without_prefixes(text)
    pod = in_question("Pod", out.objects, [*own] if len(own) == 1 else out.named, text)
    if pod is None and [o["kind"] for o in out.objects if o["kind"] != "Event"] == ["Pod"]:
        pod = next(o for o in out.objects if o["kind"] == "Pod")  # its events did not name it
    has_owner = (is_only_workload(out.objects) or _are_passive(out.objects)) and not _CLIENT.search(text)
    made_from = only_custom_resource(out.objects) if alone and not _CLIENT.search(text) else None
    if made_from is not None and is_sentence and complaints(made_from):
        made_from["status"].setdefault("error", {"message": text})  # a title says why the row is unhealthy
        return
    if pod is None and made_from is not None:
        pod = pod_of_custom_resource(made_from)
        out.objects.append(pod)
    of_program = rf"^{client_programs()}: (?:error|could not|\[?Error)"
    is_by_hand = not is_sentence and bool(_BY_HAND.search(text) or re.search(of_program, text, re.M))
    if (
        pod is None
        and alone
        and (not out.objects or has_owner or is_by_hand or any(map(LOG_LINE.match, text.split("\n"))))
    ):
        pod = bare_pod("", UNNAMED if out.objects else _program(f"{out.text if is_sentence else ''}\n{text}"))
        if name_of(pod) == OF_NO_POD.format(CLIENT):
            text = _CUT.sub(r"Unable to connect to the server: \g<0>", text)
    # Beside other things, a sentence may as well quote kubectl: it counts if it is about a pod of the text.
    if pod is not None and (pod in out.objects or has_owner or not (is_sentence and out.objects)):
        out.logs[namespace_of(pod), name_of(pod), "", False] = text


def _repeats_a_status(text: str, objects: Iterable[Obj]) -> bool:
    """Whether a sentence, such as a title, only repeats what an object of the text reports."""
    errors = [status_of(o).get("error") for o in objects]
    messages = " ".join(str(e.get("message")) for e in errors if isinstance(e, dict)).lower()
    return all(line.strip(" `*\"'.").lower() in messages for line in text.split("\n") if line.strip())


def _are_passive(objects: Iterable[Obj]) -> bool:
    """Whether a text shows only objects that run nothing, such as the manifest of a Service."""
    found = [o["kind"] in _PASSIVE or only_configures(o) for o in objects]
    return bool(found) and all(found)
