"""An application."""

from collections.abc import Collection, Mapping
from dataclasses import dataclass, field

from quorate.drills.models.sharded import shards_of
from quorate.drills.unavailability import join_words
from quorate.kube.clock import SECOND, Duration
from quorate.kube.times import duration_text
from quorate.model.replication import GroupRules, Range
from quorate.model.wording import short_duration
from quorate.model.workload import Workload
from quorate.software.entry import Software
from quorate.software.recognition import Recognised, Value

# An application: its members, its software and the rules by which it works; and what the user says about it.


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
class Application:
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


# Says in one sentence by which rules an application is judged, and where they come from.


def judged_as(spec: Application) -> str:
    """Return e.g. "Patroni; one of 3 is enough, takeover after 21s to 31s (ttl 30s, from ConfigMap patroni)"."""
    if not spec.is_known:
        kept = " and keep their volumes" if spec.has_volumes else "; without volumes they keep nothing"
        return f"{spec.software.name}: only by whether its members run{kept} (--as names it, --quorum says how many must serve)"
    if spec.software.without_it:
        return f"{spec.software.name}; it holds no data, and the others go on without it"
    parts = [who_must_serve(spec)]
    if spec.recognised.cache_by:
        parts.append(f"a cache, as {spec.recognised.cache_by.partition(': ')[0]} lets it drop its data")
    if spec.stores:
        parts.append(f"depends on {join_words(spec.stores)}")
    if spec.restart_needs_a_person:
        parts.append("a restarted member waits for a person")
    if takeover := _takeover(spec):
        parts.append(takeover)
    settings = _settings(spec)
    by = spec.recognised.by
    guess = f", as its {by} suggest" if by.startswith("ports ") else ""
    text = f"{spec.software.name}{guess}; {', '.join(parts)}{f' ({settings})' if settings else ''}"
    return f"{text}. Assumed: {assumption}" if (assumption := _assumption(spec)) else text


def _assumption(spec: Application) -> str:
    """What is assumed of the software since nothing in the manifests and no setting of the user tells it."""
    copies = spec.recognised.settings.get(spec.software.copies)
    if spec.is_single or (copies is not None and copies.where) or spec.recognised.found(spec.software.known_if):
        return ""
    return spec.software.assumes


def who_must_serve(spec: Application) -> str:
    """Return e.g. "2 of 3 must serve"."""
    rules, total = spec.rules, len(spec.members)
    data = total - len(rules.arbiters)
    if total == 1:
        return "a single server: nobody takes over" if spec.holds_data else "a single server without data"
    if rules.leadership == "fixed":
        return f"only {spec.members[0].name} takes writes, and nobody takes over"
    if rules.leadership == "separate":
        if spec.holds_data:
            return f"{total} separate servers, each with data of its own"
        return f"one of {total} is enough, without data"
    if rules.shards:
        return _shards(total, rules.shards)
    if rules.shrinks:
        return f"a majority of {total} must serve, without those that stopped cleanly"
    if rules.arbiters and spec.software.watchers:
        return f"{_needed(rules.quorum, data)} ({voters_needed(spec)} for a takeover)"
    if rules.arbiters and rules.has_leader:
        return _needed(rules.votes, total)
    text = _needed(rules.quorum, data)
    if rules.arbiters:
        voters = total - len(rules.no_vote)
        text = f"{_number(rules.quorum)} of the {data} with data and {rules.votes} of the {voters} that vote must serve"
    if spec.software.writes_anywhere:
        text += " for new data"
    if (rules.has_leader or rules.takeover) and rules.votes > rules.quorum and not rules.arbiters:
        text += f" ({rules.votes} for a takeover)"
    if rules.copies:
        whole = "" if spec.software.writes_anywhere else " for all data"
        text += f"{whole} (each piece has {_copies(rules.copies)})"
    return text


def voters_needed(spec: Application) -> str:
    """Return e.g. "2 of 3 in sentinel", or "2 of 3" if all members vote."""
    voters = [m for i, m in enumerate(spec.members) if i not in spec.rules.no_vote]
    sets = (
        "" if len(voters) == len(spec.members) else f" in {join_words(dict.fromkeys(m.workload.name for m in voters))}"
    )
    return f"{spec.rules.votes} of {len(voters)}{sets}"


def _shards(members: int, shards: int) -> str:
    """Return e.g. "3 shards, each with a primary and one copy: one of them is enough, and 2 of 3 primaries for a takeover"."""
    copies = members // shards - 1
    if not copies:
        alone = shards - members % shards
        which = "without copies" if alone == shards else f"{_number(alone)} of them without a copy"
        return f"{shards} shards, {which}: nobody takes over there"
    each = f"{shards} shards, each with a primary and {_copies(copies)}"
    return f"{each}: one of them is enough, and {shards // 2 + 1} of {shards} primaries for a takeover"


def _needed(needed: int, members: int) -> str:
    return f"one of {members} is enough" if needed == 1 else f"{needed} of {members} must serve"


def _number(number: int) -> str:
    return "one" if number == 1 else str(number)


def _copies(number: int) -> str:
    return "one copy" if number == 1 else f"{number} copies"


def _takeover(spec: Application) -> str:
    killed, hung = (spec.rules.takeover.get(loss) for loss in ("killed", "hung"))
    if spec.is_single or killed is None or not killed[1]:
        return ""
    text = f"takeover after {_range(killed)}"
    if hung is not None and hung[0] > 2 * killed[1]:
        text += f", {_range(hung)} if its machine is lost"
    return text


def _range(between: Range) -> str:
    low, high = (short_duration(d) for d in between)
    return high if low == high or between[0] * 10 < between[1] else f"{low} to {high}"


def _settings(spec: Application) -> str:
    """The settings that count, each with its place unless it is the default."""
    if spec.is_single:
        return ""
    found = {name: value for name, value in spec.recognised.settings.items() if value.where}
    used = {name for wait in spec.software.takeover.values() for name in wait.settings} | {spec.software.copies}
    shown = {**{n: spec.recognised.settings[n] for n in sorted(used - {""})}, **found}
    texts = {name: _setting(name, value, bool(spec.software.settings[name].unit)) for name, value in shown.items()}
    read = [f"{texts[name]} from {value.where}" for name, value in shown.items() if value.where]
    defaults = [texts[name] for name, value in shown.items() if not value.where]
    return ", ".join((*read, f"{join_words(defaults)} by default") if defaults else read)


def _setting(name: str, value: Value, is_duration: bool) -> str:
    duration = round(value.number * SECOND)
    number = short_duration(duration) if duration >= SECOND else duration_text(duration)
    text = number if is_duration else f"{value.number:g}"
    return f"{name.replace('-', ' ')} {text}"
