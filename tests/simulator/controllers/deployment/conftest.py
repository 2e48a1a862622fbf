"""A test bench for Deployments: the Deployment and ReplicaSet controllers share one cache; the test makes pods ready."""

from collections.abc import Callable
from typing import Any

import pytest

from quorate.kube.clock import EPOCH, SECOND
from quorate.kube.errors import StatusError
from quorate.kube.indexer import Indexer
from quorate.kube.times import time_text
from quorate.simulator.controllers import deployment, replicaset
from quorate.simulator.runtime.controller import Action, Create, Plan, RecordEvent
from quorate.simulator.runtime.executor import PlanExecutor

Obj = dict[str, Any]
DEPLOYMENTS, SETS, PODS = "deployments.apps", "replicasets.apps", "pods"
ROLLS = (deployment.CONTROLLERS[0], replicaset.CONTROLLERS[0])


def make_deployment(**spec: Any) -> Obj:
    """A Deployment as the API server would have defaulted it; `surge`, `unavailable` and `image` are short for fields."""
    image = spec.pop("image", "app:1")
    rolling = {"maxSurge": spec.pop("surge", 1), "maxUnavailable": spec.pop("unavailable", 0)}
    labels = {"app": "web"}
    body = {
        "replicas": 3,
        "selector": {"matchLabels": labels},
        "progressDeadlineSeconds": 600,
        "revisionHistoryLimit": 10,
        "strategy": {"type": "RollingUpdate", "rollingUpdate": rolling},
        "template": {"metadata": {"labels": labels}, "spec": {"containers": [{"name": "main", "image": image}]}},
    }
    meta = {"name": "web", "namespace": "default", "uid": "web-uid", "generation": 1}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": meta, "spec": {**body, **spec}}


