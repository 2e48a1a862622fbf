"""Read pasted text, block by block, into objects, events and logs."""

import re
from collections.abc import Iterator

from quorate.kube import Obj
from quorate.kube.api_resources import by_resource
from quorate.kube.clock import Instant
from quorate.kube.indexer import key_of
from quorate.kube.network_policies import POLICIES
from quorate.kube.objects import name_of
from quorate.kube.regexes import lazy_regex
from quorate.kube.well_formed import well_formed
from quorate.model.logs.quoted_errors import is_known
from quorate.model.operators.status import complaints
from quorate.model.unknown_fields import UNNAMED
from quorate.sources.dump.documents import unfold
from quorate.sources.kubectl_text.blocks import LOG_MARK, Block, blocks, printing_time
from quorate.sources.kubectl_text.commands import NAME, Command
from quorate.sources.kubectl_text.completion import add_probes, implied, objects_of_events, without_waiting
from quorate.sources.kubectl_text.content import (
    MAX_PROSE,
    Pasted,
    Statement,
    UnnamedLog,
    adopt,
    merge,
    pod_of_log,
    settle_names,
)
from quorate.sources.kubectl_text.described_kinds import described, metadata
from quorate.sources.kubectl_text.descriptions import parse_sections, start_of_data, with_data
from quorate.sources.kubectl_text.events import (
    add_warnings,
    custom_resource,
    described_events,
    event,
    is_kubelet_line,
    is_own,
    kubelet_objects,
    logged_failures,
    own_lines,
    recorded_events,
    row_of,
    runtime_pods,
    set_ages,
    without_twins,
)
from quorate.sources.kubectl_text.fields import bare_pod, kind_named, new_object, parse_age
from quorate.sources.kubectl_text.loose_logs import take_loose_log
from quorate.sources.kubectl_text.manifests import described_part, parse_manifest, whole
from quorate.sources.kubectl_text.sentences import copied_messages, refusals
from quorate.sources.kubectl_text.tables import (
    custom_row,
    kind_of_table,
    parse_bare_row,
    parse_header,
    parse_row,
    row_object,
)

# Read one block of a text by its form: the objects, events and logs in it.

_MENTIONED = lazy_regex(
    r"\b(pod|deployment|statefulset|daemonset|job|node|pvc)s?(?:[ /:]*[/:`'\"]+ ?|[ ]+(?=\S*\d))"
    r"(?:[a-z0-9-]+/)?(?![0-9a-f]{8}-[0-9a-f]{4}-)([a-z0-9]+(?:[-.][a-z0-9]+)+)(?![\w/-])(?!\W+is forbidden)",
    re.I,
)
"""A name in a sentence is quoted or has a digit: "the pod anti-affinity" is not one. A namespace may precede it.

An object whose creation was forbidden does not exist.
"""
_OF_NODE = lazy_regex(r"^\s*(?:(?:Memory|Disk|PID)Pressure|Ready\s+\w+\s+\w{3},)\s|^Taints:|^System Info:", re.M)
_EVENT_HEADER = lazy_regex(r"\s*(?:Type\s+Reason\s+Age\s+From\s+Message|FirstSeen\s+LastSeen\s+Count)\b")


def read_block(block: Block, out: Pasted) -> Iterator[Statement]:
    if block.command is not None and block.command not in out.commands:
        out.commands.append(block.command)
    match block.form:
        case "manifest":
            yield from _manifest(block, out)
        case "description":
            yield from _description(block, out)
        case "table":
            yield from _table(block, out)
        case "rows":
            yield from _rows([row for line in block.lines if (row := parse_bare_row(line)) is not None], block, out)
        case "events":
            yield from (Statement(1, e) for e in described_events(block.lines, _requested(block), out.now))
        case "log":
            yield from _logged_by_controllers(block, out)
            _log(block, out)
        case "text":
            lines = [line for line in block.lines if is_kubelet_line(line)]
            yield from (Statement(1, o) for o in kubelet_objects(lines, out.now))
            yield from _logged_by_controllers(block, out)
            yield from (Statement(1, e) for e in copied_messages(block.lines, _requested(block), out.now))
            if block.command is not None and "No resources found" in block.text:
                for kind in block.command.kinds:
                    _list(out, kind.stored_resource, block.command)
            if block.command is not None and block.command.verb == "run" and is_known(block.text):
                _log(block, out)  # what the program in the new pod printed
            out.mentioned += _MENTIONED.findall(block.text[:10_000])


