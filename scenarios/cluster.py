"""The simulated cluster of a scenario, with short methods for the steps that scenarios share."""

import contextlib
import copy
from collections.abc import Callable
from functools import lru_cache
from typing import Any

from quorate.kube.clock import MINUTE, SECOND, Duration
from quorate.kube.errors import StatusError
from quorate.model.evidence import Evidence, LogKey
from quorate.simulator.checkpoint import Checkpoint
from quorate.simulator.faults.injector import fault_named
from quorate.simulator.world import World, WorldConfig, create_world
from scenarios.style import PLAIN, Style

Obj = dict[str, Any]
NAMESPACE = "prod"
SIM = "sim.quorate.dev/"
TELLING = frozenset({"architecture", "calls", "log", "needs-peers"})
"""Annotations with which simulated logs name a problem."""


class ScenarioCluster:
    """`rng` makes the choices that a scenario leaves open; it depends on the seed alone.

    logs    lines of containers that have exited, by LogKey
    count   names given so far; it keeps the names unique
    """

    def __init__(self, seed: int, shape: WorldConfig | None = None, leases: bool = False, style: Style = PLAIN) -> None:
        self.style = style
        self.world: World = create_world(
            seed, shape or WorldConfig(managed_fields=True, nodes=4, zones=2, leader_election=leases)
        )
        self.client = self.world.client(manager="kubectl-client-side-apply")
        self.rng = self.world.rng.stream("play")
        self.logs: dict[LogKey, list[str]] = {}
        self.count = 0
        self.client.create("namespaces", {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": NAMESPACE}})
        self.world.run_for(SECOND)

    # -- create

    def name(self, base: str) -> str:
        self.count += 1
        base = self.style.names.get(base, base)
        return f"{base}{self.count}" if self.count > 1 else base

    def statefulset(
        self,
        base: str = "db",
        replicas: int = 3,
        wait: bool = True,
        service: bool = True,
        claims: bool = True,
        **spec: Any,
    ) -> str:
        """Create a StatefulSet with its headless Service and return its name. `wait`: give it time to become ready."""
        name = self.name(base)
        template = self._template(name, spec.pop("annotations", {}), spec.pop("container", {}), spec.pop("pod", {}))
        body: Obj = {
            "replicas": replicas,
            "serviceName": name,
            "selector": {"matchLabels": {"app": name}},
            "template": template,
        }
        if claims:
            claim = {
                "accessModes": ["ReadWriteOnce"],
                "resources": {"requests": {"storage": "1Gi"}},
                **spec.pop("claim", {}),
            }
            body["volumeClaimTemplates"] = [
                {"metadata": {"name": "data", "annotations": spec.pop("claim_annotations", {})}, "spec": claim}
            ]
        if service:
            self.service(name, headless=True)
        self.create("statefulsets.apps", "apps/v1", "StatefulSet", name, {**body, **spec})
        self.run(20 * SECOND if wait else SECOND)
        return name

    def deployment(self, base: str = "web", replicas: int = 3, wait: bool = True, **spec: Any) -> str:
        name = self.name(base)
        template = self._template(name, spec.pop("annotations", {}), spec.pop("container", {}), spec.pop("pod", {}))
        body: Obj = {"replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template}
        self.service(name)
        self.create("deployments.apps", "apps/v1", "Deployment", name, {**body, **spec})
        self.run(20 * SECOND if wait else SECOND)
        return name

    def _template(self, name: str, *parts: Obj) -> Obj:
        return self.style.template(_template(name, *parts))

    def service(self, name: str, headless: bool = False, selector: dict[str, str] | None = None, **spec: Any) -> None:
        body: Obj = {"selector": selector or {"app": name}, "ports": [{"port": 80, "name": "http"}], **spec}
        if headless:
            body["clusterIP"] = "None"
        self.create("services", "v1", "Service", name, body)

    def create(
        self, resource: str, version: str, kind: str, name: str, spec: Obj, namespace: str = NAMESPACE, **more: Any
    ) -> Obj:
        meta: Obj = {"name": name, **more.pop("metadata", {})}
        if self.world.is_namespaced(resource):
            meta["namespace"] = namespace
        obj: Obj = {"apiVersion": version, "kind": kind, "metadata": meta, **more}
        if spec:
            obj["spec"] = spec
        try:
            return self.client.create(resource, obj)
        except StatusError as refused:
            # Two scenarios in one cluster may create the same class or claim.
            if refused.reason != "AlreadyExists":
                raise
            return self.client.get(resource, meta.get("namespace", ""), name)

    def config_map(self, name: str, **data: str) -> None:
        self.create("configmaps", "v1", "ConfigMap", name, {}, data=data)

    def secret(self, name: str, **data: str) -> None:
        self.create("secrets", "v1", "Secret", name, {}, stringData=data)

    # -- change

    def edit(
        self,
        resource: str,
        name: str,
        change: Callable[[Obj], None],
        namespace: str = NAMESPACE,
        manager: str = "kubectl-edit",
    ) -> None:
        """Read an object, change it and write it back, as `kubectl edit` does."""
        obj = copy.deepcopy(self.client.get(resource, namespace, name))
        change(obj)
        self.world.client(manager=manager).update(resource, obj)

    def annotate_template(self, resource: str, name: str, **annotations: str) -> None:
        """Set annotations for simulated kubelets on the pod template: ready_after="5m" -> sim.quorate.dev/ready-after."""
        self.edit(resource, name, lambda o: _meta(o["spec"]["template"]).update(_sim(annotations)))

    def patch_template(self, resource: str, name: str, change: Callable[[Obj], None]) -> None:
        self.edit(resource, name, lambda o: change(o["spec"]["template"]))

    def set_image(self, resource: str, name: str, image: str) -> None:
        self.patch_template(resource, name, lambda t: t["spec"]["containers"][0].update(image=image))

    def inject(self, fault: str, **arguments: Any) -> Any:
        """Inject one of the faults of `quorate.simulator.faults`."""
        module = fault_named(fault)
        return module.inject(self.world, **module.parse_arguments(arguments))

    def run(self, duration: Duration) -> None:
        self.world.run_for(duration)

    # -- read

    def pods(self, name: str) -> list[Obj]:
        return self.client.list("pods", NAMESPACE, f"app={name}")

    def get(self, resource: str, name: str, namespace: str = NAMESPACE) -> Obj:
        return self.client.get(resource, namespace, name)

    def delete_events(self) -> None:
        """Delete all events, as the API server does after an hour (--event-ttl)."""
        for event in self.client.list("events"):
            try:
                self.client.delete("events", event["metadata"]["namespace"], event["metadata"]["name"])
            except StatusError:
                continue

    def set_previous_log(self, pod: str, container: str, *lines: str, namespace: str = NAMESPACE) -> None:
        """Set the log of a container's previous run."""
        self.logs[namespace, pod, container, True] = list(lines)

    def objects(self) -> list[Obj]:
        objects = self.world.store.objects
        return [obj for resource in sorted(objects.resources()) for obj in objects.list(resource)]

    def evidence(self) -> Evidence:
        return Evidence(self.world.store.objects, self.world.now, source="a world", logs={**self._logs(), **self.logs})

    def _logs(self) -> dict[LogKey, list[str]]:
        """Return what pods log whose annotations let them say something; other simulated logs tell nothing."""
        logs: dict[LogKey, list[str]] = {}
        for pod in self.world.reader.list("pods"):
            meta = pod["metadata"]
            if not any(k.partition(".dev/")[2].partition(".")[0] in TELLING for k in meta.get("annotations") or ()):
                continue
            for container in pod["spec"]["containers"]:
                for previous in (False, True):
                    query = {"tailLines": "50", "previous": str(previous).lower()}
                    with contextlib.suppress(StatusError):
                        lines = self.world.read_log(pod, container["name"], query, self.world.now)
                        logs[meta["namespace"], meta["name"], container["name"], previous] = list(lines)
        return logs

    def settle(self) -> None:
        self.run(3 * MINUTE)


def new_cluster(seed: int, leases: bool = False) -> ScenarioCluster:
    """Return the same as `ScenarioCluster(seed, leases=leases)`. For many clusters of one seed this is much faster."""
    return _started(seed, leases).load()


@lru_cache(maxsize=8)
def _started(seed: int, leases: bool) -> Checkpoint[ScenarioCluster]:
    cluster = ScenarioCluster(seed, leases=leases)
    return Checkpoint(cluster)


def _template(name: str, annotations: dict[str, str], container: Obj, pod: Obj) -> Obj:
    main: Obj = {
        "name": "app",
        "image": "registry.example.com/app:1.0",
        "ports": [{"containerPort": 8080, "name": "http"}],
        "resources": {"requests": {"cpu": "100m", "memory": "128Mi"}},
    }
    return {
        "metadata": {"labels": {"app": name}, "annotations": _sim(annotations)},
        "spec": {"containers": [{**main, **container}], **pod},
    }


def _sim(annotations: dict[str, str]) -> dict[str, str]:
    return {SIM + k.replace("_", "-"): v for k, v in annotations.items()}


def _meta(template: Obj) -> dict[str, str]:
    meta = template.setdefault("metadata", {})
    found: dict[str, str] = meta.setdefault("annotations", {})
    return found
