"""Defaults of workloads and other kinds."""

import pytest
import yaml

from quorate.kube import Obj
from quorate.kube.api_resources import by_resource
from quorate.simulator.apiserver.defaults import DEFAULTS, default
from quorate.simulator.apiserver.defaults.copy_on_write import POINTER, ZERO, defaulter

POD = {
    "containers": [
        {
            "name": "c",
            "image": "i:1",
            "imagePullPolicy": "IfNotPresent",
            "resources": {},
            "terminationMessagePath": "/dev/termination-log",
            "terminationMessagePolicy": "File",
        }
    ],
    "dnsPolicy": "ClusterFirst",
    "restartPolicy": "Always",
    "schedulerName": "default-scheduler",
    "securityContext": {},
    "terminationGracePeriodSeconds": 30,
}
TEMPLATE = {"metadata": {}, "spec": POD}
WRITTEN = {"spec": {"containers": [{"name": "c", "image": "i:1"}]}}


def spec_of(resource: str, text: str) -> Obj:
    return default(resource, {"metadata": {"name": "x"}, "spec": {"template": WRITTEN, **yaml.safe_load(text)}})["spec"]


def test_a_set() -> None:
    assert spec_of("statefulsets.apps", "{}") == {
        "replicas": 1,
        "revisionHistoryLimit": 10,
        "podManagementPolicy": "OrderedReady",
        "serviceName": "",
        "template": TEMPLATE,
        "updateStrategy": {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}},
        "persistentVolumeClaimRetentionPolicy": {"whenDeleted": "Retain", "whenScaled": "Retain"},
    }


STRATEGIES = [
    ("{updateStrategy: {type: RollingUpdate}}", {"type": "RollingUpdate"}),
    ("{updateStrategy: {type: OnDelete}}", {"type": "OnDelete"}),
    ("{updateStrategy: {rollingUpdate: {}}}", {"type": "RollingUpdate", "rollingUpdate": {"partition": 0}}),
    (
        "{updateStrategy: {type: RollingUpdate, rollingUpdate: {maxUnavailable: 2}}}",
        {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 2, "partition": 0}},
    ),
]


@pytest.mark.parametrize(("text", "expected"), STRATEGIES)
def test_default_update_strategies(text: str, expected: Obj) -> None:
    assert spec_of("statefulsets.apps", text)["updateStrategy"] == expected


def test_volume_claim_templates() -> None:
    made = spec_of(
        "statefulsets.apps", "{volumeClaimTemplates: [{metadata: {name: d}, spec: {accessModes: [ReadWriteOnce]}}]}"
    )
    assert made["volumeClaimTemplates"] == [
        {
            "apiVersion": "v1",
            "kind": "PersistentVolumeClaim",
            "metadata": {"name": "d"},
            "spec": {"accessModes": ["ReadWriteOnce"], "volumeMode": "Filesystem", "resources": {}},
            "status": {"phase": "Pending"},
        }
    ]


def test_a_deployment() -> None:
    quarter = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": "25%", "maxSurge": "25%"}}
    base = {"replicas": 1, "revisionHistoryLimit": 10, "progressDeadlineSeconds": 600, "template": TEMPLATE}
    assert spec_of("deployments.apps", "{}") == {**base, "strategy": quarter}
    assert spec_of("deployments.apps", "{strategy: {type: Recreate}}")["strategy"] == {"type": "Recreate"}
    zero = spec_of("deployments.apps", "{replicas: 0, strategy: {rollingUpdate: {maxSurge: 0}}}")
    assert (zero["replicas"], zero["strategy"]["rollingUpdate"]) == (0, {"maxSurge": 0, "maxUnavailable": "25%"})


def test_a_replica_set_and_a_daemon_set() -> None:
    assert spec_of("replicasets.apps", "{}") == {"replicas": 1, "template": TEMPLATE}
    rolling = {"type": "RollingUpdate", "rollingUpdate": {"maxUnavailable": 1, "maxSurge": 0}}
    assert spec_of("daemonsets.apps", "{}") == {
        "revisionHistoryLimit": 10,
        "updateStrategy": rolling,
        "template": TEMPLATE,
    }


