"""Follows the changes of a cluster's objects, and reports which workloads changed.

A workload is synced only when a change affects it or its timer expires, so a quiet cluster costs nothing.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, field

from quorate.diagnose.api import Diagnosis
from quorate.kube import Obj
from quorate.kube.budgets import BUDGETS, Budget
from quorate.kube.claims import CLAIMS, VOLUME_ATTACHMENTS, by_volume
from quorate.kube.clock import Duration, Instant
from quorate.kube.indexer import Indexer, key_of
from quorate.kube.objects import labels_of, name_of
from quorate.kube.pod import condition, is_ready, is_terminating
from quorate.kube.selectors import SelectorIndex, selector
from quorate.kube.stateful_sets import RECORD_LABEL, RECORD_PREFIX
from quorate.kube.times import human_duration
from quorate.model.events import created_at, deleted_at
from quorate.model.parts import Part, parts_in
from quorate.model.pod_owner import parts_of, workload_id
from quorate.model.status.answers import Answers
from quorate.model.status.unfinished import UnfinishedChange
from quorate.model.workload import RESOURCES as OWNERS
from quorate.monitoring.group_metrics import GroupMeasurement
from quorate.monitoring.slo.objective import DEFAULT_PERIOD, LONGEST, Objective
from quorate.watch import backup_jobs, groups
from quorate.watch.backup_jobs import CRON_JOBS
from quorate.watch.changes import ChangeRecords
from quorate.watch.groups import DEPLOYMENTS, SETS, Group, node_of, workloads_of_pod
from quorate.watch.node_failures import BY_ZONE, zones_of
from quorate.watch.replication import GroupTracker, Poll
from quorate.watch.service import Outage, Outages, Service, ready_changed_at
from quorate.watch.state import Alert, DisruptionBudget, Entry, Node, Workload
from quorate.watch.tracker import SLOW_RESYNC, Tracker, entries_between

RESOURCES = (
    SETS,
    DEPLOYMENTS,
    "pods",
    CLAIMS,
    BUDGETS,
    "nodes",
    VOLUME_ATTACHMENTS,
    "configmaps",
    "services",
    "namespaces",
    CRON_JOBS,
)

Change = tuple[str, Obj | None, Obj | None]
"""(resource, old object, new object)."""


@dataclass(slots=True)
class Step:
    """What has changed.

    outages   by workload: (an instant, all outages that start then or later)
    touched   the workloads whose objects have changed, so that their diagnosis is stale
    nodes     None if they are the same
    """

    changed: list[Workload] = field(default_factory=list)
    removed: list[str] = field(default_factory=list)
    entries: list[Entry] = field(default_factory=list)
    outages: dict[str, tuple[Instant, list[Outage]]] = field(default_factory=dict)
    touched: set[str] = field(default_factory=set)
    nodes: tuple[Node, ...] | None = None


def _declared(obj: Obj | None) -> object:
    """Return the fields of a StatefulSet or Service that determine its application."""
    return obj and (obj.get("spec"), obj["metadata"].get("annotations"))


class Monitor:
    """`outages`: by workload, those recorded by an earlier run. The first `step` takes all objects of the cluster."""

    def __init__(
        self,
        objectives: Iterable[Objective] = (),
        outages: Mapping[str, Sequence[Outage]] | None = None,
        period: Duration = DEFAULT_PERIOD,
        selects: Callable[[Obj], bool] = bool,
        context: str = "",
    ) -> None:
        """`period` is that of the default SLO. Workloads that `selects` rejects are not reported, but count for shared quorums.

        `context` is kubectl's name of the cluster.
        """
        self._selects, self._context = selects, context
        self.measurements: dict[str, GroupMeasurement] = {}
        """Of each group, by its first workload."""
        self._evidence: dict[str, Answers] = {}
        self._default = [Objective("", period=period)]
        self.objects = Indexer()
        self.objects.add_index("pods", groups.INDEX, workloads_of_pod)
        self.objects.add_index(VOLUME_ATTACHMENTS, "volume", by_volume)
        self.objects.add_index("nodes", BY_ZONE, zones_of)
        self._objectives: dict[str, list[Objective]] = {}
        for objective in objectives:
            if (of := objective.availability) is not None:
                self._objectives.setdefault(workload_id("StatefulSet", of.namespace, of.statefulset), []).append(
                    objective
                )
        self._earlier = dict(outages or {})
        self._trackers: dict[str, Tracker] = {}
        self.config_maps: dict[str, tuple[Obj, ...]] = {}
        self._due: dict[str, Instant] = {}
        self._records = ChangeRecords()
        self._stalled: set[UnfinishedChange] = set()
        self._failing_backups: dict[str, Workload] = {}
        self._budgets: dict[str, SelectorIndex] = {}
        self._parts: dict[str, dict[str, Part]] = {}
        """By namespace and name. They are kept until a spec, a Service or a ConfigMap changes."""
        self._step, self._is_first = Step(), True
        self.failures: dict[str, str] = {}
        """The workloads and objects whose processing raised an exception, with the error. The others are still watched."""

    def step(self, changes: Iterable[Change], since: Instant, now: Instant) -> Step:
        """Apply changes that happened between `since` and `now`; those of one resource are in their order."""
        step = self._step
        # Pods last: a StatefulSet that is scaled down or deleted explains why its pods terminate.
        for resource, old, new in sorted(changes, key=lambda change: change[0] == "pods"):
            namespace, name = key_of(new or old or {})
            label = f"{resource} {namespace}/{name}"
            self.failures.pop(label, None)
            try:
                self._apply(resource, self.objects.get(resource, namespace, name), new, since, now)
            except Exception as error:
                self.failures |= {label: repr(error)} if new is not None else {}
        if (stalled := self._records.stalled(now)) != self._stalled:
            self._stalled = stalled
            self._due |= dict.fromkeys(self._trackers, 0)
        for id in sorted(step.touched | {id for id, due in self._due.items() if due <= now}):
            self.failures.pop(id, None)
            try:
                if parts_of(id)[0] == backup_jobs.KIND:
                    self._sync_backup(id, now)
                else:
                    self._sync(id, since, now)
            except Exception as error:
                self.failures[id] = repr(error)
                self._mark_unknown(id, now)
        step.touched &= self._trackers.keys()
        if step.nodes is not None:
            step.nodes = tuple(map(node_of, self.objects.list("nodes")))
        reported = (e for e in step.entries if e.workload in step.removed or self._is_reported(e.workload))
        step.entries = sorted(reported, key=lambda entry: entry.at)
        self._step, self._is_first = Step(), False
        return step

    def take_diagnosis(self, id: str, diagnosis: Diagnosis) -> None:
        """It shows in the next step."""
        if id in self._trackers:
            self._trackers[id].take(diagnosis)
            self._due[id] = 0

    def take_poll(self, ids: Sequence[str], poll: Poll | None) -> None:
        """Take the answers of the application with these workloads; None if they no longer form one."""
        for tracker in filter(None, map(self._trackers.get, ids)):
            if poll is None or tracker.replicated is None:
                tracker.replicated = GroupTracker(poll, tracker.id == ids[0]) if poll else None
            else:
                tracker.replicated.take(poll, tracker.id == ids[0])
            self._due[tracker.id] = 0

    def take_config_maps(self, id: str, config_maps: tuple[Obj, ...]) -> None:
        """Take the ConfigMaps of a StatefulSet with their contents, also before its first step."""
        self.config_maps[id] = config_maps
        self._discover_again(parts_of(id)[1])

    def take_alerts(self, received: Mapping[str, tuple[Alert, ...]]) -> None:
        """Take all alerts that Alertmanager has sent, by workload."""
        for id, tracker in self._trackers.items():
            if tracker.received != (alerts := received.get(id, ())):
                tracker.received, self._due[id] = alerts, 0

    def answers(self) -> Answers:
        """Return those that diagnoses should use. Thread-safe."""
        return {pod: own for answers in self._evidence.copy().values() for pod, own in answers.items()}

    def workloads(self) -> list[Workload]:
        """Return the workloads as they were last reported. Thread-safe."""
        return [shown for tracker in self._trackers.copy().values() if (shown := tracker.shown)]

    def owners(self) -> list[Obj]:
        """Return what `selects` is asked about: one object for each workload."""
        return [tracker.subject for tracker in self._trackers.values() if tracker.subject]

    def _is_reported(self, id: str) -> bool:
        return id in self._failing_backups or (id in self._trackers and self._trackers[id].shown is not None)

    def unmatched(self, namespace: str = "") -> list[str]:
        """Return the StatefulSets that an SLO names but that do not exist, in this namespace or in any."""
        return [id for id in self._objectives if id not in self._trackers and namespace in ("", parts_of(id)[1])]

    # -- changes

    def _apply(self, resource: str, old: Obj | None, new: Obj | None, since: Instant, now: Instant) -> None:
        is_same = old == new  # A new list repeats every object.
        if old is not None or new is not None:
            self.objects.apply(resource, old, new, 0)
        if resource == "pods" and not is_same:
            self._on_pod(old, new, since, now)
        elif not is_same:
            if resource in ("configmaps", "nodes") and self._records.update(old, new, now):
                self._due |= dict.fromkeys(self._trackers, 0)
            if resource in (SETS, "services") and _declared(old) != _declared(new):
                self._discover_again(key_of(new or old or {})[0])
            self._step.touched.update(self._concerned(resource, old, new, now))

    def _on_pod(self, old: Obj | None, new: Obj | None, since: Instant, now: Instant) -> None:
        """Time outages by the pod's own timestamps: on a fast clock, two steps are minutes apart."""
        pod = new or old
        assert pod is not None
        was_ready, ready = old is not None and is_ready(old), new is not None and is_ready(new)
        stamp = ready_changed_at(pod) if new is not None else deleted_at(pod)
        at = max(since, min(now, stamp or now))  # The clock of a node may be wrong.
        for id in {*(workloads_of_pod(old) if old else ()), *workloads_of_pod(pod)}:
            self._step.touched.add(id)
            if (tracker := self._trackers.get(id)) is None:
                continue
            if parts_of(id)[0] not in OWNERS and new is None:
                tracker.gone[name_of(pod)] = pod, now
            if (new is None or is_terminating(new)) and old is not None and not is_terminating(old):
                if self._is_drained(pod):
                    tracker.service.plan(f"{pod['spec']['nodeName']} is being drained", now)
                    self._records.note_eviction(now)
            elif ready and not was_ready and (kind := self._change_of(id)):
                if name_of(pod) not in tracker.restarted:  # A crash and recovery is not progress.
                    tracker.service.plan(f"quorate {kind} in progress", now)
                tracker.restarted.add(name_of(pod))
            for concerned in (tracker, *self._others(tracker)) if ready != was_ready else ():
                self._due[concerned.id] = 0
                if (group := self._group(concerned, now)) is not None:
                    self._observe(concerned, group, at, since)

    def _is_drained(self, pod: Obj) -> bool:
        node = self.objects.get("nodes", "", pod["spec"].get("nodeName") or "")
        if node is None or not is_ready(node):
            return False
        is_evicted = (condition(pod, "DisruptionTarget") or {}).get("reason") == "EvictionByEvictionAPI"
        # Autoscalers taint a node instead of cordoning it.
        is_tainted = any(taint.get("effect") == "NoSchedule" for taint in node["spec"].get("taints") or ())
        return node_of(node).cordoned or (is_evicted and is_tainted)

    def _change_of(self, id: str) -> str:
        """Return the kind of the change that is recorded for a workload; "" if there is none."""
        kind, namespace, name = parts_of(id)
        record = self.objects.get("configmaps", namespace, RECORD_PREFIX + name) if kind == "StatefulSet" else None
        return str(labels_of(record).get(RECORD_LABEL) or "") if record is not None else ""

    def _concerned(self, resource: str, old: Obj | None, new: Obj | None, now: Instant) -> Iterator[str]:
        obj = new or old
        assert obj is not None
        namespace, name = key_of(obj)
        if resource in (SETS, DEPLOYMENTS):
            yield workload_id("StatefulSet" if resource == SETS else "Deployment", namespace, name)
        elif resource == CRON_JOBS:
            yield workload_id(backup_jobs.KIND, namespace, name)
        elif resource == "nodes" and (old is None or new is None or node_of(old) != node_of(new)):
            self._step.nodes = ()
            yield from self._of_pods("node", name)
        elif resource == VOLUME_ATTACHMENTS:
            yield from self._of_pods("node", obj["spec"].get("nodeName") or "", only_unready=True)
        elif resource == CLAIMS:
            yield from self._of_pods("claim", f"{namespace}/{name}")
            words = name.split("-")[:-1]  # TEMPLATE-STATEFULSET-ORDINAL; the pod may be missing
            yield from (f"{namespace}/{'-'.join(words[first:])}" for first in range(1, len(words)))
        elif resource == BUDGETS:
            yield from self._of_budget(namespace, old, new)
        elif resource == "services" and (old is None or new is None) and not self._is_first:
            sets = self.objects.list(SETS, namespace)
            yield from (f"{namespace}/{name_of(s)}" for s in sets if s["spec"].get("serviceName") == name)
        elif resource == "configmaps" and name.startswith(RECORD_PREFIX):
            id = workload_id("StatefulSet", namespace, name.removeprefix(RECORD_PREFIX))
            if id in self._trackers and new is not None and (kind := self._change_of(id)):
                self._trackers[id].service.plan(f"quorate {kind} in progress", now)
                self._trackers[id].restarted.clear()
            yield id
        elif resource == "namespaces" and (new is None or is_terminating(new)):
            yield from (id for id in self._trackers if id.startswith(f"{name}/"))

    def _of_pods(self, index: str, value: str, *, only_unready: bool = False) -> Iterator[str]:
        for pod in self.objects.indexed("pods", index, value):
            if not (only_unready and is_ready(pod)):
                yield from workloads_of_pod(pod)

    def _of_budget(self, namespace: str, old: Obj | None, new: Obj | None) -> Iterator[str]:
        if old is None or new is None or old["spec"] != new["spec"]:
            self._budgets.pop(namespace, None)
        selectors = [selector(budget["spec"].get("selector")) for budget in (old, new) if budget is not None]
        for pod in self.objects.list("pods", namespace) if not self._is_first else ():
            if any(s.matches(labels_of(pod)) for s in selectors):
                yield from workloads_of_pod(pod)

    # -- applications

    def _discover_again(self, namespace: str) -> None:
        if self._parts.pop(namespace, None) is not None:
            self._due |= {id: 0 for id in self._trackers if parts_of(id)[:2] == ("StatefulSet", namespace)}

    def _part(self, id: str) -> Part | None:
        kind, namespace, name = parts_of(id)
        if kind != "StatefulSet":
            return None
        if namespace not in self._parts:
            lists = {resource: self.objects.list(resource, namespace) for resource in (SETS, "services")}
            known = {key_of(c): c for s in lists[SETS] for c in self.config_maps.get("/".join(key_of(s)), ())}
            self._parts[namespace] = {}
            with suppress(Exception):  # Then each is evaluated alone, and only the malformed one fails.
                self._parts[namespace] = parts_in(namespace, {**lists, "configmaps": known.values()})
        return self._parts[namespace].get(name)

    def _others(self, tracker: Tracker) -> list[Tracker]:
        """Return those of the other StatefulSets of its application."""
        part = self._part(tracker.id)
        ids = (workload_id(w.kind, w.namespace, w.name) for w in part.application.workloads) if part else ()
        return [self._trackers[id] for id in ids if id != tracker.id and id in self._trackers]

    def _up_beside(self, tracker: Tracker) -> set[str] | None:
        """Return the ready pods of its application. None while another of its StatefulSets starts or scales up."""
        if tracker.part is None or any(o.service.counted < o.service.wanted for o in self._others(tracker)):
            return None
        ids = (workload_id(other.kind, other.namespace, other.name) for other in tracker.part.others)
        return {key_of(p)[1] for id in ids for p in self.objects.indexed("pods", groups.INDEX, id) if is_ready(p)}

    # -- one workload

    def _group(self, tracker: Tracker, now: Instant) -> Group | None:
        kind, namespace, name = parts_of(tracker.id)
        owner = self.objects.get(OWNERS[kind], namespace, name) if kind in OWNERS else None
        doubt = groups.why_orphaned(self.objects, tracker.id, now) if owner is None else ""
        if doubt and not tracker.doubt:
            self._step.entries.append(Entry(now, tracker.id, "member", doubt))
        tracker.doubt = doubt
        is_resized = owner is None and self._change_of(tracker.id) == "resize"  # A resize briefly deletes it.
        if not (is_resized or tracker.doubt):
            tracker.owner = owner
        elif tracker.owner is None or tracker.doubt:  # Only its pods show what it was.
            tracker.owner = groups.deleted_set(self.objects, tracker.id)
        if owner is not None:
            tracker.part = self._part(tracker.id)
        tracker.gone = {name: gone for name, gone in tracker.gone.items() if now - gone[1] < groups.REMEMBERED}
        return groups.group_of(self.objects, tracker.id, tracker.owner, tracker.gone, now)

    def _observe(self, tracker: Tracker, group: Group, at: Instant, since: Instant) -> None:
        service, was_down = tracker.service, tracker.service.down_since
        tracker.observe(group, self._up_beside(tracker), at, since)
        if was_down is None and service.down_since is not None:
            outage = tracker.replicated.replication().outage if tracker.replicated and service.broken_since else ""
            reason = f"but {outage}" if outage else f"needs {service.needed}"
            text = f"down: {group.ready} of {group.wanted} ready, {reason}"
            self._step.entries.append(Entry(service.down_since, tracker.id, "down", text))
        elif was_down is not None and service.down_since is None and group.wanted:
            text = f"available again after {human_duration(max(0, at - was_down))}"
            self._step.entries.append(Entry(at, tracker.id, "recovered", text))

    def _sync(self, id: str, since: Instant, now: Instant) -> None:
        is_new = id not in self._trackers
        tracker = self._trackers.get(id) or Tracker(id, self._objectives.get(id, self._default), context=self._context)
        self._due.pop(id, None)
        if (group := self._group(tracker, now)) is None:
            if not is_new:
                self._remove(tracker, since, now)
            return
        if is_new:
            tracker.service = Service(Outages(self._earlier.pop(id, ())))
            self._trackers[id] = tracker
            if (kind := self._change_of(id)) and (
                record := self.objects.get("configmaps", group.namespace, RECORD_PREFIX + group.name)
            ):
                tracker.service.plan(f"quorate {kind} in progress", created_at(record) or 0)
        tracker.follow_group(self.objects, group, now)
        self._observe(tracker, group, now, since)
        service = tracker.service
        all_serving = service.short_since is None and not any(map(is_terminating, group.pods))
        if all_serving and not self._change_of(id):
            service.planned, service.planned_until = "", 0
        tracker.subject = group.subject or tracker.subject
        self._show(tracker, tracker.workload(self.objects, group, self._budget_of(group), self._records, now), now)
        self._note_group(id, tracker.replicated if tracker.shown and tracker.shown.replication else None)
        if (due := tracker.requeue_at(now)) is not None:
            self._due[id] = due
        self._note_outages(tracker)

    def _sync_backup(self, id: str, now: Instant) -> None:
        cron_job, before = self.objects.get(CRON_JOBS, *parts_of(id)[1:]), self._failing_backups.pop(id, None)
        self._due.pop(id, None)
        at = backup_jobs.fires_at(cron_job) if cron_job is not None and self._is_wanted(cron_job) else None
        if cron_job is not None and at is not None and at <= now:
            since = before.alerts[0].since if before else at
            shown = self._failing_backups[id] = backup_jobs.failing_backup(cron_job, since, self._context)
            self._step.changed += [shown] if shown != before else []
            self._step.entries += entries_between(before, shown, now)
            return
        if at is not None:
            self._due[id] = at
        if before is not None:
            self._step.removed.append(id)
            self._step.entries.append(Entry(now, id, "recovered", f"{backup_jobs.FAILING} is resolved"))

    def _is_wanted(self, cron_job: Obj) -> bool:
        """Whether it is selected, or mentions a StatefulSet that is."""
        text, sets = f"{name_of(cron_job)} {cron_job['spec']}", self.objects.list(SETS, key_of(cron_job)[0])
        return self._selects(cron_job) or any(name_of(obj) in text and self._selects(obj) for obj in sets)

    def _show(self, tracker: Tracker, shown: Workload, now: Instant) -> None:
        if tracker.subject and not self._selects(tracker.subject):
            self._step.removed += [tracker.id] if tracker.shown else []
            tracker.shown = None
        elif shown != tracker.shown:
            self._step.changed.append(shown)
            self._step.entries += entries_between(tracker.shown, shown, now)
            tracker.shown = shown

    def _mark_unknown(self, id: str, now: Instant) -> None:
        if id not in self._trackers:
            service = Service(Outages(self._earlier.pop(id, ())))
            self._trackers[id] = Tracker(id, self._objectives.get(id, self._default), service, context=self._context)
        self._show(self._trackers[id], self._trackers[id].unknown(self.failures[id], now), now)
        self._due[id] = now + SLOW_RESYNC
        self._note_group(id, None)

    def _remove(self, tracker: Tracker, since: Instant, now: Instant) -> None:
        tracker.service.end(now, since)
        self._note_outages(tracker)
        self._earlier = {id: known for id, known in self._earlier.items() if known and now - known[-1].end < LONGEST}
        if outages := tracker.service.outages.since(0):
            self._earlier[tracker.id] = outages  # Recreating a StatefulSet does not reset its error budget.
        del self._trackers[tracker.id]
        self.config_maps.pop(tracker.id, None)
        self._note_group(tracker.id, None)
        self._budgets.pop(parts_of(tracker.id)[1], None)
        self._step.removed += [tracker.id] if tracker.shown else []
        self._step.entries.append(Entry(now, tracker.id, "member", "deleted"))

    def _note_group(self, id: str, group: GroupTracker | None) -> None:
        if group is not None and group.is_first:
            self.measurements[id] = group.measurement()
        else:
            self.measurements.pop(id, None)
        answers = group.evidence if group is not None else {}
        if bool(answers) != (id in self._evidence):
            self._step.touched.add(id)
        if answers:
            self._evidence[id] = answers
        else:
            self._evidence.pop(id, None)

    def _note_outages(self, tracker: Tracker) -> None:
        outages = tracker.service.outages
        if outages.changed_from is not None:
            self._step.outages[tracker.id] = outages.changed_from, outages.since(outages.changed_from)
            outages.changed_from = None

    def _budget_of(self, group: Group) -> DisruptionBudget | None:
        """Return the strictest PodDisruptionBudget that selects one of its pods."""
        if group.namespace not in self._budgets:
            listed = self.objects.list(BUDGETS, group.namespace)
            self._budgets[group.namespace] = SelectorIndex((selector(b["spec"].get("selector")), b) for b in listed)
        index = self._budgets[group.namespace]
        labels = [labels_of(pod) for pod in group.pods or (group.template,)]
        names = sorted({name_of(budget) for each in labels for budget in index.matching(each)})
        current = filter(None, (self.objects.get(BUDGETS, group.namespace, name) for name in names))
        budgets = (DisruptionBudget(name_of(obj), Budget(obj, group.wanted, group.ready).allowed) for obj in current)
        return min(budgets, key=lambda budget: budget.allowed, default=None)
