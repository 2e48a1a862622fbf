"""A diagnosis in all formats."""

from quorate.diagnose.report.data import report
from quorate.diagnose.report.document import View, incident_report, notes, nothing_found, overview
from quorate.diagnose.request import DiagnosisResult
from quorate.report.document import Document
from quorate.report.formats import Formats


def diagnosis_formats(
    result: DiagnosisResult, *, one: bool = False, verbose: bool = False, full: bool = False
) -> Formats:
    """The options are for the terminal: see View."""
    diagnoses, evidence = result.diagnoses, result.evidence

    def document(format: str) -> Document:
        if format != "text":
            return incident_report(diagnoses, evidence.source)
        view, about = View(one, verbose, full, live=result.requests > 0), result.node.message if result.node else ""
        shown = (
            overview(diagnoses, view, result.shared, about) if diagnoses or about else nothing_found(result.is_blind)
        )
        return Document("", [*shown, *notes(evidence.remarks, evidence.unread)])

    return Formats(lambda: report(diagnoses, evidence.source, result.shared, result.exit_code), document)
