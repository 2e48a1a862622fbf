"""What a container runs, how much memory that takes, and where it keeps its data."""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from functools import lru_cache

from quorate.diagnose.case import Case
from quorate.diagnose.network.settings import Setting, pod_spec
from quorate.diagnose.pods.probes import LISTENS, OF_SERVER
from quorate.diagnose.rollouts import template_of
from quorate.diagnose.target import workloads
from quorate.kube import Obj
from quorate.kube.names import repository
from quorate.kube.objects import command_words, containers_in, label_of, name_of, spec_of
from quorate.kube.quantity import parse
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence, remembered
from quorate.model.logs.lines import KNOWN_LINES, searcher
from quorate.model.pod_state import PodState
from quorate.model.redaction import redact
from quorate.software.servers import has_data

# What a container runs, and what shows that it is not the program for which its workload and Service are there.

_SHELL = lazy_regex(r"^(?:\S*/)?(?:ba|da|a|z)?sh\b(?:\s+-\w+)*\s*")
_NO_WORK = lazy_regex(
    r"^(?:exec\s+|do\s+|then\s+)*(?:\S*/)?(?:sleep\b|tail\s+-\w*[fF]\S*\s+/dev/null|pause\b|wait\b|cat$|echo\b|printf\b|trap\b|set\s|"
    r"true\b|:|while\b|until\b|done\b|date$)"
)
WORKER = lazy_regex(
    r"\bcelery\b.*\b(?:worker|beat)\b|\bcelery@\S+ ready|\bsidekiq\b|\bqueue:(?:work|listen)\b|\bhorizon\b|\brq worker\b|\bdramatiq\b|"
    r"\bresque\b|\bjobs:work\b|\bgood_job\b|\b(?:bull|agenda)\S*worker\b|\bmessenger:consume\b|\bairflow (?:scheduler|worker|triggerer)\b|"
    r"\b(?:db:migrate|manage\.py (?:migrate|shell|rqworker)|rails (?:c|console|runner))\b|(?:^|[ /])(?:worker|consumer|cron|scheduler)(?:\.\w+)?$",
    re.I,
)
"""Programs of the usual frameworks that take work from a queue, or run once, and listen on no port."""
LOOPBACK = lazy_regex(
    r"(?:\b(?:listen\w*|running|serving|started|bound|ready|local|server|available)\b[^\n]*?|(?:--?(?:host|bind|addr\w*|listen\w*|ip|b)|(?:^|_)(?:HOST|BIND\w*|ADDR\w*|LISTEN\w*))[= :]\S*?)"
    r"(?<![\d.])(127\.0\.0\.1|localhost|\[::1\])",
    re.I,
)
"""How programs say that only their own machine may connect, and which settings make them do so."""
is_local, is_worker = searcher(LOOPBACK), searcher(WORKER)
FIELDS = ("command", "args")
MIN_ALIKE = 3
"""So many images that are named as their workloads are make a rule."""


@dataclass(frozen=True, slots=True)
class ProgramMismatch:
    """A sign that a container runs the wrong program. `text` goes on after "container web"; `fields`: of the container, to correct."""

    text: str
    weight: float
    where: str
    fields: tuple[str, ...] = FIELDS


def words(container: Obj) -> str:
    return " ".join(str(w) for f in FIELDS for w in container.get(f) or ())


def is_idle(container: Obj) -> bool:
    """Whether the command of a container only waits, as people write it to look into an image."""
    command = _SHELL.sub("", words(container)).strip("'\" ")
    return bool(words(container)) and all(
        not part.strip() or _NO_WORK.match(part.strip()) for part in re.split(r"&&|\|\||[;&\n]", command)
    )


def repository_of(container: Obj) -> str:
    """Return the image without tag and digest."""
    return repository(str(container.get("image") or ""))


