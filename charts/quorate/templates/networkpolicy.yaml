{{- if .Values.networkPolicy.enabled }}
{{- $peers := .Values.networkPolicy }}
{{- $hasProxy := include "quorate.hasProxy" . }}
{{- if and .Values.ingress.enabled (not $hasProxy) (not $peers.ingressController) }}
{{- fail "ingress.login=forward-auth needs networkPolicy.ingressController: the peers that may reach the page" }}
{{- end }}
{{- if and .Values.serviceMonitor.enabled (not $peers.monitoring) }}
{{- fail "serviceMonitor.enabled needs networkPolicy.monitoring: the peers that may scrape /metrics" }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {{- include "quorate.metadata" . | nindent 2 }}
spec:
  podSelector:
    matchLabels: {{- include "quorate.selectorLabels" . | nindent 6 }}
  policyTypes: [Ingress]
  {{- if or .Values.ingress.enabled $peers.monitoring }}
  ingress:
    {{- if .Values.ingress.enabled }}
    - ports: [{port: {{ if $hasProxy }}4180{{ else }}9747{{ end }}}]
      {{- with $peers.ingressController }}
      from: {{- toYaml . | nindent 8 }}
      {{- end }}
    {{- end }}
    {{- with $peers.monitoring }}
    - ports: [{port: 9747}]
      from: {{- toYaml . | nindent 8 }}
    {{- end }}
  {{- end }}
{{- end }}
