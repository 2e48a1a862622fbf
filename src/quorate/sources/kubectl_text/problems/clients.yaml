# Responses that clients get from the programs behind a Service or Ingress. The first problem that matches is used: the more exact ones come first.
problems:
- name: listens-for-itself
  all:
  - '\b(?:running on|listening (?:on|at)|bound to|started (?:on|at)|now listening on)\b[^\n]{0,30}?(?:127\.0\.0\.1|\blocalhost):\d+'
  - '\brefused\b|\b50[23]\b|\b(?:can(?:no|'')t|not|unable to|cannot) (?:be )?(?:reach|access|connect|open)'
  none: ['0\.0\.0\.0:\d', 'on all addresses', '\[::\]:\d|\*:\d', 'port-forward']
  title: A program listens only for its own pod
  text: 'the program listens on 127.0.0.1, where only its own pod reaches it: a Service, an Ingress and probes do not'
  advice: 'Let it listen on 0.0.0.0: host=''0.0.0.0'' in app.run of Flask or FLASK_RUN_HOST, --host 0.0.0.0 for Uvicorn, Vite and ng serve, ASPNETCORE_URLS=http://+:PORT for .NET'
  command: 'kubectl logs <pod> -n <namespace> | grep -i -e listening -e "running on"'
  example: |
    The service gives connection refused.
     * Running on http://127.0.0.1:5000
- name: links-below-a-path
  all:
  - '\brewrite-target\b|\bstrip-?prefix\b|\bpath based\b|\bsub-?path\b|\bpath:\s*/\w'
  - '\b(?:css|js|javascript|assets?|static(?: files?)?|images?|styles?|stylesheets?|fonts?)\b[^\n]{0,80}\b(?:404|not (?:found|load|render)\w*|missing|broken|fail\w*|blank)|\b(?:blank|white|empty|unstyled)\b[^\n]{0,12}\b(?:page|screen)|\b(?:404|not load\w*|missing|broken)\b[^\n]{0,40}\b(?:css|js|assets?|static files)\b'
  - '\bingress\b|\btraefik\b'
  title: The pages of an application link to paths that no Ingress serves
  text: 'the application is served below a path, and its pages ask for their files at the root (/static/...), where no rule leads to it. Rewriting changes what visitors ask for, not what stands in the pages'
  advice: 'Tell the application its path, and do not cut that off: base URL, context path, PUBLIC_URL, --base-href or GF_SERVER_ROOT_URL, as it is called there. If it cannot do that, give it a host name of its own, with path /'
  command: 'kubectl get ingress -A'
  example: |
    My ingress has rewrite-target: /$2 with path: /shop(/|$)(.*)
    Some of the assets are 404 not found. With a subdomain everything works.
- name: health-check-redirected
  all:
  - '\bunhealthy\b'
  - '\bHTTP/[\d.]+ (?:30\d|40[134])\b|\b(?:returns?|respond\w*|answers?|gives?|got|getting)\b[^\n]{0,30}\b(?:30[1278]|40[134])\b|\bredirect\w*\b'
  - '\b(?:backend|ingress|load ?balancer|target group|alb|gce|gcp|gke)\b'
  none: ['Health checks failed with these codes']
  title: The health check of a load balancer does not accept the answer
  text: 'the health check of the load balancer asks for the path / and takes only 200 for healthy, and the application answers with a redirect or an error there'
  advice: 'Name a path that answers 200 without a login. GKE: httpGet of the readinessProbe, taken over when the Ingress is created, or healthCheck.requestPath of a BackendConfig. AWS: alb.ingress.kubernetes.io/healthcheck-path, or success-codes: 200-399'
  command: 'kubectl describe ingress -A'
  example: |
    The backend service of my ingress is shown as unhealthy.
    HTTP/1.1 302 Found
- name: staging-authority
  all:
  - 'acme-staging'
  - '\b(?:not (?:trusted|private|secure|valid)|untrusted|insecure|NET::ERR_CERT\w*|\(STAGING\)|Fake LE|unknown authority|self-?signed|warning)'
  none: ['\b(?:pending|propagation|wrong status code|self check|acme-challenge)\b']
  title: The certificate comes from an authority for tests
  text: 'the issuer asks the staging server of Let''s Encrypt, whose certificates no browser trusts: it is there to try out'
  advice: 'Set the server of the issuer to https://acme-v02.api.letsencrypt.org/directory, with another name in privateKeySecretRef, as the account is a new one. Then let cert-manager issue the certificate anew'
  command: 'cmctl renew <certificate> -n <namespace>'
  example: |
    server: https://acme-staging-v02.api.letsencrypt.org/directory
    The browser says that the connection is not private.
