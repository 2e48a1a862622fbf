"""Finds the values of a chart that make a fix of its manifests unnecessary, by rendering the chart with them."""

from collections.abc import Callable, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any

from quorate.kube import Obj
from quorate.model.fix import nested
from quorate.model.workload import title_of
from quorate.rehearse.chart_values.candidates import candidates, merged, words_of
from quorate.rehearse.chart_values.fields import Field, changed_fields
from quorate.rehearse.chart_values.release import Release
from quorate.rehearse.fix_evaluation import FixId, FixIds
from quorate.rehearse.fixes import Manifests, combine

MAX_RENDERS = 4
"""Rendering a chart takes a second, or ten if it makes certificates. The first or second value is nearly always right."""
Key = tuple[FixId, Field]
Render = Callable[[Obj], Manifests | None]
"""Renders the chart with these values added; None if it refuses them."""
Found = Sequence[tuple[FixId, Obj]]
"""Values for each field of a fix, in the order in which they are merged."""


@dataclass(slots=True)
class ValuesSearch:
    """Tries values for all fixes at the same time: each shows by itself whether its fix is still proposed.

    releases       title of a StatefulSet -> the chart that made it
    chart_values   title of a StatefulSet -> the chart's own values.yaml
    """

    manifests: Manifests
    releases: Mapping[str, Release]
    chart_values: Mapping[str, Obj]
    render: Render
    _candidates: dict[Key, Iterator[Obj]] = field(init=False, default_factory=dict)

    def find(self, fix_ids: FixIds) -> Found:
        """Return the values for those fixes that the chart has values for."""
        found: dict[Key, Obj] = {}
        missing = self._missing(self.manifests, fix_ids)
        for _ in range(MAX_RENDERS):
            tried = {key: values for key, value in missing.items() if (values := self._next(key, value)) is not None}
            if not tried:
                break
            rendered = self._render({**found, **tried})
            if rendered is None and len(tried) > 1:  # one of them is to blame
                tried = {
                    key: values for key, values in tried.items() if self._render({**found, key: values}) is not None
                }
                rendered = self._render({**found, **tried})
            if rendered is not None:
                missing = self._missing(rendered, fix_ids)
                found |= {key: values for key, values in tried.items() if key not in missing}
        # The shards of one template share their values: what fits one of them only is no fix.
        unfit = {(self.releases[workload].template, id) for (workload, id), _ in missing}
        return [
            ((workload, id), values)
            for ((workload, id), _), values in found.items()
            if (self.releases[workload].template, id) not in unfit
        ]

    def _render(self, values: Mapping[Key, Obj]) -> Manifests | None:
        """Return the manifests; None if the chart refuses the values, or makes no StatefulSet of that name with them."""
        rendered = self.render(merged(values.values()))
        titles = {title_of(m.obj) for m in rendered or () if m.obj["kind"] == "StatefulSet"}
        return rendered if self.releases.keys() <= titles else None

    def _next(self, key: Key, value: Any) -> Obj | None:
        if key not in self._candidates:
            (workload, _), (name, container) = key
            release = self.releases[workload]
            found = candidates(name, value, self.chart_values[workload], release.words | words_of(container))
            self._candidates[key] = iter([nested(release.path, values) for values in found])
        return next(self._candidates[key], None)

    def _missing(self, manifests: Manifests, fix_ids: FixIds) -> dict[Key, Any]:
        """Return the fields that fixes still want to change, with their new values."""
        out: dict[Key, Any] = {}
        for workload in dict.fromkeys(w for w, _ in sorted(fix_ids)):
            proposal = combine(manifests, workload, {id for w, id in fix_ids if w == workload})
            for part in proposal.parts if proposal is not None else ():
                out |= {((workload, part.check), name): value for name, value in changed_fields(part.fix).items()}
        return out
