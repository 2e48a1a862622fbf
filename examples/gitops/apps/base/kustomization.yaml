apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
namespace: shop
resources: [invoices.yaml, locks.yaml, sessions.yaml, credentials.sops.yaml]
