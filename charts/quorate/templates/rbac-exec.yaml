{{- $namespaces := include "quorate.execNamespaces" . }}
{{- if and .Values.rbac.create .Values.exec.enabled }}
{{- $name := printf "%s:exec" (include "quorate.uniqueName" .) }}
{{- $kind := ternary "ClusterRole" "Role" .Values.exec.allNamespaces }}
{{- range $namespace := splitList " " $namespaces }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: {{ $name }}
  {{- with $namespace }}
  namespace: {{ . | quote }}
  {{- end }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
rules:
  # A WebSocket begins with a GET request. Newer API servers also check create.
  - {apiGroups: [""], resources: [pods/exec, pods/portforward], verbs: [get, create]}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: {{ $name }}
  {{- with $namespace }}
  namespace: {{ . | quote }}
  {{- end }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: {{ $kind }}
  name: {{ $name }}
subjects:
  - kind: ServiceAccount
    name: {{ include "quorate.serviceAccountName" $ }}
    namespace: {{ $.Release.Namespace | quote }}
{{- end }}
{{- end }}
