"""Objects as kubectl names them: "sts/kafka", "statefulsets.apps/kafka", "StatefulSet/kafka"."""

from dataclasses import dataclass
from functools import lru_cache

from quorate.errors import QuorateError
from quorate.kube import Obj, api_resources
from quorate.kube.suggestions import nearest


class TargetError(QuorateError):
    """The target cannot be found. The message is one line, with a suggestion if there is one."""


@dataclass(frozen=True, slots=True)
class Target:
    """An object that the user has named. `kind` "": whatever has the name. `namespace` None: any namespace.

    custom  the resource of a custom kind: "kafkas.kafka.strimzi.io"; "" if the kind is built in, or as yet only a word
    """

    kind: str
    name: str
    namespace: str | None = None
    custom: str = ""

    @property
    def label(self) -> str:
        return f"{self.kind.lower()}/{self.name}" if self.kind else self.name

    @property
    def resource(self) -> str:
        """The resource of its kind; "" if that is not known yet."""
        return self.custom or built_in_resource(self.kind)

    @property
    def is_cluster_scoped(self) -> bool:
        known = api_resources.by_resource(self.resource)
        return known is not None and not known.namespaced

    def matches(self, obj: Obj) -> bool:
        """Whether it names this object. A custom kind matches by its singular or plural, with or without the group."""
        meta, kind = obj.get("metadata") or {}, str(obj.get("kind", ""))
        if meta.get("name") != self.name or self.namespace not in (None, meta.get("namespace") or self.namespace):
            return False
        plural, _, group = api_resources.resource_of(obj).partition(".")
        word, _, wanted_group = self.kind.lower().partition(".")
        return not word or (word in (kind.lower(), plural) and wanted_group in ("", group))


def parse_kind(word: str) -> str:
    """Return the kind for "sts", "statefulsets.apps" or "StatefulSet"; the word itself if only a custom resource can have it."""
    return built_in_names().get(word.lower(), word)


@lru_cache(maxsize=1)
def built_in_names() -> dict[str, str]:
    """Return the built-in kinds by every name that kubectl accepts."""
    known: dict[str, str] = {}
    for kind in api_resources.built_in_resources():
        if kind.stored:
            for name in (kind.plural, kind.singular, kind.kind.lower(), *kind.short_names):
                for suffix in ("", kind.group, f"{kind.version}.{kind.group}"):
                    known.setdefault(f"{name}.{suffix}".rstrip("."), kind.kind)
    return known


@lru_cache(maxsize=256)
def built_in_resource(kind: str) -> str:
    """Return the resource of a built-in kind: "statefulsets.apps"; "" if there is none."""
    return next((k.group_resource for k in api_resources.built_in_resources() if k.kind == kind and k.stored), "")


def unknown_kind(word: str) -> str:
    """Return the error for an unknown kind, with suggestions."""
    suggestions = nearest(word.lower(), built_in_names(), 3)
    hint = f"did you mean {', '.join(suggestions)}?" if suggestions else "neither built in nor among what was read"
    return f"no such kind: {word} ({hint})"
