"""Dynamic admission: the webhooks and admission policies that a cluster configures (Kubernetes: apiserver/pkg/admission/plugin)."""
