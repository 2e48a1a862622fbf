"""The probe pod: it writes to the application during a drill, and reads back afterwards.

Its image is plain Python. The client script of the catalogue and its libraries are sent from this environment through a
port-forward, so that no image of ours and no package index has to be reachable. It gets the variables and the Secret and ConfigMap
volumes of the member's container by reference: Quorate does not read the passwords.
"""

import base64
import hashlib
import io
import zipfile
from collections.abc import Callable, Collection, Iterator, Mapping
from dataclasses import dataclass, field
from functools import lru_cache
from importlib import metadata
from pathlib import Path
from typing import Any

import orjson

from quorate.drills.member_sets import main_container
from quorate.kube import Obj
from quorate.kube.clock import SECOND, Instant
from quorate.kube.objects import name_of, spec_of
from quorate.kube.pod import condition, container_statuses, node_of
from quorate.model.application import Application
from quorate.model.redaction import redact, sanitize
from quorate.model.status.calls import Connect
from quorate.rehearse.live import probe_program
from quorate.rehearse.live.result import LiveError
from quorate.software.configuration import configuration_of
from quorate.software.entry import CLIENTS, ProbeClient
from quorate.sources.members import Send

NAME = "quorate-probe"
IMAGE = "python:3.11-slim"
FOLDER = "/quorate-probe"
PATIENCE = 45
"""Seconds for which it tries to create, read or remove its data."""


@lru_cache(maxsize=1)
def code_of(client: ProbeClient) -> bytes:
    """Return a zip archive of the script and the Python sources of its packages. Raises LiveError if one is not installed."""
    content = io.BytesIO()
    with zipfile.ZipFile(content, "w", zipfile.ZIP_DEFLATED) as archive:
        archive.writestr(f"{probe_program.MODULE}.py", (CLIENTS / client.script).read_bytes())
        for name, path in dict(pair for package in client.packages for pair in _files(package)).items():
            archive.writestr(name, path.read_bytes())
    return content.getvalue()


def _files(package: str) -> Iterator[tuple[str, Path]]:
    try:
        files = metadata.files(package) or ()
    except metadata.PackageNotFoundError:
        raise LiveError(
            f"the probe needs the package {package}: install Quorate with its extra, quorate[live]"
        ) from None
    wanted = (file for file in files if (file.suffix == ".py" or file.name == "METADATA") and ".." not in file.parts)
    return ((file.as_posix(), Path(file.locate())) for file in wanted)


def probe_pod(application: Application, image: str, avoid: Collection[str]) -> Obj:
    """Return a pod that the Pod Security level `restricted` admits. It avoids these nodes, and if it can the members'."""
    workload = application.workloads[0]
    spec, container = workload.pod_spec, main_container(workload.obj)
    volumes = [v for v in spec.get("volumes") or () if v.keys() & {"secret", "configMap"}]
    mounts = [m for m in container.get("volumeMounts") or () if m["name"] in {v["name"] for v in volumes}]
    # The image's own variables find its programs, and a resourceFieldRef may name a container that this pod lacks.
    variables = [
        variable
        for variable in container.get("env") or ()
        if not variable["name"].startswith(("PATH", "LD_", "PYTHON"))
        and "resourceFieldRef" not in (variable.get("valueFrom") or {})
    ]
    digest = hashlib.sha256(code_of(application.software.clients.probe)).hexdigest()
    affinity: Obj = {
        "preferredDuringSchedulingIgnoredDuringExecution": [
            {"weight": 100, "preference": _not_on(set(map(node_of, application.pods.values())))}
        ]
    }
    if avoid:
        affinity["requiredDuringSchedulingIgnoredDuringExecution"] = {"nodeSelectorTerms": [_not_on(avoid)]}
    user = {k: v for k, v in (spec.get("securityContext") or {}).items() if k in ("runAsUser", "fsGroup") and v}
    return {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": NAME, "namespace": workload.namespace, "labels": {"quorate.dev/probe": "true"}},
        "spec": {
            "restartPolicy": "Never",
            "terminationGracePeriodSeconds": PATIENCE + 15,
            "automountServiceAccountToken": False,
            "enableServiceLinks": False,
            "affinity": {"nodeAffinity": affinity},
            **{key: spec[key] for key in ("tolerations", "imagePullSecrets") if key in spec},
            "securityContext": {
                "runAsNonRoot": True,
                "runAsUser": 65534,
                "seccompProfile": {"type": "RuntimeDefault"},
                **user,
            },
            "containers": [
                {
                    "name": "probe",
                    "image": image,
                    "command": ["python3", "-c", Path(probe_program.__file__).read_text("utf-8"), digest, FOLDER],
                    "env": variables,
                    "envFrom": container.get("envFrom") or [],
                    "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}, "limits": {"memory": "512Mi"}},
                    "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}},
                    "volumeMounts": [*mounts, {"name": NAME, "mountPath": FOLDER}],
                }
            ],
            "volumes": [*volumes, {"name": NAME, "emptyDir": {}}],
        },
    }


