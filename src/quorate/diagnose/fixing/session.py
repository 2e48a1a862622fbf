"""Fix a workload: diagnose it, choose a remedy, preview it, ask, execute it, and diagnose again until it is healthy."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass, field, replace
from typing import Any, Protocol

from quorate.diagnose.case import Case
from quorate.diagnose.diagnosing import diagnose_cluster
from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.fixing.plan import FixResult, MissingValueError, Plan, PlanStep, RemedyError, forbidden_reason
from quorate.diagnose.fixing.remedies import REMEDIES, RemedyKind, remedies_for
from quorate.diagnose.fixing.steps import FixSteps
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.request import DiagnosisRequest, DiagnosisResult
from quorate.diagnose.shared_causes import independent
from quorate.diagnose.target import identify
from quorate.diagnose.workload import ALONE, KINDS
from quorate.engine.session import Console, Proposal, Session
from quorate.engine.steps import RefusedError
from quorate.kube import Obj
from quorate.kube.clock import MINUTE, SECOND, Duration, Instant
from quorate.kube.objects import WORKLOADS, controller_of, name_of, namespace_of
from quorate.kube.pod import claim_names
from quorate.kube.stateful_sets import CLAIMS, split_claim_name, template_names
from quorate.kube.suggestions import nearest
from quorate.model.command import command
from quorate.model.discovery import application_of
from quorate.model.evidence import Evidence, ListRequest
from quorate.model.external_owners import Owner, helm_release, owner_of_object
from quorate.model.fix import Evict, Manual, ObjectRef, Wait
from quorate.model.kubectl import shell_lines
from quorate.model.target import Target, TargetError
from quorate.sources.cluster.client import ClusterClient
from quorate.sources.cluster.connection import ClusterError, RequestError
from quorate.sources.cluster.writer import ClusterWriter, live_writer
from quorate.sources.members import Members

Values = dict[str, str]


def choose(case: Case, finding: Hypothesis, values: Values) -> Plan:
    """Plan the first remedy of a finding that applies. Raises RemedyError with the reason of each if none does."""
    reasons: list[str] = []
    missing_value: MissingValueError | None = None
    for ref in remedies_for(case, finding):
        remedy = REMEDIES[ref.name]
        try:
            return _plan(case, remedy, ref.target, {**dict(ref.parameters), **_checked(remedy, values)})
        except MissingValueError as error:
            missing_value = missing_value or MissingValueError(f"{remedy.id}: {error}")
        except RemedyError as error:
            reasons.append(f"{remedy.id}: {error}")
    if missing_value is not None:
        raise missing_value
    if reasons:
        commands = (step.command for step in finding.advice.steps if isinstance(step, Manual) and step.command)
        reasons += (f"instead, run: {one}" for one in commands if one.starts_with("quorate", "rollout"))
        raise RemedyError("\n".join(reasons))
    by_hand = f"\nmanual fix: {finding.advice.title}" if finding.advice.title else ""
    by_hand += "".join(f"\n  {line}" for line in shell_lines(finding.advice.steps))
    raise RemedyError(f"no remedy for {finding.cause} can be run automatically{by_hand}")


def remedy_named(name: str) -> RemedyKind:
    """Return the remedy. Raises RemedyError if there is none of that name."""
    if name == "drain":
        raise RemedyError("draining is a command of its own: quorate drain NODE")
    if name not in REMEDIES:
        raise RemedyError(f"no such remedy: {name} ({', '.join(nearest(name, REMEDIES) or sorted(REMEDIES))})")
    return REMEDIES[name]


def choose_named(case: Case, findings: Sequence[Hypothesis], name: str, values: Values, target: str) -> Plan:
    """Plan a remedy by its name, with the parameters of a finding that names it too. Raises RemedyError."""
    remedy = remedy_named(name)
    parameters = _checked(remedy, values)
    refs = [a for f in findings for a in remedies_for(case, f) if a.name == name]
    ref = next((a for a in refs if a.target == target), refs[0] if refs else None)
    if ref is not None and target in (case.label, ref.target):
        return _plan(case, remedy, ref.target, {**dict(ref.parameters), **parameters})
    return _plan(case, remedy, target, parameters)


def _checked(remedy: RemedyKind, values: Values) -> dict[str, Any]:
    """Return the values. Raises RemedyError if the remedy does not accept one."""
    for key, value in values.items():
        if not value.strip():
            raise RemedyError(f"--param {key}=: the value is missing")
        if key not in remedy.parameters and "*" not in remedy.parameters:
            accepted = "; ".join(f"{k}: {v}" for k, v in remedy.parameters.items()) or "nothing"
            raise RemedyError(f"--param {key}: {remedy.id} has no such parameter (it accepts {accepted})")
    return dict(values)


def _plan(case: Case, remedy: RemedyKind, target: str, parameters: dict[str, Any]) -> Plan:
    fix = remedy.plan_for(case, target, parameters)
    for step in fix.steps:
        if reason := forbidden_reason(fix.remedy, step.action):
            raise RemedyError(f"{step.summary}: never done automatically: {reason}")
        if owner := _owner(case, step):
            raise RemedyError(
                f"{owner.name} owns what this would change ({owner.where}), and would revert it: make the change there, "
                "or suspend it first"
            )
        if step.expected is not None and (release := helm_release(step.expected)):
            name, namespace = release
            rollback, history = (command("helm", verb, name, n=namespace) for verb in ("rollback", "history"))
            raise RemedyError(
                f"Helm release {name} has installed {step.action.ref.argument}, and its next upgrade would revert this: change its values, "
                f"or roll back with {rollback} ({history} lists the revisions)"
            )
    return fix


def _owner(case: Case, step: PlanStep) -> Owner | None:
    """Return the external owner that would revert a step. There is none for an eviction: the controller re-creates the pod."""
    if step.expected is None or isinstance(step.action, Wait | Evict):
        return None
    operator = owner_of_object(case.obj, case.evidence)
    if operator is not None and operator.gitops:
        operator = None
    resource = step.action.ref.resource
    if resource == "pods":
        # A GitOps tool does not manage single pods. An operator replaces its pods in its own order.
        ref = controller_of(step.expected)
        is_own_pod = case.kind == "Pod" or (ref is not None and namespace_of(step.expected) == case.namespace)
        return operator if is_own_pod else None
    return owner_of_object(step.expected) or (operator if resource == CLAIMS else None)


def select(result: DiagnosisResult, request: DiagnosisRequest, remedy: str) -> tuple[Diagnosis, str]:
    """Return the diagnosis to act on, and the label of the remedy's target. Raises RemedyError."""
    # A healthy Service or PDB stands for its workloads.
    with_pods = tuple(d for d in result.diagnoses if d.kind in (*WORKLOADS, *ALONE) or d.verdict == "problem")
    diagnoses = with_pods or result.diagnoses
    targets = [
        identify(result.evidence, replace(t, namespace=t.namespace or request.namespace)) for t, _ in request.targets
    ]
    if len(targets) == 1 and targets[0].kind == "Node" and remedy and diagnoses:
        return diagnoses[0], f"Node/{targets[0].name}"
    unhealthy = [d for d in diagnoses if d.exit_code]
    of_pods = [d for d in unhealthy if d.kind in (*WORKLOADS, *ALONE)]
    if len(targets) == 1 and len(of_pods) == 1 and targets[0].kind not in (*WORKLOADS, *ALONE):
        diagnoses = (of_pods[0],)  # What is wrong with a PDB is a problem of its workload, too.
    if len(diagnoses) > 1 and len(unhealthy) == 1 and not remedy:
        return unhealthy[0], unhealthy[0].label
    if len(diagnoses) > 1:
        labels = ", ".join(d.ref.full_name for d in (unhealthy or diagnoses)[:5])
        raise RemedyError(f"--fix handles one workload at a time: choose one ({labels})")
    if not diagnoses:
        raise RemedyError("there is no workload to fix")
    about = diagnoses[0].label
    if len(targets) == 1 and targets[0].kind in ("Pod", "PersistentVolumeClaim", "PodDisruptionBudget"):
        about = f"{targets[0].kind}/{targets[0].name}"
    return diagnoses[0], about