def program_mismatches(
    case: Case, container: Obj, port: int, log: list[str], *, answers: bool
) -> Iterator[ProgramMismatch]:
    """Yield what shows that the container does not serve this port, the most telling first. `answers`: something answers there."""
    where = f"{case.label} spec.template.spec.containers[{container['name']}]"
    if is_idle(container):
        yield ProgramMismatch(f"runs `{words(container)}`, which only waits", 0.75, where)
        return
    listens = {port for line in log for port in _ports_in(line)}
    local = next((line.strip() for line in log if is_local(line) and str(port) in line), "")
    if port in listens and not answers:
        return
    if local:
        text = f"listens on this port only for its own pod (127.0.0.1): {local[:160]}"
        yield ProgramMismatch(text, 0.8, f"log of {case.name}", ("args", "env"))
        return
    name, own = _name(case.name), repository_of(container)
    for other, containers in _neighbours(case.evidence, case.namespace):
        same = [c for image, c in containers if image == own]
        if other is case.obj or not same:
            continue
        if (_serves(same[0], port) and not answers) or _name(name_of(other)) == name:
            continue  # another version or copy of the same server
        label, image = label_of(other), repository_of(container).rpartition("/")[2]
        if words(same[0]) == words(container) and words(container):
            yield ProgramMismatch(f"runs the same command as {label}: `{redact(words(container))[:120]}`", 0.6, where)
        elif words(same[0]) == words(container) and _fits(image, name_of(other)) and not _fits(image, name):
            yield ProgramMismatch(f"has the image of {label}, {container['image']}", 0.65, where, ("image",))
    is_shared = any(
        image == own and _serves(c, port)
        for o, containers in _neighbours(case.evidence, case.namespace)
        if o is not case.obj
        for image, c in containers
    )
    if _is_stranger(case, container) and (answers or not is_shared):
        text = f"has the image {container['image']}, while those of the other workloads are named as these are"
        yield ProgramMismatch(text, 0.5, where, ("image",))
    if match := WORKER.search(words(container)) or next((m for w in log if (m := is_worker(w))), None):
        yield ProgramMismatch(f"runs a program that listens on no port: {match[0][:120]}", 0.5, where)
    elif listens and port not in listens and not any(_serves(container, p) for p in listens):
        ports = ", ".join(map(str, sorted(listens)))
        yield ProgramMismatch(
            f"listens on {ports} according to its log", 0.6, f"log of {case.name}", ("image", "args", "env")
        )


@lru_cache(maxsize=KNOWN_LINES)
def _ports_in(line: str) -> frozenset[int]:
    """Return the ports on which a program listens for others according to a line of its log."""
    return frozenset(int(m[1]) for m in LISTENS.finditer(line) if not is_local(line) and not OF_SERVER.search(line))


def change_of(case: Case, container: Obj) -> tuple[int, ProgramMismatch] | None:
    """Return (its number, what is different) for the revision before, if that ran another program in this container."""
    earlier = [r for r in case.revisions if r.hash != case.update_hash]
    for revision in earlier[-1:] if case.update_hash else ():
        spec = spec_of(template_of(case.kind, revision))
        old = next((c for c in containers_in(spec) if c.get("name") == container["name"]), None)
        if old is None:
            return None
        fields = tuple(f for f in FIELDS if (old.get(f) or []) != (container.get(f) or []))
        if repository_of(old) != repository_of(container):
            fields = ("image", *fields)
        if fields:
            was = old.get("image") if fields[0] == "image" else words(old) or "the program of the image"
            now = f", and runs {container.get('image')} now" if fields[0] == "image" else ""
            return revision.number, ProgramMismatch(
                f"ran {was} in revision {revision.number}{now}", 0.4, revision.name, fields
            )
    return None


def program_of_another(case: Case, container: Obj, *, changed: bool) -> ProgramMismatch | None:
    """Return that a container runs the program of another workload, where all others of its image run one with their own name.

    Two workloads may share a program on purpose, each with its own settings, unless the command was `changed` in the last revision.
    """
    program, own = _program(container), repository_of(container)
    if not program or _fits(program, case.name):
        return None
    alike = [
        (name_of(o), o["kind"], _program(c), changed or _same_settings(c, container))
        for o, containers in _neighbours(case.evidence, case.namespace)
        for image, c in containers
        if o is not case.obj and image == own
    ]
    other = next((f"{kind}/{name}" for name, kind, p, same in alike if p == program and same and _fits(p, name)), None)
    if other is None or len(alike) < MIN_ALIKE or not all(p and _fits(p, name) for name, _, p, _ in alike):
        return None
    text = f"runs {redact(words(container))[:120]}, the program of {other}, while the others with its image run one with their own name"
    return ProgramMismatch(text, 0.65, f"{case.label} spec.template.spec.containers[{container['name']}].command")


def _same_settings(a: Obj, b: Obj) -> bool:
    return words(a) == words(b) and all((a.get(f) or []) == (b.get(f) or []) for f in ("env", "envFrom"))


def _program(container: Obj) -> str:
    """Return the name of the program that a container's command starts; "" without a command."""
    return re.sub(r"[-_]", "", (words(container).split() or [""])[0].rpartition("/")[2].lower())


