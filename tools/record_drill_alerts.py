"""Play drills on etcd without its spread, and write the alerts that fire, with their labels, for the tests of the routes.

    python tools/record_drill_alerts.py

Run it when the rules have changed. It needs promtool.
"""

import json
import re
from dataclasses import replace
from pathlib import Path

import yaml

from quorate.drills.alerts.evaluation import AlertRules, Inputs, as_simulated, engine_task, judge_alerts, sort_rules
from quorate.drills.alerts.report import DrillKey
from quorate.drills.alerts.rule import groups_of
from quorate.drills.alerts.series import SCRAPE
from quorate.drills.drill_file import drill_named
from quorate.drills.sampling import Samples
from quorate.drills.trial import Recording
from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.monitoring.promtool import Promtool
from quorate.monitoring.slo.rules import all_groups
from quorate.rehearse.api import rehearse_manifests

ROOT = Path(__file__).parents[1]
FILE = ROOT / "tests" / "monitoring" / "drill_alerts.json"
DRILLS = ("node-crash", "crash-during-drain", "disk-full")
WITH_LABELS = f'min_over_time(timestamp(ALERTS{{alertstate="firing"}})[2d:{SCRAPE}s])'


def fired(rules: AlertRules, key: DrillKey, samples: Samples) -> list[Obj]:
    """Return the alerts of a drill, each with the seconds after which it first fires."""
    report, simulated = judge_alerts(rules, {key: samples}, Promtool()), as_simulated(key, samples)
    assert not report.always, report.always
    firing = [rule for rule in rules.alerts if any(alert.name == rule.name for alert in report.firing[key])]
    if not firing:
        return []
    start = max(rule.history(SCRAPE) for rule in firing)
    cases = [
        replace(Inputs().case(rule, simulated), step=SCRAPE, history=start, length=simulated.length) for rule in firing
    ]
    groups = groups_of([definition for rule in firing for definition in rule.definitions])
    [result] = Promtool()([engine_task(cases, groups, [WITH_LABELS])])
    [found] = result.answers
    assert not isinstance(found, str), found
    return [
        {"after": round(at - start), "labels": {name: value for name, value in labels.items() if name != "alertstate"}}
        for labels, at in sorted(found, key=lambda sample: (sample[1], sorted(sample[0].items())))
    ]


def main() -> None:
    objects = list(yaml.safe_load_all((ROOT / "examples" / "etcd.yaml").read_text()))
    pod = objects[-1]["spec"]["template"]["spec"]
    del pod["affinity"], pod["topologySpreadConstraints"]
    # A rehearsal has six hours of past at most. The long windows add up outages, and before the drill there were none.
    rules = sort_rules(json.loads(re.sub(r"\[(6h|1d|3d)\]", "[2h]", json.dumps(all_groups()))))
    drills = [drill for name in DRILLS if (drill := drill_named(name)) is not None]
    manifests = [Manifest("etcd.yaml", obj) for obj in objects]
    report = rehearse_manifests(
        manifests, drills, seed=0, prove=False, jobs=1, recording=Recording(scrape=rules.scrape)
    )
    recorded = {key[1]: fired(rules, key, samples) for key, samples in report.samples.items()}
    parts = [
        f"{json.dumps(drill)}: [" + ",".join(f"\n  {json.dumps(alert)}" for alert in alerts) + "\n]"
        for drill, alerts in recorded.items()
    ]
    FILE.write_text("{" + ",\n".join(parts) + "}\n")


if __name__ == "__main__":
    main()