def plan_fix(
    evidence: Evidence, diagnosis: Diagnosis, writer: ClusterWriter, remedy: str, values: Values, target: str
) -> Plan:
    """Choose the remedy and its parameters. `remedy` "": the cause selects it. Raises RemedyError, RequestError."""
    subject = diagnosis.caused_by or diagnosis
    obj = evidence.get(KINDS.get(subject.kind, ""), subject.namespace, subject.name)
    if obj is None and subject.kind not in KINDS:
        raise RemedyError(f"there is no remedy for a {subject.kind}")
    if obj is None:
        raise RemedyError(f"{diagnosis.title} itself was not read")
    finding = diagnosis.first
    if remedy:
        read = _read_more(evidence, writer, remedy_named(remedy).needs, diagnosis.namespace)
        return choose_named(Case(read, obj), diagnosis.findings, remedy, values, target)
    if finding is None:
        raise RemedyError(f"{diagnosis.headline}: without a cause there is no remedy")
    if not finding.counts:
        raise RemedyError(f"{finding.cause} is only a guess: check it, then choose a remedy with --remedy")
    needs = [w for act in remedies_for(Case(evidence, obj), finding) for w in REMEDIES[act.name].needs]
    return choose(Case(_read_more(evidence, writer, needs, diagnosis.namespace), obj), finding, values)


