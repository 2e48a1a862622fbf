"""The tree of a `kubectl describe`, and the pods and pod templates in it."""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from itertools import chain, pairwise, repeat

from quorate.kube import Obj
from quorate.kube.regexes import lazy_regex
from quorate.sources.kubectl_text.fields import container_status, described_time, given, number_or_text

# The tree of a `kubectl describe`: keys with values, and what is indented below them.

_KEY = lazy_regex(r"([A-Za-z0-9*\"][^:=\[{]{0,120}?):(?:\s+(.*))?$")
TOP_KEYS = frozenset(
    """
Name|Namespace|Priority|Priority Class Name|PriorityClassName|Runtime Class Name|Service Account|Node|Start Time
Labels|Annotations|Status|Termination Grace Period|Reason|Message|SeccompProfile|LocalhostProfile
Security Policy|IP|IPs|Controlled By|NominatedNodeName|Resources|Init Containers|Containers|Ephemeral Containers
Readiness Gates|Conditions|Volumes|QoS Class|Node-Selectors|Tolerations|Topology Spread Constraints|Events
CreationTimestamp|Created|Created on|Selector|Replicas|Update Strategy|Pods Status|Pods Statuses|Pod Template|Volume Claims
StrategyType|MinReadySeconds|RollingUpdateStrategy|OldReplicaSets|NewReplicaSet|Node-Selector
Desired Number of Nodes Scheduled|Current Number of Nodes Scheduled
Number of Nodes Scheduled with Up-to-date Pods|Number of Nodes Scheduled with Available Pods
Number of Nodes Misscheduled|StorageClass|Volume|Finalizers|Capacity|Access Modes|VolumeMode|DataSource|Used By
Mounted By|Claim|Reclaim Policy|Node Affinity|Source|Type|IP Family Policy|IP Families|IP Family|Port|TargetPort
NodePort|Endpoints|Session Affinity|External Traffic Policy|Internal Traffic Policy|LoadBalancer Ingress
External Name|Parallelism|Completions|Completion Mode|Suspend|Backoff Limit|TTL Seconds After Finished
Completed At|Duration|Active Deadline Seconds|Completed Indexes|Schedule|Time Zone|Concurrency Policy
Successful Job History Limit|Failed Job History Limit|Starting Deadline Seconds|Last Schedule Time|Active Jobs
Reference|Metrics|Min replicas|Max replicas|Behavior|Roles|Taints|Unschedulable|Lease|Addresses|Allocatable
System Info|PodCIDR|PodCIDRs|ProviderID|Non-terminated Pods|Allocated resources|IsDefaultClass|Provisioner
Parameters|AllowVolumeExpansion|MountOptions|ReclaimPolicy|VolumeBindingMode|AllowedTopologies|Min available
Max unavailable|Scopes|Subsets|API Version|Api Version|Kind|Metadata|Spec|Data|External IPs
Desired LoadBalancer IP|Address|Default backend|Ingress Class|TLS|Rules
""".strip()
    .replace("\n", "|")
    .split("|")
)
"""Keys at the left margin. Other lines there continue a value with line breaks, as the message of a termination."""


@dataclass(slots=True)
class Section:
    """A line of a description with what is indented below it. `key` is "" for a line without one; then `value` is the line."""

    key: str
    value: str = ""
    text: str = ""
    indent: int = -1
    children: list["Section"] = field(default_factory=list)

    def get(self, *keys: str) -> str:
        """Return the value of the first of these keys that is below this line; "" for none, or "<none>"."""
        found = self.section(*keys)
        return "" if found is None or found.value in ("<none>", "<unset>", "<nil>") else found.value

    def section(self, *keys: str) -> "Section | None":
        return next((child for key in keys for child in self.children if child.key == key), None)

    def below(self, *keys: str) -> list["Section"]:
        found = self.section(*keys)
        return found.children if found is not None else []

    def pairs(self, key: str) -> dict[str, str]:
        """Return the keys and values below a key."""
        return {child.key: child.value for child in self.below(key) if child.key}

    def lines_of(self, key: str) -> list[str]:
        """Return the value of a key and all lines below it."""
        found = self.section(key)
        return list(found.lines()) if found is not None else []

    def labels(self, key: str) -> dict[str, str]:
        """Return the labels of a key, each "name=value"."""
        pairs = (part.partition("=") for line in self.lines_of(key) for part in line.split(","))
        return {name.strip(): value.strip() for name, equals, value in pairs if equals}

    def rows(self, key: str) -> list[list[str]]:
        """Return the cells of the table below a key, without its header."""
        rows = (cells_of(line) for line in self.lines_of(key))
        return [row for row in rows if row[0] not in ("Type", "----") and len(row) > 1]

    def lines(self) -> Iterator[str]:
        """Yield the value and all lines below it."""
        if self.value and self.value != "<none>":
            yield self.value
        yield from self.text_below()

    def text_below(self) -> list[str]:
        return [line for child in self.children for line in child.all_text()]

    def all_text(self) -> list[str]:
        return [self.text, *self.text_below()]