def _not_on(nodes: Collection[str]) -> Obj:
    return {"matchFields": [{"key": "metadata.name", "operator": "NotIn", "values": [n]} for n in sorted(nodes)]}


def target_of(application: Application, services: Collection[Obj]) -> dict[str, Any]:
    """Return the fields of `probe_program.Target`. `services`: those of the namespace."""
    workload, namespace = application.workloads[0], application.namespace
    own = {name for one in application.workloads for name in one.service_names}
    # Software that maintains the endpoints itself has a Service without a selector, named like its StatefulSet.
    leading = [
        s for s in services if name_of(s) in own or (name_of(s) == workload.name and not spec_of(s).get("selector"))
    ]
    leading.sort(key=lambda service: spec_of(service).get("clusterIP") == "None")
    containers = [c for one in application.workloads for c in one.pod_spec["containers"]]
    ports = [port for container in containers for port in container.get("ports") or ()]
    return {
        "hosts": [
            f"{m.name}.{spec_of(m.workload.obj).get('serviceName')}.{namespace}.svc" for m in application.members
        ],
        "services": [
            (f"{name_of(s)}.{namespace}.svc", [p["port"] for p in spec_of(s).get("ports") or ()]) for s in leading
        ],
        "ports": {port.get("name") or str(port["containerPort"]): port["containerPort"] for port in ports},
        "config": "\n".join(text.text for text in configuration_of(workload.obj, workload.context).texts if text.own),
    }


@dataclass
class Probe:
    """Talks to the running pod. Methods raise LiveError.

    writes   (when by `clock`, writer, shard) of each acknowledged write. A writer is a member's name,
             `probe_program.CLIENT` or `probe_program.UNTIMED`
    errors   the last error of each writer
    """

    send: Send
    namespace: str
    clock: Callable[[], Instant]
    writes: list[tuple[Instant, str, str]] = field(default_factory=list)
    errors: Mapping[str, str] = field(default_factory=dict)
    _offset: Instant | None = None

    def start(self, client: ProbeClient, target: Mapping[str, Any]) -> None:
        self._call(
            "start", 2 * PATIENCE, code=base64.b64encode(code_of(client)).decode(), target=target, patience=PATIENCE
        )

    def poll(self, addresses: Mapping[str, str]) -> Instant:
        """Send the members' addresses ("": none), and fetch the new writes. Return the time up to which they are known."""
        response = self._call("poll", 10, addresses=addresses, since=len(self.writes))
        if self._offset is None:  # only once, so that the time between two writes is that of the probe's clock
            self._offset = self.clock() - round(response["now"] * SECOND)
        self.writes += [(self._local(at), writer, shard) for at, writer, shard in response["writes"]]
        self.errors = response["errors"]
        return self._local(response["now"])

    def lost(self) -> list[Instant]:
        """Stop writing. Return when the writes were acknowledged that the application no longer has."""
        return [self._local(at) for at in self._call("read", 2 * PATIENCE, patience=PATIENCE)["lost"]]

    def remove_data(self) -> None:
        self._call("remove", 2 * PATIENCE, patience=PATIENCE)

    def _local(self, at: float) -> Instant:
        return round(at * SECOND) + (self._offset or 0)

    def _call(self, do: str, limit: float, **arguments: Any) -> Any:
        line = orjson.dumps({"do": do, **arguments}).decode()
        reply = self.send(
            self.namespace, NAME, Connect("probe", probe_program.PORT, send=f"{line}\n", until="\n"), limit
        )
        if reply.outcome != "answered" or not reply.text.endswith("\n"):
            raise ProbeUnreachableError(f"the probe pod does not answer: {sanitize(reply.stderr) or reply.outcome}")
        response = orjson.loads(reply.text)
        if "error" in response:
            raise LiveError(f"the probe cannot {do}: {sanitize(redact(response['error']))}")
        return response


class ProbeUnreachableError(LiveError):
    """The request may not have arrived."""


def why_waiting(pod: Obj) -> str:
    """Return why the probe pod does not run."""
    states = [status.get("state") or {} for status in container_statuses(pod)]
    parts = [*(part for state in states for part in state.values()), condition(pod, "PodScheduled") or {}]
    return sanitize(next((text for part in parts if (text := part.get("message") or part.get("reason"))), "Pending"))
