"""An application: the members of one or several workloads, their software, and how many it can lose.

Every command uses this model. None counts a majority or recognises software by itself.
"""

import re
from collections.abc import Collection, Iterator, Sequence
from dataclasses import dataclass
from functools import cached_property

from quorate.kube import Obj
from quorate.kube.budgets import Budget, budgets_selecting, is_healthy, refusal
from quorate.kube.clock import SECOND, Duration
from quorate.kube.objects import name_of
from quorate.kube.times import duration_text
from quorate.model.erasure_coding import weakest_set
from quorate.model.grouping import grouped
from quorate.model.replication import (
    GroupRules,
    Member,
    Range,
    depends_on_config_maps,
    is_set_to_names,
    majority,
    members_needed,
    members_of,
    needs_names,
    replicas_needed,
    rules_of,
    shards_of,
)
from quorate.model.wording import join_words, short_duration
from quorate.model.workload import COMMON_SETTINGS, FAILOVER, LEADER, START, Goals, Workload
from quorate.software.configuration import server_first
from quorate.software.entry import Software, settings_in
from quorate.software.images import read_from_registry
from quorate.software.recognition import Recognised, SettingError, Value

REPLICAS_ONLY = r"^\w*REPLICATION_MODE=(?:slave|replica|secondary)"
"""In the configuration of a workload whose primary is in another one."""


@dataclass(frozen=True, slots=True)
class Decision:
    """Whether pods may be disrupted now. It is true if they may.

    reason    why not. With a yes: the outage that no order of restarts avoids, as a warning for the user; mostly ""
    remediation   with a no: what to do instead, as a sentence; None if only the reason has to go away
    """

    allowed: bool
    reason: str = ""
    remediation: str | None = None

    def __bool__(self) -> bool:
        return self.allowed


@dataclass(frozen=True, slots=True)
class Quorum:
    """The number of these members that must be up."""

    members: tuple[Member, ...]
    needed: int