def _logged_by_controllers(block: Block, out: Pasted) -> Iterator[Statement]:
    yield from (Statement(1, e) for e in recorded_events(block.lines, out.now))
    yield from (Statement(0, o) for o in logged_failures(block.lines))


def _requested(block: Block) -> Obj | None:
    """Return the object that the command above a block names, if it names one."""
    command = block.command
    if command is not None and command.custom and len(command.names) == 1:
        return custom_resource(command.custom, command.names[0], command.namespace)
    if command is None or len(command.kinds) != 1 or len(command.names) != 1:
        return None
    return new_object(command.kinds[0].kind, command.names[0], command.namespace)


def _list(out: Pasted, resource: str, command: Command | None) -> None:
    """Note that a resource was listed in full, if the command says so."""
    if command is not None and command.whole:
        found = by_resource(resource)
        everywhere = command.everywhere or (found is not None and not found.namespaced)
        out.listed.setdefault(resource, set()).add("" if everywhere else command.namespace or "?")


def _manifest(block: Block, out: Pasted) -> Iterator[Statement]:
    documents, cut = parse_manifest(block.text)
    hint = block.requested_kind
    for document in documents:
        is_part = not isinstance(document, dict) or not ({"metadata", "items"} & document.keys())
        part = whole(document, _requested(block)) if is_part else None
        for obj, resource in unfold(part or document, hint):
            if obj is not None and "apiVersion" not in obj:  # it was cut off
                kind = kind_named(str(obj.get("kind")))
                obj = {**obj, "apiVersion": kind[0].api_version} if kind else None
            if obj is not None:  # after a cut in the middle, only one word may be left
                obj = {k: v for k, v in obj.items() if k not in ("spec", "status") or isinstance(v, dict)}
            if obj is not None and isinstance(obj["metadata"].get("name"), str) and name_of(obj):
                # A value that was cut may have another type.
                yield Statement(3 if part is None else 2, well_formed(obj, lambda path: None) if cut else obj)
            if resource and not cut and part is None:
                _list(out, resource, block.command)


def _description(block: Block, out: Pasted) -> Iterator[Statement]:
    if (at := start_of_data(block.lines)) is not None:
        yield from _configuration(block, at, out)
        return
    head, events = _before_events(block.lines)
    section = described_part(head)
    requested = block.requested_kind
    about = _requested(block)
    is_node = section.section("Name") is None and _OF_NODE.search("\n".join(head))
    kind = requested.kind if requested is not None else "Node" if is_node else "" if section.section("Name") else "Pod"
    obj = described(section, kind, out.now)
    if obj is None and requested is not None and NAME.match(section.get("Name")):
        obj = new_object(requested.kind, section.get("Name"), section.get("Namespace"))
    if obj is not None and "name" not in obj["metadata"]:
        obj["metadata"] |= about["metadata"] if about is not None else {"name": UNNAMED}
    if obj is None or not (NAME.match(name_of(obj)) or name_of(obj) == UNNAMED):
        yield from (Statement(1, e) for e in described_events(events, about, out.now))
        return
    yield Statement(2, obj)
    resource = kind_named(obj["kind"])
    if resource:
        _list(out, resource[0].stored_resource, block.command)
    # An event's message may name an unnamed object.
    subject = obj if name_of(obj) != UNNAMED else None
    made = described_events(events, subject, out.now)
    if subject is None and made:
        obj["metadata"] |= {k: v for k, v in made[0]["involvedObject"].items() if k in ("name", "namespace")}
    yield from (Statement(2, e) for e in made)


def _configuration(block: Block, at: int, out: Pasted) -> Iterator[Statement]:
    """Yield the ConfigMap or Secret whose data begins at this line."""
    section = parse_sections(block.lines[:at])
    (kind,) = kind_named("Secret" if section.get("Type") else "ConfigMap")
    if NAME.match(section.get("Name")):
        meta = metadata(section)
        yield Statement(
            2, {"apiVersion": "v1", "kind": kind.kind, "metadata": meta, **with_data(kind.kind, block.lines[at:])}
        )
        _list(out, kind.stored_resource, block.command)


def _before_events(lines: list[str]) -> tuple[list[str], list[str]]:
    at = next(
        (i for i, line in enumerate(lines) if line.startswith("Events:") or _EVENT_HEADER.match(line)), len(lines)
    )
    return lines[:at], lines[at:]


