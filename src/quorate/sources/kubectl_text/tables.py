"""Tables of kubectl, oc, k9s and crictl, with or without their header, and the objects of their rows."""

import re
from collections.abc import Callable
from dataclasses import dataclass

from quorate.kube import Obj
from quorate.kube.api_resources import APIResource, by_resource
from quorate.kube.clock import MINUTE, Instant
from quorate.kube.regexes import lazy_regex
from quorate.model.unknown_fields import UNKNOWN_EXIT_CODE, UNNAMED_CONTAINER
from quorate.sources.kubectl_text.fields import (
    UNKNOWN,
    before,
    container_status,
    given,
    new_object,
    number,
    number_or_text,
    parse_age,
)

# Tables of kubectl, oc, k9s and crictl: a header in capitals, and rows of cells below it.

WIDE_HEADERS = (
    "LAST SEEN",
    "FIRST SEEN",
    "NOMINATED NODE",
    "READINESS GATES",
    "ACCESS MODES",
    "RECLAIM POLICY",
    "POD ID",
    "LAST SCHEDULE",
    "MIN AVAILABLE",
    "MAX UNAVAILABLE",
    "ALLOWED DISRUPTIONS",
    "NODE SELECTOR",
    "SYNC STATUS",
    "HEALTH STATUS",
    "REFRESH INTERVAL",
    "LAST SYNC",
)
"""Headers of two words. Other spaces separate columns, also where copying has kept only one of them."""
_HEADER = lazy_regex("|".join(WIDE_HEADERS) + r"|\S+")
_LINE = lazy_regex(r"[A-Z][A-Z0-9 %/():._+↑↓-]*$")
_TELLING = frozenset(("NAME", "OBJECT", "CONTAINER", "REASON"))
_SPACES = lazy_regex(r"\s{2,}|\t+")
_AGO = lazy_regex(r" \((?=\S+ ago\)|x\d+ over )")


@dataclass(frozen=True, slots=True)
class Header:
    """The columns of a table: their names and where they begin."""

    names: tuple[str, ...]
    starts: tuple[int, ...]


def is_header(line: str) -> bool:
    """Whether a line is the header of a table."""
    if len(line) < 8 or len(line) > 1000 or not _LINE.match(line):
        return False
    names = {name.strip("↑↓") for name in _HEADER.findall(line)}
    return len(names) > 1 and bool(names & _TELLING)


def parse_header(line: str) -> Header:
    found = list(_HEADER.finditer(line))
    return Header(tuple(f[0].strip("↑↓") for f in found), tuple(f.start() for f in found))


def parse_row(header: Header, line: str) -> dict[str, str] | None:
    """Return the cells of a row by header; None if the line does not fit the table."""
    cells = _by_position(header, line) or _by_spaces(header, line)
    return dict(zip(header.names, cells, strict=True)) if cells is not None else None


def _by_position(header: Header, line: str) -> list[str] | None:
    """Cut a row where the columns begin, if it is aligned with them."""
    out = []
    for column, start in enumerate(header.starts):
        is_last = column + 1 == len(header.starts)
        if start and (line[start - 1 : start] or " ") != " ":
            return None
        cell = line[start:] if is_last else line[start : header.starts[column + 1]]
        if not is_last and ((cell[:1] == " " and cell.strip()) or _SPACES.search(cell.strip())):
            return None
        out.append(cell.strip())
    return out if sum(map(bool, out)) > 1 else None


def _by_spaces(header: Header, line: str) -> list[str] | None:
    """Separate the cells by their spaces, for rows that are wider than their header, or that were copied without them."""
    count = len(header.names)
    cells = _SPACES.split(line.strip(), count - 1)
    if len(cells) == count:
        return cells
    # "5 (2m ago)" and "28s (x7 over 25m)" are single cells.
    joined = re.sub(r"\((\S+) ago\)", r"(\1_ago)", _AGO.sub("_(", line.strip()))
    joined = re.sub(r"_\(x(\d+) over (\S+)\)", r"_(x\1_over_\2)", joined)
    cells = joined.split(None, count - 1)
    if len(cells) != count:
        return None
    return [cell.replace("_(", " (").replace("_ago)", " ago)").replace("_over_", " over ") for cell in cells]


