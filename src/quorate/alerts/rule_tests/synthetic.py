"""Series that a simulated cluster does not have: etcd, Velero, backups, volume statistics, members' answers, broken scrapes.

Their names and labels are those of the exporters, their values are generated: steady in every drill but their own.
"""

from collections.abc import Iterator, Mapping, Sequence

from quorate.drills.alerts.series import Piece, Pieces, Series, metric_of, series_labels
from quorate.drills.sampling import INSTANCE, JOB

HOUR, DAY, GI = 3600, 86400, 1 << 30
ELECTIONS = "etcd_server_leader_changes_seen_total"
LAST_BACKUP, FAILED_BACKUPS = "velero_backup_last_successful_timestamp", "velero_backup_failure_total"
LAST_SNAPSHOT = "quorate_claim_last_volumesnapshot_time_seconds"
_VOLUME = "kubelet_volume_stats_"
_KUBELET = 'job="kubelet",metrics_path="/metrics",instance="node-0:10250",node="node-0"'
_STEADY: Mapping[str, Piece] = {
    ELECTIONS: Piece(0, 1),
    LAST_SNAPSHOT: Piece(0, -HOUR, 1),
    LAST_BACKUP: Piece(0, -HOUR, 1),
    FAILED_BACKUPS: Piece(0, 0),
    "velero_backup_partial_failure_total": Piece(0, 0),
    _VOLUME + "capacity_bytes": Piece(0, 10 * GI),
    _VOLUME + "used_bytes": Piece(0, 4 * GI),
    _VOLUME + "available_bytes": Piece(0, 6 * GI),
    _VOLUME + "inodes": Piece(0, 655360),
    _VOLUME + "inodes_used": Piece(0, 360),
    _VOLUME + "inodes_free": Piece(0, 655000),
}
_OF_GROUP: Mapping[str, float | None] = {
    'quorate_group_info{exec="true",': 1,
    "quorate_group_writable{": 1,
    "quorate_group_available{": 1,
    'quorate_group_problem{problem="split-brain",': 0,
    'quorate_group_problem{problem="replication-stopped",': 0,
    'quorate_member_problem{problem="replication-stopped",': None,
    'quorate_member_query_outcome{outcome="answered",': 1,
    'quorate_member_query_outcome{outcome="denied",': None,
}
"""The beginnings of series of `quorate watch --exec`, with their steady values. Those of members are about the last pod."""
METRICS = frozenset(_STEADY) | set(map(metric_of, _OF_GROUP))
FILL_RATE = 75_000
"""Bytes a second, with which the 6 GiB that are free last for a day."""


def steady(
    namespace: str, name: str, pods: Sequence[str], claims: Sequence[str], jobs: Mapping[str, str]
) -> dict[str, Pieces]:
    """Return the series of a healthy cluster. `jobs`: exporter -> its job label."""

    def label_sets(metric: str) -> Iterator[str]:
        if metric == ELECTIONS:
            yield from (f'namespace="{namespace}",pod="{p}",job="{jobs["etcd"]}",instance="{p}:2381"' for p in pods)
        elif metric.startswith(_VOLUME) or metric == LAST_SNAPSHOT:
            target = f'job="{jobs[JOB]}",instance="{INSTANCE}"' if metric == LAST_SNAPSHOT else _KUBELET
            yield from (f'namespace="{namespace}",persistentvolumeclaim="{claim}",{target}' for claim in claims)
        else:
            yield f'namespace="velero",schedule="daily",job="{jobs["velero"]}",instance="velero:8085"'

    group = f'namespace="{namespace}",statefulset="{name}",workload="{name}",job="{jobs[JOB]}",instance="{INSTANCE}"}}'
    member = "".join(f'pod="{pod}",' for pod in pods[-1:])
    return {
        **{f"{metric}{{{labels}}}": (piece,) for metric, piece in _STEADY.items() for labels in label_sets(metric)},
        **{start + member * ("_member_" in start) + group: (Piece(0, value),) for start, value in _OF_GROUP.items()},
    }


def _changed(series: Series, changes: Mapping[str, Piece]) -> Series:
    """Add a piece to each series of a group whose name has one of these texts."""
    return {
        name: (*pieces, *(piece for text, piece in changes.items() if text in name and 'workload="' in name))
        for name, pieces in series.items()
    }


def split_brain(series: Series) -> Series:
    return _changed(series, {'problem="split-brain"': Piece(1, 1), "_available{": Piece(60, 0)})


def refuse_writes(series: Series) -> Series:
    return _changed(series, {"_writable{": Piece(1, 0), "_available{": Piece(60, 0)})


def stop_replication(series: Series) -> Series:
    return _changed(series, {'problem="replication-stopped"': Piece(1, 1)})


def refuse_logins(series: Series) -> Series:
    unknown = dict.fromkeys(("_writable{", "_available{", "_problem{", 'outcome="answered"'), Piece(1, None))
    return _changed(series, {**unknown, 'outcome="denied"': Piece(1, 1)})


def elect_often(series: Series) -> Series:
    """Every member sees an election every two minutes, for half an hour."""
    elections = tuple(Piece(120 * n, 1 + n) for n in range(16))
    return {name: elections if metric_of(name) == ELECTIONS else pieces for name, pieces in series.items()}


def stop_backups(series: Series) -> Series:
    """The backup at the start is the last one that succeeds; one fails each day."""
    changed = {
        LAST_BACKUP: (_STEADY[LAST_BACKUP], Piece(1, 0)),
        LAST_SNAPSHOT: (_STEADY[LAST_SNAPSHOT], Piece(1, 0)),
        FAILED_BACKUPS: tuple(Piece(DAY * n, n) for n in range(3)),
    }
    return {name: changed.get(metric_of(name), pieces) for name, pieces in series.items()}


def fill_volume(series: Series) -> Series:
    """The first PVC fills steadily, and then stays full."""
    full = 6 * GI // FILL_RATE // 300 * 300
    changed = {
        _VOLUME + "used_bytes": (Piece(0, 4 * GI), Piece(1, 4 * GI, FILL_RATE), Piece(full, 10 * GI)),
        _VOLUME + "available_bytes": (Piece(0, 6 * GI), Piece(1, 6 * GI, -FILL_RATE), Piece(full, 0)),
    }
    return {name: changed.pop(metric_of(name), pieces) for name, pieces in series.items()}


def stop_exporter(series: Series) -> Series:
    """kube-state-metrics is down from the first scrape on."""
    return {
        name: (pieces[0], Piece(1, 0 if metric_of(name) == "up" else None)) if _is_of_objects(name) else pieces
        for name, pieces in series.items()
    }


def drop_honor_labels(series: Series) -> Series:
    """From the first scrape on, Prometheus renames the labels that its target has too."""
    out = dict(series)
    for name, pieces in series.items():
        if _is_of_objects(name) and "namespace" in series_labels(name) and pieces[0].value is not None:
            mislabeled = name.replace('{namespace="', '{namespace="monitoring",exported_namespace="')
            mislabeled = mislabeled.replace(',namespace="', ',namespace="monitoring",exported_namespace="')
            out[name] = (pieces[0], Piece(1, None))
            out[mislabeled] = (Piece(0, None), pieces[0]._replace(start=1))
    return out


def _is_of_objects(name: str) -> bool:
    return series_labels(name).get("instance") == INSTANCE
