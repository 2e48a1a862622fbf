"""Events in tables, and what kubelet, controller and operator logs report about other objects."""

import re
from collections.abc import Iterable, Iterator, Mapping, Sequence
from typing import NamedTuple

from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import name_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.times import time_text
from quorate.model.logs.quoted_errors import is_known
from quorate.model.operators.status import complaints, is_custom
from quorate.model.unknown_fields import UNKNOWN_EXIT_CODE, UNKNOWN_GROUP, UNNAMED
from quorate.sources.kubectl_text.fields import (
    before,
    container_status,
    described_time,
    given,
    involved,
    kind_named,
    new_object,
    parse_age,
    scheduled_status,
)

# Custom resources that a text shows in part: rows of kinds that are not built in, events, and what their operators log.

_RECONCILER = lazy_regex(r"\bReconciler error\b")
_FIELD = lazy_regex(
    r"\"?\b(?P<key>controllerGroup|controllerKind|reconciler ?[gG]roup|reconciler ?[kK]ind|name|namespace|error|err)\"?[:=] ?"
    r"\"(?P<value>(?:[^\"\\]|\\.)*)(?:\"|$)"
)
"""Fields of a controller-runtime log line, as JSON or after a message. The last one may be truncated."""
_OF_OPERATOR = lazy_regex(
    r"is forbidden: User |failed calling webhook|no matches for kind|the object has been modified|context canceled"
)
"""Errors that are transient, or about the operator's permissions rather than the custom resource."""
_PHASES = ("PHASE", "STATE", "HEALTH", "STATUS")
_KINDS = {
    "helm-controller": ("helm.toolkit.fluxcd.io", "HelmRelease"),
    "kustomize-controller": ("kustomize.toolkit.fluxcd.io", "Kustomization"),
    "keda-operator": ("keda.sh", "ScaledObject"),
    "elasticsearch-controller": ("elasticsearch.k8s.elastic.co", "Elasticsearch"),
}
"""The custom resources that well-known operators write events about."""
_WRITES = lazy_regex(r"(?:[\w-]+-)?(?:controller|operator)$")


def custom_resource(word: str, name: str, namespace: str = "", status: Obj | None = None) -> Obj:
    """Return a custom resource by the name passed to kubectl; its group is unknown."""
    kind, _, group = word.partition(".")
    return new_object(kind, name, namespace, apiVersion=f"{group or UNKNOWN_GROUP}/v1", status=status or {})


def row_of(word: str, cells: Mapping[str, str]) -> Obj:
    """Return the custom resource of a row below `kubectl get WORD`, with the phase that its columns show."""
    phase = next((cells[column] for column in _PHASES if cells.get(column)), "")
    message = cells.get("MESSAGE") or cells.get("REASON") or ""
    status = given(phase=phase, message=message)
    return custom_resource(word, cells["NAME"], cells.get("NAMESPACE", ""), status)


def subject_of(source: str) -> Obj | None:
    """Return the unnamed custom resource that an operator's events are about; None if they are from another source."""
    if source in _KINDS:
        group, kind = _KINDS[source]
        return custom_resource(f"{kind}.{group}", UNNAMED)
    return custom_resource("Resource", UNNAMED) if _WRITES.match(source) else None


def logged_failures(lines: Iterable[str]) -> Iterator[Obj]:
    """Yield the custom resources that their operators fail to reconcile, each with the last error."""
    found = {}
    for line in lines:
        if (obj := failure_in(line)) is not None:
            found[obj["kind"], obj["metadata"].get("namespace"), name_of(obj)] = obj
    yield from found.values()


def failure_in(line: str) -> Obj | None:
    """Return the custom resource of which a line says that its operator fails to reconcile it."""
    if _RECONCILER.search(line) is None:
        return None
    fields: dict[str, str] = {}
    for match in _FIELD.finditer(line):
        key = match["key"].replace(" ", "").lower().replace("reconciler", "controller")
        fields.setdefault("error" if key == "err" else key, match["value"].replace('\\"', '"'))
    group, kind = fields.get("controllergroup", ""), fields.get("controllerkind", "")
    if not (kind and fields.get("name") and fields.get("error")) or _OF_OPERATOR.search(fields["error"]):
        return None
    status = {"error": {"message": fields["error"]}}
    obj = new_object(kind, fields["name"], fields.get("namespace"), apiVersion=f"{group}/v1", status=status)
    return obj if is_custom(obj) else None