# Rows of kubectl's tables without their header, as `| grep` leaves them: the cell formats identify the columns.

_NAME = r"(?:[a-z]+(?:\.[a-z0-9.]+)?/)?[a-z0-9][a-z0-9.-]*"
_AGE = r"(?:\d+[ydhms])+"
_NONE, _TAIL = r"<none>", r"(?:\s.*)?"
_EVENT = (
    rf"(?:(?P<LAST_SEEN>{_AGE}|<\w+>)\s+)?(?P<TYPE>Normal|Warning)\s+(?P<REASON>[A-Z]\w+)\s+"
    rf"(?P<OBJECT>[a-z]+(?:\.[a-z0-9.]+)?/[a-z0-9][a-z0-9.-]*)\s+(?P<MESSAGE>\S.*)"
)
_ROWS = tuple(
    lazy_regex(rf"(?:(?P<NAMESPACE>[a-z0-9][a-z0-9-]*)\s+)??{row}$")
    for row in (
        _EVENT,
        rf"(?P<LAST_SEEN>{_AGE})\s+(?P<FIRST_SEEN>{_AGE})\s+(?P<COUNT>\d+)\s+(?P<NAME>[a-z0-9.-]+)\s+(?P<KIND>[A-Z]\w+)\s+"
        r"(?:(?P<SUBOBJECT>spec\.\S+|implicitly\b.*?)\s+)?(?P<TYPE>Normal|Warning)\s+(?P<REASON>\w+)\s+"
        r"(?P<SOURCE>\{[^}]*\}|[^\s,]+(?:, \S+)?)\s+(?P<MESSAGE>\S.*)",
        # crictl ps, docker ps
        r"(?P<CONTAINER>[0-9a-f]{12,13})\s+(?P<IMAGE>\S+)\s+.*? ago\s+(?P<STATE>[A-Z]\w+)\s+(?P<NAME>[a-z]\S*)\s+"
        r"(?P<ATTEMPT>\d+)\s+(?P<POD_ID>[0-9a-f]{13})(?:\s+(?P<POD>[a-z]\S*))?(?:\s+(?P<POD_NAMESPACE>\S+))?",
        r"(?P<CONTAINER>[0-9a-f]{12})\s+(?P<IMAGE>\S+)\s.*?\s(?P<STATE>Up|Exited \(\d+\)|Created|Restarting|Dead)\s.*"
        r"\bk8s_(?P<NAME>[a-z0-9-]+)_(?P<POD>[a-z0-9.-]+)_(?P<POD_NAMESPACE>[a-z0-9-]+)_(?P<POD_ID>[0-9a-f-]+)_(?P<ATTEMPT>\d+)",
        # pods
        rf"(?P<NAME>{_NAME})\s+(?P<READY>\d+/\d+)\s+(?P<STATUS>[A-Z]\w+(?::\S+)?)\s+(?P<RESTARTS>\d+(?:\s+\(\S+ ago\))?)\s+"
        rf"(?P<AGE>{_AGE})(?:\s+(?P<IP>[\da-f.:]+|{_NONE})\s+(?P<NODE>\S+){_TAIL})?",
        rf"(?P<NAME>{_NAME})\s+(?P<STATUS>Running|Pending|Succeeded|Failed|Unknown)\s+(?P<POD_NAMESPACE>[a-z0-9-]+)\s+"
        rf"(?!{_AGE}$)(?P<NODE>[a-z0-9][\w.-]*)",
        # nodes
        rf"(?P<NAME>{_NAME})\s+(?P<STATUS>(?:Not)?Ready(?:,SchedulingDisabled)?)\s+(?P<ROLES>[a-z][\w,-]*|{_NONE})\s+"
        rf"(?P<AGE>{_AGE})\s+(?P<VERSION>v\d\S+){_TAIL}",
        # deployments, statefulsets, jobs
        rf"(?P<NAME>{_NAME})\s+(?P<READY>\d+/\d+)\s+(?P<UP_TO_DATE>\d+)\s+(?P<AVAILABLE>\d+)\s+(?P<AGE>{_AGE}){_TAIL}",
        rf"(?P<NAME>{_NAME})\s+(?P<COMPLETIONS>\d+/\d+)\s+(?P<DURATION>{_AGE})\s+(?P<AGE>{_AGE}){_TAIL}",
        rf"(?P<NAME>{_NAME})\s+(?P<READY>\d+/\d+)\s+(?P<AGE>{_AGE})(?:\s+\S+\s+\S+)?",
        # daemonsets, replicasets
        rf"(?P<NAME>{_NAME})\s+(?P<DESIRED>\d+)\s+(?P<CURRENT>\d+)\s+(?P<READY>\d+)\s+(?P<UP_TO_DATE>\d+)\s+(?P<AVAILABLE>\d+)\s+"
        rf"(?P<NODE_SELECTOR>\S+)\s+(?P<AGE>{_AGE}){_TAIL}",
        rf"(?P<NAME>{_NAME})\s+(?P<DESIRED>\d+)\s+(?P<CURRENT>\d+)\s+(?P<READY>\d+)\s+(?P<AGE>{_AGE}){_TAIL}",
        # PVCs, PVs
        rf"(?P<NAME>{_NAME})\s+(?P<STATUS>Pending|Bound|Lost|Terminating)\s+"
        rf"(?:(?P<VOLUME>\S+)\s+(?P<CAPACITY>\d[\d.]*[A-Za-z]*)\s+(?P<ACCESS_MODES>R\w+(?:,R\w+)*)\s+)?"
        rf"(?:(?P<STORAGECLASS>[a-z][a-z0-9.-]*)\s+)?(?:<unset>\s+)?(?P<AGE>{_AGE}){_TAIL}",
        rf"(?P<NAME>{_NAME})\s+(?P<CAPACITY>\d[\d.]*[A-Za-z]*)\s+(?P<ACCESS_MODES>R\w+(?:,R\w+)*)\s+(?P<RECLAIM_POLICY>\w+)\s+"
        rf"(?P<STATUS>[A-Z]\w+)\s+(?:(?P<CLAIM>[a-z0-9-]+/\S+)\s+)?(?:(?P<STORAGECLASS>[a-z][a-z0-9.-]*)\s+)?(?:<unset>\s+)?(?P<AGE>{_AGE})",
        # ingresses
        rf"(?P<NAME>{_NAME})\s+(?:(?P<CLASS>[a-z][\w.-]*|{_NONE})\s+)?(?P<HOSTS>\*|[\w*-]+(?:\.[\w*-]+)+(?:,\S+)*)\s+"
        rf"(?:(?P<ADDRESS>[\w-]+[.:]\S+|localhost)\s+)?(?P<PORTS>80(?:, 443)?)\s+(?P<AGE>{_AGE})",
        # services
        rf"(?P<NAME>{_NAME})\s+(?P<TYPE>ClusterIP|NodePort|LoadBalancer|ExternalName)\s+(?P<CLUSTER_IP>\S+)\s+(?P<EXTERNAL_IP>\S+)\s+"
        rf"(?P<PORT_S>\S+)\s+(?P<AGE>{_AGE})(?:\s+(?P<SELECTOR>\S+))?",
    )
)
_CUT_EVENT = lazy_regex(rf"\s{{2,}}{_EVENT}$")
"""A row that follows the previous message on the same line."""
_COLUMNS = {"CLUSTER_IP": "CLUSTER-IP", "EXTERNAL_IP": "EXTERNAL-IP", "PORT_S": "PORT(S)", "UP_TO_DATE": "UP-TO-DATE"}
_HINT = lazy_regex(
    rf"(?:^|\s){_AGE}(?:\s|$)|\b(?:Normal|Warning)\s| ago\s|\s(?:Running|Pending|Succeeded|Failed|Unknown)\s"
)
LONGEST = 4000


