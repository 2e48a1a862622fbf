"""What sentences say of the state of objects, where tables show an earlier one or none: "the volume is Released"."""

import re
from collections.abc import Sequence

from quorate.kube.indexer import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.model.unseen import UNNAMED_CONTAINER
from quorate.sources.kubectl_text.fields import of_kind, status_of, statuses_of

_RELEASED = lazy_regex(
    r"\b(?:persistent ?volumes?|volumes?|pvs?)\b[^.\n]{0,60}"
    r"\b(?:is|are|as|in|stays?|remains?|becomes?|shows?)\W+(?:in )?(?:the )?\W*released\b",
    re.I,
)
_WAITS = lazy_regex(r"\b(?:stuck|stays?|remains?|status|still|is)\b[^.\n]{0,30}\bpending\b|\bunable to bind\b", re.I)
_READY = lazy_regex(
    r"(?<!not )(?<!never )(?<!n't )\b(?:still|stays?|remains?)\s+(?:(?:marked|shown|reported)\s+)?(?:as\s+)?[`'\"*]*ready\b",
    re.I,
)


_OF_CRON_JOB = lazy_regex(r"-(?:1[4-9]\d{8}|2[4-9]\d{6})-[a-z0-9]{5}$")
"""What the pods of a CronJob have behind its name: the time of the run, and five characters."""
_PROXIES = (
    (lazy_regex(r"\bistio\b", re.I), "istio-proxy"),
    (lazy_regex(r"\blinkerd\b", re.I), "linkerd-proxy"),
    (lazy_regex(r"\bcloud[ _-]?sql[ _-]?(?:auth[ _-])?proxy\b", re.I), "cloud-sql-proxy"),
    (lazy_regex(r"\bdapr\b", re.I), "daprd"),
)
"""What a text says of the proxy beside the work of a pod, and the name of that container."""


def tell_done(objects: Sequence[Obj], text: str) -> None:
    """Name the containers of pods of a CronJob that run on in part, if the text speaks of a proxy: only the work ends by itself.

    A table only counts them, and pods of Jobs have no readiness probes as a rule: who is not ready has ended.
    """
    proxy = next((name for words, name in _PROXIES if words.search(text)), "")
    for pod in objects if proxy else ():
        statuses = statuses_of(pod)
        running = [s for s in statuses if s["ready"]]
        is_table = all(s["name"] == UNNAMED_CONTAINER and "running" in s["state"] for s in statuses)
        if pod["kind"] != "Pod" or not _OF_CRON_JOB.search(pod["metadata"]["name"]) or not is_table:
            continue
        if len(running) != 1 or len(statuses) != 2:
            continue
        running[0]["name"] = proxy
        for status in statuses:
            if not status["ready"]:
                status["state"] = {"terminated": {"exitCode": 0, "reason": "Completed", "finishedAt": None}}
        pod["spec"] |= {"restartPolicy": "Never", "containers": [{"name": s["name"]} for s in statuses]}


def tell_ready(objects: Sequence[Obj], text: str) -> None:
    """Set the only pod that events tell of ready if a sentence says that it is so still, in spite of the probe that fails."""
    pods = of_kind(objects, "Pod")
    if len(pods) != 1 or not _READY.search(text):
        return
    for condition in status_of(pods[0]).get("conditions") or ():
        condition["status"] = "True"
    for status in statuses_of(pods[0]):
        if "running" in status["state"]:
            status["ready"] = True


def tell_phases(objects: Sequence[Obj], text: str) -> None:
    """Set the phases of the only volume and the only claim, if a sentence says that it is released, and that the claim waits.

    The tables of such a text show how it was before the claim was deleted.
    """
    volumes = of_kind(objects, "PersistentVolume")
    claims = of_kind(objects, "PersistentVolumeClaim")
    if len(volumes) != 1 or len(claims) != 1 or not _RELEASED.search(text) or not _WAITS.search(text):
        return
    meta = claims[0]["metadata"]
    former = {"kind": "PersistentVolumeClaim", "namespace": meta.get("namespace") or "default", "name": meta["name"]}
    volumes[0].setdefault("spec", {}).setdefault("claimRef", former)
    volumes[0]["status"] = {"phase": "Released"}
    claims[0].setdefault("spec", {}).pop("volumeName", None)
    claims[0]["status"] = {"phase": "Pending"}
