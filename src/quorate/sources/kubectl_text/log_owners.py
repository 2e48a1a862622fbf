"""Whose log it is that was pasted without the command that printed it."""

import re
from collections.abc import Iterable

from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.logs.quoted_errors import is_known
from quorate.model.operator_status import complaints
from quorate.model.unseen import CLIENT, OF_NO_POD, UNNAMED
from quorate.sources.kubectl_text.blocks import LOG_LINE, Block
from quorate.sources.kubectl_text.content import Pasted
from quorate.sources.kubectl_text.fields import bare_pod, status_of
from quorate.sources.kubectl_text.loose_logs import loose_log
from quorate.sources.kubectl_text.prefixes import without_prefixes, writers_of
from quorate.sources.kubectl_text.unnamed import (
    in_question,
    is_only_workload,
    only_configures,
    only_custom_resource,
    pod_of_custom_resource,
)

_CLIENT = lazy_regex(
    r"Error from server|error when \w+ing \"|^error: |Unable to connect to the server|(?:INSTALLATION|UPGRADE) FAILED",
    re.M,
)
"""What kubectl and Helm print, and no container."""
_BY_HAND = lazy_regex(
    r"^(?:psql|pg_dump|pg_restore|createdb|mysql|mariadb|mysqldump|cqlsh|redis-cli|valkey-cli): (?:error|could not|\[?Error)"
    r"|^ERROR \d{4} \([0-9A-Z]{5}\)(?: at line \d+)?: |^Could not connect to (?:Redis|Valkey) at "
    r"|^Connection error: \('Unable to connect",
    re.M,
)
"""What the clients of databases print for who types them: it is the log of no pod that the text shows."""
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
"""Beside these alone, an error without a name is that of a server which the text does not show."""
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
"""What programs print that run in no pod, each with its systemd unit. kubeadm speaks of the kubelet."""


_CUT = lazy_regex(r"^x509: ", re.M)
"""The rest of what kubectl prints if it does not accept the API server."""


def _program(text: str) -> str:
    """Return what stands for the pod of a log: the program that wrote it if that runs in none."""
    return next((OF_NO_POD.format(name) for name, form in _PROGRAMS if form.search(text)), UNNAMED)


def take_loose_log(found: list[Block], out: Pasted, *, alone: bool) -> None:
    """Take lines that a program logged, without the command that printed them, as the log of the only pod in question.

    If that can be several, or none, and there is nothing else to read (`alone`), the log is that of a pod that is not known.
    """
    text, is_sentence = loose_log(found, alone=alone and not out.objects and not out.listed and not out.logs)
    if not text or (is_sentence and _is_told(text, out.objects)):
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
        made_from["status"].setdefault("error", {"message": text})  # a title says why the row is not well
        return
    if pod is None and made_from is not None:
        pod = pod_of_custom_resource(made_from)
        out.objects.append(pod)
    is_by_hand = not is_sentence and _BY_HAND.search(text) is not None
    if (
        pod is None
        and alone
        and (not out.objects or has_owner or is_by_hand or any(map(LOG_LINE.match, text.split("\n"))))
    ):
        pod = bare_pod("", UNNAMED if out.objects else _program(f"{out.text if is_sentence else ''}\n{text}"))
        if pod["metadata"]["name"] == OF_NO_POD.format(CLIENT):
            text = _CUT.sub(r"Unable to connect to the server: \g<0>", text)
    # Beside other things, a sentence may as well quote kubectl: it counts if it is about a pod of the text.
    if pod is not None and (pod in out.objects or has_owner or not (is_sentence and out.objects)):
        out.logs[pod["metadata"].get("namespace", ""), pod["metadata"]["name"], "", False] = text


def _is_told(text: str, objects: Iterable[Obj]) -> bool:
    """Whether a sentence, such as a title, only repeats what an object of the text reports."""
    errors = [status_of(o).get("error") for o in objects]
    messages = " ".join(str(e.get("message")) for e in errors if isinstance(e, dict)).lower()
    return all(line.strip(" `*\"'.").lower() in messages for line in text.split("\n") if line.strip())


def _are_passive(objects: Iterable[Obj]) -> bool:
    """Whether a text shows only objects that run nothing, such as the manifest of a Service."""
    found = [o["kind"] in _PASSIVE or only_configures(o) for o in objects]
    return bool(found) and all(found)