def parse_bare_row(line: str) -> dict[str, str] | None:
    """Return the cells of a row by the header that it would have; None if the line is no row."""
    text = line.strip().strip("`").strip()
    if len(text) > LONGEST or _HINT.search(text) is None:
        return None
    found = next((f for row in _ROWS if (f := row.match(text))), None) or _CUT_EVENT.search(text)
    if found is None:
        return None
    cells = {_COLUMNS.get(k, k.replace("_", " ")): v or "" for k, v in found.groupdict().items()}
    cells["NAMESPACE"] = cells.pop("POD NAMESPACE", "") or cells.get("NAMESPACE", "")
    return cells


# Rows of `kubectl get` as objects, with the fields that the columns give.

Cells = dict[str, str]


PHASES = frozenset(("Running", "Succeeded", "Failed", "Unknown", "Pending"))
STATES = PHASES | {"Terminating", "Completed", "NotReady", "ContainerCreating", "PodInitializing", "SchedulingGated"}
WAITING = lazy_regex(
    r"CrashLoopBackOff|ErrImagePull|ImagePullBackOff|InvalidImageName|ErrImageNeverPull|ImageInspectError|RegistryUnavailable|"
    r"SignatureValidationFailed|CreateContainer\w*Error|RunContainerError|PreStartHookError|PreCreateHookError|PostStartHookError|"
    r"StartError|ContainerCannotRun|Error|ExitCode:\d+|Signal:\d+|OOMKilled|ContainerStatusUnknown|DeadlineExceeded"
)
"""Reasons of containers. Others in the column STATUS are reasons of the pod, such as Evicted."""
EXIT_CODES = {"OOMKilled": 137, "Error": UNKNOWN_EXIT_CODE, "Completed": 0}
"""Of containers that have ended, by their reason."""

