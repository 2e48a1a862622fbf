"""The checks of probes and of the grace period."""

import copy
from dataclasses import replace
from typing import Any

import pytest
from tests.audit.auditing import audited, cluster, detected, example, manifests

from quorate.kube import Obj
from quorate.kube.clock import EPOCH, HOUR, SECOND
from quorate.kube.patch.json_patch import apply_merge_patch
from quorate.kube.times import time_text
from quorate.model.evidence import Evidence, collect
from quorate.model.finding import Finding
from quorate.model.fix import new_object

READINESS, LIVENESS, GRACE = "readiness-probe-missing", "liveness-probe-wrong", "grace-too-short"
TCP = {"tcpSocket": {"port": 5432}}
OWN_CHECK = {"livenessProbe": {"exec": {"command": ["/alive"]}}, "readinessProbe": {"exec": {"command": ["/alive"]}}}
"""Probes of which it is not known whether they fail during a crash recovery."""


def variant(check: str, container: Obj | None = None, pod: Obj | None = None, notes: Any = (), **spec: Any) -> Obj:
    """Return the example that is found, with changes. `notes`: its annotations for simulated kubelets, if they change."""
    (obj,) = example(check)
    template = obj["spec"]["template"]
    template["spec"]["containers"][0] = apply_merge_patch(template["spec"]["containers"][0], container or {})
    template["spec"] |= pod or {}
    if notes != ():
        template["metadata"]["annotations"] = {f"sim.quorate.dev/{k}": v for k, v in notes.items()}
    obj["spec"] |= spec
    return obj


def simulated(check: str, obj: Obj) -> Finding:
    (finding,) = audited(manifests([obj]), check).findings
    return finding


def at(seconds: int) -> str:
    return time_text(EPOCH + seconds * SECOND)


def running(obj: Obj, container_status: Obj | None = None, ready: bool = True, **meta: Any) -> list[Obj]:
    """Return a set of one member, and its pod, as a cluster has them."""
    obj["metadata"] |= {"namespace": "default", "uid": "set"}
    owner = {"apiVersion": "apps/v1", "kind": "StatefulSet", "name": "db", "uid": "set", "controller": True}
    meta = {
        "name": "db-0",
        "namespace": "default",
        "uid": "pod",
        "creationTimestamp": at(0),
        "ownerReferences": [owner],
        **meta,
    }
    status = {
        "phase": "Running",
        "conditions": [{"type": "Ready", "status": str(ready)}],
        "containerStatuses": [{"name": "db", **(container_status or {})}],
    }
    spec = copy.deepcopy(obj["spec"]["template"]["spec"])
    return [obj, {"apiVersion": "v1", "kind": "Pod", "metadata": meta, "spec": spec, "status": status}]


def killing(uid: str, message: str, second: int) -> Obj:
    return {
        "apiVersion": "v1",
        "kind": "Event",
        "metadata": {"name": uid, "namespace": "default", "uid": f"event-{uid}"},
        "involvedObject": {"kind": "Pod", "namespace": "default", "name": "db-0", "uid": uid},
        "type": "Normal",
        "reason": "Killing",
        "message": message,
        "firstTimestamp": at(second),
        "lastTimestamp": at(second),
    }


def ended(code: int, after: int, reason: str = "Error") -> Obj:
    return {"terminated": {"exitCode": code, "reason": reason, "startedAt": at(0), "finishedAt": at(after)}}


def pre_stop(*command: str) -> Obj:
    return {"lifecycle": {"preStop": {"exec": {"command": list(command)}}}}


