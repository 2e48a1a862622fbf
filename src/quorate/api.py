"""The Python API, which users reach as `quorate.audit`, `quorate.rehearse`, `quorate.status` and `quorate.diagnose`."""

import threading
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, replace
from pathlib import Path
from typing import TYPE_CHECKING, Any, Literal, TypedDict, Unpack, cast, get_args

import orjson

from quorate.errors import QuorateError, UsageError
from quorate.inputs.given import Input
from quorate.model.command import RequestOptions, naming_cluster
from quorate.model.finding import Finding, Observed, Simulated, Unknown
from quorate.model.not_judged import NotJudged
from quorate.report.formats import Formats
from quorate.sources.software_dir import using
from quorate.system.workers import workers

if TYPE_CHECKING:
    pass

__all__ = [
    "Finding",
    "NotJudged",
    "Observed",
    "QuorateError",
    "Result",
    "Simulated",
    "Unknown",
    "audit",
    "diagnose",
    "rehearse",
    "status",
]

Format = Literal["text", "json", "yaml", "markdown", "html", "sarif", "junit"]
Names = str | Sequence[str]
Paths = str | Path | Sequence[str | Path]
_turn = threading.RLock()
"""Calls from several threads take turns: the software catalogue belongs to the process, and `jobs` forks it."""


class InputOptions(TypedDict, total=False):
    """Further keywords of all functions, named as the options of the commands. `set_values` is --set, and `as_user` is --as."""

    selector: str
    only: Names
    kustomize: Paths
    chart: str | Path
    values: Paths
    set_values: Names
    release: str
    offline: bool
    charts_dir: Paths
    allow_exec: bool
    read_images: bool
    software_dir: Paths
    kubernetes_version: str
    as_user: str
    as_groups: Names
    as_uid: str
    request_timeout: str


@dataclass(frozen=True)
class Result:
    """What a command has found. No findings is not a pass: check `exit_code`. It can be pickled.

    Attributes:
        exit_code: 0 no problem, 1 a problem was found, 2 the result is unknown.
        findings: Each has a `proof` (`Observed`, `Simulated` or `Unknown`) and a `fix`. Secrets are not masked here.
        not_judged: What could not be read, rendered or simulated, each with a `reason` and a `next_step`.
        warnings: What the command prints on stderr.
    """

    exit_code: int
    findings: tuple[Finding, ...]
    not_judged: tuple[NotJudged, ...]
    warnings: tuple[str, ...]
    _render: Callable[[str], str] = field(repr=False, compare=False)

    def render(self, format: Format = "text") -> str:
        """Return the report as `-o FORMAT` prints it, with secrets masked. Raises QuorateError for an unknown format."""
        return self._render(_one_of("format", format, get_args(Format)))

    def to_dict(self) -> dict[str, Any]:
        """Return the report as `-o json` prints it. `quorate --schema` describes it."""
        return cast("dict[str, Any]", orjson.loads(self.render("json")))

    def __getstate__(self) -> dict[str, Any]:
        # The renderers are closures over all that was read.
        return {**vars(self), "_render": {format: self.render(format) for format in get_args(Format)}.get}


