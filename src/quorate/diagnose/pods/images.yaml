# Why a pull fails. `pattern` is what containerd, CRI-O and Docker say, the most specific first; `reason` is that of the waiting container.
errors:
  name:
    reason: InvalidImageName
    problem: '''{image}'' is not a valid image name'
    advice: 'Write the image as registry/repository:tag, in lower case'
  never:
    reason: ErrImageNeverPull
    problem: '{image} is not on {nodes}, and imagePullPolicy is Never'
    advice: 'Allow the pull, or load the image onto every node (minikube image load, kind load docker-image)'
  platform:
    pattern: 'no match for platform|no matching manifest for|no image found in (manifest list|image index)|does not match the (specified|detected host) platform|operating system cannot be used on this platform'
    problem: 'image {image} is not published for {architecture}, which {nodes} is'
  disk-full:
    pattern: 'no space left on device|disk quota exceeded|not enough space on the disk'
  plain-http:
    pattern: 'server gave HTTP response to HTTPS client|first record does not look like a TLS handshake'
    title: 'The registry speaks plain HTTP, and the node expects HTTPS'
    problem: '{host} answers in plain HTTP, and HTTPS is expected by {nodes}'
    advice: 'Give the registry a certificate, or allow plain HTTP for it in the container runtime of each node (/etc/containerd/certs.d/HOST/hosts.toml)'
  certificate:
    pattern: 'x509:|certificate (has expired|signed by unknown|is not valid)|tls: (failed|bad|unknown|internal|handshake failure)'
    title: 'The node does not trust the certificate of the registry'
    problem: '{host} has a certificate that is not trusted by {nodes}'
    advice: 'Renew the certificate of the registry if it has expired. If its authority is your own, install that on each node'
  limited:
    pattern: 'toomanyrequests|429 too many|rate limit|pull QPS exceeded|quota exceeded'
    title: 'The registry allows no further pulls for now'
    problem: '{host} limits the number of pulls from {nodes}'
    advice: 'Pull with credentials or through a mirror'
  unresolved:
    pattern: 'no such host|server misbehaving|temporary failure in name resolution|name or service not known|lookup \S+( on \S+)?: (i/o timeout|read udp|dial udp)'
    problem: '{host} cannot be resolved by {nodes}'
    advice: 'Make the name known to the DNS of the nodes, or correct it'
  damaged:
    pattern: 'unexpected commit digest|digest (mismatch|did not match)|invalid checksum|failed size validation|unsupported manifest|unsupported media type|invalid tar header|content digest \S+ not found|no longer supported since containerd|manifest (schema|type) .*(not supported|unsupported)|schema 1'
    problem: 'image {image} is damaged or of an unknown format'
    advice: 'Build and push {image} again, or set another'
  ambiguous:
    pattern: 'repository does not exist or may require|repository \S+ not found: does not exist or no pull access|requested access to the resource is denied|name unknown.*(unauthorized|denied)'
    problem: 'the registry refuses the pull of {image}: the repository is private, or does not exist'
    advice: '{login} that may pull {image}, if the repository is private. Else correct its name, or push it'
  unauthorized:
    pattern: 'unauthorized|authentication required|\b40[13]\b|forbidden|access denied|denied:|insufficient_scope|no basic auth credentials|authorization failed|authorization token has expired|permission .*denied|no credentials'
    problem: 'the registry refuses the pull of {image}'
    advice: '{login} that may pull {image}'
  not-found:
    pattern: 'not found|manifest unknown|does not exist|name unknown|\b404\b|manifest invalid'
    problem: 'image {image} does not exist in its registry'
    advice: 'Set an image that exists instead of {image}. What was only built on your machine is not there yet: push it to a registry, or load it into the nodes (kind load docker-image, minikube image load)'
  unreachable:
    reason: RegistryUnavailable
    pattern: 'timeout|timed out|connection refused|connection reset|network is unreachable|no route to host|deadline exceeded|EOF|\b50[0-4]\b|dial tcp|RegistryUnavailable|context canceled|proxyconnect'
    problem: '{host} cannot be reached from {nodes}'
    advice: 'Check the connection: DNS, proxy, firewall'
  '':
    problem: 'image {image} cannot be pulled'
    advice: 'Check the name and the tag of {image}'
