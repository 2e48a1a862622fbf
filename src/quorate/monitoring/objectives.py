"""Read SLO files, and validate their queries with promtool."""

import re
from collections.abc import Iterable, Sequence
from pathlib import Path

from quorate.errors import ConfigError
from quorate.kube.clock import Duration
from quorate.kube.go_yaml import decode
from quorate.monitoring.promtool import Promtool, PromtoolError
from quorate.monitoring.slo.files import objectives_in
from quorate.monitoring.slo.objective import Objective
from quorate.monitoring.slo.rules import slo_groups
from quorate.system.files import read_documents


def read_objectives(paths: Iterable[Path | str], period: Duration | None = None) -> tuple[Objective, ...]:
    """Return the SLOs in these files and folders; none for no path. Raises ConfigError.

    period   for files that name none, such as Sloth's; by default 30 days
    """
    texts = {file.resolve(): (str(file), decode(raw)) for path in paths for file, raw in read_documents(Path(path))}
    return objectives_in(texts.values(), period)


def check_queries(objectives: Sequence[Objective]) -> list[str]:
    """Raise ConfigError if promtool rejects the queries or templates of an SLO file. Return warnings."""
    own = [o for o in objectives if o.indicator or o.page.annotations or o.ticket.annotations]
    if not own:
        return []
    try:
        promtool = Promtool()
    except PromtoolError:
        return [
            "promtool not found, so your queries were not validated: run `promtool check rules` before Prometheus loads them"
        ]
    try:
        promtool.check([(f"SLO {o.name}", slo_groups([o], default=None)) for o in own])
    except PromtoolError as error:
        # A query is part of a dozen rules, and promtool reports each.
        first = re.split(r" (?=SLO \S+:)", str(error))[0]
        raise ConfigError(re.sub(r' group ".*?", rule \d+, ".*?":', "", first)) from None
    return []
