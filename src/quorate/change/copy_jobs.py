"""The Jobs that copy the volumes of one member with rsync, and what their state means.

The copy runs beside the member and mounts both volumes. If no node can mount both, as in two zones, a second Job serves
the old ones. Those are always mounted read-only, which also keeps the kubelet from changing their owners and labels.
"""

import secrets
import zlib
from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any, Literal

from quorate.change.rebind import Found
from quorate.engine.steps import Do, StepId, Stop, Wait
from quorate.engine.view import SetView, all_statuses, why_down
from quorate.kube import Obj
from quorate.kube.clock import HOUR, MINUTE
from quorate.kube.names import ZONE
from quorate.kube.objects import (
    annotations_of,
    field_at,
    has_condition,
    is_controlled_by,
    is_terminating,
    labels_of,
    name_of,
    non_empty,
    resources_of,
    status_of,
    uid_of,
)
from quorate.kube.pod import condition, is_finished, is_ready, node_of, phase
from quorate.kube.selectors import REQUIRED
from quorate.model.command import describe
from quorate.model.fix import Create, ObjectRef
from quorate.model.redaction import sanitize
from quorate.simulator.nodes.csi.driver import FAULT

IMAGE = "instrumentisto/rsync-ssh:alpine3.23-r3"
"""Any image with sh and rsync 3.1.3 or newer will do."""
OF_SET, PURPOSE = "quorate.dev/statefulset", "quorate.dev/purpose"
"""The label with the name of the StatefulSet, and the annotation with the copy for which a Job was made."""
PORT = 8873
FULL = 0.9
"""The part of a smaller volume that the data may fill: file systems need room of their own, and so does the next write."""
Pass = Literal["prepare", "first", "final"]
"""To mount the new volumes only; to copy while the member runs; to copy and compare after it has stopped."""

COPY = r"""set -eu
exact() {
  rsync -aHSX --no-devices --inplace --numeric-ids --delete-before --exclude=/lost+found --modify-window=-1 \
    --filter='+x user.*' --filter='-x *' --timeout=3600 --out-format='%i %n' "$@" "$to/"
}
copy() {
  if [ "$(id -u)" = 0 ]; then exact "$@" "$from/"; return; fi
  # Other users may not change the top directory, so its entries are named. The patterns of a daemon (3.4, 3.5) skip dangling links.
  rsync -dli --delete --max-size=0 --exclude=/lost+found "$from/" "$to/" &&
    exact "$@" --ignore-missing-args "$from"/* "$from"/.[!.]* "$from"/..?*
}
for volume; do
  from=$SOURCE/${volume%=*} to=$TARGET/${volume%=*} limit=${volume#*=}
  case $PASS in
    prepare) continue ;;
    first) # Files vanish (24) and shrink (23) while the member runs.
      for attempt in 1 2 3; do code=0; copy >/dev/null || code=$?; [ $code = 23 ] || break; done
      [ $code = 0 ] || [ $code = 24 ] || exit $code ;;
    final)
      copy >/dev/null
      for attempt in 1 2 3; do
        changes=$(copy --checksum && exact --dry-run "$from/")
        changes=$(echo "$changes" | grep '^[<>ch*]') || break
        [ $attempt != 3 ] || { echo "the checksums still differ: $changes" | head -3; exit 1; }
      done ;;
  esac
  used=$(du -sk "$to" 2>/dev/null | cut -f1)
  [ "$limit" = 0 ] || [ "$used" -le "$limit" ] || { echo "the data does not fit: $used KiB, and there is room for $limit"; exit 1; }
done
sync -f "$TARGET"/* 2>/dev/null || sync
"""
SERVE = r"""set -eu
umask 077
cd "${TMPDIR:-/tmp}"
echo "quorate:$RSYNC_PASSWORD" >users
printf '%s\n' 'use chroot = no' 'munge symlinks = no' 'numeric ids = yes' 'reverse lookup = no' >conf
[ "$(id -u)" != 0 ] || printf '%s\n' 'uid = 0' 'gid = 0' >>conf
printf '%s\n' '[old]' "path = $0" 'read only = yes' 'list = no' 'auth users = quorate' "secrets file = $PWD/users" >>conf
exec rsync --daemon --no-detach --config="$PWD/conf" --log-file=/dev/null "$@" </dev/null
"""
"""Its arguments are the folder to serve, and options of the daemon."""


