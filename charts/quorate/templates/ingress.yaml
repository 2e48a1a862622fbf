{{- if .Values.ingress.enabled }}
{{- if not (or (include "quorate.hasProxy" .) .Values.ingress.annotations) }}
{{- fail "ingress.login=forward-auth needs ingress.annotations that make your ingress controller authenticate users" }}
{{- end }}
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata:
  {{- include "quorate.metadata" . | nindent 2 }}
  {{- with .Values.ingress.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  {{- with .Values.ingress.className }}
  ingressClassName: {{ . | quote }}
  {{- end }}
  {{- with .Values.ingress.tlsSecretName }}
  tls:
    - hosts: [{{ $.Values.ingress.host | quote }}]
      secretName: {{ . | quote }}
  {{- end }}
  rules:
    - host: {{ .Values.ingress.host | quote }}
      http:
        paths:
          - path: /
            pathType: Prefix
            backend:
              service:
                name: {{ include "quorate.fullname" . }}
                port:
                  name: {{ if include "quorate.hasProxy" . }}proxy{{ else }}http{{ end }}
{{- end }}
