"""The names of the commands and what each does, by what one wants to do."""

GROUPS = {
    "Try changes and failures on your manifests": {
        "audit": "Find the known mistakes, each proven by playing it.",
        "checklist": "Tick a checklist by evidence: for production, or an incident.",
        "inventory": "List every stateful workload with volumes, budget and backup.",
        "rehearse": "Run drills against manifests.",
        "sweep": "Rehearse with many seeds and several parameters.",
        "replay": "Step through the drills of a rehearsal.",
    },
    "Run a simulated cluster, a world": {
        "up": "Serve a Kubernetes control plane for kubectl and other clients.",
        "down": "Stop a running world, and wait until it has ended.",
        "clock": "Read or advance the clock of a running world.",
        "fault": "Inject faults into a running world.",
        "snapshot": "Save a running world to a file, and restore it.",
    },
    "Find out what is wrong, and fix it": {
        "diagnose": "Find the cause of a problem, and what to do.",
        "playbooks": "List the playbooks of quorate diagnose.",
    },
    "Change live workloads": {
        "rollout": "Update a StatefulSet member by member, each judged.",
        "resize": "Enlarge the volumes of a StatefulSet, without restarts.",
        "drill": "Restore the newest backup apart, check it and time it.",
        "claims": "Find volumes that nobody uses, and delete them safely.",
    },
    "Monitor clusters": {
        "watch": "A live page, error budgets, and alerts that were tested.",
        "metrics": "Serve a live cluster's metrics for Prometheus.",
        "rules": "Print alerting rules for Prometheus.",
    },
    "About quorate": {
        "completion": "Print the completion script of a shell.",
        "version": "Print the versions of quorate, Kubernetes and Python.",
    },
}
NAMES = [name for commands in GROUPS.values() for name in commands]