- name: websockets-ended
  all: ['\bweb ?sockets?\b', '\b(?:60 ?s\b|60 sec\w*|one minute|1 ?min\w*|a minute)', '\b(?:ingress|nginx|load ?balancer|alb)\b']
  title: The ingress controller ends connections on which nothing is sent
  text: 'a proxy ends a connection on which nothing was sent for 60 s, and so WebSockets as well'
  advice: 'Allow more on the Ingress: nginx.ingress.kubernetes.io/proxy-read-timeout and proxy-send-timeout, such as "3600"; for an ALB idle_timeout.timeout_seconds. Or let the application send a ping more often than once a minute'
  command: 'kubectl annotate ingress <name> -n <namespace> --overwrite nginx.ingress.kubernetes.io/proxy-read-timeout=3600 nginx.ingress.kubernetes.io/proxy-send-timeout=3600'
  example: 'Websocket connections through the nginx ingress are closed after 60 seconds.'
- name: sessions-on-one-replica
  all:
  - '\b(?:logged out|log(?:s|ged)? (?:me|users?) out|sessions?|login)\b'
  - '\b(?:with|using|at) (?:1|one|a single) (?:replicas?|pod|instance)\b[^\n]{0,30}\b(?:works?|ok|fine)|\b(?:\d|several|multiple|more than one) (?:replicas?|pods?|instances?)\b[^\n]{0,60}\b(?:random\w*|logged out|lost|lose|fail\w*|invalid)'
  title: Sessions are known only to the pod in which they began
  text: 'each request can reach another pod, and a session that is kept in the memory of one is unknown to the others'
  advice: 'Keep sessions where all pods find them (Redis, a database). Until then let visitors come back to the same pod: nginx.ingress.kubernetes.io/affinity: "cookie"'
  command: 'kubectl annotate ingress <name> -n <namespace> --overwrite nginx.ingress.kubernetes.io/affinity=cookie'
  risk: 'with the cookie, sessions still end with their pod'
  example: 'With 3 replicas users are logged out randomly, with 1 replica it works.'
- name: redirect-to-https
  all:
  - '\b30[18] (?:Permanent Redirect|Moved Permanently)|\bredirect\w*[^\n]{0,40}\bhttps\b'
  - '\b(?:do ?n[o'']t want|disable|avoid|turn off|switch off|prevent|stop)\b[^\n]{0,40}\b(?:redirect\w*|https|ssl)\b'
  - '\b(?:ingress|nginx)\b'
  none: ['too many redirects|redirect loop|TOO_MANY']
  title: ingress-nginx redirects to HTTPS
  text: 'ingress-nginx sends visitors from HTTP to HTTPS as soon as the Ingress has a certificate (tls)'
  advice: 'If plain HTTP is to be served as well, say so on the Ingress: ssl-redirect "false" (and force-ssl-redirect, if that is set)'
  command: 'kubectl annotate ingress <name> -n <namespace> --overwrite nginx.ingress.kubernetes.io/ssl-redirect=false'
  risk: 'what visitors send over HTTP, such as passwords, can be read on the way'
  example: |
    HTTP/1.1 308 Permanent Redirect
    I don't want the redirect to https, how do I tell my nginx ingress?
- name: before-the-proxy
  all:
  - '\b(?:istio|envoy|linkerd)\b[^\n]{0,60}\b(?:inject\w*|sidecar|proxy|enabled)|\bistio-proxy\b'
  - '\b(?:after (?:a |the |one )?restart[^\n]{0,20}\bworks?|works? after (?:a |the |one )?restart|before (?:the )?(?:istio|envoy|proxy|sidecar)[^\n]{0,20}\b(?:ready|started?|up)|fails? at (?:the )?start\w*)'
  - '\b(?:refused|time[ds]? ?out|unreachable|not reachable|ECONNREFUSED)\b'
  title: The application starts before the proxy of the mesh
  text: 'until the proxy beside it is ready, an application in a mesh reaches nobody: what it connects to in its first seconds fails'
  advice: 'Let it wait: annotation proxy.istio.io/config: ''{"holdApplicationUntilProxyStarts": true}'' on the pods, or for all in the configuration of the mesh (Linkerd: config.linkerd.io/proxy-await: enabled). Best is an application that tries again'
  command: 'kubectl get pods -A | grep -v Completed'
  example: |
    Since istio injection is enabled the app fails at startup, after a restart it works:
    dial tcp 10.43.12.7:5432: connect: connection refused
