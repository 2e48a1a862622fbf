"""The child process of `WhatIfProcess`, which simulates one scenario."""

import gc
import pickle
import sys

import orjson

from quorate.model.evidence import Evidence
from quorate.rehearse.what_if.effects import what_if
from quorate.rehearse.what_if.scenario import WhatIfError, WhatIfResult
from quorate.software.entry import adding


def main() -> None:
    gc.disable()  # the process is short-lived, and nearly all that it allocates stays in use
    scenario, encoded, now, namespace, entries = pickle.load(sys.stdin.buffer)
    objects = {resource: [orjson.loads(raw) for raw in encoded.pop(resource)] for resource in list(encoded)}
    result: WhatIfResult | WhatIfError
    try:
        with adding(entries):
            result = what_if(scenario, Evidence.of_lists(objects, now, namespaces=(namespace,) if namespace else None))
    except WhatIfError as error:
        result = error
    pickle.dump(result, sys.stdout.buffer)


if __name__ == "__main__":
    main()
