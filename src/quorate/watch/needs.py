"""How many of its members a workload needs to serve."""

from collections.abc import Iterable

from quorate.monitoring.slo.objective import Needs
from quorate.simulator.runtime.plan import Obj
from quorate.software.configuration import configuration_of, names_server, referenced_configs
from quorate.software.entry import Software, catalogue
from quorate.software.recognition import recognise


def software_of(workload: Obj, config_maps: Iterable[Obj] = ()) -> Software:
    """Recognise the software of an object with a pod template. Secrets are not looked at."""
    return recognise(configuration_of(workload, config_maps_of(workload, config_maps))).software


def config_maps_of(workload: Obj, config_maps: Iterable[Obj]) -> tuple[Obj, ...]:
    """Return those that its pods use."""
    namespace = workload["metadata"].get("namespace")
    used = {(namespace, name) for name in _names_of_config_maps(workload)}
    return tuple(c for c in config_maps if (c["metadata"].get("namespace"), c["metadata"].get("name")) in used)


def depends_on_config_maps(stateful_set: Obj) -> bool:
    """Whether they may change how many members it needs: only they tell Vault with Raft from Vault with its storage elsewhere."""
    wanted = stateful_set["spec"].get("replicas") or 1
    if wanted < 2 or not _names_of_config_maps(stateful_set):
        return False
    images = configuration_of(stateful_set).images[:1]
    needs = {
        needs_of(software, wanted)
        for software in catalogue().values()
        if any(names_server(image, name) for sign in software.recognise for name in sign.images for image in images)
    }
    return len(needs) > 1


def _names_of_config_maps(workload: Obj) -> set[str]:
    pod_spec = (workload["spec"].get("template") or {}).get("spec") or {}
    return {name for kind, name in referenced_configs(pod_spec) if kind == "ConfigMap"}


def needs_of(software: Software, wanted: int) -> Needs:
    """Return "one" where members do not vote among themselves. Unknown software needs a majority."""
    if software.needed != "one":
        return "majority"
    votes = software.leadership in ("elected", "shared") and software.votes == "majority"
    # Two members cannot replace each other by a vote, so whoever runs two has the voters elsewhere.
    return "majority" if votes and wanted >= 3 else "one"


def members_needed(needs: Needs, wanted: int) -> int:
    return min(wanted, 1) if needs == "one" or not wanted else wanted // 2 + 1