def audit(
    *inputs: str | Path,
    dump: Paths = (),
    namespace: str | None = None,
    all_namespaces: bool = False,
    context: str | None = None,
    kubeconfig: str | Path | None = None,
    checks: Names = (),
    skip: Names = (),
    config: str | Path | None = None,
    baseline: str | Path | None = None,
    base: str | Path = "",
    fail_on: Literal["error", "warning", "note", "never"] = "error",
    jobs: int = 1,
    exec: bool = True,
    **options: Unpack[InputOptions],
) -> Result:
    """Find misconfigurations that cause outages or data loss, as `quorate audit` does.

    `inputs` are paths of manifests, and objects such as "statefulset/db". Without a path or a `dump`, the cluster of the
    kubeconfig is read. `checks` and `skip` take IDs of checks. `jobs` above 1 starts worker processes.
    With a `base` (a Git revision, a path or "cluster"), only what the change from it does is reported.
    With `exec`, the members in a cluster are queried before a fix that restarts their pods is given.
    Raises QuorateError if the input cannot be used.

    Examples:
        >>> result = quorate.audit("examples/spoiled/etcd-no-budget.yaml", checks="budget-missing")
        >>> [(finding.severity, finding.subject.name) for finding in result.findings]
        [('error', 'etcd')]
        >>> result.exit_code, result.to_dict()["kind"]
        (1, 'AuditReport')
    """
    from quorate.audit.api import audit_input

    _one_of("fail_on", fail_on, ("error", "warning", "note", "never"))
    with (
        _reading(inputs, True, dump, namespace, all_namespaces, context, kubeconfig, options, str(base)) as given,
        workers(jobs),
    ):
        report = audit_input(
            replace(given, query_members=exec),
            checks=_many(checks),
            skip=_many(skip),
            config=_path(config),
            baseline=_path(baseline),
            fail_on=None if fail_on == "never" else fail_on,
        )
        return _result(report.formats(), report.result.findings, report.result.not_judged)


def rehearse(
    *inputs: str | Path,
    dump: Paths = (),
    namespace: str | None = None,
    all_namespaces: bool = False,
    context: str | None = None,
    kubeconfig: str | Path | None = None,
    drills: Names = (),
    seed: int = 0,
    fixes: bool = True,
    config: str | Path | None = None,
    baseline: str | Path | None = None,
    fail_on: Literal["fail", "degraded", "never"] = "fail",
    jobs: int = 1,
    **options: Unpack[InputOptions],
) -> Result:
    """Simulate drains, crashes and updates, as `quorate rehearse` does. A drill that does not pass is a finding.

    The input is that of `audit`. `drills` takes names, by default the usual ones. With `fixes`, fixes are simulated too.
    Raises QuorateError if the input cannot be used.

    Examples:
        >>> result = quorate.rehearse("examples/spoiled/etcd-no-budget.yaml", drills="node-drain")
        >>> finding = result.findings[0]
        >>> finding.check, [edit.ref.kind for edit in finding.fix.edits]
        ('node-drain', ['PodDisruptionBudget'])
    """
    from quorate.inputs.baseline import read_baseline
    from quorate.inputs.configuration import read_configuration
    from quorate.rehearse.api import FAIL_ON, RehearsalOptions, Tolerance, rehearsal_formats, rehearse_input

    failing = FAIL_ON[_one_of("fail_on", fail_on, [*FAIL_ON])]
    with _reading(inputs, True, dump, namespace, all_namespaces, context, kubeconfig, options) as given, workers(jobs):
        tolerance = Tolerance(read_configuration(_path(config), given.paths), read_baseline(_path(baseline)))
        result = rehearse_input(
            given, RehearsalOptions(drills=_many(drills), seed=seed, fixes=fixes, tolerance=tolerance)
        )
        return _result(rehearsal_formats(result, failing), result.findings, result.not_judged)


def diagnose(
    *inputs: str | Path,
    dump: Paths = (),
    namespace: str | None = None,
    all_namespaces: bool = False,
    context: str | None = None,
    kubeconfig: str | Path | None = None,
    **options: Unpack[InputOptions],
) -> Result:
    """Find the cause of a problem, as `quorate diagnose` does. The most likely cause of each object comes first.

    The input is that of `audit`, but a string such as "deploy/web" is always an object, never a folder.
    Raises QuorateError if the input cannot be used.

    Examples:
        >>> result = quorate.diagnose("statefulset/db", namespace="prod", dump="examples/broken-rollback.tar.xz")
        >>> result.exit_code, result.findings[0].check
        (1, 'broken-rollback')
    """
    from quorate.diagnose.api import diagnose_input

    with _reading(inputs, False, dump, namespace, all_namespaces, context, kubeconfig, options) as given:
        naming = naming_cluster(given.named_cluster)  # as a decorator, it can be used again
        report = naming(diagnose_input)(given)
        result = _result(report.formats, report.result.findings, report.result.evidence.not_judged)
        return replace(result, _render=naming(report.formats.render))


