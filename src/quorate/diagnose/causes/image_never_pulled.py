"""The pull policy is Never, and the node does not have the image."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.images import assess, failing_pulls, pull_error
from quorate.kube.owners import WORKLOADS
from quorate.model.fix import Fix, patch_pod_spec
from quorate.model.unseen import UNNAMED_CONTAINER

ID = "image-never-pulled"
TITLE = "The image is not on the node, and must not be pulled"
NEEDS = ("pods",)
EXPLAINS = ("progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock")


def detect(case: Case) -> Hypothesis | None:
    for pull in failing_pulls(case):
        if pull_error(case, pull) != "never":
            continue
        node = pull.first.node or "the node"
        sentence = f"{names(pull.pods)} cannot start: {pull.image} is not on {node}, and imagePullPolicy is Never"
        advice = Fix(
            "Allow the pull (imagePullPolicy: IfNotPresent), or load the image onto every node. What docker build has made on your machine is not there by "
            "itself: minikube image load, kind load docker-image, k3d image import",
            (patch_pod_spec(case.ref, containers=[{"name": pull.first.container, "imagePullPolicy": "IfNotPresent"}]),)
            if case.kind in WORKLOADS and pull.first.container != UNNAMED_CONTAINER
            else (),
        )
        return assess(pull, 0.96).finding(ID, TITLE, sentence, objects=[p.label for p in pull.pods], advice=advice)
    return None
