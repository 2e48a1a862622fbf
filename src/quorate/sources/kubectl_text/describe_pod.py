"""Pods and pod templates as `kubectl describe` prints them."""

import re
from typing import Any

from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.kubectl_text.restart_policies import add_restart_policies
from quorate.sources.kubectl_text.sections import Section
from quorate.sources.kubectl_text.times import described_time

Obj = dict[str, Any]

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


def parse_labels(section: Section | None) -> dict[str, str]:
    """Return the labels below a line, each "key=value"."""
    pairs = (part for line in (section.lines() if section is not None else ()) for part in line.split(","))
    return {k.strip(): v.strip() for k, equals, v in (pair.partition("=") for pair in pairs) if equals}


def parse_annotations(section: Section | None) -> dict[str, str]:
    pairs = (line.partition(": ") for line in (section.lines() if section is not None else ()))
    return {k.strip().rstrip(":"): v.strip() for k, _, v in pairs if k and " " not in k.strip()}


def rows_of(section: Section | None) -> list[list[str]]:
    """Return the rows of a table within a description, without its header."""
    rows = [
        re.split(r"\s{2,}|\s+(?=(?:True|False|Unknown)\b)", line.strip())
        for line in (section.lines() if section else ())
    ]
    return [row for row in rows if row[0] not in ("Type", "----") and len(row) > 1]


def pod(section: Section) -> Obj:
    """Return the pod of a description."""
    status: Obj = {"phase": section.get("Status").partition(" ")[0]}
    for key, name in (
        ("Reason", "reason"),
        ("Message", "message"),
        ("IP", "podIP"),
        ("NominatedNodeName", "nominatedNodeName"),
    ):
        if section.get(key):
            status[name] = section.get(key)
    started = described_time(section.get("Start Time"))
    if started:
        status["startTime"] = started
    spec = pod_spec(section)
    node, _, host = section.get("Node").partition("/")
    if node:
        spec["nodeName"], status["hostIP"] = node, host
    conditions = rows_of(section.section("Conditions"))
    status["conditions"] = [{"type": row[0], "status": row[1].strip()} for row in conditions]
    gates = [row[0] for row in rows_of(section.section("Readiness Gates"))]
    if gates:
        spec["readinessGates"] = [{"conditionType": gate} for gate in gates]
    for key, name in (("Init Containers", "initContainerStatuses"), ("Containers", "containerStatuses")):
        statuses = [s for c in section.below(key) if (s := _container_status(c)) is not None]
        if statuses:
            status[name] = statuses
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
        status["conditions"] = [{"type": "Ready", "status": "False"}]  # It is whole: no scheduler has said anything.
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
    return {"metadata": {"labels": parse_labels(section.section("Labels"))}, "spec": pod_spec(section)}


def pod_spec(section: Section) -> Obj:
    spec: Obj = {"containers": [_container(c) for c in section.below("Containers") if c.key]}
    if section.section("Init Containers"):
        spec["initContainers"] = [_container(c) for c in section.below("Init Containers") if c.key]
    volumes = [_volume(v) for v in section.below("Volumes") if v.key]
    if volumes:
        spec["volumes"] = volumes
    for key, name in (("Service Account", "serviceAccountName"), ("Priority Class Name", "priorityClassName")):
        if section.get(key):
            spec[name] = section.get(key)
    selector = parse_labels(section.section("Node-Selectors"))
    if selector:
        spec["nodeSelector"] = selector
    tolerations = section.section("Tolerations")
    found = [_toleration(line) for line in (tolerations.lines() if tolerations is not None else ())]
    if any(found):
        spec["tolerations"] = [t for t in found if t]
    return spec


def _container(section: Section) -> Obj:
    out: Obj = {"name": section.key, "image": section.get("Image")}
    for key, name in (("Command", "command"), ("Args", "args")):
        if section.section(key):
            out[name] = [line for child in section.below(key) for line in child.all_text()]
    ports = re.findall(r"(\d+)(?: \(([^)]*)\))?/(\w+)", section.get("Ports", "Port"))
    if ports:
        host = re.findall(r"(\d+)(?: \([^)]*\))?/\w+", section.get("Host Ports", "Host Port"))
        out["ports"] = [
            {
                "containerPort": int(port),
                "protocol": protocol,
                **({"name": name} if name else {}),
                **({"hostPort": int(host[i])} if i < len(host) and int(host[i]) else {}),
            }
            for i, (port, name, protocol) in enumerate(ports)
        ]
    resources = {
        name: {c.key: c.value for c in section.below(key) if c.key}
        for key, name in (("Limits", "limits"), ("Requests", "requests"))
        if section.section(key)
    }
    out["resources"] = resources
    for key, name in (("Liveness", "livenessProbe"), ("Readiness", "readinessProbe"), ("Startup", "startupProbe")):
        probe = _probe(" ".join(section_.lines())) if (section_ := section.section(key)) else None
        if probe:
            out[name] = probe
    env = [_variable(child) for child in section.below("Environment") if child.key]
    if env:
        out["env"] = env
    sources = [s for child in section.below("Environment Variables from") if (s := _env_from(child.text)) is not None]
    if sources:
        out["envFrom"] = sources
    mounts = [m for child in section.below("Mounts") if (m := _MOUNT.match(child.text)) is not None]
    if mounts:
        out["volumeMounts"] = [
            {
                "mountPath": m["path"],
                "name": m["name"],
                **({"readOnly": True} if (m["flags"] or "").startswith("ro") else {}),
                **({"subPath": part[1]} if (part := re.search(r'path="([^"]+)"', m["flags"] or "")) else {}),
            }
            for m in mounts
        ]
    return out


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
        out["httpGet"] = {"path": url["path"] or "/", "port": _port(url["port"] or ""), "scheme": url["scheme"].upper()}
        if url["host"]:
            out["httpGet"]["host"] = url["host"]
    elif found["how"] == "tcp-socket":
        out["tcpSocket"] = {"port": _port(what.rpartition(":")[2])}
    elif found["how"] == "grpc":
        port, _, service = what.removeprefix("<pod>:").partition(" ")
        out["grpc"] = {"port": _port(port), "service": service.strip()}
    return out


def _port(text: str) -> int | str:
    return int(text) if text.isdecimal() else text


def _variable(section: Section) -> Obj:
    value = "\n".join([section.value, *(line for child in section.children for line in child.all_text())])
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
    restarts = section.get("Restart Count")
    ready = section.get("Ready") == "True"
    out: Obj = {
        "name": section.key,
        "image": section.get("Image"),
        "imageID": section.get("Image ID"),
        "containerID": section.get("Container ID"),
        "ready": ready,
        "restartCount": int(restarts) if restarts.isdecimal() else 0,
        "state": _state(state),
        "lastState": {},
    }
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
    ended: Obj = {}
    code, signal = section.get("Exit Code"), section.get("Signal")
    ended["exitCode"] = int(code) if re.fullmatch(r"-?\d+", code) else 0
    if signal.isdecimal():
        ended["signal"] = int(signal)
    ended["reason"] = section.get("Reason")
    message = section.section("Message")
    if message is not None:
        ended["message"] = "\n".join(message.lines())
    ended["startedAt"], ended["finishedAt"] = (
        described_time(section.get("Started")),
        described_time(section.get("Finished")),
    )
    return {"terminated": ended}