def parse_sections(lines: list[str]) -> Section:
    """Return the tree of a description. Its root has no key."""
    root = Section("")
    open_ = [root]
    for line in lines:
        text = line.strip()
        if not text:
            continue
        indent = len(line) - len(line.lstrip())
        found = _KEY.match(text)
        key, value = (found[1].strip(), (found[2] or "").strip()) if found is not None else ("", text)
        # An autoscaler has a key such as "Deployment pods".
        if indent == 0 and key not in TOP_KEYS and not key.endswith(" pods") and len(open_) > 1:
            open_[-1].children.append(Section("", text, text, open_[-1].indent + 1))
            continue
        while open_[-1].indent >= indent:
            open_.pop()
        section = Section(key, value, text, indent)
        open_[-1].children.append(section)
        open_.append(section)
    return root


def cells_of(row: str) -> list[str]:
    """Split a row of a table within a description, of which a long type of a condition leaves only one space."""
    return re.split(r"\s{2,}|\s+(?=(?:True|False|Unknown)\b)", row.strip())


# Descriptions without their indentation, as the text of a screenshot has them.

_CONTAINER = lazy_regex(
    r"(?:Container ID|Image|Image ID|Ports?|Host Ports?|Command|Args|State|Last State|Ready|Restart Count|Limits|Requests"
    r"|Liveness|Readiness|Startup|Environment|Mounts):"
)
_HEADS = lazy_regex(r"(?:Init |Ephemeral )?Containers:$")
_NAME = lazy_regex(r"[a-z0-9][a-z0-9-]*:$")


def indented(lines: list[str]) -> list[str]:
    """Return the lines of a description with the indentation that kubectl gives them. Indented text is unchanged."""
    if any(line.startswith(" ") for line in lines) or not any(_HEADS.match(line) for line in lines):
        return lines
    out: list[str] = []
    inside, depth = False, 0
    for line in lines:
        key = line.partition(":")[0]
        if _HEADS.match(line):
            inside, depth = True, 0
        elif inside and _NAME.match(line):
            depth = 2
        elif inside and _CONTAINER.match(line):
            depth = 4
        elif inside and key in TOP_KEYS and key not in ("Reason", "Message"):
            inside, depth = False, 0
        else:
            depth = 6 if inside else 0 if key in TOP_KEYS else 2
        out.append(" " * depth + line)
    return out


# The data of ConfigMaps and Secrets as `kubectl describe` prints it: at the left margin, whatever it holds.

_DATA_KEY = lazy_regex(r"^([\w.-]+):\n----\n", re.M)
_END = lazy_regex(r"^(?:BinaryData\n====|Events:)", re.M)
_SIZE = lazy_regex(r"^([\w.-]+):\s+(?:\d+ bytes|\S+)$", re.M)


def start_of_data(lines: Sequence[str]) -> int | None:
    """Return the number of the heading above the data; None if there is none."""
    return next((i for i, pair in enumerate(pairwise(lines)) if pair == ("Data", "====")), None)


def is_within_data(lines: Sequence[str]) -> bool:
    """Whether the last of these lines of a description belongs to the data of a ConfigMap."""
    for i in range(len(lines) - 1, 0, -1):
        if lines[i] == "BinaryData" or lines[i].startswith("Events:"):
            return False
        if lines[i] == "----" and lines[i - 1].endswith(":"):
            return True
    return False


def with_data(kind: str, lines: Sequence[str]) -> Obj:
    """Return a Secret with its keys, or a ConfigMap with its data unless that was cut off. `lines` begin with the heading."""
    text = "\n".join(lines[2:]) + "\n"
    if kind == "Secret":
        return {"data": dict.fromkeys(_SIZE.findall(text), "")}
    end = _END.search(text)
    if end is None:
        return {}
    _, *parts = _DATA_KEY.split(text[: end.start()])
    return {"data": {key: value.rstrip("\n") for key, value in zip(parts[::2], parts[1::2], strict=True)}}


