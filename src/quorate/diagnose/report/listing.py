"""What `quorate diagnose --list` and `--explain` print: playbooks, their checks, causes and remedies."""

from collections import Counter
from pathlib import Path

from quorate.diagnose import causes, playbook
from quorate.diagnose.fixing.remedies import REMEDIES
from quorate.diagnose.playbook_checks import CHECKS
from quorate.errors import UsageError
from quorate.kube.suggestions import nearest
from quorate.model.wording import plural
from quorate.report.document import Document, Gap, Paragraph, labelled, optional, table
from quorate.report.formats import Formats, file_formats
from quorate.sources.alerts import read_playbooks

HINT = "-v also lists causes, remedies and playbook checks. For details: quorate diagnose --explain NAME"


def list_formats(folder: Path | None, verbose: bool) -> Formats:
    """`folder`: the user's playbooks and log phrases, which are validated. Raises ConfigError, InputError."""
    own, phrases = playbook.parse_folder(read_playbooks(folder)) if folder is not None else ((), ())
    books = [*own, *map(playbook.built_in, playbook.built_in_names())]
    others = {
        "causes": {cause.id: cause.title for cause in causes.load()},
        "remedies": {name: remedy.title for name, remedy in sorted(REMEDIES.items())},
        "checks": {name: check.__doc__ or "" for name, check in sorted(CHECKS.items())},
    }
    counts = Counter(phrase.software for phrase in phrases)
    counted = [plural(len(own), "playbook"), *(f"{plural(n, 'log phrase')} of {name}" for name, n in counts.items())]
    blocks = [
        table(("Playbook", "Title"), ((book.name, book.title) for book in books), prose=30),
        *(
            block
            for heading, titles in others.items()
            for block in optional(heading.title(), [table((), titles.items(), prose=30)] * verbose)
        ),
        Gap(),
        Paragraph(f"{folder} is valid: {', '.join(counted)}" if folder else "" if verbose else HINT),
    ]
    return Formats(
        kind="PlaybookList",
        data=lambda: {
            "playbooks": [
                {key: getattr(book, key) for key in ("name", "title", "source", "kinds", "alerts", "symptoms")}
                for book in books
            ],
            **{key: [{"name": n, "title": title} for n, title in titles.items()] for key, titles in others.items()},
        },
        document=lambda _: Document("", blocks),
    )


def explain_formats(name: str) -> Formats:
    """Describe a cause, or return a built-in playbook's file as a template. Raises UsageError."""
    if name in playbook.built_in_names():
        return file_formats({f"{name}.yaml": playbook.FILES.content(f"{name}.yaml").decode()})
    known = {cause.id: cause for cause in causes.load()}
    if (cause := known.get(name)) is None:
        similar = ", ".join(nearest(name, [*playbook.built_in_names(), *known]))
        hint = f"did you mean {similar}?" if similar else "see quorate diagnose --list -v"
        raise UsageError(f"no such playbook or cause: {name} ({hint})")
    description = " ".join(cause.description.split())
    blocks = [Gap(), Paragraph(description), Gap(), *labelled("Reads", ", ".join(cause.resources))]
    return Formats(
        kind="CauseDescription",
        data=lambda: {
            "name": name,
            "title": cause.title,
            "description": description,
            "reads": cause.resources,
            "phase": cause.phase,
            "depth": cause.depth,
        },
        document=lambda _: Document(f"{name}: {cause.title}", blocks),
    )