SILENT = {
    "one member": (READINESS, {"replicas": 1}),
    "a startup probe holds the update": (READINESS, {"container": {"startupProbe": TCP}}),
    "a readiness gate does": (READINESS, {"pod": {"readinessGates": [{"conditionType": "example.com/in-sync"}]}}),
    "no ports, no data": (READINESS, {"container": {"image": "example/sleeper"}, "volumeClaimTemplates": []}),
    "no liveness probe": (LIVENESS, {"container": {"livenessProbe": None}}),
    "no reason to believe in a slow start": (LIVENESS, {"container": OWN_CHECK, "notes": {}}),
    "no probe runs before the container starts": (LIVENESS, {"container": OWN_CHECK, "notes": {"start-after": "2m"}}),
    "an invalid duration": (LIVENESS, {"container": OWN_CHECK, "notes": {"ready-after": "long"}}),
    "the probe waits long enough": (
        LIVENESS,
        {"container": apply_merge_patch(OWN_CHECK, {"livenessProbe": {"initialDelaySeconds": 100}})},
    ),
    "it waits for a long recovery": (LIVENESS, {"container": {"livenessProbe": {"initialDelaySeconds": 270}}}),
    "the port is open during a recovery": (
        LIVENESS,
        {"notes": {}, "container": {"livenessProbe": {"exec": None, **TCP}}},
    ),
    "it looks for the process": (
        LIVENESS,
        {"container": {"livenessProbe": {"exec": {"command": ["pgrep", "postgres"]}}}},
    ),
    "no stop is declared": (GRACE, {"notes": {}}),
    "the stop just fits": (GRACE, {"notes": {"stop-after": "30s"}}),
    "a short sleep": (GRACE, {"notes": {}, "container": pre_stop("sleep", "5")}),
    "a sleep after the signal": (GRACE, {"notes": {}, "container": pre_stop("sh", "-c", "pg_ctl stop; sleep 60")}),
    "few seconds for a cache": (
        GRACE,
        {"notes": {}, "container": {"image": "memcached:1.6"}, "pod": {"terminationGracePeriodSeconds": 1}},
    ),
    "few seconds that are declared enough": (
        GRACE,
        {"notes": {"stop-after": "1s"}, "pod": {"terminationGracePeriodSeconds": 3}},
    ),
}


@pytest.mark.parametrize("case", SILENT)
def test_it_keeps_silent(case: str) -> None:
    check, changes = SILENT[case]
    assert not detected(check, manifests([variant(check, **changes)]))


@pytest.mark.parametrize("check", [LIVENESS, GRACE])
def test_the_fix_of_the_example_is_played(check: str) -> None:
    assert simulated(check, variant(check)).has_simulated_fix


@pytest.mark.parametrize("check", [LIVENESS, GRACE])
def test_without_the_pods_it_cannot_tell(check: str) -> None:
    evidence = Evidence(
        collect(running(variant(check, OWN_CHECK, notes={}))[:1]), EPOCH, read=frozenset({"statefulsets.apps"})
    )
    found = detected(check, replace(evidence, kind="dump"))
    assert found[0].is_undecided and found[0].proof.text == "pods: not in the dump"


def test_a_readiness_probe_that_only_the_user_can_write_is_not_written() -> None:
    finding = simulated(READINESS, variant(READINESS, {"image": "example/store:1"}))
    assert finding.proof.drill == "bad-update" and not finding.fix.edits and not finding.fix_helps


def test_where_a_bad_update_fails_anyway_the_broken_members_are_counted() -> None:
    finding = simulated(
        READINESS, variant(READINESS, {"image": "qdrant/qdrant:v1.13.0", "ports": [{"containerPort": 6333}]})
    )
    assert (finding.severity, finding.proof.before, finding.proof.after) == ("warning", "3 broken", "1 broken")


def test_the_setting_start_counts_as_a_declared_start() -> None:
    obj = variant(LIVENESS, notes={})
    obj["metadata"]["annotations"] = {"quorate.dev/settings": "start=90s"}
    (finding,) = detected(LIVENESS, manifests([obj]))
    assert finding.evidence[0].startswith("startup takes 1m30s")


def test_a_liveness_probe_that_may_pass_before_the_readiness_probe_is_a_note() -> None:
    (finding,) = detected(LIVENESS, manifests([variant(LIVENESS, {"livenessProbe": {"exec": None, **TCP}})]))
    assert finding.severity == "note"


def test_a_probe_that_fails_during_crash_recovery_needs_no_declared_start() -> None:
    finding = simulated(LIVENESS, variant(LIVENESS, {"livenessProbe": {"initialDelaySeconds": 100}}, notes={}))
    assert (finding.severity, finding.has_simulated_fix) == ("warning", True) and "crash recovery" in finding.message
    chosen = variant(
        LIVENESS, {"startupProbe": {"exec": {"command": ["pg_isready"]}, "failureThreshold": 12}}, notes={}
    )
    assert [f.severity for f in detected(LIVENESS, manifests([chosen]))] == ["note"]


