"""A user's program, which `make lint` checks with mypy. An ignore that is not needed is an error there."""

from pathlib import Path
from typing import assert_type

import quorate
import quorate.audit.engine
from quorate import diagnose


def gate(folder: Path) -> None:
    result = quorate.audit(folder, only="production", offline=True, fail_on="warning")
    assert_type(result, quorate.Result)
    assert_type(result.findings[0], quorate.Finding)
    assert_type(quorate.rehearse("statefulset/db", namespace="prod").not_judged[0].reason, str)
    assert_type(diagnose(dump="incident.zip").render("markdown"), str)
    quorate.audit(folder, namspace="prod")  # type: ignore[call-arg]
    result.render("pdf")  # type: ignore[arg-type]
