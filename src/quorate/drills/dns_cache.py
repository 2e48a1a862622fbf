"""For how long the DNS of a cluster can answer with the old address of a pod, according to the Corefiles of CoreDNS.

Source: the manuals of its plugins `cache` and `kubernetes`.
"""

import re
from collections.abc import Collection, Iterable, Iterator, Sequence
from dataclasses import dataclass, field

from quorate.kube import Obj
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import labels_of, namespace_of
from quorate.kube.pod import node_of

NAMESPACES = ("kube-system", "openshift-dns")
SERVER_LABELS = {("k8s-app", "kube-dns"), ("dns.operator.openshift.io/daemonset-dns", "default")}
DEFAULT_TTL = 5
"""Seconds: of the plugin kubernetes, and the least for which the plugin cache keeps an answer."""
DEFAULT_LIMITS = {"success": 3600, "denial": 1800}
"""Seconds for which the plugin cache keeps each kind of answer at most."""


@dataclass(slots=True)
class _Line:
    """The words of a line, and the lines of the block that it opens."""

    words: list[str] = field(default_factory=list)
    block: list["_Line"] = field(default_factory=list)

    def named(self, name: str) -> list["_Line"]:
        return [line for line in self.block if line.words[:1] == [name]]


def dns_cache_of(config_maps: Iterable[Obj]) -> Duration | None:
    """Return the cache time by the Corefiles among these ConfigMaps, also that of NodeLocal DNSCache; None if unknown."""
    own = (c for c in config_maps if namespace_of(c) in NAMESPACES)
    return cache_time([str(text) for c in own if (text := (c.get("data") or {}).get("Corefile"))])


def fails_with(nodes: Collection[str], pods: Iterable[Obj]) -> bool:
    """Whether one of the nodes runs a DNS server of the cluster, by the pods of all namespaces."""
    servers = (pod for pod in pods if namespace_of(pod) in NAMESPACES and SERVER_LABELS & labels_of(pod).items())
    return any(node_of(pod) in nodes for pod in servers)


def cache_time(corefiles: Sequence[str]) -> Duration | None:
    """Return for how long any of their servers keeps an answer about a pod, "no such name" too.

    None if none has the plugin kubernetes, one cannot be parsed, or one serves expired answers.
    """
    try:
        servers = [server for text in corefiles for server in _parse(text).block]
        plugins = [plugin for server in servers for plugin in server.named("kubernetes")]
        if not plugins:
            return None
        domain = next((zone for zone in plugins[0].words[1:] if not zone.endswith(".arpa")), "cluster.local")
        ttl = max((int(line.words[1]) for plugin in plugins for line in plugin.named("ttl")), default=DEFAULT_TTL)
        caches = [cache for server in servers if _answers(server, domain) for cache in server.named("cache")]
        if any(cache.named("serve_stale") for cache in caches):
            return None
        return max((seconds for cache in caches for seconds in _kept(cache, domain, ttl)), default=0) * SECOND
    except (ValueError, IndexError):
        return None


def _answers(server: _Line, domain: str) -> bool:
    """Whether it is asked for names in the domain: it knows them, or forwards them as the cache of a node does."""
    return bool(server.named("kubernetes")) or any(zone.startswith(domain) for zone in server.words)


def _kept(cache: _Line, domain: str, ttl: int) -> Iterator[int]:
    """Yield the seconds for each kind of answer that `cache [TTL] [ZONES...]` keeps."""
    limit = [int(word) for word in cache.words[1:2] if word.isdecimal()]
    if not _covers(cache.words[1 + len(limit) :], domain):
        return
    for kind, default in DEFAULT_LIMITS.items():
        if any(line.words[1] == kind and _covers(line.words[2:], domain) for line in cache.named("disable")):
            continue
        own = [int(word) for line in cache.named(kind) for word in line.words[2:]]  # KIND CAPACITY [TTL] [MINTTL]
        yield min(max(ttl, own[1] if own[1:] else DEFAULT_TTL), (own or limit or [default])[0])


def _covers(zones: Sequence[str], domain: str) -> bool:
    return not zones or any(
        f".{domain.rstrip('.')}.".endswith(f".{zone.rstrip('.')}.") or zone == "." for zone in zones
    )


def _parse(text: str) -> _Line:
    """Return a line whose block has the servers. Raises ValueError and IndexError if the braces do not match."""
    stack, line = [_Line()], _Line()
    for word in re.findall(r'"[^"\n]*"|\S+|\n', re.sub(r"#.*", "", text) + "\n"):
        if word not in ("{", "}", "\n"):
            line.words.append(word)
            continue
        if line.words or word == "{":
            stack[-1].block.append(line)
        if word == "{":
            stack.append(line)
        elif word == "}":
            stack.pop()
        line = _Line()
    (root,) = stack
    return root
