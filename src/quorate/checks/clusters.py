"""Simulated clusters for what no drill shows: a first start, and the answers of an API server."""

from collections.abc import Sequence
from typing import Any

import orjson

from quorate.checks.trial import Trial
from quorate.drills.deploy import create_manifest, in_creation_order
from quorate.drills.errors import RehearsalError
from quorate.kube import Obj
from quorate.kube.api_resources import APIResource
from quorate.kube.claims import CSI_DRIVERS
from quorate.kube.clock import EPOCH, MINUTE, SECOND, Clock, Duration
from quorate.kube.errors import StatusError
from quorate.kube.indexer import Indexer
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.pod import is_ready
from quorate.model.manifests import Manifest
from quorate.model.references import DRIVER
from quorate.model.workload import RESOURCES, is_rehearsed, namespace_of, title_of
from quorate.simulator.apiserver.access.user import ADMIN, User
from quorate.simulator.apiserver.admission import PLUGIN_NAMES
from quorate.simulator.apiserver.handler import RequestHandler
from quorate.simulator.apiserver.http import JSON, HttpRequest, HttpResponse
from quorate.simulator.apiserver.negotiate import Body
from quorate.simulator.apiserver.request import Options
from quorate.simulator.apiserver.server import ApiServer
from quorate.simulator.apiserver.store import Store
from quorate.simulator.dns.answer import BY_SERVICE, ENDPOINT_SLICES, INDEXES, SERVICES, ZONE, answer, endpoints
from quorate.simulator.loop import RandomStreams, SimulationLoop

# A workload that is created in a new cluster, where nothing is assumed about its first start.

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
            self.world.client().delete(CSI_DRIVERS, "", DRIVER)  # attachRequired is immutable
            driver = {"apiVersion": "storage.k8s.io/v1", "kind": "CSIDriver", "metadata": {"name": DRIVER}}
            self.world.client().create(CSI_DRIVERS, driver)
        annotations = {f"sim.quorate.dev/{name}": value for name, value in (behaviour or {}).items()}
        own = apply_merge_patch(self.workload, {"spec": {"template": {"metadata": {"annotations": annotations}}}})
        manifests = [
            Manifest(f"{o['kind']} {o['metadata']['name']}", own if o is self.workload else o) for o in prepared
        ]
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
        owner = reader.get(RESOURCES[self.workload["kind"]], self.namespace, self.workload["metadata"]["name"])
        assert owner is not None
        owners = (owner, *reader.indexed("replicasets.apps", "owner", owner["metadata"]["uid"]))
        return [pod for o in owners for pod in reader.indexed("pods", "owner", o["metadata"]["uid"])]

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
                if resource == SERVICES or not only_headless or HEADLESS in (obj["metadata"].get("labels") or {}):
                    objects.apply(resource, None, obj, 0)
        return objects


# An API server without controllers, which answers the requests of a check in milliseconds.

DEFINITION = "CustomResourceDefinition"
POLICIES = frozenset({"ValidatingAdmissionPolicy"})


class BareServer:
    """It has RBAC, and no admission except policies: so an object needs neither its namespace nor anything else to exist."""

    def __init__(self) -> None:
        self._server = ApiServer(
            Store(0),
            SimulationLoop(Clock(EPOCH)),
            RandomStreams(0),
            managed_fields=False,
            authorization="rbac",
            disabled_plugins=PLUGIN_NAMES - POLICIES,
        )

    def resource_of(self, obj: Obj) -> APIResource | None:
        """Return the resource of the object's apiVersion and kind; None if it is not served."""
        return self._server.rest_mapper.by_kind(obj["apiVersion"], obj["kind"])

    def create(self, obj: Obj, *, dry_run: bool = False) -> None:
        """Create an object as kubectl apply does, which refuses unknown fields. Raises StatusError."""
        resource = self.resource_of(obj)
        if resource is None:
            raise StatusError("NotFound", f'no matches for kind "{obj["kind"]}" in version "{obj["apiVersion"]}"')
        namespace = str(obj["metadata"].get("namespace") or "default") if resource.namespaced else ""
        meta = {k: v for k, v in obj["metadata"].items() if k != "resourceVersion"}
        options = Options(dry_run=dry_run, field_validation="Strict")
        created = self._server.create(resource, namespace, Body({**obj, "metadata": meta}), options).obj
        if resource.kind == DEFINITION and not dry_run:
            established = {
                "conditions": [{"type": "Established", "status": "True"}],
                "acceptedNames": created["spec"]["names"],
            }
            self._server.put(resource, {**created, "status": {**created["status"], **established}})

    def request(
        self, method: str, path: str, body: Obj | None = None, user: User = ADMIN, **query: str
    ) -> tuple[int, Any]:
        """Send an HTTP request, and return the code and the body of the response."""
        raw = orjson.dumps(body) if body is not None else b""
        response = RequestHandler(self._server).handle(
            HttpRequest(method, path, query, {"content-type": JSON}, raw, user)
        )
        assert isinstance(response, HttpResponse), path
        return response.code, orjson.loads(response.body)
