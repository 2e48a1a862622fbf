software: cert-manager
phrases:
- kind: too-many-requests
  pattern: 'acme:error:rateLimited'
  examples: '429 urn:ietf:params:acme:error:rateLimited: Error creating new order :: too many certificates already issued'
- kind: not-verified
  pattern: '://{host}/\.well-known/acme-challenge.{0,200}stopped after \d+ redirects'
  meaning: 'the request that verifies the domain is redirected in a circle, mostly from HTTP to HTTPS'
  advice: 'Let /.well-known/acme-challenge/ be answered over HTTP without a redirect: the one for the whole host (of the Ingress, the route or a proxy in front of them) must not hold for this path'
  examples: 'failed to perform self check GET request ''http://shop.example/.well-known/acme-challenge/x'': Get https://shop.example/.well-known/acme-challenge/x: stopped after 10 redirects'
- kind: not-verified
  pattern: 'acme-challenge/.{0,300}(?:connection refused|timeout|timed out|deadline exceeded|no route to host|EOF)'
  meaning: 'the address of the domain does not answer on port 80, where the file for the authority has to be seen'
  advice: 'Compare the address of the domain (nslookup) with the EXTERNAL-IP of the Service of the ingress controller: after a new cluster the DNS record is often the old one. Then see that port 80 is open there. If only the cluster itself cannot reach it (no hairpin, or PROXY protocol), let the load balancer be called by its name, or verify by DNS-01'
  examples: ['failed to perform self check GET request ''http://shop.example/.well-known/acme-challenge/x'': Get "http://shop.example/.well-known/acme-challenge/x": dial tcp 203.0.113.7:80: connect: connection refused', 'failed to perform self check GET request ''http://shop.example/.well-known/acme-challenge/x'': Get "http://shop.example/.well-known/acme-challenge/x": EOF']
- kind: not-verified
  pattern: 'acme-challenge/.{0,300}no such host'
  meaning: 'the domain has no address, at least for the DNS of the cluster'
  advice: 'Make the DNS record of the domain that leads to the ingress controller, or wait until it is known. A name that is only known inside cannot be verified by HTTP-01: use DNS-01'
  examples: 'failed to perform self check GET request ''http://shop.example/.well-known/acme-challenge/x'': Get "http://shop.example/.well-known/acme-challenge/x": dial tcp: lookup shop.example on 10.96.0.10:53: no such host'
- kind: not-verified
  pattern: 'propagation check failed|failed to perform self check|wrong status code ''\d+'', expected ''200''|not yet propagated|acme: authorization error for {host}'
  examples: ['propagation check failed: wrong status code ''404'', expected ''200''', 'acme: authorization error for shop.example: 403 urn:ietf:params:acme:error:unauthorized']
- kind: missing-object
  pattern: 'clusterissuer\S* "{name}" not found'
  meaning: 'there is no ClusterIssuer of the name that a certificate or Ingress asks for ({name})'
  advice: 'Create it, or correct its name. If there is an Issuer of that name in the namespace, say so: kind: Issuer in issuerRef, or the annotation cert-manager.io/issuer instead of cert-manager.io/cluster-issuer'
  command: 'kubectl get clusterissuers,issuers -A'
  examples: ['Referenced "ClusterIssuer" not found: clusterissuer.cert-manager.io "letsencrypt" not found', 'Re-queuing item "shop/web" due to error processing: clusterissuer.certmanager.k8s.io "letsencrypt" not found']
- kind: missing-object
  pattern: 'Referenced "{name}" not found|(?<!cluster)issuer\S* "{name}" not found'
  examples: 'Referenced "ShopIssuer" not found: shopissuer.example.com "letsencrypt" not found'
- kind: missing-object
  pattern: 'error getting keypair for CA issuer'
  examples: 'error getting keypair for CA issuer: secret "ca-key-pair" not found'
- kind: not-verified
  pattern: 'wrong status code ''(?P<code>\d+)'', expected ''200'''
  meaning: 'the address with which the authority verifies the domain answers ({code}) instead of the solver of cert-manager'
  advice: 'The solver has an Ingress (cm-acme-http-solver) of its own: see that it has the class of the controller that serves this domain (solvers[].http01.ingress of the issuer), that the domain leads to that controller on port 80, and that neither a rewrite, a login nor a redirect of another Ingress or proxy covers /.well-known/acme-challenge/'
  command: 'kubectl get ingress,pods -A -l acme.cert-manager.io/http01-solver=true'
  examples: 'Waiting for HTTP-01 challenge propagation: wrong status code ''404'', expected ''200'''
