"""Causes in the data on a volume. The kind of a logged phrase selects the cause, and the file that it names the volume."""

import re
from dataclasses import dataclass, replace

from quorate.diagnose.advice.settings import correct_setting
from quorate.diagnose.advice.steps import doubled_size, expansion
from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logs.messages import deciding_line
from quorate.diagnose.logs.problems import LoggedProblem, logged
from quorate.diagnose.network.servers import server_of, troubled_clients
from quorate.diagnose.network.settings import settings_of
from quorate.diagnose.pods.containers import volatile_place
from quorate.diagnose.pods.full_volume import full_volume
from quorate.diagnose.rollouts import advice_with_rollback, latest_changes
from quorate.diagnose.storage import VolumePath
from quorate.diagnose.telemetry import alert_about
from quorate.kube import Obj
from quorate.kube.claims import is_growing, requested_storage
from quorate.kube.clock import DAY, SECOND
from quorate.kube.objects import WORKLOADS, label_of, name_of, status_of
from quorate.kube.pod import claim_names
from quorate.model.command import kubectl, placeholder
from quorate.model.events import created_at
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef, Remedy, patch_container, set_env
from quorate.model.logs.messages import messages_of
from quorate.model.storage.claim_usage import claims_of
from quorate.model.upgrades.renames import Rename, renames_among
from quorate.software.configuration import has_pattern
from quorate.software.entry import catalogue
from quorate.software.log_phrases import ADVICE, GENERAL, RISKS
from quorate.software.servers import runs_one_of

CLAIMS = ("pods", "persistentvolumeclaims")


@dataclass(frozen=True, slots=True)
class Place:
    """Where a container has the file of a message. `mount` is "" if it is in no volume, and `claim` if that is no PVC."""

    mount: str
    volume: Obj
    claim: str

    @property
    def data(self) -> str:
        return f"the data in claim {self.claim}" if self.claim else "its data"


def place_of(problem: LoggedProblem) -> Place:
    """Follow the file to its mount, volume and PVC. Without an absolute path the first PVC of the container is meant."""
    file = problem.named("file")
    mounts = [file] if file.startswith("/") else [m["mountPath"] for m in problem.spec.get("volumeMounts") or ()]
    found = (problem.volume_at(path) for path in mounts)
    places = [
        Place(at, v, (v.get("persistentVolumeClaim") or {}).get("claimName", "")) for at, v in filter(None, found)
    ]
    unmounted = Place("", {}, "" if problem.spec.get("volumeMounts") else "".join(claim_names(problem.first.pod)[:1]))
    return next((p for p in places if p.claim or file.startswith("/")), unmounted)


def from_log(
    problem: LoggedProblem | None, summary: str = "", advice: Fix | None = None, *blamed: str
) -> Hypothesis | None:
    """Return the finding for a logged problem, about the `blamed` objects, its pods and their PVC.

    The meaning and the advice are those of the phrase or of its kind, unless they are given.
    """
    if problem is None:
        return None
    claim: str | None = place_of(problem).claim
    if problem.kind == "disk-full":  # The remedy `expand` takes the PVC of the finding.
        full = full_volume(problem.case.evidence, problem.first.pod, problem.spec, problem.message)
        claim = full.claim if full else None
    objects = [*blamed, *problem.labels, problem.case.label, *([f"PersistentVolumeClaim/{claim}"] if claim else [])]
    sentence = f"{problem.state}: {summary or problem.message.meaning}: {problem.text}"
    return problem.assess().finding(sentence, advice or advice_for(problem), objects, title=problem.title())


def advice_for(problem: LoggedProblem) -> Fix:
    """Return the advice of the phrase or of its kind, with the risks of both."""
    advice = problem.advice(ADVICE[problem.kind], problem.log_command)
    return replace(advice, risk="; ".join(filter(None, (advice.risk, RISKS[problem.kind]))))