def without_twins(objects: Sequence[Obj]) -> list[Obj]:
    """Leave out custom resources without a group if another one has the same name: kubectl has several words for a kind."""
    first: dict[str, Obj] = {}
    for obj in sorted((o for o in objects if o["kind"] != "Event" and is_custom(o)), key=_has_unknown_group):
        first.setdefault(name_of(obj), obj)
    return [o for o in objects if not _has_unknown_group(o) or first.get(name_of(o)) is o]


def _has_unknown_group(obj: Obj) -> bool:
    return str(obj.get("apiVersion")).startswith(UNKNOWN_GROUP)


def add_warnings(objects: Sequence[Obj], seen: Sequence[Obj]) -> list[Obj]:
    """Add the last event to a custom resource's status, if it is a warning and the status reports nothing.

    `seen` are custom resources of rows that report nothing. Returns those known only from events.
    """
    known = {(o["kind"], name_of(o)): o for o in objects if o["kind"] != "Event" and is_custom(o)}
    events_by_object: dict[tuple[str, str], list[Obj]] = {}
    for event in objects:
        about = involved(event)
        if event["kind"] != "Event" or not is_custom(about):
            continue
        if about["name"] == UNNAMED and len(only := [*known.values()] or [*seen]) == 1:
            meta = only[0]["metadata"]
            about |= {"apiVersion": only[0]["apiVersion"], "kind": only[0]["kind"], "name": meta["name"]}
            if meta.get("namespace"):
                about["namespace"] = meta["namespace"]
        if _has_unknown_group(about) and (
            twin := next((o for o in known.values() if name_of(o) == about["name"]), None)
        ):
            about |= {"apiVersion": twin["apiVersion"], "kind": twin["kind"]}
        events_by_object.setdefault((about["kind"], about["name"]), []).append(event)
    more = []
    for key, events in events_by_object.items():
        events.sort(key=lambda e: str(e["lastTimestamp"]))
        about, bad = events[-1]["involvedObject"], [e for e in events if _is_bad(e)]
        if not _is_bad(events[-1]):
            continue
        # The last one may only say that the retries are exhausted.
        message = next((e["message"] for e in reversed(bad) if is_known(e["message"])), events[-1]["message"])
        obj = known.get(key)
        if obj is None:
            obj = new_object(about["kind"], about["name"], about.get("namespace"), apiVersion=about["apiVersion"])
            more.append(obj)
        status = obj.setdefault("status", {})
        if isinstance(status, dict) and not complaints(obj) and not _is_well(status):
            status["error"] = {"message": message}
    return more


def _is_bad(event: Obj) -> bool:
    """Whether an event reports a problem. Older Flux wrote errors as Normal events with the reason "error"."""
    return event["type"] == "Warning" or event["reason"] in ("error", "Error")


def _is_well(status: Obj) -> bool:
    return any(c.get("status") == "True" for c in status.get("conditions") or () if isinstance(c, dict))


# Events from tables: at the end of a description, and of `kubectl get events` and `kubectl events`.