class Stage:
    def __init__(self, found: Obj) -> None:
        self.cache = Indexer()
        for controller in ROLLS:
            for index in controller.indexes:
                self.cache.add_index(index.resource, index.name, index.values)
        self.now = EPOCH
        self.events: list[str] = []
        self.trail: list[str] = []
        self.refuse: Callable[[str, Obj], str | None] = lambda resource, obj: None
        self.after: Callable[[], None] = lambda: None
        self.executors = {c.name: PlanExecutor(c.name, self, self) for c in ROLLS}  # type: ignore[arg-type]
        self.broken: set[str] = set()
        self._made = 0
        self.put(DEPLOYMENTS, found)

    # State

    @property
    def deployment(self) -> Obj:
        found = self.cache.get(DEPLOYMENTS, "default", "web")
        assert found is not None
        return found

    @property
    def status(self) -> Obj:
        return self.deployment.get("status") or {}

    def reason(self, type: str = "Progressing") -> str | None:
        return next((c["reason"] for c in self.status.get("conditions", []) if c["type"] == type), None)

    @property
    def replica_sets(self) -> list[Obj]:
        return sorted(self.cache.list(SETS), key=lambda one: (self.revision(one), one["metadata"]["name"]))

    def revision(self, one: Obj) -> int:
        return int((one["metadata"].get("annotations") or {}).get("deployment.kubernetes.io/revision", 0))

    def sizes(self) -> list[int]:
        return [one["spec"]["replicas"] for one in self.replica_sets]

    def pods(self) -> list[Obj]:
        return list(self.cache.list(PODS))

    def image(self, pod: Obj) -> str:
        return pod["spec"]["containers"][0]["image"]  # type: ignore[no-any-return]

    # Clients and kubelets

    def put(self, resource: str, obj: Obj) -> Obj:
        meta = obj["metadata"]
        held = self.cache.get(resource, "default", meta["name"])
        if "uid" not in meta:
            self._made += 1
            meta = {**meta, "uid": f"uid-{self._made}", "creationTimestamp": time_text(self.now + self._made * SECOND)}
        revision = self.cache.revision + 1
        obj = {**obj, "metadata": {**meta, "resourceVersion": str(revision)}}
        self.cache.apply(resource, held, obj, revision)
        return obj

    def edit(self, image: str = "", **spec: Any) -> None:
        found = self.deployment
        if image:
            template = found["spec"]["template"]
            spec["template"] = {**template, "spec": {"containers": [{"name": "main", "image": image}]}}
        meta = {**found["metadata"], "generation": found["metadata"]["generation"] + 1}
        self.put(DEPLOYMENTS, {**found, "metadata": meta, "spec": {**found["spec"], **spec}})

    def annotate(self, **annotations: str) -> None:
        found = self.deployment
        held = found["metadata"].get("annotations") or {}
        self.put(DEPLOYMENTS, {**found, "metadata": {**found["metadata"], "annotations": {**held, **annotations}}})

    def set_ready(self, pod: Obj, ready: bool = True) -> None:
        condition = {"type": "Ready", "status": "True" if ready else "False", "lastTransitionTime": time_text(self.now)}
        self.put(PODS, {**pod, "status": {"phase": "Running", "conditions": [condition]}})

    def gone(self) -> None:
        """Remove every terminating pod."""
        for pod in self.pods():
            if "deletionTimestamp" in pod["metadata"]:
                self.cache.apply(PODS, pod, None, self.cache.revision + 1)

    def ready(self) -> None:
        """Make every pending pod ready, except those with a broken image."""
        for pod in self.pods():
            if pod["status"]["phase"] == "Pending" and self.image(pod) not in self.broken:
                self.set_ready(pod)

    # Controllers

    def sync(self, n: int = 0) -> list[tuple[str, Plan]]:
        """Return one controller's plans for all its objects."""
        controller = ROLLS[n]
        out = []
        for obj in list(self.cache.list((DEPLOYMENTS, SETS)[n])):
            snapshot = controller.take_snapshot(self.cache, ("default", obj["metadata"]["name"]), None)
            out.append((controller.name, controller.decide(snapshot, self.now)))
        return out

    def settle(self, most: int = 200) -> None:
        """Run both controllers until neither changes anything."""
        for _ in range(most):
            before = self.cache.revision
            for n in range(2):
                for name, plan in self.sync(n):
                    self.executors[name].execute(plan, self.now)
            if self.cache.revision == before:
                return
        raise AssertionError("not settled")

    def sim(self, most: int = 200) -> None:
        """Run the controllers, remove terminating pods and make pending ones ready until nothing changes."""
        for _ in range(most):
            before = self.cache.revision
            self.settle()
            self.gone()
            self.ready()
            if self.cache.revision == before:
                return
        raise AssertionError("not at rest")

    # API server and event recorder, for the executors

    def record(self, event: RecordEvent, writer: Any, now: int, component: str, message: str | None = None) -> None:
        self.events.append(f"{event.regarding['kind']} {event.reason}: {message or event.message}")

    def _check(self, resource: str, obj: Obj) -> None:
        reason = self.refuse(resource, obj)
        if reason is not None:
            raise StatusError("Forbidden", reason)

    def create(self, resource: str, obj: Obj) -> Obj:
        self._check(resource, obj)
        meta = obj["metadata"]
        if "name" not in meta:
            self._made += 1
            obj = {**obj, "metadata": {**meta, "name": f"{meta['generateName']}{self._made:05}"}}
        if self.cache.get(resource, "default", obj["metadata"]["name"]) is not None:
            raise StatusError("AlreadyExists", "there")
        if resource == PODS:
            obj = {**obj, "status": {"phase": "Pending"}}
            self.trail.append(f"+{self.image(obj)}")
        made = self.put(resource, {**obj, "metadata": {**obj["metadata"], "generation": 1}})
        self.after()
        return made

    def update(self, resource: str, obj: Obj, subresource: str) -> Obj:
        held = self.cache.get(resource, "default", obj["metadata"]["name"])
        assert held is not None
        version = obj["metadata"].get("resourceVersion")
        if version is not None and version != held["metadata"]["resourceVersion"]:
            raise StatusError("Conflict", "changed meanwhile")
        if obj == held:
            return held
        if subresource == "status":
            obj = {**obj, "spec": held["spec"]}
        elif obj["spec"] != held["spec"]:
            generation = held["metadata"].get("generation", 0) + 1
            obj = {**obj, "metadata": {**obj["metadata"], "generation": generation}}
        made = self.put(resource, obj)
        self.after()
        return made

    def patch(self, resource: str, namespace: str, name: str, body: Any, type: str, subresource: str) -> Obj:
        held = self.cache.get(resource, namespace, name)
        assert held is not None
        refs = held["metadata"].get("ownerReferences") or []
        for change in body["metadata"]["ownerReferences"]:
            refs = [r for r in refs if r["uid"] != change["uid"]]
            refs += [] if change.get("$patch") == "delete" else [change]
        return self.put(resource, {**held, "metadata": {**held["metadata"], "ownerReferences": refs}})

    def delete(self, resource: str, namespace: str, name: str, **_: Any) -> Obj:
        held = self.cache.get(resource, namespace, name)
        assert held is not None
        if resource == PODS:
            self.trail.append(f"-{self.image(held)}")
            held = self.put(
                resource, {**held, "metadata": {**held["metadata"], "deletionTimestamp": time_text(self.now)}}
            )
        else:
            self.cache.apply(resource, held, None, self.cache.revision + 1)
        self.after()
        return held


def created(plan: Plan) -> list[Action]:
    return [action for action in plan.actions if isinstance(action, Create)]


@pytest.fixture
def stage() -> Callable[..., Stage]:
    """Return a function that makes a stage with a new Deployment."""
    return lambda **spec: Stage(make_deployment(**spec))


@pytest.fixture
def running() -> Callable[..., Stage]:
    """Return a function that makes a stage with a Deployment whose pods are all ready."""

    def make(**spec: Any) -> Stage:
        on = Stage(make_deployment(**spec))
        on.sim()
        on.events.clear()
        on.trail.clear()
        return on

    return make
