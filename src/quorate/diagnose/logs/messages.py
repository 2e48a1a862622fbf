"""What single lines of logs and events mean, which one decides, and what to do about it."""

import re
from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass

from quorate.diagnose.workload import KINDS, pods_of
from quorate.kube import Obj
from quorate.kube.objects import containers_in, name_of
from quorate.kube.regexes import lazy_regex
from quorate.model.command import Command, logs
from quorate.model.evidence import Evidence
from quorate.model.fix import ObjectRef
from quorate.model.logs.lines import LogLine, parse_lines
from quorate.model.logs.messages import HARMLESS, message_in, phrases_for

# What to do about a message of a log, an event or a probe, by its kind, where no cause of its own is about that.

ADVICE: Mapping[str, str] = {
    "refused": "Check that the server runs, that it listens on this port, and that no NetworkPolicy or firewall is between them",
    "pool-empty": "Look for slow queries and connections that are not given back, before you enlarge the pool",
    "server-error": "Read the log of that server at the same time",
    "read-only": "Let it write to the server that takes writes: the primary",
    "full": "Give the server more memory or disk, and find out what fills it",
    "no-leader": "Bring back enough members of the group for a majority",
    "dns-loop": "Let it ask the real name servers of the network: in forward of its Corefile, or in a resolv.conf without 127.0.0.53 for the kubelets "
    "(resolvConf; with systemd-resolved /run/systemd/resolve/resolv.conf). Then restart it",
    "not-a-member": "While the other members have a majority: remove this member from the group with the tool of the software, and add it again, so that "
    "it copies the data of the others. It must join an existing group, not found a new one",
    "not-empty": "Let it create its data in a folder of its own on the volume (subPath of the volumeMount; for PostgreSQL also PGDATA): the root of a new file "
    "system contains lost+found. If it is data of an earlier installation, decide whether that is still needed before anything is removed",
    "left-behind": "Once another member is known to have all the data: let this one copy it again, with the tool of the software or its operator",
    "copy-failed": "Read the log of the member that gives the data at the same time: it says why. Check the user, the free disk and the ports for the copy",
    "not-set-up": "Run the initialisation of the software once, or unseal it. Where a Job, an init container or an operator does so, look why that has failed",
    "missing-data": "Create it, or correct its name where it is configured",
    "not-permitted": "Let the user that it runs as own the file: fsGroup or runAsUser in its securityContext. NFS, SMB and hostPath volumes ignore fsGroup: change the "
    "owner where they are kept. For files that may be lost an emptyDir will do, never for data",
    "too-open": "Let only its own user read it: defaultMode 0400 of the mounted Secret, or chmod in an init container. fsGroup opens a volume to a group at "
    "each mount, unless fsGroupChangePolicy is OnRootMismatch",
    "disk-fails": "Look at the kernel messages of the node (dmesg) and at the storage behind the volume, before anything is repaired",
    "slow-disk": "Give it a disk of its own with low latency (SSD)",
    "no-disk": "Give the node a disk without partitions and file systems, or correct the filter for devices. Only wipe a disk whose data nobody needs",
    "low-port": "Let it listen on a port above 1023, as its user is not root, and change the targetPort of its Service",
    "read-only-files": "If readOnlyRootFilesystem is set: mount an emptyDir where it writes. If it is the volume of its data, that has turned read-only after an error: "
    "look at the kernel messages of the node (dmesg) and at the storage behind the volume; then delete the pod, so that it is mounted again",
    "too-many-requests": "Wait until it is allowed again, and ask less often; a login or a higher limit may help",
    "too-large": "Raise the limit where the message comes from, such as nginx.ingress.kubernetes.io/proxy-body-size or proxy-buffer-size of an Ingress",
    "unreadable-record": "Look at that record, and have it put aside, or skip this one record",
    "missing-object": "Install what the message names, or correct its name; for a kind of object its CustomResourceDefinition, in a version that this cluster serves",
    "retired-version": "Write the manifest, or take a version of the chart, in the version that the cluster serves (kubectl api-resources), such as networking.k8s.io/v1",
    "no-class": "Set spec.ingressClassName of the Ingress to a class of the controller (kubectl get ingressclass), or mark that class as the default",
    "budget": "Run more replicas than the budget demands, or let it allow one unavailable pod (maxUnavailable: 1). Keep it: it protects the pods",
    "immutable": "Let the source of the object keep the old value, or replace the object when its absence does no harm",
    "not-verified": "For HTTP-01 the domain has to lead to this cluster's port 80, also from within it. For DNS-01 the record has to appear in the public zone",
    "cloud-quota": "Ask the cloud provider for a higher quota, or give back what is no longer needed",
    "no-addresses": "Give the cluster a range for its pods (kubeadm init --pod-network-cidr, or --allocate-node-cidrs and --cluster-cidr of the controller manager), or a larger "
    "one; in a cloud a subnet with free addresses",
    "no-routes": "Let the network plugin use the network card that connects the nodes (Calico: IP_AUTODETECTION_METHOD), and let TCP port 179 through between them",
    "no-network": "Install a network plugin, or look why its pod on this node does not run",
    "node-setup": "Install or set what the message names, on all nodes alike (for NFS nfs-common or nfs-utils, for CIFS cifs-utils, for iSCSI open-iscsi)",
    "runtime-down": "Look at the container runtime of the node: systemctl status containerd, and its log",
    "wrong-key": "Give it the key back with which the data was encrypted: from an earlier version or a backup of its Secret, or from the file on its volume that the "
    "message names. A new key makes all that was encrypted with the old one, such as stored credentials, unreadable for good",
    "other-address": "Configure the address by which its clients call it, and let the proxy in front of it pass on X-Forwarded-Proto and X-Forwarded-Host",
    "unknown-host": "Add the name that its clients use to those that it answers to. The kubelet asks by the address of the pod: give its probes a Host header",
    "plugin": "Use an image that has the plugin, in a version that fits",
    "license": "Renew the license, or correct the Secret or file in which the application looks for it",
    "gpu": "Check that it requests a GPU, and that its memory and the driver of the node suffice (nvidia-smi)",
    "no-slots": "Look whether its workers run and are registered. Then give it more or larger ones, or let its jobs ask for less",
    "program": "Go back to the image that ran before, until its developers have corrected this",
    "unfinished": "Let the work that the message names finish first, with the version that began it if need be, and then let this run again. Do not skip a version",
    "twice": "Look for the second one in all ConfigMaps and values that it reads, also those of other charts, and keep one",
    "no-longer-there": "Decide from where it reads on, the oldest or the newest that the server still has, and set its position (for Kafka the offsets of its consumer group) there "
    "while it is stopped. What was in between is lost to it; a longer retention prevents that",
    "no-room": "Lower the value that the message names to what there is room for, or raise the limit that it names",
    "no-such-path": "Ask for a path that the server has, or let the proxy in front of it cut off or add what differs",
    "not-applied": "Correct what the message names where it is declared, and apply it again",
    "too-slow": "Let it do less at a time, or give it more time, and find out what it waits for",
    "too-many-files": "Raise the limit of open files (of the node's container runtime, or fs.inotify on the node), or look for files that it never closes",
}


