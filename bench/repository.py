"""Processor time of `quorate audit` for a folder of StatefulSets that all differ: with an empty cache, and after one has changed.

SETS=300 SEED=0 python -m bench repository
"""

import os
import random
from pathlib import Path
from tempfile import TemporaryDirectory

import yaml
from scenarios.random_sets import application

from bench.processor_time import processor_time


def main() -> None:
    rng = random.Random(int(os.environ.get("SEED", 0)))
    applications = [application(number, rng) for number in range(int(os.environ.get("SETS", 300)))]
    with TemporaryDirectory() as folder, TemporaryDirectory() as cache:
        for number, objects in enumerate(applications):
            Path(folder, f"{number}.yaml").write_text(yaml.safe_dump_all(objects))
        print(f"{len(applications)} sets, empty cache: {processor_time('audit', folder, cache=cache):.1f} s")
        applications[0][0]["spec"]["replicas"] = 7
        Path(folder, "0.yaml").write_text(yaml.safe_dump_all(applications[0]))
        print(f"after one has changed: {processor_time('audit', folder, cache=cache):.1f} s")
