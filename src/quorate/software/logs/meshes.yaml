software: a service mesh
phrases:
- kind: server-error
  pattern: 'upstream connect error or disconnect/reset before headers\. (?:retried and the latest )?reset reason: (?:connection termination|remote reset|protocol error)'
  meaning: 'the server behind the proxy takes the connection and closes it without an answer: mostly it speaks TLS or another protocol than the proxy does'
  advice: 'If the server speaks TLS itself, say so where the proxy is configured: for Istio a DestinationRule with tls mode SIMPLE, for Contour projectcontour.io/upstream-protocol.tls on the Service, else a BackendTLSPolicy. For HTTP/2, gRPC or TCP, name the port of the Service accordingly, or set appProtocol'
  command: 'kubectl get svc -A -o wide'
  examples: 'upstream connect error or disconnect/reset before headers. reset reason: connection termination'
- kind: no-privilege
  pattern: 'rbac_access_denied_matched_policy\[{value}\]|RBAC: access denied'
  meaning: 'an AuthorizationPolicy of the mesh refuses the request'
  advice: 'With "none" no policy allows it: as soon as one with the action ALLOW selects a workload, all else is refused. Add this client, path or method to one'
  command: 'kubectl get authorizationpolicies -A'
  examples: ['rbac_access_denied_matched_policy[none]', 'RBAC: access denied']
- kind: refused
  pattern: 'Envoy proxy is NOT ready: config not (?:fully )?received from (?:Pilot|XDS server)'
  over: 'Envoy proxy is ready'
  meaning: 'the proxy beside the application gets no configuration from istiod'
  advice: 'See whether istiod runs and its Service has endpoints, and whether a policy or firewall closes its port 15012 to this namespace'
  command: 'kubectl get pods,endpoints -n istio-system'
  examples: 'Envoy proxy is NOT ready: config not received from XDS server (is Istiod running?): cds updates: 0 successful, 0 rejected; lds updates: 0 successful, 0 rejected'
- kind: node-setup
  pattern: 'iptables-restore.{0,80}unable to initialize table ''nat''|can''t initialize iptables table `nat''|iptables-legacy-restore: .{0,80}failed'
  meaning: 'the init container of the mesh cannot redirect traffic: the node lacks the kernel modules of iptables'
  advice: 'Load them on the nodes (ip_tables, iptable_nat, xt_REDIRECT, xt_owner), and at each start of a node; or use the CNI plugin of the mesh'
  examples: "iptables-restore v1.8.7 (legacy): iptables-restore: unable to initialize table 'nat'"
- kind: certificate
  pattern: 'Failed to certify identity|issuer certificate (?:is not valid anymore|has expired)|not valid anymore\. Expired on {value}'
  meaning: 'the certificate from which the mesh makes those of its proxies has expired'
  advice: 'Renew the issuer certificate, and the trust anchor if that has expired as well'
  steps:
    restart: 'Then restart the identity service and the workloads'
  command: 'linkerd check --proxy'
  examples: ['Failed to certify identity error=status: Internal', '* 3044022019354d identity.linkerd.cluster.local not valid anymore. Expired on 2026-12-06T10:41:07Z']
- kind: harmless
  pattern: 'gRPC config stream (?:to \S+ )?closed: (?:0|13|14),? ?(?:$|closing transport .*(?:NO_ERROR|EOF)|transport is closing|(?:max_age|connection termination))|gRPC config stream closed: 13'
  examples: ['StreamAggregatedResources gRPC config stream closed: 13, ', 'StreamAggregatedResources gRPC config stream closed: 14, closing transport due to: connection error: desc = "error reading from server: EOF", received prior goaway: code: NO_ERROR, debug data:']
- kind: no-such-path
  pattern: '" 404 NR\b'
  meaning: 'no route of the gateway or the mesh fits the request (NR)'
  advice: 'Compare host and path with the routes. For Istio: hosts of the VirtualService and of the Gateway both have to cover the host name, gateways has to name the Gateway (NAMESPACE/NAME from another namespace), and its selector the labels of the gateway pods'
  command: 'kubectl get gateways.networking.istio.io,virtualservices.networking.istio.io -A'
  examples: '[2026-03-04T09:12:41.101Z] "GET / HTTP/1.1" 404 NR route_not_found - "-" 0 0 0 - "10.0.0.1" "curl/8.5"'
- kind: refused
  pattern: '" 503 (?:UH|LH|UF|URX|UF,URX)\b.*outbound\|{port}\|[^|]*\|{host}'
  meaning: 'no pod that answers is behind a Service of the mesh ({host})'
  advice: 'See whether its pods are ready, whether the selector and the port of the Service fit them, and whether the subsets of a DestinationRule match their labels'
  command: 'kubectl get endpointslices,pods,destinationrules -A --show-labels'
  examples: '[2026-03-04T09:12:41.101Z] "GET / HTTP/1.1" 503 UH no_healthy_upstream - "-" 0 19 0 - "10.0.0.1" "curl/8.5" "a1" "shop.example.org" "-" outbound|80||web.shop.svc.cluster.local - 10.244.1.7:8080 10.0.0.1:44444 - default'
- kind: certificate
  pattern: 'do not have the current trust bundle and must be restarted'
  meaning: 'pods of the mesh still trust the CA of an earlier installation'
  advice: 'Pods get the new trust anchor when they start'
  steps:
    restart: 'Restart the workloads that the check lists'
  risk: 'until all have restarted, those with the old one and those with the new one do not talk to each other'
  examples: 'Some pods do not have the current trust bundle and must be restarted:'
- kind: login-denied
  pattern: 'ca request failed, starting attempt|failed to sign CSR: .{0,120}Unauthenticated'
  over: 'generated new workload certificate|Envoy proxy is ready'
  meaning: 'the proxy gets no certificate from istiod: that does not answer, or does not accept the token of the service account'
  advice: 'See the log of istiod at this time. If it says "authentication failure": the token belongs to another cluster or audience (istio-ca), or the clock of a node is wrong. Else see whether port 15012 of istiod is reachable'
  command: 'kubectl logs -n istio-system deploy/istiod --tail=50'
  examples: 'warn ca ca request failed, starting attempt 1 in 91.5ms'
- kind: server-error
  pattern: '" 503 (?:UC|URX,UC)\b.*?(?:(?:inbound|outbound)\|{port}\|[^|]*\|{host}?)'
  meaning: 'the server closes connections that the proxy still wants to use ({host})'
  advice: 'If it is only now and then: the server keeps idle connections for a shorter time than the proxy (Node.js: 5 s). Let it keep them longer, or let the proxy end them first (connectionPool.http.idleTimeout of a DestinationRule), with retries on reset. If it is always: it crashes, or speaks another protocol than the name of the port of the Service says'
  command: 'kubectl get destinationrules,services -A'
  examples: '"GET /api HTTP/1.1" 503 UC upstream_reset_before_response_started{connection_termination} - "-" 0 95 1 - "10.0.0.1" "curl/8" "0a1b" "orders.shop:8080" "10.42.0.9:8080" outbound|8080||orders.shop.svc.cluster.local 10.42.0.7:52342'
