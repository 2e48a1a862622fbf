"""The fixtures of rehearsals."""

from tests.rehearse.conftest import etcd

__all__ = ["etcd"]
