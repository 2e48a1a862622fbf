"""Commands for people to paste, as lists of arguments. `Command.__str__` is the only place that writes shell text.

    command("helm", "history", release, n=namespace)               helm history db -n shop
    kubectl("get", "pods", A=True, o="wide") | grep("csi")          kubectl get pods -A -o wide | grep csi
    kubectl("describe", "node", placeholder("node"))                kubectl describe node <node>

Arguments may come from logs and annotations, which any pod can write. Each stays one argument.
"""

import re
import shlex
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from contextvars import ContextVar
from dataclasses import dataclass

from quorate.errors import UsageError

_OPEN, _CLOSE = "\ud800", "\ud801"
"""Delimit the name of a placeholder.

UTF-8, YAML and orjson reject lone surrogates; for `json` see `without_placeholders`.
"""
_PLACEHOLDER = re.compile(rf"{_OPEN}(\w[\w :@.-]*){_CLOSE}")
_ESCAPES = {"\n": r"\n", "\t": r"\t", "\\": r"\\", "'": r"\047"}
"""Not \\': in a shell that does not know $'...', such as an older dash, that would end the quotes."""

_CONTEXT_OPTIONS = {"kubectl": "--context", "helm": "--kube-context", "velero": "--kubecontext"}
_REQUEST_OPTIONS = ("--as", "--as-group", "--as-uid", "--request-timeout", "--kube-as-user", "--kube-as-group")
_WITHOUT_CONTEXT = (("sim",), *(("alerts", verb) for verb in ("dashboards", "notify", "routes", "rules")))
"""Our commands that take no --context. It lists the exceptions, so that a new command cannot reach the wrong cluster."""

Option = str | int | bool | None


def placeholder(name: str) -> str:
    """Return a placeholder for a value that the user must supply. It may be part of an argument, or of a patch.

    It is printed as <name> outside of quotes: a shell rejects that, while within quotes it would reach the cluster. It
    cannot be encoded, so a sentence needs `with_brackets`.
    """
    return f"{_OPEN}{name}{_CLOSE}"


def has_placeholder(text: str) -> bool:
    """Whether the text contains a placeholder."""
    return _OPEN in text


def without_placeholders(json_text: str) -> str:
    """Return untrusted JSON without the escapes that the module `json` would decode to the marks of a placeholder."""
    return re.sub(r"\\u[dD]80[01]", r"\\ufffd", json_text)


def with_brackets(text: str) -> str:
    """Return a text with its placeholders written as <name>."""
    return _PLACEHOLDER.sub(r"<\1>", text)


VALUE = placeholder("value")
NUMBER = placeholder("number")
"""A placeholder that is not quoted in a patch."""


class Syntax(str):
    """A word that the shell interprets, such as ">" or '"$SIZE"'. It must be a literal of our own."""

    __slots__ = ()


class Document(str):
    """A multi-line argument that Quorate generated, such as YAML. Its line breaks are printed unescaped."""

    __slots__ = ()


PIPE, AND, TO_FILE = Syntax("|"), Syntax("&&"), Syntax(">")


@dataclass(frozen=True, slots=True)
class RequestOptions:
    """The values of --as, --as-group, --as-uid and --request-timeout."""

    as_user: str | None = None
    as_groups: tuple[str, ...] = ()
    as_uid: str | None = None
    request_timeout: str | None = None

    @property
    def timeout_seconds(self) -> float | None:
        """The timeout; 0 for no limit, None if none is given. A bare number means seconds, as in kubectl. Raises UsageError."""
        if self.request_timeout is None:
            return None
        from quorate.kube.clock import SECOND
        from quorate.kube.times import parse_duration

        text = self.request_timeout
        try:
            return parse_duration(f"{text}s" if text.isdecimal() else text) / SECOND
        except ValueError as error:
            raise UsageError(f"--request-timeout: {error}") from None

    def words(self, program: str = "quorate") -> tuple[str, ...]:
        """Return the options as this program spells them. Helm has only the user and the groups, and Velero has none."""
        if program == "velero":
            return ()
        if program == "helm":
            options = [("--kube-as-user", self.as_user), *(("--kube-as-group", group) for group in self.as_groups)]
        else:
            options = [("--as", self.as_user), *(("--as-group", group) for group in self.as_groups)]
            options += [("--as-uid", self.as_uid), ("--request-timeout", self.request_timeout)]
        return tuple(word for name, value in options if value for word in (name, value))