- kind: not-verified
  pattern: 'did not get expected response when querying endpoint, expected "[^"]*" but got: ?(?P<value>.{1,30})?'
  meaning: 'at the address with which the authority verifies the domain another page answers instead of the solver of cert-manager'
  advice: 'See where the domain leads: its DNS record has to have the address of the ingress controller of this cluster, and no other Ingress, redirect or web server may cover /.well-known/acme-challenge/ there'
  command: 'kubectl get ingress,pods -A -l acme.cert-manager.io/http01-solver=true'
  examples: 'Waiting for HTTP-01 challenge propagation: did not get expected response when querying endpoint, expected "abc.def" but got: <!doctype html><html'
- kind: not-verified
  pattern: 'DNS record for "{host}" not yet propagated'
  meaning: 'the record with which the authority verifies the domain is not in the public DNS ({host})'
  advice: 'See in the log of cert-manager whether it could write the record, and whether its zone is the one that the public DNS asks. If cert-manager itself sees an internal zone, set --dns01-recursive-nameservers to public servers'
  command: 'kubectl get challenges -A'
  examples: 'Waiting for DNS-01 challenge propagation: DNS record for "shop.example.com" not yet propagated'
- kind: missing-object
  pattern: 'Referenced "(?P<kind>Issuer)" not found: issuer\.cert-manager\.io "{name}" not found'
  meaning: 'there is no Issuer ({name}) in the namespace of the certificate'
  advice: 'If it is a ClusterIssuer, say so: kind: ClusterIssuer in issuerRef, or the annotation cert-manager.io/cluster-issuer instead of cert-manager.io/issuer. An Issuer has to be in the same namespace'
  command: 'kubectl get issuers,clusterissuers -A'
  examples: 'Referenced "Issuer" not found: issuer.cert-manager.io "letsencrypt" not found'
- kind: not-verified
  pattern: 'Timeout during connect \(likely firewall problem\)|acme:error:connection'
  meaning: 'the authority does not reach the domain from the internet'
  advice: 'Open port 80 to the ingress controller in firewalls and at the router, and see that the public DNS has its address. A server without a way from outside needs DNS-01'
  examples: 'acme: authorization error for shop.example.com: 400 urn:ietf:params:acme:error:connection: 203.0.113.7: Fetching http://shop.example.com/.well-known/acme-challenge/x: Timeout during connect (likely firewall problem)'
- kind: not-verified
  pattern: 'acme:error:(?:dns|caa|rejectedIdentifier)|DNS problem: {value}|CAA record for {host} prevents issuance'
  meaning: 'the authority may not or cannot issue a certificate for this name: the public DNS has no address for it, or forbids it'
  advice: 'See what the public DNS says about the name: an A or AAAA record, and CAA records that name the authority. A name that only exists inside needs a CA of your own'
  examples: ['DNS problem: NXDOMAIN looking up A for shop.example.com - check that a DNS record exists for this domain', 'CAA record for example.com prevents issuance']
- kind: not-applied
  vague: true
  pattern: 'Issuing certificate as Secret does not exist'
  meaning: 'the certificate is not issued yet; the request, order and challenge that belong to it say why'
  advice: 'Follow the chain to the last one that is not ready, and do what its reason says'
  command: 'kubectl describe certificaterequests,orders,challenges -n <namespace>'
  examples: 'DoesNotExist: Issuing certificate as Secret does not exist'
- kind: harmless
  pattern: 're-queuing item\b.*the object has been modified'
  examples: '"re-queuing item due to optimistic locking on resource" "error"="Operation cannot be fulfilled on certificates.cert-manager.io "web": the object has been modified; please apply your changes to the latest version and try again"'
- kind: too-many-requests
  pattern: 'rateLimited.{0,80}too many failed authorizations|too many failed authorizations (?:\(\d+\) )?(?:recently|for)'
  meaning: 'the authority takes no further orders for this domain for a while, as too many of its checks have failed'
  advice: 'Find out why they fail, with an issuer that uses the staging address of the authority, and correct that: mostly the domain does not lead to this cluster. Then wait an hour. Do not delete the certificate to try again: each try counts'
  command: 'kubectl describe orders,challenges -A'
  examples: '429 urn:ietf:params:acme:error:rateLimited: Error creating new order :: too many failed authorizations recently: see https://letsencrypt.org/docs/rate-limits/'
