"""The fixtures of rehearsals."""

from tests.rehearse.conftest import etcd, rehearse

__all__ = ["etcd", "rehearse"]
