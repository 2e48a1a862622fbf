"""The audit: known mistakes of stateful workloads, each proven by playing it.

manifests | cluster | dump -> Evidence -> a Scope per namespace -> checks -> findings -> trials -> AuditResult
"""
