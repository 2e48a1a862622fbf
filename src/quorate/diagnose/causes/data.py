"""Causes in the data on a volume, and in its backups."""

import re
from dataclasses import dataclass, replace

from quorate.diagnose.advice.settings import correct_setting, set_value
from quorate.diagnose.advice.steps import doubled_size, expansion
from quorate.diagnose.case import Case, clause
from quorate.diagnose.causes import CALLERS, cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis, Severity
from quorate.diagnose.logs.problems import LoggedProblem, logged
from quorate.diagnose.network.servers import runs, server_of, troubled_clients
from quorate.diagnose.network.settings import Setting, settings_of, words_of
from quorate.diagnose.pods.containers import volatile_place
from quorate.diagnose.rollouts import advice_with_rollback
from quorate.diagnose.telemetry import alert_about
from quorate.kube import Obj
from quorate.kube.claims import requested_storage, storage_class_name
from quorate.kube.clock import DAY, MINUTE, Instant
from quorate.kube.objects import WORKLOADS, label_of, name_of, status_of
from quorate.kube.pod import claim_names
from quorate.kube.quantity import compare
from quorate.kube.regexes import lazy_regex
from quorate.model.claim_usage import claims_of
from quorate.model.command import describe, placeholder
from quorate.model.events import created_at
from quorate.model.evidence import Evidence, remembered
from quorate.model.fix import Fix, ObjectRef, Patch, Remedy, Step, patch_container, restart, scale
from quorate.model.pod_state import PodState
from quorate.model.unknown_fields import is_from_text
from quorate.model.upgrades.renames import Rename, renames_among
from quorate.software.configuration import has_pattern
from quorate.software.entry import catalogue
from quorate.software.log_phrases import GENERAL
from quorate.software.servers import images_where, runs_one_of


@cause("WAL archiving is failing", "run")
def archiving_fails(case: Case) -> Hypothesis | None:
    """A database cannot store its write-ahead log in the archive: it keeps all of it, until its volume is full."""
    problem = logged(case, "archive")
    if problem is None:
        return None
    assessment, full = problem.assess(), logged(case, "disk-full")
    fills = ""
    if full is not None:
        assessment.suggests(f"its volume is full, too: {full.text[:200]}", full.where, full.message.since)
        fills = ", which has filled its volume"
    sentence = f"{clause(problem.pods, 'cannot')} archive the write-ahead log{fills}: {problem.text}"
    advice = problem.advice(
        "Let it write to its archive again: correct the access, address or command that the message is about. The log is then removed "
        f"by itself{'. Expand the claim if the database needs room before that' if full is not None else ''}",
        problem.log_command,
        risk="delete no files in pg_wal, and do not switch archiving off: the database or its backups would be lost",
    )
    return assessment.finding(sentence, advice)


@cause("No successful backup for more than a day", "upkeep", "symptom", needs=("persistentvolumeclaims",))
def backup_old(case: Case) -> Hypothesis | None:
    """An alert says that no backup has succeeded for more than a day: of a claim of the workload, or of a schedule of this Velero."""
    schedules = (s for s in case.evidence.signs if s.kind == "backup-old" and s.labels.get("schedule"))
    if case.kind == "Deployment" and "velero" in case.name:
        sign = next((s for s in schedules if s.labels.get("namespace", case.namespace) == case.namespace), None)
    else:
        sign = alert_about(case, "backup-old")
    if sign is None or not case.template:
        return None
    if schedule := sign.labels.get("schedule"):
        what = f"the schedule {schedule}"
        command = describe("backups.velero.io", n=case.namespace, l=f"velero.io/schedule-name={schedule}")
    else:
        what, command = (f"the claim {sign.labels.get('persistentvolumeclaim', '')}", case.describe("volumesnapshots"))
    advice = Fix(
        "Read why the newest backups have failed; if there are none, repair or resume their schedule", (command,)
    )
    assessment = Assessment().proves(sign.text, "metrics", sign.since)
    return assessment.finding(f"{case.label}: {sign.text} for {what}", advice)


