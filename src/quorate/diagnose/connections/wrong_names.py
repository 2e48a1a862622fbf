"""Host names that are almost those of a Service: with another domain or namespace, or of a member that its StatefulSet does not have."""

import re
from dataclasses import dataclass

from quorate.diagnose.case import Case
from quorate.diagnose.connections.addresses import addresses_in
from quorate.diagnose.connections.calls import service_named
from quorate.diagnose.connections.cluster_dns import DOMAIN
from quorate.diagnose.connections.settings import settings_of
from quorate.diagnose.workload import desired_pods

ENDINGS = frozenset({"com", "org", "net", "io", "dev", "app", "cloud", "info"})
"""Last words of public names, which are no namespaces."""


@dataclass(frozen=True, slots=True)
class WrongName:
    """What is wrong with a name, and the right one; "" if only a person knows it."""

    text: str
    right: str


def wrong_name(case: Case, host: str) -> WrongName | None:
    """Return why a name that is not resolved cannot have an address, although its Service exists."""
    host = host.rstrip(".")
    return _domain(case, host) or _namespace(case, host) or _member(case, host)


def only_wrong_name(case: Case) -> str:
    """Return the only host in the settings of a workload that is such a name: many runtimes do not say which one they miss."""
    hosts = {a.host for a in addresses_in(settings_of(case.evidence, case.obj))}
    wrong = [host for host in hosts if wrong_name(case, host) is not None]
    return wrong[0] if len(wrong) == 1 else ""


def _domain(case: Case, host: str) -> WrongName | None:
    place, (short, _, domain) = service_named(case.evidence, host, case.namespace), host.partition(".svc.")
    if place is None or domain in ("", DOMAIN) or case.evidence.get("services", *place) is None:
        return None
    if any(domain in str(c.get("data")) for c in case.evidence.list("configmaps", "kube-system")):
        return None  # It is the domain of this cluster.
    if not domain.startswith("cluster") and not domain.endswith("local"):
        return None
    # The search domains of a pod complete this form in every cluster.
    return WrongName(
        f"Service {place[1]} exists, but the domain of a cluster is mostly {DOMAIN}, not {domain}", f"{short}.svc"
    )


def _namespace(case: Case, host: str) -> WrongName | None:
    name, _, rest = host.partition(".")
    is_short = re.fullmatch(r"[\w-]{3,}", rest) is not None and rest not in ENDINGS
    if not (is_short or rest in (DOMAIN, f"svc.{DOMAIN}", f"{case.namespace}.{DOMAIN}")):
        return None
    if case.evidence.get("services", case.namespace, name) is None or (
        is_short and service_named(case.evidence, host, case.namespace)
    ):
        return None
    problem = (
        f"not in {rest}" if is_short and rest != "svc" else f"and its full name is {name}.{case.namespace}.svc.{DOMAIN}"
    )
    return WrongName(f"Service {name} is in namespace {case.namespace}, {problem}", name)


def _member(case: Case, host: str) -> WrongName | None:
    place, member = service_named(case.evidence, host, case.namespace), re.match(r"([\w-]+)-(\d+)\.", host)
    owner = (
        case.evidence.get("statefulsets.apps", place[0], member[1])
        if place is not None and member is not None
        else None
    )
    if owner is None or member is None or owner is case.obj or not desired_pods(owner):
        return None
    first = int((owner["spec"].get("ordinals") or {}).get("start") or 0)
    last = first + desired_pods(owner) - 1
    if first <= int(member[2]) <= last:
        return None
    return WrongName(f"StatefulSet/{member[1]} has no pod {member[1]}-{member[2]}: its last is {member[1]}-{last}", "")