def job_refs(view: SetView) -> tuple[ObjectRef, ObjectRef]:
    """Return the Job that copies and the one that serves. Their names become label values, which have 63 characters."""
    name = view.name if len(view.name) <= 48 else f"{view.name[:40]}{zlib.crc32(view.name.encode()):08x}"
    return ObjectRef("Job", view.namespace, f"quorate-copy-{name}"), ObjectRef(
        "Job", view.namespace, f"quorate-send-{name}"
    )


def secret_ref(view: SetView) -> ObjectRef:
    return ObjectRef("Secret", view.namespace, job_refs(view)[1].name)


def remove_jobs(view: SetView, found: Found) -> Do | None:
    """Return the deletion of a Job that is left."""
    return next(
        (_deletion(found[ref]) for ref in job_refs(view) if ref in found and not is_terminating(found[ref])), None
    )


def owned_by_record(view: SetView, ref: ObjectRef, api_version: str, **fields: Any) -> Create:
    """Return the creation of an object that Kubernetes deletes when the change has ended."""
    assert view.record is not None
    owner = {"apiVersion": "v1", "kind": "ConfigMap", "name": name_of(view.record), "uid": uid_of(view.record)}
    meta = {"name": ref.name, "namespace": ref.namespace, "ownerReferences": [owner], **fields.pop("metadata", {})}
    return Create(ref, {"apiVersion": api_version, "kind": ref.kind, "metadata": meta, **fields})


