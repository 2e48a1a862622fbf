"""Which StatefulSets and Deployments form one application."""

import re
from collections.abc import Sequence
from dataclasses import replace

from quorate.model.application import Application, Judgement
from quorate.model.replication import START, TAKEOVER, SoftwareSet, spec_of
from quorate.model.workload import missing_service, services_of, workload_of
from quorate.simulator.runtime.plan import Obj
from quorate.software.configuration import configuration_of, names_server
from quorate.software.entry import Software, catalogue
from quorate.software.recognition import UNKNOWN, SettingError, as_software, recognise

JUDGED_AS = "quorate.dev/judged-as"
"""Annotation on a StatefulSet: its software, an id of the catalogue."""
SETTINGS = "quorate.dev/settings"
"""Annotation on a StatefulSet: settings of its software, e.g. "takeover=10s,start=30s"."""
CHOSEN = "your choice"
CONSENSUS, INTERCHANGEABLE = "consensus", "interchangeable"
"""The entries for unknown software of which somebody has said how many members must serve: several, or one."""


def application_specs(stateful_sets: Sequence[Obj], objects: Sequence[Obj], judgement: Judgement) -> list[Application]:
    """Return the applications of these StatefulSets and Deployments, in their order. `objects`: all objects of the manifests.

    Raises AnnotationError and SettingError.
    """
    return applications_of([software_set(s, objects, judgement) for s in stateful_sets], judgement)


def applications_of(found: Sequence[SoftwareSet], judgement: Judgement) -> list[Application]:
    """Return the applications that these sets form. Raises SettingError."""
    unknown = set(judgement.settings) - {TAKEOVER, START} - {name for f in found for name in f.recognised.settings}
    if unknown:
        known = sorted({TAKEOVER, START} | {name for f in found for name in f.recognised.settings})
        raise SettingError(f"no such setting: {', '.join(sorted(unknown))} (there are {', '.join(known)})")
    found = [_with_settings_of_stores(_as_primary(f, found), found) for f in found]
    groups = [[s for s in group if s.workload.replicas] for group in _with_watchers(_groups(found))]
    return [spec_of(sorted(group, key=_order)) for group in groups if group]


# -- software


def software_set(stateful_set: Obj, objects: Sequence[Obj], judgement: Judgement) -> SoftwareSet:
    """Recognise the software of a StatefulSet or Deployment. Raises AnnotationError and SettingError."""
    workload = workload_of(stateful_set, judgement.quorum, objects)
    configuration = configuration_of(stateful_set, objects)
    annotations = stateful_set["metadata"].get("annotations") or {}
    wanted = (judgement.software or annotations.get(JUDGED_AS, "")).lower()
    if wanted and wanted not in catalogue():
        raise SettingError(f'software "{wanted}" is not known (there are {", ".join(sorted(catalogue()))})')
    found = as_software(catalogue()[wanted], configuration, CHOSEN) if wanted else recognise(configuration)
    if found.software.id == UNKNOWN and workload.has_quorum:
        found = as_software(
            catalogue()[CONSENSUS if workload.quorum > 1 else INTERCHANGEABLE], configuration, "its quorum"
        )
    settings = {**_pairs(annotations.get(SETTINGS, "")), **judgement.settings}
    if found.software.only_in_volumes and not workload.has_volumes:
        found = replace(found, software=replace(found.software, holds_data=False))
    recognised = found.with_settings(settings)
    software = recognised.software
    alone = (
        software.starts_alone or software.votes in ("one", "elsewhere") or software.leadership in ("fixed", "separate")
    )
    workload = replace(workload, probe_tells=recognised.probe_tells(), starts_alone=alone and software.known)
    if software.known and software.leadership != "separate" and not software.any_name and workload.replicas > 1:
        workload = replace(workload, missing_service=missing_service(stateful_set, objects, is_group=True))
    if workload.kind == "Deployment" and workload.shared_claim and software.second_server and workload.replicas:
        workload = replace(workload, replicas=1, quorum=1)  # only one server can work on the data
    return SoftwareSet(stateful_set, workload, recognised, settings, frozenset(services_of(stateful_set, objects)))


def _as_primary(one: SoftwareSet, found: Sequence[SoftwareSet]) -> SoftwareSet:
    """Take a server for the primary of another StatefulSet whose members copy it: only their configuration says so."""
    if one.recognised.software.leadership != "separate":
        return one
    for other in found:
        software = other.recognised.software
        is_near = other.workload.namespace == one.workload.namespace
        if software.leadership == "fixed" and _runs(one, software) and is_near and _names_members(other, one):
            recognised = as_software(software, one.recognised.configuration, other.workload.name)
            return replace(one, recognised=recognised, is_copied=True)
    return one


def _runs(one: SoftwareSet, software: Software) -> bool:
    """Whether its server could be this software, by the name of its image."""
    names = {name for sign in software.recognise for name in sign.images}
    return any(names_server(image, name) for image in one.recognised.configuration.images[:1] for name in names)


def _with_settings_of_stores(one: SoftwareSet, found: Sequence[SoftwareSet]) -> SoftwareSet:
    """Read the settings that its own configuration lacks where the software stands on which it depends: Sentinels, for example."""
    stores = [
        f.recognised.configuration
        for f in found
        if f.recognised.software.id in one.recognised.software.depends_on
        and f.workload.namespace == one.workload.namespace
    ]
    return replace(one, recognised=one.recognised.with_missing_settings(stores))