_ROW = lazy_regex(
    r"(?P<type>Normal|Warning)\s+(?P<reason>[A-Z]\w*|[a-z]\w+(?=\s\s))\s+"
    r"(?P<age>(?:[\d.]+[smhdy]\w*|<\w+>)(?:\s+\(x\d+ over [^)]*\))?)\s+"
    r"(?P<source>[\w./-]+(?:, [\w.-]+)?)?(?:\s+|$)(?P<message>.*)$"
)
_DATE = r"(?:\w{3}, \d\d? \w{3} \d{4} [\d:]{8} [+-]\d{4}|(?:\d+[ydhms])+)"
_OLD_ROW = lazy_regex(
    rf"(?P<first>{_DATE})\s+(?P<last>{_DATE})\s+(?P<count>\d+)\s+(?P<source>\{{[^}}]*\}}|[a-z][\w.-]*(?:, [\w.-]+)?)\s+"
    r"(?:(?:spec\.\S+|implicitly required container \S+)\s+)?(?:(?P<type>Normal|Warning)\s+)?(?P<reason>[A-Za-z]\w+)"
    r"\s+(?P<message>.*)$"
)
"""Up to 1.7: FirstSeen, LastSeen, Count, From, SubobjectPath, Type, Reason, Message. 1.0 had no type, and small letters."""
_AGE = lazy_regex(r"(?P<last>[^(]+?)(?:\s+\(x(?P<count>\d+) over (?P<first>[^)]+)\))?$")
_NAMED = (
    lazy_regex(r"\b[Pp]od(?:[ =]|: )\"?(?P<name>[a-z0-9][a-z0-9.-]*)_(?P<namespace>[a-z0-9-]+)\("),
    lazy_regex(r"Successfully assigned (?:(?P<namespace>[a-z0-9-]+)/)?(?P<name>[a-z0-9][a-z0-9.-]*) to "),
    lazy_regex(r"pod \"(?P<namespace>[a-z0-9-]+)\"/\"(?P<name>[a-z0-9][a-z0-9.-]*)\""),
)
"""What the kubelet and the scheduler call the pod that an event is about."""
_NODE = lazy_regex(r"^Node ([\w.-]+) status is now: ")
_CLAIM = lazy_regex(r"provisioning volume for claim \"(?P<namespace>[a-z0-9-]+)/(?P<name>[a-z0-9][a-z0-9.-]*)\"")
_KINDS_BY_SOURCE = {
    "persistentvolume-controller": "PersistentVolumeClaim",
    "horizontal-pod-autoscaler": "HorizontalPodAutoscaler",
    "replicaset-controller": "ReplicaSet",
    "deployment-controller": "Deployment",
    "statefulset-controller": "StatefulSet",
    "daemonset-controller": "DaemonSet",
    "daemon-set": "DaemonSet",
    "job-controller": "Job",
    "cronjob-controller": "CronJob",
    "service-controller": "Service",
    "node-controller": "Node",
    "metallb-controller": "Service",
    "ingress": "Ingress",
}
"""The kind that each component's events are about. Other components write about pods."""
_OF_PODS = frozenset(
    ("attachdetach-controller", "taint-eviction-controller", "node-lifecycle-controller", "vpa-controller")
)
"""Controllers that write about pods, and not about custom resources."""


_PROSE = lazy_regex(r"(?:but|and|so|I|we|my|our|it|this|how|what|why|can|could|please|thanks?|any)\b[ ,']", re.I)
"""The start of a user's sentence below pasted output."""


class Row(NamedTuple):
    """A row of the events of a description. `age` is as kubectl prints it today: "28s (x7 over 25m)"."""

    type: str
    reason: str
    age: str
    source: str
    message: list[str]


def parse_event_row(text: str) -> Row | None:
    """Return the cells of a row of the events in a description, of any version; None if it is none."""
    text = text.replace("**", "")  # part of it is in bold or italics
    found = _ROW.match(text)
    if found is not None:
        return Row(found["type"], found["reason"], found["age"], found["source"] or "", [found["message"]])
    found = _OLD_ROW.match(text) if text[:1].isalnum() else None
    if found is None or not (found["type"] or found["source"].startswith("{")):
        return None
    reason = found["reason"][0].upper() + found["reason"][1:]
    is_trouble = re.match(r"Fail|Unhealthy|Back|Error|Insufficient", reason)
    source = found["source"].strip("{ }").partition(" ")[0]
    age = f"{found['last']} (x{found['count']} over {found['first']})"
    return Row(found["type"] or ("Warning" if is_trouble else "Normal"), reason, age, source, [found["message"]])


def described_events(lines: list[str], about: Obj | None, now: Instant) -> list[Obj]:
    """Return the events of a description. `about` is the described object; None if the text does not say which."""
    rows: list[Row] = []
    for number, line in enumerate(lines):
        text = line.strip()
        if rows and _PROSE.match(text) and not lines[number - 1].strip():
            break  # prose follows the events
        row = parse_event_row(text)
        if row is not None:
            rows.append(row)
        elif rows and text and not text.startswith(("Type ", "----", "FirstSeen", "Events:")):
            rows[-1].message.append(text)  # a message with line breaks
    subject = about or _subject(rows)
    made = [event(subject, r.type, r.reason, r.age, _joined(r.message), r.source, now) for r in rows]
    # The oldest come first. "<unknown>" is the scheduler's time up to 1.19, "<invalid>" one that is ahead of the
    # reader's clock.
    later = time_text(now)
    for made_event in reversed(made):
        later = made_event["firstTimestamp"] = made_event["firstTimestamp"] or later
        made_event["lastTimestamp"] = made_event["lastTimestamp"] or later
    return made


