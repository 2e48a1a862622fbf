"""The checklist for production: budgets, reclaim policies, placement, alerts and runbooks."""

from collections.abc import Iterator

from quorate.audit.checklist.items import ItemEntry, ItemRule, unread
from quorate.audit.inventory.entries import budget_text
from quorate.checks.alerts.coverage import SITUATION, fires, firing_alerts, replay_command
from quorate.checks.alerts.rules import covering_alerts, loaded_rules
from quorate.checks.mistakes import retain_volume
from quorate.checks.placement.nodes import are_apart_by_volumes
from quorate.checks.placement.rules import member_groups
from quorate.checks.resources import BUDGETS, CLAIMS, VOLUMES
from quorate.checks.scope import AuditedWorkload, rehearse_command
from quorate.checks.storage.claims import member_volumes
from quorate.checks.trial import Simulator, Trial, trial_objects
from quorate.drills.errors import RehearsalError
from quorate.kube.names import HOSTNAME
from quorate.kube.objects import name_of
from quorate.model.command import Command
from quorate.model.kubectl import commands_for

SINGLE = ItemEntry("does not apply", "it has one member")
MAX_LINKS = 3


def budget(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    if workload.application is not None and workload.application.is_single:
        yield SINGLE
    elif workload.scope.is_live and (unknown := unread(workload, BUDGETS)):
        yield unknown
    else:
        budgets = {name_of(b): b for peer in workload.peers for b in peer.budgets_with_roles}
        yield from (
            ItemEntry("done", f"PodDisruptionBudget {name} has {budget_text(b)}") for name, b in budgets.items()
        )
        for peer in (p for p in workload.peers if not p.budgets_with_roles and (p.replicas > 1 or not budgets)):
            yield ItemEntry("not done", f"no PodDisruptionBudget selects the pods of {peer.ref.argument}")


def reclaim_policy(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    volumes = member_volumes(workload)
    policies = {v.reclaim_policy for v in volumes}
    if not volumes:
        yield ItemEntry("does not apply", "it has no claims")
    elif "" in policies:
        yield unread(workload, CLAIMS, VOLUMES) or ItemEntry(
            "could not tell", "not all of its claims have a volume or a class"
        )
    elif policies == {"Retain"}:
        yield ItemEntry("done", "its volumes have the policy Retain")
    else:
        commands = commands_for(retain_volume(v.volume) for v in volumes if v.volume and v.reclaim_policy != "Retain")
        yield ItemEntry(
            "needs a person", "deleting a claim deletes its data: confirm that, or retain the volumes", commands
        )


def spread(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    groups = [g for g in member_groups(workload.scope) if g.first in workload.peers]
    if not groups:
        yield ItemEntry("does not apply", "no member stands in for another one")
    for group in groups:
        rules = ", ".join(dict.fromkeys(rule.text for rule in group.rules))
        nodes = {node for w in group.workloads for pod in w.pods if (node := pod["spec"].get("nodeName"))}
        now = f"; {group.text} run on {len(nodes)} node{'s' * (len(nodes) > 1)}" if nodes else ""
        if not rules:
            yield ItemEntry("not done", f"no rule keeps {group.text} apart{now}")
        elif group.is_covered_by([r for r in group.rules if r.is_required and r.key == HOSTNAME]):
            yield ItemEntry("done", f"{rules}{now}")
        elif are_apart_by_volumes(group, HOSTNAME):
            yield ItemEntry("done", f"{rules}{now}, and their volumes keep them apart")
        else:
            command = rehearse_command(workload.scope, "--drill", "node-crash", "--drill", "zone-loss")
            yield ItemEntry(
                "needs a person", f"{rules}, with which members may share a node{now}: see what that costs", (command,)
            )


def alerts(workload: AuditedWorkload, simulator: Simulator) -> Iterator[ItemEntry]:
    scope, covering = workload.scope, covering_alerts(workload)
    rules, configuration = loaded_rules(scope), scope.evidence.monitoring.configuration
    if not covering:
        yield (
            ItemEntry("could not tell", rules.unknown) if rules.unknown else ItemEntry("not done", "no alert covers it")
        )
        return
    try:
        trial = Trial(simulator, trial_objects(workload), workload.title, ())
        fired = [a for a in firing_alerts(trial, rules.groups) if a.name in {c.name for c in covering}]
    except RehearsalError as error:
        yield ItemEntry("needs a person", f"test its alerts; they were not played: {error}", (replay_command(scope),))
    else:
        if fired:
            yield ItemEntry("done", f"played: {SITUATION}, and {fires(fired[0])}")
            covering = [c for c in covering if c.name in {a.name for a in fired}]
        else:
            text = (
                f"{covering[0].name} does not fire when {SITUATION} in a simulation without exporters: test it by hand"
            )
            yield ItemEntry("needs a person", text, (replay_command(scope),))
    if configuration is None:
        yield ItemEntry("could not tell", "where its alerts go is not known: add --alertmanager URL")
        return
    deliveries = [(alert, alert.delivery(configuration, scope.namespace)) for alert in covering]
    alert, best = min(deliveries, key=lambda pair: ("yes", "perhaps", "no").index(pair[1].sends))
    route = f"{alert.name} to {' or '.join(best.receivers)}"
    if best.sends == "perhaps":
        yield ItemEntry(
            "needs a person",
            f"Alertmanager routes {route}, by labels that only the firing alert has: send a test alert",
        )
    else:
        is_sent = best.sends == "yes"
        yield ItemEntry(
            "done" if is_sent else "not done",
            f"Alertmanager routes {route}{'' if is_sent else ', where nothing is sent'}",
        )


def runbooks(workload: AuditedWorkload, _: Simulator) -> Iterator[ItemEntry]:
    """Links are not followed: whoever writes a rule would decide which addresses are called from here."""
    covering, rules = covering_alerts(workload), loaded_rules(workload.scope)
    if not covering:
        yield (
            ItemEntry("could not tell", rules.unknown)
            if rules.unknown
            else ItemEntry("not done", "it has no alert that names a runbook")
        )
    elif bare := sorted({alert.name for alert in covering if not alert.runbook}):
        yield ItemEntry("not done", f"without a runbook: {', '.join(bare)}")
    else:
        links = sorted({a.runbook for a in covering if a.runbook.startswith(("http://", "https://"))})[:MAX_LINKS]
        commands = tuple(Command(("curl", "-fsSL", "-o", "/dev/null", link)) for link in links)
        yield ItemEntry(
            "needs a person", "each of its alerts names a runbook: see that those on call can open them", commands
        )


ITEMS = (
    ItemRule("r1", "PodDisruptionBudget set", budget, ("budget-too-loose", "budget-blocks")),
    ItemRule("r2", "Reclaim policy confirmed", reclaim_policy, ("retention-deletes",)),
    ItemRule(
        "r3", "Anti-affinity and topology rules validated", spread, ("spread-impossible", "spread-selects-nothing")
    ),
    ItemRule("r4", "Alerts tested, and routing configured", alerts),
    ItemRule("r5", "Runbooks available and accessible", runbooks),
)
