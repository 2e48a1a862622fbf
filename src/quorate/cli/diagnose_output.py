"""Print a diagnosis in the terminal or in another format, with diagnosis/report."""

import sys

from quorate.diagnose.report import terminal
from quorate.diagnose.request import DiagnosisResult
from quorate.report.styled_text import stdout_console


def show(result: DiagnosisResult, output: str, *, verbose: bool, one: bool, full: bool = False) -> int:
    """Print the diagnoses and return the exit code of the worst. `full`: show the playbook's steps without --verbose, too."""
    if output == "text":
        print_text(result, verbose=verbose, one=one, full=full)
    else:
        from quorate.diagnose.report import render

        sys.stdout.write(render(result.diagnoses, output, result.evidence.source, result.shared, result.exit_code))
    return result.exit_code


def print_text(result: DiagnosisResult, *, verbose: bool, one: bool, full: bool = False) -> None:
    console = stdout_console()
    if not result.diagnoses and result.node is None:
        if result.is_blind:
            console.print(
                "Could not tell: what was read has no workloads, pods or claims. Send more, such as the output of:"
            )
            console.print("  kubectl get all,pvc,events -n <namespace>")
        else:
            console.print("There are no workloads, pods or claims here: -n chooses another namespace, -A all")
    terminal.show(
        console,
        result.diagnoses,
        one=one,
        verbose=verbose,
        full=full,
        live=result.requests > 0,
        shared=result.shared,
        about=result.node.message if result.node is not None else "",
    )
    terminal.notes(console, result.evidence.remarks, result.evidence.unread)