KINDS = (
    (("READY", "STATUS", "RESTARTS"), "pods"),
    (("STATUS", "NODE"), "pods"),
    (("UP-TO-DATE", "AVAILABLE", "DESIRED", "READY"), "daemonsets.apps"),
    (("UP-TO-DATE", "AVAILABLE"), "deployments.apps"),
    (("DESIRED", "CURRENT", "READY"), "replicasets.apps"),
    (("STATUS", "ROLES", "VERSION"), "nodes"),
    (("CAPACITY", "RECLAIM POLICY"), "persistentvolumes"),
    (("STATUS", "VOLUME", "CAPACITY"), "persistentvolumeclaims"),
    (("TYPE", "CLUSTER-IP"), "services"),
    (("COMPLETIONS",), "jobs.batch"),
    (("SCHEDULE", "SUSPEND"), "cronjobs.batch"),
    (("REQUESTOR", "CONDITION"), "certificatesigningrequests.certificates.k8s.io"),
    (("HOSTS", "ADDRESS"), "ingresses.networking.k8s.io"),
    (("REFERENCE", "MINPODS"), "horizontalpodautoscalers.autoscaling"),
    (("ALLOWED DISRUPTIONS",), "poddisruptionbudgets.policy"),
    (("PROVISIONER",), "storageclasses.storage.k8s.io"),
    (("DESIRED", "CURRENT"), "replicasets.apps"),
    (("READY", "AGE"), "statefulsets.apps"),
    (("STATUS", "AGE"), "namespaces"),
)
"""Columns that only the table of one kind has, most specific first."""


AMBIGUOUS = frozenset((("DESIRED", "CURRENT"), ("READY", "AGE"), ("STATUS", "AGE")))
"""Columns that old tables of other kinds have too."""


def kind_of_table(columns: tuple[str, ...], requested: APIResource | None = None) -> APIResource | None:
    """Return the resource whose table has these columns, else what was `requested`; None if both fail."""
    found = next(((needed, name) for needed, name in KINDS if all(column in columns for column in needed)), None)
    if found is None or (requested is not None and found[0] in AMBIGUOUS):
        return requested
    return by_resource(found[1])


def row_object(kind: APIResource, name: str, cells: Cells, now: Instant) -> Obj:
    """Return the object of a row."""
    read = READERS.get(kind.kind)
    out = new_object(kind.kind, name, cells.get("NAMESPACE") if kind.namespaced else "", apiVersion=kind.api_version)
    out["metadata"] |= given(creationTimestamp=before(now, cells.get("AGE", "")))
    if read is not None:
        read(out, {k: "" if v in ("<none>", "<unset>") else v for k, v in cells.items()}, now)
    return out


def _fraction(text: str) -> tuple[int, int]:
    first, _, second = text.partition("/")
    return _int(first), _int(second)


def _int(text: str | None) -> int:
    return number(text or "") or 0