- name: subsets-without-pods
  all: ['\bno healthy upstream\b|\b503\b', '\bkind: DestinationRule\b|\bDestinationRule\b', '\bsubsets?\b']
  title: A subset of a DestinationRule may have no pods
  text: 'a route leads to subsets of a Service, and Envoy finds no pod for it: the labels of a subset have to stand at the pods themselves'
  advice: 'Compare the labels of the subsets with those of the pods, and give the template of the Deployment what is missing, such as version: v1'
  command: 'kubectl get pods -A --show-labels'
  example: |
    503 no healthy upstream after I created a DestinationRule with subsets v1 and v2
- name: nothing-behind-the-route
  all:
  - '^NAME +TYPE +CLUSTER-IP[^\n]*\n(?:service/)?kubernetes +ClusterIP[^\n]*(?:\n(?!(?:service/)?[a-z0-9-]+ +(?:ClusterIP|NodePort|LoadBalancer|ExternalName))|\Z)'
  - '\bingress(?:route)?s?\b|\bhttproutes?\b|\bvirtualservices?\b'
  - '\b(?:404|503)\b'
  title: There is no Service behind the route
  text: 'the list of Services has only that of the API server: what the route leads to was not created, or is in another namespace'
  advice: 'Create the Deployment and the Service of the application in the namespace of the route. If they are in another one, move the route there: an Ingress leads only to Services of its own namespace'
  command: 'kubectl get deployments,services -A'
  example: |
    NAME         TYPE        CLUSTER-IP   EXTERNAL-IP   PORT(S)   AGE
    kubernetes   ClusterIP   10.43.0.1    <none>        443/TCP   9h

    I get 404 page not found for my ingressroute.
- name: alias-of-another-host
  all: ['\btype: ExternalName\b|\bExternalName\b', '\b(?:404|403|unknown host|wrong host|421|certificate|SNI)\b', '\bingress\b|\btraefik\b|\bcurl\b']
  none: ['externalName services not allowed']
  title: A server outside of the cluster is asked by a wrong name
  text: 'a Service of type ExternalName is only an alias: the request still names the host that the visitor has asked for, which the other server does not know'
  advice: 'Let the ingress controller ask by the right name: nginx.ingress.kubernetes.io/upstream-vhost with the name of the other server, and backend-protocol: "HTTPS" with proxy-ssl-name and proxy-ssl-server-name: "on" if it speaks TLS'
  command: 'kubectl get services -A | grep ExternalName'
  example: |
    type: ExternalName
    The ingress in front of it returns 404.
- name: domain-not-verified-yet
  all: ['^(?:challenge\.acme\.cert-manager\.io/)?[a-z0-9-]+ +pending +[\w*-]+(?:\.[\w-]+)+ +\d+[mhd]']
  none: ['Reason:|propagation|wrong status|acme-challenge|self check|acme:error']
  title: The authority has not verified the domain yet
  text: 'a challenge is pending: for HTTP-01 the domain has to lead to the ingress controller of this cluster on port 80, for DNS-01 the record has to appear in the public zone. The description of the challenge says what is missing'
  advice: 'Read the reason in the description of the challenge. Then ask for the address yourself, from outside: curl http://DOMAIN/.well-known/acme-challenge/TOKEN has to answer with the token'
  command: 'kubectl describe challenges -A'
  example: |
    NAME                     STATE     DOMAIN             AGE
    web-tls-1-201238-39034   pending   shop.example.com   25m
- name: host-not-asked-for
  all:
  - '\b404\b'
  - '(?:https?://|\bcurl [^\n]{0,60}?)(?!127\.|0\.0)\d{1,3}\.\d{1,3}\.\d{1,3}\.\d{1,3}(?::\d+)?(?:[/\s''"`),]|$)'
  - '^[ \t]*- host: ["'']?[\w*-]+\.[\w.-]+'
  - '\bkind: ["'']?Ingress\b'
  none: ['(?:-H|--header)\s*["'']?Host|--resolve|/etc/hosts|X-Forwarded-Host', '\bcss\b|\bassets?\b']
  title: The request names no host, and the Ingress is for one
  text: 'the rules of the Ingress are for a host name, and the request asks for a bare address, for which the controller has no rule: it answers 404'
  advice: 'Ask by the name: curl -H "Host: HOST" http://ADDRESS/, or with the name and address in the file hosts of the machine. To serve all names, take host out of the rule'
  command: 'kubectl get ingress -A'
  example: |
    I get "default backend - 404" when I open http://192.168.49.2/ in the browser
    kind: Ingress
      - host: shop.example.com
