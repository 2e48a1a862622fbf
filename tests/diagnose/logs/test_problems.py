"""Logs of pods whose state was not seen: what they say is judged all the same."""

from typing import Any

import pytest

from quorate.diagnose.diagnosis import Diagnosis
from quorate.diagnose.engine import diagnose
from quorate.model.evidence import Evidence, collect
from quorate.model.kubectl import shell_lines
from quorate.model.unknown_fields import UNNAMED_CONTAINER


def diagnose_log(*lines: str, name: str = "db-0") -> Diagnosis:
    pod: dict[str, Any] = {
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {"name": name, "namespace": "shop"},
        "spec": {"containers": []},
    }
    logs = {("shop", name, UNNAMED_CONTAINER, False): lines}
    return diagnose(Evidence(collect([pod]), 0, logs=logs, read=frozenset()), pod)


@pytest.mark.parametrize(
    ("line", "cause"),
    [
        (
            "[ERROR] --initialize specified but the data directory has files in it. Aborting.",
            "data-directory-not-empty",
        ),
        ('FATAL:  data directory "/pgdata/data" has group or world access', "logged-error"),
        ("Error: Missing required environment variable: API_KEY", "setting-wrong"),
        ("write /data/wal/000012: no space left on device", "volume-full"),
        (
            'provision "shop/a": unexpected error getting claim reference: selfLink was empty, can\'t make reference',
            "logged-error",
        ),
        ("chown: /var/lib/store: Operation not permitted", "logged-error"),
        ("Service init failed: unable to open database file", "logged-error"),
        ("WARNING: MongoDB 5.0+ requires a CPU with AVX support", "wrong-architecture"),
    ],
)
def test_the_log_alone_tells_the_cause(line: str, cause: str) -> None:
    result = diagnose_log("starting", line)
    assert result.verdict == "problem" and result.findings[0].cause == cause
    assert line.split()[-1] in result.findings[0].sentence


@pytest.mark.parametrize("after", [0, 60])
def test_what_the_program_has_left_behind_does_not_count(after: int) -> None:
    """A long log with one old error is no reason for the trouble that somebody asks about."""
    result = diagnose_log("read /data/segment: input/output error", *(f"order {i} is done" for i in range(after)))
    assert result.verdict == ("unknown" if after else "problem")


@pytest.mark.parametrize(
    ("line", "cause", "advice"),
    [
        ("FATAL:  connection requires a valid client certificate", "certificate-refused", "sslcert"),
        ("ERR: CN=node-0 is not an admin user", "privilege-missing", "admin certificate"),
        ("LOG:  server process (PID 7) was terminated by signal 9: Killed", "heap-exhausted", "work_mem"),
        ("FATAL:  terminating connection due to idle-in-transaction timeout", "logged-error", "commit or roll back"),
        ("ERROR 1213 (40001): Deadlock found when trying to get lock", "lock-held", "run that transaction again"),
    ],
)
def test_what_a_phrase_advises_comes_before_the_advice_of_its_kind(line: str, cause: str, advice: str) -> None:
    finding = diagnose_log("ready for connections", line).findings[0]
    assert finding.cause == cause and advice in finding.advice.title


def test_without_a_name_the_text_can_be_read_and_pasted() -> None:
    for lines in (["ready for connections"], ["write /data/x: no space left on device"]):
        result = diagnose_log(*lines, name=UNNAMED_CONTAINER)
        commands = [*shell_lines(result.next_steps), *(c for f in result.findings for c in shell_lines(f.advice.steps))]
        texts = [result.headline, result.label, *commands, *(f.sentence for f in result.findings)]
        assert commands and UNNAMED_CONTAINER not in " ".join(texts)
        assert result.verdict == ("unknown" if len(result.findings) == 0 else "problem")


@pytest.mark.parametrize(
    ("line", "meaning"),
    [
        (
            "The connection to the server 10.0.0.4:6443 was refused - did you specify the right host or port?",
            "API server",
        ),
        ("error: You must be logged in to the server (Unauthorized)", "identity"),
        ("Error: INSTALLATION FAILED: cannot re-use a name that is still in use", "Helm release of this name"),
    ],
)
def test_what_kubectl_and_helm_say_is_the_log_of_no_pod(line: str, meaning: str) -> None:
    result = diagnose_log(line, name=UNNAMED_CONTAINER)
    assert meaning in result.findings[0].sentence and "pod" not in "".join(shell_lines(result.findings[0].advice.steps))
    assert "kubectl get pod" not in result.headline


