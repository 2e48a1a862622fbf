"""A client program, such as that of a backup, does not fit the version of the server that it uses."""

from quorate.diagnose.called_server import label_of, server_of
from quorate.diagnose.case import Case
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import (
    advice_of,
    assess,
    log_command,
    logged,
    sentence_of,
    state_of_pods,
    title_of,
)
from quorate.diagnose.steps import run_now
from quorate.kube.owners import controller_of
from quorate.model.command import placeholder
from quorate.model.fix import Step, patch_pod_spec

ID = "client-version-wrong"
TITLE = "A program does not fit the version of its server"
NEEDS = ("pods",)
EXPLAINS = (
    "crash-application",
    "job-failed",
    "cronjob-runs-fail",
    "not-ready",
    "init-stuck",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
)


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "other-release")
    if problem is None:
        return None
    assessment, image = assess(case, problem), str(problem.spec.get("image") or "its image")
    server, version, expected = server_of(case, problem.message), problem.named("version"), problem.named("expected")
    who = label_of(server) if server is not None else problem.message.phrase.software
    has = f"{image} has {version}" if version else f"the programs of {image} have another version"
    is_ = f"{who} is {expected}" if expected else f"they do not fit {who}"
    owner = controller_of(case.obj) or {}
    commands: list[Step] = [log_command(case, problem)]
    maker = case.label
    if owner.get("kind") == "CronJob":
        # A Job cannot change its image: the next one has that of its CronJob.
        name, maker = owner["name"], f"CronJob/{owner['name']}"
        cron_job, image = case.ref_to("CronJob", name), placeholder("image with programs of that version")
        commands += [
            patch_pod_spec(cron_job, containers=[{"name": problem.container, "image": image}]),
            run_now(cron_job, f"{name}-again"),
        ]
    advice = advice_of(problem, "Run it from an image whose client programs fit the version of the server", *commands)
    return assessment.finding(
        ID,
        title_of(problem, TITLE),
        sentence_of(problem, f"{state_of_pods(problem)}: {has}, and {is_}: {problem.message.text}"),
        objects=[*problem.labels, case.label, maker, *([label_of(server)] if server is not None else [])],
        advice=advice,
    )