FOR_EVERY_FIX = (
    "replicasets.apps",
    "daemonsets.apps",
    "controllerrevisions.apps",
    "persistentvolumeclaims",
    "resourcequotas",
)
"""Lists that remedies need, and that a diagnosis may have skipped."""


def _read_more(evidence: Evidence, writer: ClusterWriter, needs: Iterable[ListRequest], namespace: str) -> Evidence:
    """Return the evidence with what a remedy also needs. Resources that may not be read stay unknown. Raises RequestError."""
    if evidence.read is None:
        return evidence  # it is complete
    resources = set(evidence.read)
    for need in dict.fromkeys((*needs, *map(ListRequest, FOR_EVERY_FIX))):
        if evidence.was_read(need.resource, namespace) and need.scope != "everywhere":
            continue
        found = writer.list_or_code(need.resource, namespace if need.scope == "namespace" else "")
        if isinstance(found, int):
            resources.discard(need.resource)  # objects of one namespace do not cover the others
            continue
        for obj in found:
            meta = obj["metadata"]
            obj.setdefault("spec", {})
            old = evidence.get(need.resource, meta.get("namespace", ""), meta["name"])
            evidence.objects.apply(need.resource, old, obj, 0)
        resources.add(need.resource)
    return replace(evidence, read=frozenset(resources), within={}, partly=frozenset())


class FixConsole(Console, Protocol):
    def show_plan(self, result: FixResult) -> None:
        """Show the cause, the plan and its preview."""


DEFAULT_TIMEOUT: Duration = 5 * MINUTE
DIAGNOSE_INTERVAL: Duration = 3 * SECOND
SETTLING_TIME: Duration = 30 * SECOND
"""How long another cause has to stay certain: pods that are replaced are briefly unhealthy."""
REACTION_TIME: Duration = SECOND
"""How long the controllers get to react to the changes before the first diagnosis after them."""


@dataclass(frozen=True, slots=True)
class FixTarget:
    """The cluster to fix: `diagnose` reads its current state, `writer` changes it. Both raise RequestError if it does not respond."""

    diagnose: Callable[[DiagnosisRequest], DiagnosisResult]
    writer: ClusterWriter
    members: Members


@dataclass(frozen=True, slots=True)
class FixRequest:
    """What to fix and how. `remedy` "": the cause selects it. `values` are those of --param. `yes`: execute without asking."""

    diagnosis_request: DiagnosisRequest
    remedy: str = ""
    values: dict[str, str] = field(default_factory=dict)
    yes: bool = False
    dry_run: bool = False
    within: Duration = DEFAULT_TIMEOUT


