"""kubectl's options for each request to a cluster: impersonation and the timeout."""

from dataclasses import dataclass

from quorate.errors import UsageError


@dataclass(frozen=True, slots=True)
class RequestOptions:
    """The values of --as, --as-group, --as-uid and --request-timeout."""

    as_user: str | None = None
    as_groups: tuple[str, ...] = ()
    as_uid: str | None = None
    request_timeout: str | None = None

    @property
    def timeout_seconds(self) -> float | None:
        """The timeout; 0 for no limit, None if none is given. A bare number means seconds, as in kubectl. Raises UsageError."""
        if self.request_timeout is None:
            return None
        from quorate.kube.clock import SECOND
        from quorate.kube.times import parse_duration

        text = self.request_timeout
        try:
            return parse_duration(f"{text}s" if text.isdecimal() else text) / SECOND
        except ValueError as error:
            raise UsageError(f"--request-timeout: {error}") from None

    def words(self, program: str = "quorate") -> tuple[str, ...]:
        """Return the options as this program spells them. Helm has only the user and the groups, and Velero has none."""
        if program == "velero":
            return ()
        if program == "helm":
            options = [("--kube-as-user", self.as_user), *(("--kube-as-group", group) for group in self.as_groups)]
        else:
            options = [("--as", self.as_user), *(("--as-group", group) for group in self.as_groups)]
            options += [("--as-uid", self.as_uid), ("--request-timeout", self.request_timeout)]
        return tuple(word for name, value in options if value for word in (name, value))


NO_OPTIONS = RequestOptions()