def _table(block: Block, out: Pasted) -> Iterator[Statement]:
    header = parse_header(block.lines[0])
    command = block.command
    # The names of `docker ps` have parts, and copying shifts the cells after an empty address.
    is_bare = "HOSTS" in header.names
    rows = [
        row
        for line in block.lines[1:]
        if (row := (parse_bare_row(line) if is_bare or "k8s_" in line else None) or parse_row(header, line))
    ]
    yield from _rows(rows, block, out)
    if "REASON" in header.names and ({"OBJECT", "MESSAGE"} & set(header.names)):
        if command is not None and (command.whole or command.verb == "event"):
            out.listed.setdefault("events", set()).add("" if command.everywhere else command.namespace or "?")
        return
    if "POD ID" in header.names:
        return
    for listed in command.kinds if command is not None else ():
        _list(out, listed.stored_resource, command)


def _rows(rows: list[dict[str, str]], block: Block, out: Pasted) -> Iterator[Statement]:
    """Yield the objects of rows. The command above supplies what the columns lack."""
    command = block.command
    requested = block.requested_kind
    yield from (Statement(1, pod) for pod in runtime_pods(row for row in rows if "POD ID" in row))
    set_ages(rows)
    for row in rows:
        row["NAMESPACE"] = row.get("NAMESPACE") or (command.namespace if command is not None else "")
        if "REASON" in row and ({"OBJECT", "MESSAGE"} & row.keys()):
            made = _event(row, out)
            yield from [Statement(1, made)] if made is not None else []
            continue
        if "POD ID" in row:
            continue
        if NAME.match(row.get("NAME", "")) and (custom := custom_row(row["NAME"], row, out.now)) is not None:
            yield Statement(0, custom)
            continue
        if command is not None and command.custom and NAME.match(row.get("NAME", "")):
            made_of_row = row_of(command.custom, row)
            out.custom.append(made_of_row)
            yield from [Statement(0, made_of_row)] if complaints(made_of_row) else []
            continue
        prefix, slash, name = row.get("NAME", "").rpartition("/")
        named = kind_named(prefix) if slash else ()
        kind = named[0] if named else None if slash else kind_of_table(tuple(row), requested)
        if kind is None or not NAME.match(name):
            continue
        obj = row_object(kind, name, row, out.now)
        if command is not None and command.labels and out.has_unserved:
            obj["metadata"].setdefault("labels", {}).update(command.labels)
        yield Statement(0, obj)


def _event(row: dict[str, str], out: Pasted) -> Obj | None:
    prefix, slash, name = row.get("OBJECT", row.get("NAME", "")).partition("/")
    if not slash and row.get("KIND"):
        # Up to 1.13 the columns were the name of the event, which is that of the object and a number, and the kind.
        prefix, name = row["KIND"], re.sub(r"\.[0-9a-f]{14,16}$", "", prefix)
    kind = kind_named(prefix)
    if not prefix or not NAME.match(name):
        return None
    namespace = row.get("NAMESPACE") if not kind or kind[0].namespaced else ""
    about = new_object(kind[0].kind, name, namespace) if kind else new_object(prefix, name, namespace, apiVersion="")
    age = row.get("LAST SEEN", row.get("AGE", "")) or "0s"
    if "(" not in age and row.get("COUNT", "").isdecimal() and parse_age(row.get("FIRST SEEN", "")) is not None:
        age = f"{age} (x{row['COUNT']} over {row['FIRST SEEN']})"
    made = event(
        about, row.get("TYPE", "Normal"), row.get("REASON", ""), age, row.get("MESSAGE", ""), row.get("SOURCE"), out.now
    )
    return made if made["lastTimestamp"] and made["reason"] else None


def _log(block: Block, out: Pasted) -> None:
    marked = LOG_MARK.match(block.lines[0]) if block.lines else None
    if marked is not None:
        text = "\n".join(line for line in block.lines[1:] if not line.startswith("==== END logs"))
        out.logs[marked[2], marked[3], marked[1], False] = text
        return
    command, text = block.command, "\n".join(own_lines(block.lines))
    if command is None or not text.strip():
        return
    pod, *more = command.names or ("",)  # an older form names the container second
    container = command.container or next(iter(more), "")
    if pod and command.kinds[-1:] == command.kinds[:1] and command.tool not in ("crictl", "docker"):
        out.logs[command.namespace, pod, container, command.previous] = text
    else:
        out.unnamed.append(UnnamedLog(command, pod or command.selected, text))


