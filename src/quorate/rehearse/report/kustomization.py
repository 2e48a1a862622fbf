"""The fixes as files: a kustomization with a patch for each changed object, and values for the charts."""

from collections.abc import Sequence

from quorate.kube import Obj, go_yaml
from quorate.kube.objects import name_of
from quorate.model.fix import Edit, merged
from quorate.model.manifests import Manifest
from quorate.model.workload import namespace_of
from quorate.rehearse.fix_evaluation import EvaluatedFix
from quorate.rehearse.fixes import strategic_patch

KUSTOMIZATION = "kustomization.yaml"
MANIFESTS = "manifests.yaml"


def kustomization(changes: Sequence[Edit], manifests: Sequence[Manifest], base: str = "") -> dict[str, str]:
    """Return the files, by their names.

    manifests   the objects as they were given, each once
    base        the folder of a kustomization that has these objects, relative to the new one; "": copy them
    """
    files = {} if base else {MANIFESTS: _yaml([m.obj for m in manifests])}
    given = {_identity(m.obj) for m in manifests}
    resources, patches = [base or MANIFESTS], []
    for change in changes:
        name = f"{change.new['kind'].lower()}-{name_of(change.new)}.yaml"
        if change.old is None:
            resources.append(name)
            files[name] = _yaml([change.new])
        elif _identity(change.old) in given:
            patches.append({"path": name})
            files[name] = _yaml([strategic_patch(change)])
    head = {"apiVersion": "kustomize.config.k8s.io/v1beta1", "kind": "Kustomization"}
    return {
        KUSTOMIZATION: _yaml([{**head, "resources": resources, **({"patches": patches} if patches else {})}]),
        **files,
    }


def values_files(fixes: Sequence[EvaluatedFix]) -> dict[str, str]:
    """Return a file of values for each release of a chart, by its name, with a comment that names the fixes it leaves out."""
    files = {}
    # By rank, as they were tested together: two fixes may set the same value.
    offers = [(f, f.values) for f in sorted(fixes, key=lambda f: f.proposal.rank) if f.values is not None]
    for release in dict.fromkeys(values.release for _, values in offers if values.values):
        own = [(f.proposal, values) for f, values in offers if values.release == release]
        parts = [(part, values) for fix, values in own for part in fix.parts]
        missing = [
            f"# Not here, as the chart has no known value for it: {p.fix.title}\n"
            for p, v in parts
            if p.check not in v.ids
        ]
        values = merged(*(v.values for _, v in own))
        heading = next(v.heading for _, v in own if v.values)
        head = f"# Fixes {heading}.\n# Give this file to helm after your own values.\n"
        files[f"values-{release}.yaml"] = "".join((head, *missing, go_yaml.dump(values)))
    return files


def _identity(obj: Obj) -> tuple[str, str, str]:
    return obj["kind"], namespace_of(obj), obj["metadata"].get("name") or ""


def _yaml(objects: Sequence[Obj]) -> str:
    return "---\n".join(go_yaml.dump(o) for o in objects)
