# One instance is enough for tests.
apiVersion: postgresql.cnpg.io/v1
kind: Cluster
metadata: {name: invoices, namespace: shop}
spec:
  instances: 1
