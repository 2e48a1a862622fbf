"""The trail of a change: a Kubernetes Event and a log record for each step, and for its end."""

import logging
from uuid import uuid4

from quorate.kube import Obj
from quorate.kube.objects import uid_of
from quorate.kube.times import time_text
from quorate.model.events import COMPONENT
from quorate.model.fix import Create, ObjectRef
from quorate.model.redaction import sanitize
from quorate.sources.cluster.connection import RequestError
from quorate.sources.cluster.writer import ClusterWriter

log = logging.getLogger(__name__)

MAX_MESSAGE = 1000
MAX_NAME_PREFIX = 200


class EventRecorder:
    """Writes the Events of one change. One that cannot be written never stops it: `failure` then says why."""

    def __init__(self, writer: ClusterWriter, change: str) -> None:
        self.failure: str | None = None
        self._writer = writer
        self._change = change
        self._run_id = uuid4().hex[:6]
        self._count = 0

    def record(self, subject: ObjectRef, reason: str, message: str) -> None:
        """Record an Event about `subject`. `reason` is in UpperCamelCase, e.g. "SwitchOver"."""
        text = sanitize(f"{self._change}: {' '.join(message.split())}")[:MAX_MESSAGE]
        log.info("%s %s: %s", reason, subject.full_name, text)
        self._count += 1
        try:
            self._writer.send(Create.of(self._event(subject, reason, text)), "", "", dry_run=False)
        except RequestError as error:
            log.debug("the Event was not recorded: %s", error)
            self.failure = self.failure or f"not every step was recorded as a Kubernetes Event: {error}"

    def _event(self, subject: ObjectRef, reason: str, message: str) -> Obj:
        involved = {"kind": subject.kind, "namespace": subject.namespace, "name": subject.name}
        # kubectl describe finds Events by the UID, which changes when a resize recreates the StatefulSet.
        if obj := self._writer.read(subject):
            involved |= {"apiVersion": obj["apiVersion"], "uid": uid_of(obj)}
        now = self._writer.server_time
        # Timestamps have whole seconds, so the names keep the order.
        name = f"{subject.name[:MAX_NAME_PREFIX].rstrip('.-')}.{now:x}{self._count:04x}{self._run_id}"
        return {
            "apiVersion": "v1",
            "kind": "Event",
            "metadata": {"name": name, "namespace": subject.namespace or "default"},
            "involvedObject": involved,
            "type": "Normal",
            "reason": reason,
            "message": message,
            "source": {"component": COMPONENT},
            "reportingComponent": COMPONENT,
            "firstTimestamp": time_text(now),
            "lastTimestamp": time_text(now),
            "count": 1,
        }
