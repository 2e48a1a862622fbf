"""How often a live diagnosis, with its few requests, finds the cause that a whole dump of the same cluster shows.

REQUESTS=75 python -m bench live_reading   with another limit
"""

import os

from scenarios.recorded_cluster import CASES, questions_about

from quorate.sources.cluster.client import MAX_REQUESTS


def main() -> None:
    limit = int(os.environ.get("REQUESTS", MAX_REQUESTS))
    same: dict[str, list[bool]] = {}
    for path in sorted(CASES.glob("*.json")):
        for question in questions_about(path):
            whole, live = question.from_dump(), question.live(limit)
            same.setdefault(question.asked_as, []).append(whole == live)
            if whole != live:
                print(f"   {path.stem}, {question.asked_as}: {live or 'nothing'} instead of {whole or 'nothing'}")
    for asked_as, results in same.items():
        print(f"{asked_as}: the same first cause in {sum(results)} of {len(results)}, with at most {limit} requests")


if __name__ == "__main__":
    main()
