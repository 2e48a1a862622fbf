"""Run, rehearse, diagnose and repair stateful workloads on Kubernetes."""

__version__ = "0.2.0"
