"""Audit, rehearse, diagnose and safely change stateful workloads on Kubernetes."""

from quorate.version import __version__ as __version__
