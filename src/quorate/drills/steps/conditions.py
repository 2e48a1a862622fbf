"""Steps that begin or end a condition: a cut network, a lost registry, members that hang, full disks, slow starts."""

from quorate.drills.conditions import DISK_FULL
from quorate.drills.drill_runner import DrillRunner
from quorate.drills.steps.arguments import Members, Time
from quorate.kube.times import parse_duration
from quorate.simulator.nodes.simulated.annotations import HUNG, NETWORK, REGISTRY_DOWN


def cut_network(run: DrillRunner, around: Members = "leader", zone_of: Members = None) -> None:
    """Cut off the nodes of these members, each for itself, or their zones, from all others and from the control plane."""
    if zone_of is None:
        for name in run.nodes_of(around):
            run.annotate("nodes", name, NETWORK, name)
        return
    for name in run.nodes_in_zones_of(zone_of):
        run.annotate("nodes", name, NETWORK, run.zone(name) or "no-zone")


def restore_network(run: DrillRunner) -> None:
    """Connect all nodes again."""
    for node in list(run.world.reader.list("nodes")):
        if NETWORK in (node["metadata"].get("annotations") or {}):
            run.annotate("nodes", node["metadata"]["name"], NETWORK, None)


def registry_down(run: DrillRunner) -> None:
    """No image registry can be reached: a container starts only where its node has the image, and not with pull policy Always."""
    for node in list(run.world.reader.list("nodes")):
        run.annotate("nodes", node["metadata"]["name"], REGISTRY_DOWN, "*")


def registry_up(run: DrillRunner) -> None:
    """The image registries can be reached again."""
    for node in list(run.world.reader.list("nodes")):
        run.annotate("nodes", node["metadata"]["name"], REGISTRY_DOWN, None)


def hang(run: DrillRunner, of: Members = "leader") -> None:
    """The processes of these members hang: they answer neither peers nor probes, until they go on or a probe restarts them."""
    run.watch_restarts()
    for name in run.select(of):
        run.annotate_pod(name, HUNG, "true")


def break_(run: DrillRunner, of: Members = "follower") -> None:
    """These members answer neither peers nor probes until their pods are replaced: a restart of the container does not help."""
    for name in run.select(of):
        run.broken_pods.add(run.member_pods()[name]["metadata"]["uid"])
        run.annotate_pod(name, HUNG, "true")


def go_on(run: DrillRunner) -> None:
    """Members that hang go on where they stopped."""
    _end(run, HUNG)


def fill_disk(run: DrillRunner, of: Members = "leader") -> None:
    """The volumes of these members are full: they cannot write."""
    for name in run.select(of):
        run.annotate_pod(name, DISK_FULL, "true")


def free_disk(run: DrillRunner) -> None:
    """Full volumes have space again."""
    _end(run, DISK_FULL)


def slow_start(run: DrillRunner, takes: Time = "5m") -> None:
    """From now on a member that starts answers neither peers nor probes for this long, e.g. while it reads a long log."""
    run.startup = parse_duration(takes)
    run.watch_restarts()


def _end(run: DrillRunner, annotation: str) -> None:
    for name, pod in run.member_pods().items():
        is_broken = annotation == HUNG and pod["metadata"]["uid"] in run.broken_pods
        if annotation in (pod["metadata"].get("annotations") or {}) and not is_broken:
            run.annotate_pod(name, annotation, None)
