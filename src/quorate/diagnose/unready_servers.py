"""What servers wait for while they run and are not ready, where nothing else tells why: their readiness probes ask for it."""

from typing import NamedTuple

from quorate.diagnose.server_software import is_named_after
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import Command, kubectl, placeholder
from quorate.model.pod_state import PodState
from quorate.software.configuration import image_name, names_server


class Waiting(NamedTuple):
    """`server` is the name of an image. `title` and `text` say what the server needs, `advice` and `command` how it gets it."""

    server: str
    title: str
    text: str
    advice: str
    command: Command


_WAITING = (
    Waiting(
        "vault",
        "Vault is probably sealed",
        "Vault becomes ready once it is unsealed, and after every start it is sealed again",
        "Ask each member whether it is sealed. Unseal it with as many keys as it asks for (vault operator unseal), after every start; a key service of "
        "the cloud can do so by itself (auto-unseal). Only a Vault that never had data is initialised, once",
        kubectl("exec", placeholder("pod"), n=placeholder("namespace")).running("vault", "status"),
    ),
    Waiting(
        "consul",
        "Consul probably has no leader",
        "a server of Consul becomes ready once its group has a leader",
        "Look whether a majority of the servers runs, and whether they find each other (ports 8300 and 8301)",
        kubectl("exec", placeholder("pod"), n=placeholder("namespace")).running("consul", "members"),
    ),
)
_HELPERS = lazy_regex(r"agent|injector|operator|webhook|csi|exporter|controller|connect|client|sync")
"""Pods that are named after a server, and belong to it, but are none."""


def waiting(pod: PodState) -> Waiting | None:
    """Return what the server in a pod probably waits for; None if it is not known to wait for anything."""
    image = image_name(pod.container_spec())
    return next(
        (
            w
            for w in _WAITING
            if (names_server(image, w.server) or is_named_after(pod.name, (w.server,)))
            and not _HELPERS.search(pod.name)
        ),
        None,
    )
