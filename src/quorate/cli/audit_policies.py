"""The options --policies and --enforce of `quorate audit`."""

import re
import sys
from collections.abc import Sequence
from typing import TYPE_CHECKING, Annotated

from quorate.cli.errors import UsageError
from quorate.cli.output_format import print_data
from quorate.cli.parameters import Option

if TYPE_CHECKING:
    from quorate.checks import Check
    from quorate.cli.audit_input import Source

Policies = Annotated[
    bool, Option("--policies", help="Print ValidatingAdmissionPolicies that warn of these mistakes, and exit.")
]
Enforce = Annotated[bool, Option("--enforce", help="With --policies: those for errors deny the request.")]


def check_options(policies: bool, enforce: bool, source: "Source", fix: bool, output: str) -> None:
    """Raises UsageError."""
    if enforce and not policies:
        raise UsageError("--enforce belongs to --policies")
    if not policies:
        return
    if source.has_manifests or source.dump or source.context or source.kubeconfig or fix:
        raise UsageError("--policies reads and changes nothing: quorate audit --policies | kubectl apply -f -")
    if output not in ("table", "yaml", "json"):
        raise UsageError(f"--policies are printed as yaml or json, not as {output}")
    if source.namespace is not None and not re.fullmatch(r"[a-z0-9]([-a-z0-9]{0,61}[a-z0-9])?", source.namespace):
        raise UsageError(f"-n {source.namespace}: this is not the name of a namespace")


def print_policies(checks: "Sequence[Check]", are_named: bool, enforce: bool, namespace: str, output: str) -> None:
    """Print them with their bindings. Raises UsageError if a check that the user has named has none."""
    from quorate.audit.policies.admission import admission_objects, has_policy
    from quorate.checks import load
    from quorate.kube import go_yaml

    objects = admission_objects(checks, enforce=enforce, namespace=namespace)
    without = [check.id for check in checks if not has_policy(check, namespace)]
    if not objects or (are_named and without):
        others = ", ".join(check.id for check in load() if has_policy(check, namespace))
        lacking = f" for {', '.join(without)}" if are_named else " left"
        raise UsageError(f"no policy{lacking}{' in one namespace' if namespace else ''} (there are {others})")
    if output == "json":
        print_data({"apiVersion": "v1", "kind": "List", "items": objects}, output)
    else:
        sys.stdout.write("---\n".join(map(go_yaml.dump, objects)))
