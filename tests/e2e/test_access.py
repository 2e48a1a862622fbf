"""kubectl as several users, with RBAC enforced."""

import shutil
import ssl
from base64 import b64decode, b64encode
from pathlib import Path

import httpx
import pytest
from cryptography import x509
from cryptography.hazmat.primitives import hashes
from cryptography.hazmat.primitives.asymmetric import ec
from cryptography.hazmat.primitives.serialization import Encoding

from quorate.simulator.server.credentials import private_pem
from quorate.testing import Cluster, KubectlError

pytestmark = [
    pytest.mark.kubectl,
    pytest.mark.skipif(shutil.which("kubectl") is None, reason="no kubectl here"),
    pytest.mark.cluster(nodes=1, authorization="rbac"),
]


def refused(cluster: Cluster, *words: str) -> str:
    with pytest.raises(KubectlError) as error:
        cluster.kubectl(*words)
    return str(error.value).partition("\n")[2].strip()


def test_impersonation(cluster: Cluster) -> None:
    assert refused(cluster, "get", "pods", "--as", "jane") == (
        'Error from server (Forbidden): pods is forbidden: User "jane" cannot list resource "pods" in API group "" in the '
        'namespace "default"'
    )
    who = cluster.kubectl("auth", "whoami", "--as", "jane", "--as-group", "a", "--as-group", "b", "--as-uid", "7")
    assert "jane" in who and "[a b system:authenticated]" in who and "7" in who
    cluster.kubectl("create", "rolebinding", "them", "--clusterrole=view", "--group=a")
    assert "No resources found" not in refused(cluster, "get", "pods", "--as", "jane", "--as-group", "b")
    assert cluster.kubectl("get", "pods", "--as", "jane", "--as-group", "a") == ""


def test_can_i(cluster: Cluster) -> None:
    assert cluster.kubectl("auth", "can-i", "delete", "nodes") == "yes\n"
    assert refused(cluster, "auth", "can-i", "list", "pods", "--as", "jane") == "no"
    cluster.kubectl("create", "clusterrolebinding", "them", "--clusterrole=view", "--user=jane")
    assert cluster.kubectl("auth", "can-i", "list", "pods", "--as", "jane", "-A") == "yes\n"
    assert refused(cluster, "auth", "can-i", "get", "secrets", "--as", "jane") == "no"
    listed = cluster.kubectl("auth", "can-i", "--list", "--as", "jane")
    assert "statefulsets.apps" in listed and "[/healthz]" in listed


def test_a_service_account_by_its_token(cluster: Cluster) -> None:
    cluster.kubectl("create", "serviceaccount", "robot")
    as_robot = ("--kubeconfig", str(cluster.kubeconfig_of("robot")))
    assert "system:serviceaccount:default:robot" in cluster.kubectl(*as_robot, "auth", "whoami")
    assert 'User "system:serviceaccount:default:robot" cannot list' in refused(cluster, *as_robot, "get", "pods")
    cluster.kubectl("create", "rolebinding", "robots", "--clusterrole=edit", "--serviceaccount=default:robot")
    assert "created" in cluster.kubectl(*as_robot, "create", "configmap", "made-by-robot")
    assert "attempting to grant RBAC permissions not currently held" not in cluster.kubectl(*as_robot, "get", "pods")
    cluster.advance("61m")
    assert "Unauthorized" in refused(cluster, *as_robot, "get", "pods")


def test_create_token_and_the_certificate(cluster: Cluster) -> None:
    token = cluster.kubectl("create", "token", "default", "--duration", "10m").strip()
    assert token.count(".") == 2
    assert "quorate-admin" in cluster.kubectl("--context", "quorate-certificate", "auth", "whoami")
    assert cluster.kubectl("--context", "quorate-certificate", "get", "nodes", "-o", "name") == "node/node-0\n"


