"""Complete the answers of members with what Prometheus, operators and labels know. The rules are in model/status/fallbacks.py."""

from collections.abc import Sequence
from dataclasses import replace

from quorate.kube import Obj
from quorate.kube.indexer import key_of
from quorate.model.application import Application
from quorate.model.evidence import Evidence
from quorate.model.status.fallbacks import metrics_query, with_fallbacks


def completed(evidence: Evidence, applications: Sequence[Application], prometheus: str | None = None) -> Evidence:
    """Return the evidence with fallbacks in its `answers`. Prometheus is asked only if a member has given no state.

    If it does not respond, the `remarks` say so. Raises InputError for a wrong URL or credentials.
    """
    series, remarks = [], evidence.remarks
    silent = [one for one in applications if not all(_has_state(evidence, pod) for pod in one.pods.values())]
    if prometheus and (query := metrics_query(silent)):
        from quorate.sources.prometheus import Prometheus
        from quorate.system.http_client import NoResponseError

        try:
            series = Prometheus(prometheus).matrix(query)
        except NoResponseError as error:
            remarks += (str(error),)
    return replace(evidence, answers=with_fallbacks(evidence, silent, evidence.answers, series), remarks=remarks)


def _has_state(evidence: Evidence, pod: Obj) -> bool:
    return any(answer.state for answer in evidence.answers.get(key_of(pod), ())[-1:])