# restartPolicy, which `kubectl describe` does not print: it is inferred from the container states.


def add_restart_policies(spec: Obj, status: Obj) -> None:
    """Set it for sidecars (an init container that runs beside the others can only be one), and for pods that run to completion."""
    begun = any("waiting" not in s["state"] or s["restartCount"] for s in status.get("containerStatuses", ()))
    running = {s["name"] for s in status.get("initContainerStatuses", ()) if begun and "running" in s["state"]}
    for container in spec.get("initContainers", ()):
        # Only sidecars may have probes.
        if container["name"] in running or any(field.endswith("Probe") for field in container):
            container["restartPolicy"] = "Always"
    if _runs_to_completion(status.get("containerStatuses", ())):
        spec["restartPolicy"] = "OnFailure"


def _runs_to_completion(statuses: Sequence[Obj]) -> bool:
    """Whether one container has completed and stays terminated while another runs."""
    ended = [s for s in statuses if (s["state"].get("terminated") or {}).get("reason") == "Completed"]
    is_left = all(not s["restartCount"] and not s.get("lastState") for s in ended)
    return bool(ended) and is_left and any("running" in s["state"] for s in statuses)


# Pods and pod templates as `kubectl describe` prints them.

_PROBE = lazy_regex(
    r"(?P<how>http-get|exec|tcp-socket|grpc) (?P<what>.*?) ?delay=(\d+)s timeout=(\d+)s period=(\d+)s #success=(\d+) #failure=(\d+)"
)
_URL = lazy_regex(r"(?P<scheme>https?)://(?P<host>\[[^\]]*\]|[^:/]*)(?::(?P<port>[^/]*))?(?P<path>/.*)?$")
_MOUNT = lazy_regex(r"(?P<path>\S+) from (?P<name>\S+)(?: \((?P<flags>.*)\))?$")
_KEY_REF = lazy_regex(
    r"<set to the key '(?P<key>[^']*)' (?P<of>in secret|of config map) '(?P<name>[^']*)'>(?:\s+Optional: (?P<optional>\w+))?"
)
_FIELD_REF = lazy_regex(r"(?P<value>.*?) ?\((?:v1:(?P<field>[^()]+)|(?P<resource>(?:limits|requests)\.[\w./-]+))\)$")
_TOLERATION = lazy_regex(
    r"(?P<key>[^=:\s]*)(?:=(?P<value>[^:\s]*))?(?::(?P<effect>\w+))?(?P<exists> ?op=Exists)?(?: for (?P<seconds>\d+)s)?$"
)


def pod(section: Section) -> Obj:
    """Return the pod of a description."""
    status: Obj = {"phase": section.get("Status").partition(" ")[0]} | given(
        reason=section.get("Reason"),
        message=section.get("Message"),
        podIP=section.get("IP"),
        nominatedNodeName=section.get("NominatedNodeName"),
        startTime=described_time(section.get("Start Time")),
    )
    spec = pod_spec(section)
    node, _, host = section.get("Node").partition("/")
    if node:
        spec["nodeName"], status["hostIP"] = node, host
    conditions = section.rows("Conditions")
    status["conditions"] = [{"type": row[0], "status": row[1].strip()} for row in conditions]
    spec |= given(readinessGates=[{"conditionType": row[0]} for row in section.rows("Readiness Gates")])
    status |= given(
        initContainerStatuses=[*filter(None, map(_container_status, section.below("Init Containers")))],
        containerStatuses=[*filter(None, map(_container_status, section.below("Containers")))],
    )
    if "containerStatuses" in status and not status["phase"]:
        status["phase"] = "Running"  # only a part of the description was pasted
    begun = any(
        "waiting" not in c["state"] or c["restartCount"] or c.get("lastState")
        for c in status.get("containerStatuses", ())
    )
    if (node or begun) and not any(c["type"] == "PodScheduled" for c in status["conditions"]):
        status["conditions"].append({"type": "PodScheduled", "status": "True"})  # not printed before 1.7, or left out
    starts = [(c["state"].get("running") or {}).get("startedAt") or "" for c in status.get("containerStatuses", ())]
    for found in status["conditions"]:
        if found == {"type": "Ready", "status": "True"} and starts and all(starts):
            found["lastTransitionTime"] = max(starts)  # Not printed: it was no earlier than this.
    if not status["conditions"] and status["phase"] == "Pending" and section.get("QoS Class"):
        # The description is complete, and has no scheduler event.
        status["conditions"] = [{"type": "Ready", "status": "False"}]
    add_restart_policies(spec, status)
    out: Obj = {"apiVersion": "v1", "kind": "Pod", "metadata": {}, "spec": spec, "status": status}
    if status["phase"] == "Terminating":
        status["phase"] = "Running"
        grace = section.get("Termination Grace Period").rstrip("s")
        if grace.isdecimal():
            out["metadata"]["deletionGracePeriodSeconds"] = int(grace)
    return out