@cause("Data corruption on the volume", "run")
def data_corrupt(case: Case) -> Hypothesis | None:
    """The application cannot start with its data: it was not shut down cleanly, or the volume is damaged."""
    problem = logged(case, "corrupt")
    if problem is None or logged(case, "disk-fails") is not None:
        return None  # Data that cannot be read need not be damaged.
    sentence = f"{problem.state}: container {problem.container} cannot start with its data: {problem.text}"
    advice = problem.advice(
        "If the application is still recovering, let it finish. If the data is damaged, copy the volume first. Then let "
        "the member fetch its data from its peers again, or restore a snapshot",
        problem.log_command,
        risk="with an empty volume the member has lost acknowledged writes: do this only while the others form a quorum",
    )
    return problem.assess().finding(problem.sentence(sentence), advice, problem.pods, title=problem.title())


MISSED = ("migration", "missing-data")
FIRST_START = lazy_regex(
    r"initiali[sz]ing (?:new )?database|database files? initiali[sz]ed|belonging to this database system will be owned by|init process (?:done|complete)|"
    r"initdb|creating (?:new )?(?:data directory|database)",
    re.I,
)
MIGRATES = lazy_regex(r"migrat|schema|creat\w+ tables?|seed(?:ing|ed)", re.I)


@dataclass(frozen=True, slots=True)
class Loss:
    """The pod of a database that began without data, while the workload is older, and since when."""

    pod: PodState
    since: Instant
    kept: str
    first_start: str


@cause("A database lost its data with its pod", "run", needs=("pods", "services"))
def data_lost(case: Case) -> Hypothesis | None:
    """A database lost its data with its pod, because no volume keeps it, and those who use it miss their tables."""
    # Find it at the database, and at those who miss their tables since then.
    problem = logged(case, *MISSED)
    server = server_of(case, problem.message) if problem is not None else None
    if problem is not None and server is not None:
        by = ObjectRef.of(server)
        return _finding(case.other(server), case, problem, by)
    return next(
        (f for client, p in troubled_clients(case, *MISSED) if (f := _finding(case, client, p, None)) is not None), None
    )


def _finding(server: Case, client: Case, problem: LoggedProblem, by: ObjectRef | None) -> Hypothesis | None:
    loss = _loss(server)
    ran = [p for p in client.pods if loss is not None and _made_before(p, loss.since)]
    if loss is None or not ran:
        return None  # Who has started since then has found it empty, and has not run its migrations.
    label, ago = label_of(server.obj), server.age(loss.since)
    assessment = problem.assess_complaint()
    assessment.suggests(
        f"{loss.pod.name} is {ago} old, {label} is older, and its data is kept in {loss.kept}",
        loss.pod.label,
        loss.since,
    )
    if loss.first_start:
        assessment.suggests(f"its log says: {loss.first_start[:200]}", f"log of {loss.pod.label}")
    migrates = next((w.text for w in client.log_of(ran[0], problem.container) if _makes_tables(w.text)), "")
    if migrates:
        summary = f"If a backup exists, restore it first. Restart {client.name}: it makes its tables at its start ({migrates[:100]})"
    else:
        summary = f"Restore a backup, or run the migrations of {client.name}"
    command = (
        restart(client.ref)
        if migrates and client.kind in ("Deployment", "StatefulSet")
        else server.show_logs(loss.pod.name)
    )
    advice = Fix(
        f"{summary}. Then keep the data of {server.name} on a PersistentVolumeClaim",
        (command,),
        f"each new pod of {server.name} is empty again until then",
    )
    return assessment.finding(
        f"{label} keeps its data in {loss.kept}: its new pod began empty {ago} ago, and {client.label} misses what it had there",
        advice,
        [label, loss.pod, client],
        since=loss.since,
        caused_by=by,
    )


