software: ingress controllers
phrases:
- kind: refused
  pattern: 'Service "?(?:[\w.-]+/)?{host}"? does not have any active endpoints?'
  meaning: 'no pod that is ready is behind a Service ({host}), so the ingress controller answers 503 for it'
  advice: 'See whether the selector of the Service fits the labels of the pods, and whether the pods are ready'
  command: 'kubectl get endpointslices,pods -A --show-labels'
  examples: ['Service "shop/web" does not have any active Endpoint.', 'service shop/web does not have any active endpoints']
- kind: not-applied
  pattern: 'connect\(\) failed \(111: .*server: (?P<server>[\w.*-]+), request: "\w+ (?P<path>\S+) .*upstream: "\w+://(?P<address>127\.0\.0\.1:8181)/'
  meaning: 'no pod that is ready is behind the Service of a path ({path}): NGINX Ingress Controller then sends requests to a closed port of its own (127.0.0.1:8181)'
  advice: 'See whether the Service exists with the port that the Ingress names, whether its selector fits the labels of the pods, and whether they are ready'
  command: 'kubectl get ingress,svc,endpointslices -A'
  examples: 'connect() failed (111: Connection refused) while connecting to upstream, client: 10.244.0.1, server: shop.example.com, request: "GET /tea HTTP/1.1", upstream: "http://127.0.0.1:8181/tea", host: "shop.example.com"'
- kind: tls-mismatch
  pattern: 'plain HTTP request was sent to HTTPS port|Client sent an HTTP request to an HTTPS server|SSL_do_handshake\(\) failed .{0,120}wrong version number.{0,40} while SSL handshaking to upstream'
  meaning: 'the proxy and the server behind it do not agree on TLS'
  advice: 'Name the protocol of the server in the Ingress: nginx.ingress.kubernetes.io/backend-protocol: "HTTPS" if it speaks TLS, "HTTP" if not, "GRPC" for gRPC'
  examples: ['400 The plain HTTP request was sent to HTTPS port', 'Client sent an HTTP request to an HTTPS server.', 'SSL_do_handshake() failed (SSL: error:1408F10B:SSL routines:ssl3_get_record:wrong version number) while SSL handshaking to upstream']
- kind: not-applied
  pattern: 'host "{host}" and path "{file}" is already defined in ingress {name}'
  meaning: 'another Ingress ({name}) has the same host and path'
  advice: 'Take the path out of one of them, or give it another host'
  command: 'kubectl get ingress -A'
  examples: 'admission webhook "validate.nginx.ingress.kubernetes.io" denied the request: host "shop.example.com" and path "/" is already defined in ingress shop/web'
- kind: not-applied
  pattern: '{name} annotation cannot be used\. Snippet directives are disabled'
  meaning: 'ingress-nginx does not allow annotations with snippets of its configuration ({name}): they are switched off, as by default since version 1.9'
  advice: 'Take the annotation out of the Ingress if an ordinary one does the same. Else switch snippets on: allow-snippet-annotations: "true" in the ConfigMap of the controller (controller.allowSnippetAnnotations of its chart), and since version 1.12 annotations-risk-level: Critical'
  risk: 'whoever may write such annotations can read the Secrets of the controller'
  command: 'kubectl get configmaps -A -l app.kubernetes.io/name=ingress-nginx -o yaml'
  examples: 'nginx.ingress.kubernetes.io/server-snippet annotation cannot be used. Snippet directives are disabled by the Ingress administrator'
- kind: not-applied
  pattern: 'annotation group {name} contains risky annotation|contains invalid (?:word|value)'
  meaning: 'the ingress controller refuses an annotation ({name}) that its settings do not allow'
  advice: 'Do without it if an ordinary annotation does the same. Else its operator has to allow it: allow-snippet-annotations, and annotations-risk-level Critical'
  risk: 'whoever may write such annotations can read the Secrets of the controller'
  examples: 'annotation group ConfigurationSnippet contains risky annotation based on ingress configuration'