class Application:
    """One or several workloads whose members form a group.

    workloads   first the one with its data, or its primary
    stores      titles of the applications on which it depends, e.g. the ZooKeeper of a Kafka, as far as they are known
    """

    def __init__(self, workloads: Sequence[Workload]) -> None:
        self.workloads = tuple(workloads)
        self.stores: tuple[str, ...] = ()

    @property
    def title(self) -> str:
        """The title of its first workload."""
        return self.workloads[0].title

    @property
    def namespace(self) -> str:
        return self.workloads[0].namespace

    @property
    def name(self) -> str:
        return self.workloads[0].name

    @property
    def recognised(self) -> Recognised:
        """The software, and its settings."""
        return self.workloads[0].recognised

    @property
    def software(self) -> Software:
        return self.recognised.software

    @property
    def is_known(self) -> bool:
        return self.software.known

    @property
    def replicas(self) -> int:
        return sum(w.size for w in self.workloads)

    @property
    def is_single(self) -> bool:
        """Whether it is a single server. That is a choice: it has outages which no manifest can avoid."""
        return self.replicas == 1

    @cached_property
    def goals(self) -> Goals:
        """The strictest RTO and RPO that its workloads state."""
        rtos, rpos = [w.goals.rto for w in self.workloads], [w.goals.rpo for w in self.workloads]
        return Goals(*(min((goal for goal in own if goal is not None), default=None) for own in (rtos, rpos)))

    @cached_property
    def members(self) -> tuple[Member, ...]:
        return members_of(self.workloads)

    @cached_property
    def rules(self) -> GroupRules:
        return rules_of(self.workloads[0], self.members)

    # -- how many members it needs

    @cached_property
    def needed(self) -> int:
        """Its quorum: with fewer members it is down. Where only some hold data it counts these, unless arbiters elect a leader."""
        if len(self.workloads) == 1:
            return members_needed(self.workloads[0], self.replicas)
        return self._quorums[-1 if self._counts_votes else 0].needed

    @property
    def needed_for_writes(self) -> int:
        """How many members must serve so that every write is accepted, while no failover is due.

        It is more than `needed` if each member has only a part of the data, and less if only a failover needs a majority.
        """
        return self.rules.votes if self._counts_votes else self.rules.quorum

    def needed_in(self, workload: Workload, up: Collection[str] | None = None) -> int:
        """Return how many members of one of its workloads it needs, beside those of the others that are up: by default now."""
        if len(self.workloads) == 1:
            return self.needed
        up = self.up if up is None else up
        own = (q for q in self._quorums if any(m.workload is workload for m in q.members))
        lacking = (q.needed - sum(m.workload is not workload and m.name in up for m in q.members) for q in own)
        return max([0, *(min(workload.size, number) for number in lacking)])

    @property
    def _counts_votes(self) -> bool:
        return bool(self.rules.arbiters) and self.rules.has_leader and not self.software.failover.watchers

    @cached_property
    def _quorums(self) -> tuple[Quorum, ...]:
        """One of all members; if they have different tasks, one of those with data and one of those that vote."""
        data, voters = tuple(m for m in self.members if not m.arbiter), tuple(m for m in self.members if m.votes)
        if len(data) == len(voters) == self.replicas:
            return (Quorum(self.members, members_needed(self.workloads[0], self.replicas)),)
        needed = self.workloads[0].quorum or replicas_needed(self.recognised, len(data), len(data) < self.replicas)
        return Quorum(data, needed), Quorum(voters, self.rules.votes)

    def are_enough_without(self, away: Collection[str]) -> bool:
        """Whether the others are enough for all writes, if they are up. `away`: names of members."""
        up = [i for i, member in enumerate(self.members) if member.name not in away]
        if self.rules.shards:
            return all(not set(up).isdisjoint(shard) for shard in shards_of(len(self.members), self.rules.shards))
        with_data = len([i for i in up if i not in self.rules.arbiters])
        return with_data >= self.rules.quorum and self.can_decide_without(away)

    def can_decide_without(self, away: Collection[str]) -> bool:
        """Whether the others are enough to decide on a failover. `away`: names of members."""
        return sum(m.votes and m.name not in away for m in self.members) >= self.rules.votes

    # -- its members now

    @cached_property
    def pods(self) -> dict[str, Obj]:
        """The pods that were read, by the names of the members. Of a Deployment's pods the ready ones come first."""
        found: dict[str, Obj] = {}
        for workload in self.workloads:
            names, pods = [*map(workload.pod_name, workload.ordinals)], workload.pods_by_member
            if workload.kind == "Deployment":
                pods = dict(zip(names, sorted(pods.values(), key=is_healthy, reverse=True), strict=False))
            found |= {name: pods[name] for name in names if name in pods}
        return found

    @cached_property
    def up(self) -> frozenset[str]:
        """The members that are ready and not terminating; for manifests all."""
        ready = (name for name, pod in self.pods.items() if is_healthy(pod))
        return frozenset((*ready, *(m.name for m in self.members if not m.workload.is_live)))

    @property
    def leaders(self) -> list[str]:
        """The leaders according to the cluster, several if each shard has its own; none if that is unknown."""
        return [w.pod_name(ordinal) for w in self.workloads for ordinal in w.leaders.ordinals]

    @property
    def leader(self) -> str | None:
        """The only leader, according to the cluster or because the primary never changes; else None."""
        main = self.workloads[0]
        if not self.leaders and self.has_replicas_to_promote and not self.recognised.found(REPLICAS_ONLY):
            return main.pod_name(main.ordinals[0])
        return self.leaders[0] if len(self.leaders) == 1 else None

    @cached_property
    def budgets(self) -> tuple[Budget, ...]:
        """The PodDisruptionBudgets that select some of its pods."""
        found = {id(b): b for workload in self.workloads for b in workload.budgets_with_roles}
        return tuple(map(self._budget, found.values()))

    def _budget(self, obj: Obj) -> Budget:
        replicas = sum(w.replicas for w in self.workloads if obj in w.budgets)
        pods = [p for w in self.workloads for p in w.pods if budgets_selecting([obj], p["metadata"].get("labels"))]
        is_read = all(w.pods_read for w in self.workloads)
        return Budget(obj, replicas or len(pods), sum(map(is_healthy, pods)) if is_read else None)

    def can_lose(self, pods: Collection[str], *, evict: bool = False, budgets: bool = True) -> Decision:
        """Decide whether the pods with these names may be restarted or removed now, all at the same time.

        A member that is down may always be disrupted. One that was not read counts as down if it stays, else as up.
        Where every disruption is an outage, as with a single server, one is allowed while all others are up.

        evict     they are evicted, not deleted, so the rules of the Eviction API apply
        budgets   False if PodDisruptionBudgets have no say, as in a scale-down
        """
        seen = {name_of(pod): pod for workload in self.workloads for pod in workload.pods}
        member_of = {m.name: m.name for m in self.members if m.name not in self.pods}
        member_of |= {name_of(pod): member for member, pod in self.pods.items()}
        if strangers := [name for name in pods if name not in member_of and name not in seen]:
            return Decision(False, f"{join_words(strangers)} is not a known member of {self.title}")
        unread = {m.name for m in self.members if not m.workload.pods_read and m.name not in self.pods}
        lost = {member_of[name] for name in pods if name in member_of} & (self.up | unread)
        decision = self._can_lose_members(lost, join_words(pods)) if lost else Decision(True)
        if decision and budgets:
            own = [budget.obj for budget in self.budgets]
            if reason := refusal([seen[name] for name in pods if name in seen], own, evict=evict):
                return Decision(False, reason)
        return decision

    def _can_lose_members(self, lost: set[str], names: str) -> Decision:
        if self.is_single:
            return Decision(
                True, f"{self.title} has one member: it is unavailable while it restarts{self._data_loss()}"
            )
        if doubt := next(self._doubts(), ""):
            return Decision(False, doubt)
        left = self.up - lost
        for quorum in (q for q in self._quorums if any(m.name in lost for m in q.members)):
            remaining, total = sum(m.name in left for m in quorum.members), len(quorum.members)
            # Unknown software may vote, and may have a replication factor of only two.
            needed = max(majority(total), total - 1) if self._is_guess else quorum.needed
            if remaining < needed:
                rule = f"its majority is {needed}" if needed == majority(total) else f"it needs {needed}"
                guess = " (its software is not known)" if self._is_guess and needed > quorum.needed else ""
                count = f"{remaining} of {total} pods of {self.name}"
                return Decision(False, f"without {names} {count} would be ready, and {rule}{guess}")
        away = [m.name for m in self.members if m.name not in left]
        if self.has_failover and not self.can_decide_without(away):
            return Decision(False, f"without {names} no failover is possible: that needs {voters_needed(self)}")
        return self._can_lose_data_of(lost, len(away), names)

    def _can_lose_data_of(self, lost: set[str], away: int, names: str) -> Decision:
        """Decide for members whose loss leaves a quorum. Which of them share a piece of data is unknown, so only numbers count."""
        data = [m.name for m in self.members if not m.arbiter]
        loses_primary = self.has_replicas_to_promote and self.leader in lost
        too_few = self.is_known and sum(name in self.up - lost for name in data) < self.rules.quorum
        if lost.isdisjoint(data) or not (loses_primary or too_few):
            return Decision(True)
        what = "accepts no writes" if loses_primary else "may accept no writes for a part of its data"
        outage = f"without {names} {self.name} {what}{self._data_loss()}"
        return Decision(away == 1 and not self._data_loss(), outage)

    @property
    def _is_guess(self) -> bool:
        """Whether its members may vote for all we know: its software is unknown, or unread ConfigMaps may change it."""
        main = self.workloads[0]
        if main.quorum is not None or main.kind == "Deployment":
            return False
        unread = main.config_map_names - {name_of(o) for o in main.configuration if o["kind"] == "ConfigMap"}
        return not self.is_known or (bool(unread) and depends_on_config_maps(main.obj))

    def _data_loss(self) -> str:
        return ", and data is lost, as it is on no PVC" if self.holds_data and not self.has_volumes else ""

    def _doubts(self) -> Iterator[str]:
        """Yield why its quorum is not known."""
        for workload in self.workloads:
            if workload.problem:
                yield workload.problem
            if workload.unclaimed:
                yield f"no pod uses PVC {join_words(workload.unclaimed)}: members of {workload.name} may be missing"
            if workload.is_live and not workload.pods_read and len(workload.pods) < workload.size:
                yield f"not all pods of {workload.name} were read"

    # -- what its software can do

    @cached_property
    def start(self) -> Duration:
        """How long a member's process opens its data and joins the others before it takes part."""
        stated = self.workloads[0].stated_duration(START)
        opens = self.recognised.seconds(self.software.members.start_takes)[1]
        return round(opens * SECOND) if stated is None else stated

    def assumes(self, setting: str) -> bool:
        """Whether its timing FAILOVER or START is neither measured, documented nor stated by the user."""
        return self.software.basis == "assumed" and self.workloads[0].stated_duration(setting) is None

    @property
    def needs_names(self) -> bool:
        """Whether the members know each other by names, but are pods of a Deployment, which have new ones each time."""
        return needs_names(self.workloads[0], self.replicas)

    @cached_property
    def uses_names(self) -> bool:
        """Whether the members reach each other by the DNS names of their pods, which caches can resolve to old addresses."""
        if not self.has_failover or self.workloads[0].kind != "StatefulSet":
            return False
        failover = self.software.failover
        by_other_means = failover.by_address or self.software.members.any_name
        return not by_other_means or is_set_to_names(self.software, self.workloads)

    @cached_property
    def short_name(self) -> str:
        """Where a member that looks itself up is named without the cluster's domain, as in "db-0.db"; "" if nowhere.

        Only a pod's full name is in its /etc/hosts. By any other one it can get the address of its predecessor.
        """
        service, unless = self.workloads[0].service, self.software.members.looks_up_itself_unless
        if not unless or self.recognised.found(unless):
            return ""
        return self.recognised.found(short_name_pattern(service)) if self.uses_names and service else ""

    @cached_property
    def ignores_stop(self) -> bool:
        """Whether its members ignore the stop signal of their image, and run until the end of the grace period."""
        containers, members = server_first(self.workloads[0].pod_spec), self.software.members
        if not containers or any((c.get("lifecycle") or {}).get("stopSignal") for c in containers):
            return False
        if (image := read_from_registry(str(containers[0].get("image")))) is not None:
            return image.stop_signal == members.ignores_signal
        return bool(self.recognised.found(members.ignores_stop_if))

    @property
    def loses_host_name(self) -> bool:
        """Whether its data is in a directory with the name of the host, and each new pod has another one."""
        main, named = self.workloads[0], self.software.storage.host_data_unless
        has_name = main.kind == "StatefulSet" or main.pod_spec.get("hostname")
        return bool(named and main.shared_claim and not has_name and not self.recognised.found(named))

    def has_data_in(self, workload: Workload) -> bool:
        """Whether members of this workload hold data, as arbiters, caches and gateways do not."""
        return self.recognised.holds_data and any(m.workload is workload and not m.arbiter for m in self.members)

    @property
    def has_volumes(self) -> bool:
        """Whether its members have volumes that outlive their pods."""
        return any(w.has_volumes for w in self.workloads)

    @cached_property
    def holds_data(self) -> bool:
        """Whether data can be lost with it. Unknown software without volumes is taken to have none that matter."""
        return self.recognised.holds_data and (self.is_known or self.has_volumes)

    @property
    def may_keep_data_in_pods(self) -> bool:
        """Whether it is taken to have no data only because it has no volumes."""
        return not self.has_volumes and (not self.is_known or self.software.storage.only_in_volumes)

    @property
    def restart_is_manual(self) -> bool:
        """Whether each restart of a member needs manual intervention, such as unsealing."""
        return self.recognised.manual_step("restart") is not None

    def manual_step(self, *after: str) -> str:
        """The manual step after one of these events, see quorate.software.entry.ManualStep; "" if nothing."""
        if self.needs_names and "lost disk" in after:
            return "remove the old member from the cluster and add this one, as the others do not know its new name"
        step = self.recognised.manual_step(*after)
        return step.do if step is not None else ""

    @property
    def avoids_manual_step(self) -> str:
        """What makes the manual step after each restart unnecessary, in words; "" if there is none."""
        step = self.recognised.manual_step("restart")
        return step.avoid if step is not None else ""

    @property
    def has_failover(self) -> bool:
        """Whether the software stays available without any one of its members."""
        return not self.is_single and self.software.leadership in ("elected", "shared")

    @property
    def are_separate_servers(self) -> bool:
        """Whether its members each keep data of their own, such as several replicas of the plain image of a database."""
        return not self.is_single and self.is_known and self.holds_data and self.software.leadership == "separate"

    @property
    def has_replicas_to_promote(self) -> bool:
        """Whether there is no automatic failover, but a replica can be promoted manually."""
        return not self.is_single and self.software.leadership == "fixed"

    @property
    def unavoidable_outage(self) -> Duration:
        """How long a failover after a planned stop can take with any preStop hook."""
        return 0 if self.software.failover.switchover_if else self.rules.failover.get("stopped", (0, 0))[1]

    @property
    def grows(self) -> bool:
        """Whether more members would join by themselves."""
        software, found = self.software, self.recognised.found
        return (software.members.grows or bool(found(software.members.grows_if))) and not found(
            software.members.grows_unless
        )

    @property
    def needs_other_software(self) -> str:
        """What would provide failover, if this software or its settings do not; else ""."""
        is_replicated = self.has_failover and self.rules.replication_factor != 1
        if is_replicated or self.grows or not self.holds_data:
            return ""
        is_group = self.is_known and self.software.leadership in ("elected", "shared") and self.is_single
        group = f"a cluster of three members, as the manual of {self.software.name} says" if is_group else ""
        return self.software.replication.enable_with or group

    @cached_property
    def judged_as(self) -> str:
        """Its rules as text: "Patroni; one of 3 is enough, failover after 21s to 31s (ttl 30s, from ConfigMap patroni)"."""
        return _judged_as(self)