OF_PROBES: Mapping[str, str] = {
    "too-many-connections": "Find out which clients hold the connections: fewer or smaller pools, or a pooler between them. A probe that ends the server for "
    "this makes it worse",
    "login-denied": "Give the probe the user and password that the data of the server has: it keeps those of its first start",
}
"""What to do about kinds with a cause of their own, where a probe or an event says it."""


@dataclass(frozen=True, slots=True)
class Meaning:
    """What a line of a message says: its kind in words, the line itself, and what to do; "" if that depends on who says it.

    `is_exact`: the phrase says more than its kind.
    commands  show more; risk  what to be careful of
    """

    text: str
    line: str
    advice: str
    is_exact: bool = False
    commands: tuple[Command, ...] = ()
    risk: str = ""
    kind: str = ""

    def title(self, title: str = "") -> str:
        """Return its text as a title if it says more than this one."""
        return f"{self.text[0].upper()}{self.text[1:]}" if self.is_exact else title


def meaning_of(evidence: Evidence, message: str) -> Meaning | None:
    """Return what a message means that a kubelet, a driver or a probe passes on; None if it is not known.

    The last line counts of which it is known exactly, or else the last telling one.
    """
    parsed = parse_lines(message.splitlines())
    phrases = [p for p in (*evidence.phrases, *phrases_for(parsed)) if not p.routine]
    lines = (message_in(line, phrases) for line in reversed(parsed))
    telling = [found for found in lines if found is not None and found.kind != HARMLESS]
    if not telling:
        return None
    found = next((m for m in telling if m.phrase.meaning), telling[0])
    phrase, names = found.phrase, found.names
    advice = phrase.with_names(phrase.advice, names)
    advice = advice or ADVICE.get(found.kind, "") or OF_PROBES.get(found.kind, "")
    commands = (Command.from_template(phrase.command).filled(names),) if phrase.command else ()
    text, risk = found.text.removeprefix("Output: "), phrase.with_names(phrase.risk, names)
    return Meaning(found.meaning, text, advice, bool(phrase.meaning), commands, risk, found.kind)


