"""Advice that can be followed: Jobs and pods are created again, and a pasted text gives the names."""

import json
import shlex
from typing import Any

import pytest
from scenarios.cluster import NAMESPACE, ScenarioCluster

from quorate.diagnose.advice.following import advised, for_job, for_pod, names_in_text
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis, Strength
from quorate.kube.clock import MINUTE
from quorate.model.command import Command, kubectl
from quorate.model.evidence import Evidence, collect
from quorate.model.fix import Fix, ObjectRef, Patch, Step, patch_container, patch_pod_spec, restart, set_env
from quorate.model.kubectl import shell_lines

# The template of a Job is immutable, so advice must not change it in place.

JOB = ObjectRef("Job", "shop", "load")
SET = patch_pod_spec(JOB, containers=[{"name": "main", "image": "load:2"}])
PATCH = patch_pod_spec(JOB, dnsPolicy="ClusterFirst")


def commands_of(command: Step, *, of_cron_job: bool = False, state: str = "waiting") -> tuple[str, ...]:
    owners = [{"apiVersion": "batch/v1", "kind": "CronJob", "name": "nightly", "uid": "c", "controller": True}]
    meta = {"name": "load", "namespace": "shop", "uid": "j", "ownerReferences": owners if of_cron_job else []}
    spec = {"nodeName": "node-1", "containers": [{"name": "main", "image": "load:1"}]}
    job: dict[str, Any] = {
        "apiVersion": "batch/v1",
        "kind": "Job",
        "metadata": meta,
        "spec": {"template": {"spec": spec}},
        "status": {"active": 1},
    }
    owner = {"apiVersion": "batch/v1", "kind": "Job", "name": "load", "uid": "j", "controller": True}
    status = {"name": "main", "state": {state: {"reason": "ImagePullBackOff", "startedAt": "2026-03-01T12:00:00Z"}}}
    pod = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": "load-x", "namespace": "shop", "ownerReferences": [owner]},
        "spec": spec,
        "status": {"phase": "Running", "containerStatuses": [status]},
    }
    evidence = Evidence(collect([job, pod]), 0)
    return shell_lines(for_job(Case(evidence, evidence.list("jobs.batch")[0]), Fix("Correct it", (command,))).steps)


@pytest.mark.parametrize("command", [SET, PATCH, restart(JOB)])
def test_a_job_of_its_own_is_created_again(command: Step) -> None:
    (changed,) = commands_of(command)
    first, *steps, last = changed.split(" | ")
    assert (first, last) == ("kubectl get job/load -n shop -o yaml", "kubectl replace --force -f -")
    assert all(" --local -f - " in step for step in steps) and '"selector":null' in steps[-1]


def test_the_change_goes_to_the_cron_job_and_ends_a_run_that_cannot_start() -> None:
    assert commands_of(SET, of_cron_job=True) == (
        "kubectl set image cronjob/nightly -n shop main=load:2",
        "kubectl delete job/load -n shop",
    )


def test_a_run_that_is_at_work_is_left_alone() -> None:
    (changed,) = commands_of(PATCH, of_cron_job=True, state="running")
    patch = json.loads(shlex.split(changed)[-1])
    assert patch == {"spec": {"jobTemplate": {"spec": {"template": {"spec": {"dnsPolicy": "ClusterFirst"}}}}}}


@pytest.mark.parametrize(
    "command", [kubectl("set", "env", "job/load", list=True), Patch(JOB, {"spec": {"suspend": False}})]
)
def test_what_a_job_accepts_stays(command: Step) -> None:
    assert commands_of(command) == shell_lines([command])


def test_a_pod_of_its_own_is_created_again_after_its_grace_period() -> None:
    spec = {"terminationGracePeriodSeconds": 90, "containers": [{"name": "main"}]}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "tool", "namespace": "shop"}, "spec": spec}
    evidence = Evidence(collect([pod]), 0)
    steps = (patch_container(pod, "main", image="tool:2"), set_env(pod, "main", {"A": "b"}))
    assert shell_lines(for_pod(Case(evidence, evidence.list("pods")[0]), Fix("Correct it", steps)).steps) == (
        "kubectl set image pod/tool -n shop main=tool:2",
        "kubectl get pod/tool -n shop -o yaml | kubectl set env --local -f - -c main A=b -o yaml | "
        "kubectl replace --force --grace-period=90 -f -",
    )


# Commands with the names that a pasted text tells.

COMMAND = "helm history <release> -n <namespace>"


@pytest.mark.parametrize(
    ("text", "command"),
    [
        ("$ helm upgrade -i web ./chart -f values.yaml -n shop", "helm history web -n shop"),
        (
            "helm --kube-context prod upgrade --install --timeout 9m web repo/web --namespace=shop",
            "helm history web -n shop",
        ),
        ("helm upgrade -nshop web .", "helm history web -n shop"),
        ("helm upgrade web . -n shop\nhelm upgrade api . -n shop", "helm history <release> -n shop"),
        ('key "meta.helm.sh/release-name" must equal "web": current value is "old"', "helm history web -n <namespace>"),
        ("helm version", COMMAND),
    ],
)
def test_only_one_name_is_taken(text: str, command: str) -> None:
    assert str(Command.from_template(COMMAND).filled(names_in_text(text))) == command


# What follows for the advice of any cause.


def advice_for(cluster: ScenarioCluster, advice: Fix, *objects: str) -> tuple[str, ...]:
    case = Case(cluster.evidence(), cluster.get("statefulsets.apps", "db"))
    finding = Hypothesis("any", "", "", Strength.INDICATION, (), objects=objects, advice=advice)
    return shell_lines(advised(case, finding).advice.steps)


def test_a_changed_config_map_needs_a_restart() -> None:
    cluster = ScenarioCluster(1)
    cluster.config_map("settings", MODE="a")
    cluster.statefulset(container={"envFrom": [{"configMapRef": {"name": "settings"}}]})
    change = Patch(ObjectRef("ConfigMap", NAMESPACE, "settings"), {"data": {"MODE": "b"}})
    assert advice_for(cluster, Fix("Correct it", (change,)))[-1].startswith("kubectl rollout restart statefulset/db")


@pytest.mark.parametrize(("about", "goes_back"), [("Pod/db-2", True), ("Node/node-0", False)])
def test_the_way_back_is_the_fix_of_a_cause_without_a_better_one(about: str, goes_back: bool) -> None:
    cluster = ScenarioCluster(1)
    cluster.annotate_template("statefulsets.apps", cluster.statefulset(), fault="CrashLoopBackOff")
    cluster.run(5 * MINUTE)
    verbs = [command.split()[1:3] for command in advice_for(cluster, Fix("Look at it"), about)]
    assert verbs == [["rollout", "undo"], ["delete", "pod"]] * goes_back