def template(section: Section | None) -> Obj:
    """Return the pod template below "Pod Template"."""
    if section is None:
        return {}
    return {"metadata": {"labels": section.labels("Labels")}, "spec": pod_spec(section)}


def pod_spec(section: Section) -> Obj:
    spec: Obj = {"containers": [_container(c) for c in section.below("Containers") if c.key]}
    if section.section("Init Containers"):
        spec["initContainers"] = [_container(c) for c in section.below("Init Containers") if c.key]
    return spec | given(
        volumes=[_volume(v) for v in section.below("Volumes") if v.key],
        serviceAccountName=section.get("Service Account"),
        priorityClassName=section.get("Priority Class Name"),
        nodeSelector=section.labels("Node-Selectors"),
        tolerations=[*filter(None, map(_toleration, section.lines_of("Tolerations")))],
    )


def _container(section: Section) -> Obj:
    out: Obj = {"name": section.key, "image": section.get("Image")}
    for key, name in (("Command", "command"), ("Args", "args")):
        if words := section.section(key):
            out[name] = words.text_below()
    ports = re.findall(r"(\d+)(?: \(([^)]*)\))?/(\w+)", section.get("Ports", "Port"))
    host_ports = chain(re.findall(r"(\d+)(?: \([^)]*\))?/\w+", section.get("Host Ports", "Host Port")), repeat("0"))
    out["resources"] = {key.lower(): section.pairs(key) for key in ("Limits", "Requests") if section.section(key)}
    return out | given(
        ports=[
            given(containerPort=int(port), protocol=protocol, name=name, hostPort=int(host) or None)
            for (port, name, protocol), host in zip(ports, host_ports, strict=False)
        ],
        **{
            f"{key.lower()}Probe": _probe(" ".join(section.lines_of(key)))
            for key in ("Liveness", "Readiness", "Startup")
        },
        env=[_variable(child) for child in section.below("Environment") if child.key],
        envFrom=[source for child in section.below("Environment Variables from") if (source := _env_from(child.text))],
        volumeMounts=[_mount(found) for child in section.below("Mounts") if (found := _MOUNT.match(child.text))],
    )


def _mount(found: re.Match[str]) -> Obj:
    flags = found["flags"] or ""
    part = re.search(r'path="([^"]+)"', flags)
    return given(
        mountPath=found["path"], name=found["name"], readOnly=flags.startswith("ro") or None, subPath=part and part[1]
    )


def _probe(text: str) -> Obj | None:
    found = _PROBE.search(text)
    if found is None:
        return None
    numbers = [int(n) for n in found.groups()[2:]]
    names = ("initialDelaySeconds", "timeoutSeconds", "periodSeconds", "successThreshold", "failureThreshold")
    out: Obj = dict(zip(names, numbers, strict=True))
    what = found["what"].strip()
    if found["how"] == "exec":
        out["exec"] = {"command": what.strip("[]").split()}
    elif found["how"] == "http-get" and (url := _URL.match(what)) is not None:
        out["httpGet"] = {
            "path": url["path"] or "/",
            "port": number_or_text(url["port"] or ""),
            "scheme": url["scheme"].upper(),
        }
        if url["host"]:
            out["httpGet"]["host"] = url["host"]
    elif found["how"] == "tcp-socket":
        out["tcpSocket"] = {"port": number_or_text(what.rpartition(":")[2])}
    elif found["how"] == "grpc":
        port, _, service = what.removeprefix("<pod>:").partition(" ")
        out["grpc"] = {"port": number_or_text(port), "service": service.strip()}
    return out


