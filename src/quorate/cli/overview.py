"""What `quorate --help` prints: the commands, listed by what one wants to do.

It is laid out as typer lays out the help of the commands, but without it: to import typer takes twice as long as all the rest.
"""

import shutil
import textwrap

from quorate.cli.help_text import MAX_WIDTH, epilog_text

ABOUT = "Run, rehearse, diagnose and repair stateful workloads on Kubernetes."
VERSION_HELP = "Print the version and exit."
OPTIONS = {"--version": VERSION_HELP, "-h, --help": "Show this message and exit."}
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
EPILOG = """\
Examples:
  quorate rehearse examples/etcd.yaml      run drills against a manifest
  quorate up                               a Kubernetes control plane for kubectl, on loopback
  quorate up -- make test                  run a command in a cluster of its own
  quorate diagnose statefulset/kafka       what is wrong with it, and what to do
"""


def help_width() -> int:
    """Return the columns that typer fills in this terminal."""
    return max(min(shutil.get_terminal_size().columns, MAX_WIDTH) - 2, 50)


def overview(width: int, program: str = "quorate") -> str:
    about = textwrap.fill(ABOUT, width, initial_indent="  ", subsequent_indent="  ")
    lines = [f"Usage: {program} [OPTIONS] COMMAND [ARGS]...", "", about]
    column = max(map(len, (*OPTIONS, *NAMES))) + 4
    for title, rows in {"Options": OPTIONS, **GROUPS}.items():
        lines += ["", f"{title}:"]
        for name, text in rows.items():
            first = f"  {name}".ljust(column)
            lines += textwrap.wrap(text, width, initial_indent=first, subsequent_indent=" " * column)
    return "\n".join(lines) + "\n" + epilog_text(EPILOG, width)