@cause("WAL archiving is failing", "run", "mechanism")
def archiving_fails(case: Case) -> Hypothesis | None:
    """A database cannot store its write-ahead log in the archive: it keeps all of it, until its volume is full."""
    if (problem := logged(case, "archive")) is None:
        return None
    is_full = logged(case, "disk-full") is not None
    summary = f"it cannot archive the write-ahead log{', which has filled its volume' if is_full else ''}"
    setting = next((s for s in case.settings if s.key.lower().endswith("archive_command")), None)
    # The command writes its own error into the log, without the level that the server's lines have.
    if setting and (error := deciding_line([line for line in problem.log[-10:] if not line.level])):
        summary += f" with {setting.key} in {setting.where} ({error})"
    found = from_log(problem, "" if problem.phrase.meaning else summary, None, *([setting.holder] if setting else []))
    return found and replace(found, depth="origin" if is_full else "reason" if setting else None)


@cause("Data corruption on the volume", "run")
def data_corrupt(case: Case) -> Hypothesis | None:
    """The application cannot start with its data: it was not shut down cleanly, or the volume is damaged."""
    # Data that cannot be read need not be damaged.
    return None if logged(case, "disk-fails", "wrong-file-system") else from_log(logged(case, "corrupt"))


@cause("The data directory is not empty", "run")
def data_directory_not_empty(case: Case) -> Hypothesis | None:
    """A server refuses to create its data in a directory that has files, such as the lost+found at the root of a new volume."""
    problem = logged(case, "not-empty")
    if problem is None or problem.first.stage == "ready":
        return None
    found, root = from_log(problem), place_of(problem).mount
    variable = next((v["name"] for v in problem.spec.get("env") or () if v.get("value", "").rstrip("/") == root), "")
    # If the files were its data, it would begin empty in another folder.
    if found and root and variable and "lost+found" in problem.text and case.kind in WORKLOADS:
        steps = (set_env(case.obj, problem.container, {variable: f"{root}/data"}),)
        return replace(found, advice=replace(found.advice, steps=steps))
    return found


@cause("A member has lost its data or its place in the group", "run")
def not_a_member(case: Case) -> Hypothesis | None:
    """A pod runs the server, but the group does not count it as a member, or knows it with data that it no longer has."""
    problem = logged(case, "not-a-member")
    return from_log(problem) if problem and problem.first.stage != "ready" else None


@cause("The data belongs to another cluster", "run", "origin", needs=(*CLAIMS, "configmaps"))
def data_of_another_cluster(case: Case) -> Hypothesis | None:
    """The data on a volume belongs to another cluster: the software was installed again, or a member founded a cluster of its own."""
    if (problem := logged(case, "other-cluster")) is None:
        return None
    return from_log(problem, f"{place_of(problem).data} belongs to another cluster")


@cause("The data layout does not match the configured count", "run", needs=("pods", "configmaps"))
def layout_fixed(case: Case) -> Hypothesis | None:
    """The data is laid out for a number of members, drives or tokens that cannot change, and the software was given another one."""
    if (problem := logged(case, "fixed-layout")) is None:
        return None
    given, stored = problem.named("value"), problem.named("expected")
    summary, settings = (
        f"its data is laid out for {stored}, and it is given {given}",
        [s for s in case.settings if s.value == given],
    )
    if len(settings) == 1:
        advice = replace(correct_setting(case, settings[0], given, stored), risk=RISKS[problem.kind])
        return from_log(problem, f"{summary} by {settings[0].where}", advice, settings[0].holder)
    return from_log(problem, summary)


