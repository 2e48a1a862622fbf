"""Read pasted text: the objects, events and logs that it tells."""

import re

from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.network_policies import POLICIES
from quorate.model.unseen import UNNAMED
from quorate.sources.kubectl_text.block_readers import read_block
from quorate.sources.kubectl_text.blocks import blocks
from quorate.sources.kubectl_text.completion import implied
from quorate.sources.kubectl_text.content import MAX_TOLD, Pasted
from quorate.sources.kubectl_text.controller_logs import is_own
from quorate.sources.kubectl_text.custom_resources import add_warnings, without_twins
from quorate.sources.kubectl_text.event_pods import objects_of_events, without_waiting
from quorate.sources.kubectl_text.event_probes import add_probes
from quorate.sources.kubectl_text.fields import bare_pod, kind_named
from quorate.sources.kubectl_text.log_owners import take_loose_log
from quorate.sources.kubectl_text.printing_times import printing_time
from quorate.sources.kubectl_text.refusals import refusals
from quorate.sources.kubectl_text.statements import Statement, merge
from quorate.sources.kubectl_text.told_phases import tell_done, tell_phases, tell_ready
from quorate.sources.kubectl_text.told_troubles import told_trouble
from quorate.sources.kubectl_text.unnamed import adopt, pod_of_log, settle_names

_SYSTEM_POD = lazy_regex(r"(?:etcd|kube-(?:apiserver|controller-manager|scheduler|proxy)|coredns)-[a-z0-9]")
"""A pod that is in kube-system, and so are those that were listed with it."""
_INSTALLED = lazy_regex(r"\bhelm [^\n|;&]{0,300}?\s(?:--namespace[ =]|-n[ =])([a-z0-9][a-z0-9-]*)")
"""The namespace of a release, where nothing else tells one."""
_CONSEQUENCES = ("BackOff", "Unhealthy")
"""Reasons of events that do not say why: a line of the same text may."""
LEADING = ("Ingress", "Service", "NetworkPolicy")
"""Kinds at which a trouble is reported of which only sentences tell."""
_UNSERVED = lazy_regex(r"^\s*Endpoints:\s+<none>", re.M)


def read_text(text: str, *, now: Instant | None, written: Instant, namespace: str = "", alone: bool = True) -> Pasted:
    """Read a text. `now` None: derive it from the text, or else take `written`. `namespace` is that of objects without one.

    `alone`: there is nothing else to read, so that lines of no known form are the log of a pod that is not known.
    """
    found = list(blocks(text))
    out = Pasted(now if now is not None else printing_time(text, found, written))
    out.has_unserved, out.text = _UNSERVED.search(text) is not None, text[:MAX_TOLD]
    statements: list[Statement] = []
    for block in found:
        read = list(read_block(block, out))
        block.is_understood = any(s.obj.get("reason") not in _CONSEQUENCES and not is_own(s.obj) for s in read)
        if not namespace and any(_SYSTEM_POD.match(s.obj["metadata"]["name"]) for s in read if s.obj["kind"] == "Pod"):
            for statement in read:
                if not statement.obj["metadata"].get("namespace"):
                    statement.obj["metadata"]["namespace"] = "kube-system"
        statements += read
    statements += [Statement(1, e) for e in settle_names([s.obj for s in statements], out.named)]
    # A row without a namespace is in that of the only one that the text speaks of.
    named = {c.namespace for c in out.commands if c.namespace}
    is_told = any(s.obj["metadata"].get("namespace") for s in statements)
    out.objects = merge(statements, namespace or (named.pop() if len(named) == 1 and not is_told else ""))
    if any(o["metadata"]["name"] != UNNAMED for o in out.objects):
        # What somebody means to create is no subject beside what exists.
        out.objects = [
            o for o in out.objects if o["metadata"]["name"] != UNNAMED or o["kind"] == "Event" or o.get("status")
        ]
    if bare := [o for o in out.objects if o["kind"] == "NetworkPolicy" and "spec" not in o]:
        # A policy whose rules were not seen would seem to allow nothing.
        out.objects = [o for o in out.objects if o not in bare]
        out.listed.pop(POLICIES, None)
    out.objects = without_waiting(out.objects)
    out.objects += refusals(found, out.objects, out.now)
    out.objects = without_twins(out.objects)
    out.objects += add_warnings(out.objects, out.custom)
    of_events = objects_of_events(out.objects, out.listed, out.now)
    tell_ready(of_events, out.text)
    out.objects += of_events
    add_probes(out.objects)
    tell_phases(out.objects, out.text)
    tell_done(out.objects, out.text)
    kinds = {o["kind"] for o in out.objects}
    for missing in {kind for kind, *_ in implied(out.objects)} - kinds:  # what `get all` printed of them was cut off
        for found_kind in (*kind_named(missing), *kind_named("ReplicaSet")):
            out.listed.pop(found_kind.stored_resource, None)
    for log in out.unnamed:
        pod = pod_of_log(log, out.objects)
        if pod not in out.objects:
            out.objects.append(pod)
        out.logs[(*key_of(pod), log.command.container, log.command.previous)] = log.text
    take_loose_log(found, out, alone=alone)
    namespaces = {o["metadata"].get("namespace") for o in out.objects if o["kind"] != "Event"} - {None}
    installed = set(_INSTALLED.findall(text))
    namespaces = namespaces or installed
    only = namespace or (namespaces.pop() if len(namespaces) == 1 else "default")
    out.listed = {resource: {only if n == "?" else n for n in names} for resource, names in out.listed.items()}
    out.logs = {(space or only, pod, name, previous): log for (space, pod, name, previous), log in out.logs.items()}
    known = {(o["metadata"].get("namespace"), o["metadata"]["name"]) for o in out.objects if o["kind"] == "Pod"}
    out.objects += [bare_pod(*key) for key in dict.fromkeys(key[:2] for key in out.logs) if key not in known]
    has_subject = any(o["kind"] in ("Pod", *LEADING) and o["metadata"]["name"] != "kubernetes" for o in out.objects)
    if alone and not has_subject and told_trouble(out.text) is not None:
        out.objects.append(bare_pod(only, UNNAMED))
    adopt(out.objects)
    return out