def status(
    *inputs: str | Path,
    dump: Paths = (),
    namespace: str | None = None,
    all_namespaces: bool = False,
    context: str | None = None,
    kubeconfig: str | Path | None = None,
    exec: bool = True,
    timeout: float | None = None,
    prometheus: str | None = None,
    **options: Unpack[InputOptions],
) -> Result:
    """Ask the members of databases for their role and lag, as `quorate status` does. Each problem is a finding.

    The input is that of `diagnose`. With `exec`, read-only queries run in the pods, each for at most `timeout` seconds.
    `prometheus` is a URL, for members that cannot be queried. `to_dict()` has the members.
    Raises QuorateError if the input cannot be used.

    Examples:
        >>> (etcd,) = quorate.status("examples/etcd.yaml").to_dict()["workloads"]
        >>> etcd["verdict"], etcd["canLose"], etcd["sources"]
        ('healthy', 1, ['simulation'])
    """
    from quorate.status.api import status_of_input
    from quorate.status.screen import status_formats

    with _reading(inputs, False, dump, namespace, all_namespaces, context, kubeconfig, options) as given:
        report = status_of_input(replace(given, query_members=exec, prometheus=prometheus), timeout)
        with naming_cluster(given.named_cluster):
            # Rendered now: the user's catalogue entries are in use only here.
            formats = status_formats(report)
            texts = {format: formats.render(format) for format in get_args(Format)}
        return replace(_result(formats, formats.findings, report.not_judged), _render=texts.__getitem__)


@contextmanager
def _reading(
    words: Sequence[str | Path],
    prefer_paths: bool,
    dump: Paths,
    namespace: str | None,
    everywhere: bool,
    context: str | None,
    kubeconfig: str | Path | None,
    options: InputOptions,
    base: str = "",
) -> Iterator[Input]:
    """Yield the input, with the user's catalogue entries in use. Raises UsageError, and TypeError for an unknown keyword."""
    if unknown := options.keys() - InputOptions.__optional_keys__:
        raise TypeError(f"unexpected keyword argument {min(unknown)!r}")
    given = Input.of(
        words,
        prefer_paths=prefer_paths,
        dump=tuple(map(Path, _many(dump))),
        namespace=namespace,
        everywhere=everywhere,
        base=base,
        context=context,
        kubeconfig=_path(kubeconfig),
        selector=options.get("selector", ""),
        patterns=_many(options.get("only", ())),
        kustomize=_many(options.get("kustomize", ())),
        chart=str(options.get("chart") or "") or None,
        values=_many(options.get("values", ())),
        set_values=_many(options.get("set_values", ())),
        release=options.get("release"),
        kubernetes_version=options.get("kubernetes_version", ""),
        offline=options.get("offline", False),
        charts_dir=_many(options.get("charts_dir", ())),
        allow_exec=options.get("allow_exec", False),
        read_images=options.get("read_images", False),
        request_options=RequestOptions(
            as_user=options.get("as_user"),
            as_groups=_many(options.get("as_groups", ())),
            as_uid=options.get("as_uid"),
            request_timeout=options.get("request_timeout"),
        ),
    )
    with _turn, using([*map(Path, _many(options.get("software_dir", ())))]):
        yield given


def _result(formats: Formats, findings: Sequence[Finding], not_judged: Sequence[NotJudged]) -> Result:
    return Result(formats.exit_code, tuple(findings), tuple(not_judged), tuple(formats.warnings), formats.render)


def _many(given: Paths) -> tuple[str, ...]:
    return (str(given),) if isinstance(given, str | Path) else tuple(map(str, given))


def _path(given: str | Path | None) -> Path | None:
    return None if given is None else Path(given)


def _one_of(name: str, value: str, choices: Sequence[str]) -> str:
    if value not in choices:
        raise UsageError(f"{name}={value!r}: choose one of {', '.join(choices)}")
    return value
