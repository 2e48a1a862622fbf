"""The way of a call to the pods behind a Service: what shows that it fails, and what a broken link on it is."""

from dataclasses import dataclass
from functools import cached_property

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.case import Case
from quorate.diagnose.graph import backend_names
from quorate.diagnose.hypothesis import Assessment, Concerned, Hypothesis, Severity
from quorate.diagnose.logs.problems import logged_problems
from quorate.diagnose.network.calls import Call, all_callers_of, is_awaited, pods_behind, specs_behind
from quorate.diagnose.network.complaints import UNREACHABLE, complaint_about, hint_about, passed_on, vague_complaint
from quorate.diagnose.network.ports import ContainerPort, ServicePort, declared_ports
from quorate.diagnose.network.settings import Setting, words_of
from quorate.diagnose.workload import ROLLED_OUT
from quorate.kube import Obj
from quorate.kube.clock import Instant
from quorate.kube.objects import name_of
from quorate.model.command import VALUE
from quorate.model.fix import Fix, ObjectRef, Patch, restart
from quorate.model.pod_state import PodState


@dataclass(frozen=True, slots=True)
class Failure:
    """What shows that calls fail. `is_exact`: it names this server, where others only fit."""

    text: str
    where: str
    since: Instant | None = None
    is_exact: bool = False
    line: str = ""

    def mentions(self, word: str) -> bool:
        return word in (self.line or self.text).lower()


@dataclass(frozen=True, slots=True)
class Break:
    """A broken link.

    cause    the id of the cause that reports it
    at       the object to diagnose for it; None: the one whose call it is
    certain  the objects contradict each other, so that a caller's complaint proves it
    alone    it counts also where nobody is seen to fail
    """

    cause: str
    sentence: str
    fact: str
    where: str
    advice: Fix
    objects: tuple[Concerned, ...] = ()
    at: ObjectRef | None = None
    certain: bool = False
    alone: bool = False
    title: str = ""
    suspect: ObjectRef | None = None
    severity: Severity = "problem"
    failure: Failure | None = None

    def finding(self, case: Case) -> Hypothesis | None:
        failure, assessment = self.failure, Assessment(*self.objects, case)
        is_proven = self.certain and failure is not None and failure.is_exact
        (assessment.proves if is_proven else assessment.suggests)(self.fact, self.where)
        if failure is not None:
            assessment.suggests(failure)
        by = self.at if self.at != case.ref else None
        return assessment.finding(
            self.sentence, self.advice, title=self.title, severity=self.severity, caused_by=by, suspect=self.suspect
        )


def failure_of(case: Case, call: Call, kind: str = "refused") -> Failure | None:
    """Return what shows that a call fails in the way of this kind of message. Who has no address has not come as far as a port."""
    evidence, kinds = case.evidence, UNREACHABLE if kind == "unresolved" else (kind, "pool-empty")
    exact = complaint_about(evidence, case.obj, call, *kinds) or passed_on(evidence, case.obj, case.services, call)
    exact = exact if exact is not None and exact.message.kind in kinds else None
    found = exact or vague_complaint(evidence, case.obj, call, kind) or hint_about(evidence, case.obj, call)
    if found is not None:
        return Failure(found.text, found.where, found.since, found is exact, found.message.text)
    if is_awaited(evidence, case.obj, call):
        return Failure(f"an init container of {case.label} waits for it", case.label)
    return None


def failing_silently(case: Case) -> list[PodState]:
    """Return the pods that end with an error or do not get ready, if no log says in known words why."""
    pods = [p for p in case.in_stage("crashing", "failed", "unready", "init") if not case.was_replaced(p)]
    failing = [p for p in pods if (0 < p.exit.code < 126 if p.exit is not None else case.is_late(p))]
    return [] if not failing or case.server_fixed or logged_problems(case) else failing


def may_suffer(case: Case) -> bool:
    """Whether a call that cannot work may be what is wrong, though no log says so: its pods have no other trouble."""
    return not case.unhealthy_pods or bool(failing_silently(case))


class Route:
    """A port of a Service with the pods behind it. `port` None: any."""

    def __init__(self, service: Case, port: ServicePort | None = None) -> None:
        self.service, self.evidence, self._port = service, service.evidence, port

    @property
    def port(self) -> ServicePort:
        assert self._port is not None
        return self._port

    @cached_property
    def pods(self) -> list[Obj]:
        return pods_behind(self.evidence, self.service.obj)

    @cached_property
    def servers(self) -> list[Obj]:
        return self.service.servers_of(self.service.obj)

    @cached_property
    def declared(self) -> list[ContainerPort]:
        specs = specs_behind(self.evidence, self.service.obj)
        return list(dict.fromkeys(port for spec in specs for port in declared_ports(spec)))

    @cached_property
    def callers(self) -> list[tuple[Case, Call]]:
        found = all_callers_of(self.evidence, self.service.obj)
        return [
            (self.service.other(w), c) for w, c in found if self._port is None or c.port in (None, self._port.number)
        ]

    @cached_property
    def failure(self) -> Failure | None:
        """The clearest sign that its callers fail."""
        kind = "unresolved" if self._port is None else "refused"  # A headless Service without pods has no address.
        found = filter(None, (failure_of(caller, call, kind) for caller, call in self.callers))
        return max(found, key=lambda f: f.is_exact, default=None)

    @property
    def ingress(self) -> str:
        """The name of an Ingress that sends requests to it; "" if there is none."""
        ingresses = self.service.listed("ingresses.networking.k8s.io")
        return next((name_of(i) for i in ingresses if self.service.name in backend_names(i["spec"])), "")


def correct_address(case: Case, setting: Setting, old: str, new: str) -> Fix:
    """Advise to write another host or port in a setting; `new` "" if only a person knows it. Nothing of a Secret is shown."""
    if not setting.is_secret:
        return correct_setting(case, setting, old, new)
    what = "port" if new.isdecimal() else "host"
    value = new if new and words_of(setting.place)[-1:] == (what,) else VALUE
    patch = Patch(case.ref_to("Secret", setting.holder.partition("/")[2]), {"stringData": {setting.place: value}})
    summary = f"Correct the {what} in {setting.where}{f': {new} is right' if new else ''}, then restart {case.label}"
    return Fix(summary, (patch, restart(case.ref)) if case.kind in ROLLED_OUT else (patch,), "its pods are replaced")