- kind: server-error
  pattern: 'upstream prematurely closed connection while reading response header from upstream.*upstream: "\w+://{host}:{port}'
  meaning: 'the server behind the proxy ends connections without an answer: it crashes or restarts, or does not speak this protocol'
  advice: 'Read its log at the time of the request. If it speaks TLS or gRPC, name that in the Ingress (backend-protocol)'
  examples: 'upstream prematurely closed connection while reading response header from upstream, client: 10.244.0.1, server: shop, request: "GET / HTTP/1.1", upstream: "http://10.244.1.7:8080/", host: "shop"'
- kind: server-error
  pattern: 'upstream timed out \(110: [^)]+\) while reading response header from upstream.*upstream: "\w+://{host}:{port}'
  meaning: 'the server behind the proxy takes the request, and does not answer in time'
  advice: 'Find out what keeps it busy. If the work does take so long, allow it: nginx.ingress.kubernetes.io/proxy-read-timeout'
  examples: 'upstream timed out (110: Operation timed out) while reading response header from upstream, client: 10.244.0.1, server: shop, request: "POST /report HTTP/1.1", upstream: "http://10.244.1.7:8080/report", host: "shop"'
- kind: missing-object
  pattern: 'local SSL certificate {name} was not found'
  over: '" 200 \d+ "'
  meaning: 'the Secret with the certificate of an Ingress does not exist ({name}), so visitors get the one of the controller'
  advice: 'The Secret has to be in the namespace of the Ingress. If cert-manager makes it, see why its certificate is not ready'
  command: 'kubectl get certificates,secrets -A | grep -i tls'
  examples: 'Error getting SSL certificate "shop/web-tls": local SSL certificate shop/web-tls was not found. Using default certificate'
- kind: missing-object
  pattern: 'no object matching key "{name}" in local store'
  over: '" 200 \d+ "'
  examples: ['Error obtaining Endpoints for Service "shop/web": no object matching key "shop/web" in local store']
- kind: no-class
  pattern: 'does not contain a valid IngressClass|ignoring ingress \S+ in \S+ based on annotation'
  examples: 'Ignoring ingress because of error while validating ingress class: ingress does not contain a valid IngressClass'
- kind: port-taken
  pattern: 'port {port} is already in use\. Please check the flag'
  examples: 'port 80 is already in use. Please check the flag --http-port'
- kind: too-large
  pattern: 'client intended to send too large body'
  examples: 'client intended to send too large body: 12345678 bytes'
- kind: no-such-path
  pattern: '"\w+ (?P<path>/\S*) HTTP/[\d.]+" 404 .* \[(?!upstream-default)(?P<server>[\w.-]+)\](?: \[\S*\])? {host}:{port} \d+ [\d.]+ 404\b'
  meaning: 'the request reaches the application, which itself answers 404 for the path ({path})'
  advice: 'If the application does not know the prefix that the Ingress adds, let it be cut off: path /PREFIX(/|$)(.*) with nginx.ingress.kubernetes.io/rewrite-target: /$2 and use-regex. Or configure the prefix in the application'
  command: 'kubectl get ingress -A -o yaml'
  examples: '10.1.2.3 - [10.1.2.3] - - [04/Jul/2026:08:00:43 +0000] "GET /shop HTTP/1.1" 404 208 "-" "curl/8.5" 267 0.003 [default-web-80] 172.1.5.2:80 571 0.003 404'
- kind: refused
  pattern: 'No server is available to handle this request|/<NOSRV> [-\d/]+ 503 |Ingress ''(?:[\w-]+/)?{name}'': no available endpoints'
  meaning: 'HAProxy has no server that works behind this address ({name})'
  advice: 'See whether the pods behind the Service of the Ingress are ready, and whether its selector and port fit them'
  command: 'kubectl get ingress,endpointslices,pods -A --show-labels'
  examples: ['No server is available to handle this request.', '10.0.0.1:51234 [04/Jul/2026:09:00:00.123] http shop-web-80/<NOSRV> 0/-1/-1/-1/0 503 217 - - SC-- 1/1/0/0/0 0/0 "GET / HTTP/1.1"', "Ingress 'shop/web': no available endpoints"]