def _pod(out: Obj, cells: Cells, now: Instant) -> None:
    state = cells.get("STATUS", "")
    ready, total = _fraction(cells.get("READY", "0/1"))
    restarts = _int(cells.get("RESTARTS"))
    spec: Obj = {"containers": [{"name": UNNAMED_CONTAINER}]}
    status: Obj = {"phase": state if state in PHASES else "Running"}
    out["spec"], out["status"] = spec, status
    spec |= given(nodeName=cells.get("NODE"))
    status |= given(podIP=cells.get("IP"))
    if state == "Terminating":
        out["metadata"]["deletionTimestamp"] = UNKNOWN
    if state == "Completed":
        status["phase"] = "Succeeded"
    if state in ("Pending", "SchedulingGated") and not cells.get("NODE"):
        status["phase"] = "Pending"
        reason = state if state == "SchedulingGated" else ""
        status["conditions"] = [{"type": "PodScheduled", "status": "False", "reason": reason}]
        return
    if state and state not in STATES and not state.startswith("Init:") and not WAITING.fullmatch(state):
        status |= {"phase": "Failed", "reason": state}
        return
    is_ready = bool(total) and ready == total and status["phase"] == "Running"
    status["conditions"] = [{"type": "PodScheduled", "status": "True"}, {"type": "Ready", "status": str(is_ready)}]
    unready = max(1, total - ready) if not is_ready else 0
    containers = [
        _container(state, restarts if i == 0 else 0, is_ready=i >= unready) for i in range(min(max(total, 1), 100))
    ]
    ago = re.search(r"\((\S+) ago\)", cells.get("RESTARTS", ""))
    ended = before(now, ago[1]) if ago is not None else None
    if restarts:
        containers[0]["lastState"] = {"terminated": {"exitCode": UNKNOWN_EXIT_CODE, "finishedAt": ended}}
        if "running" in containers[0]["state"]:
            containers[0]["state"] = {"running": {"startedAt": ended}}
    if state.startswith("Init:"):
        containers = [_container("PodInitializing", 0, is_ready=False)]
        status["initContainerStatuses"] = [_container(state.removeprefix("Init:"), restarts, is_ready=False)]
        spec["initContainers"] = [{"name": UNNAMED_CONTAINER}]
        status["phase"] = "Pending"
    status["containerStatuses"] = containers


def _container(state: str, restarts: int, *, is_ready: bool) -> Obj:
    code = re.fullmatch(r"ExitCode:(\d+)|Signal:(\d+)", state)
    found: Obj | None = {"waiting": {"reason": state}}
    if is_ready or state in ("Running", "NotReady", "Terminating", "") or "/" in state:
        found = None
    elif state in EXIT_CODES:
        found = {"terminated": {"reason": state, "exitCode": EXIT_CODES[state]}}
    elif code is not None:
        found = {"terminated": {"reason": "", "exitCode": int(code[1] or 128 + int(code[2]))}}
    return container_status(UNNAMED_CONTAINER, found, ready=is_ready, restarts=restarts)


def _deployment(out: Obj, cells: Cells, now: Instant) -> None:
    ready, desired = (
        _fraction(cells["READY"])
        if "/" in cells.get("READY", "")
        else (_int(cells.get("AVAILABLE")), _int(cells.get("DESIRED")))
    )
    available = _int(cells.get("AVAILABLE"))
    out["spec"] = {"replicas": desired, **_template(cells)}
    out["status"] = {
        "readyReplicas": ready,
        "availableReplicas": available,
        "updatedReplicas": _int(cells.get("UP-TO-DATE")),
    }


def _selected(cells: Cells) -> dict[str, str]:
    return dict(pair.split("=", 1) for pair in cells.get("SELECTOR", "").split(",") if "=" in pair)


def _template(cells: Cells) -> Obj:
    """Return the selector and the containers, which `-o wide` shows."""
    labels = _selected(cells)
    images = cells.get("IMAGES", "").split(",")
    containers = [
        {"name": name, "image": image}
        for name, image in zip(cells.get("CONTAINERS", "").split(","), images, strict=False)
        if name
    ]
    out: Obj = {"selector": {"matchLabels": labels}} if labels else {}
    return (
        {**out, "template": {"metadata": {"labels": labels}, "spec": {"containers": containers}}} if containers else out
    )


