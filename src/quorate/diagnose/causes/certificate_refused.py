"""A TLS connection fails because of a certificate: it has expired, is for another name, or comes from an unknown authority."""

import re

from quorate.diagnose.called_server import called_server, label_of, server_behind
from quorate.diagnose.case import Case
from quorate.diagnose.connections.settings import pod_spec
from quorate.diagnose.hypothesis import Hypothesis
from quorate.diagnose.logged_problems import assess, explained, logged, state_of_pods
from quorate.diagnose.refusing_servers import HANDSHAKES, refusing_server
from quorate.diagnose.secret_makers import maker_of
from quorate.kube import Obj
from quorate.kube.lazy_regex import lazy_regex
from quorate.kube.times import time_text
from quorate.model.command import Command, get, kubectl, placeholder
from quorate.model.events import instant
from quorate.model.evidence import Evidence
from quorate.model.fix import Fix, ObjectRef, Step, restart
from quorate.model.operator_status import complaints
from quorate.software.servers import at_port, by_name

ID = "certificate-refused"
TITLE = "A certificate is not accepted"
NEEDS = ("pods", "services")
EXPLAINS = (
    "crash-application",
    "not-ready",
    "slow-start",
    "readiness-probe-wrong",
    "liveness-probe-wrong",
    "progress-deadline",
    "unhealthy-surge",
    "logged-error",
)

REASONS = (
    (
        lazy_regex(r"current time \S+ is before"),
        "is not valid yet",
        "Compare the clocks of the nodes, and see when it was issued",
    ),
    (lazy_regex(r"expired|NotAfter", re.I), "has expired", "Renew it, and let the server read it again"),
    (
        lazy_regex(r"not yet valid|NotBefore", re.I),
        "is not valid yet",
        "Compare the clocks of the nodes, and see when it was issued",
    ),
    (
        lazy_regex(r"valid for|not match|altname|IP SANs|Common Name|subject alternative", re.I),
        "is for another name",
        "Call the server by a name that is in the certificate, or have one issued for the name that is called",
    ),
    (
        lazy_regex(""),
        "comes from an authority that it does not know",
        "Give it the certificate of the authority that signed the server's, as a mounted file",
    ),
)

RISK = "do not turn the verification off: then anybody can answer in the server's place"


def detect(case: Case) -> Hypothesis | None:
    problem = logged(case, "certificate")
    if problem is None:
        return refusing_server(case, ID, HANDSHAKES)
    if (finding := explained(case, problem, ID, TITLE, RISK)) is not None:
        return finding
    reason, summary = next((r, s) for pattern, r, s in REASONS if pattern.search(problem.message.text))
    call = called_server(case, problem.message)
    host = problem.named("host") or (call.text if call is not None else "")
    sentence = (
        f"{state_of_pods(problem)}: the certificate{f' of {host}' if host else ' of a server that it calls'} {reason}"
    )
    port = problem.named("port") or (str(call.port) if call is not None and call.port else "443")
    address = host if ":" in host else f"{host or placeholder('server')}:{port}"
    names = (problem.message.phrase.software.lower(), *at_port(int(port)))
    protocol = next((by_name()[name].server.starttls for name in names if name in by_name()), "")
    starttls = ("-starttls", protocol) if protocol else ()
    debug = kubectl("debug", problem.first.name, n=case.namespace, it=True, image="alpine/openssl")
    command: Step = debug.running("openssl", "s_client", *starttls, "-connect", address)
    server = server_behind(case, call)
    secret = _certificate(server) if server is not None else ""
    objects = [*problem.labels, case.label]
    if server is not None:
        objects.insert(0, label_of(server))
        sentence += f"; it belongs to {label_of(server)}{f', which reads it from Secret {secret}' if secret else ''}"
    if server is not None and secret:
        objects.insert(0, f"Secret/{secret}")
        namespace = server["metadata"]["namespace"]
        command = (
            get("secret", secret, n=namespace, o="jsonpath={.data.tls\\.crt}")
            | Command(("base64", "-d"))
            | Command(("openssl", "x509", "-noout", "-subject", "-dates"))
        )
    source = _source(case.evidence, server, secret) if server is not None and secret else None
    suspect = None
    if source is not None:
        label, until = (
            f"Certificate/{source['metadata']['name']}",
            instant((source.get("status") or {}).get("notAfter")),
        )
        if complaints(source):
            suspect = ObjectRef("Certificate", source["metadata"]["namespace"], source["metadata"]["name"])
            sentence += f"; {label}, from which it is made, is not ready"
        elif reason == "has expired" and until is not None and until > case.now and server is not None:
            sentence += (
                f". {label} has been renewed and is valid until {time_text(until)}: the server still serves the old one"
            )
            summary = "Let the server read the new certificate: restart it, or let it watch the files. A further renewal does not help"
            command = restart(ObjectRef.of(server))
    advice = Fix(summary, (command,), RISK)
    return assess(case, problem).finding(ID, TITLE, sentence, objects=objects, advice=advice, suspect=suspect)


def _source(evidence: Evidence, server: Obj, secret: str) -> Obj | None:
    """Return the Certificate of cert-manager from which the Secret is made."""
    found = maker_of(evidence, server["metadata"]["namespace"], secret)
    return found if found is not None and found["kind"] == "Certificate" else None


def _certificate(server: Obj) -> str:
    """Return the Secret from which a server reads its certificate, as far as its name tells."""
    secrets = [(v.get("secret") or {}).get("secretName") or "" for v in pod_spec(server).get("volumes") or ()]
    found = [s for s in secrets if re.search(r"tls|cert|ssl", s, re.I)]
    return found[0] if len(found) == 1 else ""
