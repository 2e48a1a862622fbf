"""The formats of a report that was made or changed by hand."""

from collections.abc import Collection, Sequence

from quorate.drills.drill import Drill
from quorate.model.fix import ObjectRef
from quorate.model.manifests import Manifest
from quorate.model.not_judged import Judged
from quorate.rehearse.engine import Part, Rehearsal, Report
from quorate.rehearse.report import overview
from quorate.report.formats import Formats


def rehearsal_formats(report: Report, drills: Sequence[Drill] = (), failing: Collection[str] = ()) -> Formats:
    titles = {ObjectRef(w.kind, w.namespace, w.name): {a.title} for a in report.workloads for w in a.workloads}
    documents = tuple(Manifest(source, {}) for source in report.sources)
    part = Part(report, tuple(map(Judged, titles)), titles)
    return overview.rehearsal_formats(Rehearsal("", (part,), (), report.warnings, tuple(drills), documents), failing)