def _pairs(text: str) -> dict[str, str]:
    """Read "takeover=10s,start=30s"."""
    pairs = (part.partition("=") for part in text.split(",") if part.strip())
    return {name.strip(): value.strip() for name, _, value in pairs}


# -- groups


def _groups(found: Sequence[SoftwareSet]) -> list[list[SoftwareSet]]:
    """Group the StatefulSets whose members belong together."""
    groups: list[list[SoftwareSet]] = []
    for one in found:
        related = [g for g in groups if any(_belong_together(one, other) for other in g)]
        joined = [*(s for g in related for s in g), one]
        groups = [joined if related and g is related[0] else g for g in groups if g not in related[1:]]
        groups += [] if related else [joined]
    return groups


def _with_watchers(groups: Sequence[list[SoftwareSet]]) -> list[list[SoftwareSet]]:
    """Join groups with those that watch them and decide on their takeovers, unless these watch several."""
    out = list(groups)
    for summary in (s for s in catalogue().summaries.values() if s.watchers):
        for watchers in [g for g in groups if g[0].recognised.software.id == summary.watchers]:
            software = catalogue()[summary.id]
            watched = [i for i, g in enumerate(out) if any(_is_watched(s, w, software) for s in g for w in watchers)]
            for i in watched:
                out[i] = [_as_watched(s, software, watchers) for s in out[i]]
            if len(watched) == 1:
                out[watched[0]] += [replace(w, watches=True) for w in watchers]
                out.remove(watchers)
    return out


def _is_watched(one: SoftwareSet, watcher: SoftwareSet, software: Software) -> bool:
    is_near = one.workload.namespace == watcher.workload.namespace
    is_other = one.recognised.software is not watcher.recognised.software and one.recognised.by != CHOSEN
    return (
        is_near and is_other and _runs(one, software) and (_names_members(one, watcher) or _names_members(watcher, one))
    )


def _as_watched(one: SoftwareSet, software: Software, watchers: Sequence[SoftwareSet]) -> SoftwareSet:
    configurations = [w.recognised.configuration for w in watchers]
    recognised = as_software(software, one.recognised.configuration, watchers[0].workload.name)
    recognised = recognised.with_missing_settings(configurations)
    return replace(one, recognised=recognised.with_settings(one.settings))


def _belong_together(one: SoftwareSet, other: SoftwareSet) -> bool:
    """Whether both run the same software and name the same cluster, or one names members of the other."""
    software = one.recognised.software
    if software is not other.recognised.software or not software.known or software.leadership == "separate":
        return False
    if one.workload.namespace != other.workload.namespace:
        return False
    (name, is_given), (other_name, other_is_given) = one.cluster_name, other.cluster_name
    if is_given and other_is_given and name != other_name:
        return False  # such as the shards of a database, which know each other's members
    if _names_members(one, other) or _names_members(other, one):
        return True
    if name != other_name or (_lists_only_own_members(one, other) and _lists_only_own_members(other, one)):
        return False
    service = one.obj["spec"].get("serviceName")
    return bool(service and service == other.obj["spec"].get("serviceName")) or (
        name != "" and _same_instance(one, other)
    )


def _names_members(one: SoftwareSet, other: SoftwareSet) -> bool:
    """Whether the configuration of one contains the host name of a member, or of a Service, of the other."""
    own = {one.obj["spec"].get("serviceName"), *one.services}
    services = {other.obj["spec"].get("serviceName") or other.workload.name, *other.services} - own
    if not any(name.lower() in one.own_text for name in (*services, f"{other.workload.name}-")):
        return False  # as for most pairs of a large namespace; a pattern for each would take seconds to compile
    names = "|".join(map(re.escape, sorted(services)))
    pattern = rf"(?<![\w.-]){re.escape(other.workload.name)}-\d+\.|[=@/\s\"',](?:{names})(?=[.:\"',\s]|$)"
    return bool(services) and one.recognised.configuration.find(pattern, own=True) is not None


def _lists_only_own_members(one: SoftwareSet, other: SoftwareSet) -> bool:
    """Whether its configuration names several of its own pods, as the list of a group's first members does, and not the other's."""
    if any(f"{other.workload.pod_name(o)}.".lower() in one.own_text for o in other.workload.ordinals[:1]):
        return False
    return sum(f"{one.workload.pod_name(o)}.".lower() in one.own_text for o in one.workload.ordinals[:2]) == 2


def _same_instance(one: SoftwareSet, other: SoftwareSet) -> bool:
    """Whether only a number tells their names apart, or their pods have the same value of a label that names an application."""
    if len({re.sub(r"\d+", "", s.workload.name) for s in (one, other)}) == 1:
        return True
    labels = [(s.obj["spec"]["template"].get("metadata") or {}).get("labels") or {} for s in (one, other)]
    keys = ("app.kubernetes.io/instance", "release", "app", "cluster", "component")
    return any(labels[0].get(key) is not None and labels[0].get(key) == labels[1].get(key) for key in keys)


def _order(one: SoftwareSet) -> tuple[bool, bool, int]:
    """The primary first, arbiters last, and those with more members before those with fewer."""
    is_primary = one.is_copied or one.plays(one.recognised.software.primary)
    return not is_primary, one.is_arbiter, -one.workload.replicas