def set_ages(rows: list[dict[str, str]]) -> None:
    """Give rows of `kubectl get events` whose time is "<unknown>" that of the oldest row: up to 1.19 the scheduler wrote them."""
    ages = [age for row in rows if parse_age(age := row.get("LAST SEEN", "")) is not None]
    oldest = max(ages, key=lambda age: parse_age(age) or 0, default="0s")
    for row in rows:
        if row.get("LAST SEEN", "").startswith("<"):
            row["LAST SEEN"] = oldest


def _joined(lines: list[str]) -> str:
    """Return a message with its line breaks, but without those after a colon, which a terminal or the user added."""
    out = lines[0]
    for line in lines[1:]:
        out += f"{' ' if out.endswith(':') else chr(10)}{line}"
    return out


def _subject(rows: list[Row]) -> Obj:
    """Return the object that a table of events is about: by a message that names it, else by their source."""
    for row in rows:
        found = pod_in(row.message[0])
        if found is not None:
            return found
        if (node := _NODE.search(row.message[0])) is not None:
            return new_object("Node", node[1])
    source = next((row.source.partition(",")[0] for row in rows if row.source), "")
    if source not in _KINDS_BY_SOURCE and source not in _OF_PODS and (custom := subject_of(source)) is not None:
        return custom
    is_claim = "provisioner" in source or any("Provisioning" in row.reason for row in rows)
    kind = _KINDS_BY_SOURCE.get(source, "PersistentVolumeClaim" if is_claim else "Pod")
    claim = next((f for row in rows if (f := _CLAIM.search(row.message[0]))), None)
    return new_object(kind, claim["name"], claim["namespace"]) if claim is not None else new_object(kind, UNNAMED)


def pod_in(message: str) -> Obj | None:
    """Return the pod that a message names."""
    found = next((f for pattern in _NAMED if (f := pattern.search(message))), None)
    return new_object("Pod", found["name"], found["namespace"]) if found is not None else None


def event(about: Obj, type_: str, reason: str, age: str, message: str, source: str | None, now: Instant) -> Obj:
    """Return the event of a row. `age` may be "28s (x7 over 25m)"."""
    times = _AGE.match(age)
    last = _moment(now, times["last"]) if times is not None else None
    first = _moment(now, times["first"]) if times is not None and times["first"] else last
    namespace = about["metadata"].get("namespace")
    reference = {"kind": about["kind"], "apiVersion": about["apiVersion"], "name": name_of(about)}
    if namespace:
        reference["namespace"] = namespace
    name = f"{reference['name']}.{reason}.{sum(map(ord, message)) * 31 + len(message):x}"
    component, _, host = (source or "").partition(",")
    return {
        **new_object("Event", name, namespace),
        "involvedObject": reference,
        "type": type_,
        "reason": reason,
        "message": message.strip(),
        "firstTimestamp": first or last,
        "lastTimestamp": last,
        "count": int(times["count"] or 1) if times is not None else 1,
        "source": {"component": component, **given(host=host.strip())},
    }


def _moment(now: Instant, text: str) -> str | None:
    """Return the API time of an age or a date."""
    return before(now, text) or described_time(text)


# Pod states from the kubelet's log (journalctl -u kubelet) and crictl.

_SYNC = lazy_regex(
    r'failed to \\*"(?:StartContainer|CreatePodSandbox|KillContainer)\\*" for \\*"(?P<container>[^"\\]+)\\*" '
    r'with (?P<reason>\w+): \\*"(?P<message>.*?)\\*"(?:["\s,]|$)'
)
_MOUNT = lazy_regex(r"(?P<message>(?:MountVolume\.\w+|Unable to attach or mount volumes|AttachVolume\.\w+).*)")
_POD = lazy_regex(
    r'pod="(?P<namespace>[^"/]+)/(?P<name>[^"]+)"|Error syncing pod \S+ \("(?P<name2>[^_"]+)_(?P<namespace2>[^("]+)'
)


_NOT_READY = lazy_regex(
    r'(?:"?Container runtime network not ready"?[: ]+(?:networkReady=)?"?)(?P<message>NetworkReady=false.*?)"?$'
)
_HOST = lazy_regex(
    r"^\S{3} +\d+ [\d:]{8} (?P<host>[a-z0-9][\w.-]*) kubelet|^\d{4}-\S+ (?P<host2>[a-z0-9][\w.-]*) kubelet"
)