# Which line of a log that no phrase explains says why a program has ended: the root of a chain of exceptions, not what follows
# from it.

POINTER = lazy_regex(
    r"^\W*(?:https?://\S+|sudo \S.*|\^+)\W*$|\bfull (?:trace|log)\b|\bcomplete log of this run\b|for more (?:information|details)\b[^.]{0,60}$"
    r"|^tasks: top\b|^(?:finalize|run|try|see|check|please)\b.{0,80}:$|\bexit(?:ed|ing)? (?:with )?(?:status|code|\d)|^\W*(?:ELIFECYCLE|errno|code|syscall)\b",
    re.I,
)
"""Lines that only say where to read more, or how the process ended."""
VAGUE = lazy_regex(
    r"\b(?:see|check|read|look at)\b.{0,40}\b(?:above|below|trace|root cause|logs?)\b|\b(?:an|some|unexpected|unknown|internal) error (?:has )?occurr?ed\b[^:]{0,60}:?$"
    r"|:$|(?:start\w*|init\w*|boot\w*|process|worker|engine|command|task)\b.{0,30}\b(?:failed|aborted|crashed|died)\W*$"
    r"|^(?:\S+ )?(?:failed|unable|could not|cannot) (?:to )?(?:start|initiali[sz]e|boot|run)(?: \w+){0,2}\W*$|aborted!$|caught exception|^error\W*$",
    re.I,
)
"""Lines that say that something failed, but not why."""
ROOT = lazy_regex(r"^\s*Caused by: |^Uncaught\b|^panic: |^PHP Fatal error")
THROWN = lazy_regex(
    r"(?:^|[\]|>:] ?)[\w.$\\:]*(?:Error|Exception|Exit|Interrupt|Fault|OutOfRange|NotFound)\b(?: \[\w+\])?: |\((?:\w+::)*\w*(?:Error|Exception)\)$"
)
"""How runtimes begin, or Ruby ends, the message of an exception."""
PANICKED = lazy_regex(r"panicked at \S+:\d+:\d+:$")
"""Rust writes the message of a panic below."""
CONTRAST = lazy_regex(
    r"\bexpected\b.+\b(?:but|got|found|instead)\b|\bbecause\b|\brequires?\b|\bmust\b|\bnot (?:allowed|supported|valid)\b",
    re.I,
)
"""Words with which a message says what should be otherwise."""
COMPLAINT = lazy_regex(
    r"\b(?:fatal|error|exception|fail\w*|denied|cannot|can't|unable|invalid|refus\w+|missing|unknown)\b", re.I
)
MAX_LINES = 80