def _made_before(pod: PodState, at: Instant) -> bool:
    made = created_at(pod.pod)
    return made is not None and made < at


def _makes_tables(text: str) -> bool:
    return bool(MIGRATES.search(text)) and not re.search(r"error|fail|doesn't exist|does not exist|pending", text, re.I)


def _loss(server: Case) -> Loss | None:
    made = created_at(server.obj)
    for pod in server.in_stage("ready"):
        began, kept = created_at(pod.pod), volatile_place(pod)
        if made is None or began is None or began - made < 10 * MINUTE or not kept:
            continue
        container = pod.container or pod.spec["containers"][0]["name"]
        lines = server.log_of(pod, container)
        first_start = next((w.text for w in lines if FIRST_START.search(w.text)), "")
        return Loss(pod, began, kept, first_start)
    return None


NOTICED_WITHIN = 7 * DAY
"""Who has worked on the new volumes for longer has probably moved the data, or does not miss it."""


@cause(
    "A renamed StatefulSet began on empty volumes",
    "run",
    "origin",
    needs=("pods", "persistentvolumeclaims", "persistentvolumes", "statefulsets", "events"),
)
def set_renamed(case: Case) -> Hypothesis | None:
    """The name of a StatefulSet, of its volumeClaimTemplate or of its release has changed. Its pods got new PVCs, and the
    data is still in the old ones.
    """
    own = {name_of(claim) for claim in case.claims}
    if not own or not case.was_read("statefulsets.apps"):
        return None
    renames = (r for r in _renames(case.evidence, case.namespace) if own & {name_of(c.obj) for c in (*r.old, *r.new)})
    rename = next(renames, None)
    if rename is None:
        return None
    old = [label_of(claim.obj) for claim in rename.old]
    text = f"its PVCs are {case.age(rename.since)} old. Older ones are unused, and {rename.likeness}"
    assessment = Assessment().suggests(text, old[0], rename.since)
    severity: Severity = "problem" if case.now - rename.since < NOTICED_WITHIN else "notice"
    return assessment.finding(rename.sentence, rename.fix, [rename.owner, *old], severity=severity)


@remembered
def _renames(evidence: Evidence, namespace: str) -> list[Rename]:
    return renames_among(claims_of(evidence, namespace))


KEYS = frozenset(
    {
        "db",
        "database",
        "dbname",
        "schema",
        "bucket",
        "topic",
        "vhost",
        "queue",
        "index",
        "keyspace",
        "url",
        "uri",
        "dsn",
        "name",
    }
)
"""Words of settings that name data."""


@cause("The requested database does not exist", "run", needs=CALLERS)
def data_name_wrong(case: Case) -> Hypothesis | None:
    """An application uses the name of a database, bucket, topic or virtual host that its server does not have."""
    problem = logged(case, "missing-data")
    name = problem.named("name") if problem is not None else ""
    setting = _setting(case, name) if name else None
    if problem is None or setting is None:
        return None
    assessment = problem.assess()
    assessment.suggests(f"{setting.where} says {name}", setting.holder)
    server = server_of(case, problem.message)
    settings = settings_of(case.evidence, server) if server is not None else ()
    own = next(
        (s for s in settings for e in catalogue().values() if has_pattern(s.key, e.server.database_variable)), None
    )
    has = ""
    if own is not None and own.value != name and server is not None:
        has = f"; {label_of(server)} has {own.value}"
        assessment.suggests(f"{own.where} says {own.value}", own.holder)
    sentence = f"{problem.state}: {setting.where} names {name}, which does not exist{has}"
    advice = correct_setting(case, setting, name, own.value if has and own is not None else "")
    return assessment.finding(sentence, advice, [setting.holder, *problem.pods, case])


