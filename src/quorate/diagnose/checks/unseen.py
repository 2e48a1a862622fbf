"""Latency, throughput and network packets, which the API does not show. They need metrics."""

from quorate.diagnose.case import Case
from quorate.diagnose.observation import Observation

ID = "unseen"


def observe(case: Case) -> Observation:
    return Observation(
        ("nothing: the API has no such data",),
        ("check the metrics of storage, network and application",),
        known=False,
        message="metrics are needed",
    )