- kind: too-many-requests
  pattern: 'too many certificates (?:\(\d+\) )?already issued'
  meaning: 'the authority has issued as many certificates for these names in the last week as it allows'
  advice: 'Wait until the time that the message names. If the Secret with the last certificate still exists in another namespace or a backup, use that. Keep Secrets with certificates when you install anew, and test with the staging address'
  command: 'kubectl get secrets -A --field-selector type=kubernetes.io/tls'
  examples: '429 urn:ietf:params:acme:error:rateLimited: Error creating new order :: too many certificates (5) already issued for this exact set of domains in the last 168 hours: shop.example.com'
- kind: missing-object
  pattern: 'Found no Zones for domain {host}'
  meaning: 'the provider of the DNS shows no zone for the domain ({host}) to this key'
  advice: 'Give the token of Cloudflare Zone.Zone (read) and Zone.DNS (edit) for this zone, and compare the spelling of the domain. If the DNS of the cluster answers for the domain itself, set --dns01-recursive-nameservers to public servers'
  examples: 'Error presenting challenge: Found no Zones for domain _acme-challenge.example.com. (neither in the sub-domain nor in the SLD)'
- kind: no-privilege
  pattern: 'failed to determine Route 53 hosted zone'
  meaning: 'cert-manager may not look at the zones of Route 53, or finds none for this domain'
  advice: 'Allow its identity route53:ListHostedZonesByName, route53:GetChange, and route53:ChangeResourceRecordSets on the zone; or name the zone in the issuer (hostedZoneID)'
  examples: 'Error presenting challenge: failed to determine Route 53 hosted zone ID: AccessDenied'
- kind: unfinished
  pattern: 'does not have a Ready status condition'
  meaning: 'the issuer of the certificate is not ready'
  advice: 'Look at the issuer first: mostly its account at the authority could not be registered, or its Secret is missing'
  command: 'kubectl describe issuers,clusterissuers -A'
  examples: 'Referenced issuer does not have a Ready status condition'
- kind: refused
  pattern: 'Failed to (?:register|verify) ACME account: .{0,160}(?:dial tcp|i/o timeout|no such host|deadline exceeded)'
  meaning: 'cert-manager does not reach the authority'
  advice: 'Let its pod reach the internet by HTTPS, and resolve names: a firewall, a NetworkPolicy, or a proxy that it has to be told (http_proxy, https_proxy of the chart)'
  examples: 'Failed to register ACME account: Get "https://acme-v02.api.letsencrypt.org/directory": dial tcp: lookup acme-v02.api.letsencrypt.org: i/o timeout'
- kind: key-refused
  pattern: '6111: Invalid format for Authorization header|Cloudflare API Error.{0,40}6003'
  meaning: 'what the Secret of the issuer has for Cloudflare is not written like a token: it ends with a line break, was encoded twice, or is the global API key'
  advice: 'Write the Secret again with nothing but the token. A token belongs in apiTokenSecretRef, the global key in apiKeySecretRef with an email'
  command: 'kubectl create secret generic <name> -n cert-manager --from-literal=api-token=<token> --dry-run=client -o yaml'
  examples: 'Cloudflare API Error Error: 6003: Invalid request headers<- 6111: Invalid format for Authorization header'
- kind: key-refused
  pattern: 'Cloudflare API Error.{0,80}(?:10000: Authentication error|9109: |1000: Invalid API Token)'
  meaning: 'Cloudflare refuses the token of the issuer, or it lacks a right'
  advice: 'Give the token Zone.Zone (read) and Zone.DNS (edit) for this zone, and write it into the Secret'
  examples: 'Cloudflare API Error for POST "/zones/1/dns_records" Error: 10000: Authentication error'
- kind: not-verified
  pattern: 'Could not find the start of authority'
  meaning: 'the DNS that cert-manager asks knows no zone for the domain, such as one that only the network itself has'
  advice: 'Let it ask a public one: --dns01-recursive-nameservers-only and --dns01-recursive-nameservers=1.1.1.1:53. If that knows none either, the domain is not delegated to the provider'
  command: 'kubectl get deployment cert-manager -n cert-manager -o yaml | grep dns01'
  examples: 'Could not find the start of authority'
- kind: not-applied
  pattern: 'no configured challenge solvers can be used for this challenge'
  meaning: 'no solver of the issuer is for this domain: their selectors leave it out, or a wildcard has no solver of type dns01'
  advice: 'Add a solver without a selector, or with this domain in dnsZones; a wildcard needs dns01'
  command: 'kubectl get issuers,clusterissuers -A -o yaml | grep -A20 solvers'
  examples: 'Failed to determine a valid solver configuration for the set of domains on the Order: no configured challenge solvers can be used for this challenge'
