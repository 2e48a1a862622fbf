"""Large responses are compressed if the client accepts gzip."""

import gzip
import http.client
import json
from urllib.parse import urlsplit

import pytest

from quorate.simulator.server.api import MAX_UNCOMPRESSED_BYTES
from quorate.testing import Cluster


@pytest.mark.cluster(nodes=0, tls=False)
def test_a_large_list_and_a_small_one(cluster: Cluster) -> None:
    at = urlsplit(cluster.url)

    def listed(encoding: str) -> tuple[str | None, str | None, bytes]:
        connection = http.client.HTTPConnection(at.hostname or "", at.port)
        try:
            headers = {"Authorization": f"Bearer {cluster.token}", "Accept-Encoding": encoding}
            connection.request("GET", "/api/v1/namespaces/default/configmaps", headers=headers)
            answer = connection.getresponse()
            assert answer.status == 200
            return answer.getheader("content-encoding"), answer.getheader("vary"), answer.read()
        finally:
            connection.close()

    assert listed("gzip")[:2] == (None, None)
    cluster.apply(
        {
            "apiVersion": "v1",
            "kind": "ConfigMap",
            "metadata": {"name": "big"},
            "data": {"k": "x" * MAX_UNCOMPRESSED_BYTES},
        }
    )
    encoding, vary, raw = listed("gzip, deflate")
    assert (encoding, vary) == ("gzip", "Accept-Encoding") and len(raw) < MAX_UNCOMPRESSED_BYTES // 10
    assert listed("gzip;q=0")[0] is None
    plain = listed("identity")
    assert plain[0] is None and json.loads(gzip.decompress(raw)) == json.loads(plain[2])
