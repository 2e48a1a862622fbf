"""Passwords that a client takes from the Secret of another server than the one that it calls."""

import json
from collections.abc import Mapping
from dataclasses import dataclass

from quorate.diagnose.called_server import label_of, runs
from quorate.diagnose.case import Case
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.target import workloads
from quorate.diagnose.workload import REVISION_RESOURCES
from quorate.kube import Obj
from quorate.model.fix import Fix, patch_pod_spec

Credentials = Mapping[tuple[str, str], str]
"""(Secret, key) -> variable."""


@dataclass(frozen=True, slots=True)
class ForeignPassword:
    """A client's `variable` has the `key` of `secret`, which belongs to the workload `owner`; its server has that of `right`."""

    variable: str
    secret: str
    owner: str
    right: str
    key: str


def foreign_password(
    case: Case,
    server: Obj,
    used: tuple[str, str],
    of_client: Credentials,
    of_server: Credentials,
    software: tuple[str, ...],
) -> ForeignPassword | None:
    """Return it if another server of the same software takes its own password from the Secret that the client uses."""
    secrets = {name for name, _ in of_server}
    if not used[1] or used[0] in secrets or len(secrets) != 1 or not of_client.get(used):
        return None
    right = next(iter(secrets))
    keys = [key for _, key in of_server]
    key = used[1] if used[1] in keys else keys[0]
    for other in workloads(case.evidence, case.namespace):
        if other is server or other is case.obj or not runs(other, software):
            continue
        texts = json.dumps([c.get("env") for c in pod_spec(other).get("containers") or ()])
        if json.dumps(used[0]) in texts and key:
            return ForeignPassword(of_client[used], used[0], label_of(other), right, key)
    return None


def take_the_right_one(case: Case, container: str, found: ForeignPassword) -> Fix:
    """Advise to refer to the Secret of the server that is called."""
    summary = (
        f"Take {found.variable} from Secret {found.right}, key {found.key}. Change neither Secret: others use them"
    )
    if case.kind not in REVISION_RESOURCES:
        return Fix(summary)
    reference = {"secretKeyRef": {"name": found.right, "key": found.key}}
    env = [{"name": found.variable, "valueFrom": reference}]
    return Fix(
        summary, (patch_pod_spec(case.ref, containers=[{"name": container, "env": env}]),), "its pods are replaced"
    )
