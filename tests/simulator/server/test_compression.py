"""Large responses are compressed if the client accepts gzip."""

import asyncio
import gzip
import http.client
import json
import zlib
from urllib.parse import urlsplit

import pytest
from hypothesis import given
from hypothesis import strategies as st

from quorate.simulator.server.compression import MAX_UNCOMPRESSED, compress, should_compress
from quorate.testing import Cluster


@pytest.mark.parametrize(
    ("size", "accept", "wanted"),
    [
        (MAX_UNCOMPRESSED + 1, "gzip", True),
        (MAX_UNCOMPRESSED + 1, "deflate, gzip", True),
        (MAX_UNCOMPRESSED + 1, "gzip;q=0", False),
        (MAX_UNCOMPRESSED + 1, "identity", False),
        (MAX_UNCOMPRESSED + 1, "", False),
        (MAX_UNCOMPRESSED, "gzip", False),
    ],
)
def test_when_responses_are_compressed(size: int, accept: str, wanted: bool) -> None:
    assert should_compress(b"x" * size, accept) is wanted


@given(st.lists(st.sampled_from([b"", b"again" * 20_000]) | st.binary()))
def test_parts_are_compressed_to_one_gzip_member(parts: list[bytes]) -> None:
    raw = asyncio.run(compress(tuple(parts)))
    assert zlib.decompress(raw, 31) == gzip.decompress(raw) == b"".join(parts)
    assert asyncio.run(compress(tuple(parts))) == raw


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
        {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "big"}, "data": {"k": "x" * MAX_UNCOMPRESSED}}
    )
    encoding, vary, raw = listed("gzip, deflate")
    assert (encoding, vary) == ("gzip", "Accept-Encoding") and len(raw) < MAX_UNCOMPRESSED // 10
    plain = listed("identity")
    assert plain[0] is None and json.loads(gzip.decompress(raw)) == json.loads(plain[2])
