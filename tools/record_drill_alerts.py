"""Run drills on etcd without anti-affinity, and write the alerts that fire, with their labels, for the tests of the routes.

    python tools/record_drill_alerts.py

Run it when the rules have changed. It needs promtool.
"""

import json
import re
from dataclasses import replace
from pathlib import Path

import yaml

from quorate.drills.alerts.evaluation import AlertRules, Inputs, alerts_in, as_simulated, engine_task, evaluable_rules
from quorate.drills.alerts.rule import groups_of
from quorate.drills.alerts.series import SCRAPE
from quorate.drills.conditions import UNKNOWN_CONDITIONS
from quorate.drills.deploy import deploy
from quorate.drills.drill_file import drill_named
from quorate.drills.preparation import prepare
from quorate.drills.sampling import Samples
from quorate.drills.trial import Recording, run_drill
from quorate.kube import Obj
from quorate.model.manifests import Manifest
from quorate.monitoring.promtool import Promtool
from quorate.monitoring.slo.rules import all_groups

ROOT = Path(__file__).parents[1]
FILE = ROOT / "tests" / "monitoring" / "drill_alerts.json"
DRILLS = ("node-crash", "crash-during-drain", "disk-full")
WITH_LABELS = f'min_over_time(timestamp(ALERTS{{alertstate="firing"}})[2d:{SCRAPE}s])'


def fired(rules: AlertRules, samples: Samples) -> list[Obj]:
    """Return the alerts of a drill, each with the seconds after which it first fires."""
    alerts, simulated = alerts_in(rules, samples, Promtool()), as_simulated(samples)
    firing = [rule for rule in rules.alerts if any(alert.name == rule.name for alert in alerts)]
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
    # A drill has at most six hours of history. The long windows add up outages, and before the drill there were none.
    rules = evaluable_rules(json.loads(re.sub(r"\[(6h|1d|3d)\]", "[2h]", json.dumps(all_groups()))))
    drills = [drill for name in DRILLS if (drill := drill_named(name)) is not None]
    prepared = prepare([Manifest("etcd.yaml", obj) for obj in objects])
    deployed = deploy(replace(prepared.factory, observed=True)(prepared.manifests), prepared.manifests)
    results = {
        drill.name: run_drill((deployed.checkpoint, 0, drill, Recording(scrape=rules.scrape), UNKNOWN_CONDITIONS))
        for drill in drills
    }
    recorded = {name: fired(rules, result.samples) for name, result in results.items() if result.samples}
    parts = [
        f"{json.dumps(drill)}: [" + ",".join(f"\n  {json.dumps(alert)}" for alert in alerts) + "\n]"
        for drill, alerts in recorded.items()
    ]
    FILE.write_text("{" + ",\n".join(parts) + "}\n")


if __name__ == "__main__":
    main()
