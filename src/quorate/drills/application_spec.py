"""An application: its members, its software and the rules by which it works; and what the user says about it."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from quorate.drills.models.rules import GroupRules
from quorate.drills.models.sharded import shards_of
from quorate.drills.workload import Workload
from quorate.kube.clock import Duration
from quorate.software.entry import Software
from quorate.software.recognition import Recognised


@dataclass(frozen=True, slots=True)
class Judgement:
    """What the user says about the software, for all StatefulSets.

    quorum     members that must serve; None: as the annotation or the software says
    software   an id of the catalogue; "": recognise it
    settings   setting -> value as text
    """

    quorum: int | None = None
    software: str = ""
    settings: Mapping[str, str] = field(default_factory=dict)


NO_JUDGEMENT = Judgement()


@dataclass(frozen=True, slots=True)
class Member:
    """A member of an application: a pod of one of its StatefulSets or Deployments.

    arbiter   whether it votes, but holds no data
    """

    name: str
    workload: Workload
    ordinal: int
    arbiter: bool = False


@dataclass(frozen=True, slots=True)
class ApplicationSpec:
    """An application: one or several StatefulSets or Deployments whose members form a group.

    workloads    these; first the one with its data, or its primary
    members      the members in the order in which the model numbers them
    recognised   the software, and its settings
    start        how long a member's process opens its data and joins the others before it takes part
    judged_as    the rules as text
    stores       titles of the applications on which it depends, as far as they are in the manifests
    loses_host_name  whether its data is in a directory with the name of the host, and each new pod has another one
    needs_names  whether the members know each other by names, but are pods of a Deployment, which have new ones each time
    """

    workloads: tuple[Workload, ...]
    members: tuple[Member, ...]
    recognised: Recognised
    rules: GroupRules
    start: Duration
    judged_as: str = ""
    stores: tuple[str, ...] = ()
    needs_names: bool = False
    loses_host_name: bool = False

    @property
    def title(self) -> str:
        """The title of its first StatefulSet stands for all."""
        return self.workloads[0].title

    @property
    def namespace(self) -> str:
        return self.workloads[0].namespace

    @property
    def name(self) -> str:
        return self.workloads[0].name

    @property
    def replicas(self) -> int:
        return len(self.members)

    @property
    def quorum(self) -> int:
        """How many members must serve."""
        counts_votes = self.rules.arbiters and self.rules.has_leader and not self.software.watchers
        return self.rules.votes if counts_votes else self.rules.quorum

    def are_enough_without(self, away: Collection[str]) -> bool:
        """Whether the others are enough for writes. `away`: names of members."""
        up = [i for i, member in enumerate(self.members) if member.name not in away]
        if self.rules.shards:
            return all(not set(up).isdisjoint(shard) for shard in shards_of(len(self.members), self.rules.shards))
        with_data = len([i for i in up if i not in self.rules.arbiters])
        return with_data >= self.rules.quorum and self.can_decide_without(away)

    def can_decide_without(self, away: Collection[str]) -> bool:
        """Whether the others are enough to decide on a takeover. `away`: names of members."""
        voters = [m for i, m in enumerate(self.members) if i not in self.rules.no_vote and m.name not in away]
        return len(voters) >= self.rules.votes

    @property
    def missing_services(self) -> tuple[str, ...]:
        return tuple(dict.fromkeys(w.missing_service for w in self.workloads if w.missing_service))

    @property
    def software(self) -> Software:
        return self.recognised.software

    @property
    def is_known(self) -> bool:
        return self.software.known

    @property
    def has_volumes(self) -> bool:
        """Whether its members have volumes that outlive their pods."""
        return any(w.has_volumes for w in self.workloads)

    @property
    def holds_data(self) -> bool:
        """Whether data can be lost with it. Unknown software without volumes is taken to have none that matter."""
        return self.recognised.holds_data and (self.is_known or self.has_volumes)

    @property
    def restart_needs_a_person(self) -> bool:
        """Whether a person must complete each restart of a member, such as unseal it."""
        return self.recognised.manual_step("restart") is not None

    def manual_step(self, *after: str) -> str:
        """What a person must do after one of these events, see quorate.software.entry.ManualStep; "" if nothing."""
        if self.needs_names and "lost disk" in after:
            return (
                "remove the member that is gone from the group and add this one, as the others do not know its new name"
            )
        step = self.recognised.manual_step(*after)
        return step.do if step is not None else ""

    @property
    def avoids_manual_step(self) -> str:
        """What makes the manual step after each restart unnecessary, in words; "" if there is none."""
        step = self.recognised.manual_step("restart")
        return step.avoid if step is not None else ""

    @property
    def can_take_over(self) -> bool:
        """Whether the software goes on without any one of its members."""
        return not self.is_single and self.rules.leadership in ("elected", "shared")

    @property
    def are_separate_servers(self) -> bool:
        """Whether its members each keep data of their own, such as several replicas of the plain image of a database."""
        return not self.is_single and self.is_known and self.holds_data and self.rules.leadership == "separate"

    @property
    def has_copies_to_promote(self) -> bool:
        """Whether nobody takes over from the primary, but a person can make a copy the new one."""
        return not self.is_single and self.rules.leadership == "fixed"

    @property
    def unavoidable_outage(self) -> Duration:
        """How long a takeover after a planned stop can take with any preStop hook."""
        return 0 if self.software.handover else self.rules.takeover.get("stopped", (0, 0))[1]

    @property
    def grows(self) -> bool:
        """Whether more members would join by themselves."""
        software, found = self.software, self.recognised.found
        return (software.grows or bool(found(software.grows_if))) and not found(software.grows_unless)

    @property
    def needs_other_software(self) -> str:
        """What would let another member take over, if this software or its settings do not; else ""."""
        has_copies = self.can_take_over and self.rules.copies != 1
        if has_copies or self.grows or not self.holds_data:
            return ""
        is_group = self.is_known and self.software.leadership in ("elected", "shared") and self.is_single
        group = f"three members that form a group, as the manual of {self.software.name} says" if is_group else ""
        return self.software.replicate_with or group

    @property
    def is_single(self) -> bool:
        return len(self.members) == 1
