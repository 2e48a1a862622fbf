{{- with .Values.slos }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "quorate.metadata" $ | nindent 2 }}
data: {{- toYaml . | nindent 2 }}
{{- end }}
{{- with .Values.software }}
---
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "quorate.fullname" $ }}-software
  namespace: {{ $.Release.Namespace | quote }}
  labels: {{- include "quorate.labels" $ | nindent 4 }}
data: {{- toYaml . | nindent 2 }}
{{- end }}
