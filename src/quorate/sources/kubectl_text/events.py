"""Events from tables: at the end of a description, and of `kubectl get events` and `kubectl events`."""

import re
from typing import NamedTuple

from quorate.kube.clock import Instant
from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import time_text
from quorate.model.unseen import UNNAMED
from quorate.sources.kubectl_text.custom_resources import subject_of
from quorate.sources.kubectl_text.fields import given, new_object
from quorate.sources.kubectl_text.times import before, described_time, parse_age

_ROW = lazy_regex(
    r"(?P<type>Normal|Warning)\s+(?P<reason>[A-Z]\w*|[a-z]\w+(?=\s\s))\s+"
    r"(?P<age>(?:[\d.]+[smhdy]\w*|<\w+>)(?:\s+\(x\d+ over [^)]*\))?)\s+"
    r"(?P<source>[\w./-]+(?:, [\w.-]+)?)?(?:\s+|$)(?P<message>.*)$"
)
_DATE = r"(?:\w{3}, \d\d? \w{3} \d{4} [\d:]{8} [+-]\d{4}|(?:\d+[ydhms])+)"
_OLD_ROW = lazy_regex(
    rf"(?P<first>{_DATE})\s+(?P<last>{_DATE})\s+(?P<count>\d+)\s+(?P<source>\{{[^}}]*\}}|[a-z][\w.-]*(?:, [\w.-]+)?)\s+"
    r"(?:(?:spec\.\S+|implicitly required container \S+)\s+)?(?:(?P<type>Normal|Warning)\s+)?(?P<reason>[A-Za-z]\w+)"
    r"\s+(?P<message>.*)$"
)
"""Up to 1.7: FirstSeen, LastSeen, Count, From, SubobjectPath, Type, Reason, Message. 1.0 had no type, and small letters."""
_AGE = lazy_regex(r"(?P<last>[^(]+?)(?:\s+\(x(?P<count>\d+) over (?P<first>[^)]+)\))?$")
_NAMED = (
    lazy_regex(r"\b[Pp]od(?:[ =]|: )\"?(?P<name>[a-z0-9][a-z0-9.-]*)_(?P<namespace>[a-z0-9-]+)\("),
    lazy_regex(r"Successfully assigned (?:(?P<namespace>[a-z0-9-]+)/)?(?P<name>[a-z0-9][a-z0-9.-]*) to "),
    lazy_regex(r"pod \"(?P<namespace>[a-z0-9-]+)\"/\"(?P<name>[a-z0-9][a-z0-9.-]*)\""),
)
"""What the kubelet and the scheduler call the pod that an event is about."""
_NODE = lazy_regex(r"^Node ([\w.-]+) status is now: ")
_CLAIM = lazy_regex(r"provisioning volume for claim \"(?P<namespace>[a-z0-9-]+)/(?P<name>[a-z0-9][a-z0-9.-]*)\"")
_KINDS = {
    "persistentvolume-controller": "PersistentVolumeClaim",
    "horizontal-pod-autoscaler": "HorizontalPodAutoscaler",
    "replicaset-controller": "ReplicaSet",
    "deployment-controller": "Deployment",
    "statefulset-controller": "StatefulSet",
    "daemonset-controller": "DaemonSet",
    "daemon-set": "DaemonSet",
    "job-controller": "Job",
    "cronjob-controller": "CronJob",
    "service-controller": "Service",
    "node-controller": "Node",
    "metallb-controller": "Service",
    "ingress": "Ingress",
}
"""Whose events a component writes. Others write about pods."""
_OF_PODS = frozenset(
    ("attachdetach-controller", "taint-eviction-controller", "node-lifecycle-controller", "vpa-controller")
)
"""Controllers that write about pods, and not about custom resources."""


_GOES_ON = lazy_regex(r"(?:but|and|so|I|we|my|our|it|this|how|what|why|can|could|please|thanks?|any)\b[ ,']", re.I)
"""How people begin a sentence below what they have pasted."""


class Row(NamedTuple):
    """A row of the events of a description. `age` is as kubectl prints it today: "28s (x7 over 25m)"."""

    type: str
    reason: str
    age: str
    source: str
    message: list[str]


def parse_event_row(text: str) -> Row | None:
    """Return the cells of a row of the events in a description, of any version; None if it is none."""
    text = text.replace("**", "")  # somebody has marked a part of it
    found = _ROW.match(text)
    if found is not None:
        return Row(found["type"], found["reason"], found["age"], found["source"] or "", [found["message"]])
    found = _OLD_ROW.match(text) if text[:1].isalnum() else None
    if found is None or not (found["type"] or found["source"].startswith("{")):
        return None
    reason = found["reason"][0].upper() + found["reason"][1:]
    is_trouble = re.match(r"Fail|Unhealthy|Back|Error|Insufficient", reason)
    source = found["source"].strip("{ }").partition(" ")[0]
    age = f"{found['last']} (x{found['count']} over {found['first']})"
    return Row(found["type"] or ("Warning" if is_trouble else "Normal"), reason, age, source, [found["message"]])


