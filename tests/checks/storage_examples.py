"""What the tests of the checks of storage share: the examples as objects to change, and detection without simulation."""

from copy import deepcopy

from tests.audit.auditing import cluster, example_file, manifests

from quorate.checks.registry import check_named
from quorate.checks.scope import scopes_of
from quorate.kube import Obj, go_yaml
from quorate.kube.clock import DAY, EPOCH
from quorate.model.evidence import Evidence
from quorate.model.finding import Finding

NOW = EPOCH + 59 * DAY
"""The first of March, the time of the examples."""


def yaml_objects(text: str) -> list[Obj]:
    """Return the objects, also those of a List, without the summary of a kubelet."""
    documents = map(go_yaml.load, text.split("\n---\n"))
    return [obj for document in documents for obj in document.get("items", [document]) if "kind" in obj]


class Example(list[Obj]):
    """The objects of an example."""

    def __init__(self, check: str, name: str = "found") -> None:
        super().__init__(yaml_objects(example_file(check, name).read_text()))
        self.check = check

    def the(self, kind: str, position: int = 0) -> Obj:
        return [o for o in self if o["kind"] == kind][position]

    def copied(self, kind: str, name: str) -> Obj:
        """Add a copy of the first object of this kind, and return it."""
        obj = deepcopy(self.the(kind))
        obj["metadata"] |= {"name": name, **({"uid": name} if "uid" in obj["metadata"] else {})}
        self.append(obj)
        return obj

    @property
    def template(self) -> Obj:
        """The spec of the set's claim template."""
        spec: Obj = self.the("StatefulSet")["spec"]["volumeClaimTemplates"][0]["spec"]
        return spec

    @property
    def pod_spec(self) -> Obj:
        spec: Obj = self.the("StatefulSet")["spec"]["template"]["spec"]
        return spec

    @property
    def input(self) -> Evidence:
        return cluster(self, NOW) if "uid" in self[0]["metadata"] else manifests(self)

    def findings(self) -> list[Finding]:
        found = detected(self.input, self.check)
        assert not any(f.is_undecided for f in found)
        return list({f.key: f for f in found if not f.is_undecided}.values())


def detected(given: Evidence, check: str) -> list[Finding]:
    return [found for scope in scopes_of(given) for found in check_named(check).detect(scope)]


def live_database(check: str = "") -> Example:
    """A cluster with a set of one member, its pod, claim, volume and class, and two nodes."""
    objects = Example("volume-limit", "clean")
    objects.append(Example("storage-class-missing", "clean").the("StorageClass"))
    objects.check = check
    return objects