@cause("The data is from an incompatible software version", "run", needs=(*CLAIMS, "controllerrevisions"))
def data_version(case: Case) -> Hypothesis | None:
    """The data on a volume was written by another version of the software, which this one does not read."""
    if (problem := logged(case, "old-data")) is None:
        return None
    software, image, version = problem.phrase.software, str(problem.spec.get("image") or ""), problem.named("version")
    if re.fullmatch(r"\d{5,6}", version):  # 80403 is 8.4.3
        version = f"{int(version) // 10000}.{int(version) // 100 % 100}.{int(version) % 100}"
    of = f"{'' if software == GENERAL else software} {version}".strip() if version else "another version"
    summary = f"{place_of(problem).data} is of {of}, and {image.rpartition('/')[2] or 'its image'} does not read it"
    # A bare number of an unknown program is that of its format, which no image has as its tag.
    tagged = (
        re.fullmatch(r"(.+):[^/:]+", image.partition("@")[0])
        if version and (software != GENERAL or "." in version)
        else None
    )
    older = f"{tagged[1]}:{version}" if tagged else placeholder("image of that version")
    ran = (c.old for c in latest_changes(case) if c.what.startswith("image") and c.new == image)
    older = next((old for old in ran if re.match(rf"{re.escape(older)}\b", old)), older)  # That tag is known to exist.
    exact = advice_for(problem)
    if served := [p for p in case.in_stage("ready") if any(c.get("image") == image for c in p.containers)]:
        do = f"Keep the image for {names(served)}. Copy the data of {names(problem.pods)}, then upgrade it"
        return from_log(problem, summary, Fix(do, (problem.log_command,), exact.risk))
    steps = (patch_container(case.obj, problem.container, image=older),) if case.kind in WORKLOADS else ()
    advice = advice_with_rollback(case, exact.title, *steps, risk=exact.risk)
    return from_log(problem, problem.message.meaning if problem.phrase.advice else summary, advice)


@cause("The volume is full", "run", needs=(*CLAIMS, "storageclasses"))
def volume_full(case: Case) -> Hypothesis | None:
    """The volume (or the node's disk) is full."""
    problem = logged(case, "disk-full")
    if problem is None or problem.first.reason == "Evicted":
        return None
    # A client without a PVC passes on what its server says.
    called = (s for s in case.called_servers() if s is not case.obj and logged(case.other(s), "disk-full"))
    server = None if place_of(problem).mount or place_of(problem).claim else next(called, None)
    if server or (
        problem.is_running and problem.phrase.servers and not runs_one_of(problem.spec, problem.phrase.servers)
    ):
        server = server or server_of(case, problem.message)
        who = label_of(server) if server else problem.phrase.software
        advice = Fix("Free space on the volume of the server, or expand its claim", (problem.log_command,))
        found = from_log(problem, f"the disk of {who} is full", advice)
        return found and replace(
            found, title="The disk of an upstream server is full", suspect=ObjectRef.of(server) if server else None
        )
    full = full_volume(case.evidence, problem.first.pod, problem.spec, problem.message)
    if full is None:
        where = f"the disk of {problem.first.node}" if problem.first.node and problem.spec.get("image") else "its disk"
        return from_log(problem, "" if problem.phrase.meaning else f"{where} is full")
    if full.claim is None:
        df = kubectl("exec", problem.first.name, n=case.namespace, c=problem.container).running("df")
        looks = (df.followed_by("-h"), df.followed_by("-i")) if problem.is_running else ()
        advice = problem.advice(full.remediation or "", *looks, problem.log_command, risk=RISKS[problem.kind])
        return from_log(problem, "" if problem.phrase.meaning else full.summary or "", advice)
    path = VolumePath(case, full.claim, problem.pods)
    if not path.claim:
        return from_log(problem, "" if problem.phrase.meaning else f"its volume {full.claim} is full")
    return from_log(
        problem, f"its volume ({path.name}, {requested_storage(path.claim)}) is full", _expand(problem, path)
    )


def _full_claims(problem: LoggedProblem) -> list[Obj]:
    """Return the PVC that is full in each pod, by the pod's own message."""
    case = problem.case
    claims = []
    for pod in problem.pods:
        messages = messages_of(case.evidence, pod.pod, problem.container)
        message = next((m for m in messages if m.kind == problem.kind), problem.message)
        full = full_volume(case.evidence, pod.pod, problem.spec, message)
        if full and full.claim and (claim := case.claim_named(full.claim)):
            claims.append(claim)
    return claims


