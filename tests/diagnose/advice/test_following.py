"""Advice that can be followed: Jobs and pods are created again, and a pasted text gives the names."""

import json
import shlex
from typing import Any

import pytest

from quorate.diagnose.advice.following import for_job, for_pod, names_in_text
from quorate.diagnose.case import Case
from quorate.model.command import Command, kubectl
from quorate.model.evidence import Evidence, collect
from quorate.model.fix import Fix, ObjectRef, Patch, Step, patch_container, patch_pod_spec, restart, set_env
from quorate.model.kubectl import shell_lines

# The template of a Job is immutable, so advice must not change it in place.

JOB = ObjectRef("Job", "shop", "load")
SET = patch_pod_spec(JOB, containers=[{"name": "main", "image": "load:2"}])
PATCH = patch_pod_spec(JOB, dnsPolicy="ClusterFirst")


def advised(command: Step, *, of_cron_job: bool = False, state: str = "waiting") -> tuple[str, ...]:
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
    (changed,) = advised(command)
    first, *steps, last = changed.split(" | ")
    assert (first, last) == ("kubectl get job/load -n shop -o yaml", "kubectl replace --force -f -")
    assert all(" --local -f - " in step for step in steps) and '"selector":null' in steps[-1]


def test_the_change_goes_to_the_cron_job_and_ends_a_run_that_cannot_start() -> None:
    assert advised(SET, of_cron_job=True) == (
        "kubectl set image cronjob/nightly -n shop main=load:2",
        "kubectl delete job/load -n shop",
    )


def test_a_run_that_is_at_work_is_left_alone() -> None:
    (changed,) = advised(PATCH, of_cron_job=True, state="running")
    patch = json.loads(shlex.split(changed)[-1])
    assert patch == {"spec": {"jobTemplate": {"spec": {"template": {"spec": {"dnsPolicy": "ClusterFirst"}}}}}}


@pytest.mark.parametrize(
    "command", [kubectl("set", "env", "job/load", list=True), Patch(JOB, {"spec": {"suspend": False}})]
)
def test_what_a_job_accepts_stays(command: Step) -> None:
    assert advised(command) == shell_lines([command])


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
