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
EXEMPT = ("cli/", "simulator/apiserver/")
"""The examples in the help, and Kubernetes' own etcd."""
ALLOWED = {"Kubernetes' own etcd": ()}
"""Why a text may name a product, and a part of each such text."""


def texts_with_products(file: Path) -> Iterator[str]:
    """Yield its strings and names that have the name of a product. Docstrings and comments may give examples."""
    nodes = list(ast.walk(ast.parse(file.read_text())))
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
    allowed = [part for parts in ALLOWED.values() for part in parts]
    assert sorted(one for one in found if not any(part in one[1] for part in allowed)) == []
    assert [part for part in allowed if not any(part in text for _, text in found)] == [], "no longer needed"