def _expand(problem: LoggedProblem, path: VolumePath) -> Fix:
    """Advise to double the PVC, and those that are full in the other pods that say the same."""
    case = path.case
    full = _full_claims(problem)
    grown = path.event("FileSystemResizeSuccessful", "VolumeResizeSuccessful")
    is_enlarged = is_growing(path.claim) or (
        grown and problem.message.at is not None and grown.last > problem.message.at
    )
    if is_enlarged and len(set(map(requested_storage, full))) == 1:  # To double it again could not be taken back.
        do = f"{path.name} has been enlarged since. Do not enlarge it again yet: see whether the error comes back at the new size"
        return Fix(do, (case.describe("pvc", path.name), problem.log_command))
    do, to_set = "Expand the claim, or let the software free space on it", (f"size={doubled_size(path.claim)}",)
    do += f". {problem.advice('').title}" if problem.phrase.advice else ""
    is_fixed = path.storage_class and not path.storage_class.get("allowVolumeExpansion")
    if is_fixed:
        do += (
            f". Its class {path.class_name} does not allow that: if its driver can expand volumes, allow it there first"
        )
    return Fix(
        do,
        (
            *dict.fromkeys(step for claim in full for step in expansion(claim, path.storage_class or None)),
            problem.log_command,
        ),
        "delete none of its files by hand; a claim cannot shrink again; the template of the StatefulSet keeps the old size",
        (Remedy("expand", path.label, to_set=None if is_fixed else to_set),),
    )


@cause("The requested database does not exist", "run", needs=CALLERS)
def data_name_wrong(case: Case) -> Hypothesis | None:
    """An application uses the name of a database, bucket, topic or virtual host that its server does not have."""
    problem = logged(case, "missing-data")
    if problem is None or not (name := problem.named("name")):
        return None
    # The name is a whole value or ends a URL: it is no user or host in one.
    whole = re.compile(rf"(?:^|[/=]){re.escape(name)}(?![\w.:@-])")
    found = [s for s in case.settings if whole.search(s.value) and not re.search(r"(?i)user|host|pass", s.key)]
    if (setting := max(found, key=lambda s: f"/{name}" in s.value, default=None)) is None:
        return None
    server = server_of(case, problem.message)
    settings = settings_of(case.evidence, server) if server else ()
    own = (s.value for s in settings for e in catalogue().values() if has_pattern(s.key, e.server.database_variable))
    right = next((value for value in own if value != name), "")
    summary = f"{setting.where} names {name}, which does not exist" + (
        f"; {label_of(server)} has {right}" if server and right else ""
    )
    advice = correct_setting(case, setting, name, right)
    return from_log(problem, summary, advice, setting.holder)


@cause("A database migration is pending", "run", "mechanism", needs=("pods", "jobs"))
def migration_pending(case: Case) -> Hypothesis | None:
    """The schema of a database is not that which the application expects: its migrations have not run, or have failed."""
    problem = logged(case, "migration")
    if problem is None or (problem.first.init and not re.search("wait|check", problem.container)):
        return None  # An init container that says so is the migration itself, unless it waits for that.
    summary = problem.message.meaning if problem.phrase.meaning else "the migrations of its database have not run"
    unfinished = (name_of(job) for job in case.listed("jobs.batch") if not status_of(job).get("succeeded"))
    if job := next(
        (name for name in unfinished if re.search("migrat|schema|upgrade|flyway|liquibase|alembic", name)), ""
    ):
        advice = Fix(
            f"See why Job/{job} does not complete, and correct that",
            (case.show_logs(f"job/{job}", all_containers=True),),
        )
        found = from_log(problem, f"{summary}; Job/{job} has not completed", advice)
        return found and replace(found, objects=(*found.objects, f"Job/{job}"), suspect=case.ref_to("Job", job))
    exact = problem.advice("Run the migrations of this version before its pods start", risk="copy the database first")
    return from_log(problem, summary, advice_with_rollback(case, exact.title, problem.log_command, risk=exact.risk))


