"""`quorate status` against RabbitMQ. Each queue has a leader and the cluster has none, and its password is the Erlang cookie."""

from contextlib import contextmanager

import pytest
from tests.cluster.cluster import eventually
from tests.cluster.systems import running

pytestmark = pytest.mark.lab
PODS = ["rabbitmq-0", "rabbitmq-1", "rabbitmq-2"]
HEALTHY = {"writable": True, "problems": {}, "can_lose": 1, "gaps": [], "outcomes": {}}
DECLARE = """rabbit_amqqueue:declare(rabbit_misc:r(<<"/">>, queue, <<"q">>), true, false,
    [{<<"x-queue-type">>, longstr, <<"quorum">>}], none, <<"guest">>)"""


def evaluate(system, pod, expression):
    """Like `rabbitmqctl eval`, without starting an Erlang VM."""
    script = 'echo "$0." | "$(dirname "$(readlink -f "$(which erl)")")/erl_call" -address 25672 -R -e'
    return system.exec(pod, "sh", "-c", script, expression)


def join(system, pod):
    first = f"rabbit@rabbitmq-0.rabbitmq-nodes.{system.namespace}.svc.cluster.local"
    script = f"rabbitmqctl stop_app && rabbitmqctl join_cluster {first} && rabbitmqctl start_app"
    eventually(lambda: system.exec(pod, "sh", "-c", script))


def publish(system, pod):
    loop = "(while [ -e /tmp/on ]; do echo message; sleep 0.02; done | amqp-publish -l -p -r q) >/dev/null 2>&1 &"
    system.exec(pod, "sh", "-c", f"touch /tmp/on; {loop}")


@contextmanager
def stopped(system, pod):
    system.exec(pod, "sh", "-c", "touch ~/stopped")
    system.kill(pod)
    yield
    eventually(lambda: system.exec(pod, "sh", "-c", "rm -v ~/stopped"))


@pytest.mark.parametrize("version", ["4.2.5", "3.10.8"])
def test_cluster(cluster, version):
    """Version 4.2 has its metadata in Khepri, which needs a majority; 3.10 in Mnesia."""
    is_old = version.startswith("3")
    with running(cluster, "rabbitmq", image=f"rabbitmq:{version}") as system:
        system.limit = 20
        cluster.wait_for_rollout(system.namespace)
        join(system, "rabbitmq-1")
        system.expect("own-cluster", writable=True, problems={"split-brain": PODS, "cluster-ids-differ": PODS})
        join(system, "rabbitmq-2")
        assert "new" in evaluate(system, "rabbitmq-0", DECLARE)
        publish(system, "rabbitmq-0")
        group = system.expect("healthy", software="rabbitmq", **HEALTHY)
        assert {member.lag is None for member in group.members} == {is_old}
        atoms = evaluate(system, "rabbitmq-1", "erlang:system_info(atom_count)")
        with system.leaving_no_process("rabbitmq-1"):
            system.assert_steady(6)
        assert evaluate(system, "rabbitmq-1", "erlang:system_info(atom_count)") == atoms

        if not is_old:  # it does not tell the positions of its replicas
            evaluate(system, "rabbitmq-2", "sys:suspend('%2F_q')")
            system.expect("replica-stalled", writable=True, problems={"replica-stalled": ["rabbitmq-2"]}, can_lose=0)
            evaluate(system, "rabbitmq-2", "sys:resume('%2F_q')")
        system.exec("rabbitmq-0", "rm", "/tmp/on")
        evaluate(system, "rabbitmq-2", "ra:stop_server(quorum_queues, {'%2F_q', node()})")
        system.expect("replica-stopped", writable=True, problems={"under-replicated": ["rabbitmq-2"]}, can_lose=0)
        evaluate(system, "rabbitmq-2", "ra:restart_server(quorum_queues, {'%2F_q', node()})")

        for state, call, values in (
            ("memory-alarm", "vm_memory_monitor:set_vm_memory_high_watermark", ("0.0", "0.6")),
            ("disk-alarm", "rabbit_disk_monitor:set_disk_free_limit", ("1 bsl 50", "1000")),
        ):
            evaluate(system, "rabbitmq-1", f"{call}({values[0]})")
            system.expect(state, writable=False, problems={"writes-refused": ["rabbitmq-1"]}, can_lose=0)
            evaluate(system, "rabbitmq-1", f"{call}({values[1]})")
            system.wait(**HEALTHY)

        system.exec("rabbitmq-1", "sh", "-c", "echo wrong > ~/.erlang.cookie")
        system.expect("wrong-cookie", writable=True, problems={}, outcomes={"rabbitmq-1": "denied"}, can_lose=None)
        system.exec("rabbitmq-1", "sh", "-c", "echo only-for-tests > ~/.erlang.cookie")

        with system.leaving_no_process("rabbitmq-2"), system.frozen("rabbitmq-2"):
            # At once, while the others still take it for connected.
            system.expect(
                "frozen", seconds=0, writable=True, problems={"member-unresponsive": ["rabbitmq-2"]}, can_lose=0
            )
        system.wait(**HEALTHY)

        with stopped(system, "rabbitmq-0"):
            system.expect("queue-leader-gone", writable=True, problems={"member-down": ["rabbitmq-0"]}, can_lose=0)
            evaluate(system, "rabbitmq-1", "rabbit:stop()")
            problems = {"no-quorum": ["rabbitmq-2"], "member-down": ["rabbitmq-0"], "writes-refused": ["rabbitmq-1"]}
            system.expect("no-quorum", writable=False, problems=problems, can_lose=0)