def test_data_on_a_failing_disk_is_not_called_damaged() -> None:
    result = diagnose_log(
        "LOG:  could not read from log segment 000000010000000000000007, offset 0: Input/output error",
        "PANIC:  could not locate a valid checkpoint record",
    )
    assert "disk cannot be read" in result.findings[0].sentence
    assert "data-corrupt" not in [f.cause for f in result.findings]


def test_a_broker_on_the_data_of_another_keeps_its_id() -> None:
    result = diagnose_log(
        "InconsistentBrokerIdException: Configured broker.id 2 doesn't match stored broker.id 1 in meta.properties"
    )
    advice = result.findings[0].advice
    assert "data of another broker" in result.findings[0].sentence
    assert advice is not None and "do not change its id" in advice.risk


def test_an_error_of_several_lines_is_read_as_one() -> None:
    """Vault, Consul and Nomad write it below their message."""
    answer = diagnose_log(
        "2026-03-02T09:12:01.799Z [ERROR] auth.handler: error authenticating:",
        "  error=",
        "  | Error making API request.",
        "  | URL: PUT https://safe.box:8200/v1/auth/kubernetes/login",
        "  | Code: 403. Errors:",
        "  | ",
        "  | * permission denied",
        "   backoff=4.65s",
    ).findings[0]
    assert answer.cause == "login-refused" and "service account" in answer.sentence


def test_what_does_not_listen_in_its_own_pod_follows_from_the_rest() -> None:
    result = diagnose_log(
        "nats-server: /etc/nats-config/nats.conf:31:1: interface conversion: interface {} is bool, not int64",
        '[27] 2026/03/02 09:12:42 [ERR] Get "http://localhost:8222/varz": dial tcp [::1]:8222: connect: connection refused',
    )
    assert result.findings[0].cause == "setting-wrong"


def test_the_name_of_a_member_leads_to_its_pod() -> None:
    result = diagnose_log(
        "Seed provider couldn't lookup host ring-0.ring.shop.svc.cluster.local",
        "The seed provider lists no seeds",
        name="ring-1",
    )
    advice = result.findings[0].advice
    assert "pod ring-0 " in result.findings[0].sentence
    assert advice is not None and "kubectl get pod ring-0 -n shop" in shell_lines(advice.steps)


def test_an_error_before_a_successful_start_is_over() -> None:
    assert not diagnose_log("spindle 7 cannot be read yet", "all 4 spindles initialized successfully").findings
    assert diagnose_log("all 4 spindles initialized successfully", "spindle 7 cannot be read").findings


def test_the_frames_below_an_error_of_memory_say_that_a_client_lacks_tls() -> None:
    """The answer of a port with TLS is no length: more memory would not help."""
    error = "java.lang.OutOfMemoryError: Java heap space"
    frames = [
        "\tat java.nio.ByteBuffer.allocate(ByteBuffer.java:335)",
        "\tat org.apache.kafka.common.network.NetworkReceive.readFrom(NetworkReceive.java:113)",
    ]
    assert diagnose_log(error, *frames).findings[0].cause == "connection-settings-differ"
    assert diagnose_log(error, frames[0]).findings[0].cause == "heap-exhausted"


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("Error: JMX connector server communication error: service:jmx:rmi://events-2:5555", "JMX_PORT"),
        ("max virtual memory areas vm.max_map_count [65530] is too low, increase to at least [262144]", "The node"),
        ("received plaintext http traffic on an https channel, closing connection", "with http://"),
    ],
)
def test_the_meaning_is_said_and_not_only_the_message(line: str, words: str) -> None:
    assert words in diagnose_log("starting", line).findings[0].title


def test_a_file_that_a_script_tried_does_not_outweigh_what_the_server_says_last() -> None:
    result = diagnose_log(
        "rm: cannot remove '/store/leaving.log': No such file or directory",
        "2026-03-02 09:12:42.675047 E | etcdserver: the member has been permanently removed from the cluster",
    )
    assert result.findings[0].cause == "not-a-member" and "was removed" in result.findings[0].sentence