def _setting(case: Case, name: str) -> Setting | None:
    """Return where the application has this name from: at the end of a URL rather than as a user or host in it."""
    whole = re.compile(rf"(?<![\w.-]){re.escape(name)}(?![\w.:@-])")
    found = [s for s in case.settings if KEYS & {*words_of(s.key)} and whole.search(s.value)]
    return max(found, key=lambda s: (f"/{name}" in s.value, s.value == name), default=None)


@cause("The data belongs to another cluster", "run", "origin", needs=("pods", "persistentvolumeclaims", "configmaps"))
def data_of_another_cluster(case: Case) -> Hypothesis | None:
    """The data on a volume belongs to another cluster: the software was installed again, or a member founded a cluster of its own."""
    problem = logged(case, "other-cluster")
    if problem is None:
        return None
    assessment, message, claims = problem.assess(), problem.message, claim_names(problem.first.pod)
    given, stored = problem.named("name"), problem.named("holder")
    setting = next((s for s in case.settings if given and s.value.strip("\"' ") == given), None)
    risk = "keep the volumes: the data is whole, and deleting it or its file of ids would lose it"
    if setting is not None and stored:
        assessment.suggests(f"{setting.where} says {given}", setting.holder)
        advice = correct_setting(case, setting, given, stored)
        advice = replace(advice, risk=risk)
    else:
        to = f": {stored}" if stored else ""
        advice = problem.advice(f"Give it the id that its data has{to}", problem.log_command, risk=risk)
    place = f"the data in claim {claims[0]}" if claims else "its data"
    ids = f" ({stored}, and its configuration says {given})" if given and stored else ""
    sentence = f"{problem.state}: {place} belongs to another cluster{ids}: {message.text}"
    objects = [*problem.labels, case.label, *(f"PersistentVolumeClaim/{c}" for c in claims[:1])]
    if setting is None and (keeper := _forgetful_keeper(case)) is not None:
        label, where = keeper
        assessment.notes(f"{label} keeps its data in {where}", label)
        sentence = (
            f"{problem.state}: {label} has lost the id of the cluster, as it keeps its data in {where}: {message.text}"
        )
        summary = f"Give {label} a volumeClaimTemplate for its data, and restore that from a backup: it also had the list of topics"
        advice = Fix(summary, (problem.log_command,), risk)
        objects.insert(0, label)
    return assessment.finding(sentence, advice, objects)


def _forgetful_keeper(case: Case) -> tuple[str, str] | None:
    """Return the server that keeps its cluster's id, such as ZooKeeper, if no volume keeps that one's data, and where that is."""
    keepers = images_where(lambda entry: "cluster ids" in entry.server.keeps)
    for server in (s for s in case.called_servers() if runs(s, keepers)):
        keeper = case.other(server)
        if keeper.pods and not is_from_text(keeper.pods[0].pod) and (where := volatile_place(keeper.pods[0])):
            return keeper.label, where
    return None


@cause(
    "The data is from an incompatible software version",
    "run",
    needs=("pods", "persistentvolumeclaims", "controllerrevisions"),
)
def data_version(case: Case) -> Hypothesis | None:
    """The data on a volume was written by another version of the software, which this one does not read."""
    problem = logged(case, "old-data")
    if problem is None:
        return None
    software, image = problem.phrase.software, str(problem.spec.get("image") or "")
    version, expected = _readable(problem.named("version")), _readable(problem.named("expected"))
    claims = claim_names(problem.first.pod)
    of = f"{'' if software == GENERAL else f'{software} '}{version}".strip() or "another version"
    place = f"the data in claim {claims[0]}" if claims else "its data"
    now = (image.rpartition("/")[2] or "its image") + ("" if expected in image else f" ({expected})")
    sentence = f"{problem.state}: {place} is of {of}, and {now} does not read it"
    repository, colon, _ = image.partition("@")[0].rpartition(":")
    # A bare number of an unknown program is that of its format, which no image has as its tag.
    is_release = software != GENERAL or "." in version
    older = (
        f"{repository}:{version}"
        if version and is_release and colon and "/" not in image.rpartition(":")[2]
        else placeholder("image of that version")
    )
    command = patch_container(case.obj, problem.container, image=older)
    advice = advice_with_rollback(
        case,
        "Go back to an image of the version that wrote the data. Then update as the software requires it, with its upgrade program, "
        "version by version, or with a dump that the new version reads",
        *((command,) if case.kind in WORKLOADS else ()),
        risk="the data is whole: do not delete the claim, and copy the volume before an upgrade",
    )
    if problem.phrase.advice:
        sentence = f"{problem.state}: {problem.message.meaning}: {problem.text}"
        exact = problem.advice("", risk=advice.risk)
        advice = replace(advice, title=exact.title, risk=exact.risk)
    return problem.assess().finding(
        sentence,
        advice,
        [*problem.pods, case, *(f"PersistentVolumeClaim/{c}" for c in claims[:1])],
        title=problem.title(),
    )