def applications_of(workloads: Sequence[Workload]) -> list[Application]:
    """Return the applications that these workloads form, in their order. Those at 0 replicas belong to none.

    Raises SettingError if their judgement has a setting that none of them knows.
    """
    if given := {name for workload in workloads for name in workload.judgement.settings}:
        known = COMMON_SETTINGS.union(*(workload.own.settings for workload in workloads))
        if unknown := sorted(given - known):
            raise SettingError(f"no such setting: {', '.join(unknown)} (there are {', '.join(sorted(known))})")
        if LEADER in given and all(workload.stated_leader is None for workload in workloads):
            raise SettingError(f"{LEADER}={workloads[0].settings[LEADER]}: no pod has this ordinal")
    applications = [Application(group) for group in grouped(workloads)]
    for one in (a for a in applications if a.software.depends_on):
        needed = (a for a in applications if a.software.id in one.software.depends_on and a is not one)
        one.stores = tuple(store.title for store in needed if _mentions(one, store))
    return applications


def _mentions(application: Application, store: Application) -> bool:
    """Whether its configuration contains the name of a pod or a Service of the store."""
    main = application.workloads[0]
    hosts = (*(m.name for m in store.members), *(name for w in store.workloads for name in w.service_names))
    patterns = (rf"(?<![\w.-]){re.escape(host)}(?![\w-])" for host in hosts if host.lower() in main.own_text)
    return any(main.own.configuration.find(pattern, own=True) for pattern in patterns)


