software: Traefik
servers: [traefik]
phrases:
- kind: not-applied
  pattern: 'Cannot create service: service not found(?:.*\bnamespace (?P<namespace>[\w-]+))?(?:.*\bserviceName {name})?'
  meaning: 'an Ingress names a Service that does not exist ({name}), so Traefik makes no route for it'
  advice: 'Create the Service in the namespace of the Ingress, or correct its name there'
  command: 'kubectl get ingress,svc -n {namespace}'
  examples: '{"level":"error","ingress":"web","msg":"Cannot create service: service not found","namespace":"shop","providerName":"kubernetes","serviceName":"web"}'
- kind: not-applied
  pattern: '(?:Cannot create service: (?:subset|endpoints?) not found|Skipping service: no endpoints found|subset not found for \S+)(?:.*\bnamespace (?P<namespace>[\w-]+))?(?:.*\bserviceName {name})?'
  meaning: 'no pod that is ready is behind a Service ({name}), so Traefik makes no route for it'
  advice: 'See whether the selector of the Service fits the labels of the pods, and whether they are ready'
  command: 'kubectl get endpointslices,pods -n {namespace} --show-labels'
  examples: ['Cannot create service: subset not found [ingress web, namespace shop, serviceName web]', 'Skipping service: no endpoints found']
- kind: not-applied
  pattern: 'Cannot create service: service port not found|service port not found: {port}|no service port {port} found'
  meaning: 'an Ingress names a port that its Service does not have ({port})'
  advice: 'Correct the port of the backend in the Ingress: it is that of the Service, not of the container'
  command: 'kubectl get ingress,svc -n {namespace} -o wide'
  examples: 'Cannot create service: service port not found'
- kind: not-applied
  pattern: 'Error configuring TLS: secret {name} does not exist|secret {name} (?:does not exist|not found)'
  meaning: 'the Secret with the certificate of an Ingress does not exist ({name}), so visitors get the default certificate'
  advice: 'Look why the certificate is not issued, or correct secretName of the Ingress'
  command: 'kubectl get secrets,certificates -n {namespace}'
  examples: 'Error configuring TLS: secret shop/web-tls does not exist'
- kind: not-applied
  pattern: 'EntryPoint doesn''t exist|no valid entryPoint for this router|entryPoint "{name}" doesn''t exist'
  meaning: 'a route names an entry point that Traefik does not have ({name})'
  advice: 'Name one that its arguments define, mostly web and websecure'
  command: 'kubectl get pods -A -l app.kubernetes.io/name=traefik -o yaml'
  examples: ['entryPoint "https" doesn''t exist', 'no valid entryPoint for this router']
- kind: not-applied
  pattern: 'externalName services not allowed'
  meaning: 'Traefik does not serve Services of type ExternalName unless its settings allow them'
  advice: 'Set allowExternalNameServices of the provider, if all who may create Services may also publish them'
  examples: 'Cannot create service: externalName services not allowed: shop/web'
- kind: harmless
  pattern: 'Unsolicited response received on idle HTTP channel'
  examples: 'Unsolicited response received on idle HTTP channel starting with "HTTP/1.0 408"'
- kind: not-applied
  pattern: '(?:middleware|service|TLSOption|ServersTransport) {name} is not in the (?:IngressRoute|parent resource) namespace|service {name} not in the parent resource namespace|invalid reference to middleware {name}'
  meaning: 'a route refers to something in another namespace ({name}), which the settings of Traefik do not allow'
  advice: 'Put a copy of it into the namespace of the route. Or allow such references: --providers.kubernetescrd.allowCrossNamespace=true (in the chart providers.kubernetesCRD.allowCrossNamespace), and name it with name and namespace'
  risk: 'whoever may write routes can then use what is in all other namespaces'
  command: 'kubectl get ingressroutes,middlewares -A'
  examples: ['Failed to create middleware keys: middleware auth/login is not in the IngressRoute namespace shop', 'service shop/web not in the parent resource namespace intl', 'Failed to create middleware keys: invalid reference to middleware auth-login@kubernetescrd']
- kind: not-verified
  pattern: 'Unable to obtain ACME certificate for domains?'
  meaning: 'Traefik gets no certificate from the authority, so it shows visitors its own'
  advice: 'The end of the message says why. For the HTTP challenge port 80 has to lead from the internet to the entry point that the resolver names, for the TLS challenge port 443; several Traefiks cannot share one acme.json: then let cert-manager make the certificates'
  risk: 'each failed attempt counts at the authority: test with its staging address (caServer)'
  examples: 'ERR Unable to obtain ACME certificate for domains error="unable to generate a certificate for the domains [shop.example]: error: one or more domains had a problem"'
- kind: not-applied
  pattern: 'kubernetes service not found: {name}'
  meaning: 'an IngressRoute names a Service that does not exist ({name})'
  advice: 'Correct its name, or create the Service. One of another namespace needs allowCrossNamespace'
  command: 'kubectl get ingressroutes,svc -A'
  examples: 'kubernetes service not found: shop/web'
- kind: harmless
  pattern: 'Serving default certificate for request'
  examples: 'Serving default certificate for request: "shop.example"'
- kind: not-applied
  pattern: 'Cannot create service: cannot define a port(?:.*\bnamespace (?P<namespace>[\w-]+))?(?:.*\bserviceName {name})?'
  meaning: 'the port of a Service ({name}) leads to no port of the pods behind it: mostly its targetPort is a name that no container gives to a port'
  advice: 'Compare targetPort of the Service with the names of the ports of the containers, or write the number there'
  command: 'kubectl get service {name} -n {namespace} -o jsonpath={.spec.ports}'
  examples: 'Cannot create service: cannot define a port [ingress web, namespace shop, serviceName web, servicePort http]'
- kind: retired-version
  pattern: 'no matches for kind \\?"{name}\\?" in version \\?"traefik\.containo\.us/'
  meaning: 'the kinds of Traefik ({name}) have another group since its version 3: traefik.io instead of traefik.containo.us'
  advice: 'Write apiVersion: traefik.io/v1alpha1. If the cluster does not know that either, install the CustomResourceDefinitions of its chart'
  command: 'kubectl get crds | grep traefik'
  examples: 'no matches for kind "IngressRoute" in version "traefik.containo.us/v1alpha1"'
- kind: certificate
  pattern: 'Internal Server Error'' caused by: (?:tls: failed to verify certificate: )?x509: '
  meaning: 'Traefik does not accept the certificate of the pod behind the Service: it calls the pod by its address, which no certificate has'
  advice: 'Give the Service a ServersTransport (annotation traefik.ingress.kubernetes.io/service.serverstransport) with the name in the certificate (serverName) and its authority (rootCAs). If the pod need not speak TLS within the cluster, let Traefik call its HTTP port'
  command: 'kubectl get serverstransports -A'
  examples: '''500 Internal Server Error'' caused by: x509: cannot validate certificate for 10.42.0.15 because it doesn''t contain any IP SANs'