NO_OPTIONS = RequestOptions()


@dataclass(frozen=True, slots=True)
class KubeconfigOptions:
    """The context of a cluster, and the kubeconfig if the user has named one; "" for dumps and manifests."""

    context: str = ""
    file: str = ""
    request: RequestOptions = NO_OPTIONS

    def words(self, program: str = "quorate") -> tuple[str, ...]:
        """Return the options of this program that select the cluster."""
        options = (("--kubeconfig", self.file), (_CONTEXT_OPTIONS.get(program, "--context"), self.context))
        return tuple(word for option in options if option[1] for word in option)


NO_CLUSTER = KubeconfigOptions()


_named: ContextVar[KubeconfigOptions | None] = ContextVar("named cluster", default=None)


@contextmanager
def naming_cluster(options: KubeconfigOptions) -> Iterator[None]:
    """While it lasts, the text of every command has these options, also within a sentence. Do not cache such texts."""
    token = _named.set(options)
    try:
        yield
    finally:
        _named.reset(token)


@dataclass(frozen=True, slots=True)
class Command:
    """A program with its arguments, or several that `Syntax` joins: `a | b` is a pipe, `a & b` runs b if a succeeds."""

    words: tuple[str, ...]

    def __str__(self) -> str:
        """Return the text for a POSIX shell. It has no comment: some interactive shells do not support them."""
        shown = self.for_cluster(options) if (options := _named.get()) else self
        return " ".join(map(_quoted, shown.words))

    def __or__(self, other: "Command") -> "Command":
        return self.followed_by(PIPE, *other.words)

    def __and__(self, other: "Command") -> "Command":
        return self.followed_by(AND, *other.words)

    def followed_by(self, *words: str) -> "Command":
        """Return it with more arguments. They may be options, so do not pass names from a cluster."""
        return Command((*self.words, *words))

    def running(self, *words: str) -> "Command":
        """Return `kubectl exec`, `debug` or `run` with what it runs in the container."""
        return self.followed_by("--", *words)

    def starts_with(self, *words: str) -> bool:
        """Whether these are its first words."""
        return self.words[: len(words)] == words

    def option(self, name: str) -> str:
        """Return the value of an option given as a separate argument, such as "-n"; "" without it."""
        return self.words[self.words.index(name) + 1] if name in self.words[:-1] else ""

    @property
    def is_complete(self) -> bool:
        """Whether it has no placeholders."""
        return not any(map(has_placeholder, self.words))

    def map(self, change: Callable[[str], str]) -> "Command":
        """Return it with each argument changed, e.g. redacted."""
        return Command(tuple(w if isinstance(w, Syntax) else type(w)(change(w)) for w in self.words))

    def filled(self, values: Mapping[str, str]) -> "Command":
        """Return it with values for placeholders, by name. One that is empty or could be taken for an option is ignored."""
        usable = {name: value for name, value in values.items() if value and not value.startswith("-")}
        return self.map(lambda word: _PLACEHOLDER.sub(lambda found: usable.get(found[1], found[0]), word))

    def for_cluster(self, options: KubeconfigOptions) -> "Command":
        """Return it with the context, so that it cannot reach another cluster after a change of the current one."""
        return Command(tuple(word for part in self._parts() for word in _with_context(part, options)))

    def _parts(self) -> Iterator[tuple[str, ...]]:
        """Yield each program with its arguments, and the syntax between them."""
        start = 0
        for end, word in enumerate(self.words):
            if isinstance(word, Syntax) and "$" not in word:
                yield from (self.words[start:end], (word,))
                start = end + 1
        yield self.words[start:]

    @classmethod
    def from_template(cls, template: str) -> "Command":
        """Split a line of a data file into arguments, before anything is filled in. Raises ValueError for an open quote.

        <name> and {name} become placeholders; "|" and "&&" between spaces join programs.
        """
        names: list[str] = []

        def hide(found: re.Match[str]) -> str:  # a name may have spaces
            names.append(found[1] or found[2])
            return placeholder(str(len(names) - 1))

        words = shlex.split(re.sub(r"<(\w[\w :-]*)>|\{(\w+)\}", hide, template))
        split = cls(tuple(Syntax(word) if word in (PIPE, AND) else word for word in words))
        return split.filled({str(number): placeholder(name) for number, name in enumerate(names)})


