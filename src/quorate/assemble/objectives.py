"""Read files of service level objectives."""

from collections.abc import Iterable
from pathlib import Path

from quorate.edge.text_files import TextFileError, read_texts
from quorate.kernel.clock import Duration
from quorate.observe.slo.files import objectives_in
from quorate.observe.slo.objective import Objective, ObjectiveError

__all__ = ["ObjectiveError", "read_objectives"]


def read_objectives(paths: Iterable[Path | str], period: Duration | None = None) -> tuple[Objective, ...]:
    """Return the objectives in these files and folders; none for no path. Raises ObjectiveError.

    period   for files that name none, such as Sloth's; by default 30 days
    """
    try:
        texts = {file.resolve(): (str(file), text) for path in paths for file, text in read_texts(Path(path))}
    except TextFileError as error:
        raise ObjectiveError(str(error)) from None
    return objectives_in(texts.values(), period)
