"""Render diagnoses as JSON, YAML, Markdown or HTML."""

from collections.abc import Sequence

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.shared_causes import SharedCause


def render(
    diagnoses: Sequence[Diagnosis],
    output: str,
    source: str = "",
    shared: Sequence[SharedCause] = (),
    exit_code: int | None = None,
) -> str:
    """Render diagnoses. `output` is one of FORMATS. Raises ValueError for another one."""
    import orjson

    from quorate.diagnose.report.data import report

    match output:
        case "json":
            return (
                orjson.dumps(report(diagnoses, source, shared, exit_code), option=orjson.OPT_INDENT_2).decode() + "\n"
            )
        case "yaml":
            from quorate.kube import go_yaml

            return go_yaml.dump(report(diagnoses, source, shared, exit_code))
        case "markdown":
            from quorate.diagnose.report.markdown import markdown

            return markdown(diagnoses, source)
        case "html":
            from quorate.diagnose.report.html import html

            return html(diagnoses, source)
        case _:
            raise ValueError(f"no such format: {output}")
