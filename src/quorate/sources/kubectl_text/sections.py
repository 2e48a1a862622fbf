"""The tree of a `kubectl describe`: keys with values, and what is indented below them."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, field

from quorate.kube.lazy_regex import lazy_regex

_KEY = lazy_regex(r"([A-Za-z0-9*\"][^:=\[{]{0,120}?):(?:\s+(.*))?$")
TOP_KEYS = frozenset(
    """
Name|Namespace|Priority|Priority Class Name|PriorityClassName|Runtime Class Name|Service Account|Node|Start Time
Labels|Annotations|Status|Termination Grace Period|Reason|Message|SeccompProfile|LocalhostProfile
Security Policy|IP|IPs|Controlled By|NominatedNodeName|Resources|Init Containers|Containers|Ephemeral Containers
Readiness Gates|Conditions|Volumes|QoS Class|Node-Selectors|Tolerations|Topology Spread Constraints|Events
CreationTimestamp|Created|Created on|Selector|Replicas|Update Strategy|Pods Status|Pods Statuses|Pod Template|Volume Claims
StrategyType|MinReadySeconds|RollingUpdateStrategy|OldReplicaSets|NewReplicaSet|Node-Selector
Desired Number of Nodes Scheduled|Current Number of Nodes Scheduled
Number of Nodes Scheduled with Up-to-date Pods|Number of Nodes Scheduled with Available Pods
Number of Nodes Misscheduled|StorageClass|Volume|Finalizers|Capacity|Access Modes|VolumeMode|DataSource|Used By
Mounted By|Claim|Reclaim Policy|Node Affinity|Source|Type|IP Family Policy|IP Families|IP Family|Port|TargetPort
NodePort|Endpoints|Session Affinity|External Traffic Policy|Internal Traffic Policy|LoadBalancer Ingress
External Name|Parallelism|Completions|Completion Mode|Suspend|Backoff Limit|TTL Seconds After Finished
Completed At|Duration|Active Deadline Seconds|Completed Indexes|Schedule|Time Zone|Concurrency Policy
Successful Job History Limit|Failed Job History Limit|Starting Deadline Seconds|Last Schedule Time|Active Jobs
Reference|Metrics|Min replicas|Max replicas|Behavior|Roles|Taints|Unschedulable|Lease|Addresses|Allocatable
System Info|PodCIDR|PodCIDRs|ProviderID|Non-terminated Pods|Allocated resources|IsDefaultClass|Provisioner
Parameters|AllowVolumeExpansion|MountOptions|ReclaimPolicy|VolumeBindingMode|AllowedTopologies|Min available
Max unavailable|Scopes|Subsets|API Version|Api Version|Kind|Metadata|Spec|Data|External IPs
Desired LoadBalancer IP|Address|Default backend|Ingress Class|TLS|Rules
""".strip()
    .replace("\n", "|")
    .split("|")
)
"""Keys at the left margin. Other lines there continue a value with line breaks, as the message of a termination."""


@dataclass(slots=True)
class Section:
    """A line of a description with what is indented below it. `key` is "" for a line without one; then `value` is the line."""

    key: str
    value: str = ""
    text: str = ""
    indent: int = -1
    children: list["Section"] = field(default_factory=list)

    def get(self, *keys: str) -> str:
        """Return the value of the first of these keys that is below this line; "" for none, or "<none>"."""
        found = self.section(*keys)
        return "" if found is None or found.value in ("<none>", "<unset>", "<nil>") else found.value

    def section(self, *keys: str) -> "Section | None":
        return next((child for key in keys for child in self.children if child.key == key), None)

    def below(self, *keys: str) -> list["Section"]:
        found = self.section(*keys)
        return found.children if found is not None else []

    def pairs(self, key: str) -> dict[str, str]:
        """Return the keys and values below a key."""
        return {child.key: child.value for child in self.below(key) if child.key}

    def lines_of(self, key: str) -> list[str]:
        """Return the value of a key and all lines below it."""
        found = self.section(key)
        return list(found.lines()) if found is not None else []

    def labels(self, key: str) -> dict[str, str]:
        """Return the labels of a key, each "name=value"."""
        pairs = (part.partition("=") for line in self.lines_of(key) for part in line.split(","))
        return {name.strip(): value.strip() for name, equals, value in pairs if equals}

    def rows(self, key: str) -> list[list[str]]:
        """Return the cells of the table below a key, without its header."""
        rows = (cells_of(line) for line in self.lines_of(key))
        return [row for row in rows if row[0] not in ("Type", "----") and len(row) > 1]

    def lines(self) -> Iterator[str]:
        """Yield the value and all lines below it."""
        if self.value and self.value != "<none>":
            yield self.value
        for child in self.children:
            yield from child.all_text()

    def all_text(self) -> Iterator[str]:
        yield self.text
        for child in self.children:
            yield from child.all_text()


def parse_sections(lines: list[str]) -> Section:
    """Return the tree of a description. Its root has no key."""
    root = Section("")
    open_ = [root]
    for line in lines:
        text = line.strip()
        if not text:
            continue
        indent = len(line) - len(line.lstrip())
        found = _KEY.match(text)
        key, value = (found[1].strip(), (found[2] or "").strip()) if found is not None else ("", text)
        if indent == 0 and key not in TOP_KEYS and not _is_pods_count(key) and len(open_) > 1:
            open_[-1].children.append(Section("", text, text, open_[-1].indent + 1))
            continue
        while open_[-1].indent >= indent:
            open_.pop()
        section = Section(key, value, text, indent)
        open_[-1].children.append(section)
        open_.append(section)
    return root


def _is_pods_count(key: str) -> bool:
    """The key "Deployment pods" of an autoscaler."""
    return key.endswith(" pods")


def cells_of(row: str) -> list[str]:
    """Split a row of a table within a description, of which a long type of a condition leaves only one space."""
    return re.split(r"\s{2,}|\s+(?=(?:True|False|Unknown)\b)", row.strip())