def _readable(version: str) -> str:
    """Return 8.4.3 for 80403, as MySQL writes its versions in errors."""
    if not re.fullmatch(r"\d{5,6}", version):
        return version
    return f"{int(version) // 10000}.{int(version) // 100 % 100}.{int(version) % 100}"


RISK = "the data is whole: delete neither volumes nor what the software notes on them about its layout"


@cause("The data layout does not match the configured count", "run", needs=("pods", "configmaps", "events"))
def layout_fixed(case: Case) -> Hypothesis | None:
    """The data is laid out for a number of members, drives or tokens that cannot change, and the software was given another one."""
    problem = logged(case, "fixed-layout")
    if problem is None:
        return None
    given, stored = problem.named("value"), problem.named("expected")
    assessment, advice = problem.assess(), problem.advice(f"Go back to {stored}", risk=RISK)
    objects = [case.label, *problem.labels]
    what = f"its data is laid out for {stored}, and it is given {given}"
    holders = sorted({s.holder for s in case.settings if _row(case, case.desired) in s.value})
    former = _former_replicas(case, given, stored) if holders else 0
    if former:
        what = f"{case.label} was scaled from {former} to {case.desired}, and its data stays laid out for {former}"
        advice = _scale_back(case, former, holders, advice)
        for event in case.events_of(case.obj, "SuccessfulCreate")[-1:]:
            assessment.notes(event.message, f"event on {case.label}", event.last)
    else:
        found = [s for s in case.settings if s.value == given]
        if len(found) == 1:
            what += f" by {found[0].where}"
            advice = replace(set_value(case, found[0], stored), risk=RISK)
            objects.insert(0, found[0].holder)
    sentence = f"{problem.state}: {what}: {problem.text}"
    return assessment.finding(sentence, advice, objects)


def _former_replicas(case: Case, given: str, stored: str) -> int:
    """Return how many members the layout is for, each with as many drives as now; 0 if the replicas do not explain the numbers."""
    if case.kind != "StatefulSet" or not case.desired or not (given.isdecimal() and stored.isdecimal()):
        return 0
    each, rest = divmod(int(given), case.desired)
    former, left = divmod(int(stored), each) if each and not rest else (0, 0)
    return former if not left and former != case.desired else 0


def _row(case: Case, members: int) -> str:
    """Return how arguments name so many members: {0...3}."""
    return f"{{{case.start}...{case.start + members - 1}}}"


def _scale_back(case: Case, former: int, holders: list[str], advice: Fix) -> Fix:
    """Add the commands. The row of members in its settings has to fit the replicas."""
    row, right = _row(case, case.desired), _row(case, former)
    # Each member waits for the others, and a rolling update for the first that it replaces.
    pods = [p.name for p in case.unhealthy_pods if p.ordinal < case.start + former]
    commands: tuple[Step, ...] = (
        scale(case.ref, former),
        *(Patch(case.ref_to(*holder.split("/", 1)), (row, right), "text") for holder in holders),
        *(case.delete_pod(pod) for pod in pods),
    )
    summary = f"Scale it back to {former}, also in {' and '.join(holders)} ({right}). {advice.title}"
    return Fix(summary, commands, advice.risk or RISK)


