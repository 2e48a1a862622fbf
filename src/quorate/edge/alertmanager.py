"""Reads the routes and receivers of an Alertmanager. It only reads."""

from typing import Any

from quorate.edge.monitoring_server import MonitoringServer, NoResponseError
from quorate.objects import go_yaml


class Alertmanager(MonitoringServer):
    """$ALERTMANAGER_TOKEN or the file $ALERTMANAGER_TOKEN_FILE has a bearer token, $ALERTMANAGER_USER and _PASSWORD a login."""

    NAME, KEY = "Alertmanager", "config"

    def configuration(self) -> dict[str, Any]:
        """Return the configuration that it has loaded; it hides the secrets itself. Raises InputError, NoResponseError."""
        answer = self._get("/api/v2/status", {})
        try:
            loaded = go_yaml.load(answer["config"]["original"].encode())
            return {"route": dict(loaded["route"]), "receivers": list(map(dict, loaded["receivers"]))}
        except (AttributeError, KeyError, TypeError, ValueError, go_yaml.YamlError):
            raise NoResponseError(f"{self.label} does not tell its routes") from None
