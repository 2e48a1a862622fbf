"""Defaults of a container, be it regular, init or ephemeral (Kubernetes: SetDefaults_Container, SetDefaults_Probe)."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.contents import skipping_unchanged
from quorate.simulator.apiserver.defaults.copy_on_write import ZERO, defaulter, map_items, round_resources
from quorate.simulator.apiserver.defaults.images import pull_policy

_HANDLER = {"httpGet.path": "/", "httpGet.scheme": "HTTP", "grpc.service": ""}
_default_probe = defaulter(
    {"timeoutSeconds": 1, "periodSeconds": 10, "successThreshold": 1, "failureThreshold": 3, **_HANDLER}, unset=ZERO
)
_set_defaults = defaulter(
    {
        "terminationMessagePath": "/dev/termination-log",
        "terminationMessagePolicy": "File",
        "resources": {},
        "ports[].protocol": "TCP",
        "env[].valueFrom.fieldRef.apiVersion": "v1",
        "env[].valueFrom.fileKeyRef.optional": False,
        **{
            f"lifecycle.{hook}.{field}": value for hook in ("postStart", "preStop") for field, value in _HANDLER.items()
        },
    },
    {
        "resources": round_resources,
        "livenessProbe": _default_probe,
        "readinessProbe": _default_probe,
        "startupProbe": _default_probe,
    },
)


def default_container(container: Obj) -> Obj:
    if not container.get("imagePullPolicy"):
        container = {**container, "imagePullPolicy": pull_policy(container.get("image", ""))}
    return _set_defaults(container)


@skipping_unchanged
def default_containers(containers: Sequence[Obj]) -> Sequence[Obj]:
    """Default a list of containers. Those of a pod mostly come from a template that has its defaults."""
    return map_items(containers, default_container)
