{{- $repository := required "image.repository is required: build the image from the Containerfile and push it to your registry (see the chart's README.md)" .Values.image.repository }}
# A Deployment, because Kubernetes replaces its pod when the node fails. One replica, because two would send every page twice.
apiVersion: apps/v1
kind: Deployment
metadata: {{- include "quorate.metadata" . | nindent 2 }}
spec:
  replicas: 1
  strategy: {type: Recreate}
  selector:
    matchLabels: {{- include "quorate.selectorLabels" . | nindent 6 }}
  template:
    metadata:
      labels: {{- merge (include "quorate.labels" . | fromYaml) .Values.podLabels | toYaml | nindent 8 }}
      annotations:
        kubectl.kubernetes.io/default-container: watch
        checksum/files: {{ list .Values.slos .Values.software | toJson | sha256sum }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
    spec:
      serviceAccountName: {{ include "quorate.serviceAccountName" . }}
      automountServiceAccountToken: false  # it is mounted below, so that the proxy does not get it
      enableServiceLinks: false
      securityContext: {{- toYaml .Values.podSecurityContext | nindent 8 }}
      {{- range $field := list "imagePullSecrets" "priorityClassName" "nodeSelector" "tolerations" "affinity" }}
      {{- with get $.Values $field }}
      {{ $field }}: {{- toYaml . | nindent 8 }}
      {{- end }}
      {{- end }}
      containers:
        - name: watch
          image: {{ printf "%s:%s" $repository (.Values.image.tag | default .Chart.AppVersion) | quote }}
          imagePullPolicy: {{ .Values.image.pullPolicy }}
          args:
            - watch
            - {{ with .Values.watchNamespace }}--namespace={{ . }}{{ else }}--all-namespaces{{ end }}
            - --selector=app.kubernetes.io/name!=quorate  # or a slow restart of this pod would page
            - --listen=0.0.0.0
            - --port=9747
            - --data-dir=/data
            - --retention={{ .Values.retention }}
            - --token-file=/etc/quorate/token
            {{- with .Values.clusterName }}
            - {{ printf "--cluster-name=%s" . | quote }}
            {{- end }}
            - --page-url={{ if .Values.ingress.enabled }}https://{{ .Values.ingress.host }}{{ else }}http://localhost:9747{{ end }}
            {{- range .Values.notify }}
            - --notify={{ with .route }}{{ . }}={{ end }}file:/etc/quorate/notify/{{ .secretName }}/{{ .key }}
            {{- end }}
            {{- range $name, $_ := .Values.slos }}
            - --slo=/etc/quorate/slos/{{ $name }}
            {{- end }}
            {{- if .Values.exec.enabled }}
            - --exec
            - --every={{ .Values.exec.interval }}
            {{- range include "quorate.execNamespaces" . | splitList " " | compact }}
            - --exec-namespace={{ . }}
            {{- end }}
            {{- end }}
            {{- if .Values.software }}
            - --software-dir=/etc/quorate/software
            {{- end }}
            {{- with .Values.alertmanager.url }}
            - {{ printf "--alertmanager=%s" . | quote }}
            {{- end }}
            {{- with .Values.alertmanager.clusterLabel }}
            {{- if not (or $.Values.alertmanager.url $.Values.notify) }}{{ fail "alertmanager.clusterLabel needs alertmanager.url or notify" }}{{ end }}
            - {{ printf "--cluster-label=%s" . | quote }}
            {{- end }}
            {{- range .Values.extraArgs }}
            - {{ . | quote }}
            {{- end }}
          env:
            - {name: HOME, value: /tmp}
            {{- with .Values.smtp.secretName }}
            - name: QUORATE_SMTP_URL
              valueFrom:
                secretKeyRef: {name: {{ . | quote }}, key: {{ $.Values.smtp.key | quote }}}
            {{- end }}
            {{- with .Values.extraEnv }}
            {{- toYaml . | nindent 12 }}
            {{- end }}
          ports:
            - {name: http, containerPort: 9747}
          # The server responds once the cluster is listed. It stays ready while the API server is down: the page then says so.
          startupProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 3
            timeoutSeconds: 3
            failureThreshold: 120
          readinessProbe:
            httpGet: {path: /livez, port: http}
            timeoutSeconds: 5
          livenessProbe:
            httpGet: {path: /livez, port: http}
            periodSeconds: 20
            timeoutSeconds: 10
            failureThreshold: 6
          resources: {{- toYaml .Values.resources | nindent 12 }}
          securityContext: {{- include "quorate.securityContext" . | nindent 12 }}
          volumeMounts:
            - {name: data, mountPath: /data}
            - {name: tmp, mountPath: /tmp}
            - {name: config, mountPath: /etc/quorate, readOnly: true}
            - {name: service-account, mountPath: /var/run/secrets/kubernetes.io/serviceaccount, readOnly: true}
        {{- if include "quorate.hasProxy" . }}
        {{- $proxy := .Values.oauth2Proxy }}
        - name: oauth2-proxy
          image: {{ $proxy.image | quote }}
          args:
            - --http-address=0.0.0.0:4180
            - --upstream=http://127.0.0.1:9747
            - --upstream-timeout=90s  # a what-if may take a minute
            - --provider=oidc
            - {{ printf "--oidc-issuer-url=%s" $proxy.issuerUrl | quote }}
            - {{ printf "--client-id=%s" $proxy.clientId | quote }}
            - --redirect-url=https://{{ .Values.ingress.host }}/oauth2/callback
            - --code-challenge-method=S256
            - --cookie-samesite=lax
            - --skip-provider-button
            - --api-route=^/api/
            - --pass-basic-auth
            - --silence-ping-logging
            {{- range $proxy.emailDomains }}
            - {{ printf "--email-domain=%s" . | quote }}
            {{- end }}
            {{- range $proxy.allowedGroups }}
            - {{ printf "--allowed-group=%s" . | quote }}
            {{- end }}
            {{- range $proxy.extraArgs }}
            - {{ . | quote }}
            {{- end }}
          env:
            - name: OAUTH2_PROXY_CLIENT_SECRET
              valueFrom:
                secretKeyRef: {name: {{ $proxy.existingSecret | quote }}, key: client-secret}
            - name: OAUTH2_PROXY_COOKIE_SECRET
              valueFrom:
                secretKeyRef: {name: {{ $proxy.existingSecret | quote }}, key: cookie-secret}
            # The proxy sends it upstream for users who have logged in. Their browsers never get it.
            - name: OAUTH2_PROXY_BASIC_AUTH_PASSWORD
              valueFrom:
                secretKeyRef: {name: {{ include "quorate.tokenSecretName" . }}, key: {{ .Values.token.key | quote }}}
          ports:
            - {name: proxy, containerPort: 4180}
          readinessProbe:
            httpGet: {path: /ping, port: proxy}
            timeoutSeconds: 5
          resources: {{- toYaml $proxy.resources | nindent 12 }}
          securityContext: {{- include "quorate.securityContext" . | nindent 12 }}
        {{- end }}
      volumes:
        - name: data
          {{- if .Values.persistence.enabled }}
          persistentVolumeClaim:
            claimName: {{ .Values.persistence.existingClaim | default (include "quorate.fullname" .) | quote }}
          {{- else }}
          emptyDir: {}
          {{- end }}
        - name: tmp
          emptyDir: {}
        - name: config
          projected:
            sources:
              - secret:
                  name: {{ include "quorate.tokenSecretName" . }}
                  items: [{key: {{ .Values.token.key | quote }}, path: token}]
              {{- $files := list }}
              {{- range .Values.notify }}{{ $files = append $files (pick . "secretName" "key") }}{{ end }}
              {{- range uniq $files }}
              - secret:
                  name: {{ .secretName | quote }}
                  items: [{key: {{ .key | quote }}, path: notify/{{ .secretName }}/{{ .key }}}]
              {{- end }}
              {{- with .Values.slos }}
              - configMap:
                  name: {{ include "quorate.fullname" $ }}
                  items:
                    {{- range $name, $_ := . }}
                    - {key: {{ $name | quote }}, path: slos/{{ $name }}}
                    {{- end }}
              {{- end }}
              {{- with .Values.software }}
              - configMap:
                  name: {{ include "quorate.fullname" $ }}-software
                  items:
                    {{- range $name, $_ := . }}
                    - {key: {{ $name | quote }}, path: software/{{ $name }}}
                    {{- end }}
              {{- end }}
        - name: service-account
          projected:
            sources:
              - serviceAccountToken: {path: token}
              - configMap:
                  name: kube-root-ca.crt
                  items: [{key: ca.crt, path: ca.crt}]
              - downwardAPI:
                  items: [{path: namespace, fieldRef: {fieldPath: metadata.namespace}}]
