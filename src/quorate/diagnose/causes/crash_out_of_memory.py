"""A container is killed repeatedly because it runs out of memory."""

import re
from fractions import Fraction

from quorate.diagnose.capacity import format_quantity
from quorate.diagnose.case import Case, names
from quorate.diagnose.connections.correction import correct_setting
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.crashes import assess, largest_crash, log_command
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.limit_range import has_default_limit
from quorate.diagnose.logged_problems import explained, logged
from quorate.diagnose.runtime_memory import SHARE, leaves_too_little, runtime_limit
from quorate.kube.quantity import add, parse
from quorate.model.command import placeholder
from quorate.model.fix import Fix, Remedy, Step, set_resources
from quorate.model.unseen import UNSEEN_EXIT_CODE
from quorate.model.wording import verb

ID = "crash-out-of-memory"
TITLE = "The container runs out of memory"
NEEDS = ("pods", "events")
EXPLAINS = (
    "heap-exhausted",
    "init-stuck",
    "crash-signal",
    "crash-application",
    "progress-deadline",
    "unhealthy-surge",
    "not-ready",
    "bootstrap-deadlock",
)


def detect(case: Case) -> Hypothesis | None:
    crash = largest_crash(
        case,
        lambda c: c.exit is not None and (c.exit.reason == "OOMKilled" or (c.exit.code == 137 and not c.killed_by)),
        with_init=True,
    )
    if crash is None or crash.exit is None:
        return _told(case)
    pod = crash.first
    limit = ((pod.container_spec().get("resources") or {}).get("limits") or {}).get("memory")
    killed = crash.exit.reason == "OOMKilled"
    assessment = assess(case, crash, 0.94 if killed else 0.55)
    if not killed:
        assessment.missing("SIGKILL without the reason OOMKilled: something else may have killed it")
    if logged(case, "out-of-memory") is not None:
        assessment.supports(0.5, "its log mentions memory too", f"log of {pod.label}")
    if limit:
        assessment.supports(
            0.2, f"its memory limit is {limit}", f"{pod.label} spec.containers[{pod.container}].resources.limits"
        )
    sentence = (
        f"{names(crash.pods)} {verb(crash.pods, 'crashes')}: {'init ' if pod.init else ''}container {pod.container} uses more memory than "
        f"{f'its limit of {limit}' if limit else 'the node has left'}"
    )
    defaults = str((pod.pod["metadata"].get("annotations") or {}).get("kubernetes.io/limit-ranger") or "")
    if limit and re.search(
        rf"memory[\w, ]* limit for (?:init )?container {re.escape(pod.container)}(?:;|$)", " ".join(defaults.split())
    ):
        sentence += ", which is the default of the LimitRange of the namespace"
    more = add(limit, limit) if limit else placeholder("more")
    summary = "Raise the memory limit (and request) above what it needs, or reduce its memory use" + (
        ". Begin with twice the limit, and look at what it then uses" if limit else ""
    )
    objects = [p.label for p in crash.pods]
    if limit and has_default_limit(pod.pod, pod.container, "memory"):
        ranges = [
            f"LimitRange/{r['metadata']['name']}"
            for r in case.evidence.list("limitranges", case.namespace)
            if any("memory" in (item.get("default") or {}) for item in r["spec"].get("limits") or ())
        ]
        sentence += f", which is the default of {ranges[0] if ranges else 'a LimitRange'}: it has no limit of its own"
        objects += ranges[:1]
    settings = [s for s in settings_of(case.evidence, case.obj) if s.container in ("", pod.container)]
    own = runtime_limit(settings, limit) if limit else None
    commands: tuple[Step, ...] = ()
    if limit and own is not None and leaves_too_little(own, limit):
        size, place = format_quantity("memory", Fraction(own.size)), f"{own.setting.place} of {own.setting.holder}"
        assessment.supports(0.5, f"{place} lets its {own.what} grow to {size} ({own.text})", own.setting.holder)
        sentence += f", as its {own.what} may grow to {size} ({own.text} in {place})"
        if float(parse(more)) * SHARE < own.size:
            more = f"{own.size * 3 // 2 >> 20}Mi"
        summary = f"Let its {own.what} take at most three quarters of the limit ({own.text} in {place}), or raise the limit above it"
        objects.append(own.setting.holder)
        if own.percentage:  # It grows with the limit.
            commands = correct_setting(case, own.setting, own.percentage, "70").steps
    # A runtime that takes a share of the limit would fill a higher one, too.
    to_set = None if commands else (f"memory={more}", f"requests.memory={more}")
    advice = Fix(
        summary,
        commands
        or (
            set_resources(case.obj, pod.container, limits={"memory": more}, requests={"memory": more}),
            log_command(case, pod),
        ),
        "the change restarts all pods, also those that still serve; one whose node has no room for the request stays Pending",
        ()
        if pod.init
        else (Remedy("resources", case.label, (("resource", "memory"), ("container", pod.container)), to_set),),
    )
    return assessment.finding(ID, TITLE, sentence, objects=objects, advice=advice)


def _told(case: Case) -> Hypothesis | None:
    """Find it by what the kernel or a person says, where the end of the container was not seen."""
    problem = logged(case, "memory-limit")
    if problem is None or (problem.first.exit is not None and problem.first.exit.code != UNSEEN_EXIT_CODE):
        return None
    return explained(case, problem, ID, TITLE, "the change restarts all pods, one after the other")
