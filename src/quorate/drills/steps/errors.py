"""How steps end a drill."""


class StepError(Exception):
    """A step failed, mostly by reaching its time limit. The drill ends."""


class NotApplicableError(Exception):
    """The drill does not apply to this workload. Raised before the drill changes anything."""
