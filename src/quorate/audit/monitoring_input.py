"""Add what Prometheus and Alertmanager have loaded to the input of an audit."""

from dataclasses import replace

from quorate.audit.audit_input import AuditInput
from quorate.audit.monitoring import Monitoring
from quorate.audit.volume_stats_input import with_stats_of_prometheus
from quorate.sources.alertmanager import Alertmanager
from quorate.sources.monitoring_server import NoResponseError
from quorate.sources.prometheus import Prometheus


def with_monitoring(given: AuditInput, prometheus: str | None, alertmanager: str | None) -> AuditInput:
    """Ask the servers with these addresses; for a cluster also how full its volumes are.

    Raises InputError for a wrong address or login.
    """
    monitoring = Monitoring()
    try:
        monitoring = replace(monitoring, groups=Prometheus(prometheus).rule_groups() if prometheus else None)
    except NoResponseError as error:
        monitoring = replace(monitoring, rules_error=str(error))
    try:
        monitoring = replace(
            monitoring, configuration=Alertmanager(alertmanager).configuration() if alertmanager else None
        )
    except NoResponseError as error:
        monitoring = replace(monitoring, routes_error=str(error))
    if prometheus and given.kind == "cluster":
        given = with_stats_of_prometheus(given, prometheus)
    return replace(given, monitoring=monitoring)