@dataclass(frozen=True)
class Copy:
    """One copy of the volumes of `pod`.

    volumes     by claim template: (the old PVC, the new PVC, the KiB that the data may have; 0 for any)
    zone        where the new volumes are created; "" for anywhere
    is_remote   whether the pod's node cannot mount them
    """

    view: SetView
    found: Found
    pod: Obj
    volumes: Mapping[str, tuple[str, str, int]]
    kind: Pass
    image: str
    zone: str = ""
    is_remote: bool = False

    def next_step(self, summary: str) -> Do | Wait | Stop | None:
        """Return None if this copy has succeeded. One that was made for another pod or PVC of the same name never counts."""
        copier, source = job_refs(self.view)[0], "/old"
        targets = ", ".join(uid_of(self.view.claims[new]) for _, new, _ in self.volumes.values())
        purpose = (
            f"{self.kind} copy of pod {uid_of(self.pod)} to {'remote' if self.is_remote else 'local'} PVC {targets}"
        )
        job = self.found.get(copier)
        if job is not None and annotations_of(job).get(PURPOSE) == purpose and not is_terminating(job):
            return None if has_condition(job, "Complete") else self._until_ended(job)
        if leftover := self._make_room(copier):
            return leftover
        if self.is_remote and self.kind != "prepare":
            if not isinstance(address := self._served(), str):
                return address
            source = f"rsync://quorate@{f'[{address}]' if ':' in address else address}:{PORT}/old"
        limits = [f"{template}={limit}" for template, (_, _, limit) in self.volumes.items()]
        env = [
            {"name": name, "value": value}
            for name, value in (("PASS", self.kind), ("SOURCE", source), ("TARGET", "/new"))
        ]
        container = {
            "command": ["sh", "-c", COPY.replace("$(", "$$("), "copy", *limits],
            "env": env + self._password * source.startswith("rsync"),
        }
        sides = ("new",) if self.is_remote or self.kind == "prepare" else ("old", "new")
        id = StepId("CopyVolumes", ObjectRef.of(self.pod), self.kind)
        return Do(summary, self._job(copier, purpose, container, sides), step=id)

    def _served(self) -> Do | Wait | Stop | str:
        """Return the address at which the old volumes are served, or the next step towards that."""
        ref, secret, purpose = job_refs(self.view)[1], secret_ref(self.view), f"serve pod {uid_of(self.pod)}"
        if secret not in self.found:
            creation = owned_by_record(self.view, secret, "v1", stringData={"password": secrets.token_hex(24)})
            return Do(f"create {secret.argument}", creation, is_minor=True)
        job = self.found.get(ref)
        if job is None or annotations_of(job).get(PURPOSE) != purpose or is_terminating(job):
            probe = {"tcpSocket": {"port": PORT}, "periodSeconds": 1}
            container = {
                "command": ["sh", "-c", SERVE.replace("$(", "$$("), "/old", f"--port={PORT}"],
                "env": self._password,
                "readinessProbe": probe,
            }
            creation = self._job(ref, purpose, container, ("old",))
            id = StepId("ServeVolumes", ref, purpose)
            return self._make_room(ref) or Do(f"create {ref.argument}", creation, step=id, is_minor=True)
        pod = self._pod_of(job)
        return str(status_of(pod)["podIP"]) if pod is not None and is_ready(pod) else self._until_ended(job)

    def _make_room(self, ref: ObjectRef) -> Do | Wait | None:
        """Two copies must not write to the same volume."""
        if (job := self.found.get(ref)) is not None and not is_terminating(job):
            return _deletion(job)
        pods = [
            pod for pod in self.view.other_pods if labels_of(pod).get("job-name") == ref.name and not is_finished(pod)
        ]
        if job is None and not pods:
            return None
        hint = f"if {node_of(pods[0])} is lost for good, delete that node; else abort" if pods else ""
        return Wait(f"until the earlier {ref.argument} is gone", 2 * MINUTE, hint, is_brief=True, about=(*pods, job))

    def _pod_of(self, job: Obj) -> Obj | None:
        return next((pod for pod in self.view.other_pods if is_controlled_by(pod, job)), None)

    def _until_ended(self, job: Obj) -> Wait | Stop:
        ref, pod = ObjectRef.of(job), self._pod_of(job)
        ended = [field_at(status, "state", "terminated") for status in all_statuses(pod or {})]
        if has_condition(job, "Failed") or any(one.get("exitCode") for one in ended) or is_terminating(pod or job):
            return Stop(f"the copy of {name_of(self.pod)} has failed: {_why_failed(pod, ended)}")
        if pod is not None and is_ready(pod):
            return Wait(f"until the data of {name_of(self.pod)} is copied", 48 * HOUR, is_brief=self.kind == "final")
        if ended and all(ended):
            return Wait(f"until {ref.argument} is complete", is_brief=True)
        if pod is not None and phase(pod) == "Running":
            node = f"see {describe('node', node_of(pod))}"
            return Wait(
                f"until {ref.argument} is ready", 2 * MINUTE, node, detail="its node may be lost", is_brief=True
            )
        problem = why_down(pod) or (condition(pod, "PodScheduled") or {}).get("message") if pod else "it has no pod"
        hint = (
            "to use another image, pass --copy-image"
            if "Image" in (problem or "")
            else f"see {describe('pvc', *(new for _, new, _ in self.volumes.values()), n=ref.namespace)}"
        )
        within = 2 * MINUTE if self.kind == "final" or not pod or why_down(pod) else 10 * MINUTE
        about = [*(self.view.claims[new] for _, new, _ in self.volumes.values()), pod or job]
        return Wait(
            f"until {ref.argument} runs", within, hint, detail=sanitize(problem or ""), is_brief=True, about=about
        )

    @property
    def _password(self) -> list[Obj]:
        source = {"secretKeyRef": {"name": secret_ref(self.view).name, "key": "password"}}
        return [{"name": "RSYNC_PASSWORD", "valueFrom": source}]

    def _job(self, ref: ObjectRef, purpose: str, container: Obj, sides: tuple[str, ...]) -> Create:
        member = self.pod["spec"]
        claims = [(side, template, names[side == "new"]) for template, names in self.volumes.items() for side in sides]
        volumes = [
            {"name": f"{side}-{number}", "persistentVolumeClaim": {"claimName": claim, "readOnly": side == "old"}}
            for number, (side, _, claim) in enumerate(claims)
        ]
        mounts = [
            {"name": f"{side}-{number}", "mountPath": f"/{side}/{template}", "readOnly": side == "old"}
            for number, (side, template, _) in enumerate(claims)
        ]
        # A quota may demand limits. Then the member has them too.
        limits = {
            name: most
            for name, most in (("cpu", "1"), ("memory", "512Mi"))
            if name in resources_of(member["containers"][0], "limits")
        }
        resources = non_empty(requests={"cpu": "10m", "memory": "32Mi"}, limits=limits)
        of_pod, of_container = _identity(self.pod)
        container = {
            "name": "rsync",
            "image": self.image,
            **container,
            "resources": resources,
            "securityContext": of_container,
            "terminationMessagePolicy": "FallbackToLogsOnError",
            "volumeMounts": mounts,
        }
        spec = {
            **{
                key: member[key]
                for key in ("imagePullSecrets", "nodeSelector", "serviceAccountName", "tolerations")
                if key in member
            },
            **self._place(is_beside="old" in sides or not self.is_remote),
            "automountServiceAccountToken": False,
            "containers": [container],
            "restartPolicy": "Never",
            "securityContext": of_pod,
            "terminationGracePeriodSeconds": 1,
            "volumes": volumes,
        }
        # A sidecar would keep the Job from ending, and an autoscaler would evict it. No program runs in a simulated cluster.
        notes = {
            "linkerd.io/inject": "disabled",
            "cluster-autoscaler.kubernetes.io/safe-to-evict": "false",
            "karpenter.sh/do-not-disrupt": "true",
        }
        notes |= {FAULT: "Succeeded"} if "new" in sides else {}
        labels = {OF_SET: self.view.name, "sidecar.istio.io/inject": "false"}
        template = {"metadata": {"labels": labels, "annotations": notes}, "spec": spec}
        meta = {"labels": {"app.kubernetes.io/managed-by": "quorate"}, "annotations": {PURPOSE: purpose}}
        return owned_by_record(
            self.view, ref, "batch/v1", metadata=meta, spec={"backoffLimit": 0, "template": template}
        )

    def _place(self, *, is_beside: bool) -> Obj:
        """A volume is created where its first pod runs, so that must be a place for the member."""
        if is_beside:  # Not by nodeName: only the scheduler starts the provisioning.
            term = {"matchFields": [{"key": "metadata.name", "operator": "In", "values": [node_of(self.pod)]}]}
            return {"affinity": {"nodeAffinity": {REQUIRED: {"nodeSelectorTerms": [term]}}}}
        own = field_at(self.view.obj, "spec", "template", "spec")
        selector = {**(own.get("nodeSelector") or {}), **({ZONE: self.zone} if self.zone else {})}
        affinity = {kind: rules for kind, rules in field_at(own, "affinity").items() if kind != "podAffinity"}
        return non_empty(nodeSelector=selector, affinity=affinity)


