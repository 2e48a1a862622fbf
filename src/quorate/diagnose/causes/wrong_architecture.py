"""A program of an image does not run on the processor of its node: it is of another architecture, or needs a newer one."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.logged_problems import LoggedProblem, assess, logged
from quorate.kube.clock import SECOND
from quorate.kube.owners import WORKLOADS
from quorate.model.command import get
from quorate.model.fix import Fix, Patch
from quorate.model.logs.messages import log_of

ID = "wrong-architecture"
TITLE = "The program is of another architecture than the node"
NEEDS = ("pods", "nodes")
EXPLAINS = (
    "crash-application",
    "crash-command",
    "crash-signal",
    "not-ready",
    "slow-start",
    "liveness-probe-wrong",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "bootstrap-deadlock",
    "logged-error",
)

NO_PROGRAM = (1, 126, 128, 255)
"""Exit codes with which runtimes and shells say that they could not run it."""


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "exec-format", "old-processor")
    if problem is None:
        return _by_nodes(case)
    image = problem.spec.get("image") or "its image"
    if problem.message.kind == "old-processor":
        return _old_processor(case, problem, image)
    here = {a for p in problem.pods if (a := _architecture(case, p.node))}
    runs = {a for p in case.in_stage("ready") if (a := _architecture(case, p.node))} - here
    assessment = assess(case, problem).supports(
        0.6, "the kernel cannot run programs of another architecture", problem.where
    )
    nodes = ", ".join(sorted({p.node for p in problem.pods}))
    objects = [*problem.labels, case.label, *(f"Node/{p.node}" for p in problem.pods if p.node)]
    if runs:
        assessment.supports(
            0.6, f"its other pods run on nodes with {', '.join(sorted(runs))}", "Node status.nodeInfo.architecture"
        )
        right = sorted(runs)[0]
        sentence = (
            f"{names(problem.pods)} cannot run: {image} holds a program for {right}, and {nodes} is {', '.join(here)}"
        )
        return assessment.finding(ID, TITLE, sentence, objects=objects, advice=_keep_on(case, right, ", ".join(here)))
    file = problem.named("file")
    if len(here) > 1 and file:
        # No image has programs of one more architecture than its nodes: the kernel does not take the file for a program at all.
        sentence = (
            f"{names(problem.pods)} cannot run: {file} in {image} is a program for none of {', '.join(sorted(here))}"
        )
        summary = (
            f"If {file} is a script, let it begin with #!/bin/sh; else build it for the architectures of the nodes"
        )
    else:
        on = f", which is {', '.join(here)}" if here else ""
        sentence = f"{names(problem.pods)} cannot run: the program in {image} is of another architecture than {nodes or 'its node'}{on}"
        summary = (
            f"Build the image for the architecture of the nodes (docker build --platform linux/{min(here, default='<architecture>')}), or run "
            "the pods on nodes of its own"
        )
    if file.endswith(".sh") and len(here) < 2:
        summary += f". If {file} is a script, it may also lack its first line, #!/bin/sh"
    return assessment.finding(
        ID, TITLE, sentence, objects=objects, advice=Fix(summary, (get("nodes", L="kubernetes.io/arch"),))
    )


def _keep_on(case: Case, right: str, wrong: str) -> Fix:
    change = {"spec": {"template": {"spec": {"nodeSelector": {"kubernetes.io/arch": right}}}}}
    patch = Patch(case.ref, change, "strategic")
    summary = f"Build the image for {wrong} too, or keep the pods on nodes with {right}"
    return Fix(summary, (patch,) if case.kind in WORKLOADS else (), "its pods are replaced")


def _by_nodes(case: Case) -> Hypothesis | None:
    """Find it without a log: the same pods end at once on each node of one architecture, and run on those of another."""
    pods = case.in_stage("crashing", "init")
    ready = [p for p in case.in_stage("ready") if pods and case.hash_of(p) == case.hash_of(pods[0])]
    here, runs = ({_architecture(case, p.node) for p in found} for found in (pods, ready))
    at_once = all(p.exit is not None and p.exit.code in NO_PROGRAM and p.exit.duration in (0, SECOND) for p in pods)
    if (
        len(here) != 1
        or len(runs) != 1
        or here == runs
        or "" in here | runs
        or not at_once
        or case.kind == "StatefulSet"
    ):
        return None
    if any(log_of(case.evidence, p.pod, p.container) for p in pods):
        return None  # The program has run, and says something else.
    (wrong,), (right,) = here, runs
    assessment = Assessment().supports(
        0.5, f"{names(pods)} ended as soon as they were started", pods[0].status_path, pods[0].since
    )
    assessment.supports(
        0.5, f"all that fail are on nodes with {wrong}, all that run on {right}", "Node status.nodeInfo.architecture"
    )
    assessment.missing('its log was not read, which would say "exec format error"')
    image = pods[0].container_spec().get("image") or "its image"
    sentence = f"{names(pods)} cannot run: {image} probably holds a program for {right}, and it fails on each node with {wrong}"
    return assessment.finding(
        ID, TITLE, sentence, objects=[*(p.label for p in pods), case.label], advice=_keep_on(case, right, wrong)
    )


def _old_processor(case: Case, problem: LoggedProblem, image: str) -> Hypothesis | None:
    nodes = sorted({p.node for p in problem.pods if p.node})
    sentence = f"{names(problem.pods)} cannot run: {image} needs a newer processor than {', '.join(nodes) or 'its node'} has: {problem.message.text}"
    advice = Fix(
        "Run it on nodes with newer processors (virtual machines may hide what theirs can do), or take a version that needs less",
        (get("nodes", L="node.kubernetes.io/instance-type"),),
    )
    objects = [*problem.labels, case.label, *(f"Node/{n}" for n in nodes)]
    return assess(case, problem).finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _architecture(case: Case, node: str) -> str:
    """Return "amd64" or "arm64"; "" if the node was not read."""
    found = case.evidence.get("nodes", "", node) or {}
    labels = (found.get("metadata") or {}).get("labels") or {}
    return str(
        ((found.get("status") or {}).get("nodeInfo") or {}).get("architecture")
        or labels.get("kubernetes.io/arch")
        or ""
    )