def _stateful_set(out: Obj, cells: Cells, now: Instant) -> None:
    if "DESIRED" in cells:  # up to 1.12, which did not print how many are ready
        out["spec"], out["status"] = {"replicas": _int(cells["DESIRED"])}, {"replicas": _int(cells.get("CURRENT"))}
        return
    ready, desired = _fraction(cells.get("READY", ""))
    out["spec"], out["status"] = {"replicas": desired, **_template(cells)}, {"readyReplicas": ready}


def _replica_set(out: Obj, cells: Cells, now: Instant) -> None:
    out["spec"] = {"replicas": _int(cells.get("DESIRED")), **_template(cells)}
    out["status"] = {"replicas": _int(cells.get("CURRENT")), "readyReplicas": _int(cells.get("READY"))}


def _daemon_set(out: Obj, cells: Cells, now: Instant) -> None:
    names = (
        ("DESIRED", "desiredNumberScheduled"),
        ("CURRENT", "currentNumberScheduled"),
        ("READY", "numberReady"),
        ("UP-TO-DATE", "updatedNumberScheduled"),
        ("AVAILABLE", "numberAvailable"),
    )
    out["spec"], out["status"] = _template(cells), {name: _int(cells.get(column)) for column, name in names}


def _job(out: Obj, cells: Cells, now: Instant) -> None:
    succeeded, completions = _fraction(cells.get("COMPLETIONS", ""))
    out["spec"] = {"completions": completions or 1, **_template(cells)}
    out["status"] = {"succeeded": succeeded}
    state = cells.get("STATUS", "")
    if state in ("Failed", "Complete") or succeeded >= (completions or 1):
        out["status"]["conditions"] = [{"type": "Failed" if state == "Failed" else "Complete", "status": "True"}]
        if state != "Failed" and out["metadata"].get("creationTimestamp"):
            out["status"]["completionTime"] = out["metadata"]["creationTimestamp"]


def _cron_job(out: Obj, cells: Cells, now: Instant) -> None:
    out["spec"] = {"schedule": cells.get("SCHEDULE", ""), "suspend": cells.get("SUSPEND") == "True"}
    last = before(now, cells.get("LAST SCHEDULE", ""))
    out["status"] = {"lastScheduleTime": last} if last else {}


def _node(out: Obj, cells: Cells, now: Instant) -> None:
    ready, *more = cells.get("STATUS", "Unknown").split(",")
    state = {"Ready": "True", "NotReady": "False"}.get(ready, "Unknown")
    out["spec"] = {"unschedulable": True} if "SchedulingDisabled" in more else {}
    out["metadata"]["labels"] = {
        f"node-role.kubernetes.io/{role}": "" for role in cells.get("ROLES", "").split(",") if role
    }
    info = {"kubeletVersion": cells.get("VERSION", ""), "containerRuntimeVersion": cells.get("CONTAINER-RUNTIME", "")}
    out["status"] = {"conditions": [{"type": "Ready", "status": state}], "nodeInfo": info}


def _claim(out: Obj, cells: Cells, now: Instant) -> None:
    out["spec"] = given(storageClassName=cells.get("STORAGECLASS"), volumeName=cells.get("VOLUME"))
    _phase(out, cells, now)


def _volume(out: Obj, cells: Cells, now: Instant) -> None:
    namespace, _, name = cells.get("CLAIM", "").partition("/")
    out["spec"] = {
        "persistentVolumeReclaimPolicy": cells.get("RECLAIM POLICY", ""),
        "storageClassName": cells.get("STORAGECLASS", ""),
        "capacity": {"storage": cells.get("CAPACITY", "")},
    }
    if name:
        out["spec"]["claimRef"] = {"kind": "PersistentVolumeClaim", "namespace": namespace, "name": name}
    _phase(out, cells, now)


def _phase(out: Obj, cells: Cells, now: Instant) -> None:
    """Set the phase. An object that is being deleted shows that in its place."""
    state = cells.get("STATUS", "")
    out["status"] = {"phase": "Bound" if state == "Terminating" and out["kind"] != "Namespace" else state}
    if state == "Terminating":
        out["metadata"]["deletionTimestamp"] = UNKNOWN