@cause("A database lost its data with its pod", "run", needs=("pods", "services"))
def data_lost(case: Case) -> Hypothesis | None:
    """A database lost its data with its pod, because no volume keeps it, and those who use it miss their tables."""
    problem = logged(case, "migration", "missing-data")
    if problem is not None and (server := server_of(case, problem.message)) is not None:
        found = _began_empty(case.other(server), problem)
        return found and replace(found, caused_by=ObjectRef.of(server))
    return next(
        filter(None, (_began_empty(case, p) for _, p in troubled_clients(case, "migration", "missing-data"))), None
    )


def _began_empty(server: Case, problem: LoggedProblem) -> Hypothesis | None:
    """Find a pod without a volume that is newer than its workload, and than a client that misses its data."""
    client, made = problem.case, created_at(server.obj)
    for pod in server.in_stage("ready"):
        began, kept = created_at(pod.pod), volatile_place(pod)
        if made is None or began is None or began - made < 10 * SECOND or not kept:
            continue
        if any((created_at(p.pod) or began) < began for p in client.pods):
            summary = f"{server.label} keeps its data in {kept}: its new pod began empty {server.age(began)} ago"
            advice = Fix(
                f"Restore a backup, or run the migrations of {client.name}. Then keep the data of {server.name} on a PersistentVolumeClaim",
                (server.show_logs(pod.name),),
                f"each new pod of {server.name} is empty again until then",
            )
            assessment = problem.assess_complaint().suggests(summary, pod.label, began)
            return assessment.finding(
                f"{summary}, and {client.label} misses what it had there", advice, [server, pod, client], since=began
            )
    return None


@cause(
    "A renamed StatefulSet began on empty volumes",
    "run",
    "origin",
    needs=(*CLAIMS, "persistentvolumes", "statefulsets", "events"),
)
def set_renamed(case: Case) -> Hypothesis | None:
    """The name of a StatefulSet, of its volumeClaimTemplate or of its release has changed. Its pods got new PVCs, and the
    data is still in the old ones.
    """
    own = set(map(name_of, case.claims))
    for rename in _renames(case.evidence, case.namespace) if own and case.was_read("statefulsets.apps") else ():
        if own & {name_of(claim.obj) for claim in (*rename.old, *rename.new)}:
            old = [label_of(claim.obj) for claim in rename.old]
            text = f"its PVCs are {case.age(rename.since)} old. Older ones are unused, and {rename.likeness}"
            assessment = Assessment(rename.owner, *old).suggests(text, old[0], rename.since)
            # Who has worked on the new volumes for a week has probably moved the data, or does not miss it.
            return assessment.finding(
                rename.sentence, rename.fix, severity="problem" if case.now - rename.since < 7 * DAY else "notice"
            )
    return None


@remembered
def _renames(evidence: Evidence, namespace: str) -> list[Rename]:
    return renames_among(claims_of(evidence, namespace))


@cause("No successful backup for more than a day", "upkeep", "symptom", needs=("persistentvolumeclaims",))
def backup_old(case: Case) -> Hypothesis | None:
    """An alert says that no backup has succeeded for more than a day: of a claim of the workload, or of a schedule of this Velero."""
    schedules = (s for s in case.evidence.signs if s.kind == "backup-old" and s.labels.get("schedule"))
    own = (
        s for s in schedules if "velero" in case.name and s.labels.get("namespace", case.namespace) == case.namespace
    )
    sign = next(own, None) or alert_about(case, "backup-old")
    if sign is None or not case.template:
        return None
    schedule = sign.labels.get("schedule")
    what = f"the schedule {schedule}" if schedule else f"the claim {sign.labels.get('persistentvolumeclaim', '')}"
    command = case.describe("backups.velero.io" if schedule else "volumesnapshots")
    advice = Fix(
        "Read why the newest backups have failed; if there are none, repair or resume their schedule", (command,)
    )
    return (
        Assessment().proves(sign.text, "metrics", sign.since).finding(f"{case.label}: {sign.text} for {what}", advice)
    )
