"""Processor time of a sweep for each seed of `chaos`, a day of accidents; SEEDS=40 by default."""

import os

from bench.processor_time import processor_time

SEEDS = int(os.environ.get("SEEDS", "40"))


def main() -> None:
    seconds = processor_time(
        "rehearse", "examples/etcd.yaml", "--no-cache", "--drill", "chaos", "--seeds", str(SEEDS), "--jobs", "2"
    )
    print(f"{seconds / SEEDS:.2f} s for each of {SEEDS} seeds, process start included")