- name: authority-of-old
  all: ['acme-v01\.api\.letsencrypt\.org']
  title: The issuer asks an authority that no longer exists
  text: 'the issuer names the first version of the interface of Let''s Encrypt (acme-v01), which was switched off'
  advice: 'Set its server to https://acme-v02.api.letsencrypt.org/directory'
  command: 'kubectl get clusterissuers,issuers -A -o yaml | grep server'
  example: 'server: https://acme-v01.api.letsencrypt.org/directory'
- name: errors-while-rolling
  all:
  - '\b(?:during|while|on|after) (?:each |every |a |the |our |we )?(?:\w+ )?(?:deploy\w*|roll(?:out|ing)\w*|restarts?|upgrades?|updates?|scal\w+)\b'
  - '\b50[234]s?\b|\bconnection (?:refused|reset)'
  - '\b(?:some|few|short|brief|intermittent\w*|seconds?|then (?:it )?works?|zero.downtime|sporadic\w*)\b'
  - '\b(?:ingress|nginx|load ?balancer|alb|traefik|service)\b'
  none: ['CrashLoopBackOff|ImagePull|OOMKilled', '\bError from server\b']
  title: Pods end before all have stopped to send to them
  text: 'when a pod is ended, the ingress controller learns of it only a moment later, and what it sends until then fails'
  advice: 'Let the container wait before it ends (lifecycle.preStop with sleep 10, less than terminationGracePeriodSeconds) and then finish its requests at SIGTERM. A readinessProbe keeps requests from new pods until they can serve, and maxUnavailable: 0 keeps enough of the old ones. An ALB needs a readiness gate for its target group as well'
  command: 'kubectl get deployments -A -o yaml | grep -e preStop -e readinessProbe -e maxUnavailable'
  example: 'During each deployment we get some 502 errors for a few seconds from the nginx ingress, then it works again.'
- name: reached-only-by-port-forward
  all:
  - '\bport-?forward\w*\b[^\n]{0,60}\b(?:works?|fine|ok|succeeds?|can)\b|\bworks?\b[^\n]{0,40}\bport-?forward'
  - '\b(?:service|cluster ?ip|other pods?|pod ip|ingress|node ?port)\b[^\n]{0,80}\b(?:refused|50[23])\b|Connection refused'
  none: ['\btime[ds]? ?out\b', 'kind: NetworkPolicy', 'failed calling webhook']
  title: A program may listen only for its own pod
  text: 'a port-forward ends within the pod, and so it also reaches a program that listens on 127.0.0.1 only. A Service and other pods do not reach that, and neither do they if targetPort is another port'
  advice: 'See on which address and port the program listens (its log mostly says so), let it be 0.0.0.0, and compare the port with targetPort of the Service'
  command: 'kubectl exec <pod> -n <namespace> -- cat /proc/net/tcp /proc/net/tcp6'
  example: 'port-forward to the pod works, but the service gives connection refused from other pods'
- name: certificate-not-readable
  all: ['no certificate PEM data found|PEM_read_bio\w*[^\n]{0,200}no start line|failed to find any PEM data in (?:certificate|key) input']
  title: A Secret has no readable certificate in it
  text: 'the Secret is there, and what stands in its tls.crt is no certificate as text (BEGIN CERTIFICATE): mostly it was encoded twice, is empty, or is a file of another format. The ingress controller takes its own certificate, or refuses its whole configuration'
  advice: 'Make the Secret anew from the files, which encodes them once. A certificate in binary form has to be converted first: openssl x509 -inform der -in FILE -out tls.crt'
  command: 'kubectl create secret tls <secret> -n <namespace> --cert=tls.crt --key=tls.key --dry-run=client -o yaml | kubectl apply -f -'
  example: 'unexpected error creating SSL Cert: no certificate PEM data found, make sure certificate content starts with ''BEGIN CERTIFICATE'''
