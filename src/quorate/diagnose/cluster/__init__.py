"""What acts on workloads from outside: controllers, admission, RBAC, autoscalers, operators and chaos tools."""