def _service(out: Obj, cells: Cells, now: Instant) -> None:
    found = filter(None, (re.match(r"(\d+)(?::(\d+))?/(\w+)", part) for part in cells.get("PORT(S)", "").split(",")))
    ports = [given(port=int(port[1]), protocol=port[3], nodePort=port[2] and int(port[2])) for port in found]
    out["spec"] = {"type": cells.get("TYPE", ""), "clusterIP": cells.get("CLUSTER-IP", ""), "ports": ports}
    out["spec"] |= given(selector=_selected(cells))
    if re.match(r"[\w:-]+[.:]", address := cells.get("EXTERNAL-IP", "")):
        out["status"] = {"loadBalancer": {"ingress": [{"ip": address}]}}


def _ingress(out: Obj, cells: Cells, now: Instant) -> None:
    hosts = [h for h in cells.get("HOSTS", "").split(",") if h not in ("", "*")]
    out["spec"] = {"rules": [{"host": host} for host in hosts]}
    out["spec"] |= given(ingressClassName=cells.get("CLASS"))
    if cells.get("ADDRESS"):
        out["status"] = {"loadBalancer": {"ingress": [{"ip": cells["ADDRESS"]}]}}


def _autoscaler(out: Obj, cells: Cells, now: Instant) -> None:
    kind, _, name = cells.get("REFERENCE", "").partition("/")
    out["spec"] = {
        "scaleTargetRef": {"apiVersion": "apps/v1", "kind": kind, "name": name},
        "minReplicas": _int(cells.get("MINPODS")),
        "maxReplicas": _int(cells.get("MAXPODS")),
    }
    out["status"] = {"currentReplicas": _int(cells.get("REPLICAS"))}
    if "<unknown>" in cells.get("TARGETS", "") and (parse_age(cells.get("AGE", "")) or 0) >= FIRST_METRICS:
        measured = {"type": "ScalingActive", "status": "False", "reason": "FailedGetResourceMetric"}
        out["status"]["conditions"] = [{**measured, "message": f"what it measures is {cells['TARGETS']}"}]


def _budget(out: Obj, cells: Cells, now: Instant) -> None:
    limits = (("MIN AVAILABLE", "minAvailable"), ("MAX UNAVAILABLE", "maxUnavailable"))
    out["spec"] = {
        name: number_or_text(v) for column, name in limits if (v := cells.get(column, "")) not in ("", "N/A")
    }
    out["status"] = {"disruptionsAllowed": _int(cells.get("ALLOWED DISRUPTIONS"))}


def _storage_class(out: Obj, cells: Cells, now: Instant) -> None:
    out |= {"provisioner": cells.get("PROVISIONER", ""), "volumeBindingMode": cells.get("VOLUMEBINDINGMODE", "")}
    out["allowVolumeExpansion"] = cells.get("ALLOWVOLUMEEXPANSION") == "true"


def _certificate_request(out: Obj, cells: Cells, now: Instant) -> None:
    out["spec"] = {"signerName": cells.get("SIGNERNAME") or SERVING, "username": cells.get("REQUESTOR", "")}
    conditions = [c for c in cells.get("CONDITION", "").split(",") if c not in ("Pending", "Issued")]
    out["status"] = {"conditions": [{"type": c, "status": "True"} for c in conditions]}


SERVING = "kubernetes.io/kubelet-serving"
FIRST_METRICS = 5 * MINUTE
"""How long a new autoscaler may have no metrics."""
READERS: dict[str, Callable[[Obj, Cells, Instant], None]] = {
    "Pod": _pod,
    "Deployment": _deployment,
    "StatefulSet": _stateful_set,
    "ReplicaSet": _replica_set,
    "DaemonSet": _daemon_set,
    "Job": _job,
    "CronJob": _cron_job,
    "Node": _node,
    "PersistentVolumeClaim": _claim,
    "PersistentVolume": _volume,
    "Namespace": _phase,
    "Service": _service,
    "HorizontalPodAutoscaler": _autoscaler,
    "PodDisruptionBudget": _budget,
    "StorageClass": _storage_class,
    "Ingress": _ingress,
    "CertificateSigningRequest": _certificate_request,
}


