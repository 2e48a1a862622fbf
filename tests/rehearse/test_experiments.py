"""Experiments of other tools as drills."""

import copy
from typing import Any

import pytest
import yaml

from quorate.rehearse.experiments import Document, drills_of, is_experiment

SETS = [
    {
        "apiVersion": "apps/v1",
        "kind": "StatefulSet",
        "metadata": {"name": name, "namespace": namespace},
        "spec": {"replicas": 3, "template": {"metadata": {"labels": {"app": name}}, "spec": {}}},
    }
    for name, namespace in (("db", "prod"), ("queue", "default"))
]


def converted(text: str) -> tuple[dict[str, Any], list[str]]:
    """Return ({drill: (its workloads, its steps)}, warnings)."""
    documents = [Document("a.yaml", "a", value) for value in yaml.safe_load_all(text)]
    assert all(is_experiment(d.value) for d in documents)
    drills, warnings = drills_of(documents, SETS)
    assert all(d.steps[-1].name == "wait-until-healthy" for d in drills)
    steps = {d.name: (sorted(d.workloads or ()), [s.text for s in d.steps[:-1]]) for d in drills}
    return steps, [w.partition(": experiment ")[2] for w in warnings]


def chaos_mesh(kind: str, spec: str, more: str = "") -> str:
    return f"apiVersion: chaos-mesh.org/v1alpha1\nkind: {kind}\nmetadata: {{name: a{more}}}\nspec: {spec}\n"


@pytest.mark.parametrize(
    ("kind", "spec", "steps"),
    [
        ("PodChaos", "{action: pod-kill, mode: one}", ["delete pod leader"]),
        ("PodChaos", "{action: pod-kill, mode: fixed, value: '2'}", ["delete pod 2"]),
        ("PodChaos", "{action: container-kill, mode: all}", ["kill all"]),
        (
            "PodChaos",
            "{action: pod-failure, mode: one, duration: 30s}",
            ["hang leader", "sleep 30s", "resume", "kill leader"],
        ),
        (
            "NetworkChaos",
            "{action: partition, mode: fixed-percent, value: '50', duration: 1m}",
            ["cut network 50%", "sleep 1m0s", "restore network"],
        ),
        (
            "NetworkChaos",
            "{action: loss, mode: one, loss: {loss: '100'}}",
            ["cut network leader", "sleep 10m0s", "restore network"],
        ),
        (
            "IOChaos",
            "{action: fault, errno: 28, mode: one, duration: 5s}",
            ["fill disk leader", "sleep 5s", "free disk"],
        ),
        ("StressChaos", "{mode: one, stressors: {memory: {workers: 4, size: 8GB}}}", ["kill leader"]),
        (
            "Schedule",
            "{schedule: '*/5 * * * *', type: PodChaos, podChaos: {action: pod-kill, mode: one}}",
            ["delete pod leader", "sleep 5m0s", "delete pod leader", "sleep 5m0s", "delete pod leader"],
        ),
    ],
)
def test_chaos_mesh(kind: str, spec: str, steps: list[str]) -> None:
    assert converted(chaos_mesh(kind, spec)) == ({"a": (["prod/db", "queue"], steps)}, [])


def test_chaos_mesh_selectors() -> None:
    spec = "{{action: pod-kill, mode: one, selector: {}}}"
    for selector in (
        "{labelSelectors: {app: db}}",
        "{namespaces: [prod]}",
        "{pods: {prod: [db-2]}}",
        "{expressionSelectors: [{key: app, operator: In, values: [db]}]}",
    ):
        assert converted(chaos_mesh("PodChaos", spec.format(selector)))[0]["a"][0] == ["prod/db"]
    own_namespace = chaos_mesh("PodChaos", spec.format("{}"), ", namespace: prod")
    assert converted(own_namespace)[0]["a"][0] == ["prod/db"]
    nobody = chaos_mesh("PodChaos", spec.format("{labelSelectors: {app: web}}"))
    assert converted(nobody) == ({}, ["a: its selector matches no StatefulSet: skipped"])


def test_a_workflow_is_played_in_its_order() -> None:
    steps, missing = converted(
        chaos_mesh(
            "Workflow",
            """
  entry: all
  templates:
  - {name: all, templateType: Serial, children: [both, pause, kill, task]}
  - {name: both, templateType: Parallel, children: [cut, disk]}
  - {name: pause, templateType: Suspend, deadline: 3m}
  - {name: cut, templateType: NetworkChaos, deadline: 2m, networkChaos: {action: partition, mode: one}}
  - {name: disk, templateType: IOChaos, deadline: 1m, ioChaos: {action: fault, mode: one, selector: {labelSelectors: {app: db}}}}
  - {name: kill, templateType: PodChaos, podChaos: {action: pod-kill, mode: one}}
  - {name: task, templateType: Task}
""",
        )
    )
    assert missing == ["a: Task is not supported: skipped"]
    assert steps == {
        "a/prod/db": (
            ["prod/db"],
            [
                "cut network leader",
                "fill disk leader",
                "sleep 1m0s",
                "free disk",
                "sleep 1m0s",
                "restore network",
                "sleep 3m0s",
                "delete pod leader",
            ],
        ),
        "a/queue": (
            ["queue"],
            ["cut network leader", "sleep 2m0s", "restore network", "sleep 3m0s", "delete pod leader"],
        ),
    }


