"""Why a Service that is called does not exist: a quota refused it, or it has another name or namespace."""

import re
from collections.abc import Sequence
from difflib import SequenceMatcher

from quorate.diagnose.connections.calls import Call
from quorate.diagnose.connections.listening import specs_behind
from quorate.diagnose.full_quotas import full_count
from quorate.diagnose.pods_with_labels import labels_of_pods, services_selecting
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.owners import WORKLOADS
from quorate.model.evidence import Evidence
from quorate.software.servers import WEB, runs_one_of, usual_ports

LIMITS = ("services", "count/services", "services.loadbalancers", "services.nodeports")
MEMBERS_OF_RELEASE = 3
SHORTEST = 4
"""Shorter names differ by a letter or two without a slip."""


def full_quota(evidence: Evidence, namespace: str) -> Obj | None:
    """Return a quota that has no room for another Service. The API server refuses it to the client that creates it, without an event."""
    full = full_count(evidence, namespace, "services", *LIMITS[2:])
    return full.quota if full is not None else None


def unserved_workload(evidence: Evidence, call: Call) -> Obj | None:
    """Return the workload with the name of the missing Service, if no other Service selects its pods."""
    found = (evidence.get(WORKLOADS[kind], call.namespace, call.name) for kind in ROLLED_OUT)
    return next((w for w in found if w is not None and is_unserved(evidence, w)), None)


def is_unserved(evidence: Evidence, workload: Obj) -> bool:
    """Whether no Service selects the pods of a workload."""
    return not services_selecting(evidence, workload["metadata"].get("namespace", ""), labels_of_pods(workload))


def _stem(name: str) -> str:
    """Return a name without what it says of every Service: cart for cart-service and cartsvc."""
    return re.sub(r"(?<=\w)[-_]?(service|svc|server)$", "", name)


def fitting_service(evidence: Evidence, namespace: str, called: str, port: int | None) -> Obj | None:
    """Return the Service that was probably meant: of the same name elsewhere, the most similar one with this port, or the only one
    that has the port or runs the software that the name says."""
    named = [s for s in evidence.list("services") if s["metadata"]["name"] == called]
    if named:
        return named[0]
    if (renamed := _renamed(evidence, namespace, called, port)) is not None:
        return renamed
    services = evidence.list("services", namespace)
    release = _release(called, [s["metadata"]["name"] for s in services])
    name = _stem(called.removeprefix(release))
    with_port = [
        s for s in services if port is None or any(p.get("port") == port for p in s["spec"].get("ports") or ())
    ]
    ratings = [
        (SequenceMatcher(None, name, n).ratio() + 0.3 * (n in name or name in n), s)
        for s in with_port
        for n in (_stem(s["metadata"]["name"].removeprefix(release)),)
    ]
    rating, service = max(ratings, key=lambda r: r[0], default=(0.0, None))
    if rating >= 0.75:
        return service
    software = [n for n, usual in usual_ports().items() if n in name or (port == usual and n not in WEB)]
    running = [s for s in with_port if software and _runs(evidence, s, software)]
    return running[0] if len(running) == 1 else None


def _runs(evidence: Evidence, service: Obj, software: Sequence[str]) -> bool:
    containers = [c for spec in specs_behind(evidence, service) for c in spec.get("containers") or ()]
    return any(runs_one_of(c, software) for c in containers)


def is_slip(written: str, right: str) -> bool:
    """Whether two names differ by a letter or two, as if mistyped. A digit or a word more is another name."""
    blocks = SequenceMatcher(None, written, right, autojunk=False).get_opcodes()
    changed = [written[a:b] + right[c:d] for tag, a, b, c, d in blocks if tag != "equal"]
    return 0 < sum(map(len, changed)) <= 2 and all(map(str.isalpha, changed)) and len(right) >= SHORTEST


def _renamed(evidence: Evidence, namespace: str, called: str, port: int | None) -> Obj | None:
    """Return the Service, if possible with this port, that selects the workload with the name of the missing one."""
    for kind in ROLLED_OUT:
        if (workload := evidence.get(WORKLOADS[kind], namespace, called)) is not None:
            found = services_selecting(evidence, namespace, labels_of_pods(workload))
            with_port = [s for s in found if any(p.get("port") == port for p in s["spec"].get("ports") or ())]
            return next(iter(with_port or found), None)
    return None


def _release(name: str, others: Sequence[str]) -> str:
    """Return the longest beginning "shop-" that a name shares with several Services. It tells only which release they belong to."""
    words = name.split("-")
    starts = ("-".join(words[:i]) + "-" for i in range(len(words) - 1, 0, -1))
    return next((s for s in starts if sum(n.startswith(s) for n in others) >= MEMBERS_OF_RELEASE), "")
