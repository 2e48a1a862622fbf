"""Quotas that have no room for another object. The API server tells that only to the client that creates one: no event does."""

from dataclasses import dataclass, replace

from quorate.kube import Obj
from quorate.kube.quantity import parse
from quorate.model.command import VALUE
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, Patch


@dataclass(frozen=True, slots=True)
class FullQuota:
    """A quota, its entry that is used up, and how much of that is allowed and used."""

    quota: Obj
    limit: str
    hard: str
    used: str

    @property
    def label(self) -> str:
        return f"ResourceQuota/{self.quota['metadata']['name']}"

    @property
    def text(self) -> str:
        return f"quota {self.quota['metadata']['name']} has no room for it: {self.limit} is {self.hard}, and {self.used} are used"

    def before(self, advice: Fix) -> Fix:
        """Return the advice to create the object, with the step that makes room for it."""
        meta, more = self.quota["metadata"], str(int(self.used) + 1) if self.used.isdecimal() else VALUE
        command = Patch(
            ObjectRef("ResourceQuota", meta["namespace"], meta["name"]), {"spec": {"hard": {self.limit: more}}}
        )
        return replace(
            advice,
            title=f"Raise {self.limit} in quota {meta['name']}, or ask its owner to. {advice.title}",
            steps=(command, *advice.steps),
        )


def full_count(evidence: Evidence, namespace: str, resource: str, *others: str) -> FullQuota | None:
    """Return a quota that allows no more objects of a resource, or has used up one of these other entries."""
    for quota in evidence.list("resourcequotas", namespace):
        status = quota.get("status") or {}
        hard, used = status.get("hard") or quota["spec"].get("hard") or {}, status.get("used") or {}
        for name in (resource, f"count/{resource}", *others):
            if name in hard and name in used and parse(str(used[name])) >= parse(str(hard[name])):
                return FullQuota(quota, name, str(hard[name]), str(used[name]))
    return None