def fix_each(target: FixTarget, request: FixRequest, console: FixConsole) -> Iterator[FixResult]:
    """Fix the independent causes in a namespace one at a time, each with a plan and consent of its own.

    Raises TargetError or RequestError if a diagnosis fails.
    """
    whole = request.diagnosis_request
    before = target.diagnose(whole)
    causes = [] if whole.targets or request.remedy else independent(before.diagnoses)
    if len(causes) < 2 or len({d.namespace for d in causes}) > 1:
        yield fix(target, request, console, before)
        return
    for diagnosis in causes:
        result = fix(target, _only(request, [diagnosis]), console)
        yield result
        if result.state == "partly":
            return  # the user has to finish that first


def fix(
    target: FixTarget, request: FixRequest, console: FixConsole, before: DiagnosisResult | None = None
) -> FixResult:
    """Fix a workload and return the result. Raises TargetError or RequestError if the first diagnosis, `before`, fails."""
    before = before or target.diagnose(request.diagnosis_request)
    try:
        diagnosis, about = select(before, request.diagnosis_request, request.remedy)
    except RemedyError as error:
        return FixResult(before.evidence.source, "", "", "", "refused", "", message=str(error))
    ref = diagnosis.kind, diagnosis.namespace, diagnosis.name
    result = FixResult(before.evidence.source, *ref, "refused", diagnosis.verdict, headline=diagnosis.headline)
    if not request.remedy and not diagnosis.exit_code:
        return replace(result, state="needless", after=diagnosis.verdict)
    if diagnosis.first is not None:
        result = replace(result, cause=diagnosis.first.cause)
    try:
        plan = plan_fix(before.evidence, diagnosis, target.writer, request.remedy, request.values, about)
    except (RemedyError, RequestError) as error:
        return replace(result, message=str(error))
    result = _carry_out(target, request, console, replace(result, fix=plan), before.evidence)
    return _verify(target, _only(request, before.diagnoses), result) if result.state == "done" else result


def _touched_workloads(evidence: Evidence, plan: Plan) -> list[ObjectRef]:
    """Return the stateful workloads that a plan changes, or whose pods or PVCs it changes, with the rest of their groups."""
    objects: list[Obj] = []
    for step in plan.steps:
        ref = step.action.ref
        if ref.resource == CLAIMS:
            objects += (pod for pod in evidence.list("pods", ref.namespace) if ref.name in claim_names(pod))
            objects += (obj for obj in evidence.list("statefulsets.apps", ref.namespace) if _is_claim_of(obj, ref.name))
        elif step.expected is not None and ref.kind in ("Pod", *WORKLOADS):
            objects.append(step.expected)
    workloads = [obj for obj in objects if obj["kind"] == "StatefulSet"]  # At 0 replicas it has no application.
    for application in filter(None, (application_of(evidence, obj) for obj in objects)):
        workloads += (workload.obj for workload in application.workloads)
    return list(dict.fromkeys(map(ObjectRef.of, workloads)))


def _is_claim_of(statefulset: Obj, claim: str) -> bool:
    prefixes = (f"{template}-{name_of(statefulset)}" for template in template_names(statefulset))
    return split_claim_name(claim)[0] in prefixes


def _only(request: FixRequest, diagnoses: Iterable[Diagnosis]) -> FixRequest:
    targets = tuple((Target(d.kind, d.name, d.namespace), None) for d in diagnoses)
    return replace(request, diagnosis_request=replace(request.diagnosis_request, targets=targets))


