"""Defaults of workloads that depend on other fields (Kubernetes: pkg/apis/apps/v1/defaults, pkg/apis/batch/v1/defaults)."""

from quorate.kube import Obj
from quorate.simulator.apiserver.defaults.copy_on_write import map_field, with_defaults
from quorate.simulator.apiserver.defaults.pod import default_template

UNLIMITED = (1 << 31) - 1


def default_strategy(rolling_update: Obj, strategy: Obj) -> Obj:
    """Default the strategy of a Deployment or DaemonSet. `rolling_update`: its defaults for this type."""
    out = with_defaults(strategy, {"type": "RollingUpdate"})
    if out["type"] != "RollingUpdate":
        return out
    new = with_defaults(out.get("rollingUpdate") or {}, rolling_update)
    return out if new is out.get("rollingUpdate") else {**out, "rollingUpdate": new}


def default_stateful_set_strategy(strategy: Obj) -> Obj:
    """Default the update strategy. If the type is set and rollingUpdate is not, the latter stays absent."""
    if not strategy.get("type"):
        strategy = {"rollingUpdate": {}, **strategy, "type": "RollingUpdate"}
    rolling = strategy.get("rollingUpdate")
    if strategy["type"] != "RollingUpdate" or rolling is None or rolling.get("partition") is not None:
        return strategy
    return {**strategy, "rollingUpdate": {**rolling, "partition": 0}}


def default_replication_controller(obj: Obj) -> Obj:
    """The labels of the template are the default selector and labels."""
    spec = map_field(with_defaults(obj.get("spec") or {}, {"replicas": 1}), "template", default_template)
    labels = ((spec.get("template") or {}).get("metadata") or {}).get("labels")
    if labels:
        spec = spec if spec.get("selector") else {**spec, "selector": labels}
        obj = _with_labels(obj, labels)
    return obj if spec is obj.get("spec") else {**obj, "spec": spec}


def default_job(obj: Obj) -> Obj:
    spec = obj.get("spec") or {}
    if spec.get("completions") is None and spec.get("parallelism") is None:
        # One pod, once. A Job that sets only parallelism is a work queue; one that sets only completions runs them one by one.
        spec = {**spec, "completions": 1, "parallelism": 1}
    spec = with_defaults(
        spec,
        {
            "parallelism": 1,
            "backoffLimit": 6 if spec.get("backoffLimitPerIndex") is None else UNLIMITED,
            "completionMode": "NonIndexed",
            "suspend": False,
            "podReplacementPolicy": "TerminatingOrFailed" if spec.get("podFailurePolicy") is None else "Failed",
            "manualSelector": False,
            "template": {},
        },
    )
    spec = map_field(spec, "template", default_template)
    labels = spec["template"]["metadata"].get("labels")
    if labels:
        obj = _with_labels(obj, labels)
    return obj if spec is obj.get("spec") else {**obj, "spec": spec}


def _with_labels(obj: Obj, labels: Obj) -> Obj:
    """Return the workload with these labels if it has none."""
    meta = obj["metadata"]
    return obj if meta.get("labels") else {**obj, "metadata": {**meta, "labels": labels}}