MIGRATION_JOB = lazy_regex(r"migrat|schema|upgrade|flyway|liquibase|alembic", re.I)
WAITS = lazy_regex(r"wait|check|dependenc", re.I)
"""Names of init containers that wait until somebody else has migrated."""


@cause("A database migration is pending", "run", needs=("pods", "jobs"))
def migration_pending(case: Case) -> Hypothesis | None:
    """The schema of a database is not that which the application expects: its migrations have not run, or have failed."""
    problem = logged(case, "migration")
    if problem is None or (problem.first.init and not WAITS.search(problem.container)):
        return None  # An init container that says so is the migration itself.
    assessment, lacks = problem.assess(), problem.named("name")
    jobs = [j for j in case.listed("jobs.batch") if MIGRATION_JOB.search(name_of(j))]
    job = next((j for j in jobs if not status_of(j).get("succeeded")), None)
    what = f"{lacks} does not exist in its database" if lacks else problem.text
    sentence = problem.sentence(f"{problem.state}: the migrations of its database have not run: {what}")
    objects = [*problem.labels, case.label]
    suspect = None
    if job is not None:
        suspect = case.ref_to("Job", name_of(job))  # It may be suspended, or crash.
        name = name_of(job)
        assessment.suggests(f"Job/{name} has not completed", f"Job/{name} status")
        sentence, objects = f"{sentence}; Job/{name} has not completed", [*objects, f"Job/{name}"]
        summary = f"See why Job/{name} does not complete, and correct that"
        command = case.show_logs(f"job/{name}", all_containers=True)
    else:
        summary = "Run the migrations of this version, as its documentation says, before its pods start"
        command = problem.log_command
    exact = problem.advice(summary, risk="copy the database first")
    return assessment.finding(
        sentence,
        advice_with_rollback(case, exact.title if job is None else summary, command, risk=exact.risk),
        objects,
        title=problem.title(),
        suspect=suspect,
    )


@cause("The volume is full", "run", needs=("pods", "persistentvolumeclaims", "storageclasses"))
def volume_full(case: Case) -> Hypothesis | None:
    """The volume (or the node's disk) is full."""
    problem = logged(case, "disk-full")
    if problem is None:
        return None
    servers = problem.phrase.servers
    if problem.is_running and servers and not runs_one_of(problem.spec, servers):
        return _server_full(case, problem)
    mount, claims = problem.volume_at(problem.named("file")), claim_names(problem.first.pod)
    if mount is not None:
        claims = [str(mount[1]["persistentVolumeClaim"]["claimName"])] if mount[1].get("persistentVolumeClaim") else []
    if not claims and mount is None and problem.first.reason == "Evicted":
        return None  # The node had no room left.
    if not claims:
        return _disk_full(case, problem, mount[0] if mount is not None else "")
    claim = case.claim_named(claims[0])
    size = f" ({claims[0]}, {requested_storage(claim)})" if claim is not None else ""
    storage_class = case.class_named(storage_class_name(claim)) if claim is not None else None
    sentence = f"{problem.state}: its volume{size} is full: {problem.text}"
    # Of a live cluster the class is only read with --fix.
    may_grow = storage_class is None or storage_class.get("allowVolumeExpansion")
    to_set = (f"size={doubled_size(claim)}",) if claim is not None and may_grow else None
    advice = Fix(
        f"Free space on it{', or expand the claim' if claim is not None else ''}{_condition(storage_class)}",
        (
            *dict.fromkeys(c for full in _of_all_pods(case, problem, claim) for c in expansion(full, storage_class)),
            problem.log_command,
        ),
        "a claim cannot shrink again; the template of the StatefulSet keeps the old size",
        (Remedy("expand", f"PersistentVolumeClaim/{claims[0]}", to_set=to_set),),
    )
    if claim is not None and (enlarged := _enlarged_since(case, claim, problem)):
        sentence = f"{problem.state}: its volume was full, and {enlarged}: {problem.text}"
        advice = Fix(
            "Do not enlarge it again yet: see whether the error comes back at the new size. "
            "A container that crashes is started again within five minutes",
            (case.describe("pvc", claims[0]), problem.log_command),
        )
    return problem.assess().finding(sentence, advice, [*problem.pods, f"PersistentVolumeClaim/{claims[0]}"])


