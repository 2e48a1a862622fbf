"""What several fixes need to know about the members of an application: their common labels, and the container of the server."""

from collections.abc import Sequence

from quorate.kube import Obj
from quorate.kube.objects import name_of
from quorate.kube.selectors import matches
from quorate.model.application import Application
from quorate.model.workload import is_rehearsed, namespace_of, pod_labels, title_of
from quorate.software.servers import is_named_after, watcher_names


def selector_of_members(objects: Sequence[Obj], spec: Application, stateful_set: Obj) -> Obj | None:
    """Return a selector of all the application's pods and no others; None if their labels allow none.

    A rule must concern all of them: two PDBs would let two members be evicted at the same time.
    """
    own = sets_of_members(objects, spec, stateful_set)
    titles = {title_of(o) for o in own}
    namespace = namespace_of(stateful_set)

    def strangers(selector: Obj) -> list[dict[str, str]]:
        """Of other workloads only those count whose pods it selects."""
        wanted = (selector.get("matchLabels") or {}).items()
        alike = ((o, labels) for o in objects if (labels := pod_labels(o)) and wanted <= labels.items())
        return [labels for o, labels in alike if title_of(o) not in titles and namespace_of(o) == namespace]

    if len(own) == 1:
        selector = own[0]["spec"]["selector"]
        return _without(strangers(selector), dict(selector), pod_labels(own[0])) or dict(selector)
    # The labels of selectors never change; others may contain a version, and pods of two revisions would not see each other.
    constant = set.intersection(*(set(o["spec"]["selector"].get("matchLabels") or {}) for o in own))
    labels = {k: v for o in own for k, v in pod_labels(o).items()}
    common = {k: v for k, v in labels.items() if k in constant and all(pod_labels(o).get(k) == v for o in own)}
    selector = {"matchLabels": common}
    return _without(strangers(selector), selector, labels) if common else None


def _without(strangers: Sequence[dict[str, str]], selector: Obj, labels: dict[str, str]) -> Obj | None:
    """Exclude the pods of other workloads by a label that only they have; None if there is none.

    `labels`: all labels of the members. Many charts select a database by labels that its user interface has, too.
    """
    expressions = list(selector.get("matchExpressions") or ())
    while selected := [t for t in strangers if matches({**selector, "matchExpressions": expressions}, t)]:
        keys = [k for k in selected[0] if k not in labels]
        if not keys:
            return None
        expressions.append({"key": keys[-1], "operator": "DoesNotExist"})
    return {**selector, "matchExpressions": expressions} if expressions else selector


def sets_of_members(objects: Sequence[Obj], spec: Application, stateful_set: Obj) -> list[Obj]:
    """Return the StatefulSets that one rule must concern: those of the application whose members can stand in for this one's."""
    if spec.software.failover.watchers:
        return [stateful_set]
    titles = {w.title for w in spec.workloads}
    tasks = {m.workload.title: (i in spec.rules.arbiters, i in spec.rules.no_vote) for i, m in enumerate(spec.members)}
    if (False, False) not in tasks.values():  # no member both has data and votes
        titles = {title for title, task in tasks.items() if task == tasks.get(title_of(stateful_set))}
    return [o for o in objects if is_rehearsed(o) and title_of(o) in titles]


def main_container(stateful_set: Obj) -> Obj:
    """Return the container that mounts the data, else the first one; not that of a Sentinel beside a server."""
    spec = stateful_set["spec"]
    claims = [name_of(t) for t in spec.get("volumeClaimTemplates") or ()]
    containers: list[Obj] = spec["template"]["spec"]["containers"]
    servers = [c for c in containers if not is_named_after(c["name"], watcher_names())] or containers
    has_data = (c for c in servers if any(m.get("name") in claims for m in c.get("volumeMounts") or ()))
    return next(has_data, servers[0])
