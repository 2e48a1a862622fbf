{{- if not .Values.token.existingSecret }}
{{- $stored := lookup "v1" "Secret" .Release.Namespace (include "quorate.fullname" .) | dig "data" .Values.token.key "" }}
apiVersion: v1
kind: Secret
metadata: {{- include "quorate.metadata" . | nindent 2 }}
data:
  {{ .Values.token.key | quote }}: {{ $stored | default (randAlphaNum 32 | b64enc) | quote }}
{{- end }}
