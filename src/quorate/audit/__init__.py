"""The audit: find misconfigurations of stateful workloads, and verify each by simulation.

manifests | cluster | dump -> Evidence -> a Scope per namespace -> checks -> findings -> trials -> AuditResult
"""