def test_a_short_startup_probe_is_prolonged_and_sidecars_do_not_count() -> None:
    obj = variant(LIVENESS, {"startupProbe": {**TCP, "periodSeconds": 5}})
    obj["spec"]["template"]["spec"]["containers"].append({"name": "metrics", "image": "exporter", "livenessProbe": TCP})
    finding = simulated(LIVENESS, obj)
    assert finding.field.endswith("[db].startupProbe") and finding.has_simulated_fix
    assert (
        finding.fix.edits[0].new["spec"]["template"]["spec"]["containers"][0]["startupProbe"]["failureThreshold"] == 120
    )


@pytest.mark.parametrize(
    ("last", "is_stated", "is_ready", "is_found"),
    [
        (ended(143, 25), False, True, True),
        (ended(0, 25, "Completed"), True, True, True),
        (ended(1, 25), False, True, False),
        (ended(137, 25, "OOMKilled"), False, True, False),
        (ended(137, 3000), True, True, False),  # it had started long ago
        (ended(143, 25), True, False, False),  # the probe has never passed: no matter of time
    ],
)
def test_a_start_that_the_probe_has_cut_short(last: Obj, is_stated: bool, is_ready: bool, is_found: bool) -> None:
    objects = running(variant(LIVENESS, OWN_CHECK, notes={}), {"lastState": last}, is_ready)
    objects += [killing("pod", "Container db failed liveness probe, will be restarted", 24)] * is_stated
    assert bool(detected(LIVENESS, cluster(objects, EPOCH + HOUR))) == is_found


def etcd(path: str, replicas: int = 3) -> Obj:
    probe = {"httpGet": {"path": path, "port": 2379}}
    return variant(READINESS, {"readinessProbe": probe, "livenessProbe": probe}, replicas=replicas)


def test_a_liveness_probe_of_the_quorum_kills_the_member_that_is_left() -> None:
    finding = simulated(LIVENESS, etcd("/health"))
    assert (finding.proof.before, finding.proof.after, finding.has_simulated_fix) == ("killed", "runs on", True)
    for harmless in (etcd("/livez"), etcd("/health?serializable=true"), etcd("/health", replicas=1)):
        assert not detected(LIVENESS, manifests([harmless]))


def test_a_liveness_probe_of_the_leader_kills_a_follower() -> None:
    probe = {"httpGet": {"path": "/primary", "port": 8008}}
    finding = simulated(LIVENESS, variant(READINESS, {"image": "example/patroni:4", "livenessProbe": probe}))
    assert finding.proof.text.endswith("is killed because it is not the leader")


def test_a_sleep_that_takes_the_whole_grace_period() -> None:
    finding = simulated(GRACE, variant(GRACE, pre_stop("/bin/sh", "-c", "sleep 30 && pg_ctl stop"), notes={}))
    assert finding.proof.kind == "simulated" and finding.has_simulated_fix and "preStop" in finding.message


def test_the_sleep_counts_within_the_grace_period_but_not_that_of_a_sidecar() -> None:
    sleep = {"lifecycle": {"preStop": {"sleep": {"seconds": 20}}}}
    assert detected(GRACE, manifests([variant(GRACE, sleep, notes={"stop-after": "15s"})]))
    obj = variant(GRACE, notes={})
    obj["spec"]["template"]["spec"]["containers"].append({"name": "proxy", "image": "envoy", **pre_stop("sleep", "30")})
    assert not detected(GRACE, manifests([obj]))


def test_few_seconds_for_a_database_are_a_note() -> None:
    finding = simulated(GRACE, variant(GRACE, pod={"terminationGracePeriodSeconds": 0}, notes={}))
    assert (finding.severity, finding.message) == ("note", "PostgreSQL has only 0s to shut down cleanly")


@pytest.mark.parametrize(("took", "is_found"), [(4, False), (31, True), (600, False)])
def test_a_stop_that_took_the_whole_grace_period(took: int, is_found: bool) -> None:
    objects = [
        *running(variant(GRACE, notes={}), creationTimestamp=at(took)),
        killing("old", "Stopping container db", 0),
    ]
    assert bool(detected(GRACE, cluster(objects, EPOCH + HOUR))) == is_found


@pytest.mark.parametrize(
    ("state", "is_found"), [(ended(137, 30), True), (ended(137, 30, "OOMKilled"), False), (ended(137, 3), False)]
)
def test_exit_code_137_at_the_end_of_the_grace_period(state: Obj, is_found: bool) -> None:
    objects = running(variant(GRACE, notes={}), {"state": state}, deletionTimestamp=at(30))
    assert bool(detected(GRACE, cluster(objects, EPOCH + HOUR))) == is_found