@remembered
def _neighbours(evidence: Evidence, namespace: str) -> list[tuple[Obj, list[tuple[str, Obj]]]]:
    """Return the workloads of the namespace, each with its containers and their images."""
    found = (o for o in workloads(evidence) if o["metadata"].get("namespace") == namespace)
    return [(o, [(repository_of(c), c) for c in containers_in(pod_spec(o))]) for o in found]


def _is_stranger(case: Case, container: Obj) -> bool:
    """Whether an image is named otherwise than its workload, in a namespace in which all others of the registry are named alike."""
    own = repository_of(container)
    others = {
        name_of(o): containers[0][0]
        for o, containers in _neighbours(case.evidence, case.namespace)
        if containers and o is not case.obj
    }
    near = {n: r for n, r in others.items() if r.rpartition("/")[0] == own.rpartition("/")[0]}
    alike = all(_fits(r.rpartition("/")[2], n) for n, r in near.items())
    return len(near) >= MIN_ALIKE and alike and not _fits(own.rpartition("/")[2], case.name)


def image_by_name(case: Case, container: Obj) -> str:
    """Return the image that a workload has if it is named as those of its neighbours: shop/cart:2 for cart; "" if they follow no rule."""
    registry = repository_of(container).rpartition("/")[0]
    near = [
        (name_of(o), c["image"])
        for o, containers in _neighbours(case.evidence, case.namespace)
        for image, c in containers[:1]
        if o is not case.obj and image.rpartition("/")[0] == registry
    ]
    tags = {image.removeprefix(f"{registry}/{name}:") for name, image in near}
    tag = tags.pop() if len(near) >= MIN_ALIKE and len(tags) == 1 else "/"
    return f"{registry}/{case.name}:{tag}" if "/" not in tag else ""


def _serves(container: Obj, port: int) -> bool:
    return any(p.get("containerPort") == port for p in container.get("ports") or ())


@lru_cache(maxsize=1 << 10)
def _name(name: str) -> str:
    """Return a name without what tells versions of one server apart."""
    return re.sub(r"[-_]?(?:v?\d+|blue|green|canary|stable|primary|replica|preview|a|b|svc|service|server)$", "", name)


@lru_cache(maxsize=1 << 10)
def _fits(image: str, name: str) -> bool:
    """Whether the name of an image is that of a workload: payments-api for payments."""
    a, b = _name(image).lower(), _name(name).lower()
    return a in b or b in a


# Ordinary containers that help others and never end by themselves: proxies, log shippers, servers that a test needs.

_HELPERS = lazy_regex(
    r"proxy|sidecar|envoy|istio|linkerd|consul|mesh|cloud-?sql|pgbouncer|vault|agent|fluent|filebeat|promtail|vector|logging|"
    r"log-?shipper|otel|opentelemetry|collector|jaeger|datadog|newrelic|exporter|statsd|dapr|dind|docker|selenium|tunnel|stunnel|vpn|"
    r"gcsfuse|wireguard|tailscale|csi|squid|haproxy|traefik|nginx|reloader|refresher|watcher|forwarder|shipper|relay"
)
"""Words in names and images of such containers."""


_WATCHES = lazy_regex(
    r"exporter|metrics|agent|fluent|filebeat|promtail|logging|log-?shipper|collector|statsd|datadog|newrelic"
)
"""Words of those that only watch the others: they get no requests."""

_ENDLESS = lazy_regex(
    r"\btail (?:\S+ ){0,3}-\w*[fF]\b|\bsleep (?:inf\w*|\d+d|\d{5,})|\bwhile (?:true|:) ?;(?!.*\b(?:break|exit)\b)|"
    r"--(?:watch|daemon|forever|follow|loop)\b|--listen\b",
    re.S,
)


def is_proxy(container: Obj, template: Obj) -> bool:
    """Whether a container passes requests on to others of its pod: it is called so, or was injected into the pod."""
    text = f"{container.get('name')} {str(container.get('image') or '').rpartition('/')[2]}".lower()
    injected = bool(template) and container.get("name") not in {c.get("name") for c in containers_in(template)}
    return (injected or _HELPERS.search(text) is not None) and _WATCHES.search(text) is None


def only_watches(container: Obj) -> bool:
    return _WATCHES.search(f"{container.get('name')} {container.get('image')}".lower()) is not None


