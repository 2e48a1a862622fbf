"""A person or a GitOps tool sets the number of pods that an autoscaler decides, so that both change it again and again."""

import json
from collections import Counter

from quorate.diagnose.autoscaling import target_object
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Assessment, Hypothesis
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.command import get
from quorate.model.external_owners import owner_of_object
from quorate.model.fix import Fix
from quorate.model.managed_fields import spec_writes

ID = "replicas-overwritten"
TITLE = "Somebody else sets the number of pods that an autoscaler decides"
NEEDS = ("horizontalpodautoscalers.autoscaling", "deployments.apps", "events")
EXPLAINS = ("autoscaler-at-maximum",)

APPLIED = "kubectl.kubernetes.io/last-applied-configuration"
_SCALED = lazy_regex(r"Scaled (up|down) replica set (\S+) (?:from \d+ )?to (\d+)")
_SIZE = lazy_regex(r"New size: (\d+)")
OFTEN = 2


def detect(case: Case) -> Hypothesis | None:
    target = target_object(case) if case.kind == "HorizontalPodAutoscaler" else None
    if target is None:
        return None
    own = {int(m[1]) for e in case.events_of(case.obj, "SuccessfulRescale") if (m := _SIZE.search(e.message))}
    sizes: Counter[int] = Counter()
    replica_sets, since = set(), None
    for event in case.events_of(target, "ScalingReplicaSet"):
        if match := _SCALED.search(event.message):
            replica_sets.add(match[2])
            if int(match[3]) not in own:
                sizes[int(match[3])] += event.count
                since = min(since or event.first, event.first)
    size, times = sizes.most_common(1)[0] if sizes else (0, 0)
    # The steps of a rollout concern two ReplicaSets.
    if not own or times < OFTEN or len(replica_sets) != 1:
        return None
    label = f"{target['kind']}/{target['metadata']['name']}"
    wanted = ", ".join(map(str, sorted(own)))
    assessment = Assessment().supports(
        0.75, f"it was set to {size} pods {times} times, and the autoscaler wants {wanted}", f"events on {label}", since
    )
    owner, writers = (
        owner_of_object(target),
        [w.manager for w in spec_writes(target) if "replicas" in w.fields and w.subresource != "scale"],
    )
    applied = _applied_replicas(target)
    writer = (
        owner.name
        if owner is not None
        else writers[0]
        if writers
        else "whoever applies its manifest"
        if applied is not None
        else "somebody"
    )
    if owner is not None:
        assessment.supports(0.3, f"{owner.name} owns it", owner.where)
    if applied is not None:
        assessment.supports(0.4, f"its manifest has replicas: {applied}", f"{label} metadata.annotations")
    advice = Fix(
        f"Leave out `replicas` in the manifest of {label} that {writer} applies: then the autoscaler alone decides it. Of a GitOps tool also "
        "ignore differences in this field",
        (
            get(
                f"{target['kind'].lower()}/{target['metadata']['name']}",
                n=case.namespace,
                o="yaml",
                show_managed_fields=True,
            ),
        ),
        "apply a manifest without the field only when the autoscaler has written it, or the number falls to 1 for a moment",
    )
    sentence = f"{writer} sets {label} to {size} pods again and again, and autoscaler {case.name} to {wanted}"
    return assessment.finding(ID, TITLE, sentence, objects=[case.label, label], advice=advice)


def _applied_replicas(target: dict[str, object]) -> int | None:
    meta = target["metadata"]
    text = (meta.get("annotations") or {}).get(APPLIED) if isinstance(meta, dict) else None
    try:
        replicas = (json.loads(text).get("spec") or {}).get("replicas") if isinstance(text, str) else None
    except ValueError:
        return None
    return int(replicas) if replicas is not None else None
