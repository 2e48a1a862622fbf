"""Pods and pod templates as `kubectl describe` prints them."""

import re
from itertools import chain, repeat

from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.kubectl_text.fields import container_status, given, number_or_text
from quorate.sources.kubectl_text.restart_policies import add_restart_policies
from quorate.sources.kubectl_text.sections import Section
from quorate.sources.kubectl_text.times import described_time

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
        if section.section(key):
            out[name] = [line for child in section.below(key) for line in child.all_text()]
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
