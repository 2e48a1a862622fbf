"""Scores of nodes, as the set of nodes for each number of points."""

from typing import TypeVar

from quorate.simulator.scheduler.node_table import NodeSet

N = TypeVar("N", int, float)

Points = dict[int, NodeSet]
"""Each scored node is in one set, and no set is empty."""


def added(totals: dict[N, NodeSet], more: dict[N, NodeSet], weight: int = 1) -> dict[N, NodeSet]:
    """Return the totals after each node has got `weight` times its points in `more`."""
    out: dict[N, NodeSet] = {}
    for points, nodes in more.items():
        weighted = weight * points
        for total, others in totals.items():
            common = nodes & others
            if common:
                new = total + weighted
                out[new] = out.get(new, 0) | common
    return out


def rescaled(raw: dict[N, NodeSet], scores: list[int]) -> Points:
    """Return the nodes by their scores: there is one for each raw number, in their order."""
    out: Points = {}
    for score, nodes in zip(scores, raw.values(), strict=True):
        out[score] = out.get(score, 0) | nodes
    return out


def with_rest(points: dict[N, NodeSet], among: NodeSet) -> dict[N, NodeSet]:
    """Give 0 points to the nodes that have none yet."""
    for nodes in points.values():
        among &= ~nodes
    return {**points, 0: points.get(0, 0) | among} if among else points