def _identity(pod: Obj) -> tuple[Obj, Obj]:
    """Return the security contexts of a copy: root, who keeps all owners, unless the member declares that it must not be."""
    of_pod, container = field_at(pod, "spec", "securityContext"), pod["spec"]["containers"][0]
    own = {**of_pod, **field_at(container, "securityContext")}
    seen = next((field_at(s, "user", "linux") for s in all_statuses(pod) if s["name"] == container["name"]), {})
    user, group = own.get("runAsUser", seen.get("uid")), own.get("runAsGroup", seen.get("gid"))
    common = {"seccompProfile": {"type": "RuntimeDefault"}, **non_empty(seLinuxOptions=own.get("seLinuxOptions"))}
    if not (own.get("runAsNonRoot") and user):
        return {**common, "runAsUser": 0}, {"allowPrivilegeEscalation": False}
    groups = non_empty(runAsGroup=group, fsGroup=own.get("fsGroup"), supplementalGroups=own.get("supplementalGroups"))
    context = {**common, **groups, "runAsNonRoot": True, "runAsUser": user, "fsGroupChangePolicy": "OnRootMismatch"}
    return context, {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}


def _why_failed(pod: Obj | None, ended: list[Obj]) -> str:
    if pod is None or is_terminating(pod):
        return "its pod was deleted"
    state = ended[0] if ended else {}
    lines = sanitize(state.get("message") or status_of(pod).get("message") or "").splitlines()
    return "\n".join(lines[-4:]) or f"{state.get('reason') or 'Error'}, exit code {state.get('exitCode')}"


def _deletion(job: Obj) -> Do:
    return Do.delete(f"delete job/{name_of(job)}", job, is_minor=True)
