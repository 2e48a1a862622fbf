"""The $names in the expressions of policies. What is known about software and drivers comes from where the checks have it."""

import json
from collections.abc import Callable, Iterable
from string import Template

from quorate.checks.storage.claims import EXPANDING, IN_SEVERAL_ZONES, ZONAL
from quorate.software.entry import Catalogue, Software, catalogue, per_catalogue

POD = "object.spec.template.spec"


def expanded(expression: str) -> str:
    """Return CEL on one line. Raises KeyError for a $name that does not exist."""
    return " ".join(Template(expression).substitute(_terms()).split())


@per_catalogue
def _terms(_: Catalogue) -> dict[str, str]:
    anti_affinity = f"{POD}.?affinity.?podAntiAffinity"
    without_data = _runs(lambda s: not s.storage.holds_data)
    either = _runs_one_of(_images(lambda s: not s.storage.holds_data) & _images(lambda s: s.storage.holds_data))
    return {
        "pod": POD,
        "labels": "object.spec.template.metadata.labels",
        "placement_rules": f"""(
            dyn({anti_affinity}.?requiredDuringSchedulingIgnoredDuringExecution.orValue([]))
            + dyn({anti_affinity}.?preferredDuringSchedulingIgnoredDuringExecution.orValue([]).map(p, p.podAffinityTerm))
            + dyn({POD}.?topologySpreadConstraints.orValue([])))""",
        "keeps_data": f"(size(object.spec.?volumeClaimTemplates.orValue([])) > 0 && !{without_data})",
        "may_have_a_role_without_data": f"({either} && (has({POD}.containers[0].command) || has({POD}.containers[0].args)))",
        "runs_voter": _runs(lambda s: s.failover.votes == "majority" and s.leadership == "elected"),
        "runs_joiner": _runs(lambda s: s.members.starts_in_order),
        "runs_sole_server": _runs_one_of(_images(lambda s: bool(s.storage.second_server))),
        "zonal_drivers": _list(ZONAL),
        "expanding_drivers": _list(EXPANDING),
        "in_several_zones": f"'(?i){IN_SEVERAL_ZONES.pattern}'",
    }


def _runs(holds: Callable[[Software], bool]) -> str:
    """Return CEL: whether the first container has an image for all of whose uses this holds.

    An image that names its software only together with a setting or a port is left out, as is a longer name such as redis-exporter.
    """
    signs = (sign for software in catalogue().values() for sign in software.recognise)
    certain = {image for sign in signs if not (sign.text or sign.ports) for image in sign.images}
    return _runs_one_of(certain - _images(lambda software: not holds(software)))


def _images(holds: Callable[[Software], bool]) -> set[str]:
    return {
        image
        for software in filter(holds, catalogue().values())
        for sign in software.recognise
        for image in sign.images
    }


def _runs_one_of(names: set[str]) -> str:
    return f"{POD}.containers[0].image.matches('(^|/)({'|'.join(sorted(names))})([:@][^/]*)?$')"


def _list(texts: Iterable[str]) -> str:
    return json.dumps(sorted(texts)).replace('"', "'")
