"""What to do about a message of a log, an event or a probe, by its kind, where no cause of its own is about that."""

from collections.abc import Mapping
from dataclasses import dataclass

from quorate.model.command import Command
from quorate.model.evidence import Evidence
from quorate.model.logs.lines import parse_lines
from quorate.model.logs.messages import HARMLESS, message_in, phrases_for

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
