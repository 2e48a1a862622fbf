"""What a user wants diagnosed, and which cases that makes in the evidence."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass, field, replace

from quorate.diagnose.case import ASKED_FOR, Case
from quorate.diagnose.cluster.autoscaling import AUTOSCALERS, target_of
from quorate.diagnose.diagnosis import Diagnosis, as_findings, worst
from quorate.diagnose.engine import diagnose_case
from quorate.diagnose.network.complaints import complaints_of
from quorate.diagnose.nodes.states import NodeSummary, summarize_node
from quorate.diagnose.playbook import Playbook
from quorate.diagnose.selection import unique
from quorate.diagnose.shared_causes import SharedCause, by_importance, shared_causes
from quorate.diagnose.target import UnreadTargetError, check_namespace, everything, hint_for, identify, resolve
from quorate.diagnose.workload import ALONE, KINDS
from quorate.kube import Obj
from quorate.kube.claims import CLAIMS
from quorate.kube.objects import WORKLOADS, name_of, uid_of
from quorate.model.evidence import Evidence, UnreadResource
from quorate.model.finding import Finding
from quorate.model.measurements import Sign
from quorate.model.not_judged import exit_code
from quorate.model.status.answers import Answers
from quorate.model.status.health import failed_lists
from quorate.model.target import Target, TargetError
from quorate.model.wording import plural, some
from quorate.software.log_phrases import Phrase

MAX_CALLERS = 5
"""More callers say the same."""


def neighbours_of(case: Case) -> list[Case]:
    """Return what can be wrong while the pods of a workload are healthy: the rest of its application, its Services, autoscalers and servers."""
    if case.kind not in WORKLOADS or not case.desired:
        return []
    scalers = [s for s in case.listed(AUTOSCALERS) if target_of(s) == (case.kind, case.name)]
    called = [c.service for c in case.calls if c.service is not None and c.address.sure]
    servers = [server for service in called for server in case.servers_of(service)]
    peers = [w.obj for w in case.application.workloads if not w.is_equivalent] if case.application else []
    return [case.other(obj) for obj in unique([*peers, *case.services, *scalers, *called, *servers])]


def complaining_callers_of(case: Case) -> list[Case]:
    """Return the callers whose logs show errors: that a server is full or has an old certificate shows only there."""
    callers = unique(w for service in case.services for w, _ in case.callers_of(service) if w is not case.obj)
    return [case.other(w) for w in callers[:MAX_CALLERS] if complaints_of(case.evidence, w)]


ShowProgress = Callable[[str], None]
"""Takes what the diagnosis does now, for the user."""


@dataclass(frozen=True, slots=True)
class DiagnosisRequest:
    """What to diagnose.

    targets     objects, each with its playbook or None; empty: everything
    namespace   namespace of targets without one; None: all
    book        playbook for targets without one
    books       the user's own playbooks
    phrases     the user's own phrases of logs
    everywhere  search all namespaces of a live cluster
    signs       what alerts and metrics say is wrong
    healthy     also return the healthy objects that have no pods of their own, such as Services
    selects     without targets: which objects to diagnose; None: all
    is_alert    whether it was made from alerts
    warnings    what was skipped when it was made
    ask         whether the members in a live cluster are asked, through pods/exec and port-forwards
    read_secrets  whether the values of Secrets in a live cluster are read, for the addresses in them
    answers     what members have answered already
    prometheus  the URL of a Prometheus, for members that give no answer
    seconds     how long to read a live cluster; what is left unread then rules out "healthy". 0: only as far as the client's
                limit of requests allows, for callers that diagnose again and again
    """

    targets: tuple[tuple[Target, Playbook | None], ...] = ()
    namespace: str | None = None
    book: Playbook | None = None
    books: tuple[Playbook, ...] = ()
    phrases: tuple[Phrase, ...] = ()
    signs: tuple[Sign, ...] = ()
    everywhere: bool = False
    healthy: bool = False
    selects: Callable[[Obj], bool] | None = None
    is_alert: bool = False
    warnings: tuple[str, ...] = ()
    ask: bool = False
    read_secrets: bool = False
    answers: Answers = field(default_factory=dict)
    prometheus: str | None = None
    seconds: float = 0

    def within(self, default: str) -> "DiagnosisRequest":
        """Return the request for a live cluster, whose context has the namespace `default`."""
        namespaces = {t.name if t.kind == "Namespace" else t.namespace for t, _ in self.targets} - {None}
        if self.targets and all(t.kind == "Namespace" for t, _ in self.targets) and len(namespaces) == 1:
            return replace(self, namespace=namespaces.pop())
        concerns_cluster = self.namespace is None and any(t.is_cluster_scoped for t, _ in self.targets)
        if self.everywhere or concerns_cluster or len(namespaces) > 1:
            return replace(self, namespace=None)
        return replace(self, namespace=self.namespace or next(iter(namespaces), "") or default)


@dataclass(frozen=True, slots=True)
class DiagnosisResult:
    """The evidence and the diagnoses, one for each workload.

    requests  number of requests to a live cluster
    node      the state of the node, if the request is about one
    is_blind  whether no pods were read and nothing else is wrong, which says nothing about the cluster
    failed    the lists that may hide a problem, if the request is about all objects
    unused_claims   the names of the PVCs, if there is no pod or workload to diagnose
    """

    evidence: Evidence
    diagnoses: tuple[Diagnosis, ...]
    requests: int = 0
    node: NodeSummary | None = None
    is_blind: bool = False
    failed: tuple[UnreadResource, ...] = ()
    unused_claims: tuple[str, ...] = ()

    @property
    def exit_code(self) -> int:
        """1 if something has a problem, else 2 if something is unknown, else 0."""
        if self.is_blind:
            return 2
        found = 1 if self.node is not None and not self.node.is_ready else worst(self.diagnoses)
        return found or (2 if self.failed else 0) or exit_code(False, self.evidence.not_judged)

    @property
    def findings(self) -> tuple[Finding, ...]:
        """Those of all diagnoses, of each the most likely cause first."""
        return tuple(finding for diagnosis in self.diagnoses for finding in as_findings(diagnosis))

    @property
    def shared(self) -> tuple[SharedCause, ...]:
        """Causes that several workloads share. For a node that the user named, one is enough."""
        return shared_causes(self.evidence, self.diagnoses, 2 if self.node is None else 1)


def diagnose_evidence(
    evidence: Evidence, request: DiagnosisRequest, requests: int = 0, on_progress: ShowProgress = lambda _: None
) -> DiagnosisResult:
    """Diagnose evidence that has been read. Raises TargetError."""
    evidence.phrases, evidence.signs = request.phrases, request.signs or evidence.signs
    if request.answers:  # what was concluded without them must not stay in the cache
        evidence = replace(evidence, answers={**request.answers, **evidence.answers})
    targets = [identify(evidence, replace(t, namespace=t.namespace or request.namespace)) for t, _ in request.targets]
    diagnoses, cases = [], cases_of(evidence, request)
    if request.selects is not None and not cases:
        raise TargetError(f"{evidence.source}: no object matches the selector")
    for number, (case, book) in enumerate(cases, 1):
        on_progress(f"diagnosing {number} of {len(cases)}: {case.ref.argument}")
        diagnoses.append(diagnose_case(case, book, request.books))
    if request.targets and all(d.is_ok for d in diagnoses):
        diagnoses += _beside([case for case, _ in cases], request)
    kinds = {d.kind for d in diagnoses}
    if not request.healthy:
        named = {(t.kind, t.name) for t in targets}
        diagnoses = [d for d in diagnoses if not _is_needless(d) or (d.kind, d.name) in named]
    # Healthy nodes say nothing about workloads.
    if not targets and evidence.why_unread("pods") and all(map(_is_needless, diagnoses)):
        raise _nothing(evidence, request.namespace)
    diagnoses = by_importance(diagnoses)
    is_node = len(targets) == 1 and targets[0].kind == "Node"
    node = summarize_node(evidence, targets[0].name, len(diagnoses)) if is_node else None
    # What a policy closes shows only at the pods.
    is_blind = not diagnoses and kinds <= {"NetworkPolicy"} and node is None
    is_blind = is_blind and not evidence.was_read("pods", request.namespace)
    is_about_all = all(target.kind == "Namespace" for target in targets)
    failed = failed_lists(evidence, request.namespace) if is_about_all else []
    unused = _claims_without_pods(evidence, request.namespace) if not diagnoses else ()
    return DiagnosisResult(evidence, tuple(diagnoses), requests, node, is_blind, tuple(failed), unused)


def _claims_without_pods(evidence: Evidence, namespace: str | None) -> tuple[str, ...]:
    """Return the names of the PVCs in a namespace that is known to have no pods."""
    if evidence.list("pods", namespace) or not evidence.was_read("pods", namespace):
        return ()
    return tuple(map(name_of, evidence.list(CLAIMS, namespace)))


def claims_text(names: Sequence[str]) -> str:
    """Return e.g. "2 PVCs that no pod uses: data-db-0 and data-db-1"."""
    return f"{plural(len(names), 'PVC')} that no pod uses: {some(names)}"


def _beside(cases: list[Case], request: DiagnosisRequest) -> list[Diagnosis]:
    """Return the problems of the objects beside healthy workloads, and those of their callers that they are to blame for."""
    others = {uid_of(other.obj): other for case in cases for other in neighbours_of(case)}
    known = {uid_of(case.obj) for case in cases}
    found = (diagnose_case(other, None, request.books) for uid, other in others.items() if uid not in known)
    problems = [d for d in found if d.verdict == "problem"]
    for case in cases if not problems else ():
        for caller in (c for c in complaining_callers_of(case) if uid_of(c.obj) not in known):
            its = diagnose_case(caller, None, request.books)
            if its.verdict == "problem" and its.first is not None and its.first.objects[:1] == (case.label,):
                problems.append(its)
    return problems


def _is_needless(diagnosis: Diagnosis) -> bool:
    """Whether it only says that an object without pods of its own is healthy."""
    return diagnosis.is_ok and not diagnosis.findings and diagnosis.kind not in (*WORKLOADS, *ALONE)


def cases_of(evidence: Evidence, request: DiagnosisRequest) -> list[tuple[Case, Playbook | None]]:
    """Return the cases that the request concerns, each with its playbook or None. Raises TargetError."""
    if request.targets:
        cases: dict[str, tuple[Case, Playbook | None]] = {}
        for target, book in request.targets:
            for obj in resolve(evidence, replace(target, namespace=target.namespace or request.namespace)):
                if name_of(obj) == target.name:
                    evidence.cache.setdefault(ASKED_FOR, set()).add(uid_of(obj))
                cases.setdefault(uid_of(obj), (Case(evidence, obj), book or request.book))
        return list(cases.values())
    found = everything(evidence, request.namespace)
    if not found and not _is_known_to_be_empty(evidence, request.namespace):
        raise _nothing(evidence, request.namespace)
    return [(Case(evidence, obj), request.book) for obj in filter(request.selects, found)]


def _is_known_to_be_empty(evidence: Evidence, namespace: str | None) -> bool:
    """Whether everything was read and there is nothing, not even a namespace, so that nothing can be wrong."""
    return namespace is None and all(evidence.was_read(r) for r in ("pods", "statefulsets.apps", "deployments.apps"))


def _nothing(evidence: Evidence, namespace: str | None) -> TargetError:
    where = f" in namespace {namespace}" if namespace else ""
    unread = {u.resource: u.message for u in evidence.unread if u.resource in KINDS.values()}
    if unread:
        message = next(iter(unread.values()))
        if message == "forbidden" and len(unread) > 1:
            return UnreadTargetError(
                f"{evidence.source}: you may not list workloads{where or ' in all namespaces'}{hint_for(message)}"
            )
        return UnreadTargetError(f"{evidence.source}: listing {', '.join(unread)}{where}: {message}{hint_for(message)}")
    check_namespace(evidence, namespace)
    if unused := _claims_without_pods(evidence, namespace):
        return TargetError(f"{evidence.source}: there is nothing to diagnose{where}, only {claims_text(unused)}")
    return TargetError(f"{evidence.source}: there is nothing to diagnose{where}: no workloads, pods or PVCs")
