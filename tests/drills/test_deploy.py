"""Errors name the place and the reason in one line. Skipped objects give a warning."""

import pytest

from quorate.drills.cluster import ClusterOptions
from quorate.drills.errors import RehearsalError


def refused(rehearse, what, **more) -> str:
    with pytest.raises(RehearsalError) as refusal:
        rehearse(what, "pod-delete", **more)
    assert "\n" not in str(refusal.value)
    return str(refusal.value)


def test_no_stateful_set(etcd, rehearse) -> None:
    message = "nothing to rehearse: these manifests contain no StatefulSet with replicas"
    assert refused(rehearse, []).startswith(f"{message}. ")
    assert refused(rehearse, [etcd.service, etcd.budget]).startswith(
        f"{message} (found: PodDisruptionBudget, Service). "
    )
    etcd.spec["replicas"] = 0
    assert refused(rehearse, etcd).startswith("nothing to rehearse: StatefulSet etcd has 0 replicas. ")


def test_an_ingress_with_a_placeholder_is_skipped(etcd, rehearse) -> None:
    backend = {"service": {"name": "etcd", "port": {"number": 2379}}}
    rule = {"host": "HOSTNAME", "http": {"paths": [{"path": "/", "pathType": "Prefix", "backend": backend}]}}
    ingress = {
        "apiVersion": "networking.k8s.io/v1",
        "kind": "Ingress",
        "metadata": {"name": "i"},
        "spec": {"rules": [rule]},
    }
    (warning,) = rehearse([ingress, *etcd.docs()], "pod-delete").warnings
    assert warning.startswith("a.yaml:1: Ingress i is skipped, as no drill needs it:") and '"HOSTNAME"' in warning


