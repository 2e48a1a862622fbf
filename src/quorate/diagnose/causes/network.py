"""Causes in the pod network and its policies."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.causes import cause
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.diagnose.network.walk import broken_link
from quorate.diagnose.nodes.daemons import missing_plugin
from quorate.kube.clock import HOUR
from quorate.kube.objects import label_of
from quorate.kube.pod import node_of
from quorate.model.command import describe, get
from quorate.model.components import NETWORK_PLUGINS, pod_down_on, pod_on
from quorate.model.fix import Fix
from quorate.model.unknown_fields import UNKNOWN_EXIT_CODE


@cause("A NetworkPolicy blocks required traffic", "run", needs=("networkpolicies", "pods", "services", "namespaces"))
def network_policy_blocks(case: Case) -> Hypothesis | None:
    """A NetworkPolicy keeps out connections that workloads need: of members to each other, of callers to a server, or to the cluster's DNS."""
    return broken_link(case, "network-policy-blocks")


@cause("The node cannot create the pod's network or sandbox", "start", "mechanism", needs=("pods", "events", "nodes"))
def sandbox_failed(case: Case) -> Hypothesis | None:
    """The node cannot create the pod's sandbox, usually because of its network plugin."""
    reasons = "FailedCreatePodSandBox", "FailedPodSandBoxStatus", "NetworkNotReady"
    # A pod whose containers have started has got its sandbox since.
    pods = [p for p in case.in_stage("creating", "init") if not p.restarts and p.running_since is None]
    found = next(((p, e) for p in pods for e in case.events_of(p.pod, *reasons)[-1:]), None)
    if found is None:
        return None
    (pod, event), evidence = found, case.evidence
    affected, meaning = [p for p in pods if p.node == pod.node], case.meaning_of(event.message)
    assessment = Assessment(*affected).proves(event, pod.label)
    daemons = get("pods", n="kube-system", o="wide", field_selector=f"spec.nodeName={pod.node}")
    problem, steps = event.message, (daemons, describe("node", pod.node))
    advice = Fix(
        f"Check the network plugin of {pod.node or 'the node'}: its pods in kube-system, and free addresses", steps
    )
    if meaning is not None and meaning.advice:
        problem = f"{meaning.text}: {problem}"
        advice = Fix(meaning.advice, meaning.commands or steps, meaning.risk, proposals=meaning.proposals)
    has_plugin = pod_on(evidence, pod.node, NETWORK_PLUGINS) is not None
    if not has_plugin and (missing := missing_plugin(evidence, pod.node, NETWORK_PLUGINS)) is not None:
        problem, advice = f"its network plugin does not run there: {missing.text}", missing.advice
        assessment.suggests(missing.text, missing.where).objects = (missing, *affected)
    sentence = f"{names(affected)} cannot start on {pod.node or 'its node'}: {problem}"
    suspect = pod_down_on(evidence, pod.node, NETWORK_PLUGINS)
    return assessment.finding(sentence, advice, title=meaning.title() if meaning else "", suspect=suspect)


OFTEN = 3
"""A restart of the node or of its container runtime re-creates each sandbox once."""


@cause("The pod sandbox is re-created repeatedly", "start", needs=("pods", "events"))
def sandbox_recreated(case: Case) -> Hypothesis | None:
    """The node stops healthy containers and re-creates the sandboxes of their pods, again and again."""
    pods = [
        p
        for p in case.in_stage("crashing", "unready")
        if p.exit is None or p.exit.code in (UNKNOWN_EXIT_CODE, 0, 137, 143)
    ]
    # It does so to all of its pods, also to those without events.
    for pod in (p for p in case.listed("pods") if node_of(p) == pods[0].node) if pods else ():
        events = [e for e in case.events_of(pod) if case.now - e.last < HOUR]
        changed, stopped, probed = (
            sum(e.count for e in events if e.reason == r) for r in ("SandboxChanged", "Killing", "Unhealthy")
        )
        if min(changed, stopped) >= OFTEN and not probed:
            node = pods[0].node
            seen = Assessment(f"Node/{node}" if node else None, *pods)
            seen.suggests(f"its sandbox changed {changed} times, and no probe has failed", f"events on {label_of(pod)}")
            summary = "Let both use the same one: with cgroupDriver: systemd, SystemdCgroup = true for containerd. Then restart the runtime and the kubelet"
            sentence = f"{node or 'the node'} stops and re-creates {names(pods)}, as when the kubelet and the container runtime use different cgroup drivers"
            return seen.finding(sentence, Fix(summary, (), "all pods of the node restart once; delete no data of etcd"))
    return None
