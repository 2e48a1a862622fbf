"""Rows of kubectl's tables without their header, as `| grep` leaves them: the form of the cells tells the columns."""

from quorate.kube.lazy_regex import lazy_regex

_NAME = r"(?:[a-z]+(?:\.[a-z0-9.]+)?/)?[a-z0-9][a-z0-9.-]*"
_AGE = r"(?:\d+[ydhms])+"
_NUMBER, _NONE, _TAIL = r"\d+", r"<none>", r"(?:\s.*)?"
_EVENT = (
    rf"(?:(?P<LAST_SEEN>{_AGE}|<\w+>)\s+)?(?P<TYPE>Normal|Warning)\s+(?P<REASON>[A-Z]\w+)\s+"
    rf"(?P<OBJECT>[a-z]+(?:\.[a-z0-9.]+)?/[a-z0-9][a-z0-9.-]*)\s+(?P<MESSAGE>\S.*)"
)
_ROWS = tuple(
    lazy_regex(rf"(?:(?P<NAMESPACE>[a-z0-9][a-z0-9-]*)\s+)??{row}$")
    for row in (
        _EVENT,
        rf"(?P<LAST_SEEN>{_AGE})\s+(?P<FIRST_SEEN>{_AGE})\s+(?P<COUNT>\d+)\s+(?P<NAME>[a-z0-9.-]+)\s+(?P<KIND>[A-Z]\w+)\s+"
        r"(?:(?P<SUBOBJECT>spec\.\S+|implicitly\b.*?)\s+)?(?P<TYPE>Normal|Warning)\s+(?P<REASON>\w+)\s+"
        r"(?P<SOURCE>\{[^}]*\}|[^\s,]+(?:, \S+)?)\s+(?P<MESSAGE>\S.*)",
        # crictl ps, docker ps
        r"(?P<CONTAINER>[0-9a-f]{12,13})\s+(?P<IMAGE>\S+)\s+.*? ago\s+(?P<STATE>[A-Z]\w+)\s+(?P<NAME>[a-z]\S*)\s+"
        r"(?P<ATTEMPT>\d+)\s+(?P<POD_ID>[0-9a-f]{13})(?:\s+(?P<POD>[a-z]\S*))?(?:\s+(?P<POD_NAMESPACE>\S+))?",
        r"(?P<CONTAINER>[0-9a-f]{12})\s+(?P<IMAGE>\S+)\s.*?\s(?P<STATE>Up|Exited \(\d+\)|Created|Restarting|Dead)\s.*"
        r"\bk8s_(?P<NAME>[a-z0-9-]+)_(?P<POD>[a-z0-9.-]+)_(?P<POD_NAMESPACE>[a-z0-9-]+)_(?P<POD_ID>[0-9a-f-]+)_(?P<ATTEMPT>\d+)",
        # pods
        rf"(?P<NAME>{_NAME})\s+(?P<READY>\d+/\d+)\s+(?P<STATUS>[A-Z]\w+(?::\S+)?)\s+(?P<RESTARTS>\d+(?:\s+\(\S+ ago\))?)\s+"
        rf"(?P<AGE>{_AGE})(?:\s+(?P<IP>[\da-f.:]+|{_NONE})\s+(?P<NODE>\S+){_TAIL})?",
        rf"(?P<NAME>{_NAME})\s+(?P<STATUS>Running|Pending|Succeeded|Failed|Unknown)\s+(?P<POD_NAMESPACE>[a-z0-9-]+)\s+"
        rf"(?!{_AGE}$)(?P<NODE>[a-z0-9][\w.-]*)",
        # nodes
        rf"(?P<NAME>{_NAME})\s+(?P<STATUS>(?:Not)?Ready(?:,SchedulingDisabled)?)\s+(?P<ROLES>[a-z][\w,-]*|{_NONE})\s+"
        rf"(?P<AGE>{_AGE})\s+(?P<VERSION>v\d\S+){_TAIL}",
        # deployments, stateful sets, jobs
        rf"(?P<NAME>{_NAME})\s+(?P<READY>\d+/\d+)\s+(?P<UP_TO_DATE>\d+)\s+(?P<AVAILABLE>\d+)\s+(?P<AGE>{_AGE}){_TAIL}",
        rf"(?P<NAME>{_NAME})\s+(?P<COMPLETIONS>\d+/\d+)\s+(?P<DURATION>{_AGE})\s+(?P<AGE>{_AGE}){_TAIL}",
        rf"(?P<NAME>{_NAME})\s+(?P<READY>\d+/\d+)\s+(?P<AGE>{_AGE})(?:\s+\S+\s+\S+)?",
        # daemon sets, replica sets
        rf"(?P<NAME>{_NAME})\s+(?P<DESIRED>\d+)\s+(?P<CURRENT>\d+)\s+(?P<READY>\d+)\s+(?P<UP_TO_DATE>\d+)\s+(?P<AVAILABLE>\d+)\s+"
        rf"(?P<NODE_SELECTOR>\S+)\s+(?P<AGE>{_AGE}){_TAIL}",
        rf"(?P<NAME>{_NAME})\s+(?P<DESIRED>\d+)\s+(?P<CURRENT>\d+)\s+(?P<READY>\d+)\s+(?P<AGE>{_AGE}){_TAIL}",
        # claims, volumes
        rf"(?P<NAME>{_NAME})\s+(?P<STATUS>Pending|Bound|Lost|Terminating)\s+"
        rf"(?:(?P<VOLUME>\S+)\s+(?P<CAPACITY>\d[\d.]*[A-Za-z]*)\s+(?P<ACCESS_MODES>R\w+(?:,R\w+)*)\s+)?"
        rf"(?:(?P<STORAGECLASS>[a-z][a-z0-9.-]*)\s+)?(?:<unset>\s+)?(?P<AGE>{_AGE}){_TAIL}",
        rf"(?P<NAME>{_NAME})\s+(?P<CAPACITY>\d[\d.]*[A-Za-z]*)\s+(?P<ACCESS_MODES>R\w+(?:,R\w+)*)\s+(?P<RECLAIM_POLICY>\w+)\s+"
        rf"(?P<STATUS>[A-Z]\w+)\s+(?:(?P<CLAIM>[a-z0-9-]+/\S+)\s+)?(?:(?P<STORAGECLASS>[a-z][a-z0-9.-]*)\s+)?(?:<unset>\s+)?(?P<AGE>{_AGE})",
        # ingresses
        rf"(?P<NAME>{_NAME})\s+(?:(?P<CLASS>[a-z][\w.-]*|{_NONE})\s+)?(?P<HOSTS>\*|[\w*-]+(?:\.[\w*-]+)+(?:,\S+)*)\s+"
        rf"(?:(?P<ADDRESS>[\w-]+[.:]\S+|localhost)\s+)?(?P<PORTS>80(?:, 443)?)\s+(?P<AGE>{_AGE})",
        # services
        rf"(?P<NAME>{_NAME})\s+(?P<TYPE>ClusterIP|NodePort|LoadBalancer|ExternalName)\s+(?P<CLUSTER_IP>\S+)\s+(?P<EXTERNAL_IP>\S+)\s+"
        rf"(?P<PORT_S>\S+)\s+(?P<AGE>{_AGE})(?:\s+(?P<SELECTOR>\S+))?",
    )
)
_CUT_EVENT = lazy_regex(rf"\s{{2,}}{_EVENT}$")
"""A row behind the end of the message above it."""
_COLUMNS = {"CLUSTER_IP": "CLUSTER-IP", "EXTERNAL_IP": "EXTERNAL-IP", "PORT_S": "PORT(S)", "UP_TO_DATE": "UP-TO-DATE"}
_HINT = lazy_regex(
    rf"(?:^|\s){_AGE}(?:\s|$)|\b(?:Normal|Warning)\s| ago\s|\s(?:Running|Pending|Succeeded|Failed|Unknown)\s"
)
LONGEST = 4000


def parse_bare_row(line: str) -> dict[str, str] | None:
    """Return the cells of a row by the header that it would have; None if the line is no row."""
    text = line.strip().strip("`").strip()
    if len(text) > LONGEST or _HINT.search(text) is None:
        return None
    found = next((f for row in _ROWS if (f := row.match(text))), None) or _CUT_EVENT.search(text)
    if found is None:
        return None
    cells = {_COLUMNS.get(k, k.replace("_", " ")): v or "" for k, v in found.groupdict().items()}
    cells["NAMESPACE"] = cells.pop("POD NAMESPACE", "") or cells.get("NAMESPACE", "")
    return cells
