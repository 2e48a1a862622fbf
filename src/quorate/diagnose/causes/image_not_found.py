"""The image, or its tag, is not in its registry."""

from quorate.diagnose.case import Case, names
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.images import (
    NEVER_PUSHED,
    assess,
    failing_pulls,
    is_unknown_repository,
    moved_image,
    pods_running_image,
    pull_error,
    similar_registry,
    similar_repository,
)
from quorate.diagnose.log_advice import meaning_of
from quorate.diagnose.rollback import advice_with_rollback
from quorate.model.command import placeholder
from quorate.model.fix import patch_container

ID = "image-not-found"
TITLE = "The image cannot be found"
NEEDS = ("pods", "events")
EXPLAINS = ("progress-deadline", "unhealthy-surge", "not-ready", "bootstrap-deadlock")


def detect(case: Case) -> Hypothesis | None:
    for pull in failing_pulls(case):
        kind = pull_error(case, pull)
        if kind not in ("not-found", "damaged", ""):
            continue
        assessment = assess(pull, 0.93 if kind else 0.7)
        if not kind:
            assessment.missing("the kubelet does not say why the pull fails; a wrong name or tag is the usual reason")
        running = pods_running_image(case, pull)
        if running:
            assessment.contradicts(0.15, f"{running[0]} runs this image, so it exists or did exist")
        misspelt = similar_registry(case, pull)
        similar = misspelt or similar_repository(case, pull)
        if similar:
            seen = f"pull from {misspelt.partition('/')[0]}" if misspelt else f"run {similar}"
            assessment.supports(0.4, f"other pods {seen}, whose name is almost the same")
        moved = moved_image(pull.image) if kind == "not-found" and not similar else ""
        hint = (
            f". Perhaps {similar} is meant"
            if similar
            else f". Its makers have moved such images to {moved}"
            if moved
            else ""
        )
        similar = similar or moved
        if not similar and is_unknown_repository(pull):
            hint = f". {NEVER_PUSHED}"
        # Where the registry has the image, the runtime says what else is wrong.
        meaning = None
        if kind != "not-found":
            found = (meaning_of(case.evidence, m) for m in pull.newest_first)
            meaning = next((m for m in found if m is not None and m.is_exact), None)
        advice = advice_with_rollback(
            case,
            meaning.advice
            if meaning is not None and meaning.advice
            else f"Set an image that exists instead of {pull.image}{hint}",
            patch_container(case.obj, pull.first.container, image=similar)
            if similar
            else patch_container(case.obj, pull.first.container, image=placeholder("image:tag")),
        )
        image = pull.image if pull.image.startswith("its ") else f"image {pull.image}"
        problem = {"not-found": "does not exist in its registry", "damaged": "is damaged or of an unknown format"}
        sentence = f"{names(pull.pods)} cannot start: {image} {problem.get(kind, 'cannot be pulled')}"
        if misspelt:
            sentence = f"{names(pull.pods)} cannot start: the registry in {image} is misspelt: other pods pull from {misspelt.partition('/')[0]}"
        sentence += f" any more: it was moved to {moved}" if moved else ""
        title = TITLE if meaning is None else meaning.title(TITLE)
        return assessment.finding(ID, title, sentence, objects=[p.label for p in pull.pods], advice=advice)
    return None
