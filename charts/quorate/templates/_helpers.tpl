{{- define "quorate.fullname" -}}
{{- ternary .Release.Name (printf "%s-quorate" .Release.Name) (contains "quorate" .Release.Name) | trunc 63 | trimSuffix "-" }}
{{- end }}

{{/* For objects outside the release's namespace, where releases of the same name would collide. */}}
{{- define "quorate.uniqueName" -}}
{{ include "quorate.fullname" . }}:{{ .Release.Namespace }}
{{- end }}

{{- define "quorate.selectorLabels" -}}
app.kubernetes.io/name: quorate
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "quorate.labels" -}}
{{ include "quorate.selectorLabels" . }}
app.kubernetes.io/version: {{ .Chart.AppVersion | quote }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
helm.sh/chart: {{ printf "%s-%s" .Chart.Name .Chart.Version | replace "+" "_" }}
{{- end }}

{{- define "quorate.metadata" -}}
name: {{ include "quorate.fullname" . }}
namespace: {{ .Release.Namespace | quote }}
labels: {{- include "quorate.labels" . | nindent 2 }}
{{- end }}

{{- define "quorate.serviceAccountName" -}}
{{ if not (or .Values.serviceAccount.create .Values.serviceAccount.name) }}{{ fail "serviceAccount.create=false needs serviceAccount.name" }}{{ end -}}
{{ .Values.serviceAccount.name | default (include "quorate.fullname" .) | quote }}
{{- end }}

{{- define "quorate.tokenSecretName" -}}
{{ .Values.token.existingSecret | default (include "quorate.fullname" .) | quote }}
{{- end }}

{{/* Not empty if the pod has the oauth2-proxy sidecar. */}}
{{- define "quorate.hasProxy" -}}
{{ if and .Values.ingress.enabled (eq .Values.ingress.login "oauth2-proxy") }}true{{ end }}
{{- end }}

{{/* The namespaces in which members are queried, separated by spaces. Empty: all, or none without exec.enabled. */}}
{{- define "quorate.execNamespaces" -}}
{{- $exec := .Values.exec }}
{{- $watched := .Values.watchNamespace }}
{{- if $exec.enabled }}
{{- if and $exec.allNamespaces (or $exec.namespaces $watched) }}
{{- fail "exec.allNamespaces cannot be combined with exec.namespaces or watchNamespace" }}
{{- else if and $watched (without $exec.namespaces $watched) }}
{{- fail "exec.namespaces has a namespace that is not watched" }}
{{- else if not (or $exec.allNamespaces $exec.namespaces $watched) }}
{{- fail "exec.enabled needs exec.namespaces: the namespaces in which Quorate may run commands in pods" }}
{{- end }}
{{- $watched | default (join " " $exec.namespaces) }}
{{- end }}
{{- end }}

{{- define "quorate.securityContext" -}}
allowPrivilegeEscalation: false
readOnlyRootFilesystem: true
capabilities: {drop: [ALL]}
{{- end }}