def command(program: str, /, *arguments: str, **options: Option) -> Command:
    """Return a command: its positional arguments, then its options in their order.

    n="shop" is `-n shop`, sort_by="x" is `--sort-by=x`, all_containers=True is `--all-containers`; None, False and ""
    leave the option out. An argument that is empty, or that the program would take for an option, becomes a placeholder.
    """
    words = [program, *(placeholder("name") if not a or a.startswith("-") else a for a in arguments)]
    for name, value in options.items():
        if value is None or value is False or value == "":
            continue
        flag = f"-{name}" if len(name) == 1 or name == "it" else f"--{name.rstrip('_').replace('_', '-')}"
        text = value if isinstance(value, str) else str(value)
        words += [flag] if value is True else [flag, text] if len(name) == 1 else [f"{flag}={text}"]
    return Command(tuple(words))


def kubectl(*arguments: str, **options: Option) -> Command:
    """Return a kubectl command, like `command`. For changes to objects, use the actions of a fix."""
    return command("kubectl", *arguments, **options)


def quorate(*arguments: str, **options: Option) -> Command:
    """Return a quorate command, like `command`."""
    return command("quorate", *arguments, **options)


def get(*arguments: str, **options: Option) -> Command:
    """Return `kubectl get`."""
    return kubectl("get", *arguments, **options)


def describe(*arguments: str, **options: Option) -> Command:
    """Return `kubectl describe`."""
    return kubectl("describe", *arguments, **options)


def logs(of: str, namespace: str, container: str = "", *, tail: int | None = 50, **options: Option) -> Command:
    """Return `kubectl logs` of a pod, or of a workload such as "job/backup"."""
    return kubectl("logs", of, n=namespace, c=container, **options, tail=tail)


def grep(*patterns: str, **options: Option) -> Command:
    """Return `grep` for lines with any of the patterns."""
    patterns = tuple(pattern or placeholder("name") for pattern in patterns)
    is_plain = len(patterns) == 1 and not patterns[0].startswith("-")
    words = patterns if is_plain else (word for pattern in patterns for word in ("-e", pattern))
    return command("grep", **options).followed_by(*words)


def _with_context(words: tuple[str, ...], options: KubeconfigOptions) -> tuple[str, ...]:
    match words:
        case _ if "--dump" in words:
            return words
        case (program, *rest) if program in _CONTEXT_OPTIONS:
            return (program, *_missing_options(words, options), *rest)
        case ("quorate", name, *_) if name[:1] != "-" and not {words[1:2], words[1:3]}.intersection(_WITHOUT_CONTEXT):
            end = words.index("--") if "--" in words else len(words)
            return (*words[:end], *_missing_options(words, options), *words[end:])
        case _:
            return words


def _missing_options(words: tuple[str, ...], options: KubeconfigOptions) -> tuple[str, ...]:
    """A command that names a cluster or a user keeps it, such as `kubectl auth can-i --as=...`."""
    program = words[0]
    missing: tuple[str, ...] = ()
    if {"--kubeconfig", *_CONTEXT_OPTIONS.values()}.isdisjoint(words):
        missing += options.words(program)
    if not any(word.partition("=")[0] in _REQUEST_OPTIONS for word in words):
        missing += options.request.words(program)
    return missing


def _quoted(word: str) -> str:
    if isinstance(word, Syntax):
        return word
    if isinstance(word, Document) and word.replace("\n", "").isprintable():
        # Double quotes leave the single ones of YAML readable, if a shell finds nothing to expand in the text.
        return f'"{word}"' if "'" in word and not set(word) & set('"$`\\!') else shlex.quote(word)
    parts = _PLACEHOLDER.split(word)
    return "".join(f"<{part}>" if i % 2 else _literal(part) for i, part in enumerate(parts) if part) or "''"


def _literal(text: str) -> str:
    """Quote a text. Control characters are escaped inside $'...' (POSIX.1-2024)."""
    if text.isprintable():
        return shlex.quote(text)
    return f"$'{''.join(_ESCAPES.get(c) or (c if c.isprintable() else _octal(c)) for c in text)}'"


def _octal(character: str) -> str:
    return "".join(f"\\{byte:03o}" for byte in character.encode(errors="replace"))
