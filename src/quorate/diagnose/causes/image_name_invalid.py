"""The image's name is not a valid reference."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.images import assess, failing_pulls, pull_error
from quorate.diagnose.rollback import advice_with_rollback
from quorate.model.command import placeholder
from quorate.model.fix import patch_container

ID = "image-name-invalid"
TITLE = "The image's name is not valid"
NEEDS = ("pods",)
EXPLAINS = ("progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock")


def detect(case: Case) -> Hypothesis | None:
    for pull in failing_pulls(case):
        if pull_error(case, pull) != "name":
            continue
        sentence = f"{names(pull.pods)} cannot start: {pull.image!r} is not a valid image name"
        command = patch_container(case.obj, pull.first.container, image=placeholder("image:tag"))
        advice = advice_with_rollback(case, "Write the image as registry/repository:tag, in lower case", command)
        return assess(pull, 0.96).finding(ID, TITLE, sentence, objects=[p.label for p in pull.pods], advice=advice)
    return None