def is_kubelet_line(line: str) -> bool:
    return "kubelet[" in line or (" pod_workers.go:" in line and "syncing pod" in line)


def kubelet_objects(lines: list[str], now: Instant) -> list[Obj]:
    """Return pods with the waiting reason of their container, and events of volumes that cannot be mounted."""
    out: list[Obj] = []
    for line in lines:
        network = _NOT_READY.search(line)
        if network is not None:
            out.append(_unready_node(line, network["message"]))
            continue
        about = _POD.search(line)
        if about is None:
            continue
        name, namespace = about["name"] or about["name2"], about["namespace"] or about["namespace2"]
        pod = new_object("Pod", name, namespace)
        found, mount = _SYNC.search(line), _MOUNT.search(line)
        if found is not None and not found["container"].startswith(name):
            status = container_status(
                found["container"], {"waiting": {"reason": found["reason"], "message": found["message"]}}
            )
            out.append(
                {**pod, "spec": {"containers": [{"name": found["container"]}]}, "status": scheduled_status([status])}
            )
        elif found is not None:
            out.append(event(pod, "Warning", "FailedCreatePodSandBox", "0s", found["message"], "kubelet", now))
        elif mount is not None:
            out.append(event(pod, "Warning", "FailedMount", "0s", mount["message"], "kubelet", now))
    return out


def _unready_node(line: str, message: str) -> Obj:
    """Return the node whose kubelet waits for a network plugin, with the condition that it reports."""
    host = _HOST.match(line)
    condition = {
        "type": "Ready",
        "status": "False",
        "reason": "KubeletNotReady",
        "message": f"container runtime network not ready: {message}",
    }
    name = (host["host"] or host["host2"]) if host is not None else UNNAMED
    return new_object("Node", name, status={"conditions": [condition]})


def runtime_pods(rows: Iterable[dict[str, str]]) -> list[Obj]:
    """Return the pods of the containers that `crictl ps -a` or `docker ps -a` shows. Of several runs the last one counts."""
    newest: dict[tuple[str, str, str], dict[str, str]] = {}
    for cells in rows:
        key = (cells.get("NAMESPACE", ""), cells.get("POD") or cells.get("NAME", ""), cells.get("NAME", ""))
        if all(key[1:]) and _attempt(cells) >= _attempt(newest.get(key, {})):
            newest[key] = cells
    pods: dict[tuple[str, str], Obj] = {}
    for (namespace, name, container), cells in newest.items():
        pod = pods.setdefault(
            (namespace, name), new_object("Pod", name, namespace, spec={"containers": []}, status=scheduled_status([]))
        )
        pod["spec"]["containers"].append({"name": container, "image": cells.get("IMAGE", "")})
        pod["status"]["containerStatuses"].append(_container_status(container, cells))
    return list(pods.values())


def _attempt(cells: dict[str, str]) -> int:
    attempt = cells.get("ATTEMPT", "")
    return int(attempt) if attempt.isdecimal() else 0


def _container_status(name: str, cells: dict[str, str]) -> Obj:
    is_running = cells.get("STATE") in ("Running", "Up")
    code = re.search(r"\((\d+)\)", cells.get("STATE", ""))
    if is_running:
        state: Obj | None = None
    elif code is not None:
        state = {"terminated": {"exitCode": int(code[1]), "reason": "Completed" if code[1] == "0" else "Error"}}
    else:
        ended = {"terminated": {"exitCode": UNKNOWN_EXIT_CODE, "reason": "Error"}}
        state = ended if cells.get("STATE") == "Exited" else {"waiting": {"reason": ""}}
    return container_status(
        name, state, ready=is_running, restarts=_attempt(cells), containerID=cells.get("CONTAINER", "")
    )


# What controller logs report about other objects: recorded events, and CronJobs that are not started.

