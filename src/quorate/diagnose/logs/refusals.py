"""What servers wait for while they run and are not ready: their readiness probes ask for it."""

from quorate.kube.regexes import lazy_regex
from quorate.model.pod_state import PodState
from quorate.software.configuration import image_name, names_server
from quorate.software.entry import Waiting, catalogue
from quorate.software.servers import is_named_after

_HELPERS = lazy_regex(r"agent|injector|operator|webhook|csi|exporter|controller|connect|client|sync")
"""Pods that are named after a server, and belong to it, but are none."""


def waiting(pod: PodState) -> Waiting | None:
    """Return what the server in a pod probably waits for; None if it is not known to wait for anything."""
    image = image_name(pod.container_spec())
    for entry in (e for e in catalogue().values() if e.health.waiting and not _HELPERS.search(pod.name)):
        if any(names_server(image, name) for name in entry.images) or is_named_after(pod.name, entry.server.names):
            return entry.health.waiting
    return None
