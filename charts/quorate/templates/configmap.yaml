{{- with .Values.slos }}
apiVersion: v1
kind: ConfigMap
metadata: {{- include "quorate.metadata" $ | nindent 2 }}
data: {{- toYaml . | nindent 2 }}
{{- end }}