def _carry_out(
    target: FixTarget, request: FixRequest, console: FixConsole, result: FixResult, evidence: Evidence
) -> FixResult:
    """Take the plan of the result through a session of the engine."""
    plan = result.fix
    assert plan is not None
    members = target.members if request.diagnosis_request.ask else None
    steps = FixSteps(plan, target.writer, members, evidence.logs, request.within)
    locks = _touched_workloads(evidence, plan)
    session = Session("fix", locks[:1] or [plan.steps[0].action.ref], target.writer, console)

    def simulate() -> Proposal:
        nonlocal result
        for workload in locks:  # An unfinished change is the better explanation than what the gate makes of it.
            session.locks.check(workload)
        previews = tuple(steps.preview())
        risks = tuple(dict.fromkeys((*plan.risks, *steps.notes)))
        result = replace(result, fix=replace(plan, risks=risks), steps=previews)
        if result.left:
            raise RefusedError(f"{result.left[0].step.summary}: {result.left[0].message}")
        if plan.needs_yes and not (request.yes or request.dry_run):
            raise RefusedError("this cannot be undone: read what it would delete, and confirm it with --yes")
        return Proposal(lambda: console.show_plan(result), steps.run, locks)

    try:
        outcome = session.execute(simulate, yes=request.yes, dry_run=request.dry_run)
    except RequestError as error:  # The locks could not be read or taken. The steps report their own errors.
        return replace(result, message=str(error))
    match outcome.state:
        case "refused":
            return replace(result, message=outcome.message)
        case "planned" | "declined":
            return replace(result, state=outcome.state)
    result = replace(result, state="done", steps=tuple(steps.results(result.steps, outcome.message)))
    if not result.left:
        return result
    failed = result.left[0]
    has_changed = result.steps[0].state == "done" or failed.maybe_done
    caveat = " (the server may have done it)" if failed.maybe_done else ""
    message = f"{failed.step.summary}: {failed.message}{caveat}"
    return replace(result, state="partly" if has_changed else "failed", message=message)


def _verify(target: FixTarget, request: FixRequest, result: FixResult) -> FixResult:
    """Return the result with the verdict of a new diagnosis."""
    until = target.writer.now + request.within
    after = _wait_until_healthy(target, request.diagnosis_request, until, result.cause)
    if after is None:
        return replace(result, state="done", message="it could not be diagnosed again")
    result = replace(result, state="done", after=after.verdict, headline=after.headline)
    if after.is_ok:
        return replace(result, state="fixed")
    if after.first is not None and target.writer.now < until:
        message = f"another cause is certain now ({after.first.cause}): run the command again for it"
        return replace(result, message=message)
    waited = "it is still in progress" if after.verdict == "progressing" else "it is not healthy"
    return replace(result, message=f"{waited} after --timeout")


def _wait_until_healthy(
    target: FixTarget, diagnosis_request: DiagnosisRequest, until: Instant, cause: str
) -> Diagnosis | None:
    """Diagnose until everything is healthy, another cause than `cause` stays certain, or the time is over.

    Return the last diagnosis that is not healthy, if any.
    """
    new_cause, since = "", target.writer.now
    target.writer.wait(REACTION_TIME)
    while True:
        try:
            diagnoses = target.diagnose(diagnosis_request).diagnoses
            last = next((d for d in diagnoses if not d.is_ok), diagnoses[0] if diagnoses else None)
        except (TargetError, RequestError):  # the server may respond again later
            last = None
        if (last is not None and last.is_ok) or target.writer.now >= until:
            return last
        first = last.first if last is not None else None
        found = first.cause if first is not None and first.grade == "confirmed" and first.cause != cause else ""
        if found != new_cause:
            new_cause, since = found, target.writer.now
        elif found and target.writer.now - since >= SETTLING_TIME:
            return last
        target.writer.wait(DIAGNOSE_INTERVAL)


def live_target(cluster: ClusterClient) -> FixTarget:
    """Diagnose and change this cluster, whatever happens to the kubeconfig meanwhile."""

    def diagnose(request: DiagnosisRequest) -> DiagnosisResult:
        try:
            return diagnose_cluster(cluster, request)
        except ClusterError as error:
            raise RequestError(str(error)) from None

    return FixTarget(diagnose, live_writer(cluster), Members.of(cluster))