def test_neither_an_earlier_pod_nor_a_wait_for_another_member_makes_a_long_stop() -> None:
    objects = [*running(variant(GRACE, notes={}), creationTimestamp=at(31)), killing("old", "Stopping container db", 0)]
    assert not detected(GRACE, cluster([*objects, killing("newer", "Stopping container db", 29)], EPOCH + HOUR))
    other = running(variant(GRACE, notes={}), name="db-1", uid="other")[1]
    other["status"]["conditions"][0]["lastTransitionTime"] = at(31)
    assert not detected(GRACE, cluster([*objects, other], EPOCH + HOUR))


def with_sidecar(image: str, probe: Obj) -> Obj:
    obj = variant(READINESS)
    sidecar = {"name": "beside", "image": image, "ports": [{"containerPort": 9100}], "readinessProbe": probe}
    obj["spec"]["template"]["spec"]["containers"].append(sidecar)
    return obj


def test_the_probe_of_an_exporter_does_not_make_an_update_wait() -> None:
    finding = simulated(READINESS, with_sidecar("etcd-exporter:1", {"httpGet": {"port": 9100}}))
    assert finding.severity == "error" and "only the sidecar beside" in finding.message and finding.has_simulated_fix
    assert not detected(READINESS, manifests([finding.fix.edits[0].new]))


@pytest.mark.parametrize(
    ("image", "probe"),
    [
        ("etcd-exporter:1", {"httpGet": {"port": 2379}}),
        ("etcd-exporter:1", {"exec": {"command": ["etcdctl", "endpoint", "health"]}}),
        ("health-agent:1", {"httpGet": {"port": 9100}}),
    ],
)
def test_the_probe_of_a_sidecar_may_ask_the_server(image: str, probe: Obj) -> None:
    assert not detected(READINESS, manifests([with_sidecar(image, probe)]))


@pytest.mark.parametrize(("path", "severities"), [("/ready", ["warning"]), ("/metrics", [])])
def test_loki_is_not_ready_while_it_replays_its_log(path: str, severities: list[str]) -> None:
    probe = {"exec": None, "httpGet": {"path": path, "port": 3100}}
    obj = variant(LIVENESS, {"image": "grafana/loki:2.6.1", "livenessProbe": probe}, notes={})
    assert [f.severity for f in detected(LIVENESS, manifests([obj]))] == severities


def group_without_probe(image: str, policy: str, **container: Any) -> list[Obj]:
    """Return a StatefulSet whose manifest names no member, and its headless Service."""
    labels = {"app": "db"}
    pod = {"containers": [{"name": "db", "image": image, **container}]}
    spec = {
        "serviceName": "db",
        "replicas": 3,
        "podManagementPolicy": policy,
        "selector": {"matchLabels": labels},
        "template": {"metadata": {"labels": labels}, "spec": pod},
    }
    return [
        new_object("apps/v1", "StatefulSet", "db", spec=spec),
        new_object("v1", "Service", "db", spec={"clusterIP": "None", "selector": labels}),
    ]


REPLICA_SET = {"image": "mongo:7.0.14", "args": ["--replSet", "rs0"]}
BROKERS = {"image": "rabbitmq:4.1", "env": [{"name": "RABBITMQ_ERLANG_COOKIE", "value": "x"}]}


@pytest.mark.parametrize(
    "server", [REPLICA_SET, BROKERS, {"image": "zookeeper:3.9"}, {"image": "quay.io/coreos/etcd:v3.5.17"}]
)
def test_a_new_member_keeps_its_dns_name_under_the_written_probe(server: Obj) -> None:
    objects = group_without_probe(policy="Parallel", **server)
    (finding,) = detected(READINESS, manifests(objects))
    _, service = finding.fix.edits
    assert service.new["spec"]["publishNotReadyAddresses"] and finding.fix.written == "always"
    (finding,) = detected(READINESS, manifests(objects[:1]))
    assert finding.fix.written == "never" and "publishNotReadyAddresses" in finding.fix.risk


def test_no_probe_is_written_that_waits_for_pods_which_ordered_ready_holds_back() -> None:
    (finding,) = detected(READINESS, manifests(group_without_probe(policy="OrderedReady", **BROKERS)))
    assert finding.fix.written == "never" and "OrderedReady" in finding.fix.risk
