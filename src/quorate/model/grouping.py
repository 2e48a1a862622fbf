"""Which workloads form one application."""

import re
from collections.abc import Sequence
from contextlib import suppress

from quorate.model.workload import CHOSEN, Workload
from quorate.software.entry import Software, catalogue
from quorate.software.recognition import SettingError, as_software


def grouped(workloads: Sequence[Workload]) -> list[list[Workload]]:
    """Return the workloads with members by application, each with the main one first. It sets their roles and software."""
    replicas = [w for w in workloads if w.own.software.leadership == "fixed"]
    for workload in workloads:
        _recognise_as_primary(workload, replicas)
        if needed := workload.recognised.software.depends_on:
            # Its settings may stand where that software runs: in the Sentinels, for example.
            stores = (w for w in workloads if w.own.software.id in needed and w.namespace == workload.namespace)
            workload.recognised = workload.recognised.with_missing_settings([w.own.configuration for w in stores])
    groups = ([w for w in group if w.replicas] for group in _with_watchers(_groups(workloads)))
    return [sorted(group, key=_order) for group in groups if group]


def _recognise_as_primary(one: Workload, replicas: Sequence[Workload]) -> None:
    """Take a server for the primary of another StatefulSet whose members replicate from it: only their configuration says so."""
    for other in replicas if one.own.software.leadership == "separate" else ():
        if (
            other.namespace == one.namespace
            and one.may_run(other.own.software.recognise)
            and _names_members(other, one)
        ):
            one.recognised, one.is_copied = as_software(other.own.software, one.own.configuration, other.name), True
            return


def _groups(workloads: Sequence[Workload]) -> list[list[Workload]]:
    """Group the workloads whose members belong together."""
    groups: list[list[Workload]] = []
    for one in workloads:
        software = one.recognised.software
        is_alone = not software.known or software.leadership == "separate"
        related = [] if is_alone else [g for g in groups if any(_belong_together(one, other) for other in g)]
        for group in related[1:]:
            related[0] += group
            groups.remove(group)
        if related:
            related[0].append(one)
        else:
            groups.append([one])
    return groups


def _with_watchers(groups: list[list[Workload]]) -> list[list[Workload]]:
    """Join groups with those that watch them and decide on their failovers, unless these watch several."""
    for software in (s for s in catalogue().values() if s.failover.watchers):
        for watchers in [g for g in groups if g[0].recognised.software.id == software.failover.watchers]:
            watched = [g for g in groups if any(_is_watched(one, w, software) for one in g for w in watchers)]
            for one in (one for group in watched for one in group):
                found = as_software(software, one.own.configuration, watchers[0].name)
                one.recognised = found.with_missing_settings([w.own.configuration for w in watchers])
                with suppress(SettingError):
                    one.recognised = one.recognised.with_settings(one.settings)
            if len(watched) == 1:
                groups.remove(watchers)
                watched[0] += watchers
                for watcher in watchers:
                    watcher.watches = True
    return groups


def _is_watched(one: Workload, watcher: Workload, software: Software) -> bool:
    is_other = one.recognised.software is not watcher.recognised.software and one.recognised.by != CHOSEN
    may_be = one.namespace == watcher.namespace and is_other and one.may_run(software.recognise)
    return may_be and (_names_members(one, watcher) or _names_members(watcher, one))


def _belong_together(one: Workload, other: Workload) -> bool:
    """Whether both run the same software and name the same cluster, or one names members of the other."""
    if one.recognised.software is not other.recognised.software or one.namespace != other.namespace:
        return False
    (name, is_given), (other_name, other_is_given) = one.cluster_name, other.cluster_name
    if is_given and other_is_given and name != other_name:
        return False  # such as the shards of a database, which know each other's members
    if _names_members(one, other) or _names_members(other, one):
        return True
    service = one.obj["spec"].get("serviceName")
    shares_service = bool(service and service == other.obj["spec"].get("serviceName"))
    if name != other_name or not (shares_service or (name and _same_instance(one, other))):
        return False
    return not (_lists_only_own_members(one, other) and _lists_only_own_members(other, one))


def _names_members(one: Workload, other: Workload) -> bool:
    """Whether the configuration of one contains the host name of a member, or of a Service, of the other."""
    if not any(map(one.own_text.__contains__, other.host_words)):
        return False  # as for most pairs of a large namespace; a pattern for each would take seconds to compile
    own = {one.obj["spec"].get("serviceName"), *one.service_names}
    services = {other.obj["spec"].get("serviceName") or other.name, *other.service_names} - own
    names = "|".join(map(re.escape, sorted(services)))
    pattern = rf"(?<![\w.-]){re.escape(other.name)}-\d+\.|[=@/\s\"',](?:{names})(?=[.:\"',\s]|$)"
    return bool(services) and one.own.configuration.find(pattern, own=True) is not None


def _lists_only_own_members(one: Workload, other: Workload) -> bool:
    """Whether its configuration names several of its own pods, as the list of a group's first members does, and not the other's."""
    if any(f"{other.pod_name(o)}.".lower() in one.own_text for o in other.ordinals[:1]):
        return False
    return sum(f"{one.pod_name(o)}.".lower() in one.own_text for o in one.ordinals[:2]) == 2


def _same_instance(one: Workload, other: Workload) -> bool:
    """Whether only a number tells their names apart, or their pods have the same value of a label that names an application."""
    if len({re.sub(r"\d+", "", w.name) for w in (one, other)}) == 1:
        return True
    keys = ("app.kubernetes.io/instance", "release", "app", "cluster", "component")
    return any(key in one.pod_labels and one.pod_labels[key] == other.pod_labels.get(key) for key in keys)


def _order(one: Workload) -> tuple[bool, bool, int]:
    """The primary first, arbiters last, and those with more members before those with fewer."""
    return not (one.is_copied or one.plays(one.recognised.software.members.primary_if)), one.is_arbiter, -one.size