# -- its rules in words


def _judged_as(application: Application) -> str:
    if not application.is_known:
        kept = " and keep their volumes" if application.has_volumes else "; without volumes they keep nothing"
        hint = "set --software, or --quorum"
        return f"{application.software.name}: judged only by whether its members run{kept} ({hint})"
    if application.software.clients.without_it:
        return f"{application.software.name}; it holds no data, and its clients do not depend on it"
    parts = [who_must_serve(application)]
    if application.recognised.cache_by:
        parts.append(f"a cache, as {application.recognised.cache_by.partition(': ')[0]} lets it drop its data")
    if application.stores:
        parts.append(f"depends on {join_words(application.stores)}")
    if application.restart_is_manual:
        parts.append("a restart needs manual intervention")
    if failover := _failover(application):
        parts.append(failover)
    settings = _settings(application)
    by = application.recognised.by
    guess = f", as its {by} suggest" if by.startswith("ports ") else ""
    text = f"{application.software.name}{guess}; {', '.join(parts)}{f' ({settings})' if settings else ''}"
    return f"{text}. Assumed: {assumption}" if (assumption := _assumption(application)) else text


def _assumption(application: Application) -> str:
    """What is assumed of the software where neither the manifests nor the user's settings say it."""
    factor = application.recognised.settings.get(application.software.replication.factor_setting)
    if (
        application.is_single
        or (factor is not None and factor.where)
        or application.recognised.found(application.software.known_if)
    ):
        return ""
    return application.software.assumes


