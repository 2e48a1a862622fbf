"""How many of its members a workload needs to serve."""

from quorate.contract.plan import Obj
from quorate.observe.slo.objective import Needs
from quorate.software.configuration import configuration_of
from quorate.software.entry import Software
from quorate.software.recognition import recognise


def software_of(workload: Obj) -> Software:
    """Recognise the software of an object with a pod template. ConfigMaps are not looked at."""
    return recognise(configuration_of(workload)).software


def needs_of(software: Software, wanted: int) -> Needs:
    """Return "one" where members do not vote among themselves. Unknown software needs a majority."""
    if software.needed != "one":
        return "majority"
    votes = software.leadership in ("elected", "shared") and software.votes == "majority"
    # Two members cannot replace each other by a vote, so whoever runs two has the voters elsewhere.
    return "majority" if votes and wanted >= 3 else "one"


def members_needed(needs: Needs, wanted: int) -> int:
    return min(wanted, 1) if needs == "one" or not wanted else wanted // 2 + 1
