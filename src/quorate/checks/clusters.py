"""A workload that is created in a new cluster, where nothing is assumed about its first start."""

from collections.abc import Sequence

from quorate.checks.trial import Trial
from quorate.drills.deploy import create_manifest, in_creation_order
from quorate.drills.errors import RehearsalError
from quorate.drills.preparation import attach_volumes
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.indexer import Indexer
from quorate.kube.objects import labels_of, name_of, uid_of
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.pod import is_ready
from quorate.model.manifests import Manifest
from quorate.model.workload import RESOURCES, is_rehearsed, namespace_of, title_of
from quorate.simulator.dns.answer import BY_SERVICE, ENDPOINT_SLICES, INDEXES, SERVICES, ZONE, answer, endpoints

START_TIMEOUT: Duration = 5 * MINUTE
"""How long a play waits for the next member."""
HEADLESS = "service.kubernetes.io/headless"
"""The label of the EndpointSlices of a headless Service."""


class NewCluster:
    """A world in which the objects were created and have run as far as they get. Raises RehearsalError.

    behaviour   annotations for the pods of the trial's workload, without "sim.quorate.dev/"
    attaches    whether a volume is on one node at a time, as cloud disks are
    """

    def __init__(
        self, trial: Trial, objects: Sequence[Obj], behaviour: dict[str, str] | None = None, attaches: bool = False
    ) -> None:
        self.world, prepared = trial.simulator.prepared(objects)
        self.workload = next(o for o in prepared if is_rehearsed(o) and title_of(o) == trial.workload)
        self.namespace = namespace_of(self.workload)
        self.replicas: int = self.workload["spec"].get("replicas", 1)
        if attaches:
            attach_volumes(self.world)
        annotations = {f"sim.quorate.dev/{name}": value for name, value in (behaviour or {}).items()}
        own = apply_merge_patch(self.workload, {"spec": {"template": {"metadata": {"annotations": annotations}}}})
        manifests = [Manifest(f"{o['kind']} {name_of(o)}", own if o is self.workload else o) for o in prepared]
        for manifest in in_creation_order(manifests):
            create_manifest(self.world, manifest)
        self._run()

    def _run(self) -> None:
        timeout = START_TIMEOUT + (self.workload["spec"].get("minReadySeconds") or 0) * SECOND
        ready, deadline = 0, self.world.now + timeout
        while ready < self.replicas and self.world.now < deadline:
            self.world.run_for(10 * SECOND)
            if self.ready > ready:
                ready, deadline = self.ready, self.world.now + timeout
        self.world.run_for(SECOND)  # for the endpoints

    @property
    def pods(self) -> list[Obj]:
        reader = self.world.reader
        owner = reader.get(RESOURCES[self.workload["kind"]], self.namespace, name_of(self.workload))
        assert owner is not None
        owners = (owner, *reader.indexed("replicasets.apps", "owner", uid_of(owner)))
        return [pod for o in owners for pod in reader.indexed("pods", "owner", uid_of(o))]

    @property
    def ready(self) -> int:
        return sum(map(is_ready, self.pods))

    def require_ready(self) -> "NewCluster":
        """Raise RehearsalError unless all members are ready, as a play can then tell nothing about their Services."""
        if self.ready < self.replicas:
            raise RehearsalError(f"only {self.ready} of {self.replicas} members start in a simulated cluster")
        return self

    def resolve(self, name: str, *, as_specified: bool = False) -> set[str]:
        """Return the addresses that the cluster's DNS has for "db-0.db" or "db"; none for NXDOMAIN.

        `as_specified`: it knows the endpoints of headless Services only, as kube-dns does. CoreDNS knows those of all.
        """
        result = answer(self._services(as_specified), f"{name}.{self.namespace}.svc.{ZONE}", "A", 1)
        return {record.data for record in result.records}

    def endpoints(self, service: str) -> int:
        """Return how many of the members are ready endpoints of the Service."""
        slices = self._services().indexed(ENDPOINT_SLICES, BY_SERVICE.name, f"{self.namespace}/{service}")
        return len({e.address for e in endpoints(slices)} & self.addresses)

    @property
    def addresses(self) -> set[str]:
        return {address for p in self.pods if (address := p["status"].get("podIP"))}

    def _services(self, only_headless: bool = False) -> Indexer:
        """The Services and their endpoints, with the indexes that DNS needs."""
        objects = Indexer()
        for index in INDEXES:
            objects.add_index(index.resource, index.name, index.values)
        for resource in (SERVICES, ENDPOINT_SLICES):
            for obj in self.world.reader.list(resource, self.namespace):
                if resource == SERVICES or not only_headless or HEADLESS in labels_of(obj):
                    objects.apply(resource, None, obj, 0)
        return objects
