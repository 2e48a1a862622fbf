"""Quorate as a library: paths in, a result out, whose `findings` are all of one type, `Finding`.

Input that cannot be used raises `QuorateError`. Nothing is printed or changed. `jobs` above 1 starts worker processes.
"""

from collections.abc import Sequence
from pathlib import Path

from quorate.audit.api import AuditResult, Configuration, read_configuration, run_audit
from quorate.checks.registry import check_named, load, no_such_check
from quorate.diagnose.api import DiagnosisRequest, DiagnosisResult, diagnose_dump, parse_target
from quorate.errors import QuorateError, UsageError
from quorate.inputs.given import Input
from quorate.model.finding import Finding, Observed, Simulated, Unknown
from quorate.rehearse.api import Rehearsal, RehearsalOptions, rehearse_input
from quorate.sources.dump import reader as dumps
from quorate.sources.manifests import reader as manifests
from quorate.sources.repository.reader import read_environments
from quorate.system.workers import workers

__all__ = ["Finding", "Observed", "QuorateError", "Simulated", "Unknown", "audit", "diagnose", "rehearse"]


def audit(
    *paths: str | Path,
    dump: bool = False,
    namespace: str = "",
    checks: Sequence[str] = (),
    config: str | Path | None = None,
    jobs: int = 1,
) -> AuditResult:
    """Audit manifests, or with `dump` a dump, by the checks with these ids (default: all) and a configuration file.

    What the checks could not tell is in `undecided` and `not_judged`, not in `findings`: a gate should use `exit_code("error")`.
    """
    for id in set(checks) - {check.id for check in load()}:
        raise UsageError(no_such_check(id))
    chosen = [check_named(id) for id in checks] or load()
    if dump:
        given = [dumps.read(map(Path, paths), namespace, as_lists=True)]
    else:
        given = read_environments([str(path) for path in paths], namespace=namespace)
        for environment in given:
            manifests.check_auditable(environment)
    configuration = Configuration() if config is None else read_configuration(Path(config))
    return run_audit(given, chosen, configuration, jobs=jobs)


def rehearse(
    *paths: str | Path,
    drills: Sequence[str] = (),
    seed: int = 0,
    fixes: bool = True,
    config: str | Path | None = None,
    jobs: int = 1,
) -> Rehearsal:
    """Run the drills with these names (default: the usual ones) against manifests, and with `fixes` look for fixes.

    What could not be rehearsed is in `not_judged`, not in `findings`: a gate should use `exit_code()`.
    """
    configuration = Configuration() if config is None else read_configuration(Path(config))
    with workers(jobs):
        result = rehearse_input(Input.of([*map(Path, paths)]), RehearsalOptions(drills, seed=seed, fixes=fixes))
    return result.accepting(configuration.acceptances)


def diagnose(*paths: str | Path, target: str = "", namespace: str | None = None) -> DiagnosisResult:
    """Diagnose a dump: everything in it, or a `target` such as "statefulset/kafka"."""
    found = parse_target([target], namespace)
    return diagnose_dump([Path(path) for path in paths], DiagnosisRequest(((found, None),) if found else (), namespace))
