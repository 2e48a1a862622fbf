apiVersion: v1
kind: Service
metadata: {{- include "quorate.metadata" . | nindent 2 }}
spec:
  selector: {{- include "quorate.selectorLabels" . | nindent 4 }}
  ports:
    - {name: http, port: 9747, targetPort: http}
    {{- if include "quorate.hasProxy" . }}
    - {name: proxy, port: 4180, targetPort: proxy, appProtocol: http}
    {{- end }}