def test_litmus() -> None:
    steps, missing = converted("""
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosExperiment
metadata: {name: pod-delete}
spec: {definition: {env: [{name: TOTAL_CHAOS_DURATION, value: "20"}, {name: CHAOS_INTERVAL, value: "5"}]}}
---
apiVersion: litmuschaos.io/v1alpha1
kind: ChaosEngine
metadata: {name: engine}
spec:
  appinfo: {appns: prod, applabel: app=db, appkind: statefulset}
  experiments:
  - {name: pod-delete, spec: {components: {env: [{name: CHAOS_INTERVAL, value: "10"}]}}}
  - {name: pod-network-loss, spec: {components: {env: [{name: PODS_AFFECTED_PERC, value: "50"}]}}}
  - name: node-drain
  - name: pod-cpu-hog
""")
    assert steps == {
        "engine": (
            ["prod/db"],
            [
                "delete pod leader",
                "sleep 10s",
                "delete pod leader",
                "sleep 10s",
                "cut network 50%",
                "sleep 1m0s",
                "restore network",
                "drain leader",
                "sleep 1m0s",
                "uncordon",
            ],
        )
    }
    assert missing == ["engine: pod-cpu-hog is not supported: skipped"]


@pytest.mark.parametrize(
    ("text", "workloads", "steps"),
    [
        (
            "[{id: kill-pods, config: {namespace_pattern: ^prod$, name_pattern: ^db-.*$, kill: 2}}]",
            ["prod/db"],
            ["delete pod 2"],
        ),
        (
            "scenarios: [{name: x, namespace: prod, label_selector: app=db, container_name: db, action: kill 1, count: 1}]",
            ["prod/db"],
            ["kill 1"],
        ),
        (
            "node_scenarios: [{actions: [node_stop_start_scenario], label_selector: zone=a, duration: 60}]",
            ["prod/db", "queue"],
            ["crash 1", "sleep 1m0s", "power on"],
        ),
        (
            "application_outage: {duration: 30, namespace: default, pod_selector: {app: queue}, block: [Ingress, Egress]}",
            ["queue"],
            ["cut network all", "sleep 30s", "restore network"],
        ),
        (
            "pvc_scenario: {pvc_name: data-db-0, namespace: prod, fill_percentage: 98, duration: 10}",
            ["prod/db"],
            ["fill disk leader", "sleep 10s", "free disk"],
        ),
        (
            "cluster_shut_down_scenario: {runs: 1, shut_down_duration: 120}",
            ["prod/db", "queue"],
            ["crash all", "sleep 2m0s", "power on"],
        ),
    ],
)
def test_krkn(text: str, workloads: list[str], steps: list[str]) -> None:
    assert converted(text) == ({"a": (workloads, steps)}, [])


def test_krkn_names_what_it_leaves_out() -> None:
    text = "node_scenarios: [{actions: [stop_kubelet_scenario]}]\ntime_scenarios: [{action: skew_time}]\n"
    assert converted(text)[1] == [
        "a: stop_kubelet_scenario is not supported: skipped",
        "a: time_scenarios is not supported: skipped",
    ]


def test_chaos_toolkit() -> None:
    steps, missing = converted("""
title: Does the queue survive?
method:
- type: action
  name: kill
  provider:
    {type: python, module: chaosk8s.pod.actions, func: terminate_pods, arguments: {label_selector: app=queue, qty: 2}}
  pauses: {after: 30}
- type: probe
  name: is it there
  provider: {type: http, url: http://queue}
- {type: action, name: script, provider: {type: process, path: ./break.sh}}
- type: action
  name: drain
  provider:
    type: python
    module: chaosk8s.node.actions
    func: drain_nodes
    arguments: {pod_label_selector: app=queue, pod_namespace: default, count: 1}
rollbacks:
- {type: action, name: back, provider: {type: python, module: chaosk8s.node.actions, func: uncordon_node}}
""")
    assert steps == {"a": (["queue"], ["delete pod 2", "sleep 30s", "drain 1", "uncordon"])}
    assert missing == ["a: script: ./break.sh is not supported: skipped"]


@pytest.mark.parametrize(
    ("arguments", "steps", "warning"),
    [
        ("pod_label_selector: app=queue, pod_namespace: default", ["drain all"], ""),
        ("name: node-1", ["drain 1"], ""),
        ("pod_label_selector: app=queue", [], "would drain every node of the cluster"),
        ("", [], "would drain every node of the cluster"),
    ],
)
def test_chaos_toolkit_drains_the_nodes_that_its_library_would_choose(
    arguments: str, steps: list[str], warning: str
) -> None:
    drills, missing = converted(chaos_toolkit_drain(arguments))
    assert next((found for _, found in drills.values()), []) == steps
    assert bool(missing) == bool(warning) and all(warning in line for line in missing)


def test_chaos_toolkit_leaves_pods_with_an_empty_dir_on_their_node() -> None:
    queue = copy.deepcopy(SETS[1])
    queue["spec"]["template"]["spec"] = {"volumes": [{"name": "run", "emptyDir": {}}]}
    for flag, number, warning in (("", 0, ["queue"]), (", delete_pods_with_local_storage: true", 1, [])):
        document = Document("f.yaml", "a", yaml.safe_load(chaos_toolkit_drain(f"count: 1{flag}")))
        drills, warnings = drills_of([document], [queue])
        assert len(drills) == number
        assert [line.split(": ")[2] for line in warnings] == warning


def chaos_toolkit_drain(arguments: str) -> str:
    provider = f"{{type: python, module: chaosk8s.node.actions, func: drain_nodes, arguments: {{{arguments}}}}}"
    return f"method: [{{type: action, name: drain, provider: {provider}}}]"


def test_a_malformed_experiment_is_named() -> None:
    assert converted(chaos_mesh("Workflow", "{entry: a, templates: [{templateType: Serial}]}"))[1][0].endswith(
        "it is malformed (KeyError: 'name'): skipped"
    )


def test_drills_and_manifests_are_no_experiments() -> None:
    assert not any(map(is_experiment, (SETS[0], {"steps": ["uncordon"]}, None, [], "text", {"a": 1})))