def deciding_line(lines: Sequence[LogLine]) -> str:
    """Return the message that says most about why the program has ended, the last of equals; "" if none says anything."""
    messages = [w for w in lines if not w.is_frame and w.text.strip()][-MAX_LINES:]
    best, found = 0, ""
    for i, line in enumerate(messages):
        weight = _weight(line, messages[i - 1].text if i else "")
        if weight and weight >= best:
            best, found = weight, line.text
    return found


def _weight(line: LogLine, before: str) -> int:
    text = line.text
    if POINTER.search(text):
        return 0
    if VAGUE.search(text):
        return 1 if COMPLAINT.search(text) else 0
    if PANICKED.search(before) or ROOT.search(text):
        return 5
    # Of exceptions that follow from each other, and of an error and its message, the last specific one counts.
    weight = 4 if THROWN.search(text) or (CONTRAST.search(text) and VAGUE.search(before)) else 0
    return weight or (
        3 if line.level in ("fatal", "error") else 2 if COMPLAINT.search(text) or CONTRAST.search(text) else 0
    )


# The place in the code of an application that a stack trace in its log leads to.

LIBRARIES = lazy_regex(
    r"^at (?:java|javax|jakarta|jdk|sun|kotlin|scala|reactor|com\.(?:sun|zaxxer|mysql|microsoft|oracle|fasterxml|google)|io\.(?:netty|quarkus|"
    r"agroal|micronaut|vertx|undertow)|org\.(?:apache|hibernate|springframework(?!\.samples)|postgresql|mariadb|jboss|eclipse|wildfly|jooq))\."
    r"|site-packages|dist-packages|/lib/python|node_modules|node:internal|/usr/local/go/"
)
PLACE = lazy_regex(r"^(?:at )?(.*?\([\w.$-]+:\d+\)|.*?:\d+(?::\d+)?\)?|File \".*?\", line \d+, in \S+)")


def own_frame(lines: Sequence[LogLine], text: str) -> str:
    """Return the first frame after the last line with this text that is no library's; "" if there is none."""
    at = max((i for i, line in enumerate(lines) if line.text == text), default=-1)
    seen = False
    for line in lines[at + 1 : at + 60] if at >= 0 else ():
        if line.is_frame or line.text.startswith("at "):
            seen = True
            if not LIBRARIES.search(line.text) and (place := PLACE.match(line.text)):
                return place[1]
        elif seen:
            break
    return ""


# What databases do before they answer, which can take long: they recover, upgrade or load their data.

_BEGINS = lazy_regex(
    r"upgrade .{0,60}\bstarted|upgrading (?:the )?(?:data|system tables|schema)|initiali[sz]ing database"
    r"|\brecovery (?:is )?(?:in progress|starting|started)|starting (?:crash |log |xa crash )?recovery|redo starts at"
    r"|not (?:properly |cleanly )?shut ?down|applying a batch of|recovering (?:data|unflushed)|detected unclean shutdown"
    r"|replaying (?:the )?(?:wal|on-disk|commit ?log|journal|/)|wal segment loaded"
    r"|loading (?:the )?(?:rdb|dataset|logs from)|the database system is starting up"
    r"|JOINING: Starting to bootstrap|streaming plan for Bootstrap",
    re.I,
)
"""MySQL, MariaDB, PostgreSQL, MongoDB, Kafka, Prometheus, Cassandra and Redis say that such work begins or goes on,"""
_ENDS = lazy_regex(
    r"\b(?:upgrade|recovery|replay|loading|redo)\b.{0,80}\b(?:complete\w*|finished|done|ended)\b|ready (?:for|to accept) connections\b(?!.*mysqlx)"
    r"|\bredo done\b|server is ready|\bDB loaded from\b|waiting for connections|startup complete|Starting listening for CQL",
    re.I,
)
"""and that it is done."""


