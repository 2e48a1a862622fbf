"""A fix is shown where it can be made, and its commands can be pasted."""

import os
import shutil
import subprocess
from dataclasses import replace
from textwrap import indent
from typing import Any

import pytest
from tests.audit import auditing
from tests.audit.results import budget, finding, result, stateful_set

from quorate.audit.report import Report, as_text, writers_of
from quorate.kube import Obj
from quorate.model.command import KubeconfigOptions
from quorate.model.fix import Create, Fix, edit, edit_container
from quorate.model.kubectl import command_for
from quorate.testing import Cluster

EU = KubeconfigOptions("eu")
OPERATOR = {"apiVersion": "kafka.strimzi.io/v1", "kind": "Kafka", "name": "bus", "uid": "1", "controller": True}
ARGO = {"annotations": {"argocd.argoproj.io/tracking-id": "db"}}


def in_cluster(obj: Obj, patch: Obj, **fields: Any) -> str:
    found = finding(place="", fix=Fix("change it", (edit(obj, patch),), **fields))
    writers = writers_of([found], auditing.cluster([obj]))
    return as_text(found, Report(result(found, kind="cluster"), writers=writers, kubeconfig=EU))


@pytest.mark.skipif(shutil.which("kubectl") is None, reason="needs kubectl")
def test_the_commands_work_as_they_are_printed(cluster: Cluster) -> None:
    obj, script = stateful_set(namespace="default"), "echo 'it\\n' \"$HOME\"\n\ntrue\n"
    cluster.apply([obj])
    probe = {"readinessProbe": {"exec": {"command": ["sh", "-c", script]}}}
    changes = (Create.of(budget(namespace="default")), edit_container(obj, "main", probe))
    pasted = "\n".join(indent(str(command_for(change, as_yaml=True)), "     ") for change in changes)
    subprocess.run(["sh", "-ec", pasted], env={**os.environ, **cluster.env}, check=True, capture_output=True)
    after = cluster.get("statefulset/db")
    assert after is not None and cluster.get("poddisruptionbudget/db") is not None
    (container,) = after["spec"]["template"]["spec"]["containers"]
    assert container["image"] == "etcd:3" and container["readinessProbe"]["exec"]["command"][2] == script


def test_a_command_names_namespace_and_context_and_says_that_it_restarts_pods() -> None:
    assert in_cluster(stateful_set(), {"spec": {"replicas": 5}}).endswith(
        "Verified fix: change it\nkubectl --context eu scale statefulset/db -n prod --replicas=5"
    )
    assert "restarts its pods" in in_cluster(stateful_set(), {"spec": {"template": {"spec": {"hostname": "a"}}}})


def test_an_object_is_changed_by_one_command() -> None:
    obj = stateful_set()
    changes = (edit(obj, {"spec": {"replicas": 5}}), edit(obj, {"spec": {"minReadySeconds": 9}}))
    found = finding(fix=Fix("change it", changes))
    assert as_text(found, Report(result(found, kind="dump"))).endswith(
        """'{"spec":{"replicas":5,"minReadySeconds":9}}'"""
    )


def test_a_custom_resource_gets_a_merge_patch() -> None:
    obj = {
        "apiVersion": "velero.io/v1",
        "kind": "Schedule",
        "metadata": {"name": "daily"},
        "spec": {"paused": True, "a": 1},
    }
    assert str(command_for(edit(obj, {"spec": {"paused": None}}))) == (
        """kubectl patch schedule.velero.io/daily --type=merge -p '{"spec":{"paused":null}}'"""
    )


@pytest.mark.parametrize(
    ("metadata", "source"),
    [
        ({"ownerReferences": [OPERATOR]}, "kubectl --context eu edit kafka.kafka.strimzi.io/bus -n prod"),
        ({"annotations": {"meta.helm.sh/release-name": "shop"}}, "helm --kube-context eu get values shop -n prod"),
        (ARGO, "the repository that Argo CD applies"),
    ],
)
def test_what_others_write_is_changed_at_its_source(metadata: Obj, source: str) -> None:
    text = in_cluster(stateful_set(**metadata), {"spec": {"replicas": 5}})
    assert source in text and "spec: {replicas: 5}" in text and " patch " not in text and " scale " not in text


def test_an_immutable_field_points_to_resize_if_that_can_change_it() -> None:
    name = {"spec": {"serviceName": "members"}}
    text = in_cluster(stateful_set(), name, immutable="spec.serviceName")
    assert text.endswith("quorate resize statefulset/db -n prod --field serviceName=members --context eu")
    assert "kubectl" not in text and "--committed" in in_cluster(
        stateful_set(**ARGO), name, immutable="spec.serviceName"
    )
    assert "resize" not in in_cluster(stateful_set(ownerReferences=[OPERATOR]), name, immutable="spec.serviceName")
    (template,) = stateful_set()["spec"]["volumeClaimTemplates"]
    for spec, expected in (
        ({"resources": {"requests": {"storage": "2Gi"}}}, "--storage data=2Gi"),
        ({"storageClassName": "a"}, "cannot change it"),
    ):
        patch = {"spec": {"volumeClaimTemplates": [{**template, "spec": template["spec"] | spec}]}}
        assert expected in in_cluster(stateful_set(), patch, immutable="spec.volumeClaimTemplates[data]")


@pytest.mark.parametrize("place", ["<stdin>:40", "db/templates/set.yaml"])
def test_a_fix_of_what_was_rendered_names_the_object_and_no_line(place: str) -> None:
    change = edit(stateful_set(), {"spec": {"replicas": 5}})
    found = finding(place=place, fix=Fix("change it", (replace(change, place=place),)))
    text = as_text(found, Report(result(found)))
    assert "Change statefulset/db" in text and "40" not in text