def test_a_budget_without_a_spec_selects_nothing(etcd, rehearse) -> None:
    etcd.more.append({"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "x"}})
    report = rehearse(etcd, "node-drain", prove=True)
    (warning,) = report.warnings
    assert warning.startswith("a.yaml:1: poddisruptionbudget/x: it selects none of the pods in these manifests")


def test_a_set_that_is_not_supported(etcd, rehearse) -> None:
    etcd.set["apiVersion"] = "example.org/v1"
    message = "a.yaml:3: StatefulSet etcd is skipped: example.org/v1 is not supported"
    assert refused(rehearse, etcd) == message


@pytest.mark.parametrize(
    ("spoil", "message"),
    [
        (
            lambda s: s["spec"].update(replicas=-1),
            'a.yaml:3: StatefulSet.apps "etcd" is invalid: spec.replicas: Invalid value: -1',
        ),
        (lambda s: s["spec"].update(replicas="three"), "a.yaml:3: StatefulSet in version"),
        (
            lambda s: s["spec"].update(selector={"matchLabels": {"a": "b"}}),
            "`selector` does not match template `labels`",
        ),
        (
            lambda s: s["spec"]["template"]["spec"]["containers"][0].update(readynessProbe={}),
            'a.yaml:3: StatefulSet etcd: unknown field "spec.template.spec.containers[0].readynessProbe"',
        ),
        (lambda s: s["spec"].pop("template"), "a.yaml:3: StatefulSet"),
        (lambda s: s["metadata"].update(annotations=["a"]), "a.yaml:3: StatefulSet in version"),
        (
            lambda s: s["spec"].update(replicas="${REPLICAS}"),
            " (${REPLICAS} is a placeholder: envsubst < FILE | quorate rehearse -)",
        ),
        (
            lambda s: s["metadata"].update(name="{{ .Release.Name }}-db"),
            " ({{ .Release.Name }}-db is a placeholder: helm template CHART | quorate rehearse -)",
        ),
        (lambda s: s.update(spec=[]), "a.yaml:3: StatefulSet in version"),
        (lambda s: s.update(spec=None), 'a.yaml:3: StatefulSet.apps "etcd" is invalid'),
        (
            lambda s: s["metadata"].update(name="Etcd_1"),
            'a.yaml:3: StatefulSet.apps "Etcd_1" is invalid: metadata.name',
        ),
        (lambda s: s["metadata"].update(name=None, generateName="etcd-"), "a.yaml:3: a StatefulSet with generateName"),
        (lambda s: s["metadata"].update(namespace="Prod_1"), 'a.yaml:3: Namespace "Prod_1" is invalid: metadata.name'),
        (
            lambda s: s["metadata"].update(annotations={"quorate.dev/quorum": "most"}),
            'a.yaml:3: StatefulSet etcd: annotation quorate.dev/quorum is "most", not a number',
        ),
        (
            lambda s: s["metadata"].update(annotations={"quorate.dev/quorum": "4"}),
            "a.yaml:3: StatefulSet etcd: a quorum of 4 is not possible with 3 replicas",
        ),
        (
            lambda s: s["metadata"].update(annotations={"quorate.dev/settings": "failover=soon"}),
            'failover="soon": expected a duration',
        ),
    ],
)
def test_errors_of_the_api_server_name_the_place(etcd, rehearse, spoil, message: str) -> None:
    spoil(etcd.set)
    assert message in refused(rehearse, etcd)


def test_a_quorum_that_a_set_cannot_have(etcd, rehearse) -> None:
    message = "a.yaml:3: StatefulSet etcd: a quorum of 4 is not possible with 3 replicas"
    assert refused(rehearse, etcd, quorum=4) == message


NEVER = "StatefulSet etcd never became ready ("


@pytest.mark.parametrize(
    ("spoil", "expected"),
    [
        (lambda e: e.container["resources"].update(limits={"example.com/tpu": "1", "hugepages-2Mi": "64Mi"}), None),
        (lambda e: e.pod.update(nodeName="elsewhere"), "0 of 3 after 30m): "),
        (
            lambda e: e.pod["topologySpreadConstraints"].append(
                {
                    "maxSkew": 1,
                    "topologyKey": "rack",
                    "whenUnsatisfiable": "DoNotSchedule",
                    "labelSelector": {"matchLabels": {"app.kubernetes.io/name": "etcd"}},
                }
            ),
            None,
        ),
        (
            lambda e: e.spec["template"]["metadata"].update(annotations={"sim.quorate.dev/fault": "ImagePullBackOff"}),
            "Pod etcd-0: Failed: Error: ImagePullBackOff",
        ),
        (
            lambda e: e.spec["template"]["metadata"].update(annotations={"sim.quorate.dev/fault": "CrashLoopBackOff"}),
            "Pod etcd-0: BackOff: Back-off restarting failed container etcd in pod etcd-0",
        ),
        (
            lambda e: e.spec["template"]["metadata"].update(annotations={"sim.quorate.dev/fault": "NeverReady"}),
            "Pod etcd-0: Unhealthy: Readiness probe failed: HTTP probe failed with statuscode: 503",
        ),
        (
            lambda e: e.more.append(
                {
                    "apiVersion": "v1",
                    "kind": "ResourceQuota",
                    "metadata": {"name": "few"},
                    "spec": {"hard": {"pods": "2"}},
                }
            ),
            "exceeded quota: few",
        ),
    ],
)
def test_events_explain_why_a_set_never_gets_ready(etcd, rehearse, spoil, expected) -> None:
    spoil(etcd)
    if expected is None:
        # The simulated nodes are assumed to have what the pods request.
        assert rehearse(etcd, "pod-delete").outcomes[0].verdict == "pass"
        return
    message = refused(rehearse, etcd)
    assert message.startswith(NEVER) and expected in message and len(message) < 500


def test_a_node_that_came_late_is_no_reason(etcd, rehearse) -> None:
    etcd.container["readinessProbe"]["initialDelaySeconds"] = 2400
    message = refused(rehearse, etcd)
    assert message == f"{NEVER}0 of 3 after 30m): Pod etcd-0 is Running and not ready, and no event gives a reason"


def test_slow_members_may_start_one_after_another(etcd, rehearse) -> None:
    etcd.spec["podManagementPolicy"] = "OrderedReady"
    etcd.container["readinessProbe"]["initialDelaySeconds"] = 900
    assert rehearse(etcd, "pod-delete").outcomes


def test_too_few_nodes(etcd, rehearse) -> None:
    message = refused(rehearse, etcd, cluster=ClusterOptions(nodes=2, zones=2))
    assert "(2 of 3 after 30m): Pod etcd-2: FailedScheduling: 0/2 nodes are available: " in message
    assert "preemption" not in message


def test_skipped_objects_get_a_warning(etcd, rehearse) -> None:
    etcd.more += [
        {"apiVersion": "monitoring.coreos.com/v1", "kind": "ServiceMonitor", "metadata": {"name": "m"}, "spec": {}},
        {"apiVersion": "policy/v1beta1", "kind": "PodSecurityPolicy", "metadata": {"name": "old"}, "spec": {}},
        {"apiVersion": "autoscaling/v2", "kind": "HorizontalPodAutoscaler", "metadata": {"name": "h"}, "spec": {}},
        {
            "apiVersion": "v1",
            "kind": "Pod",
            "metadata": {"name": "t", "annotations": {"helm.sh/hook": "test"}},
            "spec": {},
        },
    ]
    report = rehearse(etcd, "pod-delete")
    assert report.warnings == (
        "a.yaml:1: ServiceMonitor m is skipped: monitoring.coreos.com/v1 is not supported",
        "a.yaml:2: PodSecurityPolicy old is skipped: policy/v1beta1 is not supported",
        "a.yaml:3: HorizontalPodAutoscaler h is skipped: drills use a fixed number of members",
        "a.yaml:4: Pod t is skipped: it is a Helm test",
    )


def test_custom_kinds_and_namespaces_are_created_first(etcd, rehearse) -> None:
    custom = {
        "apiVersion": "apiextensions.k8s.io/v1",
        "kind": "CustomResourceDefinition",
        "metadata": {"name": "crons.a.dev"},
        "spec": {
            "group": "a.dev",
            "scope": "Namespaced",
            "names": {"kind": "Cron", "plural": "crons", "singular": "cron"},
            "versions": [
                {
                    "name": "v1",
                    "served": True,
                    "storage": True,
                    "schema": {"openAPIV3Schema": {"type": "object", "x-kubernetes-preserve-unknown-fields": True}},
                }
            ],
        },
    }
    for doc in etcd.docs():
        doc["metadata"]["namespace"] = "prod"
    docs = [
        {"apiVersion": "a.dev/v1", "kind": "Cron", "metadata": {"name": "c", "namespace": "prod"}, "spec": {"x": 1}},
        *etcd.docs(),
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "prod"}},
        custom,
    ]
    assert rehearse(docs, "pod-delete").warnings == ()


def test_a_storage_class_replaces_the_built_in_one(etcd, rehearse) -> None:
    etcd.more.append(
        {
            "apiVersion": "storage.k8s.io/v1",
            "kind": "StorageClass",
            "metadata": {"name": "topology-aware"},
            "provisioner": "ebs.csi.aws.com",
            "volumeBindingMode": "WaitForFirstConsumer",
            "allowedTopologies": [
                {"matchLabelExpressions": [{"key": "topology.ebs.csi.aws.com/zone", "values": ["eu-1a"]}]}
            ],
        }
    )
    etcd.without_spread()
    report = rehearse(etcd, "zone-loss", prove=True)
    assert report.outcomes[0].verdict == "fail"
    assert [p.proposal.ids for p in report.fix_evaluation.fixes] == [{"spread", "zones"}]
    assert "uses a simulated driver instead of ebs.csi.aws.com" in report.warnings[0]
