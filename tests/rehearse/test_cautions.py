"""Warnings about the manifests themselves."""

import pytest
import yaml
from tests.rehearse.formats import rehearsal_formats

from quorate.model.application import applications_of
from quorate.model.manifests import Manifest
from quorate.model.workload import Workload
from quorate.rehearse.cautions import cautions, warning_text


def warnings_for(etcd) -> list[str]:
    docs = etcd.docs()
    given = [Manifest(f"a.yaml:{i + 1}", d) for i, d in enumerate(docs)]
    specs = applications_of([Workload(d, docs) for d in docs if d["kind"] == "StatefulSet"])
    return [warning_text(finding) for finding in cautions(given, specs)]


def test_the_good_example_has_no_warnings(etcd) -> None:
    assert warnings_for(etcd) == []


def headed(etcd) -> None:
    etcd.service["spec"]["clusterIP"] = "10.96.0.7"


@pytest.mark.parametrize(
    ("spoil", "expected"),
    [
        (
            lambda e: e.service["spec"].pop("publishNotReadyAddresses"),
            "a.yaml:3: statefulset/etcd: the pods need each other to become ready, but Service etcd publishes only ready pods",
        ),
        (headed, "a.yaml:3: statefulset/etcd: the Service etcd in its serviceName is not headless"),
        (
            lambda e: e.budget["spec"]["selector"]["matchLabels"].update(tier="db"),
            "a.yaml:2: poddisruptionbudget/etcd: the selector tier=db matches no pods",
        ),
        (
            lambda e: e.budget["metadata"].update(namespace="other"),
            "a.yaml:2: poddisruptionbudget/etcd: it selects none of the pods in these manifests",
        ),
        (
            lambda e: e.more.append({**e.budget, "metadata": {"name": "again"}}),
            "a.yaml:3: poddisruptionbudget/etcd: this PDB and PDB again both select the pods of statefulset/etcd",
        ),
        (
            lambda e: e.pod["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"][0].update(
                labelSelector={"matchExpressions": [{"key": "app", "operator": "In", "values": ["etcd"]}]}
            ),
            "a.yaml:3: statefulset/etcd: the labelSelector of its anti-affinity across nodes matches no pods",
        ),
        (
            lambda e: e.pod["topologySpreadConstraints"][0].pop("labelSelector"),
            "a.yaml:3: statefulset/etcd: the labelSelector of its spread constraint across zones matches no pods",
        ),
        (
            lambda e: e.spec.pop("podManagementPolicy"),
            "a.yaml:3: statefulset/etcd: etcd-0 needs its peers to become ready, but OrderedReady creates them only after that",
        ),
    ],
)
def test_each_problem_gives_one_warning(etcd, spoil, expected: str) -> None:
    spoil(etcd)
    (warning,) = warnings_for(etcd)
    assert warning.startswith(expected)


def test_rules_about_other_pods_are_fine(etcd) -> None:
    etcd.more.append(
        {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "p", "labels": {"noisy": "yes"}}, "spec": {}}
    )
    terms = etcd.pod["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]
    terms.append({"topologyKey": "kubernetes.io/hostname", "labelSelector": {"matchLabels": {"noisy": "yes"}}})
    terms.append(
        {"topologyKey": "kubernetes.io/hostname", "namespaces": ["x"], "labelSelector": {"matchLabels": {"a": "b"}}}
    )
    assert warnings_for(etcd) == []


def test_rules_that_select_no_pods_do_not_spread_members(etcd, rehearse) -> None:
    for term in etcd.pod["affinity"]["podAntiAffinity"]["requiredDuringSchedulingIgnoredDuringExecution"]:
        term["labelSelector"] = {"matchLabels": {"app": "etcd"}}
    del etcd.pod["topologySpreadConstraints"]
    report = rehearse(etcd, "node-crash", prove=True)
    assert report.outcomes[0].verdict == "fail" and [p.proposal.id for p in report.fix_evaluation.fixes] == ["spread"]
    assert [f.check for f in report.cautions] == ["spread-selects-nothing"]


def test_members_that_look_for_each_other_need_the_governing_service(etcd) -> None:
    """Whatever the names are that a script in the image makes. Without any Service the manifests are a part of something."""
    etcd.container.update({"image": "zookeeper:3.9", "command": ["start"], "args": [], "env": []})
    etcd.service["metadata"]["name"] = "clients"
    assert any("Service etcd in its serviceName is not in these manifests" in w for w in warnings_for(etcd))
    etcd.container["image"] = "nginx:1.27"
    assert not any("Service etcd" in w for w in warnings_for(etcd))
    etcd.container["image"], etcd.service = "zookeeper:3.9", {}
    assert not any("Service etcd" in w for w in warnings_for(etcd))


def test_a_missing_governing_service_is_the_thing_to_do(etcd, rehearse) -> None:
    service, etcd.service = etcd.service, {}
    report = rehearse(etcd, "pod-delete")
    (warning,) = report.warnings
    assert warning.startswith(
        "a.yaml:2: statefulset/etcd: the headless Service etcd in its serviceName is not in these manifests"
    )
    text = rehearsal_formats(report).render("text", 120)
    assert text.endswith("To do: add Service etcd (see the warning). The drills assume that it exists.\n")
    added = yaml.safe_load(warning.partition("Add: ")[2])
    assert all(
        added["spec"][key] == service["spec"][key] for key in ("clusterIP", "publishNotReadyAddresses", "selector")
    )
    etcd.service = added
    assert rehearse(etcd, "pod-delete").warnings == ()
