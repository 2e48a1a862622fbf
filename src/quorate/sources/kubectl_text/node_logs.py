"""What the kubelet's log (journalctl -u kubelet) and crictl tell about pods."""

import re
from collections.abc import Iterable

from quorate.kube.clock import Instant
from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.unseen import UNNAMED, UNSEEN_EXIT_CODE
from quorate.sources.kubectl_text.events import event
from quorate.sources.kubectl_text.fields import container_status, new_object, scheduled_status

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
        state: Obj = {"running": {"startedAt": None}}
    elif code is not None:
        state = {"terminated": {"exitCode": int(code[1]), "reason": "Completed" if code[1] == "0" else "Error"}}
    else:
        ended = {"terminated": {"exitCode": UNSEEN_EXIT_CODE, "reason": "Error"}}
        state = ended if cells.get("STATE") == "Exited" else {"waiting": {"reason": ""}}
    return container_status(
        name, state, ready=is_running, restarts=_attempt(cells), containerID=cells.get("CONTAINER", "")
    )
