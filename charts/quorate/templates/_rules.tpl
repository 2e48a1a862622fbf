{{/*
What quorate watch reads. It caches the resources with "watch", and lists the others when a diagnosis needs them.
It never reads Secrets and never writes. tests/charts compares these rules with the code.
*/}}
{{- define "quorate.namespacedRules" -}}
- {apiGroups: [""], resources: [configmaps, events, persistentvolumeclaims, pods, services], verbs: [list, watch]}
- {apiGroups: [apps], resources: [controllerrevisions, deployments, replicasets, statefulsets], verbs: [list, watch]}
- {apiGroups: [batch], resources: [cronjobs], verbs: [list, watch]}
- {apiGroups: [policy], resources: [poddisruptionbudgets], verbs: [list, watch]}
- {apiGroups: [snapshot.storage.k8s.io], resources: [volumesnapshots], verbs: [list, watch]}
- {apiGroups: [coordination.k8s.io], resources: [leases], verbs: [list{{ if not .Values.watchNamespace }}, watch{{ end }}]}
- {apiGroups: [""], resources: [pods/log], verbs: [get]}
- {apiGroups: [""], resources: [limitranges, replicationcontrollers, resourcequotas, serviceaccounts], verbs: [list]}
- {apiGroups: [apps], resources: [daemonsets], verbs: [list]}
- {apiGroups: [autoscaling], resources: [horizontalpodautoscalers], verbs: [list]}
- {apiGroups: [batch], resources: [jobs], verbs: [list]}
- {apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [list]}
- {apiGroups: [networking.k8s.io], resources: [ingresses, networkpolicies], verbs: [list]}
- {apiGroups: [rbac.authorization.k8s.io], resources: [rolebindings, roles], verbs: [list]}
{{- range .Values.rbac.customResources }}
- {apiGroups: [{{ .apiGroup | quote }}], resources: {{ toJson .resources }}, verbs: [list]}
{{- end }}
{{- end }}

{{- define "quorate.clusterRules" -}}
- {apiGroups: [""], resources: [namespaces, nodes, persistentvolumes], verbs: [list, watch]}
- {apiGroups: [storage.k8s.io], resources: [csidrivers, storageclasses, volumeattachments], verbs: [list, watch]}
- {apiGroups: [storage.k8s.io], resources: [csinodes], verbs: [list]}
- {apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], verbs: [list]}
- {apiGroups: [apiregistration.k8s.io], resources: [apiservices], verbs: [list]}
- {apiGroups: [networking.k8s.io], resources: [ingressclasses], verbs: [list]}
- {apiGroups: [rbac.authorization.k8s.io], resources: [clusterrolebindings, clusterroles], verbs: [list]}
- {apiGroups: [scheduling.k8s.io], resources: [priorityclasses], verbs: [list]}
{{- end }}
