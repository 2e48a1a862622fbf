"""`quorate status` against Vault. It needs no token, so there is no wrong password: a wrong token must make no difference."""

import json
from contextlib import contextmanager

import pytest
from tests.cluster.cluster import eventually
from tests.cluster.systems import running
from tests.recorded_members import summary

from quorate.model.status.answers import Reply
from quorate.model.status.calls import Connect
from quorate.model.status.group import GroupStatus
from quorate.sources.members import Members

pytestmark = pytest.mark.lab
PODS = ["vault-0", "vault-1", "vault-2"]
HEALTHY = {"writable": True, "problems": {}, "can_lose": 1, "gaps": []}


class Vault:
    """Runs the client in the pods of a system."""

    def __init__(self, system, scheme="http"):
        self.system, self.key, self.token = system, "", ""
        self.env = (f"VAULT_ADDR={scheme}://127.0.0.1:8200", "VAULT_SKIP_VERIFY=1")

    def __call__(self, pod, script):
        return self.system.exec(pod, "env", *self.env, f"VAULT_TOKEN={self.token}", "sh", "-c", script)

    def initialize(self, pod):
        keys = json.loads(self(pod, "vault operator init -key-shares=1 -key-threshold=1 -format=json"))
        self.key, self.token = keys["unseal_keys_hex"][0], keys["root_token"]
        self.unseal(pod)

    def unseal(self, pod):
        eventually(lambda: self(pod, f"vault operator unseal {self.key}"))

    def join(self, pod):
        eventually(lambda: self(pod, "vault operator raft join http://vault-0.vault-internal:8200"))
        self.unseal(pod)

    def write(self, pod):
        eventually(lambda: self(pod, "vault write cubbyhole/a b=c"))

    @contextmanager
    def writing(self, pod):
        request = (
            'wget -qO- --header "X-Vault-Token: $VAULT_TOKEN" --post-data \'{"b":"c"}\' $VAULT_ADDR/v1/cubbyhole/a'
        )
        self(pod, f"touch /tmp/on; (while [ -e /tmp/on ]; do {request}; sleep 0.05; done) >/dev/null 2>&1 &")
        yield
        self(pod, "rm /tmp/on")

    @contextmanager
    def stopped(self, pod):
        """It is sealed afterwards."""
        self(pod, "touch /vault/data/stopped")
        self.system.kill(pod)
        yield
        eventually(lambda: self(pod, "rm /vault/data/stopped; echo removed"))


def without_port_forward(system):
    send = Members.of(system.cluster.client).send
    members = Members(lambda *call: Reply("forbidden") if isinstance(call[2], Connect) else send(*call), limit=90)
    application = system.status().application
    return summary(GroupStatus(application, members.ask([application])))


def test_integrated_storage(cluster):
    with running(cluster, "vault") as system:
        vault = Vault(system)
        system.expect("not-initialized", writable=False, problems={"not-initialized": PODS, "no-leader": []})
        vault.initialize("vault-0")
        vault.join("vault-1")
        vault.join("vault-2")
        eventually(lambda: vault("vault-0", "vault operator raft list-peers").count("true") == 3)
        roles = {"vault-0": "active", "vault-1": "standby", "vault-2": "standby"}
        with vault.writing("vault-0"):
            first = system.expect("healthy", software="vault", roles=roles, **HEALTHY).leaders[0].position
            system.assert_steady(8)
            assert system.status().leaders[0].position > first
        vault("vault-1", "echo wrong > ~/.vault-token")
        with system.leaving_no_process("vault-1"):
            assert without_port_forward(system) == summary(system.status())

        # Its own connection to the leader stays healthy.
        with system.isolated("vault-2", port=8201):
            vault.write("vault-0")
            system.expect("replica-stalled", writable=True, problems={"replica-stalled": ["vault-2"]}, can_lose=0)
        leader = system.wait(**HEALTHY).leaders[0].name

        system.limit = 30  # if the port is closed the client is tried, which is a large program
        with vault.stopped(leader):
            system.expect("leader-gone", writable=True, problems={"member-down": [leader]}, can_lose=0)
        group = system.expect("sealed", writable=True, problems={"sealed": [leader]}, can_lose=0, gaps=[])
        assert without_port_forward(system)["roles"] == summary(group)["roles"]
        vault.unseal(leader)
        system.limit = 10

        for state, is_left in (("no-quorum-was-active", True), ("no-quorum-was-standby", False)):
            left = next(m.name for m in system.wait(**HEALTHY).members if m.state.leads == is_left)
            others = [pod for pod in PODS if pod != left]
            with system.frozen(*others):
                problems = {"no-quorum": [], "member-unresponsive": others}
                system.expect(state, writable=None, problems=problems, leaders=[], gaps=[])

        group = system.wait(**HEALTHY)
        standby = next(m.name for m in group.members if not m.state.leads)
        vault(group.leaders[0].name, f"vault operator raft remove-peer {standby}")
        system.expect("removed", writable=True, problems={"not-a-member": [standby]}, can_lose=0)


def test_members_that_were_initialized_separately(cluster):
    with running(cluster, "vault") as system:
        vault = Vault(system)
        system.wait(outcomes={})
        vault.initialize("vault-0")
        vault.join("vault-1")
        vault.initialize("vault-2")
        problems = {"split-brain": ["vault-0", "vault-2"], "cluster-ids-differ": PODS}
        system.expect("two-clusters", writable=True, problems=problems, can_lose=0)


def test_single_server_with_tls(cluster):
    with running(cluster, "vault-single") as system:
        system.create_certificate("tls")
        system.expect("not-initialized", writable=False, problems={"not-initialized": ["vault-0"]})
        vault = Vault(system, "https")
        vault.initialize("vault-0")
        group = system.expect("healthy", software="vault-single", writable=True, problems={}, can_lose=0, gaps=[])
        assert without_port_forward(system) == summary(group)
        vault("vault-0", "vault operator seal")
        system.expect("sealed", writable=False, problems={"sealed": ["vault-0"]})


def test_storage_elsewhere(cluster):
    with running(cluster, "vault-etcd", "vault") as system:
        vault = Vault(system)
        system.wait(outcomes={})
        vault.initialize("vault-0")
        system.wait(leaders=["vault-0"])
        vault.unseal("vault-1")
        system.expect("healthy", software="vault-storage-elsewhere", leaders=["vault-0"], **HEALTHY)
        with system.frozen("vault-0"):
            problems = {"member-unresponsive": ["vault-0"]}
            system.expect("leader-frozen", writable=True, problems=problems, leaders=["vault-1"], can_lose=0)
        system.wait(**HEALTHY)
        with system.frozen("etcd-0"):
            # Both paths read the storage.
            system.expect("storage-frozen", writable=None, problems={"member-unresponsive": PODS[:2]})
