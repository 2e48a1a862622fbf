"""The command that is derived from an action."""

import pytest

from quorate.model.fix import (
    Chain,
    Create,
    Delete,
    ObjectRef,
    Patch,
    Step,
    Wait,
    cordon,
    patch_container,
    restart,
    scale,
    set_annotations,
    set_env,
    set_resources,
)
from quorate.model.kubectl import command_for

META = {"name": "db", "namespace": "a"}
SET = {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": META, "spec": {}}
DB, POD = ObjectRef.of(SET), ObjectRef("Pod", "a", "db-0")
KAFKA = ObjectRef.of({"apiVersion": "kafka.strimzi.io/v1", "kind": "Kafka", "metadata": META})


@pytest.mark.parametrize(
    ("step", "expected"),
    [
        (scale(DB, 0), "scale statefulset/db -n a --replicas=0"),
        (restart(DB), "rollout restart statefulset/db -n a"),
        (cordon("n1", False), "uncordon n1"),
        (Patch(DB, [], "json", revision=2), "rollout undo statefulset/db -n a --to-revision=2"),
        (patch_container(SET, "main", image="db:2"), "set image statefulset/db -n a main=db:2"),
        (set_env(SET, "main", {"A": "b c", "D": None}), "set env statefulset/db -n a -c main 'A=b c' D-"),
        (set_resources(SET, "", limits={"cpu": "1"}), "set resources statefulset/db -n a --limits=cpu=1"),
        (set_annotations(POD, {"a": None}), "annotate pod db-0 -n a a-"),
        (
            set_annotations(POD, {"-s": "x"}),
            """patch pod db-0 -n a --type=merge -p '{"metadata":{"annotations":{"-s":"x"}}}'""",
        ),
        (scale(KAFKA, 3), """patch kafka.kafka.strimzi.io/db -n a --type=merge -p '{"spec":{"replicas":3}}'"""),
        (Delete(ObjectRef("Pod", "a", "--all")), "delete pod/--all -n a"),
        (Create.of({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": META}), "create serviceaccount db -n a"),
        (
            Chain((Delete(POD), Wait(DB, "rolled-out"))),
            "delete pod db-0 -n a && kubectl rollout status statefulset/db -n a",
        ),
        (
            Patch(DB, ("a.b", "c|d"), "text", recreate="orphan"),
            r"get statefulset/db -n a -o yaml | sed 's|a\.b|c\|d|' | kubectl replace --force --cascade=orphan -f -",
        ),
    ],
)
def test_the_command_is_the_one_that_people_know(step: Step, expected: str) -> None:
    assert str(command_for(step)) == f"kubectl {expected}"
