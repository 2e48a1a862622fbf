{{- define "normalize" }}{{ regexReplaceAll "[^-a-z0-9.]" (lower .) "-" | trunc 253 | trimAll "-." }}{{ end }}
{{- $results := list }}
{{- range (mustFromJson .Values.jobs) }}
{{- $results = append $results (tpl .text .parameters) }}
{{- end }}
apiVersion: quorate.dev/v1
kind: Results
metadata: {name: results}
results: {{ toJson $results }}
