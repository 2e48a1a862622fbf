"""Scales raw scores to 0..100 (Kubernetes: plugins/helper, DefaultNormalizeScore)."""

MAX_SCORE = 100


def normalized(raw: list[int], reverse: bool = False) -> list[int]:
    """Scale in proportion to the largest score; with `reverse` the largest becomes 0."""
    highest = max(raw)
    if highest == 0:
        return [MAX_SCORE if reverse else 0] * len(raw)
    if reverse:
        return [MAX_SCORE - MAX_SCORE * score // highest for score in raw]
    return [MAX_SCORE * score // highest for score in raw]