# Read the whole text.

_SYSTEM_POD = lazy_regex(r"(?:etcd|kube-(?:apiserver|controller-manager|scheduler|proxy)|coredns)-[a-z0-9]")
"""A pod that is in kube-system, and so are those that were listed with it."""
_INSTALLED = lazy_regex(r"\bhelm [^\n|;&]{0,300}?\s(?:--namespace[ =]|-n[ =])([a-z0-9][a-z0-9-]*)")
"""The namespace of a release, used if the text names no other."""
_CONSEQUENCES = ("BackOff", "Unhealthy")
"""Event reasons that give no cause; a line of the same text may."""
_UNSERVED = lazy_regex(r"^\s*Endpoints:\s+<none>", re.M)


def read_text(text: str, *, now: Instant | None, written: Instant, namespace: str = "", alone: bool = True) -> Pasted:
    """Read a text. `now` None: derive it from the text, or else take `written`. `namespace` is that of objects without one.

    `alone`: there is nothing else to read, so that lines of no known form are the log of an unknown pod.
    """
    found = list(blocks(text))
    out = Pasted(now if now is not None else printing_time(text, found, written))
    out.has_unserved, out.text = _UNSERVED.search(text) is not None, text[:MAX_PROSE]
    statements: list[Statement] = []
    for block in found:
        read = list(read_block(block, out))
        block.is_understood = any(s.obj.get("reason") not in _CONSEQUENCES and not is_own(s.obj) for s in read)
        if not namespace and any(_SYSTEM_POD.match(name_of(s.obj)) for s in read if s.obj["kind"] == "Pod"):
            for statement in read:
                if not statement.obj["metadata"].get("namespace"):
                    statement.obj["metadata"]["namespace"] = "kube-system"
        statements += read
    statements += [Statement(1, e) for e in settle_names([s.obj for s in statements], out.named)]
    # A row without a namespace is in the only namespace that the text mentions.
    named = {c.namespace for c in out.commands if c.namespace}
    has_namespace = any(s.obj["metadata"].get("namespace") for s in statements)
    out.objects = merge(statements, namespace or (named.pop() if len(named) == 1 and not has_namespace else ""))
    if any(name_of(o) != UNNAMED for o in out.objects):
        # An object that the user only intends to create is not a subject beside existing ones.
        out.objects = [o for o in out.objects if name_of(o) != UNNAMED or o["kind"] == "Event" or o.get("status")]
    if bare := [o for o in out.objects if o["kind"] == "NetworkPolicy" and "spec" not in o]:
        # A policy whose rules were not read would seem to allow nothing.
        out.objects = [o for o in out.objects if o not in bare]
        out.listed.pop(POLICIES, None)
    out.objects = without_waiting(out.objects)
    out.objects += refusals(found, out.objects, out.now)
    out.objects = without_twins(out.objects)
    out.objects += add_warnings(out.objects, out.custom)
    of_events = objects_of_events(out.objects, out.listed, out.now)
    out.objects += of_events
    add_probes(out.objects)
    kinds = {o["kind"] for o in out.objects}
    for missing in {kind for kind, *_ in implied(out.objects)} - kinds:  # what `get all` printed of them was cut off
        for found_kind in (*kind_named(missing), *kind_named("ReplicaSet")):
            out.listed.pop(found_kind.stored_resource, None)
    for log in out.unnamed:
        pod = pod_of_log(log, out.objects)
        if pod not in out.objects:
            out.objects.append(pod)
        out.logs[(*key_of(pod), log.command.container, log.command.previous)] = log.text
    take_loose_log(found, out, alone=alone)
    namespaces = {o["metadata"].get("namespace") for o in out.objects if o["kind"] != "Event"} - {None}
    installed = set(_INSTALLED.findall(text))
    namespaces = namespaces or installed
    only = namespace or (namespaces.pop() if len(namespaces) == 1 else "default")
    out.listed = {resource: {only if n == "?" else n for n in names} for resource, names in out.listed.items()}
    out.logs = {(space or only, pod, name, previous): log for (space, pod, name, previous), log in out.logs.items()}
    known = {(o["metadata"].get("namespace"), name_of(o)) for o in out.objects if o["kind"] == "Pod"}
    out.objects += [bare_pod(*key) for key in dict.fromkeys(key[:2] for key in out.logs) if key not in known]
    adopt(out.objects)
    return out
