# What containerd, CRI-O and Docker say when a pull fails, by kind
platform:
- 'rpc error: code = NotFound desc = failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": no match for platform in manifest: not found'
- 'choosing image instance: no image found in image index for architecture "arm64", variant "v8", OS "linux"'
- 'rpc error: code = Unknown desc = no matching manifest for linux/arm64/v8 in the manifest list entries'
disk-full:
- 'failed to extract layer sha256:1f: write /var/lib/containerd/usr/lib/a.so: no space left on device: unknown'
- 'writing blob: storing blob to file /var/tmp/storage1/2: write /var/tmp/storage1/2: no space left on device'
unresolved:
- 'failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": failed to resolve reference "registry.example.net/shop/not-found-page:2.1": failed to do request: Head "https://registry.example.net/v2/": dial tcp: lookup registry.example.net: no such host'
- 'Error response from daemon: Get https://r.example.net/v2/: dial tcp: lookup r.example.net on 10.0.0.2:53: server misbehaving'
- 'pinging container registry r.example.net: dial tcp: lookup r.example.net on 10.0.0.2:53: read udp 10.0.0.9:41->10.0.0.2:53: i/o timeout'
plain-http:
- 'failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": failed to resolve reference "registry.example.net/shop/not-found-page:2.1": Head "https://r:5000/v2/": http: server gave HTTP response to HTTPS client'
certificate:
- 'failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": failed to resolve reference "registry.example.net/shop/not-found-page:2.1": tls: failed to verify certificate: x509: certificate signed by unknown authority'
- 'Get https://r/v2/: x509: certificate has expired or is not yet valid: current time 2026-03-01T00:00:00Z is after 2026-02-01'
limited:
- 'failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": failed to resolve reference "registry.example.net/shop/not-found-page:2.1": unexpected status code 429 Too Many Requests - Server message: toomanyrequests: You have reached your pull rate limit.'
- 'pull QPS exceeded'
ambiguous:
- 'failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": failed to resolve reference "registry.example.net/shop/not-found-page:2.1": pull access denied, repository does not exist or may require authorization: server message: insufficient_scope: authorization failed'
- 'reading manifest 2.1 in docker.io/shop/page: requested access to the resource is denied'
unauthorized:
- 'failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": failed to resolve reference "registry.example.net/shop/not-found-page:2.1": failed to authorize: failed to fetch anonymous token: unexpected status: 401 Unauthorized'
- 'failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": failed to resolve reference "registry.example.net/shop/not-found-page:2.1": pulling from host 1.dkr.ecr.eu-west-1.amazonaws.com failed with status code [manifests 2.1]: 403 Forbidden'
- 'Error response from daemon: Get https://r/v2/a/manifests/1: no basic auth credentials'
- 'unable to retrieve auth token: invalid username/password: unauthorized: authentication required'
not-found:
- 'failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": failed to resolve reference "registry.example.net/shop/not-found-page:2.1": registry.example.net/shop/not-found-page:2.1: not found'
- 'reading manifest 2.1 in quay.io/shop/page: manifest unknown: manifest unknown'
damaged:
- 'failed to extract layer sha256:1f: failed to get reader from content store: content digest sha256:1f: not found'
- 'not implemented: media type "application/vnd.docker.distribution.manifest.v1+prettyjws" is no longer supported since containerd v2.0, please rebuild the image'
- 'failed commit on ref: unexpected commit digest sha256:1f, expected sha256:2e: failed precondition'
unreachable:
- 'failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": failed to resolve reference "registry.example.net/shop/not-found-page:2.1": failed to do request: Head "https://r/v2/": dial tcp 192.0.2.1:443: i/o timeout'
- 'failed to pull and unpack image "registry.example.net/shop/not-found-page:2.1": failed to resolve reference "registry.example.net/shop/not-found-page:2.1": Head "https://r/v2/": net/http: TLS handshake timeout'
- 'unexpected status from HEAD request to https://r/v2/a/manifests/1: 503 Service Unavailable'
none:
- 'Back-off pulling image "registry.example.net/shop/not-found-page:2.1"'
