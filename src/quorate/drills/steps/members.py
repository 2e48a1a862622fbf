"""Steps on single members: their pods, processes and volumes."""

from collections.abc import Sequence
from contextlib import suppress

from quorate.drills.drill_runner import DrillRunner
from quorate.drills.steps.arguments import Members
from quorate.drills.steps.errors import NotApplicableError, StepError
from quorate.kube import Obj
from quorate.kube.claims import PROVISIONED_BY, storage_class_name
from quorate.kube.clock import SECOND
from quorate.kube.errors import StatusError
from quorate.kube.pod import is_terminating
from quorate.kube.times import micro_time_text
from quorate.model.workload import Workload
from quorate.simulator.nodes.simulated.annotations import KILLED_AT

CLAIMS = "persistentvolumeclaims"


def delete_pod(run: DrillRunner, of: Members = "leader") -> None:
    """Delete the pods of these members at the same time. Budgets do not prevent that."""
    for name in run.select(of):
        run.delete_pod(name)


def kill(run: DrillRunner, of: Members = "leader") -> None:
    """Kill the containers of these members, as the kernel does without memory. The kubelet restarts them in place."""
    for name in run.select(of):
        run.annotate_pod(name, KILLED_AT, micro_time_text(run.world.now))
    run.world.run_for(SECOND)


def lose_volume(run: DrillRunner, of: Members = "leader") -> None:
    """The disks of these members are gone: an operator deletes their claims and pods, and new ones begin empty.

    If the others do not admit an empty member by themselves, the operator takes care of that, too.
    """
    workloads = run.application.spec.workloads
    if run.application.spec.has_volumes and not any(w.claim_templates or w.shared_claim for w in workloads):
        raise NotApplicableError("its volumes are not from claims, so none can be replaced by an empty one")
    begin_empty(run, run.select(of))


def begin_empty(run: DrillRunner, names: Sequence[str]) -> None:
    """Delete the claims and the pods of these members, and let the others admit them without data."""
    pods = run.member_pods()
    shared = {w.shared_claim for w in run.application.spec.workloads}
    for name in names:
        for volume in pods[name]["spec"].get("volumes") or ():
            claim = (volume.get("persistentVolumeClaim") or {}).get("claimName") or ""
            if claim.endswith(f"-{name}") and claim not in shared:
                with suppress(StatusError):  # a claim that is deleted already
                    _provide_disk(run, run.client.get(CLAIMS, run.workload.namespace, claim))
                    run.client.delete(CLAIMS, run.workload.namespace, claim)
        run.delete_pod(name)
    for workload in run.application.spec.workloads:
        if workload.shared_claim:
            _replace_claim(run, workload)
    if not run.application.model.admits_empty:
        run.application.model.admits_empty = True
        run.log.notes.append(f"somebody must {run.application.spec.manual_step('lost disk')}")


def _replace_claim(run: DrillRunner, workload: Workload) -> None:
    """Delete the claim that all pods share with these pods, and apply its manifest again when it is gone."""
    namespace, name = workload.namespace, workload.shared_claim
    old = run.client.get(CLAIMS, namespace, name)
    _provide_disk(run, old)
    run.client.delete(CLAIMS, namespace, name)
    for pod in run.application.all_pods(workload):
        if not is_terminating(pod):
            run.client.delete("pods", namespace, pod["metadata"]["name"])
    if not run.wait(lambda: run.world.reader.get(CLAIMS, namespace, name) is None, "10m"):
        raise StepError(f"claim {name} is still in use 10m after it was deleted")
    spec = {k: v for k, v in old["spec"].items() if k != "volumeName"}
    meta = {"name": name, "namespace": namespace}
    run.client.create(CLAIMS, {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": meta, "spec": spec})


def _provide_disk(run: DrillRunner, claim: Obj) -> None:
    """Add an empty volume like that of the claim if somebody made it by hand and there is no other one of its class."""
    volumes = {v["metadata"]["name"]: v for v in run.world.reader.list("persistentvolumes")}
    old = volumes.get(claim["spec"].get("volumeName", ""))
    if old is None or PROVISIONED_BY in (old["metadata"].get("annotations") or {}):
        return
    is_same = (
        storage_class_name(v) == storage_class_name(old) for v in volumes.values() if not v["spec"].get("claimRef")
    )
    if not any(is_same):
        meta = {"name": f"{old['metadata']['name']}-new", "labels": old["metadata"].get("labels") or {}}
        spec = {k: v for k, v in old["spec"].items() if k != "claimRef"}
        run.client.create("persistentvolumes", {**old, "metadata": meta, "spec": spec, "status": {}})