_RECORDED = (
    # record.EventRecorder up to 1.18, and since then
    re.compile(
        r'Event\(\w+\.ObjectReference\{Kind:"(?P<kind>\w+)", Namespace:"(?P<namespace>[^"]*)", Name:"(?P<name>[^"]+)".*?\}\): '
        r"type: '(?P<type>\w+)' reason: '(?P<reason>\w+)' (?P<message>.+)"
    ),
    re.compile(
        r'"Event occurred" object="(?:(?P<namespace>[^"/]+)/)?(?P<name>[^"]+)".*? kind="(?P<kind>\w+)".*? type="(?P<type>\w+)" '
        r'reason="(?P<reason>\w+)" message="(?P<message>(?:[^"\\]|\\.)*)"'
    ),
)
_NOT_STARTED = lazy_regex(
    r"Cannot determine if (?P<namespace>[^/\s]+)/(?P<name>\S+) needs to be started: (?P<message>.+)"
)
_NOT_PROVISIONED = lazy_regex(
    r'error syncing claim "(?P<namespace>[^"/]+)/(?P<name>[^"]+)": (?P<message>failed to provision .+)', re.I
)
"""Provisioner messages about a PVC. The matching event may be missing."""
_NOT_FITTING = lazy_regex(
    r"\b[Pp]od (?:(?P<namespace>[\w-]+)/)?(?P<name>[a-z0-9][\w.-]*) can't be scheduled on (?P<group>\S+?),? "
    r"predicate (?:failed|checking error): (?:.*cannot put (?P<place>[\w-]+)/)?(?:.*?\breasons?: )?(?P<message>[^;]+)"
)
"""Cluster autoscaler messages about each node group; its event only counts them."""
_NOT_PLACED = (
    re.compile(
        r'ould not schedule pod, (?P<message>.+?)(?:",|\s*\{)"commit": ?.*?"pod": ?"(?P<namespace>[\w-]+)/(?P<name>[\w.-]+)"'
    ),
    re.compile(
        r'ould not schedule pod".*?"Pod": ?\{"name": ?"(?P<name>[\w.-]+)", ?"namespace": ?"(?P<namespace>[\w-]+)"\}'
        r'.*?"error": ?"(?P<message>(?:[^"\\]|\\.)+)'
    ),
)
"""Karpenter messages about a pod for which it creates no node, in 0.x and since 1.0."""
_DEFAULTS = {
    **{form: {"kind": "Pod", "reason": "FailedScheduling"} for form in _NOT_PLACED},
    _NOT_STARTED: {"kind": "CronJob", "reason": "FailedNeedsStart"},
    _NOT_PROVISIONED: {"kind": "PersistentVolumeClaim", "reason": "ProvisioningFailed"},
    _NOT_FITTING: {"kind": "Pod", "reason": "NotTriggerScaleUp"},
}
_DEFAULTS_BY_PATTERN = {form.pattern: cells for form, cells in _DEFAULTS.items()}
_OWN = ("ConfigMap", "Lease", "Endpoints")
"""Events about these concern the controller itself: the cluster autoscaler keeps its status in a ConfigMap."""
_NO_LOG = lazy_regex(
    r"(?i)error(?: from server)?\b.*(?:is waiting to start|pod is not in|previous terminated container|container name must be)"
)


def _parse(line: str) -> re.Match[str] | None:
    return next((m for form in (*_RECORDED, *_DEFAULTS) if (m := form.search(line))), None)


def own_lines(lines: Iterable[str]) -> list[str]:
    """Return the lines that a container logged about itself: not the events of a controller, nor that there is no log."""
    return [
        line
        for line in lines
        if ((found := _parse(line)) is None or found.groupdict().get("kind") in _OWN)
        and failure_in(line) is None
        and not _NO_LOG.match(line)
    ]


def is_own(event: Obj) -> bool:
    """Whether an event concerns the controller that recorded it, so that its line belongs to its log, too."""
    return involved(event).get("kind") in _OWN


def recorded_events(lines: Iterable[str], now: Instant) -> Iterator[Obj]:
    """Yield the events in the log of a controller, each once."""
    found: dict[tuple[str, ...], Obj] = {}
    for line in lines:
        match = _parse(line)
        if match is None:
            continue
        cells = {"type": "Warning", **_DEFAULTS_BY_PATTERN.get(match.re.pattern, {}), **match.groupdict()}
        if "group" in cells:
            cells["namespace"] = cells["namespace"] or cells["place"]
            cells["message"] = f"pod didn't trigger scale-up of node group {cells['group']}: 1 {cells['message']}"
        kind = kind_named(cells["kind"])
        if not kind:
            continue
        about = new_object(kind[0].kind, cells["name"], cells["namespace"])
        message = cells["message"].replace('\\"', '"')
        made = event(about, cells["type"], cells["reason"], "0s", message, "", now)
        found[kind[0].kind, cells["name"], cells["reason"], cells.get("group") or ""] = made
    yield from found.values()
