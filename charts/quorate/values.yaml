image:
  # Required. There is no public image: build it from the Containerfile and push it to your registry (see README.md).
  repository: ""
  tag: ""  # by default the chart's appVersion
  pullPolicy: IfNotPresent
imagePullSecrets: []  # e.g. [{name: registry}]

# The namespace to watch. Empty: all namespaces.
watchNamespace: ""
# The cluster's name on the page and in notifications.
clusterName: ""
# How far back the timeline reaches: 1h to 90d.
retention: 24h

# Query the members for their role and lag, and alert on split brain, refused writes and stopped replication.
# WARNING: this grants pods/exec and pods/portforward. That equals full access to the databases, and to the Secrets and
# ServiceAccounts of every pod in these namespaces. Any user who can control Quorate's pod, or read its token, has that access.
exec:
  enabled: false
  # Where the right is granted, with a Role in each. Required, unless watchNamespace or allNamespaces is set.
  namespaces: []
  # Grant it everywhere, including kube-system. In most clusters that equals cluster-admin.
  allNamespaces: false
  interval: 30s  # 5s to 10m. Each query starts a process in the pod and adds a line to the audit log.
# Your own entries for the software catalogue, e.g. --set-file 'software.mydb\.yaml=mydb.yaml'.
# With exec, their queries run in your pods: review them like code.
software: {}

# The token that protects the page's data, /metrics and /api/alerts.
token:
  # A Secret of your own. Required with Argo CD and `helm template`, which cannot read the generated token back and
  # would change it on every sync. Empty: the chart generates a token and keeps it over upgrades.
  existingSecret: ""
  key: token

# Where incidents are sent. Each Secret key holds one webhook URL, slack:URL or mailto:ADDRESS.
notify: []
#  - {secretName: oncall, key: slack}
#  - {secretName: oncall, key: pager, route: page}  # route: page or ticket; by default both
# For mailto: a Secret key that holds smtp://USER:PASSWORD@HOST:587?from=ADDRESS.
smtp:
  secretName: ""
  key: url

alertmanager:
  url: ""  # silences are created here during drains and rollouts
  clusterLabel: ""  # this cluster's `cluster` label, if several clusters share the Alertmanager

# SLO files by name, in Sloth or OpenSLO format, e.g. --set-file 'slos.prod\.yaml=slos.yaml'.
slos: {}

# The timeline, the error budgets, and the state of notifications. Without a PVC, a restart pages again.
persistence:
  enabled: true
  existingClaim: ""
  storageClassName: ""  # by default the cluster's
  size: 2Gi

serviceAccount:
  create: true
  name: ""
  annotations: {}
rbac:
  create: true
  # With watchNamespace: also read nodes, PersistentVolumes and other cluster-scoped resources.
  # Without them, node failures are not grouped or diagnosed, and what-if is unavailable.
  clusterScoped: true
  # Custom resources that diagnoses may list, such as those of your operators.
  customResources: []  # e.g. [{apiGroup: postgresql.cnpg.io, resources: [clusters]}]

ingress:
  enabled: false
  host: ""
  className: ""
  annotations: {}
  tlsSecretName: ""  # empty if TLS ends before the ingress controller, or it has a default certificate
  # oauth2-proxy   a sidecar logs users in with OIDC and adds the token, so users never see it
  # forward-auth   the ingress controller logs users in, configured by `annotations`; the page asks for the token once
  login: oauth2-proxy
oauth2Proxy:
  image: ""  # with its tag, from a registry that you trust
  issuerUrl: ""
  clientId: ""
  existingSecret: ""  # with the keys client-secret and cookie-secret
  emailDomains: []  # who may log in; ["*"] admits every account of the issuer
  allowedGroups: []  # if set, users must also be in one of these
  extraArgs: []
  resources:
    requests: {cpu: 10m, memory: 32Mi}
    limits: {memory: 128Mi}

# Denies all incoming traffic except the following. Probes and kubectl port-forward are not affected.
networkPolicy:
  enabled: true
  # NetworkPolicy peers of the ingress controller. Required with forward-auth. With oauth2-proxy, empty admits all to the proxy.
  ingressController: []  # e.g. [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: traefik}}}]
  # Peers of Prometheus and Alertmanager, which use the token. Required with serviceMonitor.
  monitoring: []

serviceMonitor:
  enabled: false
  labels: {}
  interval: 30s
  # The job label that your rules select, see quorate alerts rules --job.
  job: kube-state-metrics
  # Also keep the kube_* series. Only for a cluster without kube-state-metrics: dashboards would count them twice.
  kubeStateMetrics: false

resources:
  requests: {cpu: 100m, memory: 256Mi}
  limits: {memory: 1Gi}
# On OpenShift, set runAsUser, runAsGroup and fsGroup to null.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 65532
  runAsGroup: 65532
  fsGroup: 65532
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile: {type: RuntimeDefault}
extraArgs: []
extraEnv: []  # e.g. HTTPS_PROXY
podAnnotations: {}
podLabels: {}
priorityClassName: ""
nodeSelector: {}
tolerations: []
affinity: {}
