"""Where a manifest stands. The lines of what helm or kustomize has made, or of a pipe, are in no file."""

import re

BUILT = " (kustomize)"
STDIN = "<stdin>"


def is_written(place: str) -> bool:
    """Whether the place is a line of a file that people edit."""
    file, _, line = place.rpartition(":")
    return line.isdigit() and file != STDIN and not file.endswith(BUILT)


def file_of(place: str) -> str:
    """Return the file with the manifest, or the one that it is made from; "" if there is none."""
    file = re.sub(r":\d+$", "", place)
    if file.endswith(BUILT):
        return f"{file.removesuffix(BUILT).rstrip('/')}/kustomization.yaml"
    return "" if file == STDIN else file


def shown_place(place: str) -> str:
    return place if is_written(place) else file_of(place)
