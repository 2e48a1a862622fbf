"""Events of a dump, parsed only when needed: a diagnosis reads few of a whole cluster's events."""

from collections.abc import Container, Iterable, Sequence
from typing import Any

from quorate.kube.lazy_regex import lazy_regex
from quorate.sources.dump import json_text

Obj = dict[str, Any]
ObjectKey = tuple[str, str, str]
"""(kind, namespace, name)."""

_REGARDING = lazy_regex(rb'"(?:involvedObject|regarding)"\s*:\s*\{((?:"[^"\\]*"|[^{}"])*)\}')
_FIELDS = lazy_regex(rb'"(kind|namespace|name|uid)"\s*:\s*"([^"\\]*)"')
_TIMESTAMP_KEYS = (b'"lastTimestamp"', b'"lastObservedTime"', b'"creationTimestamp"', b'"eventTime"')


def _value(text: bytes, key: bytes) -> bytes:
    """Return the value of a key that occurs once in an event and has no escapes; b"" for null. Faster than a regex."""
    position = text.find(key)
    while position >= 0:
        value_start = position + len(key)
        start = text.find(b'"', value_start)
        if start < 0:
            break
        if text[value_start:start].strip() == b":":
            return text[start + 1 : text.find(b'"', start + 1)]
        position = text.find(key, value_start)
    return b""


class RawEvents:
    """Events as JSON text without the outer braces, indexed by the object that they are about."""

    def __init__(self) -> None:
        self._texts: list[bytes] = []
        self._by_uid: dict[str, list[int]] = {}
        self._by_name: dict[ObjectKey, list[int]] = {}
        self._without_uid: dict[ObjectKey, list[int]] = {}
        self._by_namespace: dict[str, list[int]] = {}
        self._reasons: list[str] = []
        self._indexed = 0
        self._parsed: dict[int, Obj] = {}

    def __len__(self) -> int:
        return len(self._texts)

    def take(self, texts: Iterable[bytes]) -> None:
        self._texts += texts

    def of(self, uid: str, reasons: Container[str] = ()) -> list[Obj]:
        """Return the events about the object with this uid, with one of these reasons if any are given."""
        self._index()
        return self._events(self._by_uid.get(uid, ()), reasons)

    def named(self, about: ObjectKey, *, uidless: bool = False, reasons: Container[str] = ()) -> list[Obj]:
        """Return the events about objects of this kind and name; with `uidless` only those without a uid."""
        self._index()
        return self._events((self._without_uid if uidless else self._by_name).get(about, ()), reasons)

    def within(self, namespace: str | None, reason: str = "") -> Sequence[Obj]:
        """Return the events about objects in a namespace (None: in any), with this reason if one is given."""
        self._index()
        namespaces = [namespace] if namespace is not None else list(self._by_namespace)
        found = [i for s in namespaces for i in self._by_namespace.get(s, ())]
        return self._events(found, (reason,) if reason else ())

    def _events(self, numbers: Iterable[int], reasons: Container[str]) -> list[Obj]:
        return [self._event(i) for i in numbers if not reasons or self._reasons[i] in reasons]

    def latest(self) -> str:
        """Return the newest timestamp of all events; "" if there are none."""
        values = (_value(text, key) for text in self._texts for key in _TIMESTAMP_KEYS)
        return max((f for f in values if f[:1] == b"2"), default=b"").decode()

    def _event(self, number: int) -> Obj:
        event = self._parsed.get(number)
        if event is None:
            event = json_text.loads(b"{" + self._texts[number] + b"}")
            event.setdefault("kind", "Event")
            event.setdefault("apiVersion", "v1")
            self._parsed[number] = event
        return event

    def _index(self) -> None:
        for number in range(self._indexed, len(self._texts)):
            text = self._texts[number]
            at = text.find(b'"involvedObject"')
            match = _REGARDING.match(text, at) if at >= 0 else _REGARDING.search(text)
            regarding = {k: v.decode() for k, v in _FIELDS.findall(match[1])} if match is not None else {}
            if regarding.get(b"uid"):
                self._by_uid.setdefault(regarding[b"uid"], []).append(number)
            kind, name, namespace = (
                regarding.get(b"kind", ""),
                regarding.get(b"name", ""),
                regarding.get(b"namespace", ""),
            )
            if not namespace and kind != "Node":
                namespace = self._event(number)["metadata"].get("namespace", "")
            self._by_name.setdefault((kind, namespace, name), []).append(number)
            if not regarding.get(b"uid"):
                self._without_uid.setdefault((kind, namespace, name), []).append(number)
            reason = _value(text, b'"reason"').decode()
            self._reasons.append(reason)
            self._by_namespace.setdefault(namespace or "default", []).append(number)
        self._indexed = len(self._texts)