def unfinished_work(lines: Sequence[LogLine]) -> str:
    """Return the line with which such work began or went on last, if the log does not say that it ended; else ""."""
    for line in reversed(lines):
        if _ENDS.search(line.text):
            return ""
        if _BEGINS.search(line.text):
            return line.text
    return ""


# What the log of a component says is wrong, such as a storage driver that runs, but cannot do its work.

RECENT = 12
"""An error counts if it is among so many last lines: what came before has mostly been overcome."""


@dataclass(frozen=True, slots=True)
class ComponentError:
    """The last error in the logs of a component. `where` names the pod and container."""

    component: ObjectRef
    text: str
    where: str

    @property
    def remedy(self) -> str:
        if "could not find the requested resource" in self.text or "no matches for kind" in self.text:
            return f"Update {self.component.label} to a release for this version of Kubernetes, which no longer serves an API that it uses"
        return f"Correct what {self.component.label} reports"


def last_error(evidence: Evidence, component: ObjectRef, about: Iterable[str] = ()) -> ComponentError | None:
    """Return the last error, one that names any of `about` first; None if the logs have none, or were not read."""
    obj, names = evidence.get(KINDS[component.kind], component.namespace, component.name), tuple(filter(None, about))
    found: list[tuple[bool, ComponentError]] = []
    for pod in pods_of(evidence, obj) if obj is not None else ():
        for container in containers_in(pod["spec"]):
            lines = [w for w in parse_lines(evidence.timed_log(pod, container["name"])) if not w.is_frame][-RECENT:]
            errors = [w.text for w in lines if w.level in ("error", "fatal")]
            where = f"log of Pod/{name_of(pod)}, container {container['name']}"
            found += [(any(n in text for n in names), ComponentError(component, text, where)) for text in errors]
    return max(reversed(found), key=lambda f: f[0])[1] if found else None


# What the log of an operator says about a custom resource: its status often says only that it has failed.

OPERATOR = lazy_regex(r"operator|controller|manager")
RETRIED = lazy_regex(r"the object has been modified|context canceled|already exists")
"""Errors of each operator, which the next try overcomes."""
RECENT_OF_OPERATOR = 5
"""An error counts if it is among so many last lines about the resource."""


@dataclass(frozen=True, slots=True)
class OperatorError:
    """`text` is the message, and `line` that with all its fields."""

    pod: Obj
    container: str
    text: str
    line: str

    @property
    def where(self) -> str:
        return f"log of Pod/{name_of(self.pod)} ({self.container})"

    @property
    def command(self) -> Command:
        meta = self.pod["metadata"]
        return logs(meta["name"], meta.get("namespace", ""), self.container, tail=100)


def operator_error(evidence: Evidence, obj: Obj) -> OperatorError | None:
    """Return the last error that an operator has logged with the name and namespace of the object; None if there is none."""
    meta = obj["metadata"]
    names = [re.compile(rf"(?<![\w.-]){re.escape(n)}(?![\w-])") for n in (meta["name"], meta.get("namespace")) if n]
    if "operators" not in evidence.cache:
        evidence.cache["operators"] = [p for p in evidence.list("pods") if OPERATOR.search(name_of(p))]
    for pod in evidence.cache["operators"]:
        for container in containers_in(pod["spec"]):
            # The name is mostly in a field beside the message, which parsing leaves out.
            about = [line for line in evidence.log(pod, container["name"]) if all(n.search(line) for n in names)]
            for line in reversed(about[-RECENT_OF_OPERATOR:]):
                for parsed in parse_lines([line])[:1]:
                    if parsed.level in ("error", "fatal") and not RETRIED.search(parsed.text):
                        return OperatorError(pod, container["name"], parsed.text[:400], line)
    return None
