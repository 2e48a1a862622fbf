"""restartPolicy, which `kubectl describe` does not print: the states of the containers tell it."""

from collections.abc import Sequence

from quorate.kube.indexer import Obj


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
    """Whether one container has done its work and stays ended while another runs."""
    ended = [s for s in statuses if (s["state"].get("terminated") or {}).get("reason") == "Completed"]
    is_left = all(not s["restartCount"] and not s.get("lastState") for s in ended)
    return bool(ended) and is_left and any("running" in s["state"] for s in statuses)
