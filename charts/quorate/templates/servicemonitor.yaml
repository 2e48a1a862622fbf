{{- if .Values.serviceMonitor.enabled }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ include "quorate.fullname" . }}
  namespace: {{ .Release.Namespace | quote }}
  labels: {{- merge (include "quorate.labels" . | fromYaml) .Values.serviceMonitor.labels | toYaml | nindent 4 }}
spec:
  selector:
    matchLabels: {{- include "quorate.selectorLabels" . | nindent 6 }}
  endpoints:
    - port: http
      interval: {{ .Values.serviceMonitor.interval }}
      honorLabels: true
      authorization:
        credentials:
          name: {{ include "quorate.tokenSecretName" . }}
          key: {{ .Values.token.key | quote }}
      # The job is set on the series, not on the target, so `up` of the real kube-state-metrics keeps its meaning.
      metricRelabelings:
        {{- if not .Values.serviceMonitor.kubeStateMetrics }}
        - {action: keep, sourceLabels: [__name__], regex: quorate_.*}
        {{- end }}
        - {action: replace, targetLabel: job, replacement: {{ .Values.serviceMonitor.job | quote }}}
{{- end }}