def _variable(section: Section) -> Obj:
    value = "\n".join([section.value, *section.text_below()])
    key_ref = _KEY_REF.search(value)
    if key_ref is not None:
        reference = {"name": key_ref["name"], "key": key_ref["key"], "optional": key_ref["optional"] == "true"}
        return {
            "name": section.key,
            "valueFrom": {"secretKeyRef" if "secret" in key_ref["of"] else "configMapKeyRef": reference},
        }
    field = _FIELD_REF.match(value)
    if field is not None and field["field"]:
        return {"name": section.key, "valueFrom": {"fieldRef": {"apiVersion": "v1", "fieldPath": field["field"]}}}
    if field is not None:
        return {"name": section.key, "valueFrom": {"resourceFieldRef": {"resource": field["resource"]}}}
    return {"name": section.key, "value": value}


def _env_from(text: str) -> Obj | None:
    found = re.match(r"(\S+)\s+(ConfigMap|Secret)\b.*?(?:Optional: (\w+))?$", text)
    if found is None:
        return None
    return {
        "configMapRef" if found[2] == "ConfigMap" else "secretRef": {"name": found[1], "optional": found[3] == "true"}
    }


def _volume(section: Section) -> Obj:
    out: Obj = {"name": section.key}
    optional = section.get("Optional") == "true"
    match section.get("Type").partition(" ")[0]:
        case "PersistentVolumeClaim":
            out["persistentVolumeClaim"] = {"claimName": section.get("ClaimName")}
        case "ConfigMap":
            out["configMap"] = {"name": section.get("Name"), "optional": optional}
        case "Secret":
            out["secret"] = {"secretName": section.get("SecretName"), "optional": optional}
        case "EmptyDir":
            out["emptyDir"] = {}
        case "HostPath":
            out["hostPath"] = {"path": section.get("Path")}
        case "CSI":
            out["csi"] = {"driver": section.get("Driver")}
        case "Projected":
            out["projected"] = {"sources": _projected(section)}
        case "NFS":
            out["nfs"] = {"server": section.get("Server"), "path": section.get("Path")}
        case "EphemeralVolume":
            out["ephemeral"] = {}
    return out


def _projected(section: Section) -> list[Obj]:
    out: list[Obj] = []
    for child in section.children:
        if child.key == "ConfigMapName":
            out.append({"configMap": {"name": child.value}})
        elif child.key == "SecretName":
            out.append({"secret": {"name": child.value}})
        elif child.key in ("ConfigMapOptional", "SecretOptionalName", "Optional") and out and child.value == "true":
            next(iter(out[-1].values()))["optional"] = True
    return out


def _toleration(line: str) -> Obj | None:
    found = _TOLERATION.match(line.strip())
    if found is None or not line.strip():
        return None
    out: Obj = {"operator": "Equal" if found["value"] else "Exists"}
    out |= {name: found[name] for name in ("key", "value", "effect") if found[name]}
    if found["seconds"]:
        out["tolerationSeconds"] = int(found["seconds"])
    return out


def _container_status(section: Section) -> Obj | None:
    """Return the status of a container; None if the kubelet has reported none."""
    last = section.section("Last State")
    # Of a part of a description the last state may be all there is.
    state = section.section("State") or (last if last is not None and last.value == "Terminated" else None)
    if not section.key or state is None:
        return None
    restarts, ready = section.get("Restart Count"), section.get("Ready") == "True"
    ids = {
        "image": section.get("Image"),
        "imageID": section.get("Image ID"),
        "containerID": section.get("Container ID"),
    }
    out = container_status(
        section.key, _state(state), ready=ready, restarts=int(restarts) if restarts.isdecimal() else 0, **ids
    )
    if state.value == "Running":
        # Not printed. A running container without a startup probe has started, and so has one that is ready.
        out["started"] = ready or section.section("Startup") is None
    if last is not None and last.value == "Terminated":
        out["lastState"] = _state(last)
    return out


def _state(section: Section) -> Obj:
    if section.value == "Running":
        started = described_time(section.get("Started"))
        return {"running": {"startedAt": started}}
    if section.value != "Terminated":
        return {"waiting": {"reason": section.get("Reason")}}
    code, signal = section.get("Exit Code"), section.get("Signal")
    ended: Obj = {
        "exitCode": int(code) if re.fullmatch(r"-?\d+", code) else 0,
        "reason": section.get("Reason"),
        "startedAt": described_time(section.get("Started")),
        "finishedAt": described_time(section.get("Finished")),
    }
    if signal.isdecimal():
        ended["signal"] = int(signal)
    if section.section("Message") is not None:
        ended["message"] = "\n".join(section.lines_of("Message"))
    return {"terminated": ended}