def who_must_serve(application: Application) -> str:
    """Return e.g. "2 of 3 must serve"."""
    rules, total = application.rules, len(application.members)
    data = total - len(rules.arbiters)
    if total == 1:
        return "a single server without failover" if application.holds_data else "a single server without data"
    if rules.leadership == "fixed":
        return f"only {application.members[0].name} accepts writes, without automatic failover"
    if rules.leadership == "separate":
        if application.holds_data:
            return f"{total} separate servers, each with its own data"
        return f"one of {total} is enough, without data"
    if rules.shards:
        return _shards(total, rules.shards)
    if stripes := weakest_set(application.workloads[0], total):
        return f"{_needed(rules.quorum, total)} with parity {stripes.parity} in sets of {stripes.size} drives"
    if rules.shrinks:
        return f"a majority of {total} must serve, without those that stopped cleanly"
    if rules.arbiters and application.software.failover.watchers:
        return f"{_needed(rules.quorum, data)} ({voters_needed(application)} for a failover)"
    if rules.arbiters and rules.has_leader:
        return _needed(rules.votes, total)
    text = _needed(rules.quorum, data)
    if rules.arbiters:
        voters = total - len(rules.no_vote)
        text = f"{_number(rules.quorum)} of the {data} with data and {rules.votes} of the {voters} that vote must serve"
    if application.software.replication.writes_anywhere:
        text += " for new data"
    if (rules.has_leader or rules.failover) and rules.votes > rules.quorum and not rules.arbiters:
        text += f" ({rules.votes} for a failover)"
    if rules.replication_factor:
        whole = "" if application.software.replication.writes_anywhere else " for all data"
        text += f"{whole} (replication factor {rules.replication_factor})"
    return text


