"""The short path for the recorder's Events commits and refuses the same as the general one."""

from collections.abc import Callable
from typing import Any

import orjson
import pytest
from hypothesis import given
from hypothesis import strategies as st
from tests.simulator.apiserver.conftest import ApiClient

from quorate.kube.clock import SECOND
from quorate.kube.errors import StatusError
from quorate.simulator.apiserver.admission.simulated_webhooks import AnnotateRule, DenyRule, RuleScope
from quorate.simulator.apiserver.client import LocalClient
from quorate.simulator.runtime.plan import Obj, RecordEvent
from quorate.simulator.runtime.recorder import EventRecorder

WRITES = frozenset({"CREATE", "UPDATE"})
POLICIES = "validatingadmissionpolicies.admissionregistration.k8s.io"


class Noting(LocalClient):
    """Notes the result of each write of an Event, by the short or the general path."""

    def __init__(self, is_short: bool, managed_fields: bool) -> None:
        super().__init__(ApiClient(managed_fields).server, "system:admin", "tests")
        self.is_short, self.results = is_short, list[bytes]()
        self.create("namespaces", {"metadata": {"name": "shop"}})

    def _note(self, write: Callable[..., Obj], *arguments: Any) -> Obj:
        try:
            written = write(*arguments)
        except StatusError as error:
            self.results.append(orjson.dumps([error.reason, error.message, error.details]))
            raise
        self.results.append(orjson.dumps(written))
        return written

    def create_event(self, event: Obj) -> Obj:
        return self._note(super().create_event, event) if self.is_short else self._note(self.create, "events", event)

    def patch_event(self, namespace: str, name: str, changes: Obj) -> Obj:
        if self.is_short:
            return self._note(super().patch_event, namespace, name, changes)
        return self._note(self.patch, "events", namespace, name, changes)


def disturb(client: Noting, how: str) -> None:
    events = [(e["metadata"]["namespace"], e["metadata"]["name"]) for e in client.list("events")]
    match how:
        case "terminate":
            client.delete("namespaces", "", "shop")
        case "deny":
            client.server.set_webhook_rules((DenyRule(RuleScope("events", WRITES), "Forbidden", "no"),))
        case "annotate":
            client.server.set_webhook_rules((AnnotateRule(RuleScope("events", WRITES), (("a", "b"),)),))
        case "quota":
            quota = {"metadata": {"name": "q", "namespace": "default"}, "spec": {"hard": {"count/events": "0"}}}
            status = {"hard": {"count/events": "0"}, "used": {"count/events": "0"}}
            client.update("resourcequotas", {**client.create("resourcequotas", quota), "status": status}, "status")
        case "policy":
            rule = {"apiGroups": [""], "apiVersions": ["v1"], "operations": ["*"], "resources": ["events"]}
            spec: Obj = {"matchConstraints": {"resourceRules": [rule]}, "validations": [{"expression": "false"}]}
            client.create(POLICIES, {"metadata": {"name": "p"}, "spec": spec})
            spec = {"policyName": "p", "validationActions": ["Deny"]}
            client.create(POLICIES.replace("policies", "policybindings"), {"metadata": {"name": "p"}, "spec": spec})
        case "delete":
            for key in events:
                client.delete("events", *key)
        case "finalizer":
            for key in events:
                client.patch("events", *key, {"metadata": {"finalizers": ["a/b"]}})
                client.delete("events", *key)


def mostly(usual: str, *others: str) -> st.SearchStrategy[str]:
    return st.sampled_from([usual] * 4 * len(others) + list(others))


@st.composite
def events(draw: st.DrawFn) -> RecordEvent:
    meta = {"name": draw(mostly("a", "a/b", "50%", "ü" * 300)), "uid": "u"}
    meta["namespace"] = draw(st.sampled_from(["shop", "shop", "default", "", "missing"]))
    return RecordEvent(
        {"apiVersion": "v1", "kind": "Pod", "metadata": meta},
        "Warning",
        draw(mostly("Hurt", "", "R" * 129)),
        draw(mostly("it hurts", "", "m" * 1025)),
        component=draw(mostly("kubelet", "", "not a name")),
        host=draw(mostly("node-0", "")),
        action=draw(mostly("Binding", "")),
        style="series" if draw(st.booleans()) else "legacy",
    )


DISTURBANCES = ["", "terminate", "deny", "annotate", "quota", "policy", "delete", "finalizer", "restart"]


@pytest.mark.parametrize("managed_fields", [False, True])
@given(st.lists(events(), min_size=1, max_size=4), st.sampled_from(DISTURBANCES))
def test_both_paths_give_the_same(managed_fields: bool, recorded: list[RecordEvent], disturbance: str) -> None:
    def results(client: Noting) -> tuple[list[bytes], str]:
        recorder, now = EventRecorder(), client.server.loop.now()
        for after in (0, SECOND):
            for event in recorded:
                recorder.record(event, client, now + after)
        disturb(client, disturbance)
        if disturbance == "restart":  # the same names again
            recorder = EventRecorder()
        for event in recorded:
            recorder.record(event, client, now)
            EventRecorder().record(event, client, now + 2 * SECOND)
        return client.results, client.server.rng.uid()

    assert results(Noting(True, managed_fields)) == results(Noting(False, managed_fields))