def test_a_replication_controller() -> None:
    template = {**WRITTEN, "metadata": {"labels": {"a": "b"}}}
    made = default("replicationcontrollers", {"metadata": {"name": "x"}, "spec": {"template": template}})
    assert made["metadata"]["labels"] == {"a": "b"} == made["spec"]["selector"]


JOBS = [
    ("{}", {"completions": 1, "parallelism": 1, "backoffLimit": 6, "podReplacementPolicy": "TerminatingOrFailed"}),
    ("{completions: 3}", {"completions": 3, "parallelism": 1}),
    ("{parallelism: 3}", {"completions": None, "parallelism": 3}),
    ("{backoffLimitPerIndex: 1, completionMode: Indexed}", {"backoffLimit": 2147483647, "completionMode": "Indexed"}),
    ("{podFailurePolicy: {rules: []}}", {"podReplacementPolicy": "Failed"}),
    ("{suspend: true}", {"suspend": True, "manualSelector": False, "completionMode": "NonIndexed"}),
]


@pytest.mark.parametrize(("text", "expected"), JOBS)
def test_a_job(text: str, expected: Obj) -> None:
    made = spec_of("jobs.batch", text)
    assert {field: made.get(field) for field in expected} == expected


def test_a_cron_job_defaults_only_the_pod_template() -> None:
    made = default("cronjobs.batch", {"metadata": {}, "spec": {"jobTemplate": {"spec": {"template": WRITTEN}}}})["spec"]
    assert made == {
        "concurrencyPolicy": "Allow",
        "suspend": False,
        "successfulJobsHistoryLimit": 3,
        "failedJobsHistoryLimit": 1,
        "jobTemplate": {"metadata": {}, "spec": {"template": TEMPLATE}},
    }


def test_an_autoscaler_uses_cpu_by_default() -> None:
    made = default("horizontalpodautoscalers.autoscaling", {"metadata": {}, "spec": {"behavior": {}}})["spec"]
    assert made["minReplicas"] == 1
    assert made["metrics"][0]["resource"] == {
        "name": "cpu",
        "target": {"type": "Utilization", "averageUtilization": 80},
    }
    assert [policy["type"] for policy in made["behavior"]["scaleUp"]["policies"]] == ["Pods", "Percent"]


def test_string_data_of_a_secret() -> None:
    made = default("secrets", {"metadata": {}, "data": {"a": "eA=="}, "stringData": {"b": "y", "a": "z"}})
    assert made == {"metadata": {}, "type": "Opaque", "data": {"a": "eg==", "b": "eQ=="}}


def test_a_namespace_is_labelled_with_its_name() -> None:
    made = default("namespaces", {"metadata": {"name": "n", "labels": {"kubernetes.io/metadata.name": "m"}}})
    assert made["metadata"]["labels"] == {"kubernetes.io/metadata.name": "n"}
    unnamed = {"metadata": {"generateName": "n-"}}
    assert default("namespaces", unnamed) is unnamed


def test_a_resource_without_defaults() -> None:
    obj: Obj = {"metadata": {}}
    assert default("configmaps", obj) is obj


def test_defaults_by_path() -> None:
    set_defaults = defaulter({"a": {}, "a.b": 1, "items[].c": "x", "absent.d": 2}, {"e": abs})
    new = set_defaults({"items": [{}, {"c": ""}, {"c": "y"}], "e": -1})
    assert new == {"items": [{"c": "x"}, {"c": "x"}, {"c": "y"}], "e": 1, "a": {"b": 1}}
    assert set_defaults(new) is new
    assert defaulter({"a": "x"}, unset=POINTER)({"a": ""}) == {"a": ""}
    assert defaulter({"a": 5}, unset=ZERO)({"a": 0}) == {"a": 5}


def test_defaults_name_resources_that_are_served() -> None:
    assert all(by_resource(resource) for resource in DEFAULTS)