def voters_needed(application: Application) -> str:
    """Return e.g. "2 of 3 in sentinel", or "2 of 3" if all members vote."""
    voters = [m for i, m in enumerate(application.members) if i not in application.rules.no_vote]
    sets = (
        ""
        if len(voters) == len(application.members)
        else f" in {join_words(dict.fromkeys(m.workload.name for m in voters))}"
    )
    return f"{application.rules.votes} of {len(voters)}{sets}"


def _shards(members: int, shards: int) -> str:
    """Return e.g. "3 shards, each with a primary and one replica: one of them is enough, and 2 of 3 primaries for a failover"."""
    replicas = members // shards - 1
    if not replicas:
        alone = shards - members % shards
        which = "without replicas" if alone == shards else f"{_number(alone)} of them without a replica"
        return f"{shards} shards, {which}: no failover there"
    each = f"{shards} shards, each with a primary and {_replicas(replicas)}"
    return f"{each}: one of them is enough, and {majority(shards)} of {shards} primaries for a failover"


def _needed(needed: int, members: int) -> str:
    return f"one of {members} is enough" if needed == 1 else f"{needed} of {members} must serve"


def _number(number: int) -> str:
    return "one" if number == 1 else str(number)


def _replicas(number: int) -> str:
    return "one replica" if number == 1 else f"{number} replicas"


def _failover(application: Application) -> str:
    killed, hung = (application.rules.failover.get(loss) for loss in ("killed", "hung"))
    if application.is_single or killed is None or not killed[1]:
        return ""
    if application.assumes(FAILOVER) and killed[0] == killed[1]:
        killed = killed[0] // 2, killed[0] * 2
    text = f"failover after {_range(killed)}"
    if hung is not None and hung[0] > 2 * killed[1]:
        text += f", {_range(hung)} if its node fails"
    return text


def _range(between: Range) -> str:
    low, high = (short_duration(d) for d in between)
    return high if low == high or between[0] * 10 < between[1] else f"{low} to {high}"


def _settings(application: Application) -> str:
    """The settings that count, each with its place unless it is the default."""
    if application.is_single:
        return ""
    found = {name: value for name, value in application.recognised.settings.items() if value.where}
    used = {name for wait in application.software.failover.takes.values() for name in settings_in(wait)} | {
        application.software.replication.factor_setting
    }
    values = application.recognised.settings
    shown = {**{name: values[name] for name in sorted(used - {""}) if values[name].number}, **found}
    texts = {
        name: _setting(name, value, bool(application.software.settings[name].unit)) for name, value in shown.items()
    }
    read = [f"{texts[name]} from {value.where}" for name, value in shown.items() if value.where]
    defaults = [texts[name] for name, value in shown.items() if not value.where]
    return ", ".join((*read, f"{join_words(defaults)} by default") if defaults else read)


def _setting(name: str, value: Value, is_duration: bool) -> str:
    duration = round(value.number * SECOND)
    number = short_duration(duration) if duration >= SECOND else duration_text(duration)
    text = number if is_duration else f"{value.number:g}"
    return f"{name.replace('-', ' ')} {text}"


def short_name_pattern(service: str) -> str:
    """Return a pattern for a pod's name under this Service, before a port, that lacks the cluster's domain.

    Its groups are `host`, up to the Service, and `namespace`. A variable of any other name may hold the whole domain.
    """
    namespace = r"[\w-]+|\$[({]?\w*(?:namespace|ns)[)}]?|[\w$(){}-]+(?=\.svc)"
    host = rf"(?:-\d+|[)}}]|\$\w+)\.{re.escape(service)}"
    return rf"(?P<host>{host})(?:\.(?P<namespace>{namespace})(?:\.svc)?)?(?=:\d)"