- kind: refused
  pattern: 'connect\(\) failed \(111: .*upstream: "\w+://{host}:{port}'
  meaning: 'the pod behind a Service takes no connection on the port to which the Service leads'
  advice: 'Compare targetPort of the Service with the port on which the program really listens (its log or its settings name it). A program that listens on 127.0.0.1 only is not reached either: let it listen on 0.0.0.0'
  command: 'kubectl get pods,svc,endpoints -A -o wide | grep {host}'
  examples: 'connect() failed (111: Connection refused) while connecting to upstream, client: 10.244.0.1, server: shop.example.com, request: "GET / HTTP/1.1", upstream: "http://10.244.1.7:80/", host: "shop.example.com"'
- kind: harmless
  pattern: 'a client request body is buffered to a temporary file|an upstream response is buffered to a temporary file'
  meaning: 'nginx keeps large requests and answers in files for a while. More memory for them (client-body-buffer-size) makes it quiet'
  examples: '[warn] 2680#2680: *1431 a client request body is buffered to a temporary file /tmp/client-body/0000000277, client: 10.0.0.7'
- kind: not-applied
  pattern: '"GET (?P<path>/\S+\.(?:js|css|png|svg|ico|woff2?|map|json)\b\S*) HTTP/[\d.]+" 404 \d+ "https?://[^/"\s]+(?P<name>/[\w.-]+)[^"]*".{0,400}\[upstream-default-backend\](?: \[\S*\])? {host}:{port}'
  meaning: 'a page below a path ({name}) asks for its files at the root ({path}), and no Ingress leads there'
  advice: 'Tell the application below which path it is served, and do not cut the path off. Grafana: GF_SERVER_ROOT_URL with the path and GF_SERVER_SERVE_FROM_SUB_PATH=true; others call it base URL, context path or PUBLIC_URL. Or give it a host name of its own'
  command: 'kubectl get ingress -A'
  examples: '10.1.2.3 - - [04/Jul/2026:08:00:43 +0000] "GET /static/app.css HTTP/1.1" 404 21 "http://shop.example.com/admin" "Mozilla/5.0" 425 0.001 [upstream-default-backend] 10.1.0.8:8080 21 0.001 404'
- kind: not-applied
  pattern: '"\w+ (?P<path>/\S*) HTTP/[\d.]+" 404 .{0,600}\[upstream-default-backend\]'
  routine: true
  meaning: 'no Ingress has a rule for the host and path that are asked for ({path}), so the default backend answers'
  advice: 'Compare host, path and pathType of the Ingress with the request, and its class with that of the controller'
  command: 'kubectl get ingress -A'
  examples: '10.1.2.3 - - [04/Jul/2026:08:00:43 +0000] "GET /cart HTTP/1.1" 404 21 "-" "curl/8.5" 75 0.001 [upstream-default-backend] [] 10.1.0.8:8080 21 0.001 404 0a1b'
- kind: not-applied
  pattern: '"\w+ /\S* HTTP/[\d.]+" 503 .{0,600}\[{name}\] \[\S*\] - - - -'
  meaning: 'no pod that is ready is behind the Service of a path ({name}), so the ingress controller answers 503 for it'
  advice: 'See whether the selector and the port of the Service fit the pods, and whether they are ready'
  command: 'kubectl get endpointslices,services,pods -A --show-labels'
  examples: '10.1.2.3 - - [04/Jul/2026:08:00:43 +0000] "GET / HTTP/1.1" 503 190 "-" "curl/8.5" 75 0.000 [shop-web-80] [] - - - - 0a1b'
- kind: too-large
  pattern: '413 (?:Request Entity|Payload) Too Large'
  meaning: 'the proxy in front of the server refuses a request for its size: NGINX takes 1 MB if nothing else is set'
  advice: 'Raise the limit on the Ingress of that host: nginx.ingress.kubernetes.io/proxy-body-size, with "0" for no limit (for the controller of NGINX Inc. nginx.org/client-max-body-size). If there are several proxies in a row, each has a limit'
  command: 'kubectl annotate ingress <name> -n <namespace> --overwrite nginx.ingress.kubernetes.io/proxy-body-size=0'
  examples: 'error parsing HTTP 413 response body: invalid character ''<'' looking for beginning of value: "<html>\r\n<head><title>413 Request Entity Too Large</title></head>"'
