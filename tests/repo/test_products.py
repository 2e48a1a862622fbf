"""What is known about a database stands in its catalogue entry: no string or name in the code has the name of a product."""

import ast
import re
from collections.abc import Iterator
from pathlib import Path

from quorate.software.entry import catalogue

SOURCE = Path(__file__).parents[2] / "src" / "quorate"
ALSO_WORDS = {"elastic", "ldap", "ldaps", "victoria"}
PRODUCTS = {
    *(name for entry in catalogue().values() for name in (*entry.server.names, *entry.server.schemes)),
    *(
        "cockroachdb",
        "couchdb",
        "etcdctl",
        "galera",
        "influxdb",
        "keydb",
        "minio",
        "neo4j",
        "opensearch",
        "patroni",
        "percona",
    ),
    *("mongod", "mongosh", "mysqld", "pg", "pgdata", "psql", "rabbitmqctl", "scylla", "solr", "spilo", "wsrep"),
} - ALSO_WORDS
EXEMPT = ("cli/", "simulator/apiserver/", "model/redaction.py", "software/clients/")
"""The examples in the help; Kubernetes' own etcd; redaction, which must not depend on entries that users can replace; and the
probe's clients, which are data of the catalogue."""
ALLOWED = {
    "Kubernetes' own etcd": r"^etcd(ctl|-full)?$|etcdctl compact|^etcd database space|(of|and|pki/) ?etcd\b|etcd\|kube-",
    "two indicators and a drill of alerts are defined by etcd's metrics": r"\betcd(_|; for|'s fsync| elects)",
    "an example in advice for all software": r"(such as |for |\()(Kafka|PostgreSQL)|e\.g\. \w+/kafka|pg_wal|-story\.md",
    "forms of log lines, whoever writes them": r"zaxxer\|mysql|Could not connect to \(\?:Redis",
    "sidecars, which are no servers": r"^proxy\|sidecar|^vault(-agent|\.hashicorp\.com/)",
    "the API of an operator": r"^kafka\.strimzi\.io|^elasticsearch(-controller|\.k8s\.elastic\.co)|^Elasticsearch$",
}
"""Why a text may name a product, and a pattern for such texts."""


def texts_with_products(file: Path) -> Iterator[str]:
    """Yield its strings and names that have the name of a product. Docstrings and comments may give examples."""
    source = file.read_text()
    nodes = list(ast.walk(ast.parse(source))) if any(map(source.lower().count, PRODUCTS)) else []
    docstrings = {id(node.value) for node in nodes if isinstance(node, ast.Expr)}
    for node in (node for node in nodes if id(node) not in docstrings):
        for text in (getattr(node, field, None) for field in ("value", "id", "attr", "name", "arg")):
            if isinstance(text, str) and PRODUCTS.intersection(re.findall(r"\\[a-z]|[a-z0-9]+", text.lower())):
                yield text


def test_the_code_names_no_product() -> None:
    files = {
        name: file for file in SOURCE.rglob("*.py") if not (name := str(file.relative_to(SOURCE))).startswith(EXEMPT)
    }
    found = {(name, text) for name, file in files.items() for text in texts_with_products(file)}
    allowed = re.compile("|".join(ALLOWED.values()))
    assert sorted((name, text) for name, text in found if not allowed.search(text)) == []
