{{- $name := include "quorate.uniqueName" . }}
{{- $namespace := .Values.watchNamespace }}
{{- $kinds := list }}
{{- if and .Values.rbac.create $namespace }}{{ $kinds = append $kinds "Role" }}{{ end }}
{{- if and .Values.rbac.create (or (not $namespace) .Values.rbac.clusterScoped) }}{{ $kinds = append $kinds "ClusterRole" }}{{ end }}
{{- range $kind := $kinds }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}
metadata:
  name: {{ $name }}
  {{- if eq $kind "Role" }}
  namespace: {{ $namespace | quote }}
  {{- end }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
rules:
  {{- if or (eq $kind "Role") (not $namespace) }}
  {{- include "quorate.namespacedRules" $ | nindent 2 }}
  {{- end }}
  {{- if eq $kind "ClusterRole" }}
  {{- include "quorate.clusterRules" $ | nindent 2 }}
  {{- end }}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: {{ $kind }}Binding
metadata:
  name: {{ $name }}
  {{- if eq $kind "Role" }}
  namespace: {{ $namespace | quote }}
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
