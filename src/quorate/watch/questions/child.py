"""Plays a question in a world. As a program, it is the child process of `what_if.WhatIf`."""

import gc
import pickle
import sys
from collections.abc import Sequence

import orjson

from quorate.kube.clock import Instant
from quorate.simulator.cluster_copy import world_of
from quorate.simulator.world import World
from quorate.simulator.world_config import WorldConfig
from quorate.watch.questions.answer import answer
from quorate.watch.questions.copies import DISABLED_ADMISSION, Entry
from quorate.watch.questions.owners import Objects
from quorate.watch.what_if import Answer, Question, QuestionError


def ask(question: Question, objects: Objects, now: Instant, namespace: str = "") -> Answer:
    """Answer the question in this process. `namespace`: the only one to tell about. Raises QuestionError."""
    return answer(question, objects, now, create_copy, namespace)


def create_copy(entries: Sequence[Entry], now: Instant) -> World:
    config = WorldConfig(start=now, heartbeats=False, observed=False, disabled_admission_plugins=DISABLED_ADMISSION)
    return world_of(entries, config)


def main() -> None:
    gc.disable()  # the process is short-lived, and nearly all that it allocates stays in use
    question, encoded, now = pickle.load(sys.stdin.buffer)
    objects = {resource: [orjson.loads(raw) for raw in encoded.pop(resource)] for resource in list(encoded)}
    result: Answer | QuestionError
    try:
        result = ask(question, objects, now)
    except QuestionError as error:
        result = error
    pickle.dump(result, sys.stdout.buffer)


if __name__ == "__main__":
    main()