- kind: other-address
  pattern: 'ERR_TOO_MANY_REDIRECTS|redirected you too many times|(?:30[1278]|https?|infinite|endless) redirect(?:ion)? loop|redirect(?:ion)? loop .{0,40}https?\b'
  meaning: 'each answer sends the visitor to the same address again: mostly TLS ends at a load balancer before the ingress controller, which then takes each request for plain HTTP and redirects it to HTTPS'
  advice: 'Behind a balancer that sends X-Forwarded-Proto (ALB, classic ELB with HTTP, Cloudflare) set use-forwarded-headers: "true" in the ConfigMap of ingress-nginx. An NLB sends none: let TLS end at the ingress controller instead, or let the balancer itself redirect and set nginx.ingress.kubernetes.io/ssl-redirect and force-ssl-redirect to "false". Cloudflare has to speak HTTPS with the cluster (Full, not Flexible)'
  command: 'kubectl get ingress -A -o yaml | grep ssl-redirect'
  examples: ['net::ERR_TOO_MANY_REDIRECTS', 'http to https 308 redirect loop']
- kind: not-applied
  pattern: 'Ingress Controller Fake Certificate|TRAEFIK DEFAULT CERT'
  meaning: 'the ingress controller has no certificate for the host that is asked for, so it shows its own one'
  advice: 'The host has to stand in a rule and in tls of the Ingress. The Secret has to be in the namespace of the Ingress, of type kubernetes.io/tls, and for this host; with cert-manager its Certificate has to be Ready. A test has to send the name: openssl s_client -servername HOST -connect HOST:443'
  command: 'kubectl get ingress,certificates,secrets -A | grep -i tls'
  examples: 'subject: O=Acme Co; CN=Kubernetes Ingress Controller Fake Certificate'
- kind: not-applied
  pattern: 'backend (?:service|instance)s? (?:is|are) (?:in )?unhealthy|Health checks failed with these codes'
  meaning: 'the health check of the load balancer gets no answer that it takes for healthy: it asks for the path / unless it is told another one, and only 200 counts'
  advice: 'Name a path that answers 200 without a login. GKE: httpGet of the readinessProbe, taken over when the Ingress is created, or healthCheck.requestPath of a BackendConfig. ALB: alb.ingress.kubernetes.io/healthcheck-path and success-codes. If it answers 200 within the cluster, a firewall keeps the checks out (GKE: 130.211.0.0/22 and 35.191.0.0/16)'
  command: 'kubectl describe ingress -A'
  examples: ['All backend services are in UNHEALTHY state', 'Health checks failed with these codes: [404]']
- kind: too-large
  pattern: 'upstream sent too big header while reading response header'
  meaning: 'the headers of an answer are larger than nginx takes, mostly the cookies of a login, so visitors get 502'
  advice: 'Enlarge the buffer on the Ingress of that host: nginx.ingress.kubernetes.io/proxy-buffer-size'
  command: 'kubectl annotate ingress <name> -n <namespace> --overwrite nginx.ingress.kubernetes.io/proxy-buffer-size=16k'
  examples: '[error] 1432#1432: *98 upstream sent too big header while reading response header from upstream, client: 10.42.0.1, server: shop.example.com'
- kind: too-large
  pattern: 'Request Header Or Cookie Too Large|client sent too long (?:header line|URI)|431 Request Header Fields Too Large'
  meaning: 'the headers of a request are larger than the proxy takes, mostly by the cookies that logins leave'
  advice: 'Enlarge the buffers in the ConfigMap of ingress-nginx: large-client-header-buffers: "4 32k". Deleting the cookies of the browser helps at once, and tells whether it is this'
  command: 'kubectl get configmaps -A -l app.kubernetes.io/name=ingress-nginx'
  examples: ['400 Request Header Or Cookie Too Large', 'client sent too long header line: "Cookie: a=b"']
- kind: tls-mismatch
  pattern: 'broken header: .{0,200}while reading PROXY protocol'
  meaning: 'the ingress controller expects the PROXY protocol, and who calls it does not speak that'
  advice: 'Both sides have to agree: let the load balancer send it (AWS: service.beta.kubernetes.io/aws-load-balancer-proxy-protocol: "*"), or set use-proxy-protocol: "false" in the ConfigMap of the controller. Pods that call the public address from within the cluster mostly do not pass the balancer: let them call the Service'
  command: 'kubectl get configmaps -A -l app.kubernetes.io/name=ingress-nginx -o yaml | grep proxy-protocol'
  examples: '[error] 37#37: *5 broken header: "GET / HTTP/1.1" while reading PROXY protocol, client: 10.0.0.5, server: 0.0.0.0:80'
