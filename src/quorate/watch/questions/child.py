"""The child process of `asking.WhatIf`, which answers one question."""

import gc
import pickle
import sys

import orjson

from quorate.model.evidence import Evidence
from quorate.software.entry import adding
from quorate.watch.questions.answer import answer
from quorate.watch.questions.question import Answer, QuestionError


def main() -> None:
    gc.disable()  # the process is short-lived, and nearly all that it allocates stays in use
    question, encoded, now, namespace, entries = pickle.load(sys.stdin.buffer)
    objects = {resource: [orjson.loads(raw) for raw in encoded.pop(resource)] for resource in list(encoded)}
    result: Answer | QuestionError
    try:
        with adding(entries):
            result = answer(question, Evidence.of_lists(objects, now, namespaces=(namespace,) if namespace else None))
    except QuestionError as error:
        result = error
    pickle.dump(result, sys.stdout.buffer)


if __name__ == "__main__":
    main()
