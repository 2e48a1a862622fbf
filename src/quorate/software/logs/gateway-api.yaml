software: Gateway API
phrases:
- kind: not-applied
  pattern: 'not allowed to attach to this Gateway due to namespace restrictions|\bNotAllowedByListeners\b'
  meaning: 'the listener of the Gateway takes no routes from this namespace: unless it says otherwise, only those of its own'
  advice: 'Set allowedRoutes.namespaces.from of the listener to All, or to Selector with the labels of the namespaces; or put the route into the namespace of the Gateway'
  risk: 'with All, every namespace can publish its routes there'
  command: 'kubectl get gateways -A -o yaml'
  examples: ['HTTPRoute is not allowed to attach to this Gateway due to namespace restrictions', 'Accepted is False (NotAllowedByListeners)']
- kind: not-applied
  pattern: '\bNoMatchingListenerHostname\b|no matching listener hostname|hostnames? .{0,60}(?:do not|does not|doesn''t) match'
  meaning: 'no listener of the Gateway has the host name of the route'
  advice: 'Give the route a host name that the listener has, or the listener one that covers it, such as *.example.com'
  command: 'kubectl get gateways,httproutes -A -o wide'
  examples: 'Accepted is False (NoMatchingListenerHostname: No matching listener hostname)'
- kind: not-applied
  pattern: '\bNoMatchingParent\b|No listener with the specified sectionName'
  meaning: 'the Gateway has no listener of the name or port that the route asks for'
  advice: 'Correct sectionName or port in parentRefs of the route'
  command: 'kubectl get gateways -A -o yaml'
  examples: 'No listener with the specified sectionName on the parent Gateway'
- kind: not-applied
  pattern: '\bRefNotPermitted\b|not permitted by any ReferenceGrant|missing (?:a )?ReferenceGrant'
  meaning: 'it refers to a Service or Secret of another namespace, which does not allow that'
  advice: 'Create a ReferenceGrant in the namespace of that Service or Secret, or refer to one of the own namespace'
  command: 'kubectl get referencegrants -A'
  examples: 'ResolvedRefs is False (RefNotPermitted: Backend ref to Service shop/web not permitted by any ReferenceGrant)'
- kind: not-applied
  pattern: '\bBackendNotFound\b(?:.{0,40}\b(?:service|backend) "?{name}"? not found)?'
  meaning: 'the Service behind the route does not exist ({name})'
  advice: 'Correct backendRefs of the route (name and port), or create the Service'
  command: 'kubectl get svc -A'
  examples: 'ResolvedRefs is False (BackendNotFound: service "webb" not found)'
- kind: not-applied
  pattern: '\bInvalidCertificateRef\b'
  meaning: 'the Secret with the certificate of a listener is missing, or is none'
  advice: 'Correct certificateRefs, or look why the certificate is not issued'
  command: 'kubectl get secrets,certificates -n <namespace of the Gateway>'
  examples: 'ResolvedRefs is False (InvalidCertificateRef: Secret shop/web-tls does not exist)'
- kind: missing-object
  pattern: 'no matches for kind \\?"{name}\\?" in version \\?"gateway\.networking\.k8s\.io/(?P<version>v\w+)'
  meaning: 'the cluster does not know the Gateway API, or not this version ({version}) of its kinds ({name})'
  advice: 'Install its CustomResourceDefinitions, in a version that the controller of the Gateway supports. Those of TCPRoute, TLSRoute and others that are not final are only in the experimental channel'
  command: 'kubectl get crds | grep gateway.networking.k8s.io'
  examples: 'no matches for kind "HTTPRoute" in version "gateway.networking.k8s.io/v1"'