def why_it_never_ends(container: Obj, template: Obj) -> str:
    """Say why a container never ends by itself; "" if it may. `template`: the pod's spec before admission, if it is known."""
    name, image = str(container.get("name")), str(container.get("image") or "").rpartition("/")[2]
    command = " ".join(map(str, command_words(container)))
    if template and name not in {c.get("name") for c in containers_in(template)}:
        return f"{name} was injected into the pod, and is not in its template"
    if found := _ENDLESS.search(command):
        return f"the command of {name} does not end by itself: {found[0]}"
    if found := _HELPERS.search(f"{name} {image}".lower()):
        return f"{name} is a helper ({found[0]}), which serves until it is stopped"
    is_server = (not command and has_data(container)) or any(
        map(container.get, ("ports", "readinessProbe", "livenessProbe"))
    )
    return f"{name} is a server, which runs until it is stopped" if is_server else ""


# How much memory a runtime or database takes for itself, by its own settings, compared with the limit of its container.

UNITS = {"": 1, "k": 1 << 10, "m": 1 << 20, "g": 1 << 30, "t": 1 << 40}
SHARE = 0.8
"""Above this part of the limit too little is left for threads, buffers, code and connections."""

_SIZE = r"(?P<size>\d+(?:\.\d+)?)\s*(?P<unit>[kmgt]?)i?b?"
_SETTINGS = (
    ("heap", "", rf"-Xmx{_SIZE}"),
    ("heap", "%", r"-XX:MaxRAMPercentage=(?P<size>\d+(?:\.\d+)?)(?P<unit>)"),
    ("heap", "m", r"--max[-_]old[-_]space[-_]size[= ](?P<size>\d+)(?P<unit>)"),
    ("memory", "", rf"GOMEMLIMIT\W+{_SIZE}\b"),
    ("data", "", rf"\bmaxmemory\W+{_SIZE}\b"),
    ("cache", "g", r"(?:wiredTigerCacheSizeGB|cacheSizeGB)\W+(?P<size>\d+(?:\.\d+)?)(?P<unit>)"),
    ("shared buffers", "", rf"\bshared_buffers\W+{_SIZE}\b"),
    ("buffer pool", "", rf"\binnodb[-_]buffer[-_]pool[-_]size\W+{_SIZE}\b"),
    ("heap", "", rf"(?:heap[._]+max[._]+size|MAX_HEAP_SIZE)\W+{_SIZE}\b"),
)
"""(what it limits, its unit if none is written, how it is written): of Java, Node.js, Go, Redis, MongoDB, PostgreSQL, MySQL, Neo4j, Cassandra."""


@dataclass(frozen=True, slots=True)
class RuntimeLimit:
    """What a runtime may use: `what` up to `size` bytes, by the `number` in this `text` of a setting."""

    what: str
    size: int
    text: str
    number: str
    setting: Setting
    is_share: bool


def runtime_limit(settings: Iterable[Setting], limit: str) -> RuntimeLimit | None:
    """Return the largest amount that a runtime was told to take; None if nothing tells. `limit`: of the container."""
    found, units = [], {**UNITS, "%": float(parse(limit or "0")) / 100}
    for setting in settings:
        for what, default, pattern in _SETTINGS:
            for match in re.finditer(pattern, f"{setting.key} {setting.value}", re.I):
                size = int(float(match["size"]) * units[match["unit"].lower() or default])
                found.append(RuntimeLimit(what, size, match[0].strip(), match["size"], setting, default == "%"))
    return max(found, key=lambda r: r.size, default=None)


# Where a pod keeps its data if no volume outlives it.

LASTS = ("persistentVolumeClaim", "hostPath", "nfs", "csi", "ephemeral", "iscsi", "local", "awsElasticBlockStore")

SCRATCH = lazy_regex(r"^/(tmp|run|dev/shm|var/(run|tmp|log))(/|$)|cache")
"""Where no program keeps what it needs later."""


def volatile_place(pod: PodState) -> str:
    """Return "an emptyDir (data)" or "its container, without a volume"; "" if a volume keeps what it writes."""
    spec = pod.container_spec() or pod.spec["containers"][0]
    mounted = {m["name"] for m in spec.get("volumeMounts") or ()}
    volumes = [v for v in pod.spec.get("volumes") or () if v["name"] in mounted]
    if any(kind in volume for volume in volumes for kind in LASTS):
        return ""
    scratch = {m["name"] for m in spec.get("volumeMounts") or () if SCRATCH.search(m["mountPath"])}
    empty = next((v["name"] for v in volumes if "emptyDir" in v and v["name"] not in scratch), "")
    return f"an emptyDir ({empty})" if empty else "its container, without a volume"
