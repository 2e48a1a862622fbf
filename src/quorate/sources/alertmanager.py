"""A client for Alertmanager's routes, receivers and silences. It writes only silences."""

import json
import time
from collections.abc import Mapping
from email.utils import parsedate_to_datetime
from typing import Any
from urllib.parse import quote

from quorate.kube import Obj, go_yaml
from quorate.kube.clock import SECOND, Instant
from quorate.kube.times import time_text
from quorate.sources.alerts import InputError
from quorate.sources.monitoring_server import MonitoringServer
from quorate.system.http_client import NoResponseError, json_of

SILENCES, ALERTS = "/api/v2/silences", "/api/v2/alerts"
_SILENCE_KEYS = frozenset({"id", "status", "matchers", "createdBy", "startsAt"})


class Alertmanager(MonitoringServer):
    """$ALERTMANAGER_TOKEN or the file $ALERTMANAGER_TOKEN_FILE holds a bearer token; _USER and _PASSWORD are for basic auth."""

    NAME, KEY = "Alertmanager", "config"

    def configuration(self) -> dict[str, Any]:
        """Return the configuration that it has loaded; it hides the secrets itself. Raises InputError, NoResponseError."""
        answer = self._get("/api/v2/status", {})
        try:
            loaded = go_yaml.load(answer["config"]["original"].encode())
            return {"route": dict(loaded["route"]), "receivers": list(map(dict, loaded["receivers"]))}
        except (AttributeError, KeyError, TypeError, ValueError, go_yaml.YamlError):
            raise NoResponseError(f"{self.label} returned no valid routes") from None

    def silences(self) -> tuple[Instant, list[Obj]]:
        """Return the time by Alertmanager's clock, and all its silences. Raises InputError, NoResponseError."""
        response = self._request("GET", SILENCES)
        if response.status >= 500:
            raise NoResponseError(f"{self.label}: no response: status {response.status}")
        found = json_of(response)
        if not isinstance(found, list) or not all(isinstance(s, dict) and s.keys() >= _SILENCE_KEYS for s in found):
            raise self._other_api(response, SILENCES)
        try:
            now = parsedate_to_datetime(response.headers.get("Date", "")).timestamp()
        except ValueError:
            now = time.time()
        return int(now) * SECOND, found

    def active_alerts(self, labels: Mapping[str, str]) -> list[Mapping[str, str]]:
        """Return the labels of matching alerts that are neither silenced nor inhibited. Raises InputError, NoResponseError."""
        filters = [("filter", f"{name}={json.dumps(value)}") for name, value in labels.items()]
        response = self._request("GET", ALERTS, fields=[("silenced", "false"), ("inhibited", "false"), *filters])
        found = json_of(response)
        if not isinstance(found, list) or not all(
            isinstance(a, dict) and isinstance(a.get("labels"), dict) for a in found
        ):
            raise self._other_api(response, ALERTS)
        return [alert["labels"] for alert in found]

    def write_silence(self, silence: Obj, now: Instant, until: Instant) -> None:
        """Create a silence, or change one that `silences` has returned. Raises InputError, NoResponseError."""
        # Alertmanager replaces a silence by a new one unless its id, its start and the order of its matchers are the same.
        kept = {key: silence[key] for key in ("id", "startsAt", "matchers", "createdBy", "comment") if key in silence}
        self._change("POST", SILENCES, json={"startsAt": time_text(now), **kept, "endsAt": time_text(until)})

    def expire_silence(self, silence_id: str) -> None:
        """Raises InputError, NoResponseError."""
        self._change("DELETE", f"/api/v2/silence/{quote(silence_id, safe='')}")

    def _change(self, method: str, path: str, **content: Any) -> None:
        response = self._request(method, path, **content)
        if response.status != 200:
            message = " ".join(response.data.decode(errors="replace").split())[:160]
            raise InputError(f"{self.label}: the silence was rejected ({response.status}): {message}")