def test_the_severity_of_a_log_collector_is_no_error() -> None:
    """Google's takes all that is written to stderr for an error."""
    messages = (
        "2026-03-02 09:12:42.849 1 LOG C-0x55: shop/app@10.0.0.9:48374 closing because: client close request (age=0)"
    )
    full = "FATAL: could not write lock file: No space left on device"
    for text, verdict in ((messages, "unknown"), (full, "problem")):
        assert diagnose_log('severity:  "ERROR"', f'textPayload:  "{text}"').verdict == verdict
        assert diagnose_log(f'{{"severity": "ERROR", "textPayload": "{text}"}}').verdict == verdict


def test_the_first_member_waits_for_those_that_come_after_it() -> None:
    lines = [
        f"Error connecting to docs-{i}.docs.shop.svc.cluster.local:27017 :: caused by :: Could not find address for "
        f"docs-{i}.docs.shop.svc.cluster.local:27017: SocketException: Host not found (authoritative)"
        for i in (1, 2)
    ]
    finding = diagnose_log(*lines, name="docs-0").findings[0]
    assert finding.cause == "name-unresolved" and "the name of the pod docs-" in finding.sentence
    assert "Parallel" in finding.advice.title


def test_what_a_program_says_when_it_stops_does_not_make_its_error_older() -> None:
    """MongoDB names some thirty of its parts when it shuts down."""
    error = "Data directory /data/orders not found. Create the missing directory"
    for part in ("Shutting down the {}", "{} goes on"):
        result = diagnose_log(error, *(part.format(f"part {i}") for i in range(30)))
        assert bool(result.findings) == part.startswith("Shutting")


def test_an_error_that_a_later_line_ends_is_not_quoted() -> None:
    """A copy loses its primary, and becomes the primary itself."""
    lost = (
        "FATAL:  could not connect to the primary server: connection to server at"
        ' "10.0.0.9", port 5432 failed: Connection refused'
    )
    assert "does not reach its primary" in diagnose_log(lost).findings[0].sentence
    assert not diagnose_log(lost, "LOG:  selected new timeline ID: 2").findings


def test_the_log_of_one_member_does_not_say_which_has_the_newest_data() -> None:
    position = "[Note] WSREP: Found saved state: 6d2d8407-fde7-11f0-b8b7-7c73aa10b1d2:41, safe_to_bootstrap: 0"
    refused = "[ERROR] WSREP: It may not be safe to bootstrap the cluster from this node."
    advice = diagnose_log(position, refused, name="orders-galera-0").findings[0].advice
    assert advice is not None and "before the one with the newest data is known" in advice.title


def test_the_port_of_a_client_is_not_that_of_a_server() -> None:
    line = 'SCRAM authentication failed, storedKey mismatch, client: "10.244.1.7:{}"'
    for port, is_server in ((5000, True), (41252, False)):
        assert (f"10.244.1.7:{port} refuses" in diagnose_log(line.format(port)).findings[0].sentence) == is_server


def test_servers_that_are_asked_for_tls_first_are_shown_so() -> None:
    line = (
        'connection to server at "orders-db" (10.96.0.9), port 5432 failed: '
        'server certificate for "db" does not match host name "orders-db"'
    )
    advice = diagnose_log(line, name="shop").findings[0].advice
    assert advice is not None and shell_lines(advice.steps)[0].endswith(
        "s_client -starttls postgres -connect orders-db:5432"
    )


def test_an_alarm_of_a_server_lasts_until_its_log_says_otherwise() -> None:
    """RabbitMQ says once that it is short of memory, and goes on with its start."""
    alarm = "[warning] <0.286.0> memory resource limit alarm set on node rabbit@rabbitmq-0."
    start = [f"[info] <0.223.0> Running boot step {i} defined by app rabbit" for i in range(40)]
    assert "takes no messages" in diagnose_log(alarm, *start, name="rabbitmq-0").findings[0].sentence
    cleared = "[warning] <0.286.0> memory resource limit alarm cleared on node rabbit@rabbitmq-0"
    assert not diagnose_log(alarm, *start, cleared, name="rabbitmq-0").findings


@pytest.mark.parametrize(
    ("line", "words"),
    [
        ("/entrypoint.sh: line 15: docs: Name does not resolve", "no Service docs"),
        ("Could not connect to Redis at cache.shop.svc:6379: Name does not resolve", "no Service cache"),
        ("dial tcp: lookup docs on 10.96.0.10:53: i/o timeout", "does not answer"),
    ],
)
def test_a_name_that_the_dns_does_not_know_is_that_of_no_service(line: str, words: str) -> None:
    finding = diagnose_log(line).findings[0]
    assert finding.cause == "name-unresolved" and words in finding.sentence