# Rows of `kubectl get` for custom resources of well-known operators: their columns show a condition or a state.

CUSTOM_KINDS = (
    (("APPROVED", "READY", "ISSUER"), "cert-manager.io/v1", "CertificateRequest"),
    (("READY", "SECRET"), "cert-manager.io/v1", "Certificate"),
    (("STATE", "DOMAIN"), "acme.cert-manager.io/v1", "Challenge"),
    (("STORE", "STATUS", "READY"), "external-secrets.io/v1", "ExternalSecret"),
    (("CAPABILITIES", "READY"), "external-secrets.io/v1", "SecretStore"),
    (("SYNC STATUS", "HEALTH STATUS"), "argoproj.io/v1alpha1", "Application"),
    (("NAMESPACE", "PROJECT", "STATUS", "HEALTH", "CONDITIONS"), "argoproj.io/v1alpha1", "Application"),
    (("SERVICE", "AVAILABLE"), "apiregistration.k8s.io/v1", "APIService"),
    (("CLASS", "PROGRAMMED"), "gateway.networking.k8s.io/v1", "Gateway"),
    (("SCALETARGETNAME", "READY"), "keda.sh/v1alpha1", "ScaledObject"),
    (("URL", "AGE", "READY", "STATUS"), "source.toolkit.fluxcd.io/v1", "GitRepository"),
    (("REVISION", "SUSPENDED", "READY", "MESSAGE"), "toolkit.fluxcd.io/v2", "HelmRelease"),
    (("AGE", "READY", "STATUS"), "toolkit.fluxcd.io/v2", "HelmRelease"),
)
"""Columns that only the table of one kind has, most specific first. Flux shows Kustomizations and its sources in the same way."""
CONDITION_STATES = ("True", "False", "Unknown")
"""Values in a condition's column, where other tables have counts."""


def custom_row(name: str, cells: dict[str, str], now: Instant) -> Obj | None:
    """Return the custom resource of a row; None if its table is none of these."""
    found = next((k for k in CUSTOM_KINDS if all(column in cells for column in k[0])), None)
    if found is None or not name:
        return None
    columns, api_version, kind = found
    condition = next((c for c in ("READY", "PROGRAMMED") if c in columns), "")
    if condition and cells[condition] not in CONDITION_STATES:
        return None
    if kind == "HelmRelease" and "Helm" not in f"{cells.get('MESSAGE')}{cells.get('STATUS')}":
        kind = "Kustomization"
    if condition:
        text = cells.get("MESSAGE") or cells.get("STATUS") or ""
        entry = {"type": condition.capitalize(), "status": cells[condition]}
        # External Secrets shows the reason alone, Flux the message.
        status: Obj = {"conditions": [{**entry, "message" if " " in text else "reason": text}]}
    elif kind == "APIService":
        return _api_service(name, cells)
    elif kind == "Application":
        health, sync = (cells.get(c) or cells.get(f"{c} STATUS") or "" for c in ("HEALTH", "SYNC"))
        status = {"sync": {"status": sync or cells.get("STATUS", "")}, "health": {"status": health}}
        # `argocd app list` names the types of its conditions.
        named = [c for c in cells.get("CONDITIONS", "").split(",") if c not in ("", "<none>")]
        if named:
            status["conditions"] = [{"type": c, "message": ""} for c in named]
    else:
        status = {"state": cells["STATE"], "reason": cells.get("REASON", "")}
    obj = new_object(kind, name, cells.get("NAMESPACE"), apiVersion=api_version, status=status)
    obj["metadata"] |= given(creationTimestamp=before(now, cells.get("AGE", "")))
    return obj


def _api_service(name: str, cells: dict[str, str]) -> Obj:
    """Return an APIService: "False (MissingEndpoints)" is under AVAILABLE."""
    value, _, reason = cells["AVAILABLE"].partition(" ")
    namespace, slash, server = cells["SERVICE"].partition("/")
    version, _, group = name.partition(".")
    service = {"service": {"namespace": namespace, "name": server}} if slash else {}
    condition = {"type": "Available", "status": value, "reason": reason.strip("()")}
    return new_object(
        "APIService", name, spec={"group": group, "version": version, **service}, status={"conditions": [condition]}
    )