def test_privilege_escalation_is_rejected(cluster: Cluster) -> None:
    cluster.kubectl("create", "rolebinding", "jane", "--clusterrole=admin", "--user=jane")
    message = refused(
        cluster, "create", "role", "r", "--verb=get,delete", "--resource=resourcequotas,pods", "--as", "jane"
    )
    assert message.endswith(
        'user "jane" (groups=["system:authenticated"]) is attempting to grant RBAC permissions not currently held:\n'
        '{APIGroups:[""], Resources:["resourcequotas"], Verbs:["delete"]}'
    )
    assert "created" in cluster.kubectl(
        "create", "rolebinding", "bob", "--clusterrole=view", "--user=bob", "--as", "jane"
    )


def test_quorates_own_endpoints_require_a_role(cluster: Cluster, tmp_path: Path) -> None:
    token = cluster.kubectl("create", "token", "default").strip()
    with httpx.Client(verify=False, headers={"Authorization": f"Bearer {token}"}, base_url=cluster.url) as client:
        for path in ("/quorate/snapshot", "/quorate/clock", "/metrics"):
            response = client.get(path)
            assert response.status_code == 403 and f'cannot get path \\"{path}\\"' in response.text
        cluster.kubectl("create", "clusterrole", "watchmaker", "--verb=get", "--non-resource-url=/quorate/clock")
        cluster.kubectl(
            "create", "clusterrolebinding", "w", "--clusterrole=watchmaker", "--serviceaccount=default:default"
        )
        assert client.get("/quorate/clock").status_code == 200
        assert client.post("/quorate/clock", json={"advance": "1m"}).status_code == 403


def test_clients_without_credentials_are_anonymous(cluster: Cluster) -> None:
    with httpx.Client(verify=False, base_url=cluster.url) as client:
        denied = client.get("/openapi/v2")
        assert denied.status_code == 403
        assert denied.json()["message"] == 'forbidden: User "system:anonymous" cannot get path "/openapi/v2"'
        cluster.kubectl("create", "clusterrolebinding", "all", "--clusterrole=view", "--group=system:unauthenticated")
        assert client.get("/api/v1/namespaces/default/pods").status_code == 200


def test_an_approved_request_gives_a_user_a_certificate(cluster: Cluster, tmp_path: Path) -> None:
    key = ec.generate_private_key(ec.SECP256R1())
    subject = x509.Name([x509.NameAttribute(x509.NameOID.COMMON_NAME, "mine")])
    signing_request = x509.CertificateSigningRequestBuilder().subject_name(subject).sign(key, hashes.SHA256())
    request = signing_request.public_bytes(Encoding.PEM)
    cluster.apply(
        {
            "apiVersion": "certificates.k8s.io/v1",
            "kind": "CertificateSigningRequest",
            "metadata": {"name": "mine"},
            "spec": {
                "request": b64encode(request).decode(),
                "usages": ["client auth"],
                "signerName": "kubernetes.io/kube-apiserver-client",
            },
        }
    )
    cluster.kubectl("certificate", "approve", "mine")
    cluster.kubectl("wait", "csr/mine", "--for=jsonpath={.status.certificate}", "--timeout=10s")
    certificate, private = tmp_path / "mine.crt", tmp_path / "mine.key"
    certificate.write_bytes(b64decode(cluster.kubectl("get", "csr/mine", "-o", "jsonpath={.status.certificate}")))
    private.write_bytes(private_pem(key))
    with httpx.Client(verify=ssl_context(certificate, private), base_url=cluster.url) as client:
        body = {"apiVersion": "authentication.k8s.io/v1", "kind": "SelfSubjectReview"}
        review = client.post("/apis/authentication.k8s.io/v1/selfsubjectreviews", json=body).json()
    assert review["status"]["userInfo"]["username"] == "mine"


def ssl_context(certificate: Path, key: Path) -> ssl.SSLContext:
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    context.load_cert_chain(certificate, key)
    return context