def _enlarged_since(case: Case, claim: Obj, problem: LoggedProblem) -> str:
    """Say that the claim grows, or has grown since the complaint; "" if not. To double it again could not be taken back."""
    name, size, logged_at = name_of(claim), requested_storage(claim), problem.message.at
    if any(requested_storage(other) != size for other in _of_all_pods(case, problem, claim)):
        return ""  # Those of other members still need it.
    capacity = (status_of(claim).get("capacity") or {}).get("storage")
    if capacity and compare(capacity, size) < 0:
        return f"{name} has not yet grown from {capacity} to {size}"
    grown = case.events_of(claim, "FileSystemResizeSuccessful", "VolumeResizeSuccessful")
    return f"{name} has grown to {size} since" if grown and logged_at is not None and grown[-1].last > logged_at else ""


def _of_all_pods(case: Case, problem: LoggedProblem, claim: Obj | None) -> list[Obj]:
    """Return the claim, and those in its place in the other pods that say the same."""
    if claim is None:
        return []
    place = claim_names(problem.first.pod).index(name_of(claim))
    names = (name for pod in problem.pods for name in claim_names(pod.pod)[place : place + 1])
    return [c for name in names if (c := case.claim_named(name)) is not None]


def _server_full(case: Case, problem: LoggedProblem) -> Hypothesis | None:
    """Assess the complaint of a client: not its own disk is full, but that of the server."""
    server = server_of(case, problem.message)
    who = f"{problem.phrase.software}{f' ({label_of(server)})' if server is not None else ''}"
    return problem.assess().finding(
        f"{problem.state}: the disk of {who} is full: {problem.text}",
        Fix("Free space on the volume of the server, or expand its claim", (problem.log_command,)),
        title="The disk of an upstream server is full",
        suspect=ObjectRef.of(server) if server is not None else None,
    )


def _disk_full(case: Case, problem: LoggedProblem, mount: str) -> Hypothesis | None:
    """Assess a full emptyDir, or the disk of the node, on which containers write what is in no volume."""
    where = f"the volume at {mount}" if mount else f"the disk of {problem.first.node or 'its node'}"
    if not problem.spec.get("image"):  # then its volumes are not known
        where = problem.named("file") or "its disk"
    if not problem.spec.get("image") or problem.phrase.servers:
        summary = "Enlarge the claim that is mounted there, or free space with the means of the application. Delete none of its files by hand"
        advice = problem.advice(summary, case.show("pvc"), problem.log_command)
    else:
        summary = "Let it write less there, or mount a claim or a larger emptyDir where it writes"
        advice = Fix(summary, (problem.log_command, describe("node", problem.first.node)))
    sentence = problem.sentence(f"{problem.state}: {where} is full: {problem.text}")
    return problem.assess().finding(sentence, advice, title=problem.title())


def _condition(storage_class: Obj | None) -> str:
    """Say on what the expansion depends."""
    if storage_class is None:
        return ""
    if storage_class.get("allowVolumeExpansion"):
        return ", which its class allows"
    return (
        f". Its class {name_of(storage_class)} does not allow that: if its driver can expand volumes, allow it there first. "
        "Otherwise the data has to move to a larger volume"
    )
