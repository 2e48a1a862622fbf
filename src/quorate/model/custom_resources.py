"""Custom resources that look stateful. If no data file translates one, it is reported as not judged, never as passed."""

import re
from collections.abc import Container, Iterator
from itertools import islice
from typing import Any

from quorate.kube import Obj
from quorate.kube.objects import field_at, owners_of
from quorate.kube.regexes import lazy_regex
from quorate.model.evidence import Evidence
from quorate.model.manifests import group_and_kind, is_custom, name_of
from quorate.model.not_judged import NotJudged
from quorate.model.operators.equivalent_sets import OWN_SETS
from quorate.model.operators.translation import not_translated
from quorate.model.workload import namespace_of
from quorate.software.configuration import image_name, names_server
from quorate.software.servers import images_where

WITHOUT_MEMBERS = lazy_regex(
    r"(?:services\.k8s\.aws|cloud\.google\.com|azure[\w.]*|aiven\.io|crossplane\.io|upbound\.io|x-k8s\.io|argoproj\.io|tekton\.dev)/"
    r"|(?:Backup|Restore|Snapshot|Schedule|Job|Run|Request|Task|Template|Class|Policy|Profile|Config|Configuration|Definition"
    r"|Version|Source|Destination|Migration|Import|Export|Monitor|Agent|Runner|RunnerSet|RunnerDeployment|Autoscaler|Pool|PodSet|Volume|Claim)s?$"
)
"""Matches "group/Kind" of cloud services, machines, pipelines, and resources that only describe, copy or serve data."""
FOREIGN = frozenset(
    {"values", "valuesObject", "forProvider", "patches", "config", "labels", "annotations", "matchLabels"}
)
"""Keys whose subtrees describe other objects."""
REPLICAS = lazy_regex(
    r"(?i)(?:replicas|replicaCount|instances|members|servers|nodes|^size|clusterSize|^count|nodeCount)$"
)
STORAGE = lazy_regex(
    r"(?i)^storage(?:Class|Size|Spec|Capacity|Volume|$)|^persistence$|^pvc$|^(?:disk|volume)Size|^dataDir"
    r"|^persistentVolume$|^persistenceEnabled$|^data(?:Volume|Store)|^volume$"
)
CLAIM_TEMPLATE = lazy_regex(r"(?i)(?:VolumeClaim|pvc)(?:Template|Spec)s?$|^accessModes$")
WHOLE = lazy_regex(
    r"(?:db)?(?:cluster|datacenter|server|instance|installation|ensemble|deployment|service|set|stack|cloud|db)?"
)
"""Suffixes of a product name in a kind that runs the product: CassandraDatacenter, but not CassandraKeyspace."""
MAX_FIELDS = 5000


def unknown_stateful(evidence: Evidence, translated: Container[tuple[str, str]] = ()) -> list[NotJudged]:
    """Return the custom resources of manifests that look stateful, unless their (group, kind) is `translated`.

    One that was exported together with the objects that its operator created is skipped: those objects are judged.
    """
    if evidence.is_live:
        return []
    made = (obj for resource in evidence.objects.resources() for obj in evidence.list(resource))
    owners = {(ref.get("kind"), namespace_of(obj), ref.get("name")) for obj in made for ref in owners_of(obj)}
    return [
        not_translated(manifest, f"it {sign}, and Quorate has no model of its operator")
        for manifest in evidence.manifests
        if group_and_kind(manifest.obj) not in translated
        and (sign := looks_stateful(manifest.obj))
        and (manifest.obj["kind"], namespace_of(manifest.obj), name_of(manifest.obj)) not in owners
    ]


def looks_stateful(obj: Obj) -> str:
    """Return why an operator probably runs members with data for this object: "has replicas and storage"; else ""."""
    group, kind = group_and_kind(obj)
    if not is_custom(obj) or (f"{group}/", kind) in OWN_SETS or WITHOUT_MEMBERS.search(f"{group}/{kind}"):
        return ""
    fields = list(islice(_fields(obj.get("spec")), MAX_FIELDS))
    has_replicas = any(REPLICAS.search(key) and type(value) is int for key, value in fields)
    has_storage = any(STORAGE.search(key) for key, _ in fields)
    if any(CLAIM_TEMPLATE.search(key) for key, _ in fields):
        return "has a template for PVCs"
    if has_replicas and has_storage:
        return "has replicas and storage"
    images = [image_name({"image": v}) for key, v in fields if key.lower().endswith("image") and isinstance(v, str)]
    has_members = has_replicas or has_storage
    sections = {key for key, value in fields if isinstance(value, dict)}.intersection(field_at(obj, "spec"))
    words = [word.lower() for word in re.findall("[A-Z][a-z]+[A-Z]*$|[A-Z][a-z]+", kind)]
    products = images_where(lambda entry: entry.storage.holds_data and not entry.storage.only_in_volumes)
    for product in sorted(products, key=lambda name: not group.startswith(name)):  # the vendor's name comes later
        rest = kind.lower().removeprefix(product.removesuffix("db"))
        # A kind that is only the product's name may be a logical database in a server that runs elsewhere.
        is_named = rest != kind.lower() and WHOLE.fullmatch(rest) and (rest or has_members)
        is_mentioned = any(names_server(name, product) for name in (group, *images))
        # A cluster of a product may be named after its operator or its edition.
        is_cluster = re.search("Cluster$|Server(?=[A-Z])", kind) and (is_mentioned or product in (*sections, *words))
        if is_named or (has_members and (is_cluster or (is_mentioned and WHOLE.fullmatch(kind.lower())))):
            return f"runs {product}"
    return ""


def _fields(spec: Any) -> Iterator[tuple[str, Any]]:
    """Yield all nested keys with their values, upper levels first. Empty and disabled ones are skipped."""
    queue = [("", spec)]
    for key, value in queue:
        if isinstance(value, dict):
            if value.get("enabled") is False:
                continue
            queue += [(str(k), v) for k, v in value.items() if v and k not in FOREIGN]
        elif isinstance(value, list):
            queue += [("", item) for item in value]
        yield key, value