def described_events(lines: list[str], about: Obj | None, now: Instant) -> list[Obj]:
    """Return the events of a description. `about` is the described object; None if the text does not say which."""
    rows: list[Row] = []
    for number, line in enumerate(lines):
        text = line.strip()
        if rows and _GOES_ON.match(text) and not lines[number - 1].strip():
            break  # somebody goes on below the events
        row = parse_event_row(text)
        if row is not None:
            rows.append(row)
        elif rows and text and not text.startswith(("Type ", "----", "FirstSeen", "Events:")):
            rows[-1].message.append(text)  # a message with line breaks
    subject = about or _subject(rows)
    made = [event(subject, r.type, r.reason, r.age, _joined(r.message), r.source, now) for r in rows]
    # The oldest stand first. "<unknown>" is the scheduler's time up to 1.19, "<invalid>" one that is ahead of the reader's clock.
    later = time_text(now)
    for made_event in reversed(made):
        later = made_event["firstTimestamp"] = made_event["firstTimestamp"] or later
        made_event["lastTimestamp"] = made_event["lastTimestamp"] or later
    return made


def set_ages(rows: list[dict[str, str]]) -> None:
    """Give rows of `kubectl get events` whose time is "<unknown>" that of the oldest row: up to 1.19 the scheduler wrote them."""
    ages = [age for row in rows if parse_age(age := row.get("LAST SEEN", "")) is not None]
    oldest = max(ages, key=lambda age: parse_age(age) or 0, default="0s")
    for row in rows:
        if row.get("LAST SEEN", "").startswith("<"):
            row["LAST SEEN"] = oldest


def _joined(lines: list[str]) -> str:
    """Return a message with its line breaks, but without those behind a colon, which a window or a person put there."""
    out = lines[0]
    for line in lines[1:]:
        out += f"{' ' if out.endswith(':') else chr(10)}{line}"
    return out


def _subject(rows: list[Row]) -> Obj:
    """Return the object that a table of events is about: by a message that names it, else by who wrote them."""
    for row in rows:
        found = pod_in(row.message[0])
        if found is not None:
            return found
        if (node := _NODE.search(row.message[0])) is not None:
            return new_object("Node", node[1])
    source = next((row.source.partition(",")[0] for row in rows if row.source), "")
    if source not in _KINDS and source not in _OF_PODS and (custom := subject_of(source)) is not None:
        return custom
    is_claim = "provisioner" in source or any("Provisioning" in row.reason for row in rows)
    kind = _KINDS.get(source, "PersistentVolumeClaim" if is_claim else "Pod")
    claim = next((f for row in rows if (f := _CLAIM.search(row.message[0]))), None)
    return new_object(kind, claim["name"], claim["namespace"]) if claim is not None else new_object(kind, UNNAMED)


def pod_in(message: str) -> Obj | None:
    """Return the pod that a message names."""
    found = next((f for pattern in _NAMED if (f := pattern.search(message))), None)
    return new_object("Pod", found["name"], found["namespace"]) if found is not None else None


def event(about: Obj, type_: str, reason: str, age: str, message: str, source: str | None, now: Instant) -> Obj:
    """Return the event of a row. `age` may be "28s (x7 over 25m)"."""
    times = _AGE.match(age)
    last = _moment(now, times["last"]) if times is not None else None
    first = _moment(now, times["first"]) if times is not None and times["first"] else last
    namespace = about["metadata"].get("namespace")
    reference = {"kind": about["kind"], "apiVersion": about["apiVersion"], "name": about["metadata"]["name"]}
    if namespace:
        reference["namespace"] = namespace
    name = f"{reference['name']}.{reason}.{sum(map(ord, message)) * 31 + len(message):x}"
    component, _, host = (source or "").partition(",")
    return {
        **new_object("Event", name, namespace),
        "involvedObject": reference,
        "type": type_,
        "reason": reason,
        "message": message.strip(),
        "firstTimestamp": first or last,
        "lastTimestamp": last,
        "count": int(times["count"] or 1) if times is not None else 1,
        "source": {"component": component, **given(host=host.strip())},
    }


def _moment(now: Instant, text: str) -> str | None:
    """Return the API time of an age or a date."""
    return before(now, text) or described_time(text)