- kind: not-applied
  pattern: 'blocked by CORS policy|No ''Access-Control-Allow-Origin'' header is present'
  meaning: 'the browser refuses the answer, as the server does not allow pages of another address to ask it (CORS)'
  advice: 'Look at the status of the answer first: an error page of the ingress controller (404, 502) has no such headers either. If it is 200, let the application allow the address of the page, or the controller: nginx.ingress.kubernetes.io/enable-cors: "true" with cors-allow-origin'
  command: 'kubectl get ingress -A'
  examples: 'Access to fetch at ''https://api.example.com/orders'' from origin ''https://shop.example.com'' has been blocked by CORS policy'
- kind: not-applied
  pattern: 'no Route matched with those values'
  meaning: 'Kong has no route for the host and path that are asked for'
  advice: 'Ask with the host that the Ingress names (curl -H "Host: ..."), compare the path, and see that the Ingress has the class of Kong (ingressClassName: kong). What Kong cannot take over is in the log of its controller'
  command: 'kubectl get ingress,ingressclass -A'
  examples: '{"message":"no Route matched with those values"}'
- kind: invalid-setting
  pattern: 'private key does not match public key|key values mismatch'
  meaning: 'the certificate and the private key in a Secret or file do not belong together'
  advice: 'The certificate of the server has to stand first in tls.crt, before those of its authorities, and tls.key has to be the key with which it was requested. These two commands have to print the same'
  command: 'openssl x509 -in tls.crt -noout -pubkey && openssl pkey -in tls.key -pubout'
  examples: ['unexpected error creating SSL Cert: tls: private key does not match public key', 'SSL_CTX_use_PrivateKey_file() failed: key values mismatch']
- kind: no-class
  pattern: 'Ignoring ingress because of error while validating ingress class.{0,120}no object matching key \\?"{name}'
  meaning: 'an Ingress names a class that does not exist ({name}), so ingress-nginx ignores it'
  advice: 'Set spec.ingressClassName to a class that there is, or create this one'
  command: 'kubectl get ingressclasses'
  examples: '"Ignoring ingress because of error while validating ingress class" ingress="shop/web" error="no object matching key \"inside\" in local store"'
- kind: server-error
  pattern: '(?:nginx|ingress|traefik|\balb\b).{0,80}\b502 Bad Gateway|\b502 Bad Gateway\b.{0,80}(?:nginx|ingress|traefik)|<h1>502 Bad Gateway</h1>'
  vague: true
  meaning: 'the ingress controller gets no proper answer from the pod behind the Service'
  advice: 'Its log names the address that it asks, and why that fails. Mostly targetPort of the Service is not the port on which the program listens, the program listens on 127.0.0.1 only, or it speaks TLS or gRPC (nginx.ingress.kubernetes.io/backend-protocol)'
  command: 'kubectl get services,endpointslices -A'
  examples: ['My ingress returns 502 Bad Gateway', '<center><h1>502 Bad Gateway</h1></center>']
- kind: refused
  pattern: '(?:nginx|ingress).{0,80}\b503 Service (?:Temporarily )?Unavailable|\b503 Service Temporarily Unavailable'
  vague: true
  meaning: 'no pod that is ready is behind the Service to which the request leads'
  advice: 'See whether the selector of the Service fits the labels of the pods, whether they are ready, and whether the Ingress names a Service and port that exist in its own namespace'
  command: 'kubectl get endpointslices,services,pods -A --show-labels'
  examples: '503 Service Temporarily Unavailable'
- kind: server-error
  pattern: '\b504 Gateway Time-?out\b'
  vague: true
  meaning: 'the pod behind the proxy does not answer in time, or what is sent to it gets lost'
  advice: 'Ask the pod from within the cluster. If it is only slow, allow it more than the usual 60 s: nginx.ingress.kubernetes.io/proxy-read-timeout, for an ALB idle_timeout.timeout_seconds. If each request ends so, a NetworkPolicy, a security group or the network between the nodes keeps the controller from the pod'
  command: 'kubectl get networkpolicies,endpointslices -A'
  examples: '504 Gateway Time-out'
