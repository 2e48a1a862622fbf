"""The run of a playbook in the terminal: the rules that correlate, or every step and rule."""

from quorate.diagnose.playbook_run import PlaybookRun
from quorate.diagnose.report.terminal_text import Page
from quorate.kube.ages import human_duration
from quorate.report.styled_text import StyledText

RESULTS = {"correlated": "green", "not correlated": "dim", "no evidence": "yellow"}


def playbook(page: Page, run: PlaybookRun, whole: bool) -> None:
    if not whole and not any(r.result == "correlated" for r in run.rules):
        return
    page.blank()
    title = StyledText(f"Playbook: {run.title} ", style="bold")
    title.append(f"({run.name}{f'; {run.source}' if run.source else ''})", style="not bold dim")
    page.line(title, hang=2)
    if whole:
        _whole(page, run)
        return
    for rule in run.rules:
        if rule.result == "correlated":
            page.line(
                StyledText.assemble(("correlated ", "green"), f"{rule.summary}: {rule.message}"), indent=2, hang=2
            )


def _whole(page: Page, run: PlaybookRun) -> None:
    for number, step in enumerate(run.steps, 1):
        page.line(step.instruction, indent=2, mark=f"{number}. ")
        page.line(f"read {'; '.join(step.read)}", indent=5, style="dim")
        for line in step.lines:
            page.line(line, indent=5, hang=2)
    for rule in run.rules:
        window = f"within {human_duration(rule.within)}{', widened' if rule.widened else ''}"
        text = StyledText.assemble((rule.result, RESULTS[rule.result]), f" ({window}) {rule.summary}: {rule.message}")
        page.line(text, indent=2, hang=2)
    if run.widened:
        page.line(run.widened, indent=2, hang=2)
    for dismissed in run.dismissed:
        message = dismissed.message[:1].upper() + dismissed.message[1:]
        page.line(
            StyledText.assemble(("Often assumed: ", "yellow"), f'"{dismissed.summary}". {message}'), indent=2, hang=2
        )
    for line in run.mitigation:
        page.line(line, indent=2, mark="- ")
